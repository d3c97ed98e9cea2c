"""`synod migrate` on directories that Synod 0.1 wrote, and the calculator with the requests of that release."""
import fcntl
import hashlib
import itertools
import json
import os
import re
import shlex
import shutil
import subprocess
import unittest
import uuid

from cluster import PROGRAM, Cluster, Lines
from support.processes import PATIENCE, ProcessCase, free_ports, wait_until
from support.stored_0_1 import STORED, listed, state_of, stored_ports, unpack

SYNOD = os.environ["SYNOD_COMMAND"]
ALL = ("old/node-1", "old/node-2", "old/node-3")


def ask(port, line):
    try:
        with Lines(port) as lines:
            return lines.ask(line) or ""
    except OSError:
        return ""


class Case(ProcessCase):
    def unpack(self, name):
        self.old = self.folder / "old"
        return unpack(name, self.old)

    def attempt(self, *command, **options):
        process = self.spawn(*command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **options)
        output = process.communicate(timeout=2 * PATIENCE)[0]
        return process.close(), output

    def migrate(self, *words, status=0):
        ended, output = self.attempt(SYNOD, "migrate", "--json", *words)
        self.assertEqual(ended, status, output)
        return json.loads(output)

    def refusal(self, status, *words):
        """The text of a run that must write nothing."""
        text = self.migrate(*words, "--into", "new", status=status)["text"]
        self.assertEqual(list(self.folder.glob("new*")), [])
        return text

    def absent(self, *words, status):
        answer = self.migrate(*words, status=status)
        return answer["quorum"], {each["node"]: each["reason"] for each in answer.get("absent", [])}

    def used_segment(self, node):
        """The last one that holds batches."""
        return max(each for each in (self.old / node).glob("segment-*") if any(each.read_bytes()[:8]))

    def flip(self, path, offset):
        with open(path, "r+b") as file:
            byte = os.pread(file.fileno(), 1, offset)[0]
            os.pwrite(file.fileno(), bytes([byte ^ 1]), offset)


