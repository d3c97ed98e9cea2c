#!/usr/bin/env python3
"""Runs the scripts of CI in a small repository, with a small plan."""
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "tests"))
from support.processes import PATIENCE, ProcessCase, wait_until  # noqa: E402

PLAN = """
STEPS = {"compile": build(2), "tests": Step(1, "compile"), "released": Step(1), "lint-changed": build(1),
         "short-a": Step(3), "short-b": Step(3), "one": Step(5, "compile"), "two": Step(5), "last": Step(0)}
DEFAULT = "tests released lint-changed"
PARTS = [Group("short-a", "a"), Group("short-b", "b")]
PIECES = {"first": Group("one", "own top/*.?pp"), "second": Group("two")}
RELEASE = "last"
"""
# Each step notes that it ran, and then does what the test has put into build/NAME.
STEPS = "".join(f"step_{name.replace('-', '_')}() {{ echo {name} >>build/ran; . build/{name}; }}\n"
                for name in re.findall(r'"([\w-]+)": (?:Step|build)', PLAN))
ALWAYS = ["compile", "tests", "released", "lint-changed"]


class Case(ProcessCase):
    def setUp(self):
        super().setUp()
        self.tree = self.folder / "tree"
        shutil.copytree(ROOT / ".ci", self.tree / ".ci")
        self.write({".ci/plan.py": (ROOT / ".ci/plan.py").read_text() + PLAN, ".ci/steps.sh": STEPS,
                    "core/cmake/install-packages.sh": "synod_install_packages() { :; }\n", ".gitignore": "build/\n",
                    **{f"build/{name}": "" for name in re.findall(r"echo (\S+)", STEPS)}})
        self.git("init", "-q")
        self.commit({})

    def git(self, *words):
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@localhost", *words], cwd=self.tree,
                       check=True, capture_output=True)

    def write(self, files):
        for name, text in files.items():
            (self.tree / name).parent.mkdir(parents=True, exist_ok=True)
            (self.tree / name).write_text(text)

    def commit(self, files):
        self.write(files)
        self.git("add", ".")
        self.git("commit", "-qm", "Change", "--allow-empty")

    def start(self, *words):
        self.write({"build/ran": ""})
        return self.spawn("bash", self.tree / ".ci/run", *words, environment={"XDG_CACHE_HOME": self.folder / "cache"},
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def ci(self, *words, status=0):
        process = self.start(*words)
        output = process.communicate()[0]
        self.assertEqual(process.close(), status, output)
        return output

    def expect_steps(self, steps, *words, status=0):
        output = self.ci(*words, status=status)
        self.assertCountEqual((self.tree / "build/ran").read_text().split(), steps, output)
        return output

    def due(self):
        return [line.split()[0] for line in self.expect_steps([], "due", "--list").splitlines()]

    def linted(self):
        return (self.tree / "build/ci/changed").read_text().split("\0")[:-1]


class Pieces(Case):
    def test_a_piece_is_due_until_it_passes(self):
        self.assertEqual(self.due(), ["first", "second"])
        self.write({"build/two": "false"})
        self.expect_steps(["compile", "one", "two"], "due", status=1)
        self.assertEqual(self.due(), ["second"])
        self.write({"build/two": ""})
        self.expect_steps(["two"], "due")
        self.assertEqual(self.expect_steps([], "due"), "no piece is due\n")

    def test_its_own_files_make_it_due(self):
        self.commit({"own/old": ""})
        self.ci("due")
        self.commit({"other": "", "top/below/x.cpp": ""})
        self.assertEqual(self.due(), [])
        for change in (lambda: self.write({"top/x.cpp": ""}), lambda: self.git("mv", "own/old", "moved")):
            change()
            self.assertEqual(self.due(), ["first"])
            self.commit({})
            self.assertEqual(self.due(), ["first"])
            self.ci("first")
            self.assertEqual(self.due(), [])

    def test_a_hundred_commits_make_it_due(self):
        self.ci("due")
        for _ in range(99):
            self.git("commit", "-qm", "Nothing", "--allow-empty")
        self.assertEqual(self.due(), [])
        self.commit({})
        self.assertEqual(self.due(), ["first", "second"])

    def test_only_a_clean_and_unchanged_tree_gets_a_record(self):
        self.write({"new": ""})
        self.assertIn("gets no record", self.ci("second"))
        self.commit({"build/two": "git -c user.name=test -c user.email=test@localhost commit --allow-empty -qm Late"})
        self.assertIn("gets no record", self.ci("second"))
        self.assertEqual(self.due(), ["first", "second"])

    def test_a_failure_takes_the_record_away(self):
        self.ci("due")
        self.write({"build/compile": "false"})
        self.ci("first", status=1)
        self.assertEqual(self.due(), ["first"])

    def test_a_record_that_names_no_commit_counts_as_none(self):
        self.ci("due")
        for content in (b"", b"1" * 40, b"\xff\0", b"--all"):
            (self.folder / "cache/synod-ci/first").write_bytes(content)
            self.assertEqual(self.due(), ["first"])

    def test_release_runs_all_even_if_nothing_is_due(self):
        self.ci("due")
        self.expect_steps([*ALWAYS, "one", "two", "last"], "release")

    def test_a_wrong_name_runs_nothing(self):
        self.assertIn("first, second", self.expect_steps([], "frist", status=2))


class DefaultRun(Case):
    def test_it_takes_what_has_changed_since_it_last_passed(self):
        self.assertRegex(self.expect_steps(ALWAYS), "\ndue on this machine: first second\n4 passed, 0 failed\n$")
        self.commit({"a/x y.cpp": "", "build/tests": "false"})
        self.expect_steps([*ALWAYS, "short-a"], status=1)
        self.commit({"b/x": "", "build/tests": ""})
        self.expect_steps([*ALWAYS, "short-a", "short-b"])
        self.assertEqual(self.linted(), ["a/x y.cpp", "b/x"])
        self.expect_steps(ALWAYS)
        self.assertEqual(self.linted(), [])

    def test_without_a_record_it_looks_back_as_far_as_the_budget_allows(self):
        for files in ({"a/x": ""}, {"b/x": ""}, {"first.cpp": ""}, {"second.cpp": ""}):
            self.commit(files)
        self.expect_steps([*ALWAYS, "short-b"])
        self.assertEqual(self.linted(), ["b/x", "first.cpp", "second.cpp"])

    def test_without_a_record_it_does_not_forget_a_part_that_has_failed(self):
        self.commit({"a/x": "", "build/short-a": "false"})
        self.expect_steps([*ALWAYS, "short-a"], status=1)
        self.commit({"b/x": ""})
        self.expect_steps([*ALWAYS, "short-a", "short-b"], status=1)

    def test_a_failure_stops_only_the_steps_that_need_it(self):
        self.write({"build/compile": "echo 'x.cpp:1: error: no such name'; false",
                    "build/released": "echo '80% tests passed, 2 tests failed out of 10'; false"})
        output = self.expect_steps(["compile", "released", "lint-changed"], status=1)
        self.assertRegex(output, r"(?s)x.cpp:1: error: no such name.*\ntests +NOT RUN.*\n9 passed, 4 failed\n$")
        self.assertRegex(output, r"\nreleased +FAILED +8 +2 +\d+:\d\d +\d+:\d\d +1:00\n")

    def test_it_counts_the_tests_in_the_summaries_of_old_and_new_ctest(self):
        self.write({"build/released": "echo '100% tests passed, 0 tests failed out of 3'; "
                                      "echo '100% tests passed out of 4'"})
        self.assertRegex(self.expect_steps(ALWAYS), r"\nreleased +ok +7 +0 ")

    def test_the_logs_of_nodes_and_the_names_of_tests_do_not_hide_the_error_of_a_step(self):
        noise = ("2027-01-04T21:19:06.408Z synod: node 1: error: on purpose", "      Start  7: Disk.AFailure",
                 " 1/9 Test  #7: Disk.AFailure ......   Passed    0.01 sec")
        logs = "; ".join(f"yes '{line}' | head -40" for line in noise)
        self.write({"build/tests": f"{logs}; echo 'x_test.cpp:1: Failure'; {logs}; false"})
        summary = self.expect_steps(ALWAYS, status=1).partition("=== tests failed")[2]
        self.assertIn("x_test.cpp:1: Failure", summary)

    def start_with_child(self, rest):
        """The run, and a path that exists while the child of a step lives."""
        os.mkfifo(self.tree / "build/never")
        self.write({"build/tests": f"cat build/never & echo $! >build/new && mv build/new build/pid; {rest}"})
        process = self.start()
        wait_until((self.tree / "build/pid").exists, "the step runs")
        return process, pathlib.Path("/proc", (self.tree / "build/pid").read_text().strip(), "cwd")

    def test_a_signal_ends_the_steps(self):
        process, child = self.start_with_child("wait")
        self.assertEqual((child.exists(), process.stop(signal.SIGTERM)), (True, 1))
        wait_until(lambda: not child.exists(), "the child ends")

    def test_a_child_that_a_step_leaves_behind_is_ended(self):
        process, child = self.start_with_child("true")
        self.assertEqual(process.wait(PATIENCE), 0)
        wait_until(lambda: not child.exists(), "the child ends")

    def test_a_step_that_hangs_is_ended(self):
        lanes = self.tree / ".ci/lanes.py"
        lanes.write_text(lanes.read_text() + "STEP_SECONDS_MAX = 0.1\n")
        os.mkfifo(self.tree / "build/never")
        self.write({"build/two": "cat build/never"})
        self.assertRegex(self.ci("second", status=1), "\ntwo +OUT OF TIME")


@unittest.skipUnless(shutil.which("ccache"), "needs ccache")
class Warnings(Case):
    def test_a_warning_fails_the_build_also_if_the_cache_has_the_object(self):
        for name in ("compile.sh", "share-ccache.sh"):
            shutil.copy(ROOT / "core/cmake" / name, self.tree / "core/cmake")
        self.write({
            "CMakePresets.json": '{"version": 6, "configurePresets": [{"name": "dev", "generator": "Ninja"}]}',
            "CMakeLists.txt": "cmake_minimum_required(VERSION 4.4)\nproject(x CXX)\nadd_library(x OBJECT x.cpp)\n"
                              "target_compile_options(x PRIVATE -Wall -Werror)\n",
            "x.cpp": "void f() { int unused; }\n",
            "build/two": ". .ci/builds.sh && cmake --preset dev -B build/lax -DCMAKE_CXX_COMPILER_LAUNCHER=ccache && "
                         "sed -i 's/ -Werror//' build/lax/build.ninja && ninja -C build/lax",
            "build/compile": ". .ci/builds.sh && build dev"})
        self.ci("two")
        for _ in range(2):
            self.assertIn("a warning from the cache: unused variable", self.ci("compile", status=1))
        self.write({"x.cpp": "void f() {}\n"})
        self.ci("compile")


if __name__ == "__main__":
    unittest.main()
