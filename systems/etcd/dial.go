package main

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log"
	"net/http"
	"os"
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/connectivity"
	"google.golang.org/grpc/metadata"

	"labrys/gateway"
)

var errNotConnected = errors.New("not-connected")

// A dialer creates clients that send each request at most once.
type dialer struct {
	tls            *tls.Config
	user, password string
	// The token outlives clients, because logging in needs a quorum: a new client could not
	// otherwise read from an isolated node.
	token atomic.Pointer[string]
}

func newDialer() (*dialer, error) {
	config, err := gateway.TLS()
	return &dialer{tls: config, user: os.Getenv("LABRYS_USER"), password: os.Getenv("LABRYS_PASSWORD")}, err
}

// dial returns a client of one node, which connects on demand and is closed when ctx ends.
func (d *dialer) dial(ctx context.Context, address string) *clientv3.Client {
	options := []grpc.DialOption{
		// These replace the interceptors with which clientv3 retries requests.
		grpc.WithUnaryInterceptor(d.call),
		grpc.WithStreamInterceptor(d.openStream),
		grpc.WithDisableRetry(),
		grpc.WithNoProxy(),
		grpc.WithConnectParams(grpc.ConnectParams{
			Backoff:           backoff.Config{BaseDelay: 50 * time.Millisecond, Multiplier: 2, MaxDelay: 200 * time.Millisecond},
			MinConnectTimeout: 8 * time.Second,
		}),
	}
	if d.tls != nil && d.tls.ServerName != "" {
		options = append(options, grpc.WithAuthority(d.tls.ServerName))
	}
	client, err := clientv3.New(clientv3.Config{
		Endpoints: []string{d.url(address)}, TLS: d.tls, DialOptions: options, Logger: zap.NewNop(),
	})
	if err != nil {
		log.Fatal(err) // Only an invalid configuration fails here.
	}
	context.AfterFunc(ctx, func() { client.Close() })
	return client
}

func (d *dialer) url(address string) string {
	if d.tls != nil {
		return "https://" + address
	}
	return "http://" + address
}

func (d *dialer) httpClient() *http.Client {
	return &http.Client{Transport: &http.Transport{TLSClientConfig: d.tls.Clone()}}
}

// call sends a request, and marks the errors that prove that it had no effect. It repeats a
// request only if etcd has rejected its token.
func (d *dialer) call(ctx context.Context, method string, request, reply any, conn *grpc.ClientConn, invoke grpc.UnaryInvoker, options ...grpc.CallOption) error {
	if !connect(ctx, conn) {
		return gateway.Fail(errNotConnected)
	}
	if d.user == "" || method == pb.Auth_Authenticate_FullMethodName {
		return classify(invoke(ctx, method, request, reply, conn, options...))
	}
	if token := d.token.Load(); token != nil {
		err := classify(invoke(withToken(ctx, *token), method, request, reply, conn, options...))
		if !errors.Is(err, rpctypes.ErrInvalidAuthToken) && !errors.Is(err, rpctypes.ErrAuthOldRevision) {
			return err
		}
	}
	token, err := d.logIn(ctx, conn)
	if err != nil {
		return gateway.Fail(err)
	}
	return classify(invoke(withToken(ctx, token), method, request, reply, conn, options...))
}

// openStream logs in first, because a stream reports an expired token only later.
func (d *dialer) openStream(ctx context.Context, stream *grpc.StreamDesc, conn *grpc.ClientConn, method string, open grpc.Streamer, options ...grpc.CallOption) (grpc.ClientStream, error) {
	if d.user != "" {
		token, err := d.logIn(ctx, conn)
		if err != nil {
			return nil, err
		}
		ctx = withToken(ctx, token)
	}
	return open(ctx, stream, conn, method, options...)
}

func (d *dialer) logIn(ctx context.Context, conn *grpc.ClientConn) (string, error) {
	response, err := pb.NewAuthClient(conn).Authenticate(ctx, &pb.AuthenticateRequest{Name: d.user, Password: d.password})
	switch {
	case errors.Is(err, rpctypes.ErrAuthFailed):
		return "", fmt.Errorf("wrong password, or no user named %s", d.user)
	case errors.Is(err, rpctypes.ErrGRPCAuthNotEnabled):
		return "", errors.New("authentication is not enabled in etcd: remove 'user'")
	case err != nil:
		return "", fmt.Errorf("cannot log in: %w", err)
	}
	d.token.Store(&response.Token)
	return response.Token, nil
}

func withToken(ctx context.Context, token string) context.Context {
	return metadata.AppendToOutgoingContext(ctx, rpctypes.TokenFieldNameGRPC, token)
}

// connect waits for the current attempt to connect, and returns whether it has succeeded.
func connect(ctx context.Context, conn *grpc.ClientConn) bool {
	for state := conn.GetState(); state != connectivity.Ready; state = conn.GetState() {
		conn.Connect()
		if state == connectivity.TransientFailure || !conn.WaitForStateChange(ctx, state) {
			return false
		}
	}
	return true
}

// classify marks the errors with which etcd itself rejects a request. ResourceExhausted is not
// among them, because etcd also returns it for writes that it has applied.
func classify(err error) error {
	if errors.Is(err, rpctypes.ErrGRPCNotSupportedForLearner) {
		return gateway.Fail(errors.New("the node is a learner"))
	}
	if cause, ok := rpctypes.Error(err).(rpctypes.EtcdError); ok {
		switch cause.Code() {
		case codes.InvalidArgument, codes.OutOfRange, codes.PermissionDenied, codes.Unauthenticated:
			// Without a prefix, clientv3 would recognize the message and drop the mark.
			return gateway.Fail(fmt.Errorf("rejected: %w", cause))
		}
	}
	return err
}
