"""Sentinel clients leave a node that is killed, frozen or unreachable.

The case BesideSentinel runs only on request. It compares the times with those of a real Sentinel.
"""
import os
import pathlib
import re
import signal
import sys
import time
import unittest

from store_applications_test import SOURCES, ApplicationCase, await_peers

import npm
from resp import Connection
from support import machines
from support.processes import wait_until

CLIENTS = "ioredis", "node-redis", "BullMQ"  # Those of moving_clients.js.
DOWN_AFTER_MILLISECONDS = 3000  # Sentinel's default is ten times as much.


def run_id(ask):
    return re.search(r"run_id:(\w+)", ask("INFO", "server"))[1]


def place_of(program, name):
    return [None, *re.findall(rf"(?m)^{name} is at (\w+)", program.output())][-1]


def await_moves(program, failed):
    """For each client that has been at the server `failed`: the seconds until it writes at another."""
    began, times = time.monotonic(), {}

    def have_moved():
        for name in CLIENTS:
            if place_of(program, name) != failed:
                times.setdefault(name, round(time.monotonic() - began, 1))
        return len(times) == len(CLIENTS)

    wait_until(have_moved, "all clients move")
    return times


def await_place(program):
    """The one server at which all clients write."""
    for name in CLIENTS:
        program.wait_for(f"{name} is at")
    place, = {place_of(program, name) for name in CLIENTS}
    return place


class MovesCase(ApplicationCase):
    def times_after(self, how):
        program = self.start("moving_clients.js", self.sentinels)
        place = await_place(program)
        victim, = (node for node in self.nodes if run_id(node) == place)
        victim.kill() if how == signal.SIGKILL else victim.process.send_signal(how)
        times = await_moves(program, place)
        program.close()
        return times


class Moves(MovesCase):
    def test_from_a_killed_leader(self):
        self.start_nodes()
        self.times_after(signal.SIGKILL)

    def test_from_a_frozen_leader(self):
        self.start_nodes()
        self.times_after(signal.SIGSTOP)

    def test_from_a_frozen_follower_that_the_leader_has_named(self):
        self.start_nodes()
        self.sentinels = self.nodes
        self.times_after(signal.SIGSTOP)

    def test_a_pool_that_asks_each_node_once_and_then_only_listens(self):
        """So does Jedis."""
        self.expect_switch(lambda master: master.kill())

    def test_listeners_leave_a_member_that_is_removed(self):
        self.expect_switch(lambda master: master("SYNOD", "MEMBER", "REMOVE", master.id, "FORCE"))

    def expect_switch(self, end):
        self.start_nodes()
        listeners = {node.port: self.enterContext(Connection(node.port)) for node in self.nodes}
        for listener in listeners.values():
            port = int(listener("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster")[1])
            listener("SUBSCRIBE", "+switch-master")
        end(next(node for node in self.nodes if node.port == port))
        del listeners[port]
        for listener in listeners.values():
            *old, _, new_port = listener.receive()[2].split()
            self.assertEqual(old, ["mymaster", "127.0.0.1", str(port)])
            self.assertIn(int(new_port), listeners)


class Unreachable(machines.MachinesCase):
    def test_clients_leave_a_machine_whose_cable_is_pulled(self):
        hosts = self.machines("abc")
        members = ",".join(f"{id}={host.address}:7000" for id, host in enumerate(hosts, 1))
        for id, host in enumerate(hosts, 1):
            host.spawn(os.environ["SYNOD_STORE"], "--id", id, "--cluster", members, "--clients", "0.0.0.0:6379",
                       "--insecure", "--data", host.name, "--found", "automatically", "--set", "founding_delay=100ms",
                       log=self.folder / f"{host.name}.log").wait_for("serving clients")
        nodes = [self.enterContext(Connection(6379, host=host.address)) for host in hosts]
        await_peers(nodes)
        program = self.spawn("node", SOURCES / "moving_clients.js", *[6379] * 3, log=self.folder / "clients.log",
                             environment={"HOSTS": ",".join(host.address for host in hosts)})
        place = await_place(program)
        hosts[[run_id(node) for node in nodes].index(place)].plug(False)
        print(await_moves(program, place))


class BesideSentinel(MovesCase):
    def start_real_servers(self):
        master = self.servers.start_redis("--repl-diskless-sync-delay", 0)
        self.nodes = [master, self.servers.start_redis("--replicaof", "127.0.0.1", master.port)]
        wait_until(lambda: "master_link_status:up" in self.nodes[1]("INFO"), "the replica follows")
        sentinel, = self.sentinels = [self.servers.start_sentinel(master)]
        sentinel("SENTINEL", "SET", "mymaster", "down-after-milliseconds", DOWN_AFTER_MILLISECONDS)
        wait_until(lambda: "ok" in sum(sentinel("SENTINEL", "REPLICAS", "mymaster"), []), "it knows the replica")

    def compare(self, how):
        times = []
        for start_servers in self.start_nodes, self.start_real_servers:
            self.setUp()
            start_servers()
            times.append(self.times_after(how))
        print(f"\n{how.name}: seconds with the store {times[0]}, with Sentinel {times[1]}")
        self.assertEqual([name for name in times[0] if times[0][name] > times[1][name]], [])

    def test_killed(self):
        self.compare(signal.SIGKILL)

    def test_frozen(self):
        self.compare(signal.SIGSTOP)


if __name__ == "__main__":
    if "Unreachable" in sys.argv:
        os.environ["NODE_PATH"] = npm.install(SOURCES, pathlib.Path("npm"))  # While there is a network.
        machines.main()
    unittest.main(defaultTest="Moves")
