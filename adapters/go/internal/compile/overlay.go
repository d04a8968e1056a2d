package compile

import (
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// additions has one new file for each of some packages of the standard library.
//
//go:embed overlay
var additions embed.FS

// hook is a statement that goes at the start of a function of the standard library.
type hook struct{ file, function, statement string }

var (
	lookupHost   = hook{"net/lookup.go", "(r *Resolver) LookupHost", "return []string{LockstepLookup(host).String()}, nil"}
	lookupIPAddr = hook{"net/lookup.go", "(r *Resolver) lookupIPAddr", "return []IPAddr{{IP: LockstepLookup(host)}}, nil"}
)

// workerHooks lead the names of the nodes to real servers, and change nothing else.
var workerHooks = []hook{
	lookupHost,
	lookupIPAddr,
	{"net/sock_posix.go", "socket", "if raddr != nil { raddr = LockstepRedirect(raddr).(sockaddr) }"},
}

var simulationHooks = []hook{
	// Return to the host when all goroutines wait.
	{"runtime/lock_wasip1.go", "beforeIdle", "return lockstepBeforeIdle(), false"},
	// A snapshot may have been restored into a larger memory.
	{"runtime/mem_wasm.go", "sbrk", "blocMax = uintptr(currentMemory()) * physPageSize"},
	// Growing a stack is slow in WebAssembly, so goroutines start with one that go-redis fits in.
	{"runtime/proc.go", "malg", "if stacksize == stackMin { stacksize, startingStackSize = 16 << 10, 16 << 10 }"},
	// No signal ever comes, and the original would spin.
	{"runtime/sigqueue.go", "signal_recv", "block()"},
	{"syscall/syscall_wasip1.go", "Getpid", "return lockstepPid()"},
	{"os/sys.go", "Hostname", "return lockstepHostname(), nil"},
	{"net/dial.go", "(d *Dialer) DialContext", "return LockstepDial(ctx, d.deadline(ctx, time.Now()), network, address)"},
	lookupHost,
	lookupIPAddr,
	// Any other connection would reach Go's in-memory network and be refused, as if the node were down.
	{"net/net_fake.go", "socket", `if raddr != nil { lockstepFail("a connection to " + raddr.String() + ` +
		`" does not come from net.Dial or a net.Dialer, which are all that Lockstep simulates") }`},
}

// writeOverlay writes the changed files of the standard library to dir, and returns the file for go build -overlay.
func writeOverlay(goroot, dir string, target target) (string, error) {
	sources := map[string]string{}
	files, _ := fs.Glob(additions, target.additions)
	for _, file := range files {
		source, _ := additions.ReadFile(file)
		sources[strings.TrimSuffix(filepath.Base(file), ".go.txt")+"/lockstep.go"] = string(source)
	}
	for _, hook := range target.hooks {
		if sources[hook.file] == "" {
			source, err := os.ReadFile(filepath.Join(goroot, "src", hook.file))
			if err != nil {
				return "", fmt.Errorf("this version of Go is not supported: %w", err)
			}
			sources[hook.file] = string(source)
		}
		hooked, ok := prepend(sources[hook.file], hook.function, hook.statement)
		if !ok {
			return "", fmt.Errorf("this version of Go is not supported: %s has no func %s", hook.file, hook.function)
		}
		sources[hook.file] = hooked
	}
	replace := map[string]string{}
	for file, source := range sources {
		changed := filepath.Join(dir, strings.ReplaceAll(file, "/", "-"))
		replace[filepath.Join(goroot, "src", file)] = changed
		if err := os.WriteFile(changed, []byte(source), 0o644); err != nil {
			return "", err
		}
	}
	index, _ := json.Marshal(map[string]any{"Replace": replace})
	path := filepath.Join(dir, "overlay.json")
	return path, os.WriteFile(path, index, 0o644)
}

// prepend makes the statement the first of the function, without moving any line.
func prepend(source, function, statement string) (string, bool) {
	start := strings.Index(source, "\nfunc "+function+"(")
	if start < 0 {
		return "", false
	}
	signature, body, ok := strings.Cut(source[start:], " {\n")
	return source[:start] + signature + " { " + statement + "\n" + body, ok
}
