"""What the store adds to Redis, on real processes."""
import contextlib
import os
import pathlib
import re
import signal
import socket
import ssl
import subprocess
import unittest
import urllib.request

from resp import Connection, Error, encode
from servers import Servers
from support.processes import Process, free_ports, wait_until

EXAMPLE = pathlib.Path(__file__).resolve().parents[2]


def figure(node, name):
    return int(re.search(rf"\n{name}:(\d+)", node("INFO"))[1])


class StoreCase(unittest.TestCase):
    def setUp(self):
        self.servers = self.enterContext(Servers())

    def connect(self, node, tls=None):
        return self.enterContext(Connection(node.port, tls))

    def synod(self, *words):
        return subprocess.check_output([os.environ["SYNOD_COMMAND"], *words], cwd=self.servers.folder, text=True)

    def refuses(self, pattern, call, *words):
        self.assertRaisesRegex(Error, pattern, call, *words)


class Replication(StoreCase):
    def test_keys_expiries_and_sessions_survive_the_crash_of_all_nodes(self):
        nodes = self.servers.start_cluster()
        session, value = nodes[0]("SYNOD", "SESSION"), "x" * 4_190_000
        for node in nodes:
            node("RPUSH", "list", value)
            self.assertEqual(node("SYNOD", "ONCE", session, 1, "INCR", "once"), 1)
        nodes[0]("SYNOD", "SNAPSHOT")
        nodes[1]("SET", "later", "v" * 200_000, "EX", 9999)
        expiry = nodes[2]("PEXPIRETIME", "later")
        for step in "kill", "start":
            for node in nodes:
                getattr(node, step)()
        for node in nodes:
            self.assertTrue(node("LRANGE", "list", 0, -1) == [value] * 3)
            self.assertEqual(node("PEXPIRETIME", "later"), expiry)
            self.assertEqual(node("SYNOD", "ONCE", session, 1, "INCR", "once"), 1)
        for node in nodes:
            client = self.connect(node)
            self.assertEqual([client("MULTI"), client("INCR", "once")], ["OK", "QUEUED"])
            self.assertEqual(client("SYNOD", "ONCE", session, 2, "EXEC"), [2])
        self.assertEqual(client("WAIT", 1, 0), 1)
        self.refuses("another command", client, "SYNOD", "ONCE", session, 2, "DEL", "once")
        client("WATCH", "once")
        nodes[0]("INCR", "once")
        client("MULTI")
        self.refuses("another command", client, "SYNOD", "ONCE", session, 2, "EXEC")
        self.assertEqual([client("MULTI"), client("EXEC")], ["OK", None])
        self.refuses("a higher number", client, "SYNOD", "ONCE", session, 1, "INCR", "once")
        for number in 3, 3, 4, 4:  # An earlier reply does not crowd out the last one.
            self.assertEqual(len(client("SYNOD", "ONCE", session, number, "GETEX", "later")), 200_000)
        client("SYNOD", "END", session)
        self.refuses("^NOSESSION", client, "SYNOD", "ONCE", session, 5, "INCR", "once")

        client("SET", "brief", "v", "PX", 50)
        wait_until(lambda: all(node("DBSIZE") == 3 for node in nodes), "the leader removes an expired key")

    def test_a_node_without_a_quorum_says_what_it_knows(self):
        first, *others = self.servers.start_cluster(3)
        first("SET", "k", "old")
        applied = lambda: int(re.search(r" round=(\d+)", first("SYNOD", "STATUS"))[1])
        idle_from = applied()
        wait_until(lambda: applied() > idle_from + 3, "an idle log keeps time")
        first("SYNOD", "SNAPSHOT")
        session = first("SYNOD", "SESSION")
        for node in first, *others:
            node.kill()
        first.command += ["--timeout", 200]
        first.start()
        client = self.connect(first)
        self.refuses("^TRYAGAIN", client, "GET", "k")
        self.refuses("^TRYAGAIN", client, "SET", "k", "new")
        self.refuses("^UNKNOWN", client, "SYNOD", "ONCE", session, 1, "INCR", "n")
        self.assertEqual([client("PING"), client("READONLY"), client("GET", "k")], ["PONG", "OK", "old"])
        client("SUBSCRIBE", "c")
        self.assertRaises(ConnectionError, client.receive)

    def test_short_commands_with_much_work_cause_a_snapshot(self):
        node, = self.servers.start_cluster(1)
        client = self.connect(node)
        client("SETRANGE", "big", 10_000_000, "x")
        self.assertEqual(list(self.servers.folder.glob("node-1/*snap*")), [])
        for words in ["MULTI"], *[["COPY", "big", "copy", "REPLACE"]] * 200, ["EXEC"]:
            client(*words)
        wait_until(lambda: re.search("slow command from .*: COPY", node.log()), "the node names the command")
        wait_until(lambda: list(self.servers.folder.glob("node-1/*snap*")), "a snapshot")


