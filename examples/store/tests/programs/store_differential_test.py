"""Sends the same commands to Redis 7.0.15 and to the store, and compares the replies.

SYNOD_COMMANDS and SYNOD_SEED change the random commands. SYNOD_EPISODE runs only the episode with that number.
The deliberate differences are listed at the top of comparison.py.
"""
import concurrent.futures
import contextlib
import gc
import itertools
import os
import unittest

from comparison import (DIFFERENCES, OK, QUEUED, SCANS, Exchange, exchanges, first_mismatch, in_fixed_order, is_list,
                        is_page, is_trivial, leaves, scanned)
from random_commands import NAMES, PUBLISHER, PUBSUB, RandomCommands
from resp import Connection, Reply, encode
from servers import Servers, wait_until

FULL_RUN = 1_000_000
COMMANDS = int(os.environ.get("SYNOD_COMMANDS", FULL_RUN))
SEED = os.environ.get("SYNOD_SEED", "1")
EPISODE = os.environ.get("SYNOD_EPISODE")
MAX_REPORTS = 30
MARK = b"end-of-replies"
SILENCE, CLOSED = Reply("!", b"no reply"), Reply("!", b"connection closed")
READ_ALL = {b"string": b"GET", b"hash": b"HGETALL", b"list": b"LRANGE 0 -1", b"set": b"SMEMBERS",
            b"zset": b"ZRANGE 0 -1 WITHSCORES", b"stream": b"XRANGE - +"}

# Each of these is followed by a line end and a PING.
RAW_LINES = [
    b"PING", b"ping\nPING a", b"", b"  ", b"\n\n", b" \tECHO \t a  ", b"ECHO", b"ECHO a b", b"nosuch a 'b c'",
    b'ECHO "a b"', b"ECHO 'a b'", b'ECHO ""', b"ECHO ''", b'"ECHO" a', b'""', b'ECHO a"b c"', b"ECHO \xff\xfe",
    rb'ECHO "\n\r\t\b\a\\\"\q"', rb'ECHO "\x41\x00\xfF\x4\xzz"', rb"ECHO 'a\'b\n\x41'", rb"ECHO a\nb",
    b"ECHO \"a'b\"", b"ECHO 'a\"b'", b'ECHO "a', b"ECHO 'a", b'ECHO "a"b', b"ECHO 'a'b", b'ECHO "a\\',
    b"ECHO " + b"a" * 30000, b'SET inline "a b"\r\nGET inline\r\nECHO "', b"MULTI\r\nPING\r\nEXEC", b"QUIT",
    b"*0", b"*-1", b"*-7", b"*", b"*x", b"*+1", b"*01", b"*1 ", b"*2147483648", b"*" + b"9" * 30, b"$4\r\nPING",
    b"+PING", b"*1\r\nPING", b"*1\r\n:1", b"*1\r\n*1", b"*1\r\n", b"*1\r\n$", b"*1\r\n$x", b"*1\r\n$-1",
    b"*1\r\n$04", b"*1\r\n$536870913", b"*1\r\n$0\r\n", b"*1\r\n$4\r\nPINGxx", b"PING\r\n*2\r\n$4\r\nECHO\r\n+a",
]
ENDLESS_LINES = [start + b"1" * 66000 for start in (b"", b"*", b"*1\r\n$")]
# The commands that wait, and those that end their waits. Stream x has the entry 1-0, and group g has read it.
# XREAD is a read, which the node repeats soon after a change. Without a COUNT, it could find later entries too.
READ, CONSUME = "XREAD COUNT 1 BLOCK 0 STREAMS", "XREADGROUP GROUP g a BLOCK 0"
WAITS = [
    (f"{READ} x $; {READ} y x $ 1; {READ} x 2", "XADD x 2 f v; XADD x 3 f v"),
    (f"{READ} x $; XREAD BLOCK 0 STREAMS x $", "MULTI; XADD x 2 f v; XADD x 3 f v; EXEC"),
    (f"{READ} x $", "DEL x; SET x 1; DEL x; XADD x 1 f v; XADD x 5 f v"),
    (f"{READ} y $; {READ} z 0", "COPY x y; RENAME x z"),
    (f"{READ} y $", "SELECT 1; XADD y 1 f v; XADD y 2 f v; SWAPDB 0 1; SELECT 0"),
    (f"{CONSUME} STREAMS x >; {CONSUME} NOACK STREAMS x >; {READ} x $", "XADD x 2 f v; XADD x 3 f v"),
    (f"{CONSUME} COUNT 1 STREAMS x >; {CONSUME} STREAMS x >", "MULTI; XADD x 2 f v; XADD x 3 f v; XADD x 4 f v; EXEC"),
    *((f"{CONSUME} STREAMS x >", end) for end in ("XGROUP DESTROY x g", "DEL x", "SET x 1", "FLUSHDB", "SWAPDB 0 1")),
]


