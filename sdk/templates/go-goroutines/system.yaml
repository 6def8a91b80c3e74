# docs/reference/system-file.md in Labrys describes all fields.
name: @SYSTEM@
needs:
  go: "install Go 1.19 or later; see https://go.dev/dl"
# Keeps the copy of the SDK in .labrys up to date.
vendor-sdk: go
build:
  - sh
  - "{labrys-simulator}/goroutines/build.sh"
  - adapter
  - "{here}"
  # The packages whose goroutines Labrys may delay, such as example.com/raft/...@PACKAGES@
driver: adapter
simulate: ["{build}/tool"]
# A panic in these functions is an error of the adapter. Any other is a bug in the library.
adapter-functions: 'main\.(?!fatal\()'
# The maximum election timeout, in virtual time.
election-timeout: 300ms
# Set to true once nodes report the feature `state`, so that faults can wait for elections.
status: false
# Each node is a process, so large clusters are slow.
cluster-sizes: [3, 3, 3, 5]
# Nodes read their settings with Env.Settings. Hunts draw the values under `vary`.
settings:
  goroutine-delays: short
vary:
  goroutine-delays: [none, short, long]
