#!/usr/bin/env python3
"""The rules of rest (ADR 64) in groups of three and five: every order of events, and each rule removed.

A setting names the faults that may strike, and how many. From every state that it reaches, the nodes' own steps must
be able to lead to a state without a flaw(), with no further append, fault or repair. So a group whose steps come in
random order gets there. A beat and its echoes are one step, unless a fault loses or delays a part of it. As in the
replica, a node rests as soon as it may. The leader's roll may come at any time of its rest, or never, so it does not
count among the own steps. Values and safety are left out: a promise is the highest one, or not. So is the time for
which a member that starts is excused.
"""
# That is weaker than "in every order". A cut takes one direction of a link. A node hangs if it is dead while its
# machine is heard. Not covered: clocks, reads, master leases, snapshots, changes of members, more than three faults,
# and a host that reports a change late. `synod-simulate --rest` plays the code under all faults.
import collections
import itertools
import sys
from collections.abc import Iterator
from typing import NamedTuple

STATES_MAX = 40_000  # Bounds the time and the memory of a search.
NOBODY = -1


class Node(NamedTuple):
    # Or "down", or "dead" for good; "empty" until a message comes; "hung" while its machine is heard.
    life: str = "runs"
    rests: bool = True
    leader: int = 0
    presumes: bool = False  # Its leader, or the leader's quorum, has not answered since it woke.
    promised: bool = True  # It knows the highest number.
    applied: int = 0
    # Each of these is a round that the node waits for, or 0.
    work: int = 0
    accepted: int = 0
    heard_of: int = 0
    admission: int = 0
    summary: str = ""  # While it starts at rest: "due", then "sent".
    level: frozenset[int] = frozenset()


class Late(NamedTuple):
    kind: str  # "beat", "echo", "proposal", "roll" or "summary".
    sender: int
    receiver: int
    report: Node
    is_outdated: bool = False  # The host has since reported the sender's machine as new.


class World(NamedTuple):
    nodes: tuple[Node, ...]
    cut: frozenset[tuple[int, int]] = frozenset()  # Directed.
    highest: int = 0  # Whose number is the highest.
    late: Late | None = None
    appends: int = 0  # Still to come, like the faults.
    faults: int = 0


class Setting(NamedTuple):
    size: int
    faults: tuple[str, ...]  # For each fault in turn, its possible kinds.
    appends: int
    states: int
    lease: int = 0  # The round whose step of time ends a lease.
    keeps_leader: bool = False  # Any campaign is a flaw.
    has_stale_leader: bool = False
    dead: int = 0  # How many followers are dead from the start.
    starts_at_rest: bool = False


Moves = Iterator[tuple[str, World]]


