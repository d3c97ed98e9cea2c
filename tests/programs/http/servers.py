"""Clusters of the programs that answer HTTP, and a client from Python's standard library."""
import collections
import http.client
import json
import os
import pathlib
import socket
import subprocess
import sys
import time
import uuid

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2]))
from support.processes import PATIENCE, ProcessCase, free_ports, wait_until  # noqa: E402

QUICK = ["found=automatically", "founding_delay=0s", "tuning.quorum_timeout=400ms", "tuning.idle_interval=100ms",
         "tuning.retransmit_after=30ms", "tuning.campaign_timeout=200ms"]
BYTES = "application/octet-stream"

Reply = collections.namedtuple("Reply", "status value headers")


def command_of(name):
    return [os.environ[f"SYNOD_{name.upper()}"], *(["node"] if name in ("calculator", "ledger", "sql") else [])]


def synod(*words):
    return subprocess.run([*command_of("command"), *map(str, words)], check=True, capture_output=True, text=True).stdout


def dated_key(seconds_ahead=0):
    """A UUID of version 7."""
    milliseconds = int((time.time() + seconds_ahead) * 1000)
    return str(uuid.UUID(f"{milliseconds:012x}7{uuid.uuid4().hex[13:]}"))


def reply_of(response):
    body = response.read()
    is_json = response.headers.get("Content-Type", "").endswith("json")
    return Reply(response.status, json.loads(body) if is_json else body, response.headers)


def call(connection, method, path, body=None, **headers):
    """A body of bytes goes as it is, and any other as JSON. In the name of a header, _ stands for -."""
    headers = {name.replace("_", "-"): value for name, value in headers.items()}
    if body is not None:
        headers.setdefault("Content-Type", BYTES if isinstance(body, bytes) else "application/json")
    connection.request(method, path, body if body is None or isinstance(body, bytes) else json.dumps(body), headers)
    return reply_of(connection.getresponse())


def reply_on(connection):
    """Reads one response from a socket."""
    response = http.client.HTTPResponse(connection)
    response.begin()
    return reply_of(response)


def events_of(response):
    """The fields of each server-sent event that has data."""
    fields = {}
    for line in response:
        if line.strip():
            name, value = line.decode().strip().split(": ", 1)
            fields[name] = value
        elif "data" in fields:
            yield fields | {"data": json.loads(fields["data"])}
            fields = {}


class Node:
    def __init__(self, test, number):
        self.test, self.number = test, number
        self.peers_port, self.clients_port, self.port = free_ports(3)
        self.admin = test.folder / f"{self.port}.sock"
        self.command, self.process = [], None

    def start(self):
        self.process = self.test.spawn(*self.command, log=self.test.folder / f"{self.port}.log")

    def wait(self):
        self.process.wait_for(f"HTTP at 127.0.0.1:{self.port}")
        wait_until(lambda: "participation=active" in (status := self.tell("status")) and "leader=none" not in status
                   and "no-state" not in status, "the node has a leader")

    def tell(self, line):
        with socket.socket(socket.AF_UNIX) as port:
            port.settimeout(PATIENCE)
            port.connect(str(self.admin))
            port.sendall(f"{line}\n".encode())
            with port.makefile() as answers:
                return answers.readline()

    def connect(self, tls=None):
        kind, more = (http.client.HTTPSConnection, {"context": tls}) if tls else (http.client.HTTPConnection, {})
        connection = kind("127.0.0.1", self.port, timeout=2 * PATIENCE, **more)
        self.test.addCleanup(connection.close)
        return connection

    def send(self, text):
        """A socket that has sent these bytes."""
        connection = socket.create_connection(("127.0.0.1", self.port), PATIENCE)
        self.test.addCleanup(connection.close)
        connection.sendall(text)
        return connection

    def call(self, method, path, body=None, tls=None, **headers):
        connection = self.connect(tls)
        try:
            return call(connection, method, path, body, **headers)
        finally:
            connection.close()

    def append(self, entry, key=None, **options):
        return self.call("POST", "/append?timeout=60s", entry, **({"Idempotency_Key": key} if key else {}), **options)

    def ask(self, query=None, **options):
        return self.call("POST", "/query?timeout=60s", query, **options)

    def follow(self, path="/feed", **headers):
        connection = self.connect()
        connection.request("GET", path, headers={name.replace("_", "-"): value for name, value in headers.items()})
        response = connection.getresponse()
        self.test.addCleanup(response.close)
        self.test.assertEqual((response.status, response.headers["Content-Type"]), (200, "text/event-stream"))
        return events_of(response)


class HttpCase(ProcessCase):
    def start(self, name, count=1, settings=(), flags=()):
        """Returns the nodes of a new cluster. In `flags`, {id} stands for each node's id."""
        nodes = [Node(self, number) for number in range(1, count + 1)]
        members = ",".join(f"{node.number}=127.0.0.1:{node.peers_port}" for node in nodes)
        for node in nodes:
            node.command = [*command_of(name), "--id", node.number, "--cluster", members, "--data", f"data-{node.port}",
                            "--clients", f"127.0.0.1:{node.clients_port}", "--http", f"127.0.0.1:{node.port}",
                            "--admin", node.admin, *(["--found-alone"] if count == 1 else []),
                            *(word for each in (*QUICK, *settings) for word in ("--set", each)),
                            *(flag.format(id=node.number) for flag in flags)]
            node.start()
        for node in nodes:
            node.wait()
        return nodes

    def expect_problem(self, reply, status, **fields):
        self.assertEqual((reply.status, reply.headers["Content-Type"]), (status, "application/problem+json"),
                         reply.value)
        self.assertEqual(reply.value, reply.value | {"status": status} | fields)
