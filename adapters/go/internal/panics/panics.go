// Package panics reads the stack trace of a panic.
package panics

import (
	"regexp"
	"strings"
)

var (
	frame     = regexp.MustCompile(`(?m)^(\S+)\(.*\)\n\t(\S+:\d+)`)
	inRuntime = regexp.MustCompile(`^(runtime|internal|sync|log)/`)
)

// Locate puts the innermost place outside the runtime before the message, and tells whether the lock file is at fault.
func Locate(message, stack string) (located string, isBug bool) {
	for _, match := range frame.FindAllStringSubmatch(stack, -1) {
		if function, place := match[1], match[2]; !inRuntime.MatchString(place) {
			return place + ": " + message,
				strings.HasPrefix(function, "main.") && strings.HasPrefix(message, "panic: runtime error")
		}
	}
	return message, false
}
