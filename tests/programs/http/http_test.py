#!/usr/bin/env python3
"""Real servers, called over HTTP with Python's standard library and with curl."""
import base64
import concurrent.futures
import gzip
import http.client
import itertools
import json
import os
import pathlib
import re
import select
import shlex
import socket
import ssl
import subprocess
import unittest

from servers import PATIENCE, HttpCase, call, dated_key, reply_on, synod, wait_until

OPEN = {"Open": {"account": "ann", "amount": 5}}
BALANCES = {"sql": "SELECT balance FROM accounts ORDER BY name"}
HEAD = b"POST /append HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/octet-stream\r\n"


def curl(*words):
    return subprocess.run(["curl", "-sS", "--noproxy", "*", *map(str, words)], check=True, capture_output=True).stdout


def take(events, count):
    return list(itertools.islice(events, count))


def notes_in(events):
    return [base64.b64decode(event["data"]) for event in events]


class Routes(HttpCase):
    def test_any_node_appends_answers_and_resumes_the_feed(self):
        nodes = self.start("notes", 3)
        early = nodes[2].follow()
        notes = [b"\xff\0", b"", os.urandom(300_000)]
        for number, (node, note) in enumerate(zip(nodes, notes), 1):
            reply = node.append(note)
            self.assertEqual((reply.value, reply.headers["Content-Type"]),
                             (b"%d:%b" % (number, note), "application/octet-stream"))
        self.assertEqual([node.ask().value for node in nodes], [3, 3, 3])
        events = take(early, 3)
        self.assertEqual(notes_in(events), notes)
        self.assertEqual(take(nodes[0].follow("/feed?after=0", Last_Event_ID=events[0]["id"]), 2), events[1:])

        position = nodes[1].call("GET", "/query").headers["Synod-Position"]
        later = nodes[1].follow(f"/feed?after={position.replace('@', '%40')}")
        nodes[0].append(b"next")
        self.assertEqual(notes_in(take(later, 1)), [b"next"])
        self.expect_problem(nodes[0].call("GET", "/feed?after=1@0123456789abcdef"), 410)

    def test_without_a_quorum_only_a_stale_query_is_answered(self):
        first, *others = self.start("notes", 3, ["http.request_timeout=100ms"])
        first.append(b"a")
        for node in others:
            node.process.close()
        self.assertEqual(first.call("POST", "/query?stale").value, 1)
        # The wait for an answer does not count as a slow request.
        self.expect_problem(first.call("POST", "/query?timeout=500ms"), 504, kind="deadline")
        self.expect_problem(first.call("POST", "/append?timeout=100ms", b"b", Idempotency_Key="k"), 504, fate="unknown")

    def test_a_passing_fault_does_not_stop_a_browser_from_resuming_the_feed(self):
        first, *others = self.start("notes", 3)
        first.append(b"a")
        position = next(first.follow())["id"]
        for node in others:
            node.process.close()
        self.expect_problem(first.call("GET", f"/feed?timeout=200ms&after={position}"), 504)
        last, = first.follow("/feed?timeout=200ms", Last_Event_ID=position)
        self.assertEqual((last["event"], last["data"]["status"], last["id"]), ("problem", 504, position))

    def test_one_connection_takes_pipelined_chunked_and_announced_requests(self):
        node, = self.start("notes")
        large = b"x" * 10_000
        connection = node.send(HEAD + b"Content-Length: 1\r\n\r\na" + HEAD + b"Content-Length: 10000\r\n\r\n" + large
                               + HEAD + b"Transfer-Encoding: chunked\r\nConnection: close\r\n\r\n1\r\nb\r\n0\r\n\r\n")
        with connection.makefile("rb") as stream:
            responses = stream.read().split(b"HTTP/1.1 200 OK")[1:]
        self.assertEqual([each.split(b"\r\n\r\n")[1] for each in responses], [b"1:a", b"2:" + large, b"3:b"])
        connection = node.send(HEAD + b"Expect: 100-continue\r\nContent-Length: 1\r\n\r\n")
        self.assertEqual(connection.recv(100), b"HTTP/1.1 100 Continue\r\n\r\n")
        connection.sendall(b"c")
        self.assertEqual(reply_on(connection).value, b"4:c")

    def test_a_client_that_has_gone_frees_its_place_and_a_stop_ends_the_others(self):
        node, = self.start("notes", settings=["client_port.clients_max=2"])
        waiting = node.follow()
        for _ in range(3):
            gone = node.send(b"GET /feed HTTP/1.1\r\nHost: localhost\r\n\r\n")
            self.assertIn(b"200 OK", gone.recv(1000))
            gone.shutdown(socket.SHUT_WR)
            while gone.recv(1000):
                pass
        node.append(b"a")
        self.assertEqual(notes_in(take(waiting, 1)), [b"a"])
        self.assertEqual(node.process.stop(), 0)

    def test_feeds_do_not_lock_other_clients_out(self):
        node, = self.start("notes", settings=["client_port.clients_max=2"])
        older, newer = node.follow(), node.follow()
        self.assertEqual(node.append(b"a").value, b"1:a")
        self.assertEqual(([event["data"]["status"] for event in older], notes_in(take(newer, 1))), ([503], [b"a"]))


