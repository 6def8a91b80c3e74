module labrys.invalid/labrys/labrys-go

go 1.18
