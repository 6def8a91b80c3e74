package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"labrys/gateway"
)

const noValue = "-"

// A canary is a deliberate misuse of etcd, which shows that a check can fail.
type canary string

const (
	unguardedCommit canary = "unguarded-commit"
	ignoredDeletes  canary = "ignored-deletes"
	skippedRenewal  canary = "skipped-renewal"
)

// A session serves one client.
type session struct {
	// conn ends when the client disconnects.
	conn         context.Context
	client       *clientv3.Client
	hasLogin     bool
	readsLocally bool
	canary       canary
	watch        *watch
}

func (s *session) readOptions(options ...clientv3.OpOption) []clientv3.OpOption {
	if s.readsLocally {
		return append(options, clientv3.WithSerializable())
	}
	return options
}

func (s *session) get(ctx context.Context, args []string) (string, error) {
	return valueOf(s.client.Get(ctx, args[0], s.readOptions()...))
}

func (s *session) localGet(ctx context.Context, args []string) (string, error) {
	return valueOf(s.client.Get(ctx, args[0], clientv3.WithSerializable()))
}

func valueOf(response *clientv3.GetResponse, err error) (string, error) {
	if err != nil || len(response.Kvs) == 0 {
		return noValue, gateway.Fail(err)
	}
	return string(response.Kvs[0].Value), nil
}

func (s *session) put(ctx context.Context, args []string) (string, error) {
	_, err := s.client.Put(ctx, args[0], args[1])
	return "", err
}

func (s *session) cas(ctx context.Context, args []string) (string, error) {
	key, old, value := args[0], args[1], args[2]
	condition := clientv3.Compare(clientv3.Value(key), "=", old)
	if old == noValue {
		condition = clientv3.Compare(clientv3.Version(key), "=", 0)
	}
	response, err := s.client.Txn(ctx).If(condition).Then(clientv3.OpPut(key, value)).Commit()
	if err != nil {
		return "", err
	}
	return strconv.FormatBool(response.Succeeded), nil
}

// access checks the right to read and write all keys with a prefix. etcd authorizes both branches
// of a transaction, so one whose condition cannot hold does this without changing anything.
func (s *session) access(ctx context.Context, args []string) (string, error) {
	prefix := args[0]
	never := clientv3.Compare(clientv3.Version(prefix), "<", 0).WithPrefix()
	_, err := s.client.Txn(ctx).If(never).Then(clientv3.OpDelete(prefix, clientv3.WithPrefix())).Commit()
	if err == nil && !s.hasLogin {
		// A certificate may name a user, but Labrys would not know that it lacks admin rights.
		_, err = s.client.UserList(ctx)
	}
	switch {
	case errors.Is(err, errNotConnected):
		return "", errNotConnected // The rights are unknown.
	case errors.Is(err, rpctypes.ErrUserEmpty), errors.Is(err, rpctypes.ErrPermissionDenied) && !s.hasLogin:
		return "", gateway.Fail(errors.New("etcd requires a login: add 'user' and 'password-file'"))
	case errors.Is(err, rpctypes.ErrPermissionDenied):
		return "", gateway.Fail(fmt.Errorf("the user may not read and write all keys under %s", prefix))
	}
	return "", err
}

func (s *session) clear(ctx context.Context, args []string) (string, error) {
	_, err := s.client.Delete(ctx, args[0], clientv3.WithPrefix())
	return "", err
}
