"""Decides whether the store's replies are as good as those of Redis: equal, except where Redis leaves a choice."""
import collections

from resp import Reply

# The deliberate differences between the store and Redis, each with the setting that keeps the test away from it.
DIFFERENCES = {
    # INCRBYFLOAT and HINCRBYFLOAT compute with doubles, not long doubles. Sums of these are exact in both.
    "float operands": [0, 1, -1, 7, 0.5, -0.25, 10.125, "3.0", "+2", ".5", "1e3", "25E-2", 123456789],
    # A string has at most 64 MiB, not 512 MiB. An offset is either small or beyond both limits.
    "huge offsets": [2**29, 2**40, 2**63 - 1],
    "huge bit offsets": [2**32, 2**63 - 1],
    # A reply has at most 128 MiB. SRANDMEMBER and its like get no valid count below this one.
    "most repeated draws": -40,
    # With OVERFLOW SAT, BITFIELD SET turns a value near -2^63 into the minimum. Redis overflows to the maximum.
    "lowest bit field": -2**62,
    # After a SELECT that fails, a connection has no database. A transaction with one is discarded.
    "databases": [b"0", b"0", b"0", b"1", b"15"],
    # After more swaps of its database, a watched key counts as changed, even if neither database has it.
    "swaps under WATCH": 1,
    # LPOS refuses the RANK -2^63, which overflows in Redis.
    "lowest rank": -2**63 + 1,
    # A timeout that ends after 2^63 ms is "out of range". In Redis it overflows.
    "huge timeouts": [],
    # SORT works on a sorted set with a subnormal score. Redis takes the ERANGE of that score for its own.
    "lowest score": "3e-300",
    # SORT ALPHA compares bytes, whatever the locale.
    "environment of Redis": {"LC_ALL": "C"},
    # A transaction with a wrong subcommand of these is not discarded. Only the command fails.
    "words of subcommands": {
        b"XGROUP": {b"CREATE": range(5, 99), b"SETID": range(5, 99), b"DESTROY": [4], b"CREATECONSUMER": [5],
                    b"DELCONSUMER": [5]},
        b"XINFO": {b"STREAM": range(3, 99), b"GROUPS": [3], b"CONSUMERS": [4]}},
    # XINFO STREAM counts blocks here. The store fills them by another count of bytes, and has no radix tree.
    "fields of XINFO": [b"radix-tree-keys", b"radix-tree-nodes"],
    # A score of -0 is stored as 0.
    "scores": {b"-0": b"0"},
}

# The servers run a command at different times. A connection gives up long before they are this far apart.
TOLERANCE_SECONDS = 300
UNORDERED = {**dict.fromkeys(b"KEYS HKEYS HVALS SMEMBERS SUNION SINTER SDIFF".split(), 1), b"HGETALL": 2}
DRAWS = {b"RANDOMKEY": 1, b"SPOP": 1, b"SRANDMEMBER": 1, b"HRANDFIELD": 2, b"ZRANDMEMBER": 2}
SCANS = {b"SCAN": 1, b"SSCAN": 1, b"HSCAN": 2, b"ZSCAN": 2}  # Each number is the count of words in one element.
OK, QUEUED = Reply("+", b"OK"), Reply("+", b"QUEUED")

Exchange = collections.namedtuple("Exchange", "name words expected actual")


def is_list(reply):
    return isinstance(reply.value, list)


def leaves(reply):
    return [leaf for each in reply.value for leaf in leaves(each)] if is_list(reply) else [reply]


def shape(reply):
    """The types, lengths and nulls of a reply."""
    return reply.kind, [shape(each) for each in reply.value] if is_list(reply) else reply.value is None


def multiset(replies, width=1):
    return collections.Counter(zip(*[iter(replies)] * width))


def is_trivial(reply):
    return reply.kind == "-" or not reply.value or reply.value in (b"0", b"-1", b"-2", b"QUEUED")


def exchanges(commands, expected, actual):
    """Pairs commands with replies. Queued commands appear again, with their results, in place of their EXEC."""
    result, queued = [], []
    for words, left, right in zip(commands, expected, actual, strict=True):
        name = words[0].upper()
        if left == QUEUED:
            queued.append(words)
        elif name == b"MULTI" and left == OK:
            queued = []
        elif name == b"EXEC" and is_list(left) and same_length(left, right):
            result += exchanges(queued, left.value, right.value)
            left = right = OK
        result.append(Exchange(name, words, left, right))
    return result


def first_mismatch(history):
    """The index of the first exchange with a wrong reply, or None."""
    for index, (name, _, expected, actual) in enumerate(history):
        if name == b"SMEMBERS" and index >= 2 and history[index - 1].name == b"SPOP" and is_list(expected):
            right = is_rest(*history[index - 2:index + 1])
        else:
            right = expected == actual or is_equivalent(history[index], history[index - 1].actual)
        if not right:
            return index
    return None


