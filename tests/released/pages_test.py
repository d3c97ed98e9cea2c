"""What the user's pages of the latest release show still works. freeze/pages.py has frozen it."""
import concurrent.futures
import contextlib
import http.client
import itertools
import json
import os
import re
import shutil
import sys
import tomllib

from case import BUILD, CCACHE, HERE, LATEST, PATIENCE, PREFIX, ROOT, V0_2, WORK, Case, fetch, free_ports, local
from services import FOUND, Calculator, Jobs, Ledger, Shards
from tallies import Racks, Tally

sys.path.append(str(ROOT / "tests/docs"))
import status_keys_test  # noqa: E402

PAGES = LATEST.folder / "pages"
INCLUDE = re.compile(r'(?m)^#include (?:<(.*)>|"(.*)").*$')
# The changelog gives the upgrade step for this line of the listing of all options.
WITHDRAWN_OPTION = ".key_lifetime = std::move(given.key_lifetime),"
# No port is opened: --check-config only reads.
MEMBER = ("--id", 1, "--cluster", "1=127.0.0.1:7101", "--clients", "127.0.0.1:7201", "--data", "data")
SERVERS = {"synod-calculator node": (*MEMBER, "--with", "verification", "--lease", "2s"),
           "synod-store": (*MEMBER, "--with", "master_leases"),
           "synod-ledger node": MEMBER, "synod-shards-server": MEMBER, "synod-sql node": MEMBER, "synod-jobs": MEMBER}
OTHER_PROGRAMS = ("synod", "synod-journal", "synod-sqlite", "synod-replay", "synod-simulate", "synod-calculator client",
                  "synod-ledger", "synod-shards-client", "synod-sql", "synod-console", "synod-chat-server",
                  "synod-chat-client", "synod-chat-harness",
                  *(f"synod-abcast {verb}" for verb in ("acceptor", "proposer", "learner", "client", "demo", "sniff")))
TYPES = {str: "string", int: "number", float: "number", bool: "boolean", type(None): "null", list: "array",
         dict: "object"}


def joined(listings):
    """One source with the includes of all listings, and then each listing in a namespace of its own."""
    headers = {}

    def body_of(path, seen):
        def replace(include):
            if include[1]:
                headers[include[1]] = None
            elif include[2] not in seen:
                seen.add(include[2])
                after = include.string.count("\n", 0, include.end()) + 2
                return (f'#line 1 "{include[2]}"\n{body_of(path.parent / include[2], seen)}'
                        f'#line {after} "{path.relative_to(PAGES)}"')
            return ""

        return INCLUDE.sub(replace, path.read_text().replace(WITHDRAWN_OPTION, "")).replace("#pragma once", "")

    bodies = [f'namespace listing_{number} {{\n#line 1 "{path.relative_to(PAGES)}"\n{body_of(path, set())}}}\n'
              for number, path in enumerate(listings)]
    return "".join([*(f"#include <{name}>\n" for name in headers), *bodies])


class Listings(Case):
    def compile(self, source):
        """The exit status and the messages."""
        status, _, errors = self.attempt(
            *CCACHE, os.environ.get("CXX", "g++"), "-std=c++23", "-fsyntax-only", "-w", "-isystem", PREFIX / "include",
            "--param=ggc-min-heapsize=1000000", "-c", source, cwd=source.parent, patience=1800, group=True)
        return status, errors[:6000]

    def listings(self):
        found = sorted(PAGES.rglob("*.cpp"))
        self.assertTrue(found)
        return found

    def test_they_compile(self):
        """As one source, because the headers take much of the time."""
        WORK.mkdir(parents=True, exist_ok=True)
        (WORK / "listings.cpp").write_text(joined(self.listings()))
        status, errors = self.compile(WORK / "listings.cpp")
        self.assertEqual(status, 0, errors)

    def compile_all(self):
        """For `run --compile`."""
        with concurrent.futures.ThreadPoolExecutor() as pool:
            for each in [pool.submit(self.program), pool.submit(self.test_they_compile)]:
                each.result()

    def compile_each_alone(self):
        """Takes several minutes. It also finds a header that no longer includes what a listing relies on."""
        copy = shutil.copytree(PAGES, WORK / "pages", dirs_exist_ok=True)
        (copy / "options.cpp").write_text((PAGES / "options.cpp").read_text().replace(WITHDRAWN_OPTION, ""))
        sources = [copy / each.relative_to(PAGES) for each in self.listings()]
        with concurrent.futures.ThreadPoolExecutor(int(os.environ.get("SYNOD_JOBS", os.cpu_count()))) as pool:
            for status, errors in pool.map(self.compile, sources):
                self.assertEqual(status, 0, errors)


def fields_of(value, path=""):
    """`TYPE PATH` for all that a JSON value contains."""
    if path:
        yield f"{TYPES[type(value)]} {path}"
    if isinstance(value, dict):
        for key, each in value.items():
            yield from fields_of(each, f"{path}.{key}")
    elif isinstance(value, list):
        for each in value:
            yield from fields_of(each, path + "[]")


