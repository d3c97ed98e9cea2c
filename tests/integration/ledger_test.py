#!/usr/bin/env python3
"""examples/ledger: its commands and its script."""
import os
import pathlib
import re
import signal
import socket
import subprocess
import unittest

from ledger_cluster import PROGRAM, Cluster
from support.processes import PATIENCE, ProcessCase, free_ports, wait_until

EXAMPLE = pathlib.Path(__file__).resolve().parents[2] / "examples" / "ledger"
OK = (0, "ok\n", "")


def refused(reason):
    return 1, f"refused {reason}\n", ""


def without_rounds(feed):
    return [line.split(" ", 1)[1] for line in feed.splitlines()]


class LedgerCase(ProcessCase):
    def start(self, settings=None):
        self.cluster = Cluster(self, settings).start()
        self.ledger = self.cluster.run
        self.assertEqual(self.ledger(lines="open ann 100\n\nopen bob 0\n"), (0, "ok\nok\n", ""))

    def balances(self):
        return self.ledger("view")[1].splitlines()[1:]


class Commands(LedgerCase):
    def setUp(self):
        super().setUp()
        self.start()

    def test_a_repeated_transfer_gets_its_first_verdict(self):
        for _ in range(2):
            self.assertEqual(self.ledger("transfer", "rent", "ann", "bob", 30), OK)
        self.assertEqual(self.ledger("transfer", "rent", "ann", "bob", 31), refused("id-in-use"))
        self.assertEqual(self.ledger("transfer", "car", "bob", "ann", 31), refused("insufficient-funds"))
        self.assertEqual(self.ledger("transfer", "gift", "ann", "bob", 70), OK)
        self.assertEqual(self.ledger("transfer", "car", "bob", "ann", 31), refused("insufficient-funds"))
        self.assertEqual(self.ledger("open", "bob", 5), refused("account-exists"))
        self.assertEqual(self.ledger("balance", "bob"), (0, "100\n", ""))
        self.assertEqual(without_rounds(self.ledger("history")[1]),
                         ["open ann 100", "open bob 0", "transfer rent ann bob 30", "transfer gift ann bob 70"])

    def test_refuses_wrong_changes(self):
        most = 10**18 - 100
        for words, answer in [
                (("open", "", 1), refused("invalid-name")), (("open", "x" * 101, 1), refused("invalid-name")),
                (("open", "rich", 2**63 - 1), refused("invalid-amount")),
                (("open", "rich", most + 1), refused("invalid-amount")), (("open", "rich", most), OK),
                (("open", "richer", 1), refused("invalid-amount")),
                (("transfer", "", "ann", "bob", 1), refused("invalid-name")),
                (("transfer", "a", "ann", "bob", 0), refused("invalid-amount")),
                (("transfer", "b", "ann", "eve", 1), refused("unknown-account")),
                (("transfer", "c", "eve", "ann", 1), refused("unknown-account")),
                (("transfer", "d", "rich", "ann", 2**63 - 1), refused("insufficient-funds")),
                (("transfer", "e", "rich", "rich", most), OK), (("transfer", "f", "rich", "ann", most), OK),
                (("balance", "eve"), refused("unknown-account"))]:
            self.assertEqual(self.ledger(*words), answer, words)
        self.assertEqual(self.balances(), [f"ann {10**18}", "bob 0", "rich 0"])

    def test_explains_wrong_usage(self):
        for words, complaint in [
                (("steal",), '"steal" is no command'), (("open", "eve"), "usage: open ACCOUNT AMOUNT"),
                (("view", "ann"), "usage: view"), (("follow", 1, 2), "usage: follow [POSITION]"),
                (("history", "now"), "not a whole number"), (("--connect", "nowhere", "view"), "HOST:PORT"),
                *((("transfer", "a", "ann", "bob", amount), "not a whole number") for amount in (-1, 1.5, "", 2**63))]:
            status, output, complaints = self.ledger(*words)
            self.assertEqual((status, output), (2, ""), words)
            self.assertIn(complaint, complaints)
        lines = "open ann 1\nopen eve 1\nopen\nopen joe 1\n"
        self.assertEqual(self.ledger(lines=lines)[:2], (2, "refused account-exists\nok\n"))
        self.assertEqual(self.ledger("history", 1000000)[:2], (1, ""))
        self.assertEqual(self.balances(), ["ann 100", "bob 0", "eve 1"])

    def test_text_stays_text(self):
        names = {"Zoë Ng": r"Zoë\x20Ng", "a\n9 open b 1\t\x1b[2J": r"a\x0a9\x20open\x20b\x201\x09\x1b[2J",
                 r"\x00\xff": r"\x00\xff", "');DROP--": "');DROP--", r"\N": r"\\N", "007": "007", "7": "7"}
        for name, word in names.items():
            self.assertEqual(self.ledger("open", name, 1), OK)
            self.assertEqual(self.ledger(lines=f"transfer {word} {word} bob 1\n"), OK)
        self.assertEqual(without_rounds(self.ledger("history")[1])[2:],
                         [line for word in names.values() for line in (f"open {word} 1",
                                                                       f"transfer {word} {word} bob 1")])
        self.assertCountEqual(self.balances(), ["ann 100", "bob 7", *(f"{word} 0" for word in names.values())])
        self.assertEqual(self.ledger("sql", "SELECT id FROM transfers ORDER BY round")[1].splitlines(),
                         ["id", *(word.replace(r"\x20", " ") for word in names.values())])

    def test_sql_only_reads(self):
        self.assertEqual(self.ledger(lines="sql SELECT name, balance / 8.0 AS 'a  b', NULL, x'00' FROM accounts\n"),
                         (0, "name\ta  b\tNULL\tx'00'\nann\t12.5\t\\N\t\\x00\nbob\t0\t\\N\t\\x00\n", ""))
        endless = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT "
        other = self.folder / "other.db"
        for sql in ("DELETE FROM accounts", "DROP TABLE accounts", "SELECT 1; DELETE FROM accounts", "COMMIT",
                    f"ATTACH '{other}' AS other", f"VACUUM INTO '{other}'", "PRAGMA user_version = 1",
                    "CREATE TEMP TABLE accounts (name)", "SELEKT", "", "SELECT ?", "SELECT zeroblob(1e9)",
                    endless + "zeroblob(1000) FROM n", endless + "count(*) FROM n"):
            status, output, complaints = self.ledger("sql", sql)
            self.assertEqual((status, output), (1, ""), sql)
            self.assertRegex(complaints, r"^ledger: .+\n$")
        self.assertFalse(other.exists())
        self.assertEqual(self.balances(), ["ann 100", "bob 0"])


