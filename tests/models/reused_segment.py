#!/usr/bin/env python3
"""One file that serves as three segments in turn (ADR 60): every order of events, and each rule removed.

Sector 0 holds the segment's header, and a batch takes one or two of the others. No mark names a batch, so a start
has only this file. A power cut leaves each sector of a write old, new or ruined. The disk may also, once, ruin a
sector of the acknowledged batches, or give some of them their old content. A start that doubts leaves the file.
"""
# Checked: a crash alone loses no batch, a start finds no batch that is stale or forged, and a kill raises no doubt.
# Each damage raises one, unless it restores all old bytes from some batch on.
# Not covered: the mark, checksums, and a second file.
import collections
import itertools
import sys
from collections.abc import Iterator
from typing import NamedTuple

SECTORS, SEGMENTS_MAX, WRITES_MAX = 5, 3, 5
STATES = 44_347


class Sector(NamedTuple):
    kind: str  # "zeros", "junk", "title", "short" and "long" (the header of a batch), or "stamp".
    segment: int = 0
    batch: int = 0


ZEROS, JUNK = Sector("zeros"), Sector("junk")
Sectors = tuple[Sector, ...]
Write = tuple[tuple[int, Sector], ...]


class World(NamedTuple):
    segment: int = 1  # In the file's name.
    sectors: Sectors = (ZEROS,) * SECTORS
    phase: str = "runs"  # Or "spare", "down" or "left".
    end: int = 0
    writing: Write = ()  # It may outlive its process.
    # The rest are ghosts.
    before: Sectors = (ZEROS,) * SECTORS  # When the file got its name.
    acknowledged: tuple[int, ...] = ()
    writes: int = 0
    harm: str = ""  # "torn", "damaged", or "vanished": damaged without a trace.
    fault: str = ""


Moves = Iterator[tuple[str, World]]


def forgery(segment: int) -> Sector:
    """Bytes of an entry that look like a batch of the next segment."""
    return Sector("short", segment + 1, -1)


def with_sectors(w: World, write: Write) -> World:
    changed = dict(write)
    return w._replace(sectors=tuple(changed.get(at, old) for at, old in enumerate(w.sectors)))


def batch_writes(w: World, broken: str) -> Iterator[Write]:
    batch, at = w.writes + 1, max(w.end, 1)
    front: Write = () if w.end else ((0, Sector("title", w.segment)),)
    if broken == "no padding" and w.end:
        front = ((at - 1, w.sectors[at - 1]),)
    rests = [Sector("stamp", w.segment, batch)]
    if broken == "an entry may begin a sector" or (broken == "a file without stamps is reused" and w.segment == 1):
        rests.append(forgery(w.segment))
    if at < SECTORS:
        yield *front, (at, Sector("short", w.segment, batch))
    for rest in rests if at + 1 < SECTORS else ():
        yield *front, (at, Sector("long", w.segment, batch)), (at + 1, rest)


def is_blank(sector: Sector, w: World, broken: str) -> bool:
    if sector.kind in ("zeros", "junk", "title"):
        return sector == ZEROS or (sector == JUNK and broken == "junk counts as stale")
    if broken == "only zeros are blank":
        return False
    return sector.segment < w.segment or (sector.kind == "stamp" and broken == "every stamp counts as stale")


def scan(w: World, broken: str) -> tuple[tuple[int, ...], int, bool]:
    """The batches, where they end, and whether anything else but blank sectors is there."""
    found: list[int] = []
    at = int(w.sectors[0] == Sector("title", w.segment))
    while 0 < at < SECTORS and w.sectors[at].kind in ("short", "long"):
        kind, segment, batch = w.sectors[at]
        is_whole = kind == "short" or w.sectors[at + 1] in (Sector("stamp", segment, batch), forgery(segment))
        if not is_whole or (segment != w.segment and broken != "a header does not name its segment"):
            break
        found.append(batch)
        at += 1 if kind == "short" else 2
    at = at if found else 0
    rest = w.sectors[at:at + 1] if broken == "only the next sector is read" else w.sectors[at:]
    return tuple(found), at, not all(is_blank(each, w, broken) for each in rest)


