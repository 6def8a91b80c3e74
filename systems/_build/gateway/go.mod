module labrys/gateway

go 1.27
