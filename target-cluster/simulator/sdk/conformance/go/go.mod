module node

go 1.18

require labrys v0.0.0

replace labrys => ../../go/labrys
