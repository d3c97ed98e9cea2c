#!/usr/bin/env python3
"""Clients transfer and a follower reads the feed, while the ledger's nodes are killed and lose power.

SYNOD_STRIKES sets how often LongStrikes strikes, and SYNOD_SEED where. If it fails, SYNOD_KEEP names a new directory
for the nodes' files and logs.
"""
import collections
import itertools
import os
import random
import re
import signal
import subprocess
import threading
import unittest

from forgetful_disk import ForgetfulDisk
from ledger_cluster import Cluster
from support.processes import PATIENCE, Process, ProcessCase, wait_until

ACCOUNTS = {f"account-{number}": 1000 for number in range(10)}
# So that a few transfers lead to snapshots, to checkpoints, and to a feed that reads the journal.
SMALL = {"tuning.snapshot_every_bytes": "8KiB", "limits.retained_entries_max": 32, "feed.memory_bytes": "1KiB",
         "limits.snapshot_chunk_bytes": "64KiB", "sqlite.wal_bytes_max": "1MiB"}
STRIKES_PER_CLUSTER = 120  # With such small snapshots, the feed soon has thousands of files.
# A torn last write is no damage.
ALARMS = re.compile(r"^.*(?:violation|Sanitizer|invariant|damage(?!d \(segment|d one looks)).*$", re.M)


class Payer(threading.Thread):
    """Makes one transfer after the other. If its client is killed, it repeats the transfer with a new client."""

    def __init__(self, cluster, number, seed):
        super().__init__(name=f"payer{number}", daemon=True)
        self.command, self.draw = cluster.client(cluster.nodes[number:] + cluster.nodes[:number]), random.Random(seed)
        self.verdicts, self.stops, self.client = {}, False, self.new_client()

    def new_client(self):
        return Process(*self.command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)

    def run(self):
        while not self.stops:
            payer, payee = self.draw.sample(list(ACCOUNTS), 2)
            transfer = (f"{self.name}-{len(self.verdicts)}", payer, payee, self.draw.randint(1, 300))
            while not (answer := self.ask("transfer {} {} {} {}\n".format(*transfer))):
                if self.client.close() != -signal.SIGKILL or self.stops is None:
                    return
                self.client = self.new_client()
            self.verdicts[transfer] = answer.split()[-1]
        self.client.communicate()

    def ask(self, line):
        try:
            self.client.stdin.write(line.encode())
        except BrokenPipeError:
            return ""
        return self.client.stdout.readline().decode()

    def abandon(self):
        self.stops = None
        self.client.kill()
        self.join(PATIENCE)


class Follower:
    """`ledger follow`. After a kill, it resumes after the last round that it has printed."""

    def __init__(self, test, cluster):
        self.test, self.cluster, self.file = test, cluster, test.folder / "feed"
        self.process = self.follow(0)

    def follow(self, after):
        return self.test.spawn(*self.cluster.client(), "follow", after, log=self.file, stderr=None)

    def lines(self):
        assert self.process.is_running(), "the follower has ended"
        return self.file.read_text().splitlines()

    def restart(self):
        assert self.process.close() == -signal.SIGKILL, "the follower has ended"
        text = self.file.read_text()
        whole = text[:text.rfind("\n") + 1]
        os.truncate(self.file, len(whole))
        self.process = self.follow(whole.splitlines()[-1].split()[0] if whole else 0)


