// Mutate inserts a random sample of mutants into the Go library in the current directory, and lists
// them. All are in one build; see the package mutant. No line number changes.
package main

import (
	"flag"
	"fmt"
	"log"
	"math/rand"
	"os"
	"slices"
)

func main() {
	runtime := flag.String("runtime", "", "the import path of the package mutant")
	size := flag.Int("size", 75, "the number of mutants")
	number := flag.Int("sample", 1, "the number of the sample; those of one size are disjoint")
	flag.Parse()
	var all []mutation
	for _, name := range flag.Args() {
		text, err := os.ReadFile(name)
		check(err)
		all = append(all, findMutations(name, string(text))...)
	}
	first := (*number - 1) * *size
	if first+*size > len(all) {
		log.Fatalf("there are only %d mutants", len(all))
	}
	for position, i := range rand.New(rand.NewSource(1)).Perm(len(all)) {
		all[i].id = position + 1
	}
	sample := slices.DeleteFunc(all, func(m mutation) bool { return m.id <= first || m.id > first+*size })
	byFile := map[*source][]mutation{}
	for _, m := range sample {
		byFile[m.source] = append(byFile[m.source], m)
		fmt.Printf("%d\t%s\n", m.id, m)
	}
	for file, mutations := range byFile {
		check(os.WriteFile(file.name, []byte(file.with(mutations, *runtime)), 0o644))
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
