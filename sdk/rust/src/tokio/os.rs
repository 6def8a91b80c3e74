//! Replaces functions of the C library while a node runs. At other times they are passed through.

use std::cell::Cell;
use std::ffi::CStr;
use std::os::unix::process::ExitStatusExt;
use std::process::{ExitStatus, exit};
use std::sync::atomic::{AtomicPtr, Ordering::Relaxed};
use std::task::{Poll, Waker};
use std::time::Duration;
use std::{io, ptr};

use crate::Env;
use libc::{c_char, c_int, c_long, c_uint, c_void, clockid_t, timespec};

/// Tasks that yield this often without waiting are polling for something, so time must pass.
const MAX_YIELDS: u32 = 100;

/// Libraries subtract timeouts from the current time, which must not underflow.
const CLOCK_ORIGIN: Duration = Duration::from_secs(1_700_000_000);

/// Simulated process IDs are higher, so that a signal to one of them reaches no real process.
const MAX_REAL_PID: libc::pid_t = 1 << 22;

thread_local! {
    /// The running node, or null.
    static NODE: Cell<*const Env> = const { Cell::new(ptr::null()) };
    static YIELDS: Cell<u32> = const { Cell::new(0) };
    static IDLE_WAKER: Cell<Option<Waker>> = const { Cell::new(None) };
    /// The timeout in milliseconds with which the runtime has tried to wait; negative for none.
    static IDLE_TIMEOUT: Cell<Option<c_int>> = const { Cell::new(None) };
}

/// Runs `code` with the clock and the randomness of a node.
pub fn simulate<T>(env: &Env, code: impl FnOnce() -> T) -> T {
    struct Reset;
    impl Drop for Reset {
        fn drop(&mut self) {
            NODE.set(ptr::null());
        }
    }
    NODE.set(env);
    let _reset = Reset;
    code()
}

/// Completes when no task can run, with the time until the runtime's next timer.
pub async fn idle() -> Option<Duration> {
    std::future::poll_fn(|context| match IDLE_TIMEOUT.take() {
        Some(millis) => Poll::Ready(u64::try_from(millis).ok().map(Duration::from_millis)),
        None => {
            IDLE_WAKER.set(Some(context.waker().clone()));
            Poll::Pending
        }
    })
    .await
}

/// Calls `run` in one new process after another, until it returns false. If such a process dies,
/// this one exits in the same way.
pub fn repeat_in_new_process(mut run: impl FnMut() -> bool) -> io::Result<()> {
    const REPEAT: c_int = 77;
    loop {
        let mut status = 0;
        // SAFETY: this process has a single thread, and `status` is valid.
        match unsafe { libc::fork() } {
            0 => exit(if run() { REPEAT } else { 0 }),
            child if child > 0 && unsafe { libc::waitpid(child, &mut status, 0) } == child => {}
            _ => return Err(io::Error::last_os_error()),
        }
        let status = ExitStatus::from_raw(status);
        match status.code() {
            Some(REPEAT) => {}
            Some(0) => return Ok(()),
            code => exit(code.unwrap_or(128 + status.signal().unwrap_or(0))),
        }
    }
}

/// Defines C functions. Each evaluates its body if a node is running, and calls the original
/// otherwise, or if the body is `None`.
///
/// Some originals are variadic. On Linux, those take integers in the same registers.
macro_rules! intercept {
    ($(fn $name:ident($env:pat $(, $parameter:ident: $type:ty)*) -> $result:ty $body:block)*) => {$(
        #[unsafe(no_mangle)]
        #[allow(invalid_runtime_symbol_definitions, reason = "`open` is variadic")]
        unsafe extern "C" fn $name($($parameter: $type),*) -> $result {
            static ORIGINAL: AtomicPtr<c_void> = AtomicPtr::new(ptr::null_mut());
            // SAFETY: `simulate` borrows the node for as long as NODE is set, and the caller upholds
            // the contract of the original, which has the same signature.
            unsafe {
                if let Some($env) = NODE.get().as_ref() && let Some(result) = $body {
                    return result;
                }
                if ORIGINAL.load(Relaxed).is_null() {
                    let name = concat!(stringify!($name), "\0");
                    ORIGINAL.store(libc::dlsym(libc::RTLD_NEXT, name.as_ptr().cast()), Relaxed);
                }
                let original: unsafe extern "C" fn($($type),*) -> $result =
                    std::mem::transmute(ORIGINAL.load(Relaxed));
                original($($parameter),*)
            }
        }
    )*};
}

