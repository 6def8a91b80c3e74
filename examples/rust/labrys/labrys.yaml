# docs/reference/system-file.md in Labrys describes all fields.
name: example
needs:
  cargo: "install Rust 1.100 or later; see https://rustup.rs"
# Keeps the copy of the SDK in .labrys up to date.
vendor-sdk: rust
# {cache} survives between commands, so only what you have changed is compiled again.
build: [sh, -c, 'cd "$0" && cargo build --message-format short --target-dir "$1" && cp "$1/debug/adapter" "$2"', "{here}", "{cache}", "{build}"]
driver: adapter
simulate: "{build}/adapter"
# A panic in these functions is an error of the adapter. Any other is a bug in the library.
adapter-functions: "adapter::"
# The maximum election timeout, in virtual time.
election-timeout: 300ms
status: true
