#!/usr/bin/env python3
"""The example on Boost.Asio counts, and keeps its total. Its argument is the program."""
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
import processes  # noqa: E402

PROGRAM = sys.argv.pop(1)


class BoostCounter(unittest.TestCase):
    def test_counts_on_after_a_restart(self):
        with tempfile.TemporaryDirectory() as directory:
            command = [PROGRAM, f"127.0.0.1:{processes.free_ports(1)[0]}", directory]
            for totals in ("1\n3\n6\n", "7\n9\n12\n"):
                self.assertEqual(subprocess.check_output(command, text=True, timeout=120), totals)


if __name__ == "__main__":
    unittest.main()
