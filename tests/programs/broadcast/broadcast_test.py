"""synod-abcast, process by process."""
import fcntl
import os
import random
import shutil
import signal
import socket
import subprocess
import sys
import termios
import time
import unittest

from processes import PATIENCE, PROGRAM, ROLES, BroadcastCase, wait_until


class CommandCase(BroadcastCase):
    def command(self, *arguments):
        return subprocess.run([PROGRAM, *arguments], cwd=self.folder, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, timeout=PATIENCE)

    def expect_refusal(self, arguments, words, status=2):
        done = self.command(*arguments.split())
        self.assertEqual((done.returncode, done.stdout), (status, ""), arguments)
        self.assertIn(words, done.stderr)


class Usage(CommandCase):
    def test_help(self):
        for command in ([], *([word] for word in (*ROLES, "demo", "sniff", "check-config"))):
            done = self.command(*command, "--help")
            self.assertEqual(done.returncode, 0)
            self.assertIn("Usage", done.stdout)

    def test_wrong_arguments(self):
        self.expect_refusal("", "Usage")
        self.expect_refusal("acceptor", "ID is required")
        self.expect_refusal("proposer 1 --election 400-200", "milliseconds")
        self.expect_refusal("learner 1 --data-dir data", "--data-dir")
        self.expect_refusal("acceptor 0", "a number from 1")
        self.expect_refusal("acceptors 4 paxos.conf", "allows acceptors 1 to 3")
        self.expect_refusal("learner --id 1 --config missing", "missing: No such file")
        self.expect_refusal("learner 1 .", "Is a directory")
        self.expect_refusal("client 1 --loss 2", "probability")
        self.expect_refusal("demo --learners 62 --submit x", "at most 64")
        self.expect_refusal("learner 1 --interface nonsense0", "no IPv4 interface", 3)
        self.expect_refusal("client 1 --acks missing/acks", "cannot write", 3)

    def test_wrong_configurations(self):
        sound = (self.folder / "paxos.conf").read_text()
        for text, words in ((sound + "acceptor 239.0.0.1\n", "line 5: write ROLE"),
                            (sound + "acceptor 239.0.0.1 70000\n", "the port"),
                            (sound + "acceptor 10.0.0.1 7000\n", "not a multicast group"),
                            (sound + "acceptor 239.0.0.1 7000 64\n", "at most 64"),
                            (sound + "acceptor 127.0.0.1:7000 3\n", "is no address"),
                            (sound + "acceptor 10.0.0.010 7000\n", "is no address"),
                            (sound + "voter 239.0.0.1 7000\n", "must begin with"),
                            (sound + 'cluster "a"\n', "quotation mark"),
                            (sound + 'interface "lo"\n', "no interface"),
                            ("transport tcp\nacceptor 0.0.0.0 1\nproposer a 2\nlearner a 3", "can dial acceptor 1"),
                            ("transport tcp\nacceptor a 1\nproposer :: 2\nlearner a 3", "can dial proposer 1"),
                            (sound + "x" * 5000, "longer than"),
                            ("", "no line begins with acceptors"),
                            ("transport tcp\nacceptor a 1 2\nproposer a 2\nlearner a 3", "proposer 1 cannot")):
            (self.folder / "wrong.conf").write_text(text)
            self.expect_refusal("check-config wrong.conf", words)

    def test_the_configuration_means_the_same_however_it_is_saved(self):
        sound, expected = (self.folder / "paxos.conf").read_text(), self.command("check-config").stdout
        self.assertIn("majority", expected)
        (self.folder / "paxos.conf").write_text("# Groups\n" + sound, encoding="utf-8-sig", newline="\r\n")
        self.assertEqual(self.command("check-config").stdout, expected)
        (self.folder / "wrong.conf").write_text(sound, encoding="utf-16")
        self.expect_refusal("check-config wrong.conf", "save it as UTF-8")

    def test_an_ipv6_address_needs_no_brackets(self):
        (self.folder / "paxos.conf").write_text("transport tcp\nacceptor ::1 7\nproposer [::1] 6\nlearner [a] 8\n")
        addresses = [line.split()[-1] for line in self.command("check-config").stdout.splitlines() if " at " in line]
        self.assertEqual(addresses, ["[::1]:7", "[::1]:6", "a:8"])

    def test_lines_count_the_acceptors(self):
        sound = (self.folder / "paxos.conf").read_text()
        line = sound.splitlines()[0]
        for text, majority in ((sound, "2 of 3"), (sound + f"{line} # again\n" * 4, "3 of 5"),
                               (sound.replace(line, line + " 1"), "1 of 1")):
            (self.folder / "paxos.conf").write_text(text)
            self.assertIn(f"a majority is {majority}", self.command("check-config").stdout)

    def test_a_client_without_a_majority_gives_up(self):
        self.send(1, 3, ["--timeout", 1])
        self.assertEqual(self.status_of("client1"), 1)
        self.assertIn("client 1: 0 of 3 values acknowledged", self.log("client1"))


