package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"labrys/gateway"
)

const (
	maxReplicas = 5

	// A stream's replicas take a snapshot when their Raft logs have this size.
	snapshotBytes = 8 << 20
	fillerBytes   = 512 << 10

	pollInterval = 50 * time.Millisecond
)

// systemLogin is the user of the system account in nats.yaml.
var systemLogin = nats.UserInfo("system", "system")

var errNoReplica = errors.New("the server has no replica of the stream")

type admin struct {
	*client
	system *client
}

// A group is the Raft group of a stream or a consumer.
type group struct{ kind, name string }

var streamGroup = group{"STREAM", stream}

func (a *admin) setup(ctx context.Context, nodes []string) (string, error) {
	// A request that arrives during the first election is never answered.
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	_, err := a.js.CreateStream(ctx, jetstream.StreamConfig{
		Name:        stream,
		Subjects:    []string{stream + ".>"},
		Replicas:    min(len(nodes), maxReplicas),
		MaxMsgs:     *maxMessages,
		AllowDirect: *reads == "direct",
	})
	return "", err
}

// access only has to connect: NATS has no request that tests permissions.
func (c *client) access(context.Context, string) (string, error) { return "", nil }

// clear deletes the messages and consumers of all keys with a prefix.
func (c *client) clear(ctx context.Context, prefix string) (string, error) {
	handle, err := c.js.Stream(ctx, stream)
	if errors.Is(err, jetstream.ErrStreamNotFound) {
		return "", nil
	} else if err != nil {
		return "", err
	}
	info, err := handle.Info(ctx, jetstream.WithSubjectFilter(stream+".>"))
	if err != nil {
		return "", err
	}
	for name := range info.State.Subjects {
		if err == nil && strings.HasPrefix(name, stream+"."+token(prefix)) {
			err = handle.Purge(ctx, jetstream.WithPurgeSubject(name))
		}
	}
	consumers := handle.ConsumerNames(ctx)
	for name := range consumers.Name() {
		if err == nil && strings.HasPrefix(name, token(prefix)) {
			err = handle.DeleteConsumer(ctx, name)
		}
	}
	return "", errors.Join(err, consumers.Err())
}

func (a *admin) transfer(ctx context.Context, args []string) (string, error) {
	return "", a.moveLeader(ctx, streamGroup, args[0])
}

// moveLeader makes the leaders of a group step down until the target leads it.
func (c *client) moveLeader(ctx context.Context, g group, target string) error {
	if c.js.Conn().ConnectedClusterName() == "" {
		return nil // A standalone server has no Raft groups.
	}
	return await(ctx, func() (bool, error) {
		attempt, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		members, err := c.members(attempt, g)
		if err != nil {
			return false, nil
		}
		peer := find(members, target)
		if peer == nil {
			return false, errNoReplica
		} else if peer.Name == members.Leader {
			return true, nil
		}
		endpoint := g.kind + ".LEADER.STEPDOWN." + g.name
		err = c.request(ctx, endpoint, object{"placement": object{"preferred": peer.Name}}, nil)
		if errors.Is(err, jetstream.ErrBadRequest) {
			// Before version 2.11, the leader chooses its successor.
			err = c.request(ctx, endpoint, nil, nil)
		}
		time.Sleep(2 * pollInterval) // A request during the election would have to time out.
		return false, err
	})
}

func (c *client) members(ctx context.Context, g group) (jetstream.ClusterInfo, error) {
	var info struct{ Cluster jetstream.ClusterInfo }
	err := c.request(ctx, g.kind+".INFO."+g.name, nil, &info)
	if err == nil && info.Cluster.Leader == "" {
		err = errors.New("there is no leader")
	}
	return info.Cluster, err
}

// snapshot makes all replicas take a snapshot, if this server leads them. NATS has no request or
// setting for that, so it fills the Raft log with messages, and purges them.
func (a *admin) snapshot(context.Context, string) (string, error) {
	// The work outlasts the request and its connection.
	ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
	c := &client{lifetime: ctx, address: a.address, tls: a.tls, login: a.login}
	go func() {
		defer cancel()
		if c.connect() == nil {
			c.fillLog(ctx)
		}
	}()
	return "", nil
}

func (c *client) fillLog(ctx context.Context) {
	members, err := c.members(ctx, streamGroup)
	if err != nil || members.Leader != c.js.Conn().ConnectedServerName() {
		return
	}
	filler := make([]byte, fillerBytes)
	rand.Read(filler) // The log is compressed.
	for size := 0; err == nil && size <= snapshotBytes; size += len(filler) {
		_, err = c.publish(ctx, dataSubject("filler"), filler)
	}
	_ = c.request(ctx, "STREAM.PURGE."+stream, object{"filter": dataSubject("filler")}, nil)
}

// remove takes a server out of the cluster, and waits until the stream has dropped its replica.
func (a *admin) remove(ctx context.Context, args []string) (string, error) {
	isRequested := false
	return "", await(ctx, func() (bool, error) {
		members, err := a.members(ctx, streamGroup)
		peer := find(members, args[0])
		if err != nil || peer == nil || isRequested {
			return peer == nil, err
		}
		isRequested = true
		return false, a.system.request(ctx, "SERVER.REMOVE", object{"peer": peer.Name}, nil)
	})
}

// add has nothing to do: a new server joins by itself, and gets the replica that the stream lacks.
func (a *admin) add(context.Context, string) (string, error) { return "", nil }

// promote succeeds once the replica of a new server has caught up.
func (a *admin) promote(ctx context.Context, args []string) (string, error) {
	members, err := a.members(ctx, streamGroup)
	if peer := find(members, args[0]); err == nil && (peer == nil || !peer.Current) {
		err = fmt.Errorf("%s has no current replica", args[0])
	}
	return "", gateway.Fail(err)
}

// find returns the replica on a node, whose server has a suffix in its name if it has rejoined.
func find(members jetstream.ClusterInfo, node string) *jetstream.PeerInfo {
	for _, peer := range append(members.Replicas, &jetstream.PeerInfo{Name: members.Leader, Current: true}) {
		if peer.Name == node || strings.HasPrefix(peer.Name, node+"-") {
			return peer
		}
	}
	return nil
}

// await polls until a condition holds or fails.
func await(ctx context.Context, condition func() (bool, error)) error {
	for {
		if isMet, err := condition(); isMet || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(pollInterval):
		}
	}
}
