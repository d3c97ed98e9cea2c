"""The clusters, loads and figures that the rows of width.py are made of."""
import dataclasses
import functools
import os
import pathlib
import random
import re
import signal
import socket
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "examples/store/tests/programs"))
from servers import Process, Server, Servers, free_ports, wait_until  # type: ignore[import]  # noqa: E402

__all__ = ["ROOT", "Cluster", "Figure", "Process", "Rig", "Row", "Server", "Servers", "Speed", "compare", "finish",
           "free_ports", "processor_seconds", "run", "speed_in", "wait_until"]


class Figure(NamedTuple):
    """A cost beside that of its control, so less is better."""
    what: str
    own: float
    control: float
    aim: float | None = None  # The highest ratio that meets the aim.

    @property
    def ratio(self) -> float:
        return self.own / self.control


class Row(NamedTuple):
    measure: Callable[["Rig", int], list[Figure]]
    sizes: tuple[int, int]
    unit: str
    control: str
    is_long: bool = False


class Speed(NamedTuple):
    """All times are in seconds."""
    calls: float
    seconds: float
    median: float
    longest: float

    @property
    def each(self) -> float:
        return self.seconds / self.calls


class Usage(NamedTuple):
    seconds: float
    processor: float
    megabytes: float
    output: str


def run(*command: object, **options: Any) -> Usage:
    """Fails if the command does."""
    began = time.monotonic()
    with Process(*command, stdout=subprocess.PIPE, text=True, **options) as process:
        output = process.stdout.read()
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    if status != 0:
        raise RuntimeError(f"{' '.join(map(str, command))} has failed: {output[-2000:]}")
    return Usage(time.monotonic() - began, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1000, output)


def processor_seconds(servers: Sequence[Server]) -> float:
    # The clock's id is that of clock_getcpuclockid(), which Python lacks.
    return sum(time.clock_gettime(~server.process.pid << 3 | 2) for server in servers)


def speed_in(output: str) -> Speed:
    return Speed(*map(float, re.findall(r"figures (.*) end", output)[-1].split()))


def finish(load: Process) -> Speed:
    if load.wait() != 0:
        raise RuntimeError(f"the load has failed: {load.output()}")
    return speed_in(load.output())


def compare(own: Speed, control: Speed, aim: float | None = None) -> list[Figure]:
    return [Figure("µs for each call", own.each * 1e6, control.each * 1e6, aim)]


@dataclasses.dataclass
class Rig:
    """The surroundings of one row at one size. Its servers and files go when the row ends."""
    servers: Servers
    build: pathlib.Path
    etcd: str | None
    seed: int
    seconds: float
    rounds: int
    scale: float

    @functools.cached_property
    def random(self) -> random.Random:
        return random.Random(self.seed)

    @property
    def folder(self) -> pathlib.Path:
        return pathlib.Path(self.servers.folder)

    @property
    def program(self) -> pathlib.Path:
        return self.build / "bench/synod-bench-width"

    def synod(self, *words: object) -> Usage:
        return run(self.build / "bin/synod", *words, cwd=self.folder)

    def start(self, command: Sequence[object], port: int, ready: str) -> Server:
        server = Server(command, port, self.folder / f"{port}.log", ready)
        self.servers.others.append(server)
        server.start()
        return server

    def load_command(self, addresses: str, *flags: object) -> list[object]:
        return [self.program, "load", "--connect", addresses, "--seed", self.random.getrandbits(24), *flags]

    def load(self, addresses: str, *flags: object) -> Speed:
        limit = () if "--calls" in flags else ("--time", f"{self.seconds * 1000:.0f}ms")
        return speed_in(run(*self.load_command(addresses, *flags, *limit)).output)

    def in_turns(self, own: Callable[[], Speed], control: Callable[[], Speed]) -> tuple[Speed, Speed]:
        """The medians of both. They take turns at going first."""
        speeds: tuple[list[Speed], list[Speed]] = [], []
        for number in range(self.rounds):
            for side in number % 2, 1 - number % 2:
                speeds[side].append((own, control)[side]())
        first, second = (Speed._make(statistics.median(column) for column in zip(*each)) for each in speeds)
        return first, second


class Cluster:
    """Nodes with journals and default settings. `state` is a role of synod-bench-width, or a whole command."""

    def __init__(self, rig: Rig, state: str | Sequence[object], *flags: object, count: int = 3,
                 tls: bool = False) -> None:
        self.rig, self.nodes, self.tls_flags = rig, [], []
        if tls and not (rig.folder / "counter.pem").exists():
            rig.synod("cert", "cluster", "counter.pem", "counter")
            rig.synod("cert", "user", "counter.pem", "ann")
        if tls:
            flags, self.tls_flags = (*flags, "--tls", rig.folder / "counter.pem"), ["--tls", rig.folder / "user-ann"]
        members = ",".join(f"{number}=127.0.0.1:{port}" for number, port in enumerate(free_ports(count), 1))
        for number in range(1, count + 1):
            port, http = free_ports(2)
            command = [*([rig.program, state] if isinstance(state, str) else state), "--id", number,
                       "--cluster", members, "--data", rig.folder / str(port), "--clients", f"127.0.0.1:{port}",
                       "--found", "automatically", "--set", "founding_delay=100ms", *["--found-alone"] * (count == 1),
                       *["--http", f"127.0.0.1:{http}"] * (isinstance(state, str) and state != "groups"), *flags]
            node = rig.start(command, port, "serving clients")
            node.http, node.directory = http, rig.folder / str(port)
            self.nodes.append(node)
        wait_until(lambda: all(self.status(node)["participation"] == "active" for node in self.nodes), "the founding")

    @staticmethod
    def tell(node: Server, line: str) -> str:
        with socket.socket(socket.AF_UNIX) as admin:
            admin.connect(str(node.directory / "admin.sock"))
            admin.sendall(f"{line}\n".encode())
            with admin.makefile() as answers:
                answer = answers.readline()
        if not answer.startswith("ok"):
            raise RuntimeError(f"{line}: {answer}")
        return answer

    def status(self, node: Server) -> dict[str, str]:
        return dict(re.findall(r"(\w+)=(\S*)", self.tell(node, "status")))

    def leader(self) -> Server:
        return wait_until(lambda: [node for node in self.nodes if node.process and
                                   self.status(node)["status"] == "leading"], "a leader")[0]

    def addresses(self) -> str:
        """Those of the client ports, with the leader's first."""
        leader = self.leader()
        return ",".join(f"127.0.0.1:{node.port}" for node in sorted(self.nodes, key=lambda node: node is not leader))

    def load(self, *flags: object) -> Speed:
        return self.rig.load(self.addresses(), *self.tls_flags, *flags)

    def post(self, body: str, *flags: object) -> Speed:
        return self.rig.load(f"127.0.0.1:{self.leader().http}", *self.tls_flags, "--call", "post", "--body", body,
                             *flags)

    def fill(self, rows: int, size: int) -> Speed:
        return self.load("--call", "put", "--rows", rows, "--calls", rows, "--bytes", size,
                         "--outstanding", min(rows, 512, 2_000_000 // size))

    def load_inside(self) -> Speed:
        """A node of the state `counter` does this once."""
        leader = self.leader()
        leader.process.send_signal(signal.SIGUSR1)
        wait_until(lambda: re.search("figures .* end", leader.log()), "the end of the load", pause=0.05)
        return speed_in(leader.log())
