#!/usr/bin/env python3
"""No program misreads a value that is empty, missing, mistyped, quoted or repeated.

The flags come from each program's help, and the keys from --check-config, so a new one is tested too.
"""
import re
import tomllib
import unittest

from programs import ABCAST, CALCULATOR, CONSOLE, EXAMPLES, LEDGER, ROOT, SYNOD, Case
from support.processes import PATIENCE, free_ports

MEMBER = ("--id=1", "--cluster=1=127.0.0.1:7101", "--clients=127.0.0.1:7201", "--data=data")
PATH = re.compile("DIR|FILE|PATH|SOCKET")
SLIPS_IN_PATHS = ("~/d", '"d"', "\u201cd\u201d", "d ", "=d", "d/$(POD)", "${HOME}/d", "\u2013join")
MAY_BE_EMPTY = {"--with", "--without", "--admins", "decorations.with", "decorations.without", "admins", "roles",
                "weights", "peers", "decorations.ensure_leadership.priorities", "http.origins", "http.hosts",
                "--insecure", "insecure"}
ANY_TEXT = {"--exec", "--submit"}


class FlagCase(Case):
    def flags_of(self, *program):
        """What the help calls the value of each flag; empty for a switch."""
        found = re.findall(r"(?m)^  (-[-\w,]+)(?: (\S+))?", self.call(*program, "--help").stdout)
        self.assertTrue(found, program)
        return {names.split(",")[-1]: value for names, value in found}

    def expect_refusal(self, command, text):
        done = self.call(*command)
        self.assertEqual((done.returncode, done.stdout), (2, ""), command)
        self.assertIn(text, done.stderr, command)

    def try_flag(self, command, flag, value_name):
        if not value_name:
            slips = [[f"{flag}={value}"] for value in ("", "flase", '"true"', "1x", "{}")
                     if value or flag not in MAY_BE_EMPTY]
        else:
            slips = [[flag], [flag, "-h"], [flag, "--mistyped"]]
            if flag not in MAY_BE_EMPTY | ANY_TEXT:
                slips += [[flag, ""], [f"{flag}=", *(word for word in command if word == "--check-config")]]
            if PATH.match(value_name) and flag != "--config":
                slips += [[f"{flag}={slip}"] for slip in SLIPS_IN_PATHS]
            elif flag not in ANY_TEXT and "NAME" not in value_name and value_name not in ("FILE", "BINARY"):
                slips += [[flag, '"1"']] + ([] if "DECORATION" in value_name else [[flag, "1,?"]])
        for words in slips if flag != "--help" else ():
            self.expect_refusal((*command, *words), flag)


class Server(FlagCase):
    """Only the calculator's case tries what all servers share."""
    base = MEMBER

    def command(self, *words):
        return *self.program, "--check-config", *self.base, *words

    def applied(self, *words):
        done = self.call(*self.command(*words))
        self.assertEqual(done.returncode, 0, done.stderr)
        return tomllib.loads(done.stdout)

    def keys_of(self, *command):
        """Each key's value as the file has it; empty if it is not set."""
        keys, section = {}, ""
        for line in filter(None, self.call(*command).stdout.splitlines()):
            if line.startswith("["):
                section = line.strip("[]") + "."
            else:
                keys[section + line.removeprefix("# ").split()[0]] = line.partition(" = ")[2]
        self.assertGreater(len(keys), 50)
        return keys

    def shared(self):
        program = CALCULATOR, "node"
        return self.flags_of(*program).items(), self.keys_of(*program, *MEMBER, "--check-config")

    def test_each_flag(self):
        for flag, value_name in self.flags_of(*self.program).items() - self.shared()[0]:
            with self.subTest(flag):
                self.try_flag(self.command(), flag, value_name)

    def test_each_key(self):
        keys, shared = self.keys_of(*self.command()), self.shared()[1]
        for key in keys.keys() - shared.keys():
            may_be_empty = key in MAY_BE_EMPTY or key == "members"  # --cluster overrides it.
            for slip in ("\u201c1\u201d", *(() if may_be_empty else ("",))):
                with self.subTest(key, slip=slip):
                    self.expect_refusal(self.command("--set", f"{key}={slip}"), key)

    def test_set_takes_each_value_as_the_file_has_it_and_the_last_one_counts(self):
        words = [f"--set={key}={each}" for key, value in self.keys_of(*self.command()).items() if value
                 for each in ("other", value)]
        self.assertEqual(self.applied(*words), self.applied())


