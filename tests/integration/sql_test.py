#!/usr/bin/env python3
"""examples/sql and synod-sqlite: moving in and out, and the same SQL on a cluster and on plain SQLite."""
import contextlib
import os
import pathlib
import re
import resource
import shutil
import signal
import sqlite3
import subprocess
import unittest

from ledger_cluster import Cluster
from sql_workload import SCHEMA, SCRIPT_SCHEMA, Plain, Workload, dump_of
from support.processes import PATIENCE, ProcessCase, free_ports, wait_until

PROGRAM, TOOL = (os.path.abspath(os.environ[name]) for name in ("SYNOD_SQL", "SYNOD_SQLITE"))
EXAMPLE = pathlib.Path(__file__).resolve().parents[2] / "examples" / "sql"


def dump_at(path):
    with contextlib.closing(sqlite3.connect(f"file:{path}?mode=ro", uri=True)) as database:
        return dump_of(database)


def connect_with_own_code(path):
    database = sqlite3.connect(path)
    database.create_collation("backwards", lambda one, other: (one < other) - (one > other))
    database.create_function("twice", 1, lambda value: value * 2, deterministic=True)
    return contextlib.closing(database)


def tool(*words):
    done = subprocess.run([TOOL, *map(str, words)], capture_output=True, text=True, timeout=2 * PATIENCE)
    return done.returncode, done.stdout + done.stderr


class SqlCase(ProcessCase):
    def make_file(self, script=SCHEMA):
        self.file = self.folder / "their 'old'.db"
        with contextlib.closing(sqlite3.connect(self.file)) as database:
            database.executescript(script)

    def found(self, settings=None, flags=()):
        """Returns what the tool has said."""
        self.cluster = Cluster(self, settings, program=PROGRAM)
        self.nodes = self.cluster.nodes
        members = ",".join(f"{node.number}={node.for_nodes}" for node in self.nodes)
        status, said = tool("found", self.file, "--into", self.nodes[0].directory, "--name", "sql",
                            "--cluster", members, *flags)
        self.assertEqual(status, 0, said)
        self.cluster.settings["cluster_id"] = said.split("cluster_id=")[1].split()[0]
        self.cluster.start()
        return said

    def sql(self, text, **options):
        return self.cluster.run(lines=text, **options)

    def dumps(self):
        for node in self.nodes:
            self.assertEqual(self.sql("SELECT 1", nodes=[node]), (0, "1\n", ""))  # Now its file is current.
        return [dump_at(node.directory / "sql.db") for node in self.nodes]


class Privacy(SqlCase):
    def setUp(self):
        super().setUp()
        self.addCleanup(os.umask, os.umask(0o022))
        self.make_file("CREATE TABLE cards (number)")
        self.found()

    def back_up(self, name):
        self.assertRegex(self.nodes[0].tell(f"backup {self.folder / name}"), "^ok")
        return next((self.folder / name).glob("backup-*"))

    def assert_modes(self, directory, of_directory, of_files):
        files = {path.name: path.stat().st_mode & 0o777 for path in directory.iterdir() if path.is_file()}
        self.assertEqual((directory.stat().st_mode & 0o777, set(files.values())), (of_directory, {of_files}), files)

    def test_only_the_owner_reads_what_is_stored(self):
        backup = self.back_up("backups")
        self.assertEqual(tool("export", backup, backup.with_name("plain.db")), (0, ""))
        for directory in (backup.parent, *(node.directory for node in self.nodes)):
            self.assert_modes(directory, 0o700, 0o600)

    def test_the_group_reads_where_the_operator_allows_it(self):
        (self.folder / "shared").mkdir(0o750)
        self.assertEqual(self.back_up("shared").stat().st_mode & 0o777, 0o640)

    def test_a_start_mends_the_modes_of_an_older_release(self):
        node = self.nodes[1]
        node.kill()
        node.directory.chmod(0o755)
        for path in node.directory.iterdir():
            path.chmod(0o644)
        node.start()
        self.cluster.wait_until_well()
        self.assert_modes(node.directory, 0o700, 0o600)

    def test_a_backup_has_no_deleted_row(self):
        self.assertEqual(self.sql("""WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1000)
                                     INSERT INTO cards SELECT 'card-' || 'of-' || i FROM n""")[0], 0)
        self.assertIn(b"card-of-", self.back_up("before").read_bytes())
        self.assertEqual(self.sql("DELETE FROM cards")[0], 0)
        self.assertEqual(self.back_up("after").read_bytes().count(b"card-of-"), 0)


