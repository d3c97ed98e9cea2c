#!/usr/bin/env python3
"""Machines with many groups behind proxies that are stuck, and a machine that lacks processor time."""
import contextlib
import signal
import threading
import unittest

from shards_cluster import Cluster

from integration.proxy import Proxy
from support.processes import ProcessCase, free_ports, wait_until

GROUPS = 30


class LongWedgedProxy(ProcessCase):
    """The machines are listed at proxies, as in a service mesh."""

    def setUp(self):
        super().setUp()
        self.cluster = Cluster(self, 3)
        self.proxies = []
        for machine in self.cluster.machines:
            self.proxies.append(Proxy(machine.ports[0], *free_ports(1)))
            self.addCleanup(self.proxies[-1].close)
            machine.flags = ["--listen", f"127.0.0.1:{self.proxies[-1].target}"]
        self.cluster.start()
        self.cluster.machines[0].insist(f"groups create 1..{GROUPS} counter copies 3")
        self.add_to_all(expecting=1)

    def add_to_all(self, expecting):
        self.assertEqual(self.cluster.run("add", f"1-{GROUPS}"), (0, f"{expecting}\n" * GROUPS))

    def wedge(self):
        for proxy in self.proxies:
            proxy.wedge()

    def all_rest(self):
        return all(each.insist("status")["groups_resting"] == str(GROUPS) for each in self.cluster.machines)

    def check_redials(self):
        logs = "".join(each.process.output() for each in self.cluster.machines)
        self.assertRegex(logs, r"has not answered for \d+ ms, so this node dials it again")

    def test_busy_groups_go_on_and_lose_nothing(self):
        worker = self.spawn(*self.cluster.client("work", f"1-{GROUPS}"), log=self.folder / "worker")

        def passes():
            self.assertTrue(worker.is_running(), worker.output()[-1000:])
            return worker.output().count("\n")
        for _ in range(3):
            self.wedge()
            goal = passes() + 3
            wait_until(lambda goal=goal: passes() >= goal, "all groups take appends again")
        self.check_redials()

    def test_groups_at_rest_take_appends_and_rest_again(self):
        wait_until(self.all_rest, "all groups rest")
        self.wedge()
        self.add_to_all(expecting=2)
        wait_until(self.all_rest, "all groups rest again")
        self.check_redials()


@contextlib.contextmanager
def starving(process):
    """The process runs for only a quarter of the time."""
    has_ended = threading.Event()

    def starve():
        while not has_ended.wait(0.05):
            process.send_signal(signal.SIGSTOP)
            has_ended.wait(0.15)
            process.send_signal(signal.SIGCONT)
    thread = threading.Thread(target=starve)
    thread.start()
    try:
        yield
    finally:
        has_ended.set()
        thread.join()


class LongStarvedMachine(ProcessCase):
    def test_it_is_named_and_leads_no_busy_group_until_it_is_fast_again(self):
        cluster = Cluster(self, 3)
        cluster.start()
        first, _, third = cluster.machines
        first.insist(f"groups create 1..{GROUPS} counter copies 3")

        def leads():
            return int(third.insist("status")["groups_leading"])
        self.assertEqual(cluster.run("add", f"1-{GROUPS}")[0], 0)
        wait_until(lambda: leads() == GROUPS // 3, "machine 3 leads its share")
        with starving(third.process):
            wait_until(lambda: cluster.run("add", f"1-{GROUPS}")[0] == 0 and leads() == 0, "machine 3 leads nothing",
                       pause=1)  # A heavy load would excuse the delays.
            wait_until(lambda: first.insist("status").get("slow") == "3", "machine 3 is named")
        wait_until(lambda: leads() == GROUPS // 3, "its leads return")
        self.assertRegex(third.process.output(), r"(?s)this machine is slow.*this machine is fast again")


if __name__ == "__main__":
    unittest.main()