class Files(Case):
    def test_no_frozen_file_is_changed_added_or_removed(self):
        found = {f"{hashlib.sha256(each.read_bytes()).hexdigest()}  {each.name}"
                 for each in STORED.iterdir() if each.name != "SHA256SUMS"}
        self.assertEqual(found, set((STORED / "SHA256SUMS").read_text().splitlines()))

    def test_it_needs_a_quorum_or_force(self):
        self.unpack("calculator-log-stopped")
        self.assertEqual(self.absent(*ALL, status=0), ("all", {}))
        self.assertEqual(self.absent(*ALL[1:], status=0), ("assumed", {1: "no intact directory is given"}))
        self.assertRegex(self.refusal(1, ALL[0]), r"(?s)Node 2 does not count.*Node 3.*even acknowledged.*--force")
        self.assertEqual(self.migrate(ALL[0], "--force", "--into", "new")["quorum"], "missing")
        self.assertEqual(sorted(os.listdir(self.folder / "new")), ["migration", "node-1", "node-2", "node-3"])

    def test_a_replaced_directory_and_an_old_copy_do_not_count(self):
        leader = self.unpack("calculator-readmitted")["leader"]
        other = f"old/node-{3 - leader}"
        self.assertEqual(self.absent(other, "old/node-3", status=0)[0], "assumed")
        self.assertIn("not the one that the cluster admitted", self.absent(other, "old/lost-3", status=1)[1][3])
        self.assertIn("an old copy", self.absent(other, f"old/early-{leader}", status=1)[1][leader])

    def test_after_a_change_of_members(self):
        for name in ("kv-members-in-log", "kv-members-in-snapshot"):
            self.setUp()
            self.unpack(name)
            self.assertEqual(self.absent(*ALL[1:], "old/node-4", status=0)[0], "assumed")
            # These are a majority of the founders, but node 1 was removed.
            self.assertEqual(list(self.absent(*ALL[:2], status=1)[1]), [3, 4])
            self.assertEqual(self.absent(*ALL[:2], "--members", "2,3,4", status=1)[0], "missing")
            self.assertEqual(self.absent(*ALL[1:], status=1)[0], "missing")
            self.assertEqual(self.absent(*ALL[1:], "--members", "2,3,4", status=0)[0], "stated")
            self.assertEqual(self.absent(*ALL[1:], "--members", "2,3,4:2", status=1)[0], "missing")
            self.assertEqual(self.absent(*ALL[1:], "--members", "2,3,4", "--quorum", 3, status=1)[0], "missing")

    def test_damage_is_named_and_needs_force(self):
        self.unpack("calculator-snapshot-killed")
        whole = self.migrate(*ALL)["last_round"]
        snapshot, segment = next(self.old.glob("node-1/snapshot-*")), self.used_segment("node-1")
        damages = [(snapshot, lambda: self.flip(snapshot, 70)), (snapshot, snapshot.unlink),
                   (snapshot, lambda: os.truncate(snapshot, 1 << 36)), (segment, segment.unlink),
                   (segment, lambda: self.flip(segment, 20)), (segment, lambda: self.flip(segment, 200)),
                   (segment, lambda: os.truncate(segment, 150))]
        for number, (path, damage) in enumerate(damages):
            with self.subTest(number):
                content = path.read_bytes()
                damage()
                self.assertRegex(self.refusal(1, *ALL), rf"old/node-1: the journal is damaged .*{path.name}.*--force")
                forced = self.migrate(*ALL, "--force")
                self.assertEqual((forced["last_round"], forced["absent"][0]["node"]), (whole, 1))
                path.write_bytes(content)

    def test_a_torn_write_is_no_damage(self):
        self.unpack("calculator-snapshot-killed")
        segment = self.used_segment("node-3")
        self.flip(segment, len(segment.read_bytes().rstrip(b"\0")) + 64)
        answer = self.migrate(*ALL)
        self.assertEqual((answer["journals"][2]["condition"], answer["quorum"]), ("torn", "all"))
        self.assertIn(segment.name, answer["text"])

    def test_only_force_uses_what_a_start_has_set_aside(self):
        self.unpack("calculator-log-stopped")
        last = self.migrate(*ALL)["last_round"]
        for each in list(self.old.glob("node-1/[ms]*")):
            each.rename(each.with_name(f"copied-00000000000000ab-{each.name}"))
        self.assertIn("copied-00000000000000ab-* aside. Only --force", self.refusal(3, ALL[0]))
        forced = self.migrate(ALL[0], "--force")
        self.assertEqual((forced["last_round"], len(forced["absent"])), (last, 3))

    def test_it_refuses_what_does_not_belong_together(self):
        self.unpack("calculator-log-stopped")
        unpack("calculator-snapshot-killed", self.folder / "twin")
        unpack("kv-members-in-log", self.folder / "kv")
        shutil.copytree(self.old / "node-1", self.folder / "copy")
        (self.folder / "empty").mkdir()
        self.migrate(*ALL, "--into", "done")
        for other, status, text in [("twin/node-2", 1, "different clusters"), ("kv/node-2", 3, "another name"),
                                    ("old/./node-1/", 3, "the same directory"), ("copy", 3, "the same journal"),
                                    ("empty", 3, "no journal"), ("none", 3, "no such directory"),
                                    ("done/node-1", 3, "not written by Synod 0.1")]:
            self.assertRegex(self.refusal(status, ALL[0], other, "--force"), f"{other}: .*{text}")
        with open(self.old / "node-2/lock") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            self.assertIn("old/node-2: a process uses this directory", self.refusal(3, *ALL))
        for words in ([], [ALL[0], "--quorum", 2], [ALL[0], "--members", "1,1"], [ALL[0], "--members", "1:0"]):
            self.assertIn("usage:", self.refusal(2, *words))

    def test_it_replaces_nothing(self):
        self.unpack("calculator-log-stopped")
        first = self.migrate(*ALL, "--into", "new")
        (self.folder / "other.unfinished").mkdir()
        (self.folder / "other.unfinished/notes").touch()
        before = state_of(self.folder)
        self.assertEqual(self.migrate(*ALL, "--into", "new/")["cluster_id"], first["cluster_id"])
        self.assertIn("is not empty", self.migrate(*reversed(ALL), "--into", "new", status=3)["text"])
        self.assertIn("is not empty", self.migrate(*ALL, "--into", ALL[0], status=3)["text"])
        self.assertIn("is in the way", self.migrate(*ALL, "--into", "other", status=3)["text"])
        self.assertEqual(state_of(self.folder), before)

    def test_the_printed_steps_work(self):
        self.unpack("calculator-log-stopped")
        inside = self.migrate(*ALL[:2], "--into", "old/node-1/new")["text"]
        self.assertRegex(inside, "(?s)Start it with old/node-1/new/node-1.*each run makes another.*must run too")
        shutil.rmtree(self.old / "node-1/new")
        text = self.migrate(*ALL, "--into", "new")["text"]
        self.assertNotIn("must run too", text)
        self.assertEqual(self.attempt("sh", "-c", re.search("mv .*", text)[0]), (0, ""))
        self.assertEqual(self.attempt(SYNOD, "journal", "verify", ALL[0])[0], 0)
        again = self.migrate("old/node-1-0.1", *ALL[1:], "--into", "new")["text"]
        self.assertIn("new/node-1 was moved already", again)

    def test_a_node_prints_the_command_and_changes_nothing(self):
        self.unpack("calculator-snapshot-killed")
        (self.old / "node-1").rename(self.old / "ann's node")
        before = state_of(self.old)
        peer, clients = free_ports(2)
        status, said = self.attempt(PROGRAM, "node", "--id", 1, "--cluster", f"1=127.0.0.1:{peer}", "--found-alone",
                                    "--data", "old/ann's node/", "--clients", f"127.0.0.1:{clients}")
        self.assertEqual(status, 3, said)
        command = re.search("`synod migrate (.*)`", said)
        for words in (["journal", "verify"], ["journal", "adopt"], ["recover"]):
            self.assertIn(command[0], self.attempt(SYNOD, *words, "old/ann's node")[1])
        self.assertEqual(state_of(self.old), before)
        self.migrate(*shlex.split(command[1]), *ALL[1:])
        self.assertTrue((self.old / "ann's node-migrated/node-1").is_dir())


