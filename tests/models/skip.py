#!/usr/bin/env python3
"""Checks that an entry is never both void and applied (docs/protocol/skipping.md, H31).

The operator makes one attempt to skip an entry at three members. The entry may succeed at any node
and at any moment, however often it has failed. Meanwhile nodes restart, twice in all, and one may lose
its disk. No commit mark is ever written, so only a node's mapped notes remember that it has applied the
entry, and a power cut takes them. A message that was sent can arrive at any later time, and any number
of times.

The model leaves out vouching, nodes that are no members, and a wiped node that applies the entry. No
protocol can keep these from applying it; the simulator's tests show that they notice it. It also leaves
out a case that breaks the rule: a disk that is rolled back to before its pledge.
Each variant lacks one rule, and must break.
"""
import sys
from collections import deque
from collections.abc import Iterator
from typing import NamedTuple, Optional

NODES = range(3)
RESTARTS_MAX = 2
VARIANTS = ("a quorum decides", "a pledge is not durable", "a pledged node applies", "no tickets",
            "no notes", "a node without proof is a party", "a wiped node says never", "a pledge times out")


class Node(NamedTuple):
    has_applied: bool = False   # As far as its notes say.
    has_proof: bool = True      # Its notes have missed nothing.
    ticket: int = 0
    is_wiped: bool = False      # It has another incarnation.
    is_pledged: bool = False
    knows_void: bool = False


class State(NamedTuple):
    nodes: tuple[Node, ...] = (Node(),) * len(NODES)
    tickets: tuple[Optional[int], ...] = (None,) * len(NODES)  # As the operator's node has heard them.
    pledges: frozenset[int] = frozenset()                      # These have said so.
    has_never: bool = False
    was_applied: bool = False
    restarts: int = 0


def changed(state: State, who: int, node: Node) -> State:
    return state._replace(nodes=(*state.nodes[:who], node, *state.nodes[who + 1:]))


def mishaps(state: State, who: int, variant: str) -> Iterator[tuple[str, State]]:
    node = state.nodes[who]
    if state.restarts == RESTARTS_MAX:
        return
    later = state._replace(restarts=state.restarts + 1)
    fresh = node._replace(has_applied=node.has_applied and variant != "no notes",
                          ticket=node.ticket + (variant != "no tickets"),
                          is_pledged=node.is_pledged and variant != "a pledge is not durable")
    yield "is killed", changed(later, who, fresh)
    yield "loses power", changed(later, who, fresh._replace(has_applied=False, has_proof=False))
    if not any(each.is_wiped for each in state.nodes):
        yield "loses its disk", changed(later, who, Node(ticket=node.ticket + 1, is_wiped=True))


def tries(state: State, who: int, variant: str) -> Iterator[tuple[str, State]]:
    node = state.nodes[who]
    is_barred = node.knows_void or (node.is_pledged and variant != "a pledged node applies")
    if not is_barred and not node.is_wiped:
        yield "applies the entry", changed(state, who, node._replace(has_applied=True))._replace(was_applied=True)


def answers(state: State, who: int, variant: str) -> Iterator[tuple[str, State]]:
    node = state.nodes[who]
    if None in state.tickets:
        is_fit = not node.has_applied and (node.has_proof or variant == "a node without proof is a party")
        if is_fit and not node.is_wiped:
            yield "names its ticket", state._replace(
                tickets=(*state.tickets[:who], node.ticket, *state.tickets[who + 1:]))
    elif node.knows_void or node.is_pledged or (node.is_wiped and variant != "a wiped node says never"):
        return
    elif node.has_applied or node.ticket != state.tickets[who]:
        yield "says never", state._replace(has_never=True)
    else:
        yield "pledges", changed(state, who, node._replace(is_pledged=True))._replace(pledges=state.pledges | {who})


def concludes(state: State, who: int, variant: str) -> Iterator[tuple[str, State]]:
    node = state.nodes[who]
    needed = 2 if variant == "a quorum decides" else len(NODES)
    if (node.is_pledged and len(state.pledges) >= needed) or any(each.knows_void for each in state.nodes):
        yield "knows that it is void", changed(state, who, node._replace(knows_void=True, is_pledged=False))
    if node.is_pledged and (state.has_never or variant == "a pledge times out"):
        ticket = min(node.ticket + 1, 2 * RESTARTS_MAX)
        yield "is released", changed(state, who, node._replace(is_pledged=False, ticket=ticket))


def is_void(state: State) -> bool:
    return any(node.knows_void for node in state.nodes)


def search(variant: str) -> tuple[list[str], set[State]]:
    """The shortest way to a violation, if there is one, and the states that were seen."""
    ways: dict[State, list[str]] = {State(): []}
    waiting = deque(ways)
    while waiting:
        state = waiting.popleft()
        if state.was_applied and is_void(state):
            return ways[state], set(ways)
        for who in NODES:
            for step in (mishaps, tries, answers, concludes):
                for what, after in step(state, who, variant):
                    if after not in ways:
                        ways[after] = [*ways[state], f"{who + 1} {what}"]
                        waiting.append(after)
    return [], set(ways)


def main() -> int:
    way, states = search("")
    complaints = [f"the protocol breaks: {', '.join(way)}"] if way else []
    if not any(is_void(state) and state.restarts == RESTARTS_MAX for state in states):
        complaints.append("no entry becomes void after restarts")
    if not any(all(state.nodes[who].has_applied for who in state.pledges) and state.pledges for state in states):
        complaints.append("no node applies the entry after a pledge")
    print(f"the protocol: {len(states)} states")
    for variant in VARIANTS:
        way, _ = search(variant)
        print(f"{variant}: {', '.join(way)}")
        if not way:
            complaints.append(f"'{variant}' does not break")
    print("\n".join([*complaints, f"{len(complaints)} complaints"]))
    return 1 if complaints else 0


if __name__ == "__main__":
    sys.exit(main())
