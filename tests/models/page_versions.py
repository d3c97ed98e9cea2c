#!/usr/bin/env python3
"""The versions of SQLite's pages (ADR 79): every order of events, and each rule removed.

A database has two pages. Each commit writes page 0, which holds its round, and may write page 1. A page's version is
the round that wrote it. A power cut gives each page, each recorded version, the header and the log any of the values
that it has had since its file's last sync. While the node is down, a program that keeps no versions may write.
"""
# Checked: a start raises no alarm. Unless another program has written, it keeps the versions, and each page outside
# the log has exactly its recorded version, so any older one would be found.
# And if the log is lost, cut short or replaced by the one before it, a start finds that, or sees a whole commit.
# Not covered: readers, truncation, other replaced files, and the frames' own versions.
import collections
import itertools
import sys
from collections.abc import Iterator
from typing import NamedTuple

ROUNDS_MAX, LOGS_MAX = 2, 2
STATES = 156_339


class Log(NamedTuple):
    salt: int = 0  # Zero: there is no log.
    commits: tuple[tuple[int, bool], ...] = ()  # The round, and whether it writes page 1.


class Header(NamedTuple):
    salt: int = 0  # Zero: the file is whole, at `round`.
    round: int = 0
    copied: int = 0


Value = int | Log | Header
Step = tuple[str, int, Value]  # "write" a cell, or "sync" the file that has it.
PAGES, VERSIONS, HEADER, LOG = (0, 1), (2, 3), 4, 5
FILES = (PAGES, (*VERSIONS, HEADER), (LOG,))
UNKNOWN, FOREIGN_SALTS = -1, (100, 200, 300)


class World(NamedTuple):
    # The values of each cell since its last sync.
    cells: tuple[tuple[Value, ...], ...] = ((0,), (0,), (0,), (0,), (Header(),), (Log(),))
    phase: str = "copied"  # The file has all commits; or "ahead": the log has more; or "down".
    steps: tuple[Step, ...] = ()
    logs: int = 0
    has_foreign_write: bool = False
    earlier_log: Log = Log()  # The one that has ended last.
    fault: str = ""


Moves = Iterator[tuple[str, World]]


def log_of(w: World) -> Log:
    log = w.cells[LOG][-1]
    assert isinstance(log, Log)
    return log


def header_of(w: World) -> Header:
    header = w.cells[HEADER][-1]
    assert isinstance(header, Header)
    return header


def logged_pages(w: World) -> dict[int, int]:
    return {page: number for number, both in log_of(w).commits for page in (PAGES if both else (0,))}


def round_of(w: World) -> int:
    number = logged_pages(w).get(0, w.cells[0][-1])
    assert isinstance(number, int)
    return number


def sync(cell: int) -> Step:
    return "sync", cell, 0


def perform(w: World, *steps: Step) -> World:
    cells = list(w.cells)
    for verb, cell, value in steps:
        if verb == "sync":
            for each in next(file for file in FILES if cell in file):
                cells[each] = cells[each][-1:]
        else:
            cells[cell] = (*(old for old in cells[cell] if old != value), value)
    return w._replace(cells=tuple(cells))


def set_header(header: Header, broken: str) -> tuple[Step, ...]:
    write: Step = ("write", HEADER, header)
    flaw = "a whole file's header is not synced" if header.salt == 0 else "a log's header is not synced"
    return (write,) if broken == flaw else (write, sync(HEADER))


def end_log(w: World, broken: str) -> tuple[Step, ...]:
    first = () if broken == "the versions are not synced first" else (sync(HEADER),)
    return *first, *set_header(Header(round=round_of(w)), broken)


def checkpoint(w: World, broken: str) -> tuple[Step, ...]:
    writes = [("write", cell, number) for page, number in logged_pages(w).items() for cell in (page, VERSIONS[page])]
    note: Step = ("write", HEADER, header_of(w)._replace(copied=len(log_of(w).commits)))
    if broken == "frames count as copied too early":
        return note, sync(HEADER), sync(LOG), *writes, sync(0)
    if broken == "frames count as copied too late":
        return sync(LOG), *writes, sync(0), note, sync(HEADER)
    durable = () if broken == "that count is not synced" else (sync(HEADER),)
    return sync(LOG), note, *durable, *writes, sync(0)


def start_log(w: World, broken: str) -> tuple[Step, ...]:
    ending = () if broken == "a log ends without a header" else end_log(w, broken)
    created: tuple[Step, ...] = (("write", LOG, Log(w.logs + 1)), sync(LOG))
    named = set_header(Header(w.logs + 1), broken)
    return (*ending, *named, *created) if broken == "a log is named before it exists" else (*ending, *created, *named)


def verdict_of(w: World, broken: str) -> str:
    header, log = header_of(w), log_of(w)
    if header.salt == 0:
        if round_of(w) > header.round and broken != "a later round does not count":
            return "foreign"
        return "older" if round_of(w) < header.round else "fits"
    if log.salt == header.salt:
        return "older" if len(log.commits) < header.copied else "fits"
    if log.commits or (header.copied and broken != "a missing log does not count"):
        return "older"
    return "fits" if broken == "another log does not count" else "foreign"


