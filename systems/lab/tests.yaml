# The tests in a tree of the MIT labs, for 'labrys lab'. Only the two commands are used.
name: lab
needs:
  go: "install Go 1.19 or later, such as Debian's package golang-go, or see https://go.dev/dl"
build: [sh, "{here}/../../simulator/goroutines/build.sh", lab-tests, "{raft-directory}"]
driver: adapter
simulate: ["{build}/tool", test, "{build}/test"]
election-timeout: 1s
settings:
  raft-directory: @DIRECTORY@
