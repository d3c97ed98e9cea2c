"""The commands for files meet a sector that the disk cannot read."""
import json
import os
import pathlib
import shutil
import subprocess
import unittest

from cluster import Cluster
from support.processes import PATIENCE, ProcessCase
from support.stored_0_1 import unpack
from volumes import batches_in, segments_in

STORED_HOST = pathlib.Path(__file__).resolve().parents[1] / "released/ec18c245/data/shards-server-stopped.tar.xz"


class ClusterWithAdmin(Cluster):
    def options_of(self, node):
        return "--admin", self.folder / f"admin-{node.number}"


class ToolsCase(ProcessCase):
    def synod(self, *words, status, bad=None):
        """`bad` is a file and an offset in it."""
        faults = {} if bad is None else {"LD_PRELOAD": os.environ["SYNOD_UNREADABLE_SECTOR"],
                                         "SYNOD_BAD_FILE": str(bad[0]), "SYNOD_BAD_OFFSET": str(bad[1])}
        done = subprocess.run([os.environ["SYNOD_COMMAND"], "--json", *words], env=os.environ | faults,
                              capture_output=True, text=True, timeout=2 * PATIENCE, check=False)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return json.loads(done.stdout)

    def stopped_cluster(self):
        """Its three directories, and a place among the entries of the first."""
        cluster = self.enterContext(ClusterWithAdmin())
        for _ in range(60):
            self.assertRegex(cluster[1].ask("add 1"), "^ok ")
        for node in cluster.nodes:
            self.assertRegex(node.ask("value"), "^ok 60 ")
        for node in cluster.nodes:
            node.stop()
        places = [(path, at) for path in segments_in(cluster[1].directory) for at, _ in batches_in(path)]
        return [node.directory for node in cluster.nodes], places[20]


class LongTools(ToolsCase):
    def test_recover_takes_the_lost_entries_from_another_journal_or_names_them(self):
        (first, second, _), bad = self.stopped_cluster()
        self.assertIn("unreadable bytes", self.synod("journal", "verify", first, status=1, bad=bad)["text"])

        together = self.synod("recover", first, second, status=0, bad=bad)
        self.assertEqual(together["last_round"], self.synod("recover", first, second, status=0)["last_round"])
        self.assertNotIn("are missing", [risk["what"] for risk in together.get("risks", [])])
        self.assertEqual(together["quorum"], "missing")  # A damaged journal is no vote.
        alone = self.synod("recover", first, status=0, bad=bad)
        self.assertIn("are missing", [risk["what"] for risk in alone["risks"]])

    def test_a_backup_is_refused(self):
        cluster = self.enterContext(ClusterWithAdmin())
        self.assertRegex(cluster[1].ask("add 1"), "^ok ")
        backup = self.synod(*cluster.options_of(cluster[1]), "backup", self.folder / "backups", status=0)["backup"]
        for words in (("journal", "verify", backup), ("restore", backup, "--into", self.folder / "new")):
            self.assertIn("has a sector that is unreadable", self.synod(*words, status=1, bad=(backup, 0))["text"])
        self.assertFalse((self.folder / "new").exists())

    def test_migrate_needs_force_and_then_takes_the_other_journals(self):
        unpack("calculator-log-stopped", self.folder / "old")
        nodes = [self.folder / f"old/node-{number}" for number in (1, 2, 3)]
        bad = max(each for each in nodes[0].glob("segment-*") if any(each.read_bytes()[:8])), 600
        self.assertIn("the journal is damaged", self.synod("migrate", *nodes, status=1, bad=bad)["text"])
        self.assertEqual(self.synod("migrate", *nodes, "--force", status=0, bad=bad)["last_round"],
                         self.synod("migrate", *nodes, status=0)["last_round"])


class LongImport(ToolsCase):
    def test_it_needs_a_quorum_of_other_journals(self):
        (first, second, third), bad = self.stopped_cluster()
        whole = self.synod("recover", first, second, third, status=0)["last_round"]
        shutil.unpack_archive(STORED_HOST, self.folder)
        command = "journal", "import", "--into", self.folder / "data", "--group", "777", "--kind", "counter"
        self.assertIn("no quorum", self.synod(*command, first, second, status=1, bad=bad)["text"])
        self.assertFalse((self.folder / "data/imports/group-777").exists())
        self.assertEqual(self.synod(*command, first, second, third, status=0, bad=bad)["last_round"], whole)


if __name__ == "__main__":
    unittest.main()
