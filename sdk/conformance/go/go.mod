module node

go 1.18

require labrys.invalid/labrys/labrys-go v0.1.0

replace labrys.invalid/labrys/labrys-go => ../../go
