module example.com/raft/labrys

go 1.27

require labrys.invalid/labrys/labrys-go v0.1.0

// If this directory is missing, run: labrys systems check labrys.yaml
replace labrys.invalid/labrys/labrys-go => ./.labrys/sdk/go

replace example.com/raft => ../