class Moving(SqlCase):
    def test_a_file_moves_in_and_out(self):
        self.make_file(SCHEMA + """CREATE TABLE loose (a); INSERT INTO loose (rowid, a) VALUES (90, zeroblob(3e6));
                                   PRAGMA user_version = 4; ANALYZE""")
        content, dump = self.file.read_bytes(), dump_at(self.file)
        self.found()
        self.assertEqual(self.dumps(), [dump] * 3)
        self.assertEqual(self.file.read_bytes(), content)
        self.assertTrue(all(node.status()["engine"].endswith("+checksums") for node in self.nodes))

        self.assertEqual(self.sql("INSERT INTO loose VALUES (random()) RETURNING rowid"), (0, "91\n", ""))
        dump = self.dumps()[0]
        self.assertTrue(self.nodes[1].tell(f"backup {self.folder}/backups").startswith("ok"))
        backup = next((self.folder / "backups").glob("backup-*"))
        for number, source in enumerate((self.nodes[2].directory / "sql.db", backup)):
            plain = self.folder / f"plain-{number}.db"
            self.assertEqual(tool("export", source, plain), (0, ""))
            self.assertEqual(dump_at(plain), dump)
            self.assertNotIn(b"synod_head", plain.read_bytes())
            self.assertEqual(tool("export", source, plain)[0], 1)
        backup.chmod(0o600)
        backup.write_bytes(backup.read_bytes()[:-1])
        self.assertEqual(tool("export", backup, self.folder / "plain-2.db")[0], 1)
        self.assertEqual(sorted(path.name for path in self.folder.glob("plain-*")), ["plain-0.db", "plain-1.db"])

    def test_a_file_with_a_collation_and_a_function_of_its_own_moves_in_and_out(self):
        for number, key in enumerate(("a COLLATE backwards", "twice(a)")):
            file, plain = self.folder / f"own-{number}.db", self.folder / f"plain-{number}.db"
            with connect_with_own_code(file) as database:
                database.executescript(f"CREATE TABLE t (a); CREATE INDEX i ON t ({key}); "
                                       "INSERT INTO t VALUES ('x'), ('y'); CREATE TABLE u (b)")
            self.file = file
            self.assertIn("its pages get no checksums", self.found())
            self.assertEqual(self.sql("INSERT INTO u VALUES (1) RETURNING b", nodes=self.nodes[1:2]), (0, "1\n", ""))
            self.assertEqual(self.sql("SELECT b FROM u", nodes=self.nodes[1:2]), (0, "1\n", ""))
            self.assertTrue(self.nodes[1].status()["engine"].endswith("+unchecked"))
            self.nodes[1].process.wait_for("has no checksums")
            self.assertEqual(tool("export", self.nodes[1].directory / "sql.db", plain), (0, ""))
            with connect_with_own_code(plain) as database:
                self.assertEqual(database.execute("PRAGMA integrity_check").fetchall(), [("ok",)])
                self.assertEqual(database.execute("SELECT a, b FROM t, u ORDER BY a").fetchall(), [("x", 1), ("y", 1)])
            for node in self.nodes:
                node.process.stop()
                shutil.rmtree(node.directory)

    def test_an_extension_gives_such_a_file_checksums(self):
        extension = ("--extension", os.environ["SYNOD_SQL_EXTENSION"])
        self.file = self.folder / "own.db"
        with connect_with_own_code(self.file) as database:
            database.executescript("CREATE TABLE t (a); CREATE INDEX i ON t (a COLLATE backwards); "
                                   "INSERT INTO t VALUES ('x'), ('z'), ('y')")
        self.assertNotIn("warning", self.found(flags=extension))
        self.assertTrue(self.nodes[0].status()["engine"].endswith("+checksums"))
        self.nodes[0].process.stop()
        file, plain = self.nodes[0].directory / "sql.db", self.folder / "plain.db"
        self.assertIn("give it with --extension", tool("rewrite", file)[1])
        self.assertIn("cannot load the extension", tool("rewrite", file, "--extension", self.file)[1])
        self.assertEqual(tool("rewrite", file, *extension), (0, ""))
        self.assertEqual(tool("export", file, plain), (0, ""))
        with connect_with_own_code(plain) as database:
            self.assertEqual(database.execute("PRAGMA integrity_check").fetchall(), [("ok",)])

    def test_a_founding_names_the_tables_that_use_local_time(self):
        self.make_file("CREATE TABLE visits (at DEFAULT (datetime('now', 'LocalTime'))); CREATE TABLE other (a);"
                       "CREATE TABLE calls (at DEFAULT (datetime('now', 'utc')))")
        status, said = tool("found", self.file, "--into", self.folder / "new", "--name", "sql",
                            "--cluster", "1=127.0.0.1:1")
        self.assertEqual(status, 0, said)
        self.assertRegex(said, "warning: .*'localtime'.* in: visits, calls\n")

    def test_a_founding_names_all_else_that_will_fail(self):
        self.file = self.folder / "own.db"
        with connect_with_own_code(self.file) as database:
            database.executescript("""
                CREATE TABLE notes (at DEFAULT (DateTime('now'))); CREATE TABLE days (at DEFAULT (date('now')));
                CREATE TABLE events (at); CREATE INDEX by_time ON events (datetime(at));
                CREATE TABLE builds (version DEFAULT (sqlite_version()), remark DEFAULT 'utc');
                CREATE TABLE items (parent DEFAULT (last_insert_rowid()));
                CREATE TABLE points (x); CREATE INDEX by_sine ON points (sin(x));
                CREATE TABLE last (id INTEGER PRIMARY KEY); INSERT INTO last VALUES (9223372036854775807);
                CREATE TABLE orphans (parent REFERENCES events (at));
                CREATE VIEW doubled AS SELECT twice(at) FROM events; CREATE VIEW sound AS SELECT at FROM events;
                CREATE TRIGGER r AFTER UPDATE OF x ON points BEGIN SELECT twice(new.x); END;
                CREATE VIRTUAL TABLE search USING fts5 (a); CREATE VIRTUAL TABLE terms USING fts5vocab (search, row)""")
        status, said = tool("found", self.file, "--into", self.folder / "new", "--name", "sql", "--cluster", "1=a:1")
        self.assertEqual(status, 0, said)
        warnings = re.findall("warning: (.*)", said)
        wanted = ["'now' to datetime.* in: notes$", "version.* in: builds$", "last_insert_rowid.* in: items$",
                  "at random.* in: last$", "on events .*foreign key mismatch",
                  "on points .*twice", "on orphans .*foreign key mismatch", "on doubled .*twice"]
        self.assertEqual(len(warnings), len(wanted), warnings)
        for warning, pattern in zip(warnings, wanted):
            self.assertRegex(warning, pattern)

    def test_a_founding_names_the_tables_with_rows_that_no_query_can_read(self):
        wide = ", ".join(f"c{number}" for number in range(1500))
        self.make_file(f"CREATE TABLE small (a, b AS (zeroblob(7e7))); CREATE TABLE halves ({wide});"
                       "INSERT INTO small VALUES (1);"
                       "INSERT INTO halves (c0, c1499) VALUES (zeroblob(34e6), printf('%.*c', 17000000, 'é'))")
        status, said = tool("found", self.file, "--into", self.folder / "new", "--name", "sql", "--cluster", "1=a:1")
        self.assertEqual(status, 0, said)
        self.assertRegex(said, "warning: .*more than 67108864 bytes.* in: halves\n")

    def test_indexes_on_inexact_functions_stay_sound_from_the_founding_to_the_export(self):
        self.make_file("""
            CREATE TABLE t (x, stored AS (log10(x)) STORED UNIQUE, a); CREATE INDEX by_log ON t (log10(x + 1));
            WITH RECURSIVE n(x) AS (VALUES (901) UNION ALL SELECT x + 1 FROM n WHERE x < 1000)
            INSERT INTO t (x) SELECT x FROM n""")
        self.assertNotIn("warning", self.found())
        check = ("UPDATE t SET a = 1; SELECT x FROM t WHERE log10(x + 1) = 3 OR stored = 3 ORDER BY x;"
                 "PRAGMA integrity_check")
        self.assertEqual(self.sql(check, nodes=self.nodes[:1]), (0, "999\n1000\nok\n", ""))
        file, plain = self.nodes[0].directory / "sql.db", self.folder / "plain.db"
        self.nodes[0].process.stop()
        self.assertEqual(tool("rewrite", file), (0, ""))
        self.nodes[0].start()
        self.assertEqual(self.sql(check, nodes=self.nodes[:1]), (0, "999\n1000\nok\n", ""))
        self.assertEqual(tool("export", file, plain), (0, ""))
        with contextlib.closing(sqlite3.connect(plain)) as database:
            database.execute("UPDATE t SET a = 2")
            self.assertEqual(database.execute("PRAGMA integrity_check").fetchall(), [("ok",)])

    def test_a_founding_leaves_no_file_beside_its_source_and_reads_its_log(self):
        self.file = self.folder / "source" / "100% #1?.db"
        self.file.parent.mkdir()
        with contextlib.closing(sqlite3.connect(self.file)) as database:
            database.executescript("PRAGMA journal_mode = WAL; CREATE TABLE t (a); INSERT INTO t VALUES ('closed')")
        status, said = tool("found", self.file, "--into", self.folder / "new", "--name", "sql", "--cluster", "1=a:1")
        self.assertEqual((status, list(self.file.parent.iterdir())), (0, [self.file]), said)
        with contextlib.closing(sqlite3.connect(self.file)) as database:
            database.executescript("INSERT INTO t VALUES ('open')")
            self.found()
        self.assertEqual(self.sql("SELECT a FROM t"), (0, "closed\nopen\n", ""))
        self.assertEqual(list(self.file.parent.iterdir()), [self.file])

    def test_a_file_in_utf_16_gets_its_warnings_and_formats_its_blobs(self):
        self.make_file("PRAGMA encoding = 'UTF-16'; CREATE TABLE t (a DEFAULT (datetime('now', 'utc')))")
        self.assertIn("in: t\n", self.found())
        text = "INSERT INTO t VALUES (printf('%s-%s', 'é', CAST('ab' AS BLOB))); SELECT a FROM t"
        self.assertEqual(self.sql(text), (0, "é-ab\n", ""))

    def test_an_edited_database_is_refused_until_it_is_rewritten(self):
        self.make_file("CREATE TABLE t (a); INSERT INTO t (rowid, a) VALUES (7, 'first')")
        self.found()
        file = self.nodes[0].directory / "sql.db"
        self.assertIn("is open in another node", tool("rewrite", file)[1])
        for node in self.nodes:
            node.process.stop()
        with contextlib.closing(sqlite3.connect(file)) as database:
            database.executescript("UPDATE t SET a = 'edited'")
        for words in (("rewrite", file), ("export", file, self.folder / "plain.db")):
            self.assertIn("does not match its checksum", tool(*words)[1])
        self.assertEqual(tool("rewrite", file, "--trust"), (0, ""))
        self.cluster.settings["decorations.without"] = "verification"  # The nodes now differ.
        for node in self.nodes:
            node.start()
        self.assertEqual(self.sql("SELECT rowid, a FROM t", nodes=self.nodes[:1]), (0, "7|edited\n", ""))

    def test_rows_that_are_only_returned_may_differ(self):
        self.make_file("CREATE VIRTUAL TABLE f USING fts5(a); CREATE TABLE t (a)")
        self.found({"decorations.outcome_check.interval": "20ms"})
        self.assertIn("vtab:", self.sql("EXPLAIN INSERT INTO f VALUES ('an address of each process')")[1])
        for count in range(1, 21):
            self.assertEqual(self.sql("INSERT INTO t VALUES (1); SELECT count(*) FROM t"), (0, f"{count}\n", ""))
        self.assertEqual([node.status().get("diverged_round") for node in self.nodes], [None] * 3)

    def test_a_node_that_writes_other_rows_takes_the_database_of_the_majority(self):
        self.make_file("CREATE TABLE t (a); INSERT INTO t VALUES ('first')")
        self.found({"decorations.without": "verification"})
        odd = self.nodes[1]
        self.dumps()
        odd.process.stop()
        with contextlib.closing(sqlite3.connect(odd.directory / "sql.db")) as database:
            database.executescript("UPDATE t SET a = 'edited'")
        self.assertEqual(tool("rewrite", odd.directory / "sql.db", "--trust"), (0, ""))
        odd.start()
        self.cluster.wait_until_well()
        self.assertEqual(self.sql("SELECT a FROM t", nodes=[odd]), (0, "edited\n", ""))
        self.assertEqual(self.sql("UPDATE t SET a = a || '!'"), (0, "", ""))  # Its outcome is alike at all nodes.
        odd.process.wait_for("the outcomes differ")
        wait_until(lambda: self.sql("SELECT a FROM t", nodes=[odd])[1] == "first!\n", "the node has the right row")

    def test_a_node_is_healthy_again_after_it_has_replaced_a_damaged_database(self):
        self.make_file("CREATE TABLE t (a); INSERT INTO t VALUES ('balance 100')")
        self.found()
        node = self.nodes[1]
        node.process.stop()
        file = node.directory / "sql.db"
        file.write_bytes(file.read_bytes().replace(b"balance 100", b"balance 900"))
        node.start()
        self.assertEqual(self.sql("SELECT a FROM t", nodes=[node])[1].count("900"), 0)
        node.process.wait_for("has replaced its damaged database")
        self.assertEqual(self.sql("SELECT a FROM t", nodes=[node]), (0, "balance 100\n", ""))
        self.assertRegex(node.tell("versions"), r"^ok (?!.*failed)")

    def test_an_older_page_is_neither_served_nor_passed_on(self):
        self.make_file("CREATE TABLE t (a); INSERT INTO t VALUES ('balance 100')")
        self.found()
        node, query = self.nodes[1], "SELECT a FROM t"
        file = node.directory / "sql.db"
        self.assertEqual(self.sql(query, nodes=[node]), (0, "balance 100\n", ""))
        older = file.read_bytes()
        page = older.index(b"balance 100") // 4096 * 4096
        self.assertEqual(self.sql("UPDATE t SET a = 'balance 7'", nodes=[node]), (0, "", ""))
        node.process.stop()
        with file.open("r+b") as opened:
            os.pwrite(opened.fileno(), older[page:page + 4096], page)
        for words in (("export", file, self.folder / "plain.db"), ("rewrite", file)):
            self.assertIn("has lost a write", tool(*words)[1])
        node.start()
        self.assertNotIn("100", self.sql(query, nodes=[node])[1])
        node.process.wait_for("has replaced its damaged database")
        self.assertEqual(self.sql(query, nodes=[node]), (0, "balance 7\n", ""))
        self.assertEqual(node.status()["damage_found"], "1")

    def test_a_file_that_reserves_more_bytes_than_a_checksum_needs_gets_them(self):
        self.make_file("PRAGMA user_version = 1")
        with self.file.open("r+b") as opened:  # The reserved bytes, and the end of the empty schema's page.
            os.pwrite(opened.fileno(), bytes([32]), 20)
            os.pwrite(opened.fileno(), (4096 - 32).to_bytes(2, "big"), 105)
        self.make_file("CREATE TABLE t (a); INSERT INTO t VALUES ('balance 100')")
        self.assertNotIn("warning", self.found())
        node, plain = self.nodes[0], self.folder / "plain.db"
        file = node.directory / "sql.db"
        self.assertEqual(self.sql("INSERT INTO t VALUES (zeroblob(9000))", nodes=[node]), (0, "", ""))
        self.assertTrue(node.status()["engine"].endswith("+checksums"))
        node.process.stop()
        self.assertEqual(tool("rewrite", file), (0, ""))
        self.assertEqual(file.read_bytes()[20], 32)
        self.assertEqual(tool("export", file, plain), (0, ""))
        self.assertEqual(dump_at(plain), dump_at(file))
        file.write_bytes(file.read_bytes().replace(b"balance 100", b"balance 900"))
        self.assertIn("does not match its checksum", tool("export", file, self.folder / "wrong.db")[1])

    def test_a_founding_that_fails_can_be_repeated(self):
        self.make_file()
        words = ("found", self.file, "--into", self.folder / "new", "--name", "sql", "--cluster", "1=a:1")

        def limit_files(size):
            signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
            resource.setrlimit(resource.RLIMIT_FSIZE, (size, size))

        for size, too_large in ((1 << 13, "founding.db"), (1 << 17, "segment")):
            done = subprocess.run([TOOL, *words], capture_output=True, text=True, preexec_fn=lambda: limit_files(size))
            self.assertIn(too_large, done.stderr)
            self.assertEqual(list((self.folder / "new").iterdir()), [])
        (self.folder / "new/founding.db").touch()  # As after a kill.
        self.assertIn("empty the directory, and repeat", tool(*words)[1])
        (self.folder / "new/founding.db").unlink()
        self.assertEqual(tool(*words)[0], 0)

    def test_wrong_arguments_change_nothing(self):
        self.make_file()
        text = self.folder / "text"
        text.write_text("no database" * 20)
        (self.folder / "link").symlink_to("absent")
        into = ("--into", self.folder / "new", "--name", "sql", "--cluster")
        for words, status, complaint in [
                (("found", text, *into, "1=a:1"), 1, "not a database"),
                (("found", self.folder / "none", *into, "1=a:1"), 1, "does not exist"),
                (("found", self.file, *into, "1=a:1,1=b:1"), 2, "each id once"),
                (("found", self.file, *into, "1=a:1", "--into", self.folder), 1, "is not empty"),
                *((("found", self.file, *into, members), 2, "a list of ID=HOST:PORT")
                  for members in ("1=a:1;2=b:1", "1=a:1 2=b:1", "1=a:1:3", "1=a:", "1=0.0.0.0:1", "1=a:1,2=a:1")),
                (("found", self.file, *into, "1=a:1", "--name", '"sql"'), 2, "quotation mark"),
                (("found", self.file, *into, "1=a:1", "--into", self.folder / "link"), 1, "is a link to"),
                (("export", self.file, "$OUT"), 2, "has a variable"),
                (("found", self.file), 2, "usage"), (("export", text, self.folder / "new/plain"), 1, "no SQLite file"),
                (("export", self.file, self.folder / "new/plain"), 1, "holds no state")]:
            said = tool(*words)
            self.assertEqual(said[0], status, said)
            self.assertIn(complaint, said[1])
        self.assertEqual(list((self.folder / "new").iterdir()), [])


