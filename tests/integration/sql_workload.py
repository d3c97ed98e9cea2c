"""Random transactions and scripts for sql_test.py, and plain SQLite to compare them with."""
import random
import sqlite3

SCHEMA = """
CREATE TABLE teams (id INTEGER PRIMARY KEY AUTOINCREMENT, name UNIQUE,
                    boss REFERENCES people DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE people (id INTEGER PRIMARY KEY, team REFERENCES teams ON DELETE CASCADE, score CHECK (score >= 0),
                     token, since DEFAULT CURRENT_TIMESTAMP, changed);
CREATE INDEX scores ON people (score);
CREATE TABLE notes (id INTEGER PRIMARY KEY, person REFERENCES people ON DELETE SET NULL, body);
CREATE VIRTUAL TABLE search USING fts5 (body, content=notes, content_rowid=id);
CREATE TRIGGER noted AFTER INSERT ON notes BEGIN INSERT INTO search (rowid, body) VALUES (new.id, new.body); END;
CREATE TRIGGER erased AFTER DELETE ON notes BEGIN
  INSERT INTO search (search, rowid, body) VALUES ('delete', old.id, old.body); END;
CREATE TRIGGER scored AFTER UPDATE OF score ON people BEGIN
  SELECT RAISE(ROLLBACK, 'too large') WHERE new.score > 12;
  UPDATE people SET changed = datetime('now') WHERE id = new.id; END;
INSERT INTO teams VALUES (1, 'first', 1);
INSERT INTO people VALUES (1, 1, 0, 0, 'long ago', NULL);
"""
WORDS = "amber birch cedar delta ember fjord grove".split()
# {n} is a small number, {w} a word, and {t} one of the tables that come and go. Only one statement draws, and shows it.
STATEMENTS = [
    "INSERT INTO teams (name) VALUES ('{w}{n}') RETURNING id", "INSERT OR ROLLBACK INTO teams (name) VALUES ('{w}')",
    "INSERT INTO people (team, score, token) SELECT max(id), {n}, random() FROM teams RETURNING 'drew', token",
    "INSERT INTO people (team, score) VALUES ({n}, {n} - 1)", "UPDATE teams SET boss = {n} WHERE id = {n}",
    "INSERT OR IGNORE INTO people (id, score) VALUES ({n}, 0)",
    "UPDATE people SET score = score + {n} WHERE id % 9 = {n}",
    "DELETE FROM teams WHERE id % 20 = {n}", "DELETE FROM people WHERE id = {n}",
    "DELETE FROM notes WHERE id % 11 = {n}",
    "INSERT INTO notes (person, body) SELECT id, '{w} {w} {w}' FROM people ORDER BY id LIMIT {n}",
    "SELECT rowid FROM search WHERE search MATCH '{w}' ORDER BY rank, rowid LIMIT 3",
    "SELECT count(*) FROM search WHERE search MATCH '{w} AND'", "INSERT INTO search (search) VALUES ('optimize')",
    "SELECT last_insert_rowid(), changes()", "SAVEPOINT s", "ROLLBACK TO s", "PRAGMA user_version = {n}",
    "ANALYZE people", "PRAGMA cache_size = -{n}000", "PRAGMA busy_timeout = {n}00",
    "SELECT length(printf('%s %.*c', name, {n} * 40000, '.')) FROM teams ORDER BY id LIMIT 2",
    "UPDATE people SET token = round(exp(score) + pow(1.5, {n}) * sin(id) + ln(id), 3) WHERE id % 7 = {n}",
    "CREATE TEMP TABLE IF NOT EXISTS kept AS SELECT id FROM people WHERE score > {n}", "SELECT count(*) FROM kept",
    "CREATE TABLE IF NOT EXISTS {t} (id INTEGER PRIMARY KEY, a UNIQUE, team REFERENCES teams ON UPDATE CASCADE)",
    "CREATE TABLE IF NOT EXISTS {t} (id, a PRIMARY KEY, team) WITHOUT ROWID", "DROP TABLE IF EXISTS {t}",
    "INSERT INTO {t} (a) VALUES ('{w}') ON CONFLICT (a) DO UPDATE SET a = a || {n}",
    "ALTER TABLE {t} ADD COLUMN {w} DEFAULT {n}",
    "REPLACE INTO {t} (a, team) SELECT hex(zeroblob(id * 300)), id FROM teams ORDER BY id",
    "CREATE TRIGGER IF NOT EXISTS {w} AFTER INSERT ON {t} BEGIN UPDATE people SET score = {n} WHERE id = {n}; END"]
