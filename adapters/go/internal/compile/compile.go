// Package compile compiles a lock's package to WebAssembly or natively, against a standard library with a few hooks.
package compile

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
)

// Folder is where one package is built and cached. One process at a time has it open.
type Folder struct {
	pkg, path string
	lock      *os.File
}

// Open waits until no other process builds the package, so that children that start together compile it once.
func Open(pkg string) (*Folder, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return nil, err
	}
	here, err := os.Getwd()
	if err != nil {
		return nil, err
	}
	path := filepath.Join(cache, "lockstep-go", digest([]byte(here+"\x00"+filepath.Clean(pkg))))
	if err := os.MkdirAll(path, 0o755); err != nil {
		return nil, err
	}
	lock, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	return &Folder{pkg, path, lock}, syscall.Flock(int(lock.Fd()), syscall.LOCK_EX)
}

// Close lets the next process in.
func (f *Folder) Close() error { return f.lock.Close() }

// target is a way to compile a package.
type target struct {
	name, output string
	additions    string // a pattern
	hooks        []hook
	flags, env   []string
}

var (
	simulation = target{"wasip1", "lock.wasm", "overlay/*.go.txt", simulationHooks,
		[]string{"-buildmode=c-shared", "-tags=lockstep"}, []string{"GOOS=wasip1", "GOARCH=wasm"}}
	worker = target{runtime.GOOS, "worker", "overlay/worker/*.go.txt", workerHooks, []string{"-tags=lockstep_worker"}, nil}
)

// Build returns the WebAssembly module.
func (f *Folder) Build() ([]byte, error) {
	module, err := f.build(simulation)
	if err != nil {
		return nil, err
	}
	return os.ReadFile(module)
}

// BuildWorker returns the path of the native program.
func (f *Folder) BuildWorker() (string, error) { return f.build(worker) }

// build lets the go command decide what is out of date.
func (f *Folder) build(target target) (string, error) {
	goroot, err := f.goroot()
	if err != nil {
		return "", err
	}
	overlay, err := writeOverlay(goroot, f.path, target)
	if err != nil {
		return "", err
	}
	// A go command that is killed leaves its files behind, so they are kept where the next build removes them.
	work := filepath.Join(f.path, "work")
	if err := errors.Join(os.RemoveAll(work), os.Mkdir(work, 0o755)); err != nil {
		return "", err
	}
	path := filepath.Join(f.path, target.output)
	command := exec.Command(filepath.Join(goroot, "bin", "go"), slices.Concat([]string{"build"}, target.flags,
		[]string{"-trimpath", "-buildvcs=false", "-ldflags=-s", "-overlay", overlay, "-o", path, f.pkg})...)
	command.Env = slices.Concat(os.Environ(), target.env,
		[]string{"CGO_ENABLED=0", "GOTOOLCHAIN=local", "GOROOT=" + goroot, "GOTMPDIR=" + work})
	if output, err := command.CombinedOutput(); err != nil {
		return "", fmt.Errorf("cannot compile %s for %s: %w\n%s", f.pkg, target.name, err, bytes.TrimSpace(output))
	}
	return path, nil
}

// goroot links to the toolchain: one that go has downloaded is in the module cache, where overlays do not apply.
func (f *Folder) goroot() (string, error) {
	output, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		return "", fmt.Errorf("go env GOROOT: %w", err)
	}
	link := filepath.Join(f.path, "goroot")
	if err := os.Remove(link); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return "", err
	}
	return link, os.Symlink(strings.TrimSpace(string(output)), link)
}

// MachineCode names the folder for the module's machine code, and deletes that of the package's earlier versions.
func (f *Folder) MachineCode(module []byte) string {
	all := filepath.Join(f.path, "machine-code")
	path := filepath.Join(all, digest(module))
	if _, err := os.Stat(path); err != nil {
		os.RemoveAll(all)
	}
	return path
}

func digest(data []byte) string {
	sum := sha256.Sum256(data)
	return fmt.Sprintf("%x", sum[:12])
}
