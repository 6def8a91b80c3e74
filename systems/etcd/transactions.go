package main

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"labrys/gateway"
)

// A step is a part of a transaction, such as ["put", "a", 17]. A null argument is zero.
type step[Name any] struct {
	function string
	name     Name
	argument int64
}

func (s *step[Name]) UnmarshalJSON(text []byte) error {
	return json.Unmarshal(text, &[]any{&s.function, &s.name, &s.argument})
}

// A guard requires the revision at which a name was last modified: ["a", 5].
type guard struct {
	name     string
	revision int64
}

func (g *guard) UnmarshalJSON(text []byte) error {
	return json.Unmarshal(text, &[]any{&g.name, &g.revision})
}

type transaction struct {
	If   []guard
	Then []step[string]
}

type entry struct {
	Name     string `json:"name"`
	Value    any    `json:"value"`
	Revision int64  `json:"revision"`
}

type readResult struct {
	Revision int64   `json:"revision"`
	Entries  []entry `json:"entries"`
}

type updateResult struct {
	readResult
	Succeeded bool `json:"succeeded"`
}

// child returns the etcd key of a name within the object key.
func child(key string, name any) string {
	return fmt.Sprintf("%s/%v", key, name)
}

func entryOf(key string, kv *mvccpb.KeyValue) entry {
	return entry{strings.TrimPrefix(string(kv.Key), child(key, "")), decode(string(kv.Value)), kv.ModRevision}
}

func entriesOf(key string, kvs ...*mvccpb.KeyValue) []entry {
	entries := []entry{}
	for _, kv := range kvs {
		if kv != nil {
			entries = append(entries, entryOf(key, kv))
		}
	}
	return entries
}

// decode returns a stored integer. It leaves anything else for the checks to report.
func decode(text string) any {
	if number, err := strconv.ParseInt(text, 10, 64); err == nil {
		return number
	}
	return text
}

func (s *session) read(ctx context.Context, key string, revision int64) (*readResult, error) {
	response, err := s.client.Get(ctx, child(key, ""), s.readOptions(clientv3.WithPrefix(), clientv3.WithRev(revision))...)
	if err != nil {
		return nil, gateway.Fail(err)
	}
	return &readResult{response.Header.Revision, entriesOf(key, response.Kvs...)}, nil
}

func (s *session) compact(ctx context.Context, _ string, revision int64) (any, error) {
	_, err := s.client.Compact(ctx, revision)
	return nil, err
}

func (s *session) update(ctx context.Context, key string, txn transaction) (*updateResult, error) {
	var guards []clientv3.Cmp
	var then, otherwise []clientv3.Op
	for _, g := range txn.If {
		guards = append(guards, clientv3.Compare(clientv3.ModRevision(child(key, g.name)), "=", g.revision))
		otherwise = append(otherwise, clientv3.OpGet(child(key, g.name)))
	}
	for _, step := range txn.Then {
		switch target := child(key, step.name); step.function {
		case "put":
			then = append(then, clientv3.OpPut(target, fmt.Sprint(step.argument), clientv3.WithPrevKV()))
		case "delete":
			then = append(then, clientv3.OpDelete(target, clientv3.WithPrevKV()))
		case "get":
			then = append(then, clientv3.OpGet(target, clientv3.WithRev(step.argument)))
		default:
			return nil, gateway.Fail(fmt.Errorf("unknown function %s", step.function))
		}
	}
	request := clientv3.OpTxn(guards, then, otherwise)
	if len(guards) == 0 && len(then) == 1 && !then[0].IsGet() {
		// etcd applies plain writes by other code than transactions.
		request = then[0]
	}
	response, err := s.client.Do(ctx, request)
	if err != nil {
		return nil, err
	}
	return resultOf(key, response), nil
}

func resultOf(key string, response clientv3.OpResponse) *updateResult {
	if put := response.Put(); put != nil {
		return &updateResult{readResult{put.Header.Revision, entriesOf(key, put.PrevKv)}, true}
	}
	if del := response.Del(); del != nil {
		return &updateResult{readResult{del.Header.Revision, entriesOf(key, del.PrevKvs...)}, true}
	}
	txn := response.Txn()
	var kvs []*mvccpb.KeyValue
	for _, part := range txn.Responses {
		kvs = append(kvs, part.GetResponsePut().GetPrevKv())
		kvs = append(kvs, part.GetResponseDeleteRange().GetPrevKvs()...)
		kvs = append(kvs, part.GetResponseRange().GetKvs()...)
	}
	return &updateResult{readResult{txn.Header.Revision, entriesOf(key, kvs...)}, txn.Succeeded}
}

// appendLists runs an optimistic transaction: it reads the lists, and commits if none has changed.
// It starts again only after etcd has answered that nothing was written.
func (s *session) appendLists(ctx context.Context, key string, steps []step[int64]) ([][]any, error) {
	for {
		lists, guards, err := s.readLists(ctx, key, steps)
		if err != nil {
			return nil, gateway.Fail(err)
		}
		results, changed := applySteps(lists, steps)
		if len(changed) == 0 {
			return results, nil
		}
		var puts []clientv3.Op
		for _, name := range changed {
			puts = append(puts, clientv3.OpPut(child(key, name), lists[name]))
		}
		if s.canary == unguardedCommit {
			guards = nil
		}
		response, err := s.client.Txn(ctx).If(guards...).Then(puts...).Commit()
		if err != nil || response.Succeeded {
			return results, err
		}
	}
}

// readLists returns the lists of the steps at one revision, and the conditions that they are unchanged.
func (s *session) readLists(ctx context.Context, key string, steps []step[int64]) (map[int64]string, []clientv3.Cmp, error) {
	var gets []clientv3.Op
	for _, step := range steps {
		gets = append(gets, clientv3.OpGet(child(key, step.name), s.readOptions()...))
	}
	response, err := s.client.Txn(ctx).Then(gets...).Commit()
	if err != nil {
		return nil, nil, err
	}
	lists := map[int64]string{}
	var guards []clientv3.Cmp
	for i, step := range steps {
		var revision int64
		for _, kv := range response.Responses[i].GetResponseRange().GetKvs() {
			lists[step.name], revision = string(kv.Value), kv.ModRevision
		}
		guards = append(guards, clientv3.Compare(clientv3.ModRevision(child(key, step.name)), "=", revision))
	}
	return lists, guards, nil
}

// applySteps changes lists, whose elements are separated by spaces.
func applySteps(lists map[int64]string, steps []step[int64]) (results [][]any, changed []int64) {
	for _, step := range steps {
		if step.function == "append" {
			lists[step.name] += fmt.Sprintf(" %d", step.argument)
			results = append(results, []any{step.function, step.name, step.argument})
			if !slices.Contains(changed, step.name) {
				changed = append(changed, step.name)
			}
			continue
		}
		elements := []any{}
		for _, text := range strings.Fields(lists[step.name]) {
			elements = append(elements, decode(text))
		}
		results = append(results, []any{step.function, step.name, elements})
	}
	return results, changed
}
