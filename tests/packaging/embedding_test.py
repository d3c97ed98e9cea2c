#!/usr/bin/env python3
"""The program of examples/embedding, as a user runs it: embedding_test.py PROGRAM."""
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

PROGRAM = sys.argv.pop(1)
README = pathlib.Path(__file__).parents[2] / "examples" / "embedding" / "README.md"


def run(*arguments, **environment):
    return subprocess.run([PROGRAM, *arguments], capture_output=True, text=True, timeout=120,
                          env=os.environ | environment)


def without_process_ids(text):
    return re.sub(r"process \d+", "process", text)


class Board(unittest.TestCase):
    def test_prints_what_the_readme_shows_and_leaves_no_files(self):
        shown = re.search(r"```\n(node 1 hears .*?)```", README.read_text(), re.S).group(1)
        with tempfile.TemporaryDirectory() as folder:
            done = run(TMPDIR=folder)
            self.assertEqual((done.returncode, without_process_ids(done.stdout), os.listdir(folder)),
                             (0, without_process_ids(shown), []), done.stderr)
        self.assertNotIn("sends to", done.stderr)

    def test_logs_every_message(self):
        done = run("-v")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertRegex(done.stderr, "node 1 sends to 3: abstention")
        self.assertRegex(done.stderr, "node 3 receives from 1: abstention")

    def test_tells_by_its_exit_status(self):
        helped = run("--help")
        self.assertEqual((helped.returncode, helped.stdout[:12]), (0, "Usage: board"))
        self.assertEqual(run("--loud").returncode, 2)
        self.assertEqual(run(TMPDIR=os.devnull).returncode, 3)


if __name__ == "__main__":
    unittest.main()
