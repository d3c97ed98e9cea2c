#!/usr/bin/env python3
"""Checks that an entry is never both void and applied (docs/protocol/skipping.md, H31).

Three members have failed at one entry, and the operator makes one attempt to skip it. Meanwhile nodes
restart, twice in all, with the faulty program or a corrected one, and one may lose its disk. A restart
forgets that the node has applied the entry, as if its commit mark had not been written. A message
that was sent can arrive at any later time, and any number of times.

The model leaves out vouching, nodes that are no members, and a wiped node with the corrected program.
No protocol can keep these from applying the entry; the simulator's tests show that they notice it.
It also leaves out two cases that break the rule: a node that goes back to the faulty program after
it has applied the entry without a mark, and a disk that is rolled back to before its pledge.
Each variant lacks one rule, and must break.
"""
import sys
from collections import deque
from collections.abc import Iterator
from typing import NamedTuple, Optional

NODES = range(3)
RESTARTS_MAX = 2
VARIANTS = ("a quorum decides", "a pledge is not durable", "a pledged node applies", "no tickets",
            "a node that has not tried is a party", "a wiped node says never", "a pledge times out")


class Node(NamedTuple):
    is_corrected: bool = False
    has_failed: bool = True     # In this process, as is the next.
    has_applied: bool = False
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
    fresh = node._replace(has_failed=False, has_applied=False, ticket=node.ticket + (variant != "no tickets"),
                          is_pledged=node.is_pledged and variant != "a pledge is not durable")
    yield "restarts", changed(later, who, fresh)
    if not node.is_wiped:
        yield "restarts with the corrected program", changed(later, who, fresh._replace(is_corrected=True))
    if not any(each.is_wiped for each in state.nodes):
        yield "loses its disk", changed(later, who, Node(has_failed=False, ticket=node.ticket + 1, is_wiped=True))


def tries(state: State, who: int, variant: str) -> Iterator[tuple[str, State]]:
    node = state.nodes[who]
    is_barred = node.knows_void or (node.is_pledged and variant != "a pledged node applies")
    if is_barred or node.has_failed:
        return
    if node.is_corrected:
        yield "applies the entry", changed(state, who, node._replace(has_applied=True))._replace(was_applied=True)
    else:
        yield "fails at the entry", changed(state, who, node._replace(has_failed=True))


def answers(state: State, who: int, variant: str) -> Iterator[tuple[str, State]]:
    node = state.nodes[who]
    if None in state.tickets:
        is_fit = node.has_failed or (variant == "a node that has not tried is a party" and not node.has_applied)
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
    if not any(is_void(state) and any(node.is_corrected for node in state.nodes) for state in states):
        complaints.append("no entry becomes void beside a corrected program")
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
