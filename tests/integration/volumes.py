"""The volume under a node's directory: it can lose power, be rolled back, and be damaged."""
import fcntl
import os
import pathlib
import shutil
import struct
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))
from support.processes import wait_until  # noqa: E402


class Directory:
    """A plain directory, which can be rolled back."""

    def __init__(self, node):
        self.node = node
        self.kept = None
        self.contents = {}

    def take_snapshot(self):
        """Requires: the node is not running, or is suspended."""
        if self.kept is not None:
            shutil.rmtree(self.kept)
        self.kept = pathlib.Path(tempfile.mkdtemp(dir=self.node.directory.parent))
        self.contents = {}
        for number, path in enumerate(self.files()):
            link = self.kept / str(number)
            os.link(path, link)  # The file keeps its identity even if the node removes it.
            self.contents[path] = (link, path.stat().st_size, path.read_bytes().rstrip(b"\0"))

    def files(self):
        return [path for path in self.node.directory.rglob("*") if path.is_file()]

    def roll_back(self):
        for path in self.files():
            path.unlink()
        for path, (link, size, content) in self.contents.items():
            os.link(link, path)
            with open(path, "wb") as file:
                file.write(content)
                file.truncate(size)


class Ext4:
    """A file system of its own on a loop device, which needs root. A power cut takes what was not synced."""
    SHUTDOWN = 0x8004587D  # EXT4_IOC_SHUTDOWN
    NO_FLUSH = struct.pack("I", 2)

    def __init__(self, node):
        self.node = node
        self.image = node.cluster.folder / f"{node.number}.ext4"
        self.mounted = node.cluster.folder / f"volume-{node.number}"
        self.mounted.mkdir()
        node.directory = self.mounted / "data"
        subprocess.run(["mkfs.ext4", "-q", "-b", "4096", "-I", "256", self.image, "512M"], check=True)
        self.restore_power()

    def cut_power(self):
        descriptor = os.open(self.mounted, os.O_RDONLY)
        fcntl.ioctl(descriptor, self.SHUTDOWN, self.NO_FLUSH)
        os.close(descriptor)

    def restore_power(self):
        self.close()
        subprocess.run(["mount", "-o", "loop,discard", self.image, self.mounted], check=True)

    def close(self):
        # The kernel closes the files of a killed process's io_uring only some time after its end.
        wait_until(lambda: not os.path.ismount(self.mounted)
                   or subprocess.run(["umount", self.mounted], check=False).returncode == 0, "the volume is free")


def batches_in(path):
    """Where the batches of a segment begin, and where their bodies end (docs/formats/journal.md)."""
    batches, at = [], 128
    with open(path, "rb") as file:
        while (header := os.pread(file.fileno(), 64, at))[:4] == b"SYNB" and len(header) == 64:
            sector, sequence, size = struct.unpack_from("<6xH8xQ24xI", header)
            if sequence != int(path.name[-16:], 16):
                break  # It is stale.
            end = at + 64 + size
            if sector:
                end += 8 * -(-max(end - (at // sector + 1) * sector, 0) // (sector - 8))  # The stamps.
            batches.append((at, end))
            at = end + -end % (sector or 8)
    return batches


def segments_in(directory):
    return sorted(directory.glob("segment-" + "?" * 16))


def last_batches(directory):
    """The last segment in use, and its batches."""
    for path in reversed(segments_in(directory)):
        if batches := batches_in(path):
            return path, batches
    raise AssertionError(f"{directory} holds no batch")


def flip_bit_in_batch(directory, number):
    """In its body. The first batch of the first segment has the number 1. Returns the file."""
    path, at = [(path, at) for path in segments_in(directory) for at, _ in batches_in(path)][number - 1]
    flip_bit(path, at + 64)
    return path


def overwrite(path, offset, change):
    """Replaces the bytes from `offset` on with `change(old_byte)`."""
    with open(path, "r+b") as file:
        new = change((os.pread(file.fileno(), 1, offset) or b"\0")[0])
        os.pwrite(file.fileno(), new, offset)
        os.fsync(file.fileno())


def flip_bit(path, offset):
    overwrite(path, offset, lambda old: bytes([old ^ 1]))
