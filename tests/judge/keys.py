"""What the clients of examples/jobs have heard for each Idempotency-Key, and the verdict on it.

Each job has a text of its own, and its claim outlasts the run. So a job must be submitted, claimed, finished and
delivered exactly once, and an entry that takes effect twice leaves a trace in one of these.
"""
import collections
import dataclasses
from typing import Any

from story import Guilty, Verdict

Job = dict[str, Any]


@dataclasses.dataclass
class Call:
    key: str
    kind: str  # Submit, Claim or Finish.
    fields: dict[str, Any]
    outcomes: list[Job | None] = dataclasses.field(default_factory=list)  # Of its first answer, and of each repeat.


def check_effects(calls: list[Call]) -> None:
    """Each call has been answered, and the last claim has found the queue empty."""
    submitted = {call.fields["text"]: call.outcomes[0] for call in calls if call.kind == "Submit"}
    claimed = collections.defaultdict(list)
    for job in (call.outcomes[0] for call in calls if call.kind == "Claim"):
        if job:
            claimed[job["text"]].append(job)
    for text, jobs in claimed.items():
        if text not in submitted:
            raise Guilty(Verdict.UNWANTED, f"nobody has submitted {jobs[0]}")
        if len(jobs) > 1:
            raise Guilty(Verdict.TWICE, f"one key has submitted all of {jobs}")
    for text, job in submitted.items():
        if text not in claimed:
            raise Guilty(Verdict.LOST, f"no answer to a claim has {job}: it is lost, or a claim has taken two jobs")
        if job is None or claimed[text] != [{"id": job["id"], "attempt": 1, "text": text}]:
            raise Guilty(Verdict.SECOND_HISTORY, f"{job} was submitted, but {claimed[text][0]} was claimed")
    for call in calls:
        if call.kind == "Finish" and call.outcomes[0] != call.fields:
            raise Guilty(Verdict.OTHER_OUTCOME, f"only the key {call.key} could finish its job, but: {call}")


def check_repeats(calls: list[Call]) -> None:
    for call in calls:
        if any(outcome != call.outcomes[0] for outcome in call.outcomes):
            raise Guilty(Verdict.OTHER_OUTCOME, str(call))
