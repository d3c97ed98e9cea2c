"""Directories and backups that the programs of 0.2 wrote open whole. freeze/data.py made them."""
import json
import shutil

from case import V0_2, Case
from services import Calculator, Chat, Store, lasting_parts


class Opening:
    """For each archive, expected.json has questions, and what the release's own program answers."""
    kind = None

    def unpack(self, name):
        shutil.unpack_archive(V0_2.folder / f"data/{self.kind.name}-{name}.tar.xz", self.folder)
        self.expected = json.loads((V0_2.folder / "data/expected.json").read_text())[f"{self.kind.name}-{name}"]

    def open_directory(self, name):
        self.unpack(name)
        # A node takes unpacked files for a copy, and would set them aside.
        self.synod("journal", "adopt", self.kind.journal, "--this-is-the-latest")
        found = self.synod("journal", "inspect", self.kind.journal)
        self.assertEqual((found["condition"], bool(found.get("snapshots"))), ("whole", "snapshot" in name))
        self.serve(self.expected["contents"] + self.expected["identity"])

    def serve(self, answers):
        """The old contents are there, and so is a new write after an upgrade and kill -9."""
        service = self.kind(self)
        service.start()
        self.compare(service, answers)
        write, *later = self.expected["then"]
        self.compare(service, [write])
        if service.has_backups:  # The chat has no admin port.
            newest = service.version.partition("/")[0]
            self.wait("the format rises", lambda: service.admin("versions")["version"] == f"{newest}/0")
            self.assertEqual(service.admin("upgrade")["version"], service.version)
        service.process.close()
        service.start()
        self.compare(service, later)
        self.assertEqual(service.process.stop(), 0)

    def compare(self, service, answers):
        found = [[question, service.ask(question)] for question, _ in answers]
        self.assertEqual(lasting_parts(found), lasting_parts(answers))

    def test_log_after_a_clean_stop(self):
        self.open_directory("log-stopped")

    def test_log_after_a_kill(self):
        self.open_directory("log-killed")

    def test_snapshot_and_log_after_a_clean_stop(self):
        self.open_directory("snapshot-stopped")

    def test_snapshot_and_log_after_a_kill(self):
        self.open_directory("snapshot-killed")


class Restoring(Opening):
    def test_backup(self):
        self.unpack("backup")
        self.assertEqual(self.synod("journal", "verify", "backup")["condition"], "whole")
        self.assertEqual(self.synod("journal", "verify", "backup")["completeness"], "unknown")
        self.synod("restore", "backup", "--into", "data")
        self.serve(self.expected["contents"])


class OfTheCalculator(Restoring, Case):
    kind = Calculator


class OfTheStore(Restoring, Case):
    kind = Store


class OfTheChat(Opening, Case):
    kind = Chat