class Calculator(Server):
    program, base = (CALCULATOR, "node"), (*MEMBER, "--with=all")

    def shared(self):
        return set(), {}

    def test_a_switch_takes_the_usual_words_and_its_last_use_counts(self):
        for words, value in (("=yes", True), ("=ON", True), ("=1", True), ("=0", False), ("=False", False),
                             ("=false ", True), ("  =false", False)):
            flags = [f"--found-alone{each}" for each in words.split(" ")]
            self.assertEqual(self.applied(*flags)["found_alone"], value, flags)
        self.expect_refusal(self.command("--found-alone", "false"), "false")

    def test_insecure_stands_for_all_ports_or_names_some(self):
        for flags, ports in ((["--insecure"], ["nodes", "clients", "http", "monitor"]), (["--insecure="], None),
                             (["--insecure=monitor,nodes", "--insecure=http"], ["nodes", "http", "monitor"])):
            self.assertEqual(self.applied(*flags).get("insecure"), ports, flags)
        self.expect_refusal(self.command("--insecure", "clients"), "clients")

    def test_an_odd_value_has_a_way_in(self):
        self.assertEqual(self.applied("--data=--join")["data_dir"], "--join")
        self.assertEqual(self.applied("--data", "./~/d")["data_dir"], "./~/d")
        self.assertEqual(self.applied("--set", "name='\"a\"'")["name"], '"a"')
        for path in SLIPS_IN_PATHS:
            (self.folder / path).mkdir(parents=True)
            self.assertEqual(self.applied(f"--data={path}")["data_dir"], path)
        self.expect_refusal(self.command("--set", 'data_dir="d"'), "with the quotes in its name")

    def test_names_and_lists_keep_no_quotes_brackets_or_variables(self):
        for flag in ('--name="a"', "--name=a ", "--name=$(NAME)", '--users=ann,"bob"'):
            self.expect_refusal(self.command(flag), flag.partition("=")[0])
        for value in '["2=a:1", "3=[::1]:2"]', '"2=a:1,3=[::1]:2"':
            self.assertEqual(self.applied("--set", f"peers={value}")["peers"], ["2=a:1", "3=[::1]:2"])
        self.assertEqual(self.applied("--set", "peers=[2=a:1,3=b:2]")["peers"], ["2=a:1", "3=b:2"])

    def test_a_list_or_a_file_that_is_dropped_is_named(self):
        (self.folder / "node.toml").touch()
        self.assertEqual(self.call(*self.command("--config=node.toml", "--id=1")).stderr, "")
        for flag, value, times in ("--config", "node.toml", 2), ("--cluster", "1=a:1", 1):
            done = self.call(*self.command("--insecure", *[flag, value] * times))
            self.assertIn(f"{flag} is given more than once", done.stderr)

    def test_the_file_and_the_variable_are_guarded_too(self):
        (self.folder / "node.toml").write_text('backup.directory = "~/backups"')
        self.expect_refusal(self.command("--config=node.toml"), "line 1: backup.directory begins with a ~")
        done = self.call(*self.program, *MEMBER[:-1], "--check-config", environment={"SYNOD_DATA_DIR": '"data"'})
        self.assertEqual(done.returncode, 2)
        self.assertIn("SYNOD_DATA_DIR) begins with a quotation mark", done.stderr)

    def test_an_address_is_what_the_system_takes_it_for(self):
        for host in "10.0.0.010 10.0.5 7201 10.0.0.256 * $HOST [] [1::2::3] ::1 a:1 b\u00e4".split():
            self.expect_refusal(self.command(f"--clients={host}:1"), "--clients needs HOST:PORT")
        self.expect_refusal(self.command("--cluster=1=[a]:1"), "--cluster")
        for host in "", "0", "127.1", "127.000.000.001", "a_b-c.d.", "[::]", "[fe80::1%eth0]":
            self.assertEqual(self.applied("--insecure", f"--clients={host}:1")["clients"], f"{host}:1")
        self.assertEqual(self.applied("--monitor=[a]:1")["monitor"], "a:1")