class Memory(StoreCase):
    @unittest.skipUnless(os.path.exists("/sys/kernel/mm/transparent_hugepage"), "the kernel has no huge pages")
    def test_each_new_part_of_the_heap_asks_for_huge_pages(self):
        node, = self.servers.found_cluster(1)
        if node.memory("VmSize") > 1 << 40:
            self.skipTest("a sanitizer has replaced the allocator")

        def advised_bytes():
            maps = pathlib.Path(f"/proc/{node.process.pid}/smaps").read_text()
            parts = re.findall(r"\[heap\]\nSize: +(\d+) kB.*?VmFlags:([^\n]*)", maps, re.DOTALL)
            return sum(1024 * int(size) for size, flags in parts if "hg" in flags.split())

        connection = self.connect(node)
        for mebibytes in 40, 80, 120:
            for key in range(mebibytes - 40, mebibytes):
                connection("SETRANGE", key, 1 << 20, "x")
            wait_until(lambda stored=mebibytes << 20: advised_bytes() >= stored, "the hint")


class Members(StoreCase):
    def test_are_replaced_added_and_removed_at_run_time(self):
        first, _, third = self.servers.start_cluster(3, "--admin", self.servers.folder / "{id}.sock")

        def await_voters(ids):
            wait_until(lambda: re.fullmatch(" ".join(rf"{id}=\S+,voter,\S+" for id in ids), first("SYNOD", "MEMBERS")),
                       f"the voters are {ids}")

        first("ZADD", "z", *(word for n in range(1000) for word in (n, n)))
        third.kill()
        fourth = self.servers.start_node(4, "--join")
        first("INCR", "n")
        first("SYNOD", "MEMBER", "REPLACE", 3, f"4={self.servers.addresses[4]}")
        await_voters("124")
        fifth = self.servers.start_node(5, "--join")
        self.synod("--admin", "1.sock", "member", "add", f"5={self.servers.addresses[5]}")
        await_voters("1245")
        first("SYNOD", "MEMBER", "REMOVE", 2)
        await_voters("145")
        self.assertEqual([fourth("ZPOPMAX", "z"), fifth("ZCARD", "z")], [["999", "999"], 999])


class Security(StoreCase):
    def tls(self, user=None):
        context = ssl.create_default_context(cafile=self.servers.folder / "certs/node-1/ca.crt")
        context.check_hostname = False
        if user:
            context.load_cert_chain(*(self.servers.folder / f"certs/user-{user}/tls.{end}" for end in ("crt", "key")))
        return context

    def test_users_prove_their_names_with_certificates_or_passwords(self):
        folder = self.servers.folder
        for words in "init certs synod-store", "node certs 1 2 3", "user certs ann eve":
            self.synod("cert", *words.split())
        users = "ann,bob:read:" + self.synod("password", "secret").split()[-1]
        node, *_ = self.servers.start_cluster(3, "--tls", folder / "certs/node-{id}", "--users", users,
                                              "--client-memory", 32)
        mistake = subprocess.run([*map(str, node.command), "--users", "ann:hunter2"], capture_output=True, text=True)
        self.assertEqual((mistake.returncode, "hunter2" in mistake.stderr), (2, False))
        ann, value = self.connect(node, self.tls("ann")), "x" * 3_000_000
        self.assertEqual([ann("ACL", "WHOAMI"), ann("SET", "k", value)], ["ann", "OK"])
        self.refuses("^NOPERM", ann, "SYNOD", "MEMBER", "REMOVE", 2)
        self.refuses("^NOAUTH", self.connect(node, self.tls("eve")), "GET", "k")
        bob = self.connect(node, self.tls())
        self.refuses("^NOAUTH", bob, "GET", "k")
        self.refuses("^WRONGPASS", bob, "AUTH", "ann", "")
        bob("HELLO", 3, "AUTH", "bob", (folder / "secret").read_text().strip())
        self.assertTrue(bob("MGET", *"kkkk") == [value] * 4)
        self.refuses("^NOPERM", bob, "DEL", "k")
        self.assertRaises(ConnectionError, node, "PING")
        wait_until(lambda: "configure TLS on both sides" in node.log(), "the node says why")
        strangers = [self.connect(node) for _ in range(140)]
        self.assertRaises(ConnectionError, strangers[0].receive)  # Their handshakes count as memory.
        self.assertEqual(ann("PING"), "PONG")

    def test_only_administrators_reach_the_node_with_the_command(self):
        for words in "init certs synod-store", "node certs 1", "user certs ann bob carl":
            self.synod("cert", *words.split())
        node, = self.servers.start_cluster(1, "--tls", self.servers.folder / "certs/node-1", "--users", "ann, bob, carl:admin",
                                           "--admins", " ann")
        remote = ("--json", "--connect", f"127.0.0.1:{node.port}", "--tls")
        for user in "ann", "carl":
            self.assertIn('"leader": 1', self.synod(*remote, f"certs/user-{user}", "leader"))
        with self.assertRaises(subprocess.CalledProcessError) as refused:
            self.synod(*remote, "certs/user-bob", "snapshot")
        self.assertIn("may not administer", refused.exception.output)
        self.refuses("byte order mark", self.connect(node, self.tls("ann")), "\ufeffSET", "k", 1)

    def test_an_insecure_port_takes_both_kinds_and_still_asks_for_passwords(self):
        for words in "init certs synod-store", "node certs 1", "user certs ann":
            self.synod("cert", *words.split())
        folder, users = self.servers.folder, "ann,bob:" + self.synod("password", "secret").split()[-1]
        node, = self.servers.start_cluster(1, "--tls", folder / "certs/node-1", "--users", users, "--insecure=clients")
        self.connect(node, self.tls("ann"))("SET", "k", "v")
        bob = self.connect(node)
        self.refuses("NOAUTH", bob, "GET", "k")
        bob("AUTH", "bob", (folder / "secret").read_text().strip())
        self.assertEqual(bob("GET", "k"), "v")

    def test_the_end_of_a_tls_session_loses_no_command_and_no_element(self):
        for words in "init certs synod-store", "node certs 1", "init old synod-store", "user old bob", "user certs ann":
            self.synod("cert", *words.split())
        folder = self.servers.folder
        (folder / "old/user-bob").rename(folder / "certs/user-bob")
        trusted, own = folder / "certs/node-1/ca.crt", (folder / "certs/ca.crt").read_text()
        trusted.write_text(own + (folder / "old/ca.crt").read_text())
        node, = self.servers.start_cluster(1, "--tls", folder / "certs/node-1")
        ann, hasty, waiter, probe = (self.connect(node, self.tls(user)) for user in ("ann", "ann", "bob", "bob"))

        hasty.socket.sendall(b"INCR n\nPING\n" * 100)
        with contextlib.suppress(OSError):
            hasty.socket.unwrap()
        wait_until(lambda: ann("GET", "n") == "100", "all commands before the end have run")

        waiter.send("BLPOP", "jobs", 0)
        wait_until(lambda: figure(ann, "blocked_clients") == 1, "it waits")
        trusted.write_text(own)
        self.assertRaises(ConnectionError, wait_until, lambda: not probe("PING"), "the node distrusts bob")
        ann("RPUSH", "jobs", 1)
        self.assertRaises(ConnectionError, waiter.receive)
        wait_until(lambda: ann("LLEN", "jobs") == 1, "the element that was set aside returns")