class Values(BroadcastCase):
    def test_any_bytes(self):
        for transport in ("multicast", "tcp"):
            self.begin_anew(transport)
            self.start_members()
            every_byte = bytes(byte for byte in range(256) if byte != 10)
            self.send(1, [b"", every_byte, b"same", b"same", b"x" * 65_536, b""], ["--acks", "acks"])
            self.send(2, [b"y" * 1_000_000], ["--value-bytes", 1_000_000])
            self.expect_complete()
            self.assertEqual(self.lines("acks"), self.lines("prop1"))

    def test_where_the_input_ends(self):
        self.start_members()
        self.send(1, [b"a", b"x" * 65_537, b"b"])
        self.assertEqual(self.status_of("client1"), 1)
        self.assertIn("line 2 is longer than 65536 bytes", self.log("client1"))
        self.send(1, [b"c", b"", b"d"], ["--stop-at-blank"])
        self.assertEqual(self.status_of("client1"), 0)
        # A value leaves without waiting for the next one, and the last line needs no newline.
        self.start("client", 1, stdin=subprocess.PIPE)
        with self.processes["client1"].stdin as pipe:
            pipe.write(b"e\nf")
            pipe.flush()
            self.wait_for_values(3)
        self.assertEqual(self.status_of("client1"), 0)
        self.wait_for_values(4)
        self.assertEqual(self.lines("learn1"), [b"a", b"c", b"e", b"f"])


