"""Three nodes of Synod or of etcd with their default options, on the judge's network, for gray.py."""
import abc
import contextlib
import http.client
import json
import pathlib
import re
import signal
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from typing import Any, TypeVar

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests" / "judge"))
from network import Network, address_of  # type: ignore[import]  # noqa: E402

NODES = (1, 2, 3)
PEER_PORT, CLIENT_PORT = 7100, 7200
Call = Callable[[], bool]  # One append or one read of a client; True if it has succeeded.
Value = TypeVar("Value")


def wait_for(condition: Callable[[], Value | None], seconds: float) -> Value | None:
    """The first true value of `condition`, or None if there is none in time."""
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        if value := condition():
            return value
        time.sleep(0.1)
    return None


class Cluster(abc.ABC):
    VICTORY: str  # What a node logs when it takes the lead.

    def __init__(self, program: str, folder: pathlib.Path, network: Network) -> None:
        self.program, self.folder, self.network = program, folder, network
        self._nodes: dict[int, subprocess.Popen[bytes]] = {}
        self._children: list[subprocess.Popen[bytes]] = []

    def start(self) -> list[int]:
        """Returns the leader, and then the followers."""
        for node in NODES:
            with open(self.folder / f"{node}.log", "ab") as log, self.network.inside(node):
                self._nodes[node] = self._spawn(self._command(node), stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        for node in NODES:
            if not wait_for(self.appender(node), 30):
                sys.exit(f"node {node} does not serve:\n{(self.folder / f'{node}.log').read_text()}")
        leader = wait_for(self.leader, 30) or sys.exit("no node leads")
        return sorted(NODES, key=lambda node: node != leader)

    def end(self) -> None:
        for child in self._children:
            child.kill()
            child.wait()

    def leader(self) -> int | None:
        return next((node for node in NODES if self.leads(node)), None)

    def starve(self, node: int, share: float) -> None:
        """From now on the node runs only for this share of each tenth of a second."""
        def throttle() -> None:
            while self._nodes[node].poll() is None:
                for sent, seconds in (signal.SIGSTOP, 0.1 * (1 - share)), (signal.SIGCONT, 0.1 * share):
                    self._nodes[node].send_signal(sent)
                    time.sleep(seconds)
        threading.Thread(target=throttle, daemon=True).start()

    def log_lines(self, pattern: str) -> list[str]:
        """Each match in the logs of all nodes."""
        return [found for node in NODES for found in re.findall(pattern, (self.folder / f"{node}.log").read_text())]

    def elections(self) -> int:
        """Since the start, with the first one and the hand-overs."""
        return len(self.log_lines(self.VICTORY))

    @abc.abstractmethod
    def leads(self, node: int) -> bool: ...

    @abc.abstractmethod
    def transfer(self, leader: int, successor: int) -> None: ...

    @abc.abstractmethod
    def appender(self, first: int) -> Call:
        """A client that knows all nodes, and begins at `first`."""

    @abc.abstractmethod
    def reader(self, first: int) -> Call:
        """The same for linearizable reads."""

    @abc.abstractmethod
    def _command(self, node: int) -> list[str]: ...

    def _spawn(self, command: list[str], **options: Any) -> subprocess.Popen[bytes]:
        self._children.append(subprocess.Popen(command, cwd=self.folder, **options))
        return self._children[-1]


class Synod(Cluster):
    """The calculator. Its clients use synod::Client."""

    VICTORY = "status=leading"
    flags: tuple[str, ...] = ()  # Further ones, for the nodes that start from now on.

    def pipelined_rate(self, node: int) -> float:
        """The appends a second of one client that always has more of them waiting."""
        # In a build, bench/ lies beside examples/.
        program = pathlib.Path(self.program).parents[2] / "bench/synod-bench-pipeline"
        return float(subprocess.check_output([program, f"{address_of(node)}:{CLIENT_PORT}"]))

    def leads(self, node: int) -> bool:
        return " status=leading " in self._ask_admin(node, "status")

    def transfer(self, leader: int, successor: int) -> None:
        self._ask_admin(leader, f"leader transfer {successor}", 10)

    def appender(self, first: int) -> Call:
        return self._client(first, b"add 1\n")

    def reader(self, first: int) -> Call:
        return self._client(first, b"value\n")

    def _client(self, first: int, line: bytes) -> Call:
        nodes = ",".join(f"{address_of(node)}:{CLIENT_PORT}" for node in NODES[first - 1:] + NODES[:first - 1])
        client = self._spawn([self.program, "client", "--connect", nodes], bufsize=0, stdin=subprocess.PIPE,
                             stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

        def call() -> bool:
            assert client.stdin and client.stdout
            client.stdin.write(line)
            return re.fullmatch(rb"\d+\n", client.stdout.readline()) is not None
        return call

    def _command(self, node: int) -> list[str]:
        return [self.program, "node", "--id", str(node), "--data", str(node), "--admin", f"{node}.sock",
                "--insecure", "--found", "automatically",
                "--cluster", ",".join(f"{each}={address_of(each)}:{PEER_PORT}" for each in NODES),
                "--clients", f"{address_of(node)}:{CLIENT_PORT}", *self.flags]

    def _ask_admin(self, node: int, line: str, seconds: float = 2) -> str:
        with contextlib.suppress(OSError), socket.socket(socket.AF_UNIX) as port:
            port.settimeout(seconds)
            port.connect(str(self.folder / f"{node}.sock"))
            port.sendall(f"{line}\n".encode())
            return port.makefile().readline()
        return ""


class EtcdClient:
    """Uses the HTTP gateway. It turns to the next node after an error, or after `seconds` without an answer."""

    def __init__(self, first: int, seconds: float = 1) -> None:
        self._node, self._seconds = first, seconds
        self._connection = self._connect()

    def post(self, path: str, **fields: str) -> dict[str, Any]:
        """Empty if the call has failed."""
        with contextlib.suppress(OSError, http.client.HTTPException, ValueError):
            self._connection.request("POST", f"/v3/{path}", json.dumps(fields).encode())
            response = self._connection.getresponse()
            answer: dict[str, Any] = json.load(response)
            if response.status == 200:
                return answer
        self._connection.close()
        self._node = self._node % len(NODES) + 1
        self._connection = self._connect()
        return {}

    def _connect(self) -> http.client.HTTPConnection:
        return http.client.HTTPConnection(address_of(self._node), CLIENT_PORT, timeout=self._seconds)


class Etcd(Cluster):
    KEY = "a2V5"  # In Base64.
    VICTORY = "became leader at term"

    def leads(self, node: int) -> bool:
        status = EtcdClient(node).post("maintenance/status")
        return bool(status) and status.get("leader") == status["header"]["member_id"]

    def transfer(self, leader: int, successor: int) -> None:
        if status := EtcdClient(successor).post("maintenance/status"):
            EtcdClient(leader, 10).post("maintenance/transfer-leadership", targetID=status["header"]["member_id"])

    def appender(self, first: int) -> Call:
        client = EtcdClient(first)
        return lambda: bool(client.post("kv/put", key=self.KEY, value=self.KEY))

    def reader(self, first: int) -> Call:
        client = EtcdClient(first)
        return lambda: bool(client.post("kv/range", key=self.KEY))

    def _command(self, node: int) -> list[str]:
        clients = f"http://{address_of(node)}:{CLIENT_PORT}"
        return [self.program, "--name", str(node), "--data-dir", str(node),
                "--listen-client-urls", clients, "--advertise-client-urls", clients,
                "--listen-peer-urls", f"http://{address_of(node)}:{PEER_PORT}",
                "--initial-advertise-peer-urls", f"http://{address_of(node)}:{PEER_PORT}",
                "--initial-cluster", ",".join(f"{each}=http://{address_of(each)}:{PEER_PORT}" for each in NODES)]
