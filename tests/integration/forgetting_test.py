#!/usr/bin/env python3
"""Real nodes whose disks lose votes."""
import os
import re
import signal
import struct
import subprocess
import unittest

from cluster import Cluster, add, wait_until
from volumes import Directory, batches_in, flip_bit, flip_bit_in_batch, last_batches, overwrite, segments_in


def take_snapshot(volume):
    node = volume.node
    node.process.send_signal(signal.SIGSTOP)
    os.waitid(os.P_PID, node.process.pid, os.WSTOPPED)
    volume.take_snapshot()
    node.process.send_signal(signal.SIGCONT)
    return volume


def wait_until_sure(cluster):
    def is_sure(status):
        return status.get("participation") == "active" and "votes" not in status and status["leader"] != "none"
    wait_until(lambda: all(is_sure(node.status()) for node in cluster.nodes), "all nodes are sure of their votes")


def recover(cluster, nodes):
    """Gives the first of the nodes the result, and returns the flags for the new cluster."""
    new = cluster.folder / "recovered"
    done = subprocess.run([os.environ["SYNOD_JOURNAL"], "recover", *(node.directory for node in nodes), "--into", new],
                          capture_output=True, text=True, check=True)
    for node in cluster.nodes:
        node.forget()
    new.rename(nodes[0].directory)
    return "--cluster-id", re.search(r"new cluster id is (\w+)", done.stdout)[1]


class ForgettingTest(unittest.TestCase):
    def check_waits(self, cluster, unsure, absent):
        """Node 3 says for whom the cluster waits, and serves nothing."""
        told = f"the cluster waits for node {absent.number}, because node {unsure.number} may have lost votes"
        wait_until(lambda: told in cluster[3].says(), told)
        self.assertIn(told, cluster[3].status()["detail"])
        self.assertEqual(unsure.status()["votes"], "unsure")
        self.assertRegex(cluster[3].ask("value within=300ms"), "^failed ")


class LongBadTail(ForgettingTest):
    def spoil_the_follower(self, cluster):
        """Only nodes 1 and 2 hold the last entry, and one of them has it in a bad last batch."""
        cluster[3].stop()
        self.assertEqual(add(cluster, 1), "1")
        leader = wait_until(cluster.leader, "a leader")
        follower = cluster[3 - leader.number]
        operation = cluster.operation()
        mark = follower.directory / "mark"
        # The node may write a mark or a further batch before it is killed. Undo that.
        old_mark = mark.read_bytes()
        self.assertRegex(leader.ask(f"add 100 as={operation}"), "^ok 101 ")
        leader.kill()
        follower.kill()
        overwrite(mark, 0, lambda _: old_mark)
        path, batches = last_batches(follower.directory)
        flip_bit(path, batches[-1][1] - 1)
        return follower, leader

    def test_waits_for_the_node_that_has_the_entry(self):
        with Cluster() as cluster:
            follower, leader = self.spoil_the_follower(cluster)
            follower.start()
            cluster[3].start()
            self.check_waits(cluster, follower, leader)
            leader.start()
            wait_until_sure(cluster)
            self.assertRegex(cluster.settle("value"), "^ok 101 ")

    def test_goes_on_if_the_operator_says_so(self):
        with Cluster() as cluster:
            follower, leader = self.spoil_the_follower(cluster)
            follower.start()
            cluster[3].start()
            self.check_waits(cluster, follower, leader)
            follower.stop()
            follower.start("--doubt", "never")
            wait_until(lambda: (cluster[3].ask("value within=1s") or "").startswith("ok "), "two nodes serve")
            follower.wait_to_say("stops waiting for more nodes")


class LongRollback(ForgettingTest):
    def test_it_loses_nothing(self):
        with Cluster() as cluster:
            add(cluster, 1)
            volume = take_snapshot(Directory(cluster[2]))
            cluster[3].stop()
            self.assertEqual(add(cluster, 100), "101")
            cluster[1].stop()
            cluster[2].stop()
            volume.roll_back()
            cluster[2].start()
            cluster[3].start()
            self.check_waits(cluster, cluster[2], cluster[1])
            cluster[1].start()
            wait_until_sure(cluster)
            self.assertRegex(cluster.settle("value"), "^ok 101 ")

    def test_the_leader_notices_it_with_any_setting(self):
        with Cluster() as cluster:
            add(cluster, 1)
            leader = wait_until(cluster.leader, "a leader")
            victim, other = (node for node in cluster.nodes if node is not leader)
            volume, before = take_snapshot(Directory(victim)), victim.status()["incarnation"]
            other.stop()  # Now the leader must see the victim's votes.
            add(cluster, 100)
            other.start()
            victim.kill()
            volume.roll_back()
            victim.start("--doubt", "never")
            wait_until(lambda: "this node's disk has lost votes" in victim.says(), "the alarm")
            wait_until_sure(cluster)
            self.assertNotEqual(victim.status()["incarnation"], before)
            self.assertEqual(victim.status()["damage_found"], "1")
            other.stop()
            self.assertEqual(add(cluster, 1000), "1101")


