#!/usr/bin/env python3
"""Writes the archives of 0.4 that began with an older release. SYNOD_PREFIX and SYNOD_BUILD name 0.4.

*-format-9-killed          A cluster of 0.3 that 0.4 has continued without an upgrade.
sql-format-9-to-10-behind  A SQL log that crosses the upgrade, with statements whose results differ between the formats.
steps-labelled-*           Entries with labels, which a program for 0.1 wrote through 0.4. Some are repeats, one has
                           expired, and some are for a component.
steps-unmigrated           A directory of 0.1 whose state has a component.
steps-migrated             That directory after the migration of 0.4, with further entries but the snapshot of 0.1.

STEPS_0_1 and STEPS_0_4 name freeze/steps_0_1.cpp of the Git history, built with 0.1 and with 0.4.
"""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
import data  # noqa: E402
from case import PATIENCE, V0_3, free_ports, local, path_of  # noqa: E402
from data_latest import PLANS, Keeping  # noqa: E402
from data_tallies import IDENTITY, SKIPS, WORDS, then_in  # noqa: E402
from services import Shards, Sql  # noqa: E402
from stored_test import Unpacking  # noqa: E402
from tallies import Tally  # noqa: E402

# Each takes effect in only one of the formats 9 and 10.
RULES = ["INSERT INTO rules VALUES ({}, length(zeroblob(1e8)));",
         "INSERT INTO rules VALUES ({}, sqlite_compileoption_used('x'));",
         "BEGIN; CREATE TEMP TABLE u (a); INSERT INTO rules VALUES ({}, 'temporary'); COMMIT;"]
# The ids are in hexadecimal. Their order is not that of the steps, and they have large and small halves.
EARLY = "1@fedcba9876543210:1 2@5:ffffffffffffffff 2@5:ffffffffffffffff mark@9:1 mark@9:1 4@10000:2 8".split()
LATE = "16@0:3 1@fedcba9876543210:1 32@ffff:1 32@ffff:1 mark@9:1 mark@9:2 64@123456789abcdef0:fedcba9876543210".split()
LAST = "128@7:7 16@0:3 2@5:ffffffffffffffff expired@8:8 mark@9:3".split()


class FromFormat9(Keeping, Unpacking):
    def continue_0_3(self, kind):
        service = kind(self)
        self.unpack(V0_3, f"{kind.name}-stopped")
        self.adopt(*service.journals)
        service.start()
        return service

    def expect_format(self, service, number):
        self.assertEqual(service.admin("status")["version"], f"{number}/0")

    def test_tally(self):
        tally = self.continue_0_3(Tally)
        self.assertEqual(tally.talk(1, 0, "ann", "carl"), ["ok"] * 2)
        tally.admin("snapshot", number=2)
        self.assertEqual(tally.skip(0, "throw-again"), ["failed"])
        self.assertEqual(tally.talk(1, 0, "bob"), ["ok"])
        self.expect_format(tally, 9)
        questions = {"identity": IDENTITY + SKIPS, "contents": data.lines(f"count 0 {WORDS}"), "then": then_in(0)}
        self.finish(tally, "tally-format-9-killed", questions, [[["4", "3", "2", "0", "0"]] * 3])

    def test_groups(self):
        shards = self.continue_0_3(Shards)
        shards.ask(["add", "1-4"])
        shards.admin("--group", 3, "snapshot")
        shards.ask(["add", "2-3"])
        self.expect_format(shards, 9)
        questions = {"identity": IDENTITY} | {part: PLANS[Shards][part] for part in ("contents", "then")}
        self.finish(shards, "shards-server-format-9-killed", questions)

    def cross_the_upgrade(self, sql):
        """Returns whether the kill came before the snapshot that follows an upgrade, and that replaces the log."""
        snapshots = set(self.folder.glob("data/snapshot-*"))
        shells = {number: [self.spawn(path_of("synod-sql"), "--connect", local(sql.port), stdin=subprocess.PIPE,
                                      stderr=subprocess.DEVNULL, text=True) for _ in RULES] for number in (9, 10)}
        self.expect_format(sql, 9)
        for number, own in shells.items():
            if number == 10:
                self.assertEqual(sql.admin("upgrade")["version"], "10/0")
            for shell, text in zip(own, RULES):
                shell.communicate(text.format(number), PATIENCE)
        sql.kill()
        return set(self.folder.glob("data/snapshot-*")) == snapshots

    def test_sql(self):
        """The database is from before the entries of both formats, so a node must apply all of them again."""
        for _ in range(20):
            self.setUp()
            sql = self.continue_0_3(Sql)
            sql.ask(["CREATE TABLE rules (format, result);"])
            sql.stop()
            older = self.database_files()
            sql.start()
            if self.cross_the_upgrade(sql):
                break
        self.put_back(older)
        self.keep("sql-format-9-to-10-behind", "data")
        before = json.loads((V0_3.folder / "data/expected.json").read_text())["sql-stopped"]["contents"]
        questions = {"identity": IDENTITY, "contents": [["SELECT * FROM rules;"], *(each for each, _ in before)],
                     "then": PLANS[Sql]["then"]}
        known = ["9|100000000\n9|0\n10|temporary\n", *(answer for _, answer in before)]
        self.ask_again(sql, "sql-format-9-to-10-behind", questions, known)


class FromAProgramFor01(Keeping):
    def setUp(self):
        super().setUp()
        self.address = local(free_ports(1)[0])

    def steps(self, release, *words):
        return self.call(os.environ[f"STEPS_{release}"], self.address, "data", *words,
                         status=-9 if "kill" in words else 0)

    def migrate(self):
        self.synod("migrate", "data", "--into", "new")
        shutil.rmtree(self.folder / "data")
        (self.folder / "new/node-1").rename(self.folder / "data")

    def note(self, name, total, marks):
        shown, rest = self.steps("0_4", "show").strip().split(" ", 1)
        self.assertEqual([shown, rest.split()[0]], [f"sum={total}", f"marks={marks}"])
        self.expect(name, {"sum": total, "rest": rest})

    def test_labels(self):
        for name, middle in (("steps-labelled-log", ()), ("steps-labelled-snapshot", ("snapshot",))):
            self.setUp()
            self.steps("0_4", *EARLY, *middle, *LATE, *LAST, "kill")
            self.keep(name, "data")
            self.note(name, 255, 9)

    def test_components(self):
        self.steps("0_1", *EARLY, "snapshot", *LATE)
        self.keep("steps-unmigrated", "data")
        self.migrate()
        self.note("steps-unmigrated", 127, 6)
        self.steps("0_4", *LAST)
        self.keep("steps-migrated", "data")
        self.note("steps-migrated", 255, 9)


if __name__ == "__main__":
    unittest.main()
