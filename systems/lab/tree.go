package main

// The build replaces this file with one that names the Make function and the Raft type of a lab.
var makeRaft, raftPrototype = func() {}, new(struct{})
