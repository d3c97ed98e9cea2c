"""A native client that knows only docs/formats/client.md, and the values that this page links."""
import io
import pathlib
import re
import socket
import struct
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2]))
from support.processes import PATIENCE  # noqa: E402

PAGE = (pathlib.Path(__file__).resolve().parents[3] / "docs/formats/client.md").read_text()
KINDS = {int(first) + place: kind for first, row in re.findall(r"^\| (\d+) \| (`k.*) \|$", PAGE, re.MULTILINE)
         for place, kind in enumerate(re.findall(r"k\w+", row))}
FATES = {int(number): fate for number, fate in re.findall(r"(\d) for `(k\w+)`", PAGE)}
MINUTE = 60_000_000 + 1  # As an `age`.


def crc32c(body):
    crc = 0xffffffff
    for byte in body:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82f63b78 if crc & 1 else 0)
    return crc ^ 0xffffffff


def var(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + var(number >> 7)


def sized(content):
    return var(len(content)) + content


def string(text):
    return struct.pack("<Q", len(text)) + text


class Fields(io.BytesIO):
    def var(self):
        byte, = self.read(1)
        return byte if byte < 128 else byte - 128 + (self.var() << 7)

    def sized(self):
        return self.read(self.var())


class NativeClient:
    def __init__(self, test, node, name="", tls=None):
        self.test, self.number, self.name = test, 0, name.encode()
        plain = socket.create_connection(("127.0.0.1", node.clients_port), 2 * PATIENCE)
        self.connection = tls.wrap_socket(plain) if tls else plain
        self.answers = test.enterContext(test.enterContext(self.connection).makefile("rb"))
        self.connection.sendall(b"\0synod\0\1")

    def request(self, kind, fields):
        """Returns the value of the answer, or the kind and the fate of its error."""
        self.number += 1
        body = var(self.number) + sized(self.name) + var(0) + var(MINUTE) + bytes([kind]) + fields
        self.connection.sendall(struct.pack("<II", len(body), crc32c(body)) + body)
        length, checksum = struct.unpack("<II", self.answers.read(8))
        answer = Fields(self.answers.read(length))
        self.test.assertEqual((crc32c(answer.getvalue()), answer.var()), (checksum, self.number))
        answer.var()  # The cluster.
        if answer.var() == 0:
            return answer.sized()
        for _ in "round", "key", "number":
            answer.var()
        kind, fate, abstentions, rejections = answer.read(4)
        self.test.assertEqual((abstentions, rejections), (0, 0))
        answer.sized()  # The text.
        if (value := answer.sized()) and (KINDS[kind], FATES[fate]) == ("kReleased", "kUnknown"):
            (kind, fate), value = value, b""
        self.test.assertEqual((value, answer.read()), (b"", b""))
        return KINDS[kind], FATES[fate]

    def open(self, nonce):
        return self.request(0, var(nonce) + var(10 * MINUTE))

    def append(self, session, number, entry, is_first=True):
        return self.request(1, session + var(number) + var(number) + bytes([is_first, False]) + sized(entry))