def keys_of(table, path=""):
    for key, value in table.items():
        yield from keys_of(value, f"{path}{key}.") if isinstance(value, dict) else [path + key]


# The changelog gives the upgrade step for these.
WITHDRAWN = {"flags: flag of synod-store --no-lease",
             *(f"flags: flag of {program} --plain-clients" for program in (*SERVERS, "synod-chat-server")),
             *(f"keys: key of {program} {key}" for program in SERVERS
               for key in ("tls.plain_clients", "http.key_lifetime"))}


class Names(Case):
    """test_AREA collects facts about today's programs. It must find each line of names.txt that begins with `AREA:`.

    The last word of a fact is the name that the pages show.
    """

    def setUp(self):
        super().setUp()
        self.area, self.facts = self.id().split(".test_")[-1], set()

    def note(self, kind, names):
        self.facts |= {f"{self.area}: {kind} {name}" for name in names}

    def compare(self):
        frozen = {line for line in (PAGES / "names.txt").read_text().splitlines() if line.startswith(f"{self.area}:")}
        self.assertTrue(frozen)
        missing = sorted(frozen - self.facts - WITHDRAWN)
        self.assertFalse(missing, "\n".join(["the release's pages show these, and they are gone:", *missing]))

    def note_json(self, source, value):
        self.note(f"json ({source})", fields_of(value))
        return value

    def note_log(self, process, *events):
        for event in events:
            process.wait_for(f'"event":"{event}"')
            line = next(each for each in process.output().splitlines() if f'"event":"{event}"' in each)
            self.note_json(f"log of {event}", json.loads(line))

    def note_monitor(self, port, *metrics):
        """Some metrics appear only after a while."""
        self.wait(f"the monitor has {metrics}", lambda: all(name in fetch(port, "/metrics")[2] for name in metrics))
        for route in ("/", "/metrics", "/events", "/ready", "/health"):
            self.wait(f"the monitor answers {route}", lambda: fetch(port, route)[0] == 200)
            self.note(f"route {fetch(port, route)[1]}", [route])
        text = fetch(port, "/metrics")[2]
        self.note("metric", map(" ".join, map(reversed, re.findall(r"(?m)^# TYPE (\S+) (\S+)", text))))
        for name, labels in re.findall(r"(?m)^(\w+)\{(.*)\} ", text):
            for label in set(re.findall(r'(\w+)="', labels)) - {"synod_cluster", "synod_node"}:
                self.note(f"label {label} of", [name])
        self.note("label", set(re.findall(r'(synod_\w+)="', text)))

    def test_package(self):
        self.note("header", (each.relative_to(PREFIX / "include") for each in PREFIX.glob("include/synod/**/*.hpp")))
        exported = "".join(each.read_text() for each in PREFIX.glob("**/synodTargets.cmake"))
        self.note("target", re.findall(r"(?m)^add_library\((\S+)", exported))
        self.note("option", re.findall(r"(?m)^(SYNOD_\w+):(?:BOOL|STRING)=", (BUILD / "CMakeCache.txt").read_text()))
        self.note("program", (each.name for each in PREFIX.glob("bin/*")))
        self.compare()

    def test_flags(self):
        for program in (*SERVERS, *OTHER_PROGRAMS):
            text = self.call(*program.split(), "--help")
            if program == "synod":
                text += self.call("synod", "manual").replace("\\-", "-")
                for verb, rest in re.findall(r"(?m)^\.B ([a-z]+)(.*)", text):
                    self.note(f"command {verb}", [verb, *re.findall(r"(?<![-\w])[a-z][-a-z]+", rest)])
            self.note(f"flag of {program}", re.findall(r"(?<![-\w])--[a-z][-a-z]*", text))
            self.note(f"variable of {program}", re.findall(r"\bSYNOD_[A-Z_]+", text))
        self.compare()

    def test_keys(self):
        for program, flags in SERVERS.items():
            text = self.call(*program.split(), *flags, "--check-config")
            self.note(f"key of {program}", keys_of(tomllib.loads(re.sub(r"(?m)^# (\w+) is not set$", r"\1 = 0", text))))
        self.compare()

    def test_status(self):
        """Many keys appear only during a fault, so they are read from the sources."""
        self.note("key", status_keys_test.printed_keys())
        self.compare()

    def test_node(self):
        node, (monitor,) = Calculator(self), free_ports(1)
        for words in (("init", "certs", "synod-calculator"), ("node", "certs", 1)):
            self.synod("cert", *words)
        node.start(*FOUND, "--monitor", local(monitor), "--recordings", "recordings", "--backups", "scheduled",
                   "--backup-interval", "1s", "--tls", "certs/node-1", "--insecure=clients", "--log-format", "json")
        self.note_monitor(monitor, "synod_backup_timestamp_seconds")
        self.note_json("snapshot", node.admin("snapshot"))
        recording = node.admin("recording")["recording"]
        node.back_up()
        node.stop()
        self.note_log(node.process, "backup")
        shutil.copytree(self.folder / "data", self.folder / "copy")
        self.note_json("journal adopt", self.synod("journal", "adopt", "copy", "--this-is-the-latest"))
        for verb in ("inspect", "verify"):
            for path in ("data", "backup"):
                self.note_json(f"journal {verb} {path}", self.synod("journal", verb, path))
        self.note_json("replay", self.synod("replay", recording))
        self.note_json("recover", self.synod("recover", "data", "--into", "recovered"))
        self.note_json("restore", self.synod("restore", "backup", "--into", "restored"))
        shutil.unpack_archive(HERE / "0.1/stored/calculator-log-stopped.tar.xz", self.folder / "old")
        self.note_json("migrate", self.synod("migrate", "old/node-1", "old/node-2", "--into", "new"))
        shutil.unpack_archive(V0_2.folder / "data/store-log-killed.tar.xz", self.folder / "killed")
        self.note_json("recover after a kill", self.synod("recover", "killed/data"))
        damaged = next(self.folder.glob("copy/snapshot-*"))
        damaged.write_bytes(damaged.read_bytes()[:-1])
        self.note_json("journal verify of damage", self.synod("journal", "verify", "copy", status=1))
        self.note_json("simulate", self.synod("simulate", "--entries", 10, "--seeds", 2))
        self.compare()

    def test_cluster(self):
        tally = Tally(self)
        tally.start("--found", "automatically", "--set", "founding_delay=0s", "--log-format", "json")
        tally.admin("snapshot")
        self.note_log(tally.nodes[1], "listening", "serving", "monitor", "started", "participation", "leader",
                      "snapshot")
        self.note_monitor(tally.monitors[1], "peer_round_trip", "peer_lag")
        caller = tally.append_in_background(0, "throw")
        failed = tally.failed_round(0)
        self.note_json("failure", tally.admin("failure"))
        self.wait("the node is not healthy", lambda: fetch(tally.monitors[1], "/health")[0] == 503)
        self.note_json("skip", tally.admin("skip", failed))
        self.assertEqual(caller.communicate()[0], "failed\n")
        self.compare()

    def test_groups(self):
        racks = Racks(self)
        racks.start("--found", "automatically", "--set", "founding_delay=0s")
        racks.admin("groups", "create", 1, "memory", "copies", 3)
        racks.settle()
        self.note_json("groups", {key: [] if isinstance(value, list) else value
                                  for key, value in racks.admin("groups").items()})
        self.note_monitor(racks.monitors[4], "machine_copies", "peer_round_trip", "peer_lag")
        racks.append_in_background(1, "throw")
        self.wait("the metrics name the group in trouble",
                  lambda: "synod_groups_worst_lag_rounds{" in fetch(racks.monitors[4], "/metrics")[2])
        self.compare()

    def test_http(self):
        """These are the requests of the guide for clients, and of the second tutorial."""
        jobs, shards = Jobs(self), Shards(self)
        jobs.start(*FOUND)
        job = {"id": 1, "attempt": 0, "text": "paint"}
        for _ in range(2):
            self.assertEqual(jobs.post("/append", '{"Submit": {"text": "paint"}}', "5f1c"), [200, job])
        self.assertEqual(jobs.post("/append", '{"Submit": {"text": "wash"}}', "5f1c"), [422, None])
        for route in ("/query", "/query?stale", "/query?timeout=30s"):
            status, _, text = fetch(jobs.http, route, '{"first_in": "queue"}')
            self.assertEqual((status, json.loads(text)), (200, job))
        status, kind, text = fetch(jobs.http, "/append", '{"Submit": {"text": 1}}')
        self.assertEqual((status, kind), (400, "application/problem+json"))
        self.note_json("problem", json.loads(text))
        jobs.stop()
        shutil.rmtree(self.folder / "data")
        shards.start(*FOUND)
        shards.admin("groups", "create", 7, "counter", "copies", 1)
        self.assertEqual(shards.ask(["add", "7"]), "1\n")
        self.assertEqual(shards.post("/groups/7/append", "2"), [200, 3])
        self.compare()

    def test_feed(self):
        ledger = Ledger(self)
        ledger.start(*FOUND)
        entries = [{"Open": {"account": name, "amount": 100}} for name in ("ann", "bob")]
        for entry in entries:
            self.assertEqual(ledger.post("/append", json.dumps(entry))[0], 200)
        position, entry = self.first_event(ledger.http, "/feed")
        self.assertEqual(entry, entries[0])
        self.assertEqual(self.first_event(ledger.http, f"/feed?after={position}")[1], entries[1])
        self.assertEqual(self.first_event(ledger.http, "/feed", {"Last-Event-ID": position})[1], entries[1])

    def first_event(self, port, route, headers=None):
        """The id and the data of the first server-sent event that has both."""
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE)) as connection:
            connection.request("GET", route, headers=headers or {})
            fields = {}
            for line in itertools.islice(connection.getresponse(), 20):
                name, _, value = line.decode().partition(":")
                fields[name] = value.strip()
                if not line.strip() and {"id", "data"} <= fields.keys():
                    return fields["id"], json.loads(fields["data"])
        self.fail(f"{route} has no event: {fields}")
