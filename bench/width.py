#!/usr/bin/env -S python3 -B
"""Times Synod's features as users call them, at two sizes, each beside a control. Prints the ratios, worst first."""
# Each figure is a cost, so a low ratio is good. The worst ratio is the one that is the highest multiple of its aim, or
# of 1 if it has no aim. MISSED marks a ratio above its aim. GROWS marks a cost that grows faster than that of its
# control, from the first size to the second. The exit status tells only whether all rows could be measured.
import argparse
import fnmatch
import os
import pathlib
import resource
import signal
import sys
import traceback
from typing import NamedTuple

import width_bulk
import width_calls
from width_rig import Figure, Rig, Servers, run

ROWS = width_calls.ROWS | width_bulk.ROWS
GROWTH_MAX = 1.5  # Less than this can be noise.


class Line(NamedTuple):
    row: str
    size: int
    figure: Figure
    grows: bool

    def __str__(self) -> str:
        row, figure = ROWS[self.row], self.figure
        marks = ["MISSED"] * (figure.aim is not None and figure.ratio > figure.aim) + ["GROWS"] * self.grows
        return (f"| {self.row} | {self.size:,} {row.unit} | {figure.what} | {figure.own:,.2f} | {figure.control:,.2f} "
                f"({row.control}) | {figure.ratio:.2f} | {f'{figure.aim:.2f}' if figure.aim else ''} | "
                f"{' '.join(marks)} |")


def measure(name: str, options: argparse.Namespace) -> list[Line]:
    lines: list[Line] = []
    for usual in ROWS[name].sizes[:1 if options.brief else 2]:
        size = max(1, round(usual * options.scale))
        print(f"{name}, {size:,} {ROWS[name].unit}", flush=True)
        with Servers() as servers:
            rig = Rig(servers, options.build, options.etcd, options.seed, options.seconds, options.rounds,
                      options.scale)
            figures = ROWS[name].measure(rig, size)
        # The cost itself must have risen, because a control that gets cheaper is no growth.
        small = {line.figure.what: line.figure for line in lines}
        lines += [Line(name, size, each, each.what in small and each.own > small[each.what].own and
                       each.ratio > GROWTH_MAX * small[each.what].ratio) for each in figures]
    return lines


def parse_options() -> argparse.Namespace:
    names = ", ".join(name + "*" * row.is_long for name, row in ROWS.items())
    parser = argparse.ArgumentParser(description=__doc__, epilog=f"Rows: {names}. Those with * take minutes.")
    parser.add_argument("build", type=lambda path: pathlib.Path(path).resolve(), help="has built the target `width`")
    parser.add_argument("rows", nargs="*", help="names or patterns, such as 'etcd-*'; by default all short rows")
    parser.add_argument("--etcd", help="the path of etcd, for the rows etcd-*")
    parser.add_argument("--seed", type=int, default=int.from_bytes(os.urandom(2), "big"), help="by default a new one")
    parser.add_argument("--seconds", type=float, default=0.8, help="of each timed load")
    parser.add_argument("--rounds", type=int, default=2, help="how often a timed load and its control take turns")
    parser.add_argument("--scale", type=float, default=1, help="multiplies all sizes")
    parser.add_argument("--brief", action="store_true", help="only tries the rows, at a tenth of their first size")
    options = parser.parse_intermixed_args()
    if options.brief:
        options.seconds, options.rounds, options.scale = 0.1, 1, 0.1
    for pattern in options.rows:
        if not fnmatch.filter(ROWS, pattern):
            parser.error(f"no row is called {pattern}")
    options.rows = [name for name, row in ROWS.items()
                    if (any(fnmatch.fnmatch(name, each) for each in options.rows) if options.rows else not row.is_long)]
    if options.etcd is None and fnmatch.filter(options.rows, "etcd-*"):
        parser.error("the rows etcd-* need --etcd")
    return options


def main() -> None:
    options = parse_options()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # So that it ends its servers.
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    os.environ["SYNOD_STORE"] = str(options.build / "examples/store/synod-store")
    print(f"seed {options.seed}", *(run(options.etcd, "--version").output.splitlines()[:1] if options.etcd else []),
          sep="; ")
    lines, failed = [], []
    for name in options.rows:
        try:
            lines += measure(name, options)
        except Exception:  # The other rows are still worth their time.
            traceback.print_exc()
            failed.append(name)
    print("\n| row | size | figure | Synod | control | ratio | aim | |\n" + "|---" * 8 + "|")
    print(*sorted(lines, key=lambda line: -line.figure.ratio / (line.figure.aim or 1)), sep="\n")
    if failed:
        sys.exit(f"failed: {', '.join(failed)}")


if __name__ == "__main__":
    main()
