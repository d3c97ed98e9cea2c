"""One machine: its process, its volume, its computers, and the ways in which an operator talks to it."""
import contextlib
import dataclasses
import json
import os
import pathlib
import re
import signal
import socket
import subprocess
import urllib.request
from collections.abc import Iterator
from typing import Any

from computer import Computer
from network import Network, address_of
from package import Package
from volume import Copy, Image, Volume

PEER_PORT, CLIENT_PORT, MONITOR_PORT = 7101, 7201, 7301
PATIENCE = 180  # Seconds until what must happen is taken for what does not.


@dataclasses.dataclass(frozen=True)
class Answer:
    """What `synod --json` has printed."""
    exit_status: int
    fields: dict[str, Any]

    def __bool__(self) -> bool:
        return self.exit_status == 0

    def __str__(self) -> str:
        return str(self.fields.get("text", self.fields)).strip()


class Machine:
    def __init__(self, id: int, host: int, folder: pathlib.Path, package: Package, network: Network,
                 computers: tuple[Computer, Computer], cluster_file: pathlib.Path) -> None:
        self.id, self.host, self.folder, self._package, self._network = id, host, folder, package, network
        self.computer, self._other_computer = computers  # The first has the disk and the address.
        self.cluster_file = cluster_file  # It secures all ports but the monitor's.
        self.volume = Volume(folder / "volume")
        self.images: list[Image] = []  # Those to which its volume can be rolled back, the oldest first.
        self.flags: list[str] = []  # Those that only this machine has.
        self.program = package.service
        self.excuse: str | None = None  # A process that has printed this may end by itself.
        self.grace: float | None = None  # The seconds after which stop() may kill the process.
        self._log_start = 0  # Where the lines of the latest process begin.
        self._process: subprocess.Popen[bytes] | None = None
        self._is_frozen = False

    def __str__(self) -> str:
        return f"node {self.id}"

    @property
    def address(self) -> str:
        return address_of(self.host)

    @property
    def is_up(self) -> bool:
        return self._process is not None and not self._is_frozen

    def exit_status(self) -> int | None:
        """Of a process that has ended by itself."""
        return self._process.poll() if self._process else None

    def is_excused(self) -> bool:
        return self.excuse is not None and self.excuse in self.said()

    def said(self, offset: int | None = None) -> str:
        """The log from that offset on, or else that of the latest process."""
        with open(self.folder / "log", "rb") as log:
            log.seek(self._log_start if offset is None else offset)
            return log.read().decode(errors="replace")

    def start(self, arguments: list[str]) -> None:
        """Does nothing if it has a process. That process ends with this one at the latest."""
        if self._process:
            return
        own = ["--id", str(self.id), "--data", "volume/journal", "--admin", "admin.sock", *self.flags,
               "--tls", str(self.cluster_file),
               "--clients", f"{self.address}:{CLIENT_PORT}", "--monitor", f"{self.address}:{MONITOR_PORT}"]
        with open(self.folder / "log", "ab", buffering=0) as log, self._network.inside(self.host):
            log.write(f"--- {' '.join(arguments + own)}\n".encode())
            self._log_start = log.tell()
            command = ["setpriv", "--pdeathsig", "KILL", *self.computer.command(self.program, *arguments, *own)]
            self._process = subprocess.Popen(command, cwd=self.folder, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def kill(self) -> None:
        self._end(signal.SIGKILL)

    def reboot(self) -> None:
        self.kill()
        self.computer.reboot()

    def move_disk(self) -> None:
        """Kills its process. The computer that the disk leaves does not reboot, and gets it back at the next move."""
        self.kill()
        self.computer, self._other_computer = self._other_computer, self.computer

    def stop(self) -> None:
        self.thaw()
        if self._process and self.grace:
            self._process.terminate()
            with contextlib.suppress(subprocess.TimeoutExpired):
                self._process.wait(self.grace)
            self.kill()
        self._end(signal.SIGTERM)

    def freeze(self) -> None:
        if self._process and self.is_up and self._process.poll() is None:
            self._process.send_signal(signal.SIGSTOP)
            os.waitid(os.P_PID, self._process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)
            self._is_frozen = True

    def thaw(self) -> None:
        if self._process and self._is_frozen:
            self._process.send_signal(signal.SIGCONT)
        self._is_frozen = False

    def copy_files(self) -> Copy:
        with self._held_still():
            return self.volume.copy()

    def take_image(self, occasion: str) -> None:
        """The machine keeps its first image and its latest three."""
        with self._held_still():
            self.images.append(self.volume.take_image(occasion))
        if len(self.images) > 4:
            self.images.pop(1).discard()

    def forget_images(self) -> None:
        while self.images:
            self.images.pop().discard()

    def synod(self, *words: object, patience: int = PATIENCE) -> Answer:
        """Runs the command for this machine's node."""
        return self._run([str(self._package.command), "--json", "--admin", "admin.sock", "--timeout", str(patience),
                          *map(str, words)])

    def tool(self, *words: object) -> Answer:
        """Runs a command that works on files. Like a node, it sees the memory and the boot of the computer."""
        return self._run(self.computer.command(self._package.command, "--json", *words))

    def ask(self, line: str, log: int = 0, patience: float = 10) -> str:
        """The admin port's answer, which costs less than the command. It is empty if none comes."""
        with contextlib.suppress(OSError), socket.socket(socket.AF_UNIX) as port:
            if self.is_up:
                port.settimeout(patience)
                port.connect(str(self.folder / "admin.sock"))
                port.sendall(f"group {log} {line}\n".encode() if log else f"{line}\n".encode())
                with port.makefile(errors="replace") as lines:
                    return lines.readline().strip()
        return ""

    def status(self, log: int = 0, patience: float = 10) -> dict[str, str]:
        """It is empty if the machine runs no node of that log."""
        answer = self.ask("status", log, patience)
        pairs = re.findall(r'(\w+)=("[^"]*"|\S*)', answer) if answer.startswith("ok") else []
        return {key: value.strip('"') for key, value in pairs}

    def metric(self, name: str) -> float | None:
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        url = f"http://{self.address}:{MONITOR_PORT}/metrics"
        with contextlib.suppress(OSError), direct.open(url, timeout=10) as page:
            if found := re.search(rf"(?m)^{name}(?:{{.*}})? (\S+)$", page.read().decode()):
                return float(found[1])
        return None

    def _run(self, command: list[str]) -> Answer:
        done = subprocess.run(command, cwd=self.folder, text=True, stdin=subprocess.DEVNULL, capture_output=True,
                              timeout=2 * PATIENCE, check=False)
        return Answer(done.returncode, json.loads(done.stdout) if done.stdout else {"text": done.stderr})

    def _end(self, how: signal.Signals) -> None:
        if self._process:
            self._process.send_signal(how)
            self._process.wait(PATIENCE)
        self._process, self._is_frozen = None, False

    @contextlib.contextmanager
    def _held_still(self) -> Iterator[None]:
        was_up = self.is_up
        self.freeze()
        yield
        if was_up:
            self.thaw()
