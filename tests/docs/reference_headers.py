"""Reads the public headers: their first paragraphs and their structs of options."""
import dataclasses
import pathlib
import re
from typing import Iterator

COMMENT = re.compile(r'("(?:\\.|[^"\\\n])*")|//[^\n]*')
OPTIONS = re.compile(r"(?ms)^( *)struct (\w*(?:Options|Limits|Hooks)|Tuning|QuorumPolicy)\b(?: : (\w+))? \{(.*?)^\1\};")
# At the indentation of a struct's members.
FIELD = (r"(?m)^{}  (?!static |using |friend |return |template |SYNOD_)"
         r"(?P<type>\w(?:[^=;{{}}(]|\([^=;{{}})]*\))*?)\s(?P<name>\w+)(?: =\s(?P<value>[^;]*))?;")
BRACE = re.compile(r"(?m)^ *(?:class|struct|enum class) (\w+)[^;{]*\{|[{}]")


@dataclasses.dataclass
class Field:
    name: str
    type: str
    initializer: str
    comment: str


@dataclasses.dataclass
class Struct:
    name: str  # A nested one is named with its class.
    header: str
    base: str
    comment: str
    fields: list[Field]


def joined(text: str) -> str:
    return " ".join(text.split())


class Header:
    def __init__(self, name: str, source: str) -> None:
        self.name = name  # As it is included, without "synod/".
        self.lines = source.split("\n")
        # Each character keeps its place.
        self.code = COMMENT.sub(lambda found: found[1] or " " * len(found[0]), source)
        self.code_lines = self.code.split("\n")

    def summary(self) -> str:
        """The first paragraph of the comment at the top, up to an example."""
        found = re.match(r"// File: .*\n//\n((?:// \S.*\n)+)", "\n".join(self.lines))
        return re.sub(r":$", ".", joined(re.sub(r"(?m)^//", "", found[1]))) if found else ""

    def structs_of_options(self) -> Iterator[Struct]:
        for found in OPTIONS.finditer(self.code):
            indent, name, base, _ = found.groups()
            members = re.compile(FIELD.format(indent)).finditer(self.code, found.start(4), found.end(4))
            start = found.start() + len(indent)
            yield Struct("::".join([*self.scopes_at(start), name]), self.name, base or "",
                         self.comment_above(start), [self.field(member) for member in members])

    def field(self, found: re.Match[str]) -> Field:
        last = self.line_of(found.end())
        parts = [self.comment_above(found.start()), *map(self.comment_on, range(self.line_of(found.start()), last + 1))]
        while self.continues_comment(last + 1):
            last += 1
            parts.append(self.comment_on(last))
        comment = joined(" ".join(parts))
        return Field(found["name"], joined(found["type"]), joined(found["value"] or ""), comment)

    def scopes_at(self, place: int) -> list[str]:
        """The classes and enumerations that are open there, the outermost first."""
        opened: list[str] = []
        for found in BRACE.finditer(self.code, 0, place):
            opened = opened[:-1] if found[0] == "}" else [*opened, found[1] or ""]
        return [name for name in opened if name]

    def line_of(self, place: int) -> int:
        return self.code.count("\n", 0, place)

    def comment_on(self, line: int) -> str:
        text = self.lines[line][len(self.code_lines[line].rstrip()):].strip().removeprefix("//")
        return "" if text.startswith(" NOLINT") else text

    def is_only_comment(self, line: int) -> bool:
        return self.lines[line].lstrip().startswith("//")

    def continues_comment(self, line: int) -> bool:
        """Whether the line holds more of a comment that began after a declaration."""
        return self.is_only_comment(line) and self.lines[line].index("//") > 8

    def comment_above(self, place: int) -> str:
        end = self.line_of(place)
        end -= self.code_lines[end - 1].startswith("template")
        first = end
        while self.is_only_comment(first - 1) and not self.continues_comment(first - 1):
            first -= 1
        return joined(" ".join(map(self.comment_on, range(first, end))))


def public_headers(root: pathlib.Path) -> dict[str, Header]:
    paths = sorted([*root.glob("core/include/**/*.hpp"), *root.glob("decorations/*/include/**/*.hpp")])
    named = {path.as_posix().rpartition("/include/synod/")[2]: path for path in paths}
    return {name: Header(name, path.read_text(encoding="utf-8"))
            for name, path in named.items() if "detail/" not in name}
