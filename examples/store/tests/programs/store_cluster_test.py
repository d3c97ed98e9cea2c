"""The store's clients at several nodes, while nodes die, stop and are upgraded.

SYNOD_RELEASED_STORE names the store of Synod 0.4 (commit 10221981). Without it, the mixed cluster is skipped.
"""
import contextlib
import json
import os
import pathlib
import re
import shutil
import signal
import time
import unittest
import unittest.mock

from resp import Connection, Error, encode
from store_test import StoreCase, figure
from support.processes import wait_until

RELEASED = pathlib.Path(__file__).resolve().parents[4] / "tests/released/0.2/data"


def overwrite(pid, old, new):
    """Damages the heap of a child process. Returns the number of places."""
    count, maps = 0, pathlib.Path(f"/proc/{pid}/maps").read_text()
    with open(f"/proc/{pid}/mem", "r+b", buffering=0) as memory:
        for span in re.findall(r"(?m)^(\w+)-(\w+) rw-p \w+ 00:00 0 *(?:\[heap\])?$", maps):
            begin, end = (int(each, 16) for each in span)
            if end - begin < 64 << 20:
                for found in re.finditer(re.escape(old), os.pread(memory.fileno(), end - begin, begin)):
                    count += os.pwrite(memory.fileno(), new, begin + found.start()) > 0
    return count


class ClusterCase(StoreCase):
    def start_roles(self, *options):
        """The leader, and then the other two nodes."""
        nodes = self.servers.start_cluster(3, *options)
        leader = self.servers.leader()
        return leader, *(node for node in nodes if node is not leader)

    def block(self, node, *words):
        waiter, before = self.connect(node), figure(node, "blocked_clients")
        waiter.send(*words)
        wait_until(lambda: figure(node, "blocked_clients") > before, "it waits")
        return waiter


class Presence(ClusterCase):
    def test_waiters_and_subscribers_of_all_nodes_count_until_their_node_dies(self):
        nodes = leader, second, third = self.start_roles()
        waiters = [self.block(node, "BLPOP", "q", 0) for node in (third, leader, second)]
        client = self.connect(second)
        client.socket.sendall(encode("RPUSH", "q", 0, 1, 2) + encode("LPOP", "q"))
        self.assertEqual([client.receive(), client.receive()], [3, None])
        self.assertEqual([waiter.receive()[1] for waiter in waiters], ["0", "1", "2"])

        for count, node in enumerate(nodes, 1):
            self.connect(node)("SUBSCRIBE", "room")
            self.assertEqual([each("PUBSUB", "NUMSUB", "room")[1] for each in nodes], [count] * 3)
        self.assertEqual(client("PUBLISH", "room", "hello"), 3)

        self.block(leader, "BLPOP", "jobs", 0)
        survivor = self.block(third, "BLPOP", "jobs", 0)
        leader.kill()
        client("RPUSH", "jobs", "job")
        self.assertEqual(survivor.receive(), ["jobs", "job"])
        wait_until(lambda: client("PUBSUB", "NUMSUB", "room") == ["room", 2], "the dead node no longer counts")


class Verification(ClusterCase):
    def test_a_node_whose_keys_differ_is_found_and_gets_those_of_the_others(self):
        leader, node, _ = self.start_roles()
        leader("SET", "k", "a value that no other bytes are like")
        value = b"k" + node("GET", "k").encode()  # As a record holds it.
        self.assertGreater(overwrite(node.process.pid, value, value.replace(b"other", b"OTHER")), 0)
        leader("APPEND", "k", "!")
        self.assertIn("OTHER", node("GET", "k"))
        wait_until(lambda: "the digests of round" in node.log(), "the node notices")

        def has_right_value():
            with contextlib.suppress(Error):  # While it has no state.
                return node("GET", "k") == leader("GET", "k")
        wait_until(has_right_value, "it has the right value")


class Leaving(ClusterCase):
    def test_a_node_without_a_leader_drops_the_commands_of_clients_that_have_left(self):
        leader, node, other = self.start_roles()
        client = self.connect(node)
        client("RPUSH", "jobs", *range(10))
        for each in leader, other:
            each.kill()
        wait_until(lambda: figure(client, "leader") == 0, "it knows no leader")
        for _ in range(5):
            with Connection(node.port) as worker:
                worker("PING")  # The port drops a caller that has closed before it was accepted.
                worker.send("BRPOP", "jobs", 1)
        client.send("RPUSH", "jobs", "patient")
        wait_until(lambda: figure(node, "failed_commands") == 5, "it drops them")
        other.start()
        self.assertEqual([client.receive(), client("LLEN", "jobs")], [11, 11])

    def test_a_pop_is_undone_if_its_client_gives_up_while_the_leader_is_silent(self):
        leader, node, _ = self.start_roles("--leader-timeout", 20_000)
        client = self.connect(node)
        client("RPUSH", "jobs", "job")
        os.kill(leader.process.pid, signal.SIGSTOP)
        with Connection(node.port) as worker:
            worker("PING")
            worker.send("BLPOP", "jobs", 0)
        wait_until(lambda: "cmd=blpop" in client("CLIENT", "LIST"), "the node has the pop")
        time.sleep(0.5)  # The length of the fault.
        os.kill(leader.process.pid, signal.SIGCONT)
        wait_until(lambda: figure(client, "connected_clients") == 1, "the pop has ended")
        wait_until(lambda: client("LRANGE", "jobs", 0, -1) == ["job"], "the job is back")

    def test_a_client_of_another_node_is_found_by_its_listed_id(self):
        leader, node, _ = self.start_roles()
        client, workers = self.connect(node), {name: self.connect(leader) for name in ("one", "two")}
        for name, worker in workers.items():
            worker("CLIENT", "SETNAME", name)
        wait_until(lambda: "name=one" in client("CLIENT", "LIST"), "the nodes know each other")
        listed = re.search(r"(?m)^id=(\d+) .* name=one ", client("CLIENT", "LIST"))[1]
        found = client("CLIENT", "LIST", "ID", client("CLIENT", "ID"), listed)
        self.assertEqual(re.findall(r" name=(\S*)", found), ["", "one"])

    def test_sigterm_lets_the_commands_under_way_finish(self):
        leader, node, _ = self.start_roles()
        self.connect(node)("SUBSCRIBE", "room")
        self.block(node, "BLPOP", "q", 0)
        client = self.connect(node)
        client.socket.sendall(b"INCR n\nPING\n" * 8)  # Each INCR takes a round.
        self.assertEqual(client.receive(), 1)
        self.assertEqual(node.kill(signal.SIGTERM), 0, node.log())
        self.assertEqual([client.receive() for _ in range(15)][-2:], [8, "PONG"])
        self.assertEqual([leader("PUBLISH", "room", "m"), leader("RPUSH", "q", 1), leader("LLEN", "q")], [0, 1, 1])


