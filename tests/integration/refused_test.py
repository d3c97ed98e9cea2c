#!/usr/bin/env python3
"""A program gives exactly the errors that its comments name: refused_test.py SOURCE COMPILER FLAG…

Each comment `// error: TEXT` stands for one error that contains TEXT. With GCC, the TEXT of a comment
`// first: TEXT` must be in the line that begins the report of an error.
"""
import pathlib
import re
import subprocess
import sys


def main(source: str, compiler: list[str]) -> int:
    program = pathlib.Path(source).read_text(encoding="utf-8")
    expected = re.findall(r"// error: (.*)", program)
    output = subprocess.run([*compiler, "-std=c++23", "-fsyntax-only", source], capture_output=True, text=True).stderr
    errors = re.findall(r"(?m)^\S.*? error: .*", output)
    beginnings = "\n".join(re.findall(r"In instantiation of .*", output))
    missing = [text for text in re.findall(r"// first: (.*)", program) if beginnings and text not in beginnings]
    for text in expected:
        found = next((error for error in errors if text in error), None)
        if found is None:
            missing.append(text)
        else:
            errors.remove(found)
    if missing or errors:
        print(output, *(f"MISSING {text}" for text in missing), *(f"UNEXPECTED {error}" for error in errors), sep="\n")
    return 1 if missing or errors else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2:]))
