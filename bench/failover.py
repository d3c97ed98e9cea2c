#!/usr/bin/env python3
"""How long appends at another node wait when the leader of five calculator nodes fails.

failover.py CALCULATOR HOW [TIMES]

HOW is kill, term, stop (the signals), transfer, or kill-leased (a kill while the leader is read from
by a lease of one second). Prints the longest append of each time: median and worst.
"""
import os
import pathlib
import signal
import statistics
import sys
import time

WAYS = ("kill", "term", "stop", "transfer", "kill-leased")
if len(sys.argv) not in (3, 4) or sys.argv[2] not in WAYS:
    sys.exit(__doc__)
os.environ["SYNOD_CALCULATOR"] = sys.argv[1]
sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "tests" / "integration"))
from cluster import Cluster, Lines, wait_until  # noqa: E402


def append(lines):
    began = time.monotonic()
    answer = lines.ask("add 1")
    assert answer.startswith("ok "), answer
    return time.monotonic() - began


def longest_append(cluster, how, number, options):
    leader = wait_until(cluster.leader, "a leader")
    others = [node for node in cluster.nodes if node is not leader]
    with Lines(others[number % len(others)].port) as lines, Lines(leader.port) as at_leader:
        append(lines)
        if how == "kill-leased":
            assert at_leader.ask("value lease").startswith("ok ")
        if how == "transfer":
            at_leader.send(f"leader transfer {others[0].number}")
        else:
            leader.process.send_signal({"term": signal.SIGTERM, "stop": signal.SIGSTOP}.get(how, signal.SIGKILL))
        longest = append(lines)
        while lines.ask("leader") in (f"ok leader={leader.number}", "ok leader=none"):
            longest = max(longest, append(lines))
        longest = max(longest, append(lines))
    if how != "transfer":
        leader.kill()
        leader.start(*options)
    wait_until(cluster.all_active, "all nodes vote")
    time.sleep(1.1 + number % 7 / 20)  # Each fault meets a calm cluster, at another point between two beats.
    return longest


def main(how, times):
    options = ("--lease", "1s") if how == "kill-leased" else ()
    with Cluster(5) as cluster:
        for node in cluster.nodes if options else ():
            node.stop()
            node.start(*options)
        wait_until(cluster.all_active, "all nodes vote")
        waits = [1000 * longest_append(cluster, how, number, options) for number in range(times)]
    print(f"{how}, {times} times: median {statistics.median(waits):.0f} ms, worst {max(waits):.0f} ms")


main(sys.argv[2], int(sys.argv[3]) if len(sys.argv) > 3 else 100)
