//go:build gogo

// The counterpart of protobuf.go for v3.6, which holds its messages and their fields by value.

package main

import pb "go.etcd.io/raft/v3/raftpb"

type (
	ConfChangeSingle = pb.ConfChangeSingle
	ConfState        = pb.ConfState
	Entry            = pb.Entry
	HardState        = pb.HardState
	Message          = pb.Message
	Snapshot         = pb.Snapshot
)

type codec interface {
	Marshal() ([]byte, error)
	Unmarshal([]byte) error
}

func get[T any](field T) T { return field }

func set[T any](value T) T { return value }

func held[T any](message *T) T { return *message }

func pointer[T any](message T) *T { return &message }

func marshal[T any](message T) []byte {
	data, err := any(&message).(codec).Marshal()
	check(err)
	return data
}

func unmarshal[T any](data []byte) (message T) {
	check(any(&message).(codec).Unmarshal(data))
	return message
}

func subject(change ConfChangeSingle) uint64 { return change.NodeID }

func newChange(kind pb.ConfChangeType, id uint64) ConfChangeSingle {
	return pb.ConfChangeSingle{Type: kind, NodeID: id}
}

func asV1(change ConfChangeSingle) pb.ConfChangeI {
	return pb.ConfChange{Type: change.Type, NodeID: change.NodeID}
}
