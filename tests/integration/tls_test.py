#!/usr/bin/env python3
"""Calculators with TLS: callers that are refused, and the renewals of docs/how-to/tls.md under load."""
import contextlib
import socket
import ssl
import subprocess
import unittest

from secure_cluster import Adder, SecureCluster, blocks_of
from support.processes import PATIENCE, wait_until

REFUSED = "synod_refused_connections_total"
_, MAKE_PASSWORD, LOG_IN, *REPLACEMENT, _ = blocks_of("tls.md")
# With a certificate for each node: a renewal, and then the page's three steps.
RENEWALS = ("synod cert node certs 1 2 3",
            """synod cert init next sums
               for own in certs/*/; do cat certs/ca.crt next/ca.crt >"$own/ca.new" && mv "$own/ca.new" "$own/ca.crt"; done""",
            """synod cert node next 1 2 3
               synod cert user next ann bob
               for own in next/*/; do cp "$own"/tls.* "certs/${own#next/}"; done""",
            """for own in certs/*/; do cp next/ca.crt "$own"; done
               synod cert check certs/node-* certs/user-ann certs/user-bob""")


class OneFileCluster(SecureCluster):
    MAKER = "synod cert cluster"

    def __init__(self):
        super().__init__()
        self.shell("ln -s . certs; for name in node-1 node-2 node-3 user-operator; do ln -s sums.pem $name; done")


def in_certs(block):
    return block.replace("sums.crt", "certs/ca.crt").replace("user-carl", "certs/user-carl")


