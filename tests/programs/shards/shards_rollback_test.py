#!/usr/bin/env python3
"""A machine of examples/shards returns from a snapshot of its volume that was taken while it was alone."""
import shutil
import unittest

from shards_cluster import Cluster
from shards_repair_test import HASTY, Operated

from integration.volumes import Directory
from support.processes import wait_until


class LongOnceAlone(Operated):
    def test_a_rollback_to_just_after_a_restore_makes_no_second_cluster(self):
        cluster = Cluster(self, 3, HASTY)
        first, *others = cluster.machines
        cluster.start()
        first.insist("groups create 1..2 counter copies 3")
        self.assertEqual(cluster.run("add", "1-2"), (0, "1\n" * 2))
        self.succeed("wait", at=first)
        backup = self.succeed("backup", "backups", at=first)["backup"]
        for machine in cluster.machines:
            machine.process.close()
            shutil.rmtree(machine.directory)
        made = self.succeed("restore", backup, "--into", first.directory)
        for machine in cluster.machines:
            machine.flags = ["--cluster-id", made["cluster_id"]]

        first.start()
        self.assertEqual(cluster.run("add", 1), (0, "2\n"))
        first.process.stop()
        volume = Directory(first)
        volume.take_snapshot()
        cluster.start()
        wait_until(lambda: all(len(machine.groups("here")) == 2 for machine in others), "the groups have grown")
        for machine in cluster.machines:
            self.succeed("wait", at=machine)
        first.process.stop()
        self.assertEqual(cluster.run("add", "1-2"), (0, "3\n2\n"))

        volume.roll_back()
        first.start()
        cluster.machines = [first]  # The client calls this machine first.
        self.assertEqual(cluster.run("add", "1-2"), (0, "4\n3\n"))
        cluster.machines = others
        self.assertEqual(cluster.run("add", "1-2"), (0, "5\n4\n"))
        self.succeed("wait", at=first)


if __name__ == "__main__":
    unittest.main()
