#!/usr/bin/env python3
"""Proves that the tests notice each mutant of a build with SYNOD_MUTANTS.

Tries the killer that killers.toml records. Only if that misses, it searches the traces and then seeds, or the tests
of a decoration. A killer fails with the mutant, and passes without it. A trace fails by an invariant or by one of
its expectations, never by lines that merely differ. A crash or a sanitizer's report counts; a run that does not
end does not. Fails if a mutant survives. No search tries the tests in tests/simulation: record one by hand.

A mutant that changes the rules of Paxos must also give a counter-example in the small searches of tests/paxos.
"""
import argparse
import concurrent.futures
import functools
import itertools
import os
import pathlib
import re
import subprocess
import sys
import time
import tomllib
import typing

import mutate

ROOT = pathlib.Path(__file__).resolve().parents[2]
KILLERS = ROOT / "tests/mutants/killers.toml"
HEADING = "# The trace, seed or test that kills each mutant. `kill_mutants.py BUILD --record` writes this file.\n"
# The simulator's flags for a mutant that has none of its own, in turn.
SWARMS = ("--nodes 3 --entries 300", "--nodes 5 --entries 300")
SHORT_SEEDS = 20  # The first seeds are also tried with few entries, because such a killer is cheap.
SHORT_ENTRIES = "--entries 50"
RULES = "core/src/protocol/paxos/"
COUNTER_EXAMPLE = 1  # The exit status of paxos_search.


class Mutant(typing.NamedTuple):
    name: str
    guards: str
    breaks: str
    flags: str


class Run(typing.NamedTuple):
    status: int | None  # None: it did not end.
    text: str

    def has_failed(self):
        # 2: the program refused its arguments. -9: the system killed it, for instance for lack of memory.
        return self.status not in (None, 0, 2, -9)

    def reason(self):
        lines = [line.strip() for line in self.text.splitlines() if line.strip()]
        telling = r"\b(I\d+|F\d+|CHECK|DEATH): |[Cc]heck failed|Sanitizer|runtime error|: Failure"
        return next((line for line in lines if re.search(telling, line)), lines[0] if lines else "no output")[:200]


class Fate(typing.NamedTuple):
    killer: str | None
    reason: str = ""


class Build:
    """Runs killers: `trace NAME`, `seed NUMBER FLAGS…` or `test SUITE.NAME`."""

    def __init__(self, folder, seconds):
        self.simulate = folder / "bin/synod-simulate"
        self.traces = folder / "tests/traces/trace_test"
        self.decorations = folder / "tests/decorations"
        self.scenarios = folder / "tests/simulation"
        self.paxos_search = folder / "tests/paxos/paxos_search"
        self.seconds = seconds

    def run(self, *command, mutant=None):
        environment = {name: value for name, value in os.environ.items() if name != "SYNOD_MUTANT"}
        environment |= {"SYNOD_MUTANT": mutant} if mutant else {}
        try:
            done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                                  errors="replace", timeout=self.seconds, env=environment, check=False)
        except subprocess.TimeoutExpired:
            return Run(None, "does not end")
        return Run(done.returncode, done.stdout)

    def mutants(self):
        lines = self.run(self.simulate, "--mutants").text.splitlines()
        return [Mutant(*line.split("\t")) for line in lines if "\t" in line]

    def has_mutant(self, name):
        return self.run(self.simulate, "--mutant", name, "--mutants").status == 0

    @functools.cache
    def tests_in(self, folder):
        """The program of each test."""
        tests = {}
        for program in sorted(folder.rglob("*_test")):
            listing = self.run(program, "--gtest_list_tests").text if program.is_file() else ""
            for suite, names in re.findall(r"(?m)^(\S+\.).*\n((?:  .*\n)*)", listing):
                tests |= {suite + name: program for name in re.findall(r"(?m)^  (\S+)", names)}
        return tests

    def play(self, killer, mutant=None):
        kind, name, *flags = killer.split()
        chosen = ["--mutant", mutant] if mutant else []
        if kind == "seed":
            return self.run(self.simulate, *chosen, "--seed", name, *flags)
        if kind == "trace" and mutant:
            return self.run(self.traces, *chosen, name)
        if kind == "trace":
            return self.run(self.traces, f"--gtest_filter=*/{name}")
        program = self.tests_in(self.decorations).get(name) or self.tests_in(self.scenarios).get(name)
        if program is None:
            return Run(2, f"no test {name}")
        return self.run(program, f"--gtest_filter={name}", mutant=mutant)

    @functools.cache
    def passes(self, killer):
        return self.play(killer).status == 0

    @functools.cache
    def search_paxos(self, mutant: str | None = None) -> Run:
        return self.run(self.paxos_search, "small", mutant=mutant)


def trace_candidates(build, mutant):
    """One run of all traces says whether any of them fails, and which one unless it crashes."""
    names = sorted(path.stem for path in (ROOT / "tests/traces").glob("*.trace"))
    run = build.run(build.traces, "--mutant", mutant.name)
    if run.status != 0:
        first = run.text.partition(":")[0]
        yield from (f"trace {name}" for name in names[names.index(first) if first in names else 0:])


