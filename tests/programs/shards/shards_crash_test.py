#!/usr/bin/env python3
"""Clients add to many groups while machines are killed and lose power, also during creations, removals and moves.

SYNOD_STRIKES sets how often LongStrikes strikes, and SYNOD_SEED where. If it fails, SYNOD_KEEP names a new directory
for the machines' files and logs.
"""
import collections
import itertools
import os
import random
import re
import signal
import subprocess
import unittest

from shards_cluster import COMMAND, Cluster

from integration.forgetful_disk import ForgetfulDisk
from support.processes import PATIENCE, ProcessCase, wait_until

SHARES = (range(1, 9), range(9, 17))  # The groups of each client.
# So that a strike takes little time, and the groups take snapshots.
HASTY = ("tuning.quorum_timeout=400ms", "tuning.idle_interval=100ms", "tuning.retransmit_after=30ms",
         "tuning.campaign_timeout=200ms", "tuning.back_off=20ms", "tuning.snapshot_every_bytes=4KiB",
         "limits.retained_entries_max=32")
ALARMS = re.compile(r"^.*(?:violation|Sanitizer|invariant|ejected|has failed on|counts as damaged).*$", re.M)


class Worker:
    """`synod-shards-client work`. It ends with an error as soon as an answer shows a lost or doubled increment."""

    def __init__(self, cluster, groups):
        self.groups, self.range = groups, f"{groups[0]}-{groups[-1]}"
        self.process = cluster.test.spawn(*cluster.client("work", self.range), log=cluster.test.folder / self.range)

    def passes(self):
        """How often it has added to all its groups."""
        assert self.process.is_running(), f"a client has ended: {self.process.output()[-1000:]}"
        return self.process.output().count("\n")


class Strikes(ProcessCase):
    def prepare(self, count):
        self.draw = random.Random(int(os.environ.get("SYNOD_SEED", "1")))
        self.cluster = Cluster(self, count, HASTY)
        self.machines, self.disks = self.cluster.machines, {}
        for machine in self.machines:
            self.disks[machine] = ForgetfulDisk(machine.directory, self.folder / f"undo-{machine.number}")
            machine.environment = self.disks[machine].environment
        self.steady = {group for share in SHARES for group in share}
        self.new_ids = itertools.count(100)
        self.extra, self.removed, self.erased = set(), set(), set()  # Each extra group has the value 1.
        self.struck = collections.Counter()

    def any_machine(self):
        return self.draw.choice(self.machines)

    def wait_for_all_groups(self):
        """Each steady group acknowledges an increment that began after this call."""
        wanted = [worker.passes() + 2 for worker in self.workers]

        def all_have_passed():
            self.cluster.check_running()
            return all(worker.passes() >= goal for worker, goal in zip(self.workers, wanted, strict=True))
        wait_until(all_have_passed, "all groups serve", pause=0.01)

    # Each of these begins something, and returns what finishes and checks it after the strike.

    def begin(self, command):
        """In half of the cases the command is acknowledged before the strike. It is then never repeated."""
        if self.draw.random() < 0.5:
            self.any_machine().insist(command)
            return lambda: None
        question = self.any_machine().ask(command)
        return lambda: question.answer().startswith("ok") or self.any_machine().insist(command)

    def creation(self):
        group = next(self.new_ids)
        repeat = self.begin(f"groups create {group} counter")

        def finish():
            repeat()
            self.assertEqual(self.cluster.run("add", group), (0, "1\n"))
            self.extra.add(group)
        return finish

    def removal(self):
        if not self.extra:
            self.creation()()
        group = min(self.extra)
        self.assertEqual(self.cluster.run("get", group), (0, "1\n"))
        repeat = self.begin(f"groups remove {group} force")
        self.extra.remove(group)
        return lambda: (repeat(), self.removed.add(group))

    def move(self):
        machine, group = self.any_machine(), self.draw.choice(sorted(self.steady))
        members = machine.groups()[group]["members"].split("+")
        target = self.draw.choice([each.number for each in self.machines if str(each.number) not in members])
        # The balancer may be moving the same group.
        answer = machine.ask(f"groups move {group} {self.draw.choice(members)} {target} 0").answer()
        self.struck["moves that began"] += answer.startswith("ok")
        return lambda: None

    def nothing(self):
        return lambda: None

    def strike(self, activity, everyone, cuts_power):
        first = self.any_machine()
        victims = self.draw.sample(self.machines, len(self.machines)) if everyone else [first]
        finish = activity()
        self.disks[first].set_trap("/segment-", self.draw.randrange(self.draw.choice((3, 12, 40))))
        wait_until(lambda: not first.process.is_running() or not all(worker.passes() for worker in self.workers),
                   f"machine {first.number} dies in a sync", pause=0.002)
        for machine in victims:
            machine.process.kill()
        for machine in victims:
            self.assertEqual(machine.process.close(), -signal.SIGKILL, machine.process.output()[-4000:])
        self.disks[first].remove_trap()
        for machine in victims:
            if cuts_power:
                for name, writes in self.disks[machine].lose_unsynced(self.draw).items():
                    self.struck["unsynced writes in " + name.split("/")[0]] += writes
            machine.start()
        removed_before = set(self.removed)
        finish()
        self.wait_for_all_groups()
        self.check_removals(victims, removed_before)
        self.struck.update(["power cuts" if cuts_power else "kills", "during " + activity.__name__]
                           + ["of all machines"] * everyone)

    def check_removals(self, restarted, removed_before):
        """A machine may learn late of a removal, but must not start such a group."""
        self.assertEqual(set(self.any_machine().groups()), self.steady | self.extra)
        present = set()
        for machine in self.machines:
            groups = machine.groups("here")
            running = {group for group, fields in groups.items() if fields["round"] != "0"}
            self.assertFalse(running & (removed_before if machine in restarted else self.erased))
            present |= set(groups)
        self.erased |= self.removed - present

    def check_end(self):
        for worker in self.workers:
            self.assertEqual(worker.process.stop(), 0, worker.process.output()[-1000:])
            each = int(worker.process.output().split()[-1]) // len(worker.groups)
            self.assertEqual(self.cluster.run("get", worker.range), (0, f"{each}\n" * len(worker.groups)))
            self.struck["increments"] += each * len(worker.groups)
        for group in self.extra:
            self.assertEqual(self.cluster.run("get", group), (0, "1\n"))
        expected = collections.Counter(dict.fromkeys(self.steady | self.extra, 3))
        wait_until(lambda: collections.Counter(group for each in self.machines for group in each.groups("here"))
                   == expected, "each group has three copies, and each removed one none")
        for group in sorted(self.removed)[:3]:
            self.assertRegex(self.cluster.run("add", group)[1], "removed")
        for machine in self.machines:
            self.assertEqual(machine.process.stop(), 0, machine.process.output()[-4000:])
            self.assertEqual(ALARMS.findall(machine.log.read_text()), [])

    def strike_and_check(self, kinds):
        self.cluster.start()
        self.any_machine().insist(f"groups create 1..{max(self.steady)} counter")
        self.workers = [Worker(self.cluster, share) for share in SHARES]
        try:
            self.wait_for_all_groups()
            for kind in kinds:
                self.strike(*kind)
            self.check_end()
        except Exception:
            self.show_machines()
            raise
        print(dict(sorted(self.struck.items())))

    def show_machines(self):
        print(dict(self.struck))
        for machine in self.machines:
            print(f"--- {machine.number}: {machine.ask('groups').answer()}{machine.log.read_text()[-2500:]}")
        for machine in self.machines:
            machine.process.close()
        if "SYNOD_KEEP" in os.environ:
            subprocess.run(["cp", "-a", "--sparse=always", self.folder, os.environ["SYNOD_KEEP"]], check=True)


