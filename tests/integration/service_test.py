#!/usr/bin/env python3
"""What an operator sees of a running server: its log, SIGHUP, readiness, --listen and scheduled backups."""
import contextlib
import fcntl
import json
import os
import pathlib
import re
import resource
import signal
import socket
import ssl
import subprocess
import sys
import unittest
import urllib.request

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from support.processes import PATIENCE, ProcessCase, free_ports, wait_until  # noqa: E402

CALCULATOR, COMMAND = os.environ["SYNOD_CALCULATOR"], os.environ["SYNOD_COMMAND"]


class Case(ProcessCase):
    """A cluster of one node, with a configuration file."""
    program = (CALCULATOR, "node")

    def setUp(self):
        super().setUp()
        self.peer_port, self.port, self.monitor = free_ports(3)
        self.configure()

    def configure(self, more=""):
        (self.folder / "node.toml").write_text(
            f'id = 1\nname = "sums"\nmembers = ["1=127.0.0.1:{self.peer_port}"]\nclients = "127.0.0.1:{self.port}"\n'
            f'monitor = "127.0.0.1:{self.monitor}"\ndata_dir = "data"\nadmin = "admin.sock"\nfound_alone = true\n'
            f'found = "automatically"\nfounding_delay = "0s"\n{more}')

    def start(self, *flags, **options):
        self.node = self.spawn(*self.program, "--config", "node.toml", *flags, log=self.folder / "log", **options)
        wait_until(lambda: self.fetch("/ready") or not self.node.is_running(), "the node is ready")
        self.assertTrue(self.node.is_running(), self.node.output())

    def reload(self, more, answer):
        self.configure(more)
        self.node.log_start = self.node.log.stat().st_size
        self.node.send_signal(signal.SIGHUP)
        self.node.wait_for(answer)

    def synod(self, *words):
        return subprocess.run([COMMAND, *words], cwd=self.folder, capture_output=True, text=True, check=False,
                              env=os.environ | {"SYNOD_ADMIN": "admin.sock"}, timeout=PATIENCE)

    def make_certificates(self):
        for words in "init certs sums", "node certs 1", "user certs ann bob":
            self.assertEqual(self.synod("cert", *words.split()).returncode, 0)

    def fetch(self, path):
        try:
            direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
            with direct.open(f"http://127.0.0.1:{self.monitor}{path}", timeout=PATIENCE) as answer:
                return answer.read().decode()
        except OSError:
            return ""

    def metric(self, name, label=""):
        return sum(map(float, re.findall(rf"(?m)^{name}{{.*{label}.*}} (\S+)$", self.fetch("/metrics"))))

    def ask(self, line):
        with socket.create_connection(("127.0.0.1", self.port), PATIENCE) as connection:
            connection.sendall(line.encode() + b"\r\n")
            return connection.makefile().readline().strip()


