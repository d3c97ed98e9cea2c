"""The life of one cluster: it is founded, grows old, and is struck until the time is over.

main.py starts this program in a network namespace of its own: trial.py SETUP SEED SECONDS SKIPS PREFIX FOLDER
Further words are those of --callbacks.
"""
import itertools
import os
import pathlib
import random
import resource
import sys
import threading
import time
import traceback
from collections.abc import Callable

import gray_failure
import lost_quorum
import poison
import recovery
import traps
import upkeep
from callbacks import CallbackEpisode
from cluster import Cluster
from episode import Episode
from outage import Outage
from package import Package
from setups import SETUPS
from story import Guilty, Verdict
from workload import Workload


class Trial:
    def __init__(self, cluster: Cluster, seed: str, skips: int, callbacks: list[str]) -> None:
        self._cluster, self._seed, self._skips = cluster, seed, skips
        self._workload = Workload(cluster, random.Random(f"{seed}/clients"))
        self._has_only_traps, self._traps = bool(callbacks), traps.deal(callbacks, random.Random(f"{seed}/traps"))

    def run(self, end: float) -> None:
        """Each step has its own generator, so that the timing of one does not change what the next draws."""
        upkeep.found(self._cluster)
        self._workload.resume()
        self._grow_old(random.Random(f"{self._seed}/youth"))
        usual = self._suffer_outage if self._cluster.setup.heals else self._step
        step = self._fail_callback if self._has_only_traps else usual
        for number in itertools.count():
            step(random.Random(f"{self._seed}/{number}"))
            if time.monotonic() > end:
                break
        self._workload.drain()
        self._workload.read_all(self._cluster.members)
        if self._cluster.unnamed:
            raise Guilty(Verdict.UNNAMED, "; ".join(self._cluster.unnamed))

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
            self._suffer_gray_failure: 4}
        [step] = chance.choices(list(steps), list(steps.values()))
        step(chance)

    def _strike(self, chance: random.Random) -> None:
        Episode(self._cluster, self._workload, chance).play()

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
    """Prints one line if Synod has passed. The status is 1 if it has not, and 2 if the judge itself has failed."""
    began, seed = time.monotonic(), f"{seed}/{setup}"
    cluster = Cluster(SETUPS[setup], Package(pathlib.Path(prefix)), pathlib.Path(folder), random.Random(seed))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))  # The traps abort many processes.
    threading.excepthook = _end_after_error_in_thread
    try:
        Trial(cluster, seed, int(skips), list(callbacks)).run(began + float(seconds))
        counts = {"acknowledged entries": cluster.history.acknowledged, **cluster.story.counts}
        print(f"passed in {time.monotonic() - began:.0f} s;", ", ".join(f"{name}: {n}" for name, n in counts.items()))
        return 0
    except Guilty as guilt:
        _note_statuses(cluster)
        print(f"{cluster.story.path.read_text()}FAILED after {time.monotonic() - began:.0f} s: {guilt}")
        return 1
    except Exception:
        print(f"{cluster.story.path.read_text()}{traceback.format_exc()}FAILED: the judge itself has an error")
        return 2
    finally:
        cluster.history.save(pathlib.Path(folder) / "history.edn")
        for machine in cluster.members:
            machine.kill()


def _note_statuses(cluster: Cluster) -> None:
    for machine in cluster.members:
        lines = [machine.ask("status", log) for log in sorted({0, *cluster.logs})]
        (machine.folder / "status").write_text("\n".join([*lines, str(machine.synod("wait", patience=1)), ""]))


def _end_after_error_in_thread(error: threading.ExceptHookArgs) -> None:
    """Without its clients or its network, a trial would show nothing."""
    traceback.print_exception(error.exc_value)
    os._exit(2)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
