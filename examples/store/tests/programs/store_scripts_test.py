"""Runs the same scripts in Redis 7.0.15 and in the store, and compares the replies.

SYNOD_SEED and SYNOD_COMMANDS change the random ones. Also checks that scripts which never end stop no node.
"""
import hashlib
import pathlib
import unittest

from comparison import exchanges, first_mismatch, is_trivial
from random_commands import RandomCommands
from random_scripts import RandomScripts
from resp import Error, encode
from servers import Servers
from store_differential_test import COMMANDS, FULL_RUN, SEED, BesideRedis, connect, describe, replies_to

FIXED = [line.replace(b"\\n", b"\n") if line.startswith(b"#!") else line
         for line in pathlib.Path(__file__).with_name("fixed_scripts.txt").read_bytes().splitlines()
         if not line.startswith(b"--")]
SHA = hashlib.sha1(b"return(1)").hexdigest()
SCRIPT_COMMANDS = f"""
    EVALSHA {SHA} 0; SCRIPT LOAD return(1); EVALSHA {SHA.upper()} 0; EVALSHA_RO {SHA} 1 k;
    SCRIPT EXISTS x {SHA.upper()};
    FLUSHALL; DBSIZE; KEYS *; EVALSHA {SHA} 0; SCRIPT FLUSH; SCRIPT EXISTS {SHA}; EVAL return(1) 0; EVALSHA {SHA} 0;
    MULTI; EVALSHA {SHA} 0; EVAL error(1) 0; SCRIPT FLUSH ASYNC; EVALSHA {SHA} 0; EXEC; EVALSHA x y; EVALSHA {SHA} y;
    EVAL x -1; EVAL x 1; EVAL x y; EVAL x; SCRIPT; SCRIPT x; SCRIPT LOAD; SCRIPT LOAD (; SCRIPT EXISTS; SCRIPT KILL;
    SCRIPT KILL x; SCRIPT FLUSH x; SCRIPT FLUSH SYNC x;
    WATCH k; EVAL redis.call('set','k',1) 0; MULTI; GET k; EXEC;
    EVAL redis.call('select',3)redis.call('set','k',3) 0; GET k; SELECT 3; EVAL return(redis.call('get','k')) 0;
    EVAL redis.call('select',16) 0; EVAL return(redis.call('publish','c','m')) 0"""
OF_CONNECTIONS = {b"MULTI", b"EXEC", b"DISCARD", b"UNWATCH"}
CALLER = b"redis.setresp(%d) return redis.pcall(unpack(ARGV))"


def share_of(episodes):
    return max(2, episodes * COMMANDS // FULL_RUN)


class Scripts(BesideRedis):
    def replies(self, commands, protocol):
        """Those of Redis, and those of the store."""
        request = b"".join(encode(*words) for words in commands)
        with connect(self.redis, protocol) as redis, connect(self.nodes[protocol - 1], protocol) as store:
            return [replies_to(each, request) for each in (redis, store)]

    def assert_same(self, commands, protocol):
        """Returns the replies."""
        done = exchanges(commands, *self.replies(commands, protocol))
        wrong = [describe(f"RESP{protocol} {each.words[1:]}", each) for each in done if each.expected != each.actual]
        if wrong:
            self.fail("\n".join(wrong[:20]))
        return [each.expected for each in done]

    def test_fixed_scripts(self):
        for protocol in (2, 3):
            for name in (b"EVAL", b"EVAL_RO"):
                calls = [[name, script, *b"2 k j a b 7".split()] for script in FIXED]
                self.assert_same([[b"FLUSHALL"], *calls], protocol)

    def test_the_commands_for_scripts(self):
        self.assert_same([line.encode().split() for line in SCRIPT_COMMANDS.split(";")], 2)

    def test_random_scripts(self):
        replies = []
        for number in range(share_of(20)):
            scripts = RandomScripts(f"{SEED}/{number}")
            replies += self.assert_same([scripts.command() for _ in range(500)], 2 + number % 2)
        self.assertGreater(sum(not is_trivial(each) for each in replies), len(replies) / 2)

    def test_random_commands_in_scripts(self):
        for number in range(share_of(6)):
            random, protocol = RandomCommands(f"{SEED}/{number}"), 2 + number % 2
            commands = [[b"FLUSHALL"]]
            while len(commands) < 2000:
                commands += [words for words in random.chunk() if words[0].upper() not in OF_CONNECTIONS]
            sent = [[b"EVAL", CALLER % protocol, 0, *words] for words in commands]
            done = exchanges(commands, *self.replies(sent, protocol))
            wrong = first_mismatch(done)
            self.assertIsNone(wrong, wrong is not None and describe(f"episode {number}", done[wrong]))


class EndlessScripts(unittest.TestCase):
    def test_they_get_an_error_and_all_nodes_replay_them_alike(self):
        with Servers() as servers:
            nodes = servers.start_cluster(3)
            nodes[0]("CONFIG", "SET", "script-work-limit", 50)
            nodes[0]("SET", "calls", 7)
            sha = nodes[0]("SCRIPT", "LOAD", "for i = 1, 1e99 do redis.call('incr', KEYS[1]) end")
            with self.assertRaisesRegex(Error, "runs too long"):
                nodes[1]("EVALSHA", sha, 1, "calls")
            with self.assertRaisesRegex(Error, "MiB of memory"):
                nodes[2]("EVAL", "return ('x'):rep(2^30)", 0)
            nodes[0]("SYNOD", "SNAPSHOT")
            for node in nodes:
                node.kill()
            for node in nodes:
                node.start()
            for node in nodes:
                self.assertEqual(node("EVAL_RO", "return redis.call('get', 'calls')", 0), "7")
                self.assertEqual(node("CONFIG", "GET", "script-work-limit")[1], "50")
                self.assertEqual(node("SCRIPT", "EXISTS", sha), [1])

    def test_scripts_need_little_address_space(self):
        with Servers() as servers:
            node, = servers.found_cluster(1)
            before = node.memory("VmSize")
            self.assertEqual(node("EVAL", "return 1", 0), 1)
            self.assertLess(node.memory("VmSize") - before, 128 << 20, "the start has mapped the heap")
            self.assertNotIn(before, range(4 << 30, 1 << 40))  # A sanitizer reserves terabytes.


if __name__ == "__main__":
    unittest.main()
