#!/usr/bin/env python3
"""Proves that the tests of the decorations notice a missing guard.

kill_mutants.py BUILD [--jobs N] [NAME…]

BUILD is a Ninja build in which decorations_test is up to date. For each mutant, this script compiles
a changed copy of one decoration, links it with the tests, and runs those that the mutant names.
It fails if they pass, or if the guard is no longer in the source. It changes no file of the project.
"""
import argparse
import concurrent.futures
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile

DECORATIONS = pathlib.Path(__file__).resolve().parents[2] / "decorations"

# Name: the decoration, the tests that must fail, a guard in its sources, and what replaces it.
MUTANTS = {
    "autofill-never-retries": (
        "autofill", "Autofill*", "pause * (1 << std::min(attempts_++, 5u))", "Duration::max()"),
    "autofill-follower-appends": (
        "autofill", "Autofill*", "is_settled_elsewhere || !context.leader().is_self()", "is_settled_elsewhere"),
    "catch-up-asks-a-busy-leader": (
        "catch_up", "CatchUpScenario.AsksNothing*", "now < busy_until_", "false"),
    "catch-up-never-forgives": (
        "catch_up", "CatchUpScenario.Resumes*", "was_lost || overdue", "overdue"),
    "late-read-joins-a-barrier": (
        "delegation", "DelegatedRead*", "last = barrier_->last;", "last = last_;"),
    "any-entry-is-a-barrier": (
        "delegation", "DelegationScenario*", "applied->placed.entry.id != barrier_->id", "false"),
    "probation-does-not-grow": (
        "ensure_leadership", "EnsureLeadership*", "failures_[node].in_a_row + 1", "0"),
    "slow-disk-hands-over-to-slow-disk": (
        "ensure_leadership", "EnsureLeadership*", "at_worst * kTimesAsFast > own", "false"),
    "heartbeat-for-each-that-asks": (
        "heartbeats", "HeartbeatsTest.*", "applied >= context.replica().applied", "true"),
    "follower-appends-heartbeats": (
        "heartbeats", "HeartbeatsTest.*", "!in.done() || !leader_.is_self()", "!in.done()"),
    "lease-is-trusted-too-long": (
        "leases", "Leases.NeverHave*", "return duration * 4 / 5;", "return duration * 5 / 4;"),
    "failed-extension-counts": (
        "leases", "Leases.*", "  if (status.ok()) {\n    claimant.asked_at", "  if (true) {\n    claimant.asked_at"),
    "next-holder-keeps-the-token": (
        "leases", "Leases.*", "  content.token = round.value();", ""),
    "old-roster-takes-effect": (
        "membership", "Membership.*", "entry.version != version_ + 1", "false"),
    "winner-tries-again": (
        "membership", "Membership.*", "*winner == author", "false"),
    "dead-voters-count": (
        "membership", "Membership.*", "most_votes_among(ready, self.id) >= quorum", "true"),
    "voter-without-a-state-counts": (
        "membership", "Membership.*", "reach != nullptr && !reach->has_state", "reach != nullptr && false"),
    "all-save-at-once": (
        "snapshots", "Snapshots*", "yields_until_ = context.now().after(options_.notice);", "(void)context;"),
    "adaptation-ignores-the-bounds": (
        "window", "Window.*", ".rounds, bounds_.min, bounds_.max);", ".rounds, 1ul, WindowBounds::kMax);"),
    "initial-window-overrules": (
        "window", "Window.*", "if (rounds_ != 0) return true;", ""),
    "candidate-is-the-strict-leader": (
        "track_leadership", "TrackLeadership*", "as_of_now(last_leader_)", "as_of_now(latest_)"),
    "copy-is-a-witness": (
        "verification", "Verification*", "received.copy == 0 || received.copy == agreed", "true"),
    "old-marker-ejects": (
        "verification", "Verdict*", "&comparison != &comparisons_.back()", "false"),
}


def last_command(build, target, pattern):
    """The words of the last command with `pattern` that Ninja runs for `target`."""
    commands = subprocess.check_output(["ninja", "-t", "commands", target], cwd=build, text=True)
    parts = [part for part in re.split(r"\n| && ", commands) if re.search(pattern, part)]
    return shlex.split(parts[-1])


def compile_mutant(build, decoration, guard, replacement, folder):
    sources = sorted((DECORATIONS / decoration / "src").glob("*.cpp"))
    text = "".join(source.read_text() for source in sources)
    if text.count(guard) != 1:
        raise LookupError(f"the sources of {decoration} must contain this once: {guard}")
    (folder / "mutant.cpp").write_text(text.replace(guard, replacement))
    words = last_command(build, f"synod_{decoration}", f"-o decorations/CMakeFiles/synod_{decoration}.dir/")
    words = words[1 if words[0].endswith("ccache") else 0:words.index("-MD")]
    subprocess.run([*words, "-O0", "-g0", "-w", f"-I{sources[0].parent}", "-c", folder / "mutant.cpp",
                    "-o", folder / "mutant.o"], cwd=build, check=True)


def killer_of(build, mutant):
    """The first test that fails with the mutant; None if it survives."""
    decoration, tests, guard, replacement = mutant
    program = "verification_test" if decoration == "verification" else "decorations_test"
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        compile_mutant(build, decoration, guard, replacement, folder)
        words = last_command(build, program, rf"-o \S+/{program} ")
        words = [word for word in words if not word.endswith(f"libsynod_{decoration}.a")]
        output = words.index("-o")
        words[output + 1:output + 2] = [folder / program, folder / "mutant.o", "-s"]
        subprocess.run(words, cwd=build, check=True)
        done = subprocess.run([folder / program, f"--gtest_filter={tests}", "--gtest_fail_fast"],
                              capture_output=True, text=True, timeout=120, check=False)
    failed = re.search(r"^\[  FAILED  \] (\S+)", done.stdout, re.M)
    return failed and failed.group(1)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("build")
    parser.add_argument("names", nargs="*")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    arguments = parser.parse_intermixed_args()
    names = arguments.names or list(MUTANTS)
    survivors = 0
    with concurrent.futures.ThreadPoolExecutor(arguments.jobs) as pool:
        killers = pool.map(lambda name: killer_of(arguments.build, MUTANTS[name]), names)
        for name, killer in zip(names, killers):
            survivors += killer is None
            print(f"killed   {name} by {killer}" if killer else f"SURVIVES {name}", flush=True)
    print(f"{len(names) - survivors} passed, {survivors} failed, 0 skipped")
    return 1 if survivors else 0


if __name__ == "__main__":
    sys.exit(main())
