"""Copies the databases, checks the result, and names what is missing."""
import array
import sys
from typing import Iterator

from .fingerprint import Fingerprint
from .link import Refused, Stop, Words, quoted
from .source import EXPIRING_HASHES, LENGTH, PAGE_BYTES, Key, Reader, Source
from .streams import stream_commands, unknown_fields
from .target import Target, check_room, size_of

COMMANDS_MAX = 1000  # Of one transaction.
UNCHECKED_MAX = 500  # Keys that are read back together.
CLOCK_DIFFERENCE_MAX = 5000  # In milliseconds.
KNOWN_COUNTS = {"keys", "expires", "avg_ttl", *EXPIRING_HASHES}


def is_too_large(words: Words, limit: int) -> bool:
    """A request has some room beside its largest value."""
    return size_of(words) > limit + (512 << 10) or any(isinstance(word, bytes) and len(word) > limit for word in words)


def commands_for(reader: Reader, key: Key) -> Iterator[Words]:
    return stream_commands(reader, key) if key.type == "stream" else reader.commands(key)


def fingerprint_in(reader: Reader, key: Key) -> bytes | None:
    """None if the key has another type."""
    fingerprint = Fingerprint()
    try:
        for words in commands_for(reader, key):
            fingerprint.add(words)
    except Refused:
        return None
    return fingerprint.value()


class DatabaseCopy:
    def __init__(self, source: Source, target: Target, number: int) -> None:
        self.source, self.target, self.number = source, target, number
        self.batch: list[tuple[Key, Words]] = []
        self.batch_bytes = 0
        self.failed: dict[bytes, Key] = {}
        self.lasting = 0  # Keys without an expiry.
        self.expiries = array.array("q")
        self.unchecked: list[tuple[Key, bytes]] = []  # With the fingerprints of their values.
        self.asks_fields = source.may_have_expiring_fields(number)
        self.expiring_hashes = 0
        self.stream_fields = set[str]()  # Those that it does not know.

    def say(self, text: str) -> None:
        into = "" if self.target.database == self.number else f", into {self.target.database}"
        print(f"database {self.number}{into}: {text}", flush=True)

    def fail(self, key: Key, reason: str) -> None:
        if key.name in self.failed:
            return
        # A key can expire while it is read.
        if key.expiry is None or self.source.link.ask("EXISTS", key.name):
            self.failed[key.name] = key
            self.say(f"left out the key {quoted(key.name)}: {reason}")
        else:
            self.add(key, ("DEL", key.name))

    def commands(self, key: Key) -> Iterator[Words]:
        fingerprint, expiring = Fingerprint(), 0
        for words in commands_for(self.source, key):
            fingerprint.add(words)
            if words[0] == "HSET" and self.asks_fields:
                expiring += self.source.count_expiring(key, words[2::2])
            if words[0] == "SET" and isinstance(words[2], bytes) and words[2].startswith(b"HYLL"):
                self.say(f"the key {quoted(key.name)} has its bytes, but the store cannot count a HyperLogLog")
            yield words
        if expiring:
            self.expiring_hashes += 1
            self.say(f"in the hash {quoted(key.name)}, {expiring} fields have lost their expiry, and stay for ever")
        if key.type == "stream":
            self.stream_fields |= unknown_fields(self.source, key)
        self.unchecked.append((key, fingerprint.value()))
        yield LENGTH[key.type], key.name
        # Last, because a key that expired half way would come back without its expiry.
        if key.expiry is not None:
            yield "PEXPIREAT", key.name, key.expiry

    def copy_key(self, key: Key) -> None:
        limit = self.target.value_bytes_max
        if key.type not in LENGTH:
            return self.fail(key, f"the store has no type {key.type!r}")
        if len(key.name) > limit // 2 or (key.type == "string" and key.length > limit):
            return self.fail(key, f"it exceeds the store's limit of {limit} bytes")
        commands = self.commands(key)
        while key.name not in self.failed:
            try:
                words = next(commands, None)
            except Refused as error:
                return self.fail(key, f"the source says: {error}")
            if words is None:
                return
            if size_of(words) > limit and is_too_large(words, limit):
                return self.fail(key, f"an element exceeds the store's limit of {limit} bytes")
            self.add(key, words)

    def add(self, key: Key, words: Words) -> None:
        size = size_of(words)
        while self.batch and (len(self.batch) >= COMMANDS_MAX or self.batch_bytes + size > PAGE_BYTES):
            self.send()
        self.batch.append((key, words))
        self.batch_bytes += size

    def send(self) -> None:
        batch, self.batch, self.batch_bytes = self.batch, [], 0
        for (key, words), reply in zip(batch, self.target.run([words for _, words in batch])):
            if isinstance(reply, Exception):
                check_room(reply)
                self.fail(key, f"the store says: {reply}")
            elif words[0] == LENGTH.get(key.type) and reply != key.length:
                self.fail(key, f"its length was {key.length}, but that of its copy is {reply}")

    def check_copies(self) -> None:
        """Reads the latest keys back from the store."""
        while self.batch:
            self.send()
        copies, self.unchecked = [each for each in self.unchecked if each[0].name not in self.failed], []
        store = Reader(self.target.read_all)
        store.prefetch([key for key, _ in copies])
        expiries = store.ask_all([("PEXPIRETIME", key.name) for key, _ in copies])
        for (key, expected), expiry in zip(copies, expiries):
            if expiry == (-1 if key.expiry is None else key.expiry) and fingerprint_in(store, key) == expected:
                continue
            if key.expiry is None or key.expiry > store.milliseconds():
                self.fail(key, "its copy differs from it")

    def run(self) -> bool:
        """Returns whether the store has all keys."""
        for count, key in enumerate(self.source.keys(self.number), 1):
            self.copy_key(key)
            if key.expiry is None:
                self.lasting += 1
            else:
                self.expiries.append(key.expiry)
            if len(self.unchecked) >= UNCHECKED_MAX:
                self.check_copies()
            if count % 100_000 == 0:
                print(f"import: database {self.number}: {count} keys so far", file=sys.stderr)
        self.check_copies()
        while self.batch:
            self.send()
        for key in list(self.failed.values()):  # No part of a key remains.
            if len(key.name) <= self.target.value_bytes_max // 2:
                self.add(key, ("DEL", key.name))
        while self.batch:
            self.send()
        return self.check_counts() and not self.failed

    def check_counts(self) -> bool:
        found = self.source.link.keyspace().get(self.number, {"keys": 0, "expires": 0})
        lasting, expiring = self.target.counts()
        seconds, _ = self.target.ask("TIME")
        lost = [key.expiry for key in self.failed.values() if key.expiry is not None]
        alive = sum(time >= 1000 * (int(seconds) + 1) for time in self.expiries) - len(lost)
        expected = self.lasting - (len(self.failed) - len(lost))
        self.say(f"the store has {lasting + expiring} keys, {expiring} of them with an expiry")
        problems = []
        if found["keys"] - found["expires"] != self.lasting:
            problems.append(f"the source has {found['keys'] - found['expires']} keys without an expiry, "
                            f"but {self.lasting} were read")
        if lasting != expected or not alive <= expiring <= len(self.expiries) - len(lost):
            problems.append(f"it should have {expected} keys without an expiry, and {max(alive, 0)} or more with one. "
                            "Does another client write to it?")
        if hashes := max(self.expiring_hashes, *(found.get(name, 0) for name in EXPIRING_HASHES)):
            problems.append(f"left out the expiry times of fields, in {hashes} hashes")
        unknown = [f"{name!r} in INFO keyspace" for name in found.keys() - KNOWN_COUNTS if found[name]]
        unknown += [f"{name!r} in XINFO STREAM" for name in self.stream_fields]
        problems += [f"the import does not know {name}, and has not copied what that stands for"
                     for name in sorted(unknown)]
        for problem in problems:
            self.say(problem)
        return not problems