REBUILD = ["CREATE TABLE fresh (id INTEGER PRIMARY KEY AUTOINCREMENT, name UNIQUE NOT NULL, "
           "boss REFERENCES people DEFERRABLE INITIALLY DEFERRED)",
           "INSERT INTO fresh SELECT * FROM teams", "DROP TABLE teams", "ALTER TABLE fresh RENAME TO teams"]


# For whole scripts, which the sqlite3 shell runs too. No statement fails inside a transaction, because that would undo
# all of it on a cluster.
SCRIPT_SCHEMA = """
CREATE TABLE orders (id INTEGER PRIMARY KEY, name UNIQUE);
CREATE TABLE "it's; --" (how, "buyer's order" DEFAULT (last_insert_rowid()), [a"b;] DEFAULT (changes()));
CREATE VIEW fresh AS SELECT how FROM "it's; --";
CREATE TRIGGER add_item INSTEAD OF INSERT ON fresh BEGIN
  INSERT INTO "it's; --" VALUES (new.how, last_insert_rowid(), changes()); END;
CREATE TABLE photos (image); INSERT INTO photos VALUES (zeroblob(600000)), (zeroblob(2000000));
CREATE TABLE survey (""" + ", ".join(f"q{number}" for number in range(210)) + "); INSERT INTO survey (q0) VALUES (1)"
SCRIPT_WRITES = [
    "INSERT OR IGNORE INTO orders (name) VALUES ('{w}{n}');", "INSERT INTO fresh VALUES ('{w}; -- /*');",
    """INSERT INTO "it's; --" (how) VALUES ('two\n.lines''{w}');""", "UPDATE orders SET id = id WHERE id % 3 = {n};",
    """INSERT INTO `it's; --` (how, "buyer's order") VALUES (total_changes(), last_insert_rowid());""",
    "WITH few AS (SELECT id FROM orders LIMIT {n}) /* ; */ INSERT INTO fresh SELECT id FROM few; -- it's done",
    "DELETE FROM orders WHERE id % 10 = {n}\ngo", "DROP TRIGGER IF EXISTS {w};",
    "CREATE TRIGGER IF NOT EXISTS {w} AFTER DELETE ON orders BEGIN\n  SELECT CASE 1 WHEN 1 THEN ';' END;\n"
    "  INSERT INTO fresh VALUES ('end;');\nEND;"]
SCRIPT_QUERIES = [
    "SELECT count(*), max(id) FROM orders;", "SELECT * FROM survey;", "VALUES ({n}), (round(cosh({n}), 2));",
    "SELECT length(printf('%s.', hex(image))), hex(substr(image, 599999, {n})) FROM photos;",
    "SELECT hex(image) FROM photos WHERE rowid = 1 AND {n} = 0;",
    " UNION ALL ".join(["SELECT {n}"] * 60) + ";",
    "SELECT count(*) FROM survey WHERE " + " OR ".join(["(q0 = {n} AND q1 IS NULL)"] * 250) + ";",
    "SELECT count(*) FROM orders WHERE name NOT LIKE '" + "a" * 300 + "%';",
    "PRAGMA integrity_check;", "PRAGMA table_info(orders);", "PRAGMA synchronous = NORMAL;",
    "PRAGMA busy_timeout = {n};"]
SCRIPT_NOISE = [".headers off", "# it's a remark", "-- BEGIN;", "/* COMMIT;\n'*/", ";", "EXPLAIN QUERY PLAN BEGIN;",
                "INSERT INTO orders (name) VALUES ('{w}');", "SELECT * FROM nowhere;", "SELEKT 1;"]
