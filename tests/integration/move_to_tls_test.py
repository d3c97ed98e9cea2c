#!/usr/bin/env python3
"""A running cluster moves to TLS node by node, while a client writes."""
import contextlib
import os
import subprocess
import threading
import unittest

from cluster import PROGRAM, Cluster
from support.processes import PATIENCE, Process, wait_until


class MovingCluster(Cluster):
    def __init__(self):
        super().__init__(options=("--name", "sums"))
        self.total = 0
        self.tls = "--tls", self.make_file("sums.pem")

    def make_file(self, name):
        subprocess.run([os.environ["SYNOD_COMMAND"], "cert", "cluster", name, "sums"], cwd=self.folder, check=True)
        return self.folder / name

    def restart(self, node, *flags):
        assert node.stop() == 0
        node.start(*self.options, *flags)
        wait = [os.environ["SYNOD_COMMAND"], "--admin", node.directory, "--timeout", str(PATIENCE), "wait"]
        subprocess.run(wait, check=True)

    def roll(self, *flags):
        for node in self.nodes:
            self.restart(node, *flags)
            self.await_writes()

    def await_writes(self):
        before = self.total
        wait_until(lambda: self.total > before + 3, "the writer goes on")

    def client(self, *words):
        return PROGRAM, "client", "--connect", self.addresses(), "--name", "sums", "--timeout", f"{PATIENCE}s", *words

    @contextlib.contextmanager
    def writer(self, *flags):
        """Each addition must count exactly once."""
        done, wrong = threading.Event(), []

        def write():
            while not done.is_set() and not wrong:
                print("add 1", file=client.stdin, flush=True)
                self.total += 1
                if (answer := client.stdout.readline()) != f"{self.total}\n":
                    wrong.append(f"addition {self.total} got the answer {answer!r}")

        with Process(*self.client(*flags), stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                     text=True) as client:
            thread = threading.Thread(target=write)
            thread.start()
            try:
                yield
            finally:
                done.set()
                thread.join()
                assert not wrong, wrong


class LongMove(unittest.TestCase):
    def test_two_rolls_lose_no_write_and_then_only_tls_gets_in(self):
        with MovingCluster() as cluster:
            with cluster.writer():
                cluster.roll(*cluster.tls, "--insecure")
            cluster[1].wait_to_say("also serve anyone without TLS")
            with cluster.writer(*cluster.tls):
                cluster.roll(*cluster.tls)
            plain = subprocess.run(cluster.client("--timeout", "1s", "add", "1"), capture_output=True, check=False)
            self.assertEqual((plain.returncode != 0, plain.stdout), (True, b""))

    def test_a_wrong_file_shows_in_the_first_roll_and_stops_nothing(self):
        with MovingCluster() as cluster, cluster.writer():
            cluster.restart(cluster[1], *cluster.tls, "--insecure")
            cluster.restart(cluster[2], "--tls", cluster.make_file("other.pem"), "--insecure")
            cluster[2].wait_to_say("no connection with .*(trust|authority|certificate)")
            cluster[3].stop()
            cluster.await_writes()


if __name__ == "__main__":
    unittest.main()
