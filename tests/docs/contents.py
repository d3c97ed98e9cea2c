#!/usr/bin/env python3
"""Fails where the manual has grown too long, or the site's navigation lacks a page or an example: contents.py ROOT.

Words are counted as by `wc -w`. Never shorten a sentence to fit: drop a subject that the reference has.
"""
import pathlib
import re
import sys

WORDS_MAX = {"users": 44_000, "internals": 35_000}
INTERNALS = re.compile(r"docs/(architecture|protocol|hazards|design|formats|testing|models)\b")
GENERATED = ("docs/reference/options.md", "docs/reference/headers.md")
OUTSIDE = {"users": ["README.md"], "internals": ["CONTRIBUTING.md", "bench/README.md", "tests/released/README.md"]}
NAVIGATION = "docs/site/mkdocs.yml"


def pages_in(root):
    return sorted(path.relative_to(root).as_posix() for path in root.glob("docs/**/*.md"))


def example_pages_in(root):
    """Every example needs a README, whether it has one or not."""
    readmes = {path.with_name("README.md") for path in root.glob("examples/*/CMakeLists.txt")}
    return sorted(path.relative_to(root).as_posix() for path in readmes.union(root.glob("examples/*/*.md")))


def words_in(root):
    """The number of words for each kind of reader."""
    names = {readers: list(pages) for readers, pages in OUTSIDE.items()}
    for name in pages_in(root):
        if name not in GENERATED:
            names["internals" if INTERNALS.match(name) else "users"].append(name)
    return {readers: sum(len((root / name).read_bytes().split()) for name in pages) for readers, pages in names.items()}


def complaints(root):
    for readers, words in words_in(root).items():
        if words > WORDS_MAX[readers]:
            yield f"{readers}: {words:,} words; at most {WORDS_MAX[readers]:,}"
    entries = re.findall(r"(?m)^ *- (?:.*: )?(\S+\.md)$", (root / NAVIGATION).read_text(encoding="utf-8"))
    listed = [entry.removeprefix("top/") if entry.startswith("top/") else f"docs/{entry}" for entry in entries]
    yield from (f"{NAVIGATION} omits {name}" for name in pages_in(root) + example_pages_in(root) if name not in listed)
    yield from (f"{NAVIGATION} names {name}, which does not exist" for name in listed if not (root / name).exists())


if __name__ == "__main__":
    top = pathlib.Path(sys.argv[1])
    found = list(complaints(top))
    print("\n".join([f"words: {words_in(top)}", *found, f"{len(found)} complaints"]))
    sys.exit(1 if found else 0)
