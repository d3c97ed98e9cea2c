"""Another program that reads a node's database, as docs/how-to/databases.md allows.

It is a process of its own, because the judge would drop its locks whenever it closes the file after a copy.
"""
import contextlib
import pathlib
import subprocess
import sys
from collections.abc import Iterator

_READER = """
import sqlite3, sys
database = sqlite3.connect(sys.argv[1] + "?mode=ro", uri=True, isolation_level=None)
database.execute("BEGIN")
database.execute("SELECT count(*) FROM lists").fetchall()
print("open", flush=True)
sys.stdin.read()
"""


@contextlib.contextmanager
def view_of(database: pathlib.Path) -> Iterator[bool]:
    """Meanwhile a checkpoint copies only the pages that do not change. It yields whether the view has opened."""
    with subprocess.Popen([sys.executable, "-c", _READER, database.as_uri()], stdin=subprocess.PIPE,
                          stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as reader:
        yield bool(reader.stdout and reader.stdout.readline())
