"""The files of a release are never edited."""
import hashlib
import unittest

from case import RELEASE


class Checksums(unittest.TestCase):
    def test_no_frozen_file_is_changed_added_or_removed(self):
        found = {f"{hashlib.sha256(each.read_bytes()).hexdigest()}  {each.relative_to(RELEASE)}"
                 for each in RELEASE.rglob("*") if each.is_file() and each.name != "SHA256SUMS"}
        self.assertEqual(found, set((RELEASE / "SHA256SUMS").read_text().splitlines()),
                         "these files stand for what users have: change the product instead")
