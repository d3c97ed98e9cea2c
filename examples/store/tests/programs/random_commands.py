"""Random Redis commands, right and wrong. They depend only on a seed, never on a reply or on the clock."""
import functools
import random
import re

from comparison import DIFFERENCES

# A rule is a command with its arguments. Rules end at a semicolon or at the end of the line.
#   name   a word from the vocabulary      WORD  a keyword, in any case       'word  exactly this word
#   (a|b)  one of them                     [a|b] one of them, or nothing      {a|b}  up to three of them
#   a+     one to three times              a!    about as often as fills a collection
#   a#     a number, and so many times a   a=    as often as the last number says
# `id` is near the ids of the latest stream entries, and `newid` is most often above them.
# `key` is most often a key of the group's type. Each group has its reads first, then its writes.
GRAMMAR = {
    "string": ("""
        GET key; MGET key+; STRLEN key; GETRANGE key index index; SUBSTR key index index
        LCS key key {LEN|IDX|IDX WITHMATCHLEN|WITHMATCHLEN|MINMATCHLEN count}""", """
        SET key value; SET key integer; SETNX key value; GETSET key value; GETDEL key; APPEND key value
        SET key value {NX|XX|GET|GET|KEEPTTL|EX seconds|PX millis|EXAT date|PXAT millidate}
        GETEX key {PERSIST|EX seconds|PX millis|EXAT date|PXAT millidate}
        SETEX key seconds value; PSETEX key millis value; MSET (key value)+; MSETNX (key value)+
        SETRANGE key offset value; INCR key; DECR key; INCRBY key integer; DECRBY key integer
        INCRBYFLOAT key float"""),
    "bitmap": ("""
        GETBIT key bitoffset; BITCOUNT key [index index [BYTE|BIT]]; BITPOS key bit [index [index [BYTE|BIT]]]
        BITFIELD_RO key {GET width place|GET width place|OVERFLOW SAT|SET width place integer}""", """
        SETBIT key bitoffset bit; BITOP (AND|OR|XOR|NOT) key key+; SET key value
        BITFIELD key ([OVERFLOW (WRAP|SAT|FAIL)] (GET width place|SET width place field|INCRBY width place integer))+"""),
    "hash": ("""
        HGET key member; HMGET key member+; HEXISTS key member; HSTRLEN key member; HLEN key; HKEYS key; HVALS key
        HGETALL key; HRANDFIELD key [draws [WITHVALUES]]; HSCAN key cursor {MATCH pattern|COUNT count}""", """
        HSET key (member value)+; HSET key (member member)!; HMSET key (member integer)+; HSETNX key member value
        HDEL key member+; HDEL key member!; HINCRBY key member integer; HINCRBYFLOAT key member float"""),
    "list": ("""
        LLEN key; LINDEX key index; LRANGE key index index
        LPOS key member {RANK rank|COUNT count|MAXLEN count}""", """
        LPUSH key member+; RPUSH key member+; LPUSH key member!; RPUSH key member!; LPUSHX key member+
        RPUSHX key member+; LPOP key [count]; RPOP key [count]; LSET key index member; LREM key index member
        LINSERT key (BEFORE|AFTER) member member; LTRIM key index index; RPOPLPUSH key key
        LMOVE key key (LEFT|RIGHT) (LEFT|RIGHT); LMPOP key# (LEFT|RIGHT) {COUNT count}
        BLPOP key+ timeout; BRPOP key+ timeout; BRPOPLPUSH key key timeout
        BLMOVE key key (LEFT|RIGHT) (LEFT|RIGHT) timeout; BLMPOP timeout key# (LEFT|RIGHT) {COUNT count}"""),
    "set": ("""
        SCARD key; SMEMBERS key; SISMEMBER key member; SMISMEMBER key member+; SRANDMEMBER key [draws]
        SUNION key+; SINTER key+; SDIFF key+; SINTERCARD key# {LIMIT count}
        SSCAN key cursor {MATCH pattern|COUNT count}""", """
        SADD key member+; SADD key member!; SADD key member!; SREM key member+; SREM key member!; SPOP key [count]
        SMOVE key key member; SUNIONSTORE key key+; SINTERSTORE key key+; SDIFFSTORE key key+"""),
    "zset": ("""
        ZCARD key; ZSCORE key member; ZMSCORE key member+; ZRANK key member; ZREVRANK key member
        ZCOUNT key bound bound; ZREVRANGE key index index {WITHSCORES|WITHSCORES|REV|LIMIT count count}
        ZRANGE key index index {REV|WITHSCORES|WITHSCORES|BYSCORE|LIMIT count count}
        ZRANGE key bound bound BYSCORE {REV|WITHSCORES|LIMIT count count}
        ZRANGEBYSCORE key bound bound {WITHSCORES|LIMIT count count}
        ZREVRANGEBYSCORE key bound bound {WITHSCORES|LIMIT count count}
        ZUNION source# {WEIGHTS weight=|AGGREGATE (SUM|MIN|MAX)|WITHSCORES} [WITHSCORES]
        ZINTER source# {WEIGHTS weight=|AGGREGATE (SUM|MIN|MAX)|WITHSCORES} [WITHSCORES]
        ZUNION '1 source WEIGHTS score WITHSCORES; ZDIFF source# [WITHSCORES|WITHSCORES|WEIGHTS weight=]
        ZINTERCARD source# {LIMIT count|LIMIT count|WITHSCORES}
        ZRANDMEMBER key [draws [WITHSCORES]]; ZSCAN key cursor {MATCH pattern|COUNT count}""", """
        ZADD key (score member)+; ZADD key (goodscore member)!; ZADD key [CH] (goodscore member)!
        ZADD key {NX|XX|GT|LT|CH|INCR} (score member)+; ZADD key {NX|XX|GT|LT|CH} [INCR] score member
        ZINCRBY key score member; ZREM key member+; ZREM key member!; ZPOPMIN key [count]; ZPOPMAX key [count]
        ZREMRANGEBYRANK key index index; ZREMRANGEBYSCORE key bound bound; ZMPOP key# (MIN|MAX) {COUNT count}
        ZRANGESTORE key key (index index|bound bound BYSCORE) {REV|REV|LIMIT count count|WITHSCORES}
        ZUNIONSTORE key source# {WEIGHTS weight=|AGGREGATE (SUM|MIN|MAX)}; ZDIFFSTORE key source#
        ZINTERSTORE key source# {WEIGHTS weight=|AGGREGATE (SUM|MIN|MAX)}
        BZPOPMIN key+ timeout; BZPOPMAX key+ timeout; BZMPOP timeout key# (MIN|MAX) {COUNT count}"""),
    # In a large set, the result of Redis is random unless names and scores have the same order. So in a large episode,
    # `ranked` is a score and a member that keep this order, and no other group writes these keys.
    "lex": ("""
        ZLEXCOUNT lex edge edge; ZRANGEBYLEX lex edge edge {LIMIT count count}
        ZREVRANGEBYLEX lex edge edge [LIMIT count count|LIMIT count count|WITHSCORES]
        ZRANGE lex edge edge BYLEX {REV|REV|LIMIT count count|LIMIT count count|WITHSCORES|BYSCORE}""", """
        ZADD lex ranked+; ZADD lex ranked!; ZREMRANGEBYLEX lex edge edge; SET 'lex2 member
        ZRANGESTORE lex lex edge edge BYLEX {REV|LIMIT count count}"""),
    "stream": ("""
        XLEN key; XRANGE key low high {COUNT count}; XREVRANGE key high low {COUNT count}
        XREAD {COUNT count|COUNT count|BLOCK wait} STREAMS (key after|key key after after)
        XREAD {NOACK|GROUP group consumer} STREAMS key {after}
        XPENDING key group [[IDLE idle] low high count [consumer]]; XPENDING key group '- '+ '1000 [consumer]
        XINFO STREAM key [FULL [COUNT count]]; XINFO GROUPS key; XINFO CONSUMERS key group""", """
        XADD key newid (member value)+; XADD key newid member member; XADD key newid (member member)+
        XADD key {NOMKSTREAM|MAXLEN ['=] length|MINID ['=] id|LIMIT count} newid member value
        XTRIM key (MAXLEN ['=] length|MINID ['=] id) {LIMIT count|MAXLEN length}; XTRIM key LIMIT count
        XDEL key id+; XSETID key (id|newid) {ENTRIESADDED count|MAXDELETEDID id}
        XGROUP CREATE key group after {MKSTREAM|ENTRIESREAD count}; XGROUP CREATE key group '0 MKSTREAM
        XGROUP (SETID key group (after|low) {ENTRIESREAD count}|DESTROY key group|unknown key)
        XGROUP (CREATECONSUMER|DELCONSUMER) key group consumer
        XREADGROUP GROUP group consumer {COUNT count|COUNT '2|NOACK|BLOCK wait} STREAMS key unread
        XREADGROUP GROUP group consumer [COUNT count] STREAMS (key unread|key key unread unread)
        XACK key group id+; XAUTOCLAIM key group consumer idle low {COUNT count|JUSTID}
        XCLAIM key group consumer idle id+ [FORCE] {JUSTID|IDLE age|TIME moment|RETRYCOUNT count|LASTID id}"""),
    # No other group writes these keys. Their entries are short, so "~" removes the same blocks on both servers.
    "events": ("""
        XLEN events; XRANGE events low high COUNT '3; XREVRANGE events high low COUNT '3""", """
        XADD events (MAXLEN '~ length|MINID '~ id) [LIMIT length] newid 'f digit; XADD events newid 'f digit
        XTRIM events (MAXLEN '~ length|MINID '~ id) [LIMIT length]; XTRIM events MAXLEN length; XDEL events id+"""),
    "sort": ("""
        SORT_RO sortable [BY lookup] {ASC|DESC|ALPHA|LIMIT count count|GET lookup}
        SORT_RO sortable BY 'w_* GET 'w_* ALPHA {DESC|LIMIT count count|STORE list}""", """
        SORT sortable [BY lookup] {ASC|DESC|ALPHA|LIMIT count count|GET lookup}
        SORT sortable [ALPHA|BY lookup] {DESC|LIMIT count count|GET lookup} STORE list
        MSET (weightkey digit)+; HSET weighthash 'f digit
        RPUSH list member+; SADD set member+; ZADD zset (score member)+"""),
    "generic": ("""
        EXISTS key+; TOUCH key+; TYPE key; TTL key; PTTL key; EXPIRETIME key; PEXPIRETIME key; KEYS pattern
        RANDOMKEY; DBSIZE; SCAN cursor {MATCH pattern|COUNT count|TYPE type}; PING [value]; ECHO value
        SELECT database; unknown {value}""", """
        DEL key+; UNLINK key+; RENAME key sibling; RENAMENX key sibling; COPY key sibling {REPLACE|DB database}
        MOVE key database; SWAPDB database database
        EXPIRE key seconds {NX|XX|GT|LT}; PEXPIRE key millis {NX|XX|GT|LT}; PERSIST key
        EXPIREAT key date {NX|XX|GT|LT}; PEXPIREAT key millidate {NX|XX|GT|LT}"""),
}
RARE = "FLUSHDB {SYNC|ASYNC}; FLUSHALL {SYNC|ASYNC}; EXEC; DISCARD; UNWATCH; WATCH key+; MULTI 'x"
PUBSUB = """
    SUBSCRIBE channel+; PSUBSCRIBE pattern+; SSUBSCRIBE channel+; UNSUBSCRIBE {channel}; PUNSUBSCRIBE {pattern}
    SUNSUBSCRIBE {channel}; PING [value]; RESET; GET key; unknown; PUBLISH channel value"""
