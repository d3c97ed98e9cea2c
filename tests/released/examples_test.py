"""The flags, variables and files of the example programs."""
import json
import re
import shutil

from case import Connection, fetch, free_ports, local, multicast_group, path_of
from surface import TESTING, SurfaceCase


class Examples(SurfaceCase):
    def make_certificates(self):
        """Returns the hash of carl's password."""
        for words in (("init", "certs", "own"), ("node", "certs", 1), ("user", "certs", "ann")):
            self.synod("cert", *words)
        (self.folder / "carl").mkdir()
        shutil.copy(self.folder / "certs/user-ann/ca.crt", self.folder / "carl")
        return self.synod("password", "carl/password")["hash"]

    def start_member(self, *words, **options):
        """A calculator or a store that is a cluster by itself."""
        node = self.start(*words, "--id", 1, "--cluster", f"1={local(self.peer)}", "--clients", local(self.clients),
                          "--name", "own", "--admin", "1.sock", "--monitor", local(self.monitor), **options)
        self.wait_until_healthy("1.sock", node)
        self.cluster_id = self.synod("--admin", "1.sock", "status")["cluster_id"]
        return node

    def join(self, *words):
        """A second node reaches the first one, which runs."""
        peer, clients = map(local, free_ports(2))
        node = self.start(*words, "--join", "--id", 2, "--cluster", f"1={local(self.peer)},2={peer}", "--name", "own",
                          "--clients", clients, "--data", "joined")
        self.synod("--admin", "1.sock", "members", "learner", f"2={peer}")
        self.wait_until_healthy("1.sock", node)
        self.assertEqual(node.stop(), 0)

    def test_calculator(self):
        self.peer, self.clients, self.monitor = free_ports(3)
        node_of = ("synod-calculator", "node")
        client = ("synod-calculator", "client", "--connect", local(self.clients), "--name", "own", "--timeout", "1m")
        node = self.start_member(*node_of, "--found-alone", "--data", "data", "--tls", "certs/node-1", "--users",
                                 f"ann,bob:read,carl:{self.make_certificates()}", "--recordings", "recordings",
                                 "--with", "verification", "--without", "heartbeats,autofill", "--lease", "500ms",
                                 "--window", 8, "--transport", "tcp", "-v", *TESTING)
        self.assertEqual(self.call(*client, "--tls", "certs/user-ann", "-v", "add", 5), "5\n")
        self.assertEqual(self.call(*client, "--tls", "carl", "--user", "carl", "--cluster-id", self.cluster_id,
                                   "--verbose", given="* 3\nvalue within=60000000us\n"), "15\n15\n")
        self.note_stats("synod-calculator", node)
        self.assertEqual(node.stop(), 0)
        node = self.start_member(*node_of, "--data-dir", "data", "--cluster-id", self.cluster_id, "--verbose",
                                 "--tls", "certs/node-1", "--plain-clients")
        self.assertEqual(self.call(*client, "value", "stale", "sub", 1, "div", 2), "15\n14\n7\n")
        self.assertEqual(node.stop(), 0)
        node = self.start_member(*node_of, environment={"SYNOD_DATA_DIR": "data", "SYNOD_LOG": 1})
        self.join(*node_of)
        self.assertEqual(self.call(*client, "value"), "7\n")
        node.wait_for("receives from 2")
        for verb in ((), ("node",), ("client",)):
            self.ask_for_help("synod-calculator", *verb)
        self.compare()

    def test_store(self):
        self.peer, self.clients, self.monitor = free_ports(3)
        node = self.start_member(
            "synod-store", "--found-alone", "--data", "data", "--tls", "certs/node-1", "--plain-clients", "--users",
            f"carl:{self.make_certificates()}", "--admins", "carl", "--recordings", "recordings", "--max-memory", 64,
            "--client-memory", 64, "--max-clients", 10, "--timeout", 60_000, "--leader-timeout", 2000, "--gather", 10,
            "--no-lease")
        self.wait("the store is ready", lambda: fetch(self.monitor, "/ready")[0] == 200, node)
        node.wait_for("serving clients")
        with Connection(self.clients) as ask:
            self.assertEqual(ask("AUTH", "carl", (self.folder / "carl/password").read_text()), "OK")
            self.assertEqual(ask("INCR", "visits"), 1)
            self.facts |= {f"redis-command {name}" for name in ask("COMMAND", "LIST")}
            self.facts |= {f"redis-info {name}" for name in re.findall(r"(?m)^(\w+):", ask("INFO"))}
        self.note_monitor(self.monitor)
        self.assertEqual(node.stop(), 0)
        node = self.start_member("synod-store", "--data-dir", "data", "--cluster-id", self.cluster_id)
        self.assertEqual(node.stop(), 0)
        self.start_member("synod-store", environment={"SYNOD_DATA_DIR": "data"})
        self.join("synod-store")
        self.ask_for_help("synod-store")
        self.compare()

    def test_chat(self):
        port, peer = free_ports(2)
        client = ("synod-chat-client", "--connect", port, "--name", "own", "--timeout", 60_000, "--strict")
        starts = [(("-i", 0, "-p", port, "-c", 1, "-t", 500, "-v", "--peers", local(peer), "--listen", "127.0.0.1",
                    "--transport", "tcp", "--data-dir", "synod-own-data/0", "--sync", "always", "--snapshot-every", 2,
                    *TESTING), {}, '["word"]'),
                  (("--id", 0, "--port", port, "--count", 1, "--timeout", 500, "--verbose", "--peer-port", peer,
                    "--sync", "group"), {}, '["word", "word"]'),
                  (("-i", 0, "-p", port, "-c", 1, "--fresh"), {"SYNOD_PEER_PORT": peer}, '["word"]')]
        for words, environment, messages in starts:
            server = self.start("synod-chat-server", "--name", "own", *words, environment=environment)
            server.wait_for("serving clients")
            self.call(*client, "-i", 7, "-v", "--exec", "put word")
            self.assertIn(f"[RESPONSE]: {messages}\n", self.call(*client, "--id", 7, "--verbose", given="get\n"))
            self.assertEqual(server.stop(), 0)
        self.note_stats("synod-chat-server")
        self.use_the_harness(port)
        for program in ("server", "client", "harness"):
            self.ask_for_help(f"synod-chat-{program}")
        self.compare()

    def use_the_harness(self, port):
        steps = [{"type": "Start", "id": 0, "port": port, "count": 1}, {"type": "Connect", "id": 0},
                 {"type": "Put", "id": 0, "message": "a"}, {"type": "Sleep", "ms": 10}, {"type": "Get", "id": 0}]
        (self.folder / "steps.json").write_text(json.dumps(steps))
        (self.folder / "runs").mkdir()
        server, patient = path_of("synod-chat-server"), ("--any-ports", "--timeout", 60_000)
        self.assertIn("VERDICT pass", self.call(
            "synod-chat-harness", "-s", server, "-f", "steps.json", "--report", "report.jsonl", "--sleep-scale", 0.5,
            "--data-root", "runs", "--keep", "--repeat", 1, "-v", *patient, group=True))
        self.assertNotIn("VERDICT", self.call("synod-chat-harness", "--server", server, "--file", "steps.json",
                                              "--no-verdict", "--verbose", *patient, group=True))
        for line in map(json.loads, (self.folder / "report.jsonl").read_text().splitlines()):
            self.note_json(f"synod-chat-harness --report ({line['type']})", line)

    def test_console(self):
        commands = ("--exec", "start 3", "--exec", "propose 2 42", "--exec", "query 2")
        self.assertIn("Answer: 42", self.call(
            "synod-console", "--data-dir", "disks", "--transport", "tcp", "--base-port", free_ports(4)[0], "--timeout",
            60_000, "--trace", "off", "--seed", 1, "--strict", "--html", "run.html", "-v", *TESTING, *commands))
        self.assertIn("<html", (self.folder / "run.html").read_text())
        self.note_stats("synod-console")
        in_memory = ("synod-console", "--transport", "memory")
        self.assertIn("Paxos>", self.call(*in_memory, "--prompt", "--verbose", given="start 1\n"))
        self.call(*in_memory, *commands, environment={"SYNOD_DATA_DIR": "more"})
        self.assertTrue((self.folder / "more").is_dir())
        (self.folder / "all").write_text("1 2 3")
        for name, value, status in (("SYNOD_LOSS", "100%", 1), ("SYNOD_CUT_FILE", "all", 1),
                                    ("SYNOD_LOSS_SEED", "no number", 2)):
            self.call(*in_memory, "--timeout", 100, *commands, environment={name: value}, status=status)
        self.ask_for_help("synod-console")
        self.compare()

    def test_broadcast(self):
        roles = ("acceptor", "proposer", "learner")
        lines = [f"{role}s 127.0.0.1 {port} 1\n" for role, port in zip(roles, free_ports(3))]
        (self.folder / "own.conf").write_text("".join(["transport tcp\n", *lines]))
        common = ("--acceptors", 1, "--transport", "tcp", "-v", *TESTING)
        log = self.broadcast((1, "own.conf", *common), ("--heartbeat", 250), "a", ["a"])
        cluster_id = ("--cluster-id", re.search(r"\b[0-9a-f]{16}\b", log)[0])
        spelled_out = ("--id", 1, "--config", "own.conf", "--verbose")
        self.broadcast(spelled_out, ("--election", "1000-2000", *cluster_id), "b", ["a", "b"])
        late = self.start("synod-abcast", "learner", *spelled_out, "--no-catch-up", "--stats", "late.json")
        self.wait("the learner runs", (self.folder / "late.json").exists, late)
        self.assertEqual(late.stop(), 0)
        self.use_the_broadcast_tools()
        for verb in ((), *((each,) for each in (*roles, "client", "demo", "sniff", "check-config"))):
            self.ask_for_help("synod-abcast", *verb)
        self.compare()

    def broadcast(self, common, timing, value, expected):
        """Starts each role, and sends one value. Returns the acceptor's log."""
        def command(role, *words):
            own = [f"{role}.json" if each == "stats.json" and role != "learner" else each for each in common]
            return ("synod-abcast", role, *own, *words)

        servers = [self.start(*command("acceptor", *timing, "--data-dir", "votes", "--sync", "always")),
                   self.start(*command("proposer", *timing, "--batch-bytes", 1000, "--window", 8))]
        with open(self.folder / "values", "w") as values:
            learner = self.start(*command("learner", *timing, "--with-instance", "--from", 1, "--stop-after",
                                          len(expected)), stdout=values)
        self.call(*command("client", "--acks", "acks", "--window", 8, "--rate", 1000, "--timeout", 60, "--value-bytes",
                           100, "--stop-at-blank"), given=f"{value}\n\nignored\n")
        self.assertEqual(learner.wait(60), 0, learner.output())
        self.assertEqual(re.findall(r"(?m)^\d+ (.*)", (self.folder / "values").read_text()), expected)
        self.assertEqual([server.stop() for server in servers], [0, 0])
        self.note_stats("synod-abcast")
        return servers[0].output()

    def use_the_broadcast_tools(self):
        for verbose in ("-v", "--verbose"):
            self.assertEqual(self.call(
                "synod-abcast", "demo", "--submit", "a", "--acceptors", 3, "--proposers", 1, "--learners", 2,
                "--clients", 1, "--timeout", 60, "--transport", "memory", verbose, *TESTING), "a\na\n")
        roles = ("clients", "proposers", "acceptors", "learners")
        (self.folder / "groups.conf").write_text("".join(
            f"{role} {multicast_group(port)} {port}\n" for role, port in zip(roles, free_ports(4))))
        words = ("--config", "groups.conf", "--acceptors", 5, "--transport", "multicast", "--interface", "127.0.0.1")
        self.assertIn("3 of 5", self.call("synod-abcast", "check-config", *words))
        self.assertIn(" on lo\n", self.call("synod-abcast", "check-config", "groups.conf",
                                            environment={"SYNOD_INTERFACE": "lo"}))
        for verbose in ("-v", "--verbose"):
            sniffer = self.start("synod-abcast", "sniff", *words, "--group", "acceptors", verbose)
            sniffer.wait_for("listening at")
            self.assertEqual(sniffer.stop(), 0)
