#!/usr/bin/env python3
"""A user's mistake is named, the commands of its message end it, and no other entry suffers.

SYNOD_MISTAKEN names the program of mistaken.cpp, and SYNOD_COMMAND the command `synod`.
"""
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import time
import unittest
import urllib.error
import urllib.request

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from integration.volumes import batches_in, flip_bit, segments_in  # noqa: E402
from support.processes import PATIENCE, ProcessCase, free_ports, wait_until  # noqa: E402

PROGRAM, COMMAND = os.environ["SYNOD_MISTAKEN"], os.environ["SYNOD_COMMAND"]
THROWN = 'no "such" <account>'


class Node:
    def __init__(self, case, number):
        self.case, self.number, self.process = case, number, None
        self.address, self.clients, self.monitor = (f"127.0.0.1:{port}" for port in free_ports(3))
        self.directory = case.folder / str(number)

    def start(self, program=PROGRAM, **environment):
        self.process = self.case.spawn(
            "prlimit", "--core=0", program, self.case.state, self.number, self.number, self.clients, self.monitor,
            *(node.address for node in self.case.nodes), log=self.case.folder / f"{self.number}.log",
            environment={"ASAN_OPTIONS": "handle_segv=0", **environment})  # Else ASan turns SIGSEGV into status 1.

    def restart(self, **how):
        self.process.close()
        self.start(**how)

    def synod(self, *words):
        done = subprocess.run([COMMAND, "--admin", f"{self.number}/admin.sock", "--json", *map(str, words)],
                              cwd=self.case.folder, capture_output=True, check=False)
        return json.loads(done.stdout)

    def status_with(self, key):
        return wait_until(lambda: (status := self.synod("status")).get(key) and status,
                          f"the status of node {self.number} has {key}", pause=0.2)

    def fetch(self, path):
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        try:
            with opener.open(f"http://{self.monitor}{path}", timeout=PATIENCE) as response:
                return response.status, response.read().decode()
        except urllib.error.HTTPError as error:
            with error:
                return error.code, error.read().decode()

    def wait_to_be_unhealthy(self, cause):
        def is_named():
            code, text = self.fetch("/health")
            return code == 503 and cause in text
        wait_until(is_named, f"/health of node {self.number} names {cause}", pause=0.2)


class Cluster(ProcessCase):
    """Three nodes, with some entries before the mistake."""
    state = "memory"

    def setUp(self):
        super().setUp()
        self.nodes, self.acknowledged, self.calls = [Node(self, number) for number in (1, 2, 3)], [], 0
        for node in self.nodes:
            node.start()
        self.serve_entries()

    def call(self, verb, *names, at=None):
        self.calls += 1
        addresses = ",".join(node.clients for node in at or self.nodes)
        return self.spawn(PROGRAM, verb, addresses, *names, log=self.folder / f"client-{self.calls}.log")

    def answers(self, client):
        self.assertEqual(client.wait(2 * PATIENCE), 0)
        return client.output().splitlines()

    def serve_entries(self):
        """The service works, and each entry that was ever acknowledged has taken effect once at each node."""
        names = [f"entry-{len(self.acknowledged) + place}" for place in range(5)]
        self.assertEqual(self.answers(self.call("append", *names)), ["1"] * len(names))
        self.acknowledged += names
        for node in self.nodes:
            self.assertEqual(self.answers(self.call("count", *self.acknowledged, at=[node])),
                             ["1"] * len(self.acknowledged))
            self.assertEqual(node.synod("wait")["text"], "healthy")
            wait_until(lambda node=node: node.fetch("/health") == (200, "healthy\n"), "/health says so")

    def expect_count(self, name, count):
        for node in self.nodes:
            self.assertEqual(self.answers(self.call("count", name, at=[node])), [str(count)])

    def skip_as_told(self, message, name, caller):
        """Runs the command in the message of a node that has failed."""
        words = re.search(r"`synod (skip \d+)`", message)[1].split()
        answer = self.nodes[0].synod(*words)
        self.assertEqual((answer["result"], answer.get("skipped")), ("ok", int(words[1])), answer)
        self.assertIn("the request had no effect", self.answers(caller)[0])
        self.serve_entries()
        self.expect_count(name, 0)
        for node in self.nodes:
            node.restart()
        self.serve_entries()
        self.expect_count(name, 0)

    def supervise_until_all_hold(self, step):
        """Calls `step` with each node that does not hold yet, and its status. Returns the statuses."""
        def all_hold():
            statuses = [node.synod("status") for node in self.nodes]
            for node, status in zip(self.nodes, statuses, strict=True):
                if "failed_round" not in status:
                    step(node, status)
            return all("failed_round" in status for status in statuses) and statuses
        return wait_until(all_hold, "all nodes hold before the entry", 2 * PATIENCE, pause=0.2)


