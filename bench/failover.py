#!/usr/bin/env python3
"""How long appends at another node wait when the leader of five calculator nodes fails.

failover.py CALCULATOR HOW [TIMES]
failover.py CALCULATOR idle [SECONDS]

Prints the longest append of each time: median and worst. HOW is one of:
  kill, term, stop  the signals
  transfer          the leader hands over
  kill-leased       a kill while the leader is read from by a lease of one second
  deaf, mute        the leader receives nothing from its peers, or they nothing from it
  hung-disk         its syncs block; set SYNOD_HANGING_DISK to the library of the target hanging_disk
  full-disk         its writes fail with ENOSPC; needs root, to mount a tmpfs for each node
idle counts the changes of leader and the writes of a cluster without clients.
"""
# The nodes have journals and the recommended decorations. With deaf and mute, all messages pass a proxy.
# With full-disk, syncs cost nothing. The script also takes the journal's reserved space away, because a leader that
# keeps it goes on appending.
import contextlib
import os
import pathlib
import re
import signal
import statistics
import sys
import threading
import time

WAYS = ("kill", "term", "stop", "transfer", "kill-leased", "deaf", "mute", "hung-disk", "full-disk", "idle")
if len(sys.argv) not in (3, 4) or sys.argv[2] not in WAYS:
    sys.exit(__doc__)
if sys.argv[2] == "hung-disk" and "SYNOD_HANGING_DISK" not in os.environ:
    sys.exit(__doc__)
if sys.argv[2] == "full-disk" and os.geteuid() != 0:
    sys.exit(__doc__)
os.environ["SYNOD_CALCULATOR"] = sys.argv[1]
sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "tests" / "integration"))
from cluster import PATIENCE, Cluster, Lines, wait_until  # noqa: E402
from faults import CutLinks, HangingDisks, SmallDisks  # noqa: E402

CLUSTERS = {"deaf": lambda count: CutLinks(count, is_deaf=True), "mute": lambda count: CutLinks(count, is_deaf=False),
            "hung-disk": HangingDisks, "full-disk": SmallDisks}


def append(lines):
    began = time.monotonic()
    answer = lines.ask("add 1")
    assert answer.startswith("ok "), answer
    return time.monotonic() - began


def longest_append(cluster, how, number, options):
    leader = wait_until(cluster.leader, "a leader")
    others = [node for node in cluster.nodes if node is not leader]
    with Lines(others[number % len(others)].port) as lines, Lines(leader.port) as at_leader, \
            contextlib.ExitStack() as fault:
        append(lines)
        if how == "kill-leased":
            assert at_leader.ask("value lease").startswith("ok ")
        if how in CLUSTERS:
            fault.enter_context(cluster.fault(leader))
        elif how == "transfer":
            transfer = threading.Thread(target=leader.tell, args=(f"leader transfer {others[0].number}",))
            transfer.start()
            fault.callback(transfer.join)
        else:
            leader.process.send_signal({"term": signal.SIGTERM, "stop": signal.SIGSTOP}.get(how, signal.SIGKILL))
        longest, end = append(lines), time.monotonic() + PATIENCE
        while re.search(f" leader=({leader.number}|none) ", lines.ask("status")):
            assert time.monotonic() < end, "no other node leads"
            longest = max(longest, append(lines))
        longest = max(longest, append(lines))
    if how != "transfer" and how not in CLUSTERS:
        leader.kill()
        leader.start(*options)
    wait_until(cluster.all_active, "all nodes vote")
    time.sleep(1.1 + number % 7 / 20)  # Each fault meets a calm cluster, at another point between two beats.
    return longest


def idle(seconds):
    """Asks nothing meanwhile: the logs name every change of leader, and the nodes count their writes."""
    def counts():
        return (sum(node.says().count(": leader=") for node in cluster.nodes),
                sum(int(node.status()["writes"]) for node in cluster.nodes))

    with Cluster(5) as cluster:
        leader = wait_until(cluster.leader, "a leader")
        mandate, before = leader.status()["mandate"], counts()
        time.sleep(seconds)
        changes, writes = (now - then for now, then in zip(counts(), before))
        print(f"idle, {seconds} s: all nodes together saw {changes} changes of leader and made {writes} writes; "
              f"mandate {mandate}, then {leader.status()['mandate']}")


def main(how, times):
    options = ("--lease", "1s") if how == "kill-leased" else ()
    with CLUSTERS.get(how, Cluster)(5) as cluster:
        for node in cluster.nodes if options else ():
            node.stop()
            node.start(*options)
        wait_until(cluster.all_active, "all nodes vote")
        waits = [1000 * longest_append(cluster, how, number, options) for number in range(times)]
    print(f"{how}, {times} times: median {statistics.median(waits):.0f} ms, worst {max(waits):.0f} ms")


signal.signal(signal.SIGTERM, signal.default_int_handler)  # Ends the nodes and unmounts, too.
if sys.argv[2] == "idle":
    idle(int(sys.argv[3]) if len(sys.argv) > 3 else 600)
else:
    main(sys.argv[2], int(sys.argv[3]) if len(sys.argv) > 3 else 100)
