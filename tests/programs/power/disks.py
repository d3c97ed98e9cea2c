"""Real file systems on block devices that forget, tear and reorder what was not flushed.

Call `main()` instead of `unittest.main()`. It runs the tests in new mount and process namespaces. So no mount, loop
device or process outlasts them, however they end.
"""
import contextlib
import dataclasses
import fcntl
import mmap
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import unittest

from support.machines import run, skip
from support.processes import ProcessCase, wait_until

IMAGE_BYTES = 512 << 20  # With less, a journal keeps no spare segments.
FORGET_CACHE = 0x1261  # BLKFLSBUF


@dataclasses.dataclass(frozen=True)
class FileSystem:
    type: str
    sector_bytes: int
    options: str = ""  # Of mkfs.
    writes_directly: bool = True

    def is_available(self):
        return shutil.which(f"mkfs.{self.type}") and self.type in pathlib.Path("/proc/filesystems").read_text().split()


# A superblock with a checksum cannot be mounted if it is torn, so it must lie in one sector.
FILE_SYSTEMS = {
    "ext4": FileSystem("ext4", 512, "-b 4096 -I 256 -O ^metadata_csum"),
    "xfs": FileSystem("xfs", 512),
    "ext4-4k": FileSystem("ext4", 4096, "-b 4096 -I 256"),
    "btrfs": FileSystem("btrfs", 4096, writes_directly=False),  # A journal is buffered there.
}


class Disk:
    """A loop device on a file of volatile_disk.cpp, which describes the commands."""

    def __init__(self, case, name, file_system):
        self.file_system, self.mounted = file_system, case.rack / name
        image, file = (case.rack / f"{name}.{ending}" for ending in ("image", "fuse"))
        self.mounted.mkdir()
        image.touch()
        file.touch()
        os.truncate(image, IMAGE_BYTES)
        run(f"mkfs.{file_system.type}", "-q", *file_system.options.split(), image)
        self.server = case.spawn(os.environ["SYNOD_VOLATILE_DISK"], image, file, file_system.sector_bytes,
                                 stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        assert self.server.stdout.readline() == "ready\n", "the disk has not started"
        self.device = run("losetup", "--find", "--show", "--sector-size", file_system.sector_bytes, file).strip()
        try:
            self.descriptor = os.open(self.device, os.O_RDWR | os.O_DIRECT)
            case.addCleanup(os.close, self.descriptor)
        finally:
            run("losetup", "--detach", self.device)  # The kernel does so when the last user has closed it.
        case.addCleanup(self.unmount)

    def tell(self, *words):
        print(*words, file=self.server.stdin, flush=True)
        answer = self.server.stdout.readline()
        assert answer, f"the disk has ended at {words}"
        return answer.strip()

    def mount(self):
        run("mount", "-t", self.file_system.type, self.device, self.mounted)

    def unmount(self):
        """The kernel closes the files of an io_uring only some time after their process has ended."""
        wait_until(lambda: not os.path.ismount(self.mounted)
                   or subprocess.run(["umount", self.mounted], capture_output=True).returncode == 0,
                   f"nothing uses {self.mounted}")

    def restore_power(self, seed, lost_percent, torn_percent):
        """Leaves the disk unmounted. Requires: it drains, and no process uses it."""
        self.unmount()
        fcntl.ioctl(self.descriptor, FORGET_CACHE)
        self.tell("restore", seed, lost_percent, torn_percent)

    def read_sector(self, descriptor, offset):
        """Past the cache. None if it is unreadable."""
        with mmap.mmap(-1, self.file_system.sector_bytes) as aligned, contextlib.suppress(OSError):
            aligned[0] = 0  # Into memory that has no page yet, btrfs reads through the cache.
            os.preadv(descriptor, [aligned], offset - offset % len(aligned))
            return aligned[:]
        return None

    def locate(self, path, offset):
        """Where the sector with this byte of the file is on the device. None if it has no readable one."""
        def places_read():
            self.tell("reads")
            return set() if self.read_sector(file.fileno(), offset) is None else set(self.tell("reads").split())
        with open(os.open(path, os.O_RDONLY | os.O_DIRECT), "rb") as file:
            places = places_read() & places_read()  # The file system reads its own blocks only once.
        return int(places.pop()) if len(places) == 1 else None

    def spoil(self, path, offset):
        """Makes the sector with this byte unreadable until it is written again."""
        self.tell("spoil", self.locate(path, offset))
        with open(os.open(path, os.O_RDONLY | os.O_DIRECT), "rb") as file:
            os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
            assert self.read_sector(file.fileno(), offset) is None, f"{path} is still readable at {offset}"


class DisksCase(ProcessCase):
    """The folder `rack` is in memory, and has the disks."""

    def setUp(self):
        super().setUp()
        self.rack = self.folder / "rack"
        self.rack.mkdir()
        run("mount", "-t", "tmpfs", "rack", self.rack)
        self.addCleanup(run, "umount", "--lazy", self.rack)


def main():
    """Runs the tests, or says why they are skipped."""
    if os.getpid() == 1 and "SYNOD_HAS_NAMESPACES" in os.environ:
        signal.signal(signal.SIGTERM, signal.default_int_handler)  # The first process would ignore it.
        unittest.main()
    os.environ["PATH"] += ":/usr/sbin:/sbin"
    if "SYNOD_VOLATILE_DISK" not in os.environ:
        skip("the build has not found libfuse 3 (Debian: libfuse3-dev)")
    if not FILE_SYSTEMS["ext4"].is_available():
        skip("this system has no ext4, or no mkfs.ext4")
    unshare = ["unshare", "--mount", "--pid", "--kill-child", "--mount-proc"]
    try:
        run(*unshare, "sh", "-ec", 'exec 3<>/dev/fuse; device=$(losetup --find); test -w "$device"')
    except (AssertionError, OSError) as error:
        skip(f"it needs root, namespaces, FUSE and a free loop device: {error}")
    os.environ["SYNOD_HAS_NAMESPACES"] = "1"
    os.execvp("unshare", [*unshare, sys.executable, "-B", *sys.argv])
