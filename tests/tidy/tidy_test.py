#!/usr/bin/env python3
"""Shows that tidy.py bites: each rule once on a tree that breaks it, and once on one that does not."""
import os
import tempfile
import unittest

import protocol_shape
import tidy

LISTED = "add_library(x a.cpp x.cpp)\n"
# name: (file, content, a part of the complaint)
BAD = {
    "floor": ("core/include/synod/types.hpp", "#include <synod/replica.hpp>\n", "of floor protocol"),
    "floor across": ("core/src/wire/x.cpp", '#include "journal/segment.hpp"\n', "of floor journal"),
    "folder order": ("core/src/protocol/paxos/x.cpp", '#include "protocol/log/learner.hpp"\n', "in a later folder"),
    "acceptor knows the proposer": ("core/src/protocol/acceptor/x.cpp", '#include "protocol/proposer/leading.hpp"\n',
                                    "in a later folder"),
    "part knows the runner": ("core/src/node/appends/x.cpp", '#include "node/runner.hpp"\n', "in a later folder"),
    "unknown folder": ("core/src/host/novel/x.cpp", "\n", "in no known folder"),
    "beside the folders": ("core/src/protocol/x.cpp", "\n", "in no known folder"),
    "unknown header": ("core/include/synod/novel.hpp", "", "of no known floor"),
    "private header": ("core/include/synod/wire.hpp", '#include "wire/x.hpp"\n', "the private"),
    "absl in the protocol": ("core/src/protocol/x.cpp", "#include <absl/status/status.h>\n", "may not include"),
    "asio below the host": ("core/src/node/x.cpp", "#include <asio.hpp>\n", "may not include"),
    "asio, a part": ("core/src/journal/x.cpp", "#include <asio/ip/tcp.hpp>\n", "may not include"),
    "cereal in the wire": ("core/src/wire/x.cpp", "#include <cereal/cereal.hpp>\n", "may not include"),
    "posix below the host": ("core/src/journal/x.cpp", "#include <sys/stat.h>\n", "may not include"),
    "host in the simulation": ("core/optional/simulation/x.cpp", "#include <synod/node.hpp>\n", "of floor host"),
    "decoration looks inside": ("decorations/beats/x.cpp", '#include "protocol/log/learner.hpp"\n', "private to the core"),
    "decoration on the host": ("decorations/beats/x.cpp", "#include <synod/node.hpp>\n", "of floor host"),
    "example looks inside": ("examples/a/x.cpp", "#include <synod/detail/node_core.hpp>\n", "not part of the API"),
    "clock": ("core/src/node/x.cpp", "auto t = std::chrono::steady_clock::now();\n", "reads a clock"),
    "random": ("core/src/base/x.cpp", "std::random_device d;\n", "other than Prng"),
    "mutex": ("decorations/beats/x.cpp", "std::mutex m;\n", "a mutex"),
    "thread": ("core/src/journal/x.cpp", "std::thread t;\n", "a thread"),
    "hash container": ("core/src/protocol/x.cpp", "std::unordered_map<int, int> m;\n", "a hash container"),
    "hash order": ("core/src/node/x.cpp", "std::unordered_map<int, int> m_;\nvoid f() {\n  for (auto& e : m_) {}\n}\n",
                   "hash-ordered"),
    "throw": ("core/src/wire/x.cpp", "void f() { throw 1; }\n", "throws"),
    "assert": ("core/src/wire/x.cpp", "void f() { assert(true); }\n", "uses assert"),
    "coroutine": ("core/src/host/x.cpp", "void f() { co_await g(); }\n", "coroutine"),
    "option in the core": ("core/src/node/x.cpp", "#ifdef SYNOD_HEARTBEATS\n#endif\n", "every subset"),
    "long file": ("core/src/node/x.cpp", "\n" * 601, "at most 600"),
    "long test": ("tests/unit/x.cpp", "\n" * 801, "at most 800"),
    "long function": ("core/src/node/x.cpp", "namespace n {\nint A::f(int a) const {\n" + "  a;\n" * 71 + "}\n}\n",
                      "a function of 71 lines"),
    "long member": ("core/src/node/x.hpp", "#pragma once\nclass A {\n  void f() {\n" + "    g();\n" * 80 + "  }\n};\n",
                    "a function of 80 lines"),
    "long line": ("core/src/node/x.cpp", "//" + "x" * 109 + "\n", "111 columns"),
    "no pragma": ("core/src/node/x.hpp", "class A;\n", "#pragma once"),
    "empty name": ("core/src/node/util.hpp", "#pragma once\n", "says nothing"),
    "string_view": ("core/include/synod/status.hpp", "#pragma once\nabsl::string_view f();\n", "absl::string_view"),
    "friend": ("core/src/node/x.hpp", "#pragma once\nclass A {\n  friend class B;\n};\n", "a friend"),
    "friend function": ("core/src/node/x.hpp", "#pragma once\nclass A {\n  friend void f();\n};\n", "a friend"),
    "unrecorded": ("core/src/protocol/x.hpp",
                   "#pragma once\nclass A {\n  int a_;\n  std::map<int, int> b_ = {};\n  SYNOD_RECORDED(a_);\n};\n", "omits b_"),
    "unrecorded by hand": ("core/src/protocol/x.hpp",
                           "#pragma once\nclass A {\n  template <class Tape>\n  void record_on(Tape& tape) {\n"
                           "    if (tape.flag(true)) tape(a_);\n  }\n  int a_;\n  std::optional<B> b_;\n};\n", "omits b_"),
    "unrecorded inside": ("core/src/protocol/x.hpp",
                          "#pragma once\nclass A {\n  class B {\n    int b_;\n    int c_;\n    SYNOD_RECORDED(b_);\n  };\n"
                          "  int a_;\n  SYNOD_RECORDED(a_, c_);\n};\n", "omits c_"),
    "unprinted": ("core/include/synod/x.hpp",
                  "#pragma once\nstruct A {\n  int a;\n  const B& b = c;\n  SYNOD_PRINTED(a);\n};\n", "omits b"),
    "eager": ("core/src/node/x.hpp", "#pragma once\nclass A : public Decoration {};\n", "each entry of a run"),
    "unlisted": ("core/src/node/forgotten.cpp", "\n", "in no CMakeLists.txt"),
    "white space": ("docs/x.md", "word \n", "trailing white space"),
    "tab": ("docs/x.md", "a\tb\n", "a tab"),
    "machine": ("docs/x.md", "see /" + "home/user/file\n", "a path of one machine"),
    "todo": ("core/src/node/x.cpp", "// TODO: later.\n", "without its issue"),
}
GOOD = {
    "core/src/node/x.cpp": '#include <map>\n#include <absl/status/status.h>\n#include <synod/replica.hpp>\n'
                           '#include "node/x.hpp"\n// TODO(#12): Sentence about std::mutex.\n'
                           'const char* words = "std::thread throw assert(";\n'
                           'std::unordered_map<int, int> m_;\nvoid f() {\n  m_.find(1);\n}\n',
    "core/src/node/x.hpp": "#pragma once\nclass A {\n  friend bool operator==(A, A);\n  class B;\n  friend class B;\n};\n",
    "core/src/protocol/log/x.cpp": '#include "protocol/log/x.hpp"\n#include "protocol/paxos/x.hpp"\n',
    "core/src/protocol/log/x.hpp": "#pragma once\nclass A {\n  class B {\n    int b_;\n    SYNOD_RECORDED(b_);\n  };\n"
                                   "  void record_on(Tape& tape) { tape(a_); }\n  C& c_;\n  int a_;\n};\n",
    "core/src/protocol/replica/x.cpp": '#include "protocol/recording/x.hpp"\n',
    "core/src/host/x.cpp": "#include <asio.hpp>\n#include <unistd.h>\nstd::mutex m;\n",
    "core/include/synod/types.hpp": "#pragma once\n#include <cstdint>\n",
    "tests/unit/x.cpp": "namespace n {\n" + "void f() {\n  g();\n}\n" * 100 + "}\n#include <thread>\n",
}


