package main

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"io"
	"strings"
	"testing"
)

func TestSelectsTests(t *testing.T) {
	all := []string{"TestElection2A", "TestBackup3B", "TestFigure83C", "TestFigure83CUnreliable"}
	for selection, want := range map[string]string{
		"":              strings.Join(all, " "),
		"3a":            "TestElection2A",
		"2C":            "TestFigure83C",
		"TestFigure83C": "TestFigure83C",
		"Figure8":       "TestFigure83C TestFigure83CUnreliable",
		"(":             "",
	} {
		if got := strings.Join(selectTests(all, selection), " "); got != want {
			t.Errorf("%q selects %q, want %q", selection, got, want)
		}
	}
}

func TestVerdictOfTheWorstOutcome(t *testing.T) {
	type counts = [outcomeCount]int
	for runs, want := range map[counts]int{
		{passed: 2}:              exitValid,
		{passed: 1, skipped: 1}:  exitValid,
		{skipped: 2}:             exitVacuous,
		{passed: 1}:              exitInconclusive,
		{passed: 1, aborted: 1}:  exitInconclusive,
		{failed: 1, aborted: 1}:  exitInvalid,
		{passed: 1, timedOut: 1}: exitInvalid,
	} {
		if got := printVerdict(tally{counts: runs}, 2, 0); got != want {
			t.Errorf("%v of 2 runs: got exit code %d, want %d", runs, got, want)
		}
	}
}

func frames(texts ...string) (data []byte) {
	for _, text := range texts {
		data = append(binary.BigEndian.AppendUint32(append(data, "\x00\x00PB01234567"...), uint32(len(text))), text...)
	}
	return data
}

func TestReadsFramesUpToATornOne(t *testing.T) {
	data := frames("one ", "", "two ", "three")
	got := readFrames(bufio.NewReader(bytes.NewReader(data[:len(data)-2])), io.Discard)
	if string(got) != "one two thr" {
		t.Errorf("got %q", got)
	}
}

func TestKeepsTheEndOfLongOutput(t *testing.T) {
	data := frames(strings.Repeat("x", 3*maxTestOutput), "panic: last")
	got := readFrames(bufio.NewReader(bytes.NewReader(data)), io.Discard)
	if len(got) > 2*maxTestOutput || !bytes.HasSuffix(got, []byte("xpanic: last")) {
		t.Errorf("got %d bytes that end with %q", len(got), got[len(got)-20:])
	}
}
