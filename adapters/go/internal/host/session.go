package host

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
)

// startedMax bounds the snapshots of started processes. Each takes a few megabytes.
const startedMax = 32

// session gives each client a process.
type session struct {
	program *Program
	clients map[int64]*instance
	spare   []*instance
	blank   *snapshot            // before Go's runtime has started
	started map[string]*snapshot // by the event start, which the runs of a search mostly share
}

// Serve answers Lockstep's events until the input ends or the lock fails.
func (p *Program) Serve(input io.Reader, output io.Writer) error {
	s := session{program: p, clients: map[int64]*instance{}, started: map[string]*snapshot{}}
	reader, writer := bufio.NewReaderSize(input, 1<<16), bufio.NewWriter(output)
	defer writer.Flush()
	writer.WriteString(`{"protocol":1,"isolated":true}` + "\n")
	for {
		if reader.Buffered() == 0 {
			if err := writer.Flush(); err != nil {
				return err
			}
		}
		line, err := reader.ReadBytes('\n')
		if err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
		var e event
		if err := json.Unmarshal(line, &e); err != nil {
			return fmt.Errorf("cannot read an event: %w", err)
		}
		answer, err := s.handle(&e)
		if err != nil {
			return err
		}
		writer.Write(answer.line())
	}
}

func (s *session) handle(e *event) (answer, error) {
	switch e.Event {
	case "reset":
		for _, in := range s.clients {
			s.spare = append(s.spare, in)
		}
		clear(s.clients)
		return answer{}, nil
	case "start":
		return s.start(e)
	}
	in := s.clients[e.Client]
	if in == nil {
		return answer{}, fmt.Errorf("an event %q for the unknown client %d", e.Event, e.Client)
	}
	if err := in.handle(e); err != nil {
		reason, err := crashReason(err, string(in.printed))
		if err != nil {
			return answer{}, err
		}
		in.answer.crash(reason)
		delete(s.clients, e.Client) // its exit has closed the instance
	}
	return in.answer, nil
}

func (s *session) start(e *event) (answer, error) {
	in, err := s.freeInstance()
	if err != nil {
		return answer{}, err
	}
	s.clients[e.Client] = in
	key := string(e.appendForGuest(fmt.Appendf(nil, "%d %d ", e.Seed, e.WallUs)))
	if known := s.started[key]; known != nil {
		in.restore(known)
		return in.answer, nil
	}
	in.restore(s.blank)
	variables, err := in.boot(e)
	if err == nil {
		err = in.handle(e)
	}
	if err != nil { // nothing has happened to the client yet, so no fault is to blame
		reason, err := crashReason(err, string(in.printed))
		if err == nil {
			err = errors.New(reason)
		}
		return answer{}, err
	}
	if len(s.started) == startedMax {
		clear(s.started)
	}
	s.started[key] = in.save(variables)
	return in.answer, nil
}

func (s *session) freeInstance() (*instance, error) {
	if last := len(s.spare) - 1; last >= 0 {
		in := s.spare[last]
		s.spare = s.spare[:last]
		return in, nil
	}
	in, err := s.program.instantiate()
	if err == nil && s.blank == nil {
		s.blank = in.save(0)
	}
	return in, err
}
