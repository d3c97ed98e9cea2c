#!/usr/bin/env python3
"""Compiles each public header by itself, with the commands of the target synod_headers: headers.py BUILD.

Most headers include one of a few hubs, which are precompiled. A header begins with a hub only if it includes that hub
anyway, so the hub supplies no name that the header would lack.
"""
import concurrent.futures
import functools
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile

HUBS = ("synod/detail/typed_append.hpp", "synod/decoration.hpp", "synod/entry.hpp", "synod/types.hpp")  # Largest first.
INCLUDE = re.compile(r"(?m)^#include <(synod/.*?)>")


class Headers:
    def __init__(self, build, scratch):
        entries = json.loads(pathlib.Path(build, "compile_commands.json").read_text(encoding="utf-8"))
        entries = [entry for entry in entries if "/synod_headers.dir/" in entry["command"]]
        words = shlex.split(entries[0]["command"])
        self.command = words[:words.index("-o")]
        self.units = [pathlib.Path(entry["file"]) for entry in entries]
        self.scratch = pathlib.Path(scratch)

    @functools.cache
    def reached_from(self, name):
        """The header, and all that it includes before any condition."""
        paths = (pathlib.Path(word[2:], name) for word in self.command if word.startswith("-I"))
        text = next(path for path in paths if path.exists()).read_text(encoding="utf-8")
        return {name}.union(*map(self.reached_from, INCLUDE.findall(text.partition("\n#if")[0])))

    def complaints_of(self, *arguments):
        done = subprocess.run([*self.command, *arguments], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        return done.stdout or f"exit status {done.returncode}" if done.returncode != 0 else ""

    def wrapper_of(self, hub):
        return self.scratch / hub.replace("/", "_")

    def precompile(self, hub):
        self.wrapper_of(hub).write_text(f"#include <{hub}>\n", encoding="utf-8")
        return self.complaints_of("-xc++-header", self.wrapper_of(hub), "-o", f"{self.wrapper_of(hub)}.gch")

    def check(self, unit):
        reached = self.reached_from(INCLUDE.search(unit.read_text(encoding="utf-8"))[1])
        hub = next((hub for hub in HUBS if hub in reached), None)
        return self.complaints_of("-fsyntax-only", *([f"-include{self.wrapper_of(hub)}"] if hub else []), unit)


def main(build):
    jobs = int(os.environ.get("SYNOD_JOBS") or os.cpu_count())
    with tempfile.TemporaryDirectory() as scratch, concurrent.futures.ThreadPoolExecutor(jobs) as pool:
        headers = Headers(build, scratch)
        results = list(pool.map(headers.precompile, HUBS))
        results += pool.map(headers.check, headers.units)
    failures = list(filter(None, results))
    print(*failures, f"{len(results) - len(failures)} passed, {len(failures)} failed", sep="\n")
    return int(bool(failures))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
