"""A client for the protocol of docs/formats/client.md."""
import contextlib
import enum
import functools
import io
import itertools
import pathlib
import random
import socket
import ssl
import struct

GREETING = b"\0synod\0\1"
_OPEN_SESSION, _APPEND, _QUERY, _END_SESSION = range(4)
_WRONG_NODE, _INVALID, _SESSION_ENDED = 5, 6, 13
_HANDSHAKE_SECONDS = 2.5  # A frozen node accepts a connection, but must not hold up the next fault.


class Fate(enum.Enum):
    DID_NOT_HAPPEN = 0
    UNKNOWN = 1
    HAPPENED = 2


class Failed(Exception):
    """A node has answered with an error, or not at all."""

    def __init__(self, text: str, fate: Fate = Fate.UNKNOWN, kind: int | None = None) -> None:
        super().__init__(text)
        self.fate = fate
        self.needs_new_session = kind in (_WRONG_NODE, _INVALID, _SESSION_ENDED)


@functools.cache
def as_operator(cluster_file: pathlib.Path) -> ssl.SSLContext:
    """Like curl, it checks that a node's certificate has the address that was called."""
    context = ssl.create_default_context(cafile=cluster_file.with_suffix(".crt"))
    context.load_cert_chain(cluster_file)
    return context


class Connection:
    """To one node. It connects when it is needed, and again after a failure. `name` is that of a cluster or group."""

    def __init__(self, address: tuple[str, int], tls: ssl.SSLContext, patience: float) -> None:
        self._address, self._tls, self._patience = address, tls, patience
        self._socket: socket.socket | None = None
        self._numbers = itertools.count(1)

    def open_session(self, name: str) -> bytes:
        nonce = random.SystemRandom().randrange(1, 2 ** 63)
        return self._call(name, _OPEN_SESSION, _var(nonce) + _age(600))

    def end_session(self, name: str, session: bytes) -> None:
        self._call(name, _END_SESSION, session)

    def append(self, name: str, session: bytes, number: int, is_first_copy: bool, entry: bytes) -> bytes:
        """It releases all earlier entries of the session."""
        return self._call(name, _APPEND, session + _var(number) * 2 + bytes([is_first_copy, False]) + _bytes(entry))

    def begin_append(self, name: str, session: bytes, number: int, entry: bytes) -> None:
        """Sends the entry, and ignores the answer."""
        with contextlib.suppress(OSError):
            self._send(name, _APPEND, session + _var(number) + _var(1) + bytes([True, False]) + _bytes(entry))

    def query(self, name: str, query: bytes) -> bytes:
        """A linearizable one."""
        return self._call(name, _QUERY, bytes([False]) + _bytes(query))

    def close(self) -> None:
        if self._socket:
            self._socket.close()
        self._socket = None

    def _call(self, name: str, kind: int, fields: bytes) -> bytes:
        try:
            number = self._send(name, kind, fields)
            while (answer := self._receive()).var() != number:
                pass
        except OSError as error:
            self.close()
            raise Failed(str(error)) from None
        answer.var()  # The identity of the cluster.
        if answer.u8():
            raise answer.error()
        return answer.sized()

    def _send(self, name: str, kind: int, fields: bytes) -> int:
        """The request names no identity, so a second cluster would answer it too, and show its history."""
        if not self._socket:
            with socket.create_connection(self._address, min(self._patience + 1, _HANDSHAKE_SECONDS)) as plain:
                plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                self._socket = self._tls.wrap_socket(plain, server_hostname=self._address[0])
            self._socket.settimeout(self._patience + 1)
            self._socket.sendall(GREETING)
        number = next(self._numbers)
        body = _var(number) + _bytes(name.encode()) + _var(0) + _age(self._patience) + bytes([kind]) + fields
        self._socket.sendall(struct.pack("<II", len(body), crc32c(body)) + body)
        return number

    def _receive(self) -> "_Answer":
        size, checksum = struct.unpack("<II", self._read(8))
        body = self._read(size)
        if crc32c(body) != checksum:
            raise ValueError(f"an answer from {self._address} does not match its checksum")
        return _Answer(body)

    def _read(self, size: int) -> bytes:
        received = b""
        while len(received) < size:
            if not self._socket or not (more := self._socket.recv(size - len(received))):
                raise ConnectionError("the node has closed the connection")
            received += more
        return received


class _Answer(io.BytesIO):
    def u8(self) -> int:
        return self.read(1)[0]

    def var(self) -> int:
        first = self.u8()
        return first if first < 0x80 else first - 0x80 + (self.var() << 7)

    def sized(self) -> bytes:
        return self.read(self.var())

    def error(self) -> Failed:
        for _ in "round", "key", "number":  # The id of the entry.
            self.var()
        kind, fate = self.u8(), Fate(self.u8())
        for _ in "abstentions", "rejections":
            for _ in range(self.var()):
                self.var()  # A node, whose vote follows.
                for _ in range(2 * self.var()):
                    self.sized()
        return Failed(f"error {kind}: {self.sized().decode(errors='replace')}", fate, kind)


def _var(number: int) -> bytes:
    return bytes([number]) if number < 0x80 else bytes([number & 0x7F | 0x80]) + _var(number >> 7)


def _bytes(content: bytes) -> bytes:
    return _var(len(content)) + content


def _age(seconds: float) -> bytes:
    return _var(int(seconds * 1e6) + 1)


def _crc_of_byte(value: int) -> int:
    for _ in range(8):
        value = value >> 1 ^ (0x82F63B78 if value & 1 else 0)
    return value


_CRC_TABLE = [_crc_of_byte(value) for value in range(256)]


def crc32c(content: bytes) -> int:
    crc = 0xFFFFFFFF
    for byte in content:
        crc = crc >> 8 ^ _CRC_TABLE[(crc ^ byte) & 0xFF]
    return crc ^ 0xFFFFFFFF
