// These tests have one outcome each, for LabCommandTest.
package raft

import (
	"fmt"
	"math/rand"
	"runtime"
	"sync"
	"testing"
	"time"

	"../labrpc"
)

func TestIsolatedNodeDoesNotLead2A(t *testing.T) {
	runtime.GOMAXPROCS(4)
	r := Make([]*labrpc.ClientEnd{{}, {}, {}}, 0, &Persister{}, make(chan ApplyMsg))
	time.Sleep(time.Minute)
	if term, isLeader := r.GetState(); term == 0 || isLeader || runtime.GOMAXPROCS(0) != 1 {
		t.Fatal(term, isLeader)
	}
}

func TestFlaky2B(t *testing.T) {
	fmt.Println("drawing")
	if n := rand.Intn(1000000); n%2 == 0 {
		t.Fatalf("drew %d", n)
	}
}

func TestDeadlock2C(t *testing.T) {
	var lock sync.Mutex
	lock.Lock()
	lock.Lock()
}

func TestSpin2D(t *testing.T) {
	for i := 0; ; i++ {
	}
}

func TestSkipped(t *testing.T) { t.Skip() }
