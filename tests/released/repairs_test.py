"""The commands, JSON fields and routes that 0.3 has added for failed entries, groups and SQLite files."""
import contextlib
import json
import sqlite3

from api_test import WithProgram
from case import fetch, local
from services import Sql
from surface import SurfaceCase
from tallies import Racks, Tally


class Repairs(SurfaceCase, WithProgram):
    def note(self, verb, fields):
        self.facts.add(f"command synod {verb}")
        return self.note_json(f"synod {verb}", fields)

    def note_routes(self, port, *routes):
        for route in routes:
            self.wait(f"the monitor answers {route}", lambda: fetch(port, route)[0] == 200)
            self.facts.add(f"route GET {route} {fetch(port, route)[1]}")

    def test_failure(self):
        tally = Tally(self)
        tally.start("--set", "founding_delay=0s")
        caller = tally.append_in_background(0, "throw")
        failed = tally.failed_round(0)
        self.note("status", {key: value for key, value in tally.admin("status").items() if key.startswith("fail")})
        self.note("failure", tally.admin("failure"))
        self.wait("the node is not healthy", lambda: fetch(tally.monitors[1], "/health")[0] == 503)
        tally.nodes.pop(3).close()
        self.note("skip ROUND without NODE", tally.admin("skip", failed, "without", 3))
        self.assertEqual(caller.communicate()[0], "failed\n")
        tally.start()
        self.note("status", {key: value for key, value in tally.admin("status").items() if "skipped" in key})
        self.note_routes(tally.monitors[1], "/health")
        tally.back_up()
        self.note("restore --keep-rounds", self.synod("restore", "backup/1", "--into", "kept", "--keep-rounds"))
        self.note("restore", self.synod("restore", "backup/1", "--into", "raised"))
        self.compare()

    def test_racks(self):
        racks = Racks(self)
        racks.start("--set", "founding_delay=0s")
        racks.admin("groups", "create", 1, "memory", "copies", 2)
        racks.settle()
        self.note("groups copies", racks.admin("groups", "copies", 1, 3))
        self.wait("the group has grown", lambda: len(racks.members_of(1)) == 3)
        self.assertEqual(racks.talk(1, 1, "ann"), ["ok"])
        racks.settle()
        self.note("groups", {"machines": racks.admin("groups")["machines"]})
        self.note_routes(racks.monitors[4], "/health", "/groups.js", "/groups")
        self.facts |= {f"json /groups: .{key}" for key in json.loads(fetch(racks.monitors[4], "/groups")[2])}
        racks.back_up()
        self.note("groups suspend", racks.admin("groups", "suspend", 1))
        racks.wait_until_suspended(1)
        self.note("groups resume", racks.admin("groups", "resume", 1))
        racks.settle()
        self.go_back_and_forth(racks)
        self.note("restore --defer", self.synod("restore", "backup/1", "--into", "deferred", "--defer"))
        self.compare()

    def go_back_and_forth(self, racks):
        self.assertEqual(racks.talk(4, 1, "ann"), ["ok"])
        consents = ("force", "despite-quorum")
        self.note("groups restore", racks.admin("groups", "restore", 1, "backup/4", *consents, number=4))
        self.assertEqual(racks.talk(4, 1, "?ann"), ["1"])
        racks.settle()
        self.note("groups recover", racks.admin("groups", "recover", 1, *consents, number=4))
        self.assertEqual(racks.talk(4, 1, "?ann"), ["1"])

    def test_sqlite(self):
        with contextlib.closing(sqlite3.connect(self.folder / "their.db")) as plain:
            plain.executescript("CREATE TABLE notes (text); INSERT INTO notes VALUES ('milk');")
        sql = Sql(self)
        founded = self.call("synod-sqlite", "found", "their.db", "--into", "data", "--name", "sql", "--cluster",
                            f"1={local(sql.peer)}", "--state-version", 0)
        sql.start("--cluster-id", founded.split("cluster_id=")[1].strip())
        self.call("synod-sql", "--in-parts", given="INSERT INTO notes VALUES ('tea');",
                  environment={"SQL_CONNECT": local(sql.port)})
        self.note("status", {"engine": sql.admin("status")["engine"]})
        sql.back_up()
        sql.stop()
        for trust in ((), ("--trust",)):
            self.call("synod-sqlite", "rewrite", "data/sql.db", *trust)
        for source in ("backup", "data/sql.db"):
            self.call("synod-sqlite", "export", source, "out.db")
            with contextlib.closing(sqlite3.connect(self.folder / "out.db")) as plain:
                self.assertEqual(plain.execute("SELECT text FROM notes").fetchall(), [("milk",), ("tea",)])
            (self.folder / "out.db").unlink()
        self.assertIn("--extension", self.call("synod-sqlite", "--help"))
        self.compare()
