#!/usr/bin/env python3
"""Whatever keeps the nodes from an entry or a snapshot, there is a way out that loses no acknowledged entry.

It uses the programs of mistakes_test.py.
"""
import pathlib
import re
import resource
import signal
import unittest

from mistakes_test import Cluster, wait_until


def restart_if_dead(node, _status=None):
    if not node.process.is_running():
        node.start()


def notes_of(node):
    maps = pathlib.Path(f"/proc/{node.process.pid}/maps").read_text()
    return pathlib.Path(re.search(r"(?m)/\S*/(synod-calls-\w+|calls)$", maps)[0])


class WayOut(Cluster):
    def fail_everywhere(self, name):
        """Returns the caller of the entry, and the first node's status."""
        return self.call("append", name), self.supervise_until_all_hold(restart_if_dead)[0]

    def restart_all(self, **environment):
        for node in self.nodes:  # Otherwise the others would answer the first death with an election, and write.
            node.process.send_signal(signal.SIGSTOP)
        for node in self.nodes:
            node.process.close()
        for node in self.nodes:
            node.start(**environment)


class LongPassingLack(WayOut):
    def test_the_nodes_try_again_by_themselves(self):
        (self.folder / "short-of-memory").touch()
        caller, status = self.fail_everywhere("large")
        self.assertRegex(status["failure_detail"], "bad_alloc.*restart them.*skip")
        (self.folder / "short-of-memory").unlink()
        self.assertEqual(self.answers(caller), ["1"])
        self.serve_entries()
        self.expect_count("large", 1)


class LongPassingLackOnDisk(LongPassingLack):
    state = "disk"


class LongProof(WayOut):
    def acknowledge_and_then_fail(self, loses_notes):
        """No journal says that the entry was applied, because no write follows it. Returns the answer to a skip."""
        self.restart_all(LATE_MARKS=1)
        self.serve_entries()
        caller = self.call("append-and-stay", "large")
        caller.wait_for("1")
        caller.close()
        if loses_notes:
            for node in self.nodes:
                notes_of(node).unlink()
        (self.folder / "short-of-memory").touch()
        self.restart_all()
        failed = [node.status_with("failed_round") for node in self.nodes][0]["failed_round"]
        answer = self.nodes[0].synod("skip", failed)
        (self.folder / "short-of-memory").unlink()
        self.expect_count("large", 1)
        return answer["text"]

    def test_an_acknowledged_entry_is_not_skipped(self):
        self.assertIn("has applied it", self.acknowledge_and_then_fail(loses_notes=False))

    def test_without_notes_a_skip_needs_the_word_until_the_nodes_have_caught_up(self):
        self.assertRegex(self.acknowledge_and_then_fail(loses_notes=True), "cannot tell what it applied.*without")
        for node in self.nodes:
            node.process.wait_for("has caught up")
        caller, status = self.fail_everywhere("throw")
        self.skip_as_told(status["failure_detail"], "throw", caller)

    def test_an_operator_can_hold_the_nodes_before_a_round(self):
        caller, status = self.fail_everywhere("throw")
        self.restart_all(HOLD_BEFORE=status["failed_round"], CORRECTED=1)
        statuses = [node.status_with("failed_round") for node in self.nodes]
        self.assertEqual([each["failure"] for each in statuses], ["held"] * 3)
        self.skip_as_told(statuses[0]["failure_detail"], "throw", caller)


class LongSnapshots(WayOut):
    def test_one_that_does_not_load_replaces_no_log(self):
        self.assertEqual(self.answers(self.call("append", "load-throw")), ["1"])
        self.expect_count("load-throw", 1)
        for node in self.nodes:
            self.assertEqual(node.synod("snapshot")["result"], "failed")
            node.process.wait_for("cannot load what it has saved")
        self.assertIn("cannot load what it has saved", self.nodes[0].synod("status")["snapshot_failure"])
        self.assertEqual(self.nodes[0].synod("--timeout", "1", "wait")["result"], "failed")
        self.assertEqual(self.nodes[0].synod("backup", "backups")["result"], "failed")
        self.restart_all()
        self.serve_entries()

    def test_a_node_that_dies_while_saving_goes_on_without_snapshots(self):
        self.assertEqual(self.answers(self.call("append", "save-abort")), ["1"])
        node = self.nodes[0]
        for _ in range(2):
            self.expect_count("save-abort", 1)
            node.synod("snapshot")
            wait_until(lambda: not node.process.is_running(), "the node dies")
            node.start()
            node.process.wait_for("while the saving of the state for a snapshot")
        self.serve_entries()
        self.assertEqual(node.synod("snapshot")["result"], "failed")
        node.process.wait_for("died twice while it saved the state")
        self.assertEqual(node.process.stop(), 0)
        node.start(CORRECTED=1)
        self.serve_entries()
        self.assertEqual(node.synod("snapshot")["result"], "ok")


class LongDatabases(WayOut):
    state = "disk"

    def skip_because(self, name, cause):
        caller, status = self.fail_everywhere(name)
        self.assertIn(cause, status["failure_cause"])
        self.skip_as_told(status["failure_detail"], name, caller)

    def test_an_entry_after_which_the_fields_fail_is_skipped(self):
        self.skip_because("save-throw", "cannot be saved")
        self.skip_because("load-throw", "cannot read what it has saved")
        self.skip_because("save-abort", "died twice")

    def test_a_statement_that_lacks_memory_is_skipped(self):
        for node in self.nodes:
            pages = int(pathlib.Path(f"/proc/{node.process.pid}/statm").read_text().split()[0])
            resource.prlimit(node.process.pid, resource.RLIMIT_AS, [pages * resource.getpagesize() + (400 << 20)] * 2)
        self.skip_because("huge", "lacks space or memory")


if __name__ == "__main__":
    unittest.main()