def shorten(text, limit):
    return text if len(text) <= limit else f"{text[:limit]}...({len(text)})"


def show_command(words):
    return shorten(" ".join(shorten(repr(word)[1:], 40) for word in words), 200)


def show_reply(reply):
    if is_list(reply):
        return f"{reply.kind}{len(reply.value)}[{' '.join(map(show_reply, reply.value))}]"
    return reply.kind + ("null" if reply.value is None else repr(reply.value)[1:])


def describe(place, exchange, earlier=()):
    """Long replies are shown from shortly before their first difference."""
    texts = [show_reply(exchange.expected), show_reply(exchange.actual)]
    common = len(os.path.commonprefix(texts))
    redis, store = (shorten(f"{text[:20]}...{text[common - 40:]}" if common > 140 else text, 200) for text in texts)
    return "\n    ".join([f"{place}: {show_command(exchange.words)}", f"Redis {redis}", f"store {store}",
                          *(f"after {show_command(words)}" for words in earlier)])


def connect(server, protocol):
    connection = Connection(server.port)
    if protocol == 3:
        connection("HELLO", 3)
    return connection


def incoming(connection):
    """The replies of a connection. The last one says why there are no more."""
    try:
        while True:
            yield connection.read()
    except ConnectionError:
        yield CLOSED
    except OSError:
        yield SILENCE


def replies_to(connection, request, mark=encode("PING", MARK)):
    """All that arrives before the reply to the mark, or before the connection ends."""
    with contextlib.suppress(ConnectionError):
        connection.socket.sendall(request + mark)
    return list(itertools.takewhile(lambda reply: Reply("$", MARK) not in leaves(reply), incoming(connection)))


def iterate(connection, before, after):
    cursor, found = b"0", []
    for _ in range(10_000):
        connection.send(*before, cursor, *after)
        reply = next(incoming(connection))
        if not is_page(reply):
            return reply
        cursor = reply.value[0].value
        found += reply.value[1].value
        if cursor == b"0":
            return scanned(before[0], found)
    return Reply("!", b"endless iteration")


def replies_of_waits(server, protocol, waits, ends):
    def run(connection, commands):
        return replies_to(connection, b"".join(encode(*each.split()) for each in commands.split(";")))

    with contextlib.ExitStack() as stack:
        actor, waiters = stack.enter_context(connect(server, protocol)), []
        run(actor, "FLUSHALL; XADD x 1 f v; XGROUP CREATE x g $; XGROUP CREATECONSUMER x g a")
        for command in waits.split(";"):
            waiters.append(stack.enter_context(connect(server, protocol)))
            waiters[-1].send(*command.split())
            wait_until(lambda: f"blocked_clients:{len(waiters)}\r" in server("INFO", "clients"), "a blocked client")
        return Reply("*", run(actor, f"{ends}; XPENDING x g") + [next(incoming(each)) for each in waiters])


