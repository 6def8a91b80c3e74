module node

go 1.19

require labrys v0.0.0

replace labrys => ../../simulator/sdk/go/labrys
