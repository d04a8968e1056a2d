package host

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
)

// Serve answers Lockstep's events until the input ends or the lock fails.
func (p *Program) Serve(input io.Reader, output io.Writer) error {
	s := session{program: p, clients: map[int64]*client{}}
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
		writer.WriteString(answer)
	}
}
