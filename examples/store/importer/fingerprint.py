"""Sums up a value from the commands that make it, whichever server it was read from, and in whatever pages."""
import hashlib

from .link import Words

# For each command that adds elements without an order: the words of one element.
WIDTHS = {"SADD": 1, "HSET": 2, "ZADD": 2}
# The later words of these are counters that an older Redis lacks.
LASTING_WORDS = {"XGROUP": 5, "XSETID": 3}


def packed(words: Words) -> bytes:
    texts = [word if isinstance(word, bytes) else str(word).encode() for word in words]
    return b"".join(b"%d:%b" % (len(text), text) for text in texts)


class Fingerprint:
    def __init__(self) -> None:
        self.ordered = hashlib.blake2b(digest_size=16)
        self.elements = set[bytes]()  # A scan can return an element twice.

    def add(self, words: Words) -> None:
        command = str(words[0])
        if command in WIDTHS:
            for index in range(2, len(words), WIDTHS[command]):
                element = words[index:index + WIDTHS[command]]
                if command == "ZADD":  # Servers write a score with more or fewer digits, and may keep -0.
                    element = (float(element[0]) + 0.0).hex(), element[1]
                self.elements.add(hashlib.blake2b(packed(element), digest_size=8).digest())
        elif command == "XCLAIM":
            self.ordered.update(packed(words[:7] + words[8:]))  # Without the time of the delivery.
        elif command.startswith("X"):
            self.ordered.update(packed(words[:LASTING_WORDS.get(command)]))
        else:
            self.ordered.update(packed(words[2:]))

    def value(self) -> bytes:
        return hashlib.blake2b(self.ordered.digest() + b"".join(sorted(self.elements)), digest_size=16).digest()
