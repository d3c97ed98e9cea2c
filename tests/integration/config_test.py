#!/usr/bin/env python3
"""The configuration file of the servers, through --check-config."""
import codecs
import os
import pathlib
import re
import subprocess
import sys
import tomllib
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "tests"))
from docs.reference_headers import public_headers  # noqa: E402
from support.processes import PATIENCE, ProcessCase  # noqa: E402

CALCULATOR = (os.environ["SYNOD_CALCULATOR"], "node")
NODE = 'id = 2\nmembers = ["1=a:7101", "2=b:7101"]\nclients = ":7201"\ndata_dir = "data"\n'


class Case(ProcessCase):
    program, base = CALCULATOR, NODE

    def run_with(self, content, *flags):
        (self.folder / "node.toml").write_bytes(content.encode() if isinstance(content, str) else content)
        return subprocess.run([*self.program, "--config", "node.toml", "--check-config", "--insecure", *flags],
                              cwd=self.folder, capture_output=True, text=True, timeout=PATIENCE, check=False)

    def printed(self, content, *flags):
        done = self.run_with(content, *flags)
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        return done.stdout

    def applied(self, content, *flags):
        return tomllib.loads(self.printed(self.base + content, *flags))

    def expect_refusal(self, content, text, *flags):
        done = self.run_with(content, *flags)
        self.assertEqual((done.returncode, done.stdout), (2, ""), content)
        self.assertIn(text, done.stderr)
        return done.stderr

    def test_the_output_is_a_file_that_gives_itself(self):
        printed = self.printed(self.base)
        self.assertEqual(self.printed(printed), printed)
        self.assertEqual(os.listdir(self.folder), ["node.toml"])


