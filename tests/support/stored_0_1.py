"""The directories that Synod 0.1 wrote. tests/released/freeze/stored_0_1.py made them."""
import hashlib
import json
import os
import pathlib
import tarfile

from support.processes import exclusive

STORED = pathlib.Path(__file__).resolve().parents[1] / "released/0.1/stored"
EXPECTED = json.loads((STORED / "expected.json").read_text())


def peer_address(node):
    """As in the stored directories. A test that starts nodes must be in `stored_ports()`."""
    return f"127.0.0.1:{17410 + node}"


def stored_ports():
    return exclusive("stored-0.1")


def listed(*nodes):
    return ",".join(f"{node}={peer_address(node)}" for node in nodes)


def unpack(name, folder):
    """Returns what the old program answered."""
    with tarfile.open(STORED / f"{name}.tar.xz") as archive:
        archive.extractall(folder)
    return EXPECTED[name]


def state_of(folder):
    """Changes whenever a file or directory in the folder is changed, added or removed."""
    return {str(each): (each.is_file() and hashlib.sha256(each.read_bytes()).digest(), os.stat(each).st_mtime_ns)
            for each in folder.rglob("*")}
