#!/usr/bin/env python3
"""Plants faults in a small repository that has this one's lint, and shows that each of them fails it."""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest
import unittest.mock

sys.dont_write_bytecode = True
import exempt  # noqa: E402

ROOT = pathlib.Path(__file__).resolve().parents[2]
PRESET = {"name": "clang", "generator": "Ninja", "cacheVariables": {"CMAKE_EXPORT_COMPILE_COMMANDS": "ON"}}
CMAKE = """cmake_minimum_required(VERSION 4.4)
set(CMAKE_CXX_COMPILER clang++-22)
set(CMAKE_CXX_COMPILER_FORCED ON)
project(scratch CXX)
file(GLOB sources core/src/*.cpp)
add_library(scratch OBJECT ${sources})
target_include_directories(scratch PRIVATE core/include)
target_compile_definitions(scratch PRIVATE _GLIBCXX_CISO646)
target_compile_options(scratch PRIVATE -std=c++23)
"""
# Every one of them has a fault.
OLD = {
    "core/src/old.hpp": "inline int OldName() { return 1; }\n",
    "core/src/old.cpp": '#include "lonely.hpp"\nint OtherOldName() { return lonely(); }\n',
    "core/include/synod/old.hpp": "struct Bare {};\n",
    "old.py": "import os\ndef untyped(x): return x\n",
    "moving.py": "import sys\nimport re\nimport json\n",
    "leaving.py": "import this\n",
    "old.sh": "#!/bin/sh\nrm $1\n",
}
PUBLIC = """// File: door.hpp
//
// A door for a <T> at user@host.
#pragma once

namespace synod {
namespace detail {
struct Hinge {};
}  // namespace detail

// Where the door is.
enum class Position : unsigned char {
  kOpen,  // One can pass.
  kShut,  // One cannot.
};

class Door {
 public:
  Door() = default;
  // Opens the door.
  void open();
  void open(int degrees);
  int width = 0;  // In millimetres.

 private:
  struct Lock {
    int pins;
  };
  int height_ = 0;
};

// Knocks.
void knock();
}  // namespace synod
"""
STYLE = """#include "old.hpp"
#include "shared.hpp"
constexpr int kGlobal = 1;
struct Holder {
  static constexpr int kMember = 2;
};
void PrintTo(const Holder&);
int fresh() {
  constexpr int kLocal = 3;
  static const int kStatic = OldName();
  const int sum = kGlobal + kLocal + kStatic;
  return sum + shared();
}
"""
NEW = {
    "core/src/fresh.cpp": STYLE,
    "core/src/joined.cpp": "int joined() { return 1; }\n",  # It is checked in one run with fresh.cpp.
    "core/src/aliased.cpp": "namespace first {}\n",
    "core/src/declared.cpp": "namespace other {\nclass Thing {};\n}\nnamespace own {}\n",
    # It reads precompiled headers, and only a function of these instantiates its template.
    "tests/boxed.cpp": "#include <absl/status/statusor.h>\n#include <memory>\n#include <string>\n"
                       "template <class T>\nstruct Box {\n  explicit Box(T given) : one(std::move(given)) {}\n"
                       "  T one, other;\n};\nauto box() { return std::make_shared<Box<std::string>>(\"\"); }\n",
    "core/src/shared.hpp": "inline int shared() { return 1; }\n",
    "core/src/lonely.hpp": "inline int lonely() { return 1; }\n",  # Only an old source includes it.
    "tests/of_no_target.cpp": "#include <synod/door.hpp>\nint loose() { return 1; }\n",
    "core/include/synod/door.hpp": PUBLIC,
    "core/include/synod/detail/hidden.hpp": "struct Hidden {};\n",
    "typed.py": "def typed(x: int) -> int:\n    return x\n",
    "tests/untyped.py": "def untyped(x):\n    return x\n",
    "tests/python_script": "#!/usr/bin/env python3\nprint(1)\n",
    "new.sh": '#!/bin/sh\nrm "$1"\n',
    "tests/shell_script": '#!/usr/bin/env bash\nrm "$1"\n',
}
# The check that must fail, the text that the fault replaces, the fault, and a part of the complaint.
FAULTS = [
    ("clang-tidy core/src/fresh.cpp", "fresh()", "Fresh()", "function 'Fresh'"),
    ("clang-tidy core/src/joined.cpp", "joined()", "joined(int unused)", "'unused' is unused"),
    ("clang-tidy core/src/aliased.cpp", "{}", "{}\nnamespace second = first;", "'second' is unused"),
    ("clang-tidy core/src/declared.cpp", "own {}", "own {\nclass Thing;\n}", "in another namespace 'other'"),
    ("clang-tidy tests/boxed.cpp", ": one(std::move(given)) {}", "{ one = std::move(given); other = given; }",
     "used after it was moved"),
    ("clang-tidy core/src/shared.hpp", "return 1", "int* none = 0; return !none", "use nullptr"),
    ("clang-tidy core/src/lonely.hpp", "return 1", "int One = 1; return One", "variable 'One'"),
    ("clang-tidy tests/of_no_target.cpp", "return 1", "return missing", "undeclared identifier"),
    ("comments core/include/synod/door.hpp", "// Knocks.\n", "", "synod::knock has no comment"),
    ("comments core/include/synod/door.hpp", "  // One cannot.", "", "synod::Position::kShut has no comment"),
    ("comments core/include/synod/door.hpp", "  // In millimetres.", "", "synod::Door::width has no comment"),
    ("comments core/include/synod/door.hpp", "class Door {", "struct Key {};\nclass Door {", "synod::Key has no"),
    ("mypy typed.py", "x: int", "x", "no-untyped-def"),
    ("flake8 tests/untyped.py", "return x", "return y", "F821"),
    ("flake8 tests/python_script", "print(1)", f"print({'1' * 114})", "E501"),
    ("shellcheck new.sh", '"$1"', "$1", "SC2086"),
    ("shellcheck tests/shell_script", '"$1"', "$1", "SC2086"),
]


