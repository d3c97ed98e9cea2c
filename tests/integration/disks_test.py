#!/usr/bin/env python3
"""Real nodes whose volumes go missing, or whose files rot while they run."""
import os
import subprocess
import unittest

from cluster import Cluster
from support.processes import PATIENCE, wait_until
from volumes import flip_bit_in_batch


class CommandedCluster(Cluster):
    """Its nodes have the default settings. Entering it does not found it."""
    founds_automatically = False

    def __enter__(self):
        self.make_nodes()
        return self

    def start(self, *numbers):
        for number in numbers:
            self[number].start(*self.options_of(self[number]))
        for number in numbers:
            wait_until(self[number].status, "the node answers")

    def found(self, number, *words):
        return self.synod(number, "found", *words)

    def synod(self, number, *words):
        return subprocess.run([os.environ["SYNOD_COMMAND"], "--admin", self[number].directory, *words],
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=PATIENCE,
                              check=False)

    def move_volumes(self, old, new):
        for node in self.nodes:
            node.stop()
            node.directory.with_suffix(old).rename(node.directory.with_suffix(new))


class LongUnsure(unittest.TestCase):
    def test_wait_says_for_whom_the_cluster_waits_and_ends_when_the_node_is_sure(self):
        with CommandedCluster() as cluster:
            def wait(number, seconds):
                command = [os.environ["SYNOD_COMMAND"], "--admin", cluster[number].directory]
                return subprocess.run([*command, "--timeout", str(seconds), "wait"], stdout=subprocess.PIPE,
                                      stderr=subprocess.STDOUT, text=True, timeout=2 * PATIENCE, check=False)

            cluster.start(1, 2, 3)
            self.assertEqual(cluster.found(1).returncode, 0)
            wait_until(cluster.all_active, "all nodes vote")
            for node in cluster.nodes:
                node.stop()
            cluster[2].start(*cluster.options_of(cluster[2]), "--doubt", "every-start")
            wait_until(cluster[2].status, "the node answers")
            self.assertIn("this node waits to be admitted again", wait(2, 1).stdout)
            cluster.start(1)
            wait_until(lambda: cluster[1].status()["detail"], "node 1 hears node 2")
            self.assertIn("the cluster waits for node 3", wait(1, 1).stdout)
            cluster.start(3)
            self.assertEqual(wait(2, int(PATIENCE)).returncode, 0)
            self.assertNotIn("votes", cluster[2].status())


class Founding(unittest.TestCase):
    def test_nodes_without_their_volumes_wait_and_a_failed_command_names_the_missing_founder(self):
        with CommandedCluster() as cluster:
            for node in cluster.nodes:
                node.start()
            founded = cluster.found(2)
            self.assertEqual(founded.returncode, 0, founded.stdout)
            self.assertEqual(cluster.settle(f"add 7 as={cluster.operation()}").split()[:2], ["ok", "7"])
            self.assertTrue(cluster.all_active())
            identity = cluster[1].status()["cluster_id"]
            self.assertIn(identity, founded.stdout)
            for node in cluster.nodes:
                wait_until(lambda node=node: f"founded cluster {identity} on command" in node.says(), "the log says so")
                self.assertNotIn("no command", node.says())
            again = cluster.found(1)
            self.assertEqual(again.returncode, 1)
            self.assertIn(f"already belongs to cluster {identity}", again.stdout)

            cluster.move_volumes("", ".unmounted")
            cluster.start(1, 2)
            expired = cluster.synod(1, "ask", "found")
            self.assertEqual(expired.returncode, 1)
            self.assertIn("waiting to hear from node 3", expired.stdout)
            cluster.start(3)
            wait_until(lambda: "node 3" not in cluster[1].status()["detail"], "node 1 hears node 3")
            # Longer than the founding delay of node 3.
            self.assertFalse(cluster[1].ask("value within=4s").startswith("ok"))
            for node in cluster.nodes:
                self.assertEqual(node.status()["cluster_id"], "none")
                self.assertIn("`synod found`", node.status()["detail"])
            cluster[3].wait_to_say("`synod found`")

            cluster.move_volumes("", ".empty")
            for node in cluster.nodes[:2]:
                node.directory.with_suffix(".unmounted").rename(node.directory)
            cluster.start(1, 2, 3)
            wait_until(cluster.all_active, "the empty node joins")
            self.assertEqual(cluster[3].status()["cluster_id"], identity)
            self.assertEqual(cluster.settle("value").split()[:2], ["ok", "7"])

    def test_a_single_founder_needs_the_word_alone(self):
        with CommandedCluster(1) as cluster:
            cluster.start(1)
            refused = cluster.found(1)
            self.assertEqual(refused.returncode, 1)
            self.assertIn("`synod found alone`", refused.stdout)
            self.assertEqual(cluster.found(1, "alone").returncode, 0)
            self.assertRegex(cluster[1].ask("add 2"), "^ok 2 ")


class Scrubbing(unittest.TestCase):
    def test_damage_at_every_node_of_an_idle_cluster_is_repaired(self):
        with Cluster() as cluster:
            for _ in range(40):
                self.assertTrue(cluster.settle(f"add 1 as={cluster.operation()}").startswith("ok"))
            identities = [node.status()["incarnation"] for node in cluster.nodes]
            for node in cluster.nodes:
                node.wait_to_say("warning: the new cluster .* was founded")
                flip_bit_in_batch(node.directory, 5 * node.number)
            for node in cluster.nodes:
                wait_until(lambda node=node: node.status()["damage_repaired"] == "1", "the repair")
                node.wait_to_say("storage is damaged .segment-0+[12], offset")
                self.assertGreater(int(node.status()["scrubbed"]), 0)
            for node in cluster.nodes:
                self.assertEqual(node.stop(), 0)
            for node in cluster.nodes:
                node.start()
            self.assertEqual(cluster.settle("value").split()[:2], ["ok", "40"])
            wait_until(cluster.all_active, "all nodes vote")
            self.assertEqual([node.status()["incarnation"] for node in cluster.nodes], identities)


if __name__ == "__main__":
    unittest.main()
