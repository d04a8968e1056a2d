"""Threads, asyncio and scoped locks."""

from support import FIRST_LINE, ChildTest, returned

LOST = {"do": "lost", "lease": 1}


class ThreadTest(ChildTest):
    def test_a_thread_renews_between_calls_and_is_joined(self):
        child = self.started("""
            def acquire(self, lease):
                self.stop = threading.Event()
                def renew():
                    while not self.stop.wait(2): lease.renewed()
                    time.sleep(1)
                thread = threading.Thread(target=renew)
                thread.start()
                return thread
            def release(self, thread): self.stop.set(); thread.join(); return not thread.is_alive()""")
        self.assertEqual(child.acquire(), {"actions": [returned("yes")], "wake_us": 2e6})
        self.assertEqual(child.send("timer", 2 * 10**6), {"actions": [{"do": "renewed", "lease": 1}], "wake_us": 4e6})
        self.assertEqual(child.send("release", 3 * 10**6, call=2, lease=1), {"actions": [], "wake_us": 4e6})
        self.assertEqual(child.send("timer", 4 * 10**6), {"actions": [returned("yes", 2)]})

    def test_pools_timers_conditions_locals_and_reentrant_locks_tell_threads_apart(self):
        child = self.started("""
            def acquire(self, lease):
                from concurrent.futures import ThreadPoolExecutor, as_completed
                local, mutex, condition = threading.local(), threading.RLock(), threading.Condition()
                def work(n):
                    local.n = n
                    time.sleep(n)
                    return local.n, mutex.acquire(False)
                def notify():
                    with condition: condition.notify()
                with mutex, mutex, ThreadPoolExecutor(3) as pool:
                    print([done.result() for done in as_completed([pool.submit(work, n) for n in (3, 1, 2)])])
                threading.Timer(4, notify).start()
                with condition: return condition.wait(9) and not hasattr(local, "n")""")
        answer, times = child.acquire(), []
        while "wake_us" in answer:
            times.append(answer["wake_us"])
            answer = child.send("timer", times[-1])
        self.assertEqual((times, answer["actions"]), ([1e6, 2e6, 3e6, 7e6], [returned("yes")]))
        self.assertEqual(child.finish(), "[(1, False), (2, False), (3, False)]\n")

    def test_an_exception_ends_only_its_thread_but_a_mistake_in_the_lock_file_is_an_error(self):
        child = self.started("""
            def acquire(self, lease): threading.Thread(target=lambda: self.fail(lease.name)).start()
            def fail(self, name): raise eval(name)""")
        self.assertEqual(child.acquire("Taken"), {"actions": [returned("no")]})
        self.assertEqual(child.acquire("TypeError('x')"), {"error": f"lock.py:{FIRST_LINE + 1}: TypeError: x"})

    def test_a_thread_that_catches_everything_does_not_outlive_its_run(self):
        child = self.started("""
            def acquire(self, lease): threading.Thread(target=self.spin).start()
            def spin(self):
                while True:
                    try: time.sleep(1)
                    except BaseException: pass""")
        self.assertIn("wake_us", child.acquire())
        self.assertEqual(child.send("reset"), {})
        self.assertNotIn("wake_us", child.start())


class AsyncioTest(ChildTest):
    def test_streams_timeouts_and_refused_connections(self):
        child = self.started("""
            def __init__(self, client): self.node, self.loop = client.nodes[0], asyncio.get_running_loop()
            async def acquire(self, lease):
                reader, writer = await asyncio.open_connection(*self.node)
                writer.write(b"ping")
                try: return await asyncio.wait_for(reader.readline(), 2) == b"pong\\n"
                except asyncio.TimeoutError: raise Taken
                finally: writer.close()""")
        self.assertEqual(child.acquire()["actions"], [{"do": "connect", "socket": 1, "host": "n1"}])
        self.assertEqual(child.send("connected", socket=1),
                         {"actions": [{"do": "write", "socket": 1, "bytes": "ping"}], "wake_us": 2e6})
        self.assertEqual(child.send("data", socket=1, bytes="pong\n"),
                         {"actions": [{"do": "close", "socket": 1}, returned("yes")]})
        child.acquire()
        child.send("connected", socket=2)
        self.assertEqual(child.send("timer", 2 * 10**6)["actions"], [{"do": "close", "socket": 2}, returned("no")])
        child.acquire()
        self.assertEqual(child.send("closed", socket=3)["actions"], [returned("unknown")])

    def test_each_client_and_thread_has_its_loop_and_tasks_run_between_calls(self):
        child = self.started("""
            async def acquire(self, lease):
                async def watch():
                    await asyncio.to_thread(asyncio.run, asyncio.sleep(1))
                    lease.lost()
                self.task = asyncio.create_task(watch())
                return True""")
        child.start(client=2)
        for client in (1, 2):
            self.assertEqual(child.acquire(client=client), {"actions": [returned("yes")], "wake_us": 1e6})
        self.assertEqual(child.send("timer", 10**6), {"actions": [LOST]})
        self.assertEqual(child.send("reset"), {})
        self.assertEqual(child.finish(), "")


class ScopeTest(ChildTest):
    def test_with_lasts_until_the_release_and_a_flag_is_a_loss_signal(self):
        child = self.started("""
            @contextmanager
            def hold(self, lease):
                if lease.name == "taken": raise Taken
                lost = threading.Event()
                threading.Timer(1, lost.set).start()
                yield lease.name == "job" and lost
                if lost.is_set(): raise Taken
            def is_lost(self, lost): return lost.is_set()""", "from contextlib import contextmanager\n")
        self.assertEqual(child.acquire("taken")["actions"], [returned("no")])
        self.assertEqual(child.acquire("yields False")["actions"], [returned("no")])
        self.assertEqual(child.acquire()["actions"], [returned("yes")])
        self.assertEqual(child.send("timer", 10**6), {"actions": [LOST]})
        self.assertEqual(child.send("release", call=2, lease=1)["actions"], [returned("no", 2)])

    def test_async_with_is_one_task_and_its_cancellation_is_a_loss_signal(self):
        child = self.started("""
            @asynccontextmanager
            async def hold(self, lease):
                task = asyncio.current_task()
                timer = asyncio.get_running_loop().call_later(1, task.cancel)
                try: yield
                finally: timer.cancel(); print(task is asyncio.current_task())""",
                             "from contextlib import asynccontextmanager\n")
        self.assertEqual(child.acquire(), {"actions": [returned("yes")], "wake_us": 1e6})
        self.assertEqual(child.send("release", call=2, lease=1), {"actions": [returned("yes", 2)]})
        child.acquire()
        self.assertEqual(child.send("timer", 10**6), {"actions": [LOST]})
        self.assertEqual(child.send("release", call=2, lease=1), {"actions": [returned("no", 2)]})
        self.assertEqual(child.finish(), "True\nTrue\n")
