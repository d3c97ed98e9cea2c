"""Machines and links that stay dead, beside a lost disk. Nobody gives a command.

By docs/how-to/groups-operate.md, each group that still has a quorum must get all its replicas back while these faults
last. The other groups must follow once the machines and the link return.
"""
import functools
import random

import upkeep
from cluster import Cluster
from machine import Machine
from network import Impairment, between
from workload import Workload, name_of

STILL_SECONDS = 2  # The balancer pauses for less between two of its steps.


class Outage:
    def __init__(self, cluster: Cluster, workload: Workload, chance: random.Random) -> None:
        self._cluster, self._workload, self._chance = cluster, workload, chance
        first = chance.choice(cluster.members)
        rack = [each for each in cluster.members if each.flags[:2] == first.flags[:2]]
        self._dead = rack if chance.random() < 0.4 else [first]
        self._running = [each for each in cluster.members if each not in self._dead]
        self._link = set(chance.sample(self._running, 2))
        self._emptied = chance.choice(self._running)

    def play(self) -> None:
        cluster = self._cluster
        sound = {log: replicas - set(self._dead) for log, replicas in self._settled_placement().items()}
        with cluster.time.on_faults():
            self._suffer(sound)
        upkeep.wait_until_calm(cluster)
        cluster.story.counts["outages"] += 1

    def _suffer(self, sound: dict[int, set[Machine]]) -> None:
        """`sound` has the replicas of each group that are on running machines."""
        cluster = self._cluster
        cluster.story.tell(f"=== {_names(self._dead)} and the link between {_names(self._link)} stay dead")
        for machine in self._dead:
            machine.kill()
        ends = [each.host for each in self._link]
        cut = cluster.network.impair(Impairment(between(ends, ends), loss=1))
        # Without a whole rack, group 0 can spare a disk only once the dead machines have lost their votes.
        if len(self._dead) > 1:
            sound |= self._demand_repair(sound)
            cluster.until(self._have_dead_lost_votes, "the dead machines no longer vote in group 0")
        self._lose_disk()
        self._demand_repair({log: replicas - {self._emptied} for log, replicas in sound.items()})

        cluster.story.tell("the machines and the link return")
        cluster.network.lift(cut)
        cluster.start(*self._dead)
        upkeep.wait_until_healthy(cluster)
        cluster.until(lambda: self._voters() == {each.id for each in cluster.members}, "all machines vote in group 0")
        self._workload.read_all(cluster.members)

    def _settled_placement(self) -> dict[int, set[Machine]]:
        cluster = self._cluster

        def placement() -> dict[int, set[Machine]]:
            return {log: set(cluster.replicas_of(log)) for log in cluster.logs}

        def stays() -> dict[int, set[Machine]] | None:
            before = placement()
            cluster.within(STILL_SECONDS, lambda: None)
            return before if upkeep.is_healthy(cluster) and placement() == before else None
        return cluster.until(stays, "no group moves")

    def _lose_disk(self) -> None:
        self._cluster.story.tell(f"{self._emptied} loses its disk")
        self._emptied.kill()
        self._emptied.volume.erase()
        self._cluster.start(self._emptied)

    def _demand_repair(self, sound: dict[int, set[Machine]]) -> dict[int, set[Machine]]:
        """Returns the replicas of the groups that it has seen whole."""
        cluster, whole = self._cluster, {}
        for log, replicas in sound.items():
            if len(replicas) <= cluster.copies // 2 or replicas == self._link:
                cluster.story.tell(f"{name_of(log)} has no quorum")
                cluster.story.counts["groups without a quorum"] += 1
                continue
            whole[log] = cluster.until(functools.partial(self._replicas_if_whole, log), f"{name_of(log)} heals")
            self._workload.acknowledge(log, list(whole[log]))
        cluster.story.tell(f"all {len(whole)} groups with a quorum are whole")
        cluster.story.counts["whole groups in an outage"] += len(whole)
        return whole

    def _replicas_if_whole(self, log: int) -> set[Machine] | None:
        statuses = {each: each.status(log, patience=1) for each in self._running}
        voting = {each for each, status in statuses.items() if status.get("participation") == "active"}
        ids = ",".join(map(str, sorted(each.id for each in voting)))
        agree = all(statuses[each].get("members") == ids for each in voting)
        return voting if agree and len(voting) == self._cluster.copies and not self._link <= voting else None

    def _voters(self) -> set[int]:
        """Those of group 0, as a machine with all its links sees them."""
        witness = next(each for each in self._running if each not in self._link)
        pairs = [word.split("=", 1) for word in witness.ask("members").split("pending:")[0].split() if "=" in word]
        return {int(id) for id, facts in pairs if "voter" in facts.split(",")}

    def _have_dead_lost_votes(self) -> bool:
        return self._voters() == {each.id for each in self._running}


def _names(machines: list[Machine] | set[Machine]) -> str:
    return " and ".join(sorted(map(str, machines)))
