"""Runs the clients under test. Each library has a small program, its driver.

`DRIVER PORT` behaves like `redis-cli --csv`: it reads a command from each line, and prints the reply on one line,
with NULL for a null and "ERROR," before an error. It prints LOST if the connection is gone.
`DRIVER PORT PORT` tours the library's features, with default options, at two nodes of an empty store.
"""
import os
import pathlib
import re
import select
import subprocess

import npm
from support.processes import PATIENCE, Process

SOURCES = pathlib.Path(__file__).resolve().parent
COMMANDS = {
    "redis-cli": ["redis-cli", "--csv", "-p"],
    # Only Debian's own Python sees Debian's packages.
    "python3-redis": ["/usr/bin/python3", SOURCES / "python_driver.py"],
    "hiredis": [os.environ["SYNOD_HIREDIS_DRIVER"]],
    "ioredis": ["node", SOURCES / "ioredis_driver.js"],
}
# All but the first are the words of redis-cli.
LOST = re.compile("LOST|Could not connect|Error: (Server closed|Connection reset|Broken pipe)")


def run(*command, input=""):
    """The output of a program that must succeed and print nothing to its standard error."""
    done = subprocess.run([str(word) for word in command], input=input, capture_output=True, text=True,
                          timeout=2 * PATIENCE)
    assert done.returncode == 0 and not done.stderr, f"{command}: {done.returncode}\n{done.stdout}{done.stderr}"
    return done.stdout


def install_ioredis():
    os.environ["NODE_PATH"] = npm.install(SOURCES, pathlib.Path("npm"))


class NoResult(Exception):
    """A command ended in a way that a fault excuses. `code` is TRYAGAIN or UNKNOWN."""

    def __init__(self, code):
        super().__init__(code)
        self.code = code


class Driver:
    """One library's connection to one node. After a lost connection, the next command starts a new process."""

    def __init__(self, library, node):
        self.name = f"{library}@{node.id}"
        self.command, self.process = [*COMMANDS[library], str(node.port)], None

    def close(self):
        process, self.process = self.process, None
        if process:
            process.close()

    def send(self, *words):
        if not self.process:
            self.process = Process(*self.command, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                   stderr=subprocess.STDOUT, bufsize=0)
        try:
            self.process.stdin.write(" ".join(map(str, words)).encode() + b"\n")
        except BrokenPipeError:
            pass  # Its output says why it has ended.

    def receive(self):
        output = b""
        while not output.endswith(b"\n"):
            assert select.select([self.process.stdout], [], [], PATIENCE)[0], f"{self.name} got no reply"
            part = self.process.stdout.read(65536)
            assert part, f"{self.name} has ended: {output}"
            output += part
        reply = output.decode().strip().replace('"', "")
        if LOST.match(reply):
            self.close()
            raise NoResult("UNKNOWN")
        if excuse := re.match(r"ERROR,(TRYAGAIN|UNKNOWN)\b", reply):
            raise NoResult(excuse[1])
        assert re.fullmatch(r"OK|PONG|QUEUED|NULL|\d+", reply), f"{self.name}: {reply}"
        return reply

    def __call__(self, *words):
        self.send(*words)
        return self.receive()
