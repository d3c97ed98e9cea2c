#!/usr/bin/env python3
"""Shows that a change has altered no behaviour: two builds must play the fixed seeds of play_seeds.py alike.

For each seed it compares the hash of the history, and the digest of all messages, records, events and deadlines of all
replicas. It names the first seed, node and output that differ. The new build must also pass as in play_seeds.py.

What a program has printed is kept in its build folder, because a seed always gives the same. So the old build plays
each seed only once, however many changes are compared with it.
"""
import argparse
import functools
import hashlib
import itertools
import os
import pathlib
import re
import subprocess
import sys

from play_seeds import STRIKES_MIN, Sums, fixed_plays


class Build:
    def __init__(self, folder):
        self.folder = pathlib.Path(folder)
        self.simulate = self.folder / "bin/synod-simulate"

    @functools.cached_property
    def checksum(self):
        return hashlib.sha256(self.simulate.read_bytes()).hexdigest()

    def play(self, first, seeds, options, jobs):
        """What the simulator prints for these seeds."""
        words = ["--seed", str(first), "--seeds", str(seeds), "--digest", "--probes", "--totals", *options]
        kept = self.folder / "histories" / hashlib.sha256(" ".join([self.checksum, *words]).encode()).hexdigest()
        if kept.exists():
            return kept.read_text(encoding="utf-8")
        done = subprocess.run([self.simulate, *words, "--processes", str(jobs), "--limit", "300"],
                              stdout=subprocess.PIPE, text=True, check=False)
        if done.returncode == 0:
            kept.parent.mkdir(exist_ok=True)
            kept.write_text(done.stdout, encoding="utf-8")
        return done.stdout

    def start(self, seed, options):
        return subprocess.Popen([self.simulate, "--seed", str(seed), "--outputs", *options], stdout=subprocess.PIPE,
                                text=True, errors="replace")


def histories_in(text):
    """The hash and the digest of each seed that has both."""
    hashes = dict(re.findall(r"^seed (\d+) .*, hash (\w+)$", text, re.M))
    digests = re.findall(r"^seed (\d+) has the digest (\w+)$", text, re.M)
    return {int(seed): (hashes[seed], digest) for seed, digest in digests}


def first_difference(old, new, seed, options):
    """Plays the seed with both builds side by side, up to the first line in which they differ."""
    with old.start(seed, options) as before, new.start(seed, options) as after:
        lines = enumerate(itertools.zip_longest(before.stdout, after.stdout, fillvalue="(the run has ended)"), 1)
        number, pair = next(((number, pair) for number, pair in lines if pair[0] != pair[1]), (0, None))
        before.kill()
        after.kill()
    if pair is None:
        return "  All outputs are alike, so the seed failed with both builds."
    return f"  Output {number} is the first that differs.\n  old: {pair[0].strip()}\n  new: {pair[1].strip()}"


def compare(old, new, plays, jobs, strikes_min):
    """Prints the first difference or failure, and returns whether there is none."""
    sums = Sums()
    for first, seeds, options in plays:
        print(f"--seed {first} --seeds {seeds} {' '.join(options)}", flush=True)
        before, text = histories_in(old.play(first, seeds, options, jobs)), new.play(first, seeds, options, jobs)
        after = histories_in(text)
        for seed in range(first, first + seeds):
            if seed not in before or before[seed] != after.get(seed):
                print(f"DIFFERS: --seed {seed} {' '.join(options)}\n{first_difference(old, new, seed, options)}")
                return False
        if not sums.add(text, " ".join(options)):
            print("FAILED with both builds:", *re.findall(r"^seed \d+ FAILED.*(?:\n  .*)*", text, re.M), sep="\n")
            return False
    if sums.too_few(strikes_min):
        print(f"FAILED: struck less than {strikes_min} times:", *sums.too_few(strikes_min))
        return False
    print(f"{sums.counts['seeds']} passed, 0 failed")
    return True


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("old", metavar="OLD", type=Build, help="the build folder before the change")
    parser.add_argument("new", metavar="NEW", type=Build, help="the build folder after the change")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--third", action="store_true", help="only the first third of each set")
    arguments = parser.parse_args()
    for build in (arguments.old, arguments.new):
        if not build.simulate.exists():
            parser.error(f"build {build.simulate} first")
    strikes_min = STRIKES_MIN // 10 if arguments.third else STRIKES_MIN
    plays = fixed_plays(1, is_third=arguments.third)
    return 0 if compare(arguments.old, arguments.new, plays, arguments.jobs, strikes_min) else 1


if __name__ == "__main__":
    sys.exit(main())
