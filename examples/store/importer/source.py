"""Reads a Redis in pages, and turns each key into the commands that make it."""
import dataclasses
import hashlib
from typing import Any, Callable, Iterator, Sequence

from .link import Link, Refused, Stop, Words, checked, quoted

# For each type that the store has, the command that tells a value's length.
LENGTH = {"string": "STRLEN", "list": "LLEN", "hash": "HLEN", "set": "SCARD", "zset": "ZCARD", "stream": "XLEN"}
SCAN = {"hash": "HSCAN", "set": "SSCAN", "zset": "ZSCAN"}
# In INFO, the number of hashes with fields that expire, as Redis and Valkey call it.
EXPIRING_HASHES = "subexpiry", "keys_with_volatile_items"
PAGE_BYTES = 1 << 20
PAGE_ELEMENTS = 1000
SMALL_BYTES = 64 << 10  # Keys up to this size are read together.
STRING_PART_BYTES = 16 << 20


@dataclasses.dataclass
class Key:
    name: bytes
    type: str
    expiry: int | None  # In milliseconds since 1970.
    length: int = 0
    memory: int | None = None  # An estimate, if the source gives one.

    def page(self) -> int:
        """How many elements to read at a time."""
        if self.memory is None:
            return 64
        return max(1, min(PAGE_ELEMENTS, PAGE_BYTES * self.length // max(self.memory, 1)))

    def read(self, position: int | bytes = 0) -> Words:
        """The request for one page."""
        if self.type in SCAN:
            return SCAN[self.type], self.name, position, "COUNT", self.page()
        if self.type == "list":
            return "LRANGE", self.name, position, int(position) + self.page() - 1
        return "GETRANGE", self.name, position, int(position) + STRING_PART_BYTES - 1


class Reader:
    """Reads the values of a Redis, or those of the store."""

    def __init__(self, ask_all: Callable[[Sequence[Words]], list[Any]]) -> None:
        self.ask_all, self.first_pages = ask_all, dict[Words, Any]()

    def ask(self, *words: str | bytes | int) -> Any:
        return checked(self.ask_all([words])[0])

    def milliseconds(self) -> int:
        seconds, microseconds = self.ask("TIME")
        return 1000 * int(seconds) + int(microseconds) // 1000

    def prefetch(self, keys: list[Key]) -> None:
        requests = [key.read() for key in keys
                    if key.type in LENGTH.keys() - {"stream"} and (key.memory or PAGE_BYTES) <= SMALL_BYTES]
        self.first_pages = dict(zip(requests, self.ask_all(requests)))

    def read(self, key: Key, position: int | bytes) -> Any:
        request = key.read(position)
        return checked(self.first_pages.pop(request)) if request in self.first_pages else self.ask(*request)

    def commands(self, key: Key) -> Iterator[Words]:
        """For all types but streams."""
        if key.type == "string":
            for start in range(0, max(key.length, 1), STRING_PART_BYTES):
                yield "APPEND" if start else "SET", key.name, self.read(key, start)
        elif key.type == "list":
            for start in range(0, key.length, key.page()):
                yield from in_parts(("RPUSH", key.name), self.read(key, start), 1)
        else:
            yield from self.scanned(key)

    def scanned(self, key: Key) -> Iterator[Words]:
        cursor: int | bytes = 0
        while cursor != b"0":
            cursor, words = self.read(key, cursor)
            if key.type == "set":
                yield from in_parts(("SADD", key.name), words, 1)
            elif key.type == "hash":
                yield from in_parts(("HSET", key.name), words, 2)
            else:
                yield from in_parts(("ZADD", key.name), words[::-1], 2)  # Each score comes before its member.


class Source(Reader):
    def __init__(self, link: Link) -> None:
        super().__init__(link.ask_all)
        self.link = link
        server = link.info("server")
        if server.get("server_name") == "synod-store":
            raise Stop(f"the source {link.name} is a store: name the Redis first. To copy a store, use `synod backup`")
        if server.get("redis_mode", server.get("server_mode")) != "standalone":
            raise Stop(f"the source {link.name} is a Sentinel or part of a Redis Cluster: name a single master")
        self.has_expiry_times = int(server["redis_version"].split(".")[0]) >= 7
        self.at_start, self.writes_at_start = link.info("persistence"), self.count_writes()

    def count_writes(self) -> int | None:
        """The calls of all commands that can write, also from scripts. None if the source does not tell."""
        lines = self.link.info("commandstats")
        calls = {name.removeprefix("cmdstat_"): int(line.split(",")[0].partition("=")[2])
                 for name, line in lines.items()}
        commands, = self.link.ask_all([("COMMAND", "INFO", *calls)]) if calls else [None]
        if not isinstance(commands, list):
            return None
        return sum(count for count, command in zip(calls.values(), commands) if command and b"write" in command[2])

    def has_changed(self) -> bool:
        """Whether it may have taken a write since the start. A save resets the count of changes."""
        if (writes := self.count_writes()) is not None:
            return writes != self.writes_at_start
        now = self.link.info("persistence")
        return any(now.get(name) != self.at_start.get(name)
                   for name in ("rdb_last_save_time", "rdb_changes_since_last_save"))

    def left_out(self) -> Iterator[str]:
        """Names what the source has beside its keys."""
        libraries, indexes = self.link.ask_all([("FUNCTION", "LIST"), ("FT._LIST",)])
        if not isinstance(libraries, Refused):
            yield from (f"left out the library {quoted(each[1])}: the store has no functions" for each in libraries)
        elif int(self.link.info("memory").get("number_of_libraries", 0)):
            yield f"left out the libraries of functions, which the source does not list: {libraries}"
        if not isinstance(indexes, Refused):
            yield from (f"left out the search index {quoted(name)}: the store has none" for name in indexes)

    def may_have_expiring_fields(self, database: int) -> bool:
        counts = self.link.keyspace().get(database, {})
        if any(counts.get(name) == 0 for name in EXPIRING_HASHES):
            return False
        reply, = self.link.ask_all([("COMMAND", "INFO", "HPEXPIRETIME")])
        return not isinstance(reply, Refused) and reply != [None]

    def count_expiring(self, key: Key, fields: Words) -> int:
        return sum(time >= 0 for time in self.ask("HPEXPIRETIME", key.name, "FIELDS", len(fields), *fields))

    def keys(self, database: int) -> Iterator[Key]:
        self.link.ask("SELECT", database)
        cursor, seen = b"0", set[bytes]()
        while True:
            cursor, names = self.link.ask("SCAN", cursor, "COUNT", 500)
            # SCAN can return a key twice.
            digests = {hashlib.blake2b(name, digest_size=16).digest(): name for name in names}
            keys = self.describe([name for digest, name in digests.items() if digest not in seen])
            seen.update(digests)
            self.prefetch(keys)
            yield from keys
            if cursor == b"0":
                return

    def describe(self, names: list[bytes]) -> list[Key]:
        """Leaves out those that have expired."""
        now = 0 if self.has_expiry_times else self.milliseconds()
        commands = "TYPE", "PEXPIRETIME" if self.has_expiry_times else "PTTL"
        replies = self.link.ask_all([(command, name) for name in names for command in commands])
        keys = []
        for name, kind, expiry in zip(names, replies[::2], replies[1::2]):
            if isinstance(kind, Refused) or isinstance(expiry, Refused):
                raise Stop(f"cannot read the key {quoted(name)}: {kind if isinstance(kind, Refused) else expiry}")
            if kind != b"none" and expiry != -2:
                keys.append(Key(name, kind.decode(), None if expiry == -1 else now + expiry))
        known = [key for key in keys if key.type in LENGTH]
        requests: list[Words] = []
        for key in known:
            requests += (LENGTH[key.type], key.name), ("MEMORY", "USAGE", key.name)
        replies = self.link.ask_all(requests)
        for key, length, memory in zip(known, replies[::2], replies[1::2]):
            key.length, key.memory = checked(length), memory if isinstance(memory, int) else None
        return keys


def in_parts(start: Words, words: list[bytes], width: int) -> Iterator[Words]:
    """Commands of about PAGE_BYTES. An element has `width` words, and a larger one gets a command of its own."""
    part, size = list[bytes](), 0
    for index in range(0, len(words), width):
        element = words[index:index + width]
        element_size = sum(map(len, element))
        if part and size + element_size > PAGE_BYTES:
            yield *start, *part
            part, size = [], 0
        part += element
        size += element_size
    if part:
        yield *start, *part
