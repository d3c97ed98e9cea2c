#!/usr/bin/env python3
"""Plays both tutorials as printed, against an installed library: tutorial_test.py PREFIX [UNITTEST ARGUMENT…]

A `cpp` or `cmake` block is the file that its first line names; with ", at its end" it is appended to that file.
A block that begins with "From" and a file of the repository is a quotation, which must be in that file.
In a `console` block, a command begins with "$ " and continues in indented lines. It must succeed, and print the lines
that follow it, in which "…" stands for any text. Only the ports differ from the page.
"""
import os
import pathlib
import re
import shlex
import shutil
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "tests"))
from support.processes import ProcessCase, free_ports  # noqa: E402

PAGE = (ROOT / "docs/tutorial.md").read_text()
JOBS_PAGE = (ROOT / "docs/tutorial-jobs.md").read_text()
QUOTATION = re.compile(r"(?://|#) From (\S+)\n")
BLOCK = re.compile(r"^```(\w*)\n(.*?)^```", re.M | re.S)
FILE = re.compile(r"(?://|#) ([\w.]+)(, at its end)?\n")
COMMAND = re.compile(r"\$ (.*\n(?:  .*\n)*)((?:(?!\$ ).*\n)*)")
PORT = re.compile(r"\b(?:[78][12]0[123]|8300)\b")
KILLED = re.compile(r"^\w+: line \d+: +\d+ Killed .*\n", re.M)  # Bash reports it during some later command.
PLAY_SECONDS_MAX = 1800


def unindented(text):
    return "\n" + re.sub(r"(?m)^ +", "", text)


def script_of(page):
    """A script for one bash, and (command, printed output) of its commands. Command N writes to ../N.out."""
    script, commands = "", []
    for language, text in BLOCK.findall(page):
        if language == "console" and text.startswith("$ "):
            for command, printed in COMMAND.findall(text):
                script += f"{{ {command}}} >../{len(commands)}.out 2>&1 || exit\n"
                commands.append((command, printed))
        elif source := QUOTATION.match(text):
            if unindented(text[source.end():]) not in unindented((ROOT / source[1]).read_text()):
                raise AssertionError(f"{source[1]} does not have these lines:\n{text}")
        elif language in ("cpp", "cmake") and (file := FILE.match(text)):
            script += f"printf %s {shlex.quote(text)} {'>>' if file[2] else '>'}{file[1]}\n"
        else:
            raise AssertionError(f"this block is neither a file nor a transcript:\n{text}")
    return script, commands


def pattern_of(printed):
    """A "…" in a line of its own matches any lines, and elsewhere any text within the line."""
    lines = (r"(?:.*\n)*" if line == "…" else ".*".join(map(re.escape, line.split("…"))) + r"\n"
             for line in printed.splitlines())
    return r"\A" + "".join(lines) + r"\Z"


def with_free_ports(page):
    printed = sorted(set(PORT.findall(page)))
    ports = dict(zip(printed, free_ports(len(printed))))
    return PORT.sub(lambda port: str(ports[port[0]]), page)


class Tutorial(ProcessCase):
    prefix = None

    def test_plays_as_printed(self):
        work = self.folder / "counter"
        work.mkdir()
        self.play(PAGE, work)

    def test_the_scheduler_plays_as_printed(self):
        self.play(JOBS_PAGE, shutil.copytree(ROOT / "examples/jobs", self.folder / "jobs"))

    def test_a_wrong_quotation_is_noticed(self):
        with self.assertRaisesRegex(AssertionError, "does not have"):
            script_of(JOBS_PAGE.replace("++job.attempt", "--job.attempt"))

    def play(self, page, work):
        script, commands = script_of(with_free_ports(page))
        environment = {"CMAKE_PREFIX_PATH": self.prefix, "PATH": f"{self.prefix}/bin:{os.environ['PATH']}"}
        bash = self.spawn("bash", "-c", script, "play", cwd=work, environment=environment, group=True,
                          log=self.folder / "bash.log")
        status = bash.wait(PLAY_SECONDS_MAX)

        played = [(command, printed, KILLED.sub("", path.read_text()))
                  for number, (command, printed) in enumerate(commands)
                  if (path := self.folder / f"{number}.out").exists()]
        story = "".join(f"$ {command}{output}" for command, _, output in played) + bash.output()
        story += "".join(f"--- {log.name}\n{log.read_text()}" for log in sorted(work.glob("*.log")))
        self.assertEqual((status, len(played)), (0, len(commands)), f"the last command failed:\n{story}")
        for command, printed, output in played:
            with self.subTest(command):
                self.assertRegex(output, pattern_of(printed))

    def test_the_readme_shows_the_first_server(self):
        """So the README's program needs no compilation of its own."""
        def parts(code):
            lines = [line for line in code.splitlines() if line and not re.match(r'// |#pragma|#include "', line)]
            return {line for line in lines if line[0] == "#"}, [line for line in lines if line[0] != "#"]

        def first(page, beginning):
            return next(text for kind, text in BLOCK.findall(page) if kind == "cpp" and text.startswith(beginning))

        self.assertEqual(parts(first((ROOT / "README.md").read_text(), "")),
                         parts(first(PAGE, "// counter.hpp") + first(PAGE, "// server.cpp")))

    def test_other_output_is_noticed(self):
        for printed, output in [("5\n", "50\n"), ("5\n", "5\n6\n"), ("", "error\n"), ("a…c\n", "a\nc\n"),
                                ("…\n7\n", "17\n")]:
            self.assertNotRegex(output, pattern_of(printed))


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    Tutorial.prefix = pathlib.Path(sys.argv.pop(1)).resolve()
    unittest.main()
