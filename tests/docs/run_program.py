#!/usr/bin/env python3
"""Runs a program of the documents in an empty folder: run_program.py PROGRAM

Fails if the program fails or writes to its standard error anything but the warning of its first start.
"""
import pathlib
import re
import subprocess
import sys
import tempfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from support.processes import exclusive  # noqa: E402

# A program may have fixed ports, and the tests of another build folder may run it too.
with exclusive(pathlib.Path(sys.argv[1]).name), tempfile.TemporaryDirectory() as folder:
    done = subprocess.run(sys.argv[1:], cwd=folder, stderr=subprocess.PIPE, text=True, check=False)
sys.exit(re.sub(r".* warning: the new cluster \w+ was founded.*\n", "", done.stderr, count=1) or done.returncode)