class Turn:
    """A world that is being changed by one step. `broken` names the rule that is removed."""

    def __init__(self, world: World, broken: str):
        self.world, self.broken, self.nodes = world, broken, list(world.nodes)
        self.ids = range(len(self.nodes))

    def set(self, i: int, **fields) -> "Turn":
        self.nodes[i] = self.nodes[i]._replace(**fields)
        return self

    def reaches(self, i: int, j: int) -> bool:
        return i != j and (i, j) not in self.world.cut and self.nodes[j].life in ("runs", "empty")

    def talks(self, i: int, j: int) -> bool:
        return self.reaches(i, j) and self.reaches(j, i)

    def hears(self, i: int, j: int) -> bool:
        """What the host of `i` says of the machine of `j`."""
        cut = self.world.cut
        return i != j and self.nodes[j].life not in ("down", "dead") and (i, j) not in cut and (j, i) not in cut

    def votes(self, i: int) -> bool:
        return self.nodes[i].life == "runs" and not self.nodes[i].admission

    def is_quorum(self, some) -> bool:
        return 2 * sum(map(self.votes, some)) > len(self.nodes)

    def around(self, i: int) -> list[int]:
        return [j for j in self.ids if j == i or self.talks(i, j)]

    def is_busy(self, i: int) -> bool:
        n, off = self.nodes[i], self.broken
        if (n.work and off != "work does not wake" or n.accepted and off != "an acceptance may stay open"
                or n.heard_of and off != "news do not wake" or n.admission and off != "a passive node rests"
                or n.leader == NOBODY and off != "a node rests without a leader"):
            return True
        if off == "no member need be level" or off == "only the leader levels" and n.leader != i:
            return False
        waits_for_all = off == "unheard members must be level"
        return any(j != i and j not in n.level and (waits_for_all or self.hears(i, j)) for j in self.ids)

    def wake(self, i: int) -> None:
        n = self.nodes[i]
        if not n.rests:
            return
        if n.leader == i:
            keeps = self.broken != "a waking leader resigns"
        else:
            keeps = n.leader != NOBODY and self.hears(i, n.leader) and self.broken != "a waking follower distrusts"
        self.set(i, rests=False, presumes=keeps, leader=n.leader if keeps else NOBODY)

    def apply(self, i: int, last: int) -> None:
        n = self.nodes[i]
        if last > n.applied:
            done = {name: 0 for name in ("work", "accepted", "heard_of", "admission") if getattr(n, name) <= last}
            self.set(i, applied=last, level=frozenset(), **done)

    def want(self, i: int, field: str, wanted: int) -> None:
        if wanted > max(self.nodes[i].applied, getattr(self.nodes[i], field)):
            self.set(i, **{field: wanted})

    def open(self, j: int) -> None:
        if self.nodes[j].life == "empty":
            self.set(j, life="runs", admission=max(n.applied for n in self.nodes) + 1)

    def follow(self, j: int, i: int, report: Node) -> None:
        """`j` gets a report of `i` that is recent."""
        if report.leader != i:
            if self.nodes[j].leader == i and not self.nodes[j].rests:
                self.set(j, leader=NOBODY, presumes=False)
        elif i == self.world.highest or self.nodes[j].leader in (NOBODY, i):
            self.set(j, leader=i, presumes=False)

    def on_beat(self, j: int, i: int, report: Node, is_recent: bool = True) -> None:
        self.open(j)
        if (self.nodes[j].leader == j and self.broken != "a beat does not wake the leader"
                or report.leader == NOBODY and self.broken != "a search for a leader wakes no node"):
            self.wake(j)
            self.set(j, summary="")
        if is_recent:
            self.follow(j, i, report)
        self.want(j, "heard_of", report.applied)

    def on_echo(self, i: int, j: int, report: Node) -> None:
        self.want(i, "heard_of", report.applied)
        level = self.nodes[i].level - {j}
        self.set(i, level=level | {j} if report.applied == self.nodes[i].applied else level)

    def on_summary(self, j: int, i: int, report: Node) -> "Turn":
        """It counts as an echo, although it does not show how old it is."""
        self.open(j)
        self.on_echo(j, i, report)
        return self

    def on_proposal(self, j: int, i: int, report: Node, is_recent: bool = True) -> bool:
        """Whether `j` accepts."""
        if not self.votes(j) or i != self.world.highest and self.nodes[j].promised:
            return False
        self.want(j, "accepted", report.applied + 1)
        self.set(j, promised=i == self.world.highest)
        if is_recent and i != j:
            self.wake(j)
            self.follow(j, i, report)
        return True

    def on_roll(self, j: int, i: int, report: Node) -> "Turn":
        """With the commit before it. A member that is still empty has sent no echo since it was reported as new."""
        if self.nodes[j].accepted == report.applied:
            self.apply(j, report.applied)
        self.want(j, "heard_of", report.applied)
        if self.nodes[j].applied > report.applied:
            return self
        named = self.ids if self.broken == "the roll names all members" else report.level | {i}
        return self.set(j, level=self.nodes[j].level | {k for k in named if k != j and self.nodes[k].life != "empty"})

    def end(self, **fields) -> World:
        for i in self.ids:
            if self.nodes[i].life != "runs":
                continue
            if self.is_busy(i):
                self.wake(i)
            elif not self.nodes[i].rests and (not self.nodes[i].presumes or self.broken == "rest on a presumption"):
                self.set(i, rests=True, presumes=False, summary="")
                if self.broken == "a return wakes no node":
                    self.set(i, level=frozenset(self.ids) - {i})
        return self.world._replace(nodes=tuple(self.nodes), **fields)


