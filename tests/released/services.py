"""The example servers, each as a cluster of one node with its data in the folder `data`."""
import json
import shutil
import socket

from case import PATIENCE, Connection, fetch, free_ports, local

FOUND = ("--found", "automatically", "--found-alone", "--set", "founding_delay=0s")


def lasting_parts(answers):
    """An unpacked journal has no mark, so its node draws a successor. The upper half still names the journal."""
    def upper_half(answer):
        return answer[:8] if isinstance(answer, str) else [each[:8] for each in answer]
    return [[question, upper_half(answer) if question == ["status", "incarnation"] else answer]
            for question, answer in answers]


class Calculator:
    name, journal, has_backups = "calculator", "data", True
    version, journals, restores_with = "11/0", ("data",), "restore"
    has_http = True

    def __init__(self, case):
        self.case, self.process = case, None
        self.peer, self.port, self.http = free_ports(3)

    def start(self, *options):
        self.process = self.case.start(f"synod-{self.name}", *self.words(), "--id", 1, "--data", "data", "--cluster",
                                       f"1={local(self.peer)}", "--clients", local(self.port), "--admin", "admin.sock",
                                       *(("--http", local(self.http)) if self.has_http else ()), *options)
        self.case.wait_until_healthy("admin.sock", self.process)
        self.process.wait_for("serving clients")

    def words(self):
        return ("node",)

    def stop(self):
        self.case.assertEqual(self.process.stop(), 0)

    def kill(self):
        self.process.close()

    def back_up(self):
        """Into the file `backup`."""
        shutil.copy(self.case.folder / self.admin("backup", "backups")["backup"], self.case.folder / "backup")

    def restore(self):
        self.case.assertEqual(self.case.synod("journal", "verify", "backup")["condition"], "whole")
        self.case.synod(self.restores_with, "backup", "--into", "data")

    def admin(self, *words):
        return self.case.synod("--admin", "admin.sock", *words)

    def ask(self, question):
        """A question that begins with `status` asks for one field. `post ROUTE JSON [KEY]` goes over HTTP."""
        if question[0] == "status":
            return self.admin("status")[question[1]]
        if question[0] == "post":
            return self.post(*question[1:])
        return self.ask_as_client(question)

    def post(self, route, body, key=None):
        """The status, and the body of a success."""
        status, _, text = fetch(self.http, f"{route}?timeout=60s", body, key and {"Idempotency-Key": key})
        return [status, json.loads(text) if status == 200 and text else None]

    def ask_as_client(self, question):
        is_for_operator = question[0] in ("window", "lease")
        family = socket.AF_UNIX if is_for_operator else socket.AF_INET
        with socket.socket(family) as client, client.makefile() as answers:
            client.settimeout(PATIENCE)
            client.connect(str(self.case.folder / "admin.sock") if is_for_operator else ("127.0.0.1", self.port))
            client.sendall(" ".join(question).encode() + b"\n")
            return answers.readline().strip().split(" round=")[0]  # Each start of a node takes some rounds.


class Store(Calculator):
    name, version, has_http = "store", "11/2", False

    def words(self):
        return ("--timeout", 60_000)

    def ask_as_client(self, question):
        with Connection(self.port) as ask:
            return ask(*(word.encode("latin-1") for word in question))


class Chat(Calculator):
    name, journal, has_backups = "chat", "data/journal", False

    def start(self, *options):
        self.process = self.case.start("synod-chat-server", "-i", 0, "-c", 1, "-p", self.port, "--peers",
                                       local(self.peer), "--data-dir", "data", *options)
        self.process.wait_for("serving clients")

    def ask(self, question):
        return self.case.call("synod-chat-client", "--connect", self.port, "--timeout", 60_000, "--exec",
                              " ".join(question)).splitlines()[-1]


class Ledger(Calculator):
    name = "ledger"

    def ask_as_client(self, question):
        return self.case.call("synod-ledger", "--connect", local(self.port), "--timeout", "60s", *question)


class Sql(Calculator):
    name = "sql"

    def ask_as_client(self, question):
        return self.case.call("synod-sql", "--connect", local(self.port), "--timeout", "60s", given=" ".join(question))


class Jobs(Calculator):
    """Nobody listens at the address of its receiver, so the outbox stays as it is."""
    name = "jobs"

    def words(self):
        return ("--receiver", local(free_ports(1)[0]))


class Shards(Calculator):
    """A host of groups. A question that begins with `groups` goes to its admin port."""
    name, journals, restores_with = "shards-server", ("data/machines", "data/groups"), "recover"

    def words(self):
        return ()

    def ask_as_client(self, question):
        if question[0] == "groups":
            return [[each["id"], each["kind"]] for each in self.admin(*question)["list"]]
        return self.case.call("synod-shards-client", "--connect", local(self.port), "--timeout", "60s", *question)
