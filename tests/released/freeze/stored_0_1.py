#!/usr/bin/env python3
"""Writes 0.1/stored/ with programs that were built from commit 6a1b6e6: stored_0_1.py CALCULATOR KV_SERVER."""
import hashlib
import json
import pathlib
import re
import shutil
import socket
import sys
import tarfile
import tempfile
import uuid
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2]))
from support.processes import PATIENCE, Process, wait_until  # noqa: E402

STORED = pathlib.Path(__file__).resolve().parents[1] / "0.1/stored"
# The archives contain these ports. No other test uses them.
PEER_PORT, CLIENT_PORT = 17410, 17420
Facts = dict[str, Any]


def address(node: int) -> str:
    return f"127.0.0.1:{PEER_PORT + node}"


def listed(*nodes: int) -> str:
    return ",".join(f"{node}={address(node)}" for node in nodes)


def numbered(operation: str, number: int) -> str:
    return f"{operation} id={uuid.UUID(int=number << 64 | number)}"


class Nodes:
    def __init__(self, program: str, folder: pathlib.Path) -> None:
        self.program, self.folder = program, folder
        self.running: dict[int, Process] = {}

    def spawn(self, node: int, *words: object) -> None:
        self.running[node] = Process(self.program, *words, log=self.folder / f"{node}.log", cwd=self.folder)

    def exchange(self, node: int, request: str) -> str:
        try:
            with socket.create_connection(("127.0.0.1", CLIENT_PORT + node), PATIENCE) as connection:
                connection.sendall(request.encode())
                return connection.recv(65536).decode().strip()
        except OSError:
            return ""

    def kill(self, *nodes: int) -> None:
        killed = [self.running.pop(node) for node in nodes or list(self.running)]
        for process in killed:
            process.kill()
        for process in killed:
            process.close()

    def stop(self, *nodes: int) -> None:
        for node in nodes or list(self.running):
            assert self.running.pop(node).stop() == 0


class Calculators(Nodes):
    def start(self, *nodes: int) -> None:
        for node in nodes:
            self.spawn(node, "node", "--id", node, "--cluster", listed(1, 2, 3), "--data", f"node-{node}",
                       "--clients", f"127.0.0.1:{CLIENT_PORT + node}")
        wait_until(lambda: all("participation=active" in self.ask(node, "status") for node in nodes), "they vote")

    def ask(self, node: int, line: str) -> str:
        return self.exchange(node, line + "\n")

    def settle(self, node: int, *lines: str) -> dict[str, str]:
        answers = {line: self.ask(node, line) for line in lines}
        assert all(answer.startswith(("ok ", "refused ")) for answer in answers.values()), answers
        return answers

    def leader(self) -> int:
        return wait_until(lambda: next((node for node in self.running if "status=leading" in self.ask(node, "status")),
                                       0), "a node leads")

    def begin(self) -> dict[str, str]:
        self.start(1, 2, 3)
        answers = self.settle(1, numbered("add 5", 1), numbered("mul 3", 2), numbered("div 0", 3))
        self.settle(2, numbered("add 5", 1), "sub 1")
        return answers


def calculator_log_stopped(nodes: Calculators) -> Facts:
    answers = nodes.begin()
    answers |= nodes.settle(3, numbered("div 4", 4) + " before=100000")
    nodes.stop()
    return {"value": "3.5", "answers": answers}


def calculator_snapshot_killed(nodes: Calculators) -> Facts:
    answers = nodes.begin()
    nodes.settle(1, "value", "snapshot")
    answers |= nodes.settle(2, numbered("add 0.5", 4))
    nodes.settle(2, "snapshot")
    nodes.settle(3, numbered("mul 3", 2))
    answers |= nodes.settle(nodes.leader(), numbered("mul 2", 5))
    nodes.kill()
    return {"value": "29", "answers": answers}


def calculator_open_rounds(nodes: Calculators) -> Facts:
    """Each of two leaders accepts an entry alone. The second leader has filled the round of the first."""
    answers = nodes.begin()
    first = nodes.leader()
    others = [node for node in nodes.running if node != first]
    nodes.kill(*others)
    assert nodes.ask(first, "add 1000 within=300ms").startswith("unknown")
    nodes.kill()
    nodes.start(*others)
    for number in range(4, 10):
        answers |= nodes.settle(others[0], numbered("add 1", number))
    second = nodes.leader()
    nodes.kill(*(node for node in others if node != second))
    assert nodes.ask(second, "add 100 within=300ms").startswith("unknown")
    nodes.kill()
    return {"value": "120", "answers": answers, "first_leader": first, "second_leader": second,
            "value_without_second_leader": "20"}


