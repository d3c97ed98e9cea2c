#!/usr/bin/env python3
"""The calculator as a whole: real processes, sockets and journals, and `kill -9`."""
import contextlib
import os
import re
import signal
import socket
import subprocess
import threading
import unittest

from cluster import PROGRAM, Cluster, Lines, Load, wait_until
from support.processes import Process


class ClusterTest(unittest.TestCase):
    def setUp(self):
        self.cluster = Cluster()
        self.cluster.__enter__()

    def tearDown(self):
        outcome = self._outcome.result
        failed = any(test is self for test, _ in outcome.errors + outcome.failures)
        broken = [line for node in self.nodes() for line in node.says().splitlines()
                  if re.search("violation:|Sanitizer|broken invariant|ejected", line)]
        self.cluster.__exit__(AssertionError if failed or broken else None, None, None)
        self.assertEqual(broken, [])

    def nodes(self):
        return self.cluster.nodes

    def settled_value(self):
        return float(self.cluster.settle("value").split()[1])

    def check_exactly_once(self, load):
        """Each operation of `load` had its effect once, and has the answer that was given then."""
        load.settle_the_rest()
        self.assertEqual(self.settled_value(), len(load.acknowledged))
        values, rounds = set(), set()
        wait_until(self.nodes()[0].status, "node 1 answers")  # It may have been started just now.
        with Lines(self.cluster.nodes[0].port) as lines:
            self.assertTrue(lines.ask("value").startswith("ok "))  # Now it knows what was released.
            for operation, answer in load.acknowledged.items():
                # With its next operation the client had released this one.
                again = lines.ask(f"add 1 as={operation}")
                if not again.startswith("unknown released"):
                    self.assertEqual(again, answer)
                values.add(answer.split()[1])
                rounds.add(answer.split()[2])
        self.assertEqual(len(values), len(load.acknowledged))
        self.assertEqual(len(rounds), len(load.acknowledged))
        self.assertEqual(self.settled_value(), len(load.acknowledged))

    def check_agreement(self):
        """All nodes come to the same state once nothing happens any more."""
        def agree():
            statuses = [node.status() for node in self.nodes()]
            return len({(status.get("round"), status.get("log_digest"), status.get("state_digest"),
                         status.get("value")) for status in statuses}) == 1
        wait_until(agree, "all nodes agree")


class Answers(ClusterTest):
    def test_calculates_at_every_node_and_reads_its_own_writes(self):
        for number, (line, value) in enumerate([("add 5", "5"), ("* 3", "15"), ("- 1", "14"),
                                                ("div 2", "7"), ("add 0.1", "7.1")]):
            node = self.nodes()[number % 3]
            with Lines(node.port) as lines:
                self.assertRegex(lines.ask(line), rf"^ok {re.escape(value)} round=\d+$")
                self.assertRegex(lines.ask("value stale"), rf"^ok {re.escape(value)} round=\d+$")
            for other in self.nodes():
                self.assertRegex(other.ask("value"), rf"^ok {re.escape(value)} round=\d+$")

    def test_refuses_alike_everywhere_and_changes_nothing(self):
        self.assertTrue(self.cluster.settle(f"add 1e308 as={self.cluster.operation()}").startswith("ok 1e+308 "))
        for node in self.nodes():
            self.assertEqual(node.ask("div 0"), "refused division-by-zero")
            self.assertEqual(node.ask("div -0"), "refused division-by-zero")
            self.assertEqual(node.ask("add inf"), "refused operand-not-finite")
            self.assertEqual(node.ask("mul nan"), "refused operand-not-finite")
            self.assertEqual(node.ask("mul 10"), "refused result-not-finite")
        self.assertTrue(self.nodes()[2].ask("value").startswith("ok 1e+308 "))
        self.check_agreement()

    def test_answers_lines_in_order_however_they_arrive(self):
        with Lines(self.nodes()[1].port) as lines:
            asked = b"".join(b"add 1\r\n" if i % 2 else b"nonsense\n" for i in range(200))
            lines.socket.sendall(asked + b"value")
            lines.socket.shutdown(1)  # The last line has no end: the rest of it may be lost.
            for i in range(200):
                expected = rf"ok {i // 2 + 1} " if i % 2 else "error "
                self.assertRegex(lines.receive(), "^" + expected)
            self.assertEqual(lines.receive(), "error the line has no end, and was not executed")
            self.assertIsNone(lines.receive())

    def test_says_how_it_is(self):
        self.cluster.settle(f"add 3 as={self.cluster.operation()}")
        wait_until(self.cluster.leader, "a node leads")
        self.check_agreement()
        for node in self.nodes():
            status = node.status()
            self.assertEqual(status["id"], str(node.number))
            self.assertEqual(status["participation"], "active")
            self.assertEqual(status["members"], "1,2,3")
            self.assertEqual(status["further_losses"], "1")
            self.assertGreater(int(status["round"]), 0)
            self.assertGreater(int(status["journal"]), 0)
            self.assertRegex(status["time"], r"^2\d{3}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$")
            node.wait_to_say("participation=active")
            self.assertRegex(node.tell("snapshot"), r"^ok snapshot round=\d+$")
            self.assertTrue(node.ask("help").startswith("help add X"))
        self.check_agreement()

    def test_stops_cleanly_on_both_signals(self):
        self.cluster.settle(f"add 3 as={self.cluster.operation()}")
        idle = Lines(self.nodes()[0].port)
        for node, number in zip(self.nodes(), (signal.SIGTERM, signal.SIGINT, signal.SIGTERM)):
            node.process.send_signal(number)
        for node in self.nodes():
            self.assertEqual(node.process.wait(60), 0)
            self.assertIn("stopped", node.says())
        self.assertIsNone(idle.receive())
        idle.close()
        for node in self.nodes():
            node.start()
        self.assertTrue(self.cluster.settle("value").startswith("ok 3 "))


