"""Clients that append to lists and read them, and record all that in the history."""
import dataclasses
import itertools
import random
import threading
import time

from client import Connection, Failed, Fate, as_operator
from cluster import NAME, Cluster
from history import Lists
from machine import CLIENT_PORT, Machine

KEYS_IN_USE = 2  # In each log. Older lists are only read.
APPENDS_PER_KEY = 16
BACKGROUND_CLIENTS = 2
PAUSE = 0.25  # The mean number of seconds between two requests of such a client.
HALF_BUDGET = 1 << 19  # Of the service's statement that writes two rows.


def name_of(log: int) -> str:
    return f"{NAME}/{log}" if log else NAME


def connect(machine: Machine, patience: float = 1.5) -> Connection:
    return Connection((machine.address, CLIENT_PORT), as_operator(machine.cluster_file), patience)


def lists_at(connection: Connection, log: int, key: int = 0) -> Lists:
    """All lists of the log, or only that of `key`."""
    rows = [list(map(int, line.split())) for line in connection.query(name_of(log), b"%d" % key).splitlines()]
    return {row[0]: row[1:] for row in rows}


class Keys:
    """Each key belongs to one log, and each value is drawn once."""

    def __init__(self, logs: list[int]) -> None:
        self._lock, self._values = threading.Lock(), itertools.count(1)
        self._drawn = dict.fromkeys(logs, 0)

    def of(self, log: int) -> list[int]:
        first = 100_000 * log + 1
        return list(range(first, first + KEYS_IN_USE + self._drawn[log] // APPENDS_PER_KEY))

    def draw(self, log: int, chance: random.Random) -> tuple[int, int]:
        with self._lock:
            self._drawn[log] += 1
            return chance.choice(self.of(log)[-KEYS_IN_USE:]), next(self._values)


@dataclasses.dataclass
class _Session:
    id: bytes
    number: int = 0  # Of its last entry.


class Client:
    """It has one request under way at a time."""

    def __init__(self, cluster: Cluster, keys: Keys, chance: random.Random) -> None:
        self._cluster, self._history, self._keys, self._chance = cluster, cluster.history, keys, chance
        self._connections: dict[int, Connection] = {}
        self._sessions: dict[int, _Session] = {}

    def append(self, log: int, machines: list[Machine], mark: str = "") -> bool:
        """Whether a new entry was acknowledged. While its fate is unknown, it goes to one machine after the other."""
        try:
            if log not in self._sessions:
                self._sessions[log] = _Session(self._connection_to(machines[0]).open_session(name_of(log)))
        except Failed:
            return False
        session, (key, value) = self._sessions[log], self._keys.draw(log, self._chance)
        session.number += 1
        operation = self._history.begin([key], value)
        for attempt, machine in enumerate(machines):
            try:
                outcome = self._connection_to(machine).append(name_of(log), session.id, session.number, attempt == 0,
                                                              f"{key} {value}{mark}".encode())
                if outcome == b"refused":
                    self._cluster.story.counts["entries over the budget"] += 1
                    self._history.fail(operation)
                    return False
                self._history.succeed(operation, {key: list(map(int, outcome.split()))}, str(machine))
                return True
            except Failed as failure:
                if failure.needs_new_session:
                    self._sessions.pop(log, None)
                if failure.fate is Fate.DID_NOT_HAPPEN:
                    self._history.fail(operation)
                    return False
        self._history.give_up(operation)
        return False

    def read(self, log: int, machine: Machine, key: int = 0) -> bool:
        """Whether the machine has answered with all lists of the log, or with that of `key`."""
        operation = self._history.begin([key] if key else self._keys.of(log))
        try:
            lists = lists_at(self._connection_to(machine), log, key)
        except Failed:
            self._history.fail(operation)
            return False
        self._history.succeed(operation, lists, str(machine))
        return True

    def do_something(self) -> None:
        """Clients know nothing of the faults, so they also turn to machines that are down or cut off."""
        log = self._chance.choice(self._cluster.logs)
        machines = self._chance.choices([*self._cluster.members], k=3)
        if self._chance.random() < 0.3:
            self.read(log, machines[0], self._chance.choice(self._keys.of(log)[-KEYS_IN_USE - 1:]))
        elif self._cluster.setup.has_database and self._chance.random() < 0.2:
            # The judge does not know at which byte the budget ends. It only demands that all nodes agree.
            self.append(log, machines, f"*{HALF_BUDGET - self._chance.randrange(32)}")
        else:
            self.append(log, machines)

    def _connection_to(self, machine: Machine) -> Connection:
        return self._connections.setdefault(machine.host, connect(machine))


class Workload:
    """Paced clients in the background, and one for the judge's own thread."""

    def __init__(self, cluster: Cluster, chance: random.Random) -> None:
        self._cluster, self._chance, self.keys = cluster, random.Random(chance.random()), Keys(cluster.logs)
        self._own = Client(cluster, self.keys, self._chance)
        self._may_begin = threading.Event()
        self._busy = [threading.Lock() for _ in range(BACKGROUND_CLIENTS)]
        for busy in self._busy:
            threading.Thread(target=self._work, args=(busy, random.Random(chance.random())), daemon=True).start()

    def resume(self) -> None:
        self._may_begin.set()

    def pause(self) -> None:
        """Requests that are under way go on."""
        self._may_begin.clear()

    def drain(self) -> None:
        """Pauses, and waits until no request is under way."""
        self.pause()
        for busy in self._busy:
            with busy:
                pass

    def try_append(self, log: int, machines: list[Machine], mark: str = "") -> bool:
        return self._own.append(log, [self._chance.choice(machines)], mark)

    def try_read(self, log: int, machine: Machine) -> bool:
        return self._own.read(log, machine)

    def acknowledge(self, log: int, machines: list[Machine], count: int = 1) -> None:
        """Returns just after that many new entries were acknowledged by these machines."""
        for _ in range(count):
            self._cluster.until(lambda: self.try_append(log, machines),
                                f"an append to {name_of(log)} at one of {', '.join(map(str, machines))}")

    def read_all(self, machines: list[Machine]) -> None:
        """Reads all that these machines hold. They have then applied every entry that was acknowledged before."""
        for log, machine in itertools.product(self._cluster.logs, machines):
            self._cluster.until(lambda: bool(log and not machine.status(log)) or self._own.read(log, machine),
                                f"a read of {name_of(log)} at {machine}")

    def _work(self, busy: threading.Lock, chance: random.Random) -> None:
        client = Client(self._cluster, self.keys, chance)
        while self._may_begin.wait():
            with busy:
                if self._may_begin.is_set():
                    client.do_something()
            time.sleep(chance.uniform(0, 2 * PAUSE))
