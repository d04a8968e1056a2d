package host

import (
	"bytes"
	"encoding/binary"
	"errors"
	"slices"
	"strconv"
)

func globalName(index int) string { return "lockstep_global_" + strconv.Itoa(index) }

// exportGlobals returns the module with all its globals exported. They hold Go's registers, which a snapshot needs.
func exportGlobals(module []byte) ([]byte, error) {
	const header, globalSection, exportSection, globalExport = "\x00asm\x01\x00\x00\x00", 6, 7, 3
	rest, ok := bytes.CutPrefix(module, []byte(header))
	var globals uint64
	for ok && len(rest) > 0 {
		size, width := binary.Uvarint(rest[1:])
		if width <= 0 || size > uint64(len(rest)-1-width) {
			break
		}
		id, before, section := rest[0], module[:len(module)-len(rest)], rest[1+width:][:size]
		rest = rest[1+width+int(size):]
		count, width := binary.Uvarint(section)
		switch {
		case id == globalSection:
			globals = count
		case id == exportSection && width > 0:
			exports := append(binary.AppendUvarint(nil, count+globals), section[width:]...)
			for i := range globals {
				name := globalName(int(i))
				exports = append(append(exports, byte(len(name))), name...)
				exports = binary.AppendUvarint(append(exports, globalExport), i)
			}
			return slices.Concat(before, binary.AppendUvarint([]byte{id}, uint64(len(exports))), exports, rest), nil
		}
	}
	return nil, errors.New("the package did not compile to a WebAssembly module; is it a main package?")
}