class Mismatch(Exception):
    """Ends an episode. Its argument is the exchange."""


class Episode:
    """A few thousand commands, from empty servers to a comparison of all that they contain."""

    def __init__(self, number, connections, sender):
        self.commands = RandomCommands(f"{SEED}/{number}", large=number % 5 == 4)
        self.connections, self.sender = connections, sender
        self.history, self.succeeded, self.sent = [], set(), 0

    def run(self):
        self.compare([[b"FLUSHALL"]])
        while self.sent < (1500 if self.commands.large else 2500):
            chunk = self.commands.chunk()
            self.sent += len(chunk)
            self.compare(chunk)
            self.compare_iteration(*self.commands.scan())
        for database in sorted(set(DIFFERENCES["databases"])):
            self.compare([[b"SELECT", database]])
            self.compare_contents()

    def compare(self, commands):
        """Returns the replies of Redis."""
        request = b"".join([encode(*words) for words in commands])
        # Another thread sends, because a server may stop reading until its replies are read.
        for connection in self.connections:
            self.sender.submit(connection.socket.sendall, request)
        expected, actual = (list(itertools.islice(itertools.chain(incoming(each), itertools.repeat(CLOSED)),
                                                  len(commands))) for each in self.connections)
        assert expected[-1:] not in ([SILENCE], [CLOSED]), "Redis does not reply"
        done = exchanges(commands, expected, actual)
        wrong = first_mismatch(done)
        self.history += [each.words for each in done[:wrong] if each.expected != QUEUED]
        if wrong is not None:
            raise Mismatch(done[wrong])
        self.succeeded |= {each.name for each in done if not is_trivial(each.expected)} - SCANS.keys()
        return expected

    def compare_iteration(self, before, after):
        expected, actual = (iterate(each, before, after) for each in self.connections)
        if expected != actual:
            raise Mismatch(Exchange(before[0], [*before, b"(each cursor)", *after], expected, actual))
        if not is_trivial(expected):
            self.succeeded.add(before[0])

    def compare_contents(self):
        keys = sorted(key.value for key in self.compare([[b"KEYS", b"*"], [b"DBSIZE"]])[0].value)
        reads = [READ_ALL[type.value].split() for type in self.compare([[b"TYPE", key] for key in keys])]
        self.compare([words for key, (name, *rest) in zip(keys, reads) for words in (
            [name, key, *rest], [b"XINFO", b"STREAM", key, b"FULL", b"COUNT", b"0"], [b"PEXPIRETIME", key])])

    def leading_to(self, exchange):
        """The last commands on the keys of a command, newest first. For EXEC, those on the watched keys."""
        words = exchange.words
        if exchange.name == b"EXEC":
            words = next((each for each in reversed(self.history) if each[0].upper() == b"WATCH"), words)
        keys = self.commands.keys.intersection(words) - {b""} or set(words[1:2])
        return [each for each in reversed(self.history) if not keys or keys.intersection(each)][:5]


