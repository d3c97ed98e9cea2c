"""Runs synod-console as a user does."""
import os
import pathlib
import random
import re
import socket
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "integration"))
from waiting import PATIENCE, wait_until  # noqa: E402

PROGRAM = os.environ["SYNOD_CONSOLE"]
TRANSPORTS = ("tcp", "multicast", "memory")
ENVIRONMENT = {name: value for name, value in os.environ.items() if not name.startswith("SYNOD_")}


def is_free(port):
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
        return True


def free_base_port(servers=64):
    while True:
        base = random.randrange(10_000, 32_000)
        if all(is_free(base + offset) for offset in range(servers + 1)):
            return base


def values_in(lines):
    """The values that these lines call chosen."""
    patterns = (r"proposal value `(.*)` success\.", r"proposal value .* fail, `(.*)` is chosen\.",
                r"Server #\d+ Answer: (?!not learn yet|no value is chosen|undecided)(.*)\.", r"Server#\d+ learned (.*)",
                r"value accepted by majority: (?!None|.* of instance)(.*)")
    return {found[1] for line in lines for each in patterns if (found := re.fullmatch(each, line))}


class Case(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.port = free_base_port()

    def command(self, options):
        return [PROGRAM, "--base-port", str(self.port), *options.split()]

    def run_console(self, script, options="--trace off", status=0, variables=None):
        """Returns the lines of the output, and keeps those of standard error in `errors`.

        In a script of text, "; " separates the commands."""
        data = script if isinstance(script, bytes) else script.replace("; ", "\n").encode() + b"\n"
        done = subprocess.run(self.command(options), input=data, capture_output=True, cwd=self.folder,
                              timeout=PATIENCE, env={**ENVIRONMENT, **(variables or {})})
        self.errors = done.stderr.decode(errors="replace").splitlines()
        if status is not None:
            self.assertEqual(done.returncode, status, (script, options, self.errors))
        return done.stdout.decode(errors="replace").splitlines()

    def open_console(self, options):
        process = subprocess.Popen(self.command(options), stdin=subprocess.PIPE, cwd=self.folder,
                                   stdout=subprocess.PIPE, text=True, env=ENVIRONMENT)
        self.addCleanup(kill, process)
        return process

    def assert_in_order(self, wanted, lines):
        rest = iter(lines)
        for line in wanted:
            self.assertTrue(line in rest, f"{line!r} is missing or too early in\n" + "\n".join(lines))


def tell(process, script):
    process.stdin.write(script.replace("; ", "\n") + "\n")
    process.stdin.flush()


def ask(process, script):
    """Returns the next line of the output."""
    tell(process, script)
    return process.stdout.readline().rstrip("\n")


def kill(process):
    """As kill -9. Returns the lines that were not read yet."""
    if process.stdout.closed:
        return []
    process.kill()
    with process:
        return process.stdout.read().splitlines()
