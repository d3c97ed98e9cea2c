#!/usr/bin/env python3
"""The port keeps to RFC 9110 and RFC 9112, and shares its room among its callers."""
import base64
import email.utils
import json
import pathlib
import resource
import socket
import unittest

from servers import HttpCase, reply_on, wait_until

FEED = b"GET /feed HTTP/1.1\r\nHost: localhost\r\n\r\n"
APPEND = (b"POST /append HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/octet-stream\r\n"
          b"Content-Length: 1\r\n\r\na")
WAIT = (b"POST /query?timeout=60s HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
        b"Content-Length: 1\r\n\r\n5")


def rest_of(connection):
    return b"".join(iter(lambda: connection.recv(65536), b""))


class Standards(HttpCase):
    def test_a_client_that_closes_its_side_gets_all_its_responses(self):
        node, = self.start("notes")
        connection = node.send(APPEND * 3)
        connection.shutdown(socket.SHUT_WR)
        responses = rest_of(connection).split(b"HTTP/1.1 200 OK")[1:]
        self.assertEqual([each.split(b"\r\n\r\n")[1] for each in responses], [b"1:a", b"2:a", b"3:a"])

    def test_head_gets_the_headers_of_get_and_no_body(self):
        node, = self.start("notes")
        connection = node.send(b"".join(b"%b HTTP/1.1\r\nHost: localhost\r\n\r\n" % line for line in (
            b"HEAD /query", b"HEAD /nothing", b"HEAD /feed")))
        query, nothing, feed, rest = rest_of(connection).split(b"\r\n\r\n")
        self.assertRegex(query, rb"(?s)^HTTP/1.1 200 .*Content-Length: 2$")
        self.assertRegex(nothing, rb"^HTTP/1.1 404 ")
        self.assertRegex(feed, rb"(?s)^HTTP/1.1 200 .*text/event-stream")
        self.assertEqual(rest, b"")

    def test_a_response_has_a_date_and_a_405_names_the_methods_of_its_route(self):
        node, = self.start("notes")
        for path, allowed in (("/append", "POST, OPTIONS"), ("/query", "GET, HEAD, POST, OPTIONS"),
                              ("/feed", "GET, HEAD, OPTIONS")):
            reply = node.call("DELETE", path)
            self.assertEqual((reply.status, reply.headers["Allow"]), (405, allowed))
            date = email.utils.parsedate_to_datetime(reply.headers["Date"])
            self.assertEqual(email.utils.format_datetime(date, usegmt=True), reply.headers["Date"])

    def test_a_request_names_its_host_in_the_header_or_in_its_target(self):
        node, = self.start("notes")
        for head, status in ((b"GET /query HTTP/1.1", 400), (b"GET /query HTTP/1.0", 200),
                             (b"GET /query HTTP/1.1\r\nHost: a b", 400),
                             (b"\r\nGET /query HTTP/1.1\r\nHost: localhost", 200),
                             (b"GET HTTP://localhost:80/query?stale HTTP/1.1\r\nHost: other.example", 200),
                             (b"GET http://other.example/query HTTP/1.1\r\nHost: localhost", 403)):
            self.assertEqual(reply_on(node.send(head + b"\r\n\r\n")).status, status, head)

    def test_the_feed_comes_in_chunks_unless_the_client_is_too_old_for_them(self):
        node, = self.start("notes")
        node.append(b"a")
        for request, body in ((FEED, rb"^[0-9a-f]+\r\nid: .*event: problem\n.*\n\n\r\n0\r\n\r\n$"),
                              (FEED.replace(b"1.1", b"1.0"), rb"^id: .*event: problem\n.*\n\n$")):
            connection = node.send(request)
            connection.shutdown(socket.SHUT_WR)
            head, events = rest_of(connection).split(b"\r\n\r\n", 1)
            self.assertEqual(b"Transfer-Encoding: chunked" in head, request == FEED)
            self.assertRegex(events, b"(?s)" + body)
            self.assertIn(b'data: "YQ=="', events)


