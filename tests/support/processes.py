"""Starts, watches and ends the processes of a test, and gives them ports that no other test takes.

Put the folder tests/ on `sys.path`, and import `support.processes`.
"""
import atexit
import contextlib
import errno
import os
import pathlib
import random
import signal
import socket
import subprocess
import tempfile
import threading
import time
import unittest

PATIENCE = 60  # Seconds until what must happen is taken for what does not.


def wait_until(condition, what, patience=PATIENCE, pause=None):
    """The first true value of `condition()`; fails where there is none in time.

    Without a fixed `pause`, it looks every 10 ms, or less often if a look costs much processor time.
    """
    end = time.monotonic() + patience
    while True:
        began = time.thread_time()
        if value := condition():
            return value
        if time.monotonic() > end:
            raise AssertionError(f"not in {patience} s: {what}")
        cost = time.thread_time() - began
        time.sleep(min(max(0.01, 20 * cost), 0.2) if pause is None else pause)


class Process(subprocess.Popen):
    """A child that ends with its `with` block, at `close()`, or at the latest with this program.

    The words of `command` may be paths and numbers. Both outputs are appended to the file `log`, unless `stdout` or
    `stderr` send them elsewhere. `environment` adds variables to ours. With `group`, `close()` also ends the child's
    own children. Other options are those of Popen, but standard input is empty by default.
    """
    unclosed = set()

    def __init__(self, *command, log=None, environment=None, group=False, **options):
        self.log, self.group = log and pathlib.Path(log), group
        with open(log, "ab") if log else contextlib.nullcontext() as file:
            self.log_start = file.tell() if file else 0
            defaults = {"stdin": subprocess.DEVNULL, "stdout": file, "stderr": file,
                        "env": os.environ | {name: str(value) for name, value in (environment or {}).items()}}
            super().__init__([str(word) for word in command], start_new_session=group, **defaults | options)
        Process.unclosed.add(self)

    def __exit__(self, *_):
        self.close()

    def is_running(self):
        return self.poll() is None

    def output(self):
        """What the log has gained since this process started."""
        return self.log.read_bytes()[self.log_start:].decode(errors="replace")

    def wait_for(self, text, patience=PATIENCE):
        """Waits until `output()` contains `text`. Fails at once if the process ends without printing it."""
        what = f"{self.args[0]} prints {text!r}"
        try:
            wait_until(lambda: text in self.output() or not self.is_running(), what, patience)
        except AssertionError as late:
            raise AssertionError(f"{late}\n{self.output()}") from None
        if text not in self.output():
            raise AssertionError(f"ended with status {self.returncode} before {what}\n{self.output()}")

    def stop(self, how=signal.SIGTERM):
        """The exit status after this signal."""
        self.send_signal(how)
        return self.wait(PATIENCE)

    def close(self):
        """As kill -9; also closes the pipes. Returns the exit status, and may be called again."""
        if self.group and self in Process.unclosed:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(self.pid, signal.SIGKILL)
        Process.unclosed.discard(self)
        self.kill()
        for pipe in filter(None, (self.stdin, self.stdout, self.stderr)):
            with contextlib.suppress(BrokenPipeError):
                pipe.close()
        return self.wait()


class ProcessCase(unittest.TestCase):
    """Each test has a `folder` of its own. The processes that it spawns run there, and end before it is removed."""

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="synod-")
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def spawn(self, *command, **options):
        process = Process(*command, **{"cwd": self.folder} | options)
        self.addCleanup(process.close)
        return process


def _claim(name):
    """A socket that holds the name until it is closed; None if another one holds it.

    Like a port, an abstract Unix socket belongs to the network namespace. So the claim holds against the tests of every
    build folder, and it ends with this program, however that ends.
    """
    claim = socket.socket(socket.AF_UNIX)
    try:
        claim.bind(f"\0synod-test-{name}")
        return claim
    except OSError as error:
        claim.close()
        if error.errno != errno.EADDRINUSE:
            raise
        return None


def exclusive(name):
    """A context that one test at a time is in, for what cannot be had twice, such as a port in a document."""
    return wait_until(lambda: _claim(name), f"no other test has {name}", 4 * PATIENCE)


class _Ports:
    """Hands out ports from blocks that stay claimed, so that nobody takes the port of a node that is down."""
    SIZE = 16
    # Above the ports of the chat's scenarios; below the fixed ones of other tests, and those that the chat's harness
    # and Linux hand out.
    BLOCKS = range(10_240, 16_896, SIZE)

    def __init__(self):
        self.lock, self.claims, self.unused = threading.Lock(), [], range(0)

    def take(self, count):
        with self.lock:
            if len(self.unused) < count:
                self.unused = self.claim(-(-count // self.SIZE))
            taken, self.unused = self.unused[:count], self.unused[count:]
            return list(taken)

    def claim(self, count):
        """The ports of `count` neighbouring blocks."""
        starts = self.BLOCKS[:max(0, len(self.BLOCKS) - count + 1)]
        for first in random.SystemRandom().sample(starts, len(starts)):
            ports = range(first, first + count * self.SIZE)
            claims = [_claim(f"ports-{block}") for block in ports[::self.SIZE]]
            if all(claims) and all(map(self.is_free, ports)):
                self.claims += claims
                return ports
            for claim in filter(None, claims):
                claim.close()
        raise AssertionError(f"no {count * self.SIZE} neighbouring ports are free from {self.BLOCKS.start} "
                             f"to {self.BLOCKS.stop - 1}")

    @staticmethod
    def is_free(port):
        """A program that knows nothing of claims may have the port."""
        with socket.socket() as tcp, socket.socket(type=socket.SOCK_DGRAM) as udp:
            tcp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)  # Closed connections may linger.
            try:
                tcp.bind(("", port))
                udp.bind(("", port))
            except OSError:
                return False
            return True


_ports = _Ports()


def free_ports(count):
    """A list of `count` neighbouring ports, for TCP and UDP. They are this program's alone until it ends."""
    return _ports.take(count)


def multicast_group(port):
    """The address of a group that belongs to whoever has this port."""
    return f"239.77.{port >> 8}.{port & 255}"


@atexit.register
def _clean_up():
    for process in list(Process.unclosed):
        process.close()
    for claim in _ports.claims:
        claim.close()