def git(*arguments):
    environment = {"PATH": os.environ["PATH"], "GIT_CONFIG_NOSYSTEM": "1"}
    command = ["git", "-c", "user.name=test", "-c", "user.email=test@example.org", *arguments]
    return subprocess.run(command, check=True, capture_output=True, text=True, env=environment).stdout.strip()


def commit():
    git("add", "--all")
    git("commit", "--message=step")


def write(files):
    for name, text in files.items():
        pathlib.Path(name).parent.mkdir(parents=True, exist_ok=True)
        pathlib.Path(name).write_text(text, encoding="utf-8")


def replace(name, old, new):
    write({name: pathlib.Path(name).read_text(encoding="utf-8").replace(old, new)})


class Lint(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cache = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.enterClassContext(unittest.mock.patch.dict(os.environ, XDG_CACHE_HOME=str(cls.cache)))

    def setUp(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        os.chdir(folder)
        self.addCleanup(os.chdir, ROOT)
        for part in ("tests/lint", "docs/reference"):
            shutil.copytree(ROOT / part, part)
        shutil.copy(ROOT / ".clang-tidy", ".")
        write({**OLD, ".gitignore": "build/\n", "CMakeLists.txt": CMAKE, exempt.LIST: "",
               "CMakePresets.json": json.dumps({"version": 6, "configurePresets": [PRESET]})})
        git("init")
        commit()
        replace("tests/lint/exempt.py", exempt.BASE, git("rev-parse", "HEAD"))
        commit()

    def lint(self, *arguments):
        """Returns the checks that failed, each with its complaints."""
        done = subprocess.run(["tests/lint/run", *arguments], capture_output=True, text=True)
        self.assertEqual(done.stderr, "")
        failed = dict(part.split("\n", 1) for part in done.stdout.split("FAILED: ")[1:])
        self.assertEqual(done.returncode, int(bool(failed)), done.stdout)
        self.output = done.stdout
        return failed

    def test_each_fault_in_a_new_file_fails(self):
        write({**NEW, "build/ignored.py": "import os\n"})
        git("add", "core")  # The others stay untracked.
        self.assertEqual(self.lint(), {})
        self.assertEqual(self.output, "18 passed, 0 failed\n")
        for check, old, fault, _ in FAULTS:
            replace(check.split()[1], old, fault)
        failed = self.lint()
        self.assertEqual(set(failed), {check for check, *_ in FAULTS})
        for check, _, _, complaint in FAULTS:
            self.assertIn(complaint, failed[check])
        self.assertEqual(set(self.lint("new.sh", "old.sh")), {"shellcheck new.sh"})

    def cache_entries(self):
        """An entry that is written again gets another inode."""
        return {(path.name, path.stat().st_ino) for path in self.cache.glob("*/*")}

    def test_another_clone_repeats_only_the_runs_that_a_change_affects(self):
        write({"core/src/user.cpp": '#include "used.hpp"\n', "core/src/used.hpp": "", "tests/other.cpp": ""})
        self.assertEqual(self.lint(), {})
        entries, output = self.cache_entries(), self.output
        clone = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "clone")
        os.chdir(shutil.copytree(".", clone, ignore=shutil.ignore_patterns("build")))
        self.assertEqual(self.lint(), {})
        self.assertEqual((self.cache_entries(), self.output), (entries, output))
        write({"core/src/used.hpp": "// Changed.\n"})
        self.assertEqual(self.lint(), {})
        self.assertEqual(len(self.cache_entries() - entries), 1)

    def test_a_fault_fails_after_a_cached_pass(self):
        header = "core/include/detail/used.hpp"
        clean = {
            "core/src/user.cpp": '#include "detail/used.hpp"\n#include "old.hpp"\n'
                                 "int size(Old old) { return old.size; }\n",
            header: "int Excused();  // NOLINT\n#ifdef SYNOD_FAULT\nint Hidden();\n#endif\n",
            "core/src/old.hpp": "struct Old { int size; };\n",
            **{name: pathlib.Path(name).read_text(encoding="utf-8") for name in (".clang-tidy", "CMakeLists.txt")}}
        faults = [
            (header, "#endif", "#endif\nint Planted();", "function 'Planted'"),
            (header, "NOLINT", "", "function 'Excused'"),
            ("core/src/old.hpp", "int size;", "int size; Old(const Old&);", "copied for each invocation"),
            ("CMakeLists.txt", "-std=c++23", "-std=c++23 -DSYNOD_FAULT", "function 'Hidden'"),
            (".clang-tidy", "FunctionCase: lower_case", "FunctionCase: CamelCase", "function 'size'")]
        for name, old, fault, complaint in faults:
            write(clean)
            self.assertEqual(self.lint(), {})
            replace(name, old, fault)
            self.assertIn(complaint, "".join(self.lint().values()))
        write({**clean, "core/src/detail/used.hpp": "int Nearer();\n"})  # It hides the other one.
        for _ in range(2):
            self.assertIn("function 'Nearer'", self.lint("core/src")["clang-tidy core/src/detail/used.hpp"])

    def test_a_file_stays_exempt_after_a_move_and_a_rewrite(self):
        git("mv", "moving.py", "tests/moved.py")
        commit()
        write({"tests/moved.py": "nothing_in = common\n"})
        commit()
        self.assertIn("moving.py has moved to tests/moved.py", self.lint()[str(exempt.LIST)])
        self.lint("--follow-moves")
        self.assertEqual(self.lint(), {})
        write({"moving.py": "import os\n"})
        self.assertEqual(set(self.lint()), {"flake8 moving.py"})
        git("rm", "tests/moved.py")
        self.assertIn("there is no tests/moved.py", self.lint()[str(exempt.LIST)])

    def test_the_list_exempts_no_new_file(self):
        git("rm", "leaving.py")
        git("mv", "moving.py", "moved.py")
        commit()
        write({"tests/new.py": "import os\n"})
        smuggled = {"": "had no tests/new.py", " old.py": "still in its place", " leaving.py": "knows of no move",
                    " moving.py": "listed twice"}
        for origin, complaint in smuggled.items():
            write({exempt.LIST: f"moved.py moving.py\ntests/new.py{origin}\n"})
            failed = self.lint()
            self.assertEqual(set(failed), {str(exempt.LIST), "flake8 tests/new.py"})
            self.assertIn(complaint, failed[str(exempt.LIST)])


if __name__ == "__main__":
    unittest.main()
