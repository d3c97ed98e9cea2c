"""Clients that work on shared keys, and their history. This process takes all times, from one clock."""
import concurrent.futures
import contextlib
import itertools
import random
import threading
import time

from drivers import COMMANDS, Driver, NoResult
from support.processes import wait_until

# The checker's search grows with the operations of a key, and doubles with each of unknown outcome.
# So the clients share a window of keys, which moves on as these operations add up.
WINDOW, COST_OF_A_KEY, COST_OF_AN_UNKNOWN = 4, 150, 40


class History:
    """The lines for history_checker.cpp. Any thread may add to it."""

    def __init__(self):
        self.lines, self.cost, self.lock = [], 0, threading.Lock()
        # They are far apart, so that no increments lead from one to another.
        self.values = itertools.count(1_000_000, 1_000_000)

    def keys(self):
        """All keys so far. The last ones are the window."""
        return [f"key:{number}" for number in range(self.cost // COST_OF_A_KEY + WINDOW)]

    def add(self, client, invoked, command, key, found="-", written="-", known=True):
        returned = time.monotonic_ns() if known else "-"
        with self.lock:
            self.lines.append(f"{client} {invoked} {returned} {command} {key} {found} {written}")
            self.cost += 1 if known else COST_OF_AN_UNKNOWN


class Client:
    """Records the operations of one driver. An operation that does not succeed raises NoResult."""

    def __init__(self, library, node, history):
        self.library, self.node, self.history = library, node, history
        self.driver, self.successes, self.replacements = Driver(library, node), 0, 0

    def get(self, key):
        return self.start_get(key)()

    def start_get(self, key):
        """Returns a function that waits for the value."""
        invoked = time.monotonic_ns()
        self.driver.send("GET", key)

        def finish():
            found = int(self.driver.receive().replace("NULL", "0"))
            self.history.add(self.driver.name, invoked, "GET", key, found)
            return found
        return finish

    def set(self, key):
        value = next(self.history.values)
        self.write(["SET", key, value], "SET", key, written=value)

    def increment(self, key):
        self.write(["INCR", key], "INCR", key)

    def compare_and_set(self, key):
        assert self.driver("WATCH", key) == "OK"
        found, value = self.get(key), next(self.history.values)
        try:
            assert (self.driver("MULTI"), self.driver("SET", key, value)) == ("OK", "QUEUED")
        except NoResult:
            self.driver.close()  # Otherwise the next operation would be part of this transaction.
            raise
        self.replacements += self.write(["EXEC"], "CAS", key, found, value)

    def write(self, words, command, key, found="-", written="-"):
        """Returns false if a watched key has changed."""
        invoked = time.monotonic_ns()
        try:
            reply = self.driver(*words)
        except NoResult as failure:
            if failure.code != "TRYAGAIN":
                self.history.add(self.driver.name, invoked, command, key, found, written, False)
            raise
        if (command, reply) == ("CAS", "NULL"):
            return False
        if command == "INCR":
            found = int(reply) - 1
        else:
            assert reply == "OK", reply
        self.history.add(self.driver.name, invoked, command, key, found, written)
        return True

    def step(self):
        operation = random.choice([self.get, self.get, self.set, self.increment, self.compare_and_set])
        with contextlib.suppress(NoResult):
            if not self.driver.process:
                self.driver("PING")  # A failure to connect is not a write of unknown outcome.
            operation(random.choice(self.history.keys()[-WINDOW:]))
            self.successes += 1


def insist(operation, *arguments):
    """Repeats the operation until it succeeds."""
    def attempt():
        with contextlib.suppress(NoResult):
            operation(*arguments)
            return True
    wait_until(attempt, "an operation that succeeds")


class Workload:
    """A context in which each library works at each node, except at the node that is `down`."""

    def __init__(self, nodes, history):
        self.clients = [Client(library, node, history) for library in COMMANDS for node in nodes]
        self.down, self.stopped = None, threading.Event()

    def __enter__(self):
        self.threads = concurrent.futures.ThreadPoolExecutor(len(self.clients))
        self.runs = [self.threads.submit(self.work, client) for client in self.clients]
        return self

    def __exit__(self, failure, *_):
        self.stopped.set()
        self.threads.shutdown()
        if not failure:
            self.raise_failures()

    def work(self, client):
        with contextlib.closing(client.driver):
            # The pause keeps the fastest clients from filling the history.
            while not self.stopped.wait(0.002):
                if client.node is not self.down:
                    client.step()

    def raise_failures(self):
        for run in self.runs:
            if run.done():
                run.result()

    def wait_until(self, condition, what):
        wait_until(lambda: self.raise_failures() or condition(), what)

    def advance(self, nodes, count=100):
        """Waits until every client of these nodes has had `count` more successes."""
        goals = {client: client.successes + count for client in self.clients if client.node in nodes}
        for client, goal in goals.items():
            self.wait_until(lambda: client.successes >= goal, f"{count} successes of {client.driver.name}")

    def wait_for_replacements(self):
        """A store that refused every transaction would be linearizable, too."""
        self.wait_until(lambda: {client.library for client in self.clients if client.replacements} == set(COMMANDS),
                        "a successful compare-and-set of each library")