def call(port, directory=None, version=ssl.TLSVersion.TLSv1_3):
    """Calls as a program that checks nothing, until the node hangs up."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode, context.maximum_version = False, ssl.CERT_NONE, version
    if directory:
        context.load_cert_chain(directory / "tls.crt", directory / "tls.key")
    with contextlib.suppress(ssl.SSLError, ConnectionError):
        with context.wrap_socket(socket.create_connection(("127.0.0.1", port), PATIENCE)) as connection:
            connection.sendall(b"\0synod\0\1")
            connection.recv(1)


def cluster_with_users():
    cluster = SecureCluster()
    cluster.options = ("--users", cluster.shell(in_certs(MAKE_PASSWORD) + 'printf %s "$users"'))
    return cluster


class LongRefusals(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(cluster_with_users())

    def expect_refusal(self, reason, text, *how):
        node = self.cluster[1]
        for name, port, caller in (("nodes", node.peer_port, "caller"), ("clients", node.port, "client")):
            call(port, *how)
            self.cluster.wait_for_metric(1, REFUSED, port=name, reason=reason)
            node.wait_to_say(f"{caller} at 127.0.0.1: .*{text}")

    def test_no_certificate(self):
        self.expect_refusal("no_certificate", "has no certificate")

    def test_a_foreign_certificate(self):
        self.cluster.shell("synod cert init foreign sums; synod cert node foreign 2")
        self.expect_refusal("foreign_certificate", "node 2 .* not from a trusted", self.cluster.folder / "foreign/node-2")

    def test_an_expired_certificate(self):
        self.cluster.shell("cp -r certs/node-2 expired; openssl req -new -subj /CN=old -key expired/tls.key | "
                           "openssl x509 -req -days 0 -CA certs/ca.crt -CAkey certs/ca.key -out expired/tls.crt "
                           "-extfile <(echo subjectAltName=URI:urn:synod:sums:node:2)")
        self.expect_refusal("expired_certificate", "node 2 .* has expired", self.cluster.folder / "expired")

    def test_an_older_version_of_tls(self):
        self.expect_refusal("stranger", "TLS 1.3", self.cluster.folder / "certs/node-2", ssl.TLSVersion.TLSv1_2)

    def test_a_node_is_no_user(self):
        call(self.cluster[1].port, self.cluster.folder / "certs/node-2")
        self.cluster.wait_for_metric(1, REFUSED, port="clients", reason="wrong_name")

    def test_a_user_who_is_not_listed_gets_no_connection(self):
        self.cluster.shell("synod cert user certs eve")
        call(self.cluster[3].port, self.cluster.folder / "certs/user-eve")
        self.cluster.wait_for_metric(3, REFUSED, port="clients", reason="wrong_name")
        self.cluster[3].wait_to_say("eve.* is not in this node's list")

    def test_a_password(self):
        self.assertEqual(self.cluster.shell(f"nodes={self.cluster.addresses()}\n{in_certs(LOG_IN)}"), "0\n")
        self.assertEqual((self.cluster.folder / "certs/user-carl/password").stat().st_mode & 0o777, 0o600)
        self.assertEqual(self.cluster.synod(1, "password", "certs/user-carl/password")["exit"], 1)

    def test_a_wrong_password(self):
        self.cluster.shell("cp -r certs/user-carl certs/user-dan")
        done = subprocess.run(self.cluster.client("dan", "add 1", at=2), capture_output=True, text=True, check=False)
        self.assertRegex(done.stderr, "unacceptable.*the user name or the password is wrong")
        self.assertEqual(done.returncode, 1)
        self.cluster.wait_for_metric(2, REFUSED, port="clients", reason="wrong_name")

    def test_a_stranger_cannot_fill_the_log(self):
        self.cluster.shell("synod cert init many sums; synod cert node many $(seq 30)")
        for directory in self.cluster.folder.glob("many/node-*"):
            call(self.cluster[3].peer_port, directory)
        self.cluster.wait_for_metric(3, REFUSED, 29, reason="foreign_certificate")
        self.assertLess(self.cluster[3].says().count("not from a trusted"), 10)

    def test_neither_a_line_of_text_nor_a_reader_can_write(self):
        self.assertIsNone(self.cluster[2].ask("add 1"))
        done = subprocess.run(self.cluster.client("bob", "add 1", "value"), capture_output=True, text=True, check=False)
        self.assertIn("may only read", done.stderr)
        self.assertEqual((done.returncode, done.stdout), (1, "0\n"))


class LongRenewal(unittest.TestCase):
    def test_no_append_fails_while_certificates_and_authority_are_replaced(self):
        with cluster_with_users() as cluster:
            cluster.shell("cp -r certs/node-2 stolen")
            expires = cluster.metric(1, "synod_certificate_expiry_timestamp_seconds")
            with Adder(cluster, 1) as first, Adder(cluster, 2, "carl") as second:
                for block in RENEWALS:
                    cluster.shell(block)
                    # The page prescribes two seconds between the steps.
                    cluster.wait_for_metric(1, "synod_status_timestamp_seconds", cluster.metric(1, "synod_status_timestamp_seconds") + 2.5)
                    cluster.wait_for_metric(1, "synod_appends_total", first.count + 10, outcome="ok")
            self.assertEqual(float(subprocess.check_output(cluster.client("bob", "value"))), first.count + second.count)
            self.assertGreater(cluster.metric(1, "synod_certificate_expiry_timestamp_seconds"), expires)
            wait_until(cluster.all_active, "all nodes are ready")
            self.assertEqual([cluster.metric(node, REFUSED) for node in (1, 2, 3)], [0, 0, 0])
            call(cluster[1].peer_port, cluster.folder / "stolen")
            cluster.wait_for_metric(1, REFUSED, reason="foreign_certificate")


class LongOneFile(unittest.TestCase):
    def test_no_append_fails_while_the_file_is_replaced(self):
        cluster = OneFileCluster()
        cluster.options = ("--users", cluster.shell(MAKE_PASSWORD + 'printf %s "$users"'))
        with cluster:
            cluster.shell("mkdir stolen; cp sums.pem stolen/tls.crt; cp sums.pem stolen/tls.key")
            with Adder(cluster, 1) as ann, Adder(cluster, 2, "carl") as carl, Adder(cluster, 3, "operator") as operator:
                for block in REPLACEMENT:
                    cluster.shell(block)
                    now = cluster.metric(1, "synod_status_timestamp_seconds")
                    cluster.wait_for_metric(1, "synod_status_timestamp_seconds", now + 2.5)
                    cluster.wait_for_metric(1, "synod_appends_total", ann.count + 10, outcome="ok")
            self.assertEqual(float(cluster.shell(f"nodes={cluster.addresses()}\n{LOG_IN}")), ann.count + carl.count + operator.count)
            self.assertEqual([cluster.metric(node, REFUSED) for node in (1, 2, 3)], [0, 0, 0])
            self.assertEqual((cluster.folder / "sums.pem").stat().st_mode & 0o777, 0o600)
            # The list of users does not name the operator.
            cluster.shell(f"synod --connect 127.0.0.1:{cluster[1].port} --tls sums.pem status")
            call(cluster[1].port, cluster.folder / "stolen")
            cluster.wait_for_metric(1, REFUSED, reason="foreign_certificate")


if __name__ == "__main__":
    unittest.main()
