"""Machines made of namespaces, on a network of their own with a name server.

Call `main()` instead of `unittest.main()`. It runs the tests in new network and mount namespaces, so nothing that they
send leaves them.
"""
import os
import pathlib
import socket
import subprocess
import sys
import threading
import unittest
from collections.abc import Sequence
from typing import Any, NoReturn

from support.processes import PATIENCE, Process, ProcessCase, wait_until

SKIPPED = 77
GATEWAY = "192.0.2.254"
NAMESPACES = ("--net", "--mount", "--uts")


def skip(why: str) -> NoReturn:
    print(f"skipped: {why}", flush=True)
    sys.exit(SKIPPED)


def run(*command: object) -> str:
    """What the command prints; fails with that text if the command does."""
    done = subprocess.run([str(word) for word in command], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, timeout=2 * PATIENCE, check=False)
    if done.returncode != 0:
        raise AssertionError(f"{command} ended with status {done.returncode}\n{done.stdout}")
    return done.stdout


def main(needs: str = "true", arguments: Sequence[str] | None = None) -> None:
    """Runs the tests, or says why they are skipped.

    `needs` is a shell command that must work in the namespaces. `arguments` replace the program's own for unittest.
    """
    if os.environ.get("SYNOD_IN_NAMESPACES") == str(os.getpid()):
        run("sh", "-ec", f"ip link set lo up; ip link add name switch type bridge; "
                         f"ip address add {GATEWAY}/24 dev switch; ip link set switch up")
        unittest.main(argv=None if arguments is None else [sys.argv[0], *arguments])
    os.environ["PATH"] += ":/usr/sbin:/sbin"
    unshare = ["unshare", *([] if os.geteuid() == 0 else ["--map-root-user"]), *NAMESPACES]
    try:
        run(*unshare, "sh", "-ec", "ip link add name switch type bridge; "
                                   "ip link add name cable type veth peer name eth0; "
                                   f"mount --bind /dev/null /etc/hosts; {needs}")
    except (AssertionError, OSError) as error:
        skip(f"this system cannot make machines from namespaces: {error}")
    os.environ["SYNOD_IN_NAMESPACES"] = str(os.getpid())
    os.execvp("unshare", [*unshare, sys.executable, "-B", *sys.argv])


class NameServer:
    """Answers for the IPv4 addresses in `records`. A name with None gets no answer; other names do not exist."""

    def __init__(self) -> None:
        self.records: dict[str, Sequence[str] | None] = {}
        self.is_running = True
        self.socket = socket.socket(type=socket.SOCK_DGRAM)
        self.socket.bind((GATEWAY, 53))
        self.thread = threading.Thread(target=self.serve)
        self.thread.start()

    def stop(self) -> None:
        """No question gets an answer any more, as if the server's machine were off."""
        self.is_running = False

    def close(self) -> None:
        self.socket.sendto(b"", (GATEWAY, 53))
        self.thread.join()
        self.socket.close()

    def serve(self) -> None:
        while (received := self.socket.recvfrom(512))[0]:
            if self.is_running and (answer := self.answer(received[0])):
                self.socket.sendto(answer, received[1])

    def answer(self, question: bytes) -> bytes:
        labels, at = [], 12
        while length := question[at]:
            labels.append(question[at + 1:at + 1 + length].decode())
            at += 1 + length
        addresses = self.records.get(".".join(labels), [])
        if addresses is None:
            return b""
        asks_for_ipv4 = question[at + 1:at + 3] == bytes([0, 1])
        # Each points to the name in the question, and has the type A, the class IN and no lifetime.
        rows = [bytes.fromhex("c00c 0001 0001 00000000 0004") + socket.inet_aton(address)
                for address in addresses if asks_for_ipv4]
        flags = 0x8180 if addresses else 0x8183
        head = b"".join(number.to_bytes(2, "big") for number in (flags, 1, len(rows), 0, 0))
        return question[:2] + head + question[12:at + 5] + b"".join(rows)


class Machine:
    """Has one interface, a host name, and the files for names that Debian's installer writes."""

    def __init__(self, case: "MachinesCase", name: str, address: str) -> None:
        self.case, self.name, self.address = case, name, address
        holder = case.spawn("unshare", *NAMESPACES, "sleep", "infinity")
        self.proc = pathlib.Path(f"/proc/{holder.pid}")
        wait_until(lambda: (self.proc / "comm").read_text() == "sleep\n", f"machine {name} exists")
        self.prefix = ("nsenter", "--target", holder.pid, *NAMESPACES, f"--wdns={case.folder}")
        self.cable = f"cable{holder.pid}"
        run("ip", "link", "add", "name", self.cable, "type", "veth", "peer", "name", "eth0", "netns", holder.pid)
        case.addCleanup(run, "ip", "link", "delete", self.cable)
        run("ip", "link", "set", self.cable, "master", "switch", "up")
        self.shell(f"hostname {name}; ip link set lo up; ip link set eth0 up")
        self.move_to(address)
        self.prepare()
        self.replace("/etc/hosts", f"127.0.0.1 localhost\n127.0.1.1 {name}\n::1 localhost ip6-localhost ip6-loopback\n")
        self.replace("/etc/resolv.conf", f"nameserver {GATEWAY}\n")
        self.replace("/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files dns\n")

    def prepare(self) -> None:
        """For mounts that must lie under the files in /etc."""

    def shell(self, script: str) -> str:
        return run(*self.prefix, "bash", "-ec", script)

    def spawn(self, *command: object, **options: Any) -> Process:
        return self.case.spawn(*self.prefix, *command, **options)

    def replace(self, path: str, text: str) -> None:
        own = self.case.folder / f"{self.name}-{pathlib.Path(path).name}"
        own.write_text(text)
        self.shell(f"mount --bind '{own}' {path}")

    def move_to(self, address: str) -> None:
        self.address = address
        self.shell(f"ip address flush dev eth0; ip address add {address}/24 dev eth0")
        self.case.names.records[self.name] = [address]

    def plug(self, is_in: bool) -> None:
        run("ip", "link", "set", self.cable, "up" if is_in else "down")

    def limit_rate(self, rate: str) -> None:
        """Of what the machine sends, such as "100mbit"."""
        self.shell(f"tc qdisc replace dev eth0 root tbf rate {rate} burst 64kb latency 50ms")

    def bytes_sent(self) -> int:
        row = next(row for row in (self.proc / "net/dev").read_text().splitlines() if "eth0:" in row)
        return int(row.partition(":")[2].split()[8])


class MachinesCase(ProcessCase):
    def setUp(self) -> None:
        super().setUp()
        self.names = NameServer()
        self.addCleanup(self.names.close)
        run("ip", "neighbour", "flush", "dev", "switch")

    def machines(self, names: str, kind: type[Machine] = Machine) -> list[Machine]:
        """One for each letter, at 192.0.2.1 and on."""
        return [kind(self, name, f"192.0.2.{number}") for number, name in enumerate(names, 1)]


class Ledger:
    """One calculator client that lives through all faults. Each of its additions must count exactly once."""

    def __init__(self, machine: Machine, *command: object) -> None:
        self.client = machine.spawn(*command, "--timeout", f"{PATIENCE}s", stdin=subprocess.PIPE,
                                    stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.total = 0

    def add(self, times: int = 3) -> None:
        for _ in range(times):
            print("add 1", file=self.client.stdin, flush=True)
            answer = self.client.stdout.readline().strip()
            self.total += 1
            if answer != str(self.total):
                raise AssertionError(f"addition {self.total} got the answer {answer!r}")