def beat(t: Turn, i: int, missed: int = NOBODY, unanswered: int = NOBODY) -> Turn:
    """With its echoes, and with what the node then fetches, forwards or asks to be settled."""
    report, answered = t.nodes[i], [i]
    for j in t.ids:
        if t.reaches(i, j) and j != missed:
            t.on_beat(j, i, report)
            answered += [j] if t.reaches(j, i) and j != unanswered else []
    t.apply(i, max(t.nodes[j].applied for j in answered))
    for j in answered[1:]:
        t.on_echo(i, j, t.nodes[j])
        t.follow(i, j, t.nodes[j])
    if t.broken == "a beat makes its receiver level":
        t.set(i, level=t.nodes[i].level | {j for j in t.ids if t.reaches(i, j)})
    n = t.nodes[i]
    if n.leader == i:
        if i != t.world.highest and any(t.nodes[j].promised for j in answered):
            return t.set(i, leader=NOBODY, presumes=False)
        return t.set(i, presumes=n.presumes and not t.is_quorum(answered))
    for via in [i] if n.leader != NOBODY else answered[1:]:
        leader = t.nodes[via].leader
        if leader != NOBODY and t.talks(via, leader) and t.nodes[leader].leader == leader:
            t.want(leader, "work", max(n.work, n.admission, n.accepted if leader == t.world.highest else 0))
    return t


def summarise(t: Turn, i: int, missed: int = NOBODY) -> Turn:
    """With its echoes. It wakes no node by itself."""
    for j in t.ids:
        if t.reaches(i, j) and j != missed:
            t.on_summary(j, i, t.nodes[i])
            if t.reaches(j, i):
                t.on_echo(i, j, t.nodes[j])
                t.follow(i, j, t.nodes[j])
    return t.set(i, summary="sent")


def start_steps(w: World, i: int, broken: str) -> Moves:
    look, n = Turn(w, broken), w.nodes[i]
    if n.summary == "due":
        yield f"{i} sends its summary", summarise(Turn(w, broken), i).end()
        return
    if broken != "a start has no end":
        yield f"{i} has waited in vain", Turn(w, broken).set(i, summary="").end()
    if n.heard_of and any(w.nodes[j].applied >= n.heard_of for j in look.around(i)):
        t = Turn(w, broken)
        t.apply(i, n.heard_of)
        yield f"{i} catches up", t.set(i, summary="due").end()
    unmoved = [j for j in look.around(i) if w.nodes[j].promised]
    if (i == w.highest or broken == "every start takes the lead") and look.is_quorum(unmoved):
        yield from campaign(Turn(w, broken).set(i, summary=""), i, unmoved, "reclaims the lead")
    if broken == "the echo of a summary is a pre-vote" and n.leader == NOBODY:
        sleepers = [j for j in look.around(i) if j == i or w.nodes[j].rests and w.nodes[j].leader != j]
        yield from campaign(Turn(w, broken).set(i, summary=""), i, sleepers, "reclaims the lead")


def propose(t: Turn, i: int, missed: int = NOBODY, is_answered: bool = True) -> Turn:
    accepting = {j for j in t.ids if (j == i or t.reaches(i, j) and j != missed) and t.on_proposal(j, i, t.nodes[i])}
    if is_answered and i == t.world.highest and t.is_quorum(set(t.around(i)) - {missed}):
        t.apply(i, t.nodes[i].applied + 1)
        counted = t.ids if t.broken == "a proposal makes its receiver level" else accepting & set(t.around(i))
        t.set(i, presumes=False, level=frozenset(counted) - {i})
    return t


