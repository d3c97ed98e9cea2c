"""Runs the checks, also after one has failed, and prints each step beside its budget.

  .ci/run           what every change must pass; it lints the changed files, and tests the optional parts that changed
  .ci/run due       the longer pieces that are due on this machine
  .ci/run release   everything
  .ci/run NAME...   these pieces or steps; .ci/plan.py has their names
"""
import argparse
import math
import os
import signal
import subprocess
import sys
import time

import plan
import records
import report
from lanes import LOGS, End, Lanes, Result, say

DEFAULT = "default"  # The name of the default run's record.
DEFAULT_SECONDS_MAX = 87 * 60


def changed_parts(base: str) -> list[str]:
    return [step for part in plan.PARTS if records.changed(base, part.files) for step in part.steps.split()]


def fits_the_budget(base: str) -> bool:
    sources = [path for path in records.changed(base) if path.endswith((".cpp", ".hpp")) and os.path.exists(path)]
    return len(sources) <= plan.LINTED_SOURCES_MAX and plan.minutes_of(changed_parts(base)) <= plan.PARTS_MINUTES


def due_pieces() -> dict[str, str]:
    """The reason for each."""
    return {name: why for name, piece in plan.PIECES.items() if (why := records.why_due(name, piece.files))}


def checks_for(names: list[str], base: str) -> dict[str, list[str]]:
    """The steps of each piece, and of the default run if `names` ask for it."""
    checks = {name: piece.steps.split() for name, piece in plan.PIECES.items()}
    if names in ([], ["release"]):
        # Before the steps that wait for the most compiling.
        steps = plan.DEFAULT.split()
        place = steps.index("released")
        checks = {DEFAULT: steps[:place] + changed_parts(base) + steps[place:], **checks}
    return checks


def steps_for(names: list[str], checks: dict[str, list[str]]) -> list[str]:
    if names == ["release"]:
        names = [*checks, *plan.RELEASE.split()]
    elif names == ["due"]:
        names = list(due_pieces())
    elif not names:
        names = [DEFAULT]
    return plan.with_needs([step for name in names for step in checks.get(name, [name])])


def run(steps: list[str], checks: dict[str, list[str]], seconds_max: float) -> list[Result]:
    """Records a check as soon as all its steps have passed, if the tree is still the commit that it was.

    A piece with a step that has not passed loses its record.
    """
    commit, results = records.clean_commit(), dict[str, Result]()

    def on_end(result: Result) -> None:
        results[result.name] = result
        say(report.row(result, plan.STEPS[result.name].minutes))
        passed = {name for name, each in results.items() if each.end is End.OK}
        for name, needed in checks.items():
            if result.name in needed and result.end is not End.OK and name != DEFAULT:
                records.forget(name)
            if result.name not in needed or not passed.issuperset(needed):
                continue
            if commit and commit == records.clean_commit():
                records.write(name, commit)
            else:
                say(f"{name} has passed, but gets no record: the tree has uncommitted changes, or has changed")

    Lanes({name: plan.STEPS[name] for name in steps}, seconds_max).run(on_end)
    return [results[name] for name in steps]


def read_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(".ci/run", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", metavar="NAME")
    parser.add_argument("--list", action="store_true", help="only name the due pieces, or the steps that would run")
    given = parser.parse_args()
    for name in given.names if given.names not in (["due"], ["release"]) else []:
        if name in ("due", "release"):
            parser.error(f"{name} takes no other name")
        if name not in plan.PIECES and name not in plan.STEPS:
            parser.error(f"no piece or step is called {name!r}. The pieces are {', '.join(plan.PIECES)}")
    return given


def main() -> int:
    given, began = read_arguments(), time.monotonic()
    if given.list and given.names == ["due"]:
        print("".join(f"{name:16} {why}\n" for name, why in due_pieces().items()), end="")
        return 0
    base = records.read(DEFAULT) or records.look_back(fits_the_budget)
    checks = checks_for(given.names, base)
    steps = steps_for(given.names, checks)
    if given.list or not steps:
        print("\n".join(steps) or "no piece is due")
        return 0
    if "lint-changed" in steps:
        say(f"files changed since {base[:8]}: {len(records.changed(base))}")
    if DEFAULT in checks:
        records.write(DEFAULT, base)  # If this run fails, the next one must not look back less far.
    LOGS.mkdir(parents=True, exist_ok=True)
    (LOGS / "changed").write_text("".join(f"{path}\0" for path in records.changed(base) if os.path.isfile(path)))
    results = run(steps, checks, math.inf if given.names else DEFAULT_SECONDS_MAX)
    print(report.summary(results, {name: plan.STEPS[name].minutes for name in steps}, time.monotonic() - began))
    print(f"due on this machine: {' '.join(due_pieces()) or 'nothing'}")
    print(report.closing_line(results))
    return int(any(each.end is not End.OK for each in results))


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit("interrupted")
    except subprocess.CalledProcessError as error:
        sys.exit(f"git failed: {error.stderr.strip()}\n0 passed, 1 failed")
