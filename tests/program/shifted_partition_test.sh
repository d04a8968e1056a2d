# min-replicas-to-write helps only once a partition has outlasted min-replicas-max-lag, so explain must try shorter ones.
. "$(dirname "$0")/support.sh"
cat >heals.json <<'FILE'
{"duration": "60s", "algorithm": {"name": "set-token", "ttl": "30s", "node_timeout": "200ms", "place": "sentinels"},
 "nodes": {"names": ["m", "r1", "r2"], "replica_of": "m"}, "sentinels": {"count": 3, "quorum": 2, "down_after": "5s"},
 "clients": {"alice": {"does": [{"acquire": "L"}, {"release": "L"}, {"sleep": "15s"}, {"acquire": "L"}, {"work": "5s"}, {"release": "L"}]},
             "bob": {"starts": "14s", "does": [{"acquire": "L"}, {"work": "5s"}, {"release": "L"}]}},
 "faults": [{"at": "1s", "partition": [["m"]], "for": "12s"}]}
FILE
status 0 "$lockstep" explain heals.json --details
tr -s ' \n' ' ' <out >text
says text "min-replicas-to-write 1: still fails"
