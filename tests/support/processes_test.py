#!/usr/bin/env python3
"""What the other tests rely on in processes.py."""
import pathlib
import signal
import socket
import subprocess
import sys
import unittest
import unittest.mock

import processes
from processes import Process, ProcessCase, exclusive, free_ports, wait_until


def python(code):
    """The command of another test program."""
    folder = str(pathlib.Path(__file__).parent)
    return sys.executable, "-Bc", f"import sys; sys.path.append({folder!r}); from processes import *; {code}"


def has_ended(pid):
    try:
        return ") Z " in pathlib.Path(f"/proc/{pid}/stat").read_text()
    except OSError:
        return True


class Processes(ProcessCase):
    def test_a_restart_sees_only_its_own_output(self):
        log = self.folder / "log"
        first = self.spawn("sh", "-c", "echo $WORD; exec sleep 600", log=log, environment={"WORD": "ready"})
        first.wait_for("ready")
        self.assertEqual(first.stop(), -signal.SIGTERM)
        second = self.spawn("sh", "-c", "echo broken >&2; exit 7", log=log)
        self.assertRaisesRegex(AssertionError, "status 7 before .*\nbroken", second.wait_for, "ready")
        self.assertEqual(log.read_text(), "ready\nbroken\n")

    def test_a_wait_that_is_in_vain_fails(self):
        self.assertRaisesRegex(AssertionError, "not in 0 s: never", wait_until, lambda: False, "never", 0)

    def test_a_group_ends_with_its_children(self):
        with Process("sh", "-c", "sleep 600 & echo $!; wait", stdout=subprocess.PIPE, group=True) as shell:
            child = int(shell.stdout.readline())
            self.assertFalse(has_ended(child))
        wait_until(lambda: has_ended(child), "the child has ended")

    def test_a_program_that_fails_leaves_no_process(self):
        failing = self.spawn(*python("print(Process('sleep', 600).pid); sys.exit(1)"), stdout=subprocess.PIPE)
        child = int(failing.stdout.readline())
        self.assertEqual((failing.wait(), has_ended(child)), (1, True))


class Claims(ProcessCase):
    def take_from_the_block_of(self, port):
        first = port - port % processes._Ports.SIZE
        with unittest.mock.patch.object(processes._Ports, "BLOCKS", range(first, first + 1)):
            return processes._Ports().take(1)

    def test_ports_are_neighbours_and_are_handed_out_once(self):
        rows = [free_ports(count) for count in (1, 7, 65, 7, 16)]
        self.assertEqual([row[-1] - row[0] + 1 for row in rows], [1, 7, 65, 7, 16])
        self.assertEqual(len(set().union(*rows)), 96)

    def test_the_ports_of_another_program_are_taken_although_nothing_listens(self):
        other = self.spawn(*python("print(*free_ports(1), flush=True); input()"),
                           stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.assertRaisesRegex(AssertionError, "no 16 neighbouring ports", self.take_from_the_block_of,
                               int(other.stdout.readline()))

    def test_a_port_in_use_is_not_free(self):
        for kind, port in zip((socket.SOCK_STREAM, socket.SOCK_DGRAM), free_ports(2)):
            self.assertTrue(processes._Ports.is_free(port))
            with socket.socket(type=kind) as user:
                is_tcp = kind == socket.SOCK_STREAM
                user.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, is_tcp)  # Closed connections may linger.
                user.bind(("127.0.0.1", port))
                if is_tcp:
                    user.listen()
                self.assertFalse(processes._Ports.is_free(port))

    def test_a_claim_ends_with_a_program_that_is_killed(self):
        name = self.folder.name
        other = self.spawn(*python(f"claim = exclusive({name!r}); print(flush=True); input()"),
                           stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        other.stdout.readline()
        self.assertIsNone(processes._claim(name))
        other.close()
        exclusive(name).close()


if __name__ == "__main__":
    unittest.main()