class Decorations(ClusterTest):
    """Holds with every subset of them."""

    def test_nodes_with_different_ones_calculate_together(self):
        for node, option in zip(self.nodes(), ("--without=all", "--with=all")):
            self.assertEqual(node.stop(), 0)
            node.start(option)
        wait_until(self.cluster.all_active, "the cluster takes part")
        self.nodes()[0].wait_to_say(r"decorations=none\n")
        self.assertRegex(self.cluster.settle(f"add 3 as={self.cluster.operation()}"), "^ok 3 ")
        self.check_agreement()


class Repeats(ClusterTest):
    def test_take_effect_once_and_give_the_first_result(self):
        operation = self.cluster.operation()
        first = self.cluster.settle(f"add 5 as={operation}")
        self.cluster.settle(f"add 1 as={self.cluster.operation()}")
        for node in self.nodes():
            self.assertEqual(node.ask(f"add 5 as={operation}"), first)
        self.assertEqual(self.settled_value(), 6)
        refused = self.cluster.operation()
        for node in self.nodes():
            self.assertEqual(node.ask(f"div 0 as={refused}"), "refused division-by-zero")

    def test_are_remembered_by_the_snapshot_and_the_journal(self):
        operation = self.cluster.operation()
        first = self.cluster.settle(f"add 5 as={operation}")
        for node in self.nodes():
            self.assertTrue(node.tell("snapshot").startswith("ok "))
            node.kill()
        for node in self.nodes():
            node.start()
        self.assertEqual(self.cluster.settle(f"add 5 as={operation}"), first)
        self.assertEqual(self.settled_value(), 5)

    def test_have_no_effect_once_they_are_released_or_their_session_ended(self):
        session = self.cluster.operation().split(".")[0]
        self.assertTrue(self.cluster.settle(f"add 1 as={session}.1").startswith("ok 1 "))
        self.assertTrue(self.cluster.settle(f"add 1 as={session}.2").startswith("ok 2 "))
        for node in self.nodes():
            wait_until(lambda: node.ask(f"add 1 as={session}.1").startswith("unknown released"),
                       "every node hears that the first answer is not needed any more")
        self.assertEqual(self.cluster.settle(f"end {session}"), f"ok end={session}")
        for node in self.nodes():
            wait_until(lambda: node.ask(f"add 1 as={session}.3").startswith("unknown session-ended:"),
                       "every node hears that the session ended")
        self.assertEqual(self.settled_value(), 2)