def seed_candidates(mutant):
    swarms = [mutant.flags] if mutant.flags else SWARMS
    short = [f"{re.sub(r' ?--entries [0-9]+', '', swarm)} {SHORT_ENTRIES}" for swarm in swarms]
    yield from (f"seed {seed} {swarm}" for seed in range(1, SHORT_SEEDS + 1) for swarm in short)
    yield from (f"seed {seed} {swarm}" for seed in itertools.count(1) for swarm in swarms)


def candidates(build, mutant):
    """What may kill the mutant, cheap ones first."""
    if (ROOT / "decorations" / mutant.guards).is_dir():
        own = mutant.guards.replace("_", "")[:6]
        names = build.tests_in(build.decorations)
        yield from (f"test {name}" for name in sorted(names, key=lambda name: not name.lower().startswith(own)))
    else:
        yield from trace_candidates(build, mutant)
        yield from seed_candidates(mutant)


def kill(build, mutant, recorded):
    until = time.monotonic() + build.seconds
    for killer in itertools.chain([recorded] if recorded else [], candidates(build, mutant)):
        run = build.play(killer, mutant.name)
        if run.has_failed() and build.passes(killer):
            return Fate(killer, run.reason())
        if run.has_failed():
            return Fate(None, f"{killer} fails without the mutant too: {build.play(killer).reason()}")
        if time.monotonic() > until:
            break
    return Fate(None, "nothing that was tried fails")


def mutants_of_rules() -> set[str]:
    tables = (ROOT / mutate.SUBSTITUTIONS).glob("*.toml")
    return {each.mutant for table in tables for each in mutate.read_table(ROOT, table) if each.file.startswith(RULES)}


def kill_by_paxos_search(build: Build, mutant: Mutant, fate: Fate) -> Fate:
    """Adds the counter-example to the `fate` that the other tests gave the mutant, or else lets it survive."""
    if fate.killer is None:
        return fate
    if build.search_paxos().status != 0:
        return Fate(None, "paxos_search fails without the mutant too")
    run = build.search_paxos(mutant.name)
    fault = re.search(r"FAULT: (.*)", run.text)
    if run.status != COUNTER_EXAMPLE or fault is None:
        return Fate(None, "paxos_search finds no counter-example")
    return Fate(fate.killer, f"{fate.reason}\n           and by paxos_search: {fault[1][:200]}")


def read_killers():
    return tomllib.loads(KILLERS.read_text(encoding="utf-8"))


def write_killers(killers):
    rows = "".join(f'{name} = "{killer}"\n' for name, killer in sorted(killers.items()))
    KILLERS.write_text(HEADING + rows, encoding="utf-8")


def parse_arguments():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("build", metavar="BUILD", type=pathlib.Path)
    parser.add_argument("names", metavar="NAME", nargs="*", help="only these mutants")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--seconds", type=float, default=60, help="the limit for one run, and for one search")
    parser.add_argument("--record", action="store_true", help=f"write the killers that it finds to {KILLERS.name}")
    arguments = parser.parse_intermixed_args()
    build = Build(arguments.build.resolve(), arguments.seconds)
    for program in (build.simulate, build.traces):
        if not program.exists():
            parser.error(f"build {program.name} first")
    mutants = {mutant.name: mutant for mutant in build.mutants()}
    if not mutants or not build.has_mutant(next(iter(mutants))):
        parser.error(f"{arguments.build} was not built with SYNOD_MUTANTS")
    for name in arguments.names:
        if name not in mutants:
            parser.error(f"there is no mutant {name}")
    if mutants_of_rules().intersection(arguments.names or mutants) and not build.paxos_search.exists():
        parser.error("build paxos_search first")
    return arguments, build, mutants


def main():
    arguments, build, mutants = parse_arguments()
    names = arguments.names or list(mutants)
    killers = {name: killer for name, killer in read_killers().items() if name in mutants}
    survivors, searched = [], []
    of_rules = mutants_of_rules()

    def fate_of(name: str) -> Fate:
        fate = kill(build, mutants[name], killers.get(name))
        return kill_by_paxos_search(build, mutants[name], fate) if name in of_rules else fate

    with concurrent.futures.ThreadPoolExecutor(arguments.jobs) as pool:
        for name, fate in zip(names, pool.map(fate_of, names)):
            if fate.killer is None:
                survivors.append(name)
                print(f"SURVIVES {name} ({mutants[name].guards}: {mutants[name].breaks}): {fate.reason}", flush=True)
                continue
            print(f"killed   {name} by {fate.killer}\n           {fate.reason}", flush=True)
            if fate.killer != killers.get(name):
                searched.append(name)
            killers[name] = fate.killer
            if arguments.record:
                write_killers(killers)
    if searched and not arguments.record:
        print("These needed a search; --record saves it: " + " ".join(searched))
    print(f"{len(names) - len(survivors)} passed, {len(survivors)} failed, 0 skipped")
    return 1 if survivors else 0


if __name__ == "__main__":
    sys.exit(main())
