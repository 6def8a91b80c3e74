//go:build !gogo

// From v3.7 on, the library holds its messages and their fields by pointer. This file and
// protobuf_gogo.go hide that difference from the rest of the adapter.

package main

import (
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

type (
	ConfChangeSingle = *pb.ConfChangeSingle
	ConfState        = *pb.ConfState
	Entry            = *pb.Entry
	HardState        = *pb.HardState
	Message          = *pb.Message
	Snapshot         = *pb.Snapshot
)

// get returns the value of a scalar field, and set returns the field for a value.
func get[T any](field *T) (value T) {
	if field != nil {
		value = *field
	}
	return value
}

func set[T any](value T) *T { return &value }

// held returns a message in the form in which the library holds it, and pointer reverses that.
func held[T any](message *T) *T { return message }

func pointer[T any](message *T) *T { return message }

func marshal(message proto.Message) []byte {
	data, err := proto.Marshal(message)
	check(err)
	return data
}

func unmarshal[T any](data []byte) *T {
	message := new(T)
	check(proto.Unmarshal(data, any(message).(proto.Message)))
	return message
}

func subject(change ConfChangeSingle) uint64 { return change.GetNodeId() }

func newChange(kind pb.ConfChangeType, id uint64) ConfChangeSingle {
	return &pb.ConfChangeSingle{Type: &kind, NodeId: &id}
}

func asV1(change ConfChangeSingle) pb.ConfChangeI {
	return &pb.ConfChange{Type: change.Type, NodeId: change.NodeId}
}
