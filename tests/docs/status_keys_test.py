#!/usr/bin/env python3
"""The manual explains every key that `synod status` can print, and no other.

The keys are read from the sources, because many of them appear only during a fault.
"""
import pathlib
import re
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
NODE = (ROOT / "core/optional/client/admin/status_line.cpp").read_text(encoding="utf-8")
GROUPS = (ROOT / "core/optional/groups/admin/census_lines.cpp").read_text(encoding="utf-8")
CONDITIONS = (ROOT / "core/optional/groups/admin/census.hpp").read_text(encoding="utf-8")
PAGE = (ROOT / "docs/reference/command.md").read_text(encoding="utf-8")


def function(name, source):
    return re.search(rf"(?ms)^std::string {name}\(.*?^\}}", source)[0]


def printed_keys(node=NODE, groups=GROUPS, conditions=CONDITIONS):
    """A key that ends with a node's id ends with N here."""
    of_status = node.replace(function("failed_entry_line", node), "")  # That is the answer to `synod failure`.
    keys = {key + "N" * bool(plus) for key, plus in re.findall(r'add_pair\(\s*line,\s*"(\w+)"( \+)?', of_status)}
    keys.update(re.findall(r'pair_of\(\s*"(\w+)"', function("sums_of", groups)))
    names = re.search(r"kConditionNames = \{(.*?)\}", conditions, re.S)[1]
    return keys | {"groups_" + name.replace("-", "_") for name in re.findall(r'"(.*?)"', names)}


def explanations(page=PAGE):
    """The meaning of each key that has one in the section's tables."""
    section = re.search(r"(?ms)^## Status keys$(.*?)^## ", page)[1]
    return {key: meaning for keys, meaning in re.findall(r"(?m)^\| (`[^|]*) \| (\S.*) \|$", section)
            for key in re.findall(r"`(\w+)`", keys)}


class StatusKeys(unittest.TestCase):
    def test_every_key_is_explained(self):
        self.assertEqual(printed_keys() - explanations().keys(), set())

    def test_every_explained_key_is_printed(self):
        self.assertEqual(explanations().keys() - printed_keys(), set())

    def test_every_part_of_a_peer_is_explained(self):
        parts = re.findall(r'",(\w+):?"', function("peer_text", NODE))
        self.assertIn("heard_ms", parts)
        self.assertEqual([part for part in parts if f"`{part}`" not in explanations()["peerN"]], [])

    def test_a_new_key_is_seen(self):
        keys = printed_keys(NODE.replace('"sessions"', '"a"'), GROUPS.replace('"moves_open"', '"b"'),
                            CONDITIONS.replace('"awake"', '"c-d"'))
        self.assertEqual(keys - printed_keys(), {"a", "b", "groups_c_d"})


if __name__ == "__main__":
    unittest.main()
