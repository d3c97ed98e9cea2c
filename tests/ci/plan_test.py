#!/usr/bin/env python3
"""The plan of CI keeps its budgets, and agrees with the steps and the tree."""
import pathlib
import re
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / ".ci"))
import plan  # noqa: E402

GROUPS = [*plan.PARTS, *plan.PIECES.values()]


def minutes_with_builds(steps):
    return plan.minutes_of(plan.with_needs(steps.split()))


class Plan(unittest.TestCase):
    def test_the_default_run_and_each_piece_fit(self):
        self.assertLessEqual(minutes_with_builds(plan.DEFAULT) + plan.PARTS_MINUTES, plan.DEFAULT_MINUTES)
        for name, piece in plan.PIECES.items():
            self.assertLessEqual(minutes_with_builds(piece.steps), plan.PIECE_MINUTES, name)

    def test_all_pieces_together_fit(self):
        steps = " ".join(piece.steps for piece in plan.PIECES.values())
        self.assertLessEqual(minutes_with_builds(steps), plan.DUE_MINUTES)

    def test_a_part_needs_no_more_than_the_default_run_builds(self):
        for part in plan.PARTS:
            added = set(plan.with_needs(part.steps.split())) - set(plan.with_needs(plan.DEFAULT.split()))
            self.assertEqual(added, set(part.steps.split()))

    def test_each_step_has_a_command_and_a_tier(self):
        commands = re.findall(r"(?m)^step_(\w+)\(\)", (ROOT / ".ci/steps.sh").read_text())
        self.assertCountEqual([name.replace("_", "-") for name in commands], plan.STEPS)
        named = " ".join([plan.DEFAULT, plan.RELEASE, *(group.steps for group in GROUPS)])
        self.assertCountEqual(plan.with_needs(named.split()), plan.STEPS)

    def test_each_named_file_exists(self):
        self.assertEqual([place for group in GROUPS for place in group.files.split() if not any(ROOT.glob(place))], [])

    def test_each_optional_library_and_example_is_a_part(self):
        folders = {str(each.relative_to(ROOT)) for top in ("core/optional", "examples")
                   for each in (ROOT / top).iterdir() if each.is_dir()}
        # The piece `package` has examples/embedding, and the quick tests have the others.
        self.assertEqual(folders - {place for part in plan.PARTS for place in part.files.split()},
                         {"core/optional/client", "core/optional/disk", "core/optional/requests",
                          "core/optional/simulation", "examples/calculator", "examples/checked", "examples/embedding"})


if __name__ == "__main__":
    unittest.main()
