#!/usr/bin/env python3
"""Searches all states of two recoveries that read a group's copies (ADR 80): recovery_reading.py [NAME…].

Each recovery reaches one copy. The group acknowledges an entry whenever that copy runs, because the other copies may
return at any time. The copy's machine may restart, and a recovery may fail at any step. Its entries in the catalog take
effect at some later time. Each variant removes one rule of recovery_command.cpp, and must lose the entry.
"""
# Not covered: an operator who resumes the group, and the steps after kBegin, which recovery.py has.
import sys
from typing import Iterator, NamedTuple

from placement import explore


class Command(NamedTuple):
    step: str = "new"
    number: int = 0  # Of its recovery.
    has_entry: bool = False  # What it has read of the copy.


class World(NamedTuple):
    commands: tuple[Command, ...] = (Command(), Command())
    is_suspended: bool = False
    recoveries: int = 0
    copy_runs: bool = True
    is_acknowledged: bool = False
    outcome: str = ""


def command_steps(now: World, own: Command, without: str) -> Iterator[tuple[World, Command]]:
    if own.step == "new":
        yield now, Command("suspends", now.recoveries + 1, now.is_acknowledged)
    elif own.step == "suspends":
        yield now._replace(is_suspended=True), own._replace(step="reads")
    elif own.step == "reads" and without == "the copies are read only once":
        yield now, own._replace(step="begins")
    elif own.step == "reads" and now.is_suspended and (not now.copy_runs or without == "a running copy is read"):
        yield now, own._replace(step="begins", has_entry=now.is_acknowledged)
    elif own.step == "begins" and own.number == now.recoveries + 1:
        is_lost = now.is_acknowledged and not own.has_entry
        yield now._replace(outcome="lost" if is_lost else "kept"), own
    elif own.step == "resumes":
        uses_number = own.number == now.recoveries + 1 and without != "a resumption uses up no number"
        yield now._replace(is_suspended=False, recoveries=now.recoveries + uses_number), Command("ended")
    if own.step in ("reads", "begins"):
        yield now, Command("resumes", now.recoveries + 1)


def steps(now: World, without: str) -> Iterator[World]:
    if now.outcome:
        return
    if now.copy_runs:
        yield now._replace(is_acknowledged=True)
        yield now._replace(copy_runs=False)
    elif not now.is_suspended or without == "a restart forgets the suspension":
        yield now._replace(copy_runs=True)
    for place, own in enumerate(now.commands):
        for world, following in command_steps(now, own, without):
            yield world._replace(commands=(*now.commands[:place], following, *now.commands[place + 1:]))


def flaw(now: World) -> str:
    return "an acknowledged entry is lost" if now.outcome == "lost" else ""


STATES = 272
RUNS = {"reading": ""} | dict.fromkeys(
    ("the copies are read only once", "a running copy is read", "a restart forgets the suspension",
     "a resumption uses up no number"), "an acknowledged entry is lost")


def main(names: list[str]) -> bool:
    results = {name: explore(World(), steps, flaw, name) for name in names or RUNS}
    surprises = [name for name, (failure, states) in results.items()
                 if failure != RUNS[name] or (not failure and states != STATES)]
    for name, (failure, states) in results.items():
        print(f"{'UNEXPECTED: ' if name in surprises else ''}{name} ({states} states): {failure or 'holds'}")
    return bool(surprises)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
