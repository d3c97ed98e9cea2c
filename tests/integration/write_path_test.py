#!/usr/bin/env python3
"""Real nodes take the fastest path to their disk that works, and say which."""
import os
import pathlib
import subprocess
import sys
import unittest

from cluster import Cluster, Node
from support.processes import wait_until
from volumes import Ext4, last_batches

FASTEST = os.environ["SYNOD_FASTEST_PATH"]  # Of this build.


def add(cluster: Cluster) -> int:
    return int(cluster.settle(f"add 1 as={cluster.operation()}").split()[1])


def wait_for_path(node: Node, path: str) -> None:
    wait_until(lambda: add(node.cluster) and node.status().get("write_path") == path, f"the node writes by {path}")


class ClusterOnExt4(Cluster):
    """The last node has a file system of its own."""

    def make_nodes(self) -> None:
        super().make_nodes()
        self.volume = Ext4(self.nodes[-1])

    def end(self) -> None:
        super().end()
        self.volume.close()


class LongPaths(unittest.TestCase):
    def test_a_node_changes_its_path_between_starts_and_loses_nothing(self) -> None:
        folder, library = os.path.split(os.environ["SYNOD_HANGING_DISK"])  # It refuses io_uring.
        with ClusterOnExt4() as cluster:
            node = cluster[3]
            wait_for_path(node, FASTEST)
            incarnation = node.status()["incarnation"]
            node.kill()
            node.start("--set", "write_path=direct")
            wait_for_path(node, "direct")
            node.kill()
            node.start(LD_LIBRARY_PATH=folder, LD_PRELOAD=library, ASAN_OPTIONS="verify_asan_link_order=0")
            wait_for_path(node, "direct")
            node.kill()
            # With this option, ext4 has no direct writes.
            volume = cluster.volume
            volume.close()
            subprocess.run(["mount", "-o", "loop,data=journal", volume.image, volume.mounted], check=True)
            node.start()
            wait_for_path(node, "buffered")
            wait_until(cluster.all_active, "all nodes vote")
            self.assertEqual(node.status()["incarnation"], incarnation)

    def test_a_frozen_file_system_does_not_block_the_node(self) -> None:
        with ClusterOnExt4() as cluster:
            node = cluster[3]
            wait_for_path(node, FASTEST)
            for _ in range(10):
                add(cluster)
            subprocess.run(["fsfreeze", "--freeze", cluster.volume.mounted], check=True)
            try:
                value = add(cluster)
                wait_until(lambda: int(node.status()["current_write_us"]) > 500_000, "the status shows the write")
            finally:
                subprocess.run(["fsfreeze", "--unfreeze", cluster.volume.mounted], check=True)
            wait_until(lambda: (node.ask("value") or "").startswith(f"ok {value} "), "the node goes on")
            self.assertEqual(node.status()["write_path"], FASTEST)

    def test_a_power_cut_takes_nothing_from_a_reused_segment(self) -> None:
        with ClusterOnExt4(count=1, options=["--found-alone"]) as cluster:
            node = cluster[1]
            for _ in range(3):
                wait_for_path(node, FASTEST)
                # The later, shorter segments lie over the stale batches of the earlier ones.
                inodes = []
                for count in (40, 30, 20, 10, 5):
                    self.assertRegex(node.tell("snapshot") or "", "^ok")
                    value = [add(cluster) for _ in range(count)][-1]
                    inodes.append(last_batches(node.directory)[0].stat().st_ino)
                self.assertIn(inodes[-1], inodes[:-1])
                self.assertTrue(list(node.directory.glob("segment-*.new")))
                cluster.volume.cut_power()
                node.kill()
                cluster.volume.restore_power()
                node.start(*cluster.options)
                self.assertRegex(cluster.settle("value"), f"^ok {value} ")
            self.assertEqual(list(node.directory.glob("damaged-*")), [])


def can_run() -> bool:
    """It needs a loop device, and a kernel that lets this process use io_uring."""
    switch = pathlib.Path("/proc/sys/kernel/io_uring_disabled")
    is_filtered = "Seccomp:\t0" not in pathlib.Path("/proc/self/status").read_text()
    has_ring = not is_filtered and (not switch.exists() or switch.read_text().strip() != "2")
    return os.access("/dev/loop-control", os.W_OK) and has_ring


if __name__ == "__main__":
    if not can_run():
        sys.exit(77)
    unittest.main()
