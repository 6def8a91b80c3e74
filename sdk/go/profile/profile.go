// Package profile records which blocks of instrumented code run in each step. Adapters do not use it.
package profile

import "labrys.invalid/labrys/labrys-go/internal/wire"

// Block is the body of a function, a branch or a loop.
type Block struct {
	// Name has the form FUNCTION@FILE:LINE.
	Name   string
	hasRun bool
	next   *Block
}

// The blocks of this step. They are linked because allocation can affect a run.
var ran *Block

// Enter is called at the start of the block.
func (b *Block) Enter() {
	if !b.hasRun {
		b.hasRun, b.next, ran = true, ran, b
	}
}

// Report writes the blocks that have run since its last call, if there are any.
func Report(out *wire.Output) {
	if ran != nil {
		out.Begin("ran")
	}
	for ; ran != nil; ran = ran.next {
		ran.hasRun = false
		out.Text(ran.Name)
	}
}
