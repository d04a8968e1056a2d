package host

import (
	"encoding/json"
	"fmt"
	"strconv"
)

// event is a line from Lockstep; see adapters/lock-protocol.md.
type event struct {
	Event       string
	Client      int64
	MonotonicUs int64 `json:"monotonic_us"`
	WallUs      int64 `json:"wall_us"`

	Name  string
	Seed  uint32
	TTLMs int64 `json:"ttl_ms"`
	Nodes []struct {
		Host string
		Port int
	}

	Call, Lease, Socket int64
	Lock, Bytes         string
	Shared              bool
}

// input is all that a process learns of an event.
type input struct {
	monotonicUs, wallUs int64
	text                string // as lockstep/process.go reads it; JSON would be slow there
}

func (e *event) input() input {
	id := e.TTLMs + e.Call + e.Socket // no event has two of them
	kind := e.Event
	if e.Shared {
		kind += "_shared"
	}
	text := fmt.Appendf(nil, "%s %d %d %d %s", kind, e.MonotonicUs, id, e.Lease, e.Lock)
	for _, character := range e.Bytes {
		text = append(text, byte(character))
	}
	if e.Event == "start" {
		for _, node := range e.Nodes {
			text = fmt.Appendf(text, "%s:%d ", node.Host, node.Port)
		}
		text = fmt.Appendf(text, "\n%s", e.Name)
	}
	return input{e.MonotonicUs, e.WallUs, string(text)}
}

// answer is a line to Lockstep.
type answer struct {
	actions []byte // JSON objects, separated by commas
	wakeUs  int64  // 0: no timer
	terms   string // a JSON object, or empty
}

func (a *answer) add(action []byte) {
	if len(a.actions) > 0 {
		a.actions = append(a.actions, ',')
	}
	a.actions = append(a.actions, action...)
}

func (a *answer) write(socket uint64, data []byte) {
	latin1 := make([]rune, len(data))
	for i, b := range data {
		latin1[i] = rune(b)
	}
	a.add(fmt.Appendf(nil, `{"do":"write","socket":%d,"bytes":%s}`, socket, quoted(string(latin1))))
}

func (a *answer) crash(reason string) {
	a.add(fmt.Appendf(nil, `{"do":"crash","reason":%s}`, quoted(reason)))
}

func (a answer) line() string {
	line := append([]byte(`{"actions":[`), a.actions...)
	line = append(line, ']')
	if a.wakeUs != 0 {
		line = strconv.AppendInt(append(line, `,"wake_us":`...), a.wakeUs, 10)
	}
	if a.terms != "" {
		line = append(append(line, `,"terms":`...), a.terms...)
	}
	return string(line) + "}\n"
}

// ErrorLine is the line that makes Lockstep print the error and stop.
func ErrorLine(err error) string { return fmt.Sprintf(`{"error":%s}`, quoted(err.Error())) }

func quoted(text string) []byte {
	literal, _ := json.Marshal(text)
	return literal
}
