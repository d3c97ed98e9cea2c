"""Notes what the programs accept and answer, and compares it with the releases' lists.

A line of a list is a fact, such as `flag synod-store --gather`. A test passes if it has seen all facts of its list;
it may see more.
"""
import json
import re

from case import RELEASES, Case, fetch

WITH_VERBS = ("synod-calculator", "synod-abcast", "synod-journal", "synod-sqlite")
# What all example programs take, with values that do little harm.
TESTING = ("--stats", "stats.json", "--loss", "0%", "--loss-types", "2B=0:first1,prepare=0", "--delay", "0-1",
           "--duplicate", "0.01", "--reorder", "1%", "--loss-seed", 7, "--cut-file", "cut", "--interface", "127.0.0.1")
TYPES = {str: "string", int: "number", float: "number", bool: "boolean", type(None): "null", list: "array",
         dict: "object"}


def fields_of(value, path=""):
    """`PATH TYPE` for a JSON value and all that it contains."""
    if path:
        yield f"{path} {TYPES[type(value)]}"
    if isinstance(value, dict):
        for key, each in value.items():  # Which types of message a process has met depends on timing.
            yield from fields_of(each, f"{path}.{'*' if path == '.messages' else key}")
    elif isinstance(value, list):
        for each in value:
            yield from fields_of(each, path + "[]")


class SurfaceCase(Case):
    """The lists of test_NAME are the files lists/NAME.txt of the releases.

    A test must check that each server that it starts works.
    """

    def setUp(self):
        super().setUp()
        self.facts = set()
        self.lists = [each.folder / "lists" / (self.id().split(".test_")[-1] + ".txt") for each in RELEASES]

    def compare(self):
        frozen = {line for each in self.lists if each.exists() for line in each.read_text().splitlines()}
        self.assertTrue(frozen, "this test has no list")
        missing = sorted(frozen - self.facts)
        self.assertFalse(missing, "\n".join(["the release had these, and they are gone or changed:", *missing]))

    def note_command(self, program, words, environment):
        if not str(program).startswith("synod"):
            return
        words = [str(each) for each in words]
        name = f"{program} {words[0]}" if program in WITH_VERBS and words[0][0] != "-" else program
        self.facts |= {f"flag {name} {each.split('=')[0]}" for each in words if re.match(r"--?[a-z]", each)}
        self.facts |= {f"variable {name} {each}" for each in environment or ()}

    def call(self, program, *words, **options):
        output = super().call(program, *words, **options)
        if options.get("status") != 2:  # Wrong usage.
            self.note_command(program, words, options.get("environment"))
        return output

    def start(self, program, *words, **options):
        self.note_command(program, words, options.get("environment"))
        return super().start(program, *words, **options)

    def ask_for_help(self, program, *verb):
        for flag in ("-h", "--help"):
            self.assertIn(program, self.call(program, *verb, flag))

    def note_json(self, source, value):
        self.facts |= {f"json {source}: {each}" for each in fields_of(value)}
        return value

    def note_stats(self, source, *servers):
        """Waits for the first figures in the file of --stats."""
        path = self.folder / "stats.json"
        self.wait("figures in --stats", lambda: path.exists() and json.loads(path.read_text()), *servers)
        return self.note_json(f"{source} --stats", json.loads(path.read_text()))

    def note_monitor(self, port):
        for method, route in (("GET", "/"), ("GET", "/page.js"), ("GET", "/metrics"), ("GET", "/events"),
                              ("GET", "/ready"), ("HEAD", "/ready"), ("POST", "/ready"), ("GET", "/nothing")):
            status, kind, text = fetch(port, route, method)
            self.facts.add(f"route {method} {route} {status} {kind}{' with text' if text else ''}")
        text = fetch(port, "/metrics")[2]
        self.facts |= {f"metric {name} {kind}" for name, kind in re.findall(r"(?m)^# TYPE (\S+) (\S+)", text)}
        for name, labels in re.findall(r"(?m)^(\w+)\{(.*)\} ", text):
            for label, value in re.findall(r'(\w+)="([^"]*)"', labels):
                has_fixed_values = label in ("outcome", "port", "reason", "condition", "phase")
                self.facts.add(f"label {name} {label}={value}" if has_fixed_values else f"label {name} {label}")
