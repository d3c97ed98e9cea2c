#!/usr/bin/env python3
"""Keeps the rules of Paxos small and apart, and each role with one owner (ADR 81).

tidy.py fails where a figure is beyond its limit. `protocol_shape.py [ROOT]` prints all figures.
"""
import dataclasses
import pathlib
import re
import sys
from typing import Callable, Iterator

from cpp_text import Class, classes_in, without_text

PROTOCOL = "core/src/protocol/"
RULES = PROTOCOL + "paxos/"
RULES_AND_ROLES = (RULES, PROTOCOL + "acceptor/", PROTOCOL + "proposer/")

# What paxos/ may include beside itself and the standard library: the values, the macros, and five containers.
RULES_MAY_INCLUDE = re.compile(
    r"\w+|protocol/paxos/\w+\.hpp|synod/(types|entry|message|record|cluster|limits|probe|detail/(check|recorded))\.hpp"
    r"|base/fifo\.hpp|protocol/shared/(electorates?|run_table|round_ring)\.hpp")
# Each of these destroys the Leading that the proposer holds, if it holds one.
ENDS_A_LEAD = re.compile(r"\bleading_(\.(reset|emplace|swap)\(|\s*=(?!=))|\b(exchange|swap)\([^;]*\bleading_\b(?!->)")
# Such a function begins in the first column. It ends on the line of its opening brace, or in the first column.
FUNCTION_OUTSIDE_A_CLASS = re.compile(r"(?m)^[\w\[][^;{}]*\)[^;{}()]*\{(?:.*\}$|(?s:.*?)^\}$)")


@dataclasses.dataclass
class Source:
    path: str
    text: str
    code: str
    classes: list[Class]


@dataclasses.dataclass
class Figure:
    what: str
    value: float
    place: str  # A folder, or the file of the class that has the highest count.
    least: float = 0
    most: float = float("inf")


def sources_in(root: str) -> list[Source]:
    sources = []
    for path in sorted(pathlib.Path(root, PROTOCOL).rglob("*.[hc]pp")):
        text = path.read_text(encoding="utf-8")
        code = without_text(text)
        sources.append(Source(path.relative_to(root).as_posix(), text, code, list(classes_in(code))))
    return sources


def under(sources: list[Source], places: str | tuple[str, ...]) -> list[Source]:
    return [source for source in sources if source.path.startswith(places)]


def lines_with(sources: list[Source], pattern: str) -> int:
    return sum(bool(re.search(pattern, line)) for source in sources for line in source.text.splitlines())


def highest(sources: list[Source], count: Callable[[Class], int]) -> tuple[int, str]:
    """The highest count of any class, and the file of that class."""
    return max(((count(each), source.path) for source in sources for each in source.classes), default=(0, PROTOCOL))


def collaborators(owner: Class) -> int:
    return max((constructor.parameters for constructor in owner.constructors), default=0)


def functions_that_end_a_lead(sources: list[Source]) -> int:
    """record_on() is not counted: it constructs a Leading only to fill a new replica from a recording."""
    bodies = [method.text for source in sources for each in source.classes
              for method in each.methods + each.constructors if method.name != "record_on"]
    bodies += [body for source in sources for body in FUNCTION_OUTSIDE_A_CLASS.findall(source.code)]
    return sum(bool(ENDS_A_LEAD.search(body)) for body in bodies)


def figures_of(sources: list[Source]) -> list[Figure]:
    rules, roles = under(sources, RULES), under(sources, RULES_AND_ROLES)
    classes = [each for source in sources for each in source.classes]
    comments = 100 * lines_with(rules, r"^ *//") / max(1, lines_with(rules, r"\S"))
    return [
        Figure("lines in paxos/", lines_with(rules, ""), RULES, most=900),
        Figure("lines in paxos/ that name shared_, Timestamp or Duration",
               lines_with(rules, r"\b(shared_|Timestamp|Duration)\b"), RULES, most=0),
        Figure("percent of comments among the lines of paxos/ that are not blank", comments, RULES, least=25),
        Figure("checks in paxos/, acceptor/ and proposer/",
               sum(source.code.count("SYNOD_CHECK(") for source in roles), PROTOCOL, least=35),
        Figure("data members of one class", *highest(roles, lambda each: len(each.fields)), most=20),
        Figure("methods of one class", *highest(roles, lambda each: len(each.methods + each.constructors)), most=50),
        Figure("parameters of one constructor",
               *highest(sources, lambda each: 0 if each.name == "Rest" else collaborators(each)), most=10),
        # A node may rest only if all of its parts are idle, so Rest must see more of them.
        Figure("parameters of the constructor of Rest",
               *highest(sources, lambda each: collaborators(each) if each.name == "Rest" else 0), most=13),
        # These are stepping down, and renewing the ballot.
        Figure("functions that destroy a Leading", functions_that_end_a_lead(sources), PROTOCOL, least=2, most=2),
        Figure("data members of Replica::Implementation",
               *highest(sources, lambda each: len(each.fields) if each.name == "Replica::Implementation" else 0),
               least=1, most=52),
        Figure("reference members in the protocol",
               sum(field.is_reference for each in classes for field in each.fields), PROTOCOL, most=215),
    ]


def ties_of_the_rules(sources: list[Source]) -> Iterator[str]:
    """Where paxos/ reaches for another part. The search in tests/paxos must be able to run its classes alone."""
    for source in under(sources, RULES):
        for number, line in enumerate(source.code.split("\n"), 1):
            include = re.match(r'#include [<"]([^>"]+)', line)
            if include and not RULES_MAY_INCLUDE.fullmatch(include[1]):
                yield f"{source.path}:{number}: paxos/ may not include {include[1]}"
        for each in source.classes:
            for field in each.fields:
                # A listener counts in rounds whose electorates it may learn only later, and bounds its memory.
                if field.is_reference and each.name != "Listener":
                    yield f"{source.path}:{each.line}: paxos/ may not hold the reference {field.name}"


def check_protocol_shape(root: str) -> Iterator[str]:
    """Every complaint about the protocol under `root`, as `path:line: what`."""
    sources = sources_in(root)
    yield from ties_of_the_rules(sources)
    for figure in figures_of(sources):
        if not figure.least <= figure.value <= figure.most:
            limit = f"at least {figure.least}" if figure.value < figure.least else f"at most {figure.most}"
            yield f"{figure.place}:1: {figure.value:g} {figure.what}; {limit}"


if __name__ == "__main__":
    top = sys.argv[1] if len(sys.argv) > 1 else str(pathlib.Path(__file__).parents[2])
    for measured in figures_of(sources_in(top)):
        print(f"{measured.value:8g}  {measured.what} ({measured.place})")
