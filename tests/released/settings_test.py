"""The flags, variables and configuration keys of the programs that have a table of settings."""
import re
import tomllib

from case import RELEASES
from surface import SurfaceCase

# No port is opened: --check-config only reads.
MEMBER = ("--id", 1, "--cluster", "1=127.0.0.1:7101", "--clients", "127.0.0.1:7201", "--data", "data")
SERVERS = {"calculator": (("synod-calculator", "node"), (*MEMBER, "--with", "verification", "--lease", "2s")),
           "store": (("synod-store",), MEMBER),
           "chat": (("synod-chat-server",), ("-i", 0, "-c", 1, "-p", 7201, "--peers", "127.0.0.1:7101")),
           "ledger": (("synod-ledger", "node"), MEMBER),
           "shards": (("synod-shards-server",), MEMBER),
           "sql": (("synod-sql", "node"), MEMBER)}
CLIENTS = (("synod-calculator", "client"), ("synod-ledger",), ("synod-shards-client",), ("synod-sql",))


def values_of(table, path=""):
    for key, value in table.items():
        yield from values_of(value, f"{path}{key}.") if isinstance(value, dict) else [(path + key, value)]


class Settings(SurfaceCase):
    def printed(self, name):
        command, flags = SERVERS[name]
        return self.call(*command, *flags, "--check-config")

    def test_flags(self):
        """The help is made from the table that the program parses with."""
        for command in (*(command for command, _ in SERVERS.values()), *CLIENTS):
            name, text = " ".join(command), self.call(*command, "--help")
            self.facts |= {f"flag {name} {flag}" for flags in re.findall(r"(?m)^  (-[-\w,]+)", text)
                           for flag in flags.split(",")}
            self.facts |= {f"variable {name} {each}" for each in re.findall(r"\(Env:(\w+)\)", text)}
        self.compare()

    def test_keys(self):
        for name in SERVERS:
            text = re.sub(r"(?m)^# (\w+) is not set$", r"\1 = 0", self.printed(name))
            self.facts |= {f"key {name} {key}" for key, _ in values_of(tomllib.loads(text))}
        self.compare()

    def test_files_keep_their_meaning(self):
        for file in (each for release in RELEASES for each in sorted(release.folder.glob("lists/*.toml"))):
            with self.subTest(str(file)):
                command, _ = SERVERS[file.stem]
                given = dict(values_of(tomllib.loads(file.read_text())))
                taken = dict(values_of(tomllib.loads(self.call(*command, "--config", file, "--check-config"))))
                self.assertEqual({key: taken.get(key) for key in given}, given)
