"""Three nodes of the ledger on volatile disks, and the strikes that they must survive."""
import collections
import concurrent.futures
import ctypes
import errno
import os
import pathlib
import random
import re
import signal
import subprocess
import threading
import time

from books import FROM_INDEXES, Books, Loss
from damage import family_of, plan_damage
from disks import FILE_SYSTEMS, Disk, DisksCase
from ledger_cluster import Cluster
from ledger_crash_test import ALARMS
from support.processes import wait_until

# Only the strikes take snapshots. A node that is a little behind needs one, and the feed reads the journal.
SETTINGS = {"tuning.snapshot_every_bytes": 0, "limits.retained_entries_max": 16, "limits.snapshot_chunk_bytes": "32KiB",
            "feed.memory_bytes": "1KiB", "feed.keep_bytes": "4MiB", "sqlite.wal_bytes_max": "4MiB",
            "tuning.scrub_bytes_per_second": "4MiB"}
LOSSES = ((100, 0), (50, 0), (30, 40), (0, 100), (10, 10))  # How many unflushed writes are lost, and torn, in percent.
FATAL = re.compile(r"^.*(?:violation|Sanitizer|invariant).*$", re.M)
FORGOTTEN = re.compile(rf"{ALARMS.pattern}|^.*(?:ejected|has lost (?:its journal|entries|votes)).*$", re.M)
BUSY = 9  # Transfers that are ordered while the power fails.
GLANCE = 0.003  # Seconds between two looks. The load goes on meanwhile, and costs more than they do.


class Stopped(Exception):
    """Two damages have taken the cluster beyond its fault model."""


class MayHaveLost(Exception):
    """docs/guarantees.md lists the two damages among the ways to lose an entry."""


def fastest_path():
    """Of this build and this kernel."""
    io_uring_setup = 425
    ctypes.CDLL(None, use_errno=True).syscall(io_uring_setup, 1, None)
    return os.environ["SYNOD_FASTEST_PATH"] if ctypes.get_errno() == errno.EFAULT else "direct"


def chosen_file_systems():
    """One for each node."""
    usual = [name for name in ("ext4", "xfs", "ext4-4k") if FILE_SYSTEMS[name].is_available()]
    names = os.environ.get("SYNOD_FILE_SYSTEMS", ",".join(usual)).split(",")
    return [FILE_SYSTEMS[name] for name in (3 * names)[:3]]


def has_started_empty(node):
    return any(node.directory.glob("damaged-*-segment-*"))


def has_lost_journal_or_database(node):
    return has_started_empty(node) or node.status().get("status") == "no-state"


def round_needed_by(node):
    """What another node must have applied to repair this one."""
    if has_started_empty(node):
        return float("inf")
    rounds = [int(number) for number in re.findall(r"has lost entries up to round r?(\d+)", node.tell("status"))]
    if node.status().get("status") == "no-state":
        rounds += [int(path.name[-16:], 16) for path in node.directory.glob("snapshot-" + "?" * 16)]
    return max(rounds, default=0)


