"""Lets a private Redis read an RDB file. It has no TCP port, and never saves."""
import contextlib
import os
import pathlib
import shutil
import subprocess
import tempfile
import time
from typing import Iterator

from .link import Link, Lost, Stop

# An append-only file can begin with a snapshot. Redis would ignore the later writes.
AOF_MARKS = b"\x0caof-preamble\xc0\x01", b"\x08aof-base\xc0\x01"


def check_file(path: str) -> None:
    if not os.path.isfile(path):
        raise Stop(f"{path!r} is no file, and no address such as redis://HOST:PORT")
    try:
        with open(path, "rb") as file:
            start = file.read(256)
    except OSError as error:
        raise Stop(f"cannot read {path!r}: {error.strerror}") from None
    if start.startswith(b"*") or any(mark in start for mark in AOF_MARKS):
        raise Stop(f"{path!r} belongs to an append-only file: start a Redis on that, and import from its address")
    if not start.startswith((b"REDIS", b"VALKEY")):
        raise Stop(f"{path!r} is no RDB file. If it is compressed, unpack it")


def is_loaded(link: Link) -> bool:
    try:
        return link.info("persistence")["loading"] == "0"
    except Lost:
        return False


@contextlib.contextmanager
def serve_file(path: str, patience: int) -> Iterator[Link]:
    check_file(path)
    # Debian's redis-server is a link to this program of redis-tools, which installs no service.
    program = shutil.which("redis-server") or shutil.which("redis-check-rdb")
    if program is None:
        raise Stop("to read an RDB file, install the package redis-tools")
    with tempfile.TemporaryDirectory(prefix="synod-import-") as name:  # Only its owner may enter it.
        folder = pathlib.Path(name)
        if len(os.fsencode(folder)) > 90:
            raise Stop(f"the path {name!r} is too long for a socket: set TMPDIR to a shorter one")
        (folder / "dump.rdb").symlink_to(os.path.abspath(path))
        link = Link(f"unix://{folder}/socket", "", patience)
        command = ["redis-server", "--port", "0", "--unixsocket", "socket", "--save", "", "--databases", "4096",
                   "--sanitize-dump-payload", "yes", "--logfile", "log", "--loglevel", "warning"]
        with subprocess.Popen(command, executable=program, cwd=folder, stdin=subprocess.DEVNULL,
                              stdout=subprocess.DEVNULL, start_new_session=True) as server:
            try:
                while not is_loaded(link):
                    if server.poll() is not None:
                        raise Stop(f"this machine's Redis cannot load {path!r}. It is damaged or incomplete, or a "
                                   "newer Redis or a module has written it. In that case, import from that server's "
                                   f"address.\n{complaints(folder / 'log')}")
                    time.sleep(0.02)
                yield link
            finally:
                server.kill()


def complaints(log: pathlib.Path) -> str:
    lines = log.read_text(errors="replace").splitlines() if log.exists() else []
    return "\n".join(line.partition(" # ")[2] for line in lines[-3:] if " # " in line and "WARNING" not in line)
