//! The Labrys adapter is a separate workspace, whose regression tests `cargo test` would skip.

use std::path::Path;
use std::process::Command;

#[test]
fn labrys_regressions() {
    let adapter = Path::new("labrys");
    if !adapter.join("testdata/labrys").exists() {
        return;
    }
    let status = Command::new(env!("CARGO"))
        .args(["test", "--", "--nocapture"])
        .current_dir(adapter)
        .status();
    assert!(status.expect("cannot run cargo").success());
}
