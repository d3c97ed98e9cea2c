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


def warnings_of_doxygen(output: pathlib.Path) -> list[str]:
    documented = runpy.run_path("docs/reference/comments.py")["documented"]
    with tempfile.TemporaryDirectory() as folder:
        top = pathlib.Path(folder)
        for name in ("core/include", "decorations", "docs/reference"):
            shutil.copytree(name, top / name)
        for header in top.rglob("*.hpp"):
            if not {"compat", "detail", "src"} & set(header.relative_to(top).parts):
                header.write_text(documented(header.read_text(encoding="utf-8"), header), encoding="utf-8")
        settings = f'@INCLUDE = docs/reference/Doxyfile\nFILTER_PATTERNS =\nOUTPUT_DIRECTORY = "{output}"\n'
        done = subprocess.run(["doxygen", "-"], input=settings, cwd=top, stderr=subprocess.PIPE, text=True)
    warnings = [line.removeprefix(f"{top}/") for line in done.stderr.splitlines() if not EXPECTED.search(line)]
    return warnings + ([f"doxygen ended with status {done.returncode}"] if done.returncode else [])


if __name__ == "__main__":
    sys.exit("\n".join(warnings_of_doxygen(pathlib.Path(sys.argv[1]).resolve())) or 0)
