"""A small RESP client that hides nothing: each reply keeps its type."""
import collections
import functools
import socket

# `kind` is the reply's first character. `value` is bytes, a list of replies, or None for any null.
# The list of a map alternates between keys and values.
Reply = collections.namedtuple("Reply", "kind value")


class Error(Exception):
    """An error reply."""


@functools.lru_cache(4096, typed=True)
def encode_word(word):
    word = word if isinstance(word, bytes) else str(word).encode()
    return b"$%d\r\n%b\r\n" % (len(word), word)


def encode(*words):
    return b"*%d\r\n%b" % (len(words), b"".join(map(encode_word, words)))


@functools.lru_cache(4096)
def parse_line(line):
    """The reply, if this line is all of it. Otherwise None, its kind, and how many bytes or replies follow."""
    if not line:
        raise ConnectionError("the server closed the connection")
    kind, text = chr(line[0]), line[1:-2]
    if kind == "_" or (kind in "$*" and text == b"-1"):
        return Reply(kind, None), kind, 0
    if kind in "$=":
        return None, kind, int(text) + 2
    if kind in "*~>%":
        return None, kind, int(text) * (2 if kind == "%" else 1)
    return Reply(kind, text), kind, 0


def plain(reply):
    """The reply as str, int, list, None or Error."""
    if reply.value is None:
        return None
    if isinstance(reply.value, list):
        return [plain(each) for each in reply.value]
    return {":": int, "-": Error}.get(reply.kind, str)(reply.value.decode("latin-1"))


class Connection:
    def __init__(self, port, tls=None, host="127.0.0.1"):
        self.socket = socket.create_connection((host, port), timeout=60)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if tls:
            self.socket = tls.wrap_socket(self.socket)
        self.input = self.socket.makefile("rb")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def close(self):
        self.input.close()
        self.socket.close()

    def send(self, *words):
        self.socket.sendall(encode(*words))

    def read(self):
        reply, kind, count = parse_line(self.input.readline())
        if reply:
            return reply
        value = self.input.read(count)[:-2] if kind in "$=" else [self.read() for _ in range(count)]
        return tuple.__new__(Reply, (kind, value))  # As Reply(kind, value), in half the time.

    def receive(self):
        """The next reply as a plain value. Raises an error reply."""
        value = plain(self.read())
        if isinstance(value, Error):
            raise value
        return value

    def __call__(self, *words):
        self.send(*words)
        return self.receive()
