"""One pair of faults, from a healthy cluster to a healthy cluster.

All members get some entries. Then a minority leaves, so that the last entries are on as few disks as possible, and
both faults strike those disks' machines just after an acknowledgement. The nodes return one by one, mostly those first
that know least, while the clients and the operator go on working.
"""
import dataclasses
import random
from collections.abc import Callable

import absence
import backups
import recovery
import table
import upkeep
from cluster import Cluster
from disk_faults import DISK_FAULTS
from faults import FAULTS
from machine import Machine
from scene import Fault, Scene
from table import Harm
from workload import Workload, name_of

LINGER_SECONDS = 3  # How long a cluster that has a part of its nodes back may try to serve.
REFUSAL_SECONDS = 25  # After this long without service, the operator recovers a cluster that may need it.

Pair = tuple[type[Fault], type[Fault]]


@dataclasses.dataclass(frozen=True)
class _Return:
    machine: Machine
    end_cause: Callable[[], object]
    rank: float  # The lowest comes first.


class Episode:
    def __init__(self, cluster: Cluster, workload: Workload, chance: random.Random, pair: Pair | None = None) -> None:
        """Without a pair, it draws one."""
        self._cluster, self._workload, self._chance = cluster, workload, chance
        self._scene = Scene(cluster, chance, chance.choice(cluster.logs))
        replicas = cluster.replicas_of(self._scene.log)
        chance.shuffle(replicas)
        if chance.random() < 0.5:
            replicas.sort(key=lambda each: each is not cluster.last_touched)
        self._holders = replicas[:len(replicas) - (cluster.minority if chance.random() < 0.85 else 0)]
        self._absent = replicas[len(self._holders):]
        self._faults = self._draw_pair(pair)
        self._victims = list(dict.fromkeys(each.victim for each in self._faults))

    def play(self) -> None:
        story = self._cluster.story
        story.tell(f"=== in {name_of(self._scene.log)}: "
                   + " and ".join(f"{type(each).__name__} at {each.victim}" for each in self._faults))
        self._share_entries()
        with self._cluster.time.on_faults():
            returns = [_Return(each, absence.send_away(self._cluster, each, self._chance), self._chance.random())
                       for each in self._absent]
            self._strike()
            for fault in self._faults:
                knowledge = 0.4 if fault.harm in table.OF_DISKS else 0.8  # That of the absent nodes is 0.
                returns.append(_Return(fault.victim, fault.end, knowledge + self._chance.random()))
            backup = self._bring_back(sorted(returns, key=lambda each: each.rank))
            heal(self._scene, self._workload, self._faults, self._holders + self._absent)
        if backup:
            backups.verify(self._cluster, backup)
        if any(each.harm in table.OF_DISKS for each in self._faults):
            upkeep.wait_until_calm(self._cluster)
        story.counts["pairs of faults"] += 1

    def _draw_pair(self, given: Pair | None) -> list[Fault]:
        kinds = [each for each in FAULTS + DISK_FAULTS if each.fits(self._cluster.setup)]
        while True:
            first, second = given or self._chance.choices(kinds, [each.weight for each in kinds], k=2)
            place = self._holders[0 if self._chance.random() < 0.25 else 1]
            pair = [first(self._scene, self._holders[0]), second(self._scene, place)]
            # Two faults of one disk would undo each other.
            are_distinct = place is not self._holders[0] or not {first.harm, second.harm} <= table.OF_DISKS
            if are_distinct and table.is_survived(_blows_of(pair), self._cluster.minority):
                return pair

    def _share_entries(self) -> None:
        scene, members = self._scene, self._cluster.members
        scene.before_shared = {each: each.copy_files() for each in self._victims}
        self._workload.acknowledge(scene.log, self._holders, 3)
        if self._chance.random() < 0.2:
            self._take_snapshot(self._chance.choice(self._victims))
        scene.after_shared = {each: each.copy_files() for each in self._victims}
        self._workload.acknowledge(scene.log, self._holders)
        self._workload.read_all(members)

    def _take_snapshot(self, machine: Machine) -> None:
        self._cluster.story.tell(f"a snapshot at {machine} says: {machine.ask('snapshot', self._scene.log)}")

    def _strike(self) -> None:
        scene, workload = self._scene, self._workload
        workload.acknowledge(scene.log, self._holders)
        for fault in self._faults:
            fault.begin()
        workload.acknowledge(scene.log, self._holders, self._chance.randint(1, 8))
        workload.pause()
        scene.before_last = {each: each.copy_files() for each in self._victims}
        workload.acknowledge(scene.log, self._holders)
        for fault in self._faults:
            fault.strike()
        for fault in self._faults:
            fault.damage()
        workload.resume()

    def _bring_back(self, returns: list[_Return]) -> backups.Backup | None:
        """Between the returns, the operator tries to back a victim up, until that succeeds."""
        cluster, backup = self._cluster, None
        subject = max(self._faults, key=lambda each: each.harm is not Harm.NONE).victim
        for each in returns:
            cluster.story.tell(f"{each.machine} returns")
            each.end_cause()
            cluster.start(each.machine)
            if each.machine.is_up:
                cluster.until(each.machine.status, f"{each.machine} answers at its admin port")
            self._ask_damaged_nodes()
            cluster.within(LINGER_SECONDS, self._serves)
            if subject.is_up and not backup:
                backup = backups.attempt(cluster, self._workload.keys, subject)
        cluster.start(*cluster.members)
        return backup

    def _ask_damaged_nodes(self) -> None:
        """They need not answer before they are repaired, but what they answer must be right."""
        for fault in self._faults:
            if fault.harm in table.OF_DISKS and fault.victim.is_up:
                self._cluster.story.counts["reads at damaged nodes"] += 1
                if self._workload.try_read(self._scene.log, fault.victim):
                    self._cluster.story.tell(f"{fault.victim} answers a read")

    def _serves(self) -> bool:
        running = [each for each in self._holders + self._absent if each.is_up]
        return bool(running) and self._workload.try_append(self._scene.log, running)


def heal(scene: Scene, workload: Workload, faults: list[Fault], replicas: list[Machine]) -> None:
    """The faults have ended, and all members are started."""
    cluster = scene.cluster
    cluster.until(lambda: all(each.status() for each in cluster.members), "all nodes have started")
    if _may_refuse(cluster, faults) and not cluster.within(REFUSAL_SECONDS, lambda: upkeep.is_healthy(cluster)):
        for machine in replicas:
            cluster.story.tell(f"{machine} says: {machine.status(scene.log).get('detail')}")
        recovery.recover(cluster, workload, scene.chance.choice(replicas))
    for fault in faults:
        fault.finish()
    demand_all_entries(cluster, workload)


def demand_all_entries(cluster: Cluster, workload: Workload) -> None:
    upkeep.wait_until_healthy(cluster)
    for log in cluster.logs:
        workload.acknowledge(log, cluster.members)
    workload.read_all(cluster.members)
    cluster.story.tell("the cluster is healthy, and all nodes have all entries")


def _may_refuse(cluster: Cluster, faults: list[Fault]) -> bool:
    has_unsure_node = any(each.raises_doubt for each in faults)
    needs_spare_vote = has_unsure_node and any(upkeep.files_set_aside(each.victim) for each in faults)
    return table.may_need_recovery(_blows_of(faults), cluster.minority, needs_spare_vote)


def _blows_of(faults: list[Fault]) -> table.Blows:
    return [(each.harm, each.victim) for each in faults]
