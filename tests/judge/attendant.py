"""What the operator does about a failing program, by docs/how-to/symptoms.md and the nodes' messages."""
import collections
import re

import upkeep
from cluster import Cluster
from machine import Machine


class Attendant:
    """It knows nothing of the traps. So a node that hangs without saying so stays as it is, and fails the run."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self.starts: collections.Counter[Machine] = collections.Counter()
        self.waits_for_retry = False  # Whether it leaves an entry that has thrown to the node.
        self.may_skip = False
        self.uses_hold = False  # Whether it prepares the skip of a hanging entry with --hold-before.
        self.refusals = 0  # Of skips, because a node has applied the entry or may have.
        self.stalls: set[str] = set()  # The values of `stall` that it has seen.
        self._restarted: set[Machine] = set()
        self._last_answer = ""

    def attend(self) -> bool:
        """Looks after each member once, and returns whether none of them needed that."""
        self._cluster.check()
        return not [each for each in self._cluster.members if self._attend_to(each)]

    def follow_wait(self) -> bool:
        """Returns whether `synod wait` succeeds. It may ask for the restart of a node that has failed before."""
        answers = [each.synod("wait", patience=1) for each in self._cluster.members]
        for machine in self._cluster.members:
            if any(f"{machine} could not read an entry" in str(each) for each in answers):
                self.restart(machine, "`synod wait` advises that")
        return all(answers)

    def restart(self, machine: Machine, why: str, *flags: str) -> None:
        self._cluster.check()
        self._cluster.story.tell(f"{machine} is restarted: {' '.join([why, *flags])}")
        machine.stop()
        usual, machine.flags = machine.flags, [*machine.flags, *flags]
        self._cluster.start(machine)
        machine.flags = usual
        self.starts[machine] += 1

    def _attend_to(self, machine: Machine) -> bool:
        if (ending := machine.exit_status()) is not None:
            self.restart(machine, f"it has ended with status {ending}")
            return True
        own = machine.status(patience=2)
        groups = {log: machine.status(log, patience=2) for log in self._cluster.logs if log and own}
        for log, status in {0: own, **groups}.items():
            if "stall" in status:
                self._end_stall(machine, log, status)
                return True
            if "failed_round" in status:
                self._end_failure(machine, log, status)
                return True
        # Only the log tells of a reader that hangs, and of a hang before the admin port opens.
        warning = "has kept a reader of the database" if own else "has not ended since"
        if warning in machine.said():
            self.restart(machine, f"its log says `{warning}`")
            return True
        return not own

    def _end_stall(self, machine: Machine, log: int, status: dict[str, str]) -> None:
        self.stalls.add(status["stall"])
        flags: list[str] = []
        if status["stall"] == "apply" and self.may_skip and machine in self._restarted:
            if self.uses_hold:
                flags = ["--hold-before", status["stall_round"], *(["--set", f"watch.hold_group={log}"] if log else [])]
            else:
                self._skip(machine, log, status["stall_round"])
        self._restarted.add(machine)
        self.restart(machine, f"it shows stall={status['stall']}", *flags)

    def _end_failure(self, machine: Machine, log: int, status: dict[str, str]) -> None:
        """The advice names a restart before a skip."""
        if self.waits_for_retry and status["failure"] == "threw":
            return
        if machine not in self._restarted:
            self._restarted.add(machine)
            self.restart(machine, f"it shows failure={status['failure']} in round {status['failed_round']}")
        elif self.may_skip:
            self._skip(machine, log, status["failed_round"])

    def _skip(self, machine: Machine, log: int, round: str) -> None:
        answer = upkeep.ask_to_skip(self._cluster, machine, log, round)
        if answer != self._last_answer:
            self._cluster.story.tell(f"`synod skip {round}` at {machine} says: {answer}")
        self._last_answer = answer
        self._cluster.story.counts["skips"] += answer.startswith("ok")
        self.refusals += bool(re.search("has applied it|cannot tell what it applied|lost .*its journal", answer))
