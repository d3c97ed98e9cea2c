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

import package
import traps
from setups import SETUPS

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
    parser.add_argument("--http", nargs="?", const="with-keys", choices=["with-keys", "without-keys"],
                        help="instead of the set-ups, judge examples/jobs over HTTP; without keys, it must fail")
    parser.add_argument("--prefix", type=lambda text: pathlib.Path(text).resolve(),
                        help="the installed package to judge; default: this tree, built in build/judge")
    parser.add_argument("--keep", action="store_true", help="also keep the folders of the set-ups that pass")
    parser.add_argument("--build-only", action="store_true", help="build what a run needs, and end")
    return parser.parse_args()


def in_namespace() -> list[str]:
    """The words before a command that gets a network of its own, and ends with this program at the latest."""
    words = ["unshare", "--net", *([] if os.geteuid() == 0 else ["--map-root-user"])]
    if not pathlib.Path(tempfile.gettempdir()).is_relative_to("/dev/shm"):
        # Killed nodes leave files in shared memory, which must vanish with the run.
        words += ["--mount", "sh", "-c", 'mount -t tmpfs judge /dev/shm && exec "$@"', "sh"]
    words += ["setpriv", "--pdeathsig", "KILL"]
    probe = subprocess.run([*words, "ip", "tuntap", "add", "mode", "tun"], capture_output=True, text=True, check=False)
    if probe.returncode != 0:
        print(f"skipped: the judge needs network and mount namespaces, and /dev/net/tun: {probe.stderr.strip()}")
        sys.exit(SKIPPED)
    return words


def trial_of(setup: str, arguments: argparse.Namespace, prefix: pathlib.Path, folder: str) -> list[object]:
    """The program that plays a set-up, and its arguments."""
    seconds = 60 * arguments.minutes
    if arguments.http:
        return [package.HERE / "over_http.py", arguments.seed, seconds, prefix, folder, arguments.http]
    return [package.HERE / "trial.py", setup, arguments.seed, seconds, arguments.skips, prefix, folder,
            *arguments.callbacks]


def main() -> int:
    arguments = parse_arguments()
    os.environ["PATH"] += ":/usr/sbin:/sbin"
    judged = package.prepare(arguments.prefix, over_http=bool(arguments.http))
    if arguments.build_only:
        return 0
    launcher, trials = in_namespace(), {}
    for setup in ["http"] if arguments.http else dict.fromkeys(arguments.setups):
        folder = tempfile.mkdtemp(prefix=f"judge-{setup}-")
        print(f"{setup}, seed {arguments.seed}: runs in {folder}", flush=True)
        words = [*launcher, sys.executable, "-B", *trial_of(setup, arguments, judged.prefix, folder)]
        trials[setup] = folder, subprocess.Popen([str(word) for word in words], stdout=subprocess.PIPE, text=True)
    failed = 0
    only = f" --callbacks {' '.join(arguments.callbacks)}" if arguments.callbacks else ""
    for setup, (folder, trial) in trials.items():
        report = trial.communicate()[0].strip()
        if trial.returncode == 0:
            print(f"{setup}, seed {arguments.seed}: {report}", flush=True)
            if not arguments.keep:
                shutil.rmtree(folder)
        else:
            failed += 1
            which = f"--http {arguments.http}" if arguments.http else f"--setups {setup}"
            print(f"{setup}, seed {arguments.seed}: the story\n{report}\nIts files are in {folder}. To play it again: "
                  f"tests/judge/run --seed {arguments.seed} {which} --minutes {arguments.minutes:g} "
                  f"--skips {arguments.skips} --prefix {judged.prefix}{only}", flush=True)
    print(f"{len(trials) - failed} passed, {failed} failed")
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main())
