"""The rows of gray.py. Each function strikes a new cluster at one point of a sweep, and returns one figure."""
import contextlib
import dataclasses
import math
import statistics
import sys
import threading
import time
from collections.abc import Callable, Iterable

from gray_clusters import NODES, Call, Cluster, Synod, wait_for
from middlebox import Treatment  # type: ignore[import]
from network import CLIENTS, Impairment, between  # type: ignore[import]

PAUSE_MAX = 30  # Seconds after which a cluster counts as stopped for good.


class Load:
    """Each client has one call open at a time, and begins at most twenty a second."""

    def __init__(self, clients: Iterable[Call]) -> None:
        self._calls: list[tuple[float, float]] = []  # When each successful one began and ended.
        for client in clients:
            wait_for(client, PAUSE_MAX)
            threading.Thread(target=self._work, args=[client], daemon=True).start()

    def next_success(self) -> float:
        """The seconds until a call succeeds, apart from those whose answers are on their way."""
        now = time.monotonic()
        ended = wait_for(lambda: next((end for _, end in self._calls if end > now + 0.02), None), PAUSE_MAX)
        return ended - now if ended else math.inf

    def latencies(self, seconds: float) -> list[float]:
        """Of the calls that succeed in the next seconds."""
        first = len(self._calls)
        time.sleep(seconds)
        return [end - began for began, end in self._calls[first:]]

    def median_ms(self, seconds: float) -> float:
        return 1000 * statistics.median(self.latencies(seconds) or [math.inf])

    def _work(self, client: Call) -> None:
        with contextlib.suppress(OSError, ValueError):  # The cluster has ended.
            while True:
                began = time.monotonic()
                if client():
                    self._calls.append((began, time.monotonic()))
                time.sleep(max(0.0, began + 0.05 - time.monotonic()))


def settled_load(cluster: Cluster) -> Load:
    """One client begins at each node."""
    load = Load(map(cluster.appender, NODES))
    time.sleep(3)
    return load


def rate_after(cluster: Cluster, strike: Callable[[int], object]) -> float:
    """The rate from 15 to 20 seconds after the leader is struck, in percent of the rate before."""
    leader = cluster.start()[0]
    load = settled_load(cluster)
    before = len(load.latencies(5))
    strike(leader)
    time.sleep(15)
    return 100 * len(load.latencies(5)) / before


def spread_over_regions(cluster: Cluster, near: int, other: int, far: int) -> None:
    """The round trips are 10 ms between the first two, and 70 and 80 ms from them to the third."""
    for one, another, round_trip in (near, other, 0.010), (near, far, 0.070), (other, far, 0.080):
        cluster.network.impair(Impairment(between([one], [another]), delay=round_trip / 2))


def lost_connections(treatment: Treatment) -> Callable[[Cluster, float], float]:
    def measure(cluster: Cluster, _: float) -> float:
        cluster.start()
        load = settled_load(cluster)
        cluster.network.middlebox.lose_connections(between(NODES, NODES), treatment)
        return load.next_success()
    return measure


def outage(cluster: Cluster, seconds: float) -> float:
    cluster.start()
    load = settled_load(cluster)
    cut = cluster.network.impair(Impairment(between(NODES, NODES), loss=1))
    time.sleep(seconds)
    cluster.network.lift(cut)
    return load.next_success()


def silent_leader(cluster: Cluster, _: float) -> float:
    leader = cluster.start()[0]
    load = settled_load(cluster)
    cluster.network.impair(Impairment(between([leader], NODES), loss=1))
    return load.next_success()


def calm(cluster: Cluster, minutes: float) -> float:
    """Nothing fails. Returns the number of elections, with hand-overs, and prints the logs' lines about them."""
    cluster.start()
    load = settled_load(cluster)
    before = cluster.elections() or sys.exit("the logs do not show the first election")
    latencies = load.latencies(60 * minutes)
    hand_overs = cluster.log_lines(r".*hands the lead.*")
    print(*sorted(cluster.log_lines(r".*(?:leader=|became leader).*") + hand_overs),
          f"{len(latencies)} appends, the longest in {max(latencies, default=math.inf):.2f} s; "
          f"{len(hand_overs)} hand-overs", sep="\n", file=sys.stderr)
    return cluster.elections() - before


def slow_links(cluster: Cluster, delay_ms: float) -> float:
    return rate_after(cluster, lambda node: cluster.network.impair(
        Impairment(between([node], NODES), delay=delay_ms / 1000)))


def lossy_links(cluster: Cluster, percent: float) -> float:
    return rate_after(cluster, lambda node: cluster.network.impair(
        Impairment(between([node], NODES), loss=percent / 100)))


def blinking_links(cluster: Cluster, dark_ms: float) -> float:
    def blink(node: int) -> None:
        while True:
            cut = cluster.network.impair(Impairment(between([node], NODES), loss=1))
            time.sleep(dark_ms / 1000)
            cluster.network.lift(cut)
            time.sleep(1 - dark_ms / 1000)
    return rate_after(cluster, lambda node: threading.Thread(target=blink, args=[node], daemon=True).start())


def starved_leader(cluster: Cluster, percent: float) -> float:
    return rate_after(cluster, lambda node: cluster.starve(node, percent / 100))


