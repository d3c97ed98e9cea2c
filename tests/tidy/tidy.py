#!/usr/bin/env python3
"""Fails where the tree breaks a rule that a machine can see: tidy.py [ROOT].

Rules and their reasons: docs/architecture.md (floors) and CONTRIBUTING.md (the rest).
"""
import fnmatch
import os
import pathlib
import re
import sys

from cpp_text import classes_in, without_text
from protocol_shape import check_protocol_shape
from rules import (BANNED, BELOW, EVERYWHERE, FLOOR_OF, FOLDER_ORDER, FROZEN, HASHED, NO_VALUES, NOT_RECORDED,
                   SEE_EACH_ENTRY, SEEDED, SHIPPED, SKIPPED_FOLDERS, TEXT_ENDINGS, THIRD_PARTY, WITHOUT_VALUES)


def is_shipped(path):
    return path.startswith(SHIPPED) and not path.startswith("examples/store/tests")


def floor_of(path):
    """The floor that a file belongs to; None where floors do not matter. A tool is free as an example."""
    if path.endswith(("_test.cpp", "_fuzz.cpp")) or not is_shipped(path):
        return None
    if path.startswith("core/include/synod/"):
        return floor_of_header(path[len("core/include/synod/"):])
    if re.match(r"core/(optional/\w+/)?tools/", path):
        return "examples"
    if re.match(r"core/optional/groups/(admin|client|monitor|serve)/", path):
        return "groups_config" if "config" in path else "groups_" + path.split("/")[3]
    if path.startswith("core/optional/serve/config/"):
        return "config"
    if path.startswith(("core/src/", "core/optional/")):
        return path.split("/")[2]
    return next((top for top in ("decorations", "examples") if path.startswith(top + "/")), None)


def floor_of_header(name):
    name = name.removeprefix("detail/").removeprefix("service/").removeprefix("encoding/")
    return FLOOR_OF.get(name.removesuffix(".hpp")) or FLOOR_OF.get(name.split("/")[0] + "/")


def rank_of(name):
    """The place of a private file, as "floor/folder/file", in its floor's order; None in an unknown folder."""
    floor, _, folder = os.path.dirname(name).partition("/")
    return next((rank for rank, folders in enumerate(FOLDER_ORDER[floor]) if folder in folders.split(" ")), None)


def wrong_order(name, target):
    """Why the private file `name` may not include `target` of its own floor, or None."""
    own, other = rank_of(name), rank_of(target)
    return f'"{target}" is in a later folder: see FOLDER_ORDER' if None not in (own, other) and other > own else None


def wrong_include(path, floor, quote, target):
    """Why a file of `floor` may not include `target`, or None."""
    allowed = [floor] + BELOW.get(floor, [])
    if path.startswith("examples/") and target.startswith("synod/") and "/detail/" in target:
        return f"<{target}> is not part of the API"
    if target.startswith("synod/"):
        found = floor_of_header(target[len("synod/"):])
        if found is None:
            return f"<{target}> is of no known floor: add it to PUBLIC in tests/tidy/rules.py"
    elif quote == '"':
        found = target.split("/")[0]
        if path.startswith("core/include/"):
            return f'a public header includes the private "{target}"'
        if found == floor and floor in FOLDER_ORDER:
            return wrong_order(path.removeprefix("core/src/"), target)
        if path.startswith(("decorations/", "examples/", "core/optional/serve/", "core/optional/groups/serve/")):
            return f'"{target}" is private to the core' if found in BELOW and found != floor else None
    elif "." not in target and "/" not in target:
        return None
    else:
        floors = next((floors for what, floors in THIRD_PARTY if re.match(what, target)), "")
        return None if floor in floors.split() else f"floor {floor} may not include <{target}>"
    return None if found in allowed else f"floor {floor} may not include {target} of floor {found}"


def long_functions(code, longest=70):
    """(line, length) of each function body of more than `longest` lines."""
    stack, start = [], 0
    code = re.sub(r"(?m)^ *#[^\n]*(\\\n[^\n]*)*", lambda m: "\n" * m.group().count("\n"), code)
    for found in re.finditer(r"[{};]", code):
        if found.group() == "{":
            head = re.sub(r"template *<[^{;]*?> *(?=\n|class|struct)", "", code[start:found.start()])
            scope = re.search(r"\b(namespace|class|struct|enum|union)\b(?![^(]*\()", head)
            other = any(stack) or scope or "(" not in head
            stack.append(0 if other else code.count("\n", 0, found.start()) + 1)
        elif found.group() == "}" and stack:
            opened = stack.pop()
            length = code.count("\n", 0, found.start()) - opened
            if opened and length > longest:
                yield opened, length
        start = found.end()


