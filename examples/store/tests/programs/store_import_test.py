"""examples/store/import, from a real Redis and from its files."""
import contextlib
import gzip
import os
import pathlib
import re
import shutil
import socket
import subprocess
import threading
import unittest

from resp import Connection, encode
from servers import Servers
from support.processes import PATIENCE, free_ports, wait_until

IMPORT = pathlib.Path(__file__).resolve().parents[2] / "import"
BINARY = bytes(range(256))


def url(server, database=""):
    return f"redis://127.0.0.1:{server.port}/{database}"


def pairs(words):
    return dict(zip(words[::2], words[1::2]))


def stream_in(client, name):
    stream = pairs(client("XINFO", "STREAM", name))
    groups = [pairs(group) for group in client("XINFO", "GROUPS", name)]
    for group in groups:
        words = name, group["name"].encode("latin-1")
        group["consumers"] = [consumer[:4] for consumer in client("XINFO", "CONSUMERS", *words)]
        group["pending"] = [(entry, consumer, idle // 3_600_000, count)
                            for entry, consumer, idle, count in client("XPENDING", *words, "-", "+", 10_000)]
    fields = "last-generated-id", "entries-added", "max-deleted-entry-id"
    return client("XRANGE", name, "-", "+"), groups, [stream[field] for field in fields]


READERS = {
    "string": lambda client, name: client("GET", name),
    "list": lambda client, name: client("LRANGE", name, 0, -1),
    "hash": lambda client, name: pairs(client("HGETALL", name)),
    "set": lambda client, name: set(client("SMEMBERS", name)),
    "zset": lambda client, name: {member: float(score)
                                  for member, score in pairs(client("ZRANGE", name, 0, -1, "WITHSCORES")).items()},
    "stream": stream_in,
}


def contents(server):
    found = {}
    with Connection(server.port) as client:
        for database in range(16):
            client("SELECT", database)
            for name in (name.encode("latin-1") for name in client("KEYS", "*")):
                found[database, name] = READERS[client("TYPE", name)](client, name), client("PEXPIRETIME", name)
    return found


def fill(server, *commands):
    with Connection(server.port) as client:
        client.socket.sendall(b"".join(encode(*(each.split() if isinstance(each, str) else each)) for each in commands))
        for _ in commands:
            client.receive()


class Relay:
    """Passes connections on to a node. It calls `spoil` for each reply to EXEC, and sends the result instead, unless
    that is None. Then it closes the connection. All other lines from the node pass through `rewrite`."""

    def __init__(self, node, spoil, rewrite=bytes):
        self.node, self.spoil, self.rewrite = node, spoil, rewrite
        [self.port] = free_ports(1)
        self.listener = socket.create_server(("127.0.0.1", self.port))
        threading.Thread(target=self.accept, daemon=True).start()

    def close(self):
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()

    def accept(self):
        with contextlib.suppress(OSError):
            while True:
                client, _ = self.listener.accept()
                threading.Thread(target=self.serve, args=[client], daemon=True).start()

    def serve(self, client):
        with contextlib.suppress(OSError), client, socket.create_connection(("127.0.0.1", self.node.port)) as node:
            threading.Thread(target=self.forward, args=[client, node], daemon=True).start()
            previous = b""
            with node.makefile("rb") as lines:
                for line in lines:
                    if previous == b"+QUEUED\r\n" != line and (instead := self.spoil()) is not None:
                        client.sendall(instead)
                        return client.shutdown(socket.SHUT_RDWR)
                    client.sendall(self.rewrite(previous := line))

    @staticmethod
    def forward(client, node):
        with contextlib.suppress(OSError):
            while part := client.recv(65536):
                node.sendall(part)
            node.shutdown(socket.SHUT_WR)


class ImportCase(unittest.TestCase):
    def setUp(self):
        self.servers = self.enterContext(Servers())
        self.folder = self.servers.folder
        self.redis = self.servers.start_redis("--databases", 20)

    def run_import(self, status, *words, **environment):
        done = subprocess.run([IMPORT, *map(str, words)], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              env=os.environ | environment, timeout=2 * PATIENCE)
        self.assertEqual(done.returncode, status, done.stdout)
        self.assertNotIn("Traceback", done.stdout)
        return done.stdout

    def relay(self, node, spoil):
        return self.enterContext(contextlib.closing(Relay(node, spoil)))

    def assert_copied(self, node):
        expected, actual = contents(self.redis), contents(node)
        self.assertEqual(actual.keys(), expected.keys())
        for key in expected:
            self.assertTrue(actual[key] == expected[key], f"{key}: {actual[key]!s:.900}\nnot {expected[key]!s:.900}")


class Copies(ImportCase):
    def test_all_types_and_databases_from_a_server_and_from_its_file(self):
        node, = self.servers.found_cluster(1)
        many = range(2500)
        fill(self.redis, ["SET", BINARY, BINARY, "EX", 9999], ["SET", "", ""], "SETRANGE long 17000000 x",
             ["RPUSH", "jobs", *(f"{n:070000}" for n in range(64))], ["RPUSH", "list", *many], "EXPIRE list 9999",
             ["SADD", "set", BINARY, *many], "SADD numbers 1 2 3", ["HSET", "hash", *many, *many, BINARY, ""],
             ["ZADD", "zset", *(word for n in many for word in (n / 7, n))], "ZADD ends -inf a inf b 1e-300 c",
             "SELECT 15", *(f"SET {n} {n}" for n in range(1200)))
        self.assertIn("database 15: the store has 1200 keys", self.run_import(0, url(self.redis), url(node)))
        self.assert_copied(node)

        fill(self.redis, "LPOP list", "DEL long", "SAVE")
        file = (self.folder / "dump.rdb").rename(self.folder / "my dump")
        before = file.read_bytes()
        self.assertIn("--flush", self.run_import(2, file, url(node)))
        self.assertEqual(node("LLEN", "list"), len(many))
        self.run_import(0, file, url(node), "--flush")
        self.assert_copied(node)
        self.assertTrue(file.read_bytes() == before)

    def test_streams_keep_their_groups_and_pending_entries(self):
        node, = self.servers.found_cluster(1)
        last = f"{2**64 - 1}-{2**64 - 1}"
        fill(self.redis, *(f"XADD s {n}-1 a {n} a again" for n in range(1, 1301)), ["XADD", "s", "2000-0", BINARY, ""],
             "XGROUP CREATE s import 0", ["XGROUP", "CREATE", "s", BINARY, "$"], "XGROUP CREATECONSUMER s import idle",
             "XREADGROUP GROUP import ann COUNT 1100 STREAMS s >", "XACK s import 7-1",
             "XCLAIM s import bob 0 9-1 IDLE 9000000 RETRYCOUNT 5", "XTRIM s MINID 4", "XDEL s 20-1 2000-0",
             "EXPIRE s 9999", "XGROUP CREATE empty g $ MKSTREAM", f"XADD full {last} a b",
             *(command.format(name) for name in ("trimmed", "deleted") for command in
               ("XADD {} 1 a b", "XADD {} 2 a b", "XGROUP CREATE {} g 0", "XREADGROUP GROUP g ann STREAMS {} >")),
             "XTRIM trimmed MAXLEN 0", "XDEL deleted 2")
        self.run_import(0, url(self.redis), url(node))
        self.assert_copied(node)

    def test_a_repeated_transaction_doubles_nothing(self):
        nodes, leader = self.servers.found_cluster(), self.servers.leader()
        others = [node for node in nodes if node is not leader]
        fill(self.redis, "SELECT 2", ["RPUSH", "list", *(f"{n:01000}" for n in range(5000))])
        faults = iter([b"", None, b"-UNKNOWN lost\r\n", None, b"-TRYAGAIN later\r\n"])
        dying = self.relay(leader, lambda: leader.kill() and b"")
        faulty = self.relay(others[0], lambda: next(faults, None))
        output = self.run_import(0, url(self.redis), url(dying), url(faulty))
        self.assertIn("UNKNOWN lost", output)
        self.assertIn("TRYAGAIN later", output)
        self.assert_copied(others[1])

    def test_logins_and_tls(self):
        def synod(*words):
            return subprocess.check_output([os.environ["SYNOD_COMMAND"], *words], cwd=self.folder, text=True)
        for words in "init certs synod-store", "node certs 1", "user certs ann":
            synod("cert", *words.split())
        certs, users = self.folder / "certs", "ann,bob:" + synod("password", "secret").split()[-1]
        node, = self.servers.found_cluster(1, "--tls", certs / "node-1", "--users", users)
        fill(self.redis, "RPUSH list a b", "ACL SETUSER reader on >p@ss ~* +@all -@write -memory",
             "CONFIG SET requirepass other")
        source, address = f"redis://reader@127.0.0.1:{self.redis.port}", f"127.0.0.1:{node.port}"
        trusting = f"{address}?ssl_ca_certs={certs}/ca.crt"
        passwords = {"SOURCE_PASSWORD": "p@ss", "STORE_PASSWORD": (self.folder / "secret").read_text().strip()}
        self.assertIn("has 1 keys", self.run_import(0, source, f"rediss://bob@{trusting}", **passwords))
        ann = f"rediss://{trusting}&ssl_certfile={certs}/user-ann/tls.crt&ssl_keyfile={certs}/user-ann/tls.key"
        self.assertIn("has 1 keys", self.run_import(0, source.replace("@", ":p%40ss@"), ann, "--flush"))
        self.assertIn("CERTIFICATE_VERIFY_FAILED", self.run_import(2, source, f"rediss://bob@{address}", **passwords))
        self.assertIn("uthentication required", self.run_import(2, url(self.redis), ann))
        output = self.run_import(2, source, f"rediss://bob:hunter2@{trusting}")
        self.assertEqual(("invalid username-password" in output, "hunter2" in output), (True, False))


class Refusals(ImportCase):
    def test_names_what_it_cannot_take_and_copies_the_rest(self):
        node, = self.servers.found_cluster(1)
        limit = int(node("CONFIG", "GET", "proto-max-bulk-len")[1])
        fill(self.redis, ["SETRANGE", "too\nlong", limit, "x"], "PFADD visitors a", "SET kept 1",
             ["RPUSH", "wide", "a", b"x" * (limit + 1)], "SELECT 17", "SET far 1",
             ["FUNCTION", "LOAD", "#!lua name=mine\nredis.register_function('f', function() end)"])
        output = self.run_import(1, url(self.redis), url(node))
        for part in r"key 'too\nlong'", "key 'wide'", "'visitors'", "database 17", "library 'mine'", "has 2 keys":
            self.assertIn(part, output)
        self.assertEqual(sorted(node("KEYS", "*")), ["kept", "visitors"])
        self.redis("FUNCTION", "FLUSH")
        self.run_import(0, url(self.redis, 17), url(node, 3))
        self.assertEqual(contents(node)[3, b"far"], ("1", -1))

    @unittest.skipUnless(shutil.which("valkey-server"), "it needs valkey-server 9 in the PATH")
    def test_names_the_fields_that_lose_their_expiry(self):
        node, = self.servers.found_cluster(1)
        valkey = self.servers.start_other(["--save", ""], "Ready to accept", shutil.which("valkey-server"))
        fill(valkey, "HSET leases short 1 long 2", "HSET plain a 1", "XADD s 1 a b", "ZADD z 0.1 a -0 b")
        self.run_import(0, url(valkey), url(node))
        fill(valkey, "HEXPIRE leases 3600 FIELDS 1 short")
        output = self.run_import(1, url(valkey), url(node), "--flush")
        self.assertIn("in the hash 'leases', 1 fields have lost their expiry", output)
        self.assertNotIn("plain", output)

    def test_names_the_counts_of_a_newer_server(self):
        node, = self.servers.found_cluster(1)
        fill(self.redis, "HSET h a 1")
        for field, status, complaint in [(b"novelty=0", 0, "is complete"), (b"novelty=1", 1, "not know 'novelty'"),
                                         (b"subexpiry=1", 1, "expiry times of fields")]:
            def rewrite(line):  # The reply keeps its length.
                return line.replace(b"avg_ttl=0", field).replace(b"# Keyspace", b"#" * (19 - len(field)))
            relay = self.enterContext(contextlib.closing(Relay(self.redis, lambda: None, rewrite)))
            self.assertIn(complaint, self.run_import(status, url(relay), url(node), "--flush"))

    def test_refuses_a_source_whose_clock_would_end_its_keys_early(self):
        node, = self.servers.found_cluster(1)
        fill(self.redis, "SET session 1 EX 600")

        def an_hour_earlier(line):
            return b"%d\r\n" % (int(line) - 3600) if re.fullmatch(rb"\d{10}\r\n", line) else line
        relay = self.enterContext(contextlib.closing(Relay(self.redis, lambda: None, an_hour_earlier)))
        self.assertRegex(self.run_import(2, url(relay), url(node)), r"differ by 3[56]\d\d s")

    def test_notices_other_writers_and_a_full_store(self):
        node, = self.servers.found_cluster(1, "--max-memory", 2)
        self.redis("SET", "k", 1)
        for server, words, complaint in [(self.redis, ["SET", "k", 2], "source was written to"),
                                         (self.redis, ["SET", "new", 1], "source has 2 keys"),
                                         (node, ["DEL", "k"], "key 'k': its copy differs"),
                                         (node, ["SET", "k", 3], "key 'k': its copy differs"),
                                         (node, ["EXPIRE", "k", 999], "key 'k': its copy differs"),
                                         (node, ["SET", "third", 1], "should have 2 keys")]:
            node("FLUSHALL")
            relay = self.relay(node, lambda: [server(*words), None][-1])
            self.assertIn(complaint, self.run_import(1, url(self.redis), url(relay)))
        relay = self.relay(node, lambda: fill(self.redis, "SET k 4", "SAVE"))
        self.assertIn("source was written to", self.run_import(1, url(self.redis), url(relay), "--flush"))
        fill(self.redis, *(f"SETRANGE {n} 1000000 x" for n in range(5)))
        self.assertIn("--max-memory", self.run_import(2, url(self.redis), url(node), "--flush"))

    def test_wrong_files_and_addresses_change_nothing(self):
        node, = self.servers.found_cluster(1)
        node("SET", "mine", 1)
        fill(self.redis, "SET k 1", "SELECT 1", "SET k 1", "SAVE", "CONFIG SET appendonly yes")
        base, = wait_until(lambda: list(self.folder.glob("appendonlydir/*.base.rdb")), "an append-only file")
        dump, file = (self.folder / "dump.rdb").read_bytes(), self.folder / "given"
        for content, complaint in [(b"", "no RDB file"), (gzip.compress(dump), "compressed"),
                                   (dump[:-12], "cannot load"), (b"REDIS0099" + dump[9:], "version 99"),
                                   (base.read_bytes(), "append-only")]:
            file.write_bytes(content)
            self.assertIn(complaint, self.run_import(2, file, url(node), "--flush"))
        source = url(self.redis)
        for words, complaint in [([self.folder, url(node)], "is no file"), ([url(node), source], "is no node"),
                                 ([url(node), url(node)], "is a store"), ([source, url(node, 2)], "databases [0, 1]"),
                                 ([source, url(node, "x")], "a number"),
                                 ([url(self.redis, 7), url(node, 0)], "no keys in database 7"),
                                 ([source, f"127.0.0.1:{node.port}"], "HOST:PORT"),
                                 ([source, url(node, "1?db=2")], "the database twice"),
                                 ([source, url(node, "?db=")], "has no value"),
                                 ([source, url(node, "#1")], "%23"),
                                 ([source, url(node, "?ssl_check_hostname=flase")], "true or false"),
                                 (["unix://run/redis.sock", url(node)], "its whole path"),
                                 ([source, url(node), "--f"], "unrecognized"),
                                 ([source, f"redis://127.0.0.1:{free_ports(1)[0]}"], "refused")]:
            self.assertIn(complaint, self.run_import(2, *words, "--flush"))
        self.assertEqual(node("KEYS", "*"), ["mine"])


if __name__ == "__main__":
    unittest.main()
