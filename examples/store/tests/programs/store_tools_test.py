"""What tools and libraries ask a server, compared with the replies of Redis and of its Sentinel."""
import hashlib
import os
import re
import subprocess
import unittest

from resp import Connection, Error, plain
from servers import Servers
from support.processes import wait_until

SAME_REPLIES = """
client; client x; client help x; client id x; client getredir; client getname; client setname; client info x
client list x; client list type x; client list type master; client list type normal x; client list id; client list id x
client list id 0 99999; client kill; client kill x; client kill x y; client kill id 0
client kill id x; client kill id 99999; client kill type x; client kill type slave
client kill user x; client kill skipme x; client kill laddr x; client kill addr x skipme no; client kill type pubsub id
client tracking x; client tracking off; client tracking off x; client tracking off noloop bcast prefix a
client tracking off redirect x; client tracking off prefix
config; config x; config help x; config get; config get x; config get maxmemory-policy; config get MAXMEMORY-POLICY
config get DATABASE?; config get databases databases; config get notify-keyspace-events; config get save; config set a
config set a b c; config set maxmemory-policy noeviction; config get cluster-enabled; config get slaveof
acl; acl x; acl help x; acl whoami; acl whoami x; acl users; auth; auth a b c; auth a b; hello x; hello 4; hello 2 x
hello 2 auth a; role; role x; info x; cluster info; wait x 0; wait 0 x; wait 0 -1; wait 0; ping a b; echo; reset x
command x; command help x; command count x; command info x; command info get|x; command list x; command list filterby
command list filterby x y; command list filterby module x; command list filterby pattern GETR*
command list filterby pattern client|id; command list filterby pattern a b; command getkeys; command getkeys get
"""
KEYS_OF = """
get a; get a b; x a; ping a; client id; mset a 1 b 2; mset a 1 b; blpop a b 0; bitop and a b c; rename a b; publish a b
spublish a b; ssubscribe a; watch a b; eval s 0; eval s 2 a b c; EVALSHA s 1 a; eval_ro s 2 a; evalsha_ro s x a; eval s
zunion 0 a; zunion 2 a b withscores; zinter 1 a; zdiff 3 a; zunionstore d 2 a b; zinterstore d 3 a b; zdiffstore d 1 a
sintercard 2 a b; zintercard 1 a; lmpop 2 a b left; blmpop 0 1 a left; zmpop 1 a min; bzmpop 0 2 a b min; lmpop -1 a b
xread count 1 STREAMS a b 0 0; xread streams a b 0; xread count 1 a 0; xreadgroup group streams streams streams a >
xadd a * b c; xgroup create a g 0; xgroup help; xinfo stream a; xinfo stream; sort a; sort a by store get x
sort a limit 0 1 store b store c; sort_ro a by x; move a 1; copy a b db 1
"""
INFO_FIELDS = """
redis_version redis_mode os arch_bits process_id run_id tcp_port server_time_usec uptime_in_seconds uptime_in_days
connected_clients blocked_clients maxclients used_memory used_memory_human used_memory_rss used_memory_peak
used_memory_peak_human total_system_memory maxmemory maxmemory_human maxmemory_policy mem_fragmentation_ratio loading
aof_enabled rdb_bgsave_in_progress aof_rewrite_in_progress total_connections_received total_commands_processed
rejected_connections evicted_keys pubsub_channels pubsub_patterns role connected_slaves master_repl_offset
used_cpu_sys used_cpu_user cluster_enabled rdb_changes_since_last_save number_of_cached_scripts
""".split()


def requests_in(text):
    return [request.split() for request in re.split("[;\n]", text.strip())]


def pairs(words):
    return dict(zip(words[::2], words[1::2]))


def fields_in(line):
    return dict(field.split("=") for field in line.split())


