"""Faults of processes, programs and the network. disk_faults.py has the others."""
import upkeep
from middlebox import Treatment
from network import CLIENTS, Impairment, between
from poison import Poisoner
from scene import Fault
from table import Harm


class Crash(Fault):
    weight = 2

    def strike(self) -> None:
        self.victim.kill()
        self.tell("is killed")


class CrashOfAll(Fault):
    def strike(self) -> None:
        for machine in self.cluster.members:
            machine.freeze()
        for machine in self.cluster.members:
            machine.kill()
        self.tell("is killed, with all others")


class Reboot(Fault):
    raises_doubt = True

    def strike(self) -> None:
        self.victim.reboot()
        self.tell("reboots")


class NewContainer(Fault):
    raises_doubt = True

    def strike(self) -> None:
        self.victim.kill()
        self.victim.computer.empty_memory()
        self.tell("is killed, and gets a new container")


class RebootOfAll(Fault):
    raises_doubt = True

    def strike(self) -> None:
        for machine in self.cluster.members:
            machine.freeze()
        for machine in self.cluster.members:
            machine.reboot()
        self.tell("reboots, with all others")


class Hang(Fault):
    def strike(self) -> None:
        self.victim.freeze()
        self.tell("hangs")

    def end(self) -> None:
        self.victim.thaw()


class MissingVolumes(CrashOfAll):
    """All nodes start without their volumes. If they found a cluster, the clients will see its history."""
    raises_doubt = True

    def end(self) -> None:
        members = self.cluster.members
        self.tell("starts without its volume, like all others")
        for machine in members:
            machine.kill()
        places = [each.volume.move_away() for each in members]
        self.cluster.start(*members)
        self.cluster.within(5, lambda: None)
        for machine, place in zip(members, places):
            machine.kill()
            machine.volume.move_back(place)


class _NetworkFault(Fault):
    def impair(self, impairment: Impairment, text: str) -> None:
        self._impairment = self.cluster.network.impair(impairment)
        self.tell(text)

    def peers(self) -> list[int]:
        return [each.host for each in self.cluster.members if each is not self.victim]

    def end(self) -> None:
        self.cluster.network.lift(self._impairment)


class Isolation(_NetworkFault):
    """The clients still reach the victim."""
    weight = 2

    def strike(self) -> None:
        self.impair(Impairment(between([self.victim.host], self.peers()), loss=1), "is cut off")


class PartialCut(_NetworkFault):
    def strike(self) -> None:
        links = sorted(between([self.victim.host], [*self.peers(), CLIENTS]))
        cut = self.chance.sample(links, len(links) // 3)
        self.impair(Impairment(frozenset(cut), loss=1), f"loses the links {cut}")


class LossyLinks(_NetworkFault):
    def begin(self) -> None:
        loss = self.chance.uniform(0.02, 0.15)
        self.impair(Impairment(between([self.victim.host], [*self.peers(), CLIENTS]), loss=loss),
                    f"loses {loss:.0%} of its packets")


class SlowLinks(_NetworkFault):
    def begin(self) -> None:
        delay = self.chance.uniform(0.01, 0.1)
        self.impair(Impairment(between([self.victim.host], self.peers()), delay=delay, jitter=delay),
                    f"has packets delayed by {delay * 1000:.0f} ms and more")


class ForgottenConnections(Fault):
    """Nothing ends this fault, so the nodes must dial again by themselves."""
    treatment = Treatment.FORGOTTEN

    def strike(self) -> None:
        links = between([self.victim.host], [each.host for each in self.cluster.members])
        self.cluster.network.middlebox.lose_connections(links, self.treatment)
        self.tell(f"has its open connections {self.treatment.name.lower()}")


class WedgedProxy(ForgottenConnections):
    treatment = Treatment.SWALLOWED


class FailingEntry(Fault):
    """An entry throws at every node, so the operator must skip it."""

    def begin(self) -> None:
        self._poisoner = Poisoner(self.cluster, self.scene.log, self.victim)

    def strike(self) -> None:
        self._poisoner.send(1)
        self.tell("gets an entry that throws")

    def finish(self) -> None:
        self._poisoner.finish()


class FaultyProgram(Fault):
    """Each entry throws, but only at the victim."""
    harm = Harm.WRONG_STATE
    weight = 2

    def begin(self) -> None:
        (self.victim.folder / "faulty").touch()
        self.tell("fails at each entry")

    def end(self) -> None:
        self.victim.stop()
        (self.victim.folder / "faulty").unlink(missing_ok=True)


class ChangeOfMembers(Fault):
    harm = Harm.MEMBERS_CHANGE

    def begin(self) -> None:
        self._newcomer = upkeep.start_newcomer(self.cluster, self.chance)
        answer = self.victim.synod(*upkeep.words_to_add(self._newcomer), patience=1)
        self.tell(f"is asked to add {self._newcomer}, and says: {answer}")

    def finish(self) -> None:
        upkeep.admit_and_retire(self.cluster, self._newcomer, self.chance)


# These end without any work of the operator.
PASSING_FAULTS: list[type[Fault]] = [Crash, CrashOfAll, Hang, Isolation, PartialCut, LossyLinks, SlowLinks,
                                     ForgottenConnections, WedgedProxy]
FAULTS: list[type[Fault]] = [Crash, CrashOfAll, Reboot, NewContainer, RebootOfAll, Hang, MissingVolumes,
                             Isolation, PartialCut, LossyLinks, SlowLinks,
                             ForgottenConnections, WedgedProxy, FailingEntry, FaultyProgram, ChangeOfMembers]
