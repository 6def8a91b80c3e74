module example.com/kv

go 1.27

require example.com/raft v0.0.0

replace example.com/raft => ../go
