#!/usr/bin/env python3
"""One node with a state on disk (ADR 57): every order of events, and each rule removed.

The log is fixed and chosen. The state is not idempotent, has a session with a repeated entry, and
changes the members that it wants. A kill keeps the database's commits; a power cut keeps any prefix
of those that were not synced. The journal is its newest snapshot, and all entries above it.
"""
# Five rounds are chosen. Besides kills, power cuts, installs, streams and ejections, one accident may happen: the
# journal is lost, the database is replaced, or the state computes wrongly. Checked: the node never runs with a state
# that is known to be wrong, never loses its state by a crash alone, and never changes another cluster's database.
# Not covered: votes, commit marks, versions, and a snapshot of a wrong state.
import collections
import sys

LOG = [("add", 1), ("wish", "ABD"), ("add", 1), ("add", 2), ("wish", "ABC")]  # Round 3 repeats 1.
UNSYNCED_MAX = 3
STATES = 31_392

Data = collections.namedtuple("Data", "total wish")
Head = collections.namedtuple("Head", "cluster round outcomes members")
# One commit. `mark`: None, "loading" or "distrusted".
Content = collections.namedtuple("Content", "data head mark", defaults=[None])
File = collections.namedtuple("File", "is_stub content")
World = collections.namedtuple(
    "World",
    "store file "  # Durable: store[0] is synced, and the others are later commits.
    "phase open syncing synced "  # The process. `open` includes the open transaction.
    "meddled",  # Ghost: what else happened. One of None, "copy", "foreign", "wrong", "caught".
)
EMPTY = Content(Data(0, "ABC"), None)


def step(content, calls_state=True):
    data, head, _ = content
    kind, value = LOG[head.round]
    outcomes = head.outcomes
    if kind == "add" and value not in dict(outcomes):
        if calls_state:
            data = data._replace(total=2 * data.total + value)
        outcomes += ((value, data.total),)
    elif kind == "wish" and calls_state:
        data = data._replace(wish=value)
    return Content(data, Head(head.cluster, head.round + 1, outcomes, head.members + (data.wish,)))


def history(cluster, total):
    contents = [Content(Data(total, "ABC"), Head(cluster, 0, (), ()))]
    for _ in LOG:
        contents.append(step(contents[-1]))
    return contents


RIGHT, FOREIGN = history("ours", 0), history("other", 7)


def stub(head):
    return File(True, Content(None, head))


def idle(w, phase):
    return w._replace(phase=phase, open=None, syncing=None, synced=None)


def commit(w, content):
    return w._replace(store=w.store + (content,), open=content)


def start(w, broken):
    found, saved = w.store[-1], w.file.content
    if broken != "no sync at the start":
        w = w._replace(store=(found,))
    if found.head and found.head.cluster != "ours" and broken != "no check of the cluster":
        return w._replace(phase="refused")
    at = found.head.round if found.head else -1
    has_state = found.mark is None or (found.mark == "distrusted" and broken == "distrust is forgotten")
    loses_a_tie = not w.file.is_stub and not has_state and broken != "a database without a state wins a tie"
    if at > saved.head.round or (at == saved.head.round and not loses_a_tie):
        if not has_state:
            return w._replace(phase="no state")
        if broken == "a head that lags":  # Replays Synod's part alone, up to the database's round.
            found = Content(found.data, saved.head)
            while found.head.round < at:
                found = step(found, calls_state=False)
        return w._replace(phase="runs", open=found, synced=at)
    if not w.file.is_stub:
        return w._replace(phase="clears")
    if broken == "an older database goes on" and found.head:
        return w._replace(phase="runs", open=Content(found.data, saved.head))
    return w._replace(phase="no state")


def running(w, broken, has_room):
    data, head, _ = w.open
    is_committed = w.open == w.store[-1]
    if head.round < len(LOG):
        yield "apply", w._replace(open=step(w.open))
        half = Content(data._replace(total=-1), head)
        keeps = broken == "a failed apply is committed" and has_room
        yield "apply fails", idle(commit(w, half) if keeps else w, "ejected")
        if w.meddled is None:
            wrong = step(Content(data._replace(total=99), head))
            yield "computes wrongly", w._replace(open=wrong, meddled="wrong")
    if w.meddled == "wrong" and w.open != RIGHT[head.round] and has_room:
        marked = idle(commit(w, w.store[-1]._replace(mark="distrusted")), "distrusts")
        yield "verification ejects", marked
    if not is_committed and has_room:
        yield "commit", commit(w, w.open)
        if broken == "the head has its own transaction":
            yield "commit data", w._replace(store=w.store + (Content(data, w.store[-1].head),))
    if not is_committed:
        return
    if w.syncing is None:
        yield "sync begins", w._replace(syncing=(head.round, len(w.store) - 1))
    if head.round > w.file.content.head.round and w.meddled != "wrong":
        yield "snapshot for a peer", w._replace(file=File(False, w.open))
    if broken == "a stub before the sync":
        yield "stub", w._replace(file=stub(head))


