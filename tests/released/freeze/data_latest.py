#!/usr/bin/env python3
"""Writes data/ of the latest release with its programs, which SYNOD_PREFIX and SYNOD_BUILD name."""
import contextlib
import json
import pathlib
import sys
import tarfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
import data  # noqa: E402
from case import LATEST, Case  # noqa: E402
from services import FOUND, Calculator, Jobs, Ledger, Shards, Sql, Store  # noqa: E402


def post(body, route="/append", *key):
    return ["post", route, json.dumps(body), *key]


# As in data.py. Only the same cluster can answer `identity`; `admin` comes first; `idle` writes, and changes nothing.
# `keyed` has two appends over HTTP, for the snapshot and for the log. Their repeats become a part of `identity`.
PLANS = {
    Calculator: data.PLANS[Calculator] | {
        "idle": "add 0", "keyed": [("/append", {"kind": "add", "operand": each}) for each in (8, 2)]},
    Jobs: {  # Job 1 is in the outbox, and job 2 is claimed for a century. The claim of job 3 ends after the next start.
        "idle": 'post /append {"Delivered":{"id":0,"attempt":0,"text":""}}',
        "early": [post({"Submit": {"text": "paint"}}), post({"Submit": {"text": "wash"}}),
                  post({"Claim": {"seconds": 600}}), post({"Finish": {"id": 1, "attempt": 1, "text": "grüße"}}),
                  post({"Claim": {"seconds": 3_200_000_000}})],
        "keyed": [("/append", {"Submit": {"text": "sweep"}}), ("/append", {"Claim": {"seconds": 5}})],
        "late": [],
        "contents": [post({"first_in": stage}, "/query") for stage in ("outbox", "queue")],
        "known": [[200, {"id": 1, "attempt": 1, "text": "grüße"}], [200, {"id": 3, "attempt": 1, "text": "sweep"}]],
        "then": [post({"Finish": {"id": 2, "attempt": 1, "text": "clean"}}), post({"Submit": {"text": "new"}}),
                 post({"Delivered": {"id": 2, "attempt": 1, "text": "clean"}})]},
    Store: data.PLANS[Store] | {
        "idle": "SET gone soon",
        "early": data.PLANS[Store]["early"] + data.lines(
            "XADD stream 1-1 a b", "XADD stream 2-1 c d", "XGROUP CREATE stream readers 0",
            "XREADGROUP GROUP readers ann COUNT 1 STREAMS stream >"),
        "late": data.PLANS[Store]["late"] + data.lines(
            "XADD stream 3-1 e f", "SET moved away", "MOVE moved 3",
            ["EVAL", "return redis.call('INCRBY', KEYS[1], 6)", "1", "scripted"]),
        "contents": data.PLANS[Store]["contents"] + data.lines(
            "XRANGE stream - +", "XPENDING stream readers", "GET scripted",
            ["EVAL", "redis.call('SELECT', 3) return redis.call('GET', 'moved')", "0"])},
    Ledger: {
        "idle": "transfer rent ann bob 30",
        "keyed": [("/append", {"Open": {"account": each, "amount": 1}}) for each in ("carl", "dora")],
        "early": data.lines("open ann 100", "open bob 0", "transfer rent ann bob 30"),
        "late": data.lines("open grüße 5", "transfer back bob ann 7"),
        "contents": data.lines("balance ann", ["sql", "SELECT * FROM accounts ORDER BY 1"],
                               ["sql", "SELECT * FROM transfers ORDER BY 1"], "transfer rent ann bob 30"),
        "identity": data.lines("history"),  # It needs the kept files.
        "then": data.lines("transfer new ann bob 1", "balance bob")},
    Sql: {
        "idle": "DELETE FROM notes WHERE id = 0; SELECT 1;",
        "early": [["CREATE TABLE notes (id INTEGER PRIMARY KEY, text UNIQUE, luck DEFAULT (random()),"
                   " at DEFAULT (strftime('%Y-%m-%d %H:%M:%f')));"],
                  ["INSERT INTO notes (text) VALUES ('milk'), (hex(randomblob(8))), (1.5), (NULL);"],
                  ["CREATE TABLE tags (note REFERENCES notes DEFERRABLE INITIALLY DEFERRED, tag);"]],
        "late": [["INSERT INTO notes (text) VALUES ('grüße'), (hex(randomblob(8)));"],
                 ["PRAGMA foreign_keys = ON; BEGIN; INSERT INTO tags VALUES (7, CURRENT_TIMESTAMP);"
                  " INSERT INTO notes (text) VALUES ('tea'); INSERT INTO tags VALUES (last_insert_rowid(), changes());"
                  " COMMIT;"],
                 ["BEGIN; PRAGMA user_version = 3; ALTER TABLE tags ADD weight DEFAULT 2; ANALYZE; COMMIT;"]],
        "contents": [["SELECT * FROM notes ORDER BY id;"], ["SELECT * FROM tags ORDER BY rowid;"],
                     ["PRAGMA user_version;"]],
        "then": [["INSERT INTO notes (text) VALUES ('new') RETURNING id;"], ["SELECT count(*) FROM notes;"]]},
    Shards: {
        "idle": "get 1",
        "keyed": [("/groups/2/append", 10), ("/groups/3/append", 20)],
        "admin": data.lines("groups create 1..5 counter copies 1", "groups remove 5 force"),
        "early": data.lines("add 1-3", "add 2-3"),
        "late": data.lines("add 3", "add 1-3"),
        "contents": data.lines("get 1-4", "groups list"),
        "then": data.lines("add 1-4", "get 1-4")}}
EXPECTED = LATEST.folder / "data/expected.json"


