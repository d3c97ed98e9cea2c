#!/usr/bin/env python3
"""examples/shards loses racks, quorums and all its disks, and the command `synod` brings its groups back."""
import collections
import json
import random
import shutil
import signal
import subprocess
import unittest

from shards_cluster import COMMAND, Cluster

from integration.forgetful_disk import ForgetfulDisk
from support.processes import PATIENCE, ProcessCase, wait_until

HASTY = ("tuning.idle_interval=100ms", "tuning.quorum_timeout=400ms", "tuning.retransmit_after=30ms",
         "tuning.campaign_timeout=200ms", "tuning.back_off=20ms")


class Operated(ProcessCase):
    def synod(self, *words, at=None):
        place = ("--admin", at.admin, "--timeout", PATIENCE) if at else ()
        done = subprocess.run([COMMAND, "--json", *map(str, (*place, *words))], cwd=self.folder, capture_output=True,
                              text=True, timeout=2 * PATIENCE, check=False)
        return json.loads(done.stdout)

    def succeed(self, *words, at=None):
        answer = self.synod(*words, at=at)
        self.assertEqual(answer["result"], "ok", answer["text"])
        return answer


class LongRecovery(Operated):
    def recover_with_a_power_cut(self, group, syncs):
        """The survivor dies in that sync of the recovery, or else after it. Returns what its next start finds."""
        survivor = self.cluster.machines[0]
        self.disk.set_trap("/imports/", syncs)
        answer = survivor.ask(f"groups recover {group} force").answer()
        survivor.process.kill()
        self.assertEqual(survivor.process.close(), -signal.SIGKILL)
        self.disk.remove_trap()
        self.disk.lose_unsynced(random.Random(syncs))
        has_file = any(survivor.directory.glob("imports/recovery-*"))
        survivor.start()
        survivor.insist("waive")  # After a power cut, it would wait for one of the lost machines.
        wait_until(lambda: survivor.groups() and not any(survivor.directory.glob("imports/*recovery-*")),
                   "the file is gone")
        if answer.startswith("ok"):
            return "finished"
        if survivor.groups()[group]["members"] == "1":
            return "resumed"
        self.assertEqual(self.succeed("groups", "recover", group, "force", at=survivor)["recovered"], 1)
        return "withdrawn" if has_file else "no file"

    def test_groups_that_have_lost_two_copies_go_on_while_another_serves(self):
        self.cluster = cluster = Cluster(self, 5, HASTY)
        survivor, second, third, *lost = cluster.machines
        self.disk = ForgetfulDisk(survivor.directory, self.folder / "undo")
        survivor.environment = self.disk.environment
        cluster.start()
        groups = range(1, 41)
        everything = f"1-{groups[-1]}"
        survivor.insist(f"groups create 1..{groups[-1]} counter on 1,4,5")
        survivor.insist("groups create 100 counter on 2,3")
        self.assertEqual(cluster.run("add", everything), (0, "1\n" * len(groups)))
        self.succeed("wait", at=survivor)
        self.assertIn("still has a quorum", self.synod("groups", "recover", 1, "force", at=survivor)["text"])
        worker = self.spawn(*cluster.client("work", "100-100"), log=self.folder / "worker")

        # The survivor has the first increment, but only the others have the second.
        self.succeed("backup", "backups", at=survivor)
        survivor.process.close()
        self.assertEqual(cluster.run("add", everything), (0, "2\n" * len(groups)))
        for machine in lost:
            machine.process.close()
        survivor.start()
        wait_until(lambda: len(survivor.groups("no-quorum")) == len(groups), "all groups have lost their quorums")
        self.assertIn("Later entries are lost", self.synod("groups", "recover", 1, at=survivor)["text"])

        found, passes = collections.Counter(), worker.output().count("\n")
        for group in groups:
            if found["finished"]:
                self.succeed("groups", "recover", group, "force", at=survivor)
            else:
                found[self.recover_with_a_power_cut(group, group - 1)] += 1
        print(dict(found))
        # Only one sync lies between the file and its entry, and the syncs of other work may hide it.
        self.assertEqual(set(found) - {"withdrawn"}, {"no file", "resumed", "finished"})
        self.assertEqual(cluster.run("get", everything), (0, "1\n" * len(groups)))
        self.assertEqual(worker.stop(), 0, worker.output()[-1000:])
        self.assertGreater(worker.output().count("\n"), passes + len(groups))

        # The old copies are a quorum, but start nothing while they cannot read the catalog.
        for machine in survivor, second, third:
            machine.process.close()
        for machine in lost:
            machine.start()
        self.assertEqual(cluster.run("--timeout", "2s", "get", 1)[0], 1)
        for machine in survivor, second, third:
            machine.start()
        self.succeed("wait", at=lost[0])
        survivor.process.close()
        self.assertEqual(cluster.run("add", everything), (0, "2\n" * len(groups)))


