#!/usr/bin/env python3
"""The pages of docs/reference agree with the headers, and Doxygen's filter keeps the comments' text."""
import pathlib
import re
import runpy
import shutil
import tempfile
import unittest

import reference
from reference_headers import Header, public_headers
from reference_pages import default_of, linked, markdown, type_of

ROOT = pathlib.Path(__file__).resolve().parents[2]
COMMENTS = runpy.run_path(str(ROOT / "docs/reference/comments.py"))
STALE = "{}.md is stale: run tests/docs/reference.py"
# A header, a text in it, what replaces the text, and the complaint that must follow.
CHANGES = [
    ("limits.hpp", "struct Limits {", "struct Limits {\n  std::function<int(int a)> more = nullptr;",
     "Limits::more has no comment"),
    ("limits.hpp", "reads_max = 65'536", "reads_max = 9", STALE.format("options")),
    ("limits.hpp", "std::uint64_t reads_max", "int reads_max", STALE.format("options")),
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
    int pause = 0;
    void reset() { wait = {}; }
  };
};
"""


class Pages(unittest.TestCase):
    def test_they_are_complete_and_fresh(self):
        self.assertEqual(list(reference.complaints(ROOT)), [])

    def copy(self):
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for folder in ("core/include", "decorations", "docs"):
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

    def test_comments_and_defaults_are_read(self):
        header = Header("sample.hpp", SAMPLE)
        self.assertEqual(markdown(header.summary()), r"A &lt;T> \| b, as in [how-to/state.md](../how-to/state.md).")
        [struct] = header.structs_of_options()
        self.assertEqual((struct.name, struct.comment), ("Outer::Options", "Of the struct."))
        self.assertEqual([(each.name, default_of(each, {}, {}), each.comment) for each in struct.fields],
                         [("size_bytes", "2 MiB", "Above. Beside, and below."), ("wait", "90 s", "Late."),
                          ("pause", "0", "")])
        self.assertEqual([type_of(each, {"Duration": struct}) for each in struct.fields],
                         ["`std::uint64_t`", "[`Duration`](#duration)", "`int`"])

    def test_codes_become_the_linked_titles_of_their_sections(self):
        docs = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (docs / "design").mkdir()
        (docs / "design/a.md").write_text("## It's so (ADR 1, 2)\n## Other (ADR 3)\n", encoding="utf-8")
        (docs / "hazards.md").write_text("## H4 A loss\n", encoding="utf-8")
        first, other = "[It's so](../design/a.md#its-so-adr-1-2)", "[Other](../design/a.md#other-adr-3)"
        for comment, shown in [("Safe (H4).", "Safe (hazard: [A loss](../hazards.md#h4-a-loss))."),
                               ("Fast (ADR 2).", f"Fast (design: {first})."),
                               ("ADR 1 and 3 say why.", f"“{first}” and “{other}” say why."),
                               ("In format 9.", "In [format 9](older-releases.md#formats)."),
                               ("XXH3 and H4x stay.", "XXH3 and H4x stay.")]:
            self.assertEqual(linked(comment, docs), shown)
        with self.assertRaisesRegex(ValueError, "cites H5"):
            linked("(H5)", docs)

    def test_no_code_is_left_in_the_pages(self):
        for name in reference.PAGES:
            text = (ROOT / "docs/reference" / name).read_text(encoding="utf-8")
            self.assertEqual(re.findall(r"\bADR\b|\b[HI]\d+\b|\bRT-\d+", text), [], name)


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
        self.assert_filtered("some.hpp", lines)

    def assert_filtered(self, header, lines):
        source = "\n".join(["// File: a.hpp", "//", "// The head.", "#pragma once", *(line for line, _ in lines)])
        output = COMMENTS["documented"](source, pathlib.Path("core/include/synod", header))
        self.assertEqual(output.split("\n")[4:], [line for _, line in lines])

    def test_the_head_of_a_file_comes_before_the_comment_of_its_main_type(self):
        head = r"\copybrief synod/my_type.hpp \details \copydetails synod/my_type.hpp <p>"
        self.assert_filtered("my_type.hpp", [
            ("class MyType;", "class MyType;"), ("// One rule,", f"/// {head} One rule,"), ("// two.", "/// two."),
            ("template <class T>", "template <class T>"), ("class MyType {};", "class MyType {};"),
            ("class MyType<int> {};", "class MyType<int> {};")])
        self.assert_filtered("my_type.hpp", [("struct MyType {};", f"/** {head} */ struct MyType {{}};")])

    def test_an_introduction_takes_the_place_of_the_head(self):
        sentence = rf"\brief {COMMENTS['introductions']()['entry.hpp', 'Entry']} \details"
        self.assert_filtered("entry.hpp",
                             [("struct Entry {  // A rule.", f"/** {sentence} A rule. */ struct Entry {{  ")])

    def test_each_introduction_has_its_type(self):
        defined = {(name, found[1]) for name, header in public_headers(ROOT).items()
                   for found in map(COMMENTS["DEFINITION"].match, header.code_lines) if found}
        self.assertEqual(COMMENTS["introductions"]().keys() - defined, set())

    def test_comments_link_to_the_manual(self):
        with_markup = runpy.run_path(str(ROOT / "docs/site/api.py"))["with_markup"]
        sections = {"H4": ("A loss", "hazards", "a")}
        self.assertEqual(with_markup('f("(H4)");  ///< See `x.y` in docs/faq.md (H4).', sections),
                         'f("(H4)");  ///< See <tt>x.y</tt> in <a href="../faq.html">docs/faq.md</a>'
                         ' (hazard: <a href="../hazards.html#a">A loss</a>).')


if __name__ == "__main__":
    unittest.main()
