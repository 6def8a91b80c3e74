package hook

import (
	"reflect"
	"runtime"
	"sync"
)

// Holder is the goroutine that has locked a mutex last, and where it did.
type Holder struct {
	Goroutine uint64
	Position  string
}

var (
	traceLock sync.Mutex
	holders   = map[uintptr]Holder{}
	// The mutex that each goroutine waits for.
	awaited = map[uint64]uintptr{}

	// The watched channel, and the positions of the sends on it that Sender has not returned yet.
	watched uintptr
	senders []string
)

// Locking precedes a call of Lock or RLock on *mutex.
func Locking(mutex interface{}) {
	traceLock.Lock()
	defer traceLock.Unlock()
	awaited[Goroutine()] = address(mutex)
}

// Locked follows a call of Lock or RLock on *mutex, or of Wait on its condition variable.
func Locked(index int, mutex interface{}, isExclusive bool) {
	traceLock.Lock()
	defer traceLock.Unlock()
	delete(awaited, Goroutine())
	if isExclusive {
		holders[address(mutex)] = Holder{Goroutine(), positions[index]}
	} else {
		// The last reader need not be one that still holds the lock.
		delete(holders, address(mutex))
	}
}

// Blocker returns the holder of the mutex that a goroutine waits for, if that is known.
func Blocker(goroutine uint64) (Holder, bool) {
	traceLock.Lock()
	defer traceLock.Unlock()
	holder, isKnown := holders[awaited[goroutine]]
	return holder, isKnown && IsExact
}

// address identifies a mutex, whether it is reached through pointers, an embedding type or a condition variable.
func address(mutex interface{}) uintptr {
	value, last := reflect.ValueOf(mutex), uintptr(0)
	for value.IsValid() {
		switch value.Kind() {
		case reflect.Ptr:
			value, last = value.Elem(), value.Pointer()
		case reflect.Interface:
			value = value.Elem()
		case reflect.Struct:
			if value.CanAddr() {
				last = value.UnsafeAddr()
			}
			value = innerMutex(value)
		default:
			return last
		}
	}
	return last
}

func innerMutex(structure reflect.Value) reflect.Value {
	switch structure.Type().String() {
	case "sync.Mutex", "sync.RWMutex":
		return reflect.Value{}
	case "sync.Cond":
		return structure.FieldByName("L")
	}
	return structure.FieldByNameFunc(func(name string) bool { return name == "Mutex" || name == "RWMutex" })
}

// Watch selects the unbuffered channel whose only receiver calls Sender after each receive.
func Watch(channel reflect.Value) { watched = channel.Pointer() }

// Sent follows a send on a channel.
func Sent(index int, channel interface{}) {
	traceLock.Lock()
	defer traceLock.Unlock()
	if reflect.ValueOf(channel).Pointer() == watched {
		senders = append(senders, positions[index])
	}
}

// Sender returns the position of the send that was just received; "" if it is unknown.
func Sender() string {
	if position := nextSender(); position != "" {
		return position
	}
	// The sender was blocked, and has not resumed yet.
	runtime.Gosched()
	return nextSender()
}

func nextSender() (position string) {
	traceLock.Lock()
	defer traceLock.Unlock()
	if len(senders) > 0 {
		position, senders = senders[0], senders[1:]
	}
	return position
}