class LongHoleBesideARollback(ForgettingTest):
    @staticmethod
    def found(cluster):
        """The leader, a follower, and the volume of the other follower as it is now."""
        add(cluster, 0)
        leader = wait_until(cluster.leader, "a leader")
        follower, forgetful = (node for node in cluster.nodes if node is not leader)
        return leader, follower, take_snapshot(Directory(forgetful))

    def lose(self, amount, leader, follower, volume):
        """The leader gets a hole at that entry, and the volume is rolled back. All nodes start again."""
        volume.node.stop()
        leader.stop()
        volume.roll_back()
        for path in segments_in(leader.directory):
            content = path.read_bytes()
            for begin, end in batches_in(path):
                if struct.pack("<d", amount) in content[begin:end]:
                    flip_bit(path, end - 1)
        leader.start()
        volume.node.start()
        follower.start()

    def test_each_entry_has_a_copy_and_no_person_is_needed(self):
        with Cluster() as cluster:
            leader, follower, volume = self.found(cluster)
            volume.node.stop()
            add(cluster, 3.25)
            follower.kill()  # Before it records the commit, unless the machine is slow.
            volume.node.start()
            self.assertEqual(add(cluster, 100), "103.25")
            self.lose(3.25, leader, follower, volume)
            self.assertRegex(cluster.settle("value"), "^ok 103.25 ")
            leader.wait_to_say("has all entries again")

    def test_the_cluster_stops_if_an_entry_has_no_copy(self):
        with Cluster() as cluster:
            leader, follower, volume = self.found(cluster)
            follower.stop()
            add(cluster, 3.25)
            self.lose(3.25, leader, follower, volume)
            follower.wait_to_say(f"the journal of node {leader.number} has lost it")
            for node in cluster.nodes:
                self.assertRegex(node.ask("value within=300ms"), "^failed ")


class LongFilesAside(ForgettingTest):
    def test_the_cluster_waits_and_the_recovery_that_it_names_finds_the_entry(self):
        with Cluster() as cluster:
            add(cluster, 1)
            volume = take_snapshot(Directory(cluster[2]))
            cluster[3].stop()
            self.assertEqual(add(cluster, 100), "101")
            cluster[1].stop()
            cluster[2].stop()
            volume.roll_back()
            flip_bit_in_batch(cluster[1].directory, 1)
            cluster[1].start()
            cluster[2].start()
            cluster[3].start()
            cluster[3].wait_to_say("the files that node 1 has set aside may hold the only copy .* run `synod recover`")
            for node in cluster.nodes:
                self.assertRegex(node.ask("value within=300ms"), "^failed ")
            for node in cluster.nodes:
                node.stop()
            cluster[3].start(*recover(cluster, cluster.nodes[::-1]))
            self.assertRegex(cluster.settle("value"), "^ok 101 ")


class LongOnceAlone(ForgettingTest):
    def grow_and_roll_back(self, cluster, has_served):
        """Node 1 returns to its time alone after a recovery. The nodes are stopped, and the value was 101."""
        add(cluster, 1)
        for node in cluster.nodes:
            node.stop()
        self.flags = recover(cluster, cluster.nodes)
        volume = Directory(cluster[1])
        if not has_served:
            volume.take_snapshot()
        cluster[1].start(*self.flags)
        self.assertRegex(cluster.settle("value"), "^ok 1 ")
        if has_served:
            wait_until(lambda: cluster[1].status()["leader"] == "1", "node 1 has voted")
            take_snapshot(volume)
        for node in cluster.nodes[1:]:
            node.start(*self.flags)
        wait_until_sure(cluster)
        cluster[1].stop()
        self.assertEqual(add(cluster, 100), "101")
        for node in cluster.nodes[1:]:
            node.stop()
        volume.roll_back()
        cluster[1].start(*self.flags)

    def test_it_waits_for_its_list_and_rejoins(self):
        with Cluster() as cluster:
            self.grow_and_roll_back(cluster, has_served=True)
            cluster[1].wait_to_say("does not vote until node 2 and node 3 have answered")
            self.assertRegex(cluster[1].ask("value within=300ms"), "^failed ")
            for node in cluster.nodes[1:]:
                node.start(*self.flags)
            wait_until_sure(cluster)
            self.assertRegex(cluster[1].ask("value"), "^ok 101 ")

    def test_a_first_start_that_has_led_alone_takes_no_write_and_stands_down(self):
        with Cluster() as cluster:
            self.grow_and_roll_back(cluster, has_served=False)
            wait_until(lambda: cluster[1].status().get("leader") == "1", "node 1 leads alone")
            self.assertRegex(cluster[1].ask("add 10 within=1s"), "^failed .*takes no writes")
            for node in cluster.nodes[1:]:
                node.start(*self.flags)
            wait_until(lambda: not cluster[1].is_running(), "node 1 stops")
            self.assertIn("a quorum alone", (cluster[1].directory / "violation").read_text())
            self.assertRegex(cluster.settle("value"), "^ok 101 ")


if __name__ == "__main__":
    unittest.main()
