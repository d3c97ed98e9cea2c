"""For --http late-keys: appends are repeated after more keys have come than the cluster has room for.

A dated key may then be refused, and any other key must still hold. Neither may take effect again.
"""
import concurrent.futures
import contextlib
import json
import random
import uuid
from collections.abc import Callable

import keys
from cluster import Cluster
from jobs_client import CLAIM_SECONDS, NO_EFFECT, Client, connection_to, dated_key, post
from keys import Call
from setups import SMALL_ORIGINS_MAX
from story import Guilty, Verdict

ROOM = 512 * SMALL_ORIGINS_MAX  # For each kind of key, by synod/tuning.hpp.
CONNECTIONS = 24


def flood(cluster: Cluster, new_key: Callable[[], str]) -> int:
    """Offers more keys than there is room for, and returns how many were taken."""
    def pour(number: int) -> int:
        taken = 0
        with contextlib.closing(connection_to(cluster.members[number % cluster.size])) as connection:
            for _ in range(ROOM * 9 // 8 // CONNECTIONS):
                post(connection, "/append?timeout=60s", NO_EFFECT, key := new_key())
                response = connection.getresponse()
                taken += Call(key, "Finish", NO_EFFECT["Finish"]).hear(response.status, json.load(response))
        return taken

    with concurrent.futures.ThreadPoolExecutor(CONNECTIONS) as threads:
        return sum(threads.map(pour, range(CONNECTIONS)))


def judge(cluster: Cluster, seed: str, _seconds: float) -> None:
    client = Client(cluster, "sleeper", random.Random(seed))
    early = [call for number in range(10) for call in (
        Call(dated_key(), "Submit", {"text": f"dated {number}"}, may_be_forgotten=True),
        Call(f"undated {number}", "Submit", {"text": f"undated {number}"}))]
    for call in early:
        client.send(call)
    cluster.story.tell(f"more than {ROOM} keys of each kind come")
    if (taken := flood(cluster, dated_key)) <= ROOM:
        raise Guilty(Verdict.NO_SERVICE, f"dated keys have no limit, but only {taken} were taken")
    cluster.story.counts.update({"dated keys": taken, "other keys": flood(cluster, lambda: str(uuid.uuid4()))})
    for call in early:
        client.send(call)
    cluster.story.tell(f"{cluster.members[0]} takes a snapshot, and all nodes are killed")
    cluster.insist(cluster.members[0], "snapshot")
    for machine in cluster.members:
        machine.kill()
    cluster.start(*cluster.members)
    for call in early * 3:
        client.send(call)
    claims = [Call(dated_key(), "Claim", {"seconds": CLAIM_SECONDS}) for _ in range(len(early) + 1)]
    for call in claims:
        client.send(call)
    keys.check_effects(early + claims)
    keys.check_repeats(early)
    cluster.story.counts["repeats that came too late"] = late = sum(len(call.refusals) for call in early)
    if not late:
        raise AssertionError("the run has shown nothing: no key was forgotten")
