#!/usr/bin/env python3
"""Searches all states of a founding that begins anew with other founders (ADR 66): refounding.py [NAME…].

It follows one machine that is a founder in each attempt. The machine sees some earlier state of the catalog, and
entries arrive at any later time, also twice. Each variant removes one rule of catalog_foundings.cpp, and must break a
claim.
"""
# Not covered: the vote within an attempt, which founding.pml has, and that some attempt ends.
import sys
from typing import Iterator, NamedTuple

from placement import explore

NONE = -1
ATTEMPTS = 3


class Record(NamedTuple):
    attempt: int = 0
    identity: int = NONE  # The attempt that has made it.
    is_uncleared: bool = False


class Attempts(NamedTuple):
    catalogs: tuple[Record, ...] = (Record(),)
    view: int = 0
    has_read: bool = False
    node: int = NONE  # The attempt for which it runs.
    disk: frozenset[int] = frozenset()  # The attempts whose votes it holds.
    erases_for: int = NONE
    voted: frozenset[int] = frozenset()
    foundations: frozenset[int] = frozenset()
    clearances: frozenset[int] = frozenset()
    served: frozenset[int] = frozenset()


def machine_steps(now: Attempts, without: str) -> Iterator[Attempts]:
    seen, newest = now.catalogs[now.view], len(now.catalogs) - 1
    yield now._replace(view=min(now.view + 1, newest))
    yield now._replace(view=newest, has_read=True)
    yield now._replace(view=0, has_read=False, node=NONE, erases_for=NONE)
    if now.node != NONE:
        yield now._replace(node=NONE)
        yield now._replace(disk=now.disk | {now.node}, voted=now.voted | {now.node})
        if now.node in now.disk:
            yield now._replace(foundations=now.foundations | {now.node})
            if seen.identity == now.node:
                yield now._replace(served=now.served | {now.node})
    elif now.erases_for != NONE:
        yield now._replace(disk=frozenset(), erases_for=NONE, clearances=now.clearances | {now.erases_for})
    elif now.has_read or without == "a start needs no read":
        if seen.is_uncleared:
            yield now._replace(erases_for=seen.attempt)
        is_told = without == "a node starts before its clearance is recorded" and seen.attempt in now.clearances
        if not seen.is_uncleared or is_told:
            yield now._replace(node=seen.attempt)


def steps(now: Attempts, without: str) -> Iterator[Attempts]:
    def record(new: Record) -> Attempts:
        return now._replace(catalogs=now.catalogs + (new,))

    yield from machine_steps(now, without)
    last = now.catalogs[-1]
    if last.attempt + 1 < ATTEMPTS and (last.identity == NONE or without == "a recorded group begins anew"):
        yield record(Record(last.attempt + 1, NONE, without != "nothing is erased"))
    for attempt in now.foundations:
        if last.identity == NONE and (attempt == last.attempt or without == "an old foundation counts"):
            yield record(last._replace(identity=attempt))
    for attempt in now.clearances:
        if last.is_uncleared and (attempt == last.attempt or without == "an old clearance counts"):
            yield record(last._replace(is_uncleared=False))


def flaw(now: Attempts) -> str:
    counting = now.served | {now.catalogs[-1].identity} - {NONE}
    if len(now.disk) > 1:
        return "a storage mixes attempts"
    return "votes that count are lost" if (counting & now.voted) - now.disk else ""


STATES = 985
RUNS = {"refounding": ""} | dict.fromkeys(
    ("nothing is erased", "an old clearance counts", "a start needs no read"), "a storage mixes attempts"
) | dict.fromkeys(
    ("a node starts before its clearance is recorded", "a recorded group begins anew", "an old foundation counts"),
    "votes that count are lost")


def main(names: list[str]) -> bool:
    surprises = 0
    for name in names or RUNS:
        failure, states = explore(Attempts(), steps, flaw, name)
        is_expected = failure == RUNS[name] and (failure != "" or states == STATES)
        surprises += not is_expected
        print(f"{'' if is_expected else 'UNEXPECTED: '}{name} ({states} states): {failure or 'holds'}", flush=True)
    return surprises > 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
