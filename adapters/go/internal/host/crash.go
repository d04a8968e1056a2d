package host

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/tetratelabs/wazero/sys"
)

var (
	lastWords = regexp.MustCompile(`(?m)(?:panic|fatal error): .*$`)
	frame     = regexp.MustCompile(`(?m)^(\S+)\(.*\)\n\t(\S+:\d+)`)
	inRuntime = regexp.MustCompile(`^(runtime|internal|sync|log)/`)
)

// crashReason says in one line why a call into the process failed with err, given what it has printed.
// It returns an error instead if the lock file is at fault.
func crashReason(err error, printed string) (string, error) {
	if reported := mistake(""); errors.As(err, &reported) {
		return "", reported
	}
	// A message can span lines, and a panic in a deferred call is indented below the first.
	report, stack, hasStack := strings.Cut(printed, "\ngoroutine ")
	if messages := lastWords.FindAllString(report, -1); hasStack && messages != nil {
		message := messages[len(messages)-1]
		for _, match := range frame.FindAllStringSubmatch(stack, -1) {
			function, place := match[1], match[2]
			if inRuntime.MatchString(place) {
				continue
			}
			if strings.HasPrefix(function, "main.") && strings.HasPrefix(message, "panic: runtime error") {
				return "", errors.New(place + ": " + message)
			}
			return place + ": " + message, nil
		}
		return message, nil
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