type Path = *const c_char;
type Pointer = *mut c_void;

intercept! {
    // Tokio passes a timeout of 0 between tasks, and any other only when it is idle.
    fn epoll_wait(_, poll: c_int, events: Pointer, capacity: c_int, timeout: c_int) -> c_int {
        YIELDS.set(YIELDS.get() + 1);
        if timeout != 0 || YIELDS.get() > MAX_YIELDS {
            YIELDS.set(0);
            IDLE_TIMEOUT.set(Some(if timeout == 0 { 1 } else { timeout }));
            IDLE_WAKER.take().into_iter().for_each(Waker::wake);
        }
        Some(0)
    }

    fn clock_gettime(env, clock: clockid_t, time: *mut timespec) -> c_int {
        let now = CLOCK_ORIGIN + env.now();
        time.write(timespec { tv_sec: now.as_secs() as _, tv_nsec: now.subsec_nanos().into() });
        Some(0)
    }

    fn getpid(env) -> libc::pid_t {
        Some(MAX_REAL_PID + env.id as libc::pid_t)
    }

    fn getrandom(env, buffer: *mut u8, length: usize, flags: c_uint) -> isize {
        (0..length).for_each(|offset| buffer.add(offset).write(env.random(256) as u8));
        Some(length as isize)
    }

    // Rand 0.8 and all locks make their system calls through this function.
    fn syscall(_, n: c_long, a: usize, b: usize, c: usize, d: usize, e: usize, f: usize) -> isize {
        match (n, b as c_int & libc::FUTEX_CMD_MASK) {
            (libc::SYS_getrandom, _) => Some(getrandom(a as *mut u8, b, 0)),
            (libc::SYS_futex, libc::FUTEX_WAIT | libc::FUTEX_WAIT_BITSET) => {
                refuse("blocked its only thread", "use the locks and channels of tokio::sync")
            }
            _ => None,
        }
    }

    fn pthread_create(_, id: Pointer, options: Pointer, start: Pointer, data: Pointer) -> c_int {
        refuse("started a thread, as spawn_blocking and tokio::fs do", "use tokio::spawn")
    }

    fn socket(_, domain: c_int, kind: c_int, protocol: c_int) -> c_int {
        refuse("opened a real socket", "implement the library's transport with Context::call")
    }

    fn open64(_, path: Path, flags: c_int, mode: c_uint) -> c_int {
        refuse_file(CStr::from_ptr(path), flags)
    }

    fn open(_, path: Path, flags: c_int, mode: c_uint) -> c_int {
        refuse_file(CStr::from_ptr(path), flags)
    }

    fn openat64(_, directory: c_int, path: Path, flags: c_int, mode: c_uint) -> c_int {
        refuse_file(CStr::from_ptr(path), flags)
    }

    fn opendir(_, path: Path) -> Pointer {
        refuse_file(CStr::from_ptr(path), libc::O_RDONLY)
    }

    fn mkdir(_, path: Path, mode: c_uint) -> c_int {
        refuse_file(CStr::from_ptr(path), libc::O_WRONLY)
    }

    fn unlink(_, path: Path) -> c_int {
        refuse_file(CStr::from_ptr(path), libc::O_WRONLY)
    }

    fn rename(_, path: Path, target: Path) -> c_int {
        refuse_file(CStr::from_ptr(path), libc::O_WRONLY)
    }

    fn nanosleep(_, time: Pointer, remaining: Pointer) -> c_int {
        refuse("put its only thread to sleep", "use tokio::time::sleep")
    }

    fn clock_nanosleep(_, clock: clockid_t, flags: c_int, time: Pointer, rest: Pointer) -> c_int {
        Some(nanosleep(time, rest))
    }
}

fn refuse_file<T>(path: &CStr, flags: c_int) -> Option<T> {
    // The standard library reads CPU quotas and time zones, and the debug information of a backtrace.
    let path = path.to_string_lossy();
    let is_system = ["/etc/", "/proc/", "/sys/", "/usr/"].iter().any(|root| path.starts_with(root));
    if flags & libc::O_ACCMODE == libc::O_RDONLY && (is_system || crate::is_failing()) {
        return None;
    }
    refuse(
        &format!("used the real file {path}"),
        "implement the library's storage with Env::append",
    )
}

fn refuse<T>(action: &str, advice: &str) -> Option<T> {
    NODE.set(ptr::null());
    crate::abort(&format!("a node {action}, which can't be simulated; {advice}"))
}