class BesideRedis(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        servers = cls.enterClassContext(Servers())
        cls.nodes = servers.start_cluster(3)
        os.environ.update(DIFFERENCES["environment of Redis"])
        cls.redis = servers.start_redis()


class Differential(BesideRedis):
    def setUp(self):
        self.reports = {}

    def assert_no_reports(self):
        if self.reports:
            self.fail("\n".join([f"{len(self.reports)} kinds of mismatch", *list(self.reports.values())[:MAX_REPORTS]]))

    def test_random_commands(self):
        gc.set_threshold(100_000)  # Millions of replies, and no cycle among them.
        sent, succeeded = 0, set()
        sender = self.enterContext(concurrent.futures.ThreadPoolExecutor(1))
        for number in [int(EPISODE)] if EPISODE else itertools.count():
            protocol, node = 2 + number % 2, self.nodes[number % len(self.nodes)]
            with connect(self.redis, protocol) as redis, connect(node, protocol) as store:
                episode = Episode(number, [redis, store], sender)
                try:
                    episode.run()
                except Mismatch as mismatch:
                    exchange, place = mismatch.args[0], f"seed {SEED} episode {number} RESP{protocol}"
                    self.reports.setdefault(exchange.name, describe(place, exchange, episode.leading_to(exchange)))
                    if exchange.actual in (SILENCE, CLOSED):
                        break
            sent += max(episode.sent, 500)  # A run also ends if each episode fails at once.
            succeeded |= episode.succeeded
            if sent >= COMMANDS or len(self.reports) >= MAX_REPORTS:
                break
        self.assert_no_reports()
        if sent >= FULL_RUN:
            self.assertEqual(NAMES - succeeded, set(), "these commands never had a reply of substance")

    def test_publish_and_subscribe(self):
        for server in (self.redis, self.nodes[0]):
            server("FLUSHALL")
        for number in range(24):
            with contextlib.ExitStack() as stack:
                sides = [[stack.enter_context(connect(server, protocol)) for protocol in (2 + number % 2, 2, 3)]
                         for server in (self.redis, self.nodes[number % len(self.nodes)])]
                self.compare_subscribers(number, sides)
                # A server may notice a closed connection only after the next episode has begun.
                for connection in sides[0] + sides[1]:
                    replies_to(connection, encode("RESET"))
        self.assert_no_reports()

    def compare_subscribers(self, number, sides):
        """On each side, client 0 publishes, and clients 1 and 2 subscribe."""
        commands, earlier = RandomCommands(f"{SEED}/{number}"), []
        publisher, subscriber = commands.rules(PUBLISHER), commands.rules(PUBSUB)
        for _ in range(80):
            actor, *others = commands.random.sample(range(3), 3)
            words = commands.command(subscriber if actor else publisher)
            for client in [actor, *others]:
                request = encode(*words) if client == actor else b""
                expected, actual = (in_fixed_order(words, replies_to(side[client], request)) for side in sides)
                if expected != actual:
                    exchange = Exchange(words[0].upper(), words, expected, actual)
                    place = f"seed {SEED} episode {number}, from client {actor}, as client {client} sees it"
                    self.reports.setdefault(exchange.name, describe(place, exchange, earlier[:5]))
                    return
            earlier.insert(0, [b"client %d" % actor, *words])

    def test_waiting_for_streams(self):
        for number, (waits, ends) in enumerate(WAITS):
            expected, actual = (replies_of_waits(server, 2 + number % 2, waits, ends)
                                for server in (self.redis, self.nodes[number % len(self.nodes)]))
            if expected != actual:
                self.reports[number] = describe(waits, Exchange(None, ends.encode().split(), expected, actual))
        self.assert_no_reports()

    def test_inline_commands_and_protocol_errors(self):
        for line in RAW_LINES + ENDLESS_LINES:
            request = (line, b"") if line in ENDLESS_LINES else (line + b"\r\n",)
            with connect(self.redis, 2) as redis, connect(self.nodes[0], 2) as store:
                expected, actual = (Reply("*", replies_to(each, *request)) for each in (redis, store))
            if expected != actual:
                self.reports[line] = describe("raw bytes", Exchange(line, [line], expected, actual))
        self.assert_no_reports()

    def test_arities_and_key_positions(self):
        redis, store = ({row[0]: (row[1], *row[3:6]) for row in server("COMMAND")}
                        for server in (self.redis, self.nodes[0]))
        self.assertEqual({name.decode().lower() for name in NAMES} - store.keys(), set())
        self.reports = {name: f"{name}: Redis {redis[name]}, store {store[name]}"
                        for name in sorted(redis.keys() & store.keys()) if redis[name] != store[name]}
        self.assert_no_reports()


def as_reply(value):
    if isinstance(value, Reply):
        return value
    if isinstance(value, list):
        return Reply("*", [as_reply(each) for each in value])
    return Reply(":" if isinstance(value, int) else "$", None if value is None else str(value).encode())


class Comparison(unittest.TestCase):
    def check(self, command, expected, right, wrong, before=()):
        """`before` has earlier commands, each with the reply of Redis and that of the store."""
        for actual, accepted in [(right, True), *((each, False) for each in wrong)]:
            commands, *sides = zip(*before, (command, expected, actual))
            history = exchanges([each.encode().split() for each in commands], *(map(as_reply, each) for each in sides))
            self.assertEqual(first_mismatch(history) is None, accepted, (command, actual))

    def test_values_types_and_error_texts_count(self):
        self.check("GET k", "1", "1", ["2", 1, None, Reply("+", b"1")])
        self.check("LPOP k", None, None, ["", [], Reply("*", None), Reply("_", None)])
        self.check("SPOP", Reply("-", b"ERR a"), Reply("-", b"ERR a"), [Reply("-", b"ERR b")])
        self.check("ZSCORE k a", "-0", "0", ["1", "0.0", None, Reply(",", b"0")])

    def test_only_unspecified_orders_may_differ(self):
        self.check("ZRANGE k 0 -1", [*"ab"], [*"ab"], [[*"ba"]])
        self.check("SMEMBERS k", [*"ab"], [*"ba"], [[*"a"], [*"aa"], [*"abb"]])
        self.check("HGETALL k", [*"a1b2"], [*"b2a1"], [[*"a2b1"]])
        self.check("SORT k BY x", [*"ab"], [*"ba"], [[*"ac"]], [("TYPE k", "set", "set")])
        self.check("SORT k BY x", [*"ab"], [*"ab"], [[*"ba"]], [("TYPE k", "list", "list")])

    def test_only_remaining_times_have_a_tolerance(self):
        self.check("TTL k", 9000, 8999, [8000, -1])
        self.check("TTL k", -1, -1, [-2, 1])
        self.check("EXPIRETIME k", 9000, 9000, [8999])

    def test_only_the_times_of_a_stream_have_a_tolerance(self):
        self.check("XPENDING k g - + 1", [["1-1", "a", 5, 2]], [["1-1", "a", 9, 2]],
                   [[["1-1", "a", 5, 3]], [["1-1", "a", 10**6, 2]], [["1-2", "a", 5, 2]], []])
        self.check("XPENDING k g", [1, "1-1", "1-1", []], [1, "1-1", "1-1", []], [[2, "1-1", "1-1", []]])
        self.check("XINFO CONSUMERS k g", [["pending", 1, "idle", 5]], [["pending", 1, "idle", 9]],
                   [[["pending", 2, "idle", 5]], [["pending", 1, "idle", 10**6]]])

    def test_random_replies_come_from_the_collection(self):
        members, fields = [("SMEMBERS k", [*"abc"], [*"cba"])], [("HGETALL k", [*"a1b2"], [*"a1b2"])]
        self.check("SRANDMEMBER k 2", [*"ab"], [*"ca"], [[*"aa"], [*"ax"], [*"a"]], members)
        self.check("SRANDMEMBER k -2", [*"ab"], [*"cc"], [[*"xx"]], members)
        self.check("HRANDFIELD k", "a", "b", ["1", None], fields)
        self.check("HRANDFIELD k 1 WITHVALUES", [*"a1"], [*"b2"], [[*"b1"], [[*"b2"]]], fields)
        self.check("SMEMBERS k", [*"bc"], [*"ac"], [[*"bc"], [*"abc"]], [*members, ("SPOP k", "a", "b")])

    def test_replies_in_a_transaction_follow_the_same_rules(self):
        queued = [("MULTI", OK, OK), ("KEYS *", QUEUED, QUEUED)]
        self.check("EXEC", [[*"ab"]], [[*"ba"]], [[[*"ac"]], [], Reply("*", None)], queued)


if __name__ == "__main__":
    unittest.main()
