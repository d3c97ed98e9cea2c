#!/usr/bin/env python3
"""Doxygen's input filter: prints a header with its plain // comments as documentation. comments.py HEADER

The comments are plain text, so whatever Doxygen would take for markup is escaped. Every line keeps its number.
Deprecated and ignored declarations are left out, so that the reference shows only what a new program should use.

The comment at the top, after `// File: name.hpp`, describes the header, and the type of that name unless it has its
own. One above a declaration or on its line describes that declaration. One before an empty line is a heading.
"""
import dataclasses
import itertools
import pathlib
import re
import sys
from typing import Iterator

# Literals and block comments are matched too, so that a // inside one is not taken for a comment.
TOKEN = re.compile(r"""R"(\w*)\(.*?\)\1"|"(?:\\.|[^"\\\n])*"|(?<!\w)'(?:\\.|[^'\\\n])+'|/\*.*?\*/|//[^\n]*""", re.S)
MARKUP = re.compile(r"""[\\@&$#<>%"]|---?|(?<![\w>])::""")
LIST_MARK = re.compile(r"^ *(?=([-+*]|\d+\.) )")
# A trailing comment on one of these lines describes no name.
NO_DECLARATION = re.compile(r"\s*(#|}\s*$|namespace\b|(public|protected|private):|(class|struct) \w+;)")
TYPE = re.compile(r"\s*(?:class|struct|enum class|enum) (?:\[\[\w+\]\] )?(\w+)[^;]*$")
OLD = re.compile(r"\bSYNOD_(OLD|GONE)\(|\bcompat::Ignored")
# The line after one of these begins a declaration.
COMPLETE = re.compile(r"^\s*(#.*|SYNOD_OLD_NAMES_\w+)?\s*$|[;{}:,]\s*$")


@dataclasses.dataclass
class Line:
    code: str
    comment: str | None = None  # Without the slashes.

    def is_comment(self) -> bool:
        return self.comment is not None and not self.code.strip()


def split(source: str) -> list[Line]:
    lines = [Line(text) for text in source.split("\n")]
    for token in TOKEN.finditer(source):
        if token.group().startswith("//"):
            line = lines[source.count("\n", 0, token.start())]
            line.code, line.comment = line.code[:-len(token.group())], token.group()[2:]
    return lines


def end_of_declaration(lines: list[Line], first: int) -> int:
    """The number of the line after the declaration that begins at `first`."""
    endings = (",",) if re.match(r"\s*k[A-Z]\w* ", lines[first].code) else (";", "}")
    depth = 0
    for number in range(first, len(lines)):
        code = TOKEN.sub("", lines[number].code).rstrip()
        depth += len(re.findall(r"[({]", code)) - len(re.findall(r"[)}]", code))
        if depth == 0 and code.endswith(endings):
            return number + 1
    raise ValueError(f"the declaration in line {first + 1} does not end")


def drop_old_names(lines: list[Line]) -> None:
    """Empties the lines of each deprecated declaration, and of the comment above it."""
    for number in range(len(lines)):
        if OLD.search(lines[number].code) and not lines[number].code.startswith("#"):
            first = number
            while not COMPLETE.search(lines[first - 1].code):
                first -= 1
            end = end_of_declaration(lines, first)
            while lines[first - 1].is_comment():
                first -= 1
            lines[first:end] = [Line("") for _ in range(first, end)]


def escaped(text: str) -> str:
    return MARKUP.sub(r"\\\g<0>", text).replace("*/", "*&zwj;/").replace("/*", "/&zwj;*")


def prose(texts: list[str]) -> Iterator[str]:
    """The lines of one comment. Indented ones are examples, lists or tables, and keep their layout."""
    for is_indented, group in itertools.groupby(texts, lambda text: text.startswith("  ")):
        lines = [escaped(text) for text in group]
        if is_indented:
            lines = [LIST_MARK.sub(r"\g<0>&zwj;", line) for line in lines]
            lines[0] = " <pre>" + lines[0][1:]
            lines[-1] += "</pre>"
        yield from lines


def with_trailing_comment(line: Line) -> str:
    if line.comment is None or NO_DECLARATION.match(line.code) or line.comment.startswith(" NOLINT"):
        return line.code
    if TYPE.match(line.code):
        return f"/**{escaped(line.comment)} */ {line.code}"
    return f"{line.code}///<{escaped(line.comment)}"


def block(lines: list[Line], before: Line, after: Line) -> list[str]:
    """Consecutive lines that hold only comments."""
    texts = [line.comment or "" for line in lines if not (line.comment or "").startswith(" NOLINT")]
    blanks = [""] * (len(lines) - len(texts))
    if before.comment is not None and len(before.code) == len(lines[0].code):  # A trailing comment goes on.
        return [f"///<{escaped(text)}" for text in texts] + blanks
    if not after.code.strip():  # A heading, or a remark on a whole section.
        return [""] * len(lines)
    return [f"///{text}" for text in prose(texts)] + blanks


def main_type(lines: list[Line], path: pathlib.Path) -> int | None:
    """The line at which the type with the file's name begins, if that type has no comment of its own."""
    for number, line in enumerate(lines):
        found = TYPE.match(line.code)
        if found and found.group(1).lower() == path.stem.replace("_", "") and line.comment is None:
            while lines[number - 1].code.startswith(("template", "requires")):
                number -= 1
            return None if lines[number - 1].is_comment() else number
    return None


def documented(source: str, path: pathlib.Path) -> str:
    lines = split(source)
    drop_old_names(lines)
    head = [line.comment or "" for line in itertools.takewhile(Line.is_comment, lines)]
    output = [f"///{text}" for text in prose(head)]
    has_head = len(head) > 2 and head[0].startswith(" File:")
    if has_head:
        output[:2] = ["", r"/// \file"]
    for is_comment, group in itertools.groupby(lines[len(head):], Line.is_comment):
        run = list(group)
        if is_comment:
            end = len(output) + len(run)
            output += block(run, lines[len(output) - 1], lines[end] if end < len(lines) else Line(""))
        else:
            output += map(with_trailing_comment, run)
    # The head of a file describes its main type too.
    number = main_type(lines, path)
    if has_head and number is not None:
        output[number] = rf"/** \copydoc {path.as_posix().rpartition('include/')[2]} */ {output[number]}"
    return "\n".join(output)


if __name__ == "__main__":
    header = pathlib.Path(sys.argv[1])
    sys.stdout.buffer.write(documented(header.read_text(encoding="utf-8"), header).encode())
