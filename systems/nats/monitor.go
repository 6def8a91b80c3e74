package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"labrys/gateway"
)

// A replica is this server's copy of the stream.
type replica struct {
	Name            string
	Group           string `json:"stream_raft_group"`
	State           jetstream.StreamState
	Created         time.Time
	account, server string
}

// A raftNode is this server's member of a Raft group.
type raftNode struct {
	State                    string
	Term, Committed, Applied uint64
}

func (n raftNode) isRunning() bool { return n.State != "" && n.State != "CLOSED" }

func (n raftNode) String() string {
	role := "follower"
	if n.State == "LEADER" {
		role = "leader"
	}
	return fmt.Sprintf("%s %d %d", role, n.Term, n.Committed)
}

var (
	started   = time.Now()
	groupName = regexp.MustCompile(`^[\w-]{1,90}$`)
)

// status reports the server's role in the Raft group of the stream.
func (a *admin) status(ctx context.Context, _ string) (string, error) {
	local, err := localReplica(ctx)
	if err != nil {
		return "", gateway.Fail(err)
	}
	nodes, err := raftNodes(ctx, local.account)
	if err != nil {
		return "", gateway.Fail(err)
	}
	raft := nodes[local.Group]
	if !raft.isRunning() {
		return "", gateway.Fail(errors.New("the replica is not running"))
	}
	return a.connected(func(context.Context, string) (string, error) {
		conn := a.js.Conn()
		if conn.ConnectedServerId() != local.server {
			return "", gateway.Fail(errors.New("the monitoring port is that of another server"))
		}
		return fmt.Sprintf("%s applied=%d id=%s version=%s", raft, raft.Applied,
			conn.ConnectedServerName(), conn.ConnectedServerVersion()), nil
	})(ctx, "")
}

// groups reports the server's role in the Raft groups of the metadata and of each stream.
func groups(ctx context.Context, _ string) (string, error) {
	replicas, err := localReplicas(ctx)
	if err != nil {
		return "", gateway.Fail(err)
	}
	all := map[string]replica{"meta": {Group: "_meta_"}}
	for _, local := range replicas {
		// A newer stream may have the name of an older one, whose terms were higher.
		if local.Name == stream || local.Created.Before(started) && groupName.MatchString(local.Name) {
			all["stream."+local.Name] = local
		}
	}
	var statuses []string
	accounts := map[string]map[string]raftNode{}
	for name, local := range all {
		if _, ok := accounts[local.account]; !ok {
			if accounts[local.account], err = raftNodes(ctx, local.account); err != nil {
				return "", gateway.Fail(err)
			}
		}
		if raft := accounts[local.account][local.Group]; raft.isRunning() {
			statuses = append(statuses, fmt.Sprintf("%s %s", name, raft))
		}
	}
	return strings.Join(statuses, "; "), nil
}

// raftNodes returns the server's nodes by group, for an account or, by default, the system account.
func raftNodes(ctx context.Context, account string) (map[string]raftNode, error) {
	var accounts map[string]map[string]raftNode
	err := inspect(ctx, "raftz", url.Values{"acc": {account}}, &accounts)
	nodes := map[string]raftNode{}
	for _, own := range accounts {
		maps.Copy(nodes, own)
	}
	return nodes, err
}

// hash reports the size of the replica, because NATS has no checksum of a whole stream.
func hash(ctx context.Context, _ string) (string, error) {
	local, err := localReplica(ctx)
	state := local.State
	return fmt.Sprintf("%d messages=%d,bytes=%d", state.LastSeq, state.Msgs, state.Bytes), gateway.Fail(err)
}

func localReplica(ctx context.Context) (replica, error) {
	replicas, err := localReplicas(ctx)
	for _, local := range replicas {
		if local.Name == stream {
			return local, nil
		}
	}
	return replica{}, cmp.Or(err, errNoReplica)
}

func localReplicas(ctx context.Context) ([]replica, error) {
	var report struct {
		Server   string `json:"server_id"`
		Accounts []struct {
			ID      string
			Streams []replica `json:"stream_detail"`
		} `json:"account_details"`
	}
	if err := inspect(ctx, "jsz", url.Values{"streams": {"true"}, "raft": {"true"}}, &report); err != nil {
		return nil, err
	}
	var replicas []replica
	for _, account := range report.Accounts {
		for _, local := range account.Streams {
			local.account, local.server = account.ID, report.Server
			replicas = append(replicas, local)
		}
	}
	return replicas, nil
}

// inspect reads a page of the server's monitoring endpoint.
func inspect(ctx context.Context, page string, query url.Values, report any) error {
	address := *monitor
	if address == "" {
		if *monitorPort == "" {
			return errors.New("the setting monitor-port is missing")
		}
		host, _, _ := net.SplitHostPort(*direct)
		address = net.JoinHostPort(host, *monitorPort)
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+address+"/"+page+"?"+query.Encode(), nil)
	if err != nil {
		return err
	}
	response, err := monitorClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	return json.NewDecoder(response.Body).Decode(report)
}

// monitorClient ignores the proxies of the environment.
var monitorClient = http.Client{Transport: &http.Transport{}}
