"""Faults of a node's disk. Each ends the victim's process, and then changes its files."""
import contextlib
import pathlib

import upkeep
from client import Failed
from scene import Fault
from setups import Setup
from table import Harm
from view import view_of
from volume import Write
from workload import connect, name_of


class _DiskFault(Fault):
    def strike(self) -> None:
        """Half of the victims stop cleanly instead, just before the damage."""
        if self.chance.random() < 0.5:
            self.victim.kill()
            self.tell("is killed")

    def damage(self) -> None:
        self.victim.stop()
        self.spoil()

    def spoil(self) -> None:
        raise NotImplementedError

    def flip_bit(self, writes: list[Write], folder: pathlib.Path, when: str) -> None:
        if write := self.scene.choose(writes, folder):
            write.flip_bit(self.chance)
            self.tell(f"a bit flips in the {write}, written {when}")

    def drop(self, writes: list[Write], folder: pathlib.Path, when: str) -> None:
        if write := self.scene.choose(writes, folder):
            write.drop()
            self.tell(f"the write of the {write}, made {when}, is dropped")

    def remove(self, path: pathlib.Path) -> None:
        path.unlink()
        self.tell(f"loses the file {path.relative_to(self.victim.volume.folder)}")


class _DatabaseFault(_DiskFault):
    harm = Harm.LOSS

    @staticmethod
    def fits(setup: Setup) -> bool:
        return setup.has_database

    def finish(self) -> None:
        """Damage that the node has not found yet would meet the faults of the next episode."""
        upkeep.wait_for_scrub(self.cluster, self.victim)


class FlippedBit(_DiskFault):
    harm = Harm.ROT
    weight = 4

    def spoil(self) -> None:
        self.flip_bit(self.scene.earlier_writes(self.victim), self.victim.volume.journal, "earlier")


class DroppedWrite(_DiskFault):
    """Later writes show that it is missing, so it is damage like any other."""
    harm = Harm.ROT

    def spoil(self) -> None:
        self.drop(self.scene.earlier_writes(self.victim), self.victim.volume.journal, "earlier")


class DamagedLastWrite(_DiskFault):
    harm = Harm.FORGETTING
    weight = 4

    def strike(self) -> None:
        self.victim.kill()
        self.tell("is killed")

    def spoil(self) -> None:
        self.flip_bit(self.scene.last_writes(self.victim), self.victim.volume.journal, "last")


class DroppedLastWrite(_DiskFault):
    harm = Harm.FORGETTING

    def spoil(self) -> None:
        self.drop(self.scene.last_writes(self.victim), self.victim.volume.journal, "last")


class Rollback(_DiskFault):
    harm = Harm.FORGETTING
    weight = 4

    def begin(self) -> None:
        self.victim.take_image("the time before the last entries")

    def spoil(self) -> None:
        """The oldest image differs most from the present, so it is chosen most often."""
        image = self.chance.choice([self.victim.images[0], self.chance.choice(self.victim.images)])
        self.victim.volume.roll_back(image)
        self.tell(f"its volume is rolled back to {image.occasion}")


class LostDisk(_DiskFault):
    harm = Harm.LOSS

    def spoil(self) -> None:
        self.victim.volume.erase()
        self.tell("loses its disk")


class OldCopy(_DiskFault):
    harm = Harm.LOSS

    def spoil(self) -> None:
        self.victim.volume.replace_by(self.scene.before_shared[self.victim])
        self.tell("its files are replaced by an old copy")


class MissingJournalFile(_DiskFault):
    harm = Harm.MISSING_FILE
    weight = 3

    def spoil(self) -> None:
        """Half of the time, it is a file that the last entry has changed."""
        journal = self.victim.volume.journal
        last = self.scene.choose(self.scene.last_writes(self.victim), journal) if self.chance.random() < 0.5 else None
        self.remove(last.path if last else self.chance.choice(sorted(filter(pathlib.Path.is_file, journal.rglob("*")))))


class FlippedBitInDatabase(_DatabaseFault):
    def spoil(self) -> None:
        self.flip_bit(self.scene.last_writes(self.victim), self.victim.volume.database, "last")


class DroppedWriteInDatabase(_DatabaseFault):
    """The older page looks sound, but the node must never answer from it."""
    weight = 4

    def spoil(self) -> None:
        overwrites = [each for each in self.scene.last_writes(self.victim) if any(each.old)]
        self.drop(overwrites, self.victim.volume.database, "last")


class MissingDatabase(_DatabaseFault):
    def spoil(self) -> None:
        for path in self.victim.volume.database.iterdir():
            path.unlink()
        self.tell("loses its database")


class MissingDatabaseFile(_DatabaseFault):
    weight = 4

    def strike(self) -> None:
        if self.chance.random() < 0.5:
            self.stop_beside_view()
        else:
            super().strike()

    def stop_beside_view(self) -> None:
        """A new session changes no list. So without its log, the file has the newest lists, but an older round."""
        with view_of(self.victim.volume.database / "lists.db") as is_open:
            with contextlib.suppress(Failed), contextlib.closing(connect(self.victim, patience=0.5)) as connection:
                connection.open_session(name_of(self.scene.log))
            self.victim.stop()
        self.tell("is stopped" + (", while another program reads its database" if is_open else ""))

    def spoil(self) -> None:
        if paths := sorted(filter(pathlib.Path.is_file, self.victim.volume.database.iterdir())):
            [path] = self.chance.choices(paths, [3 if each.name.endswith("-wal") else 1 for each in paths])
            self.remove(path)


DISK_FAULTS: list[type[Fault]] = [FlippedBit, DroppedWrite, DamagedLastWrite, DroppedLastWrite, Rollback, LostDisk,
                                  OldCopy, MissingJournalFile, FlippedBitInDatabase, DroppedWriteInDatabase,
                                  MissingDatabase, MissingDatabaseFile]
