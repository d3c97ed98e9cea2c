"""SQL nodes of the latest release and of today's tree give each entry the same result, through an upgrade."""
import contextlib
import sqlite3

from case import Case, free_ports, local, path_of

NEW = path_of("synod-sql")
SCHEMA = """CREATE TABLE t (id INTEGER PRIMARY KEY, a); CREATE TABLE last (id INTEGER PRIMARY KEY);
            CREATE TABLE items (parent DEFAULT (last_insert_rowid()));"""
# The result of each of these depends on Synod's own rules for SQL.
SPECIAL = ["INSERT INTO t (a) VALUES (length(zeroblob(9e8)))",
           "INSERT INTO t (a) VALUES (sqlite_compileoption_used('x'))",
           "BEGIN; CREATE TEMP TABLE u (a); INSERT INTO t (a) VALUES ('temporary'); COMMIT",
           "BEGIN; PRAGMA synchronous = OFF; DROP TABLE synod_head; INSERT INTO t (a) VALUES ('habits'); COMMIT",
           "REPLACE INTO last VALUES (9223372036854775807), (1 << 40)",
           "BEGIN; SELECT quote(log10(1000)), quote(sinh(4098 / 4096.0)); COMMIT"]


class MixedSql(Case):
    def setUp(self):
        super().setUp()
        self.old = self.build_latest("synod-sql") / "examples/sql/synod-sql"
        ports, self.nodes = free_ports(6), {}
        self.peers, self.clients = (dict(zip((1, 2, 3), ports[at::2])) for at in range(2))

    def start_node(self, number, program):
        members = ",".join(f"{each}={local(port)}" for each, port in self.peers.items())
        self.nodes[number] = self.start(program, "node", "--id", number, "--cluster", members, "--data", number,
                                        "--clients", local(self.clients[number]), "--admin", f"{number}.sock",
                                        "--found", "automatically")

    def wait_for_all(self):
        for number in self.nodes:
            self.wait_until_healthy(f"{number}.sock", *self.nodes.values())

    def sql(self, shell, number, text):
        """The exit status and both outputs."""
        return self.attempt(shell, "--connect", local(self.clients[number]), "--timeout", "60s", given=text)

    def expect_equal_databases(self):
        dumps = []
        for number in self.nodes:
            self.assertEqual(self.sql(NEW, number, "SELECT 1")[0], 0)  # Now its file is current.
            with contextlib.closing(sqlite3.connect(f"file:{self.folder}/{number}/sql.db?mode=ro", uri=True)) as file:
                dumps.append([file.execute(f"SELECT * FROM {name}").fetchall() for name in ("t", "last", "items")])
        self.assertEqual(dumps, dumps[:1] * 3)

    def test_an_upgrade_node_by_node(self):
        for number, program in enumerate((NEW, self.old, self.old), 1):
            self.start_node(number, program)
        self.wait_for_all()
        self.assertEqual(self.sql(self.old, 1, SCHEMA), (0, "", ""))
        before = [self.sql(self.old, 2, text) for text in SPECIAL]
        self.assertEqual([status == 0 for status, _, _ in before], [False, False, True, True, False, True])
        self.assertEqual([self.sql(self.old, 1, text) for text in SPECIAL], before)
        session = """INSERT INTO t VALUES (40, 0), (41, 0); INSERT INTO items DEFAULT VALUES;
                     UPDATE t SET a = 1 WHERE id > 39; INSERT INTO items VALUES (changes()); SELECT * FROM items"""
        self.assertEqual(self.sql(NEW, 2, session), (0, "41\n2\n", ""))
        self.expect_equal_databases()

        for number in (2, 3):
            self.nodes[number].close()
            if number == 3:  # It applies all entries again.
                for path in (self.folder / "3").glob("sql.db*"):
                    path.unlink()
            self.start_node(number, NEW)
            self.wait_for_all()
        self.expect_equal_databases()
        self.assertEqual([self.sql(self.old, 3, text) for text in SPECIAL], before)
        self.expect_equal_databases()
