"""Clusters of programs/tally.cpp, whose states count words. Node N has its data in the folder `data/N`."""
import json
import shutil
import subprocess

from case import PATIENCE, free_ports, local
from support.processes import exclusive

FIRST_PORT = 17420  # The stored directories name the members' addresses.


class Tally:
    """Three nodes with their state in memory. It has the calls of the classes in services.py."""
    name, mode, numbers, restores_with = "tally", "memory", (1, 2, 3), "restore"

    def __init__(self, case):
        self.case, self.program, self.nodes, self.options = case, case.program(), {}, ()
        case.enterContext(exclusive("stored-0.3"))
        self.clients, self.monitors = (dict(zip(self.numbers, free_ports(len(self.numbers)))) for _ in range(2))
        self.journals = [f"data/{number}" for number in self.numbers]
        self.lacks_notes = False

    def expect_no_notes(self):
        """For files of killed nodes. The notes of what they had applied stayed on the machine where they ran."""
        self.lacks_notes = True
        self.options += ("--log-level", "debug")

    def flags_of(self, number):
        return ()

    def start_node(self, number, *options, environment=None):
        members = ",".join(f"{each}={local(FIRST_PORT + each)}" for each in self.numbers)
        self.nodes[number] = self.case.start(
            self.program, self.mode, "--id", number, "--cluster", members, "--data", f"data/{number}", "--clients",
            local(self.clients[number]), "--monitor", local(self.monitors[number]), "--admin", f"{number}.sock",
            *self.flags_of(number), *self.options, *options, environment=environment)

    def start(self, *options, environment=None):
        """Starts the nodes that do not run."""
        for number in self.numbers:
            if number not in self.nodes:
                self.start_node(number, *options, environment=environment)
        self.settle()

    def settle(self):
        for number in self.nodes:
            self.case.wait_until_healthy(f"{number}.sock", *self.nodes.values())

    def stop(self):
        nodes, self.nodes = self.nodes.values(), {}
        self.case.assertEqual([node.stop() for node in nodes], [0] * len(nodes))

    def kill(self):
        for node in self.nodes.values():
            node.kill()
        while self.nodes:
            self.nodes.popitem()[1].close()

    def admin(self, *words, number=1, group=0):
        return self.case.synod("--admin", f"{number}.sock", *(("--group", group) if group else ()), *words)

    def back_up(self):
        """Each node writes one file into the folder `backup`."""
        (self.case.folder / "backup").mkdir()
        for number in self.numbers:
            made = self.admin("backup", f"backups-{number}", number=number)["backup"]
            shutil.copy(self.case.folder / made, self.case.folder / f"backup/{number}")

    def backups_to_restore(self):
        return ["backup/1"]

    def restore(self):
        for number in self.numbers:
            self.case.assertEqual(self.case.synod("journal", "verify", f"backup/{number}")["condition"], "whole")
        (self.case.folder / "data").mkdir()
        restored = self.case.synod(self.restores_with, *self.backups_to_restore(), "--into", "data/1")
        self.options = ("--cluster-id", restored["cluster_id"])

    def ask(self, question):
        """`status KEY` and `count GROUP WORD...` ask each node. `add` and `skip` also take a group and words."""
        verb, first, *words = question
        if verb == "status":
            return [self.admin("status", number=number)[first] for number in self.numbers]
        if verb == "count":
            return [self.talk(number, first, *(f"?{word}" for word in words)) for number in self.numbers]
        return self.skip(int(first), *words) if verb == "skip" else self.talk(1, first, *words)

    def talk(self, number, group, *words):
        return self.case.call(self.program, "client", local(self.clients[number]), group, *words).split()

    def append_in_background(self, group, *words):
        return self.case.spawn(self.program, "client", local(self.clients[1]), group, *words, stdout=subprocess.PIPE,
                               text=True)

    def members_of(self, group):
        return self.numbers

    def failed_round(self, group, after=0):
        """Waits until all members have failed at one round."""
        members, rounds = self.members_of(group), set()

        def all_have_failed():
            rounds.clear()
            rounds.update(self.admin("status", number=each, group=group).get("failed_round", 0) for each in members)
            return len(rounds) == 1 and min(rounds) > after

        self.case.wait("all members fail at one round", all_have_failed, *self.nodes.values())
        return rounds.pop()

    def wait_until_caught_up(self, group):
        """Until then, a node without notes cannot tell that an entry is new to it, so it refuses a skip."""
        for number in self.members_of(group):
            source = f"node {number} of group {group}" if group else f"node {number}"
            self.nodes[number].wait_for(f"{source}: has caught up")

    def skip(self, group, *words):
        """Appends words that no node can apply, and skips them. Returns what their caller hears."""
        if self.lacks_notes:
            self.wait_until_caught_up(group)
        caller, skipped = self.append_in_background(group, *words), 0
        for _ in words:
            skipped = self.failed_round(group, after=skipped)
            self.admin("skip", skipped, number=self.members_of(group)[0], group=group)
        heard = caller.communicate(timeout=PATIENCE)[0].split()
        self.settle()
        return heard


