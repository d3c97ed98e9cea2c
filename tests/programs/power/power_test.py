#!/usr/bin/env python3
"""The ledger runs under load on its default write path, while its disks lose power and are damaged. It needs root.

Each node has a real file system on a loop device that forgets, tears and reorders unflushed writes, and can have
unreadable sectors; that needs FUSE. A cut also closes the node's connections, and only stopped nodes are damaged, never
two in their last batches.

SYNOD_STRIKES       how often LongCuts and LongDamage strike
SYNOD_SEED          where; the timing of the processes differs from run to run
SYNOD_DAMAGE        for LongDamage, some of journal-bit,journal-sector,database-bit,database-sector
SYNOD_FILE_SYSTEMS  one for each node, or for all, of ext4,xfs,ext4-4k,btrfs
SYNOD_KEEP          a new directory for the nodes' files and logs, if it fails
"""
import mmap
import os
import pathlib
import sys
import time

TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path += [str(TESTS), str(TESTS / "integration")]
import disks  # noqa: E402
from books import Loss  # noqa: E402
from damage import KINDS  # noqa: E402
from strikes import StrikesCase, fastest_path  # noqa: E402

USUAL_DAMAGE = ",".join(KINDS)
STRIKES_PER_CLUSTER = 40  # Each strike reads all transfers.


class LongDevice(disks.DisksCase):
    SECTOR, COUNT = 512, 64

    def setUp(self):
        super().setUp()
        self.disk = disks.Disk(self, "disk", disks.FILE_SYSTEMS["ext4"])
        self.addCleanup(self.disk.tell, "drain")

    def write(self, letter):
        with mmap.mmap(-1, self.SECTOR * self.COUNT) as aligned:
            aligned.write(letter * len(aligned))
            os.pwrite(self.disk.descriptor, aligned, 0)

    def letters_after_a_cut(self, *fate):
        """One for each sector."""
        self.disk.tell("cut")
        self.disk.tell("drain")
        self.write(b"z")
        os.fsync(self.disk.descriptor)
        self.disk.restore_power(*fate)
        sectors = [self.disk.read_sector(self.disk.descriptor, number * self.SECTOR) for number in range(self.COUNT)]
        self.assertEqual([len(set(sector)) for sector in filter(None, sectors)], [1] * sum(map(bool, sectors)))
        return "".join(chr(sector[0]) if sector else "?" for sector in sectors)

    def test_each_sector_keeps_the_flushed_write_or_any_later_one(self):
        for lost, torn, letters in ((100, 0, "b"), (0, 0, "d"), (0, 100, "bcd")):
            self.write(b"a")
            self.write(b"b")
            os.fsync(self.disk.descriptor)
            self.write(b"c")
            self.write(b"d")
            self.assertEqual(set(self.letters_after_a_cut(1, lost, torn)), set(letters))

    def test_a_sector_is_unreadable_until_a_write_lands(self):
        self.write(b"a")
        os.fsync(self.disk.descriptor)
        self.disk.tell("spoil", self.SECTOR)
        self.write(b"b")
        self.assertEqual(self.letters_after_a_cut(1, 100, 0)[:3], "a?a")
        self.write(b"c")
        self.assertEqual(self.letters_after_a_cut(1, 0, 0)[:3], "ccc")


class Strikes(StrikesCase):
    def moment_of(self, number):
        moments = (self.in_a_vote, self.in_a_snapshot, self.in_a_start, self.in_catching_up, self.under_load)
        # That one costs as much as twenty others.
        return self.in_a_reused_segment if number % 100 == len(moments) else moments[number % len(moments)]

    def wear_out(self, count, kinds):
        """Strikes one cluster, until `count` strikes are done or it has stopped."""
        while (number := self.counts["strikes"]) < count:
            if not self.strike(self.moment_of(number), (3, 2, 3, 1)[number % 4], kinds):
                return
        for node in self.nodes:
            self.check_everything(node)

    def strike_often(self, usual_count, kinds=()):
        count = int(os.environ.get("SYNOD_STRIKES", usual_count))
        began = time.monotonic(), sum(os.times()[:4])
        while self.counts["strikes"] < count:
            self.found()
            try:
                self.wear_out(min(count, self.counts["strikes"] + STRIKES_PER_CLUSTER), kinds)
            except Exception:
                self.show()
                raise
        self.doCleanups()
        seconds, processor = time.monotonic() - began[0], sum(os.times()[:4]) - began[1]
        print(*(f"{times:6} {what}" for what, times in sorted(self.counts.items())), sep="\n")
        print(f"each strike took {seconds / count:.2f} s, and {processor / count:.2f} s of a processor "
              "without the kernel's threads")
        self.assertGreater(self.counts["unflushed writes"], 0)


class LongCuts(Strikes):
    def test_no_transfer_is_lost_and_no_node_finds_damage(self):
        self.strike_often(6)


class LongDamage(Strikes):
    # After a power failure, files that another node sets aside make the cluster wait for a person. This stands for one.
    settings = Strikes.settings | {"tuning.doubt_patience": "5s"}

    def test_each_answer_is_right_or_refused_and_the_nodes_repair_themselves(self):
        kinds = os.environ.get("SYNOD_DAMAGE", USUAL_DAMAGE).split(",")
        self.assertLessEqual(set(kinds), set(KINDS), "SYNOD_DAMAGE")
        self.strike_often(5, kinds)


class LongMissingSyncs(StrikesCase):
    """The same strikes find the faults of missing_sync.cpp. Another sync can hide one from a single strike."""

    def log_of(self, node):
        """Without syncs, a database may also outrun its record of versions. That warning is not yet a loss."""
        return "\n".join(line for line in super().log_of(node).splitlines() if "so the node begins it anew" not in line)

    def expect_loss(self, omitted, moment, pattern):
        self.found({"LD_PRELOAD": os.environ["SYNOD_MISSING_SYNC"], "SYNOD_OMIT": omitted,
                    "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0"})
        with self.assertRaisesRegex(Loss, pattern) as found:
            for _ in range(20):
                self.strike(moment, 3, losses=(100, 0))
        print(f"without the syncs of {omitted}, strike {self.counts['strikes']} finds: {found.exception}")

    def test_of_a_batch(self):
        self.expect_loss(fastest_path(), self.under_load, "acknowledged transfers|has lost votes")

    def test_of_the_database(self):
        self.expect_loss("database", self.under_load, "ejected")

    def test_of_the_directory(self):
        self.expect_loss("directory", self.in_a_reused_segment, "damaged|has lost")


if __name__ == "__main__":
    disks.main()
