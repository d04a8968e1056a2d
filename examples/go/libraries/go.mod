module lockstep.invalid/libraries

go 1.27.0

tool lockstep.invalid/lockstep.git/adapters/go/cmd/lockstep-go

require (
	github.com/redis/rueidis v1.0.80
	lockstep.invalid/lockstep.git/adapters/go v0.9.0
)

require (
	github.com/tetratelabs/wazero v1.12.0 // indirect
	golang.org/x/sys v0.51.0 // indirect
)

replace lockstep.invalid/lockstep.git/adapters/go => ../../../adapters/go
