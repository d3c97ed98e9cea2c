"""Real libraries for locks, queues and messages, with their defaults, against three nodes.

Each has a small program here. Its arguments are the ports of the nodes, and it fails if the library has not worked.
With SYNOD_AGAINST=redis, Failover and Others use one Redis and its Sentinel instead, and kill nothing. That tells a
fault of a program from one of the store.
"""
import hashlib
import os
import pathlib
import subprocess
import sys
import unittest

SOURCES = pathlib.Path(__file__).resolve().parent
sys.path += str(SOURCES.parent), str(SOURCES.parents[4] / "tests")
import npm  # noqa: E402
from resp import Connection  # noqa: E402
from servers import Servers  # noqa: E402
from support.processes import PATIENCE, Process, wait_until  # noqa: E402

# Only Debian's own Python sees Debian's packages.
INTERPRETERS = {".py": ["/usr/bin/python3", "-B"], ".js": ["node"], ".rb": ["/usr/bin/ruby"]}
AGAINST_REDIS = os.environ.get("SYNOD_AGAINST") == "redis"


def await_peers(nodes):
    """Until each node knows that the others serve."""
    for node in nodes:
        wait_until(lambda: [each[-1] for each in node("SENTINEL", "SENTINELS", "mymaster")] == ["sentinel"] * 2,
                   "all nodes are ready")


class ApplicationCase(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        os.environ["NODE_PATH"] = npm.install(SOURCES, pathlib.Path("npm"))

    def setUp(self):
        self.servers = self.enterContext(Servers())

    def start_nodes(self):
        """Sets `nodes`, with the leader first, and `sentinels`, of which the first names the leader."""
        if AGAINST_REDIS:
            self.nodes = [self.servers.start_redis()] * 3
            self.sentinels = [self.servers.start_sentinel(self.nodes[0])] * 3
            return
        nodes, leader = self.servers.found_cluster(), self.servers.leader()
        self.nodes = sorted(nodes, key=lambda node: node is not leader)
        self.sentinels = self.nodes[::-1]
        await_peers(nodes)

    def start(self, name, servers, **environment):
        path = SOURCES / name
        return self.enterContext(Process(*INTERPRETERS[path.suffix], path, *(server.port for server in servers),
                                         log=self.servers.folder / f"{name}.log", cwd=self.servers.folder, group=True,
                                         stdin=subprocess.PIPE, environment=environment))

    def finish(self, program):
        program.stdin.close()
        program.wait_for("all is well", 2 * PATIENCE)
        self.assertEqual(program.wait(PATIENCE), 0, program.output())

    def follow_master(self, name):
        """The client begins at a cluster that then loses its quorum. Its next Sentinel is another cluster."""
        users = "--users", "default:" + hashlib.sha256(b"secret").hexdigest()
        first, peer = self.servers.found_cluster(2, *users, "--timeout", 5000)
        second, = self.enterContext(Servers()).found_cluster(1, *users)
        for node, place in (first, "first"), (second, "second"):
            with Connection(node.port) as client:
                client("AUTH", "secret")
                wait_until(lambda: client("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster"), "the node is ready")
                client("SET", "place", place)
        program = self.start(name, [first, second])
        program.wait_for("at the first")
        peer.kill()
        program.wait_for("at the second")


class Failover(ApplicationCase):
    """A program says when it is under way. Its input ends when the leader is dead."""

    def kill_leader_under(self, name):
        self.start_nodes()
        program = self.start(name, self.sentinels)
        program.wait_for("under way")
        if not AGAINST_REDIS:
            self.nodes[0].kill()
        self.finish(program)

    def test_a_lock_of_redis_py_never_has_two_holders(self):
        self.kill_leader_under("redis_py_lock.py")

    def test_rq_loses_no_job(self):
        self.kill_leader_under("rq_jobs.py")

    def test_bullmq_loses_no_job(self):
        self.kill_leader_under("bullmq_jobs.js")


class Discovery(ApplicationCase):
    def test_redis_py_logs_in_and_leaves_a_node_that_is_cut_off(self):
        self.follow_master("follow_master.py")

    def test_ioredis_logs_in_and_leaves_a_node_that_is_cut_off(self):
        self.follow_master("follow_master.js")


class Backlog(ApplicationCase):
    def test_bullmq_removes_a_hundredth_of_it_within_a_hundredth_of_the_limit(self):
        self.start_nodes()
        limit = int(self.nodes[0]("CONFIG", "GET", "script-work-limit")[1])
        self.nodes[0]("CONFIG", "SET", "script-work-limit", limit // 100)
        self.finish(self.start("bullmq_backlog.js", self.nodes, JOBS=2000, CLEANS=500))


class WholeBacklog(ApplicationCase):
    """The nodes need an optimised build."""

    def test_bullmq_removes_200_000_jobs(self):
        self.start_nodes()
        before = self.count_leaders()
        program = self.start("bullmq_backlog.js", self.nodes, JOBS=200_000, CLEANS=10_000)
        for step in "drain", "clean", "clean of waiting jobs":
            program.wait_for(f"{step} took", 2 * PATIENCE)
        self.finish(program)
        self.new_leaders = self.count_leaders() - before
        print(f"{program.output()}{self.new_leaders} new leaders")

    def count_leaders(self):
        return self.nodes[0].log().count(" leads at ")


class KeptLead(WholeBacklog):
    """Only on request: it needs a machine that runs each script well within --leader-timeout."""

    def test_bullmq_removes_200_000_jobs(self):
        super().test_bullmq_removes_200_000_jobs()
        self.assertEqual(self.new_leaders, 0)


class Others(ApplicationCase):
    def works(self, name, through_sentinel=False):
        self.start_nodes()
        self.finish(self.start(name, self.sentinels if through_sentinel else self.nodes))

    def test_redlock(self):
        self.works("redlock_turns.js")

    def test_rate_limiter_flexible(self):
        self.works("rate_limiter.js")

    def test_socket_io(self):
        self.works("socket_io_rooms.js")

    def test_bullmq_with_delays_retries_flows_and_events(self):
        self.works("bullmq_features.js")

    def test_sidekiq_with_scheduled_jobs(self):
        self.works("sidekiq_jobs.rb", through_sentinel=True)

    def test_celery(self):
        self.works("celery_tasks.py", through_sentinel=True)

    def test_redis_rb_logs_in_and_leaves_a_node_that_is_cut_off(self):
        self.follow_master("follow_master.rb")


if __name__ == "__main__":
    unittest.main(defaultTest=["Failover", "Discovery", "Backlog", "Others"])
