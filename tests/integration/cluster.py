"""A cluster of real calculator processes, and clients that speak lines to it."""
import os
import pathlib
import re
import shlex
import shutil
import socket
import sys
import tempfile
import threading

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from support.processes import PATIENCE, Process, free_ports, wait_until  # noqa: E402

PROGRAM = os.environ["SYNOD_CALCULATOR"]


class Lines:
    """One connection to a clients' port."""

    def __init__(self, port, timeout=PATIENCE):
        self.socket = socket.create_connection(("127.0.0.1", port), timeout)
        self.received = b""

    def send(self, line):
        self.socket.sendall(line.encode() + b"\n")

    def receive(self):
        """The next line without its end; None where the connection ended."""
        while b"\n" not in self.received:
            try:
                more = self.socket.recv(65536)
            except ConnectionResetError:  # It ended with something unread.
                return None
            if not more:
                return None
            self.received += more
        line, self.received = self.received.split(b"\n", 1)
        return line.decode()

    def ask(self, line):
        self.send(line)
        return self.receive()

    def close(self):
        self.socket.close()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()


class Node:
    def __init__(self, cluster, number, peer_port, client_port):
        self.cluster, self.number = cluster, number
        self.peer_port, self.port = peer_port, client_port
        self.directory = cluster.folder / f"node {number}"
        self.log = cluster.folder / f"node-{number}.log"
        self.process = self.admin = None
        self.members = None  # Unless its list differs from the cluster's.

    def start(self, *options, descriptors=None, **environment):
        limit = ["prlimit", f"--nofile={descriptors}"] if descriptors else []
        if "--found" not in options and self.cluster.founds_automatically:
            options = ("--found", "automatically", *options)
        self.admin = options[options.index("--admin") + 1] if "--admin" in options else self.directory / "admin.sock"
        self.process = Process(
            *limit, self.cluster.program, "node", "--id", self.number, "--cluster", self.members or self.cluster.members,
            "--data", self.directory, "--clients", f"127.0.0.1:{self.port}", *options, log=self.log, environment=environment)

    def says(self):
        return self.log.read_text(errors="replace") if self.log.exists() else ""

    def wait_to_say(self, pattern):
        """A thread of its own writes the log, so a line may come after the answer that it explains."""
        wait_until(lambda: re.search(pattern, self.says()), f"node {self.number} says {pattern}")

    def kill(self):
        self.process.close()

    def stop(self):
        """The exit status after a SIGTERM."""
        return self.process.stop()

    def forget(self):
        shutil.rmtree(self.directory)

    def is_running(self):
        return self.process is not None and self.process.is_running()

    def ask(self, line):
        """One question on a connection of its own; None where the node does not answer."""
        try:
            with Lines(self.port) as lines:
                return lines.ask(line)
        except OSError:
            return None

    def tell(self, line):
        """The same at the admin port."""
        try:
            with socket.socket(socket.AF_UNIX) as port:
                port.settimeout(PATIENCE)
                port.connect(str(self.admin))
                port.sendall(f"{line}\n".encode())
                with port.makefile() as answers:
                    return answers.readline().removesuffix("\n") or None
        except OSError:
            return None

    def status(self):
        """The answer to `status` as a dictionary; empty where there is none."""
        words = shlex.split(self.ask("status") or "")
        return dict(word.split("=", 1) for word in words if "=" in word)


