"""A network that cuts, delays and drops, and has a middlebox between any two nodes.

Each host has a network namespace with one TUN device, and a thread carries the IP packets between these devices. So
the kernel's TCP meets real loss and delay, and no packet leaves the namespaces. The process must have a namespace of
its own, which becomes that of the host CLIENTS.
"""
import contextlib
import ctypes
import dataclasses
import fcntl
import heapq
import itertools
import os
import random
import select
import struct
import subprocess
import threading
import time
from collections.abc import Iterable, Iterator

from middlebox import Middlebox

CLIENTS = 254
_CLONE_NEWNET = 0x40000000
_TUNSETIFF = 0x400454CA
_IFF_TUN, _IFF_NO_PI = 0x0001, 0x1000
_libc = ctypes.CDLL(None, use_errno=True)

Link = tuple[int, int]  # From one host to another, in this direction only.


@dataclasses.dataclass(frozen=True)
class Impairment:
    links: frozenset[Link]
    loss: float = 0  # The share of the packets that vanish; 1 cuts the links.
    delay: float = 0  # In seconds.
    jitter: float = 0  # A further delay of up to this many seconds, which reorders packets.


def between(some: Iterable[int], others: Iterable[int]) -> frozenset[Link]:
    """The links in both directions."""
    return frozenset(link for a, b in itertools.product(some, others) if a != b for link in ((a, b), (b, a)))


def address_of(host: int) -> str:
    return f"192.0.2.{host}"


class Network:
    def __init__(self, hosts: Iterable[int], chance: random.Random) -> None:
        self._chance = chance
        self.middlebox = Middlebox()
        self._impairments: list[Impairment] = []  # It is replaced as a whole, because the carrier reads it.
        self._namespaces: dict[int, int] = {}
        self._devices: dict[int, int] = {}
        self._plug_in(CLIENTS)
        for host in hosts:
            _check(_libc.unshare(_CLONE_NEWNET))
            self._plug_in(host)
        self._enter(CLIENTS)
        threading.Thread(target=self._carry, daemon=True).start()

    def impair(self, impairment: Impairment) -> Impairment:
        self._impairments = [*self._impairments, impairment]
        return impairment

    def lift(self, impairment: Impairment) -> None:
        self._impairments = [each for each in self._impairments if each is not impairment]

    @contextlib.contextmanager
    def inside(self, host: int) -> Iterator[None]:
        """A process that this thread starts meanwhile runs on that host."""
        self._enter(host)
        try:
            yield
        finally:
            self._enter(CLIENTS)

    def _enter(self, host: int) -> None:
        _check(_libc.setns(self._namespaces[host], _CLONE_NEWNET))

    def _plug_in(self, host: int) -> None:
        """Gives this thread's namespace its device."""
        self._namespaces[host] = os.open("/proc/thread-self/ns/net", os.O_RDONLY)
        self._devices[host] = os.open("/dev/net/tun", os.O_RDWR)
        fcntl.ioctl(self._devices[host], _TUNSETIFF, struct.pack("16sH22x", b"eth0", _IFF_TUN | _IFF_NO_PI))
        steps = f"link set lo up\naddress add {address_of(host)}/24 dev eth0\nlink set eth0 mtu 9000 up\n"
        subprocess.run(["ip", "-batch", "-"], input=steps, text=True, check=True)

    def _carry(self) -> None:
        sender_at = {device: host for host, device in self._devices.items()}
        under_way: list[tuple[float, Link, bytes]] = []  # A heap of the packets, by their times of arrival.
        while True:
            pause = max(0.0, under_way[0][0] - time.monotonic()) if under_way else None
            for device in select.select(list(sender_at), [], [], pause)[0]:
                packet = os.read(device, 65536)
                is_ipv4, link = packet[0] >> 4 == 4, (sender_at[device], packet[19])
                if is_ipv4 and link[1] in self._devices:
                    delay = sum(each.delay + each.jitter * self._chance.random() for each in self._impairments_of(link))
                    heapq.heappush(under_way, (time.monotonic() + delay, link, packet))
            while under_way and under_way[0][0] <= time.monotonic():
                _, link, packet = heapq.heappop(under_way)
                # Loss is decided at the arrival, so that a cut also takes the packets that are under way.
                if not any(self._chance.random() < each.loss for each in self._impairments_of(link)):
                    self._deliver(link, packet)

    def _deliver(self, link: Link, packet: bytes) -> None:
        if passed := packet if CLIENTS in link else self.middlebox.handle(packet):
            os.write(self._devices[passed[19]], passed)

    def _impairments_of(self, link: Link) -> list[Impairment]:
        return [each for each in self._impairments if link in each.links]


def _check(result: int) -> None:
    if result != 0:
        raise OSError(ctypes.get_errno(), f"cannot change the network namespace: {os.strerror(ctypes.get_errno())}")
