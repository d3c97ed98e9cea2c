"""Another program that reads a node's database, as docs/how-to/databases.md allows.

It is a process of its own, because the judge would drop its locks whenever it closes the file after a copy.
"""
import pathlib
import subprocess
import sys

_READER = """
import sqlite3, sys
database = sqlite3.connect(sys.argv[1] + "?mode=ro", uri=True, isolation_level=None)
database.execute("BEGIN")
database.execute("SELECT count(*) FROM lists").fetchall()
print("open", flush=True)
sys.stdin.read()
"""


class View:
    """While it is open, a checkpoint copies only the pages that have not changed since."""

    def __init__(self, database: pathlib.Path) -> None:
        self._reader = subprocess.Popen([sys.executable, "-c", _READER, database.as_uri()], text=True,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        # It fails if the node is just replacing its database.
        self.is_open = bool(self._reader.stdout and self._reader.stdout.readline())

    def close(self) -> None:
        self._reader.communicate()
