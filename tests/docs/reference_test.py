#!/usr/bin/env python3
"""The pages of docs/reference agree with the headers, and Doxygen's filter keeps the comments' text."""
import pathlib
import runpy
import shutil
import tempfile
import unittest

import reference
from reference_headers import Header
from reference_pages import default_of, markdown

ROOT = pathlib.Path(__file__).resolve().parents[2]
STALE = "{}.md is stale: run tests/docs/reference.py"
# A header, a text in it, what replaces the text, and the complaint that must follow.
CHANGES = [
    ("limits.hpp", "struct Limits {", "struct Limits {\n  std::function<int(int a)> more = nullptr;",
     "Limits::more has no comment"),
    ("limits.hpp", "reads_max = 65'536", "reads_max = 9", STALE.format("options")),
    ("limits.hpp", "Reads that wait.", "Reads.", STALE.format("options")),
    ("retry.hpp", "// File: retry.hpp\n//\n", "// File: retry.hpp\n//\n// New.\n", STALE.format("headers")),
    ("retry.hpp", "// File: retry.hpp\n//\n", "", "retry.hpp has no comment at its top"),
    ("retry.hpp", "virtual ~RetryPolicy() = default;", "struct Options {\n    int tries;  // Some.\n  };",
     "reference_layout.py omits RetryPolicy::Options"),
    ("append.hpp", "  kClosed,", "  kClosed, kOther,", "errors.md omits kOther"),
]
SAMPLE = """\
// File: sample.hpp
//
// A <T> | b,
// as in docs/how-to/state.md:
//   example();
class Outer {
  // Of the struct.
  struct Options {
    // Above.
    std::uint64_t size_bytes = 2u << 20;  // Beside,
                                          // and below.
    Duration wait =
        std::chrono::seconds(90);  // Late.
    SYNOD_OLD("use " "wait") int pause = 0;
    void reset() { wait = {}; }
  };
  enum class Kind { kNew, kOld SYNOD_OLD("use kNew") = kNew };
  SYNOD_GONE("use another") void call(int);
};
"""


class Pages(unittest.TestCase):
    def test_they_are_complete_and_fresh(self):
        self.assertEqual(list(reference.complaints(ROOT)), [])

    def copy(self):
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for folder in ("core/include", "decorations", "docs/reference"):
            shutil.copytree(ROOT / folder, root / folder)
        return root

    def test_a_change_of_the_headers_is_seen(self):
        root = self.copy()
        self.assertEqual(reference.generate(root), [])
        for name, old, new, complaint in CHANGES:
            header = root / "core/include/synod" / name
            text = header.read_text(encoding="utf-8")
            header.write_text(text.replace(old, new), encoding="utf-8")
            self.assertIn(complaint, list(reference.complaints(root)))
            header.write_text(text, encoding="utf-8")

    def test_a_new_header_needs_a_place(self):
        root = self.copy()
        (root / "core/include/synod/sample.hpp").write_text("// File: sample.hpp\n//\n// New.\n", encoding="utf-8")
        self.assertEqual(reference.generate(root), ["reference_layout.py omits sample.hpp"])

    def test_comments_defaults_and_deprecations_are_read(self):
        header = Header("sample.hpp", SAMPLE)
        self.assertEqual(markdown(header.summary()), r"A &lt;T> \| b, as in [how-to/state.md](../how-to/state.md).")
        [struct] = header.structs_of_options()
        self.assertEqual((struct.name, struct.comment), ("Outer::Options", "Of the struct."))
        self.assertEqual([(each.name, default_of(each, {}, {}), each.comment, each.advice) for each in struct.fields],
                         [("size_bytes", "2 MiB", "Above. Beside, and below.", ""), ("wait", "90 s", "Late.", ""),
                          ("pause", "0", "", "use wait")])
        self.assertEqual([(old.name, old.compiles) for old in header.old_names()],
                         [("Outer::Options::pause", True), ("Outer::Kind::kOld", True), ("Outer::call()", False)])


class Filter(unittest.TestCase):
    def test_comments_become_documentation_and_stay_text(self):
        lines = [
            ("// --- A heading ---", ""),
            ("", ""),
            ("// A <T> at a@b, in C:\\dir:", "/// A \\<T\\> at a\\@b, in C:\\\\dir:"),
            ("//   f(&x);", "/// <pre>  f(\\&x);</pre>"),
            ('auto url = "a://b";  // Trailing,', 'auto url = "a://b";  ///< Trailing,'),
            ("                     // and long.", "///< and long."),
            ("int size = 1'000;  // It's 5%.", "int size = 1'000;  ///< It's 5\\%."),
            ("}  // namespace synod", "}  "),
        ]
        documented = runpy.run_path(str(ROOT / "docs/reference/comments.py"))["documented"]
        output = documented("\n".join(["#pragma once", *(line for line, _ in lines)]), pathlib.Path("some.hpp"))
        self.assertEqual(output.split("\n")[1:], [line for _, line in lines])


if __name__ == "__main__":
    unittest.main()