class Learners(BroadcastCase):
    def test_each_role_sends_only_its_own_messages(self):
        self.start_members()
        self.send(1, 10)
        self.expect_complete()
        sent = {}
        for name in ("acceptor1", "acceptor2", "acceptor3", "proposer1", "proposer2", "learner1"):
            counts = self.stats(name)["messages"]
            sent.setdefault(name[:-1], set()).update(kind for kind in counts if counts[kind]["tx"] > 0)
        paxos = {"prepare", "promise", "propose", "acceptance"}
        self.assertEqual({role: kinds & paxos for role, kinds in sent.items()},
                         {"acceptor": {"promise", "acceptance"}, "proposer": {"prepare", "propose"},
                          "learner": set()})

    def test_2b_alone_is_enough_for_a_learner(self):
        # The proposer starts last, so the learner misses nothing that it would have to fetch.
        # A third acceptor could miss the founding, and would not be ready without a proposer.
        patient = ["--election", 2000]
        self.start("acceptor", 1, 2, options=patient)
        self.start("learner", 1, options=["--loss-types", "commit=1,entries=1", *patient])
        self.wait_until_ready(*self.processes)
        self.start("proposer", 1, options=patient)
        self.send(1, 1)
        self.expect_complete()

    def test_a_learner_ends_with_its_reader(self):
        self.start_members(learners=(1,))
        self.send(1, 1000)
        self.expect_complete()
        done = subprocess.run(["bash", "-o", "pipefail", "-c", '"$0" learner 2 | head -2', PROGRAM],
                              cwd=self.folder, capture_output=True, timeout=PATIENCE)
        self.assertEqual((done.returncode, done.stdout), (0, b"1:0\n1:1\n"))

    def blocked_learner(self, number):
        """It has begun to write a value that its pipe cannot hold."""
        learner = self.spawn(PROGRAM, "learner", number, "--stop-after", 1, "--stats", "stats",
                             stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        self.processes[f"learner{number}"] = learner
        wait_until(lambda: int.from_bytes(fcntl.ioctl(learner.stdout, termios.FIONREAD, bytes(4)), sys.byteorder),
                   "it writes")
        return learner

    def test_a_learner_with_a_slow_reader_obeys_signals(self):
        self.start_members(learners=())
        self.send(1, [b"x" * 200_000], ["--value-bytes", 200_000])
        learner = self.blocked_learner(1)
        learner.send_signal(signal.SIGUSR1)
        self.assertEqual((len(learner.communicate(timeout=PATIENCE)[0]), learner.returncode), (200_001, 0))
        learner = self.blocked_learner(2)
        learner.terminate()
        self.assertEqual(learner.wait(PATIENCE), 1)
        self.assertIn(b"may be cut off", learner.communicate()[1])

    def test_which_values_a_learner_prints(self):
        self.start_members(learners=())
        self.start("learner", 1, options=["--with-instance"])
        self.send(1, [b"a", b"b", b"c"], ["--window", 1])
        self.wait_for_values(3)
        instances, values = zip(*(line.split() for line in self.lines("learn1")))
        self.assertEqual(values, (b"a", b"b", b"c"))
        self.start("learner", 2, options=["--from", int(instances[1]), "--stop-after", 1])
        self.assertEqual((self.status_of("learner2"), self.lines("learn2")), (0, [b"b"]))
        self.start("learner", 3, options=["--no-catch-up", "--stop-after", 1])
        wait_until(lambda: "prints the values after" in self.log("learner3"), "it finds the present")
        self.send(2, [b"d"])
        self.assertEqual((self.status_of("learner3"), self.lines("learn3")), (0, [b"d"]))


class Tools(CommandCase):
    def test_demo(self):
        done = self.command("demo", "--acceptors", "5", "--proposers", "1", "--submit", "Hello world!")
        self.assertEqual((done.returncode, done.stdout), (0, "Hello world!\n" * 2))
        done = self.command("demo", "-v", "--loss", "0.2", "--learners", "1", "--submit", "a", "b", "c")
        self.assertEqual((done.returncode, done.stdout), (0, "a\nb\nc\n"))
        self.assertRegex(done.stderr, r"acceptor . sends to .*learner 1.*: acceptance")

    def test_sniff(self):
        with open(self.folder / "seen", "wb") as out:
            self.spawn(PROGRAM, "sniff", stdout=out, log=self.folder / "sniff.log")
        wait_until(lambda: self.log("sniff").count("listening") == 4, "it listens")
        self.send(1, 3)
        wait_until(lambda: b"client 1 sends to proposer 1,2,3,4: submit values 1..3" in self.lines("seen"),
                   "it shows the client's message")


class LongLoss(BroadcastCase):
    def lost(self, kind):
        counts = [self.stats(name)["messages"] for name in self.processes]
        return sum(each.get(kind, {}).get("lost", 0) for each in counts)

    def test_a_loss_at_each_step(self):
        for kind, name in (("submit", "submit"), ("1A", "prepare"), ("1B", "promise"), ("2A", "propose"),
                           ("2B", "acceptance"), ("ack", "ack")):
            with self.subTest(kind):
                self.begin_anew()
                options = ["--loss-types", f"{kind}=1:first4"]
                self.start_members(options)
                self.send(1, 20, [*options, "--window", 2])
                self.expect_complete()
                self.assertGreaterEqual(self.lost(name), 4)

    def test_a_late_learner_loses_its_questions(self):
        self.start_members(["--loss-types", "fetch=0.7,fetch=1:first1"], learners=(1,))
        self.send(1, 50_000)
        self.expect_complete()
        self.start("learner", 2)
        self.expect_complete()
        self.assertGreater(self.lost("fetch"), 0)

    def test_all_faults_on_many_small_instances(self):
        faults = ["--loss", 0.3, "--duplicate", 0.2, "--reorder", 0.2, "--delay", "0-2"]
        for transport in ("multicast", "tcp"):
            self.begin_anew(transport)
            self.start_members(faults)
            for client in (1, 2):
                self.send(client, 1000, [*faults, "--rate", 500])
            self.expect_complete()
            self.assertGreater(self.lost("propose"), 10)


class LongCrashes(BroadcastCase):
    def test_all_acceptors_are_killed_and_restart_with_their_data(self):
        self.start_members(durable=True)
        self.send(1, 10_000, ["--rate", 5000, "--acks", "acks"])
        self.wait_for_values(2000)
        self.assertGreater(self.stats("acceptor1")["fsyncs"], 0)
        # The other processes die too, so only the acceptors' journals have the values.
        self.kill(*self.processes)
        acknowledged = self.lines("acks")
        self.assertGreater(len(acknowledged), 1000)
        self.start_members(durable=True)
        self.wait_for_values(len(acknowledged))
        self.assertEqual(self.lines("learn1")[:len(acknowledged)], acknowledged)
        # Values that were never acknowledged may still come, and the checker needs files that do not grow.
        for name in ("learner1", "learner2"):
            self.assertEqual(self.processes[name].stop(), 0, self.log(name))
        self.assertEqual(self.verdicts()[:2], ["OK", "OK"], self.checked)

    def test_every_process_is_replaced_by_one_without_memory(self):
        self.start_members()
        self.send(1, 2000, ["--rate", 500])
        for role, numbers in (("acceptor", [1]), ("proposer", [1, 2]), ("acceptor", [2]), ("acceptor", [3])):
            names = [f"{role}{number}" for number in numbers]
            self.kill(*names)
            self.start(role, *numbers)
            self.wait_until_ready(*names)
        self.expect_complete()

    def test_a_second_process_with_the_same_id_does_no_harm(self):
        self.start_members()
        self.send(1, 1000, ["--rate", 400])
        self.wait_for_values(200)
        for number in (1, 2):
            self.processes[f"first{number}"] = self.processes.pop(f"acceptor{number}")
            (self.folder / f"acceptor{number}.log").rename(self.folder / f"first{number}.log")
            self.start("acceptor", number)
        self.expect_complete()
        for name in ("first1", "acceptor1"):
            wait_until(lambda: "also runs as acceptor 1" in self.log(name), f"{name} warns")
        self.kill("acceptor1", "acceptor2")
        self.send(2, 10)
        self.expect_complete()

    def test_an_acceptor_with_another_configuration_stops_no_majority(self):
        self.start("acceptor", 3, options=["--acceptors", 5])
        for role in ("acceptor", "proposer", "learner"):
            self.start(role, 1, 2)
        self.send(1, 10)
        self.expect_complete()
        self.start("learner", 3, options=["--acceptors", 1])
        wait_until(lambda: "is configured for 13" in self.log("learner3"), "it names the difference")

    def test_a_recovered_broadcast_needs_only_its_acceptors(self):
        self.start_members(durable=True)
        self.kill("acceptor3")  # So acceptor 1 has every value.
        self.send(1, 10)
        self.expect_complete()
        self.kill(*self.processes)
        subprocess.run([os.environ["SYNOD_JOURNAL"], "recover", "data/acceptor-1", "--into", "new/acceptor-1"],
                       cwd=self.folder, capture_output=True, check=True)
        shutil.rmtree(self.folder / "data")
        (self.folder / "new").rename(self.folder / "data")
        self.start("acceptor", 1, options=["--data-dir", "data"])
        self.wait_until_ready("acceptor1")
        recovered = ["--cluster-id", self.log("acceptor1").split("belongs to cluster ")[1][:16]]
        self.start("acceptor", 2, 3, options=["--data-dir", "data", *recovered])
        self.start("learner", 1, 2, options=recovered)
        for client in (2, 3):
            self.start("proposer", 1, 2, options=recovered)
            self.send(client, 10)
            self.expect_complete()
            self.kill("proposer1", "proposer2")

    def test_a_client_that_outlives_its_broadcast_says_so(self):
        self.start_members()
        members = list(self.processes)
        self.start("client", 1, stdin=subprocess.PIPE, options=["--acks", "acks"])
        client = self.processes["client1"]
        os.write(client.stdin.fileno(), b"old\n")
        wait_until(lambda: (self.folder / "acks").exists() and self.lines("acks"), "an acknowledgement")
        self.kill(*members)
        self.start("acceptor", 1, 2)
        self.start("proposer", 1)
        client.communicate(b"new\n", PATIENCE)
        self.assertEqual(client.returncode, 1)
        self.assertIn("a new broadcast, which has only the first 0 values", self.log("client1"))

    def test_with_a_cluster_id_empty_acceptors_begin_nothing(self):
        self.start("acceptor", 1, 2, 3, options=["--cluster-id", "00000000000000aa"])
        wait_until(lambda: "waiting for a member of cluster 00000000000000aa" in self.log("acceptor1"), "why")
        self.assertNotIn("ready", self.log("acceptor1"))

    def test_a_majority_without_memory_does_not_vote(self):
        self.start_members()
        self.send(1, 10)
        self.expect_complete()
        self.kill("acceptor1", "acceptor2")
        self.start("acceptor", 1, 2)
        self.send(2, 10, ["--timeout", 3])
        self.assertEqual(self.status_of("client2"), 1)
        self.assertEqual(self.lines("learn1"), self.lines("prop1"))
        self.assertNotIn("ready", self.log("acceptor1") + self.log("acceptor2"))


class LongCatchUp(BroadcastCase):
    def test_a_learner_needs_more_than_the_others_retain(self):
        self.start_members(learners=(1,))
        self.send(1, [b"%d" % place + b"x" * 60_000 for place in range(1200)])
        self.expect_complete()
        self.start("learner", 2, options=["--loss", 0.02])
        self.expect_complete()
        self.assertGreater(self.stats("learner2")["messages"]["snapshot-chunk"]["rx"], 1000)


class LongStrangers(BroadcastCase):
    def test_500_random_datagrams_a_second(self):
        self.start_members()
        for client in (1, 2):
            self.send(client, 2000, ["--rate", 1000])
        sent = 0
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as stranger:
            stranger.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, socket.inet_aton("127.0.0.1"))
            while any(self.processes[name].poll() is None for name in ("client1", "client2")):
                for port in self.ports.values():
                    garbage = random.choice((b"", b"SynM")) + random.randbytes(random.randrange(200))
                    stranger.sendto(garbage, (self.group, port))
                sent += 1
                time.sleep(1 / 500)  # The stranger's pace, at each group.
        self.expect_complete()
        for name in [name for name in self.processes if not name.startswith("client")]:
            self.assertIsNone(self.processes[name].poll(), name)
            self.assertEqual(self.stats(name)["rejected"], sent, name)


if __name__ == "__main__":
    unittest.main()
