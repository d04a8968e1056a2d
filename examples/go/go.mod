module lockstep.invalid/examples

go 1.27.0

tool lockstep.invalid/lockstep.git/adapters/go/cmd/lockstep-go

require (
	github.com/bsm/redislock v0.10.0
	github.com/go-redsync/redsync/v4 v4.18.1
	github.com/redis/go-redis/v9 v9.24.1
	lockstep.invalid/lockstep.git/adapters/go v0.9.0
)

require (
	github.com/cespare/xxhash/v2 v2.3.0 // indirect
	github.com/tetratelabs/wazero v1.12.0 // indirect
	go.uber.org/atomic v1.12.0 // indirect
	golang.org/x/sys v0.51.0 // indirect
)

replace lockstep.invalid/lockstep.git/adapters/go => ../../adapters/go
