"""Which files are exempt from lint: those that the commit BASE had, wherever they have moved since.

git names the files that are still in their place. exempt.txt lists the moved ones, and must agree with the renames
that git finds. So no edit of the list can exempt another file.
"""
import pathlib
import subprocess

BASE = "10fef325"
LIST = pathlib.Path("tests/lint/exempt.txt")
HEAD = f"""\
# Lint leaves out the files that {BASE} had. These have moved: today's path, then the path at that commit.
# `tests/lint/run --follow-moves` writes this list.
"""


def git(*arguments):
    """The fields that git prints, for a command that takes -z."""
    command = ["git", arguments[0], "-z", *arguments[1:]]
    output = subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout
    return [field.lstrip("\n") for field in output.split("\0") if field.strip()]


def has_history():
    return subprocess.run(["git", "merge-base", "--is-ancestor", BASE, "HEAD"], capture_output=True).returncode == 0


def present_files():
    """Tracked files, and untracked ones that are not ignored."""
    paths = map(pathlib.Path, git("ls-files", "--cached", "--others", "--exclude-standard"))
    return {str(path) for path in paths if path.is_file() and not path.is_symlink()}


def base_files():
    return set(git("ls-tree", "-r", "--name-only", BASE))


def departures():
    """(path, new path or None) of each rename and deletion since BASE, oldest first, uncommitted ones last.

    Commit by commit, because git does not recognise a file that was moved and then rewritten.
    """
    options = ["--name-status", "--find-renames", "-l0", "--diff-filter=RD"]
    committed = git("log", "--reverse", "--topo-order", "--format=", *options, f"{BASE}..HEAD")
    fields = iter(committed + git("diff", *options, "HEAD"))
    for status in fields:
        yield next(fields), next(fields) if status.startswith("R") else None


def origins():
    """For each exempt file, its path at BASE."""
    found = {path: path for path in base_files()}
    for old, new in departures():
        origin = found.pop(old, None)
        if origin and new:
            found[new] = origin
    present = present_files()
    return {path: origin for path, origin in found.items() if path in present}


def moved(exempt):
    return sorted((path, origin) for path, origin in exempt.items() if path != origin)


def write_list(exempt):
    LIST.write_text(HEAD + "".join(f"{path} {origin}\n" for path, origin in moved(exempt)), encoding="utf-8")


def complaints(exempt):
    """Where the list differs from `exempt`, the result of origins()."""
    base, present, listed = base_files(), present_files(), {}
    for number, line in enumerate(LIST.read_text(encoding="utf-8").splitlines(), 1):
        if not line or line.startswith("#"):
            continue
        path, _, origin = line.partition(" ")
        origin = origin or path
        if origin not in base:
            yield f"{LIST}:{number}: {BASE} had no {origin}"
        elif origin in listed:
            yield f"{LIST}:{number}: {origin} is listed twice"
        elif path not in present:
            yield f"{LIST}:{number}: there is no {path}; run tests/lint/run --follow-moves"
        elif exempt.get(origin) == origin:
            yield f"{LIST}:{number}: {origin} is still in its place"
        elif exempt.get(path) != origin:
            yield f"{LIST}:{number}: git knows of no move from {origin} to {path}"
        listed.setdefault(origin, path)
    for path, origin in moved(exempt):
        if listed.get(origin) != path:
            yield f"{LIST}: {origin} has moved to {path}; run tests/lint/run --follow-moves"
