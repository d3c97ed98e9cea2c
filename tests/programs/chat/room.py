"""Real chat servers and clients, for the tests of this folder."""
import json
import os
import pathlib
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from support.processes import PATIENCE, ProcessCase, free_ports, wait_until  # noqa: E402

SERVER, CLIENT, HARNESS = (os.path.abspath(os.environ["SYNOD_CHAT_" + name])
                           for name in ("SERVER", "CLIENT", "HARNESS"))


def run(*words, given="", **more):
    return subprocess.run([str(word) for word in words], input=given, capture_output=True,
                          encoding="latin-1", timeout=280, check=False, **more)


def stored(*slots):
    return [f"[RESPONSE]: message stored in slot {slot}" for slot in slots]


class Case(ProcessCase):
    def spawn(self, *words, **more):
        return super().spawn(*words, text=True, **more)


class Room:
    """Servers in the case's folder. The constructor returns when each of them answers."""

    def __init__(self, case, count, *options, name="chat"):
        self.name = name
        self.case, self.count, self.options, self.servers = case, count, options, {}
        self.ports = free_ports(count)
        self.peers = ",".join(f"127.0.0.1:{port}" for port in free_ports(count))
        self.start(*range(count))
        for each in range(count):
            self.get(each)

    def start(self, *ids, options=()):
        for each in ids:
            self.servers[each] = self.case.spawn(
                SERVER, "-i", each, "-p", self.ports[each], "-c", self.count, "--peers", self.peers, "--name", self.name,
                "--stats", f"stats-{each}", *self.options, *options, log=self.case.folder / f"log-{each}")

    def kill(self, *ids):
        for each in ids:
            self.servers[each].kill()
        for each in ids:
            self.servers[each].wait()
            (self.case.folder / f"stats-{each}").unlink(missing_ok=True)

    def log(self, each):
        return (self.case.folder / f"log-{each}").read_text()

    def stats(self, each):
        path = self.case.folder / f"stats-{each}"
        return json.loads(path.read_text()) if path.exists() else {}

    def client(self, *ids, timeout=PATIENCE * 1000):
        """The command line of a client of these servers."""
        return [CLIENT, "--name", self.name, "--timeout", timeout,
                "--connect", ",".join(str(self.ports[each]) for each in ids)]

    def say(self, each, *commands):
        """The answers to commands that must succeed."""
        done = run(*self.client(each), given="".join(command + "\n" for command in commands))
        self.case.assertEqual(done.returncode, 0, done.stdout[-500:] + done.stderr + self.log(each))
        return done.stdout.splitlines()[1:]

    def get(self, each):
        return json.loads(self.say(each, "get")[0].removeprefix("[RESPONSE]: "))
