module node

go 1.27

require (
	go.etcd.io/raft/v3 v3.7.0
	google.golang.org/protobuf v1.36.12
	labrys.invalid/labrys/labrys-go v0.1.0
)

replace labrys.invalid/labrys/labrys-go => ../../sdk/go
