#!/usr/bin/env python3
"""Plays seeds until every two classes of faults have struck in one run.

play_pairs.py BUILD [--jobs N] [--first SEED]

Each run turns on the classes that lack the most partners. Fails where a seed fails, and where two classes
that may meet never do.
"""
import argparse
import collections
import concurrent.futures
import itertools
import os
import random
import re
import subprocess
import sys

CLASSES_IN_A_RUN = 16
RUNS_AT_ONCE = 8  # They are planned together, so the runs do not depend on --jobs.
TRIES_MAX = 60  # The runs that are planned for one pair.

Pair = tuple[str, str]

# Classes that cannot meet, with the reason.
APART: dict[Pair, str] = {
    ("clock-drift", "clock-rates"): "the rates include the drift",
    ("clock-rates", "leases"): "master leases are safe only while the clocks keep their bound",
    ("leases", "suspend"): "the same",
}
# Each of these sets up a crossing or a gray fault of its own, and play_seeds.py plays them.
AIMED = {"old-age", "rot-beside-bad-tail", "rollback-to-alone",
         "slow-links", "lossy-links", "blinking-links", "starved", "regions", "swallowing"}


def all_classes(simulate: str) -> list[str]:
    done = subprocess.run([simulate, "--faults", "none", "--entries", "0", "--quiet", "--totals"],
                          stdout=subprocess.PIPE, text=True, check=True)
    return sorted(set(re.findall(r"^  ([a-z-]+) +\d+$", done.stdout, re.M)) - AIMED)


def pairs_of(classes: list[str]) -> set[Pair]:
    return set(itertools.combinations(sorted(classes), 2))


def plan_run(missing: set[Pair], prng: random.Random) -> list[str]:
    """One missing pair, and then again and again the class that completes the most."""
    chosen = list(prng.choice(sorted(missing)))
    # A run with more classes strikes less often with each, and the last pairs are the rare ones.
    while len(chosen) < CLASSES_IN_A_RUN:
        gains = collections.Counter(one if other in chosen else other for one, other in sorted(missing)
                                    if (one in chosen) != (other in chosen))
        if not gains or gains.most_common(1)[0][1] < len(chosen) / 3:
            break
        chosen.append(gains.most_common(1)[0][0])
    return chosen


def play(simulate: str, seed: int, classes: list[str]) -> tuple[str, bool]:
    """What the run printed, and whether it passed."""
    # The rare classes need several strikes at one node, and those of a power cut need a crash.
    entries = "600" if len(classes) <= 4 else "150"
    command = [simulate, "--seed", str(seed), "--nodes", "5" if seed % 4 == 0 else "3", "--entries", entries, "--limit",
               "60", "--exactly", "--faults", ",".join([*classes, "crash"]), "--totals"]
    if seed % 3 == 0 or any(name.endswith("-database") for name in classes):
        command.append("--on-disk")
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
    return done.stdout, done.returncode == 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("build")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--first", type=int, default=1)
    arguments = parser.parse_args()
    simulate = os.path.join(arguments.build, "bin/synod-simulate")
    wanted = pairs_of(all_classes(simulate)) - set(APART)
    missing, tries = set(wanted), collections.Counter[Pair]()
    prng, seed, failed = random.Random(arguments.first), arguments.first, 0
    with concurrent.futures.ThreadPoolExecutor(arguments.jobs) as pool:
        while hopeful := {pair for pair in missing if tries[pair] < TRIES_MAX}:
            runs = []
            while hopeful and len(runs) < RUNS_AT_ONCE:
                classes = plan_run(hopeful, prng)
                hopeful -= pairs_of(classes)
                tries.update(pairs_of(classes[:2]))
                runs.append(pool.submit(play, simulate, seed, classes))
                seed += 1
            for text, has_passed in (run.result() for run in runs):
                missing -= pairs_of(re.findall(r"^  ([a-z-]+) +[1-9]\d*$", text, re.M))
                if not has_passed:
                    failed += 1
                    print(*re.findall(r"^seed \d+ FAILED.*|^  [A-Z].*|^  replay:.*", text, re.M), sep="\n", flush=True)
    for pair in sorted(missing):
        print("never met:", *pair)
    print(f"{len(wanted) - len(missing):,} of {len(wanted):,} pairs met")
    print(f"{seed - arguments.first - failed} passed, {failed} failed, 0 skipped")
    return 1 if failed or missing or not wanted else 0


if __name__ == "__main__":
    sys.exit(main())
