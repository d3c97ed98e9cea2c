"""For --http: clients retry their appends to examples/jobs over HTTP, under kills and partitions.

Each Idempotency-Key must take effect once, and each repeat must get the first outcome.
main.py starts this program in a network namespace of its own:
over_http.py SEED SECONDS PREFIX FOLDER with-keys|without-keys
"""
import concurrent.futures
import contextlib
import http.client
import itertools
import json
import os
import pathlib
import random
import re
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from typing import Any

import keys
import report
from client import as_operator
from cluster import NAME, Cluster
from keys import Call, Job
from machine import PATIENCE, PEER_PORT, Machine
from network import CLIENTS, Impairment, address_of, between
from package import JOBS, Package
from setups import OVER_HTTP
from story import Guilty, Verdict

HTTP_PORT = 8201
RECEIVER = f"{address_of(CLIENTS)}:8300"
TRY_AGAIN = (429, 503, 504, 507)  # By synod/http.hpp.
CLIENT_COUNT = 6
CLAIM_SECONDS = 10 ** 8
KEY_SECONDS = 300  # The clients repeat no older call. The manual promises twice as much.


class Scheduler(Cluster):
    def start(self, *machines: Machine, cluster_id: str | None = None) -> None:
        listed = ",".join(f"{each.id}={each.address}:{PEER_PORT}" for each in self.members)
        for machine in machines:
            machine.program = self._package.jobs
            machine.start(["--name", NAME, "--cluster", listed, "--http", f"{machine.address}:{HTTP_PORT}",
                           "--receiver", RECEIVER])


class Client:
    """It belongs to one thread."""

    def __init__(self, cluster: Cluster, name: str, chance: random.Random, sends_keys: bool) -> None:
        self._cluster, self._name, self._chance, self._sends_keys = cluster, name, chance, sends_keys
        self.calls: list[Call] = []
        self.retries = 0  # After an answer that was lost, or that left the fate unknown.
        self._recent: list[tuple[float, Call]] = []

    def work(self, is_over: threading.Event) -> None:
        while not is_over.wait(self._chance.uniform(0, 0.2)):
            self._call("Submit", {"text": f"{self._name}/{len(self.calls)}"})
            self.do_job()
            self._recent = [each for each in self._recent if each[0] > time.monotonic() - KEY_SECONDS]
            self._send(self._chance.choice(self._recent[-self._chance.choice((3, 10 ** 6)):])[1])

    def do_job(self) -> bool:
        """Whether the queue had one."""
        if job := self._call("Claim", {"seconds": CLAIM_SECONDS}):
            self._call("Finish", job)
        return job is not None

    def _call(self, kind: str, fields: dict[str, Any]) -> Job | None:
        call = Call(f"{self._name}/{len(self.calls)}", kind, fields)
        self.calls.append(call)
        self._recent.append((time.monotonic(), call))
        self._send(call)
        return call.outcomes[0]

    def _send(self, call: Call) -> None:
        """Tries random nodes until one answers. Some tries hang up at once, so that the next one races with them."""
        end = time.monotonic() + PATIENCE
        while time.monotonic() < end:
            machine = self._chance.choice(self._cluster.members)
            if self._try(call, machine, patience=self._chance.choice((0.002, 0.3, 1.5, 1.5, 1.5))):
                return
        raise Guilty(Verdict.NO_SERVICE, f"not in {PATIENCE} s: an answer to {call}")

    def _try(self, call: Call, machine: Machine, patience: float) -> bool:
        headers = {"Content-Type": "application/json", **({"Idempotency-Key": call.key} if self._sends_keys else {})}
        tls = as_operator(machine.cluster_file)
        connection = http.client.HTTPSConnection(machine.address, HTTP_PORT, timeout=0.3, context=tls)
        with contextlib.closing(connection):
            try:
                connection.request("POST", "/append?timeout=1s", json.dumps({call.kind: call.fields}), headers)
            except OSError:
                time.sleep(0.05)
                return False
            try:
                connection.sock.settimeout(patience)
                response = connection.getresponse()
                status, body = response.status, json.load(response)
            except (OSError, http.client.HTTPException):
                self.retries += 1
                return False
        if status == 200:
            call.outcomes.append(body)
        elif status in TRY_AGAIN:
            self.retries += body["fate"] == "unknown"
            time.sleep(0.05)
        else:
            raise Guilty(Verdict.OTHER_OUTCOME, f"{machine} answers {call} with {body}")
        return status == 200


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


def judge(cluster: Cluster, seed: str, seconds: float, sends_keys: bool, folder: pathlib.Path) -> str:
    cluster.start(*cluster.members)
    cluster.insist(cluster.members[0], "found")
    for machine in cluster.members:
        cluster.insist(machine, "wait")
    clients = [Client(cluster, f"client{number}", random.Random(f"{seed}/{number}"), sends_keys)
               for number in range(CLIENT_COUNT)]
    try:
        strike_clients(cluster, clients, random.Random(f"{seed}/faults"), seconds)
        while clients[0].do_job():
            cluster.check()
    finally:
        calls = list(itertools.chain.from_iterable(client.calls for client in clients))
        (folder / "calls.txt").write_text("".join(f"{call}\n" for call in calls))
    keys.check_effects(calls)
    keys.check_repeats(calls)
    check_deliveries(cluster, calls, folder / "results.txt")
    counts = {"keys": len(calls), "retries with an unknown fate": sum(client.retries for client in clients),
              "repeats after an answer": sum(len(call.outcomes) - 1 for call in calls)}
    if not all(counts.values()):
        raise AssertionError(f"the run has shown nothing: {counts}")
    cluster.story.counts.update(counts)
    return cluster.story.summary()


def main(seed: str, seconds: str, prefix: str, folder: str, way: str) -> int:
    place = pathlib.Path(folder)
    cluster = Scheduler(OVER_HTTP, Package(pathlib.Path(prefix)), place, random.Random(seed))
    with open(place / "results.txt", "wb") as results, open(place / "receiver.log", "wb") as log:
        command = ["setpriv", "--pdeathsig", "KILL", sys.executable, "-B", str(JOBS / "receiver.py"), RECEIVER]
        receiver = subprocess.Popen(command, stdout=results, stderr=log)
    cluster.story.tell(f"{cluster.size} machines found a cluster")
    status = report.conclude(cluster, lambda: judge(cluster, seed, float(seconds), way == "with-keys", place))
    receiver.kill()
    return status


if __name__ == "__main__":
    status = main(*sys.argv[1:])
    sys.stdout.flush()
    os._exit(status)  # After a failure, clients may still be trying.
