"""Turns a stream, with its groups, consumers and pending entries, into the commands that make it."""
from typing import Any, Callable, Iterator

from .link import Words, as_map
from .source import PAGE_ELEMENTS, Key, Reader

LAST_ID = 2**128 - 1
KNOWN_FIELDS = {"length", "radix-tree-keys", "radix-tree-nodes", "last-generated-id", "max-deleted-entry-id",
                "entries-added", "recorded-first-entry-id", "groups", "first-entry", "last-entry"}


def to_number(text: bytes) -> int:
    milliseconds, sequence = text.split(b"-")
    return int(milliseconds) << 64 | int(sequence)


def to_text(number: int) -> str:
    return f"{number >> 64}-{number % 2**64}"


def rows(read_from: Callable[[str], list[Any]]) -> Iterator[Any]:
    """All rows of a range. Each begins with its id."""
    start = 0
    while start <= LAST_ID and (page := read_from(to_text(start))):
        yield from page
        start = to_number(page[-1][0]) + 1


def pending_in(reader: Reader, key: Key, group: bytes) -> Iterator[Any]:
    """Rows of an id, its consumer, the time of its last delivery, and the number of deliveries."""
    def read_from(start: str) -> list[Any]:
        now, page = reader.milliseconds(), reader.ask("XPENDING", key.name, group, start, "+", PAGE_ELEMENTS)
        return [(entry, consumer, now - idle, count) for entry, consumer, idle, count in page]
    return rows(read_from)


def unknown_fields(reader: Reader, key: Key) -> set[str]:
    """Those of a newer server that are in use."""
    return {name for name, value in as_map(reader.ask("XINFO", "STREAM", key.name)).items() if value} - KNOWN_FIELDS


def stream_commands(reader: Reader, key: Key) -> Iterator[Words]:
    name = key.name
    stream = as_map(reader.ask("XINFO", "STREAM", name))
    groups = [as_map(group) for group in reader.ask("XINFO", "GROUPS", name)]
    yield "XGROUP", "CREATE", name, "import", 0, "MKSTREAM"  # A stream can be empty.
    yield "XGROUP", "DESTROY", name, "import"

    # A removed entry can still be pending, but XCLAIM takes only entries that exist. So it gets a stand-in.
    pending = sorted({to_number(row[0]) for group in groups for row in pending_in(reader, key, group["name"])},
                     reverse=True)
    first, deleted = None, list[int]()
    for entry, fields in rows(lambda start: list(reader.ask("XRANGE", name, start, "+", "COUNT", key.page()))):
        while pending and pending[-1] <= to_number(entry):
            if (number := pending.pop()) != to_number(entry):
                yield "XADD", name, to_text(number), "", ""
                deleted += [number] if first else []
        yield "XADD", name, entry, *fields
        first = first or entry
    for number in reversed(pending):
        yield "XADD", name, to_text(number), "", ""
        deleted += [number] if first else []

    for group in groups:
        read = () if group.get("entries-read") is None else ("ENTRIESREAD", group["entries-read"])
        yield "XGROUP", "CREATE", name, group["name"], group["last-delivered-id"], *read
        for consumer in reader.ask("XINFO", "CONSUMERS", name, group["name"]):
            yield "XGROUP", "CREATECONSUMER", name, group["name"], as_map(consumer)["name"]
        for entry, consumer, time, count in pending_in(reader, key, group["name"]):
            delivery = "TIME", time, "RETRYCOUNT", count
            yield "XCLAIM", name, group["name"], consumer, 0, entry, *delivery, "FORCE", "JUSTID"

    # Unlike XDEL, XTRIM leaves the highest deleted id as it is.
    yield ("XTRIM", name, "MINID", first) if first else ("XTRIM", name, "MAXLEN", 0)
    for number in deleted:
        yield "XDEL", name, to_text(number)
    counters: Words = ()
    if "entries-added" in stream:  # Since Redis 7.
        counters = "ENTRIESADDED", stream["entries-added"], "MAXDELETEDID", stream["max-deleted-entry-id"]
    yield "XSETID", name, stream["last-generated-id"], *counters