class LongInterruptions(Case):
    def journals(self):
        """What the new journals hold, apart from their random numbers."""
        texts = [self.attempt(SYNOD, "journal", "inspect", f"new/node-{node}") for node in (1, 2, 3)]
        return [(status, re.findall(r"(?m)^  (committed r\d+|mark r\d+|genesis|identity)|^(snapshot=.*)", text))
                for status, text in texts]

    def interrupt_each_operation(self, variable, statuses):
        self.unpack("calculator-snapshot-killed")
        for segment in self.old.glob("*/segment-*"):  # Their zeros only cost time.
            os.truncate(segment, 4096)
        before = state_of(self.old)
        self.migrate(*ALL, "--into", "new")
        whole = self.journals()
        self.assertIn(("committed r8", ""), whole[0][1])
        folder, library = os.path.split(os.environ["SYNOD_INTERRUPTED_DISK"])  # LD_PRELOAD splits at spaces.
        for number in itertools.count(1):
            shutil.rmtree(self.folder / "new")
            status, said = self.attempt(SYNOD, "migrate", *ALL, "--into", "new", environment={
                "LD_LIBRARY_PATH": folder, "LD_PRELOAD": library, variable: number,
                "ASAN_OPTIONS": "verify_asan_link_order=0"})
            if "interrupted\n" not in said:
                break
            self.assertIn(status, statuses, said)
            if status == 0 or (self.folder / "new").exists():
                self.assertEqual(self.journals(), whole, number)
            self.migrate(*ALL, "--into", "new")
            self.assertEqual(self.journals(), whole, number)
            self.assertEqual(sorted(os.listdir(self.folder)), ["new", "old"])
        self.assertEqual(status, 0, said)
        self.assertGreater(number, 30)
        self.assertEqual(state_of(self.old), before)

    def test_a_killed_run_can_be_repeated(self):
        self.interrupt_each_operation("SYNOD_KILL_AT", [-9])

    def test_a_failed_run_can_be_repeated(self):
        # A journal can do without some operations, such as its last mark.
        self.interrupt_each_operation("SYNOD_FAIL_AT", [0, 3])


