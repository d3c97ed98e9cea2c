#!/usr/bin/env python3
"""Runs Doxygen, and fails if it warns: api.py OUTPUT. Run it from the top of the repository.

Doxygen would start Python once for each header, which takes most of its time. So it reads filtered copies here.
"""
import pathlib
import re
import runpy
import shutil
import subprocess
import sys
import tempfile

# Doxygen sees neither cereal's headers nor the standard library's, whose templates some headers specialise.
EXPECTED = re.compile(r"cereal::|scope for class std::")
COMMENT = re.compile(r"///.*|/\*\*.*?\*/")
CITATIONS = runpy.run_path(str(pathlib.Path(__file__).parents[1] / "reference/citations.py"))


def link(title: str, page: str, anchor: str) -> str:
    return f'<a href="../{page}.html{"#" * bool(anchor)}{anchor}">{title}</a>'


def as_code(span: re.Match[str]) -> str:
    """Doxygen may end the first sentence at a full stop that no letter follows, and a tag must not cross that end."""
    return span[0] if re.search(r"\.(?!\w)", span[1]) else f"<tt>{span[1]}</tt>"


def with_markup(source: str, sections: dict[str, tuple[str, str, str]]) -> str:
    """In the comments of a filtered header, pages and cited sections become links, and `names` become code."""
    def marked(comment: re.Match[str]) -> str:
        text = re.sub(r"`([^`]+)`", as_code, comment[0])
        text = re.sub(r"\bdocs/([\w/.-]+)\.md", lambda page: link(page[0], page[1], ""), text)
        return str(CITATIONS["with_links"](text, sections, link))

    return COMMENT.sub(marked, source)


def warnings_of_doxygen(output: pathlib.Path) -> list[str]:
    documented = runpy.run_path("docs/reference/comments.py")["documented"]
    sections = CITATIONS["cited_sections"](pathlib.Path("docs"))
    with tempfile.TemporaryDirectory() as folder:
        top = pathlib.Path(folder)
        for name in ("core/include", "decorations", "docs/reference"):
            shutil.copytree(name, top / name)
        for header in top.rglob("*.hpp"):
            if not {"detail", "src"} & set(header.relative_to(top).parts):
                filtered = documented(header.read_text(encoding="utf-8"), header)
                header.write_text(with_markup(filtered, sections), encoding="utf-8")
        settings = f'@INCLUDE = docs/reference/Doxyfile\nFILTER_PATTERNS =\nOUTPUT_DIRECTORY = "{output}"\n'
        done = subprocess.run(["doxygen", "-"], input=settings, cwd=top, stderr=subprocess.PIPE, text=True)
    warnings = [line.removeprefix(f"{top}/") for line in done.stderr.splitlines() if not EXPECTED.search(line)]
    return warnings + ([f"doxygen ended with status {done.returncode}"] if done.returncode else [])


if __name__ == "__main__":
    sys.exit("\n".join(warnings_of_doxygen(pathlib.Path(sys.argv[1]).resolve())) or 0)