def unrecorded_members(code):
    """(line, name) of each member that the SYNOD_RECORDED or the record_on() of its class omits."""
    for each in classes_in(code) if re.search("SYNOD_RECORDED|record_on", code) else []:
        for field in each.fields if each.recorded else []:
            named = [*re.findall(r"\w+", each.recorded), *NOT_RECORDED.get(each.name, ())]
            if not field.is_reference and field.name not in named:
                yield each.line, field.name


def unprinted_fields(code):
    """(line, name) of each public field that the SYNOD_PRINTED of its struct omits."""
    for found in re.finditer(r"(?m)^( *)  SYNOD_PRINTED\w*\(([^)]*)\)", code):
        body = re.split(rf"(?m)^{found[1]}struct ", code[:found.start()])[-1]
        body = re.sub(r"SYNOD_(OLD|GONE)\([^)]*\)[^;]*;", "", body)
        field = rf"(?m)^{found[1]}  (?!using|static|enum|struct|friend|template)\w[^(=\n]* (\w+)(?: =|;|\{{)"
        for name in re.findall(field, body):
            if name not in re.findall(r"\w+", found[2]):
                yield code.count("\n", 0, found.start()) + 1, name


def check_code(path, source, hashed):
    floor, code = floor_of(path), without_text(source)
    if path.startswith("core/include/") and floor is None:
        yield 1, "of no known floor: add it to PUBLIC in tests/tidy/rules.py"
    if path.startswith(f"core/src/{floor}/") and floor in FOLDER_ORDER and rank_of(path.removeprefix("core/src/")) is None:
        yield 1, "in no known folder: see FOLDER_ORDER in tests/tidy/rules.py"
    longest = 600 if is_shipped(path) else 800
    if source.count("\n") > longest:
        yield 1, f"{source.count(chr(10))} lines; at most {longest}"
    if path.endswith(".hpp") and "#pragma once" not in source:
        yield 1, "no #pragma once"
    if re.fullmatch(r"(data|info|manager|utils?)\.[hc]pp", os.path.basename(path)):
        yield 1, "a file name that says nothing"
    is_decoration = floor and re.search(r"public (synod::)?Decoration\b", code)
    if is_decoration and not re.search("wants_each_entry|ignores_entries", code) and not path.endswith(SEE_EACH_ENTRY):
        yield 1, "a decoration that makes its node handle each entry of a run: see Decoration::wants_each_entry"
    for line, name in unrecorded_members(code):
        yield line, f"SYNOD_RECORDED or record_on() omits {name}"
    for line, name in unprinted_fields(code):
        yield line, f"SYNOD_PRINTED omits {name}"
    for line, length in long_functions(code):
        yield line, f"a function of {length} lines; at most 70"
    for number, line in enumerate(code.split("\n"), 1):
        if len(line) > 110:
            yield number, f"{len(line)} columns; at most 110, aim at 100"
        include = re.match(r'#include ([<"])([^>"]+)', line) if floor else None
        if include and (reason := wrong_include(path, floor, *include.groups())):
            yield number, reason
        for pattern, floors, what in BANNED:
            if floor in floors.split() and re.search(pattern, line):
                yield number, what
        walk = rf"for \(.*: ({hashed})\)|\b({hashed})\.c?begin\("
        if hashed and floor in SEEDED.split() and re.search(walk, line):
            yield number, "iterates over a hash-ordered container"
        if "core/include/" in path and "absl::string_view" in line:
            yield number, "absl::string_view in a public header"
        friend = re.search(r"\bfriend\b(?! .*operator)(?: (?:class|struct) (\w+))?", line)
        if friend and floor and not re.search(rf"(?m)^ *(class|struct) {friend.group(1)}\b", code):
            yield number, "a friend that is neither an operator nor of this very file"


def read(*parts):
    """The text of a file; empty where there is none."""
    path = pathlib.Path(*parts)
    return path.read_text(encoding="utf-8") if path.exists() else ""


# A pattern finds the fuzz targets. Scripts compile the other two.
NOT_LISTED = ("_fuzz.cpp", "tests/lint/own_code.cpp", ".ci/huge_pages.cpp")


