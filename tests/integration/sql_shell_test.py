#!/usr/bin/env python3
"""The shell of examples/sql makes entries of a session, and must not change its meaning without a word."""
import contextlib
import sqlite3
import unittest

from sql_test import SqlCase
from sql_workload import dump_of

SCHEMA = """CREATE TABLE parents (id INTEGER PRIMARY KEY, name); INSERT INTO parents VALUES (1, 'a'), (2, 'b');
            CREATE TABLE changes (parent REFERENCES parents); INSERT INTO changes VALUES (1);
            CREATE VIEW names AS SELECT name FROM parents"""
SESSION = """
SAVEPOINT "Outer"; DELETE FROM parents; SAVEPOINT inner; RELEASE inner; /* RELEASE outer; */
ROLLBACK TRANSACTION TO SAVEPOINT outer; INSERT INTO parents (name) VALUES ('changes()'); RELEASE outer;
BEGIN; DELETE FROM changes; SELECT count(*), changes() FROM changes; ROLLBACK;
BEGIN; INSERT INTO parents (name) VALUES ('d'); INSERT INTO changes (parent) VALUES (last_insert_rowid()); END;
BEGIN; INSERT OR IGNORE INTO parents SELECT * FROM parents;
INSERT INTO changes (parent) SELECT last_insert_rowid() WHERE changes() > 0; END;
BEGIN TRANSACTION named; DELETE FROM changes; ROLLBACK TRANSACTION named;
INSERT INTO changes (parent) VALUES (2);
PRAGMA legacy_alter_table = ON;
BEGIN; CREATE TABLE fresh (id INTEGER PRIMARY KEY, name NOT NULL); INSERT INTO fresh SELECT * FROM parents;
DROP TABLE parents; ALTER TABLE fresh RENAME TO parents; COMMIT;
SELECT count(*), 3.0, 1e5, 0.1 + 0.2 FROM names;
"""


class ShellCase(SqlCase):
    def setUp(self):
        super().setUp()
        self.make_file(SCHEMA)
        self.found()


class Session(ShellCase):
    def test_it_has_the_effects_that_it_has_in_plain_sqlite(self):
        self.assertEqual(self.sql(SESSION), (0, "0|1\n4|3.0|100000.0|0.3\n", ""))
        with contextlib.closing(sqlite3.connect(self.file)) as plain:
            plain.executescript(SESSION)
            self.assertEqual(self.dumps(), [dump_of(plain)] * 3)

    def test_what_would_differ_fails_and_says_what_to_write(self):
        before = self.dumps()
        for text, advice in [("SELECT changes()", "between BEGIN and COMMIT"),
                             ("CREATE TEMP TABLE parents (id)", "between BEGIN and COMMIT"),
                             (".headers off\nBEGIN;\nDELETE FROM changes;\nROLLBACK;", "no dot commands"),
                             (".bail on\n.quit\nDELETE FROM changes;", "In: .bail on"),
                             ("PRAGMA case_sensitive_like = ON", "In: PRAGMA case_sensitive_like"),
                             ("SAVEPOINT a; DELETE FROM changes", "has no COMMIT"),
                             ("DROP TABLE parents", "in one transaction")]:
            status, output, complaint = self.sql(text)
            self.assertEqual((status, output), (1, ""), text)
            self.assertIn(advice, complaint)
        self.assertEqual(self.dumps(), before)

    def test_pragmas_of_the_keys_last_as_long_as_in_plain_sqlite(self):
        defer = "PRAGMA defer_foreign_keys = ON; "
        child_first = "BEGIN; INSERT INTO changes VALUES (7); INSERT INTO parents (id) VALUES (7); COMMIT"
        for text, status in [("BEGIN; PRAGMA foreign_keys = OFF; COMMIT; " + child_first, 1),
                             (defer + "BEGIN; COMMIT; " + child_first, 1), (defer + child_first, 0)]:
            self.assertEqual(self.sql("PRAGMA foreign_keys = ON; " + text)[0], status, text)

    def test_inserts_share_entries_but_each_has_its_own_result(self):
        lines = [f"INSERT INTO parents VALUES ({1 if key % 100 == 0 else key}, last_insert_rowid()) RETURNING name;\n"
                 for key in range(3, 1003)]
        with contextlib.closing(sqlite3.connect(self.file, isolation_level=None)) as plain:
            expected = ""
            for line in lines:
                with contextlib.suppress(sqlite3.IntegrityError):
                    expected += f"{plain.execute(line).fetchall()[0][0]}\n"
        before = int(self.nodes[0].status()["round"])
        self.assertEqual(self.sql("".join(lines)), (1, expected, "error: UNIQUE constraint failed: parents.id\n" * 10))
        self.assertLess(int(self.nodes[0].status()["round"]) - before, 500)

    def test_a_later_insert_does_not_mend_a_deferred_key(self):
        text = """PRAGMA foreign_keys = ON; CREATE TABLE late (parent REFERENCES parents DEFERRABLE INITIALLY DEFERRED);
                  INSERT INTO late VALUES (1); INSERT INTO late VALUES (7); INSERT INTO parents (id) VALUES (7);
                  SELECT parent FROM late"""
        self.assertEqual(self.sql(text)[:2], (1, "1\n"))

    def test_a_query_may_look_at_a_large_value_and_at_the_list_of_tables(self):
        text = """UPDATE parents SET name = hex(zeroblob(1e5)) WHERE id = 2;
                  SELECT id FROM parents WHERE name LIKE '0%';
                  SELECT type FROM pragma_table_list WHERE name = 'names'"""
        self.assertEqual(self.sql(text), (0, "2\nview\n", ""))

    def test_a_query_that_fails_is_not_repeated_as_an_entry(self):
        # As an entry, it would succeed.
        status, output, complaint = self.sql("PRAGMA synod_bytes_max = 0; SELECT length(zeroblob(999000000))")
        self.assertEqual((status, output), (1, ""))
        self.assertIn("in an entry instead", complaint)

    def test_a_long_transaction_is_not_split_in_a_savepoint_and_says_what_a_rollback_leaves(self):
        rows = f"INSERT INTO parents (name) VALUES ('{'x' * 100_000}');" * 4
        text = f"BEGIN; SAVEPOINT a; {rows} ROLLBACK TO a; COMMIT; SELECT count(*) FROM parents"
        self.assertEqual(self.cluster.run("--in-parts", lines=text), (0, "2\n", ""))
        self.assertIn("only the last part", self.cluster.run("--in-parts", lines=f"BEGIN; {rows} ROLLBACK")[2])
        self.assertIn("earlier parts stay", self.cluster.run("--in-parts", lines=f"BEGIN; {rows}")[2])


