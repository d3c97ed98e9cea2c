"""The life of one cluster: it is founded, grows old, and is struck until the time is over.

main.py starts this program in a network namespace of its own: trial.py SETUP SEED SECONDS SKIPS PREFIX FOLDER
Further words are those of --callbacks.
"""
import itertools
import pathlib
import random
import sys
import time
from collections.abc import Callable

import backups
import gray_failure
import lost_quorum
import poison
import recovery
import releases
import report
import traps
import upkeep
from callbacks import CallbackEpisode
from cluster import Cluster
from episode import Episode
from outage import Outage
from package import Package
from round_trip import RoundTrip
from setups import SETUPS
from story import Guilty, Verdict
from workload import Workload

LONG_RUN_SECONDS = 300  # In a shorter run, the founding and the youth may take most of the time.


class Trial:
    def __init__(self, cluster: Cluster, seed: str, skips: int, callbacks: list[str]) -> None:
        self._cluster, self._seed, self._skips = cluster, seed, skips
        self._workload = Workload(cluster, random.Random(f"{seed}/clients"))
        self._has_only_traps, self._traps = bool(callbacks), traps.deal(callbacks, random.Random(f"{seed}/traps"))

    def run(self, seconds: float) -> str:
        """Returns what it has shown."""
        cluster = self._cluster
        upkeep.found(cluster)
        mix = f"; {releases.summary(cluster.sqlite_releases())}" if cluster.setup.has_database else ""
        self._workload.resume()
        self._grow_old(random.Random(f"{self._seed}/youth"))
        self._take_steps(seconds)
        self._workload.drain()
        self._workload.read_all(cluster.members)
        backups.finish_verification(cluster)
        if cluster.unnamed:
            raise Guilty(Verdict.UNNAMED, "; ".join(cluster.unnamed))
        if seconds >= LONG_RUN_SECONDS and cluster.time.share_on_faults <= 0.5 and not cluster.time.is_starved:
            raise AssertionError("the run has not spent most of its time on faults")
        return f"acknowledged entries: {cluster.history.acknowledged}, {cluster.story.summary()}{mix}"

    def _take_steps(self, seconds: float) -> None:
        """Each step has its own generator, so that the timing of one does not change what the next draws."""
        usual = self._suffer_outage if self._cluster.setup.heals else self._step
        step = self._fail_callback if self._has_only_traps else usual
        for number in itertools.count():
            step(random.Random(f"{self._seed}/{number}"))
            if self._cluster.time.seconds > seconds:
                break

    def _grow_old(self, chance: random.Random) -> None:
        stages: list[Callable[[random.Random], None]] = [self._restore, self._change_members, self._upgrade]
        chance.shuffle(stages)
        for stage in stages:
            stage(chance)
        poison.skip_many(self._cluster, chance.choice(self._cluster.logs), self._skips)

    def _step(self, chance: random.Random) -> None:
        steps: dict[Callable[[random.Random], None], int] = {
            self._strike: 24, self._lose_quorum: 6 if self._cluster.setup.has_groups else 2,
            self._fail_callback: 10, self._restore: 1, self._skip: 1, self._restart: 1, self._take_images: 3,
            self._suffer_gray_failure: 4, self._move_disk: 5}
        [step] = chance.choices(list(steps), list(steps.values()))
        step(chance)

    def _strike(self, chance: random.Random) -> None:
        Episode(self._cluster, self._workload, chance).play()

    def _move_disk(self, chance: random.Random) -> None:
        RoundTrip(self._cluster, self._workload, chance).play()

    def _suffer_outage(self, chance: random.Random) -> None:
        Outage(self._cluster, self._workload, chance).play()

    def _suffer_gray_failure(self, chance: random.Random) -> None:
        gray_failure.play(self._cluster, self._workload, chance)

    def _fail_callback(self, chance: random.Random) -> None:
        CallbackEpisode(self._cluster, self._workload, chance, next(self._traps)).play()

    def _lose_quorum(self, chance: random.Random) -> None:
        lost_quorum.play(self._cluster, self._workload, chance)

    def _restore(self, chance: random.Random) -> None:
        recovery.restore(self._cluster, self._workload, chance.choice(self._cluster.members))

    def _change_members(self, chance: random.Random) -> None:
        upkeep.admit_and_retire(self._cluster, upkeep.start_newcomer(self._cluster, chance), chance)

    def _upgrade(self, _: random.Random) -> None:
        upkeep.upgrade(self._cluster)

    def _skip(self, chance: random.Random) -> None:
        poison.skip_many(self._cluster, chance.choice(self._cluster.logs), chance.randint(1, 30))

    def _restart(self, _: random.Random) -> None:
        upkeep.restart_one_by_one(self._cluster)

    def _take_images(self, _: random.Random) -> None:
        self._cluster.story.tell("each volume gets an image")
        for machine in self._cluster.members:
            machine.take_image(f"its image of {time.strftime('%H:%M:%S', time.gmtime())}")


def main(setup: str, seed: str, seconds: str, skips: str, prefix: str, folder: str, *callbacks: str) -> int:
    seed = f"{seed}/{setup}"
    cluster = Cluster(SETUPS[setup], Package(pathlib.Path(prefix)), pathlib.Path(folder), random.Random(seed))
    status = report.conclude(cluster, lambda: Trial(cluster, seed, int(skips), list(callbacks)).run(float(seconds)))
    cluster.history.save(pathlib.Path(folder) / "history.edn")
    return status


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
