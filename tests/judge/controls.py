"""For --controls: each plays one fault again and again, with Synod's guard against it switched off.

It passes when the judge finds the loss. main.py starts this program as it starts trial.py:
controls.py NAME SEED SECONDS PREFIX FOLDER
Only here does the judge leave the default settings and the table of faults, or know the names of Synod's files.
"""
import dataclasses
import itertools
import pathlib
import random
import shutil
import sys
from collections.abc import Callable

import report
import upkeep
from callbacks import CallbackEpisode
from cluster import Cluster
from disk_faults import DroppedWriteInDatabase, MissingDatabaseFile, MissingJournalFile
from episode import Episode
from faults import Crash
from machine import Machine
from package import Package
from relapse import Relapse, Sequel
from round_trip import RoundTrip
from scene import Fault
from setups import Setup
from story import Guilty, Verdict
from traps import RELAPSE, Trap
from workload import Workload

# Which of these the judge meets first depends on the node that a client asks.
LOSSES = {Verdict.LOST, Verdict.TWICE, Verdict.UNWANTED, Verdict.SECOND_HISTORY, Verdict.INCOMPLETE_BACKUP}

Step = Callable[[Cluster, Workload, random.Random], None]


class ForgedReturn(Relapse):
    """The earlier computer gets the later one's mark, which then vouches for its outdated notes."""
    sequels = [Sequel.RETURN]

    def after_kill(self, witness: Machine) -> None:
        later = witness.computer.memory
        super().after_kill(witness)
        earlier = witness.computer.memory
        # After an attempt to skip, a node may keep its notes on its disk. Then there is nothing to forge.
        if not all(any(memory.glob("synod-calls-*")) for memory in (earlier, later)):
            return
        shutil.copy(_newest(later, "synod-mark-*"), earlier)
        _newest(earlier, "synod-calls-*").replace(earlier / _newest(later, "synod-calls-*").name)


class MissingSegmentAndMark(MissingJournalFile):
    """The file `mark` would show that the segment is missing."""

    def spoil(self) -> None:
        self.remove(max(self.victim.volume.journal.glob("segment-*[0-9a-f]")))
        self.remove(self.victim.volume.journal / "mark")


class MissingLogAndVersions(MissingDatabaseFile):
    def strike(self) -> None:
        self.stop_beside_view()

    def spoil(self) -> None:
        for path in self.victim.volume.database.iterdir():
            if path.name.endswith(("-wal", "-versions")):
                self.remove(path)


class DroppedWriteWithoutVersions(DroppedWriteInDatabase):
    def strike(self) -> None:
        """The victim always stops cleanly, and so overwrites pages."""

    def spoil(self) -> None:
        self.remove(self.victim.volume.database / "lists.db-versions")
        super().spoil()


def _newest(folder: pathlib.Path, pattern: str) -> pathlib.Path:
    return max(folder.glob(pattern), key=lambda each: each.stat().st_mtime_ns)


def _move_there_and_back(cluster: Cluster, workload: Workload, chance: random.Random) -> None:
    RoundTrip(cluster, workload, chance).play()


def _relapse(cluster: Cluster, workload: Workload, chance: random.Random) -> None:
    CallbackEpisode(cluster, workload, chance, Trap(RELAPSE, "throw", "always"), ForgedReturn).play()


def _beside_crash(fault: type[Fault]) -> Step:
    return lambda cluster, workload, chance: Episode(cluster, workload, chance, (fault, Crash)).play()


def _serve(cluster: Cluster, workload: Workload, _: random.Random) -> None:
    workload.acknowledge(0, cluster.members)
    workload.read_all(cluster.members)


@dataclasses.dataclass(frozen=True)
class Control:
    setup: Setup
    step: Step


TRUSTING = Setup("memory", sizes=(3,), own_flags=("--doubt", "never"))
CONTROLS = {
    "moved-disk": Control(TRUSTING, _move_there_and_back),
    "outdated-notes": Control(Setup("memory", sizes=(3,)), _relapse),
    "journal-file": Control(TRUSTING, _beside_crash(MissingSegmentAndMark)),
    "database-file": Control(Setup("sqlite", sizes=(3,)), _beside_crash(MissingLogAndVersions)),
    "damaged-node": Control(Setup("sqlite", sizes=(3,)), _beside_crash(DroppedWriteWithoutVersions)),
    "releases": Control(Setup("careless-sqlite", sizes=(3,)), _serve)}


def find_loss(cluster: Cluster, step: Step, seed: str, seconds: float) -> str:
    upkeep.found(cluster)
    workload = Workload(cluster, random.Random(f"{seed}/clients"))
    workload.resume()
    for attempt in itertools.count(1):
        try:
            step(cluster, workload, random.Random(f"{seed}/{attempt}"))
        except Guilty as guilt:
            if guilt.verdict not in LOSSES:
                raise
            return f"attempt {attempt} has shown that {guilt.verdict.value}"
        if cluster.time.seconds > seconds:
            break
    raise AssertionError(f"the guard is off, but {attempt} attempts have shown no loss")


def main(name: str, seed: str, seconds: str, prefix: str, folder: str) -> int:
    control, seed = CONTROLS[name], f"{seed}/{name}"
    cluster = Cluster(control.setup, Package(pathlib.Path(prefix)), pathlib.Path(folder), random.Random(seed))
    return report.conclude(cluster, lambda: find_loss(cluster, control.step, seed, float(seconds)))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