class Sockets(StoreCase):
    def test_rude_clients_metrics_and_a_shutdown(self):
        monitor = f"127.0.0.1:{free_ports(1)[0]}"
        node, = self.servers.start_cluster(1, "--monitor", monitor, "--max-clients", 20)
        with self.subTest("a client sends a long pipeline before it reads"):
            client, value = self.connect(node), "x" * 100_000
            client.socket.sendall(encode("GETSET", "k", value) * 400)
            client.socket.shutdown(socket.SHUT_WR)
            self.assertEqual([client.receive() for _ in range(400)].count(value), 399)
        with self.subTest("the error reaches a client that is still sending"):
            rude = self.connect(node)
            rude.socket.sendall(b"*1\r\n$x\r\n" + b"x" * 8_000_000)
            self.refuses("invalid bulk length", rude.receive)
            rude.close()
        with self.subTest("a waiting client times out or leaves"):
            self.assertIsNone(node("BLPOP", "q", 0.01))
            with Connection(node.port) as waiter:
                waiter.send("BLPOP", "q", 0)
                wait_until(lambda: figure(node, "blocked_clients") == 1, "it waits")
            wait_until(lambda: figure(node, "connected_clients") == 1, "it is gone")
        with self.subTest("the store's metrics are beside the library's"):
            fetch = urllib.request.build_opener(urllib.request.ProxyHandler({})).open
            wait_until(lambda: re.search(r"(?m)^store_keys\S* 1$", fetch(f"http://{monitor}/metrics").read().decode()),
                       "one key")
        with self.subTest("too many clients"):
            clients = [self.connect(node) for _ in range(25)]
            self.refuses("max number of clients", clients[-1].receive)
        clients[0]("SUBSCRIBE", "c")
        clients[1].send("BLPOP", "q", 1000)
        clients[2].socket.sendall(encode("GET", "k") * 1000)
        clients[3].socket.sendall(b"INCR n\nPING\n" * 1000)
        self.assertEqual(node.kill(signal.SIGTERM), 0, node.log())


class RunScript(StoreCase):
    def test_serves_at_three_ports_and_keeps_its_data(self):
        port = free_ports(6)[0]
        for run in 0, 1:
            with Process(EXAMPLE / "run", "--port", port, "--data", "kept", cwd=self.servers.folder,
                         stdout=subprocess.PIPE, text=True, group=True) as script:
                self.assertTrue(any("is ready" in line for line in script.stdout))
                for index in range(3):
                    with Connection(port + index) as client:
                        self.assertEqual(client("INCR", "n"), 3 * run + index + 1)
                script.stop()
                self.assertRaises(ConnectionError, Connection, port)
        other = subprocess.run([*script.args, "--nodes", "1"], cwd=self.servers.folder, capture_output=True, timeout=60)
        self.assertIn(b"needs --nodes 3", other.stderr)


if __name__ == "__main__":
    unittest.main()