def has_proposal(n: Node, i: int) -> bool:
    return n.leader == i and bool(n.work or n.accepted)


def canvass(t: Turn, i: int) -> Moves:
    # Trust runs out during a rest. But the beats of the candidate wake the node before it answers.
    sleepers_agree = t.broken == "a search for a leader wakes no node"
    free = [j for j in t.around(i) if t.nodes[j].leader == NOBODY or t.nodes[j].rests and sleepers_agree]
    return campaign(t, i, free, "campaigns")


def campaign(t: Turn, i: int, free: list[int], verb: str) -> Moves:
    if not t.votes(i) or not t.is_quorum(free):
        return
    t.apply(i, max(t.nodes[j].applied for j in free))
    t.want(i, "work", max(t.nodes[j].accepted for j in free))
    for j in t.ids:
        t.set(j, promised=j in free, **({"leader": i, "presumes": False} if j in free else {}))
    yield f"{i} {verb}", t.end(highest=i)


def own_steps(w: World, setting: Setting, broken: str) -> Moves:
    look = Turn(w, broken)
    for i, n in enumerate(w.nodes):
        if n.life == "empty" and setting.starts_at_rest and broken != "an empty node does not call":
            t = Turn(w, broken)
            t.open(i)
            yield f"{i} calls", t.end()
        if n.life != "runs":
            continue
        if n.applied < setting.lease > n.work and (n.leader == i or broken != "only the leader keeps time"):
            yield f"time is due at {i}", Turn(w, broken).set(i, work=setting.lease).end()
        if n.summary:
            yield from start_steps(w, i, broken)
        if n.rests or n.summary:
            continue
        yield f"{i} beats", beat(Turn(w, broken), i).end()
        if has_proposal(n, i):
            yield f"{i} proposes", propose(Turn(w, broken), i).end()
        if n.leader == NOBODY:
            yield from canvass(Turn(w, broken), i)
        elif not (look.is_quorum(look.around(i)) if n.leader == i else look.talks(i, n.leader)):
            yield f"{i} times out", Turn(w, broken).set(i, leader=NOBODY, presumes=False).end()
    if w.late is not None:
        yield f"the late {w.late.kind} arrives", arrive(Turn(w, broken), w.late).end(late=None)


def arrive(t: Turn, late: Late) -> Turn:
    j = late.receiver
    if late.kind == "beat" and t.reaches(late.sender, j):
        t.on_beat(j, late.sender, late.report, is_recent=False)
    elif late.kind == "proposal":
        t.on_proposal(j, late.sender, late.report, is_recent=False)
    elif late.kind == "roll":
        return t.on_roll(j, late.sender, late.report) if t.nodes[j].life == "runs" else t
    elif late.kind == "summary":
        return t.on_summary(j, late.sender, late.report) if t.nodes[j].life == "runs" else t
    elif t.nodes[j].life == "runs" and (not late.is_outdated or t.broken == "an old echo counts"):
        t.on_echo(j, late.sender, late.report)
    return t


def message_faults(w: World, kinds: list[str], broken: str) -> Moves:
    look = Turn(w, broken)
    for (i, n), j in itertools.product(enumerate(w.nodes), look.ids):
        if n.life != "runs" or n.rests or n.summary == "sent" or not look.reaches(i, j):
            continue
        struck = [("summary", i, j, summarise(Turn(w, broken), i, missed=j)) if n.summary else
                  ("beat", i, j, beat(Turn(w, broken), i, missed=j))]
        if look.reaches(j, i) and not n.summary:
            struck.append(("echo", j, i, beat(Turn(w, broken), i, unanswered=j)))
        if has_proposal(n, i):
            struck.append(("proposal", i, j, propose(Turn(w, broken), i, missed=j)))
            if "loss" in kinds:
                yield f"{i} gets no acceptance", propose(Turn(w, broken), i, j, is_answered=False).end()
        for kind, sender, receiver, turn in struck:
            if "loss" in kinds:
                yield f"the {kind} from {sender} to {receiver} is lost", turn.end()
            if "delay" in kinds and w.late is None:
                said = Node(leader=w.nodes[sender].leader, applied=w.nodes[sender].applied)
                late = Late(kind, sender, receiver, said)
                yield f"the {kind} from {sender} to {receiver} is late", turn.end(late=late)


