#!/usr/bin/env python3
"""Counts the instructions of the protocol's step with callgrind, and fails if they exceed their budget.

instructions.py SYNOD-BENCH-STEP

Unlike a time, the count does not depend on the machine's load. The budgets are for the preset release with g++ 12 on x86-64.
"""
import re
import subprocess
import sys

# For each entry and replica, by the size of the batch. At most a tenth above the measured values.
BUDGETS = {1: 17000, 64: 1800, 512: 1620}
BATCHES = 200  # As counted_batches in step_bench.cpp.
REPLICAS = 3


def instructions(program, size):
    report = subprocess.run(["valgrind", "--tool=callgrind", "--callgrind-out-file=/dev/null", "--toggle-collect=*settle_measured*",
                             program, f"--benchmark_filter=counted_batches/{size}/"], capture_output=True, text=True, check=True)
    return int(re.search(r"Collected : (\d+)", report.stderr)[1]) // (BATCHES * size * REPLICAS)


if len(sys.argv) != 2:
    sys.exit(__doc__)
counts = {size: instructions(sys.argv[1], size) for size in BUDGETS}
for size, count in counts.items():
    print(f"batches of {size}: {count} instructions per entry and replica; the budget is {BUDGETS[size]}")
if not all(0 < count <= BUDGETS[size] for size, count in counts.items()):
    sys.exit("A count is 0 or exceeds its budget. Find the cause with callgrind before you raise a budget.")