def complaints(files, check=tidy.check):
    with tempfile.TemporaryDirectory() as root:
        for path, content in files.items():
            os.makedirs(os.path.join(root, os.path.dirname(path)), exist_ok=True)
            with open(os.path.join(root, path), "w", encoding="utf-8") as out:
                out.write(content)
            if path.endswith(".cpp"):
                with open(os.path.join(root, os.path.dirname(path), "CMakeLists.txt"), "w", encoding="utf-8") as out:
                    out.write(LISTED)
        return list(check(root))


class TidyTest(unittest.TestCase):
    def test_each_bad_sample_is_seen(self):
        for name, (path, content, expected) in BAD.items():
            with self.subTest(name):
                found = complaints({path: content})
                self.assertTrue(any(line.startswith(path) and expected in line for line in found), found)

    def test_names_and_sites_belong_together(self):
        names = "core/include/synod/detail/probe_names.hpp"
        listing = ('inline constexpr std::string_view kMarkNames[] = {\n    "a.b",\n    "a.c",\n};\n'
                   'inline constexpr std::string_view kBuggifyNames[] = {\n    "x.y",\n};\n')
        for sites, expected in [('SYNOD_MARK("a.b"); SYNOD_MARK("a.c"); SYNOD_BUGGIFY("x.y");', []),
                                ('SYNOD_MARK("a.b"); SYNOD_BUGGIFY("x.y");', ["a.c has 0 sites"]),
                                ('SYNOD_MARK("a.b"); SYNOD_MARK("a.c"); SYNOD_MARK("a.c"); SYNOD_BUGGIFY("x.y");',
                                 ["a.c has 2 sites"]),
                                ('SYNOD_MARK("a.b"); SYNOD_MARK("a.c");', ["x.y has 0 sites"])]:
            found = complaints({names: listing, "core/src/node/x.cpp": sites + "\n"}, tidy.check_sites)
            self.assertEqual([line.split(": ")[1] for line in found], expected)

    def test_a_public_value_is_listed_in_the_tests_of_printing(self):
        header = "struct Old {\n};\nenum class New : int { kA };\nstruct NewOptions {\n};\n"
        found = complaints({"core/include/synod/x.hpp": header, "tests/unit/printing/values_test.cpp": "Old"},
                           tidy.check_values)
        self.assertEqual([line.split(": ")[1] for line in found], ["tests/unit/printing does not list New"])

    def test_good_samples_pass(self):
        self.assertEqual(complaints(GOOD), [])


