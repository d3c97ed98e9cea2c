"""The commands, metrics and routes of a host of groups, and the other commands and flags that 0.2 lacks."""
import shutil

from case import HERE, fetch, free_ports, local
from services import FOUND, Calculator, Ledger, Shards
from surface import SurfaceCase


class Operating(SurfaceCase):
    def answer(self, verb, *words, before=("--admin", "admin.sock"), **options):
        fields = self.synod(*before, *verb.split(), *words, **options)
        self.facts.add(f"command synod {verb}")
        self.facts |= {f"json synod {verb}: .{key}" for key in fields}
        return fields

    def start_machine(self, number, ports):
        members = ",".join(f"{each}={local(ports[each - 1])}" for each in (1, 2))
        return self.start("synod-shards-server", "--id", number, "--cluster", members, "--data", f"data-{number}",
                          "--clients", local(ports[1 + number]), "--monitor", local(ports[3 + number]), "--admin",
                          "admin.sock" if number == 1 else "2.sock", "--threads", 2, "--memory", "64MiB",
                          "--groups-max", 100, "--advertise", local(ports[1 + number]))

    def test_groups(self):
        ports = free_ports(6)
        machines = [self.start_machine(number, ports) for number in (1, 2)]
        self.wait_until_healthy("admin.sock", *machines)
        self.answer("groups create", "1..2", "counter", "copies", 2)
        self.answer("groups create", 3, "counter", "on", 1)
        client = ("synod-shards-client", "--connect", local(ports[2]), "--timeout", "60s")
        self.assertEqual(self.call(*client, "add", "1-3"), "1\n1\n1\n")
        self.wait_until_healthy("admin.sock", *machines)
        for verb in ("groups", "groups list", "groups list here", "groups upgrade"):
            self.answer(verb)
        self.answer("snapshot", before=("--admin", "admin.sock", "--group", 3))
        self.wait("the monitor knows the groups", lambda: fetch(ports[4], "/ready")[0] == 200 and all(
            name in fetch(ports[4], "/metrics")[2] for name in ("machine_copies", "peer_round_trip", "peer_lag")))
        self.note_monitor(ports[4])
        self.answer("groups move", 3, 1, 2)
        self.assertEqual(self.call(*client, "get", 3), "1\n")
        self.answer("groups remove", 1, "force")
        self.answer("groups remove", 2, "force")
        self.answer("groups drain", 2)
        self.answer("groups undrain", 2)
        self.assertEqual(self.call(*client, "add", 3), "2\n")
        self.assertEqual([each.stop() for each in machines], [0, 0])
        self.compare()

    def test_files(self):
        old = Calculator(self)
        old.start(*FOUND)
        self.assertEqual(old.process.stop(), 0)
        (self.folder / "data").rename(self.folder / "old")
        host = Shards(self)
        host.start(*FOUND)
        host.admin("groups", "create", "1..2", "counter", "copies", 1)
        self.assertEqual(host.ask(["add", "1-2"]), "1\n1\n")
        backup = self.answer("backup", "backups")["backup"]
        self.assertEqual(host.process.stop(), 0)
        for verb in ("journal verify", "journal inspect"):
            self.assertEqual(self.answer(verb, backup, before=())["condition"], "whole")
        self.answer("recover", "data", "--cluster", "shards", "--give-up", 2, "--only", "1=data", "--into", "new",
                    before=())
        self.answer("journal import", "old", "--into", "data", "--group", 7, "--kind", "counter", "--copies", 1,
                    "--force", before=())
        self.assertTrue((self.folder / "data/imports/group-7").exists())
        self.compare()

    def test_migrate(self):
        shutil.unpack_archive(HERE / "0.1/stored/calculator-log-stopped.tar.xz", self.folder / "old")
        self.answer("migrate", *sorted((self.folder / "old").iterdir()), "--into", "new", before=())
        self.assertEqual(self.synod("journal", "verify", "new/node-1")["condition"], "whole")
        self.compare()

    def test_remote(self):
        self.synod("cert", "init", "certs", "ledger")
        self.synod("cert", "node", "certs", 1)
        self.synod("cert", "user", "certs", "ann")
        ledger, (monitor,) = Ledger(self), free_ports(1)
        ledger.start(*FOUND, "--tls", "certs/node-1", "--users", "ann:admin", "--monitor", local(monitor))
        by_flags = self.synod("--connect", local(ledger.port), "--tls", "certs/user-ann", "status")
        by_variables = self.synod("status", environment={"SYNOD_CONNECT": local(ledger.port),
                                                         "SYNOD_TLS_DIR": "certs/user-ann"})
        self.assertEqual([by_flags["cluster_id"], by_variables["cluster_id"]],
                         [ledger.admin("status")["cluster_id"]] * 2)
        self.wait("the node is ready", lambda: fetch(monitor, "/ready")[0] == 200, ledger.process)
        self.note_monitor(monitor)
        self.compare()

    def test_simulations(self):
        for words in (("--on-disk",), ("--rest",), ("--groups", 2), ("--founding", "quorum", "--nodes", 6)):
            self.assertTrue(self.call("synod-simulate", "--entries", 10, "--faults", "none", *words))
        self.compare()
