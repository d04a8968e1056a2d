package host

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/tetratelabs/wazero/sys"

	"lockstep.invalid/lockstep.git/adapters/go/internal/panics"
)

var lastWords = regexp.MustCompile(`(?m)(?:panic|fatal error): .*$`)

// crashReason says in one line why a call into the process failed with err, given what it has printed.
// It returns an error instead if the lock file is at fault.
func crashReason(err error, printed string) (string, error) {
	if reported := mistake(""); errors.As(err, &reported) {
		return "", reported
	}
	// A message can span lines, and a panic in a deferred call is indented below the first.
	report, stack, hasStack := strings.Cut(printed, "\ngoroutine ")
	if messages := lastWords.FindAllString(report, -1); hasStack && messages != nil {
		located, isBug := panics.Locate(messages[len(messages)-1], stack)
		if isBug {
			return "", errors.New(located)
		}
		return located, nil
	}
	exit := new(sys.ExitError)
	if !errors.As(err, &exit) {
		return "", err
	}
	reason := fmt.Sprintf("exit status %d", exit.ExitCode())
	if printed = strings.TrimSpace(printed); printed != "" {
		reason += ", after printing: " + logTime.ReplaceAllString(printed[strings.LastIndexByte(printed, '\n')+1:], "")
	}
	return reason, nil
}

// logTime is what log.Fatal puts first. It would make each run's reason another.
var logTime = regexp.MustCompile(`^[\d/]{10} [\d:.]+ `)
