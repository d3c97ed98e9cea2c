"""What a start of real processes makes of a long journal, and of a damaged one."""
import pathlib
import re
import unittest

from cluster import Cluster, Lines, Node, wait_until
from volumes import flip_bit, flip_bit_in_batch


def peak_memory(node: Node) -> int:
    """The most memory that the node's process has had, in KiB."""
    status = pathlib.Path(f"/proc/{node.process.pid}/status").read_text()
    return int(re.findall(r"VmHWM:\s+(\d+)", status)[0])


def count_to(cluster: Cluster, count: int) -> None:
    """Every node has each entry before the next one comes."""
    for _ in range(count):
        cluster.settle(f"add 1 as={cluster.operation()}")
        for node in cluster.nodes:
            wait_until(lambda node=node: (node.ask("value") or "").startswith("ok "), "a read")


class Floors(unittest.TestCase):
    def start_one_by_one(self, cluster: Cluster) -> None:
        """The first node cannot repair itself until the others run."""
        first, *others = cluster.nodes
        first.start()
        wait_until(lambda: first.status().get("reason") == "repairing", "the node says that it repairs itself")
        for node in others:
            node.start()
        wait_until(cluster.all_active, "all nodes vote again")
        for node in cluster.nodes:
            self.assertEqual(list(node.directory.glob("damaged-*")), [])

    def test_three_journals_with_different_flipped_bits_repair_each_other(self) -> None:
        with Cluster() as cluster:
            count_to(cluster, 40)
            for node in cluster.nodes:
                self.assertEqual(node.stop(), 0)
            damaged = [flip_bit_in_batch(node.directory, batch) for node, batch in zip(cluster.nodes, (20, 40, 60))]
            self.start_one_by_one(cluster)
            self.assertRegex(cluster.settle(f"add 1 as={cluster.operation()}"), "^ok 41 ")
            wait_until(lambda: not any(map(pathlib.Path.exists, damaged)), "the damaged files are gone")

    def test_two_nodes_with_damaged_snapshots_fetch_the_third(self) -> None:
        with Cluster() as cluster:
            count_to(cluster, 5)
            for node in cluster.nodes:
                self.assertRegex(node.tell("snapshot"), "^ok")
            count_to(cluster, 5)
            for node in cluster.nodes:
                self.assertEqual(node.stop(), 0)
            for node in cluster.nodes[:2]:
                flip_bit(max(node.directory.glob("snapshot-*")), 70)
            self.start_one_by_one(cluster)
            cluster[3].kill()
            self.assertRegex(cluster.settle(f"add 1 as={cluster.operation()}"), "^ok 11 ")


class LongJournal(unittest.TestCase):
    def test_a_start_takes_at_most_twice_the_memory_of_the_running_node(self) -> None:
        with Cluster() as cluster:
            leader = wait_until(cluster.leader, "a leader")
            follower = cluster[leader.number % 3 + 1]
            links = [Lines(leader.port) for _ in range(100)]
            added = 0
            for _ in range(20):
                for link in links:
                    link.send("\n".join(["add 1"] * 50))
                added += sum(link.receive().startswith("ok ") for link in links for _ in range(50))
            for link in links:
                link.close()
            self.assertGreater(added, 90_000)
            value = cluster.settle("value").split()[1]

            def has_all() -> bool:
                return (follower.ask("value stale") or "").startswith(f"ok {value} ")

            wait_until(has_all, "the follower has all entries")
            running = peak_memory(follower)
            self.assertEqual(follower.stop(), 0)
            follower.start()
            wait_until(has_all, "the follower has replayed all entries")
            self.assertLessEqual(peak_memory(follower), 2 * running)


if __name__ == "__main__":
    unittest.main()