class Chat(Server):
    program, base = (EXAMPLES / "chat/synod-chat-server",), ("-i0", "-c", "1", "-vp", "7201")

    def test_listen_takes_only_a_host(self):
        self.expect_refusal(self.command("--listen=0.0.0.0:7000"), "without a port")
        self.assertEqual(self.applied("--insecure", "--listen=::")["listen"], "[::]")

    def test_the_check_knows_the_interfaces(self):
        for interface in "absent0", '"lo"', "203.0.113.1":
            self.expect_refusal(self.command("--transport=multicast", f"--interface={interface}"), "no interface")
        for interface in "lo", "127.0.0.1":
            self.applied("--transport=multicast", f"--interface={interface}")

    def test_the_check_knows_where_the_journal_is(self):
        for flag, text in (("--admin=data/journal", "not a socket"), ("--admin=data", "not a socket"),
                           ("--backups=data/journal", "the journal's directory")):
            self.expect_refusal(self.command("--data-dir=data", flag), text)
        for flag in "--admin=data/admin.sock", "--admin=data/journal/admin.sock", "--backups=data":
            self.applied("--data-dir=data", flag)


class Ledger(Server):
    program = LEDGER, "node"

    def test_the_check_refuses_members_that_cannot_form_a_cluster(self):
        for address in ":7102", "0.0.0.0:7102", "0:7102", "[::0]:7102", "127.0.0.1:0":
            self.expect_refusal(self.command(f"--cluster=1=127.0.0.1:7101,2={address}"), f'"{address}"')
        self.expect_refusal(self.command("--set=found_by_quorum=true"), "fixed members")


class Shards(Server):
    program = (EXAMPLES / "shards/synod-shards-server",)


class Store(Server):
    program = (EXAMPLES / "store/synod-store",)


class Clients(FlagCase):
    def test_each_flag(self):
        connect, tried = f"--connect=127.0.0.1:{free_ports(1)[0]}", set()
        for program, base in (((CALCULATOR, "client"), [connect]), ((LEDGER,), [connect]), ((CONSOLE,), []),
                              ((EXAMPLES / "shards/synod-shards-client",), [connect]),
                              ((EXAMPLES / "chat/synod-chat-client",), []),
                              ((EXAMPLES / "chat/synod-chat-harness",), ["-s", "absent", "-f", "absent"]),
                              ((ABCAST, "demo"), ["--submit=a"]), ((ABCAST, "sniff"), []),
                              *(((ABCAST, role), []) for role in ("acceptor", "proposer", "learner", "client"))):
            for flag, value_name in self.flags_of(*program).items():
                with self.subTest(program=program, flag=flag):
                    if (program[0], flag, value_name) not in tried:
                        self.try_flag((*program, *base), flag, value_name)
                tried.add((program[0], flag, value_name))


