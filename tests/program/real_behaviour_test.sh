# Clocks, connections, failover and operators as they really behave. Each scenario expects what a real system does.
. "$(dirname "$0")/support.sh"

# passes FILE [OPTION...], and the same for one whose expectations must fail.
passes() { status 0 "$lockstep" run "$@"; }
fails() { status 1 "$lockstep" run "$@"; }
job='{"acquire": "job"}, {"read": "db"}, {"work": "6s"}, {"write": "db"}, {"release": "job"}'
cat >pair.json <<FILE
{"algorithm": {"name": "set-token", "ttl": "10s"}, "storage": {"name": "db"},
 "clients": {"alice": {"does": [$job]}, "bob": {"starts": "1s", "does": [$job]}}, "expect": {"never": ["two_holders"]}}
FILE
with_fault() { printf '/faults=[%s]' "$1"; }

# After a partition heals, the isolated sentinel hears of the new master before it would demote it.
cat >heals.json <<'FILE'
{"duration": "200s", "nodes": {"names": ["m", "r1", "r2"], "replica_of": "m"}, "sentinels": {"down_after": "5s"},
 "algorithm": {"name": "set-token", "place": "sentinels"},
 "clients": {"alice": {"starts": "150s", "does": [{"acquire": "job"}, {"release": "job"}]}},
 "faults": [{"at": "2s", "partition": [["m", "s1"]], "for": "30s"}], "expect": {"numbers": {"failovers": "== 1"}}}
FILE
for length in 30s 40s 60s 90s 120s; do passes heals.json --with "/faults/0/for=$length"; done

# On SIGTERM a master waits for its replicas, but for no more than 10 s. A restart waits for its end.
cat >sigterm.json <<'FILE'
{"duration": "30s", "nodes": {"names": ["m", "r1"], "replica_of": "m"}, "sentinels": {"down_after": "5s"},
 "algorithm": {"name": "set-token", "ttl": "30s", "node_timeout": "200ms", "place": "sentinels"},
 "clients": {"alice": {"starts": "1s", "does": [{"acquire": "job"}, {"work": "20s"}, {"release": "job"}]},
             "bob": {"starts": "2s", "does": [{"acquire": "job"}, {"work": "1s"}, {"release": "job"}]}},
 "faults": [{"at": "950ms", "stall": [["m"], ["r1"]], "for": "8s"},
            {"when": {"client": "alice", "acquired": "job"}, "shutdown": "m"}],
 "expect": {"never": ["lease_overlap"]}}
FILE
passes sigterm.json
fails sigterm.json --with /faults/0/for=20s
passes sigterm.json --with '/faults/1/for=1s; /nodes/persistence={"mode": "rdb"}'

# Linux retransmits the request of a closed socket for 51 s, and a SYN once a second at first.
cat >closed.json <<'FILE'
{"duration": "5min", "algorithm": {"name": "setnx", "node_timeout": "50ms", "retry_count": 0},
 "clients": {"alice": {"starts": "1s", "does": [{"acquire": "job"}]}, "bob": {"starts": "4min", "does": [{"acquire": "job"}]}},
 "faults": [{"at": "500ms", "partition": [["alice"], ["n1"]], "for": "60s"}], "expect": {"numbers": {"acquisitions": "== 1"}}}
FILE
passes closed.json
fails closed.json --with /faults/0/for=40s
passes closed.json --with '/faults/0/for=4s; /algorithm/node_timeout=20s; /network={"handshake": true, "connection_timeout": "20s"}' \
  --with '/expect/numbers={"first_grant.alice": "< 5.1s"}'

# A slew changes the monotonic clock too. Redlock's allowance covers 5000 ppm on each host, and no more.
cat >slew.json <<'FILE'
{"duration": "20s", "nodes": {"count": 3}, "algorithm": {"name": "redlock", "ttl": "10s", "retry_delay": "2ms", "retry_count": "forever"},
 "clients": {"alice": {"on_expiry": "abort", "does": [{"acquire": "job"}, {"work": "12s"}, {"release": "job"}]},
             "bob": {"starts": "9s", "does": [{"acquire": "job"}, {"work": "1s"}, {"release": "job"}]}},
 "faults": [{"at": "0s", "slew_clock": "alice", "by": "-1min", "ppm": 5000}, {"at": "0s", "slew_clock": "nodes", "by": "1min", "ppm": 5000}],
 "expect": {"never": ["lease_overlap"]}}
