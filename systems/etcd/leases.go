package main

import (
	"context"
	"errors"
	"strconv"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// A leaseID is a hexadecimal string in JSON, as in etcd's logs.
type leaseID clientv3.LeaseID

func (id leaseID) MarshalText() ([]byte, error) {
	return strconv.AppendInt(nil, int64(id), 16), nil
}

func (id *leaseID) UnmarshalText(text []byte) error {
	number, err := strconv.ParseInt(string(text), 16, 64)
	*id = leaseID(number)
	return err
}

type lease struct {
	ID  leaseID `json:"id"`
	TTL int64   `json:"ttl"`
}

type attachment struct {
	ID   leaseID
	Name string
}

func (s *session) grant(ctx context.Context, _ string, seconds int64) (*lease, error) {
	response, err := s.client.Grant(ctx, seconds)
	if err != nil {
		return nil, err
	}
	return &lease{leaseID(response.ID), response.TTL}, nil
}

func (s *session) attach(ctx context.Context, key string, a attachment) (bool, error) {
	_, err := s.client.Put(ctx, child(key, a.Name), "", clientv3.WithLease(clientv3.LeaseID(a.ID)))
	return leaseExists(err)
}

// renew returns the new TTL, or false.
func (s *session) renew(ctx context.Context, _ string, id leaseID) (any, error) {
	if s.canary == skippedRenewal {
		response, err := s.client.TimeToLive(ctx, clientv3.LeaseID(id))
		if err != nil || response.TTL < 0 {
			return false, err
		}
		return response.GrantedTTL, nil
	}
	response, err := s.client.KeepAliveOnce(ctx, clientv3.LeaseID(id))
	if err != nil {
		return leaseExists(err)
	}
	return response.TTL, nil
}

func (s *session) revoke(ctx context.Context, _ string, id leaseID) (bool, error) {
	_, err := s.client.Revoke(ctx, clientv3.LeaseID(id))
	return leaseExists(err)
}

func (s *session) attached(ctx context.Context, key string, _ any) ([]string, error) {
	result, err := s.read(ctx, key, 0)
	if err != nil {
		return nil, err
	}
	names := []string{}
	for _, entry := range result.Entries {
		names = append(names, entry.Name)
	}
	return names, nil
}

func leaseExists(err error) (bool, error) {
	if errors.Is(err, rpctypes.ErrLeaseNotFound) {
		return false, nil
	}
	return err == nil, err
}
