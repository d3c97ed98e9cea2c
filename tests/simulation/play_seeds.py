#!/usr/bin/env python3
"""Plays many simulated clusters and reports what they came to.

play_seeds.py BUILD [--jobs N] [--times T] [--first SEED] [--fresh | --third]

Plays a fixed set of seeds: most with three nodes, a few with 2,000 entries, and the full swarm with one to
seven nodes, with and without decorations; and all seeds that once found a bug. --times plays T times as
many, --first begins with another seed, and --fresh plays a tenth as many, from a new random seed on.
--third plays the first third of each set, and all seeds that found a bug.

Fails where a seed fails (each says how to replay it), and, with fixed seeds, where a class of faults
struck less than a hundred times, or ten with --third: a class that hardly ever strikes proves nothing.
"""
import argparse
import collections
import os
import re
import subprocess
import sys
import time

STRIKES_MIN = 100

# Seeds that fail, and what is known of it: reported, until the cause is found. Remove one that
# passes. As: "701 of --nodes 3 --entries 500": "what is known of it".
KNOWN: dict[str, str] = {}

GRAY = "slow-links,lossy-links,blinking-links,starved,regions,swallowing"

# Seeds, and how they are played.
FIXED = (
    (960, ["--nodes", "3", "--entries", "500"]),
    (200, ["--nodes", "3", "--entries", "2000"]),
    (400, ["--nodes", "3", "--entries", "500", "--decorations"]),
    (40, ["--nodes", "1", "--entries", "500", "--decorations"]),
    (40, ["--nodes", "2", "--entries", "500"]),
    (40, ["--nodes", "4", "--entries", "500", "--decorations"]),
    (60, ["--nodes", "5", "--entries", "500"]),
    (60, ["--nodes", "5", "--entries", "500", "--decorations"]),
    (60, ["--nodes", "7", "--entries", "500"]),
    # Founded with flexible quorums, which the others draw only now and then.
    (30, ["--cluster", "4:3/2", "--entries", "300", "--decorations"]),
    (30, ["--cluster", "5:4/2", "--entries", "300"]),
    (30, ["--cluster", "5:2/4", "--entries", "300", "--decorations"]),
    # Acceptors, proposers and a learner apart, founded by a quorum.
    (150, ["--nodes", "3", "--entries", "100", "--roles"]),
    # As many rounds at once as a state has by default.
    (300, ["--nodes", "3", "--entries", "150", "--concurrency", "1024"]),
    # Rolling upgrades and downgrades, beside the faults that they depend on most.
    (60, ["--nodes", "3", "--entries", "200", "--faults", "upgrade,partition,crash,wipe,join,snapshot-cut", "--exactly"]),
    (30, ["--nodes", "3", "--entries", "200", "--faults", "upgrade,failing-state,grow,leave", "--exactly"]),
    # A hole at one node while another has forgotten votes.
    (150, ["--nodes", "3", "--entries", "200", "--exactly", "--faults",
           "loss,crash,slow-disk,rot,volume-rollback,bad-tail,doubt"]),
    # The classes that are aimed at a crossing, which "all" leaves out.
    (45, ["--nodes", "3", "--entries", "300", "--exactly", "--faults", "old-age,rot,crash,loss"]),
    (3, ["--nodes", "3", "--entries", "200", "--exactly", "--faults", "old-age,rot-beside-bad-tail"]),
    (24, ["--nodes", "3", "--entries", "200", "--exactly", "--faults", "rot-beside-bad-tail"]),
    (42, ["--nodes", "5", "--entries", "200", "--exactly", "--faults", "rot-beside-bad-tail,loss"]),
    (75, ["--nodes", "1", "--entries", "300", "--exactly", "--faults", "rollback-to-alone,grow"]),
    (15, ["--nodes", "3", "--entries", "300", "--exactly", "--faults", "rollback-to-alone,shrink,grow"]),
    # Gray faults alone, where the rate must return. A weak fault of another gray class can cost more than a tenth
    # of the rate without moving the lead, so those play only beside others.
    (30, ["--nodes", "3", "--entries", "20", "--exactly", "--decorations", "--faults", "regions,swallowing"]),
    (150, ["--nodes", "3", "--entries", "40", "--exactly", "--faults", f"{GRAY},crash,loss,transfer,leases"]),
    # An entry that no node can apply.
    (90, ["--nodes", "3", "--entries", "30", "--exactly", "--faults", "poison,loss,partition,crash,unsynced"]),
    # Consumers of the feed, beside damage, snapshots from elsewhere and void rounds.
    (30, ["--nodes", "3", "--entries", "200", "--exactly", "--faults", "feed,crash,rot,isolate-one,poison"]),
    # Runs of appends, beside what splits them.
    (60, ["--nodes", "3", "--entries", "60", "--exactly", "--decorations", "--faults",
          "runs,loss,crash,nay,window,swap,poison,snapshot-cut,upgrade"]),
    # States on disk.
    (50, ["--nodes", "3", "--entries", "100", "--on-disk"]),
    (20, ["--nodes", "3", "--entries", "100", "--on-disk", "--decorations"]),
    (80, ["--nodes", "3", "--entries", "300", "--on-disk", "--exactly", "--faults",
          "swapped-database,foreign-database,wrong-database,busy-database,broken-database,stalled-database"]),
    # Idle nodes rest.
    (90, ["--nodes", "3", "--entries", "60", "--rest"]),
    (30, ["--nodes", "5", "--entries", "60", "--rest", "--decorations"]),
    (30, ["--nodes", "5", "--entries", "0", "--concurrency", "1", "--rest", "--exactly", "--faults",
          "delay,crowded-turns,mixed-options,acceptances-to-learners"]),
    # Many groups on shared machines.
    (250, ["--groups", "4"]),
    (150, ["--groups", "4", "--on-disk"]),
    (20, ["--groups", "20", "--nodes", "5", "--entries", "200"]),
    # Groups are recovered while the others serve.
    (60, ["--groups", "3", "--nodes", "5", "--recover"]),
    (39, ["--groups", "3", "--nodes", "5", "--recover", "--on-disk"]),
    # Machines stay dead, and the groups must become whole without them.
    (9, ["--groups", "4", "--outages"]),
    (9, ["--groups", "4", "--outages", "--on-disk"]),
    # After it a run has nothing more to show, so the others hardly ever draw it.
    (60, ["--nodes", "5", "--entries", "300", "--faults", "loss,crash,rot,rot-everywhere", "--exactly"]),
    (60, ["--nodes", "3", "--entries", "100", "--faults", "loss,crash,rot-everywhere", "--exactly", "--on-disk"]),
)
# Others that found something once, which has a test of its own by now: their histories change with the
# code. The feed and the runs would change them too, so these are off unless they name them.
FOUND = (
    (60009219, ["--nodes", "5", "--entries", "60"]),  # A damaged volume returned after an empty one.
    (70023495, ["--roles", "--decorations", "--entries", "60"]),  # A leader on bad links let an append time out.
    (70046931, ["--entries", "60"]),  # A client waited at a node that was removed, and wanted again.
    (70050750, ["--nodes", "5", "--decorations", "--entries", "60"]),  # A checkpoint filled a tiny queue.
    (70057098, ["--roles", "--decorations", "--entries", "60"]),  # An old message suspended a waiver.
    (70027368, ["--nodes", "5", "--entries", "60"]),  # A torn first mark was later taken for damage.
    (70112399, ["--decorations", "--entries", "60"]),  # A snapshot that was set aside still counted as saved.
    (80059980, ["--nodes", "5", "--decorations", "--entries", "60"]),  # A transfer of unknown fate came late.
    (80095560, ["--roles", "--decorations", "--entries", "60"]),  # Strangers had the machines of a quorum.
    (6188, ["--nodes", "3", "--entries", "500"]),  # A node that ended without space span.
    (4173, ["--nodes", "3", "--entries", "500"]),
    (146, ["--nodes", "4", "--entries", "500", "--decorations"]),  # A definite failure of what happened.
    (225, ["--nodes", "5", "--entries", "500"]),  # A memory that was gone took the place of a living one.
    (918, ["--nodes", "5", "--entries", "500", "--decorations"]),  # No member vouched for a memory.
    (888, ["--nodes", "5", "--entries", "500", "--decorations"]),  # A map that came too late.
    (888, ["--nodes", "7", "--entries", "500"]),
    (1643, ["--nodes", "3", "--entries", "500"]),  # A snapshot of round 0 was served for ever.
    (16, ["--nodes", "7", "--entries", "500"]),  # Leaders took the lead from each other, and settled nothing.
    (1004560, ["--nodes", "3", "--entries", "60", "--decorations"]),  # Snapshots that were never loaded piled up.
    (1069183, ["--nodes", "3", "--entries", "60"]),  # A lost chunk was asked for again after three seconds.
    (1012551, ["--nodes", "3", "--entries", "60"]),  # A deaf node unseated the leader.
    (2104004, ["--nodes", "3", "--entries", "60"]),  # A slow part of a snapshot left a node passive.
    (3506649, ["--nodes", "4", "--entries", "60", "--decorations"]),  # Steps of time filled the window.
    (3427069, ["--nodes", "3", "--entries", "60"]),  # A stray write brought an earlier memory back.
    (3434766, ["--nodes", "5", "--entries", "60", "--decorations"]),  # An old Prepare arrived in the calm.
    (2204492, ["--nodes", "3", "--entries", "60", "--decorations"]),  # Voters refused an old entry in the calm.
    (3704607, ["--nodes", "1", "--entries", "60", "--decorations"]),  # The only founder asked no node for a snapshot.
    (3604991, ["--nodes", "3", "--entries", "60", "--concurrency", "1024"]),  # A stopped clock ran on.
    (4206193, ["--nodes", "3", "--entries", "60"]),  # A candidate waited a minute for a page.
    (5020829, ["--nodes", "3", "--entries", "60", "--decorations"]),  # Snapshots, although a peer had the entries.
    (6021391, ["--nodes", "3", "--entries", "60", "--decorations"]),
    (6107871, ["--nodes", "3", "--entries", "60", "--decorations"]),  # A late request for a transfer counted.
    (298, ["--nodes", "3", "--entries", "150", "--concurrency", "1024"]),  # Each repeat settled one round.
    (41004007, ["--nodes", "5", "--entries", "0", "--concurrency", "1", "--rest", "--faults",  # It resigned.
                "delay,crowded-turns,mixed-options,acceptances-to-learners"]),
    (7001183, ["--groups", "4"]),  # A disk's trap sprang in a later life, and no crash followed.
    (7007703, ["--groups", "4"]),  # One sprang just as the faults ended.
    (152, ["--groups", "4", "--entries", "60"]),  # A hole hit a group that was not founded yet.
    (564, ["--groups", "4", "--entries", "60"]),  # An idle journal did not notice that space had returned.
    (1043, ["--groups", "3", "--entries", "100"]),
    (421000987, ["--groups", "3", "--entries", "40"]),  # The last member kept waiting for an echo.
    (93005311, ["--entries", "30", "--exactly", "--faults",  # Only a node that was cut off found no quorum to skip.
                "bad-tail,crash,flexible-quorums,isolate-leader,leader-in-only,partition,poison,snapshot-source-dies,"
                "twin,volume-rollback"]),
    (93007424, ["--entries", "30", "--exactly", "--faults",  # A node dropped entries while it rebuilt its state.
                "bad-tail,clock-drift,clock-rates,crash,eject,kill,poison,remove-leader,reservations,slow-apply,"
                "sluggish-disk,snapshot-cut,stragglers,throwing-voter,window"]),
    (75, ["--entries", "100", "--exactly", "--on-disk", "--faults",  # A node without a state named no standstill.
          "loss,crash,rot,rot-everywhere"]),
    (477, ["--entries", "600", "--exactly", "--on-disk", "--faults",  # A snapshot brought a row of its sender.
           "suspend,crash,rot,disk-full,busy-database"]),
    (67, ["--entries", "150", "--exactly", "--on-disk", "--faults",  # A removal ended before a stream had its stub.
          "isolate-one,leader-out-only,chain,grow,two-changes,snapshot-source-dies,snapshot-newer,crash,slow-disk,"
          "misdirected-write,read-error,hung-disk,founder-wiped,false-death,leases,acceptances-to-learners,"
          "swapped-database"]),
    (661004797, ["--groups", "3", "--entries", "40", "--on-disk"]),  # So did the move of a group.
    (662002331, ["--groups", "3", "--entries", "40", "--on-disk"]),  # A group was removed during its import.
    (120, ["--groups", "3", "--nodes", "5", "--recover", "--on-disk"]),  # A move to an old founder was abandoned.
    (713014550, ["--entries", "40", "--rest", "--decorations", "--faults", "all"]),  # A follower took no detour.
    (714000099, ["--entries", "10", "--rest", "--decorations", "--exactly", "--faults",
                 "one-way,one-way-pair,reservations"]),
    (713020271, ["--entries", "20", "--rest", "--decorations", "--faults", "all"]),  # Silence passed for load.
    (51000699, ["--entries", "100", "--exactly", "--faults",  # A round waits although it has two sound copies.
                "rot,crash,loss,bad-tail,torn,slow-disk"]),
    (470, ["--entries", "600", "--exactly", "--faults",  # The only voter waits for a learner with files aside.
           "leave,crash,old-backup,acceptances-to-learners,bad-tail"]),
)


