"""The files of a release are never edited."""
import hashlib
import unittest

from case import HERE, RELEASES


class Checksums(unittest.TestCase):
    def test_no_frozen_file_is_changed_added_or_removed(self):
        for folder in (HERE / "0.1/stored", *(release.folder for release in RELEASES)):
            with self.subTest(str(folder)):
                self.compare(folder)

    def compare(self, release):
        found = {f"{hashlib.sha256(each.read_bytes()).hexdigest()}  {each.relative_to(release)}"
                 for each in release.rglob("*") if each.is_file() and each.name != "SHA256SUMS"}
        self.assertEqual(found, set((release / "SHA256SUMS").read_text().splitlines()),
                         "these files stand for what users have: change the product instead")
