"""Makes the text of docs/reference/headers.md and options.md."""
import pathlib
import re
import runpy
from typing import Iterable, Iterator

from reference_headers import Field, Header, Struct
from reference_layout import HEADERS, OPTIONS

CITATIONS = runpy.run_path(str(pathlib.Path(__file__).resolve().parents[2] / "docs/reference/citations.py"))
GENERATED = "<!-- Generated from the headers' comments. Edit these, and run tests/docs/reference.py. -->"
HEADERS_INTRODUCTION = """\
Include a header as `<synod/NAME>`, and link its target. A target brings those that it needs: `synod::serve` is
enough for a server with the recommended decorations, `synod::client` for a client, and `synod::synod` for both and
the simulator. `synod::shared` is the same as one shared library, with all other parts but the databases. The
headers in `testing/` also need `GTest::gtest`. Headers in folders called `detail` are not part of the API."""
OPTIONS_INTRODUCTION = """\
This page lists every field of every struct of options, with its type and its default. Most users need only the
[common settings](settings.md). A server can take them from [flags and a file](../how-to/deploy.md).
`Duration` is `std::chrono::microseconds`, to which values such as
`500ms` or `10s` convert. `S` is the type of your state."""
# The largest unit in which a value is whole is the one that the page uses.
TIMES = {"min": 60_000, "s": 1000, "ms": 1}
SIZES = {"MiB": 1 << 20, "KiB": 1 << 10}
MILLISECONDS = {"minutes": 60_000, "seconds": 1000, "milliseconds": 1}
WORDS = {"true": "true", "false": "false", "nullptr": "null", "std::nullopt": "none", "Duration::zero()": "0",
         "Duration::max()": "no limit", "Timestamp::max()": "no limit",
         "std::numeric_limits<std::size_t>::max()": "no limit"}


def markdown(comment: str) -> str:
    """A comment as it reads in a table. Only the users' pages that it names become links."""
    def plain(text: str) -> str:
        text = re.sub(r"[*\\]", r"\\\g<0>", text).replace("<", "&lt;")
        text = re.sub(r"\bdocs/((?:how-to|reference)/[\w.-]+\.md)", r"[\1](../\1)", text)
        return re.sub(r"\bdocs/[\w/.-]+\.md", r"`\g<0>`", text)

    parts = re.split(r"(`[^`]*`)", comment)
    return "".join(part if number % 2 else plain(part) for number, part in enumerate(parts)).replace("|", r"\|")


def linked(text: str, docs: pathlib.Path) -> str:
    """A page whose codes of decisions and hazards, and whose numbers of formats, lead to their explanations."""
    def link(title: str, target: str, anchor: str) -> str:
        return f"[{title}](../{target}.md#{anchor})"

    text = re.sub(r"\bformat \d+\b", r"[\g<0>](older-releases.md#formats)", text)
    return str(CITATIONS["with_links"](text, CITATIONS["cited_sections"](docs), link))


def table(columns: str, rows: Iterable[Iterable[str]]) -> str:
    names = columns.split(", ")
    lines = [f"| {' | '.join(names)} |", "|---" * len(names) + "|"]
    return "\n".join(lines + [f"| {' | '.join(row)} |" for row in rows])


def page(title: str, parts: Iterable[str]) -> str:
    return "\n\n".join([f"# {title}", GENERATED, *parts]) + "\n"


def with_targets(words: str) -> Iterator[tuple[str, str]]:
    """(header, target) for a section of HEADERS."""
    target = ""
    for word in words.split():
        if word.endswith(":"):
            target = "synod::" + word[:-1]
        else:
            yield word + ".hpp", target


def headers_page(headers: dict[str, Header]) -> str:
    parts = [HEADERS_INTRODUCTION]
    for title, words in HEADERS.items():
        rows = ((f"`{name}`", f"`{target}`", markdown(headers[name].summary())) for name, target in with_targets(words))
        parts += [f"## {title}", table("header, target, content", rows)]
    return page("The public headers", parts)


def in_units(value: int, units: dict[str, int]) -> str:
    whole = (f"{value // size:,} {unit}" for unit, size in units.items() if value and value % size == 0)
    return next(whole, f"{value:,}")


def link_to(struct: str) -> str:
    return f"[`{struct}`](#{struct.replace(':', '').lower()})"


def type_of(field: Field, structs: dict[str, Struct]) -> str:
    return link_to(field.type) if field.type in structs else f"`{field.type.removeprefix('typename ')}`"


def default_of(field: Field, structs: dict[str, Struct], constants: dict[str, str]) -> str:
    value = constants.get(field.initializer, field.initializer)
    if time := re.fullmatch(r"std::chrono::(minutes|seconds|milliseconds)\((\d+)\)", value):
        return in_units(int(time[2]) * MILLISECONDS[time[1]], TIMES)
    if number := re.fullmatch(r"(?:std::\w+\{)?([\d']+)[ul]*\}?(?: << (\d+))?", value):
        return in_units(int(number[1].replace("'", "")) << int(number[2] or 0), SIZES if "bytes" in field.name else {})
    if value not in ("", "{}"):
        return WORDS.get(value, f"`{value}`")
    if field.type in structs:
        return "its defaults"
    if field.type.startswith(("std::function", "std::shared_ptr", "std::unique_ptr")):
        return "null"
    return "empty" if field.type.startswith(("std::string", "std::vector", "std::map")) else "none"


def options_page(headers: dict[str, Header]) -> str:
    structs = {struct.name: struct for header in headers.values() for struct in header.structs_of_options()}
    code = "".join(header.code for header in headers.values())
    constants = dict(re.findall(r"(?m)^inline constexpr \w+ (k\w+) = ([^;]*);", code))
    parts = [OPTIONS_INTRODUCTION]
    for title, names in OPTIONS.items():
        parts.append(f"## {title}")
        for struct in map(structs.__getitem__, names.split()):
            inherits = f"It also has the fields of {link_to(struct.base)}." if struct.base else ""
            about = filter(None, [f"In `<synod/{struct.header}>`.", markdown(struct.comment), inherits])
            rows = ((f"`{field.name}`", type_of(field, structs), default_of(field, structs, constants),
                     markdown(field.comment)) for field in struct.fields)
            parts += [f"### `{struct.name}`", " ".join(about), table("field, type, default, meaning", rows)]
    return page("Options", parts)