def repeated(line, count):
    return "".join(line.replace("@", str(number)) + "\n" for number in range(count))


def class_with(line, count, name="A"):
    return f"class {name} {{\n public:\n{repeated(line, count)}}};\n"


def class_that_takes(count, name):
    return class_with(f"  {name}({', '.join(['const std::map<int, int>& a'] * count)})\n      : a_{{a, 1}}, b_(b) {{}}", 1, name)


# A small protocol that passes. It has 4 lines in paxos/.
SHAPED = {
    "paxos/rule.hpp": "// One.\n// Two.\n// Three.\nint a;\n",
    "acceptor/checks.cpp": repeated("SYNOD_CHECK(a);", 35),
    "proposer/role.cpp": "void Role::step_down() {\n  if (a) {\n    leading_.reset();\n  }\n}\n\n"
                         "void Role::win() {\n  leading_.emplace(a);\n}\n",
    "replica/inside.hpp": class_with("  int a_;", 1, "Replica::Implementation"),
}
# A part of the complaint: (file, its content for a count, the last count that passes, the first that fails)
LIMITS = {
    "901 lines in paxos/; at most 900": ("paxos/x.hpp", lambda n: repeated("// Words.", n), 896, 897),
    "name shared_": ("paxos/x.hpp", lambda n: repeated("shared_.f();", n) + "std::shared_ptr<A> a;\n", 0, 1),
    "Timestamp": ("paxos/x.hpp", lambda n: repeated("Timestamp a;", n), 0, 1),
    "Duration": ("paxos/x.hpp", lambda n: repeated("Duration a;", n), 0, 1),
    "not blank; at least 25": ("paxos/x.hpp", lambda n: repeated("int a;  // No line of its own.\n", n), 8, 9),
    "34 checks": ("acceptor/checks.cpp", lambda n: repeated("SYNOD_CHECK(a);", n) + "// SYNOD_CHECK(a)\n", 35, 34),
    "21 data members of one": ("proposer/x.hpp", lambda n: class_with("  std::function<void(int)> a@_ = f();", n), 20, 21),
    "51 methods": ("acceptor/x.hpp", lambda n: class_with("  [[nodiscard]] int f() const { return A{@}.a; }", n), 50, 51),
    "11 parameters of one constructor": ("replica/x.hpp", lambda n: class_that_takes(n, "A"), 10, 11),
    "14 parameters of the constructor of Rest": ("rest/x.hpp", lambda n: class_that_takes(n, "Rest"), 13, 14),
    "3 functions that destroy": ("proposer/x.cpp", lambda n: repeated("void A::f() { leading_ = {}; }", n), 0, 1),
    "destroy a Leading; at most 2": ("proposer/x.hpp", lambda n: class_with("  void f() { leading_.reset(); }", n), 0, 1),
    "53 data members of Replica": ("replica/inside.hpp",
                                   lambda n: class_with("  B b@_{c_,\n       d_};", n, "Replica::Implementation"), 52, 53),
    "216 reference members": ("log/x.hpp", lambda n: class_with("  const B& b@_;\n  B& f(B& b);", n), 215, 216),
    "may not hold the reference b0_": ("paxos/x.hpp", lambda n: class_with("  const B& b@_;", n), 0, 1),
}


