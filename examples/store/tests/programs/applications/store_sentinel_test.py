"""Sentinel clients leave a node that is killed, frozen or unreachable.

The case BesideSentinel runs only on request. It adds Jedis, which Maven fetches, and compares the times with those of
a real Sentinel.
"""
import os
import pathlib
import re
import signal
import subprocess
import sys
import time
import unittest

from store_applications_test import SOURCES, ApplicationCase, await_peers

import npm
from resp import Connection
from support import machines
from support.processes import Process, wait_until

IN_NODE = "ioredis", "node-redis", "BullMQ"  # Those of moving_clients.js.
MAVEN_COPY = "org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy"
JEDIS = "redis.clients:jedis:7.5.3"
JEDIS_NEEDS = "org.apache.commons:commons-pool2:2.12.1", "org.slf4j:slf4j-api:2.0.17"
DOWN_AFTER_MILLISECONDS = 3000  # Sentinel's default is ten times as much.


def run_id(ask):
    return re.search(r"run_id:(\w+)", ask("INFO", "server"))[1]


def place_of(program, name):
    return [None, *re.findall(rf"(?m)^{name} is at (\w+)", program.output())][-1]


def await_moves(programs, failed):
    """For each client that has been at the server `failed`: the seconds until it writes at another."""
    began, times = time.monotonic(), {}

    def have_moved():
        for name, program in programs.items():
            if place_of(program, name) != failed:
                times.setdefault(name, round(time.monotonic() - began, 1))
        return len(times) == len(programs)

    wait_until(have_moved, "all clients move")
    return times


def await_place(programs):
    """The one server at which all clients write."""
    for name, program in programs.items():
        program.wait_for(f"{name} is at")
    place, = {place_of(program, name) for name, program in programs.items()}
    return place


class MovesCase(ApplicationCase):
    def start_clients(self):
        return dict.fromkeys(IN_NODE, self.start("moving_clients.js", self.sentinels))

    def times_after(self, how, start_clients):
        programs = start_clients()
        place = await_place(programs)
        victim, = (node for node in self.nodes if run_id(node) == place)
        victim.kill() if how == signal.SIGKILL else victim.process.send_signal(how)
        times = await_moves(programs, place)
        for program in programs.values():
            program.close()
        return times


class Moves(MovesCase):
    def test_from_a_killed_leader(self):
        self.start_nodes()
        self.times_after(signal.SIGKILL, self.start_clients)

    def test_from_a_frozen_leader(self):
        self.start_nodes()
        self.times_after(signal.SIGSTOP, self.start_clients)

    def test_from_a_frozen_follower_that_the_leader_has_named(self):
        self.start_nodes()
        self.sentinels = self.nodes
        self.times_after(signal.SIGSTOP, self.start_clients)


class Unreachable(machines.MachinesCase):
    def test_clients_leave_a_machine_whose_cable_is_pulled(self):
        hosts = self.machines("abc")
        members = ",".join(f"{id}={host.address}:7000" for id, host in enumerate(hosts, 1))
        for id, host in enumerate(hosts, 1):
            host.spawn(os.environ["SYNOD_STORE"], "--id", id, "--cluster", members, "--clients", "0.0.0.0:6379",
                       "--data", host.name, "--set", "founding_delay=100ms",
                       log=self.folder / f"{host.name}.log").wait_for("serving clients")
        nodes = [self.enterContext(Connection(6379, host=host.address)) for host in hosts]
        await_peers(nodes)
        program = self.spawn("node", SOURCES / "moving_clients.js", *[6379] * 3, log=self.folder / "clients.log",
                             environment={"HOSTS": ",".join(host.address for host in hosts)})
        programs = dict.fromkeys(IN_NODE, program)
        place = await_place(programs)
        hosts[[run_id(node) for node in nodes].index(place)].plug(False)
        print(await_moves(programs, place))


class BesideSentinel(MovesCase):
    def start_jedis(self):
        folder = pathlib.Path("jars").resolve()
        for artifact in () if folder.exists() else (JEDIS, *JEDIS_NEEDS):
            subprocess.run(["mvn", "-q", MAVEN_COPY, f"-Dartifact={artifact}", f"-DoutputDirectory={folder}"],
                           check=True)
        ports = (server.port for server in self.sentinels)
        return {"Jedis": self.enterContext(Process("java", "-cp", folder / "*", SOURCES / "MovingJedis.java", *ports,
                                                   log=self.servers.folder / "jedis.log"))}

    def start_real_servers(self):
        master = self.servers.start_redis("--repl-diskless-sync-delay", 0)
        self.nodes = [master, self.servers.start_redis("--replicaof", "127.0.0.1", master.port)]
        wait_until(lambda: "master_link_status:up" in self.nodes[1]("INFO"), "the replica follows")
        sentinel, = self.sentinels = [self.servers.start_sentinel(master)]
        sentinel("SENTINEL", "SET", "mymaster", "down-after-milliseconds", DOWN_AFTER_MILLISECONDS)
        wait_until(lambda: "ok" in sum(sentinel("SENTINEL", "REPLICAS", "mymaster"), []), "it knows the replica")

    def compare(self, how, start_clients):
        times = []
        for start_servers in self.start_nodes, self.start_real_servers:
            self.setUp()
            start_servers()
            times.append(self.times_after(how, start_clients))
        print(f"\n{how.name}: seconds with the store {times[0]}, with Sentinel {times[1]}")
        self.assertEqual([name for name in times[0] if times[0][name] > times[1][name]], [])

    def test_killed(self):
        self.compare(signal.SIGKILL, self.start_clients)

    def test_frozen(self):
        self.compare(signal.SIGSTOP, self.start_clients)

    def test_jedis_killed(self):
        self.compare(signal.SIGKILL, self.start_jedis)

    def test_jedis_frozen(self):
        self.compare(signal.SIGSTOP, self.start_jedis)


if __name__ == "__main__":
    if "Unreachable" in sys.argv:
        os.environ["NODE_PATH"] = npm.install(SOURCES, pathlib.Path("npm"))  # While there is a network.
        machines.main()
    unittest.main(defaultTest="Moves")
