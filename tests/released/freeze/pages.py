#!/usr/bin/env python3
"""Writes pages/ of the latest release: pages.py SOURCE. SYNOD_PREFIX and SYNOD_BUILD name that release.

SOURCE is its source tree. names.txt gets the facts of pages_test.py whose names the pages show, and that each of
several runs has seen.
"""
import pathlib
import re
import shutil
import sys
import unittest

SOURCE = pathlib.Path(sys.argv[1]).resolve()
sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[1]), str(SOURCE / "tests/docs")]
import extract  # noqa: E402
from case import PREFIX  # noqa: E402
from pages_test import PAGES, Names  # noqa: E402

GUIDES = [path for pattern in ("README.md", "docs/tutorial*.md", "docs/how-to/*.md", "docs/reference/command.md",
                               "examples/*/README.md") for path in sorted(SOURCE.glob(pattern))]
GUIDE_TEXT = "\n".join(path.read_text() for path in GUIDES)
OPTIONS = (SOURCE / "docs/reference/options.md").read_text().partition("\n## Deprecated")[0]
SHOWN = GUIDE_TEXT + OPTIONS + "".join(path.read_text() for path in sorted(SOURCE.glob("docs/operations/*")))
METRICS = {each for name in re.findall(r"synod_\w+", SHOWN)
           for each in (name, re.sub("_(bucket|sum|count)$", "", name))}
CODE = "\n".join(re.findall(r"(?s)```.*?```|`[^`]*`", GUIDE_TEXT + OPTIONS))
WORDS = {word for pattern in (r"[-\w]+", r"synod::\w+", r"synod/[\w/.]+", r"(?<=`)/\w*")
         for word in re.findall(pattern, CODE)}
HEADERS = [name for name in sorted(set(re.findall(r"synod/[\w/]+\.hpp", GUIDE_TEXT + OPTIONS)))
           if (PREFIX / "include" / name).exists() and "/testing/" not in name]
RUNS = 3


def write(name, text):
    (PAGES / name).parent.mkdir(parents=True, exist_ok=True)
    (PAGES / name).write_text(text)


def includes(names):
    return "".join(f"#include <{name}>\n" for name in names)


def write_guides():
    """The blocks without includes of their own get the headers that the pages name."""
    others = ["synod/heap.hpp", "synod/sql_state.hpp", "synod/decorations/track_leadership.hpp", "asio.hpp",
              *(f"cereal/types/{name}.hpp" for name in ("string", "map", "vector"))]
    write("prelude.hpp", "#pragma once\n" + includes(HEADERS + others) + '#include "my_state.hpp"\n')
    write("my_state.hpp", (SOURCE / "tests/docs/my_state.hpp").read_text())
    for path in GUIDES:
        for name, text in extract.units(str(path.relative_to(SOURCE)), path.read_text(), []).items():
            text = re.sub(r"template class synod::StateAdapter<(\w+)>", r"static_assert(synod::State<\1>)", text)
            write(name, text if "#include" in text else '#include "prelude.hpp"\n' + text)


def write_programs():
    """The first tutorial replaces a file, and so has two folders. The second one quotes an example."""
    write("readme.cpp", extract.FENCE.search((SOURCE / "README.md").read_text())[3])
    files, number = {}, 1
    for block in extract.FENCE.finditer((SOURCE / "docs/tutorial.md").read_text()):
        name = block[3].split()[1]
        if name in files:
            number += 1
            for kept in ("append.hpp", "server.cpp"):
                write(f"tutorial-{number}/{kept}", files[kept])
        files[name] = block[3]
        write(f"tutorial-{number}/{name}", block[3])
    for name in ("scheduler.hpp", "server.cpp"):
        write(f"tutorial-jobs/{name}", (SOURCE / "examples/jobs" / name).read_text())


def write_options():
    """An aggregate is also initialised by the names of its fields, which fixes their order."""
    lines = ['#include "prelude.hpp"', "using namespace synod;", "using namespace synod::groups;",
             "using namespace synod::simulation;", "using namespace synod::protocol;"]
    for name, section in re.findall(r"(?ms)^### `(\S+)`$(.*?)(?=^#|\Z)", OPTIONS):
        fields = [field for field, rest in re.findall(r"(?m)^\| `(\w+)` (.*)", section) if "Not for app" not in rest]
        header = (PREFIX / "include" / re.search(r"<(synod/\S+)>", section)[1]).read_text()
        own = name + "<MyState>" * bool(re.search(rf"(?m)^template <.*>\nstruct {name}\b", header))
        if re.search(rf"(?m)^  {name}\(|^struct {name} :", header):
            uses = [f"  (void)given.{field};" for field in fields]
        else:
            uses = [f"  (void){own}{{", *(f"      .{each} = std::move(given.{each})," for each in fields), "  };"]
        lines += [f"void use({own}& given) {{", *uses, "}"]
    write("options.cpp", "\n".join(lines) + "\n")


def write_mentioned():
    """The names in the pages' prose, without the CMake targets."""
    targets = "".join(path.read_text() for path in PREFIX.glob("**/synodTargets.cmake"))
    names = set(re.findall(r"`(synod::(?:simulation::|groups::)?\w+)", GUIDE_TEXT)) - {"synod::NAME", "synod::groups_"}
    write("mentioned.cpp", '#include "prelude.hpp"\n'
          + "".join(f"using {name};\n" for name in sorted(names) if f"add_library({name} " not in targets))


def is_shown(fact):
    kind, name = fact.split()[1], fact.split()[-1]
    if kind in ("metric", "label"):
        return name in METRICS
    return (name.split(".")[-1] if kind in ("json", "key") else name) in WORDS


def write_names():
    runs = []
    Names.compare = lambda test: runs[-1].update(test.facts)
    for _ in range(RUNS):
        runs.append(set())
        if not unittest.TextTestRunner().run(unittest.defaultTestLoader.loadTestsFromTestCase(Names)).wasSuccessful():
            sys.exit(1)
    write("names.txt", "".join(f"{fact}\n" for fact in sorted(filter(is_shown, set.intersection(*runs)))))


if __name__ == "__main__":
    shutil.rmtree(PAGES, ignore_errors=True)
    write(".clang-format", "DisableFormat: true\nSortIncludes: Never\n")
    for step in (write_guides, write_programs, write_options, write_mentioned, write_names):
        step()