def passes_a_mixture(w: World, broken: str) -> bool:
    """Whether a start would take pages of two commits for sound, if only the log were lost or older."""
    log = log_of(w)
    # The version of page 1 after each round that the file or a log can have.
    known = dict(w.earlier_log.commits) | dict(log.commits)
    for older in (Log(), w.earlier_log, *(Log(log.salt, log.commits[:count]) for count in range(len(log.commits)))):
        hit = perform(w, ("write", LOG, older))
        last, other = round_of(hit), logged_pages(hit).get(1, hit.cells[1][-1])
        assert isinstance(other, int)
        is_whole = other <= last and not any(both and other < number <= last for number, both in known.items())
        if not is_whole and verdict_of(hit, broken) != "older":
            return True
    return False


def start(w: World, broken: str) -> World:
    verdict, log = verdict_of(w, broken), log_of(w)
    outside = [page for page in PAGES if page not in logged_pages(w)]
    if verdict == "foreign" and not w.has_foreign_write:
        return w._replace(fault=FORGOTTEN)
    if not w.has_foreign_write and passes_a_mixture(w, broken):
        return w._replace(fault=MIXTURE)
    header = header_of(w)
    if verdict == "older" and w.has_foreign_write and header.salt not in (0, log.salt):
        return w  # Nothing tells this from a lost log.
    if verdict == "older" or (verdict == "fits" and any(
            w.cells[VERSIONS[page]][-1] not in (UNKNOWN, w.cells[page][-1]) for page in outside)):
        return w._replace(fault=ALARM)
    if verdict == "foreign":
        w = perform(w, *(("write", cell, UNKNOWN) for cell in VERSIONS), sync(HEADER))
    if not log.commits:
        return w._replace(phase="copied", steps=end_log(w, broken))
    if verdict == "fits" and header.salt == log.salt:
        return w._replace(phase="ahead", steps=set_header(header, broken))
    return w._replace(phase="ahead", steps=(sync(LOG), *set_header(Header(log.salt, copied=len(log.commits)), broken)))


def foreign_writes(w: World) -> Moves:
    w = w._replace(has_foreign_write=True)
    log, commit = log_of(w), (round_of(w) + 1, True)
    copies = (sync(LOG), *(("write", page, number) for page, number in logged_pages(w).items()), sync(0))
    yield "another program's checkpoint", perform(w, *copies, ("write", LOG, Log()), sync(LOG))
    if round_of(w) < ROUNDS_MAX:
        named = {each.salt for each in w.cells[HEADER] if isinstance(each, Header)}  # A new salt is random.
        kept = log if log.commits else Log(min(set(FOREIGN_SALTS) - named))
        yield "another program's commit", perform(
            w, ("write", LOG, kept), sync(LOG), ("write", LOG, Log(kept.salt, (*kept.commits, commit))))


def moves_of_node(w: World, broken: str) -> Moves:
    if w.steps:
        yield f"{w.steps[0][0]} {w.steps[0][1]}", perform(w, w.steps[0])._replace(steps=w.steps[1:])
        return
    if w.phase == "ahead":
        yield "checkpoint", w._replace(phase="copied", steps=checkpoint(w, broken))
    else:
        yield "close", w._replace(phase="down", steps=(*end_log(w, broken), ("write", LOG, Log())))
    log = log_of(w)
    for commit in ((round_of(w) + 1, both) for both in (False, True) if round_of(w) < ROUNDS_MAX):
        if log.commits:
            yield "commit", w._replace(phase="ahead", steps=(("write", LOG, Log(log.salt, (*log.commits, commit))),))
        if w.phase == "copied" and w.logs < LOGS_MAX:
            steps = (*start_log(w, broken), ("write", LOG, Log(w.logs + 1, (commit,))))
            yield "commit in a new log", w._replace(phase="ahead", steps=steps, logs=w.logs + 1,
                                                    earlier_log=log)


def moves(w: World, broken: str) -> Moves:
    if w.phase != "down" or w.steps:
        yield "kill", w._replace(phase="down", steps=())
        yield from moves_of_node(w, broken)
        return
    for values in itertools.product(*w.cells):
        yield "power cut", w._replace(cells=tuple((value,) for value in values))
    yield "start", start(w, broken)
    yield from foreign_writes(w)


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


ALARM, FORGOTTEN = "a false alarm", "a crash alone costs the versions"
MIXTURE = "a mixture of two commits passes"
VARIANTS = {
    "the versions are not synced first": ALARM, "a whole file's header is not synced": ALARM,
    "a log's header is not synced": FORGOTTEN, "frames count as copied too early": ALARM,
    "a log ends without a header": ALARM, "a log is named before it exists": FORGOTTEN,
    "a later round does not count": ALARM, "another log does not count": ALARM,
    "frames count as copied too late": MIXTURE, "that count is not synced": MIXTURE,
    "a missing log does not count": MIXTURE,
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
