#!/usr/bin/env python3
"""Plots the table of compare.py. Needs Debian's python3-matplotlib.

plot.py TABLE PICTURE      for example: bench/plot.py table.md table.webp
"""
import pathlib
import re
import sys

if len(sys.argv) != 3:
    sys.exit(__doc__)
from matplotlib import pyplot

ROW = re.compile(r"^\| ((?:memory|journal)(?:, client)?) \| (\d+) \|(.*)$", re.MULTILINE)
CELL = re.compile(r"([\d.]+) \(([\d.]+)-([\d.]+)\)")

systems = {}
for system, outstanding, cells in ROW.findall(pathlib.Path(sys.argv[1]).read_text()):
    systems.setdefault(system, {})[outstanding] = [tuple(map(float, cell)) for cell in CELL.findall(cells)]
if not systems:
    sys.exit(f"{sys.argv[1]} contains no table of compare.py")

picture, plots = pyplot.subplots(1, 4, figsize=(12, 3.4), sharey=True, layout="constrained")
for column, title in enumerate(("time per entry", "median latency", "99th percentile", "processor time")):
    plot = plots[column]
    for system, loads in systems.items():
        median, low, high = zip(*(cells[column] for cells in loads.values()))
        plot.plot(list(loads), median, marker="o", label=system)
        plot.fill_between(list(loads), low, high, alpha=0.12)
    plot.axhline(1, color="grey", linewidth=1)
    plot.set(title=title, xlabel="outstanding appends")
plots[0].set(ylabel="new / old (lower is better)", ylim=(0, None))
plots[0].legend()
picture.savefig(sys.argv[2])
