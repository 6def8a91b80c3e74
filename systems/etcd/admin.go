package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"labrys/gateway"
)

// An admin observes and administers one node, regardless of the faults that its clients see.
type admin struct {
	client      *clientv3.Client
	web         *http.Client
	url, gofail string
	learners    bool
}

// versions is the document /version.
type versions struct {
	Server  string `json:"etcdserver"`
	Cluster string `json:"etcdcluster"`
	Storage string `json:"storage"`
}

// status reads /debug/vars. The Status RPC has the term of the last applied entry, which would make
// a new leader appear to lead the term of its predecessor.
func (a *admin) status(ctx context.Context, _ []string) (string, error) {
	var version versions
	vars, err := a.exchange(ctx, http.MethodGet, a.url+"/debug/vars", "")
	if err := errors.Join(err, a.fetch(ctx, "/version", &version)); err != nil {
		return "", gateway.Fail(err)
	}
	var raft struct {
		ID, RaftState         string
		Term, Commit, Applied uint64
	}
	// The other variables are large, and parsing them would take most of the gateway's time.
	_, rest, _ := bytes.Cut(vars, []byte(`"raft.status":`))
	err = json.NewDecoder(bytes.NewReader(rest)).Decode(&raft)
	role := "follower"
	if err != nil || raft.ID == "" || raft.ID == "0" {
		return "", gateway.Fail(errors.New("raft is not running"))
	}
	if raft.RaftState == "StateLeader" {
		role = "leader"
	}
	return fmt.Sprintf("%s %d %d applied=%d id=%s version=%s", role, raft.Term, raft.Commit, raft.Applied, raft.ID, version.Server), nil
}

func (a *admin) fetch(ctx context.Context, path string, document any) error {
	body, err := a.exchange(ctx, http.MethodGet, a.url+path, "")
	if err != nil {
		return err
	}
	return json.Unmarshal(body, document)
}

// maintenance uses the existing connection, whereas clientv3 would dial for each request.
func (a *admin) maintenance() pb.MaintenanceClient {
	return pb.NewMaintenanceClient(a.client.ActiveConnection())
}

// hash identifies the state by the applied index, so that a different revision is a divergence too.
func (a *admin) hash(ctx context.Context, _ []string) (string, error) {
	before, errBefore := a.maintenance().Status(ctx, &pb.StatusRequest{})
	hash, errHash := a.maintenance().HashKV(ctx, &pb.HashKVRequest{})
	after, errAfter := a.maintenance().Status(ctx, &pb.StatusRequest{})
	if err := errors.Join(errBefore, errHash, errAfter); err != nil {
		return "", gateway.Fail(err)
	}
	if before.RaftAppliedIndex != after.RaftAppliedIndex {
		return "", gateway.Fail(errors.New("the node is applying entries"))
	}
	return fmt.Sprintf("applied=%d,compacted=%d revision=%d,hash=%d",
		after.RaftAppliedIndex, hash.CompactRevision, hash.Header.Revision, hash.Hash), nil
}

func (a *admin) transfer(ctx context.Context, args []string) (string, error) {
	id, err := strconv.ParseUint(args[0], 16, 64)
	if err != nil {
		return "", gateway.Fail(fmt.Errorf("%s has not reported its member ID", args[0]))
	}
	_, err = a.client.MoveLeader(ctx, id)
	return "", err
}

func (a *admin) add(ctx context.Context, args []string) (string, error) {
	member, err := a.member(ctx, args[1])
	if err != nil || member != nil {
		return "", err
	}
	add := a.client.MemberAdd
	if a.learners {
		add = a.client.MemberAddAsLearner
	}
	_, err = add(ctx, []string{"http://" + args[1]})
	return "", err
}

func (a *admin) promote(ctx context.Context, args []string) (string, error) {
	member, err := a.member(ctx, args[1])
	if err == nil && member == nil {
		return "", gateway.Fail(fmt.Errorf("%s is not a member", args[0]))
	}
	if member.GetIsLearner() {
		_, err = a.client.MemberPromote(ctx, member.ID)
	}
	return "", err
}

func (a *admin) remove(ctx context.Context, args []string) (string, error) {
	member, err := a.member(ctx, args[1])
	if member != nil {
		_, err = a.client.MemberRemove(ctx, member.ID)
	}
	return "", err
}

// member returns the member with a peer address, or nil. One that has not started has no name.
func (a *admin) member(ctx context.Context, peer string) (*pb.Member, error) {
	// Before 3.5, the list is current only after a linearizable read.
	if _, err := a.revision(ctx); err != nil {
		return nil, err
	}
	list, err := a.client.MemberList(ctx)
	if err != nil {
		return nil, gateway.Fail(err)
	}
	for _, member := range list.Members {
		if slices.Contains(member.PeerURLs, "http://"+peer) {
			return member, nil
		}
	}
	return nil, nil
}

func (a *admin) revision(ctx context.Context) (int64, error) {
	response, err := a.client.Get(ctx, "labrys/")
	if err != nil {
		return 0, gateway.Fail(err)
	}
	return response.Header.Revision, nil
}
