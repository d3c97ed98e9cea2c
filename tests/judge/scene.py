"""What a fault may know and use when it strikes, and the base of all faults."""
import dataclasses
import pathlib
import random

from cluster import Cluster
from machine import Machine
from setups import Setup
from table import Harm
from volume import Copy, Write, writes_between


@dataclasses.dataclass
class Scene:
    cluster: Cluster
    chance: random.Random
    log: int  # It gets the last acknowledged entry before the strike.
    # Copies of the victims' files: around some entries that all members hold, and just before that last entry.
    before_shared: dict[Machine, Copy] = dataclasses.field(default_factory=dict)
    after_shared: dict[Machine, Copy] = dataclasses.field(default_factory=dict)
    before_last: dict[Machine, Copy] = dataclasses.field(default_factory=dict)

    def earlier_writes(self, machine: Machine) -> list[Write]:
        """Those that the machine made for the shared entries, and has not replaced since."""
        now = machine.copy_files()
        return [each for each in writes_between(self.before_shared[machine], self.after_shared[machine])
                if each.is_in(now)]

    def last_writes(self, machine: Machine) -> list[Write]:
        return writes_between(self.before_last[machine], machine.copy_files())

    def choose(self, writes: list[Write], folder: pathlib.Path) -> Write | None:
        """One in that folder. The file is drawn first, so that a busy one does not hide the others."""
        paths = sorted({each.path for each in writes if each.path.is_relative_to(folder)})
        path = self.chance.choice(paths) if paths else None
        return self.chance.choice([each for each in writes if each.path == path]) if path else None


class Fault:
    """One class of faults. An episode calls these methods in their order here; each is optional.

    A new one names its `Harm`, and joins the list in faults.py or disk_faults.py.
    """
    harm = Harm.NONE
    weight = 1  # How often it is drawn, among those that fit the set-up.
    raises_doubt = False  # Whether a node with a sound disk starts unsure after it.

    def __init__(self, scene: Scene, victim: Machine) -> None:
        self.scene, self.cluster, self.chance, self.victim = scene, scene.cluster, scene.chance, victim

    @staticmethod
    def fits(setup: Setup) -> bool:
        """Whether the table promises to survive it with these settings."""
        return True

    def begin(self) -> None:
        """Before the last entries are appended. The victim must go on voting."""

    def strike(self) -> None:
        """Just after the last acknowledgement. It must be quick, so that the other fault is not late."""

    def damage(self) -> None:
        """When both faults have struck."""

    def end(self) -> None:
        """The cause goes away. The episode then starts the victim, if that is down."""

    def finish(self) -> None:
        """When all nodes run again."""

    def tell(self, text: str) -> None:
        self.cluster.story.tell(f"{self.victim}: {text}")