class Differential(SqlCase):
    """SYNOD_SEED and SYNOD_TRANSACTIONS choose other runs."""

    def exchange(self, shell, text):
        """The lines that the shell prints for `text`."""
        print(text, "SELECT 'done';", file=shell.stdin, flush=True)
        lines = []
        while (line := shell.stdout.readline()) != "done\n":
            self.assertTrue(line, lines)
            lines.append(line.rstrip("\n"))
        return lines

    def strike(self, draw):
        node = draw.choice(self.nodes)
        node.process.stop(draw.choice((signal.SIGTERM, signal.SIGKILL)))
        if draw.random() < 0.3:
            for path in node.directory.glob("sql.db*"):
                path.unlink()
        node.start()
        wait_until(node.is_well, "the node is back")

    def test_outcomes_and_dumps_equal_those_of_plain_sqlite(self):
        self.make_file()
        self.found()
        workload, plain = Workload(int(os.environ.get("SYNOD_SEED", 1))), Plain(self.file)
        shell = self.spawn(*self.cluster.client(), text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                           stderr=subprocess.STDOUT)
        errors = set()
        for number in range(int(os.environ.get("SYNOD_TRANSACTIONS", 300))):
            has_keys, statements = workload.next_transaction()
            text = ";\n".join([f"PRAGMA foreign_keys = {has_keys}", "BEGIN", *statements, "COMMIT;"])
            lines = self.exchange(shell, text)
            self.assertEqual(lines, plain.run(has_keys, statements, lines), text)
            errors |= {" ".join(line.split()[1:3]) for line in lines if line.startswith("error: ")}
            if number % 75 == 74:
                self.strike(workload.draw)
        self.assertLessEqual({"UNIQUE constraint", "FOREIGN KEY", "too large", "no such"}, errors)
        self.assertEqual(self.dumps(), [dump_of(plain.database)] * 3)
        for node in self.nodes:
            self.assertEqual(node.status()["damage_found"], "0")

    def test_scripts_do_in_the_shell_what_they_do_in_sqlite3(self):
        self.make_file(SCRIPT_SCHEMA)
        self.found()
        workload = Workload(int(os.environ.get("SYNOD_SEED", 1)))
        for _ in range(3):
            script = workload.next_script(int(os.environ.get("SYNOD_TRANSACTIONS", 300)) // 3)
            plain = subprocess.run(["sqlite3", "-init", os.devnull, "-batch", self.file], input=script, text=True,
                                   capture_output=True, timeout=PATIENCE)
            _, output, complaints = self.sql(script)
            self.assertEqual(output.splitlines(), plain.stdout.splitlines())
            errors = [line for line in complaints.splitlines() if "no dot commands" not in line]
            self.assertEqual(len(errors), len(re.findall(r"^\w+ error near line", plain.stderr, re.M)), errors)
            self.assertEqual(self.dumps(), [dump_at(self.file)] * 3)


class LongMathematics(SqlCase):
    def test_nodes_store_the_same_bits_whatever_their_processors_can_do(self):
        self.make_file("CREATE TABLE t (a)")
        self.found()
        self.nodes[2].process.stop()
        self.nodes[2].environment["GLIBC_TUNABLES"] = "glibc.cpu.hwcaps=-FMA,-AVX2,-FMA4"
        self.nodes[2].start()
        self.assertEqual(self.sql("""
            CREATE TABLE u AS WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 10000)
            SELECT exp(i / 1000.0), pow(1 + i / 100000.0, 360), sin(i / 7.0), ln(i) FROM n"""), (0, "", ""))
        first, _, third = self.dumps()
        self.assertEqual(len(first["u"]), 10000)
        self.assertEqual(set(first["u"]) - set(third["u"]), set())


class LongAbsence(SqlCase):
    def installs_after_an_absence(self, megabytes):
        """Whether node 3 fetches a database of this size, after the others have taken some snapshots."""
        self.make_file(f"""CREATE TABLE counter (n); INSERT INTO counter VALUES (0);
                           CREATE TABLE ballast (b); INSERT INTO ballast VALUES (zeroblob({megabytes} << 20))""")
        self.found({"limits.retained_entries_max": 16, "tuning.snapshot_every_bytes": "32KiB"})
        *others, absent = self.nodes
        self.assertEqual(self.sql("UPDATE counter SET n = 1 RETURNING n", nodes=[absent]), (0, "1\n", ""))
        absent.process.stop()
        for _ in range(3):  # A stub takes its time, so a quick run would have only one.
            self.assertEqual(self.sql("UPDATE counter SET n = n + 1;\n" * 100, nodes=others), (0, "", ""))
            for node in others:
                self.assertRegex(node.tell("snapshot"), "^ok ")
        for node in others:  # Otherwise their queues may still hold all proposals for node 3.
            node.process.stop()
        for node in others:
            node.start()
        self.assertEqual(self.sql("SELECT n FROM counter", nodes=others), (0, "301\n", ""))
        absent.start()
        self.assertEqual(self.sql("SELECT n FROM counter", nodes=[absent]), (0, "301\n", ""))
        self.assertEqual([node.status()["damage_found"] for node in self.nodes], ["0"] * 3)
        absent.process.stop()  # Only then is its log complete.
        return "installed" in absent.process.output()

    def test_a_large_database_catches_up_from_the_journals(self):
        self.assertFalse(self.installs_after_an_absence(megabytes=33))
        self.assertGreater(len(list(self.nodes[0].directory.glob("kept-segment-*"))), 1)

    def test_a_small_database_is_copied(self):
        self.assertTrue(self.installs_after_an_absence(megabytes=1))
        self.assertEqual(list(self.nodes[0].directory.glob("kept-*")), [])


class LongScript(SqlCase):
    def run_with(self, text, *arguments):
        script = self.spawn(EXAMPLE / "run", "--port", self.port, *arguments, group=True, text=True,
                            environment={"SYNOD_SQL": PROGRAM, "SYNOD_SQLITE": TOOL, "TMPDIR": self.folder},
                            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        output = script.communicate(text, timeout=2 * PATIENCE)[0]
        return script.returncode, output

    def setUp(self):
        super().setUp()
        self.port = free_ports(6)[0]

    def test_does_what_the_readme_shows_and_keeps_its_data(self):
        self.make_file("CREATE TABLE theirs (a); INSERT INTO theirs VALUES ('a|b;' || char(10))")
        lines = re.search(r"^```\n(sql> .*?)^```", (EXAMPLE / "README.md").read_text(), re.S | re.M)[1].splitlines(True)
        commands = "".join(line.removeprefix("sql> ") for line in lines if line.startswith("sql> "))
        expected = "".join(line for line in lines if not line.startswith("sql> "))
        self.assertEqual(self.run_with(commands, self.file, "--data", "kept"), (1, expected))
        self.assertEqual(self.run_with("SELECT a, ';' FROM theirs; -- ;\nSELECT count(*) FROM notes", "--data", "kept"),
                         (0, "a\\x7cb;\\x0a|;\n1\n"))
        self.assertIn("has a cluster already", self.run_with("", self.file, "--data", "kept")[1])

    def test_loads_a_dump_that_is_larger_than_an_entry(self):
        self.make_file("""CREATE TABLE a (id INTEGER PRIMARY KEY, b REFERENCES b, text);
                          CREATE TABLE b (id PRIMARY KEY);
                          WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 300)
                          INSERT INTO a SELECT i, i, hex(zeroblob(2000)) FROM n; INSERT INTO b SELECT id FROM a""")
        with contextlib.closing(sqlite3.connect(self.file)) as database:
            dump = "\n".join([*database.iterdump(), "SELECT count(*) FROM a JOIN b ON a.b = b.id"])
        self.assertIn("see --in-parts", self.run_with(dump, "--nodes", 1)[1])
        self.assertEqual(self.run_with(dump, "--nodes", 1, "--in-parts"), (0, "300\n"))
        wrong = dump.replace('INSERT INTO "a" VALUES(100,', 'INSERT INTO "a" VALUES(99,')
        said = self.run_with(wrong + "; SELECT count(*) + 1 FROM a", "--nodes", 1, "--in-parts")[1]
        lost, following = re.search(r'from here on: INSERT INTO "a" VALUES\((\d+),.*\n(\d+)\n$', said, re.S).groups()
        self.assertEqual(lost, following)


if __name__ == "__main__":
    unittest.main()
