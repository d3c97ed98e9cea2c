#!/usr/bin/env python3
"""Upgrades of real processes. Those of mixed releases are in tests/released."""
import pathlib
import shutil
import unittest

from secure_cluster import AdminCluster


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


if __name__ == "__main__":
    unittest.main()
