#!/usr/bin/env python3
"""Nodes whose names lead to other addresses after each restart, as under Kubernetes.

The test has its own network and its own /etc/hosts. It is skipped where it may not create namespaces.
"""
import os
import subprocess
import sys
import unittest

from cluster import Cluster, wait_until

UNSHARE = ["unshare", "--map-root-user", "--mount", "--net"]
SKIPPED = 77


class NamedCluster(Cluster):
    def make_nodes(self):
        super().make_nodes()
        self.members = "1=node1:7101,2=node2:7101,3=node3:7101"
        self.point(11, 12, 13)
        subprocess.run(["mount", "--bind", self.folder / "hosts", "/etc/hosts"], check=True)

    def point(self, *hosts):
        (self.folder / "hosts").write_text("".join(f"127.0.0.{host} node{i + 1}\n" for i, host in enumerate(hosts)))


class LongNames(unittest.TestCase):
    def test_the_others_find_a_node_that_took_the_old_address_of_another(self):
        with NamedCluster() as cluster:
            for number, hosts in ((1, (14, 12, 13)), (2, (14, 11, 13)), (3, (14, 11, 12))):
                cluster[number].kill()
                cluster.point(*hosts)
                # It cannot call the others, so they must look its name up again.
                cluster[number].members = f"{number}=node{number}:7101,9=127.0.0.99:1"
                identity = cluster[number % 3 + 1].status()["cluster_id"]
                cluster[number].forget()
                cluster[number].start("--join", "--cluster-id", identity)
                wait_until(cluster.all_active, f"node {number} votes again")
                self.assertRegex(cluster.settle(f"add 1 as={cluster.operation()}"), f"^ok {number} ")


if __name__ == "__main__":
    if "SYNOD_IN_NAMESPACE" in os.environ:
        unittest.main()
    if subprocess.run([*UNSHARE, "mount", "--bind", "/dev/null", "/etc/hosts"], check=False).returncode != 0:
        sys.exit(SKIPPED)
    os.execvp("unshare", [*UNSHARE, "sh", "-ec", 'ip link set lo up; SYNOD_IN_NAMESPACE=1 exec "$@"', "sh",
                          sys.executable, "-B", *sys.argv])
