"""Three nodes of synod-bench-disk with their clients, for disk.py."""
import contextlib
import os
import pathlib
import random
import shutil
import socket
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator

PATIENCE = 600  # Seconds.
# All other settings have their defaults.
SETTINGS = ["found=automatically", "founding_delay=0s", "limits.backlog_bytes_max=64MiB"]


class Failure(Exception):
    """The run proves nothing."""


def wait_until(condition: Callable[[], bool], what: str, pause: float = 0.02) -> None:
    end = time.monotonic() + PATIENCE
    while not condition():
        if time.monotonic() > end:
            raise Failure(f"not in {PATIENCE} s: {what}")
        time.sleep(pause)


def files_in(directory: pathlib.Path) -> list[pathlib.Path]:
    return [pathlib.Path(folder, name) for folder, _, names in os.walk(directory) for name in names]


def bytes_in(directory: pathlib.Path) -> int:
    """The space that its files take, with what is only reserved."""
    total = 0
    for path in files_in(directory):
        with contextlib.suppress(FileNotFoundError):
            total += 512 * path.stat().st_blocks
    return total


def free_ports(count: int) -> Iterator[int]:
    """Below those that Linux gives to connections, which could take the port of a node that is down."""
    for port in random.sample(range(20_000, 32_000), 1000):
        with socket.socket() as probe:
            try:
                probe.bind(("127.0.0.1", port))
            except OSError:
                continue
        yield port
        count -= 1
        if count == 0:
            return


class Child(subprocess.Popen[str]):
    """A process that prints numbers at its end."""

    def numbers(self) -> list[float]:
        output = self.communicate(timeout=PATIENCE)[0]
        if self.returncode != 0:
            raise Failure(f"status {self.returncode}: {self.args!r}")
        return [float(word) for word in output.split()]


class Node:
    process: Child

    def __init__(self, cluster: "Cluster", number: int, ports: list[int]) -> None:
        self.cluster, self.number = cluster, number
        self.for_nodes, self.for_clients = (f"127.0.0.1:{port}" for port in ports)
        self.journal, self.database, self.admin, self.log = (
            cluster.folder / f"{name}-{number}" for name in ("journal", "database", "admin", "log"))
        self.memory_max = 0  # Bytes, of all its processes that have ended.

    def start(self, *flags: str) -> None:
        members = ",".join(f"{node.number}={node.for_nodes}" for node in self.cluster.nodes)
        settings = [word for setting in self.cluster.settings for word in ("--set", setting)]
        self.process = self.cluster.spawn(
            "node", "--id", self.number, "--cluster", members, "--clients", self.for_clients, "--data", self.journal,
            "--admin", self.admin, "--database", self.database / "bank", *settings, *flags,
            *(["--rocksdb"] if self.cluster.database == "rocksdb" else []), log=self.log)

    def tell(self, command: str) -> str:
        """The answer of the admin port; empty while the node starts."""
        if self.process.poll() is not None:
            raise Failure(f"node {self.number} has ended")
        with socket.socket(socket.AF_UNIX) as port, contextlib.suppress(FileNotFoundError, ConnectionError):
            port.connect(str(self.admin))
            port.sendall(f"{command}\n".encode())
            with port.makefile() as answers:
                return answers.readline()
        return ""

    def status(self) -> dict[str, str]:
        return dict(word.split("=", 1) for word in self.tell("status").split() if "=" in word)

    def takes_part(self) -> bool:
        status = self.status()
        return status.get("participation") == "active" and status["status"] != "no-state"

    def read(self, *flags: str) -> list[float]:
        """A linearizable read."""
        return self.cluster.spawn("audit", "--connect", self.for_clients, *flags).numbers()

    def figure(self, file: str, name: str) -> int:
        """From a file of the process under /proc."""
        return int(pathlib.Path(f"/proc/{self.process.pid}/{file}").read_text().split(f"\n{name}:")[1].split()[0])

    def note_memory(self) -> None:
        self.memory_max = max(self.memory_max, self.figure("status", "VmHWM") << 10)

    def kill(self) -> None:
        self.note_memory()
        self.process.kill()
        self.process.communicate()

    def stop(self) -> None:
        self.note_memory()
        self.process.terminate()
        self.process.numbers()

    def wipe(self) -> None:
        shutil.rmtree(self.journal)
        shutil.rmtree(self.database)
        self.log.unlink()


class Cluster:
    """At the end of its `with` block, its processes and files are gone."""

    def __init__(self, program: str, database: str, settings: list[str], accounts: int) -> None:
        self.program, self.database, self.settings, self.accounts = program, database, SETTINGS + settings, accounts
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="synod-bench-"))
        self.children: list[Child] = []
        self.transfers = 0
        ports = list(free_ports(6))
        self.nodes = [Node(self, number, ports[2 * number - 2:2 * number]) for number in (1, 2, 3)]

    def __enter__(self) -> "Cluster":
        return self

    def __exit__(self, kind: type[BaseException] | None, *_: object) -> None:
        for child in self.children:
            child.kill()
            child.wait()
        logs = [f"--- node {node.number}:\n{node.log.read_text()[-2000:]}" for node in self.nodes if node.log.exists()]
        shutil.rmtree(self.folder)
        if kind is not None:
            print(*logs, sep="\n")

    def spawn(self, *words: object, log: pathlib.Path | None = None) -> Child:
        with contextlib.ExitStack() as files:
            file = files.enter_context(open(log, "a")) if log else None
            self.children.append(Child([self.program, *map(str, words)], stdin=subprocess.DEVNULL,
                                       stdout=subprocess.PIPE, stderr=file, text=True))
        return self.children[-1]

    def start(self) -> None:
        for node in self.nodes:
            node.start()
        self.wait_for_all()

    def wait_for_all(self) -> None:
        wait_until(lambda: all(node.takes_part() for node in self.nodes), "all nodes take part")

    def fill(self, filler_bytes: int) -> None:
        self.spawn("fill", "--connect", self.nodes[0].for_clients, "--accounts", self.accounts,
                   "--filler-bytes", filler_bytes).numbers()

    def leader_first(self) -> list[Node]:
        self.nodes[0].read()
        return sorted(self.nodes, key=lambda node: node.status()["status"] != "leading")

    def begin_load(self, entry_bytes: int, *flags: object) -> Child:
        """One load at a time."""
        return self.spawn("load", "--connect", ",".join(node.for_clients for node in self.leader_first()),
                          "--accounts", self.accounts, "--entry-bytes", entry_bytes, "--first-id", self.transfers + 1,
                          *flags)

    def finish_load(self, load: Child) -> float:
        """Its transfers a second."""
        count, seconds = load.numbers()
        self.transfers += int(count)
        return count / seconds

    def check(self) -> None:
        for node in self.nodes:
            found = node.read("--all")
            if found != [self.accounts, 0, self.transfers]:
                raise Failure(f"node {node.number} has the accounts, gain and transfers {found}, "
                              f"and not {[self.accounts, 0, self.transfers]}")
