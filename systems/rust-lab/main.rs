//! The entry point of a node.

fn main() -> std::io::Result<()> {
    let print = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        print(panic);
        std::process::exit(101);
    }));
    raft::labrys::run()
}

/// Overrides the C library to report eight processors. The simulator has one, and a solution that
/// blocks in a thread pool of that size would deadlock.
#[unsafe(no_mangle)]
unsafe extern "C" fn sched_getaffinity(_process: i32, size: usize, mask: *mut u8) -> i32 {
    // SAFETY: The caller provides `size` bytes.
    unsafe {
        mask.write_bytes(0, size);
        mask.write_bytes(0xff, size.min(1));
    }
    0
}
