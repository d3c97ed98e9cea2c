#!/usr/bin/env python3
"""Without TLS, neither another machine nor another user gets in. All traffic stays in the test's own namespaces."""
import ctypes
import errno
import os
import pathlib
import platform
import signal
import socket
import struct
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from support import machines  # noqa: E402
from support.processes import PATIENCE  # noqa: E402

CALCULATOR = os.environ["SYNOD_CALCULATOR"]
ADVICE = r"synod cert cluster FILE NAME.*--tls FILE.*--insecure"
NOBODY = 65534
# The build may lie in a private folder, so this user may read all files.
AS_NOBODY = ("setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups", "--inh-caps=+dac_read_search",
             "--ambient-caps=+dac_read_search")
OTHER_USER = f"it runs as user {NOBODY}"


class Case(machines.MachinesCase):
    def node(self, *flags, number=1, members="1=127.0.0.1:7101", before=(), **options):
        founding = ("--join",) if number == 9 else ("--found", "automatically", "--set=founding_delay=0s")
        founding += () if "," in members else ("--found-alone",)
        return self.spawn(*before, CALCULATOR, "node", "--id", number, "--cluster", members, "--data", f"data{number}",
                          "--clients", f"127.0.0.1:720{number}", *founding, *flags, log=self.folder / f"{number}.log",
                          **options)

    def calculate(self, *words, at="127.0.0.1:7201", before=(), timeout=PATIENCE, **options):
        """What the client prints."""
        client = self.spawn(*before, CALCULATOR, "client", "--connect", at, "--timeout", f"{timeout}s", *words,
                            log=self.folder / "client.log", **options)
        client.wait(2 * PATIENCE)
        return client.output()


class OtherMachine(Case):
    def test_a_node_that_others_could_reach_does_not_start(self):
        a, = self.machines("a")
        for flags in (("--cluster", f"1={a.address}:7101"), ("--cluster", "1=a:7101"), ("--listen", ":7101"),
                      ("--clients", "0.0.0.0:7201"), ("--clients", f"{a.address}:7201", "--insecure=nodes,http"),
                      ("--listen", "0.0.0.0:7101", "--insecure=clients")):
            for more, status in ((), 3), (("--check-config",), 2):
                with self.subTest(flags=flags, more=more):
                    node = self.node(*flags, *more, before=a.prefix)
                    self.assertEqual(node.wait(PATIENCE), status, node.output())
                    self.assertRegex(node.output(), ADVICE)

    def test_a_port_at_a_loopback_name_does_not_widen_for_a_far_member(self):
        a, b = self.machines("ab")
        a.replace("/etc/hosts", "127.0.0.2 one\n")
        self.node("--insecure", number=2, members=f"1={a.address}:7101,2=b:7101", before=b.prefix)
        node = self.node(members="1=one:7101,2=b:7101", before=a.prefix)
        node.wait_for("other machines cannot call this node")
        node.wait_for("it is not a process of this machine")
        self.assertRegex(a.shell("ss -Hltn sport = 7101"), r"^LISTEN +\d+ +\d+ +127\.0\.0\.2:7101 ")

    def test_the_flag_opens_only_the_ports_that_it_names(self):
        a, b = self.machines("ab")
        self.node("--clients", ":7201", "--insecure=clients", before=a.prefix).wait_for("serving clients")
        self.assertEqual(self.calculate("add", 3, at="a:7201", before=b.prefix), "3\n")
        with self.assertRaises(ConnectionRefusedError):
            socket.create_connection((a.address, 7101), PATIENCE)


