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


class Session(SqlCase):
    def setUp(self):
        super().setUp()
        self.make_file(SCHEMA)
        self.found()

    def test_it_has_the_effects_that_it_has_in_plain_sqlite(self):
        self.assertEqual(self.sql(SESSION), (0, "0|1\n4|3.0|100000.0|0.3\n", ""))
        with contextlib.closing(sqlite3.connect(self.file)) as plain:
            plain.executescript(SESSION)
            self.assertEqual(self.dumps(), [dump_of(plain)] * 3)

    def test_what_would_differ_fails_and_says_what_to_write(self):
        before = self.dumps()
        for text, advice in [("INSERT INTO changes VALUES (Last_Insert_RowId ())", "put BEGIN before"),
                             ("SELECT changes()", "put BEGIN before"),
                             ("BEGIN; DELETE FROM parents WHERE id > last_insert_rowid(); COMMIT", "put BEGIN before"),
                             ("BEGIN; DELETE FROM changes; SELECT last_insert_rowid(); COMMIT", "put BEGIN before"),
                             ("BEGIN; INSERT OR IGNORE INTO parents VALUES (1, 'again'); "
                              "INSERT INTO changes VALUES (last_insert_rowid()); COMMIT", "put BEGIN before"),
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

    def test_a_query_may_look_at_a_large_value_and_at_the_list_of_tables(self):
        text = """UPDATE parents SET name = hex(zeroblob(1e5)) WHERE id = 2;
                  SELECT id FROM parents WHERE name LIKE '0%';
                  SELECT type FROM pragma_table_list WHERE name = 'names'"""
        self.assertEqual(self.sql(text), (0, "2\nview\n", ""))

    def test_a_long_transaction_is_not_split_in_a_savepoint_and_says_what_a_rollback_leaves(self):
        rows = f"INSERT INTO parents (name) VALUES ('{'x' * 100_000}');" * 4
        text = f"BEGIN; SAVEPOINT a; {rows} ROLLBACK TO a; COMMIT; SELECT count(*) FROM parents"
        self.assertEqual(self.cluster.run("--in-parts", lines=text), (0, "2\n", ""))
        self.assertIn("only the last part", self.cluster.run("--in-parts", lines=f"BEGIN; {rows} ROLLBACK")[2])
        self.assertIn("earlier parts stay", self.cluster.run("--in-parts", lines=f"BEGIN; {rows}")[2])


if __name__ == "__main__":
    unittest.main()
