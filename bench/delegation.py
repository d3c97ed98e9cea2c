#!/usr/bin/env python3
"""How much longer an append takes at a follower than at the leader of three calculator nodes.

delegation.py CALCULATOR [TIMES]

Takes turns between the two, and a stale read, which is one round trip on loopback. Prints medians.
"""
import os
import pathlib
import statistics
import sys
import time

if len(sys.argv) not in (2, 3):
    sys.exit(__doc__)
os.environ["SYNOD_CALCULATOR"] = sys.argv[1]
sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "tests" / "integration"))
from cluster import Cluster, Lines, wait_until  # noqa: E402


def microseconds(lines, request):
    began = time.monotonic()
    answer = lines.ask(request)
    assert answer.startswith("ok "), answer
    return 1e6 * (time.monotonic() - began)


def main(times):
    with Cluster(3) as cluster:
        wait_until(cluster.all_active, "all nodes vote")
        leader = wait_until(cluster.leader, "a leader")
        follower = next(node for node in cluster.nodes if node is not leader)
        with Lines(leader.port) as near, Lines(follower.port) as far:
            kinds = ((near, "add 1"), (far, "add 1"), (near, "value stale"))
            turns = [[microseconds(*kind) for kind in kinds] for _ in range(times)]
    direct, delegated, round_trip = map(statistics.median, zip(*turns))
    print(f"at the leader {direct:.0f} µs, at a follower {delegated:.0f} µs, a round trip {round_trip:.0f} µs: "
          f"{(delegated - direct) / round_trip:.2f} round trips more")


main(int(sys.argv[2]) if len(sys.argv) > 2 else 5000)
