#!/usr/bin/env python3
"""Searches all states of one group's life cycle (ADR 66) and of its moves (ADR 67): placement.py [NAME…].

The catalog and the group's log are linearizable. Each machine sees some earlier state of the catalog, and a crash may
set that back. Entries and reports arrive at any later time. Each variant removes one rule, and must break a claim.
"""
# life   Two founders crash twice, and may lose a disk each time; the group is removed. Only one founding may serve, and
#        a machine that has carried out the removal never runs the group again.
# moves  The only replica moves away and back; each move may be given up, and any old order may be obeyed. No voting
#        member's storage may be erased, and some machine must hold the log durably.
# Not covered: quorums of several members, and that a move ends. tests/unit/groups/machine/placement_test.cpp has both.
import sys
from typing import Any, Callable, Iterator, NamedTuple

MACHINES = (0, 1)
OPEN, STAYED, MOVED = range(3)


def put(values: tuple[Any, ...], place: int, value: Any) -> tuple[Any, ...]:
    return values[:place] + (value,) + values[place + 1:]


class Life(NamedTuple):
    """Both machines are founders. A catalog is an identity, 0 before the founding, or -1 after the removal."""
    catalogs: tuple[int, ...] = (0,)
    views: tuple[int, ...] = (0, 0)
    has_read: tuple[bool, ...] = (False, False)
    told: tuple[Any, ...] = (None, None)  # The identity with which the node was started; None: no node.
    disks: tuple[int, ...] = (0, 0)
    reports: frozenset[int] = frozenset()
    foundings: int = 0
    served: frozenset[int] = frozenset()
    ended: frozenset[int] = frozenset()  # These machines have carried out the removal.
    faults: int = 2


def life_at(now: Life, machine: int, without: str) -> Iterator[Life]:
    view, told, disk = now.catalogs[now.views[machine]], now.told[machine], now.disks[machine]
    newest = len(now.catalogs) - 1
    stopped = now._replace(told=put(now.told, machine, None))
    yield now._replace(views=put(now.views, machine, min(now.views[machine] + 1, newest)))
    yield now._replace(views=put(now.views, machine, newest), has_read=put(now.has_read, machine, True))
    for kept in {disk, 0} if now.faults else ():
        yield stopped._replace(views=put(now.views, machine, 0), has_read=put(now.has_read, machine, False),
                               disks=put(now.disks, machine, kept), faults=now.faults - 1)
    if view < 0:
        yield stopped._replace(disks=put(now.disks, machine, 0), ended=now.ended | {machine})
    elif told is None and (now.has_read[machine] or without == "a start needs no read"):
        yield now._replace(told=put(now.told, machine, view))
    if told is not None and disk:
        yield now._replace(reports=now.reports | {disk})
        if disk == view or without == "a node serves before the record":
            yield now._replace(served=now.served | {disk})


def life_steps(now: Life, without: str) -> Iterator[Life]:
    for machine in MACHINES:
        yield from life_at(now, machine, without)
    if now.told == (0, 0) and now.disks == (0, 0):
        yield now._replace(disks=(now.foundings + 1,) * 2, foundings=now.foundings + 1)
    last = now.catalogs[-1]
    for identity in now.reports:
        if last == 0:
            yield now._replace(catalogs=now.catalogs + (identity,))
    if last >= 0:
        yield now._replace(catalogs=now.catalogs + (-1,))


def life_flaw(now: Life) -> str:
    if len(now.served) > 1:
        return "two foundings serve"
    return "a removed group returns" if any(now.told[machine] is not None for machine in now.ended) else ""


class Record(NamedTuple):
    number: int  # Of the last move.
    member: int
    is_moving: bool = False  # To the other machine.
    is_abandoned: bool = False

    def has_copy_on(self, machine: int) -> bool:
        return self.is_moving or machine == self.member


class Moves(NamedTuple):
    """A group of one member, so that each voter's copy is needed, moves back and forth."""
    catalogs: tuple[Record, ...] = (Record(0, 0),)
    views: tuple[int, ...] = (0, 0)
    runs: tuple[bool, ...] = (True, False)
    may_erase: tuple[bool, ...] = (False, False)
    has_log: tuple[bool, ...] = (True, False)  # Durably, all that precedes the last change of members.
    has_votes: bool = True  # The voter has kept its storage since its admission.
    voter: int = 0
    roster: int = 0
    mark: tuple[int, int] = (0, STAYED)
    entries: frozenset[tuple[int, tuple[int, int]]] = frozenset()  # For the next version of the roster.
    reports: frozenset[tuple[int, int]] = frozenset()


