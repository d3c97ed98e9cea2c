"""synod-chat-server and synod-chat-client, as a user runs them."""
import random
import signal
import subprocess
import threading
import time
import unittest

from room import CLIENT, HARNESS, PATIENCE, SERVER, Case, Room, run, stored, wait_until
from support.processes import free_ports, multicast_group


class Client(Case):
    def test_a_session(self):
        port = Room(self, 1).ports[0]
        done = run(CLIENT, "-i", 7, given=f'connect {port}\nput hello there\np  "two"  \n\ng\nd\n'
                                          f"c localhost:{port}\nquit\nput unread\n")
        self.assertEqual(done.stdout.splitlines(), [
            f"[RESPONSE]: connected to server at port {port}", *stored(1, 2),
            r'[RESPONSE]: ["hello there", " \"two\"  "]', "[RESPONSE]: disconnected",
            f"[RESPONSE]: connected to server at localhost:{port}"])
        self.assertEqual((done.returncode, done.stderr), (0, ""))

    def test_two_clients_with_one_id_do_not_hide_each_others_puts(self):
        room = Room(self, 1)
        for _ in range(2):
            run(*room.client(0), "-i", 7, "--exec", "put same")
        self.assertEqual(room.get(0), ["same", "same"])

    def test_each_wrong_command_gets_one_line(self):
        wrong = ["get", "put x", "put", "d", "connect", "c 0", "c :1", "c 1,,2", "get x", "dance",
                 "put " + "x" * (2 << 20)]
        done = run(CLIENT, given="\n".join(wrong))
        self.assertEqual([line[:9] for line in done.stdout.splitlines()], ["[ERROR]: "] * len(wrong))
        self.assertEqual(done.returncode, 0)
        self.assertEqual(run(CLIENT, "--strict", "--exec", "dance").returncode, 1)

    def test_it_survives_random_bytes(self):
        done = run(CLIENT, given=random.Random(1).randbytes(10_000).decode("latin-1") + "\nhelp\n")
        self.assertEqual(done.returncode, 0)
        self.assertTrue(done.stdout.endswith("end the program\n"))

    def test_connect_gives_up(self):
        done = run(CLIENT, "--timeout", 100, "--connect", free_ports(1)[0])
        self.assertRegex(done.stdout, r'^\[ERROR\]: no server at "\d+" within 100 ms\n$')
        self.assertEqual(done.returncode, 1)

    def test_requests_end_without_a_majority(self):
        room = Room(self, 3)
        room.kill(1, 2)
        done = run(*room.client(0, timeout=400), "--exec", "get", "--exec", "put x")
        self.assertEqual(done.stdout.splitlines()[1:], [
            "[ERROR]: no majority within 400 ms",
            "[ERROR]: no majority within 400 ms; the message was not stored"])
        self.assertEqual(done.returncode, 1)

    def test_a_server_that_does_not_answer_is_not_called_a_minority(self):
        room = Room(self, 1)
        client = self.spawn(*room.client(0, timeout=400), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                            stderr=subprocess.DEVNULL)
        self.assertIn("connected", client.stdout.readline())
        room.kill(0)
        self.assertEqual(client.communicate("get\nput x\n", PATIENCE)[0].splitlines(), [
            "[ERROR]: no answer from a server within 400 ms",
            "[ERROR]: no answer from a server within 400 ms; the message was not stored"])

    def test_its_help_does_not_speak_of_heartbeats(self):
        self.assertNotIn("heartbeat", run(CLIENT, "--help").stdout)

    def test_verbose_shows_requests_and_answers(self):
        done = run(*Room(self, 1).client(0), "-v", "-i", 7, "--exec", "put x")
        self.assertRegex(done.stderr, r"client 7: request \d+ to [\d.:]+ append entry 1 .*\n.* answer")


