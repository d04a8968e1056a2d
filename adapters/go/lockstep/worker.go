//go:build !lockstep

// Serves `lockstep confirm` as one real client: adapters/worker-protocol.md.
// Editors, go vet and go build see this file too, and so work on a lock file as on any other program.

package lockstep

import (
	"bufio"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"runtime/debug"
	"strconv"
	"strings"
	"time"

	"lockstep.invalid/lockstep.git/adapters/go/internal/panics"
)

// foreverTTL is as in a simulation.
const foreverTTL = 100 * 365 * 24 * time.Hour

var worker struct {
	input, output *os.File
	servers       []string
}

// openWorker takes the protocol's descriptors from lockstep-go, which has pointed the standard ones elsewhere.
func openWorker() {
	var input, output uintptr
	if _, err := fmt.Sscan(os.Getenv("LOCKSTEP_GO_DESCRIPTORS"), &input, &output); err != nil {
		return
	}
	worker.input, worker.output = os.NewFile(input, "calls"), os.NewFile(output, "answers")
	worker.servers = strings.Split(os.Getenv("LOCKSTEP_NODES"), ",")
	process.client = Client{Name: os.Getenv("LOCKSTEP_CLIENT"), TTL: foreverTTL}
	for i := range worker.servers {
		process.client.Nodes = append(process.client.Nodes, fmt.Sprintf("n%d:6379", i+1))
	}
	if ttl := os.Getenv("LOCKSTEP_TTL_MS"); ttl != "forever" {
		ms, err := strconv.ParseFloat(ttl, 64)
		if err != nil {
			fail("LOCKSTEP_TTL_MS: %v", err)
		}
		process.client.TTL = time.Duration(ms) * time.Millisecond
	}
}

// redirect sees the remote address of every socket before it is opened.
func redirect(remote net.Addr) net.Addr {
	for i, server := range worker.servers {
		_, simulated := findNode(fmt.Sprint("n", i+1))
		if remote.Network() == "tcp" && (remote.String() == server || remote.String() == simulated.String()) {
			// Faults are out of a worker's sight, so any error may be due to one from now on.
			process.disturbed.Store(true)
			address, err := net.ResolveTCPAddr("tcp", server)
			if err != nil {
				fail("LOCKSTEP_NODES: %v", err)
			}
			return address
		}
	}
	refuseAddress("a connection to " + remote.String())
	return nil
}

func beginServing() {
	if worker.input == nil {
		fmt.Fprintln(os.Stderr, "Run this program through Lockstep: lockstep run SCENARIO --lock-command 'go tool lockstep-go PACKAGE'")
		os.Exit(2)
	}
	go func() {
		for lines := bufio.NewScanner(worker.input); lines.Scan(); {
			receive(lines.Text())
		}
		os.Exit(0)
	}()
}

func receive(line string) {
	words := append(strings.SplitN(line, " ", 4), "", "", "")
	id, _ := strconv.ParseInt(words[1], 10, 64)
	lease, _ := strconv.ParseInt(words[2], 10, 64)
	switch kind := words[0]; kind {
	case "acquire":
		process.calls <- call{kind: kind, id: id, lock: words[3]}
	case "release", "extend":
		process.calls <- call{kind: kind, id: id, lease: lease}
	case "close":
		say(id, "yes")
	default:
		fail("unknown call %q: the adapter is older than Lockstep", line)
	}
}

func say(words ...any) {
	fmt.Fprintln(worker.output, strings.Join(strings.Fields(fmt.Sprintln(words...)), " "))
}

func reportReady() { say("ready") }

// hostDeclare does nothing, since the protocol of workers has no terms.
func hostDeclare(string) {}

// hostAct puts an action of the simulator's protocol into a worker's words.
func hostAct(text string) {
	var action struct {
		Do, Outcome, Reason string
		Call, Lease         int64
		Wall                any    `json:"valid_until_us"`
		Monotonic           *int64 `json:"valid_until_monotonic_us"` // from now, as process.monotonicUs stays 0
		Token               int64  `json:"fencing_token"`
	}
	if err := json.Unmarshal([]byte(text), &action); err != nil {
		fail("%v", err)
	}
	words := []any{action.Do, action.Lease}
	if action.Do == "return" {
		words = []any{action.Call, action.Outcome, action.Reason}
	}
	valid := func(us int64, clock string) {
		words = append(words, fmt.Sprintf("valid=%d clock=%s", max(0, us/1000), clock))
	}
	switch until := action.Wall.(type) {
	case string:
		words = append(words, "valid=forever")
	case float64:
		valid(int64(until)-time.Now().UnixMicro(), "wall")
	}
	if action.Monotonic != nil {
		valid(*action.Monotonic, "monotonic")
	}
	if action.Token != 0 {
		words = append(words, fmt.Sprint("token=", action.Token))
	}
	say(words...)
}

// reasonField is a further field for the outcome "unknown".
func reasonField(err error) string {
	reason, _ := json.Marshal(err.Error())
	return `,"reason":` + string(reason)
}

// examinePanic is deferred. It reports a bug of the lock file, and lets any other panic end the process.
func examinePanic(isStart bool) {
	if value := recover(); value != nil {
		_, stack, _ := strings.Cut(string(debug.Stack()), "\npanic(")
		if located, isBug := panics.Locate(fmt.Sprint("panic: ", value), stack); isBug || isStart {
			fail("%s", located)
		}
		panic(value)
	}
}

func hostFail(message string) {
	say("error", message)
	os.Exit(1)
}

// Only a simulation calls these.
func runMain()                {}
func hostWrite(int64, string) {}
