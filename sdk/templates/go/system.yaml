# docs/reference/system-file.md in Labrys describes all fields.
name: @SYSTEM@
needs:
  go: "install Go; see https://go.dev/dl"
# Keeps the copy of the SDK in .labrys up to date.
vendor-sdk: go
build: [env, GOWORK=, sh, "{labrys-simulator}/goroutines/stepped.sh", "{here}"]
driver: adapter
simulate: "{build}/node"
# A panic in these functions is an error of the adapter. Any other is a bug in the library.
adapter-functions: 'main\.(?!fatal\()'
# The maximum election timeout, in virtual time.
election-timeout: 300ms
# Set to true once nodes report the feature `state`, so that faults can wait for elections.
status: false
# Nodes read their settings with Env.Settings. Hunts draw the values under `vary`.
# settings: {pre-vote: "true"}
# vary: {pre-vote: ["true", "false"]}