def loading(w, broken):
    saved = w.file.content
    if w.phase == "clears":
        keeps_state = broken == "clearing leaves the old rows" and w.store[-1].head
        cleared = w.store[-1]._replace(data=EMPTY.data) if keeps_state else Content(EMPTY.data, saved.head, "loading")
        yield "clear", commit(w, cleared)._replace(phase="piece 1")
    elif w.phase == "piece 1":
        part = w.open._replace(data=w.open.data._replace(total=saved.data.total))
        if broken == "the rows before the last piece":
            part = part._replace(mark=None)
        yield "piece", commit(w, part)._replace(phase="piece 2")
    else:
        yield "last piece", commit(w, saved)._replace(phase="runs")


def accidents(w):
    yield "the journal is lost", w._replace(file=stub(RIGHT[0].head), meddled="copy")
    for content in RIGHT + [EMPTY]:
        yield "another copy", w._replace(store=(content,), meddled="copy")
    for content in FOREIGN:
        yield "a foreign database", w._replace(store=(content,), meddled="foreign")


def fetches(w, broken):
    held = w.open if w.phase == "runs" else w.store[-1]
    lowest = max(held.head.round + (w.phase == "runs") if held.head else 0, w.file.content.head.round)
    # A node that fetches after verification has acted on it.
    meddled = "caught" if w.phase == "distrusts" else w.meddled
    for content in RIGHT[lowest:]:
        yield "saves a fetched snapshot", idle(w, "clears")._replace(file=File(False, content), meddled=meddled)
        # The staged pieces count for nothing until this commit.
        if len(w.store) <= UNSYNCED_MAX:
            switched = commit(idle(w, "switches"), content)._replace(meddled=meddled)
            if broken == "a stub for a stream before its sync":
                switched = switched._replace(file=stub(content.head))
            if broken == "a switch keeps the old rows":
                switched = commit(idle(w, "switches"), content._replace(head=RIGHT[0].head))
            yield "switches to a stream", switched


def moves(w, broken):
    has_room = len(w.store) <= UNSYNCED_MAX
    for kept in w.store:
        yield "power cut", idle(w, "down")._replace(store=(kept,))
    if w.phase == "down":
        yield "start", start(w, broken)
        if w.meddled is None and broken != "a head that lags":  # Crashes alone must break that.
            yield from accidents(w)
        return
    yield "kill", idle(w, "down")
    if w.phase == "runs":
        yield from running(w, broken, has_room)
    if w.phase == "distrusts":
        yield "the mark is synced", w._replace(store=w.store[-1:], phase="no state", meddled="caught")
    if w.phase == "switches":
        yield "the switch is synced", w._replace(store=w.store[-1:], phase="runs", synced=w.open.head.round)
    if w.syncing is not None:
        yield "sync ends", w._replace(store=w.store[w.syncing[1]:], syncing=None, synced=w.syncing[0])
    if w.phase == "runs" and w.synced is not None and w.synced >= w.file.content.head.round:
        yield "stub", w._replace(file=stub(RIGHT[w.synced].head))
    if w.phase in ("runs", "no state", "ejected") or (w.phase, broken) == ("distrusts", "a fetch before the mark"):
        yield from fetches(w, broken)
    if w.phase in ("clears", "piece 1", "piece 2"):
        yield from loading(w, broken) if has_room else [("the database syncs", w._replace(store=w.store[1:]))]


def fault(w):
    if w.phase == "runs" and w.meddled != "wrong" and w.open != RIGHT[w.open.head.round]:
        return "runs with a wrong state"
    if w.phase == "no state" and w.meddled is None:
        return "a crash alone lost the state"
    if w.meddled == "foreign" and w.store[-1] not in FOREIGN:
        return "changed a foreign database"
    return None


def explore(broken):
    """Returns the first fault with its steps, or None; and the number of states."""
    first = World((RIGHT[0],), stub(RIGHT[0].head), "down", None, None, None, None)
    before, queue = {first: None}, collections.deque([first])
    while queue:
        w = queue.popleft()
        if why := fault(w):
            path = []
            while before[w]:
                name, w = before[w]
                path.append(name)
            return why + ": " + ", ".join(reversed(path)), len(before)
        for name, after in moves(w, broken):
            if after not in before:
                before[after] = (name, w)
                queue.append(after)
    return None, len(before)


WRONG, LOST = "runs with a wrong state", "a crash alone lost the state"
VARIANTS = {
    "a head that lags": WRONG, "the head has its own transaction": WRONG, "a stub before the sync": LOST,
    "no sync at the start": LOST, "clearing leaves the old rows": WRONG, "the rows before the last piece": WRONG,
    "a failed apply is committed": WRONG, "distrust is forgotten": WRONG, "a fetch before the mark": WRONG,
    "a database without a state wins a tie": LOST, "an older database goes on": WRONG,
    "no check of the cluster": WRONG, "a stub for a stream before its sync": LOST, "a switch keeps the old rows": WRONG,
}

if __name__ == "__main__":
    surprises = 0
    for broken, expected in [(None, None), *VARIANTS.items()]:
        failure, states = explore(broken)
        is_expected = (failure or "").startswith(expected) if broken else (failure, states) == (None, STATES)
        surprises += not is_expected
        print(f"{'' if is_expected else 'UNEXPECTED: '}{broken or 'all rules'} ({states} states): {failure or 'holds'}")
    sys.exit(surprises > 0)
