"""What the clients have asked and heard. It is checked as it grows, and saved as Elle's list-append reads it."""
import contextlib
import dataclasses
import pathlib
import threading
import time
from collections.abc import Iterator

from checker import Checker, Sighting
from story import Guilty, Verdict

Lists = dict[int, list[int]]  # By key.


@dataclasses.dataclass
class Operation:
    """An append, whose outcome is a read of its list; or, without `appended`, only a read."""
    keys: list[int]
    appended: int | None
    process: int
    began: int  # The index of its first event.


@dataclasses.dataclass
class _Event:
    type: str  # One of Jepsen's: invoke, ok, fail or info.
    operation: Operation
    time_ns: int
    source: str = ""
    lists: Lists | None = None


class History:
    """Any thread may call it. Record an operation before its request is sent, and its end after the answer."""

    def __init__(self) -> None:
        self.guilt: Guilty | None = None  # The first that the checker has found.
        self.acknowledged = 0
        self._checker, self._lock, self._start_ns = Checker(), threading.Lock(), time.monotonic_ns()
        self._events: list[_Event] = []
        # In Jepsen, a process has one operation at a time, and none after one with an unknown end.
        self._idle_processes: list[int] = []
        self._processes = 0

    def begin(self, keys: list[int], appended: int | None = None) -> Operation:
        with self._lock:
            if not self._idle_processes:
                self._idle_processes.append(self._processes)
                self._processes += 1
            operation = Operation(keys, appended, self._idle_processes.pop(), len(self._events))
            self._add("invoke", operation)
            if appended is not None:
                self._checker.on_sent(keys[0], appended)
            return operation

    def succeed(self, operation: Operation, lists: Lists, source: str, if_short: Verdict = Verdict.LOST) -> None:
        """A key that `lists` lacks has an empty list. Further keys become part of the operation."""
        with self._checking():
            operation.keys = sorted({*operation.keys, *lists})
            self._add("ok", operation, source, lists)
            for key in operation.keys:
                seen = Sighting(key, lists.get(key, []), operation.began, len(self._events) - 1, source)
                if operation.appended is None:
                    self._checker.on_read(seen, if_short)
                else:
                    self.acknowledged += 1
                    self._checker.on_acknowledged(operation.appended, seen)

    def fail(self, operation: Operation) -> None:
        """It had no effect, and never will."""
        with self._checking():
            self._add("fail", operation)
            if operation.appended is not None:
                self._checker.on_failed(operation.keys[0], operation.appended)

    def give_up(self, operation: Operation) -> None:
        """It may take effect at any later time."""
        with self._lock:
            self._add("info", operation)

    def note_recovery(self) -> None:
        """Appends that have failed so far now count as unknown, as docs/how-to/recover.md says."""
        with self._lock:
            self._checker.on_recovery()
            for event in self._events:
                if event.type == "fail" and event.operation.appended is not None:
                    event.type, event.operation.process = "info", self._processes
                    self._processes += 1

    def save(self, path: pathlib.Path) -> None:
        with self._lock:
            path.write_text("".join(_edn_of(index, event) for index, event in enumerate(self._events)))

    def _add(self, type: str, operation: Operation, source: str = "", lists: Lists | None = None) -> None:
        self._events.append(_Event(type, operation, time.monotonic_ns() - self._start_ns, source, lists))
        if type in ("ok", "fail"):
            self._idle_processes.append(operation.process)

    @contextlib.contextmanager
    def _checking(self) -> Iterator[None]:
        with self._lock:
            try:
                yield
            except Guilty as guilt:
                self.guilt = self.guilt or guilt


def _edn_of(index: int, event: _Event) -> str:
    operation = event.operation
    steps = [] if operation.appended is None else [f"[:append {operation.keys[0]} {operation.appended}]"]
    for key in operation.keys:
        values = "nil" if event.lists is None else f"[{' '.join(map(str, event.lists.get(key, [])))}]"
        steps.append(f"[:r {key} {values}]")
    source = f', :node "{event.source}"' if event.source else ""
    return (f"{{:index {index}, :time {event.time_ns}, :type :{event.type}, :process {operation.process}, :f :txn, "
            f":value [{' '.join(steps)}]{source}}}\n")
