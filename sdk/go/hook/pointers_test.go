//go:build labrysexact && go1.26

package hook

import (
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"
)

var garbage []byte

// Each process allocates a different amount of garbage between the keys.
func TestOrderOfAMapDoesNotDependOnTheAddressesOfItsKeys(t *testing.T) {
	if padding := os.Getenv("PADDING"); padding != "" {
		seedRuntime(1)
		keys := map[*int]bool{}
		for i := 0; i < 100; i++ {
			key := i
			keys[&key], garbage = true, []byte(padding)
		}
		runtime.GC()
		var order []int
		for key := range keys {
			if keys[key] {
				order = append(order, *key)
			}
		}
		_ = os.WriteFile(os.Getenv("ORDER"), []byte(fmt.Sprint(order)), 0o644)
		return
	}
	order := func(padding string) string {
		file := t.TempDir() + "/order"
		command := exec.Command(os.Args[0], "-test.run="+t.Name())
		command.Env = append(os.Environ(), "PADDING="+padding, "ORDER="+file)
		if err := command.Run(); err != nil {
			t.Fatal(err)
		}
		text, _ := os.ReadFile(file)
		return string(text)
	}
	first, second := order("short"), order(strings.Repeat("long", 100))
	if first != second || len(strings.Fields(first)) != 100 {
		t.Errorf("got the orders %s and %s", first, second)
	}
}