FILE
passes slew.json
fails slew.json --with '/faults/0/ppm=5500; /faults/1/ppm=5500'
fails slew.json --with '/faults/0/ppm=83333; /faults/1/ppm=1'

# A check against the wall clock sees a suspension, unless that clock stands still too.
checked='/algorithm/clock=wall; /clients/alice/on_expiry=check_before_write; /expect={"never": ["stale_write", "lost_update"]}'
passes pair.json --with "$checked" --with "$(with_fault '{"at": "1s", "suspend": "alice", "for": "15s"}')"
fails pair.json --with "$checked" --with "$(with_fault '{"at": "1s", "suspend": "alice", "for": "15s", "clock": "both"}')"
tr -s ' \n' ' ' <out | grep -q "both clocks stopped" || fail "the cause does not say that both clocks stopped"

# A slowdown stretches the work that is under way, and only while it lasts: 2 s at a quarter of the speed cost 1.5 s.
fails pair.json --with "$(with_fault '{"at": "1s", "slow": "alice", "times": 100, "for": "50s"}')"
for expiry in continue abort; do
  for pause in '' ', {"at": "500ms", "pause": "alice", "for": "1s"}'; do
    end=$([ -z "$pause" ] && echo 7.5 || echo 8.1)
    passes pair.json --with "$(with_fault '{"at": "1s", "slow": "alice", "times": 4, "for": "2s"}'"$pause")" \
      --with "/clients/alice/on_expiry=$expiry; /clients/bob=null" --with "/expect={\"numbers\": {\"makespan\": [\"> ${end}s\", \"< ${end}3s\"]}}"
  done
done

# An operator deletes the key, or all keys. A master's deletion reaches its replicas, and a replica refuses.
for fault in '"delete_key": "job"' '"flush": "n1"'; do
  fails pair.json --with "$(with_fault "{\"at\": \"2s\", $fault}")"
  says out "An operator deleted the holder's key"
done
group='/nodes={"names": ["m", "r"], "replica_of": "m"}'
fails pair.json --with "$group" --with "$(with_fault '{"when": {"node": "m", "fact": "key_set"}, "delete_key": "job", "on": "m"}')"
status 1 "$lockstep" run pair.json --strict --with "$group" --with "$(with_fault '{"at": "2s", "flush": "r"}')"
says out idle_fault
status 2 "$lockstep" run pair.json --with "$(with_fault '{"at": "2s", "flush": "n1", "for": "1s"}')"

# Kleppmann's pause comes after the last check, and before the write leaves.
fails pair.json --with '/clients/alice/on_expiry=check_before_write; /expect={"never": ["stale_write", "lost_update"]}' \
  --with "$(with_fault '{"when": {"client": "alice", "before_write": "db"}, "pause": "alice", "for": "15s"}')"
fails pair.json --with "$(with_fault '{"when": {"client": "alice", "sends": "SET"}, "after": "1s", "pause": "alice", "for": "15s"}')"

# A slew changes the clocks, but not how long a computation takes.
cat >slewed-work.json <<'FILE'
{"duration": "30s", "algorithm": {"name": "set-token", "ttl": "20s"},
 "clients": {"alice": {"does": [{"acquire": "job"}, {"work": "10s"}, {"release": "job"}]}},
 "faults": [{"at": "2s", "slew_clock": "alice", "by": "500ms", "ppm": 83333}],
 "expect": {"numbers": {"makespan": ["> 9.99s", "< 10.01s"]}}}
FILE
for policy in continue abort; do status 0 "$lockstep" run slewed-work.json --json --with "/clients/alice/on_expiry=$policy"; done

