#!/usr/bin/env python3
"""Recordings of real nodes, and the page docs/how-to/symptoms.md."""
import pathlib
import re
import unittest

from secure_cluster import AdminCluster, blocks_of


class RecordedCluster(AdminCluster):
    def options_of(self, node):
        return ("--recordings", self.folder / "recordings", *super().options_of(node))


class LongReplay(unittest.TestCase):
    def test_the_page_shows_a_change_of_leader(self):
        with RecordedCluster() as cluster:
            cluster.settle(f"add 5 as={cluster.operation()}")
            cluster.shell("export SYNOD_ADMIN=1.sock; for id in 2 3; do synod wait; synod leader transfer $id; done")
            # The nodes of the page have their admin ports in their directories.
            ports = "for id in 1 2 3; do mkdir -p data/$id; ln -s ../../$id.sock data/$id/admin.sock; done\n"
            said = cluster.shell(ports + "".join(blocks_of("symptoms.md")))
            self.assertEqual(re.findall(r"node=(\d) .* output=same", said), ["1", "2", "3"] * 2)
            self.assertRegex(said, "hand-over .* to 3")
            self.assertIn("hand-over", (cluster.folder / "cluster.html").read_text())

    def test_a_node_keeps_ten_private_files_and_bad_ones_are_refused(self):
        with RecordedCluster() as cluster:
            files = [pathlib.Path(cluster.synod(1, "recording")["recording"]) for _ in range(12)]
            self.assertEqual(sorted((cluster.folder / "recordings").iterdir()), files[2:])
            self.assertEqual(files[2].stat().st_mode & 0o077, 0)
            self.assertEqual(cluster.synod(1, "replay", files[2])["replays"][0]["output"], "same")
            files[2].write_bytes(files[2].read_bytes()[:-1])
            for words, reason in ((files[:1], "No such file"), (files[2:3], "damaged"), ([cluster[1].log], "not a recording"),
                                  (["--trace", *files[3:]], "second recording"), (["--diagram", *files[3:5]], "name of a page")):
                answer = cluster.synod(1, "replay", *words)
                self.assertIn(reason, answer["text"])
                self.assertNotEqual(answer["exit"], 0)


if __name__ == "__main__":
    unittest.main()
