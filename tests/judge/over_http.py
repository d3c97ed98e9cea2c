"""For --http: clients retry their appends to examples/jobs over HTTP, under kills and partitions.

Each Idempotency-Key must take effect once, each repeat must get the first outcome, and of two entries that race with
one key, one must be refused. main.py starts this program in a network namespace of its own, also for the other trials
of that example: over_http.py SEED SECONDS PREFIX FOLDER TRIAL
"""
import concurrent.futures
import contextlib
import functools
import itertools
import os
import pathlib
import random
import re
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator

import deadlines
import keys
import late_keys
import report
import stalled
from cluster import Cluster
from jobs_client import RECEIVER, Client, Scheduler
from keys import Call
from network import CLIENTS, Impairment, between
from package import JOBS, Package
from setups import OVER_HTTP
from story import Guilty, Verdict

CLIENT_COUNT = 6


@contextlib.contextmanager
def fault(cluster: Cluster, chance: random.Random) -> Iterator[None]:
    """It lasts as long as the block. Most faults hit the leader."""
    leaders = [each for each in cluster.members if each.status().get("status") == "leading"]
    victim = chance.choice(leaders if leaders and chance.random() < 0.6 else cluster.members)
    others = [each.host for each in cluster.members if each is not victim]
    cuts = {"is cut off from the other nodes": between([victim.host], others),
            "does not hear the other nodes": frozenset((host, victim.host) for host in others),
            "cannot answer the clients": frozenset({(victim.host, CLIENTS)})}
    what = chance.choice(["is killed", "is killed", "is killed, with all others", "hangs", *cuts])
    cluster.story.tell(f"{victim} {what}")
    cluster.story.counts["faults"] += 1
    cut = cluster.network.impair(Impairment(cuts.get(what, frozenset()), loss=1))
    if what == "hangs":
        victim.freeze()
    for machine in {"is killed": [victim], "is killed, with all others": cluster.members}.get(what, []):
        machine.kill()
    yield
    cluster.network.lift(cut)
    victim.thaw()
    cluster.start(*cluster.members)


def strike_clients(cluster: Cluster, clients: list[Client], chance: random.Random, seconds: float) -> None:
    """Returns when each call has its answer."""
    end, is_over = time.monotonic() + seconds, threading.Event()
    threads = concurrent.futures.ThreadPoolExecutor(len(clients))
    runs = [threads.submit(client.work, is_over) for client in clients]

    def has_failed() -> bool:
        return any(run.done() for run in runs)
    try:
        while time.monotonic() < end and not cluster.within(chance.uniform(1, 4), has_failed):
            with cluster.time.on_faults(), fault(cluster, chance):
                cluster.within(chance.uniform(0.2, 4), has_failed)
    finally:
        is_over.set()
    for run in runs:
        run.result()


def check_deliveries(cluster: Cluster, calls: list[Call], results: pathlib.Path) -> None:
    finished = {(call.fields["id"], call.fields["text"]) for call in calls if call.kind == "Finish"}

    def delivered() -> set[tuple[int, str]]:
        return {(int(id), text) for id, text in re.findall(r"(?m)^job (\d+), .*: '(.*)'$", results.read_text())}
    cluster.until(lambda: delivered() >= finished, "the leader delivers each result")
    if unwanted := delivered() - finished:
        raise Guilty(Verdict.UNWANTED, f"nobody has finished the delivered jobs {unwanted}")


def judge(cluster: Cluster, seed: str, seconds: float, sends_keys: bool, folder: pathlib.Path) -> None:
    clients = [Client(cluster, f"client{number}", random.Random(f"{seed}/{number}"), sends_keys)
               for number in range(CLIENT_COUNT)]
    try:
        strike_clients(cluster, clients, random.Random(f"{seed}/faults"), seconds)
        while clients[0].do_job():
            cluster.check()
    finally:
        calls = list(itertools.chain.from_iterable(client.calls for client in clients))
        (folder / "calls.txt").write_text("".join(f"{call}\n" for call in calls))
    keys.check_races(calls)
    keys.check_effects(calls)
    keys.check_repeats(calls)
    check_deliveries(cluster, calls, folder / "results.txt")
    counts = {"keys": len(calls), "retries with an unknown fate": sum(client.retries for client in clients),
              "repeats after an answer": sum(len(call.outcomes[1:]) for call in calls),
              "lost races": sum(not call.outcomes for call in calls)}
    if not all(counts.values()):
        raise AssertionError(f"the run has shown nothing: {counts}")
    cluster.story.counts.update(counts)


def found_and_play(cluster: Cluster, play: Callable[[], None]) -> str:
    cluster.start(*cluster.members)
    cluster.insist(cluster.members[0], "found")
    for machine in cluster.members:
        cluster.insist(machine, "wait")
    play()
    return cluster.story.summary()


def main(seed: str, seconds: str, prefix: str, folder: str, trial: str) -> int:
    place = pathlib.Path(folder)
    cluster = Scheduler(OVER_HTTP[trial], Package(pathlib.Path(prefix)), place, random.Random(seed))
    others: dict[str, Callable[[Cluster, str, float], None]] = {
        "deadlines": deadlines.judge, "late-keys": late_keys.judge, "stalled": stalled.judge}
    play = others.get(trial) or functools.partial(judge, sends_keys=trial == "with-keys", folder=place)
    with open(place / "results.txt", "wb") as results, open(place / "receiver.log", "wb") as log:
        command = ["setpriv", "--pdeathsig", "KILL", sys.executable, "-B", str(JOBS / "receiver.py"), RECEIVER]
        receiver = subprocess.Popen(command, stdout=results, stderr=log)
    cluster.story.tell(f"{cluster.size} machines found a cluster")
    status = report.conclude(cluster, lambda: found_and_play(cluster, lambda: play(cluster, seed, float(seconds))))
    receiver.kill()
    return status


if __name__ == "__main__":
    status = main(*sys.argv[1:])
    sys.stdout.flush()
    os._exit(status)  # After a failure, clients may still be trying.
