"""A proxy or a NAT between the nodes, which can lose the open connections while new ones work.

It sees IPv4 packets, and knows of TCP only what it needs to tell connections apart and to acknowledge bytes.
"""
import dataclasses
import enum
import struct

_TCP = 6
_FIN, _SYN, _RST, _ACK = 0x01, 0x02, 0x04, 0x10
_NUMBERS = 2 ** 32


class Treatment(enum.Enum):
    FORWARDED = enum.auto()
    FORGOTTEN = enum.auto()  # As by a NAT: the packets vanish, so the sender's TCP gives up in the end.
    SWALLOWED = enum.auto()  # As by a stuck proxy: all bytes are acknowledged, so the sender's TCP notices nothing.


@dataclasses.dataclass
class _Flow:
    """One direction of a connection."""
    link: tuple[int, int]
    end: int  # The sequence number after the last byte that was sent.
    treatment: Treatment = Treatment.FORWARDED


class Middlebox:
    def __init__(self) -> None:
        self._flows: dict[bytes, _Flow] = {}  # By the two addresses and the two ports.

    def lose_connections(self, links: frozenset[tuple[int, int]], treatment: Treatment) -> None:
        """For good, but only those that are open now. Another thread may call it."""
        for flow in list(self._flows.values()):
            if flow.link in links:
                flow.treatment = treatment

    def handle(self, packet: bytes) -> bytes | None:
        """Returns the packet itself, an answer to its sender, or nothing."""
        if packet[9] != _TCP:
            return packet
        segment = packet[4 * (packet[0] & 0x0F):]
        key = packet[12:20] + segment[:4]
        sequence, acknowledged, offset, flags = struct.unpack_from("!IIBB", segment, 4)
        if flags & _SYN:
            self._flows[key] = _Flow((packet[15], packet[19]), (sequence + 1) % _NUMBERS)
        if (flow := self._flows.get(key)) is None:
            return packet
        size = len(segment) - 4 * (offset >> 4) + (flags & _FIN)
        wants_answer = size > 0 or sequence != flow.end  # A keep-alive repeats the last sequence number.
        if (sequence + size - flow.end) % _NUMBERS < _NUMBERS // 2:
            flow.end = (sequence + size) % _NUMBERS
        if flow.treatment is Treatment.FORWARDED:
            return packet
        if flow.treatment is Treatment.SWALLOWED and wants_answer and not flags & _RST:
            return _acknowledgement(key, acknowledged, flow.end)
        return None


def _acknowledgement(key: bytes, sequence: int, end: int) -> bytes:
    """The answer to a segment of the flow that has this key."""
    addresses, ports = key[4:8] + key[:4], key[10:12] + key[8:10]
    segment = ports + struct.pack("!IIBBH", sequence, end, 5 << 4, _ACK, 0xFFFF)
    segment += _checksum(addresses + struct.pack("!HH", _TCP, 20) + segment) + bytes(2)
    header = struct.pack("!BBHIBB", 0x45, 0, 40, 0, 64, _TCP)
    return header + _checksum(header + addresses) + addresses + segment


def _checksum(content: bytes) -> bytes:
    """That of RFC 1071, for an even number of bytes."""
    return struct.pack("!H", -int.from_bytes(content, "big") % 0xFFFF)
