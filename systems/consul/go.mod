module labrys/consul

go 1.26.0

require labrys/gateway v0.0.0

replace labrys/gateway => ../_build/gateway
