#!/usr/bin/env python3
"""With default settings, a restored or recovered cluster repeats no round, and never serves beside the old one."""
import re
import unittest

from cluster import add, wait_until
from secure_cluster import AdminCluster
from support.processes import free_ports


class NewCluster(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(AdminCluster())
        self.one, self.two, self.three = self.cluster.nodes
        self.assertEqual(add(self.cluster, 5), "5")
        self.backup = self.synod("backup", self.cluster.folder / "backups")["backup"]

    def synod(self, *words, at=1):
        answer = self.cluster.synod(at, *map(str, words))
        self.assertEqual(answer["exit"], 0, answer)
        return answer

    def start(self, node, *flags):
        node.start(*self.cluster.options_of(node), *flags)

    def stop(self, *nodes):
        for node in nodes:
            node.stop()

    def make(self, verb):
        """Gives node 1 the directory of a new cluster."""
        source = self.backup if verb == "restore" else self.one.directory
        self.one.directory = self.cluster.folder / "new-1"
        self.identity = self.synod(verb, source, "--into", self.one.directory)["cluster_id"]

    def begin(self, verb):
        """Node 1 runs the new cluster, and serves reads."""
        self.make(verb)
        self.start(self.one, "--cluster-id", self.identity)
        wait_until(lambda: (self.one.ask("value") or "").startswith("ok 5 "), "node 1 serves reads")

    def join(self, *nodes):
        for node in nodes:
            node.directory = self.cluster.folder / f"new-{node.number}"
            self.start(node, "--cluster-id", self.identity)
        wait_until(self.cluster.all_active, "the members have joined")

    def remove_the_others(self):
        for number in (2, 3):
            self.synod("members", "remove", number, "force")
        wait_until(lambda: self.one.status()["members"] == "1", "node 1 is the only member")


class LongRounds(NewCluster):
    def take_lease(self, at):
        def take():
            return re.search(r"token\W+(\d+)", str(self.cluster.synod(at, "ask", "lease", "take", "till", "1h")))
        return int(wait_until(take, "a lease")[1])

    def check_tokens_rise(self, verb):
        """Node 1 misses the last entries of the old cluster, among them a lease."""
        self.stop(self.one)
        for _ in range(20):
            add(self.cluster, 1)
        old = self.take_lease(2)
        self.two.kill()
        self.three.kill()
        self.begin(verb)
        self.join(self.two, self.three)
        self.assertGreater(self.take_lease(1), old)
        self.assertEqual(add(self.cluster, 1), "6")

    def test_tokens_rise_after_a_recovery(self):
        self.assertEqual(add(self.cluster, 0), "5")  # So entries follow the snapshot of the backup.
        self.assertRegex(self.one.ask("value"), "^ok 5 ")
        self.check_tokens_rise("recover")

    def test_tokens_rise_after_a_restore(self):
        self.check_tokens_rise("restore")


class LongWrites(NewCluster):
    def setUp(self):
        super().setUp()
        self.stop(*self.cluster.nodes)
        self.begin("restore")
        self.assertRegex(self.one.ask("add 100 within=1s"),
                         f"^failed .*Start node 2, node 3 .* cluster id {self.identity}"
                         ".*are fixed, run `synod members remove")

    def test_they_wait_until_the_members_have_joined(self):
        self.join(self.two, self.three)
        self.assertEqual(add(self.cluster, 1), "6")

    def test_they_wait_until_the_members_are_removed(self):
        self.remove_the_others()
        self.assertEqual(add(self.cluster, 1), "6")


class LongOldCluster(NewCluster):
    def test_its_nodes_yield_to_a_cluster_that_takes_writes_and_remember_it(self):
        self.stop(*self.cluster.nodes)
        self.begin("recover")
        self.remove_the_others()
        for _ in range(2):
            for node in self.two, self.three:
                node.log.unlink()
                self.start(node)
            for node in self.two, self.three:
                wait_until(lambda: not node.is_running(), f"node {node.number} stops")
                self.assertIn(f"retired: cluster {self.identity}", node.says())
            self.one.kill()  # The second start must fail without it.

    def test_a_restored_copy_yields_to_its_quorum(self):
        self.stop(self.one)
        self.make("restore")
        self.start(self.one, "--cluster-id", self.identity)
        wait_until(lambda: not self.one.is_running(), "the copy stops")
        self.assertIn("a quorum of the old cluster", self.one.says())
        self.assertEqual(add(self.cluster, 1), "6")

    def test_a_drill_at_one_members_address_yields_to_the_old_nodes_that_call_it(self):
        self.stop(self.one)
        self.make("restore")
        first = self.cluster.members.split(",")[0]
        self.one.members = "{},2=127.0.0.1:{},3=127.0.0.1:{}".format(first, *free_ports(2))
        self.start(self.one, "--cluster-id", self.identity)
        wait_until(lambda: not self.one.is_running(), "the copy stops")
        self.assertIn("a quorum of the old cluster", self.one.says())
        self.assertEqual(add(self.cluster, 1), "6")

    def test_a_source_of_the_recovery_does_not_start_again(self):
        self.stop(*self.cluster.nodes)
        old = self.one.directory
        self.synod("recover", old)
        self.assertFalse((old / "violation").exists())
        self.synod("recover", old, "--into", self.cluster.folder / "given-up")
        self.make("recover")
        self.one.directory = old
        self.start(self.one)
        wait_until(lambda: not self.one.is_running(), "node 1 refuses")
        self.assertIn(f"retired: cluster {self.identity} was recovered from it", self.one.says())


if __name__ == "__main__":
    unittest.main()
