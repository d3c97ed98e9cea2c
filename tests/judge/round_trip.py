"""A disk moves to another computer and back, as in a fail-over with shared storage. Mostly it returns rolled back.

The first computer has not rebooted, so all that it remembers fits the rolled-back volume. A minority has missed the
entries in between, and gets the chance to go on with that volume before the nodes return that know better.
"""
import random

import absence
import episode
import upkeep
from cluster import Cluster
from volume import Image
from workload import Workload, name_of


class RoundTrip:
    """It leads from a healthy cluster to a healthy cluster, and at most one disk forgets."""

    def __init__(self, cluster: Cluster, workload: Workload, chance: random.Random) -> None:
        self._cluster, self._workload, self._chance = cluster, workload, chance
        self._log = chance.choice(cluster.logs)
        replicas = cluster.replicas_of(self._log)
        chance.shuffle(replicas)
        self._absent, self._holders = replicas[:cluster.minority], replicas[cluster.minority:]
        self._mover = self._holders[0]

    def play(self) -> None:
        cluster = self._cluster
        cluster.story.tell(f"=== in {name_of(self._log)}: the disk of {self._mover} moves there and back")
        with cluster.time.on_faults():
            # Beside an absent minority, the cluster may wait for it. Otherwise it admits the moved node first.
            is_admitted = self._chance.random() < 0.5
            if is_admitted:
                image = self._move_there()
                upkeep.wait_until_healthy(cluster)
            returns = [absence.send_away(cluster, each, self._chance) for each in self._absent]
            if is_admitted:
                self._workload.acknowledge(self._log, self._holders, 3)
            else:
                image = self._move_there()
                self._offer_entry()
            self._move_back(image)
            for bring_back in returns:
                bring_back()
            cluster.story.tell("the absent nodes return")
            self._offer_entry()
            cluster.story.tell("all nodes return")
            cluster.start(*cluster.members)
            episode.demand_all_entries(cluster, self._workload)
        upkeep.wait_until_calm(cluster)
        cluster.story.counts["disks moved there and back"] += 1

    def _move_there(self) -> Image:
        """Returns the volume as it has left."""
        self._chance.choice((self._mover.kill, self._mover.stop))()
        image = self._mover.volume.take_image("its departure")
        self._mover.move_disk()
        self._cluster.start(self._mover)
        self._cluster.story.tell(f"{self._mover} runs on its other computer")
        return image

    def _move_back(self, image: Image) -> None:
        for machine in self._holders:
            machine.kill()
        self._cluster.story.tell(f"{' and '.join(map(str, self._holders))} are killed, and the disk moves back")
        if self._chance.random() < 0.75:
            self._mover.volume.roll_back(image)
            self._cluster.story.tell(f"{self._mover}: its volume is rolled back to {image.occasion}")
        image.discard()
        self._mover.move_disk()
        self._cluster.start(self._mover)

    def _offer_entry(self) -> None:
        """The nodes that run may refuse it. What they answer must be right."""
        running = [each for each in self._holders + self._absent if each.is_up]
        is_taken = self._cluster.within(episode.LINGER_SECONDS, lambda: self._workload.try_append(self._log, running))
        self._cluster.story.tell(f"the cluster {'takes an entry' if is_taken else 'waits'}")
