"""Backups count as reads: one that is not called stale must hold what was acknowledged before it began."""
import contextlib
import dataclasses
import functools
import pathlib
import shutil
import tempfile

from client import Failed
from cluster import ISOLATED, Cluster
from history import Lists, Operation
from machine import Answer, Machine
from story import Guilty, Verdict
from workload import Keys, connect, lists_at


@dataclasses.dataclass(frozen=True)
class Backup:
    machine: Machine
    file: pathlib.Path
    reads: dict[int, Operation]  # By log. They began before the backup did.


def new_folder(machine: Machine) -> pathlib.Path:
    return pathlib.Path(tempfile.mkdtemp(prefix="backups-", dir=machine.folder))


def attempt(cluster: Cluster, keys: Keys, machine: Machine) -> Backup | None:
    """A backup may fail or be stale while there are faults. Then there is none to verify."""
    reads = {log: cluster.history.begin(keys.of(log)) for log in cluster.logs}
    folder = new_folder(machine)
    answer = machine.synod("backup", folder, patience=2)
    cluster.story.tell(f"a backup at {machine} says: {answer}")
    if answer and answer.fields.get("completeness") != "stale":
        return Backup(machine, pathlib.Path(answer.fields["backup"]), reads)
    for read in reads.values():
        cluster.history.fail(read)
    return None


def restore_into(cluster: Cluster, machine: Machine, file: pathlib.Path) -> Answer:
    """With groups, those that the backup's machine did not have are deferred."""
    defer = ["--defer"] if cluster.setup.has_groups else []
    made = machine.tool("restore", file, *defer, "--into", machine.volume.journal)
    if not made:
        raise Guilty(Verdict.INCOMPLETE_BACKUP, f"{file} cannot be restored: {made}")
    return made


def verify(cluster: Cluster, backup: Backup) -> None:
    """Restores it on a host that cannot reach the cluster. The next faults need not wait until that node serves."""
    finish_verification(cluster)
    trial = cluster.new_machine(backup.machine.id, ISOLATED)
    trial.flags = backup.machine.flags
    made = restore_into(cluster, trial, backup.file)
    cluster.start(trial, cluster_id=made.fields["cluster_id"])
    cluster.read_restored_node = functools.partial(_read_all_lists, cluster, backup, trial, made)


def finish_verification(cluster: Cluster) -> None:
    """Reads the node that was restored last, which frees its host."""
    if read := cluster.read_restored_node:
        cluster.read_restored_node = None
        read()


def _read_all_lists(cluster: Cluster, backup: Backup, trial: Machine, made: Answer) -> None:
    def lists_of(log: int) -> list[Lists] | None:
        with contextlib.suppress(Failed), contextlib.closing(connect(trial)) as connection:
            return [lists_at(connection, log)]
        return None
    for log, read in backup.reads.items():
        if {"group": log} in (made.fields.get("deferred") or ()):
            cluster.history.fail(read)
        else:
            [lists] = cluster.until(lambda: lists_of(log), f"the node that was restored from {backup.file} serves")
            cluster.history.succeed(read, lists, f"the backup of {backup.machine}", Verdict.INCOMPLETE_BACKUP)
    trial.kill()
    cluster.check()
    cluster.story.counts["verified backups"] += 1
    shutil.rmtree(trial.folder)
    shutil.rmtree(backup.file.parent)
