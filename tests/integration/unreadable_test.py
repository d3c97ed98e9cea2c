"""The commands for files meet a sector that the disk cannot read."""
import json
import os
import subprocess
import unittest

from cluster import Cluster
from support.processes import PATIENCE, ProcessCase
from support.stored_0_1 import unpack
from volumes import batches_in, segments_in


class ClusterWithAdmin(Cluster):
    def options_of(self, node):
        return "--admin", self.folder / f"admin-{node.number}"


class LongTools(ProcessCase):
    def synod(self, *words, status, bad=None):
        """`bad` is a file and an offset in it."""
        faults = {} if bad is None else {"LD_PRELOAD": os.environ["SYNOD_UNREADABLE_SECTOR"],
                                         "SYNOD_BAD_FILE": str(bad[0]), "SYNOD_BAD_OFFSET": str(bad[1])}
        done = subprocess.run([os.environ["SYNOD_COMMAND"], "--json", *words], env=os.environ | faults,
                              capture_output=True, text=True, timeout=2 * PATIENCE, check=False)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return json.loads(done.stdout)

    def test_recover_takes_the_lost_entries_from_another_journal_or_names_them(self):
        cluster = self.enterContext(ClusterWithAdmin())
        for _ in range(60):
            self.assertRegex(cluster[1].ask("add 1"), "^ok ")
        self.assertRegex(cluster[2].ask("value"), "^ok 60 ")
        for node in cluster.nodes:
            node.stop()
        first, second = cluster[1].directory, cluster[2].directory
        bad = [(path, at) for path in segments_in(first) for at, _ in batches_in(path)][20]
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


if __name__ == "__main__":
    unittest.main()