def complaints_about_shape(files):
    return complaints({protocol_shape.PROTOCOL + path: content for path, content in (SHAPED | files).items()},
                      protocol_shape.check_protocol_shape)


class ProtocolShapeTest(unittest.TestCase):
    def test_each_limit_holds_exactly(self):
        for expected, (path, content, passes, fails) in LIMITS.items():
            with self.subTest(expected):
                self.assertEqual(complaints_about_shape({path: content(passes)}), [])
                found = complaints_about_shape({path: content(fails)})
                self.assertEqual([expected in line for line in found], [True], found)

    def test_a_renamed_subject_is_missed(self):
        for path, expected in [("proposer/role.cpp", "0 functions that destroy"), ("replica/inside.hpp", "0 data members")]:
            self.assertEqual([expected in line for line in complaints_about_shape({path: ""})], [True])

    def test_the_rules_include_only_values_and_containers(self):
        for name in ["vector", "synod/message.hpp", "base/fifo.hpp", "protocol/shared/electorate.hpp",
                     "protocol/shared/run_table.hpp", "protocol/shared/round_ring.hpp", "protocol/paxos/ballot.hpp"]:
            self.assertEqual(complaints_about_shape({"paxos/x.cpp": f"#include <{name}>\n"}), [])
        for name in ["protocol/shared/shared.hpp", "protocol/shared/peers.hpp", "synod/replica.hpp",
                     "synod/voter.hpp", "synod/prng.hpp", "base/earliest.hpp"]:
            self.assertEqual(complaints_about_shape({"paxos/x.cpp": f'#include "{name}"\n'}),
                             [f"core/src/protocol/paxos/x.cpp:1: paxos/ may not include {name}"])


if __name__ == "__main__":
    unittest.main()
