name: @NAME@
needs:
  go: "install Go 1.18 or later, such as Debian's package golang-go"
build: [sh, -c, 'cd "$0" && GO111MODULE=on go build -buildvcs=false -o "$1" .', "{here}", "{build}/node"]
simulate: "{build}/node"
# The maximum election timeout, in virtual time.
election-timeout: 300ms
# Nodes find their settings in Env.Settings. Hunts draw the values under `vary`.
# settings: {pre-vote: "true"}
# vary: {pre-vote: ["true", "false"]}