def start(w: World, broken: str) -> World:
    found, end, doubts = scan(w, broken)
    fault = ""
    if found[:len(w.acknowledged)] != w.acknowledged[:len(found)] or set(found) - {*w.acknowledged, w.writes}:
        fault = INVENTED
    elif len(found) < len(w.acknowledged) and w.harm in ("", "torn"):
        fault = LOST
    elif len(found) < len(w.acknowledged) and w.harm == "damaged" and not doubts:
        fault = UNNOTICED
    elif doubts and not w.harm:
        fault = DOUBTED
    return w._replace(phase="left" if doubts else "runs", end=end, acknowledged=found, harm="", fault=fault)


def power_cuts(w: World) -> Moves:
    for fates in itertools.product(*({w.sectors[at], new, JUNK} for at, new in w.writing)):
        torn = with_sectors(w, tuple((at, fate) for (at, _), fate in zip(w.writing, fates)))
        yield "power cut", torn._replace(phase="down", writing=(), harm="torn")


def damages(w: World) -> Moves:
    for at in range(w.end):
        yield f"sector {at} rots", with_sectors(w, ((at, JUNK),))._replace(harm="damaged")
    for count in range(1, w.end + 1):
        for lost in itertools.combinations(range(w.end), count):
            is_tail = lost == tuple(range(lost[0], w.end))
            after = with_sectors(w, tuple((at, w.before[at]) for at in lost))
            yield f"sectors {lost} are lost", after._replace(harm="vanished" if is_tail else "damaged")


def moves_of_process(w: World, broken: str) -> Moves:
    yield "kill", w._replace(phase="down")
    if w.writing:
        acknowledged = (*w.acknowledged, w.writes)
        yield "synced", with_sectors(w, w.writing)._replace(
            writing=(), end=w.writing[-1][0] + 1, acknowledged=acknowledged)
        return
    for write in batch_writes(w, broken) if w.writes < WRITES_MAX else ():
        yield f"write {w.writes + 1}", w._replace(writing=write, writes=w.writes + 1)
    if w.end and w.segment < SEGMENTS_MAX:
        yield "checkpoint elsewhere", w._replace(phase="spare", end=0, acknowledged=())


def overtakes(w: World, broken: str) -> Moves:
    """The next process starts and writes a batch, and then the write of the killed one lands."""
    started = start(w._replace(writing=()), broken)
    for write in batch_writes(started, broken) if started.phase == "runs" else ():
        landed = with_sectors(with_sectors(started, write), w.writing)
        yield "start, write, late write", landed._replace(
            phase="down", writes=w.writes + 1, acknowledged=(*started.acknowledged, w.writes + 1))


def moves(w: World, broken: str) -> Moves:
    if w.phase == "runs":
        yield from moves_of_process(w, broken)
    elif w.phase == "spare":
        blank = w if broken == "the old header stays" else with_sectors(w, ((0, ZEROS),))
        yield "reuse", blank._replace(phase="runs", segment=w.segment + 1, before=blank.sectors)
    elif w.phase == "down" and w.writing:
        yield "the write lands", with_sectors(w, w.writing)._replace(writing=())
        yield from power_cuts(w)
        if broken == "a start does not wait for a write":
            yield from overtakes(w, broken)
    elif w.phase == "down":
        yield "start", start(w, broken)
        if not w.harm:
            yield from damages(w)


def explore(broken: str) -> tuple[str, int]:
    """Returns the first fault with its steps, or nothing; and the number of states."""
    paths, queue = {World(): ""}, collections.deque([World()])
    while queue:
        w = queue.popleft()
        if w.fault:
            return f"{w.fault}: {paths[w][2:]}", len(paths)
        for name, after in moves(w, broken):
            if after not in paths:
                paths[after] = f"{paths[w]}, {name}"
                queue.append(after)
    return "", len(paths)


LOST, INVENTED = "a crash alone loses a batch", "a start finds a wrong batch"
UNNOTICED, DOUBTED = "damage goes unnoticed", "a sound journal is doubted"
VARIANTS = {
    "no padding": LOST, "a header does not name its segment": INVENTED, "only zeros are blank": DOUBTED,
    "junk counts as stale": UNNOTICED, "every stamp counts as stale": UNNOTICED,
    "only the next sector is read": UNNOTICED, "the old header stays": DOUBTED,
    "an entry may begin a sector": DOUBTED, "a file without stamps is reused": DOUBTED,
    "a start does not wait for a write": INVENTED,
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