class Leadership(ClusterTest):
    def test_stays_where_it_is_under_clients_at_all_nodes(self):
        self.cluster.settle(f"add 0 as={self.cluster.operation()}")
        wait_until(self.cluster.leader, "a node leads")
        before = [node.status()["coord"] for node in self.nodes()]
        self.assertEqual(len(set(before)), 1)

        def client(node):
            with Lines(node.port) as lines:
                for _ in range(300):
                    answer = lines.ask("add 1")
                    if not answer.startswith("ok "):
                        failures.append(answer)

        failures = []
        threads = [threading.Thread(target=client, args=(self.nodes()[i % 3],)) for i in range(6)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        self.assertEqual(failures, [])
        self.assertEqual([node.status()["coord"] for node in self.nodes()], before)
        self.assertEqual(self.settled_value(), 1800)
        self.check_agreement()

    def test_is_transferred_under_load(self):
        with Load(self.cluster, 6) as load:
            for asked, successor in ((1, 2), (1, 3), (3, 1), (2, 2)):
                load.wait_for(50)
                self.assertEqual(self.cluster[asked].tell(f"leader transfer {successor}"), f"ok leader={successor}")
                self.cluster[asked].wait_to_say(f"asks for a transfer of the lead to node {successor}")
        self.check_exactly_once(load)
        self.assertIn("node 9 is not a member", self.cluster[1].tell("leader transfer 9"))
        self.cluster[3].kill()
        self.assertRegex(self.cluster[2].tell("leader transfer 3"), "^unknown node 3 does not answer")


class Extras(ClusterTest):
    """Needs all decorations."""

    def test_reads_by_lease_and_verifies(self):
        self.assertRegex(self.cluster[1].tell("verify"), "^ok verified ")
        self.assertIn("--lease", self.cluster[1].ask("value lease"))
        for node in self.nodes():
            self.assertEqual(node.stop(), 0)
            node.start("--lease", "200ms", "--with", "autofill")
        wait_until(self.cluster.all_active, "all nodes vote")
        self.cluster.settle(f"add 5 as={self.cluster.operation()}")
        leader = wait_until(self.cluster.leader, "a node leads")
        self.assertRegex(leader.ask("value lease"), "^ok 5 ")
        self.assertRegex(self.cluster[leader.number % 3 + 1].ask("value lease"), f"^failed .*ask node {leader.number}")
        leader_last = ",".join(f"127.0.0.1:{node.port}" for node in sorted(self.nodes(), key=lambda node: node is leader))
        asked = subprocess.run([PROGRAM, "client", "--connect", leader_last, "value", "lease"], capture_output=True, text=True)
        self.assertEqual((asked.returncode, asked.stdout), (0, "5\n"), asked.stderr)
        for node in self.nodes():
            self.assertRegex(node.tell("verify"), "^ok verified .* agreed=[23] acceptors=3")


class Members(ClusterTest):
    """Needs all decorations."""

    def test_an_operators_day_under_load(self):
        with Load(self.cluster, 3) as load:
            load.wait_for(20)
            new = self.cluster.one_more()
            self.assertRegex(self.cluster[1].tell(f"member add 4=127.0.0.1:{new.peer_port}"), r"4=\S+,joining,down")
            new.start("--join")
            wait_until(lambda: new.status().get("participation") == "active", "node 4 votes")
            leader = wait_until(self.cluster.leader, "a node leads")
            wait_until(lambda: not re.search("down|behind|passive|pending", leader.tell("members")), "all are up")
            self.assertRegex(leader.tell(f"member remove {leader.number}"), "^ok ")
            wait_until(lambda: "this node was removed" in leader.says(), "the old leader may stop")
            self.assertRegex(leader.tell("member weight 4=2"), "^failed wrong-node.*ask a member")
            self.assertEqual(new.tell("window 8"), "ok window=8")
            self.assertEqual(new.tell("leader transfer 4"), "ok leader=4")
            leader.kill()
            self.cluster.nodes.remove(leader)
            load.wait_for(20)
            new.kill()
            new.forget()
            new.start("--join")
            wait_until(self.cluster.all_active, "node 4 is admitted again")
            load.wait_for(20)
        self.check_exactly_once(load)
        self.check_agreement()
        self.assertRegex(new.tell("member remove 9"), "^failed ")
        self.assertRegex(new.tell("member remove"), "^error ")

    def test_the_window_and_leases_survive_a_restart_of_all(self):
        first = self.cluster[1]
        self.assertEqual(first.tell("window 32"), "ok window=32")
        verdict, token = first.tell("lease take status 10m").split(" ", 1)
        self.assertEqual(verdict, "ok")
        for node in self.nodes():
            node.kill()
        for node in self.nodes():
            node.start("--window", "8", "--admin", str(self.cluster.folder / f"admin{node.number}"))
        wait_until(self.cluster.all_active, "all nodes vote")
        self.assertIn("the lease is held", first.tell("lease take status 1s"))
        self.assertEqual(first.tell("lease release status"), f"ok released {token}")
        with socket.socket(socket.AF_UNIX) as admin:
            admin.connect(str(self.cluster.folder / "admin2"))
            admin.sendall(b"leases\nwindow\n")
            admin.shutdown(socket.SHUT_WR)
            self.assertEqual(admin.makefile().read(), "ok leases=0\nok window=32\n")

    def test_the_prompt_completes_and_remembers(self):
        terminal, own = os.openpty()
        client = Process(PROGRAM, "client", "--connect", self.cluster.addresses(), "--timeout", "30s",
                         stdin=own, stderr=own, stdout=subprocess.PIPE, environment={"TERM": "xterm"})
        os.close(own)
        for keys, answer in ((b"ad\t5\n", b"5\n"), (b"\x1b[A\n", b"10\n")):
            shown = b""
            while not shown.endswith(b"> "):
                shown += os.read(terminal, 4096)
            os.write(terminal, keys)
            self.assertEqual(client.stdout.readline(), answer)
        client.close()
        os.close(terminal)


class Crashes(ClusterTest):
    def test_of_all_nodes_lose_nothing_that_was_acknowledged(self):
        """The judge plays all other crashes, but does not speak the calculator's own protocol."""
        with Load(self.cluster, 6) as load:
            load.wait_for(100)
            for node in self.nodes():
                node.process.kill()
            for node in self.nodes():
                node.process.wait()
            for node in self.nodes():
                node.start()
            load.wait_for(100)
        self.check_exactly_once(load)
        self.check_agreement()
        self.assertTrue(self.cluster.all_active())


class Memory(ClusterTest):
    def test_a_wiped_node_says_so_and_the_others_go_on(self):
        for _ in range(20):
            self.cluster.settle(f"add 1 as={self.cluster.operation()}")
        node = self.nodes()[2]
        node.kill()
        node.forget()
        node.log.unlink()
        node.start()
        says = r"participation=passive reason=memory-lost"
        wait_until(lambda: re.search(says, node.says()), "the node says that it lost its memory")
        # It learns, answers, and hands on what it is asked to append.
        wait_until(lambda: (node.ask("value stale") or "").startswith("ok 20 "), "it caught up")
        operation = self.cluster.operation()
        wait_until(lambda: (node.ask(f"add 1 as={operation}") or "").startswith("ok 21 "),
                   "a passive node hands over")
        for other in self.nodes():
            self.assertTrue(self.cluster.settle("value").startswith("ok 21 "), other.number)
        self.check_agreement()


class Recovery(ClusterTest):
    def recover(self, *words):
        return subprocess.run([os.environ["SYNOD_JOURNAL"], "recover", *words], capture_output=True,
                              text=True, check=False)

    def test_journals_that_are_damaged_in_different_places_lose_nothing(self):
        for number in range(30):
            self.cluster.settle(f"add 1 as={self.cluster.operation()}")
            for node in self.nodes():
                self.assertRegex(node.ask("value"), "^ok ")
                if number == 5:
                    self.assertRegex(node.tell("snapshot"), "^ok")
        for node, share in zip(self.nodes(), (0, 0.3, 0.6)):
            node.stop()
            segment = max(node.directory.glob("segment-*"))
            content = bytearray(segment.read_bytes())
            content[20 + int(share * len(content.rstrip(b"\0")))] ^= 4
            segment.write_bytes(content)
        first, new = self.nodes()[0], self.cluster.folder / "recovered"
        self.assertIn("snapshot of round", self.recover(first.directory).stdout)
        done = self.recover(*(node.directory for node in self.nodes()), "--into", new)
        self.assertEqual(done.stdout.count("(damaged"), 3, done)
        next(first.directory.glob("snapshot-*")).write_bytes(b"damaged")
        self.assertRegex(self.recover(first.directory).stderr, "the snapshot of round .* is missing")
        first.directory = new
        first.start()
        self.assertRegex(self.cluster.settle("value"), "^ok 30 ")

    def test_one_journal_is_enough_and_old_nodes_stay_out(self):
        survivor, lost, old = self.nodes()
        self.cluster.settle(f"add 2 as={self.cluster.operation()}")
        self.assertRegex(survivor.ask("value"), "^ok 2 ")
        self.assertRegex(survivor.tell("snapshot"), "^ok")
        self.assertIn("stop all nodes", self.recover(survivor.directory).stderr)
        old.kill()  # The next entry needs the survivor's vote.
        last = f"add 3 as={self.cluster.operation()}"
        self.cluster.settle(last)
        survivor.kill()
        lost.kill()
        lost.forget()

        self.assertIn("is not empty", self.recover(survivor.directory, "--into", old.directory).stderr)
        new = self.cluster.folder / "recovered"
        done = self.recover(survivor.directory, "--into", new)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("different clusters", self.recover(new, old.directory).stderr)
        identity = re.search(r"new cluster id is (\w+)", done.stdout)[1]
        survivor.directory = new
        survivor.start("--cluster-id", identity)
        self.assertRegex(self.cluster.settle("value"), "^ok 5 ")
        self.assertRegex(survivor.ask(last), "^unknown ")  # Its session is of the old cluster.
        wait_until(lambda: "takes no writes until" in survivor.says(), "a warning")

        old.start()
        wait_until(lambda: identity in old.says(), "the old node names the other cluster")
        old.kill()
        old.forget()
        for node in lost, old:
            node.start("--cluster-id", identity)
        wait_until(self.cluster.all_active, "the others have joined")
        survivor.kill()
        self.assertRegex(self.cluster.settle(f"add 1 as={self.cluster.operation()}"), "^ok 6 ")


class Disk(ClusterTest):
    def test_a_sync_that_hangs_is_shown_and_does_not_prevent_a_stop(self):
        node, sign = self.nodes()[2], self.cluster.folder / "hang"
        folder, library = os.path.split(os.environ["SYNOD_HANGING_DISK"])  # LD_PRELOAD splits at spaces.
        node.kill()
        hanging = {"LD_LIBRARY_PATH": folder, "LD_PRELOAD": library, "SYNOD_HANG_WHILE": str(sign),
                   "ASAN_OPTIONS": "verify_asan_link_order=0"}
        node.start(**hanging)
        wait_until(self.cluster.all_active, "the node is back")
        sign.touch()
        self.assertRegex(self.cluster.settle(f"add 1 as={self.cluster.operation()}"), "^ok 1 ")
        wait_until(lambda: int(node.status()["current_write_us"]) > 2_000_000, "the status shows it")
        wait_until(lambda: "check the disk" in node.says(), "the node warns")
        self.assertEqual(node.stop(), 1)
        self.assertIn("the shutdown did not finish", node.says())
        node.start(**hanging)
        wait_until(lambda: "still reading the journal" in node.says(), "a start that hangs says so")
        self.assertEqual(node.stop(), 1)
        node.start()
        wait_until(lambda: (node.ask("value") or "").startswith("ok 1 "), "the node has lost nothing")

    def test_waiting_clients_leave_descriptors_to_the_journal(self):
        node = self.nodes()[0]
        for each in self.nodes():
            each.kill()
        node.start(descriptors=256)
        wait_until(node.status, "the node is back")
        with contextlib.ExitStack() as stack:
            refused = 0
            for _ in range(300):
                lines = stack.enter_context(Lines(node.port))
                try:  # The answer to the first line shows that the node has begun the second.
                    lines.send("status\nvalue within=1000s")
                    refused += lines.receive() is None
                except ConnectionError:
                    refused += 1
            self.assertGreater(refused, 0)
            self.assertLess(len(os.listdir(f"/proc/{node.process.pid}/fd")), 128)


class Hostility(ClusterTest):
    def setUp(self):
        super().setUp()
        self.port = self.nodes()[0].port

    def check_others(self):
        """Other clients notice nothing."""
        answer = self.nodes()[0].ask(f"add 1 as={self.cluster.operation()}")
        self.assertIsNotNone(answer)
        self.assertRegex(answer, "^ok ")

    def test_a_line_that_is_too_long(self):
        with Lines(self.port) as lines:
            lines.send("add " + "1" * 100_000)
            self.assertEqual(lines.receive(), "error the line is too long")
            self.assertRegex(lines.ask("add 1"), "^ok ")
            lines.socket.sendall(b"x" * 3_000_000)  # And its end never comes.
            self.check_others()

    def test_binary_rubbish(self):
        rubbish = bytes(range(256)) * 16 + os.urandom(20_000).replace(b"add", b"xxx")
        with Lines(self.port) as lines:
            lines.socket.sendall(rubbish[1:] + b"\n")
            lines.socket.shutdown(socket.SHUT_WR)
            while (answer := lines.receive()) is not None:
                self.assertTrue(answer.startswith("error "), answer)
        with Lines(self.port) as lines:  # No text begins with a zero, but a synod::Client does.
            lines.socket.sendall(rubbish)
            self.assertIsNone(lines.receive())
        self.check_others()

    def test_a_web_page_cannot_put_lines_into_the_body_of_a_request(self):
        for start in (b"POST / HTTP/1.1", b"POST /" + b"x" * 5000 + b" HTTP/1.1", b"PUT / HTTP/1.1"):
            with Lines(self.port) as lines:
                lines.socket.sendall(start + b"\r\nHost: localhost\r\nContent-Length: 6\r\n\r\nadd 5\n")
                for answer in iter(lines.receive, None):
                    self.assertRegex(answer, "^error ")
        self.assertEqual(self.settled_value(), 0)

    def test_commands_of_an_operator(self):
        for line in ("member remove 3", "leader transfer 2", "snapshot", "window 8"):
            self.assertRegex(self.nodes()[0].ask(line), "^error .*synod --admin")
        self.assertEqual(self.nodes()[0].status()["members"], "1,2,3")

    def test_a_thousand_idle_connections(self):
        idle = [Lines(self.port) for _ in range(1000)]
        try:
            self.check_others()
            self.assertRegex(idle[0].ask("value"), "^ok ")
            self.assertRegex(idle[999].ask("value"), "^ok ")
        finally:
            for lines in idle:
                lines.close()
        self.check_others()

    def test_a_reader_that_does_not_read(self):
        with Lines(self.port) as lines:
            lines.socket.settimeout(1)
            try:  # Until all buffers between are full: the node reads no further.
                while True:
                    lines.socket.sendall(b"status\n" * 10_000)
            except TimeoutError:
                pass
            self.check_others()
        self.check_others()

    def test_connections_that_end_in_the_middle(self):
        for _ in range(50):
            with Lines(self.port) as lines:
                lines.send("add 0")
                lines.socket.setsockopt(1, 13, b"\1\0\0\0\0\0\0\0")  # SO_LINGER: a reset.
            with Lines(self.port) as lines:
                lines.socket.sendall(b"add 0")
        self.check_others()

    def test_a_stranger_at_the_nodes_own_port(self):
        for _ in range(20):
            with Lines(self.nodes()[0].peer_port) as lines:
                lines.socket.sendall(os.urandom(4096))
        self.check_others()


class Clients(ClusterTest):
    def client(self, *arguments, connect=None, text=None):
        return subprocess.run([PROGRAM, "client", "--connect", connect or self.cluster.addresses(),
                               "--timeout", "30s", *arguments],
                              input=text or "", capture_output=True, text=True, timeout=120)

    def test_prints_one_value_a_line(self):
        done = self.client(text="add 5\nmul 3\n\nsub 1\r\ndiv 2\nvalue\nvalue stale\n")
        self.assertEqual((done.returncode, done.stdout, done.stderr),
                         (0, "5\n15\n14\n7\n7\n7\n", ""))
        done = self.client("add", "-5", "mul 2.5")
        self.assertEqual((done.returncode, done.stdout), (0, "2\n5\n"))

    def test_a_file_shares_commits_and_keeps_its_order(self):
        writes = int(self.nodes()[0].status()["writes"])
        done = self.client(text=("add 3\nmul 2\n" + "add 1\n" * 497 + "div 0\nvalue\nmul 0\n") * 4)
        values = [3, *range(6, 504), 503, 0] * 4
        self.assertEqual((done.stdout.split(), done.stderr),
                         ([str(each) for each in values], "refused division-by-zero\n" * 4))
        self.assertLess(int(self.nodes()[0].status()["writes"]) - writes, 1000)

    def test_says_everything_else_on_stderr(self):
        done = self.client("status", "help", "session")
        self.assertEqual((done.returncode, done.stdout), (0, ""))
        self.assertEqual(len(done.stderr.splitlines()), 3)

    def test_tells_by_its_exit_status(self):
        self.assertEqual(self.client(text="add 5\n").returncode, 0)
        refused = self.client(text="div 0\nadd 5\n")
        self.assertEqual((refused.returncode, refused.stdout, refused.stderr),
                         (1, "10\n", "refused division-by-zero\n"))
        wrong = self.client(text="five\nadd 5\n")
        self.assertEqual((wrong.returncode, wrong.stdout), (2, "15\n"))
        self.assertEqual(self.client("five").returncode, 2)
        self.assertEqual(subprocess.run([PROGRAM, "client"], capture_output=True).returncode, 2)

    def test_says_unknown_or_failed_if_no_node_answers(self):
        closed = f"127.0.0.1:{self.nodes()[0].port}"
        self.nodes()[0].kill()
        done = self.client("--timeout", "1s", "add 1", connect=closed)
        status = 3 if done.stderr.startswith("unknown ") else 1
        self.assertEqual((done.returncode, done.stdout), (status, ""))
        self.assertRegex(done.stderr, "^(unknown|failed) ")

    def test_asks_no_other_cluster(self):
        done = self.client("--name", "others", "add 5")
        self.assertEqual((done.returncode, done.stdout), (1, ""))
        self.assertRegex(done.stderr, '"others".*"synod-calculator"')
        identity = self.nodes()[0].status()["cluster_id"]
        self.assertEqual(self.client("--cluster-id", identity, "add 5").stdout, "5\n")

    def test_tries_the_next_node(self):
        self.nodes()[0].kill()
        done = self.client(text="add 1\nadd 2\n")
        self.assertEqual((done.returncode, done.stdout), (0, "1\n3\n"))

    def test_tries_the_next_node_where_one_only_hangs(self):
        wait_until(lambda: self.client("add 0").returncode == 0, "the cluster answers")
        self.nodes()[0].process.send_signal(signal.SIGSTOP)
        done = self.client(text="add 1\nadd 2\n")
        self.assertEqual((done.returncode, done.stdout), (0, "1\n3\n"))
        self.nodes()[0].process.send_signal(signal.SIGCONT)
        self.check_agreement()
        self.assertEqual(self.settled_value(), 3)

    def test_an_idle_client_keeps_no_node_from_stopping(self):
        client = Process(PROGRAM, "client", "--connect", self.cluster.addresses(),
                         stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        client.stdin.write("add 1\n")
        client.stdin.flush()
        self.assertEqual(client.stdout.readline(), "1\n")
        for node in self.nodes():
            node.process.send_signal(signal.SIGTERM)
        for node in self.nodes():
            self.assertEqual(node.process.wait(30), 0)
        client.communicate()

    def test_one_client_counts_through_the_crash_of_the_leader(self):
        self.cluster.settle(f"add 0 as={self.cluster.operation()}")
        leader = wait_until(self.cluster.leader, "a node leads")
        client = Process(
            PROGRAM, "client", "--timeout", "60s", "--connect", self.cluster.addresses(),
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        feeder = threading.Thread(
            target=lambda: (client.stdin.write("add 1\n" * 30_000), client.stdin.close()))
        feeder.start()
        for expected in range(1, 30_001):  # The pipe holds less, so the client is at work during the crash.
            self.assertEqual(client.stdout.readline(), f"{expected}\n")
            if expected == 100:
                leader.kill()
        feeder.join()
        self.assertEqual(client.wait(60), 0)
        client.stdout.close()


if __name__ == "__main__":
    unittest.main()
