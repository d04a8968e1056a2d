package main

import (
	"fmt"
	"os"
	"strings"

	"golang.org/x/sys/unix"

	"lockstep.invalid/lockstep.git/adapters/go/internal/compile"
)

// becomeWorker compiles the package natively, and replaces this process by it. It only returns if that fails.
func becomeWorker(args []string) {
	output := os.Stdout
	err := func() error {
		stop := showProgress(args[0])
		program, err := buildWorker(args[0])
		stop()
		if err != nil {
			return err
		}
		calls, answers, err := reserveStandardStreams()
		if err != nil {
			return err
		}
		output = os.NewFile(uintptr(answers), "answers")
		os.Setenv("LOCKSTEP_GO_DESCRIPTORS", fmt.Sprint(calls, answers))
		return unix.Exec(program, args, os.Environ())
	}()
	fmt.Fprintln(output, "error", strings.Join(strings.Fields(err.Error()), " "))
}

func buildWorker(pkg string) (string, error) {
	folder, err := compile.Open(pkg)
	if err != nil {
		return "", err
	}
	defer folder.Close()
	return folder.BuildWorker()
}

// reserveStandardStreams keeps the lock's own input and output out of the protocol, from its first initializer on.
func reserveStandardStreams() (calls, answers int, err error) {
	nothing, err := os.Open(os.DevNull)
	if err != nil {
		return 0, 0, err
	}
	defer nothing.Close()
	if calls, err = unix.Dup(0); err != nil {
		return 0, 0, err
	}
	if answers, err = unix.Dup(1); err != nil {
		return 0, 0, err
	}
	if err = unix.Dup2(int(nothing.Fd()), 0); err != nil {
		return 0, 0, err
	}
	return calls, answers, unix.Dup2(2, 1)
}
