"""A fault that leaves all nodes running, and lasts. The rate of appends must return all the same.

The verdict must not depend on the machine's speed. So all links get a delay that sets the pace, and each fault, if the
cluster puts up with it, costs several times that delay. The control is the same cluster's rate without the fault.
"""
import contextlib
import dataclasses
import random
import threading
import time
from collections.abc import Callable, Iterator

import upkeep
from cluster import IDS, Cluster
from machine import PATIENCE, Machine
from middlebox import Treatment
from network import Impairment, between
from story import Guilty, Verdict
from workload import Workload, name_of

LINK_DELAY = 0.03  # In seconds, for each direction.
SLOW_LINK_DELAY = 0.25  # Two of them stay well below the second after which a leader counts as dead.
WINDOW_SECONDS = 4  # Of one measurement.
SHARE_MIN = 0.6  # Of the control's rate.

Rate = Callable[[], float]  # Measures the appends a second in one window.
Strike = Callable[[Cluster, Machine], contextlib.AbstractContextManager[None]]


@contextlib.contextmanager
def impaired(cluster: Cluster, impairment: Impairment) -> Iterator[None]:
    cluster.network.impair(impairment)
    try:
        yield
    finally:
        cluster.network.lift(impairment)


@contextlib.contextmanager
def recurring(begin: Callable[[], object], end: Callable[[], object], lasts: float, pause: float) -> Iterator[None]:
    """Another thread begins and ends a fault again and again. The times are in seconds."""
    is_over = threading.Event()

    def repeat() -> None:
        while not is_over.wait(pause):
            begin()
            is_over.wait(lasts)
            end()
    thread = threading.Thread(target=repeat, daemon=True)
    thread.start()
    try:
        yield
    finally:
        is_over.set()
        thread.join()


def slow_links(cluster: Cluster, victim: Machine) -> contextlib.AbstractContextManager[None]:
    return impaired(cluster, Impairment(between([victim.host], IDS), delay=SLOW_LINK_DELAY))


def blinking_links(cluster: Cluster, victim: Machine) -> contextlib.AbstractContextManager[None]:
    cut = Impairment(between([victim.host], IDS), loss=1)
    return recurring(lambda: cluster.network.impair(cut), lambda: cluster.network.lift(cut), lasts=0.3, pause=0.2)


def starvation(_: Cluster, victim: Machine) -> contextlib.AbstractContextManager[None]:
    return recurring(victim.freeze, victim.thaw, lasts=0.4, pause=0.05)


def lost_connections(treatment: Treatment) -> Strike:
    """It takes those between all nodes, because a quorum could otherwise go on without a new dial."""
    def strike(cluster: Cluster, _: Machine) -> contextlib.AbstractContextManager[None]:
        cluster.network.middlebox.lose_connections(between(IDS, IDS), treatment)
        return contextlib.nullcontext()
    return strike


@dataclasses.dataclass(frozen=True)
class GrayFault:
    name: str
    strike: Strike
    is_of_leader: bool  # Such a fault can be ended. The manual does not promise that a group moves its lead for it.


GRAY_FAULTS = [GrayFault("slow links", slow_links, True), GrayFault("blinking links", blinking_links, True),
               GrayFault("starvation", starvation, True),
               GrayFault("a wedged proxy", lost_connections(Treatment.SWALLOWED), False),
               GrayFault("a NAT that forgets", lost_connections(Treatment.FORGOTTEN), False)]


def demand_rate(rate: Rate, fault: Callable[[], contextlib.AbstractContextManager[None]], can_end: bool) -> str:
    """Says how the rate has returned under the fault, or raises Guilty."""
    control, best = max(rate(), rate()), 0.0
    with fault():
        for window in range(1, PATIENCE // WINDOW_SECONDS + 1):
            best = max(best, rate())
            if best > SHARE_MIN * control:
                return f"the rate is {best:.1f} a second in window {window}, and was {control:.1f}"
    # The machine may have become busy for good since the control was measured.
    if can_end and best > SHARE_MIN * (later := max(rate(), rate())):
        return f"the rate was {best:.1f} a second, and is only {later:.1f} without the fault"
    raise Guilty(Verdict.SLOW_SERVICE, f"at most {best:.1f} appends a second in {PATIENCE} s, after {control:.1f}")


def play(cluster: Cluster, workload: Workload, chance: random.Random) -> None:
    fault = chance.choice([each for each in GRAY_FAULTS if not (each.is_of_leader and cluster.setup.has_groups)])
    log = chance.choice(cluster.logs)
    replicas = cluster.replicas_of(log)
    with impaired(cluster, Impairment(between(IDS, IDS), delay=LINK_DELAY)):
        workload.acknowledge(log, replicas)
        leader = cluster.leader_of(log)
        others = [each for each in replicas if each is not leader]

        def rate() -> float:
            began, count = time.monotonic(), 0
            while time.monotonic() < began + WINDOW_SECONDS:
                count += workload.try_append(log, others)
                cluster.check()
            return count / (time.monotonic() - began)

        @contextlib.contextmanager
        def strike() -> Iterator[None]:
            with cluster.time.on_faults(), fault.strike(cluster, leader):
                yield
        cluster.story.tell(f"=== in {name_of(log)}: {fault.name}, while {leader} leads")
        cluster.story.tell(demand_rate(rate, strike, fault.is_of_leader))
    upkeep.wait_until_healthy(cluster)
    workload.read_all(cluster.members)
    cluster.story.counts["gray failures"] += 1
