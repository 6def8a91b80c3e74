//! The adapter as a shared library.

use crate::output::{self, Text, emit};
use crate::{Host, Node, Nodes};

/// Exports a [`Node`] from a crate of the type `cdylib`. Hunts are faster if that library lies
/// beside the adapter's program, as `PROGRAM.so`.
#[macro_export]
macro_rules! export {
    ($node:ty) => {
        #[unsafe(no_mangle)]
        unsafe extern "C" fn labrys_step(memory: *mut u8, length: i32, capacity: i32) -> i32 {
            thread_local! {
                static NODES: std::cell::RefCell<$crate::Nodes<$node>> = Default::default();
            }
            // SAFETY: Labrys lends this many initialized bytes for the duration of the call.
            let buffer = unsafe { std::slice::from_raw_parts_mut(memory, capacity as usize) };
            NODES.with_borrow_mut(|nodes| $crate::step_in_place(nodes, buffer, length as usize))
        }
    };
}

/// Replaces an input with its outputs. Returns their length, or -1 if they don't fit.
#[doc(hidden)]
pub fn step_in_place<N: Node>(nodes: &mut Nodes<N>, mut buffer: &mut [u8], length: usize) -> i32 {
    if length == 0 {
        crate::report_panics();
        emit!("labrys 1{}", Text(N::FEATURES));
    } else {
        Host::handle(nodes, str::from_utf8(&buffer[..length]).expect("inputs are text"));
    }
    let capacity = buffer.len();
    output::flush(&mut buffer).map_or(-1, |()| (capacity - buffer.len()) as i32)
}