def is_padded(segment):
    """False if the node has just removed it."""
    with contextlib.suppress(FileNotFoundError), segment.open("rb") as file:
        return file.read(12)[8:] == (6).to_bytes(4, "little")
    return False


def is_reused(segment):
    """Whether a sector has the stamp of an earlier segment."""
    content, own = segment.read_bytes(), int(segment.name.removeprefix("segment-"), 16)
    return any(content[at] == ord("+") and 0 < int.from_bytes(content[at + 3:at + 8], "little") < own
               for at in range(0, len(content), int.from_bytes(content[12:16], "little")))


class Keeping(Case):
    def keep(self, name, part):
        with tarfile.open(LATEST.folder / f"data/{name}.tar.xz", "w:xz", preset=1) as archive:
            archive.add(self.folder / part, part, filter=data.without_owner)

    def expect(self, name, answers):
        known = json.loads(EXPECTED.read_text()) if EXPECTED.exists() else {}
        lines = (f'"{key}": {json.dumps(value)}' for key, value in sorted((known | {name: answers}).items()))
        EXPECTED.write_text("{\n" + ",\n".join(lines) + "\n}\n")

    def database_files(self):
        return {each: each.read_bytes() for each in self.folder.glob("data/sql.db*")}

    def put_back(self, older):
        for each in self.database_files():
            each.unlink()
        for each, content in older.items():
            each.write_bytes(content)

    def finish(self, service, name, questions, known=None):
        """Keeps the data as the end of the name says, and what the release then answers from it.

        Without the `known` answers about the contents it asks first, so a kill does not follow a write at once.
        """
        known = known or [service.ask(each) for each in questions["contents"]]
        if name.endswith("backup"):
            service.back_up()
        service.kill() if name.endswith("killed") else service.stop()
        self.keep(name, "backup" if name.endswith("backup") else "data")
        self.ask_again(service, name, questions, known)
        return known

    def ask_again(self, service, name, questions, known):
        service.start()
        expected = {part: [[each, service.ask(each)] for each in own] for part, own in questions.items()}
        self.assertEqual([answer for _, answer in expected["contents"]], known)
        service.kill()
        self.expect(name, expected)


class Write(Keeping):
    def reuse_a_segment(self, store):
        """Only a segment that was filled becomes a spare."""
        for _ in range(48):
            store.ask(["SET", "bulk", "x" * 800_000])
        store.ask(["DEL", "bulk"])
        store.admin("snapshot")
        store.ask(["SET", "gone", "soon"])
        return is_reused(max(filter(is_padded, self.folder.glob("data/segment-*[0-9a-f]"))))

    def fill(self, service, plan, reuses):
        """Returns the questions."""
        service.start(*FOUND)
        for words in plan.get("admin", ()):
            service.admin(*words)
        token = str([service.ask(each) for each in plan["early"]][-1]).split("=")[-1]
        identity = [["status", "cluster_id"], ["status", "incarnation"], *plan.get("identity", ())]
        if "session" in plan:
            opening, once = plan["session"]
            identity.append(once.format(service.ask(opening.split()).split("=")[-1]).split())
            service.ask(identity[-1])
        keyed = [post(body, route, f"key-{number}") for number, (route, body) in enumerate(plan.get("keyed", ()))]
        firsts = [service.ask(each) for each in keyed[:1]]
        self.wait("a padded segment", lambda: service.ask(plan["idle"].split()) and any(
            map(is_padded, self.folder.glob("data/**/segment-*[0-9a-f]"))))
        service.admin(*(("--group", 2) if isinstance(service, Shards) else ()), "snapshot")
        if isinstance(service, Ledger):
            self.wait("kept files", lambda: list(self.folder.glob("data/kept-segment-*")))
        if reuses:
            self.assertTrue(any(self.reuse_a_segment(service) for _ in range(5)))
        for question in plan["late"]:
            service.ask(question)
        firsts += [service.ask(each) for each in keyed[1:]]
        self.assertEqual([status for status, _ in firsts], [200] * len(keyed))
        self.assertEqual([service.ask(each) for each in keyed], firsts)
        identity += keyed
        contents = [[word.replace("{token}", token) for word in each] for each in plan["contents"]]
        return {"identity": identity, "contents": contents, "then": plan["then"]}

    def write(self, kind, reused=""):
        known = None
        for end in ("stopped", "killed") if reused else ("stopped", "killed", "backup"):
            self.setUp()
            service = kind(self)
            questions = self.fill(service, PLANS[kind], bool(reused))
            is_known = end == "killed" and kind not in (Sql, Ledger)  # Their contents differ between runs.
            known = self.finish(service, f"{kind.name}-{reused}{end}", questions,
                                known if is_known else PLANS[kind].get("known"))

    def test_calculator(self):
        self.write(Calculator)

    def test_store(self):
        self.write(Store)

    def test_ledger(self):
        self.write(Ledger)

    def test_jobs(self):
        self.write(Jobs)

    def test_shards(self):
        self.write(Shards)

    def test_reused_segments(self):
        self.write(Store, "reused-")

    def test_sql(self):
        self.write(Sql)

    def test_sql_behind(self):
        """The database lacks the late entries, as after a power failure."""
        sql = Sql(self)
        questions = self.fill(sql, PLANS[Sql] | {"late": []}, False)
        sql.stop()
        older = self.database_files()
        sql.start()
        for question in PLANS[Sql]["late"]:
            sql.ask(question)
        known = [sql.ask(each) for each in questions["contents"]]
        sql.kill()
        self.put_back(older)
        self.keep("sql-behind", "data")
        self.ask_again(sql, "sql-behind", questions, known)


if __name__ == "__main__":
    unittest.main()