def plan(source: Source, target: Target) -> dict[int, int]:
    """For each database of the source that it copies, the one in the store."""
    chosen, into = source.link.database, target.links[0].database
    present = sorted(source.link.keyspace())
    if chosen is not None and chosen not in present:
        raise Stop(f"the source has no keys in database {chosen}")
    numbers = present if chosen is None else [chosen]
    if into is not None and len(numbers) > 1:
        raise Stop(f"the source has the databases {present}: leave out the database in the store's address")
    if into is not None and into not in range(target.database_count):
        raise Stop(f"the store has the databases 0 to {target.database_count - 1}")
    return {number: number if into is None else into for number in numbers}


def check_clocks(source: Source, target: Target) -> None:
    """Expiry times are copied as they are, so by another clock keys would end early, or at once."""
    store = Reader(target.read_all)
    before, at_source, after = store.milliseconds(), source.milliseconds(), store.milliseconds()
    if (difference := max(before - at_source, at_source - after)) > CLOCK_DIFFERENCE_MAX:
        raise Stop(f"nothing was copied: the clocks of the source and the store differ by {difference // 1000} s, "
                   "so keys would expire at wrong times. Synchronise them")


def copy_all(source: Source, target: Target, flushes: bool) -> bool:
    """Returns whether the store has everything."""
    databases, missing = plan(source, target), []
    target.ask("EVAL_RO", "return 1", 0)  # Before any change: a store of Synod 0.2 needs its upgrade.
    if any(counts["expires"] for number, counts in source.link.keyspace().items() if number in databases):
        check_clocks(source, target)
    for number, into in list(databases.items()):
        if into >= target.database_count:
            missing.append(f"left out database {number}: the store has the databases 0 to {target.database_count - 1}")
            del databases[number]
            continue
        target.database = into
        if not flushes and (count := target.ask("DBSIZE")):
            raise Stop(f"nothing was copied: database {into} of the store has {count} keys. --flush removes them")
    missing += source.left_out()

    if not databases and not missing:
        print("The source has no keys.")
    is_complete = True
    try:
        for number, into in databases.items():
            target.database = into
            if flushes and isinstance(reply := target.run([("FLUSHDB",)])[0], Exception):
                raise Stop(f"the store refuses FLUSHDB: {reply}")
            is_complete &= DatabaseCopy(source, target, number).run()
        if source.has_changed():
            missing.append("the source was written to meanwhile: stop its clients, and import again with --flush")
    except (Stop, KeyboardInterrupt) as reason:
        raise Stop(f"{str(reason) or 'interrupted'}\nThe copy is incomplete: import again, with --flush") from None
    is_complete &= not missing
    print(*missing, "The import is complete." if is_complete else "The import is NOT complete: see above.", sep="\n")
    return is_complete
