"""A node that misses some entries, although nothing is wrong with its disk."""
import random
from collections.abc import Callable

from cluster import Cluster
from machine import Machine


def send_away(cluster: Cluster, machine: Machine, chance: random.Random) -> Callable[[], None]:
    """Returns what brings it back. It is not killed, since it must keep the entries that it has not written yet."""
    way = chance.choice(("is cut off", "hangs", "is stopped"))
    cluster.story.tell(f"{machine} {way}, and misses the next entries")
    if way == "is cut off":
        cut = cluster.cut_off(machine)
        return lambda: cluster.network.lift(cut)
    if way == "hangs":
        machine.freeze()
        return machine.thaw
    machine.stop()
    return lambda: cluster.start(machine)
