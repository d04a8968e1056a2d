package lockstep

import (
	"bytes"
	"context"
	"io"
	"net"
	"os"
	"strconv"
	"strings"
	"syscall"
	"time"
)

const redisOnly = "--lock-command simulates Redis only, over plain TCP"

// findNode returns the name and address of the node with the given name or IP address.
func findNode(host string) (string, *net.TCPAddr) {
	for i, node := range process.client.Nodes {
		name, port, _ := net.SplitHostPort(node)
		address := &net.TCPAddr{IP: net.IPv4(10, 0, byte((i+1)>>8), byte(i+1))}
		address.Port, _ = strconv.Atoi(port)
		if host == name || host == address.IP.String() {
			return name, address
		}
	}
	return "", nil
}

func refuseAddress(what string) {
	fail("%s is not allowed: %s, at the addresses in Client.Nodes (%s)", what, redisOnly,
		strings.Join(process.client.Nodes, ", "))
}

// lookup stands in for DNS.
func lookup(host string) net.IP {
	if ip := net.ParseIP(host); ip != nil {
		return ip
	}
	_, address := findNode(host)
	if address == nil {
		refuseAddress("a DNS query for " + host)
	}
	return address.IP
}

// dial stands in for every net.Dialer.
func dial(ctx context.Context, deadline time.Time, network, address string) (net.Conn, error) {
	host, port, _ := net.SplitHostPort(address)
	name, remote := findNode(host)
	if !strings.HasPrefix(network, "tcp") || remote == nil || port != strconv.Itoa(remote.Port) {
		refuseAddress("a connection to " + address)
	}
	s := &socket{id: int64(len(process.sockets) + 1), remote: remote}
	if err := ctx.Err(); err != nil {
		return nil, s.failure("dial", err)
	}
	process.sockets = append(process.sockets, s)
	act(`"do":"connect","socket":%d,"host":%q`, s.id, name)
	defer context.AfterFunc(ctx, s.notify)()
	for !s.connected {
		var err error
		switch {
		case s.ended:
			return nil, s.failure("dial", os.NewSyscallError("connect", syscall.ECONNREFUSED))
		case hasPassed(deadline):
			err = context.DeadlineExceeded
		default:
			err = ctx.Err()
		}
		if err != nil {
			s.Close()
			return nil, s.failure("dial", err)
		}
		s.wait(deadline)
	}
	return s, nil
}

// socket is a net.Conn to a simulated node. Writing never blocks.
type socket struct {
	id                          int64
	remote                      *net.TCPAddr
	connected, written          bool
	ended, closed               bool // by the node, by us
	received                    bytes.Buffer
	readDeadline, writeDeadline time.Time
	changed                     chan struct{} // closed at the next change; nil if nobody waits
}

func (s *socket) deliver(kind, data string) {
	switch kind {
	case "connected":
		s.connected = true
	case "data":
		s.received.WriteString(data)
	case "closed":
		s.ended = true
		process.disturbed.Store(true)
	}
	s.notify()
}

func (s *socket) notify() {
	if s.changed != nil {
		close(s.changed)
		s.changed = nil
	}
}

// wait returns at the next change, or at the deadline.
func (s *socket) wait(deadline time.Time) {
	if s.changed == nil {
		s.changed = make(chan struct{})
	}
	changed := s.changed
	if !deadline.IsZero() {
		defer time.AfterFunc(time.Until(deadline), s.notify).Stop()
	}
	<-changed
}

func hasPassed(deadline time.Time) bool { return !deadline.IsZero() && time.Until(deadline) <= 0 }

// onMonotonicClock fixes a deadline as the runtime does, so that a later step of the wall clock does not move it.
func onMonotonicClock(deadline time.Time) time.Time {
	if deadline.IsZero() || isMonotonic(deadline) {
		return deadline
	}
	return time.Now().Add(time.Until(deadline))
}

func (s *socket) failure(operation string, err error) error {
	return &net.OpError{Op: operation, Net: "tcp", Addr: s.remote, Err: err}
}

// Read fails if it begins after the deadline. If it is waiting, and a pause makes both due, data wins.
func (s *socket) Read(buffer []byte) (int, error) {
	for waited := false; ; waited = true {
		late := hasPassed(s.readDeadline)
		switch {
		case s.closed:
			return 0, s.failure("read", net.ErrClosed)
		case len(buffer) == 0, s.received.Len() > 0 && (waited || !late):
			return s.received.Read(buffer)
		case late:
			return 0, s.failure("read", os.ErrDeadlineExceeded)
		case s.ended:
			return 0, io.EOF
		}
		s.wait(s.readDeadline)
	}
}

func (s *socket) Write(data []byte) (int, error) {
	switch {
	case s.closed:
		return 0, s.failure("write", net.ErrClosed)
	case hasPassed(s.writeDeadline):
		return 0, s.failure("write", os.ErrDeadlineExceeded)
	case len(data) == 0, s.ended:
		return len(data), nil
	case !s.written && data[0] != '*':
		fail("a connection begins with %q, which is no Redis command: %s", data[:min(len(data), 16)], redisOnly)
	}
	s.written = true
	hostWrite(s.id, string(data))
	return len(data), nil
}

func (s *socket) Close() error {
	if s.closed {
		return s.failure("close", net.ErrClosed)
	}
	s.closed = true
	if !s.ended {
		act(`"do":"close","socket":%d`, s.id)
	}
	s.notify()
	return nil
}

func (s *socket) LocalAddr() net.Addr {
	return &net.TCPAddr{IP: net.IPv4(10, 255, 0, 1), Port: 32768 + int(s.id%32768)}
}

func (s *socket) RemoteAddr() net.Addr { return s.remote }

func (s *socket) SetDeadline(deadline time.Time) error {
	s.writeDeadline = onMonotonicClock(deadline)
	return s.SetReadDeadline(deadline)
}

func (s *socket) SetReadDeadline(deadline time.Time) error {
	s.readDeadline = onMonotonicClock(deadline)
	s.notify()
	return nil
}

func (s *socket) SetWriteDeadline(deadline time.Time) error {
	s.writeDeadline = onMonotonicClock(deadline)
	return nil
}
