//! Describes the stack without anything that differs between machines, such as directories.

use std::backtrace::Backtrace;
use std::panic::Location;

const MAX_FRAMES: usize = 8;

/// The prefixes of functions that are neither the library nor its adapter.
const HIDDEN: [&str; 7] =
    ["__rustc::", "std::", "core::", "alloc::", "tokio::", "tracing::", "labrys::"];

/// Returns a message and the innermost frames, separated by tabs.
pub(crate) fn describe(message: &str, location: Option<&Location>) -> String {
    let origin = location.map(|at| format!("{}:{}", file_name(at.file()), at.line()));
    let frames = frames(&Backtrace::force_capture().to_string(), origin);
    message.trim().replace('\n', "\t") + &frames.concat()
}

/// Parses the text of a backtrace. Stable Rust has no other access to its frames.
///
/// The optimizer often merges the panics of a function, which loses their lines. `origin` then
/// stands in for the position of the innermost frame.
fn frames(backtrace: &str, mut origin: Option<String>) -> Vec<String> {
    let frame = |(symbol, next): (&str, &str)| {
        let function = function_name(symbol.split_once(": ")?.1);
        let path = next.trim_start().strip_prefix("at ");
        if !function.contains("::")
            || HIDDEN.iter().any(|prefix| function.starts_with(prefix))
            || path.is_some_and(|path| path.starts_with("/rustc/"))
        {
            return None;
        }
        let position =
            path.map(|path| Vec::from_iter(file_name(path).split(':').take(2)).join(":"));
        Some(format!("\tat {function}({})", position.or(origin.take())?))
    };
    backtrace.lines().zip(backtrace.lines().skip(1)).filter_map(frame).take(MAX_FRAMES).collect()
}

/// Removes type arguments, traits and closures from a symbol.
fn function_name(symbol: &str) -> String {
    // In <Type as Trait>::method, the trait is skipped like a type argument.
    let symbol = symbol.trim_start_matches('<').replace("->", "");
    let (mut name, mut depth) = (String::new(), 0u32);
    for letter in symbol.chars() {
        match letter {
            '<' | '{' => depth += 1,
            ' ' if depth == 0 => depth = 1,
            '>' | '}' => depth = depth.saturating_sub(1),
            _ if depth == 0 => name.push(letter),
            _ => {}
        }
    }
    name.split("::").filter(|part| !part.is_empty()).collect::<Vec<_>>().join("::")
}

fn file_name(path: &str) -> &str {
    path.rsplit_once('/').map_or(path, |(_, name)| name)
}

#[cfg(test)]
mod tests {
    #[test]
    fn keeps_only_the_functions_and_lines_of_the_system() {
        let backtrace = "   0: core::option::Option<T>::unwrap
             at /rustc/5980/library/core/src/option.rs:1016:21
   1: raft::raft::Raft<T>::maybe_commit::{{closure}}
   2: <node::Node<A, B> as labrys::Node<C>>::handle
             at ./src/main.rs:7:18
   3: labrys::Host<N>::step
             at ./labrys/src/lib.rs:1:1
   4: main";
        assert_eq!(
            super::frames(backtrace, Some("raft.rs:898".into())),
            [
                "\tat raft::raft::Raft::maybe_commit(raft.rs:898)",
                "\tat node::Node::handle(main.rs:7)"
            ]
        );
    }
}