class LongStrikes(Strikes):
    def test_no_increment_is_lost_or_doubled_and_no_removed_group_returns(self):
        self.prepare(4)
        kinds = [(activity, everyone, cuts_power) for cuts_power in (True, False) for everyone in (False, True)
                 for activity in (self.creation, self.move, self.removal, self.nothing)]
        self.strike_and_check(itertools.islice(itertools.cycle(kinds), int(os.environ.get("SYNOD_STRIKES", "16"))))
        self.assertTrue(self.struck["unsynced writes in groups"] and self.struck["moves that began"], self.struck)


class LongSecureStrikes(Strikes):
    def synod(self, *words):
        return subprocess.run([COMMAND, *words], cwd=self.folder, capture_output=True, text=True, timeout=PATIENCE,
                              check=True).stdout

    def check_end(self):
        remote = ("--connect", f"127.0.0.1:{self.machines[0].ports[1]}", "--tls", "certs/user-ann")
        self.assertIn("counter", self.synod(*remote, "groups", "list"))
        self.cluster.client_flags = ["--tls", self.folder / "certs/user-bob", "--timeout", "2s"]
        self.assertEqual(self.cluster.run("add", 1)[0], 1)  # The counters show that it had no effect.
        self.cluster.client_flags = ["--tls", self.folder / "certs/user-ann"]
        super().check_end()

    def test_the_same_over_tls_with_users(self):
        self.prepare(4)
        for words in (("init", "certs", "shards"), ("node", "certs", *"1234"), ("user", "certs", "ann", "bob")):
            self.synod("cert", *words)
        for machine in self.machines:
            machine.flags = ["--tls", f"certs/node-{machine.number}", "--users", "ann:admin,bob:read"]
        self.cluster.client_flags = ["--tls", self.folder / "certs/user-ann"]
        self.strike_and_check([(self.move, False, True), (self.removal, True, True)])


if __name__ == "__main__":
    unittest.main()
