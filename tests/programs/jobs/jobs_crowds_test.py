#!/usr/bin/env python3
"""examples/jobs with many keys, large jobs and many workers."""
import concurrent.futures
import json
import resource
import select
import statistics
import unittest
import uuid

from jobs_test import JobsCase, status_of
from servers import call, dated_key, reply_on, wait_until

CLAIM = {"Claim": {"seconds": 600}}


def in_parallel(nodes, count, work):
    """The results of work(append, number) for all numbers below `count`, in any order."""
    def run(first):
        def append(entry, key):
            return call(connection, "POST", "/append?timeout=60s", entry, Idempotency_Key=key)

        connection = nodes[first % len(nodes)].connect()
        return [work(append, number) for number in range(first, count, 24)]

    with concurrent.futures.ThreadPoolExecutor(24) as threads:
        return [result for results in threads.map(run, range(24)) for result in results]


class Crowd(JobsCase):
    def setUp(self):
        usual = resource.getrlimit(resource.RLIMIT_NOFILE)
        self.addCleanup(resource.setrlimit, resource.RLIMIT_NOFILE, usual)
        resource.setrlimit(resource.RLIMIT_NOFILE, (usual[1], usual[1]))
        super().setUp()


class Keys(Crowd):
    def test_large_jobs_do_not_use_up_the_keys(self):
        def do_job(append, number):
            new_key = dated_key if number % 2 else lambda: str(uuid.uuid4())
            submitted, claimed = append({"Submit": {"text": "x" * 16_384}}, new_key()), append(CLAIM, new_key())
            return submitted.status, claimed.status, append({"Finish": claimed.value}, new_key()).status

        self.assertEqual(set(in_parallel(self.nodes, 600, do_job)), {(200, 200, 200)})

    def test_the_operator_learns_that_keys_without_a_date_have_filled_their_room(self):
        node, = self.start("scheduler", settings=["limits.members_max=1", "tuning.origins_max=8"])
        statuses = in_parallel([node], 2100, lambda append, number: append(CLAIM, f"key-{number}").status)
        self.assertEqual((statuses.count(200), statuses.count(503)), (2048, 52))
        self.assertEqual(node.append(CLAIM, dated_key()).status, 200)
        log = self.folder / f"{node.port}.log"
        wait_until(lambda: "as many keys without a date as it can" in log.read_text(), "the log names the cause")

    def test_the_room_does_not_limit_the_rate_of_dated_keys(self):
        node, = self.start("scheduler", settings=["limits.members_max=1", "tuning.origins_max=8"])
        room, first, submit = 512 * 8, dated_key(), {"Submit": {"text": "paint"}}
        job = node.append(submit, first).value
        self.assertEqual(node.append(CLAIM).value["id"], job["id"])
        self.assertNotIn("keys_held_from", status_of(node))
        self.assertEqual(set(in_parallel([node], 3 * room, lambda append, _: append(CLAIM, dated_key()).status)), {200})
        self.expect_problem(node.append(submit, first), 409, fate="unknown")
        self.assertIsNone(node.append(CLAIM).value)
        self.assertEqual(status_of(node)["keys"], str(room))
        self.assertIn("keys_held_from", status_of(node))

    def test_workers_that_claim_at_once_get_their_jobs_again_by_their_keys(self):
        def claim_at_once(shift):
            connections = [self.nodes[(number + shift) % 3].connect() for number in range(len(keys))]
            for connection, key in zip(connections, keys):
                connection.request("POST", "/append?timeout=60s", json.dumps(CLAIM),
                                   {"Content-Type": "application/json", "Idempotency-Key": key})
            replies = (reply_on(each.sock) for each in connections)
            return [(reply.status, reply.value.get("id"), reply.value.get("text") == text) for reply in replies]

        text, keys = "x" * 32_768, [dated_key() if number % 2 else f"worker {number}" for number in range(600)]
        in_parallel(self.nodes, len(keys), lambda append, _: append({"Submit": {"text": text}}, dated_key()))
        claims = claim_at_once(0)
        self.assertEqual(sorted(claims), [(200, number + 1, True) for number in range(len(keys))])
        self.assertEqual(claim_at_once(1), claims)


class IdleWorkers(Crowd):
    WAIT = (b"POST /query?timeout=60s HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
            b'Content-Length: 20\r\n\r\n{"first_in":"queue"}')

    def test_a_job_takes_few_rounds_although_a_thousand_workers_wait(self):
        self.workers, self.woken = {}, select.poll()
        for number in range(1000):
            node = self.nodes[number % 3]
            connection = node.send(self.WAIT)
            self.workers[connection.fileno()] = node, connection
            self.woken.register(connection, select.POLLIN)
        self.let_workers_claim()
        # A job can come just as the nodes repeat the queries that wait, so single jobs may take more.
        self.assertLess(statistics.median(self.rounds_of_a_job() for _ in range(5)), 50)

    def rounds_of_a_job(self):
        before = int(status_of(self.nodes[0])["round"])
        self.append(self.nodes[0], "Submit", text="paint")
        jobs = 0
        while not jobs:
            self.assertTrue(self.woken.poll(60_000), "no worker wakes up")
            jobs = self.let_workers_claim()
        self.assertEqual(jobs, 1)
        return int(status_of(self.nodes[0])["round"]) - before

    def let_workers_claim(self):
        """Returns how many got a job, once all wait again."""
        jobs = 0
        while True:
            for descriptor, _ in self.woken.poll(0):
                node, connection = self.workers[descriptor]
                if reply_on(connection).status == 200:
                    jobs += node.append(CLAIM).value is not None
                connection.sendall(self.WAIT)
            is_empty = all(node.call("POST", "/query?timeout=100ms", {"first_in": "queue"}).status == 504
                           for node in self.nodes)
            if is_empty and not self.woken.poll(0):
                return jobs


if __name__ == "__main__":
    unittest.main()
