"""A directory whose files lose what was not synced, without root. Its process preloads forgetful_disk.cpp."""
import collections
import functools
import os
import struct

SECTOR = 512
HEAD = struct.Struct("=qqq")


def records_in(log):
    """The size before each change, its offset, and the bytes that it replaced."""
    at = 0
    while at + HEAD.size <= len(log):
        size, offset, length = HEAD.unpack_from(log, at)
        at += HEAD.size + length
        if at <= len(log):  # Otherwise the process died before it made this change.
            yield size, offset, log[at - length:at]


def take_back(path, records, is_lost):
    """Gives each sector for whose number `is_lost` is true the content that it had at the last sync."""
    synced_size = records[0][0]
    with open(path, "r+b") as file:
        size = file.seek(0, os.SEEK_END)
        for _, offset, old in reversed(records):
            for sector in filter(is_lost, range(offset // SECTOR, (offset + len(old)) // SECTOR + 1)):
                start = max(offset, sector * SECTOR)
                os.pwrite(file.fileno(), old[start - offset:(sector + 1) * SECTOR - offset], start)
        if is_lost(size // SECTOR):
            file.truncate(synced_size)
            return
        for sector in filter(is_lost, range(synced_size // SECTOR, size // SECTOR)):
            start = max(synced_size, sector * SECTOR)
            os.pwrite(file.fileno(), bytes((sector + 1) * SECTOR - start), start)


class ForgetfulDisk:
    """It loses the content of files. Their names, and a truncation to nothing, are durable at once."""

    def __init__(self, directory, undo):
        self.directory, self.undo = directory, undo
        undo.mkdir()
        self.environment = {"LD_PRELOAD": os.environ["SYNOD_FORGETFUL_DISK"], "SYNOD_UNDO": undo,
                            "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0"}

    def set_trap(self, text, count):
        """Once the process syncs a path that contains `text`, it completes `count` syncs, and dies in the next."""
        (self.undo / "trap.new").write_text(f"{count} {text}")
        (self.undo / "trap.new").rename(self.undo / "trap")

    def remove_trap(self):
        (self.undo / "trap").unlink()

    def lose_unsynced(self, draw):
        """Each file loses all or some of its unsynced sectors. Returns how many writes were unsynced, by file.

        Requires: the process has ended.
        """
        unsynced = collections.Counter()
        for path in sorted(path for path in self.directory.rglob("*") if path.is_file()):
            log = self.undo / str(path.stat().st_ino)
            if path.stat().st_size > 0 and log.exists() and (records := list(records_in(log.read_bytes()))):
                share = draw.choice((1, 1, 0.5, 0.02))
                take_back(path, records, functools.cache(lambda _: draw.random() < share))
                unsynced[str(path.relative_to(self.directory))] = len(records)
        for log in self.undo.iterdir():
            log.unlink()
        return unsynced
