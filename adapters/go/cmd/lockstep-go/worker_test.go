package main

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"sync/atomic"
	"testing"
)

// TestMain lets the test binary stand in for lockstep-go.
func TestMain(m *testing.M) {
	if os.Getenv("LOCKSTEP_WORKER") != "" {
		main()
	}
	os.Exit(m.Run())
}

// listen greets each connection, and counts them.
func listen(t *testing.T, network, address, greeting string) (string, *atomic.Int32) {
	listener, err := net.Listen(network, address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { listener.Close() })
	accepted := new(atomic.Int32)
	go func() {
		for {
			connection, err := listener.Accept()
			if err != nil {
				return
			}
			accepted.Add(1)
			io.WriteString(connection, greeting)
			connection.Close()
		}
	}()
	return listener.Addr().String(), accepted
}

type worker struct {
	*testing.T
	command *exec.Cmd
	input   io.WriteCloser
	lines   *bufio.Scanner
}

func start(t *testing.T) *worker {
	first, _ := listen(t, "tcp", "127.0.0.1:0", "a")
	second, _ := listen(t, "tcp", "127.0.0.1:0", "bb")
	w := &worker{T: t, command: exec.CommandContext(t.Context(), os.Args[0], "../../testdata/worker")}
	w.command.Env = append(os.Environ(), "LOCKSTEP_WORKER=1", "LOCKSTEP_TTL_MS=999999", "LOCKSTEP_NODES="+first+","+second)
	w.input, _ = w.command.StdinPipe()
	output, _ := w.command.StdoutPipe()
	w.lines = bufio.NewScanner(output)
	if err := w.command.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { w.command.Wait() })
	w.expect("ready")
	return w
}

func (w *worker) expect(patterns ...string) {
	w.Helper()
	for _, pattern := range patterns {
		w.lines.Scan()
		if !regexp.MustCompile("^" + pattern + "$").MatchString(w.lines.Text()) {
			w.Fatalf("got %q, want %q", w.lines.Text(), pattern)
		}
	}
}

func (w *worker) ask(line string, patterns ...string) {
	w.Helper()
	fmt.Fprintln(w.input, line)
	w.expect(patterns...)
}

func (w *worker) expectStatus(status int) {
	w.Helper()
	if w.command.Wait(); w.command.ProcessState.ExitCode() != status {
		w.Fatalf("got %v, want the status %d", w.command.ProcessState, status)
	}
}

func TestOutcomes(t *testing.T) {
	w := start(t)
	w.ask("acquire 1 forever job", `1 yes valid=9\d{5} clock=monotonic token=1`)
	w.ask("extend 2 1", `renewed 1 valid=9\d{5} clock=monotonic`, "lost 1", "2 no")
	w.ask("release 3 1", "3 yes")
	w.ask("acquire 4 0 wall", `4 yes valid=9\d{5} clock=wall token=1`)
	w.ask("acquire 5 0 taken", "5 no")
	w.ask("acquire 6 0 down", "6 unknown no route")
	w.ask("acquire 7 0 dial tcp n2:6379", "7 yes valid=forever token=2")
	w.ask("close 8", "8 yes")
	w.input.Close()
	w.expectStatus(0)
}

func TestBugAndCrash(t *testing.T) {
	start(t).ask("acquire 1 0 bug", `error \S+main.go:\d+: panic: runtime error: index out of range.*`)
	w := start(t)
	w.ask("acquire 1 0 panic", "")
	w.expectStatus(2)
}

func TestOtherAddressesAreRefused(t *testing.T) {
	for network, place := range map[string]string{"tcp": "127.0.0.1:0", "unix": filepath.Join(t.TempDir(), "s")} {
		address, accepted := listen(t, network, place, "other")
		w := start(t)
		w.ask("acquire 1 0 dial "+network+" "+address, "error a connection to .* is not allowed.*")
		w.expectStatus(1)
		if accepted.Load() != 0 {
			t.Errorf("%s was reached", address)
		}
	}
}
