#!/usr/bin/env python3
"""examples/jobs on real processes, called over HTTP."""
import concurrent.futures
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys
import time
import unittest

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "http"))
from servers import PATIENCE, HttpCase, free_ports, synod, wait_until  # noqa: E402

sys.path.append(str(HERE.parents[2] / "examples/store/tests/programs"))
import npm  # noqa: E402

EXAMPLE = HERE.parents[2] / "examples/jobs"


def status_of(node):
    return dict(re.findall(r"(\w+)=(\S+)", node.tell("status")))


def has_connection_at(port):
    """Whether a client has a connection to this port of the loopback address."""
    rows = [line.split() for line in pathlib.Path("/proc/net/tcp").read_text().splitlines()]
    return any(row[1] == f"0100007F:{port:04X}" and row[3] == "01" for row in rows)


class JobsCase(HttpCase):
    def setUp(self):
        super().setUp()
        [self.receiver_port] = free_ports(1)
        self.nodes = self.start("scheduler", 3, flags=["--receiver", f"127.0.0.1:{self.receiver_port}"])

    def start_receiver(self):
        receiver = self.spawn(sys.executable, "-B", EXAMPLE / "receiver.py", f"127.0.0.1:{self.receiver_port}",
                              log=self.folder / "results")
        receiver.wait_for("receiving")
        return receiver

    def start_worker(self, nodes):
        """Returns when it has called the first of these nodes."""
        worker = self.spawn(sys.executable, "-B", EXAMPLE / "worker.py", *(f"127.0.0.1:{each.port}" for each in nodes))
        wait_until(lambda: has_connection_at(nodes[0].port), "the worker calls its first node")
        return worker

    def leader(self):
        running = [each for each in self.nodes if each.process.is_running()]
        return wait_until(lambda: next((each for each in running if status_of(each)["status"] == "leading"), None),
                          "a node leads")

    def append(self, node, kind, **fields):
        reply = node.append({kind: fields})
        self.assertEqual(reply.status, 200, reply.value)
        return reply.value

    def expect_empty(self, node, stage):
        self.expect_problem(node.call("POST", "/query?timeout=300ms", {"first_in": stage}), 504)

    def finish_job(self, node, text):
        self.append(node, "Submit", text=text)
        return self.append(node, "Finish", **self.append(node, "Claim", seconds=600))


class Workers(JobsCase):
    def test_a_query_waits_until_a_job_is_submitted(self):
        self.expect_empty(self.nodes[0], "queue")
        with concurrent.futures.ThreadPoolExecutor() as threads:
            waiting = threads.submit(self.nodes[0].ask, {"first_in": "queue"})
            self.expect_empty(self.nodes[0], "queue")
            self.assertFalse(waiting.done())
            self.append(self.nodes[1], "Submit", text="paint")
            self.assertEqual(waiting.result()[:2], (200, {"id": 1, "attempt": 0, "text": "paint"}))

    def test_a_worker_goes_on_when_its_node_is_killed(self):
        receiver, leader = self.start_receiver(), self.leader()
        others = [each for each in self.nodes if each is not leader]
        self.start_worker([leader, *others])
        self.append(others[1], "Submit", text="paint")
        receiver.wait_for("'PAINT'")
        wait_until(lambda: has_connection_at(leader.port), "the worker waits again")
        leader.process.close()
        self.leader()
        self.append(others[1], "Submit", text="wäsche")
        receiver.wait_for("'WÄSCHE'")

    def test_an_idle_cluster_appends_nothing(self):
        receiver = self.start_receiver()
        self.start_worker(self.nodes)
        self.append(self.nodes[1], "Submit", text="paint")
        receiver.wait_for("'PAINT'")

        def is_silent():
            """For longer than the queries of the worker and of the outbox last."""
            before = status_of(self.nodes[2])["round"]
            end = time.monotonic() + 12
            while status_of(self.nodes[2])["round"] == before and time.monotonic() < end:
                self.expect_empty(self.nodes[2], "queue")
            return status_of(self.nodes[2])["round"] == before
        # The log may grow until the job is delivered, and until the time has been brought up to date.
        wait_until(is_silent, "the log stops growing", patience=20)


