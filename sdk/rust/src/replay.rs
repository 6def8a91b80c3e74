use std::ffi::OsStr;
use std::hash::{BuildHasher, RandomState};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};

/// Runs the regression tests that `labrys keep` has written to `testdata/labrys` beside a system
/// file, if there are any. Call it from a `#[test]`, with a path from the package's directory.
///
/// It uses the program that the variable `LABRYS` names, or else `labrys` on the `PATH`, or else the
/// installation that `.labrys` links to. The output of a failed test is kept in a temporary
/// directory.
///
/// # Panics
///
/// If any test fails, or if Labrys or the system file is missing.
#[track_caller]
pub fn replay(system_file: impl AsRef<Path>) {
    let system_file = system_file.as_ref();
    assert!(
        system_file.is_file(),
        "{system_file:?} is missing; give the path of the system file from the package's directory"
    );
    let program = find_labrys(system_file)
        .expect("cannot find Labrys; set LABRYS to its path, or unset it to search the PATH");
    let mut files = list_tests(&system_file.with_file_name("testdata/labrys"))
        .expect("cannot list testdata/labrys");
    if files.is_empty() {
        println!("testdata/labrys has no regression tests; add one with 'labrys keep'");
    }
    files.retain(|file| !passes(&program, file).expect("cannot run Labrys"));
    assert!(files.is_empty(), "these regression tests failed: {files:?}");
}

fn find_labrys(system_file: &Path) -> Option<PathBuf> {
    match env::var_os("LABRYS").filter(|program| !program.is_empty()) {
        Some(program) => find_program(program.as_ref()),
        None => find_program("labrys".as_ref())
            .or_else(|| find_program(&system_file.with_file_name(".labrys/labrys"))),
    }
}

fn find_program(name: &Path) -> Option<PathBuf> {
    if name.components().count() > 1 {
        return name.is_file().then(|| name.into());
    }
    let path = env::var_os("PATH")?;
    env::split_paths(&path).map(|directory| directory.join(name)).find(|file| file.is_file())
}

fn list_tests(directory: &Path) -> io::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    if directory.try_exists()? {
        for entry in fs::read_dir(directory)? {
            files.push(entry?.path());
        }
    }
    files.retain(|file| file.extension() == Some(OsStr::new("json")));
    files.sort();
    Ok(files)
}

fn passes(program: &Path, file: &Path) -> io::Result<bool> {
    let runs = env::temp_dir().join(format!("regression-{:x}", RandomState::new().hash_one(file)));
    fs::create_dir(&runs)?;
    let mut command = Command::new(program);
    let output = command.args(["replay", "--trust"]).arg(file).arg("--out").arg(&runs).output()?;
    println!("labrys replay --trust {}: {}", file.display(), output.status);
    println!("{}", String::from_utf8_lossy(&[output.stdout, output.stderr].concat()));
    if output.status.success() {
        fs::remove_dir_all(runs)?;
    }
    Ok(output.status.success())
}