def is_listed(root, path):
    """Whether a CMakeLists.txt of the file's folder, or of one above, names it or takes the whole folder."""
    folder = os.path.dirname(path)
    takes_all = re.search(r"synod_add_library\((?![^)]*SOURCES)", read(root, folder, "CMakeLists.txt"))
    if takes_all or re.fullmatch(r"decorations/\w+/src", folder):
        return True
    while True:
        listed = re.findall(r"[\w./*-]+\.cpp", read(root, folder, "CMakeLists.txt"))
        if any(fnmatch.fnmatch(os.path.relpath(path, folder or "."), name) for name in listed):
            return True
        if not folder:
            return False
        folder = os.path.dirname(folder)


# A list of names, the macro of their sites, and whether a name may have several.
NAMED_SITES = [("core/include/synod/detail/probe_names.hpp", r"kMarkNames\[\].*?;", "MARK", False),
               ("core/include/synod/detail/probe_names.hpp", r"kBuggifyNames\[\].*?;", "BUGGIFY", False)]


def check_sites(root):
    """That each listed name has its site; a site whose name is not listed does not compile."""
    sources = "".join(read(folder, name) for top in ("core/src", "core/optional", "decorations")
                      for folder, _, names in os.walk(os.path.join(root, top))
                      for name in names if name.endswith((".hpp", ".cpp")))
    for path, pattern, macro, several in NAMED_SITES:
        listed = re.search(pattern, read(root, path), re.S)
        names = re.findall(r'^ *"([^"]+)"', listed.group(), re.M) if listed else []
        sites = re.findall(rf'SYNOD_{macro}\("([^"]+)"\)', sources)
        for name in names:
            count = sites.count(name)
            if count == 0 or (count > 1 and not several):
                yield f"{path}:1: {name} has {count} sites"
        if not several and names != sorted(set(names)):
            yield f"{path}:1: the names of SYNOD_{macro} are not sorted"


def check_good_news(root):
    """That each text which the log takes for good news still begins a message."""
    path = "core/src/host/log/log_record.cpp"
    listed = re.search(r"kGoodNews = \{.*?\};", read(root, path), re.S)
    sources = "".join(read(folder, name) for top in ("core", "decorations")
                      for folder, _, names in os.walk(os.path.join(root, top))
                      for name in names if name.endswith(".cpp"))
    for text in re.findall(r'"([^"]+)"', listed.group()) if listed else []:
        if sources.count(f'"{text}') < 2:
            yield f'{path}:1: no message begins with "{text}"'


def check_values(root):
    """That the tests of printing list each public struct and enumeration that is a value."""
    top = pathlib.Path(root)
    listed = re.findall(r"\w+", "".join(read(path) for path in top.glob("tests/unit/printing/*values_test.cpp")))
    for header in sorted([*top.glob("core/include/**/*.hpp"), *top.glob("decorations/*/include/**/*.hpp")]):
        path = header.relative_to(top).as_posix()
        names = re.findall(r"(?m)^(?:struct|enum class) (\w+)[^;\n]*\{", read(header))
        for name in [] if re.search(WITHOUT_VALUES, path) else names:
            if name not in listed and not re.fullmatch(NO_VALUES, name):
                yield f"{path}:1: tests/unit/printing does not list {name}: see synod/detail/printing.hpp"


def check(root):
    """Every complaint about the tree under `root`, as `path:line: what`."""
    for folder, folders, files in os.walk(root):
        folders[:] = sorted(name for name in folders if name not in SKIPPED_FOLDERS)
        for path in (os.path.relpath(os.path.join(folder, name), root) for name in sorted(files)):
            if not path.endswith(TEXT_ENDINGS) or path.startswith(FROZEN):
                continue
            source = read(root, path)
            found = [(number, what) for number, line in enumerate(source.split("\n"), 1)
                     for pattern, what in EVERYWHERE if re.search(pattern, line) and "tests/tidy/" not in path]
            if path.endswith((".hpp", ".cpp")):
                twin = read(root, path[:-3] + ("hpp" if path.endswith("cpp") else "cpp"))
                found += check_code(path, source, "|".join(HASHED.findall(source + twin)))
            if path.endswith(".cpp") and not path.endswith(NOT_LISTED) and not is_listed(root, path):
                found.append((1, "in no CMakeLists.txt"))
            yield from (f"{path}:{number}: {what}" for number, what in found)


if __name__ == "__main__":
    top = sys.argv[1] if len(sys.argv) > 1 else os.path.join(os.path.dirname(__file__), "..", "..")
    complaints = [line for each in (check, check_sites, check_good_news, check_values, check_protocol_shape)
                  for line in each(os.path.realpath(top))]
    print("\n".join(complaints + [f"{len(complaints)} complaints"]))
    sys.exit(bool(complaints))