class ToolsCase(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.servers = self.enterContext(Servers())

    def connect(self, server):
        return self.enterContext(Connection(server.port))

    def assert_same_replies(self, expected, actual, requests):
        for protocol in 2, 3:
            clients = self.connect(expected), self.connect(actual)
            for client in clients:
                client("HELLO", protocol)
            for words in requests:
                for client in clients:
                    client.send(*words)
                with self.subTest(" ".join(words), protocol=protocol):
                    self.assertEqual(*(client.read() for client in clients))


class Administration(ToolsCase):
    def setUp(self):
        super().setUp()
        self.both = self.redis, self.node = self.servers.start_redis(), *self.servers.found_cluster(1)

    def test_arguments_are_checked_alike(self):
        self.assert_same_replies(*self.both, requests_in(SAME_REPLIES))
        self.assertRaisesRegex(Error, "command line", self.node, "CONFIG", "SET", "maxmemory-policy", "allkeys-lru")

    def test_commands_have_the_same_keys_and_flags(self):
        self.assert_same_replies(*self.both, [["command", "getkeys", *words] for words in requests_in(KEYS_OF)])
        known = {"write", "readonly", "blocking", "movablekeys", "no_mandatory_keys", "pubsub", "no_auth"}
        redis, store = ({row[0]: (row[1], known.intersection(row[2]))
                         for command in server("COMMAND") for row in (command, *command[9])} for server in self.both)
        names = redis.keys() & store.keys()
        self.assertLessEqual({"eval", "xreadgroup", "client|list"}, names)
        self.assertEqual({name: (redis[name], store[name]) for name in names if redis[name] != store[name]}, {})
        self.assertEqual(self.node("COMMAND", "INFO", "Client|Kill")[0][:3], ["client|kill", -3, ["admin"]])
        self.assertEqual(self.node("COMMAND", "COUNT"), len(self.node("COMMAND")))

    def test_info_has_the_fields_in_the_same_sections_and_forms(self):
        def form_of(value):
            forms = r"\d+", r"\d+\.\d+", r"\d+B|\d+\.\d\d[KMGT]", "[0-9a-f]{40}"
            return next((form for form in forms if re.fullmatch(form, value)), value)

        def info_of(server):
            client = self.connect(server)
            for words in requests_in("set a 1; select 12; set a 1; set b 1 ex 9999"):
                client(*words)
            sections = [part.split("\r\n") for part in client("INFO").strip().split("\r\n\r\n")]
            return {name: (title, form_of(re.sub(r"avg_ttl=\d+", "", value)))
                    for title, *lines in sections for name, value in (line.split(":", 1) for line in lines)
                    if name in INFO_FIELDS or title == "# Keyspace"}

        redis, store = map(info_of, self.both)
        self.assertEqual(len(redis), len(INFO_FIELDS) + 2)
        self.assertEqual(store, redis)
        self.assertIn(f"\ntcp_port:{self.node.port}\r", self.node("INFO", "server"))

    def test_clients_are_described_and_chosen_alike(self):
        def story(server):
            me, listener, other = (self.connect(server) for _ in range(3))
            listener("SUBSCRIBE", "a")
            other("SELECT", 3)
            other("CLIENT", "SETNAME", "other")
            ids = me("CLIENT", "ID"), other("CLIENT", "ID")
            described = fields_in(me("CLIENT", "LIST", "ID", ids[1]))
            self.assertEqual(described["laddr"], f"127.0.0.1:{server.port}")
            return [[name for name in described if not name.startswith("lib-")],
                    [described[name] for name in ("name", "db", "flags", "multi", "cmd", "user", "redir", "resp")],
                    fields_in(me("CLIENT", "LIST", "TYPE", "pubsub"))["sub"],
                    me("CLIENT", "KILL", "ID", ids[0]), me("CLIENT", "KILL", "ID", ids[1], "TYPE", "pubsub"),
                    me("CLIENT", "KILL", "LADDR", described["laddr"], "USER", "default", "TYPE", "pubsub"),
                    me("CLIENT", "KILL", described["addr"]), me("CLIENT", "KILL", "ID", ids[0], "SKIPME", "no")]

        self.assertEqual(*map(story, self.both))


class Flags(unittest.TestCase):
    def test_a_value_that_would_be_misread_is_refused(self):
        def check(*words):
            return subprocess.run([os.environ["SYNOD_STORE"], "--id", "1", "--cluster", "1=127.0.0.1:7001", "--data",
                                   "unused", "--clients", "127.0.0.1:6379", "--check-config", *words],
                                  capture_output=True, text=True)

        numbers = "", "-1", "1.5", "1e3", "0x10", "'5'", "5,000", "99999999999999999999"
        wrong = {"--max-memory": (*numbers, "0", "4gb", "536870912"), "--client-memory": (*numbers, "67108864"),
                 "--max-clients": (*numbers, "0"), "--timeout": (*numbers, "5s"), "--leader-timeout": (*numbers, "5s"),
                 "--gather": (*numbers, "1ms"), "--sentinel-name": ("", "my master", '"jobs"', "jobs\t"),
                 "--announce": ("", "host", ":6379", "0.0.0.0:6379", "[::]:6379", "host:0")}
        for flag, values in wrong.items():
            for value in values:
                with self.subTest(flag=flag, value=value):
                    done = check(flag, value)
                    self.assertEqual((done.returncode, flag in done.stderr), (2, True), done.stderr)
        done = check("--max-memory", "4096", "--sentinel-name", "jobs-1", "--announce", "store.example:6379")
        self.assertIn("max_memory_mib = 4096", done.stdout, done.stderr)


class Users(ToolsCase):
    def test_a_user_sees_only_their_own_clients_and_must_log_in_for_sentinel(self):
        secret = hashlib.sha256(b"secret").hexdigest()
        node, = self.servers.found_cluster(1, "--users", f"default:{secret},ann:admin:{secret}")
        stranger, default, ann = (self.connect(node) for _ in range(3))
        self.assertRaisesRegex(Error, "^NOAUTH", stranger, "SENTINEL", "MASTERS")
        default("AUTH", "secret")
        ann("AUTH", "ann", "secret")
        self.assertEqual(default("CLIENT", "LIST").count("\n"), 1)
        self.assertEqual(ann("CLIENT", "LIST").count("\n"), 3)
        # Synod 0.2 takes these filters, and Redis does not.
        self.assertEqual(ann("CLIENT", "LIST", "USER", "ann", "SKIPME", "yes"), "")
        self.assertEqual(ann("CLIENT", "KILL", "ID", 99998, 99999), 0)
        self.assertRaisesRegex(Error, "^NOPERM", default, "CLIENT", "KILL", "USER", "ann")


class Sentinel(ToolsCase):
    def test_replies_are_those_of_a_sentinel(self):
        node, = self.servers.found_cluster(1)
        wait_until(lambda: node("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster"), "it is ready")
        sentinel = self.servers.start_sentinel(node)
        self.assert_same_replies(sentinel, node, [["sentinel", *words] for words in requests_in(
            "x; master; master x; masters x; replicas x; slaves x; sentinels x; replicas mymaster; slaves mymaster; "
            "sentinels mymaster; get-master-addr-by-name x; get-master-addr-by-name mymaster; myid x")])
        actual = pairs(node("SENTINEL", "MASTER", "mymaster"))
        wait_until(lambda: pairs(sentinel("SENTINEL", "MASTER", "mymaster")).items() >= actual.items(),
                   f"a real Sentinel sees {actual}")
        for server in sentinel, node:
            client = self.connect(server)
            client("HELLO", 3)
            client.send("SENTINEL", "MASTERS")
            master, = client.read().value
            self.assertEqual((master.kind, pairs(plain(master))["port"]), ("%", str(node.port)))

    def test_a_node_names_an_announced_address_until_it_is_cut_off(self):
        node, other = self.servers.found_cluster(2, "--sentinel-name", "jobs",
                                                 "--announce", "[::1]:7{id}", "--timeout", 1000)
        stale = self.connect(node)
        stale("READONLY")

        def master():
            return stale("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "jobs")

        wait_until(lambda: master() == ["::1", "72"], "it names the other")
        self.assertEqual(pairs(stale("SENTINEL", "SENTINELS", "jobs")[0])["port"], "72")
        self.assertEqual(pairs(stale("SENTINEL", "MASTERS")[0])["num-other-sentinels"], "1")
        idle = self.connect(node)
        self.assertEqual(idle("PING"), "PONG")
        wait_until(master, "it still names one")
        other.kill()
        self.assertRaises(ConnectionError, idle.receive)
        self.assertEqual([master(), stale("PING")], [None, "PONG"])
        self.assertIn("s_down", pairs(stale("SENTINEL", "MASTERS")[0])["flags"])
        other.start()
        wait_until(master, "it serves again")

    def test_a_node_that_was_removed_names_no_master(self):
        stays, _, leaves = self.servers.found_cluster(3)
        leaves.kill()
        leaves.command[leaves.command.index("--timeout") + 1] = 1000
        leaves.start()
        stale = self.connect(leaves)
        stale("READONLY")  # So the node does not close it.

        def master():
            return stale("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster")

        wait_until(master, "it is ready")
        stays("BLPOP", "none", 0.3)  # Its timer has seen that too.
        stays("SYNOD", "MEMBER", "REMOVE", leaves.id, "FORCE")
        wait_until(lambda: master() is None, "it names no master")


if __name__ == "__main__":
    unittest.main()
