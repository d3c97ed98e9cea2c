"""The leader acknowledges an entry before any other node tries it, and is killed. Then the entry fails everywhere.

Only the leader's notes in /dev/shm show that the entry has taken effect, and must not be skipped. So these notes
often get lost, or the disk returns to a computer whose notes are from before the entry.
"""
import enum
import random

import upkeep
from cluster import Cluster
from machine import Machine
from traps import Trap
from workload import Workload


class Sequel(enum.Enum):
    RESTART = "it keeps its computer"
    CONTAINER = "it gets a new container"
    REBOOT = "its computer reboots"
    RETURN = "its disk returns to its earlier computer"


class Relapse:
    sequels = list(Sequel)

    def __init__(self, cluster: Cluster, workload: Workload, chance: random.Random, log: int) -> None:
        self._cluster, self._workload, self._log = cluster, workload, log
        self._sequel = chance.choice(self.sequels)

    def prepare(self) -> None:
        """Any replica may come to lead, so all of them move. They are killed, because a clean stop takes the notes."""
        if self._sequel is Sequel.RETURN:
            self._cluster.story.tell("the replicas are killed, and their disks move to their other computers")
            for machine in self._cluster.replicas_of(self._log):
                machine.move_disk()
            self._cluster.start(*self._cluster.members)
            upkeep.wait_until_healthy(self._cluster)

    def strike(self, trap: Trap, mark: str) -> None:
        cluster = self._cluster
        witness = cluster.leader_of(self._log)
        for machine in cluster.members:
            if machine is not witness:
                trap.set_at(machine, mark)
        is_acknowledged = self._workload.try_append(self._log, [witness], mark)
        witness.kill()
        trap.set_at(witness, mark)
        self.after_kill(witness)
        cluster.story.tell(f"{witness} {'acknowledges' if is_acknowledged else 'gets'} the entry, and is killed; "
                           f"{self._sequel.value}")

    def after_kill(self, witness: Machine) -> None:
        if self._sequel is Sequel.CONTAINER:
            witness.computer.empty_memory()
        elif self._sequel is Sequel.REBOOT:
            witness.reboot()
        elif self._sequel is Sequel.RETURN:
            witness.move_disk()
