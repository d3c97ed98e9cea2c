#!/usr/bin/env python3
"""Tests mutate.py and kill_mutants.py without a compiler."""
import pathlib
import re
import tempfile
import unittest

import kill_mutants
import mutate
from kill_mutants import Mutant, Run

SOURCE = "core/src/x.cpp"


def row(name, old, new, **more):
    fields = {"file": SOURCE, "old": old, "new": new, **more}
    return f"[[{name}]]\n" + "".join(f"{field} = '''{text}'''\n" for field, text in fields.items())


class MutateTest(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def copy_of(self, source, *rows, names=None):
        """The copy, with each condition shortened to the name of its mutant."""
        table = "".join(rows)
        listed = "".join(f'{{"{name}", "", ""}},\n' for name in names or re.findall(r"\[\[(.*)]]", table))
        for file, text in ((SOURCE, source), (mutate.NAMES, listed), (f"{mutate.SUBSTITUTIONS}/a.toml", table)):
            (self.root / file).parent.mkdir(parents=True, exist_ok=True)
            (self.root / file).write_text(text)
        copy = mutate.copies_of(self.root)[SOURCE].removeprefix(mutate.PREAMBLE)
        return re.sub(r'::synod[\w:<]*\("(\w+)"\)>\(\)', r"\1", copy)

    def test_expressions_and_statements_keep_their_old_text(self):
        self.assertEqual(self.copy_of("if (a < b) stop();", row("M", "a < b", "true"), row("N", "stop();", "")),
                         "if ((M ? (true) : (a < b))) { if (N) {  } else { stop(); } }")

    def test_lines_keep_their_numbers_and_formatting_does_not_matter(self):
        self.assertEqual(self.copy_of("a &&\n  b", row("M", "a && b", "c ||\n  d")), "(M ? (c || d) : (a &&\n  b))")

    def test_mutants_may_share_a_text_or_contain_one(self):
        self.assertEqual(self.copy_of("f(a)", row("M", "a", "b"), row("N", "f(a)", "0"), row("O", "a", "c")),
                         "(N ? (0) : (f((M ? (b) : ((O ? (c) : (a)))))))")
        self.assertEqual(self.copy_of("f();", row("M", "f();", "g();"), row("N", "f();", "h();")),
                         "{ if (M) { g(); } else { { if (N) { h(); } else { f(); } } } }")

    def test_within_picks_one_place(self):
        self.assertEqual(self.copy_of("f(a) g(a)", row("M", "a", "b", within="g(a)")), "f(a) g((M ? (b) : (a)))")

    def test_refuses_what_does_not_fit(self):
        for rows, complaint in (([row("M", "z", "0")], "a.toml: M: core/src/x.cpp must contain this once, not 0 .*: z"),
                                ([row("M", "a", "0")], "once, not 2 times: a"),
                                ([row("M", "c", "0", within="a + b")], "`within` must contain this once"),
                                ([row("M", "a + b", "0"), row("N", "b + c", "0")], "N: .* overlaps that of M"),
                                ([row("M", "b", "0", file="gone.cpp")], "no file gone.cpp"),
                                ([row("M", "b", "0 // Why.")], "no // comment"),
                                ([row("M", "b", "0", olde="")], "needs file, old and new"),
                                (["[[M]]\nold = "], "a.toml: Invalid")):
            with self.subTest(complaint), self.assertRaisesRegex(mutate.Refusal, complaint):
                self.copy_of("a + b + c + a", *rows)

    def test_the_list_and_the_substitutions_have_the_same_names(self):
        with self.assertRaisesRegex(mutate.Refusal, "N has no substitution.*\n.* M: .* does not list it"):
            self.copy_of("a", row("M", "a", "b"), names=["N"])

    def test_writes_only_what_changed_and_removes_old_copies(self):
        mutate.write({"a.hpp": "old", "b.cpp": "same", "c.cpp": "old"}, self.root)
        written_at = (self.root / "b.cpp").stat().st_mtime_ns
        mutate.write({"b.cpp": "same", "c.cpp": "new"}, self.root)
        self.assertEqual({path.name: path.read_text() for path in self.root.iterdir()},
                         {"b.cpp": "same", "c.cpp": "new"})
        self.assertEqual((self.root / "b.cpp").stat().st_mtime_ns, written_at)


class ScriptedBuild(kill_mutants.Build):
    """Seeds end with the status that `statuses` has for (seed, with the mutant). All else passes."""

    def __init__(self, statuses):
        super().__init__(pathlib.Path(), float("inf"))
        self.statuses, self.runs = statuses, 0

    def run(self, *command, mutant=None):
        self.runs += 1
        seed = int(command[command.index("--seed") + 1]) if "--seed" in command else None
        return Run(self.statuses.get((seed, "--mutant" in command), 0), "I1: broken")


class KillTest(unittest.TestCase):
    def kill(self, statuses):
        self.build = ScriptedBuild(statuses)
        return kill_mutants.kill(self.build, Mutant("m", "H1", "", "--exactly"), "seed 900")

    def test_a_recorded_killer_saves_the_search(self):
        self.assertEqual(self.kill({(900, True): 1, (1, True): 1}).killer, "seed 900")
        self.assertEqual(self.build.runs, 2)

    def test_searches_if_the_killer_passes_is_refused_or_does_not_end(self):
        for status in (0, 2, None):
            self.assertEqual(self.kill({(900, True): status, (3, True): -6}).killer, "seed 3 --exactly --entries 50")

    def test_a_killer_must_pass_without_the_mutant(self):
        fate = self.kill({(900, True): 1, (900, False): 1})
        self.assertIsNone(fate.killer)
        self.assertIn("fails without the mutant too", fate.reason)


class PaxosSearchTest(unittest.TestCase):
    FOUND = Run(1, "three-ballots: 9 states\n  FAULT: Two entries are chosen.\n")

    def fate(self, with_mutant, without=Run(0, ""), killer="trace t"):
        build = kill_mutants.Build(pathlib.Path(), 1)
        build.run = lambda *command, mutant=None: with_mutant if mutant == "m" else without
        return kill_mutants.kill_by_paxos_search(build, Mutant("m", "H1", "", ""), kill_mutants.Fate(killer))

    def test_a_counter_example_confirms_the_killer(self):
        fate = self.fate(self.FOUND)
        self.assertEqual(fate.killer, "trace t")
        self.assertIn("Two entries are chosen.", fate.reason)

    def test_nothing_else_does(self):
        for run in (Run(0, ""), Run(3, "setups.cpp expects 9 states."), Run(1, "Sanitizer"), Run(None, "")):
            self.assertIsNone(self.fate(run).killer, run)

    def test_the_search_must_pass_without_the_mutant(self):
        self.assertIsNone(self.fate(self.FOUND, without=self.FOUND).killer)

    def test_it_does_not_replace_the_killer(self):
        self.assertIsNone(self.fate(self.FOUND, killer=None).killer)


class TreeTest(unittest.TestCase):
    def test_knows_the_mutants_of_the_rules(self):
        names = kill_mutants.mutants_of_rules()
        self.assertLessEqual({"accept-does-not-promise", "phase1-ignores-highest", "count-replies"}, names)
        self.assertNotIn("skip-sync-accept", names)

    def test_each_mutant_has_a_recorded_killer(self):
        self.assertEqual(set(kill_mutants.read_killers()), mutate.listed_names(mutate.ROOT),
                         "run kill_mutants.py BUILD --record")


if __name__ == "__main__":
    unittest.main()
