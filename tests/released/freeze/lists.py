#!/usr/bin/env python3
"""Writes lists/ of the latest release from what its programs do: lists.py SOURCE TEST...

SYNOD_PREFIX and SYNOD_BUILD name that release. A list gets the facts that the earlier releases lack. If it exists, it
only loses the facts that this run has not seen, so further runs remove what depends on timing.
"""
import pathlib
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
import cmake_test  # noqa: E402
import settings_test  # noqa: E402
from case import LATEST  # noqa: E402
from surface import SurfaceCase  # noqa: E402


def write_list(test):
    *earlier, own = test.lists
    facts = test.facts - {line for each in earlier if each.exists() for line in each.read_text().splitlines()}
    if own.exists():
        facts &= set(own.read_text().splitlines())
    if facts:
        own.write_text("".join(fact + "\n" for fact in sorted(facts)))


def write_files(test):
    for name in settings_test.SERVERS:
        (LATEST.folder / f"lists/{name}.toml").write_text(test.printed(name))


if __name__ == "__main__":
    SurfaceCase.compare = write_list
    settings_test.Settings.test_files_keep_their_meaning = write_files
    cmake_test.CMake.source = pathlib.Path(sys.argv[1]).resolve()
    unittest.main(None, argv=[sys.argv[0], "-v", *sys.argv[2:]])