class Logs(Case):
    def test_a_node_serves_and_stops_while_nobody_reads_its_log(self):
        exit_, entrance = os.pipe()
        for end in exit_, entrance:
            self.addCleanup(os.close, end)
        os.write(entrance, bytes(fcntl.fcntl(entrance, fcntl.F_GETPIPE_SZ)))
        self.start(stderr=entrance)
        self.assertRegex(self.ask("add 2"), r"^ok 2 ")
        self.assertEqual(self.node.stop(), 0)

    def test_the_log_goes_on_after_a_write_that_failed_within_a_line(self):
        size = 1 << 30  # More than any file of the journal.
        with open(self.folder / "full", "a+b") as log:
            log.truncate(size - 10)
            self.start("--log-format", "json", stderr=log,
                       preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (size, resource.RLIM_INFINITY)))
            wait_until(lambda: self.metric("synod_dropped_log_lines_total") > 0, "lines are dropped")
            resource.prlimit(self.node.pid, resource.RLIMIT_FSIZE, (resource.RLIM_INFINITY,) * 2)
            self.assertEqual(self.node.stop(), 0)
            log.seek(size - 10)
            broken, *lines = log.read().splitlines()
        self.assertEqual(broken, b'{"time":"2')
        self.assertLessEqual({"log_dropped", "stopped"}, {json.loads(line).get("event") for line in lines})

    def test_json_has_levels_and_fields_and_keeps_text(self):
        folder = '東京 "a\\b" {} %v'
        self.start("--log-format", "json", "--backups", folder, "--backup-interval", "1h")
        self.node.wait_for("backed up")
        self.assertEqual(self.node.stop(), 0)
        lines = [json.loads(line) for line in self.node.output().splitlines()]
        records = {record.get("event"): record for record in lines if record.get("leader") != 0}
        self.assertEqual([records["leader"][name] for name in ("level", "source", "node", "leader")],
                         ["info", "node 1", 1, 1])
        [founding] = (record for record in lines if record["message"].startswith("the new cluster"))
        self.assertEqual((founding["event"], founding["level"]), ("warning", "warning"))
        self.assertRegex(records["stopped"]["time"], r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$")
        self.assertEqual(os.path.dirname(records["backup"]["path"]), folder)

    def test_sighup_changes_the_level_and_a_mistake_changes_nothing(self):
        self.configure("log.level = 'warning'")
        self.start()
        self.node.wait_for("node 1: warning: the new cluster")
        self.assertNotIn("serving clients", self.node.output())
        self.reload("doubt = 'never'", "reloaded log.level")
        self.assertIn("warning: these settings have changed, but need a restart: doubt", self.node.output())
        self.reload("log.level = 'error'\nlog.format = 'xml'",
                    "cannot reload, so the old settings stay: node.toml, line 12")
        self.assertEqual(self.node.stop(), 0)
        self.assertIn("node 1: stopped", self.node.output())


class Life(Case):
    def test_systemd_hears_of_readiness_reload_and_stop(self):
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
            manager.bind(str(self.folder / "notify"))
            manager.settimeout(PATIENCE)
            self.start(environment={"NOTIFY_SOCKET": self.folder / "notify"})
            self.assertEqual(manager.recv(100), b"READY=1")
            self.node.send_signal(signal.SIGHUP)
            self.assertRegex(manager.recv(100), rb"^RELOADING=1\nMONOTONIC_USEC=\d+$")
            self.assertEqual(manager.recv(100), b"READY=1")
            self.assertEqual(self.node.stop(), 0)
            self.assertEqual(manager.recv(100), b"STOPPING=1")

    def test_sighup_does_not_end_a_server_that_still_reads_its_settings(self):
        os.mkfifo(self.folder / "slow.toml")
        self.node = self.spawn(*self.program, "--config", "slow.toml", log=self.folder / "log")
        with open(self.folder / "slow.toml", "w") as slow:  # Waits until the server opens it.
            self.node.send_signal(signal.SIGHUP)
            slow.write((self.folder / "node.toml").read_text())
        self.node.wait_for("serving clients at")
        self.assertEqual(self.node.stop(), 0)

    def test_it_listens_at_another_address_than_its_own(self):
        self.start("--cluster", "1=127.0.0.2:1", "--listen", f"127.0.0.1:{self.peer_port}")
        socket.create_connection(("127.0.0.1", self.peer_port), PATIENCE).close()
        self.node.wait_for(f"listening for nodes at 127.0.0.1:{self.peer_port}")


class Users(Case):
    def test_sighup_changes_the_users_of_open_connections_and_checks_the_certificates(self):
        self.make_certificates()
        self.configure("users = ['ann']")
        self.start("--tls", "certs/node-1")

        def connect(user):
            return self.spawn(CALCULATOR, "client", "--connect", f"127.0.0.1:{self.port}", "--name", "sums", "--tls",
                              f"certs/user-{user}", "--timeout", f"{PATIENCE}s", stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

        def ask(client, line):
            print(line, file=client.stdin, flush=True)
            return client.stdout.readline().strip()

        def administers(user):
            return self.synod("--connect", f"127.0.0.1:{self.port}", "--tls", f"certs/user-{user}",
                              "status").returncode == 0

        ann = connect("ann")
        self.assertEqual(ask(ann, "add 1"), "1")
        self.assertFalse(administers("bob"))
        self.reload("users = ['bob:admin']", "reloaded users, the certificates")
        self.assertIn("no longer in this node's list", ask(ann, "add 1"))
        self.assertEqual(ask(connect("bob"), "add 1"), "2")
        self.assertTrue(administers("bob"))
        (self.folder / "certs/node-1/tls.key").write_text("")
        self.reload("", "cannot reload: certs/node-1/tls.key")
        self.assertIn("need a restart: users", self.node.output())
        self.assertIn("not in this node's list", ask(connect("ann"), "add 1"))


class Backups(Case):
    def files(self):
        return sorted(path.name for path in self.folder.glob("saved/backup-*"))

    def test_they_follow_the_schedule_and_old_ones_go(self):
        self.start("--backups", "saved", "--backup-interval", "1s", "--backup-keep", "2")
        self.ask("add 1")
        manual = pathlib.Path(re.search(r"backup=(\S+)", self.synod("backup", "saved").stdout)[1]).name

        def made_four():
            self.ask("add 1")
            return self.node.output().count("backed up") >= 5

        wait_until(made_four, "four regular backups", pause=0.1)
        self.assertEqual(self.node.stop(), 0)
        made = re.findall(r"backed up round \d+ as saved/(\S+)", self.node.output())
        self.assertEqual(self.files(), [manual, *sorted(set(made))[-2:]])
        self.assertEqual(self.synod("journal", "verify", f"saved/{self.files()[-1]}").returncode, 0)

    def test_the_metrics_show_the_age_of_the_newest_even_after_a_restart(self):
        flags = ("--backups", "saved")
        self.start(*flags)
        wait_until(lambda: self.metric("synod_backups_total", '"ok"') == 1, "a backup")
        self.assertEqual(self.metric("synod_backup_interval_seconds"), 3600)
        self.assertEqual(self.node.stop(), 0)
        file = self.folder / "saved" / self.files()[0]
        written = int(file.stat().st_mtime) - 1800
        os.utime(file, (written, written))
        self.start(*flags)
        wait_until(lambda: self.metric("synod_backup_timestamp_seconds") == written, "the time of that backup")
        self.assertNotEqual(self.synod("backup", f"{file}/below").returncode, 0)
        wait_until(lambda: self.metric("synod_backups_total", '"failed"') == 1, "a failure")
        self.assertEqual(self.metric("synod_backups_total", '"ok"'), 0)
        self.assertEqual(self.synod("backup", self.folder / "elsewhere").returncode, 0)
        wait_until(lambda: self.metric("synod_backups_total", '"ok"') == 1, "a backup on request")
        self.assertEqual(self.metric("synod_backup_timestamp_seconds"), written)

    def test_a_failure_is_logged(self):
        (self.folder / "file").touch()
        self.start("--backups", "file/scheduled", "--backup-interval", "1h")
        self.node.wait_for("The node tries again within a minute")
        self.assertNotEqual(self.synod("backup", "file/asked").returncode, 0)
        self.node.wait_for("file/asked failed")


class LongStore(Life):
    program = (os.environ.get("SYNOD_STORE"),)

    def test_sighup_changes_users_and_admins(self):
        self.make_certificates()
        self.configure("users = ['ann', 'bob']")
        self.start("--tls", "certs/node-1")
        stack = self.enterContext(contextlib.ExitStack())

        def connect(user, *protocols):
            context = ssl.create_default_context(cafile=self.folder / "certs/node-1/ca.crt")
            context.set_alpn_protocols(protocols)
            context.check_hostname = False
            context.load_cert_chain(*(self.folder / f"certs/user-{user}/tls.{end}" for end in ("crt", "key")))
            plain = socket.create_connection(("127.0.0.1", self.port), PATIENCE)
            connection = stack.enter_context(context.wrap_socket(plain))
            return stack.enter_context(connection.makefile("rwb", buffering=0))

        def ask(connection, line):
            connection.write(line + b"\r\n")
            return connection.readline()

        ann, bob = connect("ann"), connect("bob")
        self.assertEqual(ask(ann, b"SET a 1"), b"+OK\r\n")
        self.assertRegex(ask(bob, b"CLIENT KILL ID 99"), b"^-NOPERM")
        self.reload("users = ['bob']\nadmins = ['ann']", "--admins names 'ann', who may not write")
        self.assertEqual(ask(ann, b"SET a 2"), b"+OK\r\n")
        self.reload("users = ['bob']\nadmins = ['bob']", "reloaded users, admins")
        self.assertEqual(ann.readline(), b"")
        self.assertEqual(ask(bob, b"CLIENT KILL ID 99"), b":0\r\n")
        admin = connect("bob", "synod-admin")
        self.assertEqual(admin.readline(), b"ok\n")
        self.assertRegex(ask(admin, b"members"), b"^ok")
        self.reload("users = ['bob']", "reloaded admins")
        self.assertRegex(ask(admin, b"members"), b"^failed .* no longer administer")


if __name__ == "__main__":
    unittest.main()
