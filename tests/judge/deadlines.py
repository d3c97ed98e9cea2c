"""For --http deadlines: a claim expires neither early nor more than two seconds late, under restarts and delay.

The judge claims the only job, and then tries to claim it again until that succeeds. It knows only that an entry took
effect between its first request and its answer, so a slow judge cannot make a deadline look early or late.
"""
import concurrent.futures
import dataclasses
import itertools
import random
import time

from cluster import IDS, Cluster
from jobs_client import Client
from network import Impairment, between
from story import Guilty, Verdict

# These are the figures of docs/how-to/state.md and docs/protocol/time.md.
LATE_SECONDS = 2
OUTAGE_SECONDS = 2
NOTICE_SECONDS = 1  # The time stands still for this long before an outage, too.

DELAY_SECONDS = 0.05  # Each way, so that a commit stays below the 200 ms that the manual allows.
BUSY_SECONDS = 0.1  # The pause between two claims.


@dataclasses.dataclass(frozen=True)
class Span:
    sent: float
    answered: float


@dataclasses.dataclass
class Deadline:
    """Of a claim for so many seconds. It raises Guilty at the first later claim that shows it to be wrong."""
    claim: Span
    seconds: int
    excused: float = 0  # For outages, and for the one message that a restart can lose.

    def see(self, later: Span, has_expired: bool) -> None:
        if has_expired and (longest := later.answered - self.claim.sent) < self.seconds:
            raise Guilty(Verdict.EARLY, f"a claim of {self.seconds} s has lasted {longest:.2f} s at most")
        if later.answered - later.sent > OUTAGE_SECONDS:
            self.excused += later.answered - later.sent + NOTICE_SECONDS
        shortest = later.sent - self.claim.answered
        if not has_expired and shortest > self.seconds + LATE_SECONDS + self.excused:
            raise Guilty(Verdict.LATE, f"a claim of {self.seconds} s still holds after {shortest:.2f} s, of which "
                                       f"{self.excused:.2f} s are excused")


@dataclasses.dataclass(frozen=True)
class Weather:
    seconds: int  # Of the claim.
    restarts: bool
    delay: float
    is_quiet: bool = False  # Whether nobody appends until just before the deadline.


WEATHERS = (Weather(15, restarts=True, delay=0, is_quiet=True), Weather(20, restarts=False, delay=DELAY_SECONDS),
            Weather(10, restarts=True, delay=0), Weather(10, restarts=True, delay=DELAY_SECONDS))


def claim(client: Client, seconds: int) -> tuple[Span, bool]:
    sent = time.monotonic()
    job = client.call("Claim", {"seconds": seconds})
    return Span(sent, time.monotonic()), job is not None


def watch(client: Client, deadline: Deadline, is_quiet: bool) -> None:
    """Returns when the claim has expired. The job is then claimed for no time, so it soon returns to the queue."""
    if is_quiet:
        time.sleep(max(0.0, deadline.claim.sent + deadline.seconds - 1 - time.monotonic()))
    has_expired = False
    while not has_expired:
        time.sleep(BUSY_SECONDS)
        span, has_expired = claim(client, 0)
        deadline.see(span, has_expired)


def restart(cluster: Cluster, index: int, chance: random.Random) -> None:
    machine, kills = cluster.members[index % cluster.size], chance.random() < 0.5
    cluster.story.tell(f"{machine} is {'killed' if kills else 'stopped'}, and starts again")
    cluster.story.counts["restarts"] += 1
    (machine.kill if kills else machine.stop)()
    cluster.start(machine)
    cluster.insist(machine, "wait")


def time_a_claim(cluster: Cluster, client: Client, weather: Weather, chance: random.Random) -> None:
    def take_job() -> Span | None:
        span, has_job = claim(client, weather.seconds)
        return span if has_job else None

    deadline = Deadline(cluster.until(take_job, "the job is in the queue"), weather.seconds)
    with concurrent.futures.ThreadPoolExecutor(1) as thread:
        watching, turns = thread.submit(watch, client, deadline, weather.is_quiet), itertools.count()
        while not cluster.within(chance.uniform(0.5, 1.5), watching.done):
            if weather.restarts:
                deadline.excused += weather.delay
                restart(cluster, next(turns), chance)
        watching.result()
    cluster.story.counts["deadlines"] += 1
    cluster.story.counts["seconds excused"] += round(deadline.excused)


def judge(cluster: Cluster, seed: str, seconds: float) -> None:
    """Each weather comes at least once."""
    client, chance = Client(cluster, "holder", random.Random(f"{seed}/holder")), random.Random(f"{seed}/faults")
    client.call("Submit", {"text": "the only job"})
    end = time.monotonic() + seconds
    for played, weather in enumerate(itertools.cycle(WEATHERS)):
        if played >= len(WEATHERS) and time.monotonic() + weather.seconds > end:
            return
        cluster.story.tell(f"the job is claimed in {weather}")
        delay = cluster.network.impair(Impairment(between(IDS, IDS), delay=weather.delay))
        with cluster.time.on_faults():
            time_a_claim(cluster, client, weather, chance)
        cluster.network.lift(delay)