class Server(Case):
    def alone(self, *options, port=None):
        """A server that is not to start."""
        return run(SERVER, "-p", port or free_ports(1)[0], "--peer-port", free_ports(1)[0], *options,
                   cwd=self.folder)

    def assert_refused(self, done, status, reason):
        self.assertEqual(done.returncode, status, done.stderr)
        self.assertIn(reason, done.stderr)

    def test_help_and_wrong_usage(self):
        for program in (SERVER, CLIENT, HARNESS):
            self.assertEqual(run(program, "--help").returncode, 0)
            self.assertEqual(run(program, "--nonsense").returncode, 2)
        self.assert_refused(self.alone("-i", 3, "-c", 3), 2, "less than --count")
        self.assert_refused(self.alone("-i", 0, "-c", 3, "--peers", "a:1"), 2, "needs 3 addresses")

    def test_signals_stop_it_and_it_writes_its_figures(self):
        room = Room(self, 3, "-v")
        room.say(0, "put a", "put b")
        for each, number in enumerate((signal.SIGINT, signal.SIGTERM)):
            room.servers[each].send_signal(number)
            self.assertEqual(room.servers[each].wait(PATIENCE), 0)
        self.assertEqual(room.stats(0)["delivered"], 2)
        self.assertEqual(room.stats(0)["role"], "server")
        self.assertGreater(room.stats(0)["fsyncs"], 0)
        self.assertRegex(room.log(0), "(?i)acceptance")

    def test_a_taken_port_or_directory(self):
        room = Room(self, 1)
        self.assert_refused(self.alone("-i", 0, "-c", 1, "--data-dir", "other", port=room.ports[0]),
                            3, "cannot listen for clients")
        self.assert_refused(self.alone("-i", 0, "-c", 1, "--data-dir", "other", "--peers", room.peers),
                            3, "cannot start")
        self.assert_refused(self.alone("-i", 0, "-c", 1, "--fresh"), 3, "a server is running on it")

    def test_data_of_another_id_or_count(self):
        Room(self, 2).kill(0, 1)
        self.assert_refused(self.alone("-i", 0, "-c", 3), 3, "of server 0 of 2, not of server 0 of 3")
        self.assert_refused(self.alone("-i", 1, "-c", 2, "--data-dir", "synod-chat-data/0"),
                            3, "of server 0 of 2, not of server 1 of 2")

    def test_fresh_discards_the_chat_and_no_other_file(self):
        room = Room(self, 1)
        room.say(0, "put old")
        room.kill(0)
        mine = self.folder / "synod-chat-data/0/mine"
        mine.touch()
        room.start(0, options=["--fresh"])
        self.assertEqual(room.get(0), [])
        self.assertTrue(mine.exists())

    def test_sync_none_refuses_a_directory_with_a_journal(self):
        room = Room(self, 1)
        room.say(0, "put kept")
        room.kill(0)
        self.assert_refused(self.alone("-i", 0, "-c", 1, "--sync", "none"), 3, "holds a journal")
        room.start(0)
        self.assertEqual(room.get(0), ["kept"])

    def test_two_chats_with_their_own_names_do_not_mix(self):
        chat, garden = Room(self, 1), Room(self, 1, name="garden")
        garden.say(0, "put rose")
        stray = run(CLIENT, "--connect", garden.ports[0], "--exec", "put weed")
        self.assertEqual(stray.returncode, 1)
        self.assertIn("cluster", stray.stdout + stray.stderr)
        self.assertEqual((chat.get(0), garden.get(0)), ([], ["rose"]))
        garden.kill(0)
        self.assert_refused(self.alone("-i", 0, "-c", 1, "--data-dir", "synod-garden-data/0"), 3, "cluster")
        self.assert_refused(self.alone("-i", 0, "-c", 1, "--name", "../up"), 2, "--name needs")

    def test_in_memory_over_multicast(self):
        [port] = free_ports(1)
        room = Room(self, 3, "--sync", "none", "--transport", "multicast",
                    "--peers", ",".join([f"{multicast_group(port)}:{port}"] * 3))
        room.say(0, "put a")
        self.assertEqual(room.get(2), ["a"])
        self.assertFalse((self.folder / "synod-chat-data").exists())


