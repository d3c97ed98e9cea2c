"""Makes random scripts, with arguments, for the parts of Lua's libraries that the store implements itself."""
import random

PATTERN_PARTS = [*"aab.()()[]^$*+-?%", "%a", "%d", "%s", "%W", "%p", "%z", "%.", "%1", "%2", "%0", "()", "(a*)", "(.-)",
                 "%b()", "%b", "%f[%w]", "%f", "[a-c]", "[^a%d]", "[]a]", "[a-]", "[%]]", "\0"]
JSON_PARTS = [*'[]{}:," \n\\', '"a"', '"a":', "true", "false", "null", "nul", "1", "-", "-0.5e2", "1e999", "01", "0x1f",
              "+1", "Inf", "\\n", "\\u00e9", "\\u12", "\\ud83d", "\\ude00", "\\q", "\0"]
STRUCT_PARTS = [*"bBhHlLTiIxfds<>! c", "i1", "I3", "i8", "I7", "c2", "Bc0", "!2", "!4", "!3", "y"]
NUMBERS = [sign * 2**bits + step for sign in (1, -1) for bits in (0, 5, 7, 8, 15, 16, 31, 32, 52)
           for step in (-1, 0, 1)]
FRACTIONS = ["0.5", "-0.1", "1e100", "1e-7", "123456.789012345678"]
# Shows values exactly: a reply would cut numbers, and end at a nil.
SHOW = "local function show(...) return cmsgpack.pack(select('#', ...), ...) end "


class RandomScripts:
    def __init__(self, seed):
        self.random = random.Random(seed)

    def command(self):
        kind = self.random.choice([self.pattern, self.pattern, self.json, self.msgpack, self.struct, self.result])
        script, *arguments = kind()
        return [str(word).encode("latin-1") for word in ["EVAL", SHOW + script, 0, *arguments]]

    def join(self, parts, most):
        return "".join(self.random.choices(parts, k=self.random.randint(0, most)))

    def number(self):
        return str(self.random.choice(NUMBERS + FRACTIONS))

    def value(self, depth=3):
        """A Lua expression."""
        choose = self.random.choice
        if depth == 0 or self.random.random() < 0.4:
            text = "".join(f"\\{self.random.randrange(256)}" for _ in range(choose([0, 1, 3, 31, 32])))
            return choose([self.number(), self.number(), f"'{text}'", "'word'", "true", "false", "nil", "cjson.null"])
        keys = choose([[""], [""], ["a=", "b=", "[2]=", "[30]=", "[1.5]=", ""],
                       ["ok=", "err=", "map=", "set=", "double="]])
        count = choose([0, 1, 2, 3, 17 // depth])
        return "{" + ",".join(choose(keys) + self.value(depth - 1) for _ in range(count)) + "}"

    def pattern(self):
        script = self.random.choice([
            "return show(ARGV[1]:find(ARGV[2], ARGV[3]))",
            "return show(ARGV[1]:match(ARGV[2], ARGV[3]))",
            "return show(ARGV[1]:gsub(ARGV[2], ARGV[4]))",
            "return show(ARGV[1]:gsub(ARGV[2], show, ARGV[3]))",
            "local all = {} for a, b in ARGV[1]:gmatch(ARGV[2]) do all[#all + 1] = show(a, b) end return all"])
        return (script, self.join("aaabc1 ().]-\0", 10), self.join(PATTERN_PARTS, 4), self.random.randint(-3, 4),
                self.join(["x", "%0", "%1", "%2", "%%", "%"], 2))

    def json(self):
        if self.random.random() < 0.6:
            start = self.join(["[", '"', '{"a":', '{"a":[1,'], 1)
            return "return show(cjson.decode(ARGV[1]))", start + self.join(JSON_PARTS, 5)
        return (f"local text = cjson.encode({self.value()}) return {{text, show(cjson.decode(text))}}",)

    def msgpack(self):
        if self.random.random() < 0.5:
            return (f"local bytes = cmsgpack.pack({self.value()}) return {{bytes, show(cmsgpack.unpack(bytes))}}",)
        # A float's bytes could be a NaN, whose bits the store does not keep.
        firsts = [byte for byte in range(0xc0, 0xe1) if byte not in (0xca, 0xcb)]
        parts = [*map(chr, firsts), *"\0\1\2\x81\x92\xa1\xff" * 8]
        return "return show(cmsgpack.unpack(ARGV[1]))", self.join(parts, 10)

    def struct(self):
        form, values = self.join(STRUCT_PARTS, 4), ",".join(self.number() for _ in range(4))
        return self.random.choice([
            (f"return struct.pack(ARGV[1], {values})", form),
            ("return struct.size(ARGV[1])", form.replace("y", "")),  # Only here, Redis skips an unknown letter.
            ("return show(struct.unpack(ARGV[1], ARGV[2], ARGV[3]))", form, "\1a" + self.join("\0\1\2a\x80\xee", 40),
             self.random.randint(1, 3))])

    def result(self):
        return (f"redis.setresp({self.random.choice([2, 3])}) return {self.value()}",)
