"""Redis's own tools and three client libraries, unchanged, against three nodes of the store."""
import concurrent.futures
import contextlib
import csv
import os
import pathlib
import signal
import subprocess
import sys
import unittest

HERE = pathlib.Path(__file__).resolve().parent
sys.path += [str(HERE.parent), str(HERE.parents[4] / "tests")]
from drivers import COMMANDS, NoResult, install_ioredis, run
from resp import encode
from servers import Servers
from support.processes import wait_until
from workload import Client, History, Workload, insist


def check(lines):
    """The checker's verdict, and its explanation."""
    report = subprocess.run([os.environ["SYNOD_HISTORY_CHECKER"]], input="\n".join(lines), text=True,
                            stdout=subprocess.PIPE).stdout
    return report.partition(":")[0], report


class Checker(unittest.TestCase):
    def expect(self, *lines, legal, illegal):
        for verdict, values in ("linearizable", legal), ("not linearizable", illegal):
            for value in values:
                self.assertEqual(check(line.format(value) for line in lines)[0], verdict, value)

    def test_rejects_a_stale_read(self):
        self.expect("a 1 2 SET k - 10", "a 3 4 SET k - 20", "b 5 6 GET k {} -", legal=[20], illegal=[10])

    def test_rejects_a_lost_write(self):
        self.expect("a 1 2 SET k - 10", "b 3 4 INCR k {} -", legal=[10], illegal=[0])

    def test_rejects_a_doubled_increment(self):
        self.expect("a 1 2 INCR k - -", "b 3 4 GET k {} -", legal=[1], illegal=[0, 2])

    def test_rejects_two_winners_of_a_compare_and_set(self):
        self.expect("a 1 4 CAS k 0 10", "b 2 3 CAS k {} 20", legal=[10], illegal=[0])

    def test_an_unknown_increment_counts_late_or_never_but_not_twice(self):
        self.expect("a 1 - INCR k - -", "b 2 3 GET k 0 -", "b 4 5 GET k {} -", legal=[0, 1], illegal=[2])


class ClusterCase(unittest.TestCase):
    def setUp(self):
        self.stack = contextlib.ExitStack()
        self.addCleanup(self.stack.close)
        self.servers = self.stack.enter_context(Servers())
        self.nodes = self.servers.start_cluster()

    def roles(self):
        """The leader and its followers."""
        leader = self.servers.leader()
        return leader, [node for node in self.nodes if node is not leader]


class Tours(ClusterCase):
    def test_libraries(self):
        install_ioredis()
        leader, followers = self.roles()
        for library in "python3-redis", "hiredis", "ioredis":
            with self.subTest(library):
                leader("FLUSHALL")
                run(*COMMANDS[library], *(node.port for node in followers))

    def test_redis_cli(self):
        first, second = (["redis-cli", "-p", node.port] for node in self.roles()[1])
        keys = {f"key:{number}": "x" * number for number in range(1, 201)}
        commands = b"".join(encode("SET", *pair) for pair in keys.items()).decode()
        self.assertIn("errors: 0, replies: 200", run(*first, "--pipe", input=commands))
        self.assertEqual(run(*first, input="MULTI\nHSET hash a 1\nEXEC\n").split(), ["OK", "QUEUED", "1"])
        self.assertEqual(run(*second, "-3", "--no-raw", "HGETALL", "hash"), '1# "a" => "1"\n')
        self.assertEqual(set(run(*second, "--scan", "--pattern", "key:*").split()), set(keys))
        biggest = run(*second, "--bigkeys")
        self.assertRegex(biggest, r"Biggest +string found \W+key:200\W+ has 200 bytes")
        self.assertRegex(biggest, r"Biggest +hash found \W+hash\W+ has 1 fields")
        self.assertIn("role:master", run(*second, "INFO"))


class Benchmark(ClusterCase):
    """redis-benchmark fails at the first error reply, and prints its warnings to the standard error."""

    def test_the_default_suite_runs_without_a_warning(self):
        output = run("redis-benchmark", "-p", self.roles()[1][0].port, "-n", 300, "--csv")
        self.assertNotRegex(output, "(?i)error|warning")
        tests = {row["test"].split()[0] for row in csv.DictReader(output.splitlines())}
        self.assertLessEqual({"PING_INLINE", "SET", "SPOP", "ZPOPMIN", "LRANGE_600", "MSET"}, tests)

    def test_each_increment_at_a_follower_counts_once_although_the_leader_dies(self):
        # On a fast machine, a run may be over before the kill.
        self.assertTrue(any(self.count_through_a_kill(count) for count in (10_000, 100_000, 1_000_000)))

    def count_through_a_kill(self, count):
        """Returns whether the benchmark was still running when the leader was dead."""
        leader, followers = self.roles()
        key = f"count:{count}"
        with concurrent.futures.ThreadPoolExecutor() as threads:
            benchmark = threads.submit(run, "redis-benchmark", "-p", followers[0].port, "-n", count, "-q", "INCR", key)
            wait_until(lambda: benchmark.done() or int(leader("GET", key) or 0) >= 500, "the first increments")
            leader.kill()
            interrupted = not benchmark.done()
            benchmark.result()
        leader.start()
        self.assertEqual([node("GET", key) for node in self.nodes], [str(count)] * 3)
        return interrupted


class Histories(ClusterCase):
    def test_are_linearizable_although_one_leader_dies_and_another_stalls(self):
        install_ioredis()
        self.history = History()
        with Workload(self.nodes, self.history) as workload:
            workload.advance(self.nodes)
            self.kill_the_leader(workload)
            workload.advance(self.nodes)
            self.pause_the_leader(workload)
            workload.advance(self.nodes)
            workload.wait_for_replacements()
        for node in self.nodes:
            self.read_all_keys(node)
        verdict, report = check(self.history.lines)
        print(report)
        self.assertEqual(verdict, "linearizable")

    def connect(self, library, node):
        client = Client(library, node, self.history)
        self.addCleanup(client.driver.close)
        insist(client.driver, "PING")
        return client

    def read_all_keys(self, node):
        client = self.connect("hiredis", node)
        for key in reversed(self.history.keys()):
            insist(client.get, key)

    def kill_the_leader(self, workload):
        leader, followers = self.roles()
        leader.kill()
        workload.down = leader
        workload.advance(followers)
        leader.start()
        workload.down = None
        self.read_all_keys(leader)

    def pause_the_leader(self, workload):
        leader, followers = self.roles()
        readers = [self.connect(library, leader) for library in COMMANDS]
        leader.process.send_signal(signal.SIGSTOP)
        try:
            workload.wait_until(lambda: any(node("SYNOD", "LEADER") == f"leader={node.id}" for node in followers),
                                "another leader")
            # The old leader's other clients wait in operations that began before this write, and may miss it.
            # These reads begin after it, so they show whether the node trusts its expired lease when it wakes.
            insist(self.connect("hiredis", followers[0]).set, "lease")
            reads = [reader.start_get("lease") for reader in readers]
            workload.advance(followers)
        finally:
            leader.process.send_signal(signal.SIGCONT)
        for finish in reads:
            finish()


if __name__ == "__main__":
    unittest.main()
