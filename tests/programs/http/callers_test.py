#!/usr/bin/env python3
"""The state knows who called, and users cannot reach what belongs to others."""
import base64
import os
import re
import ssl
import unittest
import unittest.mock

from native import Fields, NativeClient, sized, var
from servers import HttpCase, call, synod, wait_until

REFUSED = ("kUnacceptable", "kDidNotHappen")


class DeskCase(HttpCase):
    def start_desk(self, count=1, program="desk", settings=(), flags=()):
        synod("cert", "cluster", self.folder / "cluster.pem", program)
        synod("cert", "user", self.folder / "cluster.pem", "ann", "bob")
        carl = synod("password", self.folder / "carl").strip()
        dora = synod("password", self.folder / "dora").strip()
        self.name = program
        return self.start(program, count, settings,
                          ["--tls", "cluster.pem", "--users", f"ann:admin,bob,carl:{carl},dora:{dora}", *flags])

    def tls(self, user=None):
        context = ssl.create_default_context(cafile=self.folder / "cluster.crt")
        context.check_hostname = False
        if user:
            context.load_cert_chain(self.folder / f"user-{user}/tls.crt", self.folder / f"user-{user}/tls.key")
        return context

    def login(self, user):
        password = (self.folder / user).read_text()
        return {"Authorization": "Basic " + base64.b64encode(f"{user}:{password}".encode()).decode()}

    def native(self, node, user, name=None):
        return NativeClient(self, node, name or self.name, self.tls(user))

    def follows(self, node, user):
        """Whether the user gets the feed, which must be the same natively and over HTTP."""
        connection = node.connect(self.tls(user))
        connection.request("GET", "/feed")
        status = connection.getresponse().status
        page = self.native(node, user).request(4, var(0) + var(1) + var(1000))
        self.assertIn((status, page == REFUSED), [(200, False), (403, True)])
        return status == 200


class Callers(DeskCase):
    def test_all_nodes_and_a_replay_see_the_same_users(self):
        nodes = self.start_desk(3)
        self.assertEqual(nodes[0].append(b"a", tls=self.tls("ann")).value, b"ann:a;")
        self.assertEqual([node.append(b"b", "key", tls=self.tls("bob")).value for node in nodes], [b"bob:b;"] * 3)
        proxy = nodes[1].connect(self.tls())
        for user in "carl", "dora":
            self.assertEqual(call(proxy, "POST", "/append", b"c", **self.login(user)).value, f"{user}:c;".encode())
        bob = self.native(nodes[2], "bob")
        self.assertEqual(bob.append(bob.open(7), 1, b"d"), b"bob:d;")
        book = b"ann:a;bob:b;carl:c;dora:c;bob:d;"
        self.assertEqual(bob.request(2, b"\0" + sized(b"")), b"bob sees " + book)

        for node in nodes:
            node.process.close()
            node.start()
            node.wait()
        self.assertEqual([node.ask(tls=self.tls("ann")).value for node in nodes], [b"ann sees " + book] * 3)

    def test_a_group_sees_its_users(self):
        with unittest.mock.patch.dict(os.environ, SYNOD_DESK_GROUPS="1"):
            node, = self.start_desk()
        synod("--admin", node.admin, "groups", "create", 1, "desk", "copies", 1)
        wait_until(lambda: node.call("POST", "/groups/1/append", b"a", self.tls("ann"), Idempotency_Key="k").value
                   == b"ann:a;", "the group answers")
        ann, bob = (self.native(node, user, "desk/1") for user in ("ann", "bob"))
        session = bob.open(7)
        self.assertEqual(ann.append(session, 1, b"b"), ("kInvalid", "kDidNotHappen"))
        self.assertEqual(bob.append(session, 1, b"b"), b"bob:b;")
        self.assertEqual(node.call("GET", "/groups/1/query", tls=self.tls("bob")).value, b"bob sees ann:a;bob:b;")


