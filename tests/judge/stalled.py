"""For --http stalled: callers that stop reading, stop writing or leave harm nobody else.

They ask one node for far more than its port has room for. Meanwhile honest callers use that node, and never retry.
"""
import concurrent.futures
import contextlib
import http.client
import json
import random
import socket
import time

from client import as_operator
from cluster import Cluster
from jobs_client import HTTP_PORT, NO_EFFECT, connection_to, dated_key, post
from machine import PATIENCE, Machine
from story import Guilty, Verdict

TEXT_BYTES = 900_000  # Ten such answers exceed the default of ClientPortOptions::unsent_bytes_max.
WAVES, CALLERS = 3, 24
FIRST_JOB = {"first_in": "queue"}
QUERY = (b"POST /query?timeout=60s HTTP/1.1\r\nHost: %b\r\nContent-Type: application/json\r\n"
         b'Content-Length: 20\r\n\r\n{"first_in":"queue"}')
SLOW_BYTES, SLOW_SECONDS = 16_384, 0.03  # The slow reader takes so much, and then pauses for so long.


def stall(machine: Machine, sent: bytes) -> socket.socket:
    """A connection that has sent these bytes, and takes next to nothing."""
    plain = socket.socket()
    plain.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
    plain.settimeout(PATIENCE)
    plain.connect((machine.address, HTTP_PORT))
    connection = as_operator(machine.cluster_file).wrap_socket(plain, server_hostname=machine.address)
    connection.sendall(sent)
    return connection


def demand_service(caller: str, status: int, body: bytes, wanted: object) -> None:
    if status != 200:
        raise Guilty(Verdict.HONEST_REFUSED, f"{caller} got {body[:500]!r}")
    with contextlib.suppress(ValueError):
        if json.loads(body) == wanted:
            return
    raise Guilty(Verdict.HONEST_REFUSED, f"{caller} got a wrong or partial answer, of {len(body)} bytes")


def call_honestly(machine: Machine, route: str, sent: object, wanted: object, pause: float = 0) -> None:
    caller, body = f"a {'slow' if pause else 'quick'} caller of {route}", b""
    with contextlib.closing(connection_to(machine)) as connection:
        try:
            post(connection, f"{route}?timeout=30s", sent, dated_key() if route == "/append" else None)
            response = connection.getresponse()
            while part := response.read(SLOW_BYTES):
                body += part
                time.sleep(pause)
        except (OSError, http.client.HTTPException) as error:
            raise Guilty(Verdict.HONEST_REFUSED, f"{caller} has lost its connection: {error!r}") from None
    demand_service(caller, response.status, body, wanted)


def judge(cluster: Cluster, seed: str, _seconds: float) -> None:
    chance, text = random.Random(seed), "x" * TEXT_BYTES
    machine, job = chance.choice(cluster.members), {"id": 1, "attempt": 0, "text": text}
    call_honestly(machine, "/append", {"Submit": {"text": text}}, job)
    query = QUERY % machine.address.encode()
    with contextlib.ExitStack() as stalled, concurrent.futures.ThreadPoolExecutor() as threads:
        for _ in range(WAVES):
            cluster.story.tell(f"at {machine}, {CALLERS} callers each stop reading, stop writing, and leave")
            calls = [threads.submit(call_honestly, machine, "/query", FIRST_JOB, job, SLOW_SECONDS)]
            for _ in range(CALLERS):
                stalled.enter_context(stall(machine, query * 8))
                stalled.enter_context(stall(machine, query[:chance.randrange(1, len(query))]))
                stall(machine, query).close()
            calls += [threads.submit(call_honestly, machine, "/query", FIRST_JOB, job, pause)
                      for pause in (0, SLOW_SECONDS)]
            calls.append(threads.submit(call_honestly, machine, "/append", NO_EFFECT, None))
            for call in calls:
                call.result()
            cluster.check()
            cluster.story.counts.update({"stalled callers": 2 * CALLERS, "honest calls": len(calls)})
