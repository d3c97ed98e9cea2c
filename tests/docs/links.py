#!/usr/bin/env python3
"""Fails where a text links to, or names, a file, heading, test or design decision that is not there: links.py ROOT."""
import fnmatch
import os
import re
import sys

import mentions

# As in core/cmake/SynodInstall.cmake. An installed page may link only to these.
INSTALLED = re.compile(r"LICENSE|README\.md|CHANGELOG\.md|docs/(?!site/).*\.(md|webp|svg|yml|json)")
LINK = re.compile(r'`[^`\n]*`|\]\(([^)\s]+)\)|<img [^>]*?src="([^"]+)"')


def anchors(path):
    """The anchors of a document's headings, as the usual renderers make them, and those that it gives in HTML."""
    with open(path, encoding="utf-8") as file:
        text = mentions.without_fences(file.read())
    headings = re.findall(r"(?m)^#+ +(.*?) *$", text)
    explicit = set(re.findall(r'<a id="([^"]+)">', text))
    return explicit | {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


def tests_in(root):
    """The names of the tests, as documents give them: Suite.Name, script.Class, and stories."""
    for folder, _, files in (each for top in ("tests", "examples/store/tests") for each in os.walk(f"{root}/{top}")):
        for name in files:
            stem, kind = os.path.splitext(name)
            if kind == ".trace":
                yield name
            elif kind in (".cpp", ".py"):
                with open(os.path.join(folder, name), encoding="utf-8") as text:
                    code = text.read()
                yield from (".".join(match) for match in re.findall(r"^TEST(?:_[FP])?\((\w+), (\w+)\)", code, re.M))
                yield from (f"{stem}.{name}" for name in re.findall(r"^class (\w+)\(", code, re.M))


def unknown_tests(root):
    """Documents that say which test shows something name those that there are."""
    known = set(tests_in(root))
    with open(os.path.join(root, "docs/hazards.md"), encoding="utf-8") as text:
        for number, line in enumerate(text, 1):
            for name in re.findall(r"`([A-Z]\w+\.[A-Z]\w+|\w+_test\.[A-Z]\w+|[\w*]+\.trace)`", line):
                if not fnmatch.filter(known, name):
                    yield f"docs/hazards.md:{number}: no such test: {name}"


def broken(root):
    for document, text in mentions.texts_in(root):
        for match in LINK.finditer(mentions.without_fences(text) if document.endswith(".md") else ""):
            link = match[1] or match[2]
            if not link or re.match(r"\w+:", link):
                continue
            target, _, anchor = link.partition("#")
            name = os.path.normpath(os.path.join(os.path.dirname(document), target)) if target else document
            path, place = os.path.join(root, name), mentions.place(document, match)
            if not os.path.exists(path):
                yield f"{place}: no such file: {target}"
            elif INSTALLED.fullmatch(document) and not INSTALLED.fullmatch(name):
                yield f"{place}: not installed, so name it in a code span: {name}"
            elif anchor and path.endswith(".md") and anchor not in anchors(path):
                yield f"{place}: no such heading: {link}"


if __name__ == "__main__":
    top = os.path.realpath(sys.argv[1])
    complaints = [*broken(top), *unknown_tests(top), *mentions.missing_files(top), *mentions.unknown_decisions(top)]
    print("\n".join(complaints + [f"{len(complaints)} broken links"]))
    sys.exit(1 if complaints else 0)
