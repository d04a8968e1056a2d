module lockstep.invalid/lockstep.git/adapters/go

go 1.27.0

require (
	github.com/tetratelabs/wazero v1.12.0
	golang.org/x/sys v0.51.0
)
