// Package wire reads and writes the lines of the simulator protocol.
package wire

import (
	"encoding/base64"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"syscall"
	"unsafe"
)

// Pipe uses raw system calls. Otherwise, the Go scheduler wakes other threads for each input.
type Pipe int

// Debug precedes an input that the simulator announces for debugging.
const Debug = "debug "

// Connect opens the pipes from and to the simulator.
func Connect() (inputs, outputs Pipe, err error) {
	if inputs, err = open("LABRYS_INPUT", syscall.O_RDONLY); err == nil {
		outputs, err = open("LABRYS_OUTPUT", syscall.O_WRONLY)
	}
	return inputs, outputs, err
}

func open(variable string, mode int) (Pipe, error) {
	fd, err := syscall.Open(os.Getenv(variable), mode|syscall.O_CLOEXEC, 0)
	if err != nil {
		err = fmt.Errorf("cannot open the pipe in %s; start this program with labrys: %w", variable, err)
	}
	return Pipe(fd), err
}

func (p Pipe) Read(data []byte) (int, error) { return p.transfer(syscall.SYS_READ, data) }

// Send writes all of data.
func (p Pipe) Send(data []byte) error {
	for len(data) > 0 {
		count, err := p.transfer(syscall.SYS_WRITE, data)
		if err != nil {
			return err
		}
		data = data[count:]
	}
	return nil
}

func (p Pipe) transfer(call uintptr, data []byte) (int, error) {
	for {
		count, _, err := syscall.RawSyscall(call, uintptr(p), uintptr(unsafe.Pointer(&data[0])), uintptr(len(data)))
		if err == syscall.EINTR {
			continue
		}
		if err != 0 || count == 0 {
			return 0, io.EOF
		}
		return int(count), nil
	}
}

// Input is the unread part of an input line.
type Input struct{ Rest string }

func (in *Input) Word() (word string) {
	word, in.Rest, _ = strings.Cut(in.Rest, " ")
	return word
}

func (in *Input) Number() uint64 { return parseNumber(in.Word()) }

func (in *Input) List() (numbers []uint64) {
	if word := in.Word(); word != "-" && word != "" {
		for _, item := range strings.Split(word, ",") {
			numbers = append(numbers, parseNumber(item))
		}
	}
	return numbers
}

func parseNumber(word string) uint64 {
	number, err := strconv.ParseInt(word, 10, 64)
	if err != nil {
		panic(err)
	}
	return uint64(number)
}

// DecodeData decodes a DATA word.
func DecodeData(word string) []byte {
	if word == "-" {
		return nil
	}
	data, err := base64.StdEncoding.DecodeString(word)
	if err != nil {
		panic(err)
	}
	return data
}

// Output buffers the lines of one step, so that they need a single write.
type Output struct{ buffer []byte }

func (o *Output) Begin(kind string) *Output {
	if len(o.buffer) > 0 {
		o.buffer = append(o.buffer, '\n')
	}
	o.buffer = append(o.buffer, kind...)
	return o
}

func (o *Output) Text(text string) *Output {
	if text != "" {
		o.buffer = append(append(o.buffer, ' '), strings.ReplaceAll(text, "\n", " ")...)
	}
	return o
}

func (o *Output) Number(numbers ...uint64) *Output {
	for _, number := range numbers {
		o.buffer = strconv.AppendUint(append(o.buffer, ' '), number, 10)
	}
	return o
}

func (o *Output) Signed(number int64) *Output {
	o.buffer = strconv.AppendInt(append(o.buffer, ' '), number, 10)
	return o
}

func (o *Output) List(numbers []uint64) *Output {
	if len(numbers) == 0 {
		return o.Text("-")
	}
	separator := byte(' ')
	for _, number := range numbers {
		o.buffer = strconv.AppendUint(append(o.buffer, separator), number, 10)
		separator = ','
	}
	return o
}

func (o *Output) Data(data []byte) *Output {
	if len(data) == 0 {
		return o.Text("-")
	}
	start := len(o.buffer) + 1
	o.buffer = append(append(o.buffer, ' '), make([]byte, base64.StdEncoding.EncodedLen(len(data)))...)
	base64.StdEncoding.Encode(o.buffer[start:], data)
	return o
}

// Take empties the buffer, and returns its lines, which are valid until the next call of Begin.
func (o *Output) Take() []byte {
	if len(o.buffer) == 0 {
		return nil
	}
	lines := append(o.buffer, '\n')
	o.buffer = lines[:0]
	return lines
}