class OldTally(Tally):
    """Its stored directories have so many skipped rounds that their marks have no summary (0.3), or an abridged one."""
    name = "old-tally"


class TallyInRocksDb(Tally):
    name, mode = "tally-in-rocksdb", "rocksdb"


class DyingTally(Tally):
    """One node. Its stored directory ends with an entry in which the process has died twice."""
    name, numbers = "dying-tally", (1,)

    def start_until_it_holds(self):
        """Restarts the node as systemd would, and returns the round that it does not apply."""
        def holds_or_has_died():
            status = self.case.attempt("synod", "--admin", "1.sock", "status")[1]
            return "failed_round" in status or not self.nodes[1].is_running()

        for _ in range(3):  # Two deaths count only if one program file dies them.
            self.start_node(1)
            self.case.wait("the node holds the entry back, or dies in it", holds_or_has_died)
            if self.nodes[1].is_running():
                break
        return self.failed_round(0)


class Racks(Tally):
    """Four machines in two zones and three racks, with groups in memory and in RocksDB."""
    name, mode, numbers, restores_with = "racks", "groups", (1, 2, 3, 4), "recover"
    places = {1: ("north", "a"), 2: ("north", "a"), 3: ("north", "b"), 4: ("south", "c")}

    def __init__(self, case):
        super().__init__(case)
        self.journals = [f"{each}/{part}" for each in self.journals for part in ("machines", "groups")]

    def flags_of(self, number):
        return ("--zone", self.places[number][0], "--rack", self.places[number][1], "--threads", 2)

    def backups_to_restore(self):
        return [f"backup/{number}" for number in self.numbers]

    def members_of(self, group):
        return next(each["members"] for each in self.admin("groups", "list")["list"] if each["id"] == group)

    def skip(self, group, *words):
        """After a restore, replicas move from machine 1 to the other machine of its rack, and so members change."""
        def is_balanced():
            census = self.admin("groups")
            first, second = (each["copies"] for each in census["machines"][:2])
            return not census["moves"] and abs(first - second) <= 1

        self.case.wait("no replica has to move", is_balanced, *self.nodes.values())
        return super().skip(group, *words)

    def wait_until_suspended(self, group):
        """At machine 4, which has a replica of every group, because it is alone in its zone."""
        def is_suspended():
            listed = json.loads(self.case.attempt("synod", "--json", "--admin", "4.sock", "groups", "list")[1])
            return any((each["id"], each["condition"]) == (group, "suspended") for each in listed.get("list", ()))

        self.case.wait(f"group {group} is suspended", is_suspended, *self.nodes.values())

    def ask(self, question):
        """`machines KEY...` and `groups KEY...` ask for these fields of each machine or group."""
        verb, *keys = question
        if verb not in ("machines", "groups"):
            return super().ask(question)
        items = self.admin("groups")["machines"] if verb == "machines" else self.admin("groups", "list")["list"]
        return [[each[key] for key in keys] for each in items]