# A replica's ACK resets the socket of its killed master, so the key does not arrive when the partition heals.
cat >killed.json <<'FILE'
{"duration": "40s", "nodes": {"names": ["m", "r"], "replica_of": "m"}, "sentinels": {"quorum": 2, "down_after": "8s"},
 "algorithm": {"name": "set-token", "ttl": "30s", "retry_count": "forever", "place": "sentinels"},
 "clients": {"alice": {"starts": "1s", "does": [{"acquire": "job"}, {"work": "25s"}, {"release": "job"}]},
             "bob": {"starts": "3s", "does": [{"acquire": "job"}, {"work": "1s"}, {"release": "job"}]}},
 "faults": [{"at": "900ms", "partition": [["m"], ["r"]], "one_way": true, "for": "3s"}, {"at": "1002ms", "crash": "m"}],
 "expect": {"sometimes": ["two_holders"]}}
FILE
status 0 "$lockstep" run killed.json
# But not if an earlier ACK is stuck behind the partition.
status 0 "$lockstep" run killed.json --json --with '/faults/1/at=3s; /expect={"never": ["two_holders"]}'

# WAITAOF keeps a grant through a power loss, as an option and in Lua.
cat >waitaof.lua <<'FILE'
function acquire(name)
  local lease = { token = random_token(), valid_until = now() + ttl }
  local reply = redis.call("SET", name, lease.token, "NX", "PX", ttl)
  if not reply then return reply end
  node_timeout = 3000
  local synced = redis.call("WAITAOF", 1, 0, 2000)
  return synced and synced[1] == 1 and lease
end
function release(lease)
  return redis.call("EVAL", "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) or 0", 1, lease.name, lease.token)
end
FILE
cat >power.json <<'FILE'
{"duration": "30s", "nodes": {"persistence": {"mode": "aof", "fsync": "everysec"}}, "algorithm": {"name": "set-token", "ttl": "10s"},
 "clients": {"carol": {"does": [{"acquire": "mail"}]},
             "alice": {"starts": "300ms", "does": [{"acquire": "job"}, {"work": "5s"}, {"release": "job"}]},
             "bob": {"starts": "3s", "does": [{"acquire": "job"}, {"work": "1s"}, {"release": "job"}]}},
 "faults": [{"when": {"client": "alice", "acquired": "job"}, "power_loss": "n1", "for": "100ms"}],
 "expect": {"never": ["two_holders"], "numbers": {"acquisitions": "== 3"}}}
FILE
fails power.json
passes power.json --with '/algorithm/waitaof={}'
passes power.json --with '/algorithm={"lua": "waitaof.lua", "ttl": "10s"}'
# After a timeout, WAITAOF goes to a new connection, which has written nothing. After a restart, the option is refused.
sed 's/node_timeout = 3000/node_timeout = 100; redis.call("WAITAOF", 1, 0, 2000); &/' waitaof.lua >retried.lua
fails power.json --with '/algorithm={"lua": "retried.lua", "ttl": "10s"}'
passes power.json --with '/algorithm/waitaof={}; /network/one_way_delay=5ms; /faults=[{"at": "306ms", "power_loss": "n1", "for": "1ms"}]'
status 2 "$lockstep" run power.json --with '/algorithm={"lua": "waitaof.lua", "waitaof": {}}'
{ echo 'key_prefix = "lock:"' && sed 's/"SET", name/"SET", key_prefix .. name/; s/1, lease.name/1, key_prefix .. lease.name/; s/{ token/{ name = name, token/' waitaof.lua; } >prefix.lua
fails power.json --with '/algorithm={"lua": "prefix.lua", "ttl": "10s"}' --with "$(with_fault '{"at": "2s", "delete_key": "job"}')"
says out "An operator deleted the holder's key"
status 2 "$lockstep" run power.json --with '/algorithm/waitaof={}; /nodes/persistence/fsync=no'
passes power.json --with '/nodes/names=["n1", "r"]; /nodes/replica_of=n1; /algorithm/waitaof={"local": false, "replicas": 1, "timeout": "4s"}' \
  --with '/expect/numbers={"acquisitions": "== 3", "first_grant.alice": "> 1s"}; /faults=[]'
