"""check_all.sh accepts sound runs, and refuses each kind of damage with the right test."""
import pathlib
import subprocess
import tempfile
import unittest

CHECK = pathlib.Path(__file__).resolve().parents[3] / "examples/broadcast/check_all.sh"
SOUND = "1\n7\n2\n7\n"


class Checker(unittest.TestCase):
    def verdicts(self, learn1, learn2):
        """Whether order, integrity and completeness hold."""
        with tempfile.TemporaryDirectory() as folder:
            for name, text in dict(prop1="1\n2\n", prop2="7\n7\n", learn1=learn1, learn2=learn2).items():
                pathlib.Path(folder, name).write_text(text)
            done = subprocess.run([CHECK], cwd=folder, capture_output=True, text=True)
        holds = [line == "  > OK" for line in done.stdout.splitlines() if line.startswith("  > ")]
        self.assertEqual(done.returncode, 0 if all(holds) else 1)
        return holds

    def test_a_sound_run(self):
        self.assertEqual(self.verdicts(SOUND, SOUND), [True, True, True])

    def test_two_orders(self):
        self.assertEqual(self.verdicts(SOUND, "7\n1\n2\n7\n"), [False, True, True])

    def test_a_hole(self):
        self.assertEqual(self.verdicts(SOUND, "1\n2\n7\n"), [False, True, False])

    def test_a_learner_that_is_behind_is_safe_but_incomplete(self):
        self.assertEqual(self.verdicts("1\n7\n", SOUND), [True, True, False])
        self.assertEqual(self.verdicts("", ""), [True, True, False])

    def test_both_learners_invent_a_value(self):
        self.assertEqual(self.verdicts(SOUND + "9\n", SOUND + "9\n"), [True, False, True])

    def test_both_learners_deliver_a_value_twice(self):
        self.assertEqual(self.verdicts(SOUND + "2\n", SOUND + "2\n"), [True, False, True])

    def test_both_learners_lose_one_of_two_equal_values(self):
        self.assertEqual(self.verdicts("1\n7\n2\n", "1\n7\n2\n"), [True, True, False])

    def test_half_a_value(self):
        self.assertEqual(self.verdicts(SOUND[:-1], SOUND)[0], False)

    def test_no_files_are_no_success(self):
        with tempfile.TemporaryDirectory() as folder:
            self.assertEqual(subprocess.run([CHECK], cwd=folder, capture_output=True).returncode, 2)


if __name__ == "__main__":
    unittest.main()
