package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"

	"github.com/nats-io/nats.go/jetstream"
	"labrys/gateway"
)

// A replica is this server's copy of the stream.
type replica struct {
	Name            string
	Group           string `json:"stream_raft_group"`
	State           jetstream.StreamState
	account, server string
}

// status reports the server's role in the Raft group of the stream.
func (a *admin) status(ctx context.Context, _ string) (string, error) {
	local, err := localReplica(ctx)
	if err != nil {
		return "", gateway.Fail(err)
	}
	var accounts map[string]map[string]struct {
		State                    string
		Term, Committed, Applied uint64
	}
	if err := inspect(ctx, "raftz", url.Values{"acc": {local.account}, "group": {local.Group}}, &accounts); err != nil {
		return "", gateway.Fail(err)
	}
	raft, ok := accounts[local.account][local.Group]
	if !ok || raft.State == "CLOSED" {
		return "", gateway.Fail(errors.New("the replica is not running"))
	}
	role := "follower"
	if raft.State == "LEADER" {
		role = "leader"
	}
	return a.connected(func(context.Context, string) (string, error) {
		conn := a.js.Conn()
		if conn.ConnectedServerId() != local.server {
			return "", gateway.Fail(errors.New("the monitoring port is that of another server"))
		}
		return fmt.Sprintf("%s %d %d applied=%d id=%s version=%s", role, raft.Term, raft.Committed, raft.Applied,
			conn.ConnectedServerName(), conn.ConnectedServerVersion()), nil
	})(ctx, "")
}

// hash reports the size of the replica, because NATS has no checksum of a whole stream.
func hash(ctx context.Context, _ string) (string, error) {
	local, err := localReplica(ctx)
	state := local.State
	return fmt.Sprintf("%d messages=%d,bytes=%d", state.LastSeq, state.Msgs, state.Bytes), gateway.Fail(err)
}

func localReplica(ctx context.Context) (replica, error) {
	var report struct {
		Server   string `json:"server_id"`
		Accounts []struct {
			ID      string
			Streams []replica `json:"stream_detail"`
		} `json:"account_details"`
	}
	if err := inspect(ctx, "jsz", url.Values{"streams": {"true"}, "raft": {"true"}}, &report); err != nil {
		return replica{}, err
	}
	for _, account := range report.Accounts {
		for _, local := range account.Streams {
			if local.Name == stream {
				local.account, local.server = account.ID, report.Server
				return local, nil
			}
		}
	}
	return replica{}, errNoReplica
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