class OtherUser(Case):
    def setUp(self):
        super().setUp()
        if subprocess.run([*AS_NOBODY, CALCULATOR, "--help"], capture_output=True, check=False).returncode != 0:
            self.skipTest("only root can run a program as another user")
        os.chown(self.folder, NOBODY, NOBODY)

    def test_another_user_can_neither_write_nor_copy_the_state(self):
        node = self.node()
        self.assertEqual(self.calculate("add", 4711), "4711\n")
        self.assertIn("closed the connection", self.calculate("add", 1, before=AS_NOBODY, timeout=1))
        node.wait_for(f"client: {OTHER_USER}")
        self.node(number=9, members="1=127.0.0.1:7101,9=127.0.0.1:7109", before=AS_NOBODY)
        node.wait_for(f"local caller: {OTHER_USER}")
        self.assertNotIn("4711\n", self.calculate("value stale", at="127.0.0.1:7209", before=AS_NOBODY, timeout=1))
        self.assertEqual(self.calculate("value"), "4711\n")

    def test_a_caller_that_sends_and_closes_at_once_does_not_pass_for_root(self):
        node = self.node()
        self.assertEqual(self.calculate("add", 1), "1\n")
        node.send_signal(signal.SIGSTOP)
        machines.run(*AS_NOBODY, "bash", "-c", "echo add 100 >/dev/tcp/127.0.0.1/7201")
        node.send_signal(signal.SIGCONT)
        self.assertEqual([self.calculate("add", 1) for _ in range(2)], ["2\n", "3\n"])

    def test_nodes_and_clients_do_not_talk_to_another_user_at_a_members_port(self):
        members = "1=127.0.0.1:7101,2=127.0.0.1:7102"
        self.node("--insecure", number=2, members=members, before=AS_NOBODY).wait_for("serving clients")
        self.node(members=members).wait_for(f"no connection with node 2 at 127.0.0.1:7102: {OTHER_USER}")
        self.assertIn(OTHER_USER, self.calculate("add", 1, at="127.0.0.1:7202", timeout=1))

    def test_a_node_serves_its_own_user_and_root(self):
        self.node(before=AS_NOBODY)
        self.assertEqual(self.calculate("add", 1, before=AS_NOBODY), "1\n")
        self.assertEqual(self.calculate("--insecure", "add", 1), "2\n")

    def test_an_insecure_node_serves_another_user(self):
        self.node("--insecure=clients")
        self.assertEqual(self.calculate("add", 1, before=AS_NOBODY), "1\n")


SOCKET_CALL = {"x86_64": 41, "aarch64": 198}.get(platform.machine())


def forbid_netlink(error=errno.EPROTONOSUPPORT):
    """As a sandbox does that lacks NETLINK_SOCK_DIAG."""
    load, skip_unless, finish, fail, allow = 0x20, 0x15, 0x06, 0x50000, 0x7fff0000
    steps = ((load, 0, 0), (skip_unless, 3, SOCKET_CALL), (load, 0, 16), (skip_unless, 1, socket.AF_NETLINK),
             (finish, 0, fail | error), (finish, 0, allow))
    code = ctypes.create_string_buffer(
        b"".join(struct.pack("HBBI", what, 0, skip, value) for what, skip, value in steps))
    no_new_privileges, set_seccomp, prctl, word = 38, 22, ctypes.CDLL(None).prctl, ctypes.c_ulong
    assert prctl(no_new_privileges, word(1), word(0), word(0), word(0)) == 0
    assert prctl(set_seccomp, word(2), struct.pack("HP", len(steps), ctypes.addressof(code))) == 0


class Sandbox(Case):
    def setUp(self):
        super().setUp()
        if SOCKET_CALL is None:
            self.skipTest("the number of the system call is not known here")

    def test_an_error_that_may_pass_lets_nobody_in(self):
        node = self.node(preexec_fn=lambda: forbid_netlink(errno.EIO))
        node.wait_for("serving clients")
        self.assertNotIn("1", self.calculate("add", 1, timeout=1).splitlines())
        node.wait_for("its user is unknown")

    def test_loopback_works_and_the_log_says_once_that_users_are_not_checked(self):
        node = self.node(preexec_fn=forbid_netlink)
        self.assertIn("1", self.calculate("add", 1, preexec_fn=forbid_netlink).splitlines())
        self.assertEqual(self.calculate("add", 1), "2\n")
        self.assertEqual(node.stop(), 0)
        self.assertEqual(node.output().count("cannot name the user"), 1)


if __name__ == "__main__":
    machines.main()