class Sums:
    def __init__(self):
        self.counts = collections.Counter()
        self.struck = collections.Counter()
        self.damage = collections.Counter()
        self.never_reached = None
        self.marks = ""
        self.failed = 0
        self.known = set()

    def add(self, text, options):
        """What one run of synod-simulate printed, with --totals and --probes; False where a seed failed
        of which nothing is known."""
        sums = re.search(r"^(\d+) seeds, (\d+) beyond recovery, (\d+) simulated hours, (\d+) messages, "
                         r"(\d+) operations in (\d+) histories$", text, re.M)
        assert sums, text
        names = ("seeds", "beyond recovery", "simulated hours", "messages", "operations", "histories")
        self.counts.update(dict(zip(names, map(int, sums.groups()))))
        damage = re.search(r"^(\d+) bytes damaged on disks, (\d+) memories given up for it, "
                           r"(\d+) of these nodes voted again$", text, re.M)
        self.damage.update(dict(zip(("bytes", "given up", "vote again"), map(int, damage.groups()))))
        for name, count in re.findall(r"^  ([a-z-]+) +(\d+)$", text, re.M):
            self.struck[name] += int(count)
        unreached = {line.strip() for line in text.partition("not reached:\n")[2].splitlines()}
        self.never_reached = unreached if self.never_reached is None else self.never_reached & unreached
        self.marks = re.search(r"reached \d+ of (\d+) marks, \d+ of (\d+) buggify", text).groups()
        failed = {f"{seed} of {options}" for seed in re.findall(r"^seed (\d+) FAILED", text, re.M)}
        self.known |= failed & set(KNOWN)
        self.failed += len(failed - set(KNOWN))
        return not failed - set(KNOWN)

    def too_few(self, strikes_min):
        return sorted(name for name, count in self.struck.items()
                      if count < strikes_min)

    def print(self, seconds):
        print(", ".join(f"{self.counts[name]:,} {name}" for name in self.counts))
        rate = self.counts["messages"] / seconds if seconds else 0
        print(f"{seconds:.0f} s, {rate:,.0f} messages/s")
        print(f"{self.damage['bytes']:,} bytes damaged on disks, {self.damage['given up']:,} memories given up "
              f"for it, {self.damage['vote again']:,} of these nodes voted again")
        print("  ".join(f"{name} {count:,}" for name, count in sorted(self.struck.items())))
        declared = sum(int(number) for number in self.marks)
        print(f"{declared - len(self.never_reached)} of {declared} marks and buggify sites reached; "
              f"not: {' '.join(sorted(self.never_reached)) or 'none'}")


