"""The judge's bookkeeping: which faults may coincide, by the table in docs/guarantees.md."""
import enum
from collections.abc import Hashable, Sequence


class Harm(enum.Enum):
    NONE = enum.auto()  # Everything that the nodes have stored stays as it is.
    MEMBERS_CHANGE = enum.auto()
    ROT = enum.auto()  # Damage to records that all members hold. It may count as a lost journal.
    LOSS = enum.auto()  # A journal or a database is lost.
    FORGETTING = enum.auto()  # A disk forgets its last writes, or is rolled back.
    MISSING_FILE = enum.auto()  # Of a journal. It depends on the file whether that is LOSS or FORGETTING.
    WRONG_STATE = enum.auto()


OF_DISKS = {Harm.ROT, Harm.LOSS, Harm.FORGETTING, Harm.MISSING_FILE}
MAY_FORGET = {Harm.FORGETTING, Harm.MISSING_FILE}
Blows = Sequence[tuple[Harm, Hashable]]  # Each with the machine that it hits.


def _hit_by(blows: Blows, *harms: Harm) -> set[Hashable]:
    return {machine for harm, machine in blows if harm in harms}


def is_survived(blows: Blows, minority: int) -> bool:
    """Whether the table promises that acknowledged entries survive all these at once."""
    for at, (harm, machine) in enumerate(blows):
        if harm is Harm.MISSING_FILE:
            return all(is_survived([*blows[:at], (each, machine), *blows[at + 1:]], minority)
                       for each in (Harm.LOSS, Harm.FORGETTING))
    forgetful, lost = _hit_by(blows, Harm.FORGETTING), _hit_by(blows, Harm.LOSS)
    if len(_hit_by(blows, Harm.LOSS, Harm.WRONG_STATE)) > minority:
        return False
    if len(forgetful) > 1 or (forgetful and lost):
        return False
    changes = [harm for harm, _ in blows if harm is Harm.MEMBERS_CHANGE]
    return not changes or (len(changes) == 1 and not _hit_by(blows, *OF_DISKS, Harm.WRONG_STATE))


def may_need_recovery(blows: Blows, minority: int, needs_spare_vote: bool) -> bool:
    """Otherwise service must return by itself, once all nodes run and reach each other.

    A quorum needs a spare vote if one node has set files aside, and another is unsure merely because it has started.
    """
    return len(_hit_by(blows, *OF_DISKS)) + needs_spare_vote > minority