def is_equivalent(exchange, witness):
    """Whether a reply that differs is still right. `witness` is the store's reply before it, which was right."""
    name, words, expected, actual = exchange
    if expected.kind != actual.kind or expected.kind in "-+" or None in (expected.value, actual.value):
        return False
    if name in UNORDERED:
        return same_elements(expected, actual, UNORDERED[name])
    if name in (b"TTL", b"PTTL"):
        low, high = sorted([int(expected.value), int(actual.value)])
        return low > 0 and high - low <= TOLERANCE_SECONDS * (1000 if name == b"PTTL" else 1)
    if name in (b"XINFO", b"XPENDING"):
        return is_same_description(expected, actual, b"pending" if name == b"XPENDING" else None)
    if name in DRAWS:
        return shape(expected) == shape(actual) and is_drawn_from(witness, exchange)
    if name in SCANS:
        return is_page(actual)
    if name in (b"SORT", b"SORT_RO"):
        return is_list(expected) and is_other_sorting(exchange, witness.value)
    return name.startswith((b"Z", b"BZ")) and shape(expected) == shape(actual) and all(
        right.value in (left.value, DIFFERENCES["scores"].get(left.value))
        for left, right in zip(leaves(expected), leaves(actual)))


def is_same_description(expected, actual, field):
    """Whether two parts of a reply about a stream differ only in their times. `field` is the word before them."""
    if expected.kind == actual.kind == ":":
        tolerance = 1000 * TOLERANCE_SECONDS if field in (b"idle", b"seen-time", b"delivery") else 0
        return abs(int(expected.value) - int(actual.value)) <= tolerance or field in DIFFERENCES["fields of XINFO"]
    if not is_list(expected) or not same_length(expected, actual):
        return expected == actual
    fields = [None, *(each.value for each in expected.value)]
    if field == b"pending":
        fields = [b"pending entry"] * len(fields)
    elif field == b"pending entry":  # It ends with a time and a count.
        fields = [None] * (len(expected.value) - 2) + [b"delivery", None]
    return all(map(is_same_description, expected.value, actual.value, fields))


def same_length(expected, actual):
    return expected.kind == actual.kind and is_list(actual) and len(expected.value) == len(actual.value)


def same_elements(expected, actual, width=1):
    return (same_length(expected, actual) and not any(map(is_list, actual.value))
            and multiset(expected.value, width) == multiset(actual.value, width))


def is_drawn_from(collection, exchange):
    name, words, _, actual = exchange
    if len(words) == 4:
        drawn, present = multiset(leaves(actual), 2), multiset(leaves(collection), 2)
    else:
        drawn, present = multiset(leaves(actual)), multiset(leaves(collection)[::DRAWS[name]])
    may_repeat = len(words) > 2 and words[2].startswith(b"-")
    return all(each in present and (may_repeat or count == 1) for each, count in drawn.items())


def is_rest(before, pop, after):
    """Whether a set has lost exactly the members that SPOP returned."""
    if pop.actual.kind == "-":
        return same_elements(after.expected, after.actual)
    rest = set(before.actual.value) - set(leaves(pop.actual))
    return same_elements(Reply(after.expected.kind, list(rest)), after.actual)


def is_page(reply):
    """One reply of an iteration only needs the right form. The test compares whole iterations separately."""
    if reply.kind != "*" or [each.kind for each in reply.value or [] if each.value is not None] != ["$", "*"]:
        return False
    return reply.value[0].value.isdigit() and all(each.kind == "$" for each in reply.value[1].value)


def scanned(name, replies):
    """The elements of a whole iteration as one reply, sorted and without repetitions."""
    if name == b"ZSCAN":  # How Redis spells a large score here depends on how it represents the set.
        replies = [Reply("$", b"%r" % (float(each.value) + 0.0)) if n % 2 else each for n, each in enumerate(replies)]
    return Reply("*", [each for element in sorted(multiset(replies, SCANS[name])) for each in element])


def is_other_sorting(exchange, type):
    """The order is open for an unsorted set, and for ties of BY with ALPHA unless only the weights are returned."""
    options = [word.upper() for word in exchange.words[2:]]
    by, get = ([after for word, after in zip(options, options[1:]) if word == name] for name in (b"BY", b"GET"))
    if not by or not (b"ALPHA" in options and get != by if b"*" in by[0] else type == b"set"):
        return False
    if b"LIMIT" in options:
        return same_length(exchange.expected, exchange.actual)
    return same_elements(exchange.expected, exchange.actual, len(get) or 1)


def in_fixed_order(words, replies):
    """What one connection received after a pub/sub command, as one reply, with the open orders sorted."""
    words = [word.upper() for word in words]
    if words[0] == b"PUBLISH":
        replies = sorted(replies, key=repr)
    elif words[0] == b"PUBSUB" and words[1:2] in ([b"CHANNELS"], [b"SHARDCHANNELS"]):
        replies = [Reply(each.kind, sorted(each.value)) if is_list(each) else each for each in replies]
    elif len(words) == 1 and words[0].endswith(b"UNSUBSCRIBE") and all(map(is_list, replies)):
        channels = sorted((each.value[1:2] for each in replies), key=repr)
        replies = [Reply(kind, value[:1] + channel + value[2:]) for (kind, value), channel in zip(replies, channels)]
    return Reply("*", replies)
