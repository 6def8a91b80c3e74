package main

import (
	"encoding/json"
	"go/build"
	"os"
	"path"
	"path/filepath"
	"regexp"
)

// The versions of Go for which the patches are known to give exact replay.
const minExactVersion, maxExactVersion = 19, 27

// patch replaces all matches of a pattern in a file of the runtime.
type patch struct{ file, pattern, replacement string }

// Only user goroutines draw from the seeded stream. The scheduler's draws depend on thread timing.
const onUserGoroutine = "if gp := getg(); gp == gp.m.curg "

var commonPatches = []patch{
	// Never preempt a goroutine.
	{"proc.go", `newm\(sysmon, nil, -1\)`, ""},
	// The number of scheduling rounds depends on the garbage collector.
	{"proc.go", `\w+\.schedtick%61 == 0`, "false"},
	// Advance time without handing over to another thread. Like real timers, these fire late.
	{"proc.go", `// We have nothing to do\.`, "if pollUntil > faketime && gcBlackenEnabled == 0 { faketime = pollUntil + 1; goto top }"},
	// The scavenger's timer would affect the order of timers that expire together.
	{"mgcscavenge.go", `func \(s \*scavengerState\) wake\(\) \{`, "$0 if true { return };"},
	// Growing the stack of each new goroutine is slow.
	{"stack.go", `(var startingStackSize uint32 =) \w+`, "$1 16384"},
	// Two readings of the wall clock always differ, because programs use them as seeds.
	{"time_fake.go", `return faketime / 1e9, int32\(faketime % 1e9\), faketime`,
		"labrysReadings++; wall := faketime + labrysReadings; return wall / 1e9, int32(wall % 1e9), faketime"},
	// Programs use the process ID as a seed too. No real process has this one.
	{"../syscall/zsyscall_" + build.Default.GOOS + "_" + build.Default.GOARCH + ".go", `func Getpid\(\) \(pid int\) \{`,
		`$0 if seed, ok := Getenv("LABRYS_SEED"); ok { for _, digit := range seed { pid = (10*pid + int(digit)) % (1 << 22) }; return 1<<22 + pid };`},
	{"select.go", `(fast|cheap)randn\(uint32\(norder \+ 1\)\)`, "uint32(labrysRandom() % uint64(norder+1))"},
}

var patchesSinceGo122 = []patch{
	{"rand.go", `func rand\(\) uint64 \{`, "${0}" + onUserGoroutine + "{ return labrysRandom() };"},
}

var patchesForGo122To126 = []patch{
	{"rand.go", `mp\.cheaprand = rand\(\)`, "mp.cheaprand = seed[0]"},
	{"alg.go", `bootstrapRand\(\)`, "labrysRandom()"},
}

var patchesBeforeGo122 = []patch{
	{"stubs.go", `func fastrand\(\) uint32 \{`, "${0}" + onUserGoroutine + "{ return uint32(labrysRandom()) };"},
	{"stubs.go", `func fastrand64\(\) uint64 \{`, "${0}" + onUserGoroutine + "{ return labrysRandom() };"},
	{"alg.go", `getRandomData\((.*)\)`, "labrysFill($1)"},
}

const mapsDir = "../internal/runtime/maps/"

// Addresses depend on the timing of threads, so they must not determine the order of a map.
var patchesSinceGo126 = []patch{
	{mapsDir + "map.go", `typ\.Hasher\(`, "labrysHash(typ, "},
	{mapsDir + "runtime.go", `typ\.Hasher\(`, "labrysHash(typ, "},
	{mapsDir + "table.go", `typ\.Hasher\(`, "labrysHash(typ, "},
}

var patchesForGo126 = []patch{
	{mapsDir + "runtime_fast32.go", `typ\.Hasher\(`, "labrysHash(typ, "},
	{mapsDir + "runtime_fast64.go", `typ\.Hasher\(`, "labrysHash(typ, "},
}

const hashOfKey = "labrysHash(typ, abi.NoEscape(unsafe.Pointer(&key)), m.seed)"

