"""At which commit each check last passed on this machine, and what has changed since.

The records lie beside the caches, so all clones of one user share them.
"""
import os
import pathlib
import subprocess
from collections.abc import Callable

COMMITS_MAX = 100  # After so many, a piece is due.
LOOK_BACK_MAX = 20


def git(*words: str) -> list[str]:
    """The lines, or with -z the fields, that it prints. Raises CalledProcessError."""
    output = subprocess.run(["git", *words], check=True, capture_output=True, text=True).stdout
    return [each for each in output.split("\0" if "-z" in words else "\n") if each]


def path_of(name: str) -> pathlib.Path:
    return pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache", "synod-ci", name)


def clean_commit() -> str | None:
    """The commit of the tree; None if a file differs from it, or is new."""
    return None if git("status", "--porcelain") else git("rev-parse", "HEAD")[0]


def write(name: str, commit: str) -> None:
    path = path_of(name)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(commit + "\n")


def forget(name: str) -> None:
    path_of(name).unlink(missing_ok=True)


def read(name: str) -> str | None:
    """None also if this clone lacks the commit."""
    try:
        return git("rev-parse", "--verify", "--end-of-options", path_of(name).read_text().strip() + "^{commit}")[0]
    except (OSError, ValueError, subprocess.CalledProcessError):
        return None


def changed(commit: str, places: str = ".") -> list[str]:
    """The files in `places` that differ from that commit, also deleted and untracked ones."""
    patterns = [f":(glob){place}" if "*" in place else place for place in places.split()]
    return sorted({*git("diff", "-z", "--name-only", "--no-renames", commit, "--", *patterns),
                   *git("ls-files", "-z", "--others", "--exclude-standard", "--", *patterns)}) if patterns else []


def why_due(name: str, places: str) -> str | None:
    commit = read(name)
    if commit is None:
        return "it has not passed on this machine, or has failed since"
    if files := changed(commit, places):
        return f"{files[0]} has changed since {commit[:8]}"
    distance = len(git("rev-list", f"{commit}...HEAD"))
    return f"{distance} commits since {commit[:8]}" if distance >= COMMITS_MAX else None


def look_back(fits: Callable[[str], bool]) -> str:
    """The oldest of the last commits since which the changes fit, but at least the one before HEAD."""
    commits = git("rev-list", "--first-parent", f"--max-count={LOOK_BACK_MAX + 1}", "HEAD")
    base = commits[:2][-1]
    for commit in commits[2:]:
        if not fits(commit):
            break
        base = commit
    return base
