#!/usr/bin/env python3
"""Generates headers.md and options.md in docs/reference from the public headers: reference.py

reference_test.py fails if these pages are stale, or if errors.md omits a kind of error.
"""
import pathlib
import re
import sys
from typing import Collection, Iterator

from reference_headers import Header, public_headers
from reference_layout import HEADERS, OPTIONS
from reference_pages import headers_page, linked, options_page, with_targets

PAGES = {"headers.md": headers_page, "options.md": options_page}


def differences(page: str, names: Collection[str], rows: Collection[str]) -> Iterator[str]:
    yield from (f"{page} omits {name}" for name in names if name not in rows)
    yield from (f"{page} names {name}, which does not exist" for name in rows if name not in names)


def obstacles(headers: dict[str, Header]) -> Iterator[str]:
    """Why the pages cannot be generated."""
    structs = {struct.name: struct for header in headers.values() for struct in header.structs_of_options()}
    placed = [name for words in HEADERS.values() for name, _ in with_targets(words)]
    yield from differences("reference_layout.py", headers, placed)
    yield from differences("reference_layout.py", structs, " ".join(OPTIONS.values()).split())
    yield from (f"{name} has no comment at its top" for name, header in headers.items() if not header.summary())
    for name in sorted(structs):
        fields = structs[name].fields
        yield from (f"{name}::{field.name} has no comment" for field in fields if not field.comment)


def complaints(root: pathlib.Path) -> Iterator[str]:
    def page(name: str) -> str:
        return (root / "docs/reference" / name).read_text(encoding="utf-8")

    headers = public_headers(root)
    yield from list(obstacles(headers)) or (
        f"{name} is stale: run tests/docs/reference.py" for name, make in PAGES.items()
        if linked(make(headers), root / "docs") != page(name))
    enums = "".join(re.findall(r"enum class (?:AppendErrorKind|Fate)\b.*?\}", headers["append.hpp"].code, re.S))
    errors = re.findall(r"\bk[A-Z]\w+\b", enums)
    errors += re.findall(r"int (kServer\w+|kWrongSettings) =", "".join(header.code for header in headers.values()))
    yield from differences("errors.md", errors, re.findall(r"(?m)^\| `(k\w+)` \|", page("errors.md")))
    # Otherwise the generated pages show an absolute path in their #include lines.
    for folder in (path.relative_to(root).as_posix() for path in sorted(root.glob("decorations/*/include"))):
        if folder not in page("Doxyfile").split():
            yield f"Doxyfile: STRIP_FROM_INC_PATH omits {folder}"


def generate(root: pathlib.Path) -> list[str]:
    """Writes the pages, or returns why it cannot."""
    headers = public_headers(root)
    found = list(obstacles(headers))
    for name, make in [] if found else PAGES.items():
        (root / "docs/reference" / name).write_text(linked(make(headers), root / "docs"), encoding="utf-8")
    return found


if __name__ == "__main__":
    sys.exit("\n".join(generate(pathlib.Path(__file__).resolve().parents[2])) or None)