def far_leader(cluster: Cluster, _: float) -> float:
    far, near, other = cluster.start()
    settled_load(cluster)
    spread_over_regions(cluster, near, other, far)
    began = time.monotonic()
    has_moved = wait_for(lambda: cluster.leader() in (near, other), 2 * PAUSE_MAX)
    return time.monotonic() - began if has_moved else math.inf


def slow_node_of_client(cluster: Cluster, delay_ms: float) -> float:
    follower = cluster.start()[1]
    load = Load([cluster.appender(follower)])
    time.sleep(3)
    cluster.network.impair(Impairment(between([follower], NODES), delay=delay_ms / 1000))
    began = time.monotonic()
    has_left = wait_for(lambda: load.median_ms(0.5) < delay_ms, PAUSE_MAX)
    return time.monotonic() - began if has_left else math.inf


def transfers(cluster: Cluster, _: float) -> float:
    """The lead goes to the far node and back, ten times. Returns how often it arrives."""
    near, other, far = cluster.start()
    spread_over_regions(cluster, near, other, far)
    Load(cluster.appender(node) for node in NODES * 4)
    arrivals = 0
    for _ in range(20):
        time.sleep(1)
        leader = wait_for(cluster.leader, PAUSE_MAX) or near
        successor = near if leader == far else far
        cluster.transfer(leader, successor)
        arrivals += wait_for(cluster.leader, PAUSE_MAX) == successor
    return arrivals


def overlapping_appends(cluster: Cluster, clients: float) -> float:
    """All nodes are 70 ms apart. Returns the median latency at a follower."""
    cluster.network.impair(Impairment(between(NODES, NODES), delay=0.035))
    follower = cluster.start()[1]
    return Load(cluster.appender(follower) for _ in range(int(clients))).median_ms(3)


def distant_client(cluster: Cluster, _: float) -> float:
    """The nodes are close to each other, and 70 ms from the client."""
    assert isinstance(cluster, Synod)
    leader = cluster.start()[0]
    cluster.network.impair(Impairment(between([CLIENTS], NODES), delay=0.035))
    return cluster.pipelined_rate(leader)


def distant_nodes(cluster: Cluster, window: float) -> float:
    """All nodes are 70 ms apart, and the client is at the leader."""
    assert isinstance(cluster, Synod)
    cluster.flags = ("--window", f"{window:.0f}", "--set", f"client_port.requests_max={max(window, 4096):.0f}")
    # Before the nodes connect: TCP would take a later rise of the delay for congestion.
    cluster.network.impair(Impairment(between(NODES, NODES), delay=0.035))
    return cluster.pipelined_rate(cluster.start()[0])


def latency_in_region(place: int, is_read: bool) -> Callable[[Cluster, float], float]:
    """For a client at the leader (0), at the node near it (1), or at the far node (2)."""
    def measure(cluster: Cluster, _: float) -> float:
        nodes = cluster.start()
        spread_over_regions(cluster, *nodes)
        return Load([(cluster.reader if is_read else cluster.appender)(nodes[place])]).median_ms(3)
    return measure


@dataclasses.dataclass(frozen=True)
class Row:
    title: str
    unit: str
    measure: Callable[[Cluster, float], float]
    points: tuple[float, ...] = (0,)
    unit_of_points: str = ""
    is_more_better: bool = False
    systems: tuple[str, ...] = ("Synod", "etcd")
    runs_unasked: bool = True


ROWS = {
    "proxy": Row("pause after a proxy stops forwarding", "s", lost_connections(Treatment.SWALLOWED)),
    "nat": Row("pause after a NAT forgets the connections", "s", lost_connections(Treatment.FORGOTTEN)),
    "outage": Row("pause after the network has returned", "s", outage, (3, 7, 15), "s of outage"),
    "silence": Row("pause after the leader falls silent", "s", silent_leader),
    "calm": Row("elections and hand-overs without a fault", "in all", calm, (65,), "minutes", runs_unasked=False),
    "delay": Row("rate with slow links at the leader", "%", slow_links, (2, 5, 10, 15, 30, 100), "ms", True),
    "loss": Row("rate with lossy links at the leader", "%", lossy_links, (1, 2, 5, 10, 20), "% loss", True),
    "blink": Row("rate with blinking links at the leader", "%", blinking_links, (100, 200, 300, 700), "ms a second",
                 True),
    "starved": Row("rate with a starved leader", "%", starved_leader, (5, 20, 50, 70), "% of a core", True),
    "far-leader": Row("time until the lead leaves the far region", "s", far_leader),
    "client": Row("time until a client leaves a slow node", "s", slow_node_of_client, (50, 200), "ms"),
    "transfers": Row("transfers of the lead between regions that arrive", "of 20", transfers, is_more_better=True),
    "overlap": Row("append at a follower that is 70 ms away", "ms", overlapping_appends, (1, 8), "clients"),
    "pipeline": Row("one client that is 70 ms away", "appends a second", distant_client, systems=("Synod",)),
    **{f"window-{window}": Row(f"one client, nodes 70 ms apart, a window of {window}", "appends a second",
                               distant_nodes, (window,), systems=("Synod",))
       for window in (1024, 8192)},
    **{f"{call}-{name}": Row(f"{call} {where}", "ms", latency_in_region(place, call == "read"))
       for call in ("append", "read")
       for place, (name, where) in enumerate(
           [("leader", "at the leader"), ("near", "in the near region"), ("far", "in the far region")])},
}
