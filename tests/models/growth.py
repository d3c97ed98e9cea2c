#!/usr/bin/env python3
"""Checks that a node which once was a quorum alone begins no second history (docs/protocol/doubt.md, H33).

Node 0 is the only member, and chooses rounds by itself. From some round on, nodes 1 and 2 are members, and choose
rounds without it. Any node may learn from any other. At any moment the volume of node 0 returns to any earlier length
of its log, and it asks the other two. An answer can arrive at any later time.

Node 0 must never choose a round again that another node has. The model leaves out the entries that only node 0 had,
which a rollback loses in any case, and nodes outside its list. Each variant lacks one rule, and must break.
"""
import sys
from collections import deque
from collections.abc import Iterator
from typing import NamedTuple

OTHERS = (1, 2)
ROUNDS = 3
GROWN_FROM = 3  # The first round that node 0 cannot choose alone.
VARIANTS = ("it does not ask", "one answer is enough", "it does not catch up", "answers to an earlier process count")


class State(NamedTuple):
    logs: tuple[int, ...] = (0, 0, 0)  # How many rounds each node has.
    is_rolled_back: bool = False
    sent: frozenset[tuple[int, int]] = frozenset()  # Answers: the node, and its rounds.
    heard: frozenset[tuple[int, int]] = frozenset()
    may_act: bool = True
    has_second_history: bool = False


def with_log(state: State, who: int, rounds: int) -> State:
    return state._replace(logs=(*state.logs[:who], rounds, *state.logs[who + 1:]))


def work(state: State) -> Iterator[tuple[str, State]]:
    own, furthest = state.logs[0], max(state.logs)
    if state.may_act and own + 1 < GROWN_FROM:
        yield f"0 chooses round {own + 1}", with_log(state, 0, own + 1)._replace(has_second_history=furthest > own)
    if GROWN_FROM <= state.logs[1] + 1 <= ROUNDS and state.logs[1] == state.logs[2] == furthest:
        yield f"1 and 2 choose round {furthest + 1}", with_log(state, 1, furthest + 1)
    for who, rounds in enumerate(state.logs):
        if rounds < furthest:
            yield f"{who} learns round {rounds + 1}", with_log(state, who, rounds + 1)


def inquiry(state: State, variant: str) -> Iterator[tuple[str, State]]:
    for who in OTHERS:
        yield f"{who} answers", state._replace(sent=state.sent | {(who, state.logs[who])})
    if not state.is_rolled_back:
        sent = state.sent if variant == "answers to an earlier process count" else frozenset()
        for rounds in range(state.logs[0] + 1):
            yield f"0 returns to round {rounds}", with_log(state, 0, rounds)._replace(
                is_rolled_back=True, sent=sent, may_act=variant == "it does not ask")
        return
    for answer in state.sent:
        yield f"0 hears {answer[0]}", state._replace(heard=state.heard | {answer})
    needed = 1 if variant == "one answer is enough" else len(OTHERS)
    is_as_far = variant == "it does not catch up" or all(rounds <= state.logs[0] for _, rounds in state.heard)
    if len({who for who, _ in state.heard}) >= needed and is_as_far:
        yield "0 votes again", state._replace(may_act=True)


def search(variant: str) -> tuple[list[str], set[State]]:
    """The shortest way to a second history, if there is one, and the states that the search has seen."""
    ways: dict[State, list[str]] = {State(): []}
    waiting = deque(ways)
    while waiting:
        state = waiting.popleft()
        if state.has_second_history:
            return ways[state], set(ways)
        for what, after in (*work(state), *inquiry(state, variant)):
            if after not in ways:
                ways[after] = [*ways[state], what]
                waiting.append(after)
    return [], set(ways)


def main() -> int:
    way, states = search("")
    complaints = [f"the protocol breaks: {', '.join(way)}"] if way else []
    if not any(state.is_rolled_back and state.may_act and state.logs[0] + 1 < GROWN_FROM for state in states):
        complaints.append("node 0 never acts alone after a rollback")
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