class StrikesCase(DisksCase):
    """`found()` makes a cluster, and `strike()` raises an AssertionError if that does not survive."""
    settings = SETTINGS

    def run(self, result=None):
        self.draw, self.counts = random.Random(int(os.environ.get("SYNOD_SEED", "1"))), collections.Counter()
        return super().run(result)

    def found(self, environment=None):
        self.doCleanups()
        self.setUp()
        disks = [Disk(self, f"disk-{number}", each) for number, each in enumerate(chosen_file_systems(), 1)]
        self.cluster, self.story, self.ever_damaged = Cluster(self, self.settings), [], set()
        self.nodes = self.cluster.nodes
        for node, disk in zip(self.nodes, disks):
            disk.mount()
            node.disk, node.directory, node.environment = disk, disk.mounted / "data", environment or {}
            self.addCleanup(disk.tell, "drain")
        self.cluster.start()
        self.books = Books(self, self.cluster, self.draw)

    def note(self, text):
        self.story.append(text)
        for node in self.nodes:
            with open(node.log, "a") as log:
                print(f"=== {len(self.story)}", file=log)

    def show(self):
        """SYNOD_KEEP names a new directory for the nodes' files and logs."""
        print(*(f"=== {number}: {text}" for number, text in list(enumerate(self.story, 1))[-6:]), sep="\n")
        for node in self.nodes:
            node.disk.tell("drain")
            print(f"--- node {node.number}: {node.tell('status')}{self.books.refusals[node]}")
            print(*node.log.read_text(errors="replace").splitlines()[-20:], sep="\n")
        for node in self.nodes if "SYNOD_KEEP" in os.environ else []:
            node.kill()
            kept = pathlib.Path(os.environ["SYNOD_KEEP"], f"node-{node.number}")
            kept.mkdir(parents=True)
            subprocess.run(["cp", "-a", "--sparse=always", node.directory, node.log, kept], check=False)

    def log_of(self, node):
        return node.process.output()

    def check_logs(self):
        """A power cut is no damage. Damage may be found long after it was done."""
        for node in self.nodes:
            alarms = FATAL if node in self.ever_damaged else FORGOTTEN
            if found := alarms.search(self.log_of(node)):
                raise Loss(f"node {node.number} reports: {found[0]}")

    def wait_for(self, condition, what, absent=()):
        def look():
            for node in set(self.nodes) - set(absent):
                node.check_running()
            return condition()
        return wait_until(look, what, pause=GLANCE)

    def transfer(self, count, absent=()):
        self.books.keep_busy(count)
        self.wait_for(lambda: self.books.unanswered() == 0, "the transfers are answered", absent)

    def take_snapshots(self, nodes):
        for node in nodes:
            self.assertRegex(node.tell("snapshot"), "^ok ")

    def wait_for_the_default_path(self):
        """A new journal takes it after a second. Returns each node's path."""
        wanted = [node for node in self.nodes if node.disk.file_system.writes_directly]
        path = fastest_path()

        def has_path():
            self.transfer(1)
            return all(node.status().get("write_path") == path for node in wanted)
        wait_until(has_path, f"the nodes write by {path}", pause=0.1)
        return [node.status()["write_path"] for node in self.nodes]

    def run_into_a_trap(self, nodes, flushes, begin=lambda: None):
        for node in nodes:
            node.disk.tell("trap", flushes)
        begin()

        def has_sprung():
            self.books.keep_busy(BUSY)
            return any(node.disk.tell("power") == "off" for node in nodes)
        self.wait_for(has_sprung, "a disk loses power")

    # The moments. Each returns when the power of `victims` is to fail.

    def under_load(self, victims):
        self.books.keep_busy(4 * BUSY)
        self.wait_for(lambda: self.books.unanswered() <= 3 * BUSY, "some transfers are answered")

    def in_a_vote(self, victims):
        self.run_into_a_trap(victims, self.draw.randrange(8))

    def in_a_snapshot(self, victims):
        def begin():
            for node in victims:
                threading.Thread(target=node.tell, args=["snapshot"], daemon=True).start()
        self.run_into_a_trap(victims, self.draw.randrange(24), begin)

    def in_a_start(self, victims):
        """After a kill, so the node finds writes that are only in the cache."""
        self.under_load(victims)
        victims[0].kill()
        self.run_into_a_trap(victims[:1], self.draw.randrange(16), victims[0].start)

    def in_catching_up(self, victims):
        victims[0].kill()
        self.transfer(24, absent=victims[:1])
        self.run_into_a_trap(victims[:1], self.draw.randrange(8, 60), victims[0].start)

    def in_a_reused_segment(self, victims):
        """Only here do entries depend on the sync of a directory, unless a file system keeps no order.

        Any sync that changes a file's size or blocks also makes all earlier names durable. But from the middle of a
        reused segment on, a node renames the next spare, and then only overwrites.
        """
        def append_large(count, size):
            refusals = self.cluster.run(lines=f"open {'x' * size} 0\n" * count)[1]
            self.assertEqual(refusals, "refused invalid-name\n" * count)
        self.take_snapshots(self.nodes)
        append_large(33, 1_020_000)  # Two segments are full.
        self.take_snapshots(self.nodes)
        self.transfer(1)
        self.take_snapshots(self.nodes)  # The first of them is in use again.
        append_large(17, 980_000)
        self.transfer(3)

    def cut_power(self, victims, losses=None):
        """A process dies before its disk answers again, so it hears of no write that is lost."""
        for node in victims:
            node.disk.tell("trap", 0)
        self.books.keep_busy(BUSY)
        time.sleep(2 * GLANCE)  # Any moment will do, but most can be lost just before a flush.
        for node in victims:
            node.disk.tell("cut")
        for node in victims:
            self.counts["unflushed writes"] += int(node.disk.tell("unflushed"))
            node.process.kill()
        fates = [(self.draw.getrandbits(32), *(losses or self.draw.choice(LOSSES))) for _ in victims]

        def restart_machine(node, fate):
            node.disk.tell("drain")
            self.assertEqual(node.process.close(), -signal.SIGKILL, f"node {node.number} has ended by itself")
            node.disk.restore_power(*fate)
            node.disk.mount()
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(restart_machine, victims, fates))
        self.check_logs()

    def inflict(self, damage):
        self.note(str(damage))
        self.counts[f"{damage.kind} in {family_of(damage.path)}"] += 1
        self.ever_damaged.add(damage.node)
        damage.inflict(self.draw)

    def has_lost_all_copies(self, damaged):
        """Whether two nodes have lost a round that the third does not have."""
        third = next(node for node in self.nodes if node not in damaged)
        applied = int(third.status()["round"].lstrip("r"))
        return len(damaged) == 2 and all(round_needed_by(node) > applied for node in damaged)

    def has_lost_a_quorum(self, damaged):
        """docs/guarantees.md allows only a minority to lose a journal or a database."""
        return (len(damaged) == 2 and any(map(has_started_empty, damaged))
                and all(map(has_lost_journal_or_database, damaged)))

    def wait_for_recovery(self, damaged, beside_a_torn_write):
        """Each answer on the way is checked. The nodes `beside_a_torn_write` must not lose their journals."""
        silent = set(self.nodes)

        def stop_if_an_entry_may_be_lost():
            if any(map(has_started_empty, beside_a_torn_write)):
                raise MayHaveLost("one node has lost its journal, and another its last write") from None

        def has_recovered():
            stop_if_an_entry_may_be_lost()
            self.check_logs()
            if len(damaged) == 2 and all(map(has_started_empty, damaged)):
                raise Stopped("two nodes have started empty")
            for node in [node for node in self.nodes if node in silent and node.status()]:
                if self.books.audit(node):
                    silent.remove(node)
            return not silent and all(node.is_well() for node in self.nodes)
        try:
            wait_until(has_recovered, "all nodes answer and vote")
        except AssertionError as failure:
            stop_if_an_entry_may_be_lost()
            if str(failure).startswith("not in") and self.has_lost_all_copies(damaged):
                raise Stopped("no node has a lost round") from None
            if str(failure).startswith("not in") and self.has_lost_a_quorum(damaged):
                raise Stopped("one node has lost its journal, and another its database") from None
            raise

    def check_everything(self, node):
        self.wait_for(lambda: self.books.audit(node, FROM_INDEXES), f"node {node.number} answers from its indexes")
        self.counts["changes read from feeds"] += self.books.audit_feed(node)

    def check_repair(self, damage):
        node = damage.node
        if damage.path.name.startswith(("kept-", "ledger.db")):  # A start does not read these files whole.
            self.check_everything(node)
        self.counts["holes"] += "has lost entries" in node.process.output()
        if has_started_empty(node):
            self.counts["empty starts"] += 1
            for path in node.directory.glob("damaged-*"):
                path.unlink()
            subprocess.run(["sync", node.directory], check=True)

    def strike(self, moment, count, kinds=(), losses=None):
        """Cuts the power of `count` nodes, and damages one or two of them in one of the ways `kinds`.

        Returns false if the cluster has stopped, and may do so.
        """
        victims = self.draw.sample(self.nodes, count)
        damaged = self.draw.sample(victims, min(count, self.draw.randint(1, 2))) if kinds else []
        self.counts.update(f"nodes that write by {path}" for path in self.wait_for_the_default_path())
        self.take_snapshots([node for node in self.nodes if self.draw.random() < 0.3])
        self.transfer(self.draw.randint(3, 12))
        self.counts.update(["strikes", f"cuts of {count}"])
        self.note(f"strike {self.counts['strikes']}, {moment.__name__}, at nodes {[node.number for node in victims]}")
        moment(victims)
        self.cut_power(victims, losses)
        if count == 1 and self.draw.random() < 0.5:
            self.transfer(self.draw.randint(1, 30), absent=victims)
        damages = plan_damage(damaged, kinds, self.draw)
        torn = [each for each in damages if each.may_look_torn()]
        beside_a_torn_write = [each.node for each in damages if torn and each not in torn and each.is_in_segment()]
        for damage in damages:
            self.inflict(damage)
        for node in victims:
            node.start()
        try:
            self.wait_for_recovery(damaged, beside_a_torn_write)
        except MayHaveLost as loss:
            self.counts[f"ends unchecked because {loss}"] += 1
            for node in self.nodes:
                self.assertNotRegex(node.process.output(), "Sanitizer|invariant")
            return False
        except Stopped as stop:
            self.counts[f"stops because {stop}"] += 1
            for node in self.nodes:
                self.books.audit(node)
            return False
        self.counts["damaged segments beside a damaged last write"] += len(beside_a_torn_write)
        self.counts["doubtful ends"] += sum("last write is incomplete" in node.process.output() for node in victims)
        self.transfer(0)
        for damage in damages:
            self.check_repair(damage)
        self.check_logs()
        return True