class Throw(Cluster):
    def test_its_text_can_forge_no_output(self):
        self.call("append", "forge")
        node = self.nodes[0]
        node.process.wait_for(f"cannot apply round {node.status_with('failed_round')['failed_round']}")
        outputs = [node.process.output()]
        for words in (["status"], ["failure"], ["wait"], ["--json", "status"], ["--json", "wait"]):
            done = subprocess.run([COMMAND, "--admin", "1/admin.sock", "--timeout", "2", *words], cwd=self.folder,
                                  capture_output=True, check=False)
            outputs.append((done.stdout + done.stderr).decode())
        for output in outputs:
            self.assertIn("FORGED", output)
            self.assertNotRegex(output, "[\x1b\r\x9b\u202e]|\nFORGED")

    def test_it_is_named_backed_up_and_skipped(self):
        caller = self.call("append", "throw")
        status = [node.status_with("failed_round") for node in self.nodes][0]
        node, failed = self.nodes[0], status["failed_round"]
        self.assertEqual(status["failure"], "threw")
        self.assertIn(THROWN.replace('"', r"\x22"), status["failure_cause"])  # It is no UTF-8, so it keeps its escapes.
        node.process.wait_for(f"cannot apply round {failed}")
        node.wait_to_be_unhealthy(THROWN)
        self.assertRegex(node.fetch("/metrics")[1],
                         rf'(?m)^synod_failed_round{{.*cause=".*no \\"such\\" <account>\\\\x0a.*\\\\xff"}} {failed}$')
        self.assertTrue(node.synod("failure")["entry_hex"].endswith(b"throw".hex()))
        self.assertIn(f"cannot apply round {failed}", node.synod("--timeout", 1, "wait")["text"])

        backup = node.synod("backup", self.folder / "backups", "stale")
        self.assertEqual((backup["result"], backup.get("round")), ("ok", failed - 1), backup)
        self.assertEqual(node.synod("journal", "verify", backup["backup"])["result"], "ok")

        self.assertEqual(node.synod("skip", failed - 1)["result"], "failed")
        for wrong in ([0], ["x"], [failed, "without"], [failed, 2], [failed, "without", "x"]):
            self.assertEqual(node.synod("skip", *wrong)["result"], "error")
        self.skip_as_told(status["failure_detail"], "throw", caller)


class LongThrowOnDisk(Throw):
    state = "disk"


class FailedAlone(Cluster):
    def test_its_backup_is_complete_or_called_stale(self):
        sick, others = self.nodes[0], self.nodes[1:]
        self.call("append", "throw")
        sick.status_with("failed_round")
        sick.process.send_signal(signal.SIGSTOP)  # It must not fetch the state of the others.
        for node in others:
            node.restart(CORRECTED=1)
        self.assertEqual(self.answers(self.call("append", "acknowledged", at=others)), ["1"])
        for node in others:
            node.process.close()
        sick.process.send_signal(signal.SIGCONT)

        refused = sick.synod("backup", "backups")
        self.assertEqual(refused["result"], "failed", refused)
        words = re.search(r"`synod (backup DIR stale)`", refused["text"])[1].replace("DIR", "backups").split()
        stale = sick.synod(*words)
        self.assertEqual((stale["result"], stale["completeness"]), ("ok", "stale"))
        sick.process.wait_for(f"{stale['backup']} (stale: ")
        self.expect_metric(sick, 'synod_backups_total{.*outcome="stale".*} 1')
        self.expect_metric(sick, 'synod_backups_total{.*outcome="ok".*} 0')
        self.expect_metric(sick, "synod_backup_timestamp_seconds{.*} 0")
        shutil.copy(stale["backup"], self.folder / "copy")
        self.assertEqual(sick.synod("journal", "verify", "copy")["completeness"], "stale")
        self.assertEqual(sick.synod("restore", "copy")["backups"], [{"path": "copy", "completeness": "stale"}])

        for node in self.nodes:
            node.restart(CORRECTED=1)
        self.assertEqual(sick.synod("wait")["result"], "ok")
        complete = sick.synod("backup", "backups")
        self.assertEqual((complete["result"], complete["completeness"]), ("ok", "complete"))
        self.assertIn(b"acknowledged", pathlib.Path(complete["backup"]).read_bytes())
        self.assertEqual(sick.synod("journal", "verify", complete["backup"])["completeness"], "complete")

    def expect_metric(self, node, pattern):
        wait_until(lambda: re.search(f"(?m)^{pattern}$", node.fetch("/metrics")[1]), pattern, pause=0.2)


