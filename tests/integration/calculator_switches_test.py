#!/usr/bin/env python3
"""The calculator with the switches and exit statuses that all examples have."""
import json
import signal
import subprocess
import unittest

from cluster import PATIENCE, PROGRAM, Cluster, wait_until
from support.processes import free_ports, multicast_group


def run(*arguments):
    return subprocess.run([PROGRAM, *arguments], stdin=subprocess.DEVNULL, capture_output=True,
                          text=True, timeout=PATIENCE)


def stats_in(path):
    return json.loads(path.read_text()) if path.exists() else {}


class LongSwitches(unittest.TestCase):
    """The tests share one cluster. Each restarts node 3 as it needs it."""

    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Cluster())
        cls.node = cls.cluster[3]
        cls.stats = cls.cluster.folder / "stats.json"

    def restart(self, *options, **environment):
        self.node.kill()
        self.node.log.unlink()
        self.stats.unlink(missing_ok=True)
        self.node.start(*options, **environment)

    def add(self, *options):
        done = run("client", "--connect", self.cluster.addresses(), "--timeout", "60s", *options, "add 1")
        self.assertEqual(done.returncode, 0, done.stderr)
        return done

    def wait_for_agreement(self):
        value = self.add().stdout.strip()
        wait_until(lambda: self.node.status().get("value") == value, "node 3 has the value")

    def test_help_has_status_0(self):
        for arguments, word in (([], "client"), (["node"], "--loss"), (["client"], "--verbose")):
            done = run(*arguments, "--help")
            self.assertEqual((done.returncode, done.stderr), (0, ""))
            self.assertIn(word, done.stdout)

    def test_a_node_that_cannot_start_has_status_3(self):
        self.restart("--stats", str(self.cluster.folder / "missing" / "stats.json"))
        self.assertEqual(self.node.process.wait(PATIENCE), 3)
        self.assertIn("--stats needs a regular file", self.node.says())
        self.restart("--clients", f"127.0.0.1:{self.cluster[1].port}")
        self.assertEqual(self.node.process.wait(PATIENCE), 3)
        self.restart("--name", "another", "--stats", str(self.stats))
        self.assertEqual(self.node.process.wait(PATIENCE), 3)

    def test_v_logs_messages_and_vv_heartbeats_too(self):
        for options, environment, logs_beats in (([], {}, None), (["-v"], {}, False),
                                                 ([], {"SYNOD_LOG": "2"}, True)):
            self.restart("--stats", str(self.stats), *options, **environment)
            wait_until(lambda: "beat" in stats_in(self.stats).get("messages", {}), "there are beats")
            self.wait_for_agreement()
            self.assertEqual(self.node.stop(), 0)  # The log is then complete.
            log = self.node.says()
            self.assertEqual("node 3 sends to" in log and "node 3 receives from" in log, logs_beats is not None)
            self.assertEqual(": beat" in log, bool(logs_beats))
        self.node.start()

    def test_the_client_logs_its_lines(self):
        port = self.cluster[1].port
        done = run("client", "--connect", f"127.0.0.1:{port}", "-v", "help")
        self.assertIn(f"client sends to 127.0.0.1:{port}: help\n", done.stderr)
        self.assertIn(f"client receives from 127.0.0.1:{port}: help ", done.stderr)

    def test_the_client_logs_its_requests(self):
        done = run("client", "--connect", f"127.0.0.1:{self.cluster[1].port}", "-v", "add", "0")
        self.assertIn("append entry 1 of the session", done.stderr)

    def test_the_stats_agree_with_the_status(self):
        # A cluster of its own, because the stats leave out the operations that a start replays.
        self.cluster = self.enterContext(Cluster())
        self.node = self.cluster[3]
        self.restart("--stats", str(self.stats))
        self.wait_for_agreement()
        status = self.node.status()
        self.node.process.send_signal(signal.SIGUSR1)  # It does not end the node.
        self.assertEqual(self.node.stop(), 0)
        stats = stats_in(self.stats)
        self.assertEqual((stats["role"], stats["id"], stats["rejected"]), ("node", 3, 0))
        self.assertEqual(stats["delivered"], int(status["operations"]))
        self.assertGreaterEqual(stats["decided"], int(status["round"]))
        self.assertGreater(stats["connections_opened"], 0)
        self.assertGreater(sum(counts["rx"] for counts in stats["messages"].values()), 0)

    def test_a_node_that_loses_everything_hears_nothing(self):
        self.restart("--stats", str(self.stats), SYNOD_LOSS="100%")
        # The others answer each of its beats, and they beat too.
        wait_until(lambda: stats_in(self.stats).get("connections_opened", 0) >= 2, "it is connected")
        wait_until(lambda: stats_in(self.stats)["messages"].get("beat", {}).get("tx", 0) >= 3, "it beats")
        self.assertEqual(self.node.stop(), 0)
        self.assertEqual({counts["rx"] for counts in stats_in(self.stats)["messages"].values()}, {0})

    def test_a_node_that_loses_a_share_keeps_up(self):
        self.restart("--loss", "0.3", "--duplicate", "0.1", "--delay", "1-5", SYNOD_LOSS="1")
        self.wait_for_agreement()


class MulticastCluster(Cluster):
    def make_nodes(self):
        super().make_nodes()
        [port] = free_ports(1)
        group = f"{multicast_group(port)}:{port}"
        self.members = ",".join(f"{node.number}={group}" for node in self.nodes)


class Multicast(unittest.TestCase):
    def test_three_nodes_calculate_in_one_group(self):
        with MulticastCluster(options=["--transport", "multicast"]) as cluster:
            done = run("client", "--connect", cluster.addresses(), "--timeout", "60s", "add 5", "mul 3")
            self.assertEqual((done.returncode, done.stdout), (0, "5\n15\n"), done.stderr)


if __name__ == "__main__":
    unittest.main()
