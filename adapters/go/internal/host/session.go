package host

import (
	"errors"
	"fmt"
)

// session gives each client a process. It runs one only for an event that is new after the client's history.
type session struct {
	program   *Program
	histories histories
	clients   map[int64]*client
	spare     []*instance
	blank     *snapshot // before Go's runtime has started
	variables uint32    // the address below which memory is constant
}

type client struct {
	history  *history
	instance *instance // nil until it is needed
	executed *history  // what the instance has seen of it
}

// handle returns the line that answers the event.
func (s *session) handle(e *event) (string, error) {
	switch e.Event {
	case "reset":
		for _, c := range s.clients {
			if c.instance != nil {
				s.spare = append(s.spare, c.instance)
			}
		}
		clear(s.clients)
		s.histories.trim()
		return "{}\n", nil
	case "start":
		s.clients[e.Client] = &client{history: s.histories.root(origin{e.Seed, e.WallUs - e.MonotonicUs})}
	}
	c := s.clients[e.Client]
	if c == nil {
		return "", fmt.Errorf("an event %q for the unknown client %d", e.Event, e.Client)
	}
	next := s.histories.after(c.history, e.input())
	if next.answer == "" {
		if err := s.catchUp(c); err != nil {
			return "", err
		}
		if err := s.execute(c, next); err != nil {
			return "", err
		}
	}
	c.history = next
	return next.answer, nil
}

// execute finds the answer to a new event.
func (s *session) execute(c *client, next *history) error {
	in := c.instance
	err := in.handle(next.input)
	in.flush()
	if err != nil {
		if c.history.parent == nil {
			return failureOfStart(err, in)
		}
		reason, err := crashReason(err, string(in.printed))
		if err != nil {
			return err
		}
		in.answer.crash(reason)
		c.instance = nil // the exit has closed it
	}
	c.executed, next.answer = next, in.answer.line()
	return nil
}

// catchUp brings the client's instance to the end of its history, from the nearest snapshot.
func (s *session) catchUp(c *client) (err error) {
	if c.instance == nil {
		if c.instance, err = s.freeInstance(); err != nil {
			return err
		}
	}
	in, from := c.instance, c.history
	var missed []*history
	for ; from != c.executed && from.snapshot == nil && from.parent != nil; from = from.parent {
		missed = append(missed, from)
	}
	switch {
	case from == c.executed:
	case from.snapshot != nil:
		in.restore(s.histories.use(from))
	default:
		in.restore(s.blank)
		s.variables, err = in.boot(from.origin)
		in.flush()
		if err != nil {
			return failureOfStart(err, in)
		}
		in.save(s.histories.use(from), s.variables)
	}
	for i := len(missed) - 1; i >= 0; i-- {
		if err := in.handle(missed[i].input); err != nil || in.answer.line() != missed[i].answer {
			return errors.Join(fmt.Errorf("a bug in lockstep-go: the replay of %q differs", missed[i].input.text), err)
		}
	}
	if len(missed) >= replayMax {
		in.save(s.histories.use(c.history), s.variables)
	}
	return nil
}

// failureOfStart is no crash: nothing has happened to the client yet, so no fault is to blame.
func failureOfStart(err error, in *instance) error {
	reason, err := crashReason(err, string(in.printed))
	if err != nil {
		return err
	}
	return errors.New(reason)
}

func (s *session) freeInstance() (*instance, error) {
	if last := len(s.spare) - 1; last >= 0 {
		in := s.spare[last]
		s.spare = s.spare[:last]
		return in, nil
	}
	in, err := s.program.instantiate()
	if err == nil && s.blank == nil {
		s.blank = new(snapshot)
		in.save(s.blank, 0)
	}
	return in, err
}
