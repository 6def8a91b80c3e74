module labrys/rabbitmq

go 1.27

require (
	github.com/rabbitmq/amqp091-go v1.17.0
	labrys/gateway v0.0.0
)

replace labrys/gateway => ../_build/gateway
