#!/usr/bin/env python3
"""The pages of docs/reference agree with the headers, and Doxygen's filter keeps the comments' text."""
import pathlib
import runpy
import shutil
import tempfile
import unittest

import reference

ROOT = pathlib.Path(__file__).resolve().parents[2]
# A header, a text in it, what replaces the text, and the complaint that must follow.
CHANGES = [
    ("limits.hpp", "struct Limits {", "struct Limits {\n  std::function<int(int a)> more = nullptr;",
     "options.md: Limits omits more"),
    ("limits.hpp", "reads_max = 65'536", "reads_max = 9",
     "options.md: the default of Limits::reads_max is 9, not 65,536"),
    ("tuning.hpp", "  bool acceptances_to_learners = false;", "",
     "options.md: Tuning names acceptances_to_learners, which does not exist"),
    ("retry.hpp", "virtual ~RetryPolicy() = default;", "struct Options {\n    int tries;\n  };",
     "options.md omits RetryPolicy::Options"),
    ("append.hpp", "  kClosed,", "  kClosed, kOther,", "errors.md omits kOther"),
]


class Pages(unittest.TestCase):
    def test_they_are_complete(self):
        self.assertEqual(list(reference.complaints(ROOT)), [])

    def test_a_change_of_the_headers_is_seen(self):
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for folder in ("core/include", "decorations", "docs/reference"):
            shutil.copytree(ROOT / folder, root / folder)
        headers = root / "core/include/synod"
        for name, old, new, _ in CHANGES:
            text = (headers / name).read_text(encoding="utf-8")
            (headers / name).write_text(text.replace(old, new), encoding="utf-8")
        (headers / "fresh.hpp").touch()
        expected = {"headers.md omits fresh.hpp", *(complaint for *_, complaint in CHANGES)}
        self.assertEqual(set(reference.complaints(root)) - set(reference.complaints(ROOT)), expected)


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
