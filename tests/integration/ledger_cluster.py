"""Three processes of examples/ledger, or of examples/sql, and their client."""
import contextlib
import os
import pathlib
import socket
import sqlite3
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support.processes import PATIENCE, Process, free_ports, wait_until  # noqa: E402

PROGRAM = os.path.abspath(os.environ.get("SYNOD_LEDGER", "synod-ledger"))
QUICK = {"found": "automatically", "founding_delay": "0s",
         "tuning.quorum_timeout": "400ms", "tuning.idle_interval": "100ms",
         "tuning.retransmit_after": "30ms", "tuning.campaign_timeout": "200ms"}


class Node:
    def __init__(self, cluster, number):
        self.cluster, self.number = cluster, number
        self.for_nodes, self.for_clients = (f"127.0.0.1:{port}" for port in free_ports(2))
        self.directory = cluster.folder / f"node-{number}"
        self.admin, self.log = (cluster.folder / f"node-{number}.{ending}" for ending in ("sock", "log"))
        self.environment, self.process = {}, None

    def start(self):
        members = ",".join(f"{node.number}={node.for_nodes}" for node in self.cluster.nodes)
        settings = [word for key, value in self.cluster.settings.items() for word in ("--set", f"{key}={value}")]
        self.process = Process(self.cluster.program, "node", "--id", self.number, "--cluster", members,
                               "--data", self.directory, "--clients", self.for_clients, "--admin", self.admin,
                               *settings, log=self.log, environment=self.environment)

    def kill(self):
        if self.process is not None:
            self.process.close()

    def tell(self, command):
        """The answer of the admin port; empty if it is closed."""
        with socket.socket(socket.AF_UNIX) as port, contextlib.suppress(FileNotFoundError, ConnectionError):
            port.settimeout(PATIENCE)
            port.connect(str(self.admin))
            port.sendall(f"{command}\n".encode())
            with port.makefile() as answers:
                return answers.readline()
        return ""

    def check_running(self):
        assert self.process.is_running(), (f"node {self.number} ended with status {self.process.returncode}:\n"
                                           f"{self.process.output()[-4000:]}")

    def status(self):
        self.check_running()
        return dict(word.split("=", 1) for word in self.tell("status").split() if "=" in word)

    def is_well(self):
        status = self.status()
        return (status.get("participation") == "active" and status["status"] != "no-state"
                and status["leader"] != "none" and "votes" not in status)

    def rows(self, sql):
        """From the node's file."""
        with contextlib.closing(sqlite3.connect(f"file:{self.directory}/ledger.db?mode=ro", uri=True)) as database:
            return database.execute(sql).fetchall()

    def delete_database(self):
        for path in self.directory.glob("ledger.db*"):
            path.unlink()


class Cluster:
    """Its nodes end with the test."""

    def __init__(self, test, settings=None, program=PROGRAM):
        self.folder, self.settings, self.program = test.folder, QUICK | (settings or {}), program
        self.nodes = [Node(self, number) for number in (1, 2, 3)]
        for node in self.nodes:
            test.addCleanup(node.kill)

    def start(self):
        for node in self.nodes:
            node.start()
        self.wait_until_well()
        return self

    def wait_until_well(self):
        wait_until(lambda: all(node.is_well() for node in self.nodes), "all nodes have a state, and vote")

    def client(self, nodes=None, timeout=f"{PATIENCE}s"):
        """The command that runs a client of these nodes, or of all."""
        addresses = ",".join(node.for_clients for node in nodes or self.nodes)
        return [self.program, "--connect", addresses, "--timeout", timeout]

    def run(self, *words, lines=None, **options):
        """The client's exit status, output and complaints."""
        done = subprocess.run([*self.client(**options), *map(str, words)], input=lines or "", capture_output=True,
                              encoding="utf-8", timeout=2 * PATIENCE)
        return done.returncode, done.stdout, done.stderr
