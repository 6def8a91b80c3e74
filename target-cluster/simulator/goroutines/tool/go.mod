module labrys/tool

go 1.18

require labrys v0.0.0

replace labrys => ../../sdk/go/labrys
