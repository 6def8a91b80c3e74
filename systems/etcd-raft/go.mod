module node

go 1.26

require (
	go.etcd.io/raft/v3 v3.7.0
	google.golang.org/protobuf v1.36.11
)

require labrys.invalid/labrys/labrys-go v0.1.0

replace labrys.invalid/labrys/labrys-go => ../../sdk/go