def rolls(w: World, broken: str) -> Iterator[tuple[int, int]]:
    """Each resting leader, with each level member that is still awake."""
    for i, n in enumerate(w.nodes):
        for j in sorted(n.level) if n.life == "runs" and n.rests and n.leader == i else ():
            if Turn(w, broken).reaches(i, j) and w.nodes[j].life == "runs" and not w.nodes[j].rests:
                yield i, j


def empty_disk(w: World, i: int, broken: str) -> World:
    t = Turn(w, broken)
    t.nodes[i] = Node("empty", rests=False, leader=NOBODY, promised=False)
    for j in t.ids if broken != "a new journal stays level" else ():
        t.set(j, level=t.nodes[j].level - {i})
    is_from_it = w.late is not None and w.late.sender == i
    if is_from_it and w.late.kind == "summary":
        return arrive(t, w.late).end(late=None)  # The worst moment: while the new member is excused.
    return t.end(late=w.late._replace(is_outdated=True) if is_from_it else w.late)


def faults(w: World, kinds: list[str], broken: str) -> Moves:
    if "loss" in kinds or "delay" in kinds:
        yield from message_faults(w, kinds, broken)
    for i, j in rolls(w, broken) if "delay" in kinds and w.late is None else ():
        said = Node(leader=i, applied=w.nodes[i].applied, level=w.nodes[i].level)
        yield f"the roll from {i} to {j} is late", w._replace(late=Late("roll", i, j, said))
    for i, n in enumerate(w.nodes):
        if n.life != "runs":
            continue
        kept = Node("down", False, NOBODY, False, n.promised, n.applied, accepted=n.accepted, admission=n.admission)
        stops = {"crash": kept, "hang": kept._replace(life="hung")}
        if n.applied and "crash" in kinds:
            stops["crash without the last commit"] = kept._replace(applied=n.applied - 1, accepted=n.applied)
        for name, stopped in stops.items():
            if name.split()[0] in kinds:
                yield f"{name} of {i}", Turn(w, broken).set(i, **stopped._asdict()).end()
        if "wipe" in kinds:
            yield f"{i} loses its disk", empty_disk(w, i, broken)
    for link in itertools.permutations(range(len(w.nodes)), 2) if "cut" in kinds else ():
        if link not in w.cut:
            yield f"cut from {link[0]} to {link[1]}", Turn(w._replace(cut=w.cut | {link}), broken).end()


def outside_events(w: World, setting: Setting, broken: str) -> Moves:
    for i, n in enumerate(w.nodes):
        if n.life == "down":
            summary = "due" if setting.starts_at_rest and not n.admission else ""
            yield f"{i} starts", Turn(w, broken).set(i, life="runs", summary=summary).end()
        elif n.life == "runs" and w.appends:
            work = max(each.applied for each in w.nodes) + 1
            yield f"append at {i}", Turn(w, broken).set(i, work=work).end(appends=w.appends - 1)
    for i, j in rolls(w, broken):
        yield f"the roll of {i} reaches {j}", Turn(w, broken).on_roll(j, i, w.nodes[i]).end()
    if w.cut:
        yield "the links heal", Turn(w._replace(cut=frozenset()), broken).end()
    for name, after in faults(w, setting.faults[-w.faults].split(), broken) if w.faults else ():
        yield name, after._replace(faults=w.faults - 1)


