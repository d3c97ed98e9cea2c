"""What the clients of examples/jobs have heard for each Idempotency-Key, and the verdict on it.

Each job has a text of its own, and its claim outlasts the run. So a job must be submitted, claimed, finished and
delivered exactly once, and an entry that takes effect twice leaves a trace in one of these.
"""
import collections
import dataclasses
from typing import Any

from story import Guilty, Verdict

Job = dict[str, Any]
# By docs/reference/http.md.
TRY_AGAIN = (429, 503, 504, 507)
OUT_OF_DATE, REUSED = 409, 422


@dataclasses.dataclass
class Call:
    key: str
    kind: str  # Submit, Claim or Finish.
    fields: dict[str, Any]
    outcomes: list[Job | None] = dataclasses.field(default_factory=list)  # Of its first answer, and of each repeat.
    refusals: list[int] = dataclasses.field(default_factory=list)  # The statuses of those that are final.
    has_rival: bool = False  # Whether a call with other fields has the same key.
    may_be_forgotten: bool = False  # Whether its key is dated, and newer ones may fill the room.

    def hear(self, status: int, body: Any, has_key: bool = True) -> bool:
        """Notes a response, and returns whether it is final."""
        if status == 200:
            self.outcomes.append(body)
            return True
        if has_key and status != REUSED and body["fate"] == "did-not-happen":
            raise Guilty(Verdict.FALSE_FATE, f"{self} has got {body}")
        if status in TRY_AGAIN:
            return False
        is_late = self.may_be_forgotten and self.outcomes and (status, body["fate"]) == (OUT_OF_DATE, "unknown")
        if not is_late and not (self.has_rival and status == REUSED):
            raise Guilty(Verdict.OTHER_OUTCOME, f"{self} has got {body}")
        self.refusals.append(status)
        return True


def check_races(calls: list[Call]) -> None:
    """Of the calls with one key, one always succeeds, and the others never do."""
    rivals = collections.defaultdict(list)
    for call in calls:
        rivals[call.key].append(call)
    for key, race in rivals.items():
        winners = [call for call in race if call.outcomes]
        if len(winners) > 1:
            raise Guilty(Verdict.TWICE, f"the key {key} was acknowledged for all of {winners}")
        if not winners or REUSED in winners[0].refusals:
            raise Guilty(Verdict.OTHER_OUTCOME, f"the key {key} was refused to each of {race}")


def check_effects(calls: list[Call]) -> None:
    """Each call has been answered, and the last claim has found the queue empty."""
    submitted = {call.fields["text"]: call.outcomes[0] for call in calls if call.kind == "Submit" and call.outcomes}
    claimed = collections.defaultdict(list)
    for job in (call.outcomes[0] for call in calls if call.kind == "Claim"):
        if job:
            claimed[job["text"]].append(job)
    for text, jobs in claimed.items():
        if text not in submitted:
            raise Guilty(Verdict.UNWANTED, f"no answer says that {jobs[0]} was submitted")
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
