"""The flags, JSON fields, metrics and routes that an operator's scripts use."""
import shutil

from case import V0_2, fetch, free_ports, local
from surface import SurfaceCase


class Tools(SurfaceCase):
    def answer(self, verb, *words, admin=None, **options):
        """Notes the fields of `synod --json VERB WORDS`."""
        fields = self.synod(*(("--admin", admin) if admin else ()), *verb.split(), *words, **options)
        return self.note_json(f"synod {verb} ({fields['result']})", fields)

    def start_node(self, number, *options):
        peers, clients, monitors = self.ports[:4], self.ports[4:8], self.ports[8:]
        members = ",".join(f"{each}={local(peers[each - 1])}" for each in range(1, max(3, number) + 1))
        return self.start("synod-calculator", "node", "--id", number, "--cluster", members, "--data", f"data-{number}",
                          "--clients", local(clients[number - 1]), "--monitor", local(monitors[number - 1]),
                          "--admin", f"{number}.sock", "--name", "sums", "--tls", f"certs/node-{number}",
                          "--plain-clients", "--recordings", "recordings", "--with", "verification", *options)

    def calculate(self, *words):
        return self.call("synod-calculator", "client", "--connect", local(self.ports[4]), "--name", "sums",
                         "--timeout", "60s", *words)

    def change(self, verb, *words):
        """A node refuses a change until it has heard that the voters have caught up."""
        self.wait(verb, lambda: self.attempt("synod", "--admin", "1.sock", *verb.split(), *words)[0] == 0)
        self.facts.add(f"command synod {verb}")
        self.wait_until_healthy("1.sock")

    def test_cluster(self):
        self.ports = free_ports(12)
        self.make_certificates()
        nodes = [self.start_node(number, "--lease", "10s") for number in (1, 2, 3)]
        self.wait_until_healthy("1.sock", *nodes)
        self.assertEqual(self.calculate("add", 5, "mul", 3), "5\n15\n")
        self.look_at_the_leader()
        self.steer()
        nodes.append(self.start_node(4, "--join"))
        self.change_members()
        self.replay([self.answer("recording", admin=f"{number}.sock")["recording"] for number in (1, 2)])
        self.assertEqual([node.stop() for node in nodes], [0] * 4)
        self.compare()

    def make_certificates(self):
        self.answer("cert init", "certs", "sums", "--days", 30)
        self.answer("cert node", "certs", 1, 2, 3, 4, "--days=2")
        self.answer("cert user", "certs", "ann")
        self.assertEqual(self.answer("cert check", "certs/node-2", "certs/user-ann")["certificates"][0]["node"], 2)
        self.assertRegex(self.answer("password", "password")["hash"], "^[0-9a-f]{64}$")

    def look_at_the_leader(self):
        def is_steady():
            self.change("leader transfer", 1)
            self.attempt("synod-calculator", "client", "--connect", local(self.ports[4]), "--name", "sums",
                         "value", "lease")
            self.status = self.synod("--admin", "1.sock", "status")
            return "lease" in self.status and "snapshot" not in self.status and not self.status["silent"] and all(
                set(peer) >= {"round", "round_trip_us"} and not set(peer) & {"passive", "behind"}
                for peer in self.status["peers"])

        self.wait("node 1 holds a lease, and knows its peers", is_steady)
        self.note_json("synod status", self.status)
        self.wait("the monitor knows the peers", lambda: fetch(self.ports[8], "/ready")[0] == 200 and all(
            name in fetch(self.ports[8], "/metrics")[2] for name in ("peer_round_trip", "peer_lag")))
        self.note_monitor(self.ports[8])

    def steer(self):
        self.assertEqual(self.answer("leader", environment={"SYNOD_ADMIN": "1.sock"})["result"], "ok")
        self.answer("wait", "--timeout", 60, admin="1.sock")
        for verb in ("versions", "upgrade", "snapshot", "ask verify", "ask window 4..16", "ask window"):
            self.answer(verb, admin="1.sock")
        self.assertIn("backup", self.call("synod", "--admin", "1.sock", "ask", "help"))
        token = self.answer("ask lease take", "door", "5m", admin="1.sock")["token"]
        self.assertIn("door", self.answer("ask leases", admin="1.sock")["text"])
        self.assertEqual(self.answer("ask lease release", "door", admin="1.sock")["token"], token)
        for manner in ((), ("stale",)):
            backup = self.answer("backup", "backups", *manner, admin="1.sock")["backup"]
            self.assertTrue((self.folder / backup).exists())
        self.answer("status", admin="nobody.sock", status=1)
        self.answer("nonsense", status=2)

    def change_members(self):
        fourth = f"4={local(self.ports[3])}"
        self.change("members learner", fourth)
        self.change("members promote", 4)
        self.change("members address", fourth)
        self.change("member weight", "1=2")
        self.change("member quorums", "4/3")
        self.wait("no change is pending", lambda: self.synod("--admin", "1.sock", "members")["pending"] is None)
        members = self.answer("members", admin="1.sock")["members"]
        self.assertEqual([(each["id"], each["role"]) for each in members], [(n, "voter") for n in (1, 2, 3, 4)])
        self.change("member quorums", "majority")
        self.change("members remove", 4, "force")
        for verb, *words in (("members add",), ("members replace", 3)):  # Recorded, although the node is absent.
            self.wait(verb, lambda: self.attempt("synod", "--admin", "1.sock", *verb.split(), *words,
                                                 f"{5 + len(words)}={local(free_ports(1)[0])}")[0] == 0)
            self.facts.add(f"command synod {verb}")

    def replay(self, recordings):
        self.assertEqual([each["output"] for each in self.answer("replay", *recordings)["replays"]], ["same"] * 2)
        for number, program in enumerate((("synod-replay",), ("synod", "replay"))):
            page = self.folder / f"replay-{number}.html"
            self.assertIn("output=same", self.call(*program, *recordings, "--trace", "--diagram", page, "--last", 0.5))
            self.assertIn("<html", page.read_text())

    def test_journal(self):
        peer, clients = map(local, free_ports(2))
        node = self.start("synod-calculator", "node", "--id", 1, "--cluster", f"1={peer}", "--clients", clients,
                          "--data", "data", "--found-alone", "--admin", "1.sock")
        self.wait_until_healthy("1.sock", node)
        backup = self.synod("--admin", "1.sock", "backup", "backups")["backup"]
        self.call("synod-calculator", "client", "--connect", clients, "--timeout", "60s", "add", 5)
        self.assertEqual(node.stop(), 0)
        for verb in ("verify", "inspect"):
            for kind, path in (("DIR", "data"), ("BACKUP", backup)):
                fields = self.note_json(f"synod journal {verb} {kind}", self.synod("journal", verb, path))
                self.assertEqual(fields["condition"], "whole")
                self.assertIn("whole", self.call("synod-journal", verb, path))
        for number, adopt in enumerate((("synod-journal", "adopt"), ("synod", "journal", "adopt"))):
            shutil.copytree(self.folder / "data", self.folder / f"copy-{number}")
            self.call(*adopt, f"copy-{number}", status=1)
            self.call(*adopt, f"copy-{number}", "--this-is-the-latest")
        shutil.copytree(self.folder / "data", self.folder / "copy")
        self.assertEqual(self.answer("journal adopt", "copy", status=1)["origin"], "copy")
        self.assertEqual(self.answer("journal adopt", "copy", "--this-is-the-latest")["origin"], "adopted")
        self.call("synod-journal", "recover", "data", "--into", "first")
        self.answer("recover", "data", "--into", "second")
        self.answer("restore", backup, "--into", "third")
        shutil.unpack_archive(V0_2.folder / "data/store-log-killed.tar.xz", self.folder / "killed")
        self.assertTrue(self.answer("recover", "killed/data")["risks"])
        self.examine_damage()
        self.compare()

    def examine_damage(self):
        for path in (self.folder / "data").glob("s*"):
            if not path.name.startswith("segment"):
                content = path.read_bytes()
                path.write_bytes(content[:-1] + bytes([content[-1] ^ 1]))
        self.assertEqual(self.answer("journal verify", "data", status=1)["exit_status"], 1)
        self.answer("journal verify", "absent", status=3)

    def test_simulate(self):
        small = ("--entries", 20, "--seed=3")
        for words in (("--seeds", 2, "--processes", 2, "--quiet", "--stop", "--probes", "--totals", "--limit", 600),
                      ("--nodes", 5, "--concurrency", 2, "--faults", "loss,crash", "--exactly", "--no-buggify"),
                      ("--cluster", "5:4/2", "--strikes", "1,2", "--decorations"),
                      ("--roles", "--nodes", 6, "--faults", "none"),
                      ("--trace", "--until", "1500ms", "--html", "run.html", "--from", "90us", "--events", 100),
                      ("--minimize", "--strikes", "none", "--until", "2s")):
            self.assertTrue(self.call("synod-simulate", *small, *words))
        self.assertIn("<html", (self.folder / "run.html").read_text())
        self.call("synod-simulate", "--mutants")
        self.assertIn("--seeds", self.call("synod-simulate", "--help"))
        self.assertEqual([run["seed"] for run in self.answer("simulate", *small, "--seeds", 2)["runs"]], ["3", "4"])
        self.compare()

    def test_help(self):
        self.ask_for_help("synod")
        self.assertRegex(self.call("synod", "--version"), r"^synod \d+\.\d+")
        for words, text in ((("help",), "status"), (("help", "backup"), "stale"), (("manual",), ".TH SYNOD 1"),
                            (("completion",), "complete "), (("journal", "--help"), "verify")):
            self.assertIn(text, self.call("synod", *words))
        self.compare()