class LongFailedAloneOnDisk(FailedAlone):
    state = "disk"


class LongCrashes(Cluster):
    def crash_until_all_hold(self, name, fatal):
        caller, deaths = self.call("append", name), dict.fromkeys(self.nodes, 0)

        def restart_if_dead(node, _):
            if not node.process.is_running():
                self.assertEqual(node.process.returncode, -fatal)
                deaths[node] += 1
                node.start()
        statuses = self.supervise_until_all_hold(restart_if_dead)
        self.assertEqual(list(deaths.values()), [2, 2, 2])
        for status in statuses:
            self.assertEqual((status["failure"], status["participation"]), ("died", "active"))
            self.assertIn("died twice in apply()", status["failure_cause"])
        return caller, statuses[0]

    def test_an_abort_is_skipped(self):
        caller, status = self.crash_until_all_hold("abort", signal.SIGABRT)
        self.assertEqual(self.nodes[0].synod("backup", self.folder / "backups", "stale")["result"], "ok")
        self.skip_as_told(status["failure_detail"], "abort", caller)

    def test_an_entry_that_gets_the_process_killed_is_skipped(self):
        caller, status = self.crash_until_all_hold("killed", signal.SIGKILL)
        self.nodes[0].process.wait_for(f"was killed, while apply() for the entry of round {status['failed_round']}")
        self.skip_as_told(status["failure_detail"], "killed", caller)

    def test_a_corrected_program_needs_no_command(self):
        caller, status = self.crash_until_all_hold("recurse", signal.SIGSEGV)
        # Even the hold that a refused skip renews does not bind another program.
        self.nodes[2].process.close()
        self.assertEqual(self.nodes[0].synod("skip", status["failed_round"])["result"], "failed")
        self.nodes[0].restart(program=shutil.copy(PROGRAM, self.folder / "corrected"), CORRECTED=1)
        self.nodes[0].process.wait_for("serving clients")
        self.assertNotIn("failed_round", self.nodes[0].synod("status"))
        for node in self.nodes[1:]:
            node.restart(CORRECTED=1)
        self.assertEqual(self.answers(caller), ["1"])
        self.serve_entries()
        self.expect_count("recurse", 1)


class LongHang(Cluster):
    def test_it_is_named_and_skipped(self):
        caller, seen = self.call("append", "hang"), []

        def do_as_told(node, status):
            if "stall" not in status:
                return
            self.assertEqual((status["stall"], status["stall_cause"]), ("apply", "blocked"))
            self.assertEqual(status["status"] == "hangs", self.state == "memory")
            node.process.wait_for(f"apply() for the entry of round {status['stall_round']} has not ended")
            node.wait_to_be_unhealthy(f"round {status['stall_round']}")
            self.assertIn(f'place="apply",cause="blocked",round="{status["stall_round"]}"}}', node.fetch("/metrics")[1])
            self.assertIn("has not ended", node.synod("backup", self.folder / "backups", "stale")["text"])
            words = re.search(r"`synod (skip \d+)`", status["stall_detail"])[1].split()
            self.assertIn("Restart the node", node.synod(*words)["text"])
            if not seen:
                self.assertEqual(node.process.stop(), 1)
            seen.append(node.number)
            node.restart()
        statuses = self.supervise_until_all_hold(do_as_told)
        self.assertCountEqual(seen, [1, 2, 3])
        self.skip_as_told(statuses[0]["failure_detail"], "hang", caller)