class Claims(JobsCase):
    def test_a_claim_expires_but_not_early(self):
        self.check_expiry(lambda: None)

    def test_a_claim_outlives_the_leader(self):
        self.check_expiry(lambda: self.leader().process.close())

    def check_expiry(self, disturb):
        self.append(self.nodes[0], "Submit", text="paint")
        began = time.monotonic()
        first = self.append(self.nodes[0], "Claim", seconds=4)
        disturb()
        node = self.leader()
        self.assertEqual(node.ask({"first_in": "queue"})[:2], (200, first))
        self.assertGreaterEqual(time.monotonic() - began, 4)

        second = self.append(node, "Claim", seconds=600)
        self.assertEqual((first["attempt"], second["attempt"]), (1, 2))
        self.assertIsNone(self.append(node, "Finish", **first))
        self.assertEqual(self.append(node, "Finish", **second), second)


class Outbox(JobsCase):
    def test_the_next_leader_goes_on_with_a_higher_token(self):
        receiver, leader = self.start_receiver(), self.leader()
        follower = next(each for each in self.nodes if each is not leader)
        self.finish_job(follower, "first")
        receiver.wait_for("'first'")
        receiver.send_signal(signal.SIGSTOP)
        self.finish_job(follower, "second")
        self.finish_job(follower, "third")
        leader.process.close()
        receiver.send_signal(signal.SIGCONT)
        receiver.wait_for("'third'")

        results = re.findall(r"token (\d+): '(\w+)'", receiver.output())
        self.assertEqual([text for _, text in results], ["first", "second", "third"])
        self.assertLess(int(results[0][0]), int(results[2][0]))
        with socket.create_connection(("127.0.0.1", self.receiver_port), PATIENCE) as old_leader:
            old_leader.sendall(f'{results[0][0]} {{"id": 4, "attempt": 1, "text": "late"}}\n'.encode())
            self.assertEqual(old_leader.recv(2), b"no")
        wait_until(lambda: follower.call("POST", "/query?timeout=1s", {"first_in": "outbox"}).status == 504,
                   "the outbox is empty")

    def test_results_wait_for_the_receiver_and_survive_a_snapshot(self):
        self.finish_job(self.nodes[0], "paint")
        self.append(self.nodes[0], "Submit", text="wash")
        claimed = self.append(self.nodes[0], "Claim", seconds=600)
        for node in self.nodes:
            self.assertEqual(node.ask({"first_in": "outbox"}).value["text"], "paint")
            self.assertRegex(node.tell("snapshot"), "^ok")
        for node in self.nodes:
            self.assertEqual(node.process.stop(), 0)
        for node in self.nodes:
            node.start()
        for node in self.nodes:
            node.wait()
        receiver = self.start_receiver()
        self.assertEqual(self.append(self.nodes[0], "Finish", **claimed), claimed)
        receiver.wait_for("'wash'")
        self.assertIn("'paint'", receiver.output())


class Results(JobsCase):
    def test_a_repeat_gets_the_first_error_although_the_state_has_changed(self):
        def claim(node, key):
            return node.call("POST", "/append/Claim?timeout=60s", {"seconds": 600}, Idempotency_Key=key)

        first = claim(self.nodes[0], "k")
        self.expect_problem(first, 404, type="urn:synod:state-error", error="no-job")
        self.assertNotIn("fate", first.value)
        self.append(self.nodes[0], "Submit", text="paint")
        self.assertEqual(claim(self.nodes[1], "k")[:2], first[:2])
        self.assertEqual(claim(self.nodes[1], "other")[:2], (200, {"id": 1, "attempt": 1, "text": "paint"}))

    def test_a_key_tells_two_kinds_with_one_body_apart(self):
        finish, delivered = (self.nodes[0].call("POST", f"/append/{kind}?timeout=60s", {"id": 1}, Idempotency_Key="k")
                             for kind in ("Finish", "Delivered"))
        self.expect_problem(finish, 409, error="not-claimed")
        self.expect_problem(delivered, 422, fate="did-not-happen")

    def test_a_wrong_path_or_body_is_no_error_of_the_state(self):
        node = self.nodes[0]
        self.expect_problem(node.call("POST", "/append/Clam", {}), 404, fate="did-not-happen",
                            detail="the kinds of this route are Submit Claim Finish Delivered")
        self.expect_problem(node.call("POST", "/append/Claim", {"seconds": "x"}), 400, path="/seconds")
        for method, path, status in (("POST", "/append/", 404), ("GET", "/feed/Claim", 404),
                                     ("GET", "/append/Claim", 405), ("POST", "/openapi.json", 405)):
            self.expect_problem(node.call(method, path, {} if method == "POST" else None), status)


