#!/usr/bin/env python3
"""Shows that the checks of the documents and of the site see what they are there for."""
import pathlib
import runpy
import tempfile
import unittest

import contents
import extract
import links
import mentions

DOCS = pathlib.Path(__file__).resolve().parents[2] / "docs"
TEXT = """# One
```cpp
int a = 1;
```
<!-- continued -->
```cpp
int b = a;
```
<!-- global -->
```cpp
struct G {};
```
<!-- no-compile -->
```cpp
nonsense;
```
```cpp
#include <map>
int main() {}
```
    ```cpp
    co_await x();
    ```
"""


class DocsTest(unittest.TestCase):
    def tree(self, files):
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in files.items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(text, encoding="utf-8")
        return root

    def test_blocks_become_units(self):
        made = extract.units("docs/x.md", TEXT, ["synod/types.hpp"])
        self.assertEqual(sorted(made), ["docs_x.cpp", "docs_x_18.cpp"])
        self.assertTrue(made["docs_x_18.cpp"].startswith('#line 18 "docs/x.md"\n#include <map>'))
        together = made["docs_x.cpp"]
        self.assertTrue(together.startswith("#include <synod/types.hpp>\n"))
        self.assertIn('void run() {\n#line 3 "docs/x.md"\nint a = 1;\n#line 7 "docs/x.md"\nint b = a;\n}', together)
        self.assertIn('namespace docs_x_11 {\n#line 11 "docs/x.md"\nstruct G {};\n}', together)
        self.assertIn('asio::awaitable<void> run() {\n#line 22 "docs/x.md"\nco_await x();\n}', together)
        self.assertNotIn("nonsense", together)

    def test_an_unknown_or_misplaced_kind_is_refused(self):
        for head in ("<!-- nocompile -->\n```cpp", "```cpp global", "<!-- global -->\n\n```cpp"):
            with self.subTest(head), self.assertRaisesRegex(SystemExit, "^x.md:1: "):
                extract.units("x.md", head + "\n```\n", [])

    def test_broken_links_are_seen(self):
        root = self.tree({"a.md": "# A b: c\n[x](b.md) [y](#a-b-c) [z](#d) [w](a.md#a-b-c) [v](https://example.org/)\n"
                                  '```\n# d\n```\n`f[0](x)` <img alt="" src="c.svg">\n<a id="e"></a> [u](#e)\n'})
        self.assertEqual(list(links.broken(root)),
                         ["a.md:2: no such file: b.md", "a.md:2: no such heading: #d", "a.md:6: no such file: c.svg"])

    def test_an_installed_page_links_only_to_what_is_installed(self):
        root = self.tree({"README.md": "[x](docs/a.md) [y](LICENSE) [z](CONTRIBUTING.md)", "LICENSE": "",
                          "CONTRIBUTING.md": "[x](docs/draw.py)", "docs/a.md": "![x](a.svg) [y](draw.py)",
                          "docs/a.svg": "", "docs/draw.py": ""})
        self.assertEqual(list(links.broken(root)),
                         ["README.md:1: not installed, so name it in a code span: CONTRIBUTING.md",
                          "docs/a.md:1: not installed, so name it in a code span: docs/draw.py"])
        install = (DOCS.parent / "core/cmake/SynodInstall.cmake").read_text(encoding="utf-8")
        self.assertIn(links.INSTALLED.pattern.rpartition("\\.")[2], install)

    def test_a_test_that_is_not_there_is_seen(self):
        root = self.tree({"tests/a_test.cpp": "TEST_F(Some, Thing) {\n", "tests/h01_a.trace": "",
                          "examples/store/tests/b_test.py": "class All(X):\n",
                          "docs/hazards.md": "`Some.Thing` `b_test.All` `h01_*.trace`\n"
                                             "`Some.Other` `h02_*.trace` `c_test.All` `Some::Thing`\n"})
        self.assertEqual(list(links.unknown_tests(root)), [f"docs/hazards.md:2: no such test: {name}" for name in
                                                           ("Some.Other", "h02_*.trace", "c_test.All")])

    def test_a_named_file_that_is_not_there_is_seen(self):
        root = self.tree({"docs/a.md": "`core/a.cpp` `core/*.cpp` `core/NAME.cpp` `core/` `./core/b --help` `core/a.{cpp,hpp}`",
                          "core/a.cpp": "// See docs/a.md, docs/b.md.", "tests/released/0.2/a.cpp": "// docs/b.md"})
        self.assertEqual(list(mentions.missing_files(root)), [
            "core/a.cpp:1: no such file: docs/b.md", "docs/a.md:1: no such file: core/b",
            "docs/a.md:1: no such file: core/a.{cpp,hpp}"])

    def test_a_decision_that_is_not_there_is_seen(self):
        root = self.tree({"docs/design/a.md": "## A (ADR 1)\n## B (ADR 2, 3)\n", "a.cpp": "// ADR 3.\n// ADR 1 and 4."})
        self.assertEqual(list(mentions.unknown_decisions(root)), ["a.cpp:2: no heading in docs/design has ADR 4"])

    def test_a_long_manual_and_a_page_outside_the_navigation_are_seen(self):
        files = {name: "" for names in contents.OUTSIDE.values() for name in names}
        files |= {"docs/a.md": "a " * 44_000, "docs/design/b.md": "b " * 35_000, "docs/reference/options.md": "c",
                  contents.NAVIGATION: "- A: a.md\n  - design/b.md\n- reference/options.md\n- top/README.md\n"}
        self.assertEqual(list(contents.complaints(self.tree(files))), [])
        files |= {"docs/c.md": "c", "CONTRIBUTING.md": "d", contents.NAVIGATION: files[contents.NAVIGATION] + "- d.md\n"}
        self.assertEqual(list(contents.complaints(self.tree(files))), [
            "users: 44,001 words; at most 44,000", "internals: 35,001 words; at most 35,000",
            "docs/site/mkdocs.yml omits docs/c.md", "docs/site/mkdocs.yml names docs/d.md, which does not exist"])

    def test_an_example_outside_the_navigation_is_seen(self):
        files = {name: "" for names in contents.OUTSIDE.values() for name in names}
        files |= {"examples/a/CMakeLists.txt": "", "examples/a/README.md": "", "examples/a/MORE.md": "",
                  "examples/b/CMakeLists.txt": "", contents.NAVIGATION: "- top/examples/a/README.md\n"}
        self.assertEqual(list(contents.complaints(self.tree(files))), [
            "docs/site/mkdocs.yml omits examples/a/MORE.md", "docs/site/mkdocs.yml omits examples/b/README.md"])

    def test_a_class_without_a_description_is_seen_in_the_site(self):
        site = self.tree({"api/classsynod_A.html": '<div class="contents">\n<p>A thing.</p>',
                          "api/classsynod_A-members.html": "",
                          "api/structsynod_B.html": '<div class="contents">\n<p><code>#include'})
        self.assertEqual(list(runpy.run_path(DOCS / "site/check.py")["complaints"](site)),
                         ["api/structsynod_B.html: the type has no comment that says what it is"])

    def test_a_dead_link_and_another_host_are_seen_in_the_site(self):
        site = self.tree({"a.css": "@import url(//example.org/f.css);", "b.html": '<h1 id="x">',
                          "a.html": '<a href="b.html#x"><a href="b.html#y"><img src="c.svg">'
                                    '<a href="https://example.org/"><script src="https://example.org/a.js">'})
        self.assertEqual(list(runpy.run_path(DOCS / "site/check.py")["complaints"](site)), [
            "a.css: loads //example.org/f.css", "a.html: loads https://example.org/a.js",
            "a.html: dead link: b.html#y", "a.html: dead link: c.svg"])


if __name__ == "__main__":
    unittest.main()
