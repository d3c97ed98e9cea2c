#!/usr/bin/env python3
"""With default settings, a start trusts its journal only if the mark outside the volume vouches for it."""
import os
import pathlib
import re
import shutil
import subprocess
import unittest
import urllib.error
import urllib.request

from cluster import Cluster, add, wait_until
from support.processes import PATIENCE, free_ports


def mark_of(node):
    maps = pathlib.Path(f"/proc/{node.process.pid}/maps").read_text()
    return pathlib.Path(re.search(r"(?m)/dev/shm/synod-mark-\w+$", maps)[0])


def synod(node, *words):
    return subprocess.run([os.environ["SYNOD_COMMAND"], "--admin", node.directory, *words], stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, timeout=2 * PATIENCE, check=False)


def readiness(port):
    try:
        with urllib.request.urlopen(f"http://127.0.0.1:{port}/ready", timeout=PATIENCE) as response:
            return response.read().decode()
    except urllib.error.HTTPError as refusal:
        return refusal.read().decode()


class Freshness(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(Cluster())
        self.assertEqual(add(self.cluster, 1), "1")
        self.assertEqual(synod(self.cluster[2], "wait").stdout, "healthy\n")

    def check_waits(self, unsure, other, absent):
        told = f"the cluster waits for node {absent.number}, because node {unsure.number} may have lost votes"
        wait_until(lambda: told in other.status().get("detail", ""), told)
        self.assertRegex(other.status()["detail"], f"run `synod waive` at node {unsure.number}: .* can lose")
        self.assertRegex(other.ask("value within=300ms"), "^failed ")

    def test_a_process_restarts_beside_a_dead_node(self):
        node = self.cluster[2]
        incarnation = node.status()["incarnation"]
        self.cluster[3].kill()
        for total, end in enumerate((node.stop, node.kill), 2):
            end()
            node.start()
            self.assertEqual(add(self.cluster, 1), str(total))
            self.assertEqual(node.status()["incarnation"], incarnation)

    def test_a_copy_that_is_written_over_the_files_loses_nothing(self):
        one, two, three = self.cluster.nodes
        copy = self.cluster.folder / "copy"
        two.stop()
        shutil.copytree(two.directory, copy)
        two.start()
        three.stop()
        self.assertEqual(add(self.cluster, 100), "101")
        one.stop()
        two.stop()
        for path in two.directory.iterdir():
            if not (copy / path.name).exists():
                path.unlink()
        shutil.copytree(copy, two.directory, dirs_exist_ok=True)
        two.start()
        three.start()
        self.check_waits(two, three, one)
        one.start()
        self.assertRegex(self.cluster.settle("value"), "^ok 101 ")

    def test_after_a_reboot_the_cluster_waits_until_a_command_ends_the_wait(self):
        one, two, three = self.cluster.nodes
        monitor, = free_ports(1)
        three.kill()
        mark = mark_of(two)
        two.stop()
        mark.unlink()
        two.start("--monitor", f"127.0.0.1:{monitor}")
        self.check_waits(two, one, three)
        wait_until(lambda: "waits to be admitted" in readiness(monitor), "the node says that it is not ready")
        refused = synod(one, "waive")
        self.assertEqual(refused.returncode, 1)
        self.assertIn("is sure of its votes", refused.stdout)
        self.assertEqual(synod(two, "waive").returncode, 0)
        self.assertEqual(add(self.cluster, 1), "2")
        wait_until(lambda: readiness(monitor) == "ready\n", "the node is admitted")


class OnceAlone(unittest.TestCase):
    def test_a_mark_does_not_vouch_for_a_lone_voter_whose_list_has_grown(self):
        """Its volume may have run on another machine meanwhile, and have returned rolled back."""
        with Cluster(1, options=("--found-alone",)) as cluster:
            node = cluster[1]
            self.assertEqual(add(cluster, 1), "1")
            node.stop()
            node.members = f"{cluster.members},2=127.0.0.1:{free_ports(1)[0]}"
            node.start()
            node.wait_to_say("does not vote until node 2 has answered")
            self.assertRegex(node.ask("value within=300ms"), "^failed ")


if __name__ == "__main__":
    unittest.main()
