#!/usr/bin/env python3
"""The mark outside the volume (ADR 48): every order of events, and each rule removed.

A volume moves between two machines, which may reboot. The node may die between the sync of a batch, the store into the
mark, and its answer. While it is down, the volume may go back to any earlier state, even to one of an abandoned branch.
"""
# Checked: a start that trusts its journal has every vote that its incarnation has cast. Without a rollback, it also has
# notes of all that it has applied, and a restart of the process alone raises no doubt.
# Not covered: the votes of other incarnations, which doubt.pml shows to be safe to forget.
import collections
import sys
from collections.abc import Iterator
from typing import NamedTuple

WRITES_MAX, STARTS_MAX = 3, 2
STATES = 44_197

FORGOTTEN, UNNOTED, DOUBTED = "a vote is forgotten", "the notes miss an entry", "a sound journal is doubted"


class Batch(NamedTuple):
    checksum: int
    incarnation: int


class Volume(NamedTuple):
    number: int = 0
    batches: tuple[Batch, ...] = (Batch(0, 0),)


class Memory(NamedTuple):
    """Of a machine: one mark, and the notes."""
    number: int = -1
    end: tuple[Batch, ...] = ()  # Stands for the number and the checksum of the last batch.
    has_whole_notes: bool = False
    has_noted: bool = False


class World(NamedTuple):
    volume: Volume = Volume()
    memories: tuple[Memory, ...] = (Memory(0, Volume().batches, True), Memory())
    machine: int = 0
    step: str = "runs"  # Or "synced", "stored" and "down".
    incarnation: int = 0
    # The rest are ghosts.
    earlier: frozenset[Volume] = frozenset({Volume()})
    answered: frozenset[Batch] = frozenset()
    has_applied: bool = False
    was_rolled_back: bool = False
    must_be_trusted: bool = True
    writes: int = 0
    starts: int = 0
    fault: str = ""


Moves = Iterator[tuple[str, World]]


def remember(w: World, memory: Memory) -> World:
    return w._replace(memories=tuple(memory if at == w.machine else each for at, each in enumerate(w.memories)))


def matches(end: tuple[Batch, ...], batches: tuple[Batch, ...], broken: str) -> bool:
    if broken == "only the number of the batch counts":
        return bool(end) and len(batches) - len(end) in (0, 1)
    return bool(end) and (end == batches or end == batches[:-1] and broken != "the next batch does not count")


def judge(w: World, memory: Memory, is_trusted: bool) -> str:
    if not is_trusted:
        return DOUBTED if w.must_be_trusted else ""
    if any(vote.incarnation == w.incarnation and vote not in w.volume.batches for vote in w.answered):
        return FORGOTTEN
    misses_an_entry = memory.has_whole_notes and w.has_applied and not memory.has_noted
    return UNNOTED if misses_an_entry and not w.was_rolled_back else ""


def start(w: World, machine: int, broken: str) -> World:
    w = w._replace(must_be_trusted=w.must_be_trusted and machine == w.machine, machine=machine, step="runs",
                   starts=w.starts + 1, incarnation=w.volume.batches[-1].incarnation)
    memory = w.memories[machine]
    if memory.number != w.volume.number:
        number = w.volume.number if broken == "another machine keeps the number" else w.starts
        memory, w = Memory(number), w._replace(volume=w.volume._replace(number=number))
    is_trusted = matches(memory.end, w.volume.batches, broken)
    w = w._replace(fault=judge(w, memory, is_trusted), must_be_trusted=is_trusted)
    if is_trusted:
        return remember(w, memory._replace(end=w.volume.batches))
    end = w.volume.batches if broken == "an unsure start sets the mark" else ()
    return remember(w._replace(incarnation=w.starts), memory._replace(end=end, has_whole_notes=False))


def moves_while_up(w: World, broken: str) -> Moves:
    memory, batches = w.memories[w.machine], w.volume.batches
    stored = remember(w._replace(must_be_trusted=True), memory._replace(end=batches))
    answered = w._replace(answered=w.answered | {batches[-1]})
    first, second = (answered, stored) if broken == "the answer comes first" else (stored, answered)
    if w.step == "synced":
        yield "goes on", first._replace(step="stored")
    elif w.step == "stored":
        yield "goes on", second._replace(step="runs")
    elif w.writes < WRITES_MAX:
        volume = w.volume._replace(batches=(*batches, Batch(w.writes + 1, w.incarnation)))
        yield "syncs", w._replace(volume=volume, earlier=w.earlier | {volume}, writes=w.writes + 1, step="synced")
    yield "applies", remember(w._replace(has_applied=True), memory._replace(has_noted=True))
    yield "dies", w._replace(step="down")


def moves_while_down(w: World, broken: str) -> Moves:
    if w.starts == STARTS_MAX:
        return
    for machine in range(len(w.memories)):
        yield f"starts on machine {machine}", start(w, machine, broken)
    yield "reboots", remember(w._replace(must_be_trusted=False), Memory())
    for volume in w.earlier:
        yield "is rolled back", w._replace(volume=volume, was_rolled_back=True, must_be_trusted=False)


def explore(broken: str) -> tuple[str, int]:
    """The first fault and the way there, or nothing; and the number of states."""
    ways: dict[World, tuple[str, ...]] = {World(): ()}
    waiting = collections.deque(ways)
    while waiting:
        w = waiting.popleft()
        if w.fault:
            return f"{w.fault}: {', '.join(ways[w])}", len(ways)
        for move, after in (moves_while_down if w.step == "down" else moves_while_up)(w, broken):
            if after not in ways:
                ways[after] = (*ways[w], move)
                waiting.append(after)
    return "", len(ways)


VARIANTS = {
    "the answer comes first": FORGOTTEN, "only the number of the batch counts": FORGOTTEN,
    "an unsure start sets the mark": FORGOTTEN, "another machine keeps the number": UNNOTED,
    "the next batch does not count": DOUBTED,
}

if __name__ == "__main__":
    surprises = 0
    for variant, expected in [("", ""), *VARIANTS.items()]:
        failure, states = explore(variant)
        is_expected = failure.startswith(expected) if variant else (failure, states) == ("", STATES)
        surprises += not is_expected
        verdict = f"{variant or 'all rules'} ({states} states): {failure or 'holds'}"
        print(verdict if is_expected else f"UNEXPECTED: {verdict}")
    sys.exit(surprises > 0)
