//! Describes the stack without anything that differs between machines, such as directories.

use std::backtrace::Backtrace;
use std::panic::Location;

const MAX_FRAMES: usize = 8;

/// The prefixes of functions that are neither the library nor its adapter.
const HIDDEN: [&str; 7] =
    ["std::", "core::", "alloc::", "tokio::", "tracing::", "labrys::", "labrys_tokio::"];

/// Returns a message and the innermost frames, separated by tabs. Without debug information, the
/// only frame is `location`.
pub(crate) fn describe(message: &str, location: Option<&Location>) -> String {
    let mut frames = frames(&Backtrace::force_capture().to_string());
    if frames.is_empty() {
        frames.extend(
            location.map(|at| format!("\tat {0}({0}:{1})", file_name(at.file()), at.line())),
        );
    }
    message.trim().replace('\n', "\t") + &frames.concat()
}

/// Parses the text of a backtrace. Stable Rust has no other access to its frames.
fn frames(backtrace: &str) -> Vec<String> {
    let pairs = backtrace.lines().zip(backtrace.lines().skip(1));
    pairs.filter_map(|(symbol, source)| frame(symbol, source)).take(MAX_FRAMES).collect()
}

fn frame(symbol: &str, source: &str) -> Option<String> {
    let function = function_name(symbol.split_once(": ")?.1);
    let path =
        source.trim_start().strip_prefix("at ").filter(|path| !path.starts_with("/rustc/"))?;
    let mut parts = file_name(path).split(':');
    let (file, line) = (parts.next()?, parts.next()?);
    let is_shown = function.contains("::") && !HIDDEN.iter().any(|name| function.starts_with(name));
    is_shown.then(|| format!("\tat {function}({file}:{line})"))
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
             at /src/raft-0.7.0/src/raft.rs:898:18
   2: <node::Node<A, B> as labrys::Node<C>>::handle
             at ./src/main.rs:7
   3: labrys::Host<N>::step
             at ./labrys/src/lib.rs:1:1
   4: main";
        assert_eq!(
            super::frames(backtrace),
            [
                "\tat raft::raft::Raft::maybe_commit(raft.rs:898)",
                "\tat node::Node::handle(main.rs:7)"
            ]
        );
    }
}
