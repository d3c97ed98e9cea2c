#!/usr/bin/env python3
"""Applies the substitutions of all mutants to copies of the sources.

Writes the copies below FOLDER and prints their paths. Without FOLDER, it only checks that every substitution
applies. In a copy, each old text becomes a choice at run time between the new text and the old one. So a copy
behaves like its source while no mutant is chosen, and its lines have the same numbers.
"""
import argparse
import pathlib
import re
import sys
import tomllib
import typing

ROOT = pathlib.Path(__file__).resolve().parents[2]
SUBSTITUTIONS = "tests/mutants/substitutions"
NAMES = "tests/mutants/mutants.cpp"
PREAMBLE = '#include "base/mutants.hpp"\n#line 1\n'


class Refusal(Exception):
    """The substitutions do not fit the sources. Has one complaint on each line."""


class Substitution(typing.NamedTuple):
    mutant: str
    table: str  # The file that defines it.
    file: str
    old: str
    new: str
    within: str = ""

    def refusal(self, what):
        return Refusal(f"{self.table}: {self.mutant}: {what}")


class Site(typing.NamedTuple):
    start: int
    end: int
    substitution: Substitution


def read_table(root, path):
    table = str(path.relative_to(root))
    try:
        content = tomllib.loads(path.read_text(encoding="utf-8"))
    except tomllib.TOMLDecodeError as error:
        raise Refusal(f"{table}: {error}") from error
    for mutant, rows in content.items():
        try:
            yield from [Substitution(mutant, table, **row) for row in rows]
        except TypeError as error:
            raise Refusal(f"{table}: [[{mutant}]] needs file, old and new, and may have within") from error


def find_once(substitution, wanted, text, place):
    """The span of `wanted` in `text`. Any white space matches any other, so formatting does not matter."""
    pattern = r"\s+".join(map(re.escape, wanted.split()))
    spans = [found.span(1) for found in re.finditer(f"(?=({pattern}))", text)]
    if len(spans) != 1:
        raise substitution.refusal(f"{place} must contain this once, not {len(spans)} times: {wanted}")
    return spans[0]


def locate(root, substitution):
    path = root / substitution.file
    if not path.is_file():
        raise substitution.refusal(f"there is no file {substitution.file}")
    if path.suffix == ".hpp" and not substitution.file.startswith(("core/src/", "core/optional/")):
        raise substitution.refusal("only headers in core/src and core/optional can be changed")
    if "//" in substitution.new:
        raise substitution.refusal("the new text becomes one line, so it can have no // comment")
    text = path.read_text(encoding="utf-8")
    if not substitution.within:
        return Site(*find_once(substitution, substitution.old, text, substitution.file), substitution)
    first, last = find_once(substitution, substitution.within, text, substitution.file)
    start, end = find_once(substitution, substitution.old, text[first:last], "`within`")
    return Site(first + start, first + end, substitution)


def choice(substitution, old):
    scope = "::synod::mutants_internal::"
    is_chosen = f'{scope}is_chosen<{scope}number_of("{substitution.mutant}")>()'
    new = " ".join(line.strip() for line in substitution.new.splitlines())
    if substitution.old.rstrip().endswith(";"):
        return f"{{ if ({is_chosen}) {{ {new} }} else {{ {old} }} }}"
    return f"({is_chosen} ? ({new}) : ({old}))"


def substitute(text, start, end, sites):
    """The text from `start` to `end`, with the choices of `sites`. One old text may contain another."""
    result = ""
    sites = sorted(sites, key=lambda site: (site.start, -site.end))
    while sites:
        outer, *sites = sites
        inner = [site for site in sites if site.start < outer.end]
        for site in inner:
            if site.end > outer.end:
                raise site.substitution.refusal(f"its old text overlaps that of {outer.substitution.mutant} in part")
        result += text[start:outer.start] + choice(outer.substitution, substitute(text, outer.start, outer.end, inner))
        start, sites = outer.end, sites[len(inner):]
    return result + text[start:end]


def listed_names(root):
    return set(re.findall(r'(?m)^ *\{"([^"]+)"', (root / NAMES).read_text(encoding="utf-8")))


def unmatched_names(root, substitutions):
    listed = listed_names(root)
    for name in sorted(listed - {each.mutant for each in substitutions}):
        yield f"{NAMES}: {name} has no substitution in {SUBSTITUTIONS}"
    for each in substitutions:
        if each.mutant not in listed:
            yield str(each.refusal(f"{NAMES} does not list it"))


def copies_of(root):
    """The changed text of each file that has a substitution. Raises Refusal."""
    tables = sorted((root / SUBSTITUTIONS).glob("*.toml"))
    substitutions = [each for table in tables for each in read_table(root, table)]
    complaints = list(unmatched_names(root, substitutions))
    sites = {}
    for substitution in substitutions:
        try:
            sites.setdefault(substitution.file, []).append(locate(root, substitution))
        except Refusal as refusal:
            complaints.append(str(refusal))
    if complaints:
        raise Refusal("\n".join(complaints))
    texts = {file: (root / file).read_text(encoding="utf-8") for file in sorted(sites)}
    return {file: PREAMBLE + substitute(text, 0, len(text), sites[file]) for file, text in texts.items()}


def write(copies, folder):
    """Touches no copy that is up to date. Removes the others, because an old header would hide its source."""
    for path in list(folder.rglob("*.[ch]pp")):
        if str(path.relative_to(folder)) not in copies:
            path.unlink()
    for file, text in copies.items():
        path = folder / file
        if not path.exists() or path.read_text(encoding="utf-8") != text:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text, encoding="utf-8")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", nargs="?", metavar="FOLDER", type=pathlib.Path)
    folder = parser.parse_args().folder
    if folder and folder.exists() and folder.name != "mutated":
        parser.error("FOLDER loses its other sources, so it must be new, or be called `mutated`")
    try:
        copies = copies_of(ROOT)
    except Refusal as refusal:
        print(refusal, file=sys.stderr)
        return 1
    if folder:
        write(copies, folder)
    print("\n".join(copies) if folder else f"all substitutions apply, in {len(copies)} files")
    return 0


if __name__ == "__main__":
    sys.exit(main())
