"""What the judge has done, and the verdicts with which it can end."""
import collections
import enum
import pathlib
import time


class Verdict(enum.Enum):
    LOST = "an entry that had taken effect is missing"
    TWICE = "an entry has taken effect twice"
    UNWANTED = "an entry has taken effect that was never sent, or was said to have failed"
    OTHER_OUTCOME = "a request with a key has not got the first outcome"
    FALSE_FATE = "a request that may be a repeat was told that it did not happen"
    EARLY = "a deadline has come early"
    LATE = "a deadline is late"
    HONEST_REFUSED = "a caller that reads its answers was not served"
    SECOND_HISTORY = "there is a second history"
    INCOMPLETE_BACKUP = "a backup that said ok is incomplete"
    NO_SERVICE = "service has not returned"
    SLOW_SERVICE = "the rate has not returned"
    NODE_ENDED = "a node has ended by itself"
    UNNAMED = "no message has named the callback that failed"
    PROCEDURE_FAILED = "a procedure of the manual has failed"


class Guilty(Exception):
    """Synod has broken a promise."""

    def __init__(self, verdict: Verdict, evidence: str) -> None:
        super().__init__(f"{verdict.value}: {evidence}")
        self.verdict = verdict


class Story:
    """A file with a line for each deed. Its times are in UTC, like those in the nodes' logs."""

    def __init__(self, path: pathlib.Path) -> None:
        self.path = path
        self.counts: collections.Counter[str] = collections.Counter()  # For the summary of a run.

    def summary(self) -> str:
        return ", ".join(f"{name}: {number}" for name, number in self.counts.items())

    def tell(self, text: str) -> None:
        now = time.time()
        with open(self.path, "a", encoding="utf-8") as file:
            print(f"{time.strftime('%H:%M:%S', time.gmtime(now))}.{int(now % 1 * 1000):03} {text}", file=file)