class Tools(FlagCase):
    def test_each_flag(self):
        paths = set()
        for verb, help_words in (([], ["help"]), (["simulate"], ["simulate", "--help"]),
                                 (["journal", "import", "a"], ["help", "journal"]),
                                 *(([verb, "a"], ["help", verb]) for verb in ("recover", "migrate", "replay"))):
            text = self.call(SYNOD, *help_words).stdout.rpartition("\nOptions:")[2]
            for flag, value_name in set(re.findall(r"(--[a-z][-a-z]+)(?: ([A-Z]+\b))?", text)):
                if flag in ("--help", "--json"):
                    continue
                self.expect_refusal((SYNOD, *verb, f"{flag}="), flag)
                if value_name:
                    self.expect_refusal((SYNOD, *verb, flag, "--other"), flag)
                for slip in SLIPS_IN_PATHS if PATH.match(value_name) else ():
                    self.expect_refusal((SYNOD, *verb, f"{flag}={slip}"), "write the plain path")
                    paths.add(flag)
        self.assertLessEqual({"--admin", "--diagram", "--html", "--into", "--tls"}, paths)

    def test_each_program_has_a_help(self):
        for name in "journal", "replay", "simulate":
            done = self.call(f"{SYNOD}-{name}", "--help")
            self.assertEqual((done.returncode, done.stderr), (0, ""), name)
            self.assertRegex(done.stdout, f"(?i)usage: synod.{name}")

    def test_operands(self):
        for words in ("cert", "init", "~/certs", "sums"), ("password", '"file"'), ("backup", "~/backups"):
            self.expect_refusal((SYNOD, "--admin=absent", *words), "write the plain path")
        self.expect_refusal((SYNOD, "cert", "user", "certs", "ann", "\u2013days", "5"), "not ASCII")
        self.expect_refusal((SYNOD, "cert", "init", "certs", '"sums"'), "quotation mark")
        self.assertEqual(list(self.folder.iterdir()), [])

    def test_a_dead_link_is_named(self):
        (self.folder / "link").symlink_to("absent")
        port, = free_ports(1)
        for command in ((SYNOD, "cert", "init", "link", "sums"), (CONSOLE, "--data-dir=link", "--exec=start 3"),
                        (EXAMPLES / "chat/synod-chat-server", "-i0", "-c1", f"--port={port}", "--data-dir=link")):
            self.assertRegex(self.call(*command).stderr, "is a link to|dead link", command)

    def test_the_last_value_of_a_flag_counts(self):
        def run(*counts):
            flags = (f"--entries={count}" for count in counts)
            return self.call(SYNOD, "simulate", "--faults=none", *flags).stdout
        self.assertEqual(run(9, 3), run(3))
        self.assertNotEqual(run(9), run(3))


class Scripts(FlagCase):
    def test_each_flag(self):
        for example in "calculator", "ledger", "shards", "store":
            script = ROOT / "examples" / example / "run"
            for flag in re.findall(r"\[(--\w+)", self.call(script, "--help").stdout):
                for words in [], [""], ["--help"], ['"1"'], *([slip] for slip in ("~/d", "d ", "$HOME/d")):
                    self.expect_refusal((script, flag, *words), flag)
        self.expect_refusal((ROOT / "examples/broadcast/run_loss.sh", ROOT / "examples/broadcast", 1, ""), "DIR")
        self.expect_refusal((ROOT / "examples/calculator/deploy/rolling-update", ""), "usage")
        self.assertEqual(list(self.folder.iterdir()), [])


class Foresight(FlagCase):
    def test_the_check_refuses_what_a_start_refuses(self):
        peers, clients = (f"127.0.0.1:{port}" for port in free_ports(2))
        node = CALCULATOR, "node", "--id=1", f"--cluster=1={peers}", "--clients", clients, "--data=data"
        (self.folder / "file").touch()
        (self.folder / "link").symlink_to("absent/data")
        for flag, text in ((f"--clients={peers}", "both give"), (f"--monitor={clients}", "both give"),
                           (f"--listen={clients}", "both give"), ("--data=file", "not a directory"),
                           ("--data=file/below", "not a directory"), ("--data=link", "leads nowhere"),
                           (f"--data={'d' * 300}", "too long"), ("--admin=file", "not a socket"),
                           ("--admin=data", "not a socket"), ("--admin=absent/admin.sock", "No such file"),
                           ("--stats=absent/stats", "--stats"), ("--transport=multicast", "not a multicast group"),
                           ("--set=found_by_quorum=true", "fixed members")):
            with self.subTest(flag):
                self.expect_refusal((*node, flag, "--check-config"), text)
                self.assertEqual(self.spawn(*node, flag, log=self.folder / "log").wait(PATIENCE), 3)
        self.assertEqual(self.call(*node, "--data=new/data", "--admin=new/admin.sock", "--check-config").returncode, 0)


if __name__ == "__main__":
    unittest.main()