class LongSession(ShellCase):
    def test_a_value_of_many_megabytes_can_be_read(self):
        self.assertEqual(self.sql("UPDATE parents SET name = hex(zeroblob(1e7)) WHERE id = 2"), (0, "", ""))
        status, output, complaint = self.sql("SELECT name FROM parents WHERE id = 2")
        self.assertEqual((status, output.count("0"), complaint), (0, 20_000_000, ""))

    def test_a_value_that_no_entry_can_hold_gets_advice(self):
        half = "0" * 600_000
        for text, status in ((f"'{half}\n{half}'", 1), (f"'{half}{half}'", 3)):
            said = self.sql(f"INSERT INTO changes VALUES ({text})")
            self.assertEqual(said[0], status)
            self.assertIn("synod-sqlite found", said[2])

    def test_a_statement_without_a_bound_fails_alone(self):
        before = self.dumps()
        endless = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) "
        for text in (endless + "INSERT INTO changes SELECT zeroblob(40000) FROM n",
                     "CREATE TABLE huge AS " + endless + "SELECT zeroblob(40000) FROM n",
                     "UPDATE parents SET name = randomblob(999000000)"):
            status, _, complaint = self.sql(text)
            self.assertEqual(status, 1, complaint)
            self.assertIn("PRAGMA synod_bytes_max", complaint)
        self.assertEqual(self.dumps(), before)
        self.assertEqual(self.sql("INSERT INTO changes VALUES (2) RETURNING parent"), (0, "2\n", ""))

    def test_what_is_left_open_at_the_top_of_a_long_script_gets_a_short_complaint(self):
        rest = "INSERT INTO changes VALUES (1234567890);\n" * 200_000  # Quadratic time would be hours.
        for first, advice in (("SELECT 1;\nINSERT INTO changes VALUES ('oops);\n", "the quote in line 2"),
                              ("SELECT 1;\nCREATE TRIGGER r AFTER INSERT ON parents BEGIN\n", "see --in-parts")):
            status, output, complaint = self.sql(first + rest)
            self.assertEqual((status, output), (1, "1\n"))
            self.assertIn(advice, complaint)
            self.assertLess(len(complaint), 1000)


if __name__ == "__main__":
    unittest.main()
