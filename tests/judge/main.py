"""Strikes real clusters with pairs of faults, and judges them by the manual alone. See docs/testing.md.

All set-ups run side by side. One that fails keeps its folder, with the nodes' directories and logs.
"""
import argparse
import os
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile

import namespaces
import package
import traps
from controls import CONTROLS
from setups import OVER_HTTP, SETUPS

SKIPPED = 77


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser("tests/judge/run", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seed", type=int, default=random.randrange(10 ** 6), help="default: a random one")
    parser.add_argument("--minutes", type=float, default=5, help="no new fault begins after so many; default: 5")
    parser.add_argument("--setups", nargs="+", choices=SETUPS, default=list(SETUPS), metavar="NAME",
                        help=f"default: all of {', '.join(SETUPS)}")
    parser.add_argument("--skips", type=int, default=200, help="entries skipped before the first fault; default: 200")
    words = [word for each in traps.WORDS for word in each]
    parser.add_argument("--callbacks", nargs="+", choices=["all", *words], default=[], metavar="WORD",
                        help=f"draw only failing callbacks: `all`, or those that fit some of {', '.join(words)}")
    parser.add_argument("--http", nargs="*", choices=OVER_HTTP, metavar="NAME",
                        help=f"instead of the set-ups, judge examples/jobs over HTTP: {', '.join(OVER_HTTP)}; without "
                             "a name, all but the last, which must fail")
    parser.add_argument("--controls", nargs="*", choices=CONTROLS, metavar="NAME",
                        help="instead of the set-ups, play faults with their guards switched off, until the judge "
                             f"finds the loss; without a name, all of {', '.join(CONTROLS)}")
    parser.add_argument("--prefix", type=lambda text: pathlib.Path(text).resolve(),
                        help="the installed package to judge; default: this tree, built in build/judge")
    parser.add_argument("--keep", action="store_true", help="also keep the folders of the set-ups that pass")
    parser.add_argument("--build-only", action="store_true", help="build what a run needs, and end")
    return parser.parse_args()


def names_of_trials(arguments: argparse.Namespace) -> list[str]:
    if arguments.controls is not None:
        return list(dict.fromkeys(arguments.controls or CONTROLS))
    if arguments.http is not None:
        return list(dict.fromkeys(arguments.http or list(OVER_HTTP)[:-1]))
    return list(dict.fromkeys(arguments.setups))


def trial_of(name: str, arguments: argparse.Namespace, prefix: pathlib.Path, folder: str) -> list[object]:
    """The program that plays it, and its arguments."""
    seconds = 60 * arguments.minutes
    if name in CONTROLS:
        return [package.HERE / "controls.py", name, arguments.seed, seconds, prefix, folder]
    if name in OVER_HTTP:
        return [package.HERE / "over_http.py", arguments.seed, seconds, prefix, folder, name]
    return [package.HERE / "trial.py", name, arguments.seed, seconds, arguments.skips, prefix, folder,
            *arguments.callbacks]


def words_to_repeat(name: str, arguments: argparse.Namespace) -> str:
    if name in CONTROLS:
        return f"--controls {name}"
    if name in OVER_HTTP:
        return f"--http {name}"
    only = f" --callbacks {' '.join(arguments.callbacks)}" if arguments.callbacks else ""
    return f"--setups {name} --skips {arguments.skips}{only}"


def main() -> int:
    arguments = parse_arguments()
    os.environ["PATH"] += ":/usr/sbin:/sbin"
    judged = package.prepare(arguments.prefix, over_http=arguments.http is not None)
    if arguments.build_only:
        return 0
    if refusal := namespaces.refusal():
        print(f"skipped: {refusal}")
        return SKIPPED
    # No machine could see a folder in this system's /dev/shm.
    parent = "/tmp" if pathlib.Path(tempfile.gettempdir()).resolve().is_relative_to("/dev/shm") else None
    names, trials = names_of_trials(arguments), {}
    for name in names:
        if name == "releases" and not judged.second_sqlite:
            print(f"{name}: skipped, because there is no second release of SQLite", flush=True)
            continue
        folder = tempfile.mkdtemp(prefix=f"judge-{name}-", dir=parent)
        print(f"{name}, seed {arguments.seed}: runs in {folder}", flush=True)
        words = [*namespaces.launcher(), sys.executable, "-B", *trial_of(name, arguments, judged.prefix, folder)]
        trials[name] = folder, subprocess.Popen([str(word) for word in words], stdout=subprocess.PIPE, text=True)
    failed = 0
    for name, (folder, trial) in trials.items():
        report = trial.communicate()[0].strip()
        if trial.returncode == 0:
            print(f"{name}, seed {arguments.seed}: {report}", flush=True)
            if not arguments.keep:
                shutil.rmtree(folder)
        else:
            failed += 1
            print(f"{name}, seed {arguments.seed}: the story\n{report}\nIts files are in {folder}. To play it again: "
                  f"tests/judge/run --seed {arguments.seed} {words_to_repeat(name, arguments)} "
                  f"--minutes {arguments.minutes:g} --prefix {judged.prefix}", flush=True)
    print(f"{len(trials) - failed} passed, {failed} failed, {len(names) - len(trials)} skipped")
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main())
