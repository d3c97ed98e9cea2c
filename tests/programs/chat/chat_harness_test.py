"""synod-chat-harness: it passes the real server, and refuses faulty ones."""
import json
import pathlib
import signal
import socket
import subprocess
import unittest

from room import HARNESS, PATIENCE, SERVER, Case, run, wait_until
from support.processes import free_ports

SCENARIOS = pathlib.Path(__file__).resolve().parents[3] / "examples/chat/tests"


def step(kind, server=None, **fields):
    return {"type": kind, **({} if server is None else {"id": server}), **fields}


def cluster(count):
    return ([step("Start", each, port=10000 + each, count=count) for each in range(count)] +
            [step("Connect", each) for each in range(count)])


class HarnessCase(Case):
    def words(self, scenario, *options, server=SERVER):
        path = SCENARIOS / f"{scenario}.json" if isinstance(scenario, str) else self.folder / "steps.json"
        if not isinstance(scenario, str):
            path.write_text(json.dumps(scenario))
        return [HARNESS, "-s", server, "-f", path, "--data-root", self.folder / "runs", *options]

    def play(self, scenario, *options, server=SERVER):
        return run(*self.words(scenario, "--any-ports", *options, server=server))

    def assert_verdict(self, done, verdict):
        self.assertRegex(done.stdout, f"(^|\n)VERDICT {verdict}.*\n$", done.stderr[-2000:])
        self.assertEqual(done.returncode, 0 if verdict.startswith("pass") else 1)

    def passes(self, scenario, summary, *options):
        done = self.play(scenario, "--timeout", PATIENCE * 1000, *options)
        self.assert_verdict(done, "pass: " + summary)
        return done

    def script(self, text):
        path = self.folder / "server.sh"
        path.write_text(f"#!/bin/sh\nserver='{SERVER}'\n{text}\n")
        path.chmod(0o755)
        return path


class Scenarios(HarnessCase):
    """Without their sleeps, which the harness does not need."""

    def quickly(self, scenario, summary, *options):
        return self.passes(scenario, summary, "--sleep-scale", 0, *options)

    def test_basic(self):
        self.assertEqual(self.quickly("basic", "").stdout,
                         'Client 0 received message log ["Hello, World!"]\n'
                         "VERDICT pass: 1 put, 1 get, one log of 1\n")

    def test_functional_twice(self):
        done = self.quickly("functional", "3 puts, 3 gets, one log of 3", "--repeat", 2)
        self.assertEqual(done.stdout.count("VERDICT"), 2)

    def test_recover_and_its_report(self):
        self.quickly("recover", "3 puts, 3 gets, one log of 3", "--report", self.folder / "report")
        lines = [json.loads(line) for line in (self.folder / "report").read_text().splitlines()]
        steps = json.loads((SCENARIOS / "recover.json").read_text())
        self.assertEqual([line["type"] for line in lines], [each["type"] for each in steps])
        for put in (line for line in lines if line["type"] == "Put"):
            self.assertTrue(put["ok"] and put["start"] < put["end"] and put["client"] == put["id"])
            self.assertEqual(lines[-1]["messages"][put["slot"] - 1], put["message"])

    def test_safety(self):
        self.quickly("safety", "5 puts, 5 gets, one log of 5")

    def test_arbitrary(self):
        self.quickly("arbitrary", "18 puts, 3 gets")

    def test_a_put_to_a_server_that_stays_dead_does_not_hang(self):
        self.quickly(cluster(3) + [step("Crash", 0), step("Put", 0, message="a"), step("Get", 1)],
                     "1 put, 1 get, one log of 0")


class LongScenarios(HarnessCase):
    def test_flood(self):
        self.passes("flood", "10 puts, 10 gets, one log of 10", "--sleep-scale", 0)

    def test_ten_servers_and_fifty_puts_at_once_give_one_list(self):
        lines = self.passes("stress", "50 puts, 10 gets, one log of 50").stdout.splitlines()[:-1]
        lists = {line.split(" log ")[1] for line in lines}
        self.assertEqual((len(lines), len(lists)), (10, 1))
        self.assertEqual(sorted(map(int, json.loads(lists.pop()))), list(range(50)))

    def test_failures(self):
        self.passes("failures", "10 puts, 6 gets", "--sleep-scale", 0)

    def test_linearizable_reads(self):
        done = self.passes("linearizable_reads", "3 puts, 9 gets, one log of 3")
        self.assertEqual(done.stdout.count("received no answer"), 3)

    def test_leader_pause(self):
        self.passes("leader_pause", "7 puts, 3 gets, one log of 7")

    def test_wipe_and_rejoin(self):
        self.passes("wipe_and_rejoin", "5 puts, 2 gets, one log of 5")

    def test_snapshot_catch_up(self):
        self.passes("snapshot_catch_up", "202 puts, 2 gets, one log of 202", "--keep")
        self.assertRegex(next(self.folder.glob("runs/*/log-2")).read_text(), "(?i)installed")

    def test_churn(self):
        self.passes("churn", "510 puts, 1 get, one log of 510")


