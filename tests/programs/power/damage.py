"""Flips a bit, or makes a sector unreadable, anywhere in the files of stopped nodes."""
import contextlib
import dataclasses
import os
import pathlib
import re

from volumes import batches_in, overwrite, segments_in

KINDS = ("journal-bit", "journal-sector", "database-bit", "database-sector")
PAGE = 4096  # An unreadable sector takes its page with it.


def written_ranges(path):
    """Most of a segment is only reserved."""
    ranges, end = [], 0
    with open(path, "rb") as file, contextlib.suppress(OSError):
        while True:
            start = os.lseek(file.fileno(), end, os.SEEK_DATA)
            end = os.lseek(file.fileno(), start, os.SEEK_HOLE)
            ranges.append((start, end))
    return ranges


def family_of(path):
    """The name without its numbers."""
    return re.sub(r"-[0-9a-f]{16}", "", path.name)


@dataclasses.dataclass(frozen=True)
class Damage:
    node: object
    kind: str
    path: pathlib.Path
    offset: int

    def __str__(self):
        return f"{self.kind} at node {self.node.number} in {self.path.name} at {self.offset}"

    @classmethod
    def draw(cls, node, kind, draw):
        """Each family of files is as likely, and segments more so. None if it draws no written byte."""
        files = [path for path in sorted(node.directory.iterdir())
                 if path.name.startswith("ledger.db") == kind.startswith("database")]
        families = sorted(set(map(family_of, files)))
        family = draw.choice(families + ["segment"] * 3 * ("segment" in families))
        path = draw.choice([path for path in files if family_of(path) == family])
        ranges = written_ranges(path)
        if family == "segment" and draw.random() < 0.75:  # Otherwise nearly all would hit padding.
            ranges = batches_in(path) or ranges
        offset = draw.randrange(*draw.choice(ranges or [(0, 1)]))
        return None if node.disk.locate(path, offset) is None else cls(node, kind, path, offset)

    def is_in_segment(self):
        return family_of(self.path) == "segment"

    def may_look_torn(self):
        """Whether it can hit the last whole batch. A torn one may follow that."""
        starts = [(path, start - start % PAGE) for path in segments_in(self.node.directory)
                  for start, _ in batches_in(path)]
        return self.is_in_segment() and (self.path, self.offset) >= starts[-2:][0]

    def read_page(self):
        with open(self.path, "rb") as file:
            return os.pread(file.fileno(), 1, self.offset)

    def inflict(self, draw):
        if self.kind.endswith("-sector"):
            self.node.disk.spoil(self.path, self.offset)
        else:
            overwrite(self.path, self.offset, lambda old: bytes([old ^ 1 << draw.randrange(8)]))


def may_lose_an_entry(damages):
    """docs/guarantees.md: the last write is damaged at two nodes."""
    return sum(each.may_look_torn() for each in damages) > 1


def plan_damage(nodes, kinds, draw):
    """One for each node, such that no entry may be lost."""
    for _ in range(1000):
        with contextlib.suppress(OSError):  # It has met an earlier unreadable sector.
            planned = [Damage.draw(node, draw.choice(kinds), draw) for node in nodes]
            if all(planned) and not may_lose_an_entry(planned):
                for each in planned:
                    each.read_page()
                return planned
    raise AssertionError(f"there is no place for {kinds}")
