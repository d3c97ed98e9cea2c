"""The operator's daily work, as the manual describes it."""
import collections
import pathlib
import random
import re
from collections.abc import Callable

from cluster import IDS, Cluster
from machine import PEER_PORT, Machine


def found(cluster: Cluster) -> None:
    first = cluster.members[0]
    cluster.story.tell(f"{cluster.size} machines found a cluster, with {cluster.copies} copies of each log")
    cluster.start(*cluster.members)
    cluster.insist(first, "found")
    for machine in cluster.members:
        cluster.insist(machine, "wait")
    if cluster.setup.has_groups:
        cluster.insist(first, "groups", "create", f"1..{cluster.logs[-1]}", "lists", "copies", cluster.copies)
    wait_until_healthy(cluster)
    for machine in cluster.members:
        machine.take_image("the founding")


def is_healthy(cluster: Cluster) -> bool:
    """The judge's bookkeeping also needs each group to stay where it is."""
    return (all(each.synod("wait", patience=2) for each in cluster.members)
            and all(each.status().get("moves_open", "0") == "0" for each in cluster.members)
            and all(len(cluster.replicas_of(log)) == cluster.copies for log in cluster.logs if log))


def attend_until(cluster: Cluster, condition: Callable[[], object], what: str) -> None:
    """Meanwhile the operator skips the entries that fail at all nodes, because they hold everything else up."""
    def holds() -> object:
        for log in cluster.logs:
            while skip_failed_entry(cluster, log):
                cluster.check()
        return condition()
    cluster.until(holds, what)


def wait_until_it_serves_alone(cluster: Cluster, first: Machine) -> None:
    """A recovered log may end with entries that no node has applied, and that the first node cannot apply either."""
    def serves() -> bool:
        failed = {log: round for log in cluster.logs if (round := first.status(log).get("failed_round"))}
        for log, round in failed.items():
            cluster.story.counts["skips"] += _skip(cluster, first, log, round)
        return not failed and first.status().get("status") == "leading"
    cluster.until(serves, f"{first} serves alone")


def wait_until_healthy(cluster: Cluster) -> None:
    attend_until(cluster, lambda: is_healthy(cluster), "`synod wait` succeeds at every node, and no group moves")


def wait_until_calm(cluster: Cluster) -> None:
    """After a loss or damage: waits until the cluster can bear the next, and deletes the files that were set aside.

    docs/how-to/members.md adds ten seconds, in which a silent member would show. The judge knows that none is silent.
    """
    def can_bear_loss() -> bool:
        statuses = [each.status() for each in cluster.members]
        # In a group at rest, only the leader hears that another replica votes again.
        for log in filter(None, cluster.logs):
            replicas = [each.status(log) for each in cluster.replicas_of(log)]
            statuses += [each for each in replicas if each.get("status") == "leading"] or replicas
        return all(status.get("further_losses", "0") != "0" for status in statuses)
    cluster.until(can_bear_loss, "`further_losses` is above 0 at every node")
    wait_until_healthy(cluster)
    for machine in cluster.members:
        for path in files_set_aside(machine):
            path.unlink()


def files_set_aside(machine: Machine) -> list[pathlib.Path]:
    return [*machine.volume.journal.rglob("damaged-*"), *machine.volume.journal.rglob("copied-*")]


def wait_for_scrub(cluster: Cluster, machine: Machine) -> None:
    """Waits until the node has repaired the damage from before its start, or has had the time to find it.

    Only the journal's passes are counted. Two more of them take at least one pause, in which the database is read.
    """
    def count(name: str) -> float:
        return machine.metric(f"synod_{name}_total") or 0
    before = count("scrub_passes")
    attend_until(cluster, lambda: count("damage_repaired") or count("scrub_passes") >= before + 2,
                 f"the scrub of {machine} ends a pass")


def skip_failed_entry(cluster: Cluster, log: int) -> bool:
    """Whether it has skipped one. An entry that fails at only a minority is no reason to."""
    failing = collections.defaultdict(list)
    for machine in cluster.members:
        if round := machine.status(log).get("failed_round"):
            failing[round].append(machine)
    for round, machines in failing.items():
        if len(machines) > cluster.copies // 2 and _skip(cluster, machines[0], log, round):
            cluster.story.counts["skips"] += 1
            return True
    return False


def _skip(cluster: Cluster, machine: Machine, log: int, round: str) -> bool:
    return ask_to_skip(cluster, machine, log, round).startswith("ok")


def ask_to_skip(cluster: Cluster, machine: Machine, log: int, round: str) -> str:
    """If the answer asks for that, the operator vouches for nodes, but only if none can have applied the entry."""
    answer = machine.ask(f"skip {round}", log)
    if cluster.may_vouch and (advice := re.search(rf"skip {round} without( \d+)+", answer)):
        cluster.story.tell(f"the operator follows this advice: {answer}")
        answer = machine.ask(advice[0], log)
    return answer


def restart_one_by_one(cluster: Cluster) -> None:
    cluster.story.tell("the nodes are restarted one by one")
    for machine in cluster.members:
        machine.stop()
        cluster.start(machine)
        cluster.insist(machine, "wait")
    wait_until_healthy(cluster)


def upgrade(cluster: Cluster) -> None:
    cluster.story.tell("the service is upgraded")
    cluster.story.counts["upgrades"] += 1
    cluster.release = 1
    restart_one_by_one(cluster)
    if cluster.setup.has_groups:
        for machine in cluster.members:
            cluster.insist(machine, "groups", "upgrade")
    else:
        cluster.insist(cluster.members[0], "upgrade")


def start_newcomer(cluster: Cluster, chance: random.Random) -> Machine:
    """It may get the id of a node that was removed."""
    newcomer = cluster.new_machine(chance.choice([id for id in IDS if all(id != each.id for each in cluster.members)]))
    cluster.story.tell(f"{newcomer} starts, to join")
    newcomer.flags.append("--join")
    cluster.id = cluster.until(lambda: next(filter(None, (each.status().get("cluster_id") for each in cluster.members)),
                                            None), "a node tells the cluster id")
    cluster.members = [*cluster.members, newcomer]
    cluster.start(newcomer)
    return newcomer


def words_to_add(newcomer: Machine) -> list[str]:
    return ["members", "add", f"{newcomer.id}={newcomer.address}:{PEER_PORT}"]


def admit_and_retire(cluster: Cluster, newcomer: Machine, chance: random.Random) -> None:
    """Adds the newcomer, and then removes another member. With groups, that is one of the same rack."""
    attend_until(cluster, lambda: cluster.members[0].synod(*words_to_add(newcomer), patience=5), f"{newcomer} is added")
    wait_until_healthy(cluster)
    newcomer.take_image("its joining")
    others = [each for each in cluster.members if each is not newcomer]
    leaver = chance.choice([each for each in others
                            if not cluster.setup.has_groups or each.flags[:2] == newcomer.flags[:2]])
    cluster.story.tell(f"{newcomer} has joined, and {leaver} is removed")
    cluster.story.counts["changes of members"] += 1
    if cluster.setup.has_groups:
        cluster.insist(newcomer, "groups", "drain", leaver.id)

    def is_removed() -> bool:
        members = newcomer.status().get("members")
        if members and str(leaver.id) not in members.split(","):
            return True
        return bool(newcomer.synod("members", "remove", leaver.id))
    cluster.until(is_removed, f"{leaver} is removed")
    cluster.members = [each for each in cluster.members if each is not leaver]
    wait_until_healthy(cluster)
    leaver.stop()
    leaver.forget_images()
    leaver.volume.erase()