class Room(HttpCase):
    def test_a_full_port_tells_the_caller_and_the_operator(self):
        node, = self.start("notes", settings=["client_port.clients_max=1"])
        node.append(b"a")
        events = node.follow()
        first = next(events)
        wait_until(lambda: node.ask().status == 200, "a newcomer takes the place of the feed")
        node.process.wait_for("the client port is full")
        last, = events
        self.assertEqual((last["event"], last["data"]["status"], last["id"].split("@")[1]),
                         ("problem", 503, first["id"].split("@")[1]))

    def test_a_port_whose_callers_are_all_busy_turns_a_newcomer_away(self):
        first, *others = self.start("notes", 3, ["client_port.clients_max=1"])
        for node in others:
            node.process.close()
        busy = first.send(b"GET /query?stale HTTP/1.1\r\nHost: localhost\r\n\r\n"
                          b"GET /query?timeout=60s HTTP/1.1\r\nHost: localhost\r\n\r\n")
        self.assertEqual(reply_on(busy).status, 200)
        self.expect_problem(first.call("GET", "/query?stale"), 503, kind="overloaded", fate="unknown")

    def test_a_server_raises_its_limit_on_descriptors(self):
        usual = resource.getrlimit(resource.RLIMIT_NOFILE)
        self.addCleanup(resource.setrlimit, resource.RLIMIT_NOFILE, usual)
        resource.setrlimit(resource.RLIMIT_NOFILE, (256, usual[1]))
        node, = self.start("notes")
        self.assertEqual(resource.prlimit(node.process.pid, resource.RLIMIT_NOFILE), (usual[1], usual[1]))

    def test_consumers_that_have_stalled_give_way_to_one_that_reads(self):
        node, = self.start("notes", settings=["client_port.unsent_bytes_max=2MiB"])
        for _ in range(8):
            node.send(FEED)
        note = b"a" * 900_000
        for _ in range(8):
            self.assertEqual(node.append(note).status, 200)
        node.process.wait_for("has stopped reading")
        events = node.follow("/feed?timeout=60s")
        self.assertEqual([base64.b64decode(next(events)["data"]) == note for _ in range(8)], [True] * 8)

    def test_consumers_that_have_left_keep_nobody_from_the_feed(self):
        node, = self.start("notes")
        for _ in range(4200):  # Feed::Options::calls_max is 4,096.
            with socket.create_connection(("127.0.0.1", node.port)) as visitor:
                visitor.sendall(FEED)
                self.assertRegex(visitor.recv(1000), rb"^HTTP/1.1 200 ")

    def test_a_response_beyond_the_limit_is_refused_clearly(self):
        node, = self.start("sql", settings=["client_port.unsent_bytes_max=128KiB"])

        def ask(code):
            return node.ask({"sql": f"SELECT printf('%.*c', 500000, char({code}))"})

        self.assertEqual(ask(120).value["results"][0]["rows"], [[{"text": "x" * 500_000}]])
        refused = ask(1)  # JSON needs six bytes for this character.
        self.expect_problem(refused, 500, fate="did-not-happen")
        self.assertIn("unsent_bytes_max", refused.value["detail"])

    def test_a_node_with_little_memory_outlives_the_largest_answers(self):
        node, = self.start("sql")
        if "san.so" in pathlib.Path(f"/proc/{node.process.pid}/maps").read_text():
            self.skipTest("a sanitizer needs more memory")
        resource.prlimit(node.process.pid, resource.RLIMIT_DATA, (512 << 20, 512 << 20))
        self.expect_problem(node.ask({"sql": "SELECT printf('%.*c', 24000000, char(1))"}), 500)
        reply = node.ask({"sql": "SELECT printf('%.*c', 60000000, 'x')"})
        self.assertEqual(reply.status, 200)
        self.assertEqual(len(reply.value["results"][0]["rows"][0][0]["text"]), 60_000_000)

    def test_a_large_body_is_read_like_a_small_one(self):
        node, = self.start("stock")
        for entry, status, value in ({"amount": 5}, 200, 5), ({"amount": 5}, 200, 5), ({"amount": "x"}, 400, None):
            reply = node.append(json.dumps(entry).encode().ljust(100_000), "k", Content_Type="application/json")
            self.assertEqual((reply.status, reply.value if status == 200 else None), (status, value))


class CutOff(HttpCase):
    def test_a_waiter_at_a_node_without_a_quorum_is_sent_elsewhere(self):
        first, *others = self.start("stock", 3)
        waiter = first.send(WAIT)
        self.assertEqual(first.ask(0).value, 0)  # The waiter's read has ended before this one.
        for node in others:
            node.process.close()
        reply = reply_on(waiter)
        self.assertIn(reply.status, (503, 504))
        self.assertNotIn("ready", reply.value)


if __name__ == "__main__":
    unittest.main()
