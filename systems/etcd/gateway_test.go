package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"labrys/gateway"
)

// A failingNode answers each put with an error. Without one, it drops the connection.
type failingNode struct {
	pb.UnimplementedKVServer
	server *grpc.Server
	err    error
	puts   atomic.Int32
}

func (n *failingNode) Put(ctx context.Context, _ *pb.PutRequest) (*pb.PutResponse, error) {
	n.puts.Add(1)
	if n.err == nil {
		go n.server.Stop()
		<-ctx.Done()
		return nil, ctx.Err()
	}
	return nil, n.err
}

func putTo(t *testing.T, address string) error {
	s := session{client: new(dialer).dial(t.Context(), address)}
	_, err := s.put(t.Context(), []string{"key", "value"})
	return err
}

func TestWriteIsSentOnceAndFailsOnlyIfEtcdRejectedIt(t *testing.T) {
	for name, test := range map[string]struct {
		err        error
		isDefinite bool
	}{
		"lost connection":     {nil, false},
		"timeout":             {rpctypes.ErrGRPCTimeout, false},
		"leader change":       {rpctypes.ErrGRPCLeaderChanged, false},
		"full database":       {rpctypes.ErrGRPCNoSpace, false},
		"retried by clientv3": {status.Error(codes.Unavailable, "there is no connection available"), false},
		"denied by a proxy":   {status.Error(codes.PermissionDenied, "Forbidden"), false},
		"denied by etcd":      {rpctypes.ErrGRPCPermissionDenied, true},
		"invalid":             {rpctypes.ErrGRPCEmptyKey, true},
		"learner":             {rpctypes.ErrGRPCNotSupportedForLearner, true},
	} {
		t.Run(name, func(t *testing.T) {
			listener, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			node := &failingNode{server: grpc.NewServer(), err: test.err}
			pb.RegisterKVServer(node.server, node)
			go node.server.Serve(listener)
			defer node.server.Stop()

			err = putTo(t, listener.Addr().String())

			if err == nil || gateway.IsFailure(err) != test.isDefinite || node.puts.Load() != 1 {
				t.Errorf("got %#v after %d requests", err, node.puts.Load())
			}
		})
	}
}

func TestUnsentWriteFails(t *testing.T) {
	if err := putTo(t, "127.0.0.1:1"); !gateway.IsFailure(err) || !errors.Is(err, errNotConnected) {
		t.Errorf("got %#v", err)
	}
}

func TestOnlyRunningRaftHasAStatus(t *testing.T) {
	for raft, want := range map[string]string{
		`{"id": "1f", "term": 2, "commit": 9, "applied": 8, "raftState": "StateLeader"}`: "leader 2 9 applied=8 id=1f version=3.7.5",
		`{"id": "0", "term": 0}`: "",
		`null`:                   "",
	} {
		node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			fmt.Fprintf(w, `{"etcdserver": "3.7.5", "raft.status": %s}`, raft)
		}))
		a := admin{web: node.Client(), url: node.URL}
		if got, err := a.status(t.Context(), nil); got != want || (err == nil) != (want != "") {
			t.Errorf("%s: got %q, %v", raft, got, err)
		}
		node.Close()
	}
}
