"""Decides whether appends to lists and reads of them are linearizable.

Each value is appended once, and each answer shows a whole list. So no search is needed: all answers for a key must
be prefixes of one list, and none may be shorter than an answer that had arrived before its request began. Only the
order of the events counts, never the time between them.
"""
import bisect
import collections
import dataclasses

from story import Guilty, Verdict


@dataclasses.dataclass(frozen=True)
class Sighting:
    """One list in one answer. `began` and `ended` are the positions of request and answer in the history."""
    key: int
    values: list[int]
    began: int
    ended: int
    source: str

    def __str__(self) -> str:
        return f"{self.source} has {self.values} (events {self.began} to {self.ended})"


class Checker:
    """It takes the events in the order of the history, and raises Guilty for the first that is impossible."""

    def __init__(self) -> None:
        self._sent: set[tuple[int, int]] = set()  # Keys and values that may take effect.
        self._failed: set[tuple[int, int]] = set()
        # For each key, the sightings that were longer than all before them.
        self._growth: dict[int, list[Sighting]] = collections.defaultdict(list)

    def on_sent(self, key: int, value: int) -> None:
        self._sent.add((key, value))

    def on_failed(self, key: int, value: int) -> None:
        """The cluster has said that the entry had no effect, and never will."""
        self._failed.add((key, value))
        if self._growth[key] and value in self._growth[key][-1].values:
            raise Guilty(Verdict.UNWANTED, f"{value} has failed, but in list {key}, {self._growth[key][-1]}")

    def on_recovery(self) -> None:
        """A recovery may give effect to an entry whose caller was told that it had failed."""
        self._failed.clear()

    def on_acknowledged(self, value: int, outcome: Sighting) -> None:
        self.on_read(outcome)
        if outcome.values[-1:] != [value]:
            raise Guilty(Verdict.LOST, f"as the outcome of appending {value} to list {outcome.key}, {outcome}")

    def on_read(self, seen: Sighting, if_short: Verdict = Verdict.LOST) -> None:
        growth = self._growth[seen.key]
        longest = growth[-1].values if growth else []
        if len(set(seen.values)) < len(seen.values):
            raise Guilty(Verdict.TWICE, f"in list {seen.key}, {seen}")
        if earlier := bisect.bisect_left(growth, seen.began, key=lambda each: each.ended):
            if missing := set(growth[earlier - 1].values) - set(seen.values):
                raise Guilty(if_short, f"list {seen.key} lacks {sorted(missing)}: {seen}, but {growth[earlier - 1]}")
        if seen.values[:len(longest)] != longest[:len(seen.values)]:
            raise Guilty(Verdict.SECOND_HISTORY, f"in list {seen.key}, {seen}, but {growth[-1]}")
        for value in seen.values[len(longest):]:
            if (seen.key, value) not in self._sent or (seen.key, value) in self._failed:
                raise Guilty(Verdict.UNWANTED, f"{value} in list {seen.key}, where {seen}")
        if len(seen.values) > len(longest):
            growth.append(seen)
