"""Seeded random commands on two streams, in the notation of cases.txt. Odd seeds speak RESP3."""
import random
import re

# Weights, and templates in which [a|b] is a choice.
COMMANDS = [
    (20, "XADD <key> [|||||||MAXLEN <n>] <next> f v"),
    (12, "XREADGROUP GROUP <group> <consumer> [|COUNT <n>] [||||NOACK] STREAMS <key> >"),
    (5, "XREADGROUP GROUP <group> <consumer> [|COUNT <n>] STREAMS [<key> 0|<key> <id>|a b > 0|a a > >]"),
    (6, "XACK <key> <group> <id> [|<id>]"),
    (3, "XPENDING <key> <group>"),
    (7, "XPENDING <key> <group> [||IDLE <ms>] [-|-|<id>|(<id>] [+|+|<id>|(<id>] [9|<n>] [||<consumer>]"),
    (8, "XCLAIM <key> <group> <consumer> <ms> <id> [|<id> <id>] [||FORCE] [|JUSTID] [|||IDLE <ms>|TIME @ms+<ms>]"
        " [|||RETRYCOUNT <n>] [||||LASTID <id>]"),
    (6, "XAUTOCLAIM <key> <group> <consumer> <ms> [0|-|<id>|(<id>] [|COUNT <n>] [|JUSTID]"),
    (5, "[XDEL <key> <id>|XDEL <key> <id> <id>|XTRIM <key> MAXLEN <n>]"),
    (5, "XGROUP CREATE <key> <group> [0|$|<id>] [|MKSTREAM|MKSTREAM] [||ENTRIESREAD <n>]"),
    (2, "XGROUP SETID <key> <group> [0|$|<id>] [||ENTRIESREAD <n>]"),
    (3, "XGROUP [CREATECONSUMER|DELCONSUMER] <key> <group> <consumer>"),
    (12, "XINFO [GROUPS <key>|CONSUMERS <key> <group>]"),
    (1, "[XGROUP DESTROY <key> <group>|DEL <key>|COPY a b REPLACE|RENAME b a|SET b x|SWAPDB 0 1]"),
]
# No sleep ends exactly at a timeout, which the real server notices a millisecond later.
BLOCKING = ("[1|2] [XREAD|XREADGROUP GROUP <group> <consumer>|XREADGROUP GROUP g c NOACK] BLOCK [0|25] [|COUNT 1]"
            " STREAMS [<key> >|<key> >|a b > >|a <id>]")
WORDS = {"key": "aaaab", "group": "ggggh", "consumer": "cde", "n": "01123", "ms": ["0", "0", "10", "30"]}
ODD_WORDS = ["x", "-1", "0", "-", "+", "$", ">", "(0-0", "(-", "1-x", "''", "COUNT", "IDLE", "99999999999999999999"]


def random_sequence(seed, length):
    draw, last = random.Random(seed), 0

    def word(match):
        nonlocal last
        if match[1] == "next":
            last += 1
            return str(last)
        return str(max(0, last - draw.randint(-1, 6))) if match[1] == "id" else draw.choice(WORDS[match[1]])

    def fill(template):
        return re.sub(r"<(\w+)>", word, re.sub(r"\[(.*?)]", lambda match: draw.choice(match[1].split("|")), template))

    def command():
        weights, templates = zip(*COMMANDS)
        words = fill(draw.choices(templates, weights)[0]).split()
        if draw.random() < 0.08 and "TIME" not in words:  # an absolute time would depend on the case's start
            at = draw.randint(2, len(words))
            words[at:at + draw.randint(0, 1)] = draw.sample(ODD_WORDS, draw.randint(0, 1))
        return " ".join(words)

    if seed % 2:
        yield from ("HELLO 3", "1 HELLO 3")
    yield from ("XGROUP CREATE a g 0 MKSTREAM", "XGROUP CREATE b g $ MKSTREAM")
    for kind in draw.choices(["plain", "sleep", "block", "watch", "multi", "script"], [70, 10, 8, 4, 4, 4], k=length):
        if kind == "sleep":
            yield fill("sleep [10|20]")
        elif kind == "block":
            yield fill(BLOCKING)
        elif kind == "watch":
            yield from ("3 WATCH a b", command(), "3 MULTI", "3 EXEC")
        elif kind == "multi":
            yield from ("MULTI", command(), command(), command(), "EXEC")
        elif kind == "script":
            yield "EVAL 'return redis.pcall(unpack(ARGV))' 0 " + command()
        else:
            yield command()