SCRIPT_FRAMES = [
    ("BEGIN;", "COMMIT;"), ("begin immediate transaction;", "END;"), ("BEGIN;", "ROLLBACK;"),
    ('SAVEPOINT "a;b";', "RELEASE [A;B];"), ("SAVEPOINT 'to';", "ROLLBACK TO `to`; RELEASE SAVEPOINT \"to\";"),
    ("BEGIN; SELECT last_insert_rowid(), changes(), total_changes();", "COMMIT;"),
    ("BEGIN; CREATE TEMP TABLE saved AS SELECT * FROM orders;",
     "SELECT count(*) FROM saved; DROP TABLE saved; COMMIT;")]


class Workload:
    def __init__(self, seed):
        self.draw = random.Random(seed)

    def fill(self, statement):
        choices = {"{n}": range(10), "{w}": WORDS, "{t}": ("x", "y", "z")}
        for mark, values in choices.items():
            while mark in statement:
                statement = statement.replace(mark, str(self.draw.choice(values)), 1)
        return statement

    def next_transaction(self):
        """Whether foreign keys are on, and the statements. The first one shows the time."""
        is_migration = self.draw.random() < 0.03
        chosen = REBUILD if is_migration else self.draw.choices(STATEMENTS, k=self.draw.randint(1, 4))
        chosen = sorted(chosen, key=lambda each: each.startswith("ANALYZE"))  # On a cluster, it resets changes().
        fresh = "PRAGMA synod_counters = '0 0 0'"  # As in a new connection, which plain SQLite gets.
        return not is_migration, ["SELECT datetime('now')", fresh, *map(self.fill, chosen)]

    def next_script(self, steps):
        """A session with statements of their own, transactions, and what else people have in their files."""
        lines = []
        for _ in range(steps):
            kind = self.draw.choice((SCRIPT_WRITES, SCRIPT_WRITES, SCRIPT_QUERIES, SCRIPT_NOISE, SCRIPT_FRAMES))
            chosen = self.draw.choice(kind)
            if kind is SCRIPT_FRAMES:
                lines += [chosen[0], *self.draw.choices(SCRIPT_WRITES, k=self.draw.randint(0, 3)), chosen[1]]
            else:
                lines.append(chosen)
        return "".join(self.fill(line) + "\n" for line in lines)


class Plain:
    """Each transaction has a new connection, with the time and the random numbers that the cluster has shown."""

    def __init__(self, path):
        self.path, self.database = path, sqlite3.connect(path)

    def run(self, has_keys, statements, shown):
        """The lines that the shell must have printed."""
        drawn = [int(line.split("|")[1]) for line in shown if line.startswith("drew|")]
        self.database.close()
        self.database = database = sqlite3.connect(self.path, isolation_level=None)
        database.create_function("random", 0, lambda: drawn.pop(0) if drawn else 0)
        database.create_function("datetime", 1, lambda _: shown[0])
        database.create_function("current_timestamp", 0, lambda: shown[0])
        database.executescript(f"PRAGMA synchronous = OFF; PRAGMA foreign_keys = {has_keys}")
        try:
            rows = [row for each in ("BEGIN", *statements, "COMMIT") for row in database.execute(each).fetchall()]
        except sqlite3.Error as error:
            database.rollback()
            return [f"error: {error}"]
        return ["|".join("" if value is None else str(value) for value in row) for row in rows]


def dump_of(database):
    """The schema and all rows with their ids. Of a full-text index, only what a query sees."""
    schema = sorted(database.execute("SELECT type, name, sql FROM sqlite_schema WHERE name != 'synod_head'"), key=repr)
    dump = {"schema": schema, "user_version": database.execute("PRAGMA user_version").fetchall()}
    for kind, name, sql in schema:
        if kind == "table" and not name.startswith("search_"):
            row_id = "" if "WITHOUT ROWID" in sql or name.startswith("sqlite_") else "rowid, "
            dump[name] = sorted(map(repr, database.execute(f'SELECT {row_id}* FROM "{name}"')))
    for word in WORDS if "search" in dump else ():
        dump[f"search {word}"] = database.execute("SELECT rowid, rank FROM search(?) ORDER BY 1", (word,)).fetchall()
    return dump
