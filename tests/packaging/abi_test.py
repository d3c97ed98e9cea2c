#!/usr/bin/env python3
"""abi.py on a small library, in a repository of its own."""
import pathlib
import subprocess
import sys
import tempfile
import unittest

CMAKE = """cmake_minimum_required(VERSION 4.4)
project(small CXX)
add_library(synod_shared SHARED small.cpp)
set_target_properties(synod_shared PROPERTIES OUTPUT_NAME synod SOVERSION 0.2)
"""
SOURCE = "struct Entry { long id; };\nlong id_of(const Entry& entry) { return entry.id; }\n"


class Comparison(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.write(CMAKE, SOURCE)
        for words in (["init", "-q"], ["add", "."], ["commit", "-qm", "Release"]):
            subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@localhost", *words],
                           cwd=self.folder, check=True, capture_output=True)

    def write(self, cmake, source):
        (self.folder / "CMakeLists.txt").write_text(cmake)
        (self.folder / "small.cpp").write_text(source)

    def expect(self, cmake, source, status, text):
        self.write(cmake, source)
        command = [sys.executable, "-B", pathlib.Path(__file__).with_name("abi.py"), "HEAD", "--source", self.folder]
        done = subprocess.run(command, capture_output=True, text=True)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        self.assertRegex(done.stdout, text)

    def test_a_new_function_passes(self):
        self.expect(CMAKE, SOURCE + "int more() { return 1; }\n", 0, "has the binary interface")

    def test_a_struct_that_has_grown_fails(self):
        self.expect(CMAKE, SOURCE.replace("id; };", "id; long more; };"), 1, "(?s)Entry.*size changed.*raise the minor")

    def test_a_function_that_is_gone_fails(self):
        self.expect(CMAKE, SOURCE.replace("id_of", "number_of"), 1, "(?s)Removed function.*id_of.*raise the minor")

    def test_another_soname_allows_any_change(self):
        self.expect(CMAKE.replace("0.2", "0.3"), SOURCE.replace("id_of", "number_of"), 0, "may differ")


if __name__ == "__main__":
    unittest.main()
