#!/usr/bin/env python3
"""Doxygen's input filter: prints a header with its plain // comments as documentation. comments.py HEADER

The comments are plain text, so whatever Doxygen would take for markup is escaped. Every line keeps its number.

The comment at the top, after `// File: name.hpp`, describes the header. One above a declaration or on its line
describes that declaration. One before an empty line is a heading.

A type's own comment often gives only its rules, so its page begins with an introduction: its line in
introductions.txt, or else the comment at the top if the header is named after the type.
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
DEFINITION = re.compile(r"\s*(?:class|struct) (?:\[\[\w+\]\] )?(\w+)\b(?!;|::)")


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


def introductions() -> dict[tuple[str, str], str]:
    """The sentences of introductions.txt, by header and type."""
    sentences, header = {}, ""
    for line in pathlib.Path(__file__).with_name("introductions.txt").read_text(encoding="utf-8").splitlines():
        if line.startswith(" "):
            name, _, sentence = line.strip().partition(": ")
            sentences[header, name] = sentence
        elif line.endswith(".hpp"):
            header = line
    return sentences


def introduce(lines: list[Line], output: list[str], number: int, introduction: str) -> None:
    """Puts the introduction before the comment of the type that is defined at that line."""
    if output[number].startswith("/**"):  # Its comment stood on its own line.
        output[number] = f"/** {introduction}{output[number][3:]}"
        return
    while lines[number - 1].code.lstrip().startswith(("template", "requires")):
        number -= 1
    first = number
    while lines[first - 1].is_comment() and re.match("///(?!<)", output[first - 1]):
        first -= 1
    if first < number:
        output[first] = f"/// {introduction}{output[first][3:]}"
    else:
        output[number] = f"/** {introduction} */ {output[number]}"


def introduce_types(lines: list[Line], output: list[str], path: pathlib.Path, has_head: bool) -> None:
    header = path.as_posix().rpartition("include/synod/")[2]
    sentences = introductions()
    main_type = path.stem.replace("_", "") if has_head else None
    for number, line in enumerate(lines):
        if not (found := DEFINITION.match(line.code)):
            continue
        if sentence := sentences.get((header, found[1])):
            introduce(lines, output, number, rf"\brief {escaped(sentence)} \details")
        elif found[1].lower() == main_type:
            introduce(lines, output, number, rf"\copybrief synod/{header} \details \copydetails synod/{header} <p>")
            main_type = None  # Specialisations follow.


def documented(source: str, path: pathlib.Path) -> str:
    lines = split(source)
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
    introduce_types(lines, output, path, has_head)
    return "\n".join(output)


if __name__ == "__main__":
    header = pathlib.Path(sys.argv[1])
    sys.stdout.buffer.write(documented(header.read_text(encoding="utf-8"), header).encode())
