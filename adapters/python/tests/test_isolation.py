"""Each client is a process of its own, as far as a library can tell."""

from support import ChildTest, returned

LIBRARY = """
    import collections, functools, itertools, os, random, threading
    number = 0
    items, members, recent, raw = [], set(), collections.deque(), bytearray()
    free, busy, named = [0], [], {"a": None}
    order = collections.OrderedDict(a=1, b=2, c=3)
    counter, generator, local = itertools.count().__next__, random.Random(1), threading.local()
    class Pool:
        made = 0
        def __init__(self): self.size = 0
    class Slotted: __slots__ = ("size",)
    pool, slotted = Pool(), Slotted()
    @functools.cache
    def cached(): return []
    def make():
        calls = 0
        def count():
            nonlocal calls
            calls += 1
            return calls
        return count
    count = make()
    def default(seen=[]): seen.append(1); return len(seen)
    def rebind():
        global number
        number += 1
        return number
    def grow(owner, name):
        setattr(owner, name, getattr(owner, name, 0) + 1)
        return getattr(owner, name)
"""
CHANGES = [
    "rebind()", "items.append(1), len(items)", "members.add(len(members)), len(members)",
    "recent.append(1), len(recent)", "raw.append(1), len(raw)", "busy.append(free.pop()) if free else 'none free'",
    "named.update({(key := next(iter(named))) + 'a': named.pop(key)}), list(named)",
    "order.move_to_end(next(iter(order))), list(order)", "counter()", "generator.random()", "grow(local, 'n')",
    "grow(Pool, 'made')", "grow(Pool, 'added')", "grow(pool, 'size')", "grow(slotted, 'size')", "grow(rebind, 'n')",
    "cached().append(1), len(cached())", "count()", "default()", "grow(__import__('late'), 'number')",
    "os.environ.update(N=os.environ.get('N', '') + 'x'), os.environ['N']", "threading.Thread().name",
]


class IsolationTest(ChildTest):
    def test_state_is_shared_neither_between_clients_nor_between_runs(self):
        child = self.started("def acquire(self, lease): print(eval(lease.name, vars(library)))", "import library\n",
                             library=LIBRARY, late="number = 0")
        self.assertTrue(child.hello["isolated"])
        for change in CHANGES:
            for clients in ([1, 2, 1, 2], [2, 2]):
                child.send("reset")
                child.start(client=1)
                child.start(client=2)
                for client in clients:
                    self.assertEqual(child.acquire(change, client=client), {"actions": [returned("no")]})
        lines = child.finish().splitlines()
        for index, change in enumerate(CHANGES):
            with self.subTest(change):
                first, other_first, second, other_second, *next_run = lines[6 * index:6 * index + 6]
                self.assertNotEqual(first, second)
                self.assertEqual([other_first, other_second], [first, second])
                self.assertEqual(next_run, [first, second])

    def test_addresses_and_unseeded_generators_depend_on_the_seed_alone(self):
        def prints(*seeds):
            child = self.started("""
                def acquire(self, lease):
                    things = [Thing(n) for n in range(20)]
                    print([thing.n for thing in set(things)], id(things), things[0], generator.random(), sep="|")
                    assert default in table and hash(Text("a")) == hash("a")""", """
                from library import Thing, default, table
                class Mixin: pass
                class Text(Mixin, str): pass
                generator = random.Random()
                """, library="""
                class Thing:
                    def __init__(self, n): self.n = n
                default = Thing(0)
                table = {default}""")
            for seed in seeds:
                child.send("reset")
                child.start(seed)
                self.assertEqual(child.acquire()["actions"], [returned("no")])
            return [line.split("|") for line in child.finish().splitlines()]

        other, first = prints(2, 1)
        self.assertEqual(prints(1), [first])
        self.assertEqual([a == b for a, b in zip(first[1:], other[1:])], [False] * 3)

    def test_a_finalizer_runs_in_its_own_client_and_reaches_no_later_run(self):
        child = self.started("""
            def acquire(self, lease): return Held()""", """
            ended = []
            class Held:
                def __del__(self):
                    ended.append(1)
                    time.sleep(len(ended))
            """)
        for _ in range(2):
            child.acquire()
            self.assertEqual(child.send("release", call=2, lease=1), {"actions": [], "wake_us": 10**6})
            self.assertEqual(child.send("timer", 10**6)["actions"], [returned("yes", 2)])
            child.acquire()
            self.assertEqual(child.send("reset"), {})
            child.start()
        self.assertEqual(child.finish(), "")

    def test_an_identity_drawn_at_import_differs_between_clients_and_restarts(self):
        child = self.started("def acquire(self, lease): print(OWNER)", "OWNER = uuid.uuid4()\n")
        self.assertNotIn("isolated", child.hello)
        for _ in range(2):
            child.send("reset")
            for number, name in enumerate(["alice", "bob", "alice"]):
                child.start(client=number, name=name)
                child.acquire(client=number)
        note, *owners = child.finish().splitlines()
        self.assertIn("an import draws an identity", note)
        self.assertEqual(len(set(owners)), 3)
        self.assertEqual(owners[:3], owners[3:])
        self.assertEqual(child.process.returncode, 0)

    def test_state_that_is_out_of_reach_withdraws_the_promise(self):
        child = self.started("def acquire(self, lease): pass", "numbers = (n for n in range(9))\n")
        self.assertEqual(child.hello, {"protocol": 1})
        self.assertIn("all clients share <generator", child.finish())