class Feed(LedgerCase):
    def test_survives_the_loss_of_its_node_and_resumes(self):
        self.start()
        follower = self.spawn(*self.cluster.client(), "follow", log=self.folder / "feed")
        follower.wait_for("open bob 0\n")
        for node in self.cluster.nodes:
            node.kill()
            self.assertEqual(self.ledger("transfer", node.number, "ann", "bob", 1), OK)
            follower.wait_for(f"transfer {node.number} ann bob 1\n")
            node.start()
            self.cluster.wait_until_well()
        lines = follower.output().splitlines(keepends=True)
        self.assertEqual(len(lines), 5)
        self.assertEqual(self.ledger("history", lines[2].split()[0]), (0, "".join(lines[3:]), ""))

    def test_refuses_a_position_of_another_history(self):
        self.start()
        round_, cluster = self.ledger("history")[1].split()[0], self.ledger("position")[1].split()[1].split("@")[1]
        self.assertRegex(self.ledger("history", f"{round_}@{cluster}")[1], rf"^\d+@{cluster} open bob 0\n$")
        self.assertEqual(without_rounds(self.ledger("history", round_)[1]), ["open bob 0"])
        status, output, complaints = self.ledger("history", f"{round_}@{int(cluster, 16) ^ 1:016x}")
        self.assertEqual((status, output), (4, ""))
        self.assertIn("restored", complaints)

    def test_refuses_a_bare_round_from_before_a_restore(self):
        self.start()
        first = self.cluster.nodes[0]
        backup = re.search(r"backup=(\S+)", first.tell(f"backup {self.folder}/backups"))[1]
        for generation in "ab":  # The second restore, from the same backup, must pass the rounds of the first.
            self.assertEqual(self.ledger(lines="".join(f"transfer {n} ann bob 1\n" for n in range(3)))[0], 0)
            last = self.ledger("view")[1].splitlines()[0].split()[-1]
            position = self.ledger("position")[1].split()[1]
            for node in self.cluster.nodes:
                node.kill()
                node.directory = node.directory.with_suffix("." + generation)
            made = subprocess.run([os.environ["SYNOD_JOURNAL"], "recover", backup, "--into", first.directory],
                                  capture_output=True, text=True, check=True)
            self.cluster.settings["cluster_id"] = made.stdout.split("cluster_id=")[1].strip()
            self.cluster.start()
            start = self.ledger("view")[1].splitlines()[0].split()[-1]
            transfers = [f"transfer {generation}{n} ann bob 1" for n in range(20)]
            self.assertEqual(self.ledger(lines="\n".join(transfers) + "\n")[0], 0)
            self.assertEqual(self.ledger("history", last)[:2], (4, ""))
            self.assertIn("restored", self.ledger("history", position)[2])
            self.assertEqual(without_rounds(self.ledger("history", start)[1]), transfers)

    def test_waits_for_a_cluster_that_is_down(self):
        self.start()
        for node in self.cluster.nodes:
            node.kill()
        status, output, complaints = self.ledger("transfer", "rent", "ann", "bob", 1, timeout="50ms")
        self.assertEqual((status, output), (3, ""))
        self.assertIn("repeat: transfer rent ann bob 1\n", complaints)
        follower = self.spawn(*self.cluster.client(timeout="200ms"), "follow", log=self.folder / "feed")
        follower.wait_for("still trying")
        self.cluster.start()
        follower.wait_for("open bob 0\n")

    def test_says_what_to_do_when_entries_are_gone(self):
        # A snapshot that came by itself could take the last transfer too.
        self.start({"feed.keep_bytes": 0, "feed.memory_bytes": 0, "tuning.snapshot_every_bytes": 0})
        self.assertEqual(self.ledger(lines="".join(f"transfer {n} ann bob 1\n" for n in range(60)))[0], 0)
        for node in self.cluster.nodes:
            self.assertEqual(self.cluster.run("view", nodes=[node])[0], 0)
            self.assertRegex(node.tell("snapshot"), "^ok ")
        # Not by asking for them: a node keeps in memory what a consumer has just read.
        first = "segment-0000000000000001"
        wait_until(lambda: not any(first in name for node in self.cluster.nodes for name in os.listdir(node.directory)),
                   "all nodes have removed the first entries")
        self.assertEqual(self.ledger("history")[0], 4)
        status, output, complaints = self.ledger("follow")
        self.assertEqual((status, output), (4, ""))
        self.assertIn("Run `ledger view`", complaints)
        view = re.fullmatch(r"round (\d+)\nann 40\nbob 60\n", self.ledger("view")[1])
        self.assertEqual(self.ledger("transfer", "last", "bob", "ann", 2), OK)
        self.assertEqual(without_rounds(self.ledger("history", view[1])[1]), ["transfer last bob ann 2"])


