"""Calculators of the latest release and of today's tree form one cluster, and serve each other's clients."""
# They talk over TCP, TLS and multicast, and each leads. Over TCP, each installs the other's snapshot, and takes over
# the other's directory in place. Both have the same format.
import contextlib
import json
import re
import shutil
import socket
import struct
import subprocess
import sys
import threading
import types

from case import NEWEST_FORMAT, PATIENCE, ROOT, Case, fetch, free_ports, local, multicast_group, path_of

sys.path.append(str(ROOT / "tests/programs/http"))
from native import Fields, NativeClient, crc32c, sized, var  # noqa: E402

NEW, VERSION = path_of("synod-calculator"), f"{NEWEST_FORMAT}/0"
OLD_VERSION = "10/0"


def addition(operand):
    """The bytes of the calculator's entry."""
    return struct.pack("<Bd", 0, operand)


def frame_of(body):
    return struct.pack("<II", len(body), crc32c(body)) + body


class MixedCluster(Case):
    def setUp(self):
        super().setUp()
        self.old = self.build_latest("synod-calculator") / "examples/calculator/synod-calculator"
        self.nodes, self.sum = {}, 0
        ports = free_ports(9)
        self.peers, self.clients, self.monitors = (dict(zip((1, 2, 3), ports[at::3])) for at in range(3))
        self.addresses = {number: local(port) for number, port in self.peers.items()}
        self.node_options, self.client_options = (), ()
        self.http = {}  # The ports of the nodes that answer HTTP.

    def start_node(self, number, program):
        members = ",".join(f"{each}={address}" for each, address in self.addresses.items())
        self.nodes[number] = self.start(
            program, "node", "--id", number, "--cluster", members, "--data", f"data-{number}", "--name", "mixed",
            "--clients", local(self.clients[number]), "--monitor", local(self.monitors[number]), "--admin",
            f"{number}.sock", "--found", "automatically", "--with", "verification",
            *(("--http", local(self.http[number])) if self.http else ()),
            *(word.format(number) for word in self.node_options))

    def found(self, *programs):
        for number, program in enumerate(programs, 1):
            self.start_node(number, program)
        for number in self.nodes:
            self.wait_until_healthy(f"{number}.sock", *self.nodes.values())

    def replace(self, number, program):
        """Kills a node, and starts this program on its directory."""
        self.nodes[number].close()
        self.start_node(number, program)
        self.wait_until_healthy(f"{number}.sock", *self.nodes.values())

    def until_ok(self, number, *words):
        self.wait(f"node {number} answers {words}",
                  lambda: self.attempt("synod", "--admin", f"{number}.sock", *words)[0] == 0, *self.nodes.values())

    def calculate(self, program, number, *words):
        return self.call(program, "client", "--connect", local(self.clients[number]), "--name", "mixed",
                         "--timeout", "60s", *self.client_options, *words)

    def serve_under(self, leader):
        """Both clients write and read at each node, and all nodes compare their states, under one mandate."""
        def mandate():
            status = self.synod("--admin", f"{leader}.sock", "status")
            return status["leader"] == leader and status["coord"]

        def has_served():
            self.until_ok(leader, "leader", "transfer", leader)
            before = mandate()
            self.serve()
            return before and mandate() == before

        self.wait(f"node {leader} leads while all serve", has_served, *self.nodes.values())

    def serve(self):
        for number in self.nodes:
            for program in (self.old, NEW):
                self.sum += 1
                self.assertEqual(self.calculate(program, number, "add", 1, "value"), f"{self.sum}\n" * 2)
            self.until_ok(number, "ask", "verify")

    def expect_version(self, version=OLD_VERSION):
        for number in self.nodes:
            self.calculate(NEW, number, "value")  # The node catches up for this read.
            self.assertEqual(self.synod("--admin", f"{number}.sock", "status")["version"], version)

    def has_installed_a_snapshot(self, number):
        installed = r'(?m)^synod_snapshots_total\{.*outcome="installed".*\} [1-9]'
        return re.search(installed, fetch(self.monitors[number], "/metrics")[2])

    def lose_disk(self, number, program):
        """The other two nodes have one program, so the snapshot comes from that one."""
        self.nodes[number].close()
        shutil.rmtree(self.folder / f"data-{number}")
        others = [each for each in self.nodes if each != number]
        for each in others:
            self.assertEqual(self.calculate(program, each, "value"), f"{self.sum}\n")
            self.synod("--admin", f"{each}.sock", "snapshot")
        for each in others:
            self.nodes[each].close()  # Until it restarts, a node keeps the entries below its snapshot in memory.
            self.start_node(each, self.nodes[each].args[0])
        self.replace(number, program)
        self.wait("a snapshot is installed", lambda: self.has_installed_a_snapshot(number))
        self.assertEqual(self.calculate(program, number, "value", "stale"), f"{self.sum}\n")

    def test_an_upgrade_node_by_node(self):
        self.found(NEW, self.old, self.old)
        self.expect_version()
        self.serve_under(1)
        for number in (1, 2):
            self.assertIn(b"needs version 1", self.answer_to_a_query_of_version_1(number))
        self.serve_under(2)
        self.lose_disk(1, NEW)
        self.replace(2, NEW)
        for number in (1, 3):
            self.assertNotEqual(self.attempt("synod", "--admin", f"{number}.sock", "upgrade")[0], 0)
        self.serve_under(3)
        self.lose_disk(3, self.old)
        self.serve_under(2)
        self.go_back(1)
        self.replace(1, NEW)
        self.serve_under(1)
        self.expect_version()
        self.replace(3, NEW)
        self.wait("the format rises", lambda: self.synod("--admin", "1.sock", "status")["version"] == VERSION)
        self.expect_version(VERSION)
        self.serve_under(3)

    def go_back(self, number):
        """The old program continues with a snapshot and a log that the new one wrote, and keeps its memory."""
        def memory():
            return self.synod("--admin", f"{number}.sock", "status")["incarnation"]

        before = memory()
        self.synod("--admin", f"{number}.sock", "snapshot")
        self.serve()
        self.replace(number, self.old)
        self.assertEqual(memory(), before)
        self.assertEqual(self.calculate(self.old, number, "value"), f"{self.sum}\n")
        self.assertFalse(self.has_installed_a_snapshot(number))
        self.expect_version()

    def answer_to_a_query_of_version_1(self, number):
        """The calculator has no such query, so these are the bytes of docs/formats/client.md."""
        request_number = bytes.fromhex("818080809080c0d4f501")  # 0xf5a9_0001_00000001
        body = request_number + bytes([0, 0, 1, 2, 0, 0])  # Any cluster, the usual time-out, an empty query.
        address = ("127.0.0.1", self.clients[number])
        with socket.create_connection(address, PATIENCE) as link, link.makefile("rb") as got:
            link.sendall(b"\0synod\0\1" + frame_of(body))
            answer = got.read(struct.unpack("<II", got.read(8))[0])
        self.assertEqual(answer[:len(request_number)], request_number)
        return answer

    def add_over_http(self, number, operand, key):
        """The status, and the new value or else the fate."""
        status, _, text = fetch(self.http[number], "/append?timeout=60s",
                                json.dumps({"kind": "add", "operand": operand}), {"Idempotency-Key": key})
        return status, json.loads(text)["value" if status == 200 else "fate"]

    def native_client(self, number):
        return NativeClient(self, types.SimpleNamespace(clients_port=self.clients[number]))

    def add_natively(self, number, operand, key):
        client = self.native_client(number)
        entry = var(1) + var(1) + bytes([False, False]) + sized(addition(operand))
        return client.request(8, client.open(nonce=operand) + entry + sized(key))

    def test_keys_go_to_the_old_nodes_until_the_format_rises_and_then_still_hold(self):
        self.http = dict(zip(self.peers, free_ports(3)))
        self.found(NEW, self.old, self.old)
        self.assertEqual(self.add_over_http(1, 1, "first"), (503, "unknown"))
        self.assertEqual(self.add_natively(1, 10, b"native"), ("kOverloaded", "kUnknown"))
        self.assertEqual([self.add_over_http(number, 1, "first") for number in (2, 3, 1)], [(200, 1)] * 3)
        self.assertEqual(self.add_over_http(1, 2, "first"), (422, "did-not-happen"))
        self.replace(2, NEW)
        self.assertEqual([self.add_over_http(number, 2, "second") for number in (2, 3)], [(503, "unknown"), (200, 3)])
        self.replace(3, NEW)
        self.wait("the format rises", lambda: self.synod("--admin", "1.sock", "status")["version"] == VERSION)
        for number in self.nodes:
            answers = [self.add_over_http(number, *each) for each in ((1, "first"), (2, "second"), (4, "third"))]
            self.assertEqual(answers, [(200, 1), (200, 3), (200, 7)])
            self.assertEqual(self.add_over_http(number, 8, "second"), (422, "did-not-happen"))
        self.assertIsInstance(self.add_natively(1, 20, b"native"), bytes)
        self.assertEqual(self.add_natively(2, 30, b"native"), ("kReused", "kDidNotHappen"))
        self.assertEqual(self.calculate(self.old, 3, "value"), "27\n")

    def relay_behind_a_clone(self, caller):
        """Passes requests on to node 1 until the caller hangs up. Before an append, its number is used to add 2."""
        def pass_answers():
            with contextlib.suppress(OSError):
                while answers := node.recv(65536):
                    caller.sendall(answers)

        clone = self.native_client(1)
        node = self.enterContext(socket.create_connection(("127.0.0.1", self.clients[1]), PATIENCE))
        threading.Thread(target=pass_answers, daemon=True).start()
        with caller.makefile("rb") as requests, contextlib.suppress(ConnectionResetError):
            node.sendall(requests.read(8))
            while head := requests.read(8):
                request = Fields(requests.read(struct.unpack("<II", head)[0]))
                _, name, _, _ = request.var(), request.sized(), request.var(), request.var()
                if request.read(1) == b"\1":
                    session, number = b"".join(var(request.var()) for _ in range(3)), request.var()
                    self.assertIsInstance(clone.append(session, number, addition(2), is_first=False), bytes)
                    request.var()
                    request.write(b"\0")  # The entry is not a first copy.
                if name != b"/members":  # A client that knew the members could go round the relay.
                    node.sendall(frame_of(request.getvalue()))

    def test_an_old_client_ends_at_an_error_that_its_release_does_not_have(self):
        self.found(NEW, NEW, NEW)
        self.expect_version(VERSION)
        port, = free_ports(1)
        relay = self.enterContext(socket.create_server(("127.0.0.1", port)))
        relay.settimeout(PATIENCE)
        client = self.spawn(self.old, "client", "--connect", local(port), "--name", "mixed", "--timeout", "60s",
                            "add", 1, stderr=subprocess.PIPE, text=True)
        self.relay_behind_a_clone(self.enterContext(relay.accept()[0]))
        self.assertRegex(client.communicate(timeout=PATIENCE)[1], "^unknown released.*another entry")
        self.assertEqual((client.returncode, self.calculate(self.old, 2, "value")), (3, "2\n"))

    def test_over_tls(self):
        for words in (("init", "certs", "mixed"), ("node", "certs", 1, 2, 3), ("user", "certs", "ann")):
            self.synod("cert", *words)
        self.node_options, self.client_options = ("--tls", "certs/node-{}"), ("--tls", "certs/user-ann")
        self.found(self.old, NEW, self.old)
        self.serve_under(1)
        self.serve_under(2)

    def test_over_multicast(self):
        self.addresses = dict.fromkeys(self.peers, f"{multicast_group(self.peers[1])}:{self.peers[1]}")
        self.node_options = ("--transport", "multicast", "--interface", "127.0.0.1")
        self.found(self.old, NEW, NEW)
        self.expect_version()
        self.serve_under(1)
        self.serve_under(2)