def flaw(w: World, setting: Setting) -> str:
    t = Turn(w, "")
    pairs = [(i, j) for i in t.ids for j in t.ids if t.talks(i, j) and w.nodes[i].life == "runs"]
    if any(w.nodes[j].life == "empty" or w.nodes[i].applied != w.nodes[j].applied for i, j in pairs):
        return LAGS
    for group in {tuple(t.around(i)) for i in t.ids}:
        if not t.is_quorum(group) or not all(t.talks(i, j) for i, j in itertools.combinations(group, 2)):
            continue
        nodes = [w.nodes[i] for i in group]
        if any(n.work or n.accepted or n.admission or n.applied < setting.lease for n in nodes):
            return WAITS
        # A member that is heard but does not answer, or that calls and does not hear, keeps them awake.
        others = [(j, n) for j, n in enumerate(w.nodes) if j not in group]
        is_disturbed = any(t.hears(i, j) or t.reaches(j, i) and n.life == "runs" and not n.rests
                           for i in group for j, n in others)
        if not is_disturbed and not all(n.rests for n in nodes):
            return AWAKE
    return "a message is on its way" if w.late else ""


def has_working_leader(w: World) -> bool:
    t, n = Turn(w, ""), w.nodes[w.highest]
    return n.life == "runs" and n.leader == w.highest and t.is_quorum(t.around(w.highest))


def first_world(setting: Setting) -> World:
    ids = frozenset(range(setting.size))
    nodes = tuple(Node("runs" if i < setting.size - setting.dead else "dead", level=ids - {i}) for i in sorted(ids))
    world = World(nodes, appends=setting.appends, faults=len(setting.faults))
    if not setting.has_stale_leader:
        return world
    # Node 0 rests, and reaches only node 1. Node 4 was elected by 2 and 3, proposed an entry, and died.
    t = Turn(world._replace(cut=frozenset({(0, 2), (0, 3), (2, 0), (3, 0)}), highest=4), "")
    t.set(0, promised=False).set(1, promised=False).set(2, leader=4, accepted=1).set(3, leader=4)
    return t.set(4, life="hung", leader=NOBODY).end()


def without_names(w: World) -> tuple:
    """Most worlds that differ only in the names of their nodes have the same result; no others do."""
    def traits(i: int) -> tuple:
        n = w.nodes[i]
        return (i == w.highest, n.leader == i, n.leader == NOBODY, n[:2], n[3:-1], len(n.level),
                [link.index(i) for link in sorted(w.cut) if i in link], sum(i in each.level for each in w.nodes))
    order = sorted(range(len(w.nodes)), key=traits)
    name = {old: new for new, old in enumerate(order)} | {NOBODY: NOBODY}

    def renamed(n: Node) -> tuple:
        return (*n[:2], name[n.leader], *n[3:-1], sum(1 << name[j] for j in n.level))
    late = w.late and (w.late.kind, name[w.late.sender], name[w.late.receiver], renamed(w.late.report), w.late[-1])
    cut = frozenset((name[i], name[j]) for i, j in w.cut)
    return (*(renamed(w.nodes[i]) for i in order), cut, name[w.highest], late, w.appends, w.faults)


def explore(setting: Setting, broken: str) -> tuple[str, int]:
    """Returns the first flaw that lasts, with its steps, or nothing; and the number of states."""
    found = [(first_world(setting), "")]
    numbers, sources, flaws = {without_names(found[0][0]): 0}, collections.defaultdict(list), {}
    for number, (w, path) in enumerate(found):
        own = [(name, after) for name, after in own_steps(w, setting, broken) if after != w]
        flaws[number] = flaw(w, setting)
        if setting.keeps_leader and any(name.endswith("campaigns") for name, _ in own):
            return f"{UNSEATED}: {path[2:]}", len(found)
        if has_working_leader(w) and any(name.endswith("reclaims the lead") for name, _ in own):
            return f"{UNSEATED}: {path[2:]}", len(found)
        if flaws[number] and not own:
            return f"{flaws[number]}: {path[2:]}", len(found)
        for place, (name, after) in enumerate((*own, *outside_events(w, setting, broken))):
            reached = numbers.setdefault(without_names(after), len(found))
            if reached == len(found):
                found.append((after, f"{path}, {name}"))
            if place < len(own):
                sources[reached].append(number)
        if len(found) > STATES_MAX:
            return "the search is incomplete", len(found)
    hopeful = [number for number, text in flaws.items() if not text]
    while hopeful:
        if flaws.pop(number := hopeful.pop(), None) is not None:
            hopeful += sources[number]
    return next((f"{text}: {found[number][1][2:]}" for number, text in flaws.items()), ""), len(found)


