"""Finds where docs/reference omits a public header, an option or a kind of error, or misstates a default."""
import re

OPTIONS = re.compile(r"(?ms)^( *)struct (\w*(?:Options|Limits|Hooks)|Tuning|QuorumPolicy)\b[^;{]*\{$(.*?)^\1\};")
FIELD = r"(?m)^{}  (?!static |using |friend |return )\w(?:[^=;{{}}(]|\([^=;{{}})]*\))*? (\w+)(?: =\s([^;]*))?;"
# The enumerators and members that only programs for release 0.1 use. Their page is the one about upgrading.
DEPRECATED = (r'(?m)^ *(?:k\w+ SYNOD_OLD\("[^"]*"\)[^,]*,'
              r'|SYNOD_OLD\(\s*"[^"]*"\)[^;{}]*(?:\{\})?;|compat::Ignored.*)')
# The largest unit in which a value is whole is the one that the page uses.
TIMES = {"min": 60_000, "s": 1000, "ms": 1}
SIZES = {"MiB": 1 << 20, "KiB": 1 << 10}
MILLISECONDS = {"minutes": 60_000, "seconds": 1000, "milliseconds": 1}


def public_headers(root):
    """(name to include, code without comments) of each."""
    for path in sorted([*root.glob("core/include/**/*.hpp"), *root.glob("decorations/*/include/**/*.hpp")]):
        name = path.as_posix().rpartition("/include/synod/")[2]
        if "detail/" not in name and "compat/" not in name:
            yield name, re.sub(DEPRECATED, "", re.sub(r" *//.*", "", path.read_text(encoding="utf-8")))


def in_units(value, units):
    whole = (f"{value // size} {unit}" for unit, size in units.items() if value and value % size == 0)
    return next(whole, f"{value:,}")


def default_of(name, initializer):
    """A default as the page gives it; None unless it is a plain number, duration or truth value."""
    if time := re.fullmatch(r"std::chrono::(minutes|seconds|milliseconds)\((\d+)\)", initializer):
        return in_units(int(time[2]) * MILLISECONDS[time[1]], TIMES)
    if number := re.fullmatch(r"([\d']+)[ul]*(?: << (\d+))?", initializer):
        return in_units(int(number[1].replace("'", "")) << int(number[2] or 0), SIZES if "bytes" in name else {})
    return {"true": "true", "false": "false", "Duration::zero()": "0"}.get(initializer)


def options_in(code):
    """(name of the struct, {field: default}) of each struct of options. A nested one is named with its class."""
    for struct in OPTIONS.finditer(code):
        indent, name, body = struct.groups()
        outer = re.findall(r"(?m)^(?:class|struct) (\w+)[^;]*?\{", code[:struct.start()])[-1:] if indent else []
        fields = re.findall(FIELD.format(indent), body)
        yield "::".join([*outer, name]), {field: default_of(field, initializer) for field, initializer in fields}


def rows_in(text):
    """The second cell of each row of a table, by the name in its first cell."""
    return dict(re.findall(r"(?m)^\| `([\w./]+)` \| *(.*?) *\|", text))


def differences(page, names, rows):
    yield from (f"{page} omits {name}" for name in names if name not in rows)
    yield from (f"{page} names {name}, which does not exist" for name in rows if name not in names)


def option_complaints(headers, page):
    sections = dict(re.findall(r"(?ms)^### `([\w:]+)`$(.*?)(?=^#|\Z)", page))
    structs = dict(struct for code in headers.values() for struct in options_in(code))
    yield from differences("options.md", structs, sections)
    for struct in sorted(structs.keys() & sections.keys()):
        rows = rows_in(sections[struct])
        yield from differences(f"options.md: {struct}", structs[struct], rows)
        for field, default in structs[struct].items():
            if default and rows.get(field, default) != default:
                yield f"options.md: the default of {struct}::{field} is {default}, not {rows[field]}"


def complaints(root):
    def page(name):
        return (root / "docs/reference" / name).read_text(encoding="utf-8")

    headers = dict(public_headers(root))
    yield from differences("headers.md", headers, rows_in(page("headers.md")))
    yield from option_complaints(headers, page("options.md"))
    enums = re.findall(r"enum class (?:AppendErrorKind|Fate)\b.*?\}", headers["append.hpp"], re.S)
    errors = re.findall(r"\bk[A-Z]\w+", "".join(enums)) + re.findall(r"int (kServer\w+) =", headers["serve.hpp"])
    yield from differences("errors.md", errors, [name for name in rows_in(page("errors.md")) if name[0] == "k"])
    # Otherwise the generated pages show an absolute path in their #include lines.
    for folder in (path.relative_to(root).as_posix() for path in sorted(root.glob("decorations/*/include"))):
        if folder not in page("Doxyfile").split():
            yield f"Doxyfile: STRIP_FROM_INC_PATH omits {folder}"
