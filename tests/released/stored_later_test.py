"""What the releases after 0.2 wrote opens whole, and takes new writes. The scripts in freeze/ made it."""
import json
import shutil

from api_test import WithProgram
from case import EC18C245, V0_3, for_each, since
from services import Calculator, Ledger, Shards, Sql, Store
from tallies import DyingTally, OldTally, Racks, Tally, TallyInRocksDb


class Unpacking(WithProgram):
    def unpack(self, name):
        """Returns questions, with what the release's own program answers."""
        shutil.unpack_archive(self.release.folder / f"data/{name}.tar.xz", self.folder)
        return json.loads((self.release.folder / "data/expected.json").read_text())[name]

    def adopt(self, *journals):
        """A node takes unpacked files for a copy, and would set them aside."""
        for journal in journals:
            self.synod("journal", "adopt", journal, "--this-is-the-latest")
            self.assertEqual(self.synod("journal", "verify", journal)["condition"], "whole")


class Serving(Unpacking):
    kind = None

    def setUp(self):
        super().setUp()
        self.service = self.kind(self)

    def compare(self, answers):
        self.assertEqual([[question, self.service.ask(question)] for question, _ in answers], answers)

    def serve(self, answers, then):
        """The old contents are there, and so is a new write after kill -9."""
        self.service.start()
        self.compare(answers + then[:1])
        self.service.kill()
        self.service.start()
        self.compare(then[1:])
        self.service.stop()

    def unpack_directory(self, name):
        expected = self.unpack(f"{self.kind.name}-{name}")
        self.adopt(*self.service.journals)
        return expected

    def open_directory(self, name):
        expected = self.unpack_directory(name)
        self.serve(expected["contents"] + expected["identity"], expected["then"])


class Opening:
    def test_after_a_clean_stop(self):
        self.open_directory("stopped")

    def test_after_a_kill(self):
        self.open_directory("killed")

    def test_backup(self):
        expected = self.unpack(f"{self.kind.name}-backup")
        self.service.restore()
        self.serve(expected["contents"], expected["then"])


class Skipping(Opening):
    """The first new write is one that has to be skipped."""

    def test_after_a_kill(self):
        self.service.expect_no_notes()
        super().test_after_a_kill()


@for_each(*since(EC18C245))
class PaddedJournal(Opening, Serving):
    kind = Calculator


@for_each(*since(EC18C245))
class OfTheStore(Opening, Serving):
    kind = Store

    def test_reused_segment_after_a_clean_stop(self):
        self.open_directory("reused-stopped")

    def test_reused_segment_after_a_kill(self):
        self.open_directory("reused-killed")


@for_each(*since(EC18C245))
class SqliteAndKeptFiles(Opening, Serving):
    kind = Ledger


@for_each(*since(EC18C245))
class SharedJournal(Opening, Serving):
    kind = Shards


@for_each(*since(V0_3))
class SqlWithTimeAndRandomNumbers(Opening, Serving):
    kind = Sql

    def test_a_database_behind_its_journal_gets_the_same_values_again(self):
        self.open_directory("behind")


@for_each(*since(V0_3))
class SkippedRounds(Skipping, Serving):
    kind = Tally


@for_each(*since(V0_3))
class ManySkippedRounds(Skipping, Serving):
    kind = OldTally


@for_each(*since(V0_3))
class SkippedRoundsInRocksDb(Skipping, Serving):
    kind = TallyInRocksDb


@for_each(*since(V0_3))
class GroupsInRacks(Skipping, Serving):
    kind = Racks

    def test_the_catalog_knows_the_rack_of_a_machine_that_is_down(self):
        self.unpack_directory("stopped")
        for number in (1, 2, 3):
            self.service.start_node(number)
        self.service.nodes[1].wait_for("serving clients")
        self.assertEqual(self.service.talk(1, 1, "new"), ["ok"])  # So the machine has read the catalog.
        self.assertEqual(self.service.ask(["machines", "zone", "rack"]), list(map(list, Racks.places.values())))

    def test_a_suspended_group_stays_so_and_keeps_its_data(self):
        expected = self.unpack_directory("suspended")
        for number in self.service.numbers:
            self.service.start_node(number)
        self.service.wait_until_suspended(expected["group"])
        self.service.admin("groups", "resume", expected["group"], number=4)  # The others may still be starting.
        self.service.settle()
        self.compare(expected["contents"])


@for_each(*since(V0_3))
class NoteOfDeaths(Serving):
    kind = DyingTally

    def test_a_corrected_program_applies_the_entry(self):
        expected = self.unpack_directory("held")
        self.service.start(environment={"TALLY_CORRECTED": 1})
        self.compare(expected["corrected"])

    def test_a_program_that_still_dies_lets_the_operator_skip_it(self):
        expected = self.unpack_directory("held")
        self.assertEqual(self.service.start_until_it_holds(), expected["round"])
        self.service.admin("skip", expected["round"])
        self.service.settle()
        self.compare(expected["skipped"])


class RocksDb_ec18c245(Unpacking):
    release = EC18C245

    def open_directory(self, name):
        counts = self.unpack(name)
        self.adopt("data/journal")
        questions = [f"?{word}" for word in counts]
        self.assertEqual(self.run_program("kill", *questions, *counts, status=-9),
                         [str(count + more) for more in (0, 1) for count in counts.values()])
        self.assertEqual(self.run_program("stop", *questions), [str(count + 1) for count in counts.values()])

    def test_after_a_clean_stop(self):
        self.open_directory("rocksdb-stopped")

    def test_after_a_kill(self):
        self.open_directory("rocksdb-killed")
