"""Runs synod-console as a user does."""
import os
import pathlib
import re
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from support.processes import PATIENCE, ProcessCase, free_ports, wait_until  # noqa: E402

PROGRAM = os.environ["SYNOD_CONSOLE"]
TRANSPORTS = ("tcp", "multicast", "memory")
ENVIRONMENT = {name: value for name, value in os.environ.items() if not name.startswith("SYNOD_")}


def values_in(lines):
    """The values that these lines call chosen."""
    patterns = (r"proposal value `(.*)` success\.", r"proposal value .* fail, `(.*)` is chosen\.",
                r"Server #\d+ Answer: (?!not learn yet|no value is chosen|undecided)(.*)\.", r"Server#\d+ learned (.*)",
                r"value accepted by majority: (?!None|.* of instance)(.*)")
    return {found[1] for line in lines for each in patterns if (found := re.fullmatch(each, line))}


class Case(ProcessCase):
    maxDiff = None
    port = free_ports(1 + 64)[0]  # The base port, and one for each server.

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
        return self.spawn(*self.command(options), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                          env=ENVIRONMENT)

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
    process.kill()
    with process:
        return process.stdout.read().splitlines()
