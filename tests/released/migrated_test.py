"""A program for Synod 0.1, compiled unchanged against today's package, runs on its migrated directories."""
import re

from case import HERE, PREFIX, WORK, Case, Connection, free_ports
from resp import Error
from support.stored_0_1 import listed, stored_ports, unpack


class KeyValueServer(Case):
    def setUp(self):
        super().setUp()
        self.build(HERE / "0.1/programs", WORK / "programs-0.1", "-Usynod_DIR", f"-DCMAKE_PREFIX_PATH={PREFIX}",
                   targets=["kv_server"])
        self.program = WORK / "programs-0.1/kv_server"
        self.enterContext(stored_ports())
        self.ports = dict(zip((2, 3, 4), free_ports(3)))

    def ask(self, node, *words):
        try:
            with Connection(self.ports[node]) as ask:
                return ask(*words)
        except (OSError, Error) as error:
            return repr(error)

    def start_members(self):
        """With the arguments that they had."""
        lists = {2: [listed(1, 2, 3)], 3: [listed(1, 2, 3)], 4: [listed(1, 2, 3, 4), "--join"]}
        servers = [self.start(self.program, node, port, f"new/node-{node}", *lists[node])
                   for node, port in self.ports.items()]
        for node in self.ports:
            self.wait(f"node {node} votes with the stored members",
                      lambda: re.search(r" active .*members=2@\S+ 3@\S+ 4@", self.ask(node, "INFO")), *servers)
        return servers

    def compare(self, values, servers):
        for node in self.ports:
            self.wait(f"node {node} has {values}",
                      lambda: {key: self.ask(node, "GET", key) for key in values} == values, *servers)

    def serve(self, name, *nodes):
        values = unpack(name, self.folder / "old")["values"]
        self.synod("migrate", *(f"old/node-{node}" for node in nodes), "--into", "new")
        servers = self.start_members()
        self.compare(values, servers)
        self.wait("a write", lambda: self.ask(4, "SET", "today", "four") == "OK", *servers)
        self.assertRegex(self.ask(3, "SNAPSHOT"), r"^\d+$")
        for server in servers:
            server.close()
        self.compare(values | {"today": "four"}, self.start_members())

    def test_members_that_changed_after_the_snapshot(self):
        self.serve("kv-members-in-log", 2, 3, 4)

    def test_members_in_the_snapshot_and_a_first_node_that_was_no_founder(self):
        self.serve("kv-members-in-snapshot", 4, 1, 2, 3)