class Durability(Case):
    def test_1000_acknowledged_puts_survive_the_death_of_all_servers(self):
        room, messages = Room(self, 3), [f"message {number}" for number in range(1000)]
        client = self.spawn(*room.client(0), stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        print(*("put " + each for each in messages), sep="\n", file=client.stdin, flush=True)
        answers = [client.stdout.readline().rstrip() for _ in range(1001)]
        room.kill(0, 1, 2)  # Right after the last acknowledgement, with the session still open.
        self.assertEqual(answers[1:], stored(*range(1, 1001)))
        room.start(0, 1, 2)
        for each in range(3):
            self.assertEqual(room.get(each), messages)

    def test_a_request_waits_for_the_founding(self):
        room = Room(self, 3)
        room.kill(0, 1, 2)
        room.start(0, options=["--fresh"])
        client = self.spawn(*room.client(0), "-v", "--exec", "put early",
                            stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        self.assertIn("open a session", client.stderr.readline())
        room.start(1, 2, options=["--fresh"])
        self.assertEqual(client.communicate(timeout=PATIENCE)[0].splitlines()[1:], stored(1))


class LongLeaderKills(Case):
    def test_retried_puts_take_effect_once_and_in_order(self):
        room, is_over, answers = Room(self, 3), threading.Event(), []
        with open(self.folder / "trace", "w", encoding="utf-8") as trace:
            client = self.spawn(*room.client(0, 1, 2), "-v", stdin=subprocess.PIPE,
                                stdout=subprocess.PIPE, stderr=trace)

        def put_until_over():
            client.stdout.readline()
            while not is_over.is_set():
                print("put", len(answers), file=client.stdin, flush=True)
                answers.append(client.stdout.readline().rstrip())

        putter = threading.Thread(target=put_until_over, daemon=True)
        putter.start()
        self.addCleanup(is_over.set)
        began = time.monotonic()
        for second in range(1, 11):
            time.sleep(max(0, began + second - time.monotonic()))  # The pace of the kills.
            leader = wait_until(lambda: self.leaders(room), "a leader")[0]
            # The client repeats a put only if its own server dies, and that one may never lead.
            victims = range(3) if second % 3 == 0 else [leader]
            room.kill(*victims)
            room.start(*victims)
        is_over.set()
        putter.join(PATIENCE)
        self.assertEqual(answers, stored(*range(1, len(answers) + 1)))
        for each in range(3):
            self.assertEqual(room.get(each), [str(number) for number in range(len(answers))])
        repeats = (self.folder / "trace").read_text().count(" again, ")
        print(f"{len(answers)} puts, {repeats} repeats, 10 kills in {time.monotonic() - began:.1f} s")
        self.assertGreater(repeats, 0)

    @staticmethod
    def leaders(room):
        for each in range(3):
            if (room.case.folder / f"stats-{each}").exists():  # Then it handles the signal.
                (room.case.folder / f"stats-{each}").unlink()
                room.servers[each].send_signal(signal.SIGUSR1)
                wait_until(lambda each=each: room.stats(each), "new figures")
        return [each for each in range(3) if room.stats(each).get("leader") == each + 1]


class LongAbsence(Case):
    """The chat itself grows, and so does its snapshot. The journal beside the snapshot does not."""
    CLIENTS, PUTS, BYTES = 25, 2000, 1000
    SEGMENT = 16 << 20

    def sizes(self, each, kind):
        sizes = []
        for path in (self.folder / f"synod-chat-data/{each}/journal").glob(kind + "-*"):
            try:
                sizes.append(path.stat().st_size)
            except FileNotFoundError:  # The server has just removed it.
                pass
        return sizes

    def test_50000_puts_with_a_server_away(self):
        room, clients, peak = Room(self, 3), [], 0
        room.kill(2)
        sent = [[f"{client}-{number}-".ljust(self.BYTES, "x") for number in range(self.PUTS)]
                for client in range(self.CLIENTS)]
        for number, messages in enumerate(sent):
            path = self.folder / f"commands-{number}"
            path.write_text("".join(f"put {each}\n" for each in messages))
            with open(path, encoding="utf-8") as commands:
                clients.append(self.spawn(*room.client(number % 2), stdin=commands,
                                          stdout=subprocess.DEVNULL))
        while any(client.poll() is None for client in clients):
            peak = max(peak, *(sum(self.sizes(each, "segment")) for each in (0, 1)))
            time.sleep(0.02)  # The pace of the samples.
        self.assertEqual([client.returncode for client in clients], [0] * self.CLIENTS)
        for each in (0, 1):
            wait_until(lambda each=each: len(self.sizes(each, "snapshot")) == 1, "one snapshot")

        began = time.monotonic()
        room.start(2)
        self.assertEqual(room.say(2, "put back"), stored(50_001))  # It has applied all before.
        seconds = time.monotonic() - began
        print(f"segments: at most {peak / 2**20:.1f} MiB; back after {seconds:.2f} s")
        self.assertLessEqual(peak, 3 * self.SEGMENT)
        self.assertLess(seconds, 5)
        chat = room.get(2)
        for client, messages in enumerate(sent):
            self.assertTrue([each for each in chat if each.startswith(f"{client}-")] == messages)


if __name__ == "__main__":
    unittest.main()