LAGS, WAITS, AWAKE = "a member lags", "work waits", "the group stays awake"
UNSEATED = "a leader that works is unseated"
SETTINGS = {
    "one cut": Setting(3, ("cut",), 1, 543, keeps_leader=True),
    "two cuts": Setting(3, ("cut", "cut"), 1, 8_359),
    "a stop": Setting(3, ("crash hang",), 2, 8_012),
    "loss and a crash": Setting(3, ("loss", "crash"), 1, 1_586),
    "delay and an emptied disk": Setting(3, ("delay", "wipe"), 1, 10_054),
    "a loss and the same, one dead": Setting(3, ("loss", "delay", "wipe"), 1, 718, dead=1),
    "a lease": Setting(3, ("crash cut",), 0, 1_725, lease=1),
    "five, readmission": Setting(5, ("hang", "wipe"), 0, 358),
    "five, a crash": Setting(5, ("crash",), 1, 6_638, dead=1),
    "five, a cut": Setting(5, ("cut",), 1, 3_189, dead=1, keeps_leader=True),
    "five, a stale leader": Setting(5, (), 0, 425, has_stale_leader=True),
    "two starts at rest": Setting(3, ("crash", "crash"), 1, 20_978, starts_at_rest=True),
    "a start at rest and a cut": Setting(3, ("crash", "cut loss"), 0, 167, starts_at_rest=True),
    "a late summary": Setting(3, ("crash", "delay", "wipe"), 0, 645, dead=1, starts_at_rest=True),
}
VARIANTS = {
    "work does not wake": ("one cut", WAITS),
    "an acceptance may stay open": ("loss and a crash", LAGS),
    "news do not wake": ("one cut", LAGS),
    "a passive node rests": ("delay and an emptied disk", WAITS),
    "only the leader keeps time": ("a lease", WAITS),
    "a node rests without a leader": ("five, readmission", WAITS),
    "no member need be level": ("one cut", LAGS),
    "only the leader levels": ("one cut", LAGS),
    "unheard members must be level": ("loss and a crash", AWAKE),
    "a beat makes its receiver level": ("loss and a crash", LAGS),
    "a proposal makes its receiver level": ("one cut", LAGS),
    "the roll names all members": ("one cut", LAGS),
    "an old echo counts": ("a loss and the same, one dead", LAGS),
    "a return wakes no node": ("two cuts", LAGS),
    "a new journal stays level": ("delay and an emptied disk", LAGS),
    "a search for a leader wakes no node": ("one cut", UNSEATED),
    "a beat does not wake the leader": ("five, a stale leader", WAITS),
    "a waking leader resigns": ("one cut", UNSEATED),
    "a waking follower distrusts": ("one cut", UNSEATED),
    "rest on a presumption": ("a stop", WAITS),
    "a start has no end": ("two starts at rest", AWAKE),
    "every start takes the lead": ("two starts at rest", UNSEATED),
    "the echo of a summary is a pre-vote": ("a start at rest and a cut", UNSEATED),
    "an empty node does not call": ("a late summary", LAGS),
}


def main(names: list[str]) -> bool:
    surprises = 0
    runs = {name: (name, "") for name in SETTINGS} | VARIANTS
    for name in names or runs:
        setting, expected = SETTINGS[runs[name][0]], runs[name][1]
        failure, states = explore(setting, name if expected else "")
        is_expected = failure.startswith(expected) if expected else (failure, states) == ("", setting.states)
        surprises += not is_expected
        verdict = f"{name} ({states} states): {failure or 'holds'}"
        print(verdict if is_expected else f"UNEXPECTED: {verdict}", flush=True)
    return surprises > 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
