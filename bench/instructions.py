#!/usr/bin/env python3
"""Counts instructions with callgrind, and allocations, and fails if they exceed their budget.

instructions.py SYNOD-BENCH-STEP [PROFILES]

It also runs synod-bench-counted, from the same directory. The directory PROFILES gets the profile of each node.
Unlike a time, a count hardly depends on the machine's load. The budgets are for the preset release with g++ 16 on x86-64,
which links these two programs without link-time optimisation.
"""
# synod-bench-counted runs three nodes, one process each, with entries of 256 bytes. They have no decorations and no
# observers, so they make no events for each batch.
#   lone     one append outstanding, with journals
#   batched  512 outstanding, in memory
#   joint    the same as four calls of async_append_all, with 128 entries each
#   checked  as batched, with the decoration outcome_check, against the same without. It has more entries, because a
#            difference varies more than a count.
# The instructions are those of all threads of the leader, with the load and without the kernel. The allocations are the
# calls of operator new at all nodes; Asio's own handlers do not use it. A node's clock advances only when it is read, so
# timers expire equally often on any machine. The order of the votes still changes a lone append by a few percent.
# `callgrind_annotate PROFILES/lone.1` shows where node 1 spends its instructions.
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
from typing import NamedTuple

# For each entry and replica, by the size of the batch. At most a tenth above the measured values.
BUDGETS = {1: 12200, 64: 1160, 512: 1020}
BATCHES = 200  # As counted_batches in step_bench.cpp.
REPLICAS = 3


class Load(NamedTuple):
    """A run of a real cluster, and its budgets for each entry."""
    name: str
    calls: int  # That are outstanding.
    entries_per_call: int
    entries: int
    is_durable: bool
    instructions: int  # At the leader, on all its threads.
    allocations: float  # At all nodes.
    flags: tuple[str, ...] = ()


LOADS = [Load("lone", 1, 1, 200, True, 31000, 10), Load("batched", 512, 1, 8192, False, 2000, 0.3),
         Load("joint", 4, 128, 8192, False, 1840, 0.3)]
BATCHED_FOLLOWER = 1170
UNCHECKED = LOADS[1]._replace(name="unchecked", entries=65536)
CHECKED = UNCHECKED._replace(name="checked", flags=("--check-outcomes",))
CHECKED_MORE = 120  # A difference of two runs, so it varies more than a count.


def instructions(program, size):
    report = subprocess.run(["valgrind", "--tool=callgrind", "--callgrind-out-file=/dev/null", "--toggle-collect=*settle_measured*",
                             program, f"--benchmark_filter=counted_batches/{size}/"], capture_output=True, text=True, check=True)
    return int(re.search(r"Collected : (\d+)", report.stderr)[1]) // (BATCHES * size * REPLICAS)


def count_cluster(program, load, profiles):
    """Returns the instructions of the leader, the allocations of all nodes, and the instructions of a follower, for each entry."""
    with tempfile.TemporaryDirectory() as directory:
        report = subprocess.run(["valgrind", "--quiet", "--tool=callgrind", "--vgdb=no", f"--callgrind-out-file={directory}/%p",
                                 "--zero-before=*begin_count*", "--dump-before=*end_count*",
                                 program, *load.flags, str(load.calls), str(load.entries_per_call), str(load.entries), *[directory] * load.is_durable],
                                stdout=subprocess.PIPE, text=True, check=True)
        nodes = sorted(line.split() for line in report.stdout.splitlines())
        dumps = [pathlib.Path(directory, f"{process}.1") for _, process, _ in nodes]
        for node, dump in enumerate(dumps if profiles else [], 1):
            shutil.copy(dump, pathlib.Path(profiles, f"{load.name}.{node}"))
        leader, *followers = (int(re.search(r"^totals: (\d+)", dump.read_text(), re.MULTILINE)[1]) // load.entries for dump in dumps)
    return leader, round(sum(int(node[2]) for node in nodes) / load.entries, 2), max(followers)


def report_count(what, count, budget):
    print(f"{what}: {count}; the budget is {budget}")
    return 0 < count <= budget


if len(sys.argv) not in (2, 3):
    sys.exit(__doc__)
step = pathlib.Path(sys.argv[1])
kept = [report_count(f"batches of {size}, instructions per entry and replica", instructions(step, size), budget)
        for size, budget in BUDGETS.items()]
counts = {each.name: count_cluster(step.with_name("synod-bench-counted"), each, sys.argv[2] if len(sys.argv) == 3 else None)
          for each in [*LOADS, UNCHECKED, CHECKED]}
for each in LOADS:
    executed, allocated, _ = counts[each.name]
    kept.append(report_count(f"a {each.name} append, instructions at the leader", executed, each.instructions))
    kept.append(report_count(f"a {each.name} append, allocations in the cluster", allocated, each.allocations))
kept.append(report_count("a batched append, instructions at a follower", counts["batched"][2], BATCHED_FOLLOWER))
kept.append(report_count("a checked append, instructions beyond an unchecked one",
                         counts["checked"][0] - counts["unchecked"][0], CHECKED_MORE))
if not all(kept):
    sys.exit("A count is 0 or exceeds its budget. Find the cause with callgrind before you raise a budget.")