class LongStrikes(ProcessCase):
    def start(self):
        self.cluster, self.disks = Cluster(self, SMALL), {}
        for node in self.cluster.nodes:
            self.disks[node] = ForgetfulDisk(node.directory, self.folder / f"undo-{node.number}")
            node.environment = self.disks[node].environment
        self.cluster.start()
        opened = self.cluster.run(lines="".join(f"open {name} {amount}\n" for name, amount in ACCOUNTS.items()))
        self.assertEqual(opened[0], 0)
        self.follower = Follower(self, self.cluster)
        self.payers = [Payer(self.cluster, number, self.draw.random()) for number in range(3)]
        for payer in self.payers:
            payer.start()
            self.addCleanup(payer.abandon)

    def wait_for_transfers(self, absent=None):
        def count():
            for node in set(self.cluster.nodes) - {absent}:
                node.check_running()
            self.assertTrue(all(payer.is_alive() for payer in self.payers), "a client has given up")
            return sum(len(payer.verdicts) for payer in self.payers)
        wanted = count() + self.draw.randint(5, 60)
        wait_until(lambda: count() >= wanted, "more transfers")

    def end(self, nodes):
        for node in nodes:
            node.process.kill()
        for node in nodes:
            self.assertEqual(node.process.close(), -signal.SIGKILL, node.process.output()[-4000:])

    def lose_unsynced(self, nodes):
        for node in nodes:
            for name, writes in self.disks[node].lose_unsynced(self.draw).items():
                if not name.endswith("-shm"):
                    self.unsynced["database" if name.startswith("ledger.db") else "journal"] += writes

    def die_in_a_sync(self, node, text, count, meanwhile=lambda: None):
        self.disks[node].set_trap(text, count)
        meanwhile()
        wait_until(lambda: not node.process.is_running(), f"node {node.number} syncs {text}")
        self.disks[node].remove_trap()

    def interrupt_a_vote(self, node):
        self.die_in_a_sync(node, "/segment-", 0)

    def interrupt_a_snapshot(self, node):
        self.die_in_a_sync(node, "/ledger.db", self.draw.randrange(12))

    def interrupt_an_install(self, node):
        self.assertRegex(node.tell("snapshot"), "^ok ")  # Or its journal might still have all entries.
        self.end([node])
        node.delete_database()
        text = self.draw.choice(("/snapshot", "/ledger.db-empty", "/ledger.db-incoming"))
        self.die_in_a_sync(node, text, self.draw.randrange(12), node.start)

    def interrupt_anything(self, node):
        pass

    def strike(self, interrupt, everyone, cuts_power):
        first = self.draw.choice(self.cluster.nodes)
        nodes = self.draw.sample(self.cluster.nodes, 3) if everyone else [first]
        interrupt(first)
        self.end(nodes)
        if self.draw.random() < 0.5:
            self.draw.choice(self.payers).client.kill()
        if self.draw.random() < 0.3:
            self.follower.restart()
        if cuts_power:
            self.lose_unsynced(nodes)
        if not everyone and self.draw.random() < 0.5:
            self.wait_for_transfers(absent=first)  # The node falls behind.
        for node in nodes:
            node.start()
        self.cluster.wait_until_well()
        self.wait_for_transfers()
        total = self.cluster.run("sql", "SELECT sum(balance) AS total FROM accounts", nodes=[first])
        self.assertEqual(total, (0, f"total\n{sum(ACCOUNTS.values())}\n", ""))
        for node in nodes:  # A snapshot would hide that a database has lost too much.
            if node is not first or interrupt != self.interrupt_an_install:
                self.assertNotIn("ejected", node.process.output())

    def check_tables(self):
        """Each node has exactly the acknowledged transfers, and the balances that follow from them."""
        verdicts = {transfer: verdict for payer in self.payers for transfer, verdict in payer.verdicts.items()}
        tables = []
        for node in self.cluster.nodes:
            self.assertEqual(self.cluster.run("view", nodes=[node])[0], 0)  # Now its file is current.
            self.assertEqual(node.rows("PRAGMA integrity_check"), [("ok",)])
            tables.append([node.rows(f"SELECT * FROM {table} ORDER BY round") for table in ("accounts", "transfers")])
        self.assertTrue(tables[0] == tables[1] == tables[2], "the nodes differ")
        accounts, transfers = tables[0]
        self.assertEqual({(row[1:5], row[5]) for row in transfers}, set(verdicts.items()))
        balances = dict(ACCOUNTS)
        for _, _, payer, payee, amount, verdict in transfers:
            self.assertEqual(verdict, "ok" if balances[payer] >= amount else "insufficient-funds")
            if verdict == "ok":
                balances[payer] -= amount
                balances[payee] += amount
        self.assertEqual({name: balance for name, balance, _ in accounts}, balances)
        return accounts, transfers

    def check_feed(self, accounts, transfers):
        """The follower has printed each change once, and a new one still can."""
        changes = [f"{round_} open {name} {ACCOUNTS[name]}" for name, _, round_ in accounts]
        changes += ["{} transfer {} {} {} {}".format(*row) for row in transfers if row[5] == "ok"]
        wait_until(lambda: changes[-1] in self.follower.lines(), "the follower prints the last transfer")
        status, history, complaints = self.cluster.run("history")
        self.assertEqual((status, complaints), (0, ""))
        for feed in (self.follower.lines(), history.splitlines()):
            for printed, change in itertools.zip_longest(feed, changes):
                self.assertEqual(printed, change)

    def strike_and_check(self, count):
        interruptions = (self.interrupt_a_vote, self.interrupt_a_snapshot, self.interrupt_an_install)
        kinds = [*itertools.product(interruptions, (False, True), [True]),
                 *itertools.product((self.interrupt_anything, self.interrupt_an_install), (False, True), [False]),
                 *itertools.product([self.interrupt_anything], (False, True), [True])]
        for interrupt, everyone, cuts_power in itertools.islice(itertools.cycle(kinds), count):
            self.strike(interrupt, everyone, cuts_power)
            self.struck.update(["power cuts" if cuts_power else "kills"] + ["of all nodes"] * everyone
                               + ["in an install"] * (interrupt == self.interrupt_an_install))
        for payer in self.payers:
            payer.stops = True
        for payer in self.payers:
            payer.join(2 * PATIENCE)
        accounts, transfers = self.check_tables()
        self.check_feed(accounts, transfers)
        for node in self.cluster.nodes:
            self.assertEqual(ALARMS.findall(node.log.read_text()), [])
        return len(transfers)

    def show_nodes(self):
        for node in self.cluster.nodes:
            print(f"--- node {node.number}: {node.tell('status')}{node.log.read_text()[-2500:]}")
            node.kill()
        if "SYNOD_KEEP" in os.environ:
            subprocess.run(["cp", "-a", "--sparse=always", self.folder, os.environ["SYNOD_KEEP"]], check=True)

    def test_no_money_and_no_line_of_the_feed_is_lost_or_doubled(self):
        self.draw = random.Random(int(os.environ.get("SYNOD_SEED", "1")))
        self.struck, self.unsynced, transfers = collections.Counter(), collections.Counter(), 0
        for left in range(int(os.environ.get("SYNOD_STRIKES", "12")), 0, -STRIKES_PER_CLUSTER):
            self.doCleanups()
            self.setUp()
            self.start()
            try:
                transfers += self.strike_and_check(min(left, STRIKES_PER_CLUSTER))
            except Exception:
                self.show_nodes()
                raise
        self.assertTrue(self.unsynced["journal"] and self.unsynced["database"], self.unsynced)
        print(f"{transfers} transfers; strikes: {dict(self.struck)}; unsynced writes: {dict(self.unsynced)}")


if __name__ == "__main__":
    unittest.main()
