// Command lockstep-go compiles a lock file to WebAssembly and runs it for Lockstep's option --lock-command.
// For `lockstep confirm` it compiles the file natively instead.
package main

import (
	"flag"
	"fmt"
	"os"
	"runtime"
	"time"

	"lockstep.invalid/lockstep.git/adapters/go/internal/compile"
	"lockstep.invalid/lockstep.git/adapters/go/internal/host"
	"lockstep.invalid/lockstep.git/adapters/go/lockstep"
)

const usage = `Usage:
  lockstep run SCENARIO --lock-command 'go tool lockstep-go PACKAGE [ARGUMENT...]'
  go tool lockstep-go -build PACKAGE...    only compile, so that the next start is quick
  go tool lockstep-go -version
`

func main() {
	onlyBuild, version := flag.Bool("build", false, ""), flag.Bool("version", false, "")
	flag.Usage = func() { fmt.Fprint(os.Stderr, usage) }
	flag.Parse()
	switch {
	case *version:
		fmt.Println("lockstep-go", lockstep.Version)
	case flag.NArg() == 0, !*onlyBuild && isTerminal(os.Stdin):
		flag.Usage()
		os.Exit(2)
	case *onlyBuild:
		for _, pkg := range flag.Args() {
			if _, err := load([]string{pkg}); err != nil {
				fmt.Fprintln(os.Stderr, "lockstep-go:", err)
				os.Exit(1)
			}
		}
	case os.Getenv("LOCKSTEP_WORKER") != "":
		becomeWorker(flag.Args())
		os.Exit(1)
	default:
		stop := showProgress(flag.Arg(0))
		program, err := load(flag.Args())
		stop()
		if err == nil {
			runtime.GOMAXPROCS(1) // one process runs at a time, and idle threads would spin
			err = program.Serve(os.Stdin, os.Stdout)
		}
		if err != nil {
			fmt.Println(host.ErrorLine(err))
			os.Exit(1)
		}
	}
}

// showProgress writes lines that Lockstep passes on to its user, and that keep it waiting.
func showProgress(pkg string) (stop func()) {
	done, ended := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(ended)
		for began, wait := time.Now(), 3*time.Second; ; wait = 15 * time.Second {
			select {
			case <-done:
				return
			case <-time.After(wait):
				fmt.Fprintf(os.Stderr, "lockstep: compiling %s, %.0f s\n", pkg, time.Since(began).Seconds())
			}
		}
	}()
	return func() {
		close(done)
		<-ended
	}
}

// load takes the package and its arguments.
func load(args []string) (*host.Program, error) {
	folder, err := compile.Open(args[0])
	if err != nil {
		return nil, err
	}
	defer folder.Close()
	module, err := folder.Build()
	if err != nil {
		return nil, err
	}
	return host.Load(module, folder.MachineCode(module), args, os.Stderr)
}

func isTerminal(file *os.File) bool {
	info, err := file.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}
