"""Entries that throw at every node, so that the operator must skip them."""
import contextlib
import time

from client import Failed
from cluster import Cluster
from machine import PATIENCE, Machine
from upkeep import attend_until, skip_failed_entry, wait_until_healthy
from workload import connect, name_of


class Poisoner:
    """A client that sends such entries to one machine."""

    def __init__(self, cluster: Cluster, log: int, machine: Machine) -> None:
        self._cluster, self._log, self._connection = cluster, log, connect(machine, patience=30)
        self._session = cluster.until(self._open, "a session opens")
        self._opened_in = cluster.id

    def send(self, count: int) -> None:
        """Call it only once."""
        for number in range(1, count + 1):
            self._connection.begin_append(name_of(self._log), self._session, number, b"poison")

    def finish(self) -> None:
        """Ends its session, so that none of its entries can arrive later. All members must run."""
        self._connection.close()
        attend_until(self._cluster, self._end, "a session ends")

    def _open(self) -> bytes | None:
        for machine in self._cluster.replicas_of(self._log):
            with contextlib.suppress(Failed), contextlib.closing(connect(machine)) as connection:
                return connection.open_session(name_of(self._log))
        return None

    def _end(self) -> bool:
        if self._cluster.id != self._opened_in:
            return True  # A recovery has ended all sessions, and the new cluster does not know this one.
        for machine in self._cluster.replicas_of(self._log):
            with contextlib.suppress(Failed), contextlib.closing(connect(machine)) as connection:
                connection.end_session(name_of(self._log), self._session)
                return True
        return False


def skip_many(cluster: Cluster, log: int, count: int) -> None:
    cluster.story.tell(f"{count} entries fail at all nodes of {name_of(log)}, and are skipped")
    goal, end = cluster.story.counts["skips"] + count, time.monotonic() + PATIENCE
    while (missing := goal - cluster.story.counts["skips"]) > 0 and time.monotonic() < end:
        poisoner = Poisoner(cluster, log, cluster.replicas_of(log)[0])
        poisoner.send(min(missing, 100))
        while cluster.story.counts["skips"] < goal and cluster.within(2, lambda: skip_failed_entry(cluster, log)):
            pass
        poisoner.finish()
    wait_until_healthy(cluster)
