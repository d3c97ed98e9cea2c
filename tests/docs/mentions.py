"""Finds where a text names a file of the repository, or a design decision, that is not there."""
import os
import pathlib
import re

SKIPPED = {".git", "build", ".cache", "__pycache__", "node_modules"}
# These keep the names of their time, and the tests of the checks name what does not exist on purpose.
EXEMPT = re.compile(r"tests/released/(0\.\d+|ec18c245)/|tests/(docs/docs|tidy/tidy)_test\.py")
PATH_IN_SPAN = re.compile(r"`(?:\./)?((?:core|decorations|docs|examples|tests|bench|\.ci)/[^`\s]*)[^`\n]*`")
PLACEHOLDER = re.compile(r"<[^>]*>|…|\b[A-Z]+\b(?!\.md)")
PATH_IN_CODE = re.compile(r"(?<!tests/)(?<!\w)docs/[\w./-]*\w")
CITATION = re.compile(r"\bADRs?\s+(\d+(?:(?:, | and )\d+\b)*)")


def texts_in(root):
    """(path from the top, text) of each text file."""
    for folder, folders, files in os.walk(root):
        folders[:] = sorted(name for name in folders if name not in SKIPPED)
        for path in (pathlib.Path(folder, name) for name in sorted(files)):
            name = path.relative_to(root).as_posix()
            if path.is_file() and not EXEMPT.match(name) and b"\0" not in (content := path.read_bytes()):
                yield name, content.decode(errors="replace")


def without_fences(text):
    return re.sub(r"(?ms)^ *```.*?^ *```", lambda match: "\n" * match.group().count("\n"), text)


def place(name, match):
    return f"{name}:{match.string.count(chr(10), 0, match.start()) + 1}"


def exists(folders, pattern):
    """Whether one of the folders has it. `a/{b,c}` needs both files, and a placeholder stands for any name."""
    if choice := re.search(r"\{(.*?)\}", pattern):
        return all(exists(folders, pattern.replace(choice.group(), each, 1)) for each in choice[1].split(","))
    patterns = [pattern, re.sub(r"\*+", "*", PLACEHOLDER.sub("*", pattern))]
    return any(any(folder.glob(each.rstrip("/"))) for folder in folders for each in patterns)


def missing_files(root):
    """A page names files in code spans: from the top, from its own folder, or as a header. Code names pages."""
    root = pathlib.Path(root)
    includes = list(root.glob("decorations/*/include/synod"))
    for name, text in texts_in(root):
        if name.endswith(".md"):
            for match in PATH_IN_SPAN.finditer(without_fences(text)):
                if not exists([root, (root / name).parent, *includes], match[1]):
                    yield f"{place(name, match)}: no such file: {match[1]}"
        else:
            for match in PATH_IN_CODE.finditer(text):
                pattern = match.group() + ("" if match.group().endswith(".md") else "*")
                if not exists([root, root / "tests"], pattern):  # Tests include "docs/my_state.hpp".
                    yield f"{place(name, match)}: no such file: {match.group()}"


def unknown_decisions(root):
    """A decision's number ends a heading in docs/design, as in `## Time (ADR 27)` or `(ADR 20, 22)`."""
    design = "\n".join(page.read_text(encoding="utf-8") for page in pathlib.Path(root).glob("docs/design/*.md"))
    known = {int(number) for numbers in re.findall(r"(?m)^#+ .*\(ADR ([\d, ]+)\)$", design)
             for number in numbers.split(",")}
    for name, text in texts_in(root):
        for match in CITATION.finditer(text):
            for number in map(int, re.findall(r"\d+", match[1])):
                if number not in known:
                    yield f"{place(name, match)}: no heading in docs/design has ADR {number}"