class LongRequests(ClusterCase):
    def test_a_value_of_64_mib_reaches_all_nodes_and_a_snapshot(self):
        leader, node, other = self.start_roles()
        client, value = self.connect(node), b"0123456789abcdef" * (4 << 20)
        self.refuses("at most 64 MiB", client, "SET", "k", value + b"!")
        self.assertEqual(client("RPUSH", "k", value), 1)
        other("SYNOD", "SNAPSHOT")
        other.kill()
        other.start()
        reader = self.connect(other)
        reader.send("LINDEX", "k", 0)
        self.assertTrue(reader.read().value == value)


class Upgrade(ClusterCase):
    def use_new_commands(self, node):
        client = self.connect(node)
        self.assertEqual([client("SELECT", 1), client("XADD", f"s{node.id}", 1, "f", "v")], ["OK", "1-0"])

    def refuse_new_commands(self, node):
        self.refuses("synod upgrade", node, "SELECT", 1)
        self.refuses("synod upgrade", node, "XADD", "s", 1, "f", "v")

    def test_the_data_of_the_last_release_keeps_its_keys(self):
        name, folder = "store-snapshot-killed", self.servers.folder
        shutil.unpack_archive(RELEASED / f"{name}.tar.xz", folder)
        (folder / "data").rename(folder / "node-1")
        self.synod("journal", "adopt", "node-1", "--this-is-the-latest")
        stored = json.loads((RELEASED / "expected.json").read_text())[name]
        expected = [each for each in stored["contents"] + stored["identity"] if each[0][0] != "status"]
        node = self.servers.start_node(1)

        def compare():
            answers = [[words, node(*(word.encode("latin-1") for word in words))] for words, _ in expected]
            self.assertEqual(answers, expected)

        compare()
        self.refuse_new_commands(node)
        node("SYNOD", "UPGRADE")
        self.use_new_commands(node)
        for step in "log", "snapshot":
            node.kill()
            node.start()
            compare()
            client = self.connect(node)
            self.assertEqual([client("SELECT", 1), client("XLEN", "s1")], ["OK", 1], step)
            node("SYNOD", "SNAPSHOT")

    @unittest.skipUnless(os.environ.get("SYNOD_RELEASED_STORE"), "SYNOD_RELEASED_STORE is not set")
    def test_a_cluster_of_the_last_release_is_upgraded_node_by_node(self):
        new, old = os.environ["SYNOD_STORE"], os.environ["SYNOD_RELEASED_STORE"]
        with unittest.mock.patch.dict(os.environ, SYNOD_STORE=old):
            nodes = self.servers.start_cluster()
        session, rounds = nodes[0]("SYNOD", "SESSION"), []

        def serve():
            for node, other in zip(nodes, nodes[1:] + nodes):
                rounds.append(str(len(rounds) + 1))
                waiter, client = self.block(other, "BLMOVE", "q", "done", "LEFT", "RIGHT", 0), self.connect(node)
                client.socket.sendall(f"SELECT 0\nMULTI\nRPUSH q {rounds[-1]}\nPUBLISH c m\nEXEC\n".encode())
                self.assertEqual([client.receive() for _ in range(5)][-1], [1, 0])
                self.assertEqual(waiter.receive(), rounds[-1])
                for each in node, other:
                    self.assertEqual(each("SYNOD", "ONCE", session, len(rounds), "INCR", "n"), len(rounds))
            self.assertEqual([node("LRANGE", "done", 0, -1) for node in nodes], [rounds] * 3)

        def replace(node, program):
            node("SYNOD", "SNAPSHOT")
            node.kill()
            node.command[0] = program
            node.start()
            serve()

        serve()
        replace(nodes[0], new)
        replace(nodes[0], old)
        for node in nodes:
            replace(node, new)
        for node in nodes:
            self.use_new_commands(node)
        replace(nodes[1], new)


if __name__ == "__main__":
    unittest.main()
