"""A cluster of examples/jobs, and a client that knows only docs/reference/http.md and docs/how-to/client.md."""
import concurrent.futures
import contextlib
import http.client
import json
import random
import threading
import time
import uuid
from typing import Any

from client import as_operator
from cluster import NAME, Cluster
from keys import Call, Job
from machine import PATIENCE, PEER_PORT, Machine
from network import CLIENTS, address_of
from story import Guilty, Verdict

HTTP_PORT = 8201
RECEIVER = f"{address_of(CLIENTS)}:8300"
CLAIM_SECONDS = 10 ** 8
UNDATED_SECONDS = 300  # The clients repeat no older call with an undated key. The manual promises twice as much.
DAY_SECONDS = 86_400
NO_EFFECT = {"Finish": {"id": 0, "attempt": 0, "text": ""}}


class Scheduler(Cluster):
    def start(self, *machines: Machine, cluster_id: str | None = None) -> None:
        listed = ",".join(f"{each.id}={each.address}:{PEER_PORT}" for each in self.members)
        for machine in machines:
            machine.program = self._package.jobs
            machine.start(["--name", NAME, "--cluster", listed, "--http", f"{machine.address}:{HTTP_PORT}",
                           "--receiver", RECEIVER, *self.setup.own_flags])


def dated_key(age_seconds: float = 0) -> str:
    """A UUID of version 7 (RFC 9562)."""
    milliseconds = int((time.time() - age_seconds) * 1000)
    return str(uuid.UUID(f"{milliseconds:012x}7{uuid.uuid4().hex[13:]}"))


def connection_to(machine: Machine, patience: float = PATIENCE) -> http.client.HTTPSConnection:
    tls = as_operator(machine.cluster_file)
    return http.client.HTTPSConnection(machine.address, HTTP_PORT, timeout=patience, context=tls)


def post(connection: http.client.HTTPConnection, route: str, body: object, key: str | None = None) -> None:
    headers = {"Content-Type": "application/json", **({"Idempotency-Key": key} if key else {})}
    connection.request("POST", route, json.dumps(body), headers)


class Client:
    """It belongs to one thread."""

    def __init__(self, cluster: Cluster, name: str, chance: random.Random, sends_keys: bool = True) -> None:
        self._cluster, self._name, self._chance, self._sends_keys = cluster, name, chance, sends_keys
        self.calls: list[Call] = []
        self.retries = 0  # After an answer that was lost, or that left the fate unknown.
        self._repeatable: list[tuple[float, Call]] = []  # Until when.

    def work(self, is_over: threading.Event) -> None:
        while not is_over.wait(self._chance.uniform(0, 0.2)):
            if self._sends_keys and self._chance.random() < 0.3:
                self._race()
            else:
                self.call("Submit", {"text": f"{self._name}/{len(self.calls)}"})
            self.do_job()
            self._repeatable = [each for each in self._repeatable if each[0] > time.monotonic()]
            self.send(self._chance.choice(self._repeatable[-self._chance.choice((3, 10 ** 6)):])[1])

    def do_job(self) -> bool:
        """Whether the queue had one."""
        if job := self.call("Claim", {"seconds": CLAIM_SECONDS}):
            self.call("Finish", job)
        return job is not None

    def call(self, kind: str, fields: dict[str, Any]) -> Job | None:
        key, until = self._new_key()
        call = Call(key, kind, fields)
        self.calls.append(call)
        self._repeatable.append((until, call))
        self.send(call)
        return call.outcomes[0]

    def send(self, call: Call) -> None:
        """Tries random nodes until one answers. Some tries hang up at once, so that the next one races with them."""
        end = time.monotonic() + PATIENCE
        while time.monotonic() < end:
            machine = self._chance.choice(self._cluster.members)
            if self._try(call, machine, patience=self._chance.choice((0.002, 0.3, 1.5, 1.5, 1.5))):
                return
        raise Guilty(Verdict.NO_SERVICE, f"not in {PATIENCE} s: an answer to {call}")

    def _new_key(self) -> tuple[str, float]:
        """Also returns until when it must hold. No run fills the default room, so a dated key holds at any age."""
        if self._chance.random() < 0.5:
            return f"{self._name}/{len(self.calls)}", time.monotonic() + UNDATED_SECONDS
        return dated_key(self._chance.choice((0, 0, DAY_SECONDS))), float("inf")

    def _race(self) -> None:
        """Two different jobs are submitted at once, with one key."""
        key, until = self._new_key()
        rivals = [Call(key, "Submit", {"text": f"{self._name}/{len(self.calls)}{side}"}, has_rival=True)
                  for side in "ab"]
        self.calls += rivals
        self._repeatable += [(until, each) for each in rivals]
        with concurrent.futures.ThreadPoolExecutor(len(rivals)) as threads:
            list(threads.map(self.send, rivals))

    def _try(self, call: Call, machine: Machine, patience: float) -> bool:
        with contextlib.closing(connection_to(machine, patience=1)) as connection:
            try:
                post(connection, "/append?timeout=1s", {call.kind: call.fields}, call.key if self._sends_keys else None)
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
        if call.hear(status, body, has_key=self._sends_keys):
            return True
        self.retries += body["fate"] == "unknown"
        time.sleep(0.05)
        return False
