package main

import (
	"bytes"
	"encoding/gob"
	"log"
	"reflect"
)

// Like labrpc, this adapter encodes each RPC with gob. A new encoder or decoder first compiles its
// types, which takes longer than everything else in an RPC, so they are reused. Each message still
// starts with its type definitions, because any earlier message may have been lost.

type encoder struct {
	*gob.Encoder
	buffer      bytes.Buffer
	definitions []byte
}

type decoder struct {
	*gob.Decoder
	buffer bytes.Buffer
}

var (
	encoders = map[reflect.Type]*encoder{}
	// The keys are the type definitions that each has read.
	decoders = map[string]*decoder{}
)

// encode appends a value to prefix. The caller must hold the node's lock.
func encode(prefix []byte, value interface{}) []byte {
	e := encoders[reflect.TypeOf(value)]
	if e == nil {
		e = new(encoder)
		e.Encoder = gob.NewEncoder(&e.buffer)
		encoders[reflect.TypeOf(value)] = e
	}
	e.buffer.Reset()
	if err := e.Encode(value); err != nil {
		log.Panicf("cannot encode %T: %v", value, err)
	}
	definitions, rest, isSingle := splitDefinitions(e.buffer.Bytes())
	e.definitions = append(e.definitions, definitions...)
	if !isSingle {
		// An interface within the value has defined its type, which the encoder would not do again.
		delete(encoders, reflect.TypeOf(value))
	}
	return append(append(prefix, e.definitions...), rest...)
}

// decode reads the result of encode. The caller must hold the node's lock.
func decode(data []byte, value interface{}) {
	definitions, rest, isSingle := splitDefinitions(data)
	d := decoders[string(definitions)]
	if d == nil || !isSingle {
		d, rest = new(decoder), data
		d.Decoder = gob.NewDecoder(&d.buffer)
		if isSingle {
			decoders[string(definitions)] = d
		}
	}
	d.buffer.Write(rest)
	if err := d.Decode(value); err != nil {
		log.Panicf("cannot decode %T: %v", value, err)
	}
}

// splitDefinitions splits off the leading type definitions of a gob stream, and returns whether the
// rest is a single message. Each message has a length and a type ID, which is negative in a definition.
func splitDefinitions(data []byte) (definitions, rest []byte, isSingle bool) {
	for rest = data; ; {
		length, body := gobUint(rest)
		if id, _ := gobUint(body); id&1 == 0 {
			return data[:len(data)-len(rest)], rest, length == len(body)
		}
		rest = body[length:]
	}
}

func gobUint(data []byte) (value int, rest []byte) {
	if data[0] < 0x80 {
		return int(data[0]), data[1:]
	}
	end := 1 - int(int8(data[0]))
	for _, b := range data[1:end] {
		value = value<<8 | int(b)
	}
	return value, data[end:]
}
