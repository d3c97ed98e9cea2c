"""The machines of one cluster, how they are started, and how to wait for them."""
import itertools
import pathlib
import random
import shutil
import subprocess
import time
from collections.abc import Callable
from typing import TypeVar

import releases
from computer import Computer
from history import History
from machine import PATIENCE, PEER_PORT, Answer, Machine
from network import Impairment, Network, between
from package import Package
from setups import Setup
from story import Guilty, Story, Verdict
from timekeeper import Timekeeper

NAME = "judge"
IDS = range(1, 8)  # A member's id is also its host in the network.
ISOLATED = 100  # The host on which backups are tried.

Found = TypeVar("Found")


class Cluster:
    """A *log* is the number of a group, or 0 for the only log of a cluster without groups."""

    def __init__(self, setup: Setup, package: Package, folder: pathlib.Path, chance: random.Random) -> None:
        self.setup, self._package, self._folder = setup, package, folder
        self.story, self.history, self.time = Story(folder / "story.txt"), History(), Timekeeper()
        self.network = Network([*IDS, ISOLATED], random.Random(chance.random()))
        self.network.impair(Impairment(between([ISOLATED], IDS), loss=1))
        self.logs = [1, 2, 3] if setup.has_groups else [0]
        self.size = 5 if setup.has_groups else chance.choice(setup.sizes)  # Except while the members change.
        self.copies = chance.choice((3, 4)) if setup.has_groups else self.size  # Of each log.
        if setup.heals:
            self.logs, self.size, self.copies = list(range(1, 13)), 6, 3
        self.id: str | None = None  # For --cluster-id.
        self.release = 0  # Of the service.
        self.may_vouch = True  # Whether the operator knows that no node can have applied an entry that fails.
        self.unnamed: list[str] = []  # Causes that no message has named. They fail the run only at its end.
        self.read_restored_node: Callable[[], None] | None = None  # While a backup is tried on the isolated host.
        self._serial = itertools.count(1)
        self._file = folder.resolve() / f"{NAME}.pem"
        subprocess.run([package.command, "cert", "cluster", self._file, NAME], stdout=subprocess.DEVNULL, check=True)
        self.members: list[Machine] = []
        for id in IDS[:self.size]:
            self.members.append(self.new_machine(id))
        self.last_touched = self.members[0]  # Where the operator has last repaired or changed something.

    @property
    def minority(self) -> int:
        """How many machines each log can spare."""
        return (self.copies - 1) // 2

    def new_machine(self, id: int, host: int | None = None) -> Machine:
        folder = self._folder / f"{'node' if host is None else 'trial'}-{id}-{next(self._serial)}"
        machine = Machine(id, host or id, folder, self._package, self.network, self._new_computers(), self._file)
        if self.setup.has_groups:
            racks = [["--rack", f"rack{number}"] for number in range(self.copies)]
            machine.flags = [*min(racks, key=lambda rack: sum(each.flags[:2] == rack for each in self.members))]
        return machine

    def start(self, *machines: Machine, cluster_id: str | None = None) -> None:
        for machine in machines:
            listed = {each.id: f"{each.id}={each.address}:{PEER_PORT}" for each in [*self.members, machine]}
            identity = cluster_id or self.id
            machine.start([self.setup.state, str(self.release), "--name", NAME, "--cluster", ",".join(listed.values()),
                           *self.setup.flags, *self.setup.own_flags,
                           *(["--cluster-id", identity] if identity else [])])

    def install_program(self, machines: list[Machine]) -> None:
        """They get another program file for their next starts, so that they try the calls again that they avoid."""
        program = shutil.copy(self._package.service, self._folder / f"lists-{next(self._serial)}")
        for machine in machines:
            machine.program = program
        for unused in set(self._folder.glob("lists-*")) - {each.program for each in self.members}:
            unused.unlink()

    def cut_off(self, machine: Machine) -> Impairment:
        """From the other nodes, but not from the clients."""
        return self.network.impair(Impairment(between([machine.host], IDS), loss=1))

    def replicas_of(self, log: int) -> list[Machine]:
        """The machines that run a node of it now."""
        return [each for each in self.members if each.status(log)]

    def leader_of(self, log: int) -> Machine:
        def leader() -> Machine | None:
            return next((each for each in self.members if each.status(log).get("status") == "leading"), None)
        return self.until(leader, f"a node leads log {log}")

    def sqlite_releases(self) -> list[str]:
        """Those that the members run with now."""
        return releases.named_in(each.said() for each in self.members)

    def check(self) -> None:
        """Raises what has gone wrong in the background."""
        if self.history.guilt:
            raise self.history.guilt
        for machine in self.members:
            if (status := machine.exit_status()) is not None and not machine.is_excused():
                last_lines = (machine.folder / "log").read_text(errors="replace").splitlines()[-3:]
                raise Guilty(Verdict.NODE_ENDED, "\n".join([f"{machine}, with status {status}", *last_lines]))

    def within(self, seconds: float, condition: Callable[[], Found | None]) -> Found | None:
        """The first true value of `condition()`, or None if there is none in time."""
        end, pause = time.monotonic() + seconds, 0.005
        while True:
            found = condition()
            self.check()
            if found or time.monotonic() > end:
                return found or None
            time.sleep(pause := min(2 * pause, 0.3))

    def until(self, condition: Callable[[], Found | None], what: str) -> Found:
        if found := self.within(PATIENCE, condition):
            return found
        raise Guilty(Verdict.NO_SERVICE, f"not in {PATIENCE} s: {what}")

    def insist(self, machine: Machine, *words: object) -> Answer:
        """Repeats a command that the manual allows to repeat, until it succeeds."""
        answers: list[Answer] = []

        def succeeds() -> Answer:
            answers.append(machine.synod(*words, patience=PATIENCE // 2))
            return answers[-1]
        if not self.within(PATIENCE, succeeds):
            raise Guilty(Verdict.PROCEDURE_FAILED, f"`synod {' '.join(map(str, words))}` at {machine}: {answers[-1]}")
        return answers[-1]

    def _new_computers(self) -> tuple[Computer, Computer]:
        """They differ in their releases of SQLite, and the first has the one that fewer members run with."""
        choices = [None, self._package.second_sqlite if self.setup.has_database else None]
        choices.sort(key=lambda libraries: sum(each.computer.libraries == libraries for each in self.members))
        return Computer(choices[0]), Computer(choices[1])
