#!/usr/bin/env python3
"""Runs a program of the documents in an empty folder: run_program.py PROGRAM

Fails if the program fails or writes to its standard error.
"""
import subprocess
import sys
import tempfile

with tempfile.TemporaryDirectory() as folder:
    done = subprocess.run(sys.argv[1:], cwd=folder, stderr=subprocess.PIPE, text=True, check=False)
sys.exit(done.stderr or done.returncode)
