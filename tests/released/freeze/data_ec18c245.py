#!/usr/bin/env python3
"""Writes ec18c245/data/ with the programs of that commit, which SYNOD_PREFIX and SYNOD_BUILD name."""
import json
import pathlib
import shutil
import sys
import tarfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
import data  # noqa: E402
from api_test import WithProgram  # noqa: E402
from case import LATEST  # noqa: E402
from services import FOUND, Calculator, Ledger, Shards, Store  # noqa: E402

# As in data.py. Only the same cluster can answer `identity`; `admin` comes first; `idle` writes, and changes nothing.
PLANS = {
    Calculator: data.PLANS[Calculator] | {"idle": "add 0"},
    Store: data.PLANS[Store] | {
        "idle": "SET gone soon",
        "early": data.PLANS[Store]["early"] + data.lines(
            "XADD stream 1-1 a b", "XADD stream 2-1 c d", "XGROUP CREATE stream readers 0",
            "XREADGROUP GROUP readers ann COUNT 1 STREAMS stream >"),
        "late": data.PLANS[Store]["late"] + data.lines(
            "XADD stream 3-1 e f", ["EVAL", "return redis.call('INCRBY', KEYS[1], 6)", "1", "scripted"]),
        "contents": data.PLANS[Store]["contents"] + data.lines("XRANGE stream - +", "XPENDING stream readers",
                                                               "GET scripted")},
    Ledger: {
        "idle": "transfer rent ann bob 30",
        "early": data.lines("open ann 100", "open bob 0", "transfer rent ann bob 30"),
        "late": data.lines("open grüße 5", "transfer back bob ann 7"),
        "contents": data.lines("balance ann", ["sql", "SELECT * FROM accounts ORDER BY 1"],
                               ["sql", "SELECT * FROM transfers ORDER BY 1"], "transfer rent ann bob 30"),
        "identity": data.lines("history"),  # It needs the kept files.
        "then": data.lines("transfer new ann bob 1", "balance bob")},
    Shards: {
        "idle": "get 1",
        "admin": data.lines("groups create 1..5 counter copies 1", "groups remove 5 force"),
        "early": data.lines("add 1-3", "add 2-3"),
        "late": data.lines("add 3", "add 1-3"),
        "contents": data.lines("get 1-4", "groups list"),
        "then": data.lines("add 1-4", "get 1-4")}}
EXPECTED = LATEST / "data/expected.json"


def is_padded(segment):
    with segment.open("rb") as file:
        return file.read(12)[8:] == (6).to_bytes(4, "little")


def is_reused(segment):
    """Whether a sector has the stamp of an earlier segment."""
    content, own = segment.read_bytes(), int(segment.name.removeprefix("segment-"), 16)
    return any(content[at] == ord("+") and 0 < int.from_bytes(content[at + 3:at + 8], "little") < own
               for at in range(0, len(content), int.from_bytes(content[12:16], "little")))


class Write(WithProgram):
    def keep(self, name, part):
        with tarfile.open(LATEST / f"data/{name}.tar.xz", "w:xz") as archive:
            archive.add(self.folder / part, part, filter=data.without_owner)

    def expect(self, name, answers):
        known = json.loads(EXPECTED.read_text()) if EXPECTED.exists() else {}
        lines = (f'"{key}": {json.dumps(value)}' for key, value in sorted((known | {name: answers}).items()))
        EXPECTED.write_text("{\n" + ",\n".join(lines) + "\n}\n")

    def reuse_a_segment(self, store):
        """Only a segment that was filled becomes a spare."""
        for _ in range(48):
            store.ask(["SET", "bulk", "x" * 800_000])
        store.ask(["DEL", "bulk"])
        store.admin("snapshot")
        store.ask(["SET", "gone", "soon"])
        return is_reused(max(filter(is_padded, self.folder.glob("data/segment-*[0-9a-f]"))))

    def fill(self, service, plan, reuses):
        """Returns the questions about the contents, and those that only the same cluster can answer."""
        service.start(*FOUND)
        for words in plan.get("admin", ()):
            service.admin(*words)
        token = str([service.ask(each) for each in plan["early"]][-1]).split("=")[-1]
        identity = [["status", "cluster_id"], ["status", "incarnation"], *plan.get("identity", ())]
        if "session" in plan:
            opening, once = plan["session"]
            identity.append(once.format(service.ask(opening.split()).split("=")[-1]).split())
            service.ask(identity[-1])
        self.wait("a padded segment", lambda: service.ask(plan["idle"].split()) and any(
            map(is_padded, self.folder.glob("data/**/segment-*[0-9a-f]"))))
        service.admin(*(("--group", 2) if isinstance(service, Shards) else ()), "snapshot")
        if isinstance(service, Ledger):
            self.wait("kept files", lambda: list(self.folder.glob("data/kept-segment-*")))
        if reuses:
            self.assertTrue(any(self.reuse_a_segment(service) for _ in range(5)))
        for question in plan["late"]:
            service.ask(question)
        return [[word.replace("{token}", token) for word in each] for each in plan["contents"]], identity

    def write(self, kind, reused=""):
        for end in ("stopped", "killed") if reused else ("stopped", "killed", "backup"):
            self.setUp()
            service, name = kind(self), f"{kind.name}-{reused}{end}"
            contents, identity = self.fill(service, PLANS[kind], bool(reused))
            if end == "killed":  # At once, so that the journal may lack the last commits.
                service.process.close()
            else:
                before_the_end = [service.ask(each) for each in contents]
            if end == "backup":
                shutil.copy(self.folder / service.admin("backup", "backups")["backup"], self.folder / "backup")
            self.assertEqual(service.process.stop(), -9 if end == "killed" else 0)
            self.keep(name, "backup" if end == "backup" else "data")
            service.start()
            parts = {"identity": identity, "contents": contents, "then": PLANS[kind]["then"]}
            expected = {part: [[each, service.ask(each)] for each in questions] for part, questions in parts.items()}
            self.assertEqual([answer for _, answer in expected["contents"]], before_the_end)
            service.process.close()
            self.expect(name, expected)

    def test_calculator(self):
        self.write(Calculator)

    def test_store(self):
        self.write(Store)

    def test_ledger(self):
        self.write(Ledger)

    def test_shards(self):
        self.write(Shards)

    def test_reused_segments(self):
        self.write(Store, "reused-")

    def test_rocksdb(self):
        for mode, end, status in (("stop", "stopped", 0), ("kill", "killed", -9)):
            self.setUp()
            (self.folder / "data").mkdir()
            self.run_program("stop", "ann", "bob")  # The next start moves these into a table.
            self.run_program(mode, "ann", "snapshot", "ann", "carl", "bob", status=status)
            for log in self.folder.glob("data/words/*/LOG*"):
                log.unlink()
            self.keep(f"rocksdb-{end}", "data")
            self.expect(f"rocksdb-{end}", {"ann": 3, "bob": 2, "carl": 1})


if __name__ == "__main__":
    unittest.main()
