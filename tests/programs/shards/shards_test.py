#!/usr/bin/env python3
"""examples/shards: its server, which is groups::serve, and its script."""
import pathlib
import re
import signal
import socket
import subprocess
import unittest

from shards_cluster import COMMAND, PROGRAMS, SERVER, Cluster

from support.processes import PATIENCE, ProcessCase, free_ports, wait_until

SCRIPT = pathlib.Path(__file__).resolve().parents[3] / "examples/shards/run"


class Server(ProcessCase):
    def alone(self, *flags):
        self.cluster = Cluster(self, 1)
        self.machine = self.cluster.machines[0]
        self.machine.flags = ["--found-alone", *flags]
        return self.machine

    def check_config(self, *flags):
        done = subprocess.run([SERVER, "--id", "1", "--cluster", "1=127.0.0.1:1", "--clients", "127.0.0.1:2", "--data",
                               "data", "--check-config", *flags], cwd=self.folder, capture_output=True, text=True,
                              timeout=PATIENCE, check=False)
        return done.returncode, done.stdout + done.stderr

    def test_checks_and_prints_its_settings(self):
        status, text = self.check_config("--threads", "3", "--memory", "8MiB", "--advertise", "outside:7201")
        self.assertEqual(status, 0, text)
        for line in ("threads = 3", 'memory_bytes = "8MiB"', 'advertise = "outside:7201"', "moves_max = 16"):
            self.assertIn(line, text)
        (self.folder / "printed.toml").write_text(text)
        self.assertEqual(self.check_config("--config", "printed.toml"), (0, text))
        for flags, words in ((("--threads", "5000"), "--threads"), (("--set", "links.silence=1s"), "idle_interval"),
                             (("--rack", "a b"), "--rack")):
            status, text = self.check_config(*flags)
            self.assertEqual((status, words in text), (2, True), text)

    def test_tells_systemd_reloads_and_keeps_its_groups(self):
        machine = self.alone("--groups-max", "5", "--config", "file.toml")
        (self.folder / "file.toml").write_text("")
        machine.environment = {"NOTIFY_SOCKET": self.folder / "systemd"}
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
            systemd.settimeout(PATIENCE)
            systemd.bind(str(self.folder / "systemd"))
            server = machine.start()
            self.assertEqual(systemd.recv(64), b"READY=1")
            machine.insist("groups create 1..5 counter copies 1")
            self.assertRegex(machine.ask("groups create 6 counter copies 1").answer(), "^failed .*groups_max")
            self.assertEqual(self.cluster.run("add", "1-5"), (0, "1\n" * 5))
            (self.folder / "file.toml").write_text('groups.memory_bytes = "9MiB"\n')
            server.send_signal(signal.SIGHUP)
            server.wait_for("need a restart: groups.memory_bytes")
            self.assertEqual(server.stop(), 0)
            self.assertEqual([systemd.recv(64)[:5] for _ in range(3)], [b"RELOA", b"READY", b"STOPP"])
        machine.start()
        self.assertEqual(self.cluster.run("add", "4-5"), (0, "2\n2\n"))
        self.assertEqual(machine.insist("group 5 verify")["agreed"], "1")
        self.assertRegex(self.cluster.run("get", 6)[1], "^counter 6: .*never created")

    def test_a_taken_port_ends_it_with_status_3(self):
        machine = self.alone()
        for port in machine.ports:
            with socket.create_server(("127.0.0.1", port)):
                self.assertEqual(machine.start().wait(PATIENCE), 3)
            self.assertRegex(machine.process.output(), f"cannot start: .*{port}")

    def test_a_dead_machine_takes_few_lines_of_the_log(self):
        cluster = Cluster(self, 3, ["tuning.idle_interval=200ms"])
        cluster.start()
        first, _, third = cluster.machines
        first.insist("groups create 1..60 counter")
        self.assertEqual(cluster.run("add", "1-60"), (0, "1\n" * 60))
        before = len(first.process.output())
        third.process.close()
        wait_until(lambda: cluster.run("add", "1-60")[0] == 0 and "node 3" in first.process.output()[before:],
                   "the log names the dead machine")
        self.assertLess(first.process.output()[before:].count("\n"), 30, first.process.output()[before:])


class LongScript(ProcessCase):
    def run_script(self, *arguments):
        script = self.spawn(SCRIPT, "--port", self.port, *arguments, group=True, text=True, stdout=subprocess.PIPE,
                            stderr=subprocess.STDOUT,
                            environment={"SYNOD_SHARDS": PROGRAMS, "SYNOD_COMMAND": COMMAND, "TMPDIR": self.folder})
        text = script.communicate(timeout=4 * PATIENCE)[0]
        for port in range(self.port, self.port + 12):
            with socket.socket() as probe:
                self.assertNotEqual(probe.connect_ex(("127.0.0.1", port)), 0)
        self.assertEqual(list(self.folder.iterdir()), [])
        return script.returncode, text

    def setUp(self):
        super().setUp()
        self.port = free_ports(12)[0]

    def test_the_sixth_machine_takes_its_share(self):
        status, text = self.run_script("--groups", 36)
        self.assertEqual(status, 0, text)
        rows = [tuple(map(int, row)) for row in re.findall(r"^ +(\d) +(\d+) +(\d+)$", text, re.M)][-6:]
        self.assertEqual([row[:2] for row in rows], [(machine, 18) for machine in range(1, 7)], text)
        self.assertEqual(sum(row[2] for row in rows), 36, text)
        self.assertRegex(text, r"acknowledged ([1-9]\d*) increments, and the counters grew by \1\.")

    def test_refuses_wrong_options_and_taken_ports(self):
        self.assertEqual(self.run_script("--groups", "many")[0], 2)
        self.assertEqual(self.run_script("--nodes", 2)[0], 2)
        with socket.socket() as taken:
            taken.bind(("127.0.0.1", self.port))
            status, text = self.run_script("--groups", 6)
        self.assertEqual((status, "choose others with --port" in text), (1, True), text)


class LongMoveToTls(ProcessCase):
    def test_the_groups_take_writes_after_each_restart(self):
        subprocess.run([COMMAND, "cert", "cluster", "shards.pem", "shards"], cwd=self.folder, check=True)
        cluster, tls, total = Cluster(self, 3), ["--tls", self.folder / "shards.pem"], 0
        cluster.start()
        cluster.machines[0].insist("groups create 1..3 counter copies 3")
        for server_flags, cluster.client_flags in ([*tls, "--insecure"], []), (tls, tls):
            for machine in cluster.machines:
                subprocess.run([COMMAND, "--admin", machine.admin, "--timeout", str(PATIENCE), "wait"], check=True)
                self.assertEqual(machine.process.stop(), 0)
                machine.flags = server_flags
                machine.start()
                subprocess.run([COMMAND, "--admin", machine.admin, "--timeout", str(PATIENCE), "wait"], check=True)
                total += 1
                self.assertEqual(cluster.run("add", "1-3"), (0, f"{total}\n" * 3))


if __name__ == "__main__":
    unittest.main()
