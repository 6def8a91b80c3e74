// Package labrpc has the shape of the course's package. Labrys replaces its only function.
package labrpc

type ClientEnd struct{ name string }

func (e *ClientEnd) Call(method string, args interface{}, reply interface{}) bool {
	return false
}