class LongScript(ProcessCase):
    def setUp(self):
        super().setUp()
        self.port = free_ports(6)[0]

    def tearDown(self):
        for port in range(self.port, self.port + 6):
            self.assertRaises(ConnectionRefusedError, socket.create_connection, ("127.0.0.1", port))

    def start(self, *arguments):
        return self.spawn(EXAMPLE / "run", "--port", self.port, *arguments, group=True, text=True,
                          environment={"SYNOD_LEDGER": PROGRAM, "TMPDIR": self.folder},
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE)

    def run_with(self, commands, *arguments):
        script = self.start(*arguments)
        output, complaints = script.communicate(commands, timeout=2 * PATIENCE)
        return script.returncode, output, complaints

    def test_does_what_the_readme_shows(self):
        shown = re.findall(r"^```\n(ledger\$ .*?)^```", (EXAMPLE / "README.md").read_text(), re.S | re.M)
        lines = "".join(shown).splitlines(keepends=True)
        commands = [line.removeprefix("ledger$ ") for line in lines if line.startswith("ledger$ ")]
        self.assertGreater(len(commands), 8)
        status, output, complaints = self.run_with("".join(commands))
        rounds = re.compile(r"^(\d+ |round \d+)", re.M)
        expected = "".join(line for line in lines if not line.startswith("ledger$ "))
        self.assertEqual((status, rounds.sub("ROUND ", output), complaints), (0, rounds.sub("ROUND ", expected), ""))
        self.assertEqual(list(self.folder.iterdir()), [])

    def test_keeps_its_data_and_ends_its_jobs(self):
        arguments = ("--data", "kept here")
        script = self.start(*arguments)
        script.stdin.write("ledger open ann 5 >/dev/null\nledger follow &\n")
        script.stdin.flush()
        self.assertRegex(script.stdout.readline(), r"^\d+ open ann 5\n")
        script.send_signal(signal.SIGTERM)
        self.assertEqual(script.wait(PATIENCE), 128 + signal.SIGTERM)
        script.communicate(timeout=PATIENCE)  # The output ends only when the follower does.
        self.assertEqual(self.run_with("cd /; ledger balance ann; ledger balance bob\n", *arguments),
                         (1, "5\nrefused unknown-account\n", ""))
        self.assertIn("needs --nodes 3", self.run_with("", "--nodes", 5, *arguments)[2])


if __name__ == "__main__":
    unittest.main()