class Cluster:
    """Nodes 1..count, started and taking part; a context manager that leaves nothing behind."""
    program = PROGRAM  # For the next start of a node.
    founds_automatically = True

    def __init__(self, count=3, options=()):
        self.count, self.options = count, options
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="synod calculator "))
        self.nodes, self.members = [], ""

    def __enter__(self):
        self.make_nodes()
        for node in self.nodes:
            node.start(*self.options_of(node))
        wait_until(lambda: self.all_active() or not all(map(Node.is_running, self.nodes)), "the cluster takes part")
        for node in self.nodes:
            assert node.is_running(), node.says()
        return self

    def __exit__(self, kind, *_):
        if kind is not None:
            for node in self.nodes:
                print(f"--- node {node.number}\n{node.says()}")
        self.end()
        shutil.rmtree(self.folder, ignore_errors=True)

    def __getitem__(self, number):
        return self.nodes[number - 1]

    def options_of(self, _node):
        return self.options

    def make_nodes(self):
        ports = free_ports(2 * self.count)
        self.members = ",".join(f"{i + 1}=127.0.0.1:{ports[i]}" for i in range(self.count))
        self.nodes = [Node(self, i + 1, ports[i], ports[self.count + i]) for i in range(self.count)]

    def one_more(self):
        """A node that is not started. The others keep their list of the founders."""
        node = Node(self, len(self.nodes) + 1, *free_ports(2))
        node.members = f"{self.members},{node.number}=127.0.0.1:{node.peer_port}"
        self.nodes.append(node)
        return node

    def all_active(self):
        return all(node.status().get("participation") == "active" for node in self.nodes)

    def end(self):
        for node in self.nodes:
            if node.process is not None:
                node.kill()
            shutil.rmtree(node.directory, ignore_errors=True)
            node.log.unlink(missing_ok=True)

    def addresses(self):
        return ",".join(f"127.0.0.1:{node.port}" for node in self.nodes)

    def leader(self):
        """The node that leads, as it says itself and the others agree; None where there is none."""
        statuses = [node.status() for node in self.nodes if node.is_running()]
        named = {status.get("leader") for status in statuses}
        if len(named) != 1 or named & {"none", None}:
            return None
        leader = self[int(named.pop())]
        return leader if leader.is_running() else None

    def operation(self):
        """The first operation of a new session."""
        return Session(self).next()

    def settle(self, line, patience=PATIENCE, how=Node.ask):
        """The answer to an operation with an id of its own, repeated until it is certain."""
        nodes = list(self.nodes)

        def ask():
            nodes.append(nodes.pop(0))
            answer = how(nodes[0], line)
            certain = answer is not None and answer.startswith(("ok ", "refused ", "error "))
            return answer if certain else None

        return wait_until(ask, line, patience)


class Session:
    """Numbers the operations of one client, so that each may be repeated."""

    def __init__(self, cluster):
        self.name = cluster.settle("session").removeprefix("ok session=")
        self.number = 0

    def next(self):
        self.number += 1
        return f"{self.name}.{self.number}"


class Load:
    """Clients that add 1 again and again, each to a node of its own where that answers. Every operation
    is repeated under its number until its fate is certain."""

    def __init__(self, cluster, clients):
        self.cluster = cluster
        self.stopping = threading.Event()
        self.lock = threading.Lock()
        self.acknowledged = {}  # id -> answer
        self.under_way = {}     # client -> id
        self.threads = [threading.Thread(target=self.run, args=(i,)) for i in range(clients)]

    def __enter__(self):
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, *_):
        self.stop()

    def stop(self):
        self.stopping.set()
        for thread in self.threads:
            thread.join()

    def count(self):
        with self.lock:
            return len(self.acknowledged)

    def wait_for(self, more):
        goal = self.count() + more
        wait_until(lambda: self.count() >= goal, f"{more} more operations are acknowledged")

    def run(self, client):
        session = Session(self.cluster)
        at, lines, operation = client, None, session.next()
        while not self.stopping.is_set():
            with self.lock:
                self.under_way[client] = operation
            try:
                lines = lines or Lines(self.cluster.nodes[at % self.cluster.count].port, 2)
                answer = lines.ask(f"add 1 as={operation} within=2s")
            except OSError:
                answer = None
            if answer is not None and answer.startswith("ok "):
                with self.lock:
                    self.acknowledged[operation] = answer
                    del self.under_way[client]
                operation = session.next()
                continue
            if lines is not None:
                lines.close()
            at, lines = at + 1, None
            self.stopping.wait(0.01)  # A node that is down refuses at once.
        if lines is not None:
            lines.close()

    def settle_the_rest(self):
        """Repeats operations of unknown fate; afterwards every operation is acknowledged."""
        for operation in list(self.under_way.values()):
            self.acknowledged[operation] = self.cluster.settle(f"add 1 as={operation}")
        self.under_way.clear()


def add(cluster, amount):
    return cluster.settle(f"add {amount} as={cluster.operation()}").split()[1]