def agent_steps(now: Moves, order: Record, without: str) -> Iterator[Moves]:
    """What an agent does with its order."""
    def write(roster: int, stage: int) -> Moves:
        return now._replace(entries=now.entries | {(roster, (order.number, stage))})

    is_durable = now.has_log[now.voter] or without == "a report needs no durable log"
    if now.mark[0] > order.number and without != "an old order counts":
        return
    if not order.is_moving:
        if now.roster != order.member:
            yield write(order.member, STAYED)
    elif now.mark[0] == order.number and now.mark[1] != OPEN:
        if is_durable:
            yield now._replace(reports=now.reports | {now.mark})
    else:
        goal = now.voter if order.is_abandoned else 1 - order.member
        outcome = STAYED if goal == order.member else MOVED
        if now.roster != goal or now.mark[0] != order.number:
            yield write(goal, OPEN)
        elif now.voter == goal and without != "a move needs no seal":
            yield write(goal, outcome)
        elif now.voter == goal and is_durable:
            yield now._replace(reports=now.reports | {(order.number, outcome)})


def copy_steps(now: Moves, machine: int, without: str) -> Iterator[Moves]:
    view, newest = now.catalogs[now.views[machine]], len(now.catalogs) - 1
    yield now._replace(views=put(now.views, machine, min(now.views[machine] + 1, newest)))
    if now.runs[machine]:
        yield now._replace(runs=put(now.runs, machine, False))  # By a crash, or for the view.
        if any(now.has_log):
            yield now._replace(has_log=put(now.has_log, machine, True))
    elif view.has_copy_on(machine) and not now.may_erase[machine]:
        yield now._replace(runs=put(now.runs, machine, True))
    if now.may_erase[machine] and not now.runs[machine]:
        yield now._replace(may_erase=put(now.may_erase, machine, False), has_log=put(now.has_log, machine, False),
                           has_votes=now.has_votes and machine != now.voter)
    read = view if without == "an erasure needs no read" else now.catalogs[-1]
    if not read.has_copy_on(machine) and (not now.runs[machine] or without == "the read precedes the stop"):
        yield now._replace(may_erase=put(now.may_erase, machine, True))


def move_steps(now: Moves, without: str) -> Iterator[Moves]:
    def record(new: Record) -> Moves:
        return now._replace(catalogs=now.catalogs + (new,))

    last = now.catalogs[-1]
    if not last.is_moving and last.number < 2:
        yield record(Record(last.number + 1, last.member, True))
    if last.is_moving and not last.is_abandoned:
        yield record(last._replace(is_abandoned=True))
    for number, outcome in now.reports:
        if last.is_moving and (number == last.number or without == "an old report counts"):
            yield record(Record(last.number, 1 - last.member if outcome == MOVED else last.member))
    for roster, mark in now.entries:
        yield now._replace(roster=roster, mark=mark, entries=frozenset())
    # The core admits only a node that answers.
    if now.roster != now.voter and all(now.runs) and now.has_log[now.voter]:
        yield now._replace(voter=now.roster, has_log=put(now.has_log, now.roster, False))
    if now.runs[now.voter]:
        yield from agent_steps(now, now.catalogs[now.views[now.voter]], without)
    for order in now.catalogs:  # In a larger group another member may lead, whose view is of any age.
        yield from (step for step in agent_steps(now, order, without) if step.reports == now.reports)
    for machine in MACHINES:
        yield from copy_steps(now, machine, without)


def move_flaw(now: Moves) -> str:
    return "" if now.has_votes and any(now.has_log) else "a move loses entries"


def explore(first: Any, steps: Callable[[Any, str], Iterator[Any]], flaw: Callable[[Any], str],
            without: str) -> tuple[str, int]:
    found, queue = {first}, [first]
    for state in queue:
        if text := flaw(state):
            return text, len(found)
        new = set(steps(state, without)) - found
        found |= new
        queue += new
    return "", len(found)


MODELS: dict[str, tuple[Any, Any, Any]] = {"life": (Life(), life_steps, life_flaw),
                                           "moves": (Moves(), move_steps, move_flaw)}
STATES = {"life": 3_323, "moves": 23_388}
VARIANTS = {
    "a start needs no read": ("life", "a removed group returns"),
    "a node serves before the record": ("life", "two foundings serve"),
} | {name: ("moves", "a move loses entries") for name in (
    "an old order counts", "a move needs no seal", "a report needs no durable log", "an old report counts",
    "an erasure needs no read", "the read precedes the stop")}


def main(names: list[str]) -> bool:
    surprises = 0
    runs = {name: (name, "") for name in MODELS} | VARIANTS
    for name in names or runs:
        model, expected = runs[name]
        failure, states = explore(*MODELS[model], name)
        is_expected = failure == expected and (expected != "" or states == STATES[model])
        surprises += not is_expected
        print(f"{'' if is_expected else 'UNEXPECTED: '}{name} ({states} states): {failure or 'holds'}", flush=True)
    return surprises > 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
