#!/usr/bin/env python3
"""Upgrades of real processes. Those from format 7 are in tests/released."""
import os
import pathlib
import shutil
import unittest

from cluster import PROGRAM
from secure_cluster import AdminCluster
from support.processes import PATIENCE, wait_until


def snapshot_format(cluster, number):
    """The first byte after the header of a backup's snapshot."""
    folder = cluster.folder / "backups"
    return pathlib.Path(cluster.synod(number, "backup", folder)["backup"]).read_bytes()[64]


class LongOldFiles(unittest.TestCase):
    """A calculator of format 6 wrote the journal in format6.tar.xz: `add 5`, a snapshot, and `mul 3`."""

    def test_the_format_changes_only_with_the_upgrade(self):
        cluster = AdminCluster(1)
        self.addCleanup(cluster.__exit__, None)
        cluster.make_nodes()
        node = cluster[1]
        shutil.unpack_archive(pathlib.Path(__file__).parent / "format6.tar.xz", cluster.folder / "old")
        self.assertEqual(cluster.synod(1, "recover", "old", "--into", node.directory)["exit"], 0)
        node.start(*cluster.options_of(node))
        cluster.shell("synod --admin 1.sock wait")
        self.assertEqual(cluster.synod(1, "versions")["text"], "version=6/0 node1=10/0")
        self.assertEqual(snapshot_format(cluster, 1), 6)
        self.assertEqual(cluster.synod(1, "upgrade")["version"], "10/0")
        self.assertEqual(snapshot_format(cluster, 1), 10)
        node.kill()
        node.start(*cluster.options_of(node))
        self.assertRegex(cluster.settle("value"), r"^ok \D*15\b")
        self.assertEqual(node.status()["version"], "10/0")


class LongRemoval(unittest.TestCase):
    def test_a_quiet_cluster_does_not_ask_a_removed_node(self):
        cluster = self.enterContext(AdminCluster())
        cluster[3].kill()
        cluster.settle("add 1")
        cluster.shell("export SYNOD_ADMIN=1.sock; synod members remove 3; synod wait")
        for command in ("versions", "upgrade"):
            self.assertEqual(cluster.synod(1, command)["text"], "version=10/0 node1=10/0 node2=10/0")


class OldProgram(unittest.TestCase):
    """`.ci/run neighbour` builds a calculator of format 6 for this test."""

    def setUp(self):
        self.old = os.environ["SYNOD_OLD_CALCULATOR"]
        self.cluster = AdminCluster()
        self.cluster.program = self.old
        self.sum = 0
        self.enterContext(self.cluster)

    def restart(self, program, *numbers, wipe=False):
        self.cluster.program = program
        for node in map(self.cluster.__getitem__, numbers):
            node.stop()
            if wipe:
                node.forget()
            node.start(*self.cluster.options_of(node))
            self.cluster.shell(f"export SYNOD_ADMIN={node.number}.sock; synod wait; synod snapshot")
            self.sum += 1
            self.assertRegex(self.cluster.settle(f"add 1 as={self.cluster.operation()}"), rf"^ok \D*{self.sum}\b")

    def test_a_cluster_goes_forward_and_back_until_its_upgrade(self):
        self.restart(PROGRAM, 1, wipe=True)
        self.restart(PROGRAM, 2)
        self.assertIn("node 3 does not answer", self.cluster.synod(1, "upgrade")["text"])
        self.restart(PROGRAM, 3)
        self.restart(self.old, 3, wipe=True)
        self.restart(self.old, 2, 1)
        self.restart(PROGRAM, 1, 2, 3)
        self.assertEqual(self.cluster.synod(2, "upgrade")["version"], "10/0")
        self.restart(PROGRAM, 3)
        self.cluster[3].stop()
        self.cluster.program = self.old
        self.cluster[3].start()
        self.assertNotEqual(self.cluster[3].process.wait(PATIENCE), 0)
        self.restart(PROGRAM, 3)

    def test_old_and_new_founders_choose_the_old_format(self):
        self.cluster.end()
        for node, self.cluster.program in zip(self.cluster.nodes, (PROGRAM, PROGRAM, self.old)):
            node.start()
        wait_until(self.cluster.all_active, "the founding")
        self.assertEqual(self.cluster[1].status()["version"], "6/0")


if __name__ == "__main__":
    unittest.main()