class FaultyServers(HarnessCase):
    def test_servers_that_do_not_replicate(self):
        alone = self.script('exec "$server" -i 0 -p $4 -c 1 --peer-port $((SYNOD_PEER_PORT + $2))')
        self.assert_verdict(self.play("functional", "--sleep-scale", 0, server=alone),
                            "fail: .*(slot 1|lists differ)")
        done = self.play("functional", "--sleep-scale", 0, "--no-verdict", server=alone)
        self.assertEqual((done.returncode, done.stdout.count("Client"), "VERDICT" in done.stdout),
                         (0, 3, False))

    def test_a_server_that_forgets_acknowledged_puts(self):
        steps = cluster(1) + [step("PutWait", 0, message="a"), step("Restart", 0)]
        self.passes(steps, "1 put, 0 gets, one log of 1")
        self.assert_verdict(self.play(steps, server=self.script('exec "$server" "$@" --sync none')),
                            "fail: a get at server 0 lacks slot 1")

    def test_a_server_that_exits(self):
        self.assert_verdict(self.play("basic", server=self.script("echo broken; exit 7")),
                            "fail: .*server 0 ended with status 7: broken")

    def test_a_server_that_never_listens(self):
        self.assert_verdict(self.play("basic", "--timeout", 200, server=self.script("exec sleep 600")),
                            "fail: .*did not answer a get within 200 ms")

    def test_a_put_that_is_too_large(self):
        self.assert_verdict(self.play(cluster(1) + [step("Put", 0, message="x" * (3 << 19))]),
                            "fail: .*refused the put")

    def test_expectations_that_do_not_hold(self):
        for wrong, has in (({"equals": ["b"]}, 'a different list than expected: slot 1 holds "a", not "b"'),
                           ({"contains": "b"}, 'no message "b"'), ({"count": 2}, "1 messages, not 2")):
            steps = cluster(1) + [step("Put", 0, message="a"), step("Expect", 0, **wrong)]
            self.assert_verdict(self.play(steps), r"fail: step 4 \(Expect\): server 0 has " + has)


class Usage(HarnessCase):
    def test_each_wrong_scenario_gets_one_line(self):
        for steps, reason in [
                ({}, "an array"), ([], "starts no server"), ([step("Sleep", ms=1)], "starts no server"),
                ([1], "an object"), ([step("Dance")], "is not one of"),
                ([step("Sleep", ms=-1)], '"ms" needs a number'), ([step("Get")], '"id" is missing'),
                ([step("Start", 3, port=1, count=3)], '"count" needs'), ([step("Connect", 0)], "add a Start"),
                (cluster(1) + [step("Disconnect", 0), step("Get", 0)], "step 4: server 0 has no connection"),
                (cluster(1) + [step("Expect", 0)], "Expect needs"),
                (cluster(1) + [step("Expect", 0, count=0, contain="a")], 'the key "contain"'),
                (cluster(1) + [step("Get", 0, contains="a")], "only Expect"),
                (cluster(1) + [step("Put", 0, message="x" * 999, times=999_999)], "use fewer"),
                ([step("Partition", groups=[[0], [0]])], "each id once"), ("missing", "cannot read")]:
            done = self.play(steps)
            self.assertEqual((done.returncode, done.stdout, done.stderr.count("\n")), (2, "", 1), reason)
            self.assertIn(reason, done.stderr)

    def test_a_server_that_is_not_a_program(self):
        for server in ("synod-no-such-server", self.folder / "missing", self.folder):
            done = self.play("basic", server=server)
            self.assertEqual((done.returncode, done.stdout, done.stderr.count("\n")), (2, "", 1), server)
            self.assertIn("must name an executable file", done.stderr)
        self.assert_verdict(self.play("basic", server="false"), "fail: .*ended with status 1")

    def test_files_that_are_not_scenarios(self):
        for content in ("[" * 1_000_000, "[" * 500_000 + "]" * 500_000, "[1e999]", "\0", " " * (5 << 20)):
            (self.folder / "junk").write_text(content)
            done = run(HARNESS, "-s", SERVER, "-f", self.folder / "junk")
            self.assertEqual((done.returncode, done.stderr.count("\n")), (2, 1))

    def test_it_uses_the_scenarios_port_unless_that_is_taken(self):
        [port] = free_ports(1)
        words = self.words([step("Start", 0, port=port, count=1)], "-v")
        self.assertIn(f"serving clients at 127.0.0.1:{port}", run(*words).stderr)
        with socket.create_server(("127.0.0.1", port)):
            done = run(*words)
        self.assertEqual(done.returncode, 3)
        self.assertIn(f"port {port} is taken", done.stderr)


class Cleanliness(HarnessCase):
    def test_runs_at_the_same_time_do_not_meet(self):
        words = self.words("functional", "--any-ports", "--sleep-scale", 0, "--timeout", PATIENCE * 1000)
        for harness in [self.spawn(*words, stdout=subprocess.PIPE) for _ in range(3)]:
            self.assertIn("VERDICT pass: 3 puts, 3 gets, one log of 3", harness.communicate()[0])
        self.assertEqual(list((self.folder / "runs").iterdir()), [])

    def end_with(self, number):
        server = self.script(f"echo $$ >> '{self.folder}/ids'; exec \"$server\" \"$@\"")
        steps = cluster(3) + [step("Pause", 2), step("Get", 0), step("Sleep", ms=600_000)]
        harness = self.spawn(*self.words(steps, "--any-ports", "--timeout", PATIENCE * 1000, server=server),
                             stdout=subprocess.PIPE)
        self.assertIn("received message log", harness.stdout.readline())
        ids = (self.folder / "ids").read_text().split()
        self.assertEqual(list(map(is_alive, ids)), [True] * 3)
        harness.send_signal(number)
        wait_until(lambda: not any(map(is_alive, ids)), "the end of the servers")
        return harness.wait(PATIENCE)

    def test_a_killed_harness_leaves_no_server(self):
        self.end_with(signal.SIGKILL)

    def test_an_interrupted_harness_leaves_no_data_either(self):
        self.assertEqual(self.end_with(signal.SIGINT), 3)
        self.assertEqual(list((self.folder / "runs").iterdir()), [])


def is_alive(process):
    try:
        return ") Z " not in pathlib.Path(f"/proc/{process}/stat").read_text()
    except OSError:
        return False


if __name__ == "__main__":
    unittest.main()
