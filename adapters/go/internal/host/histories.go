package host

import "slices"

const (
	historiesMax = 100_000 // a few hundred bytes each
	snapshotsMax = 32      // a few megabytes each
	replayMax    = 6       // replaying this many events takes longer than saving a snapshot
)

// history is the events that a client has had. The runs of a search share them up to their faults.
type history struct {
	lastEvent
	origin   origin // only without a parent, where there has been no event
	answer   string // to the last event
	snapshot *snapshot
}

type lastEvent struct {
	parent *history
	input  input
}

// histories is the tree of the histories seen so far.
type histories struct {
	roots    map[origin]*history
	children map[lastEvent]*history
	saved    []*history // those with a snapshot, least recently used first
}

// trim forgets everything if the tree has grown too large. No client may be running.
func (h *histories) trim() {
	if len(h.children) > historiesMax {
		*h = histories{}
	}
}

func (h *histories) root(o origin) *history {
	if h.roots == nil {
		h.roots, h.children = map[origin]*history{}, map[lastEvent]*history{}
	}
	if h.roots[o] == nil {
		h.roots[o] = &history{origin: o}
	}
	return h.roots[o]
}

func (h *histories) after(parent *history, event input) *history {
	last := lastEvent{parent, event}
	child := h.children[last]
	if child == nil {
		child = &history{lastEvent: last}
		h.children[last] = child
	}
	return child
}

// use returns the history's snapshot. If it had none, the caller must fill it.
func (h *histories) use(at *history) *snapshot {
	switch {
	case at.snapshot != nil:
		h.saved = slices.DeleteFunc(h.saved, func(other *history) bool { return other == at })
	case len(h.saved) < snapshotsMax:
		at.snapshot = new(snapshot)
	default:
		at.snapshot, h.saved[0].snapshot = h.saved[0].snapshot, nil
		h.saved = h.saved[1:]
	}
	h.saved = append(h.saved, at)
	return at.snapshot
}
