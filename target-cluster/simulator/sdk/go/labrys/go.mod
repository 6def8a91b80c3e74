module labrys

go 1.18