PUBLISHER = """
    PUBLISH channel value; PUBLISH channel value; SPUBLISH channel value
    PUBSUB ((CHANNELS|SHARDCHANNELS) [pattern]|(NUMSUB|SHARDNUMSUB) {channel}|NUMPAT)"""


def split_rules(text):
    return [rule.strip() for rule in re.split("[;\n]", text) if rule.strip()]


def as_words(*things):
    return [thing if isinstance(thing, bytes) else str(thing).encode() for thing in things]


def mostly(usual, unusual):
    """A list to choose from, of which at most about a tenth is unusual."""
    return as_words(*usual) * (1 + 9 * len(unusual) // len(usual)) + as_words(*unusual)


NAMES = {rule.split()[0].encode() for texts in [*GRAMMAR.values(), [RARE]]
         for text in texts for rule in split_rules(text)} - {b"unknown"}
BLOCKING = {name for name in NAMES if name.startswith((b"BL", b"BR", b"BZ"))}
EXPIRING = set(b"SET GETEX SETEX PSETEX EXPIRE PEXPIRE".split())
# Each of these commands comes after a read that tells the comparison which replies are possible.
WITNESSES = {b"SRANDMEMBER": [b"SMEMBERS"], b"HRANDFIELD": [b"HGETALL"],
             b"ZRANDMEMBER": [b"ZRANGE", b"0", b"-1", b"WITHSCORES"]}
# The store counts these as changes of a watched key, and Redis does not.
UNWATCHED = set(b"XGROUP XREADGROUP XACK XCLAIM XAUTOCLAIM XSETID".split())
TYPES = ["string", "hash", "list", "set", "zset", "stream"]
MAX = 2**63 - 1
FUTURE = 20_000_000_000  # In seconds. No relative expiry comes near it.
JUNK = as_words("", "junk", "NX", "COUNT", "LIMIT", "WITHSCORES", b"\xfe\r\n")
NOT_INTEGERS = ["", "x", "1.5", " 1", "1 ", "+1", "01", "-0", "-", "1e2", MAX + 1, -MAX - 2, "9" * 30]
NOT_FLOATS = ["", "x", "nan", " 1", "1 ", "1e", "1,5", "--1"]
NOT_IDS = ["", "x", "-1", "1-", "1-2-3", "1--1", "1.5", "(", "(-", "$", ">", "*-1", 2**64, f"1-{2**64}", "1" * 128]
TOP = 2**64 - 1
ODD_IDS = [0, "0-0", "0-1", "+1", "01-01", " 1", "-", "+", f"1-{TOP}", f"{MAX + 1}-0", TOP, f"{TOP}-{TOP}"]
ODD_SCORES = ["inf", "-inf", "+inf", "Infinity", "-0", 0.1, -3.3, "1e17", "1e308", "1e-7", "0x10", 2**53 + 1, MAX,
              "-1e308", DIFFERENCES["lowest score"], "1.", "-.5", 1 / 3, -MAX - 1, "1e15", 123456789012345678]
# Redis's SORT ALPHA stops at a zero byte, so no two members are equal up to one.
ODD_MEMBERS = ["", "a", "b", "ab", "B", "a b", "01", "1.5", "-7", MAX, b"z\0\xff", b"\xff\r\n"]
# Both servers keep integers in fewer bytes. These are at the ends of each size, or only look like integers.
NUMBERS = [*(sign * 2**bits + step for bits in (5, 12, 15, 31, 61, 62, 63) for sign in (1, -1) for step in (-1, 0)),
           "-0", "+1", "00"]


def is_wrong_select(words):
    return words[0].upper() == b"SELECT" and (len(words) != 2 or words[1] not in DIFFERENCES["databases"])


def has_wrong_subcommand(words):
    """Redis refuses such a command when it is queued, and the store when it runs."""
    sizes = DIFFERENCES["words of subcommands"].get(words[0].upper())
    return sizes is not None and len(words) > 1 and len(words) not in sizes.get(words[1].upper(), [])


def make_vocabulary(choose, large, odd_scores):
    """For each name in the rules, the words to choose from. A word that occurs more often is more likely."""
    # A collection changes its form at 128 and 512 elements, at 4 and 64 KiB, and at elements of 64 and 119 bytes.
    size = choose([135, 260, 540, 1500]) if large else choose([3, 8, 14])
    padding = choose([0, 0, 0, 30, 62, 130]) if large else 0
    members = as_words(*(str(n) + "m" * padding for n in range(size)), *choose([[], ODD_MEMBERS, ODD_MEMBERS]))
    members += as_words(*choose([[], [], NUMBERS[choose(range(4))::4]]))
    long = [b"L" * 4090, b"\xff" * 4097, b"ab" * 1000] if large else []
    members += choose([[], long])
    far = [*range(10, size, size // 8), 127, 128, 129, 512] if large else [20]
    scores = [*range(-3, 7), 0.5, -1.25, "2.0", "+3", "1e1", *far, *(ODD_SCORES if odd_scores else [])]
    bits = [*range(70), *(range(32750, 32790) if large else [])]
    bad_bits = [-1, *DIFFERENCES["huge bit offsets"], *NOT_INTEGERS]
    bad_times = [0, 0, -1, -10**6, *NOT_INTEGERS]
    step = choose([1, 3, len(members)])
    in_order = [as_words(rank // step, member) for rank, member in enumerate(sorted(set(members)))]
    indexes = [0, 0, 0, -1, -1, -1, *range(-6, 8), *far, *(-n for n in far)]
    return {
        "member": members,
        "ranked": in_order if large or choose([0, 1]) else [as_words(choose(scores), each) for each in members * 3],
        "value": as_words(*ODD_MEMBERS, 0, 10, -MAX - 1, "abcabba", "cbabac" * 8, b"\0\0", b"\xff" * 9, *long),
        "integer": mostly([*range(-3, 6), 127, -128, 255, 2**31, -2**40, MAX, MAX - 1, -MAX - 1], NOT_INTEGERS),
        "field": mostly([*range(-3, 6), 127, -128, 255, 2**31, MAX, DIFFERENCES["lowest bit field"]], NOT_INTEGERS),
        "index": mostly(indexes, [*[MAX, -MAX, -MAX - 1, 2**31, -2**31, 2**32, 4096] * 2, *NOT_INTEGERS]),
        "rank": mostly(indexes, [MAX, DIFFERENCES["lowest rank"], 2**32, *NOT_INTEGERS]),
        "count": mostly([-1, 0, 0, 1, 1, 1, 2, 2, 3, 5, *far[::3]],
                        [*[MAX, -MAX, -MAX - 1, 2**31, 2**32] * 2, *NOT_INTEGERS]),
        "draws": mostly([*range(-4, 6), *far, DIFFERENCES["most repeated draws"]], [MAX, -MAX - 1, *NOT_INTEGERS]),
        "offset": mostly([*range(12), *(range(4090, 4100) if large else [])],
                         [-1, *DIFFERENCES["huge offsets"], *NOT_INTEGERS]),
        "bit": mostly([0, 1], [2, -1, "", "x"]),
        "bitoffset": mostly(bits, bad_bits),
        "place": mostly(bits + ["#0", "#1", "#3"] * 9, [*bad_bits, "#", "#-1", f"#{2**32}"]),
        "width": mostly("i1 u1 i5 u4 i8 u8 i16 u17 i32 u32 i63 u63 i64".split(), ["u64", "i65", "i0", "u", "8", ""]),
        "float": mostly(DIFFERENCES["float operands"], ["inf", "-inf", *NOT_FLOATS]),
        "goodscore": as_words(*scores),
        "score": mostly(scores, ["1e999", "1e-999", *NOT_FLOATS]),
        "weight": mostly([1, 2, -1, 0.5, 3 if odd_scores else 0], NOT_FLOATS),
        "bound": mostly([*scores, *(f"({score}" for score in scores), *["-inf", "+inf"] * 8],
                        ["(", "[1", "(inf", "(-inf", "((1", "1e999", "-1e999", "1e-999", *NOT_FLOATS]),
        "edge": mostly([edge for m in members for edge in (b"[" + m, b"(" + m, choose("+-"))],
                       ["", "a", "+a", "-1", "[", "(", "[-", "(+"]),
        "seconds": mostly([10**6, 10**7, 10**8], [MAX, MAX // 1000, -MAX, -MAX // 1000, -MAX - 1, *bad_times]),
        "millis": mostly([10**9, 10**10, 10**11], [MAX, -MAX, -MAX - 1, *bad_times]),
        "date": mostly([1, *range(FUTURE, FUTURE + 5)], [MAX, -MAX, MAX // 1000, MAX // 1000 + 1, *bad_times]),
        "millidate": mostly([1, *(1000 * FUTURE + n for n in (0, 499, 500, 1000, 3999))],
                            [2**62, MAX, -MAX - 1, *bad_times]),
        "timeout": mostly([0, 1, 0.5, 1000], [-1, -0.5, "-0", "1e-9", *DIFFERENCES["huge timeouts"], *NOT_FLOATS]),
        "wait": mostly([0, 1000], [-1, 0.5, *DIFFERENCES["huge timeouts"], "x"]),
        "length": mostly([0, 1, 3, 8, 20, 99, 100, 101, 150, 250], [MAX, -1, "x", "~"]),
        "group": mostly(["g", "g", "g", "h"], ["", b"\xff\0g"]),
        "consumer": mostly(["a", "b", "B"], ["", b"a\0\xff"]),
        # Each pending entry has been idle for much less than 10**6 ms, or for much longer.
        "idle": mostly([0, 0, 0, 10**6], [-1, MAX, "x"]),
        "age": mostly([0, 10**7, 10**9], [-5, MAX, "x"]),
        "moment": mostly([0, 1000, 1000 * FUTURE], [-1, -5, MAX, "x"]),
        "events": as_words("events0", "events0", "events1"),
        "cursor": mostly([0], ["x", " 0", "1.5", "9" * 30]),
        "pattern": as_words("", *r"* * * ? ?* a* *1 *s*t? [a-l]* [^s1]* [l-a]* *[01] \a a\ [a [\]a]* a?b ab".split()),
        "type": as_words(*TYPES, "LIST", "junk"),
        "database": mostly(DIFFERENCES["databases"], [-1, 16, "x", "", 2**31]),
        "unknown": as_words("nosuch", "GETT", "", "a b", "x\r\ny", "n" * 200),
        "channel": as_words("a", "ab", "a b", "s1", "", b"\xff\0"),
        "lex": as_words(*["lex0", "lex1"] * 6, "lex2"),
        "lookup": as_words("w_*", "w_*", "h_*->f", "h_*->g", "h_*", "w_*->", "nosort", "#"),
        "weightkey": [b"w_" + member for member in members[:6]],
        "weighthash": [b"h_" + member for member in members[:6]],
        "digit": mostly([*range(-2, 5), 1.5, 10], ["x"]),
    }


class RandomCommands:
    """The commands of one episode. A command is a list of bytes. A step is a list of commands that belong together."""

    def __init__(self, seed, large=False):
        self.random = random.Random(seed)
        self.chance, self.large, self.number = self.random.random, large, 0
        # With ids in the future, XADD's "*" does not depend on the clock.
        self.first_time = self.time = self.choose([1, 1000 * FUTURE])
        self.may_watch, self.swaps = False, 0
        # A sum of three inexact or infinite scores depends on their order, which Redis does not specify.
        odd_scores = self.chance() < 0.4
        self.numbers = [1, 2, 2] if odd_scores else [1, 2, 2, 3, 4]
        self.vocabulary = make_vocabulary(self.choose, large, odd_scores)
        self.add_keys(2 if large else self.choose([1, 2, 3, 5]))
        groups = self.random.sample([*TYPES, "zset", "stream", "events", "bitmap", "lex", "sort"],
                                    self.choose([2, 3, 5, 12]))
        if not large and "sort" not in groups:  # After SORT, Redis keeps a sorted set in the form of a large one.
            self.vocabulary["lex"] += self.vocabulary["zset"][:6]
        rules = functools.cache(self.rules)
        self.reads, self.writes = (
            [rule for group in groups * 2 + ["generic"] for rule in rules(GRAMMAR[group][half], group)]
            for half in (0, 1))
        self.all, self.rare = self.reads + self.writes, self.rules(RARE)

    def choose(self, choices):
        return choices[int(self.chance() * len(choices))]

    def add_keys(self, count):
        own = {type: [f"{type}{n}" for n in range(count)] for type in TYPES}
        keys = as_words(*(key for type in TYPES for key in own[type]), "", b"k\0\r\n\xff")
        names = {type: mostly(own[type], keys) + as_words(*own[type]) * 60 for type in TYPES}
        self.vocabulary.update(names, generic=keys, bitmap=names["string"], source=names["zset"] * 3 + names["set"],
                               sortable=names["list"] + names["set"] + names["zset"])
        self.keys = {*keys, *self.vocabulary["lex"], *self.vocabulary["events"]}

    def rules(self, text, group="generic"):
        """Turns each rule into a function that appends words to a list. LCS is too slow for large strings."""
        return [self.parse_choice(re.findall(r"'[\w*~=+-]+|\w+|\S", re.sub(r"\bkey\b", group, rule)) + [")"])
                for rule in split_rules(text) if not (self.large and rule.startswith("LCS"))]

    def parse_choice(self, tokens):
        branches = [[]]
        while (token := tokens.pop(0)) not in ")]}":
            if token == "|":
                branches.append([])
            elif token in "+!#=":
                branches[-1][-1] = self.repeated(branches[-1][-1], token)
            elif token in "([{":
                branches[-1].append(self.repeated(self.parse_choice(tokens), token))
            else:
                branches[-1].append(self.parse_word(token))

        if len(branches) == len(branches[0]) == 1:
            return branches[0][0]

        def append(words):
            for part in self.choose(branches) if len(branches) > 1 else branches[0]:
                part(words)
        return append

    def parse_word(self, token):
        if token == "sibling":  # Most often a key of the same type as the one before it.
            return lambda words: words.append(self.choose(
                self.vocabulary.get(words[-1][:-1].decode(), self.vocabulary["generic"])))
        if token == "ranked":
            return lambda words: words.extend(self.choose(self.vocabulary["ranked"]))
        if token in ("id", "newid", "low", "high", "after", "unread"):
            return lambda words: words.extend(as_words(self.stream_id(token)))
        if token[0].isupper():
            choices = as_words(token, token, token, token.lower(), token.title().swapcase())
        else:
            choices = as_words(token[1:]) if token[0] == "'" else self.vocabulary[token]
        chance, count = self.chance, len(choices)
        return lambda words: words.append(choices[int(chance() * count)])

    def stream_id(self, token):
        if self.chance() < 0.03:  # After a new id near the top, a stream would take no more entries.
            return self.choose(NOT_IDS + (ODD_IDS if token != "newid" or self.chance() < 0.1 else [0, "0-*"]))
        if token == "newid":
            self.time += self.choose([0, 1, 1])
            if self.first_time > 1 and self.chance() < 0.2:
                return "*"
            return f"{self.time}{self.choose(['', '-1', '-*', '-*', '-*'])}"
        back = self.choose([1, 2, 8, 30, self.time - self.first_time + 1])
        near = f"{max(self.time - int(self.chance() * back), 0)}{self.choose(['', '-0', '-0', '-1', '-2'])}"
        return self.choose([near, *{"id": [], "low": ["-", "-", f"({near}"], "high": ["+", "+", f"({near}"],
                                    "after": [0, "$"], "unread": [0, ">", ">", ">"]}[token]])

    def repeated(self, part, sign):
        counts = {"[": [0, 1, 1], "{": [0, 0, 1, 1, 1, 2, 2, 3], "+": [1, 1, 2, 3],
                  "!": [5, 5, 20, 20, 60, 127, 129, 220, 600] if self.large else [3, 5, 8]}.get(sign)

        def append(words):
            if sign == "#":
                self.number = self.choose(self.numbers)
                wrong = [0, -1, self.number - 1, 99, MAX, "x"]
                words += as_words(self.number if self.chance() < 0.94 else self.choose(wrong))
            for _ in range(self.choose(counts) if counts else self.number):
                part(words)
        return part if sign == "(" else append

    def command(self, rules, damage=0.06):
        """Damage moves no word and replaces no key. So it cannot make a near expiry or a large offset."""
        words = []
        self.choose(rules)(words)
        if self.chance() < damage:
            place = self.random.randint(1, len(words))
            if place == len(words):
                words.append(self.choose(JUNK))
            elif self.chance() < 0.5 or place == 1 or words[place] in self.keys:
                del words[place:]
            else:
                words[place] = self.choose(JUNK)
        return words

    def escorted(self, words):
        """The command among those that make its reply checkable and its effect the same on both servers."""
        name = words[0].upper()
        if name == b"RANDOMKEY":
            return [[b"KEYS", b"*"], words]
        if len(words) < 2:
            return [words]
        key = words[1]
        if name in WITNESSES:
            return [[WITNESSES[name][0], key, *WITNESSES[name][1:]], words]
        if name in (b"SORT", b"SORT_RO"):
            # Redis's SORT fails if an earlier command has left ERANGE in errno. Parsing a cursor clears it.
            return [[b"SSCAN", b"absent", b"0"], [b"TYPE", key], words]
        if name == b"XADD":
            fills = self.chance() < (0.15 if key.startswith(b"events") else 0.02 * self.large)
            count = self.choose([30, 120]) if fills else b"*" in words
            return [*[as_words("XADD", key, f"{self.time}-*", "f", 1)] * count, words]
        if name in (b"XACK", b"XCLAIM", b"XAUTOCLAIM") and len(words) > 2 and self.chance() < 0.4:
            return [*[as_words("XADD", key, f"{self.time}-*", "f", 1)] * 2,
                    as_words("XGROUP", "CREATE", key, words[2], 0),
                    as_words("XREADGROUP", "GROUP", words[2], "a", "STREAMS", key, ">"), words]
        if name == b"SPOP":
            members = [b"SMEMBERS", key]
            return [[b"COPY", key, b"spare"], members, words, members, [b"TTL", key], [b"RENAME", b"spare", key]]
        if name in EXPIRING and (name != b"SET" or len(words) > 3):
            # Reading the time also makes Redis drop a key that was set with a past date. DBSIZE would count it.
            if name in (b"SET", b"GETEX") and not {b"EX", b"PX"} & {word.upper() for word in words}:
                return [words, [b"PEXPIRETIME", key]]
            return [words, [b"PTTL", key], as_words("EXPIREAT", key, FUTURE + 2, "XX")]
        if name == b"INCRBYFLOAT":
            return [[b"SET", key, self.choose(self.vocabulary["float"]), b"XX", b"GET", b"KEEPTTL"], words]
        if name == b"HINCRBYFLOAT" and len(words) > 2:
            start = self.choose(self.vocabulary["float"])
            return [self.choose([[b"HSET", key, words[2], start], [b"HDEL", key, words[2]]]), words]
        return [words]

    def single(self, rules):
        """A step outside of a transaction. Blocking commands are slow, so most of them are dropped."""
        words = self.command(rules)
        name = words[0].upper()
        if name.startswith(b"XREAD") and b"BLOCK" in map(bytes.upper, words):
            return []
        if is_wrong_select(words):
            return [words, [b"SELECT", b"0"]]
        if name in UNWATCHED and self.may_watch:
            self.may_watch = False
            return [[b"UNWATCH"], *self.escorted(words)]
        if name not in BLOCKING:
            # Some commands keep the expiry of their key, and some must not.
            return self.escorted(words) + [[b"PEXPIRETIME", key] for key in words[1:2] if self.chance() < 0.03]
        first = 3 if name.endswith(b"MPOP") else 1
        if self.chance() > 0.04 or len(words) <= first:
            return []
        # After this the first key has an element or the wrong type, so the command cannot block.
        fill = [b"ZADD", words[first], b"1"] if name.startswith(b"BZ") else [b"RPUSH", words[first]]
        return [fill + [b"1"], words]

    def transaction(self, rules):
        step = []
        if self.chance() < 0.35:
            self.may_watch = True
            between = self.single(rules) + self.single(rules)
            keys = [word for words in between for word in words if word in self.keys] or [b"absent"]
            step += [[b"WATCH", self.choose(keys), self.choose(keys)], *between]
            self.may_watch = True
            step += [[b"UNWATCH"]] if self.chance() < 0.1 else []
        step.append([b"MULTI"])
        for _ in range(self.choose([0, 1, 3, 8, 20, 40])):
            words = self.command(rules, damage=0.02)
            step += [] if has_wrong_subcommand(words) or is_wrong_select(words) else self.escorted(words)
        if self.chance() < 0.1:
            step.append(self.choose([b"MULTI", b"WATCH absent", b"UNWATCH", b"DISCARD x", b"EXEC x"]).split())
        return step + [[b"EXEC" if self.chance() < 0.93 else b"DISCARD"]]

    def chunk(self):
        """Commands for one round trip. They leave no transaction open."""
        only_reads = self.chance() < 0.12
        rules, commands = self.reads if only_reads else self.all, []
        length = self.choose([5, 100, 500, 800])
        while len(commands) < length:
            luck = self.chance()
            if luck < 0.004:
                commands += self.transaction(rules)
            elif luck < 0.005 and not only_reads:
                commands.append(self.command(self.rare, damage=0))
                self.may_watch = True
            else:
                commands += self.single(rules)
        return [each for words in commands for each in self.limit_swaps(words)]

    def limit_swaps(self, words):
        if words[0].upper() != b"SWAPDB":
            return [words]
        self.swaps += 1
        return [words] if self.swaps % (1 + DIFFERENCES["swaps under WATCH"]) else [[b"UNWATCH"], words]

    def scan(self):
        """The words before and after the cursor of a valid iteration."""
        name, type = self.choose([("SCAN", None), ("HSCAN", "hash"), ("SSCAN", "set"), ("ZSCAN", "zset")])
        options = f"[MATCH pattern] [COUNT ('{25 if self.large else 1}|'1000)]" + ("" if type else " [TYPE type]")
        return [self.command(self.rules(rule), damage=0) for rule in (f"'{name} {type or ''}", options)]
