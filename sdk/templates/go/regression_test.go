package main

import (
	"testing"

	"labrys.invalid/labrys/labrys-go/labrystest"
)

// TestRegressions runs the files that "labrys keep" has written to testdata/labrys.
func TestRegressions(t *testing.T) { labrystest.Replay(t, "@NAME@.yaml") }
