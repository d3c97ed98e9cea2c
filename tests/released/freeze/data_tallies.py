#!/usr/bin/env python3
"""Writes the clusters of tallies.py into data/ of the latest release, which SYNOD_PREFIX and SYNOD_BUILD name."""
import pathlib
import shutil
import signal
import struct
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
import data  # noqa: E402
from case import PATIENCE  # noqa: E402
from data_latest import Keeping  # noqa: E402
from services import FOUND  # noqa: E402
from tallies import DyingTally, OldTally, Racks, Tally, TallyInRocksDb  # noqa: E402

WORDS = "ann bob carl throw-0 throw-late"
COUNTS = ["3", "2", "1", "0", "0"]
IDENTITY = data.lines("status cluster_id", "status incarnation")
SKIPS = data.lines("status skipped_rounds", "status last_skipped_round")


def is_abridged(mark):
    """By docs/formats/journal.md, the slot with the higher number of a batch counts. A round takes two bytes here."""
    _, size, sign = max(struct.unpack_from("<40xQ120xI22xB", mark.read_bytes(), at) for at in (0, 512))
    return size > 0 and sign == 0xff


def then_in(group):
    return data.lines(f"skip {group} throw-new", f"add {group} ann", f"count {group} ann throw-new")


class Write(Keeping):
    def clusters(self, kind, ends=("stopped", "killed", "backup")):
        """Yields a new cluster for each name of an archive."""
        for end in ends:
            self.setUp()
            cluster = kind(self)
            cluster.start("--set", "founding_delay=0s")
            yield cluster, f"{kind.name}-{end}"
            self.doCleanups()

    def add(self, cluster, group, *words):
        self.assertEqual(cluster.talk(1, group, *words), ["ok"] * len(words))

    def skip(self, cluster, group, *words):
        self.assertEqual(cluster.skip(group, *words), ["failed"] * len(words))

    def fill(self, cluster, group, skips):
        """So many skipped rounds are in the snapshots, and one more in the logs."""
        self.add(cluster, group, "ann", "bob", "ann")
        self.skip(cluster, group, *(f"throw-{number}" for number in range(skips)))
        self.add(cluster, group, "carl")
        for number in cluster.members_of(group):
            cluster.admin("snapshot", number=number, group=group)
        self.skip(cluster, group, "throw-late")
        self.add(cluster, group, "bob", "ann")

    def write(self, kind, skips):
        for cluster, name in self.clusters(kind):
            self.add(cluster, 0, *["padding"] * 130)  # From here on, a round takes two bytes in a summary.
            self.fill(cluster, 0, skips)
            self.assertEqual(cluster.ask(SKIPS[0]), [skips + 1] * 3)
            self.assertEqual([is_abridged(self.folder / each / "mark") for each in cluster.journals],
                             [kind is OldTally] * 3)
            questions = {"identity": IDENTITY + SKIPS, "contents": data.lines(f"count 0 {WORDS}"), "then": then_in(0)}
            self.finish(cluster, name, questions, [[COUNTS] * 3])

    def test_few_skips(self):
        self.write(Tally, 2)

    def test_many_skips(self):
        self.write(OldTally, 170)

    def test_rocksdb(self):
        self.write(TallyInRocksDb, 2)

    def fill_racks(self, racks):
        """Group 1 is in memory and 2 in RocksDB, both with skips. 3 has grown, 4 is recovered, and 5 is removed."""
        for words in (("1", "memory", "copies", 3), ("2", "rocksdb", "copies", 3), ("3", "memory", "copies", 1),
                      ("4..5", "memory", "copies", 3)):
            racks.admin("groups", "create", *words)
        racks.settle()
        for group in (1, 2):
            self.fill(racks, group, 1)
        for group in (3, 4):
            self.add(racks, group, "ann", "ann", "ann", "bob", "bob", "carl")
        racks.admin("groups", "remove", 5, "force")
        racks.admin("groups", "copies", 3, 3)
        self.assertEqual(racks.talk(4, 4, "?carl"), ["1"])
        racks.admin("snapshot")
        racks.admin("groups", "recover", 4, "force", "despite-quorum", number=4)
        self.wait("each group has a replica in each rack, and none moves", lambda: racks.admin("groups")[
            "moves_open"] == 0 and all(each[0] in ([1, 3, 4], [2, 3, 4]) for each in racks.ask(["groups", "members"])))
        racks.settle()
        counts = data.lines(*(f"count {group} {WORDS}" for group in (1, 2, 3, 4)))
        self.assertEqual([racks.ask(each) for each in counts], [[COUNTS] * 4] * 4)
        return counts + data.lines("groups id kind", "machines id zone rack")

    def test_racks(self):
        for racks, name in self.clusters(Racks):
            questions = {"identity": IDENTITY + data.lines("groups id members"), "contents": self.fill_racks(racks),
                         "then": then_in(1)}
            self.finish(racks, name, questions)

    def test_suspended(self):
        for racks, name in self.clusters(Racks, ["suspended"]):
            contents = [[each, racks.ask(each)] for each in self.fill_racks(racks)]
            racks.admin("groups", "suspend", 2)
            racks.wait_until_suspended(2)
            racks.stop()
            self.keep(name, "data")
            self.expect(name, {"group": 2, "contents": contents})

    def test_deaths(self):
        tally, name = DyingTally(self), "dying-tally-held"
        tally.start(*FOUND)
        self.add(tally, 0, "ann", "ann")
        caller = tally.append_in_background(0, "abort")
        self.assertEqual(tally.nodes[1].wait(PATIENCE), -signal.SIGABRT)
        caller.close()
        # The notes in shared memory do not follow a directory to another place, so the node then uses the file `calls`.
        (self.folder / "data").rename(self.folder / "first")
        shutil.copytree(self.folder / "first", self.folder / "data")
        self.synod("journal", "adopt", "data/1", "--this-is-the-latest")
        for _ in range(2):
            tally.start_node(1)
            self.assertEqual(tally.nodes[1].wait(PATIENCE), -signal.SIGABRT)
        self.assertTrue((self.folder / "data/1/calls").stat().st_size)
        self.keep(name, "data")
        held = tally.start_until_it_holds()
        tally.kill()
        count = "count 0 ann abort".split()
        # The node has lost its first notes, so it cannot prove that it has not applied the entry.
        self.expect(name, {"round": held, "vouch": ["without", 1], "corrected": [[count, [["2", "1"]]]],
                           "skipped": [[count, [["2", "0"]]]]})
        pathlib.Path(tally.program).touch()  # The note counts for this program file. Users will have another one.


if __name__ == "__main__":
    unittest.main()
