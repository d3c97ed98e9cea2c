#!/usr/bin/env python3
"""Names pass through the programs unchanged, and input means the same however it was typed or saved."""
import json
import os
import pathlib
import socket
import subprocess
import tempfile
import unittest

from cluster import PROGRAM
from secure_cluster import COMMAND, AdminCluster, SecureCluster
from support.processes import PATIENCE, wait_until

NAME = '東京 "a" \\x41'


def run(*words, **how):
    return subprocess.run(words, capture_output=True, check=False, timeout=2 * PATIENCE, **how)


def saved_forms(text):
    """The text as editors save it."""
    windows = text.replace("\n", "\r\n")
    return [text.encode(), windows.encode("utf-8-sig"), ("\n  " + text.replace("\n", " \n  ")).encode(),
            text.replace("\n", "\n\n").encode()]


def refused_forms(text):
    """The text as no program reads it, each with the cause that the program must name."""
    return [*((text.encode(encoding), "UTF-8") for encoding in ("utf-16", "utf-16-le", "utf-16-be", "utf-32")),
            (("# Zürich\n" + text).encode("latin-1"), "line 1 is not text in UTF-8"),
            (text.replace("\n", "\r").encode(), "CR alone"),
            (("\n" + text.replace("\n", "\r") + "\n").encode(), "line 2 has a CR alone")]


