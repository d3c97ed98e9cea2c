#!/usr/bin/env python3
"""A query that hangs or kills its node does not reach every node, and other queries are still answered.

SYNOD_QUESTIONED names the program of questioned.cpp, and SYNOD_COMMAND the command `synod`.
"""
import os
import pathlib
import re
import signal
import subprocess
import sys
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from support.processes import PATIENCE, ProcessCase, free_ports, wait_until  # noqa: E402

PROGRAM, COMMAND = os.environ["SYNOD_QUESTIONED"], os.environ["SYNOD_COMMAND"]
LOST = "was lost while the state's answer() ran"


class Cluster(ProcessCase):
    state, uses_tls = "memory", False

    def setUp(self):
        super().setUp()
        if self.uses_tls:
            for words in ("init certs questioned", "node certs 1 2 3", "user certs ann"):
                subprocess.run([COMMAND, "cert", *words.split()], cwd=self.folder, capture_output=True, check=True)
        self.members, self.ports = ([f"127.0.0.1:{port}" for port in free_ports(3)] for _ in range(2))
        self.nodes = [self.start_node(place) for place in range(3)]

    def start_node(self, place):
        return self.start(f"node-{place + 1}", "serve", self.state, place + 1, self.ports[place], *self.members)

    def restart_after(self, query):
        node = wait_until(lambda: self.reached_by(query), "a node is inside answer()")[0]
        node.wait()
        place = self.nodes.index(node)
        self.nodes[place] = self.start_node(place)

    def start(self, name, *words):
        return self.spawn("prlimit", "--core=0", PROGRAM, *words, log=self.folder / f"{name}.log",
                          environment={"CERTIFICATES": f"certs/{name}"} if self.uses_tls else {},
                          stdin=subprocess.PIPE, text=True)

    def connect(self, *words, patience=PATIENCE // 4):
        self.client = self.start("user-ann", "call", self.state, ",".join(self.ports), patience, *words)
        self.expect_service("first")

    def send(self, verb, *names, timeout=PATIENCE):
        print(*(f"{verb} {name} {timeout}" for name in names), sep="\n", file=self.client.stdin, flush=True)

    def result(self, name):
        return wait_until(lambda: re.search(f"(?m)^{name}: (.*)\n", self.client.output()), f"{name} ends")[1]

    def reached_by(self, query):
        return [node for node in self.nodes if f"answering {query}\n" in node.output()]

    def hold(self, **how):
        self.send("ask", "hold", **how)
        return wait_until(lambda: self.reached_by("hold"), "a node is inside answer()")[0]

    def expect_service(self, name):
        self.send("append", f"{name}-entry")
        self.assertEqual(self.result(f"{name}-entry"), "applied")
        self.send("ask", name)
        self.assertEqual(self.result(name), "answered")


class Deaths(Cluster):
    def test_a_query_kills_only_one_node_if_that_is_restarted(self):
        self.connect()
        self.send("ask", "abort")
        self.restart_after("abort")
        self.assertIn(LOST, self.result("abort"))
        self.expect_service("later")
        self.assertEqual(len(self.reached_by("abort")), 1)

    def test_a_query_whose_node_merely_died_is_answered_elsewhere(self):
        self.connect()
        node = self.reached_by("first")[0]
        node.send_signal(signal.SIGSTOP)
        os.waitpid(node.pid, os.WUNTRACED)
        asked = self.client.output().count("ask a linearizable")
        self.send("ask", "innocent")
        wait_until(lambda: self.client.output().count("ask a linearizable") > asked, "the query has left")
        node.close()
        self.assertEqual(self.result("innocent"), "answered")


class Blame(Cluster):
    def test_the_queries_around_a_deadly_one_are_answered(self):
        self.connect()
        names = [f"innocent-{place}" for place in range(400)]
        self.send("ask", *names[:100], "abort", *names[100:])
        self.restart_after("abort")
        self.assertIn(LOST, self.result("abort"))
        self.assertEqual({self.result(name) for name in names}, {"answered"})
        self.assertEqual(len(self.reached_by("abort")), 1)

    def test_an_exception_is_no_death(self):
        self.connect()
        self.send("ask", "throw")
        self.assertIn("no such account", self.result("throw"))

    def test_a_trusted_query_is_repeated(self):
        self.connect("trust")
        self.hold().close()
        (self.folder / "released").touch()
        self.assertEqual(self.result("hold"), "answered")


class LongMemory(Deaths):
    def test_a_query_hangs_one_node(self):
        self.connect(patience=2)
        self.hold(timeout=8)
        self.assertIn("answer() has not returned", self.result("hold"))
        self.expect_service("later")
        self.assertEqual(len(self.reached_by("hold")), 1)

    def test_a_slow_query_is_answered_and_holds_nothing_up(self):
        self.connect(patience=2)
        self.hold()
        self.expect_service("meanwhile")
        self.assertEqual(len(self.reached_by("hold")), 1)
        (self.folder / "released").touch()
        self.assertEqual(self.result("hold"), "answered")

    def test_a_query_kills_two_nodes_if_none_is_restarted(self):
        self.connect()
        self.send("ask", "abort")
        self.assertIn(LOST, self.result("abort"))
        self.assertEqual(len(self.reached_by("abort")), 2)

    def test_a_slow_query_whose_node_is_killed_is_answered_elsewhere(self):
        self.connect()
        self.hold().close()
        (self.folder / "released").touch()
        self.assertEqual(self.result("hold"), "answered")

    def test_a_query_that_stayed_behind_outlasts_its_node(self):
        self.connect(patience=2)
        node = self.hold()
        self.expect_service("meanwhile")
        node.close()
        (self.folder / "released").touch()
        self.assertEqual(self.result("hold"), "answered")


class LongDiskWithTls(LongMemory):
    state, uses_tls = "disk", True


class LongGroups(LongMemory, Blame):
    state = "groups"


class LongBlameWithTls(Blame):
    uses_tls = True


if __name__ == "__main__":
    unittest.main()