def calculator_readmitted(nodes: Calculators) -> Facts:
    """Node 3 has lost its directory, which is `lost-3`. `early-N` is a copy from before node N campaigned."""
    answers = nodes.begin()
    nodes.stop()
    (nodes.folder / "node-3").rename(nodes.folder / "lost-3")
    for node in (1, 2):
        shutil.copytree(nodes.folder / f"node-{node}", nodes.folder / f"early-{node}")
    nodes.start(1, 2, 3)
    answers |= nodes.settle(3, numbered("add 7", 4))
    leader = nodes.leader()
    assert leader != 3
    nodes.stop()
    shutil.rmtree(nodes.folder / f"early-{3 - leader}")
    return {"value": "21", "answers": answers, "leader": leader}


class Stores(Nodes):
    def start(self, node: int, *words: str) -> None:
        self.spawn(node, node, CLIENT_PORT + node, f"node-{node}", *words)

    def ask(self, node: int, line: str) -> str:
        words = line.split()
        return self.exchange(node, f"*{len(words)}\r\n" + "".join(f"${len(each)}\r\n{each}\r\n" for each in words))

    def settle(self, node: int, *lines: str) -> None:
        for line in lines:
            assert (answer := self.ask(node, line)).startswith("+"), (line, answer)

    def wait_for_members(self, *members: int) -> None:
        def agrees(node: int) -> bool:
            status = self.ask(node, "INFO")
            return " active " in status and re.findall(r"(\d+)@", status) == list(map(str, members))
        wait_until(lambda: all(map(agrees, members)), f"the members are {members}")

    def change_members(self) -> None:
        """Node 4 replaces node 1."""
        for node in (1, 2, 3):
            self.start(node, listed(1, 2, 3))
        self.wait_for_members(1, 2, 3)
        self.settle(1, "SET early one", "SET gone soon", "SNAPSHOT")
        self.start(4, listed(1, 2, 3, 4), "--join")
        wait_until(lambda: " active " in self.ask(4, "INFO"), "node 4 is admitted")
        self.settle(2, f"MEMBER ADD 4 {address(4)}", *(f"SET filler {number}" for number in range(70)))
        self.wait_for_members(1, 2, 3, 4)
        self.settle(2, "MEMBER DEL 1", "DEL gone", *(f"SET filler {number}" for number in range(70)))
        self.wait_for_members(2, 3, 4)
        self.running[1].wait_for("removal complete")
        self.stop(1)


def store_facts(nodes: Stores) -> Facts:
    nodes.settle(3, "CAS early one two", "SET late three")
    nodes.kill()
    return {"members": [2, 3, 4], "values": {"early": "two", "gone": None, "filler": "69", "late": "three"}}


def kv_members_in_log(nodes: Stores) -> Facts:
    nodes.change_members()
    return store_facts(nodes)


def kv_members_in_snapshot(nodes: Stores) -> Facts:
    nodes.change_members()
    nodes.settle(4, "SNAPSHOT")
    return store_facts(nodes)


def without_owner(member: tarfile.TarInfo) -> tarfile.TarInfo:
    member.uid, member.gid, member.uname, member.gname, member.mtime = 0, 0, "", "", 0
    return member


def main(calculator: str, store: str) -> None:
    plans: list[tuple[Any, Any, str]] = [
        *((plan, Calculators, calculator) for plan in (calculator_log_stopped, calculator_snapshot_killed,
                                                       calculator_open_rounds, calculator_readmitted)),
        *((plan, Stores, store) for plan in (kv_members_in_log, kv_members_in_snapshot))]
    expected = {}
    for plan, kind, program in plans:
        name = plan.__name__.replace("_", "-")
        with tempfile.TemporaryDirectory() as folder, tarfile.open(STORED / f"{name}.tar.xz", "w:xz") as archive:
            expected[name] = plan(kind(program, pathlib.Path(folder)))
            for directory in sorted(filter(pathlib.Path.is_dir, pathlib.Path(folder).iterdir())):
                archive.add(directory, directory.name, filter=without_owner)
    (STORED / "expected.json").write_text(json.dumps(expected, indent=1) + "\n")
    files = sorted(each for each in STORED.iterdir() if each.name != "SHA256SUMS")
    (STORED / "SHA256SUMS").write_text(
        "".join(f"{hashlib.sha256(each.read_bytes()).hexdigest()}  {each.name}\n" for each in files))


if __name__ == "__main__":
    main(*(str(pathlib.Path(each).resolve()) for each in sys.argv[1:]))