def fixed_plays(first, times=1, is_third=False):
    """The first seed, the number of seeds and the flags of each set."""
    plays = [(first, seeds * times // (3 if is_third else 1), options) for seeds, options in FIXED]
    return plays + [(seed, 1, ["--faults", "all,no-feed,no-runs", *options]) for seed, options in FOUND]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("build")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--times", type=int, default=1)
    parser.add_argument("--first", type=int, default=1)
    part = parser.add_mutually_exclusive_group()
    part.add_argument("--fresh", action="store_true")
    part.add_argument("--third", action="store_true")
    arguments = parser.parse_args()
    simulate = os.path.join(arguments.build, "bin/synod-simulate")
    first = time.time_ns() >> 10 if arguments.fresh else arguments.first
    sums, status, began = Sums(), 0, time.monotonic()
    if arguments.fresh:
        plays = [(first, max(1, seeds // 10), options) for seeds, options in FIXED]
    else:
        plays = fixed_plays(first, arguments.times, arguments.third)
    for start, seeds, options in plays:
        command = [simulate, "--seed", str(start), "--seeds", str(seeds), "--processes",
                   str(arguments.jobs), "--limit", "60", "--quiet", "--probes", "--totals", *options]
        print(" ".join(command[1:]), flush=True)
        done = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
        for line in re.findall(r"^seed \d+ FAILED.*(?:\n  [A-Z].*|\n  replay:.*)*", done.stdout, re.M):
            print(line, flush=True)
        fine = sums.add(done.stdout, " ".join(options))
        died = done.returncode != 0 and "FAILED" not in done.stdout
        status = status or int(died or not fine)
    sums.print(time.monotonic() - began)
    strikes_min = STRIKES_MIN // 10 if arguments.third else STRIKES_MIN
    if not arguments.fresh and sums.too_few(strikes_min):
        print(f"struck less than {strikes_min} times: " + " ".join(sums.too_few(strikes_min)))
        status = 1
    for seed in sorted(sums.known):
        print(f"known to fail: {seed}: {KNOWN[seed]}")
    played_all = not (arguments.fresh or arguments.third) and arguments.first == 1
    if played_all and sums.known != set(KNOWN):
        print("no longer fails: " + ", ".join(sorted(set(KNOWN) - sums.known)))
        status = 1
    failed = max(sums.failed, 1 if status else 0)
    print(f"{sums.counts['seeds'] - sums.failed - len(sums.known)} passed, {failed} failed, "
          f"{len(sums.known)} skipped")
    return 1 if status else 0


if __name__ == "__main__":
    sys.exit(main())
