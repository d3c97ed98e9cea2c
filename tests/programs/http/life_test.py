#!/usr/bin/env python3
"""Servers whose state has no line for it stop as planned, and change their members."""
import concurrent.futures
import contextlib
import http.client
import os
import struct
import unittest
import unittest.mock

from native import NativeClient
from servers import QUICK, HttpCase, Node, call, synod, wait_until

CALLERS = 8


class PlannedStop(HttpCase):
    def append_over_http(self, node, prefix, answered):
        connection = node.connect()
        with contextlib.suppress(OSError, http.client.HTTPException):
            while (reply := call(connection, "POST", f"{prefix}/append?timeout=60s", b"x")).status == 200:
                answered.append(reply.value)
            self.expect_problem(reply, 503, fate="did-not-happen")

    def append_natively(self, client, session, answered):
        with contextlib.suppress(OSError, struct.error):
            number = 1
            while isinstance(outcome := client.append(session, number, b"x"), bytes):
                answered.append(outcome)
                number += 1
            self.assertEqual(outcome, ("kShutDown", "kDidNotHappen"))

    def stop_under_load(self, node, name="desk", prefix=""):
        """Returns how many appends were acknowledged. The node runs again afterwards."""
        over_http, natively = [], []
        clients = [NativeClient(self, node, name) for _ in range(CALLERS)]
        sessions = [client.open(int.from_bytes(os.urandom(4)) + 1) for client in clients]
        with concurrent.futures.ThreadPoolExecutor(2 * CALLERS) as pool:
            calls = [pool.submit(self.append_over_http, node, prefix, over_http) for _ in range(CALLERS)]
            calls += [pool.submit(self.append_natively, *each, natively) for each in zip(clients, sessions)]
            try:
                wait_until(lambda: min(len(over_http), len(natively)) > 50, "both kinds of clients append")
            finally:
                status = node.process.stop()
        self.assertEqual(status, 0)
        for each in calls:
            each.result()
        node.start()
        node.wait()
        return len(over_http) + len(natively)

    def count_at(self, node, prefix=""):
        def book():
            reply = node.call("GET", f"{prefix}/query")
            return reply.status == 200 and reply.value
        return wait_until(book, "the node answers").count(b":x;")

    def test_every_append_that_takes_effect_is_acknowledged_at_leader_and_followers(self):
        nodes = self.start("desk", 3)
        acknowledged = sum(self.stop_under_load(node) for node in nodes)
        self.assertEqual(self.count_at(nodes[0]), acknowledged)

    def test_so_it_is_in_a_group(self):
        with unittest.mock.patch.dict(os.environ, SYNOD_DESK_GROUPS="1"):
            node, = self.start("desk")
            synod("--admin", node.admin, "groups", "create", 1, "desk", "copies", 1)
            self.assertEqual(self.count_at(node, "/groups/1"), 0)
            acknowledged = self.stop_under_load(node, "desk/1", "/groups/1")
        self.assertEqual(self.count_at(node, "/groups/1"), acknowledged)


class Members(HttpCase):
    def test_a_node_joins_and_the_members_survive_a_snapshot(self):
        first, = self.start("stock")
        self.assertEqual(first.append({"amount": 5}).value, 5)
        second = Node(self, 2)
        second.command = [
            first.command[0], "--id", 2, "--join", "--data", "second", "--admin", second.admin,
            "--cluster", f"1=127.0.0.1:{first.peers_port},2=127.0.0.1:{second.peers_port}",
            "--clients", f"127.0.0.1:{second.clients_port}", "--http", f"127.0.0.1:{second.port}",
            *(word for each in QUICK if each.startswith("tuning.") for word in ("--set", each))]
        second.start()
        wait_until(lambda: "2=127.0.0.1" in first.tell(f"member add 2=127.0.0.1:{second.peers_port}"),
                   "the change is recorded")
        second.wait()
        wait_until(lambda: first.tell("members").count(",voter,") == 2, "both nodes vote")
        self.assertRegex(first.tell("snapshot"), "^ok")
        self.assertEqual(first.process.stop(), 0)
        first.start()
        first.wait()
        self.assertEqual(first.tell("members").count(",voter,"), 2)
        self.assertEqual(second.append({"amount": 1}).value, 6)


if __name__ == "__main__":
    unittest.main()
