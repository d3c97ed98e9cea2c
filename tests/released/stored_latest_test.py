"""What the programs of ec18c245 wrote opens whole, and takes new writes. freeze/data_ec18c245.py made it."""
import json
import shutil

from api_test import WithProgram
from case import LATEST, Case
from services import Calculator, Ledger, Shards, Store


class Unpacking(Case):
    def unpack(self, name):
        """Returns questions, with what the release's own program answers."""
        shutil.unpack_archive(LATEST / f"data/{name}.tar.xz", self.folder)
        return json.loads((LATEST / "data/expected.json").read_text())[name]

    def adopt(self, *journals):
        """A node takes unpacked files for a copy, and would set them aside."""
        for journal in journals:
            self.synod("journal", "adopt", journal, "--this-is-the-latest")
            self.assertEqual(self.synod("journal", "verify", journal)["condition"], "whole")


class Opening:
    kind, journals = None, ("data",)

    def compare(self, service, answers):
        self.assertEqual([[question, service.ask(question)] for question, _ in answers], answers)

    def serve(self, answers, then):
        """The old contents are there, and so is a new write after kill -9."""
        service = self.kind(self)
        service.start()
        self.compare(service, answers + then[:1])
        service.process.close()
        service.start()
        self.compare(service, then[1:])
        self.assertEqual(service.process.stop(), 0)

    def open_directory(self, name):
        expected = self.unpack(f"{self.kind.name}-{name}")
        self.adopt(*self.journals)
        self.serve(expected["contents"] + expected["identity"], expected["then"])

    def test_after_a_clean_stop(self):
        self.open_directory("stopped")

    def test_after_a_kill(self):
        self.open_directory("killed")

    def test_backup(self):
        expected = self.unpack(f"{self.kind.name}-backup")
        self.assertEqual(self.synod("journal", "verify", "backup")["condition"], "whole")
        self.synod("recover" if self.kind is Shards else "restore", "backup", "--into", "data")
        self.serve(expected["contents"], expected["then"])


class PaddedJournal(Opening, Unpacking):
    kind = Calculator


class OfTheStore(Opening, Unpacking):
    kind = Store

    def test_reused_segment_after_a_clean_stop(self):
        self.open_directory("reused-stopped")

    def test_reused_segment_after_a_kill(self):
        self.open_directory("reused-killed")


class SqliteAndKeptFiles(Opening, Unpacking):
    kind = Ledger


class SharedJournal(Opening, Unpacking):
    kind, journals = Shards, ("data/machines", "data/groups")


class RocksDb(Unpacking, WithProgram):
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