class LongHangOnDisk(LongHang):
    state = "disk"


class LongKills(Cluster):
    def test_two_kills_during_a_hang_make_a_node_hold(self):
        self.call("append", "hang")
        kills = dict.fromkeys(self.nodes, 0)

        def kill_if_hung(node, status):
            if "stall" in status:
                kills[node] += 1
                node.restart()
        statuses = self.supervise_until_all_hold(kill_if_hung)
        self.assertEqual(list(kills.values()), [2, 2, 2])
        self.assertEqual([status["failure"] for status in statuses], ["hangs"] * 3)

    def test_two_kills_within_a_sound_entry_lose_nothing(self):
        caller, node = self.call("append", "pause"), self.nodes[0]
        for how in (signal.SIGKILL, signal.SIGABRT):
            node.process.wait_for("pausing")
            self.assertEqual(node.process.stop(how), -how)
            node.restart()
        self.assertEqual(self.answers(caller), ["1"])
        self.serve_entries()
        self.expect_count("pause", 1)

    def test_a_stopped_process_does_not_hang(self):
        caller, node = self.call("append", "pause"), self.nodes[0]
        node.process.wait_for("pausing")
        node.process.send_signal(signal.SIGSTOP)
        time.sleep(7)  # The fault itself: longer than the watchdog allows.
        node.process.send_signal(signal.SIGCONT)
        self.assertEqual(self.answers(caller), ["1"])
        self.serve_entries()
        self.assertNotIn("has not ended", node.process.output())


class LongOwnFuture(Cluster):
    def test_it_is_named_and_a_restart_ends_it(self):
        node = self.nodes[0]
        node.process.send_signal(signal.SIGHUP)
        status = node.status_with("stall")
        self.assertEqual((status["status"], status["stall"], status["stall_cause"]), ("hangs", "handler", "own-call"))
        self.assertIn("Restart the node", status["stall_detail"])
        node.process.wait_for("use_future")
        node.wait_to_be_unhealthy("use_future")
        self.assertIn("use_future", node.synod("members")["text"])
        self.assertEqual(node.process.stop(), 1)
        node.restart()
        node.process.wait_for("while the handler of an append or a read ran")
        self.serve_entries()
        self.expect_count("outer", 1)
        self.expect_count("inner", 0)


class LongDivergence(Cluster):
    def test_it_is_named_and_one_state_is_kept(self):
        self.answers(self.call("append", "pid"))
        for node in self.nodes:
            status = node.status_with("diverged_round")
            node.wait_to_be_unhealthy("`synod eject`")
            node.process.wait_for(f"the outcomes differ in round {status['diverged_round']}")
            self.assertRegex(node.fetch("/metrics")[1], rf"(?m)^synod_diverged_round{{.*}} {status['diverged_round']}$")
            self.assertEqual(node.fetch("/ready")[0], 503)
        self.nodes[0].restart(CORRECTED=1)
        for node in self.nodes[1:]:
            self.assertEqual(node.synod("eject")["result"], "ok")
        self.serve_entries()
        self.expect_count("pid", 1)


class LongAge(Cluster):
    SKIPS = 250  # Their rounds do not fit into the journal's mark.

    def test_a_flipped_bit_costs_an_old_node_only_one_batch(self):
        node = self.nodes[0]
        caller = self.call("append", *["throw"] * self.SKIPS)

        def skips_the_next():
            status = node.synod("status")
            if "failed_round" in status:
                node.synod("skip", status["failed_round"])
            return status.get("skipped_rounds") == self.SKIPS
        wait_until(skips_the_next, "all are skipped", 4 * PATIENCE, pause=0)
        self.answers(caller)
        self.serve_entries()
        node.process.stop()
        contents = {path: path.read_bytes() for path in segments_in(node.directory)}
        path, at = next((path, begin) for path, content in contents.items() for begin, end in batches_in(path)
                        if self.acknowledged[-1].encode() in content[begin:end])
        flip_bit(path, at + 64)
        node.start()
        node.process.wait_for("has all entries again")
        self.assertEqual(list(node.directory.glob("damaged-*")), [])
        self.serve_entries()
        self.assertEqual(node.synod("status")["skipped_rounds"], self.SKIPS)


if __name__ == "__main__":
    unittest.main()
