#!/usr/bin/env python3
"""Compares two builds of synod-bench-cluster, synod-bench-groups or synod-bench-reads.

compare.py OLD NEW [PAIRS [OUTSTANDING [STORAGES [FLAGS]]]]      for example: compare.py OLD NEW 50 1,512 journal '--bytes 4096'
compare.py OLD NEW groups PAIRS GROUPS [SECONDS [PART...]]       for example: compare.py OLD NEW groups 15 1000 1 spread
compare.py OLD NEW reads PAIRS

Runs the two programs in pairs of random order, for a short time each, so that both meet the same state of the machine. For
each figure it prints the median of NEW / OLD, and in brackets the range that holds the true median with a probability of 90%.
With fewer than five pairs, the brackets show all ratios, and that probability is lower.
For the cluster, lower is better. For reads, the figures are rates, so higher is better.
"""
import collections
import math
import random
import re
import statistics
import subprocess
import sys
from typing import Callable

ROW = re.compile(r"^((?:memory|journal)(?:, TLS)?(?:, pinned)?(?:, client)?) +\d+ +(\d+) +\S+ +(\S+) +(\S+) +(\S+) .* (\d+)$", re.MULTILINE)
GROUPS_ROW = re.compile(r"^(.{60}) +([\d.]+) (.*)$", re.MULTILINE)
FIGURES = ("time per entry", "median latency", "99th percentile", "processor time")


def measure(program, storage, outstanding, flags):
    """The figures of each system. Under load, a cluster first has to fill its memory of retained entries."""
    options = f"--seconds 0.2 --warm {0.05 if outstanding < 64 else 0.3} --repeats 1 --tries 1 --only {storage} --outstanding {outstanding}"
    if (storage, outstanding) != ("memory", 1):
        options += " --no-pinned"
    table = subprocess.run([program, *options.split(), *flags.split()], capture_output=True, text=True, check=True).stdout
    figures = {}
    for system, rate, median, tail, processor, failed in ROW.findall(table):
        if int(failed) > 0 or int(rate) == 0:
            sys.exit(f"appends failed or stood still in {program}:\n{table}")
        figures[system] = (1 / int(rate), float(median), float(tail), float(processor))
    if not figures:
        sys.exit(f"{program} printed no figures for '{storage}':\n{table}")
    return figures


def summary(ratios):
    ratios = sorted(ratios)
    # The number of ratios below the true median is binomial.
    outside = max(0, math.floor(len(ratios) / 2 - 1.645 * math.sqrt(len(ratios)) / 2 - 0.5))
    return f"{statistics.median(ratios):.2f} ({ratios[outside]:.2f}-{ratios[-1 - outside]:.2f})"


def main(old, new, pairs="50", loads="1,8,64,512", storages="memory,journal", flags=""):
    ratios = collections.defaultdict(list)
    for _ in range(int(pairs)):
        for storage in storages.split(","):
            for outstanding in map(int, loads.split(",")):
                order = random.choice((1, -1))
                before, after = [measure(program, storage, outstanding, flags) for program in (old, new)[::order]][::order]
                for system, figures in after.items():
                    ratios[system, outstanding].append([a / b for a, b in zip(figures, before[system])])
    print("| system | outstanding | " + " | ".join(FIGURES) + " |\n" + "|---" * (len(FIGURES) + 2) + "|")
    for (system, outstanding), rows in sorted(ratios.items()):
        print(f"| {system} | {outstanding} | " + " | ".join(map(summary, zip(*rows))) + " |")


def measure_groups(program: str, arguments: list[str]) -> list[tuple[str, float]]:
    """The name and the figure of each row."""
    table = subprocess.run([program, *arguments], stdout=subprocess.PIPE, text=True, check=True).stdout
    return [(", ".join(filter(None, (name.strip(), unit))), float(figure))
            for name, figure, unit in GROUPS_ROW.findall(table)]


def measure_reads(program: str) -> list[tuple[str, float]]:
    """The name and the figure of each rate. The first column of a table counts the callers."""
    tables = subprocess.run([program, "1"], stdout=subprocess.PIPE, text=True, check=True).stdout
    rates: list[tuple[str, float]] = []
    heads: list[str] = []
    for line in tables.splitlines():
        cells = re.split(r" {2,}", line.strip())
        if not cells[0].isdigit():
            heads = cells
            continue
        rates += [(f"{heads[0]} {cells[0]}, {head}", float(cell)) for head, cell in zip(heads, cells) if head.endswith("/s")]
    return rates


def compare_figures(old: str, new: str, pairs: int, figures_of: Callable[[str], list[tuple[str, float]]]) -> None:
    runs: dict[str, list[list[tuple[str, float]]]] = {"old": [], "new": []}
    for _ in range(pairs):
        for side, program in random.sample([("old", old), ("new", new)], 2):
            runs[side].append(figures_of(program))
            if not runs[side][-1]:
                sys.exit(f"{program} printed no figures of this kind: is it the right benchmark?")
        if [name for name, _figure in runs["old"][-1]] != [name for name, _figure in runs["new"][-1]]:
            sys.exit("the two programs print different rows: build both from the same benchmark, as bench/against does")
    print("| figure | old | new | new / old |\n|---|---|---|---|")
    for place, (name, _figure) in enumerate(runs["new"][0]):
        before, after = ([run[place][1] for run in runs[side]] for side in ("old", "new"))
        ratio = summary([a / b for a, b in zip(after, before)]) if all(before) else ""
        print(f"| {name} | {statistics.median(before):.8g} | {statistics.median(after):.8g} | {ratio} |")


def compare(old: str, new: str, *words: str) -> None:
    kind = words[0] if words[:1] in (("groups",), ("reads",)) else "cluster"
    rest = list(words if kind == "cluster" else words[1:])
    fewest, most = {"cluster": (0, 4), "groups": (2, math.inf), "reads": (1, 1)}[kind]
    if not fewest <= len(rest) <= most:
        sys.exit(__doc__)
    if rest and not (rest[0].isdecimal() and int(rest[0]) > 0):
        sys.exit(f"PAIRS must be a positive number, not '{rest[0]}'\n\n{__doc__}")
    if kind == "cluster" and len(rest) > 1 and not all(load.isdecimal() for load in rest[1].split(",")):
        sys.exit(f"OUTSTANDING must be numbers with commas between them, not '{rest[1]}'\n\n{__doc__}")
    if kind == "cluster":
        main(old, new, *rest)
    else:
        compare_figures(old, new, int(rest[0]), measure_reads if kind == "reads" else lambda program: measure_groups(program, rest[1:]))


if len(sys.argv) < 3:
    sys.exit(__doc__)
try:
    compare(*sys.argv[1:])
except (OSError, subprocess.CalledProcessError) as failure:
    sys.exit(f"a benchmark has failed: {failure}\n{getattr(failure, 'stderr', None) or ''}".strip())
