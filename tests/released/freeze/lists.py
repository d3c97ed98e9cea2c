#!/usr/bin/env python3
"""Writes lists/ from what a release's programs do: lists.py SOURCE, with SYNOD_PREFIX and SYNOD_BUILD of that release.

It fails if the tests leave out a flag that the release's help names.
"""
import pathlib
import re
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
import cmake_test  # noqa: E402
from case import Case  # noqa: E402
from surface import SurfaceCase  # noqa: E402

seen = set()


def write_list(test):
    seen.update(test.facts)
    test.list.write_text("".join(fact + "\n" for fact in sorted(test.facts)))


class Help(Case):
    def test_each_flag_is_used(self):
        flags = [fact.split()[1:] for fact in seen if fact.startswith("flag ")]
        for command in {tuple(each[:-1]) for each in flags}:
            _, output, errors = self.attempt(*command, "--help")
            named = re.findall(r"(?m)^  (-[-\w,]+)", output + errors)
            unused = {each for names in named for each in names.split(",") if [*command, each] not in flags}
            with self.subTest(command):
                self.assertLessEqual(unused, {"--mutant"})  # It needs a build with mutants.


if __name__ == "__main__":
    SurfaceCase.compare = write_list
    cmake_test.CMake.source = pathlib.Path(sys.argv[1]).resolve()
    unittest.main(None, argv=[sys.argv[0], "cmake_test", "examples_test", "tools_test", "__main__.Help"])
