package gateway

import (
	"context"
	"sync"
)

// Shared lets the clients of a gateway use one connection to their node, which costs much less
// than one for each.
//
// A client disconnects after a timeout, when that connection may be stuck. Later clients therefore
// get a new one, as they would without sharing.
type Shared[T any] struct {
	dial    func(context.Context) T
	mu      sync.Mutex
	current *connection[T]
}

type connection[T any] struct {
	value T
	users int
	close context.CancelFunc
}

// NewShared returns a Shared whose connections come from dial, which must not block. Each must be
// closed when its context ends.
func NewShared[T any](dial func(context.Context) T) *Shared[T] {
	return &Shared[T]{dial: dial}
}

// For returns the connection for a client. It stays open at least until that client's context ends.
func (s *Shared[T]) For(client context.Context) T {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.current == nil {
		ctx, cancel := context.WithCancel(context.Background())
		s.current = &connection[T]{value: s.dial(ctx), close: cancel}
	}
	used := s.current
	used.users++
	context.AfterFunc(client, func() { s.release(used) })
	return used.value
}

func (s *Shared[T]) release(used *connection[T]) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.current == used {
		s.current = nil
	}
	used.users--
	if used.users == 0 {
		used.close()
	}
}