// Go 1.27 has moved the hash functions to the maps, whose fast paths call them directly.
var patchesSinceGo127 = []patch{
	{"rand.go", `mp\.cheaprand = uint32\(rand\(\)\)`, "mp.cheaprand = uint32(seed[0])"},
	{"rand.go", `mp\.cheaprand64 = rand\(\)`, "mp.cheaprand64 = seed[1]"},
	{mapsDir + "runtime_alg.go", `bootstrapRand\(\)`, "0x9e3779b97f4a7c15 * uint64(2*i+1)"},
	{mapsDir + "runtime_fast32.go", `memHash32(AES|Fallback)\(.*\)`, hashOfKey},
	{mapsDir + "runtime_fast64.go", `memHash64(AES|Fallback)\(.*\)`, hashOfKey},
}

const mapsAddition = `package maps

import (
	"internal/abi"
	"unsafe"
)

// LabrysIdentify is set before any other package is initialized.
var LabrysIdentify func(unsafe.Pointer) uintptr

func labrysHash(typ *abi.MapType, key unsafe.Pointer, seed uintptr) uintptr {
	if kind := typ.Key.Kind(); LabrysIdentify != nil && (kind == abi.Pointer || kind == abi.Chan) {
		identity := LabrysIdentify(*(*unsafe.Pointer)(key))
		return typ.Hasher(abi.NoEscape(unsafe.Pointer(&identity)), seed)
	}
	return typ.Hasher(key, seed)
}
`

// Objects are numbered when they are first hashed. They stay alive, so that no address is reused.
const identityAddition = `package runtime

import (
	"internal/runtime/maps"
	"unsafe"
)

var labrysIdentities = map[unsafe.Pointer]uintptr{nil: 0}

func init() {
	maps.LabrysIdentify = func(object unsafe.Pointer) uintptr {
		if spanOfHeap(uintptr(object)) == nil {
			return uintptr(object)
		}
		if next := uintptr(len(labrysIdentities)); labrysIdentities[object] == 0 {
			labrysIdentities[object] = next
		}
		return labrysIdentities[object]
	}
}
`

const runtimeAddition = `package runtime

var labrysState uint64
var labrysReadings int64

// LabrysSeed seeds the order of map iteration and of select, and the generators of math/rand.
func LabrysSeed(seed uint64) { labrysState = seed }

// LabrysGoroutine returns the ID of the calling goroutine.
func LabrysGoroutine() uint64 { return uint64(getg().goid) }

//go:nosplit
func labrysRandom() uint64 {
	labrysState += 0x9e3779b97f4a7c15
	z := labrysState
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

func labrysFill(data []byte) {
	for i := range data {
		data[i] = byte(labrysRandom())
	}
}
`

func (w *workspace) patches() []patch {
	if w.minorVersion < 22 {
		return append(commonPatches, patchesBeforeGo122...)
	}
	patches := append(commonPatches, patchesSinceGo122...)
	if w.minorVersion >= 26 {
		patches = append(patches, patchesSinceGo126...)
	}
	if w.minorVersion >= 27 {
		return append(patches, patchesSinceGo127...)
	}
	if w.minorVersion == 26 {
		patches = append(patches, patchesForGo126...)
	}
	return append(patches, patchesForGo122To126...)
}

// writeOverlay writes a build overlay that makes the runtime deterministic, and returns its path. It
// returns false if this toolchain can't be patched.
func (w *workspace) writeOverlay() (string, bool) {
	if w.minorVersion < minExactVersion || w.minorVersion > maxExactVersion {
		return "", false
	}
	runtime := filepath.Join(w.goroot, "src", "runtime")
	texts := map[string]string{"labrys.go": runtimeAddition}
	if w.minorVersion >= 26 {
		texts[mapsDir+"labrys.go"], texts["labrys_identity.go"] = mapsAddition, identityAddition
	}
	for _, p := range w.patches() {
		if texts[p.file] == "" {
			texts[p.file] = string(must(os.ReadFile(filepath.Join(runtime, p.file))))
		}
		pattern := regexp.MustCompile(p.pattern)
		if !pattern.MatchString(texts[p.file]) {
			return "", false
		}
		texts[p.file] = pattern.ReplaceAllString(texts[p.file], p.replacement)
	}
	replacements := map[string]string{}
	for name, text := range texts {
		w.write(path.Join("labrys/overlay/runtime", name), text)
		replacements[filepath.Join(runtime, name)] = filepath.Join(w.gopath, "src/labrys/overlay/runtime", name)
	}
	w.write("labrys/overlay.json", string(must(json.Marshal(map[string]interface{}{"Replace": replacements}))))
	return filepath.Join(w.gopath, "src/labrys/overlay.json"), true
}
