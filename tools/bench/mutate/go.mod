module mutate

go 1.27

require labrys.invalid/labrys/labrys-go v0.1.0

replace labrys.invalid/labrys/labrys-go => ../../../sdk/go
