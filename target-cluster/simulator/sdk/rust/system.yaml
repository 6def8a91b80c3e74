name: @NAME@
needs:
  cargo: "install Rust 1.91 or later; see https://rustup.rs"
# {cache} survives between commands, so only what you have changed is compiled again.
build: [cargo, install, --debug, --locked, --path, "{here}", --target-dir, "{cache}", --root, "{build}"]
simulate: "{build}/bin/node"
# The maximum election timeout, in virtual time.
election-timeout: 300ms
# Nodes read their settings with Env::setting. Hunts draw the values under `vary`.
# settings: {pre-vote: "true"}
# vary: {pre-vote: ["true", "false"]}
