"""Files in the user's cache directory, named by a digest of all that they depend on. All clones share them."""
import contextlib
import hashlib
import os
import pathlib
import tempfile
import time

FOLDER = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache", "synod-lint")
UNUSED_SECONDS_MAX = 30 * 24 * 3600


def digest_of(path):
    return hashlib.sha256(pathlib.Path(path).read_bytes()).hexdigest()


def entry(*causes):
    """The path of the entry for these strings and lists. It may not exist yet."""
    path = FOLDER / hashlib.sha256(repr(causes).encode()).hexdigest()
    with contextlib.suppress(FileNotFoundError):
        os.utime(path)
    return path


def store(path, content):
    """Other processes see all of the bytes, or no entry."""
    with tempfile.NamedTemporaryFile(dir=FOLDER, delete=False) as file:
        file.write(content)
    os.replace(file.name, path)


def prepare():
    """Creates the folder, and removes the entries that have long been unused."""
    FOLDER.mkdir(parents=True, exist_ok=True)
    for path in FOLDER.iterdir():
        with contextlib.suppress(FileNotFoundError):
            if path.stat().st_mtime < time.time() - UNUSED_SECONDS_MAX:
                path.unlink()
