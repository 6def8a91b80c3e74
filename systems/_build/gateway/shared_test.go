package gateway

import (
	"context"
	"testing"
	"testing/synctest"
)

func TestSharedConnectionIsReplacedWhenAClientLeaves(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		shared := NewShared(func(ctx context.Context) context.Context { return ctx })
		first, endFirst := context.WithCancel(t.Context())
		second, endSecond := context.WithCancel(t.Context())
		old := shared.For(first)
		if shared.For(second) != old {
			t.Fatal("two clients got different connections")
		}

		endFirst()
		synctest.Wait()
		if old.Err() != nil {
			t.Error("a connection was closed while it had a client")
		}
		replacement := shared.For(t.Context())
		if replacement == old {
			t.Error("a new client got the connection that another had given up")
		}

		endSecond()
		synctest.Wait()
		if old.Err() == nil {
			t.Error("a connection without clients stayed open")
		}
		if shared.For(t.Context()) != replacement {
			t.Error("a client of the old connection retired the new one")
		}
	})
}
