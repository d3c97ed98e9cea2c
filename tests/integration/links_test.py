#!/usr/bin/env python3
"""Nodes and clients behind proxies that are stuck or slow. SYNOD_CALCULATOR and SYNOD_COMMAND name the programs."""
import contextlib
import re
import socket
import struct
import subprocess
import unittest

from cluster import PROGRAM, Cluster, Node
from judge.client import GREETING, crc32c
from proxy import Proxy
from secure_cluster import Adder, SecureCluster
from support.processes import PATIENCE, Process, free_ports, wait_until


class ProxiedCluster(SecureCluster):
    """The members are listed at proxies, as in a service mesh."""

    def make_nodes(self):
        super().make_nodes()
        self.proxies = [Proxy(node.peer_port, *free_ports(1)) for node in self.nodes]

    def options_of(self, node):
        return ("--listen", f"127.0.0.1:{self.proxies[node.number - 1].target}", *super().options_of(node))

    def end(self):
        super().end()
        for proxy in self.proxies:
            proxy.close()


class UnfoundedCluster(ProxiedCluster):
    """It is entered when the nodes talk to each other, and wait for the command to found it."""

    def __init__(self):
        super().__init__(options=("--found", "on-command"))

    def all_active(self):
        details = [self.synod(node.number, "status").get("detail", "") for node in self.nodes]
        return all("only on command" in each and "waiting to hear" not in each for each in details)


@contextlib.contextmanager
def client_of(*ports, options=()):
    """Yields a function that appends through one synod::Client, and says whether that has succeeded."""
    addresses = ",".join(f"127.0.0.1:{port}" for port in ports)
    with Process(PROGRAM, "client", "--connect", addresses, "--timeout", f"{PATIENCE}s", *options,
                 stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as client:
        def append():
            print("add 1", file=client.stdin, flush=True)
            return client.stdout.readline()[:1].isdigit()
        yield append


def ports_known_at(node):
    """Asks as docs/formats/client.md says."""
    number = b"\xfe" + b"\xff" * 8 + b"\x01"
    body = number + b"\x08/members" + bytes([0, 1, 2, True, 0])
    with socket.create_connection(("127.0.0.1", node.port), PATIENCE) as link, link.makefile("rb") as answer:
        link.sendall(GREETING + struct.pack("<II", len(body), crc32c(body)) + body)
        size, _ = struct.unpack("<II", answer.read(8))
        return [int(port) for port in re.findall(rb"127\.0\.0\.1:(\d+)", answer.read(size))]


class LongWedgedProxy(unittest.TestCase):
    def test_nodes_with_tls_dial_again_and_say_so(self):
        with ProxiedCluster() as cluster, Adder(cluster, at=None) as adder:
            wait_until(lambda: adder.count > 0, "an append completes")
            for proxy in cluster.proxies:
                proxy.wedge()
            goal = adder.count + 3
            wait_until(lambda: adder.count >= goal or adder.failure, "appends complete again")
            for node in cluster.nodes:
                wait_until(lambda node=node: cluster.metric(node.number, "synod_peer_up") == 2, "all links are up")
            node = next(each for each in cluster.nodes if cluster.metric(each.number, "synod_peer_redials_total") > 0)
            node.wait_to_say(r"node \d at \S+ has not answered for \d+ ms, so this node dials it again")
            self.assertIn(",redials:", cluster.shell(f"synod --admin {node.number}.sock status"))

    def test_founders_dial_again(self):
        with UnfoundedCluster() as cluster:
            for proxy in cluster.proxies:
                proxy.wedge()
            wait_until(lambda: cluster.synod(1, "found")["exit"] == 0 or ProxiedCluster.all_active(cluster),
                       "the cluster is founded")
            wait_until(lambda: ProxiedCluster.all_active(cluster), "all nodes are ready")

    def test_a_client_with_tls_dials_its_only_address_again(self):
        with (SecureCluster() as cluster, Proxy(*free_ports(1), cluster[1].port) as proxy,
              client_of(proxy.port, options=("--name", "sums", "--tls", cluster.folder / "certs/user-ann")) as append):
            self.assertTrue(append())
            proxy.wedge()
            self.assertTrue(append())


class LongClients(unittest.TestCase):
    def test_a_client_leaves_a_slow_node_for_a_fast_one_past_a_dead_and_a_slow_one(self):
        dead, *ports = free_ports(3)
        with (Cluster() as cluster, Proxy(ports[0], cluster[1].port) as first,
              Proxy(ports[1], cluster[2].port) as second,
              client_of(first.port, dead, second.port, cluster[3].port) as append):
            self.assertTrue(append())
            first.delay = second.delay = 0.3

            def passes_no_proxy():
                before = first.forwarded + second.forwarded
                return append() and first.forwarded + second.forwarded == before
            wait_until(passes_no_proxy, "the client has moved to node 3")

    def test_a_client_goes_on_at_a_member_that_has_joined_after_it(self):
        with Cluster() as cluster, Proxy(*free_ports(1), cluster[1].port) as proxy, client_of(proxy.port) as append:
            self.assertTrue(append())
            new = cluster.one_more()
            new.start("--join")
            cluster.settle(f"member add 4=127.0.0.1:{new.peer_port}", how=Node.tell)
            ports = [node.port for node in cluster.nodes]
            wait_until(lambda: ports_known_at(cluster[1]) == ports, "node 1 knows all ports")
            proxy.cut()  # The client asks for the members on each new connection.
            self.assertTrue(append())
            proxy.close()
            self.assertTrue(append())


if __name__ == "__main__":
    unittest.main()