class LongTwoCopies(Operated):
    def test_a_recovery_keeps_the_entries_that_only_another_running_copy_has_accepted(self):
        cluster = Cluster(self, 5, HASTY)
        cluster.start()
        behind, further, _, *lost = cluster.machines
        groups = range(1, 7)
        behind.insist("groups create 1..6 counter on 1,2,4,5")
        self.assertEqual(cluster.run("add", "1-6"), (0, "1\n" * 6))
        self.succeed("wait", at=behind)
        behind.process.close()
        # Each of the other three copies must accept these increments. The client dies without a last entry, so no disk
        # says that its last increments are committed.
        worker = self.spawn(*cluster.client("work", "1-6"), log=self.folder / "worker")
        wait_until(lambda: "\n" in worker.output(), "the client has added to each counter")
        worker.close()
        status, committed = cluster.run("get", "1-6")
        self.assertEqual(status, 0, committed)
        for machine in further, *lost:
            machine.process.kill()
        for machine in further, *lost:
            machine.process.close()
        for machine in behind, further:
            machine.start()
        wait_until(lambda: len(behind.groups("no-quorum")) == len(groups), "all groups have lost their quorums")
        wait_until(lambda: len(further.groups("no-quorum")) == len(groups), "the other copies run")
        reports = [self.succeed("groups", "recover", group, "force", at=behind) for group in groups]
        status, recovered = cluster.run("get", "1-6")
        self.assertEqual(status, 0, recovered)
        for before, after in zip(committed.split(), recovered.split(), strict=True):
            self.assertGreaterEqual(int(after), int(before))
        self.assertEqual({(each["used"], each["unreached"]) for each in reports}, {("1,2", "4,5")})


class LongLostCopies(Operated):
    def test_the_last_copy_shows_no_quorum_and_advises_to_recover_only_its_group(self):
        cluster = Cluster(self, 3, HASTY)
        cluster.start()
        sound, emptied, _ = cluster.machines
        sound.insist("groups create 1 counter on 1,2")
        self.assertEqual(cluster.run("add", 1), (0, "1\n"))
        emptied.process.close()
        shutil.rmtree(emptied.directory)
        emptied.start()
        wait_until(lambda: "synod groups recover" in self.synod("--group", 1, "status", at=sound)["text"],
                   "the status has the advice for a group")
        wait_until(lambda: 1 in sound.groups("no-quorum"), "the sound copy finds no quorum")
        self.succeed("groups", "recover", 1, "force", at=sound)
        self.succeed("wait", at=emptied)
        self.assertEqual(cluster.run("add", 1), (0, "2\n"))


class LongOtherHistory(Operated):
    def test_a_second_restore_from_one_backup_needs_its_own_word(self):
        cluster = Cluster(self, 3, HASTY)
        cluster.start()
        first = cluster.machines[0]
        first.insist("groups create 1 counter")
        self.assertEqual(cluster.run("add", 1), (0, "1\n"))
        backup = self.succeed("backup", "backups", at=first)["backup"]
        restore = ("groups", "restore", 1, backup, "force", "despite-quorum")
        self.succeed(*restore, at=first)
        self.succeed("wait", at=first)
        self.assertEqual(cluster.run("add", 1), (0, "2\n"))
        self.assertIn("add `other-history`", self.synod(*restore, at=first)["text"])
        self.assertEqual(cluster.run("get", 1), (0, "2\n"))
        self.succeed(*restore, "other-history", at=first)
        self.assertEqual(cluster.run("get", 1), (0, "1\n"))

    def test_a_copy_from_before_a_recovery_does_not_replace_the_group(self):
        cluster = Cluster(self, 4, HASTY)
        cluster.start()
        first = cluster.machines[0]
        first.insist("groups create 1 counter on 1,2,3,4")
        self.assertEqual(cluster.run("add", 1), (0, "1\n"))
        backup = self.succeed("backup", "backups", at=first)["backup"]
        self.assertNotIn("ANOTHER HISTORY", self.synod("groups", "restore", 1, backup, at=first)["text"])
        stale = cluster.machines[3]
        self.succeed("wait", at=stale)
        stale.process.close()
        volume = {file: file.read_bytes() for file in stale.directory.rglob("*") if file.is_file()}
        stale.start()
        for machine in stale, first:
            self.succeed("wait", at=machine)
        self.succeed("groups", "recover", 1, "force", "despite-quorum", at=first)
        self.succeed("wait", at=first)
        self.assertEqual(cluster.run("add", 1), (0, "2\n"))
        self.assertIn("ANOTHER HISTORY", self.synod("groups", "restore", 1, backup, at=first)["text"])

        stale.process.close()
        for file in {each for each in stale.directory.rglob("*") if each.is_file()} - set(volume):
            file.unlink()
        for file, content in volume.items():
            file.write_bytes(content)  # In place, or the journal would know that it is a copy.
        stale.start()
        wait_until(lambda: "rolled back to before a recovery" in stale.log.read_text(), "the copy names the cause")
        refusal = self.synod("groups", "recover", 1, "force", "despite-quorum", at=stale)["text"]
        self.assertIn("a history that a recovery has ended", refusal)
        stale.process.close()
        shutil.rmtree(stale.directory)
        stale.start()
        self.succeed("wait", at=stale)
        self.assertEqual(cluster.run("get", 1), (0, "2\n"))


