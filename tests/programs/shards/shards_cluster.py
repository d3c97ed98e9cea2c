"""Processes of examples/shards, and their clients."""
import contextlib
import os
import pathlib
import socket
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2]))
from support.processes import PATIENCE, free_ports, wait_until  # noqa: E402

PROGRAMS = pathlib.Path(os.environ["SYNOD_SHARDS"]).resolve()
COMMAND = os.path.abspath(os.environ["SYNOD_COMMAND"])
SERVER, CLIENT = PROGRAMS / "synod-shards-server", PROGRAMS / "synod-shards-client"
SETTINGS = ("found=automatically", "founding_delay=0s", "groups.threads=2", f"shutdown_max={PATIENCE}s")


def pairs_in(answer):
    return dict(word.split("=", 1) for word in answer.split() if "=" in word)


class Question:
    """A command on its way to an admin port."""

    def __init__(self, path, command):
        self.port = socket.socket(socket.AF_UNIX)
        self.port.settimeout(PATIENCE)
        with contextlib.suppress(FileNotFoundError, ConnectionError):
            self.port.connect(str(path))
            self.port.sendall(command.encode() + b"\n")

    def answer(self):
        """Empty if the port is closed."""
        with self.port, self.port.makefile() as lines, contextlib.suppress(OSError):
            return lines.readline()
        return ""


class Machine:
    def __init__(self, cluster, number):
        self.cluster, self.number, self.ports = cluster, number, free_ports(2)
        self.directory = cluster.test.folder / f"machine-{number}"
        self.admin, self.log = self.directory.with_suffix(".sock"), self.directory.with_suffix(".log")
        self.flags, self.environment, self.process = [], {}, None

    def start(self):
        members = ",".join(f"{each.number}=127.0.0.1:{each.ports[0]}" for each in self.cluster.machines)
        self.process = self.cluster.test.spawn(
            SERVER, "--id", self.number, "--cluster", members, "--clients", f"127.0.0.1:{self.ports[1]}",
            "--data", self.directory, "--admin", self.admin, *(f"--set={each}" for each in self.cluster.settings),
            *self.flags, log=self.log, environment=self.environment)
        return self.process

    def ask(self, command):
        return Question(self.admin, command)

    def insist(self, command):
        """The pairs of the first answer that is a success."""
        last = [""]

        def succeeds():
            self.cluster.check_running([self])
            last[0] = self.ask(command).answer()
            return last[0].startswith("ok")
        try:
            wait_until(succeeds, f"machine {self.number} obeys `{command}`")
        except AssertionError as late:
            raise AssertionError(f"{late}\n{last[0]}") from None
        return pairs_in(last[0])

    def groups(self, which=""):
        """The fields of each group that `groups list` names."""
        return {int(key[5:]): dict(part.split(":", 1) for part in row.split(",")[1:])
                for key, row in self.insist(f"groups list {which}").items() if key.startswith("group")}


class Cluster:
    """Its processes end with the test."""

    def __init__(self, test, count, settings=()):
        self.test, self.settings, self.client_flags = test, (*SETTINGS, *settings), []
        self.machines = [Machine(self, number + 1) for number in range(count)]

    def start(self):
        for machine in self.machines:
            machine.start()
        for machine in self.machines:
            machine.groups()

    def check_running(self, machines=None):
        for machine in machines or self.machines:
            assert machine.process.is_running(), (f"machine {machine.number} has ended with status "
                                                  f"{machine.process.returncode}:\n{machine.process.output()[-4000:]}")

    def client(self, *words):
        addresses = ",".join(f"127.0.0.1:{machine.ports[1]}" for machine in self.machines)
        return [CLIENT, "--connect", addresses, "--timeout", f"{PATIENCE}s", *self.client_flags, *map(str, words)]

    def run(self, *words):
        """The client's exit status, and its output or its complaint."""
        done = subprocess.run(self.client(*words), capture_output=True, text=True, timeout=2 * PATIENCE, check=False)
        return done.returncode, done.stdout + done.stderr
