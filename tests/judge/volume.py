"""The files of a node, as bytes. Nothing here knows their formats."""
import dataclasses
import os
import pathlib
import random
import shutil
import tempfile

BLOCK = 4096
_ZEROS = bytes(BLOCK)


@dataclasses.dataclass(frozen=True)
class Content:
    size: int
    modified_ns: int
    blocks: dict[int, bytes]  # By offset, without those that hold only zeros.

    def block_at(self, offset: int) -> bytes:
        return self.blocks.get(offset, _ZEROS)


Copy = dict[pathlib.Path, Content]


@dataclasses.dataclass(frozen=True)
class Write:
    """The bytes of one block that differ between two copies, from the first such byte to the last."""
    path: pathlib.Path
    offset: int
    old: bytes
    new: bytes

    def __str__(self) -> str:
        return f"{len(self.new)} bytes at {self.offset} of {self.path.name}"

    def is_in(self, copy: Copy) -> bool:
        within = self.offset % BLOCK
        return self.path in copy and copy[self.path].block_at(self.offset - within).startswith(self.new, within)

    def drop(self) -> None:
        self._replace(self.old)

    def flip_bit(self, chance: random.Random) -> None:
        damaged = bytearray(self.new)
        changed = [at for at, (old, new) in enumerate(zip(self.old, self.new)) if old != new]
        damaged[chance.choice(changed)] ^= 1 << chance.randrange(8)
        self._replace(bytes(damaged))

    def _replace(self, content: bytes) -> None:
        """A disk that goes wrong does not change the file's time."""
        before = self.path.stat()
        with open(self.path, "r+b") as file:
            os.pwrite(file.fileno(), content, self.offset)
        os.utime(self.path, ns=(before.st_atime_ns, before.st_mtime_ns))


def writes_between(earlier: Copy, later: Copy) -> list[Write]:
    writes = []
    for path, content in later.items():
        for offset, new in content.blocks.items():
            old = earlier[path].block_at(offset) if path in earlier else _ZEROS
            if old != new:
                difference = (int.from_bytes(old) ^ int.from_bytes(new)).to_bytes(BLOCK)
                first, end = BLOCK - len(difference.lstrip(b"\0")), len(difference.rstrip(b"\0"))
                writes.append(Write(path, offset + first, old[first:end], new[first:end]))
    return writes


@dataclasses.dataclass(frozen=True)
class Image:
    """A snapshot of a volume. Hard links keep the files' inodes and birth times, even if the node removes them."""
    occasion: str
    copy: Copy
    links: pathlib.Path

    def discard(self) -> None:
        shutil.rmtree(self.links)


class Volume:
    """No process may write to it during a call."""

    def __init__(self, folder: pathlib.Path) -> None:
        self.folder, self.journal, self.database = folder, folder / "journal", folder / "database"
        self.database.mkdir(parents=True)

    def copy(self) -> Copy:
        """SQLite's file `-shm` is shared memory, which no disk needs to keep."""
        return {path: _content_of(path) for path in sorted(self.folder.rglob("*"))
                if path.is_file() and not path.name.endswith("-shm")}

    def take_image(self, occasion: str) -> Image:
        image = Image(occasion, self.copy(), pathlib.Path(tempfile.mkdtemp(prefix="image-", dir=self.folder.parent)))
        for number, path in enumerate(image.copy):
            os.link(path, image.links / str(number))
        return image

    def roll_back(self, image: Image) -> None:
        self.erase()
        for number, (path, content) in enumerate(image.copy.items()):
            path.parent.mkdir(parents=True, exist_ok=True)
            os.link(image.links / str(number), path)
            _write(path, content)

    def replace_by(self, copy: Copy) -> None:
        """Unlike a rollback, it makes new files."""
        self.erase()
        for path, content in copy.items():
            path.parent.mkdir(parents=True, exist_ok=True)
            _write(path, content)

    def erase(self) -> None:
        shutil.rmtree(self.folder)
        self.database.mkdir(parents=True)

    def move_away(self) -> pathlib.Path:
        """Leaves an empty volume, and returns where the files are now."""
        place = pathlib.Path(tempfile.mkdtemp(prefix="old-volume-", dir=self.folder.parent))
        self.folder.replace(place)
        self.database.mkdir(parents=True)
        return place

    def move_back(self, place: pathlib.Path) -> None:
        shutil.rmtree(self.folder)
        place.replace(self.folder)


def _content_of(path: pathlib.Path) -> Content:
    with open(path, "rb", buffering=256 * BLOCK) as file:
        blocks = {number * BLOCK: block.ljust(BLOCK, b"\0")
                  for number, block in enumerate(iter(lambda: file.read(BLOCK), b"")) if block != _ZEROS}
        return Content(file.tell(), path.stat().st_mtime_ns, blocks)


def _write(path: pathlib.Path, content: Content) -> None:
    with open(path, "wb") as file:
        for offset, block in content.blocks.items():
            os.pwrite(file.fileno(), block, offset)
        file.truncate(content.size)
    os.utime(path, ns=(content.modified_ns, content.modified_ns))
