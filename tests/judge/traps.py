"""The ways in which the service's callbacks can fail. service/traps.hpp is the other side."""
import dataclasses
import itertools
import random
from collections.abc import Iterator

from machine import Machine

CALLBACKS = ("apply", "answer", "save", "load", "digest", "voter", "hook", "handler", "observer")
RELAPSE = "relapse"  # One node acknowledges an entry and is killed. From then on, apply() fails for it everywhere.
MODES = ("throw", "die", "hang", "kill")
FREQUENCIES = ("once", "always")
WORDS = ((*CALLBACKS, RELAPSE), MODES, FREQUENCIES)


@dataclasses.dataclass(frozen=True)
class Trap:
    kind: str  # A callback, or RELAPSE.
    mode: str
    frequency: str

    def __str__(self) -> str:
        return f"{self.kind} {self.mode} {self.frequency}"

    @property
    def callback(self) -> str:
        return "apply" if self.kind == RELAPSE else self.kind

    @property
    def is_lasting(self) -> bool:
        return self.frequency == "always"

    @property
    def needs_extras(self) -> bool:
        """Whether the service must start with its voter, decorations and observer."""
        return self.callback in ("digest", "voter", "hook", "handler", "observer")

    @property
    def may_end_process(self) -> bool:
        """A node does not catch all exceptions, and does not start with a state that it cannot load."""
        if self.mode == "throw":
            return self.callback in ("load", "hook", "handler", "observer")
        return self.mode != "hang"

    @property
    def line(self) -> str:
        """The service prints this when the trap springs."""
        return f"the trap springs: {self.callback} {self.mode}"

    def set_at(self, machine: Machine, mark: str) -> None:
        """In apply() and answer(), it springs only for an entry or a query that ends with `mark`."""
        machine.excuse = self.line if self.may_end_process else None
        draft = machine.folder / "next-trap"
        draft.write_text(f"{self.mode} {self.frequency} {mark if self.callback in ('apply', 'answer') else ''}")
        draft.replace(machine.folder / f"trap-{self.callback}")

    def remove_at(self, machine: Machine) -> None:
        (machine.folder / f"trap-{self.callback}").unlink(missing_ok=True)


def deal(words: list[str], chance: random.Random) -> Iterator[Trap]:
    """Yields each trap once before it repeats any. `words` narrow down the lists of WORDS in which they occur."""
    choices = [[word for word in each if word in words] or each for each in WORDS]
    deck = list(itertools.starmap(Trap, itertools.product(*choices)))
    chance.shuffle(deck)
    return itertools.cycle(deck)
