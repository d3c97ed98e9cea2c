#!/usr/bin/env python3
"""Searches all states of the recovery of one group while its cluster runs (ADR 71): recovery.py [NAME…].

The survivor crashes twice, at any step, and each of its entries arrives at most once, at any later time. Another
machine has an old copy; it may be cut off, restart and return. A second recovery, elsewhere, may replace the first at
any time. Each variant removes one rule of catalog_recoveries.cpp, and must break a claim. From each state, some history
must be able to serve.
"""
# Not covered: old views of the catalog, which refounding.py has, and the votes within one history.
import sys
from collections import defaultdict
from typing import Iterator, NamedTuple

from placement import explore

OLD, OURS, LATER = range(3)  # The histories.
EMPTY, PARTIAL = -1, -2  # What else a storage may hold.
NONE = -1
LIVES = 3


class Record(NamedTuple):
    history: int = OLD
    is_withdrawn: bool = False
    filled_by: int = NONE  # The life of the survivor that may fill the storage. LIVES: the later recovery.
    uncleared: frozenset[str] = frozenset()


class World(NamedTuple):
    record: Record = Record()
    entries: frozenset[tuple[str, int]] = frozenset()  # On their way: the kind, and the life or the history.
    life: int = 0
    step: str = "commanded"
    has_file: bool = False
    storage: int = OLD
    is_open: bool = False  # The filling has it, so it cannot be erased.
    erases_for: int = NONE
    other_has_copy: bool = True
    other_runs: bool = True
    other_is_heard: bool = True
    other_was_unheard: bool = False


def sent(now: World, kind: str, number: int, step: str) -> World:
    return now._replace(entries=now.entries | {(kind, number)}, step=step)


def may_fill(now: World, without: str) -> bool:
    waits_for_other = now.other_is_heard and without != "the filling waits for no other machine"
    is_erasing = now.erases_for != NONE and without != "the filling waits for no erasure"
    return not is_erasing and not now.record.uncleared & ({"survivor", "other"} if waits_for_other else {"survivor"})


def run_steps(now: World, without: str) -> Iterator[World]:
    record = now.record
    is_own = record.history == OURS and record.filled_by == now.life
    if now.step == "commanded":
        yield sent(now._replace(has_file=True), "begun", now.life, "waits")
        yield now._replace(has_file=True, step="wrote")
        if without == "the entry precedes the file":
            yield sent(now, "begun", now.life, "ended")
    elif now.step == "restarted":
        is_dropped = record.history == OLD and without == "a file is dropped without an entry"
        yield now._replace(has_file=False, step="ended") if is_dropped else sent(now, "resumed", now.life, "waits")
    elif now.step == "looks":
        if record.history != OURS or record.filled_by == NONE:
            yield now._replace(has_file=False, step="ended")
        elif not is_own:
            yield now._replace(step="restarted")
        elif may_fill(now, without):
            yield now._replace(storage=EMPTY, step="erased")
    elif now.step == "erased":
        opens = is_own or without == "the storage is opened without a look"
        yield now._replace(storage=PARTIAL, is_open=True, step="writes") if opens else now._replace(step="looks")
    elif now.step == "writes":
        yield sent(now._replace(storage=OURS, is_open=False), "stored", now.life, "waits")


def clearing_steps(now: World, without: str) -> Iterator[World]:
    record = now.record
    if now.erases_for == NONE and "survivor" in record.uncleared:
        yield now._replace(erases_for=record.history)
    if now.erases_for != NONE and not now.is_open:
        yield sent(now._replace(storage=EMPTY, erases_for=NONE), "survivor", now.erases_for, now.step)
    is_heard = not now.other_is_heard
    yield now._replace(other_is_heard=is_heard, other_was_unheard=True)
    yield now._replace(other_runs=False)
    if now.other_is_heard and "other" in record.uncleared:
        yield sent(now._replace(other_runs=False, other_has_copy=False), "other", record.history, now.step)
    if now.other_has_copy and record.history == OLD:  # A start reads the catalog first.
        yield now._replace(other_runs=True)


def applied(record: Record, kind: str, number: int, without: str) -> Record:
    is_filling = record.history == OURS and record.filled_by != NONE
    if kind == "begun" and record.history == OLD and not record.is_withdrawn:
        return Record(OURS, False, number, frozenset({"survivor", "other"}))
    if kind == "resumed" and is_filling:
        return record._replace(filled_by=number)
    if kind == "resumed" and record.history == OLD:
        return record._replace(is_withdrawn=without != "nothing is withdrawn")
    if kind == "stored" and is_filling and (record.filled_by == number or without == "an old filling counts"):
        return record._replace(filled_by=NONE)
    if kind in record.uncleared and number == record.history:
        return record._replace(uncleared=record.uncleared - {kind})
    return record


def steps(now: World, without: str) -> Iterator[World]:
    yield from run_steps(now, without)
    yield from clearing_steps(now, without)
    for kind, number in now.entries:
        is_answer = now.step == "waits" and kind in ("begun", "resumed", "stored") and number == now.life
        yield now._replace(record=applied(now.record, kind, number, without), entries=now.entries - {(kind, number)},
                           step="looks" if is_answer else now.step)
    if now.life + 1 < LIVES:
        yield now._replace(life=now.life + 1, step="restarted" if now.has_file else "ended", is_open=False,
                           erases_for=NONE)
    if now.record.history != LATER:
        yield now._replace(record=Record(LATER, False, LIVES, frozenset({"survivor", "other"})))


def flaw(now: World) -> str:
    record = now.record
    serves = record.history == OURS and record.filled_by == NONE
    if record.history == OURS and not (now.storage == OURS if serves else now.has_file):
        return "the data is lost"
    if record.history == OLD and (now.storage != OLD or not now.other_has_copy):
        return "the data is lost"
    if serves and now.other_runs and not now.other_was_unheard:
        return "two histories serve"
    is_cleared = record.history == LATER and "survivor" not in record.uncleared
    return "a cleared storage has another history" if is_cleared and now.storage != EMPTY else ""


def dead_ends() -> int:
    """The states that lead to no end, even if the survivor and the other machine run from then on."""
    earlier: dict[World, set[World]] = defaultdict(set)
    found, queue = {World()}, [World()]
    for state in queue:
        for following in steps(state, ""):
            if following.record.history != LATER and (following.life == state.life or state.step == "wrote"):
                earlier[following].add(state)
            if following not in found and following.record.history != LATER:
                found.add(following)
                queue.append(following)
    good = [each for each in queue if each.step == "ended" and each.record.filled_by == NONE and not each.entries]
    found -= set(good)
    for state in good:
        good += earlier[state] & found
        found -= earlier[state]
    return len(found)


STATES = 24_754
RUNS = {"recovery": "", "the filling waits for no other machine": "two histories serve",
        "the storage is opened without a look": "a cleared storage has another history"} | dict.fromkeys(
    ("the entry precedes the file", "a file is dropped without an entry", "nothing is withdrawn",
     "an old filling counts", "the filling waits for no erasure"), "the data is lost")


def main(names: list[str]) -> bool:
    surprises = 0
    for name in names or RUNS:
        failure, states = explore(World(), steps, flaw, name)
        if name == "recovery" and not failure and dead_ends() > 0:
            failure = "there is no way on"
        is_expected = failure == RUNS[name] and (failure != "" or states == STATES)
        surprises += not is_expected
        print(f"{'' if is_expected else 'UNEXPECTED: '}{name} ({states} states): {failure or 'holds'}", flush=True)
    return surprises > 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
