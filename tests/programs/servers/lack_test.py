#!/usr/bin/env python3
"""A lack of a thread, a descriptor, a directory or a lock is an error with its cause, and ends no running node."""
import errno
import itertools
import mmap
import os
import shutil
import signal
import struct
import unittest

from programs import ABCAST, CALCULATOR, CONSOLE, EXAMPLES, LEDGER, SYNOD, Case
from support.processes import PATIENCE, free_ports, wait_until

FOR_EVER = 1 << 62


class LackCase(Case):
    def setUp(self):
        super().setUp()
        self.peers, self.clients, self.monitor = (f"127.0.0.1:{port}" for port in free_ports(3))
        with open(self.folder / "plan", "w+b") as file:
            file.truncate(24)
            self.plan = self.enterContext(mmap.mmap(file.fileno(), 24))
        self.lacking = {"LD_PRELOAD": os.environ["SYNOD_LACKING_SYSTEM"], "SYNOD_LACK": str(self.folder / "plan")}

    def refuse(self, countdown=0, repeats=0, error=0):
        """See Plan in lacking_system.cpp."""
        self.plan[:] = struct.pack("3q", countdown, repeats, error)

    def error(self):
        return struct.unpack("3q", self.plan)[2]

    def start(self, *program):
        """Returns when the node serves, or has ended."""
        node = self.spawn(*program, "--id=1", f"--cluster=1={self.peers}", "--clients", self.clients, "--monitor",
                          self.monitor, "--data=node/data", "--admin=admin.sock", "--found-alone", "--set",
                          "founding_delay=0", "--found=automatically", log=self.folder / "log",
                          environment=self.lacking)
        wait_until(lambda: "serving clients" in node.output() or not node.is_running(), "the node serves or ends")
        return node

    def admin(self, *words):
        return SYNOD, "--admin=admin.sock", *words

    def insist(self, node, command):
        wait_until(lambda: self.call(*command).returncode == 0 or not node.is_running(), command, pause=0.1)
        self.assertTrue(node.is_running(), node.output())


class NoThreads(LackCase):
    def test_a_start_names_the_cause(self):
        self.refuse(repeats=FOR_EVER, error=errno.EAGAIN)
        node = self.spawn(CALCULATOR, "node", "--id=1", f"--cluster=1={self.peers}", "--clients", self.clients,
                          "--data=data", log=self.folder / "log", environment=self.lacking)
        self.assertEqual(node.wait(PATIENCE), 3)
        self.assertRegex(node.output(), f"cannot start: .*{os.strerror(errno.EAGAIN)}")

    def test_a_state_on_disk_is_read_and_the_log_goes_on(self):
        node, client = self.start(LEDGER, "node"), (LEDGER, "--connect", self.clients)
        self.insist(node, self.admin("wait"))
        self.refuse(repeats=FOR_EVER, error=errno.EAGAIN)
        self.assertEqual(self.call(*client, "sql", "SELECT 6 * 7").stdout.split()[-1:], ["42"])
        node.wait_for("works on the node's thread, which delays the node: cannot start a thread")
        node.send_signal(signal.SIGHUP)
        node.wait_for("reloaded")
        self.refuse()
        self.assertEqual(self.call(*client, "sql", "SELECT 6 * 8").stdout.split()[-1:], ["48"])
        self.assertEqual(node.stop(), 0)


class Programs(LackCase):
    def test_they_say_that_they_lack_descriptors(self):
        for command in ((CALCULATOR, "client", "--connect", self.clients, "value"), (ABCAST, "demo", "--submit=a"),
                        (CONSOLE,), (EXAMPLES / "chat/synod-chat-client", "--connect", self.clients)):
            with self.subTest(command[0].name):
                self.refuse(repeats=FOR_EVER, error=errno.EMFILE)
                done = self.call(*command, environment=self.lacking)
                self.assertEqual(done.returncode, 3, done.stderr)
                self.assertIn(os.strerror(errno.EMFILE), done.stderr)


class EachCall(LackCase):
    """A node starts, works and stops, again and again. Each time a later call fails, with the next two of its kind."""

    def live(self):
        node = self.start(*self.program)
        if "serving clients" not in node.output():
            self.assertEqual(node.wait(PATIENCE), 3, node.output())
            self.assertIn(os.strerror(self.error()), node.output())
            self.refuse(error=self.error())
            node = self.start(*self.program)
        try:
            for command in self.work():
                self.insist(node, command)
            self.assertEqual(node.stop(), 0, node.output())
        finally:
            node.close()

    def test_each_call_fails_in_turn(self):
        for number in itertools.count(1):
            shutil.rmtree(self.folder / "node", ignore_errors=True)
            self.refuse(countdown=number, repeats=2)
            with self.subTest(call=number):
                self.live()
            if not self.error():
                break
        self.assertGreater(number, 20)


class LongCalculator(EachCall):
    program = CALCULATOR, "node"

    def work(self):
        return ((CALCULATOR, "client", "--connect", self.clients, "add 1"), self.admin("snapshot"),
                self.admin("backup", "node/backups"))


class LongLedger(EachCall):
    program = LEDGER, "node"

    def work(self):
        return ((LEDGER, "--connect", self.clients, "sql", "SELECT 1"), self.admin("snapshot"),
                self.admin("backup", "node/backups"))


class LongShards(EachCall):
    program = EXAMPLES / "shards/synod-shards-server", "--threads=3"

    def work(self):
        return (self.admin("groups", "create", "1..2", "counter", "copies", "1"),
                (EXAMPLES / "shards/synod-shards-client", "--connect", self.clients, "add", "1-2"),
                self.admin("backup", "node/backups"))


if __name__ == "__main__":
    unittest.main()
