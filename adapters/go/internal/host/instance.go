package host

import (
	"context"
	"encoding/binary"
	"math/rand/v2"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
)

// uptimeNs is added to the monotonic clock, which Go's runtime needs to be positive.
const uptimeNs = 2_000_000_000

// origin is all that the initialization of a process depends on.
type origin struct {
	seed   uint32
	wallUs int64 // when the monotonic clock is 0
}

// instance is a WebAssembly instance. Creating one is slow, so it plays one client's process after another.
type instance struct {
	program *Program
	module  api.Module
	memory  api.Memory
	globals []api.MutableGlobal
	step    api.Function

	random  rand.ChaCha8
	input   input
	answer  answer
	printed []byte // during this event
}

func (p *Program) instantiate() (*instance, error) {
	in := &instance{program: p}
	config := wazero.NewModuleConfig().WithName("").WithStartFunctions().WithArgs(p.args...).
		WithEnv("GOGC", "400"). // most processes end before their first collection
		WithStdout(in).WithStderr(in).WithRandSource(&in.random).
		WithNanotime(func() int64 { return uptimeNs + in.input.monotonicUs*1000 }, 1).
		WithWalltime(func() (int64, int32) { return in.input.wallUs / 1e6, int32(in.input.wallUs % 1e6 * 1000) }, 1)
	var err error
	if in.module, err = p.runtime.InstantiateModule(context.Background(), p.module, config); err != nil {
		return nil, err
	}
	in.memory, in.step = in.module.Memory(), in.module.ExportedFunction("lockstep_step")
	for {
		global, ok := in.module.ExportedGlobal(globalName(len(in.globals))).(api.MutableGlobal)
		if !ok {
			return in, nil
		}
		in.globals = append(in.globals, global)
	}
}

// Write takes the process's standard output and error.
func (in *instance) Write(text []byte) (int, error) {
	in.printed = append(in.printed, text...)
	return len(text), nil
}

// text is the string that the guest passes as an address and a length.
func (in *instance) text(args []uint64) []byte {
	text, _ := in.memory.Read(uint32(args[0]), uint32(args[1]))
	return text
}

// boot starts Go's runtime and initializes the packages. It returns the address below which memory stays constant.
// This happens in the second before the run, so that one snapshot serves whenever the client starts. The instant
// depends on the seed, since some packages seed a generator from the clock.
func (in *instance) boot(o origin) (uint32, error) {
	var seed [32]byte
	binary.LittleEndian.PutUint32(seed[:], o.seed)
	in.random.Seed(seed)
	earlierUs := int64(o.seed % 1e6)
	in.begin(input{monotonicUs: -earlierUs, wallUs: o.wallUs - earlierUs})
	if _, err := in.module.ExportedFunction("_initialize").Call(context.Background()); err != nil {
		return 0, err
	}
	results, err := in.module.ExportedFunction("lockstep_variables").Call(context.Background())
	if err != nil {
		return 0, err
	}
	return uint32(results[0]), nil
}

// handle runs the process until it has nothing left to do at the time of the event.
func (in *instance) handle(e input) error {
	in.begin(e)
	stack := []uint64{uint64(len(e.text))}
	if err := in.step.CallWithStack(context.Background(), stack); err != nil {
		return err
	}
	in.answer.wakeUs = int64(stack[0])
	return nil
}

func (in *instance) begin(e input) {
	in.program.running = in
	in.input, in.answer, in.printed = e, answer{}, in.printed[:0]
}

// flush passes on what the process has printed during the event.
func (in *instance) flush() {
	if len(in.printed) > 0 {
		in.program.output.Write(in.printed)
	}
}

// snapshot is the state of a process between two events.
type snapshot struct {
	from    uint32
	memory  []byte // from that address on
	globals []uint64
	random  rand.ChaCha8
}

// save overwrites s.
func (in *instance) save(s *snapshot, from uint32) {
	memory, _ := in.memory.Read(from, in.memory.Size()-from)
	*s = snapshot{from: from, memory: append(s.memory[:0], memory...), random: in.random}
	for _, global := range in.globals {
		s.globals = append(s.globals, global.Get())
	}
}

func (in *instance) restore(s *snapshot) {
	const pageSize = 1 << 16
	if end := s.from + uint32(len(s.memory)); end > in.memory.Size() {
		in.memory.Grow((end - in.memory.Size()) / pageSize)
	}
	memory, _ := in.memory.Read(s.from, in.memory.Size()-s.from)
	clear(memory[copy(memory, s.memory):])
	for i, global := range in.globals {
		global.Set(s.globals[i])
	}
	in.random = s.random
}
