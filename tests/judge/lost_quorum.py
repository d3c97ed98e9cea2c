"""The table's last row: a log loses so many disks that the operator must recover it.

Entries that only the lost disks held would be lost. So the judge makes sure that there are none, and can then demand
every entry from the recovery.
"""
import random
import time

import recovery
import upkeep
from cluster import Cluster
from network import Impairment, between
from workload import Workload, name_of

DELAY = 0.05


def play(cluster: Cluster, workload: Workload, chance: random.Random) -> None:
    with cluster.time.on_faults():
        _lose_and_recover(cluster, workload, chance)
    upkeep.wait_until_calm(cluster)


def _lose_and_recover(cluster: Cluster, workload: Workload, chance: random.Random) -> None:
    replicas = {log: cluster.replicas_of(log) for log in cluster.logs}
    log = chance.choice(cluster.logs)
    doomed = chance.sample(replicas[log], cluster.minority + 1)
    others = [each for each in cluster.members if each not in doomed]
    cluster.story.tell(f"=== {name_of(log)} loses its quorum, with the disks of {' and '.join(map(str, doomed))}")

    # With an odd number of copies, the doomed are a quorum until one of them is gone. With an even number, each
    # quorum has a survivor, so another survivor can miss the last entries.
    if cluster.copies % 2:
        absent = doomed[0]
        absent.kill()
        workload.read_all(others)
    else:
        absent = chance.choice([each for each in replicas[log] if each in others])
    cluster.story.tell(f"{absent} misses the last entries")
    cut = cluster.cut_off(absent)
    for each_log in sorted(cluster.logs, key=lambda each: each == log):
        workload.acknowledge(each_log, [each for each in replicas[each_log] if each is not absent], 3)
    # Over slow links, the news that the last entry is committed is still under way when the disks are lost.
    links = between([each.host for each in doomed], [each.host for each in others])
    impairments = [cut, cluster.network.impair(Impairment(links, delay=DELAY))]
    workload.acknowledge(log, doomed[1:])
    impairments.append(cluster.network.impair(Impairment(links, loss=1)))
    for machine in doomed:
        machine.kill()
        machine.volume.erase()
    time.sleep(DELAY)
    for impairment in impairments:
        cluster.network.lift(impairment)
    cluster.story.tell("the disks are lost")

    if cluster.setup.has_groups:
        cluster.start(*doomed)
        for each_log, machines in replicas.items():
            if all(each in machines for each in doomed):
                recovery.recover_group(cluster, each_log, [each for each in machines if each in others], chance)
        upkeep.wait_until_healthy(cluster)
        workload.read_all(cluster.members)
    else:
        recovery.recover(cluster, workload, chance.choice(others))