class GeneratedClient(JobsCase):
    def test_it_passes_the_type_checker_and_runs(self):
        modules = pathlib.Path(npm.install(HERE / "typescript", pathlib.Path("npm")))
        (self.folder / "node_modules").symlink_to(modules)
        shutil.copy(HERE / "typescript/client.mts", self.folder)
        (self.folder / "openapi.json").write_text(json.dumps(self.nodes[0].call("GET", "/openapi.json").value))

        def node(*words):
            done = subprocess.run(["node", *words], cwd=self.folder, capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
            return done.stdout

        self.assertTrue(json.loads(node(modules / ".bin/validate-api", "openapi.json"))["valid"])
        node(modules / ".bin/openapi-typescript", "openapi.json", "--default-non-nullable=false", "-o", "api.d.mts")
        # The generator needs the library of TypeScript 5, but users check their code with the latest compiler.
        node(modules / "typescript-latest/bin/tsc", "--noEmit", "--strict", "--module", "nodenext", "--target",
             "esnext", "client.mts")
        seen = node("--eval", "import('./client.mts').then(async ({ tour }) => "
                    "console.log(JSON.stringify(await tour(process.argv[1], () => crypto.randomUUIDv7()))))",
                    f"http://127.0.0.1:{self.nodes[0].port}")
        self.assertEqual(json.loads(seen), ["404 no-job", "paint", 1, "paint", "PAINT", "409 not-claimed",
                                            "400 did-not-happen"])


class Restore(JobsCase):
    def test_no_id_is_given_twice(self):
        first = self.nodes[0]
        ids = [self.append(first, "Submit", text="before the backup")["id"]]
        backup = re.search(r"backup=(\S+)", first.tell(f"backup {self.folder}/backups"))[1]
        flags = {node: node.command for node in self.nodes}
        for _ in range(2):
            ids.append(self.append(first, "Submit", text="lost by the restore")["id"])
            for node in self.nodes:
                self.assertEqual(node.process.stop(), 0)
                shutil.rmtree(self.folder / f"data-{node.port}")
            made = synod("restore", backup, "--into", self.folder / f"data-{first.port}")
            for node in self.nodes:
                node.command = [*flags[node], "--cluster-id", made.split("cluster_id=")[1].strip()]
                node.start()
            for node in self.nodes:
                node.wait()
        ids.append(self.append(first, "Submit", text="after the restores")["id"])
        self.assertEqual(ids, sorted(set(ids)))


class Script(HttpCase):
    def test_it_prints_the_results_also_after_a_restart(self):
        command = [EXAMPLE / "run", "--port", str(free_ports(7)[0]), "--data", self.folder / "data"]
        for texts, printed in ("paint\nwash\n", r"job 1, .*'PAINT'\njob 2, .*'WASH'\n"), ("dry\n", r"job 3, .*'DRY'\n"):
            done = subprocess.run(command, input=texts, capture_output=True, text=True, timeout=2 * PATIENCE,
                                  env=os.environ | {"TMPDIR": str(self.folder)}, check=False)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertRegex(done.stdout, printed + r"\Z")


if __name__ == "__main__":
    unittest.main()
