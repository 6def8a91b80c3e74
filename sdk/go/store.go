package labrys

import (
	"encoding/binary"
	"sort"
	"strings"

	"labrys.invalid/labrys/labrys-go/internal/wire"
)

// Hash returns the 64-bit FNV-1a hash of data.
func Hash(data []byte) uint64 {
	hash := uint64(14695981039346656037)
	for _, b := range data {
		hash = (hash ^ uint64(b)) * 1099511628211
	}
	return hash
}

// AppendRecord appends a length-prefixed record to buffer, and returns the extended buffer.
func AppendRecord(buffer, record []byte) []byte {
	var length [4]byte
	binary.BigEndian.PutUint32(length[:], uint32(len(record)))
	return append(append(buffer, length[:]...), record...)
}

// SplitRecords returns the complete records at the start of data, and their total size.
func SplitRecords(data []byte) (records [][]byte, size int) {
	for len(data)-size >= 4 {
		end := size + 4 + int(binary.BigEndian.Uint32(data[size:]))
		if end > len(data) {
			break
		}
		records = append(records, data[size+4:end:end])
		size = end
	}
	return records, size
}

// RecoverRecords returns the records that a file held at the start. If a power loss has left an
// incomplete record at its end, that record is removed, so that the node can append again.
func (e *Env) RecoverRecords(file string) [][]byte {
	data := e.Files[file]
	records, size := SplitRecords(data)
	if size < len(data) {
		e.Replace(file, data[:size])
	}
	return records
}

// Store is a key/value state machine for the commands of Node.OnRequest. The zero value is empty.
type Store struct {
	values map[string]string
	digest uint64
}

// IsRead returns whether a command leaves the store unchanged.
func IsRead(command string) bool { return strings.HasPrefix(command, "get ") }

// Apply executes a command, and returns the result for Env.OK.
func (s *Store) Apply(command string) string {
	in := wire.Input{Rest: command}
	kind, key := in.Word(), in.Word()
	current, exists := s.values[key]
	if !exists {
		current = "-"
	}
	switch kind {
	case "get":
		return current
	case "put":
		s.put(key, in.Rest)
		return ""
	case "cas":
		if in.Word() != current {
			return "false"
		}
		s.put(key, in.Rest)
		return "true"
	}
	panic("unknown command " + command)
}

func (s *Store) put(key, value string) {
	if s.values == nil {
		s.values = map[string]string{}
	}
	if old, exists := s.values[key]; exists {
		s.digest -= Hash([]byte(key + " " + old))
	}
	s.values[key] = value
	s.digest += Hash([]byte(key + " " + value))
}

// Digest returns a hash of the contents, for Env.ReportDigest.
func (s *Store) Digest() uint64 { return s.digest }

// Snapshot returns the contents in a deterministic encoding.
func (s *Store) Snapshot() (data []byte) {
	keys := make([]string, 0, len(s.values))
	for key := range s.values {
		keys = append(keys, key)
	}
	sort.Strings(keys)
	for _, key := range keys {
		data = AppendRecord(AppendRecord(data, []byte(key)), []byte(s.values[key]))
	}
	return data
}

// Restore replaces the contents with a snapshot.
func (s *Store) Restore(data []byte) {
	*s = Store{}
	records, _ := SplitRecords(data)
	for i := 0; i < len(records); i += 2 {
		s.put(string(records[i]), string(records[i+1]))
	}
}
