# docs/reference/system-file.md in Labrys describes all fields.
name: example
needs:
  go: "install Go; see https://go.dev/dl"
# Keeps .labrys, which Git ignores, linked to the installation of Labrys that is running.
link-sdk: sources
build: [sh, -c, 'cd "$0" && GOWORK= go build -trimpath -buildvcs=false -o "$1" .', "{here}", "{build}/node"]
simulate: "{build}/node"
# A panic in these functions is an error of the adapter. Any other is a bug in the library.
adapter-functions: 'main\.'
# The maximum election timeout, in virtual time.
election-timeout: 300ms
status: true