class Calculator(Case):
    def test_a_flag_overrides_set_which_overrides_the_file(self):
        content = 'name = "file"\njoin = true\n[tuning]\nquorum_timeout = "1500ms"\n[limits]\nentry_bytes_max = "2 MiB"'
        applied = self.applied(content)
        self.assertEqual((applied["name"], applied["join"], applied["tuning"]["quorum_timeout"],
                          applied["limits"]["entry_bytes_max"]), ("file", True, "1.5s", "2MiB"))
        self.assertEqual(self.applied(content, "--set", "name=set")["name"], "set")
        applied = self.applied(content, "--name", '東京 "a\\b"', "--set", "name=set", "--join=false", "--lease", "2s")
        self.assertEqual((applied["name"], applied["join"], applied["decorations"]["master_leases"]),
                         ('東京 "a\\b"', False, {"duration": "2s"}))

    def test_each_way_to_save_the_file_gives_the_same(self):
        content = NODE + 'name = "大阪"\n[log]\nlevel = "error"'
        windows = content.replace("\n", "\r\n")
        expected = self.printed(content)
        for saved in (windows, codecs.BOM_UTF8 + windows.encode(),
                      content.replace('["1=a:7101", "2=b:7101"]', '" 1 = a:7101 , 2=b:7101 "')):
            self.assertEqual(self.printed(saved), expected)

    def test_another_encoding_is_named(self):
        content = NODE + 'name = "Zürich"\n'
        for saved in content.encode("utf-16"), content.encode("utf-16-le"), content.encode("latin-1"):
            self.expect_refusal(saved, "save it as UTF-8")
        self.expect_refusal(content.replace("\n", "\r").encode(), "CR alone")

    def test_a_mistake_is_named_with_its_line(self):
        for content, text in (
                ("[tuning]\nquorum_timout = '1s'",
                 "line 6: there is no setting tuning.quorum_timout: did you mean tuning.quorum_timeout?"),
                ("[log]\nmonitor = ':1'", "put monitor above the first [section]"),
                ("[tunning]", "line 5: there is no setting tunning"),
                ("tls = 'certs'", "tls is a section"),
                ("found_alone = 'no'", "needs true or false"),
                ("founding_delay = 5", "with its unit"),
                ("founding_delay = '5'", 'line 5: founding_delay needs a time such as 500ms'),
                ("founding_delay = 5s", "line 5, column"),
                ("limits.window_max = -1", "needs a number from 1 to"),
                ("limits.entry_bytes_max = '4GiB'", "to 4294967295 bytes"),
                ("limits.entry_bytes_max = '8MiB'", "frame_bytes_max must be at least"),
                ("listen = 'a:1 b:2'", "needs HOST:PORT"),
                ("peers = ['3=c:1', '3=d:1']", "with each node once"),
                ("weights = ['3=2']", "node 3, which is not a member"),
                ("users = []", "users needs a list"),
                ("users = ['ann']", "--users needs --tls"),
                ("tls.key = 'key'", "TLS needs tls.directory"),
                ("backup.interval = '1h'", "needs a backup_directory"),
                ("backup.directory = './data/'", "backup.directory is the journal's directory"),
                (f"admin = '{'s' * 107}'", "at most 106 bytes"),
                ("decorations.snapshots.entries = 5", "add snapshots to decorations.with"),
                ("a" + ".a" * 100_000 + " = 1", "too many dots"),
                ("x = [\n" + ("{" + "a." * 1900 + "a = [\n") * 120 + "]}\n" * 120 + "]", "nest too deeply"),
                ("x = [\n" + ("{b = [\n], " + "a." * 1900 + "a = [\n") * 120 + "]}\n" * 120 + "]", "nest too deeply"),
                ("x = " + "[" * 100_000, "this is not TOML")):
            self.expect_refusal(NODE + content, text)
        self.expect_refusal(NODE, "two members have the address a:1", "--cluster", "1=a:1,2=a:1")
        self.printed(NODE, "--cluster", "1=239.1.1.1:1,2=239.1.1.1:1", "--admin", "s" * 106, "--backups", "data2",
                     "--transport", "multicast")
        self.expect_refusal("", "--id is required, or id in the configuration file")
        self.expect_refusal(NODE, "--set: there is no setting idd", "--set", "idd=1")
        self.assertNotIn("hunter2", self.expect_refusal(NODE + "users = ['ann:hunter2']", "users needs"))

    def test_each_option_has_a_key(self):
        printed = self.printed(NODE, "--with", "all")
        keys = {section: set(re.findall(r"(?m)^(?:# )?(\w+) ", body))
                for section, body in re.findall(r"(?ms)^\[([\w.]+)\]$(.*?)(?=^\[|\Z)", "[node]\n" + printed)}
        sections = {"NodeOptions": "node", "Tuning": "tuning", "Limits": "limits", "QuorumPolicy": "quorum",
                    "BackupOptions": "backup", "ClientPortOptions": "client_port", "WatchOptions": "watch",
                    "WindowControl::Options": "decorations.window", "HttpOptions": "http" in keys and "http"}
        # These are code, or have other names.
        others = {"node": "cluster policy limits tuning voter log backup backup_directory backup_interval "
                          "recording_directory recording_bytes watch fails_over_early",
                  "watch": "notes_directory group on_stall",
                  "client_port": "tls users allow_plain current_users http", "http": "protocol allow_plain",
                  "decorations.heartbeats": "make_entry"}
        for header, parsed in public_headers(ROOT).items():
            for options in parsed.structs_of_options():
                struct, fields = options.name, [field.name for field in options.fields]
                is_decoration = header.startswith("decorations/") and struct.endswith("::Options")
                if section := sections.get(struct, is_decoration and header.removesuffix(".hpp").replace("/", ".")):
                    self.assertEqual(set(fields) - keys[section], set(others.get(section, "").split()), struct)

    def test_the_file_of_the_package_works_with_and_without_its_examples(self):
        shipped = (ROOT / "examples/calculator/deploy/config.toml").read_text()
        self.assertEqual(self.printed(NODE + shipped), self.printed(NODE))
        for words in "init certs sums", "node certs 1 2":
            subprocess.run([os.environ["SYNOD_COMMAND"], "cert", *words.split()], cwd=self.folder, check=True)
        examples = re.sub(r"(?m)^#(?=\w)", "", shipped)
        applied = tomllib.loads(self.printed(examples, "--data", "data", "--tls", "certs/node-1"))
        self.assertEqual((applied["backup"]["keep"], applied["users"]), (24, ["not shown"]))
        wrong = self.run_with(examples, "--data", "data", "--tls", "certs/node-2")
        self.assertEqual(wrong.returncode, 3)
        self.assertIn("the certificate names node 2", wrong.stderr)


class LongStore(Case):
    program = (os.environ.get("SYNOD_STORE"),)

    def test_its_own_flags_override_the_keys_that_they_stand_for(self):
        applied = self.applied("store.max_memory_mib = 7\ntuning.quorum_timeout = '3s'", "--leader-timeout", "200")
        self.assertEqual((applied["store"]["max_memory_mib"], applied["tuning"]["quorum_timeout"]), (7, "200ms"))

    def test_it_reads_by_a_lease_only_if_it_is_told_to(self):
        self.assertNotIn("master_leases", self.applied("")["decorations"])
        self.assertIn("master_leases", self.applied("", "--with", "master_leases")["decorations"])


class LongChat(Case):
    program, base = (os.environ.get("SYNOD_CHAT_SERVER"),), "id = 0\nport = 7201\ncount = 3\n"

    def test_the_tuning_follows_the_timeout_unless_it_is_given(self):
        tuning = self.applied("tuning.idle_interval = '3s'", "--timeout", "500")["tuning"]
        self.assertEqual((tuning["quorum_timeout"], tuning["campaign_timeout"], tuning["idle_interval"]),
                         ("500ms", "300ms", "3s"))


if __name__ == "__main__":
    unittest.main()