class LongServing(Case):
    def setUp(self):
        super().setUp()
        self.enterContext(stored_ports())
        self.ports = dict(zip((1, 2, 3), free_ports(3)))

    def start(self):
        """With the command lines of 0.1."""
        self.nodes = [self.spawn(PROGRAM, "node", "--id", node, "--cluster", listed(1, 2, 3),
                                 "--data", f"new/node-{node}", "--clients", f"127.0.0.1:{port}",
                                 log=self.folder / f"{node}.log")
                      for node, port in self.ports.items()]
        for port in self.ports.values():
            wait_until(lambda: re.search(r"participation=active.* leader=\d.* members=1,2,3 ", ask(port, "status")),
                       "all members vote")

    def settle(self, node, line):
        def certain():
            answer = ask(self.ports[node], line)
            return answer.startswith(("ok ", "refused ")) and answer
        return wait_until(certain, line)

    def check(self, expected, value):
        """The value is there, and a repeat gets its first answer."""
        for node, (line, answer) in zip(itertools.cycle(self.ports), expected["answers"].items()):
            self.assertEqual(self.settle(node, line), answer)
        self.assertEqual([self.settle(node, "value").split()[1] for node in self.ports], [value] * 3)

    def serve(self, expected, value, *words):
        before = state_of(self.old)
        cluster = self.migrate(*words, "--into", "new")["cluster_id"]
        self.assertEqual(state_of(self.old), before)
        self.start()
        self.assertIn(f"cluster_id={cluster}", ask(self.ports[3], "status"))
        self.check(expected, value)

    def test_a_log_after_a_clean_stop(self):
        expected = self.unpack("calculator-log-stopped")
        self.serve(expected, expected["value"], *ALL)

    def test_snapshots_after_a_kill_and_then_a_snapshot_of_today(self):
        expected = self.unpack("calculator-snapshot-killed")
        self.serve(expected, expected["value"], ALL[2], ALL[1])
        self.settle(1, f"add 1 id={uuid.uuid4()}")
        for node in self.ports:
            wait_until(lambda: self.attempt(SYNOD, "--admin", f"new/node-{node}", "snapshot")[0] == 0, "a snapshot")
        for process in self.nodes:
            process.close()
        self.start()
        self.check(expected, "30")

    def test_an_open_round_takes_the_entry_with_the_highest_number(self):
        expected = self.unpack("calculator-open-rounds")
        self.serve(expected, expected["value"], f"old/node-{expected['first_leader']}",
                   f"old/node-{expected['second_leader']}")

    def test_every_quorum_has_the_acknowledged_entries(self):
        expected = self.unpack("calculator-open-rounds")
        others = [each for each in ALL if each != f"old/node-{expected['second_leader']}"]
        self.serve(expected, expected["value_without_second_leader"], *others)

    def test_a_forced_migration_of_one_directory(self):
        expected = self.unpack("calculator-log-stopped")
        self.serve(expected, expected["value"], ALL[2], "--force")

    def test_the_other_directories_may_be_copied_to_their_machines(self):
        expected = self.unpack("calculator-readmitted")
        self.migrate(*ALL, "--into", "made")
        shutil.copytree(self.folder / "made", self.folder / "new", ignore=lambda *_: ["node-1"])
        (self.folder / "made/node-1").rename(self.folder / "new/node-1")
        self.start()
        self.check(expected, expected["value"])


class OldClients(Case):
    def test_ids_and_last_rounds(self):
        with Cluster() as cluster:
            one, two = uuid.uuid4(), uuid.uuid4()
            first = cluster.settle(f"add 5 id={one} before=1000")
            cluster.settle("mul 2")
            for node, spelling in zip(cluster.nodes, (one, one.hex, str(one).upper())):
                self.assertEqual(node.ask(f"add 5 id={spelling} before=1000 within=30s"), first)
            self.assertEqual(cluster[1].ask(f"add 1 id={two} before=1"), "unknown expired")
            self.assertEqual(cluster[1].ask("add 1 before=1"), "failed expired")
            self.assertRegex(cluster[1].ask(f"add 1 id={two} before=1000000"), "^failed unacceptable")
            self.assertEqual(cluster[1].ask("add 1 id=7"), "error id= needs a UUID")
            client = (PROGRAM, "client", "--connect", cluster.addresses(), "--timeout=30s")
            self.assertEqual(self.attempt(*client, f"add 5 id={one}", "sub 1 before=1000", "value"), (0, "5\n9\n9\n"))


if __name__ == "__main__":
    unittest.main()
