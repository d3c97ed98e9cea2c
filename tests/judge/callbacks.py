"""A callback of the service fails at some or all nodes, often together with another fault.

The operator first works with the faulty program. It gets a corrected one only where the manual knows no other way out.
"""
import collections
import contextlib
import random
import time

import backups
import episode
import table
import upkeep
from attendant import Attendant
from client import Failed
from cluster import Cluster
from disk_faults import DISK_FAULTS
from faults import PASSING_FAULTS
from machine import Machine
from relapse import Relapse
from scene import Fault, Scene
from traps import RELAPSE, Trap
from workload import Workload, connect, name_of

ATTEMPTS = 3  # A node avoids a call after two deaths, so the third attempt shows whether it does.
FAULTY_SECONDS = 15  # How long the operator tries at most, if only a corrected program is certain to help.
GRACE_SECONDS = 2  # After this long, the operator kills a process that does not stop.


class CallbackEpisode:
    """It leads from a healthy cluster to a healthy cluster."""

    def __init__(self, cluster: Cluster, workload: Workload, chance: random.Random, trap: Trap,
                 relapse: type[Relapse] = Relapse) -> None:
        self._cluster, self._workload, self._chance, self._trap = cluster, workload, chance, trap
        self._log, self._mark = chance.choice(cluster.logs), f"#{chance.randrange(10 ** 9)}"
        self._scene = Scene(cluster, chance, self._log)
        self._replicas = cluster.replicas_of(self._log)
        self._relapse = relapse(cluster, workload, chance, self._log) if trap.kind == RELAPSE else None
        self._hits_all = trap.kind == RELAPSE or chance.random() < 0.5
        self._victims = (cluster.members if self._hits_all
                         else chance.sample(self._replicas, chance.randrange(1, len(self._replicas))))
        self._faults = [self._draw_fault()] if chance.random() < 0.5 else []
        self._attendant = Attendant(cluster)
        self._attendant.waits_for_retry = not trap.is_lasting
        self._attendant.may_skip = trap.is_lasting and trap.callback == "apply"
        self._attendant.uses_hold = self._hits_all and chance.random() < 0.5
        self._attempts: collections.Counter[Machine] = collections.Counter()
        self._log_sizes = {each: (each.folder / "log").stat().st_size for each in self._victims}

    def play(self) -> None:
        cluster, trap = self._cluster, self._trap
        cluster.story.tell(f"=== in {name_of(self._log)}: {trap} at {', '.join(map(str, self._victims))}"
                           + "".join(f", and {type(each).__name__} at {each.victim}" for each in self._faults))
        self._prepare()
        cluster.may_vouch = self._hits_all and trap.kind == "apply" and trap.is_lasting
        with cluster.time.on_faults():
            self._strike()
            self._live_with_it()
            cluster.may_vouch = False
            self._correct()
            episode.heal(self._scene, self._workload, self._faults, self._replicas)
        cluster.may_vouch = True
        self._check_naming()
        if backup := backups.attempt(cluster, self._workload.keys, self._chance.choice(self._victims)):
            backups.verify(cluster, backup)
        if self._harms_disk():
            upkeep.wait_until_calm(cluster)
        cluster.story.counts["failing callbacks"] += 1

    def _draw_fault(self) -> Fault:
        """The manual warns that a skip cannot notice a disk that forgets meanwhile."""
        kinds = [each for each in self._chance.choice((PASSING_FAULTS, DISK_FAULTS)) if each.fits(self._cluster.setup)
                 and not (each.harm in table.MAY_FORGET and self._trap.callback == "apply" and self._trap.is_lasting)]
        return self._chance.choice(kinds)(self._scene, self._chance.choice(self._replicas))

    def _harms_disk(self) -> bool:
        return any(each.harm in table.OF_DISKS for each in self._faults)

    def _prepare(self) -> None:
        cluster, scene = self._cluster, self._scene
        if self._trap.needs_extras:
            for machine in cluster.members:
                (machine.folder / "extras").touch()
            upkeep.restart_one_by_one(cluster)
        if self._relapse:
            self._relapse.prepare()
        for machine in self._victims:
            machine.grace = GRACE_SECONDS if self._trap.mode == "hang" else None
            if self._trap.callback == "load":
                machine.ask("snapshot", self._log)
        for copies in scene.before_shared, scene.after_shared, scene.before_last:
            copies.update({each.victim: each.victim.copy_files() for each in self._faults})
            self._workload.acknowledge(self._log, self._replicas, 2)
            self._workload.read_all(self._replicas)
        for fault in self._faults:
            fault.begin()

    def _strike(self) -> None:
        cluster = self._cluster
        if self._relapse:
            self._relapse.strike(self._trap, self._mark)
        else:
            for machine in self._victims:
                self._trap.set_at(machine, self._mark)
            cluster.until(self._spring, f"the service's callback `{self._trap.callback}` is called")
        for fault in self._faults:
            fault.strike()
            fault.damage()
            cluster.within(self._chance.uniform(0, episode.LINGER_SECONDS), lambda: None)
            fault.end()
        cluster.start(*cluster.members)

    def _spring(self) -> bool:
        """Returns whether the trap has sprung at some victim."""
        self._workload.try_append(self._log, self._replicas, self._mark)
        for machine in self._victims:
            self._provoke(machine)
        return bool(self._cluster.within(2, self._sprung_at))

    def _sprung_at(self) -> list[Machine]:
        return [each for each, size in self._log_sizes.items() if self._trap.line in each.said(size)]

    def _provoke(self, machine: Machine) -> None:
        """Causes those calls that entries alone do not cause. A query goes to no other machine."""
        callback = self._trap.callback
        self._attempts[machine] += 1
        if callback == "answer":
            with contextlib.suppress(Failed), contextlib.closing(connect(machine, patience=0.5)) as connection:
                connection.query(name_of(self._log), f"1{self._mark}".encode())
        elif callback == "load" and self._chance.random() < 0.5:
            self._attendant.restart(machine, "it is to load its state")
        elif callback in ("save", "load", "digest"):
            machine.ask("verify" if callback == "digest" else "snapshot", self._log, patience=0.5)

    def _live_with_it(self) -> None:
        cluster, attendant = self._cluster, self._attendant
        if self._needs_correction():
            end = time.monotonic() + FAULTY_SECONDS
            cluster.until(lambda: self._serves() or time.monotonic() > end
                          or max(attendant.starts.values(), default=0) > 2 * ATTEMPTS, "the operator gives up")
        else:
            cluster.until(lambda: self._serves() or (self._trap.kind == RELAPSE and attendant.refusals >= ATTEMPTS),
                          f"all nodes serve despite `{self._trap}`")
        cluster.story.tell(f"the trap has sprung at {', '.join(map(str, self._sprung_at())) or 'no node'}")

    def _needs_correction(self) -> bool:
        """A node avoids only some calls. One with a damaged disk needs another's state, and cannot agree to a skip."""
        avoided = ("apply", "answer", "digest", *(() if self._cluster.setup.has_database else ("save",)))
        return self._harms_disk() or (self._trap.is_lasting and self._trap.callback not in avoided)

    def _serves(self) -> bool:
        if not self._attendant.attend() or any(map(self._is_stuck, self._victims)):
            return False
        replicas = self._cluster.replicas_of(self._log)
        if len(replicas) < self._cluster.copies or not all(self._workload.try_append(self._log, [each])
                                                           for each in replicas):
            return False
        due = [each for each in self._victims if self._trap.is_lasting and self._attempts[each] < ATTEMPTS]
        for machine in due:
            self._provoke(machine)
        return not due

    def _is_stuck(self, machine: Machine) -> bool:
        return self._trap.mode == "hang" and self._trap.line in machine.said()

    def _check_naming(self) -> None:
        """A node whose disk is harmed may lose its notes. The loading of a snapshot on trial counts as saving."""
        trap, stalls = self._trap, self._attendant.stalls
        if stalls and not stalls & {trap.callback, "save" if trap.callback == "load" else trap.callback}:
            self._cluster.unnamed.append(f"`{trap}` was shown as stall={','.join(sorted(stalls))}")
        if trap.mode in ("die", "kill") and not self._harms_disk():
            self._cluster.unnamed += [f"`{trap}` at {each}" for each in self._sprung_at()
                                      if "last process died" not in each.said(self._log_sizes[each])]

    def _correct(self) -> None:
        """A trap that has sprung once needs no correction, so then only the nodes with a reason are restarted."""
        cluster, trap = self._cluster, self._trap
        for machine in cluster.members:
            trap.remove_at(machine)
            (machine.folder / "extras").unlink(missing_ok=True)
        cluster.within(0.5, lambda: None)  # A call that has just read its trap may still fail.
        is_corrected = trap.is_lasting or self._harms_disk()
        if is_corrected:
            cluster.install_program(self._victims)
        for machine in self._victims:
            if is_corrected:
                self._attendant.restart(machine, "the program is corrected")
            elif self._is_stuck(machine) or machine.exit_status() is not None:
                self._attendant.restart(machine, "its trap has sprung late")
            elif "cannot save its state" in machine.said():
                self._attendant.restart(machine, "it says that it cannot save its state")
            machine.excuse = machine.grace = None
        if not is_corrected:
            cluster.until(self._attendant.follow_wait, "`synod wait` succeeds")
