"""Reads C++ as text, without a compiler: its code without comments, and the members of its classes.

It relies on the layout of clang-format, and on one name in each declaration.
"""
import dataclasses
import re
from typing import Iterator

CLASS_HEAD = re.compile(r"(?m)^ *(?:class|struct) (?:\[\[\w+\]\] )?([\w:]+)[^;{()]*\{")
# A declaration ends with a semicolon, or with the body of a function.
DECLARATION = re.compile(r".*?(?:;|\}(?!\s*[;,{]))", re.S)
NO_MEMBER = re.compile(r"(using|friend|enum|struct|class|static_assert|SYNOD_\w+)\b")


@dataclasses.dataclass
class Field:
    """A data member that is not static."""
    name: str
    is_reference: bool


@dataclasses.dataclass
class Method:
    name: str
    parameters: int
    text: str  # The declaration, with its body if that is in the class.


@dataclasses.dataclass
class Class:
    """The members of a nested class belong only to that class. Each overload is a method of its own."""
    name: str
    line: int
    fields: list[Field] = dataclasses.field(default_factory=list)
    methods: list[Method] = dataclasses.field(default_factory=list)
    constructors: list[Method] = dataclasses.field(default_factory=list)
    # The text that names what a recording keeps: a SYNOD_RECORDED, or the class's own record_on().
    recorded: str | None = None


def without_text(source: str) -> str:
    """The source with comments and the insides of strings blanked, line by line as before."""
    parts = (r'#include "[^"\n]*"|//[^\n]*|/\*.*?\*/|R"\(.*?\)"|"(?:\\.|[^"\\\n])*"'
             r"|(?<!\d)'(?:\\.|[^'\\\n])'")
    return re.sub(parts, lambda m: m.group() if m.group()[0] == "#" else re.sub(r"[^\n]", " ", m.group()),
                  source, flags=re.S)


def outline(code: str, start: int) -> str:
    """The inside of the bracket that opens before `start`, with the insides of all further brackets blanked."""
    parts, depth, end = [], 0, start
    for bracket in re.compile(r"[(){}]").finditer(code, start):
        parts.append(code[end:bracket.start()] if depth == 0 else " " * (bracket.start() - end))
        opens = bracket.group() in "({"
        depth += 1 if opens else -1
        if depth < 0:
            break
        parts.append(bracket.group() if depth == int(opens) else " ")
        end = bracket.end()
    return "".join(parts)


def without_template_arguments(text: str) -> str:
    while (shorter := re.sub(r"<[^<>]*>", lambda m: " " * len(m.group()), text)) != text:
        text = shorter
    return text


def add_member(owner: Class, shape: str, text: str) -> None:
    """`text` is one declaration, and `shape` is its outline, which has the same length."""
    shape = re.sub(r"\b(public|protected|private):|\[\[.*?\]\]|\btemplate(?= *<)|(?m:^ *#.*)",
                   lambda m: " " * len(m.group()), shape)
    shape = re.sub(r"(?<=\boperator)(\(\)|[^\w (]+)", lambda m: "_" * len(m.group()), shape)
    shape = without_template_arguments(shape)
    words = shape.strip()
    if words.startswith("SYNOD_RECORDED"):
        owner.recorded = text
    if NO_MEMBER.match(words):
        return
    if call := re.match(r"[^={(]*?(~?\w+)\(", shape):
        listed = without_template_arguments(outline(text, call.end()))
        method = Method(call[1], listed.count(",") + 1 if listed.strip() else 0, text)
        (owner.constructors if method.name == owner.name.split("::")[-1] else owner.methods).append(method)
        if method.name == "record_on":
            owner.recorded = text
    elif field := re.match(r"(?!static\b)([^={\[]*[\s&*])(\w+)\s*[={\[;]", words):
        owner.fields.append(Field(field[2], "&" in field[1]))


def classes_in(code: str) -> Iterator[Class]:
    """Each class and struct that `code` defines. Requires: `code` comes from without_text()."""
    for head in CLASS_HEAD.finditer(code):
        found = Class(head[1], code.count("\n", 0, head.start()) + 1)
        for declaration in DECLARATION.finditer(outline(code, head.end())):
            add_member(found, declaration.group(),
                       code[head.end() + declaration.start():head.end() + declaration.end()])
        yield found
