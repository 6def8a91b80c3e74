package main

import (
	"cmp"
	"context"
	"errors"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"labrys/gateway"
)

// A poll waits this long for the first response, and for each further one.
const (
	firstResponseTimeout = 20 * time.Millisecond
	nextResponseTimeout  = 200 * time.Microsecond
)

var errNoWatch = errors.New("the watch has ended")

// A watch has its own stream, which clientv3 resumes after a lost connection.
type watch struct {
	id        int64
	watcher   clientv3.Watcher
	responses clientv3.WatchChan
	cancel    context.CancelFunc
}

type watchRequest struct {
	ID       int64
	From     int64
	Name     string
	Progress bool
}

type watchResponse struct {
	Events    []event `json:"events,omitempty"`
	Progress  int64   `json:"progress,omitempty"`
	Compacted int64   `json:"compacted,omitempty"`
}

type event struct {
	entry
	Previous *entry `json:"previous"`
}

func (s *session) openWatch(_ context.Context, key string, request watchRequest) (int64, error) {
	if s.watch != nil {
		s.watch.cancel()
	}
	options := []clientv3.OpOption{
		clientv3.WithRev(request.From), clientv3.WithPrevKV(), clientv3.WithCreatedNotify(), clientv3.WithProgressNotify(),
	}
	if request.Name == "" {
		options = append(options, clientv3.WithPrefix())
	}
	if s.canary == ignoredDeletes {
		options = append(options, clientv3.WithFilterDelete())
	}
	ctx, cancel := context.WithCancel(s.conn)
	watcher := clientv3.NewWatcher(s.client)
	context.AfterFunc(ctx, func() { watcher.Close() })
	s.watch = &watch{request.ID, watcher, watcher.Watch(ctx, child(key, request.Name), options...), cancel}
	first := <-s.watch.responses
	if !first.Created || first.Err() != nil {
		return 0, gateway.Fail(cmp.Or(first.Err(), errNoWatch))
	}
	return first.Header.Revision, nil
}

func (s *session) pollWatch(ctx context.Context, key string, request watchRequest) ([]watchResponse, error) {
	if s.watch == nil || s.watch.id != request.ID {
		return nil, gateway.Fail(errNoWatch)
	}
	if request.Progress {
		// This blocks while the node is down, which the watch should outlive. etcd does not
		// promise to answer anyway.
		brief, cancel := context.WithTimeout(ctx, firstResponseTimeout)
		_ = s.watch.watcher.RequestProgress(brief)
		cancel()
	}
	responses := []watchResponse{}
	for timeout := firstResponseTimeout; ; timeout = nextResponseTimeout {
		select {
		case <-time.After(timeout):
			return responses, nil
		case response, open := <-s.watch.responses:
			switch {
			case !open && len(responses) == 0:
				return nil, gateway.Fail(errNoWatch)
			case !open:
				return responses, nil
			case response.CompactRevision != 0:
				responses = append(responses, watchResponse{Compacted: response.CompactRevision})
			case len(response.Events) > 0:
				responses = append(responses, watchResponse{Events: eventsOf(key, response.Events)})
			case response.IsProgressNotify():
				responses = append(responses, watchResponse{Progress: response.Header.Revision})
			}
		}
	}
}

func eventsOf(key string, changes []*clientv3.Event) []event {
	events := make([]event, len(changes))
	for i, change := range changes {
		events[i].entry = entryOf(key, change.Kv)
		if change.Type == clientv3.EventTypeDelete {
			events[i].Value = nil
		}
		if change.PrevKv != nil {
			events[i].Previous = new(entryOf(key, change.PrevKv))
		}
	}
	return events
}
