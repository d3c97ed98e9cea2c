#!/usr/bin/env -S python3 -B
"""Measures three nodes under gray failures and across regions, beside etcd if it is given."""
# Each point of a sweep gets a new cluster in network namespaces of its own, whose files are in memory, so a figure
# shows the fault alone. The table has the worst point of each sweep. gray_faults.py says what each row does.
import argparse
import concurrent.futures
import math
import os
import pathlib
import random
import subprocess
import sys
import tempfile

from gray_clusters import NODES, Etcd, Synod
from gray_faults import ROWS, Row
from network import Network  # type: ignore[import]

SYSTEMS = {"Synod": Synod, "etcd": Etcd}


def measure_here(system: str, program: str, row: str, point: str) -> None:
    """Prints the figure. Requires: this process has namespaces of its own."""
    with tempfile.TemporaryDirectory(dir="/dev/shm") as folder:
        cluster = SYSTEMS[system](program, pathlib.Path(folder), Network(NODES, random.Random(1)))
        try:
            print(ROWS[row].measure(cluster, float(point)))
        finally:
            cluster.end()


def measure(system: str, program: str, row: str, point: float) -> float:
    unshare = ["unshare", "--net", "--mount", *([] if os.geteuid() == 0 else ["--map-root-user"])]
    private_memory = ["sh", "-c", 'mount -t tmpfs gray /dev/shm && exec "$@"', "sh"]
    own = [sys.executable, "-B", __file__, "--here", system, os.path.abspath(program), row, str(point)]
    return float(subprocess.check_output([*unshare, *private_memory, *own]))


def worst_of(row: Row, figures: dict[float, float]) -> str:
    point = (min if row.is_more_better else max)(figures, key=figures.__getitem__)
    figure = "never" if math.isinf(figures[point]) else f"{figures[point]:.{row.unit == 's':d}f} {row.unit}"
    return f"{figure} (at {point:g} {row.unit_of_points})" if len(figures) > 1 else figure


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("calculator", help="the path of synod-calculator, in a build that has synod-bench-pipeline")
    parser.add_argument("etcd", nargs="?", help="the path of etcd 3.4")
    parser.add_argument("--rows", nargs="+", choices=ROWS, metavar="ROW",
                        default=[name for name, row in ROWS.items() if row.runs_unasked],
                        help=", ".join(ROWS) + ". The row calm takes 65 minutes, and runs only if it is named")
    parser.add_argument("--points", nargs="+", type=float, metavar="POINT",
                        help="strengths of the fault, or minutes of calm, instead of the row's own")
    parser.add_argument("--jobs", type=int, default=1, help="so many clusters run at once")
    options = parser.parse_args()
    os.environ["PATH"] += ":/usr/sbin:/sbin"
    programs = {system: path for system, path in zip(SYSTEMS, (options.calculator, options.etcd)) if path}
    print("| |", *(f"{system} |" for system in programs), "\n" + "|---" * (len(programs) + 1) + "|")
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        runs = {(name, system, point): pool.submit(measure, system, program, name, point)
                for name in options.rows for system, program in programs.items() if system in ROWS[name].systems
                for point in options.points or ROWS[name].points}
        for name in options.rows:
            row = ROWS[name]
            points = options.points or row.points
            cells = [worst_of(row, {point: runs[name, system, point].result() for point in points})
                     if system in row.systems else "–" for system in programs]
            print(f"| {row.title} |", *(f"{cell} |" for cell in cells), flush=True)


if __name__ == "__main__":
    measure_here(*sys.argv[2:]) if sys.argv[1:2] == ["--here"] else main()