sed 's/"WAITAOF", 1, 0, 2000/"HPEXPIRE", name, 1, "FIELDS", 1, "f"/' waitaof.lua >newer.lua
"$lockstep" run power.json --with '/algorithm={"lua": "newer.lua"}' >out 2>&1 || true
tr -s ' \n' ' ' <out >text
says text "have HPEXPIRE, but it is not modelled"

# explain finds a lock's own option, tells a price from a failure, and prefers an odd number of nodes.
explained() {
  status 0 "$lockstep" explain "$@"
  tr -s ' \n' ' ' <out >text
}
cat >rolling.json <<'FILE'
{"duration": "30s", "nodes": {"count": 3}, "algorithm": {"name": "redsync", "ttl": "8s", "extension": {"every": "2s"}, "retry_count": "forever"},
 "clients": {"alice": {"does": [{"acquire": "job"}, {"work": "20s"}, {"release": "job"}]},
             "bob": {"starts": "14s", "does": [{"acquire": "job"}, {"work": "1s"}, {"release": "job"}]}},
 "faults": [{"at": "3s", "crash": "n1", "for": "1s"}, {"at": "13s", "crash": "n2", "for": "1s"}]}
FILE
explained rolling.json --timing fixed
says text "with lost_key=set_again"
says text "other values of the lock's and the service's options"
explained pair.json --with '/algorithm/ttl=300s; /storage=null; /clients/alice/does=[{"acquire": "job"}, {"work": "20s"}, {"release": "job"}]' \
  --with '/clients/bob/does=[{"acquire": "job"}, {"work": "20s"}, {"release": "job"}]' --with "$(with_fault '{"at": "5s", "restart": "n1"}')"
says text "but clients can wait too long, with an fsync on every write"
explained pair.json --timing fixed --details --with '/duration=5min; /nodes={"count": 2}; /algorithm/name=redlock' \
  --with "$(with_fault '{"at": "0s", "crash": "n2"}')"
says text "with 3 nodes"
explained pair.json --timing fixed --with "$(with_fault '{"at": "2s", "delete_key": "job"}')"
if grep 'breaks the obligation' text; then fail "no lock survives the deletion of its key"; fi
explained pair.json --timing fixed --with "$(with_fault '{"at": "5s", "restart": "n1"}')"
if grep 'with cluster' text; then fail "a cluster of one node loses the key too, and is only slower to start"; fi
explained heals.json --timing fixed --with '/duration=40s; /expect=null; /faults=[{"at": "1s", "partition": [["m"]], "for": "9s"}]' \
  --with '/clients/alice={"does": [{"acquire": "x"}, {"release": "x"}, {"sleep": "11s"}, {"acquire": "job"}, {"work": "5s"}, {"release": "job"}]}' \
  --with '/clients/bob={"starts": "12s", "does": [{"acquire": "job"}, {"work": "1s"}, {"release": "job"}]}' --details
says text "place.subscribe=true: no violation"
says text "min-replicas-max-lag 2: no violation"
explained sigterm.json --with /faults/0/for=20s --budget 1ms
says err "The time budget of 1ms ended the experiments"

# choose takes ordinary questions.
has_extras || exit 0
chosen() {
  status 0 "$lockstep" choose --budget 1ms "$@"
  tr -s ' \n' ' ' <out >text
}
chosen --lock redlock --servers 3
says text "on 3 independent Redis nodes"
# shellcheck disable=SC2016 # PHP's variable
chosen --settings 'Cache::lock("invoice:$id", 60)->block(5, function () {})'
says text "laravel"
says text "TTL 60 s"
chosen --settings 'redisTemplate.opsForValue().setIfAbsent(key, uuid, 5, TimeUnit.SECONDS)'
says text "TTL 5 s"
status 2 "$lockstep" choose --lock redlock --servers 3 --ttl 5min --takes 60s --crashes 1/min --downtime 1s
says out "No verdict: most nodes restart during"