class LongText(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(AdminCluster(1, ("--found-alone", "--name", NAME)))
        cls.address = cls.cluster.addresses()

    def client(self, *words, name=NAME, address=None, **how):
        return run(PROGRAM, "client", "--connect", address or self.address, "--name", name, *words, **how)

    def test_the_status_keeps_the_name(self):
        status = self.cluster.synod(1, "status")
        self.assertEqual(status["cluster"], NAME)
        self.assertEqual([line for line in status["text"].split("\n") if line.startswith("cluster=")],
                         [r'cluster="東京 \x22a\x22 \\x41"'])

    def test_only_a_client_of_this_cluster_gets_a_session(self):
        self.assertRegex(self.client("session").stderr, b"^ok session=")
        for other in (NAME.replace("東京", "大阪"), NAME.replace('"', "'")):
            self.assertEqual(self.client("--timeout", "300ms", "session", name=other).returncode, 1)

    def test_json_keeps_the_names_of_leases(self):
        names = ["job=1", 'nightly"', "leases", "text", "held", "é\\"]
        tokens = [self.cluster.synod(1, "ask", "lease", "take", name, "1h")["token"] for name in names]
        listed = self.cluster.synod(1, "ask", "leases")
        self.assertEqual({lease["name"]: lease["token"] for lease in listed["held"]}, dict(zip(names, tokens)))
        self.assertEqual((listed["leases"], listed["job=1"]), (len(names), f"token-{tokens[0]},for-1h"))

    def test_json_keeps_the_path_of_a_backup(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for directory in ("Datenträger", 'disk2.5"', "a\\x41 b"):
            backup = pathlib.Path(self.cluster.synod(1, "backup", folder / directory)["backup"])
            self.assertTrue(backup.samefile(folder / directory / backup.name))

    def test_a_script_loses_no_operation(self):
        for script in saved_forms("mul 0\nadd 5\nadd 3\n"):
            self.assertEqual(self.client(input=script).stdout, b"0\n5\n8\n", script)

    def test_a_script_in_another_encoding_runs_no_operation(self):
        for script, cause in refused_forms("mul 0\nadd 5\n"):
            done = self.client(input=script)
            self.assertEqual((done.returncode, done.stdout), (2, b""), script)
            self.assertIn(cause.encode(), done.stderr)

    def test_a_script_stops_at_its_first_line_in_another_encoding(self):
        done = self.client(input="mul 0\nadd 5\n# Zürich\nadd 3\n".encode("latin-1"))
        self.assertEqual((done.returncode, done.stdout), (2, b"0\n5\n"))
        self.assertIn(b"line 3 is not text in UTF-8", done.stderr)

    def test_both_ports_read_a_line_with_a_mark(self):
        self.assertRegex(self.cluster[1].ask("\ufeffvalue\r"), "^ok ")
        with socket.socket(socket.AF_UNIX) as admin:
            admin.connect(str(self.cluster.folder / "1.sock"))
            admin.sendall("\ufeffleader\r\n".encode())
            self.assertEqual(admin.recv(100), b"ok leader=1\n")

    def test_each_address_of_a_list_with_spaces_is_used(self):
        with socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            addresses = f" 127.0.0.1:{closed.getsockname()[1]} , {self.address} "
            self.assertEqual(self.client("value", address=addresses).returncode, 0)
        for address in (f"a:1 {self.address}", f"a {self.address}", f"http://{self.address}", f'"{self.address}'):
            self.assertEqual(self.client("value", address=address).returncode, 2, address)

    def test_a_carriage_return_in_an_argument_is_named(self):
        for done in (self.client("value", name=NAME + "\r"),
                     run(COMMAND, "cert", "init", "unused", "sums\r", cwd=self.cluster.folder),
                     run(COMMAND, "status", env=os.environ | {"SYNOD_ADMIN": "1.sock\r"})):
            self.assertEqual(done.returncode, 2)
            self.assertIn(b"carriage return", done.stderr)


class LongRemoteAdmin(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cluster = SecureCluster()
        cluster.shell("synod cert user certs eve; mkdir certs/user-carl; cp certs/ca.crt certs/user-carl")
        password_hash = cluster.shell("synod password certs/user-carl/password").strip()
        cluster.options = ("--users", f"ann:admin, bob, carl : admin : {password_hash}")
        cls.cluster = cls.enterClassContext(cluster)

    def synod(self, *words, files="certs/user-ann", port=None):
        done = run(COMMAND, "--json", "--connect", f"localhost:{port or self.cluster[2].port}", "--tls", files, *words,
                   cwd=self.cluster.folder)
        return json.loads(done.stdout) | {"exit": done.returncode}

    def assert_refused(self, answer, text, status=1):
        self.assertEqual(answer["exit"], status, answer)
        self.assertRegex(answer["text"], text)

    def test_an_administrator_steers_the_cluster(self):
        self.assertEqual(self.synod("wait")["text"], "healthy")
        self.assertEqual(self.synod("status")["id"], 2)
        self.assertEqual(self.synod("ask", "window", "7")["exit"], 0)
        wait_until(lambda: self.cluster.synod(1, "ask", "window").get("window") == 7, "node 1 has the new window")
        self.assertEqual(run(*self.cluster.client("ann", "mul 0")).stdout, b"0\n")
        said = self.cluster.shell(f"SYNOD_CONNECT=127.0.0.1:{self.cluster[3].port} "
                                  "SYNOD_TLS_DIR=certs/user-ann synod status")
        self.assertTrue(said.startswith("id=3\n"), said)

    def test_other_users_change_nothing(self):
        for user in ("bob", "eve"):
            self.assert_refused(self.synod("ask", "lease", "take", "door", "1h", files=f"certs/user-{user}"),
                                f"{user}.* may not administer")
        self.assertEqual(self.synod("ask", "leases")["leases"], 0)
        self.cluster.wait_for_metric(2, "synod_refused_connections_total", 1, port="clients", reason="wrong_name")

    def test_a_backup_needs_the_socket(self):
        self.assert_refused(self.synod("backup", "remote"), "only there")
        self.assertFalse((self.cluster.folder / "remote").exists())

    def test_each_mistake_is_named(self):
        self.cluster.shell("synod cert init foreign sums; synod cert user foreign ann")
        self.assert_refused(self.synod("status", files="foreign/user-ann"), "node 2 .* is not from a trusted authority")
        self.cluster.shell("cat certs/ca.crt >>foreign/user-ann/ca.crt")
        self.assert_refused(self.synod("status", files="foreign/user-ann"), "does not trust this side's authority")
        self.assert_refused(self.synod("status", files="certs/user-carl"), "cannot read certs/user-carl/tls.crt")
        self.assert_refused(self.synod("status", files="certs/node-1"), "files of a user", 2)
        self.assert_refused(self.synod("status", port=self.cluster[2].peer_port), "client port")
        self.assert_refused(self.synod("status", "--admin", "1.sock"), "name the node once", 2)
        with socket.socket() as silent:
            silent.bind(("127.0.0.1", 0))
            self.assert_refused(self.synod("status", port=silent.getsockname()[1]), "Connection refused")
            silent.listen()
            self.assert_refused(self.synod("status", "--timeout", "1", port=silent.getsockname()[1]),
                                "no answer within")

    def test_a_password_means_the_same_however_it_is_saved(self):
        file = self.cluster.folder / "certs/user-carl/password"
        for saved in saved_forms(file.read_text() + "\n"):
            file.write_bytes(saved)
            self.assertEqual(run(*self.cluster.client("carl", "value")).returncode, 0, saved)


if __name__ == "__main__":
    unittest.main()