class LongRestore(Operated):
    def test_a_cluster_returns_from_one_backup_at_each_machine(self):
        cluster = Cluster(self, 4, HASTY)
        first = cluster.machines[0]
        cluster.start()
        first.insist("groups create 1..24 counter copies 2")
        self.assertEqual(cluster.run("add", "1-24"), (0, "1\n" * 24))
        self.succeed("wait", at=first)
        backups = [self.succeed("backup", f"backups-{each.number}", at=each)["backup"] for each in cluster.machines]
        self.assertEqual(cluster.run("add", "1-24"), (0, "2\n" * 24))
        for machine in cluster.machines:
            machine.process.close()
            shutil.rmtree(machine.directory)

        made = self.succeed("restore", backups[0], "--defer", "--into", first.directory)
        self.assertEqual((len(made["groups"]), len(made["deferred"])), (12, 12))
        for machine in cluster.machines:
            machine.flags = ["--cluster-id", made["cluster_id"]]
        cluster.start()
        restored = [self.succeed("groups", "restore", "deferred", backup, "force", at=machine)["recovered"]
                    for machine, backup in zip(cluster.machines, backups, strict=True)]
        self.assertEqual((restored[0], sum(restored)), (0, 12))
        self.succeed("wait", at=first)
        self.assertEqual(cluster.run("add", "1-24"), (0, "2\n" * 24))

    def test_the_old_machines_and_the_recovered_one_never_both_serve(self):
        cluster = Cluster(self, 3, HASTY)
        first, *others = cluster.machines
        cluster.start()
        first.insist("groups create 1 counter")
        self.assertEqual(cluster.run("add", "1"), (0, "1\n"))
        first.process.stop()
        old, first.directory = first.directory, self.folder / "new"
        made = self.succeed("recover", old, "--cluster", "shards", "--into", first.directory)
        self.assertIn("retired", (old / "machines/violation").read_text())
        first.flags = ["--cluster-id", made["cluster_id"]]
        first.start().wait_for("a quorum of the old cluster")
        wait_until(lambda: not first.process.is_running(), "the recovered machine stops")
        self.assertEqual(cluster.run("add", "1"), (0, "2\n"))

        for machine in others:
            machine.process.stop()
        kept = others[0].directory
        for machine in others:
            machine.directory, machine.flags = self.folder / f"new-{machine.number}", first.flags
        cluster.start()
        self.succeed("wait", at=first)
        others[0].process.stop()
        others[0].directory, others[0].flags = kept, []
        others[0].start().wait_for("has replaced its cluster")
        wait_until(lambda: not others[0].process.is_running(), "the old machine stops")


class LongRacks(Operated):
    def test_six_machines_lose_a_rack_and_heal_without_a_person(self):
        cluster = Cluster(self, 6, (*HASTY, "placement.replace_after=3s"))
        first, *_, fifth, sixth = cluster.machines
        for machine in cluster.machines:
            machine.flags = ["--rack", f"rack{(machine.number + 1) // 2}"]
        cluster.start()
        wait_until(lambda: all("rack" in each for each in self.succeed("groups", at=first)["machines"]),
                   "the catalog has all racks")
        first.insist("groups create 1..12 counter")
        self.assertEqual(cluster.run("add", "1-12"), (0, "1\n" * 12))

        def has_healed(copies):
            fields = self.succeed("groups", at=first)
            return [each["copies"] for each in fields["machines"]] == copies and not (
                fields.get("groups_incomplete") or fields["moves_open"])

        sixth.process.close()
        wait_until(lambda: has_healed([6, 6, 6, 6, 12, 0]), "the other machine of the rack has the copies")
        self.assertIsNone(self.succeed("groups", at=first).get("groups_crowded"))
        wait_until(lambda: "machine 6 has been unheard" in first.process.output(), "the log names the machine")
        sixth.start()
        wait_until(lambda: has_healed([6] * 6), "the machine has its share again")
        for machine in fifth, sixth:
            machine.process.close()
        self.assertEqual(cluster.run("add", "1-12"), (0, "2\n" * 12))
        wait_until(lambda: has_healed([9, 9, 9, 9, 0, 0]), "two racks have all copies")
        self.assertIn("2 copies in rack", self.succeed("groups", at=first)["groups_crowded"])
        for machine in fifth, sixth:
            machine.start()
        wait_until(lambda: has_healed([6] * 6), "the rack has its share again")
        self.assertIsNone(self.succeed("groups", at=first).get("groups_crowded"))
        self.succeed("wait", at=first)
        self.assertEqual(cluster.run("add", "1-12"), (0, "3\n" * 12))


if __name__ == "__main__":
    unittest.main()
