"""The operator's last resorts, from docs/how-to/recover.md and groups-backups.md.

The judge uses them only where they can lose nothing, so one history spans all the clusters that they make.
"""
import pathlib
import random
import shutil

import backups
import upkeep
from cluster import NAME, Cluster
from machine import Machine
from story import Guilty, Verdict
from workload import Workload, name_of


def restore(cluster: Cluster, workload: Workload, first: Machine) -> None:
    """Makes a new cluster from backups that are made while the clients rest."""
    cluster.story.tell(f"the cluster is backed up, and restored at {first}")
    cluster.story.counts["restores"] += 1
    workload.drain()
    files = {each: pathlib.Path(cluster.insist(each, "backup", backups.new_folder(each)).fields["backup"])
             for each in (cluster.members if cluster.setup.has_groups else [first])}
    old = _stop_and_move_away(cluster)
    made = backups.restore_into(cluster, first, files.pop(first))
    _start_new_cluster(cluster, workload, first, made.fields["cluster_id"])
    for machine, file in files.items():
        cluster.insist(machine, "groups", "restore", "deferred", file, "force")
    _finish(cluster, workload, old)


def recover(cluster: Cluster, workload: Workload, first: Machine) -> None:
    """Makes a new cluster from all directories that are left."""
    cluster.story.tell(f"the cluster is recovered at {first}")
    cluster.story.counts["recoveries"] += 1
    workload.drain()
    cluster.history.note_recovery()
    stale = [each.synod("backup", backups.new_folder(each), "stale", patience=30)
             for each in cluster.members if each.is_up and cluster.setup.has_database]
    old = _stop_and_move_away(cluster)
    journals = [old[each] / "journal" for each in sorted(old, key=lambda each: each is not first)]
    sources = [*filter(pathlib.Path.exists, journals), *(each.fields["backup"] for each in stale if each)]
    name = ["--cluster", NAME] if cluster.setup.has_groups else []
    made = first.tool("recover", *sources, *name, "--into", first.volume.journal)
    cluster.story.tell(f"`synod recover` says: {made}")
    if not made:
        raise Guilty(Verdict.PROCEDURE_FAILED, "`synod recover` has made no cluster")
    _start_new_cluster(cluster, workload, first, made.fields["cluster_id"])
    _finish(cluster, workload, old)


def recover_group(cluster: Cluster, log: int, survivors: list[Machine], chance: random.Random) -> None:
    """All machines run and reach each other, but only the survivors have kept their replicas of this group."""
    cluster.history.note_recovery()
    machine = chance.choice(survivors)

    def sees_all() -> bool:
        own, group = machine.status(), machine.status(log)
        peers = [own.get(f"peer{each.id}", "") for each in cluster.members if each is not machine]
        return all(peer.startswith("up") for peer in peers) and group.get("further_losses") == "0"
    cluster.until(sees_all, f"{machine} reaches all machines")
    rounds = ", ".join(f"{each} is at round {each.status(log).get('round')}" for each in survivors)
    cluster.story.tell(f"{name_of(log)} is recovered at {machine}; {rounds}")
    cluster.story.tell(f"`synod groups recover` says: {cluster.insist(machine, 'groups', 'recover', log, 'force')}")
    cluster.story.counts["recoveries"] += 1
    for each in cluster.members:
        each.forget_images()
    machine.take_image(f"the recovery of {name_of(log)}")
    cluster.last_touched = machine


def _stop_and_move_away(cluster: Cluster) -> dict[Machine, pathlib.Path]:
    for machine in cluster.members:
        machine.stop()
        machine.forget_images()
    return {each: each.volume.move_away() for each in cluster.members}


def _start_new_cluster(cluster: Cluster, workload: Workload, first: Machine, cluster_id: str) -> None:
    cluster.id, cluster.last_touched = cluster_id, first
    cluster.start(first)
    upkeep.wait_until_it_serves_alone(cluster, first)
    workload.read_all([first])
    first.take_image("the start of a new cluster")
    cluster.start(*cluster.members)


def _finish(cluster: Cluster, workload: Workload, old: dict[Machine, pathlib.Path]) -> None:
    workload.resume()
    upkeep.wait_until_healthy(cluster)
    workload.read_all(cluster.members)
    for place in old.values():
        shutil.rmtree(place)