class Tenants(DeskCase):
    def test_a_session_belongs_to_its_user_even_if_the_state_does_not_ask(self):
        node, = self.start_desk(program="notes")
        ann, bob = self.native(node, "ann"), self.native(node, "bob")
        session = ann.open(7)
        self.assertEqual(ann.append(session, 1, b"secret"), b"1:secret")
        self.assertNotEqual(bob.open(7), session)

        synod("--admin", node.admin, "snapshot")
        node.process.close()
        node.start()
        node.wait()
        ann, bob = self.native(node, "ann"), self.native(node, "bob")
        self.assertEqual(bob.append(session, 1, b"secret", is_first=False), ("kInvalid", "kUnknown"))
        self.assertEqual(bob.append(session, 2, b"mine"), ("kInvalid", "kDidNotHappen"))
        self.assertEqual(bob.request(3, session), ("kInvalid", "kDidNotHappen"))
        self.assertEqual(ann.append(session, 2, b"next"), b"2:next")
        self.assertEqual(ann.request(3, session), b"")

    def test_no_client_reaches_the_sessions_in_which_release_0_4_kept_keys(self):
        node, = self.start_desk(program="notes")
        bob, nonce = self.native(node, "bob"), 0x4854_5450_4b45_0000
        own = Fields(bob.open(nonce))
        guess = var(own.var()) + var(own.var() - 1) + var(nonce % 2**32)
        self.assertEqual((bob.request(3, guess), bob.append(guess, 1, b"b")), (REFUSED, REFUSED))

    def test_a_user_who_takes_all_they_can_leaves_room_for_others(self):
        node, = self.start_desk(program="notes", settings=["tuning.origins_max=256"])
        bob = self.native(node, "bob")
        self.assertEqual([bob.open(nonce) for nonce in range(1, 130)][-1], ("kOverloaded", "kDidNotHappen"))

        ann = self.native(node, "ann")
        self.assertEqual(ann.append(ann.open(1), 1, b"a"), b"1:a")

    def test_only_the_listed_users_follow_the_log(self):
        node, = self.start_desk(program="notes", flags=["--followers", "bob"])
        self.assertEqual([self.follows(node, user) for user in ("ann", "bob")], [False, True])

    def test_nobody_follows_the_log_of_a_state_that_answers_each_user_differently(self):
        node, = self.start_desk()
        self.assertEqual(node.append(b"a", tls=self.tls("ann")).status, 200)
        self.assertFalse(self.follows(node, "bob"))

        node.process.close()
        node.command += ["--followers", "bob"]
        node.start()
        node.wait()
        page = Fields(self.native(node, "bob").request(4, var(0) + var(1) + var(1000)))
        count, *_round_and_id = (page.var() for _ in range(5))
        self.assertEqual((count, page.sized()), (1, b"a"))

    def test_a_caller_without_tls_does_not_follow_it_either(self):
        node, = self.start_desk(flags=["--insecure=http"])
        self.expect_problem(node.call("GET", "/feed"), 403)

    def test_a_certificate_does_not_hide_the_password_of_another_user(self):
        node, = self.start_desk()
        self.expect_problem(node.append(b"a", tls=self.tls("ann"), **self.login("carl")), 403)

    def test_only_the_operator_learns_why_the_entry_of_another_user_has_failed(self):
        node, = self.start_desk()
        node.call("POST", "/append?timeout=1s", b"throw", self.tls("bob"))
        wait_until(lambda: 'entry_user="bob"' in node.tell("failure"), "the entry fails")
        self.assertIn("the secret of bob", node.tell("failure"))
        for path, key in ("/query", {}), ("/append", {}), ("/append", {"Idempotency_Key": "k"}):
            reply = node.call("POST", f"{path}?timeout=1s", b"a", self.tls("ann"), **key)
            self.assertGreaterEqual(reply.status, 500)
            self.assertNotIn("secret", str(reply.value))


class Operators(DeskCase):
    def test_a_node_warns_if_all_users_can_read_its_key(self):
        node, = self.start_desk()
        self.assertNotIn("chmod", node.process.output())
        node.process.close()
        (self.folder / "cluster.pem").chmod(0o644)
        node.start()
        node.process.wait_for("can read the secret key")

    def test_the_log_names_who_has_run_a_command(self):
        node, = self.start_desk()
        synod("--admin", node.admin, "status")
        synod("--admin", node.admin, "snapshot")
        synod("--connect", f"127.0.0.1:{node.clients_port}", "--tls", self.folder / "user-ann", "upgrade")
        node.process.wait_for("runs the command: upgrade")
        self.assertEqual(re.findall(r"node 1: (\w+ \w+).* runs the command: (.*)", node.process.output()),
                         [(f"uid {os.getuid()}", "snapshot"), ("user ann", "upgrade")])


if __name__ == "__main__":
    unittest.main()
