#!/usr/bin/env python3
"""Upgrades of real processes. Those of mixed releases are in tests/released."""
import pathlib
import shutil
import unittest

from cluster import wait_until
from secure_cluster import AdminCluster


def snapshot_format(cluster, number):
    """The first byte after the header of a backup's snapshot."""
    folder = cluster.folder / "backups"
    return pathlib.Path(cluster.synod(number, "backup", folder)["backup"]).read_bytes()[64]


class LongOldFiles(unittest.TestCase):
    """A calculator of format 6 wrote the journal in format6.tar.xz: `add 5`, a snapshot, and `mul 3`."""

    def test_the_format_rises_by_itself(self):
        cluster = AdminCluster(1)
        self.addCleanup(cluster.__exit__, None)
        cluster.make_nodes()
        node = cluster[1]
        shutil.unpack_archive(pathlib.Path(__file__).parent / "format6.tar.xz", cluster.folder / "old")
        self.assertEqual(cluster.synod(1, "recover", "old", "--into", node.directory)["exit"], 0)
        node.start(*cluster.options_of(node))
        cluster.shell("synod --admin 1.sock wait")
        wait_until(lambda: node.status()["version"] == "11/0", "the format rises")
        self.assertEqual(snapshot_format(cluster, 1), 11)
        node.kill()
        node.start(*cluster.options_of(node))
        self.assertRegex(cluster.settle("value"), r"^ok \D*15\b")
        self.assertEqual(node.status()["version"], "11/0")


class LongRemoval(unittest.TestCase):
    def test_a_quiet_cluster_does_not_ask_a_removed_node(self):
        cluster = self.enterContext(AdminCluster())
        cluster[3].kill()
        cluster.settle("add 1")
        cluster.shell("export SYNOD_ADMIN=1.sock; synod members remove 3; synod wait")
        for command in ("versions", "upgrade"):
            self.assertEqual(cluster.synod(1, command)["text"], "version=11/0 node1=11/0 node2=11/0")


if __name__ == "__main__":
    unittest.main()