class Waiting(HttpCase):
    def waiter(self, node, wanted, size=0):
        body = str(wanted).encode().ljust(size)
        return node.send(b"POST /query?timeout=60s HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                         b"Content-Length: %d\r\n\r\n%b" % (len(body), body))

    def probe(self, node):
        """The reply to a query that would have to wait."""
        return node.call("POST", "/query?stale&timeout=200ms", 1000)

    def test_a_query_is_answered_when_the_state_is_ready_or_says_that_it_is_not(self):
        nodes = self.start("stock", 3)
        waiters = [self.waiter(node, 5) for node in nodes]
        self.expect_problem(self.probe(nodes[0]), 504, kind="deadline", ready=False)
        for amount in 4, 3:
            nodes[0].append({"amount": amount})
        self.assertEqual([reply_on(waiter).value for waiter in waiters], [7, 7, 7])

    def test_queries_that_wait_have_a_limit_of_their_own_and_go_with_their_clients(self):
        node, = self.start("stock", settings=["client_port.busy_bytes_max=2KiB"])
        waiter = self.waiter(node, 1000, size=3000)
        wait_until(lambda: self.probe(node).status == 429, "the query takes all room for waiting")
        self.assertEqual(node.append(b'{"amount": 1}'.ljust(1000), Content_Type="application/json").value, 1)
        waiter.close()
        wait_until(lambda: self.probe(node).status == 504, "the room is free")


class Refusals(HttpCase):
    def test_nothing_invalid_reaches_the_log(self):
        node, = self.start("ledger")
        for entry, path in (({"Open": {"account": "a", "amount": "x"}}, "/Open/amount"),
                            ({"Open": {"account": "a", "amuont": 1}}, "/Open/amuont"),
                            ({"Close": {}}, "/Close"), ([], "")):
            self.expect_problem(node.append(entry), 400, path=path, fate="did-not-happen", kind="invalid")
        for text in b"", b"{", b'"\xff"', b"[" * 2_000_000:
            self.expect_problem(node.append(text, Content_Type="application/json"), 400)
        self.expect_problem(node.append(b"bytes"), 415)
        self.expect_problem(node.append(OPEN, key="k" * 256), 400)
        self.expect_problem(node.append({"Open": {"account": "a" * 1_500_000, "amount": 1}}), 413, kind="too-large")
        for method, path, status in (("POST", "/", 404), ("POST", "/groups/1/append", 404), ("GET", "/append", 405),
                                     ("POST", "/append?stale", 400), ("POST", "/append?timeout=5", 400),
                                     ("GET", "/feed?after=x", 400)):
            self.expect_problem(node.call(method, path, OPEN), status)
        self.assertEqual(node.append(OPEN).value, "ok")
        self.assertEqual(next(node.follow())["data"], OPEN)

    def test_oversized_slow_and_malformed_requests_end_their_connections(self):
        node, = self.start("notes", settings=["http.request_timeout=1s", "client_port.request_bytes_max=1KiB"])
        cases = [(HEAD + b"Content-Length: 1000000000000\r\n\r\n", 413), (b"GET /" + b"a" * 20_000, 431),
                 (b"\0synod\0\1", 400), (b"POST /app", 408), (HEAD + b"Content-Length: 2\r\n\r\na", 408)]
        for text, status, connection in [(text, status, node.send(text)) for text, status in cases]:
            # Headers that the port has not read may have a key.
            fate = "did-not-happen" if text.endswith(b"\na") else "unknown"
            self.expect_problem(reply_on(connection), status, fate=fate)
            self.assertEqual(connection.recv(1), b"")
        self.expect_problem(node.append(b"a" * 1_000_000), 413)
        self.expect_problem(node.ask(b"throw"), 500)
        self.assertEqual(node.ask().value, 0)

    def test_a_compressed_body_is_not_taken_for_the_entry(self):
        node, = self.start("notes")
        self.expect_problem(node.append(gzip.compress(b"a"), Content_Encoding="gzip"), 415, fate="did-not-happen")
        self.assertEqual(node.append(b"a", Content_Encoding="identity").value, b"1:a")

    def test_large_requests_take_turns(self):
        node, = self.start("notes", settings=["client_port.large_requests_max=1", "http.request_timeout=1h",
                                              "client_port.large_request_timeout=200ms"])
        stalled = [node.send(HEAD + b"Content-Length: 100000\r\n\r\n" + b"a" * 5000) for _ in range(2)]
        self.assertTrue(select.select(stalled, [], [], PATIENCE)[0], "the port closes one, because the other waits")
        self.assertEqual(node.append(b"small").value, b"1:small")

    def test_only_a_listed_site_may_use_a_browser(self):
        shop = "https://shop.example"
        node, = self.start("ledger", settings=[f"http.origins={shop}", "http.hosts=ledger.example"])
        for simple in "text/plain", "application/x-www-form-urlencoded", "text/plain; application/json":
            self.expect_problem(node.append(OPEN, Content_Type=simple), 415)
        for origin in "https://other.example", "null", f"http://127.0.0.1:{node.port}":
            for reply in node.append(OPEN, Origin=origin), node.call("OPTIONS", "/append", Origin=origin):
                self.expect_problem(reply, 403)
                self.assertNotIn("Access-Control-Allow-Origin", reply.headers)
        self.expect_problem(node.call("GET", "/feed", Host="other.example:80"), 403)
        self.assertEqual(node.ask(BALANCES).value["rows"], [])

        preflight = node.call("OPTIONS", "/append", Origin=shop)
        self.assertIn("Idempotency-Key", preflight.headers["Access-Control-Allow-Headers"])
        reply = node.append(OPEN, Origin=shop)
        self.assertEqual((reply.value, reply.headers["Access-Control-Allow-Origin"]), ("ok", shop))
        self.assertEqual(next(node.follow(Host="ledger.example:80"))["data"], OPEN)


class Users(HttpCase):
    def setUp(self):
        super().setUp()
        self.certs = self.folder / "certs"
        synod("cert", "init", self.certs, "notes")
        synod("cert", "node", self.certs, 1)
        synod("cert", "user", self.certs, "ann", "stranger")
        hashes = {user: synod("password", self.folder / user).strip() for user in ("bob", "rita")}
        self.node, = self.start("notes", settings=["http.origins=https://shop.example"], flags=[
            "--tls", "certs/node-1", "--users", f"ann,bob:{hashes['bob']},rita:read:{hashes['rita']}"])

    def tls(self, user=None):
        context = ssl.create_default_context(cafile=self.certs / "ca.crt")
        context.check_hostname = False
        if user:
            context.load_cert_chain(self.certs / f"user-{user}/tls.crt", self.certs / f"user-{user}/tls.key")
        return context

    def login(self, user, password=None):
        password = password or (self.folder / user).read_text()
        return {"Authorization": "Basic " + base64.b64encode(f"{user}:{password}".encode()).decode()}

    def test_only_a_user_gets_the_description(self):
        self.expect_problem(self.node.call("GET", "/openapi.json", tls=self.tls()), 401)
        described = self.node.call("GET", "/openapi.json", tls=self.tls(), **self.login("rita"))
        self.assertIn("/append", described.value["paths"])

    def test_each_user_has_their_rights_and_their_own_keys(self):
        node, anonymous = self.node, self.tls()
        self.assertEqual(node.append(b"a", "k", tls=self.tls("ann")).value, b"1:a")
        large = b"b" * 40_000
        self.assertEqual([node.append(large, "k", tls=anonymous, **self.login("bob")).value for _ in range(2)],
                         [b"2:" + large] * 2)
        self.expect_problem(node.append(b"a", tls=anonymous, **self.login("rita")), 403, fate="did-not-happen")
        self.expect_problem(node.append(b"a", "k", tls=anonymous, **self.login("rita")), 403)
        self.expect_problem(node.ask(tls=self.tls("stranger")), 403)
        for login in {}, self.login("bob", "wrong"), self.login("ann", "x"), {"Authorization": "Basic ?"}:
            reply = node.append(b"a", tls=anonymous, **login)
            self.expect_problem(reply, 401)
            self.assertIn("Basic", reply.headers["WWW-Authenticate"])
        with self.assertRaises((OSError, http.client.HTTPException)):
            node.append(b"a")
        self.assertEqual(node.call("OPTIONS", "/append", tls=anonymous, Origin="https://shop.example").status, 204)
        login = "rita:" + (self.folder / "rita").read_text()
        self.assertEqual(curl("--insecure", "-u", login, f"https://127.0.0.1:{node.port}/query"), b"2\n")

    def test_a_challenge_and_a_granted_preflight_are_no_refusals(self):
        node = self.node
        self.expect_problem(node.ask(tls=self.tls()), 401)
        self.assertEqual(node.call("OPTIONS", "/append", tls=self.tls(), Origin="https://shop.example").status, 204)
        self.expect_problem(node.ask(tls=self.tls(), **self.login("bob", "wrong")), 401)
        node.process.wait_for("it sent a wrong password")
        self.assertEqual(node.process.output().count("no connection with a client"), 1, node.process.output())

    def test_a_connection_ends_with_the_alert_close_notify(self):
        tls = self.tls()
        tls.options &= ~ssl.OP_IGNORE_UNEXPECTED_EOF
        for login, status in (f"Authorization: {self.login('bob')['Authorization']}\r\n", b" 200 "), ("", b" 401 "):
            with tls.wrap_socket(self.node.send(b""), suppress_ragged_eofs=False) as connection:
                connection.sendall(
                    f"GET /query HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n{login}\r\n".encode())
                self.assertIn(status, b"".join(iter(lambda: connection.recv(4096), b"")))

    def test_each_request_on_a_connection_has_its_own_user(self):
        connection = self.node.connect(self.tls())
        self.assertEqual(call(connection, "POST", "/append", b"a", **self.login("bob")).value, b"1:a")
        self.expect_problem(call(connection, "POST", "/append", b"a", **self.login("rita")), 403)
        self.expect_problem(call(connection, "POST", "/append", b"a"), 401)


class Keys(HttpCase):
    def test_a_key_holds_at_any_node_and_across_kills_and_snapshots(self):
        nodes = self.start("notes", 3)
        self.assertEqual([node.append(b"a", "k").value for node in nodes], [b"1:a"] * 3)
        self.assertEqual(nodes[0].append(b"a", '"k"').value, b"1:a")
        for node in nodes:
            self.assertEqual(node.append(b"b", f"at {node.number}").status, 200)
            self.expect_problem(nodes[node.number % 3].append(b"c", f"at {node.number}"), 422, fate="did-not-happen")
        nodes[0].process.close()
        self.assertEqual(nodes[1].append(b"a", "k").value, b"1:a")
        for node in nodes[1:]:
            synod("--admin", node.admin, "snapshot")
            node.process.close()
        for node in nodes:
            node.start()
        for node in nodes:
            node.wait()
        self.assertEqual([(node.append(b"a", "k").value, node.ask().value) for node in nodes], [(b"1:a", 4)] * 3)

    def test_a_repeat_is_known_by_its_body_or_by_its_entry(self):
        nodes = self.start("stock", 3)
        self.assertEqual([node.append({"amount": 5}, "k").value for node in nodes], [5, 5, 5])
        self.assertEqual(nodes[0].append({"amount": "5"}, "k").value, 5)
        self.expect_problem(nodes[1].append({"amount": 6}, "k"), 422)

    def test_no_refusal_of_a_request_with_a_key_denies_an_earlier_effect(self):
        node, = self.start("stock", settings=["client_port.request_bytes_max=1KiB", "http.request_timeout=1s"])
        key = dated_key()
        self.assertEqual(node.append({"amount": 5}, key).value, 5)
        for reply, status in ((node.append({"amount": "x"}, key), 400), (node.append(b"bytes", key), 415),
                              (node.append({"amount": "5" * 2000}, key), 413),
                              (node.append({"amount": 5}, key, Origin="https://other.example"), 403),
                              (node.call("POST", "/apend", {"amount": 5}, Idempotency_Key=key), 404),
                              (reply_on(node.send(HEAD + b"Idempotency-Key: k\r\nContent-Length: 2\r\n\r\na")), 408)):
            self.expect_problem(reply, status, fate="unknown")

    def test_a_key_from_the_future_is_refused(self):
        node, = self.start("notes")
        self.expect_problem(node.append(b"a", dated_key(10**8)), 409, fate="unknown")
        self.assertEqual(node.ask().value, 0)

    def test_a_key_wakes_a_group_that_has_nothing_else_to_do(self):
        node, = self.start("shards")
        synod("--admin", node.admin, "groups", "create", 1, "counter", "copies", 1)
        wait_until(lambda: node.call("POST", "/groups/1/append", 0).status == 200, "the group answers")
        # The group's own timers wake it too, but they die down while it only gets repeats.
        for _ in range(10):
            wait_until(lambda: "groups_resting=1" in node.tell("status"), "the group rests")
            self.assertEqual(node.call("POST", "/groups/1/append", 1, Idempotency_Key="k").value, 1)

    def test_of_racing_entries_with_one_key_only_the_winner_and_its_repeats_succeed(self):
        nodes, notes = self.start("notes", 3), [b"a", b"b", b"a"]
        with concurrent.futures.ThreadPoolExecutor(3) as pool:
            for number in range(1, 41):
                key = dated_key()
                replies = pool.map(lambda node, note: node.append(note, key), nodes, notes)
                self.assertIn([reply.value if reply.status == 200 else reply.status for reply in replies],
                              [[b"%d:a" % number, 422, b"%d:a" % number], [422, b"%d:b" % number, 422]])
        self.assertEqual(nodes[0].ask().value, 40)


class Examples(HttpCase):
    def test_the_calculator_answers_the_line_of_the_readme(self):
        node, = self.start("calculator")
        readme = (pathlib.Path(__file__).resolve().parents[3] / "README.md").read_text()
        line, = re.findall(r"^curl (.*)", readme.replace("127.0.0.1:8201", f"127.0.0.1:{node.port}"), re.MULTILINE)
        self.assertEqual([json.loads(curl(*shlex.split(line)))["value"] for _ in range(2)], [5, 5])
        self.assertEqual(node.append({"kind": "div", "operand": 0}).value["refusal"], "division-by-zero")
        self.assertEqual(node.ask().value["operations"], 1)
        self.expect_problem(node.call("GET", "/feed"), 400)

    def test_the_values_of_sql_survive(self):
        node, = self.start("sql")
        values = [{"integer": str(2**63 - 1)}, {"text": "\U0010feff\0"}, {"bytes": "AP8="}, {"real": 0.1},
                  {"null": None}, {"text": "é\n\""}]
        transaction = {"statements": [{"sql": "CREATE TABLE t (a, b, c, d, e, f)"},
                                      {"sql": "INSERT INTO t VALUES (?, ?, ?, ?, ?, ?)", "parameters": values}]}
        first = node.append(transaction, "k").value
        self.assertEqual((first["error"], first["results"][1]["changes"]), ("", 1))
        node.process.close()
        node.start()
        node.wait()
        self.assertEqual(node.append(transaction, "k").value, first)
        self.assertEqual(node.ask({"sql": "SELECT * FROM t"}).value["results"][0]["rows"], [values])

    def test_each_group_of_the_shards_has_its_routes(self):
        nodes = self.start("shards", 3)
        synod("--admin", nodes[0].admin, "groups", "create", "1..2", "counter", "copies", 3)
        synod("--admin", nodes[0].admin, "groups", "create", 3, "counter", "copies", 1)

        def add(node, group):
            return node.call("POST", f"/groups/{group}/append?timeout=60s", 5, Idempotency_Key="k")

        # A machine answers 503 until it has started its node of the group.
        for node, group in itertools.product(nodes, (1, 2)):
            wait_until(lambda: add(node, group).value == 5, "the group answers")
        self.assertEqual([node.call("GET", "/groups/2/query").value for node in nodes], [5, 5, 5])
        elsewhere = [reply.value["machines"] for node in nodes if (reply := add(node, 3)).status == 421]
        self.assertEqual((len(elsewhere), len(elsewhere[0])), (2, 1))
        self.expect_problem(add(nodes[0], 4), 404)
        self.expect_problem(nodes[0].append(5), 404)
        self.assertIn("/groups/{group}/append", nodes[0].call("GET", "/groups/1/openapi.json").value["paths"])
        self.expect_problem(nodes[0].call("GET", "/groups/4/openapi.json"), 404)


if __name__ == "__main__":
    unittest.main()
