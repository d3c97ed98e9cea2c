#!/usr/bin/env python3
"""Writes 0.2/data/ with the programs of that release, which SYNOD_PREFIX and SYNOD_BUILD name."""
import json
import pathlib
import shutil
import sys
import tarfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from case import V0_2, Case  # noqa: E402
from services import Calculator, Chat, Store  # noqa: E402

ALL_BYTES = "".join(map(chr, range(256)))


def lines(*texts):
    return [text.split() if isinstance(text, str) else text for text in texts]


# `early` comes before any snapshot, and `late` after it. `contents` and `then` are asked of the data.
PLANS = {
    Calculator: {
        "early": lines("add 5", "mul 3", "window 4", "lease take door 1000m"),
        "late": lines("div 8", "sub 0.1", "window 16"),
        "contents": lines("value", "window", "lease extend door {token}"),
        "session": ("session", "add 100 as={}.1"),
        "then": lines("mul 2", "value")},
    Store: {
        "early": lines("SET text hello", ["SET", "bytes\0\xff", ALL_BYTES], "SET gone soon", "INCRBY count 41",
                       "RPUSH list a b c d", "HSET hash name ann age 30", "SADD set x y z",
                       "ZADD sorted 1.5 low 2 middle inf high", "SET lasting long PXAT 7258118400000",
                       "SETBIT bits 70 1"),
        "late": lines("APPEND text !", "DEL gone", "INCR count", "LPOP list", "HINCRBYFLOAT hash age 0.5", "SREM set y",
                      "ZINCRBY sorted -3 middle", "PEXPIREAT list 7258118400001", "SET late 1"),
        "contents": lines("DBSIZE", "MGET text gone count lasting bits late visits", ["GET", "bytes\0\xff"],
                          "LRANGE list 0 -1", "HLEN hash", "HMGET hash name age", "SORT set ALPHA",
                          "ZRANGE sorted 0 -1 WITHSCORES", "PEXPIRETIME lasting", "PEXPIRETIME list",
                          "PEXPIRETIME text"),
        "session": ("SYNOD SESSION", "SYNOD ONCE {} 1 INCR visits"),
        "then": lines("INCR count", "MGET count text")},
    Chat: {
        "early": lines("put hello there", 'put "quoted" \\ text', "put grüße", "put four", "put five"),
        "late": lines("put last"),
        "contents": lines("get"),
        "then": lines("put one more", "get")}}
EXPECTED = {}


def without_owner(member):
    member.uid, member.gid, member.uname, member.gname, member.mtime = 0, 0, "", "", 0
    return member


class Write(Case):
    def fill(self, service, has_snapshot):
        """Returns the questions about the contents, and those that only the same cluster can answer."""
        plan = PLANS[type(service)]
        if service.has_backups:
            service.start("--found-alone")
        else:
            service.start(*(("--snapshot-every", 4) if has_snapshot else ()))
        token = str([service.ask(each) for each in plan["early"]][-1]).split("=")[-1]
        identity = []
        if "session" in plan:
            opening, once = plan["session"]
            repeat = once.format(service.ask(opening.split()).split("=")[-1]).split()
            service.ask(repeat)
            identity = [["status", "cluster_id"], ["status", "incarnation"], repeat]
        if has_snapshot and service.has_backups:
            service.admin("snapshot")
        elif has_snapshot:
            self.wait("a snapshot", lambda: list(self.folder.glob("data/journal/snapshot-*")), service.process)
        contents = [[word.replace("{token}", token) for word in each] for each in plan["contents"]]
        for question in plan["late"]:
            service.ask(question)
        return contents, identity

    def write(self, kind, name):
        self.setUp()
        service = kind(self)
        contents, identity = self.fill(service, "snapshot" in name)
        if "killed" in name:  # At once, so that the journal may lack the last commits.
            service.process.close()
        else:
            self.before_the_end = [service.ask(each) for each in contents]
        kept = "backup" if name == "backup" else "data"
        if name == "backup":
            shutil.copy(service.admin("backup", "backups")["backup"], self.folder / kept)
        self.assertEqual(service.process.stop(), -9 if "killed" in name else 0)
        with tarfile.open(V0_2.folder / f"data/{kind.name}-{name}.tar.xz", "w:xz") as archive:
            archive.add(self.folder / kept, kept, filter=without_owner)
        service.start()
        parts = {"identity": identity, "contents": contents, "then": PLANS[kind]["then"]}
        expected = EXPECTED[f"{kind.name}-{name}"] = {
            part: [[each, service.ask(each)] for each in questions] for part, questions in parts.items()}
        self.assertEqual([answer for _, answer in expected["contents"]], self.before_the_end)
        service.process.close()

    def test_all(self):
        for kind in PLANS:
            for name in ("log-stopped", "log-killed", "snapshot-stopped", "snapshot-killed", "backup"):
                if name != "backup" or kind.has_backups:
                    self.write(kind, name)
        text = ",\n".join(f'"{name}": {{\n' + ",\n".join(
            f'  "{part}": [' + ",".join("\n    " + json.dumps(each) for each in answers) + "]"
            for part, answers in parts.items()) + "}" for name, parts in EXPECTED.items())
        (V0_2.folder / "data/expected.json").write_text("{\n" + text + "\n}\n")


if __name__ == "__main__":
    unittest.main()
