"""How synod-console takes commands and options: piped, wrong, and on a terminal."""
import json
import os
import pty
import random
import select
import signal
import socket
import subprocess
import termios
import unittest

from session import ENVIRONMENT, PATIENCE, PROGRAM, Case, ask, wait_until

ALIVE = ["proposal value `fine` success."]


class BadInput(Case):
    def test_each_mistake_gets_one_line_and_changes_nothing(self):
        mistakes = {
            "Unknown command.": ["bogus", "starts 3", "p1 a", "\0", "\x1b[A"],
            "error: #0 is the client and takes no part.": ["q 0", "p 0 5", "c 0", "race 1 a 0 b"],
            "error: server id doesn't exist. Use an id from 1 to 3.": [
                "q 4", "p 99999999999999999999999 a", "r 4", "cut 1 4", "race 1 a 4 b"],
            "error: an argument is missing. Usage: ": [
                "start", "p", "p 1", "p 1  ", "q", "c", "r", "cut 1", "race", "race 1 a",
                "race 1 a 2 b 1", "trace"],
            "error: a number is expected. Usage: ": ["start x", "p x 1", "q -1", "q 1.5", "c #1"],
            "error: there are too many arguments. Usage: ": [
                "c 1 2", "cut 1 2 3", "heal 1", "exit now", "q 1 majority 2", "race" + " 1 a" * 257],
            "error: only `majority` can follow.": ["q 1 2"],
            "error: a link joins two different servers.": ["cut 2 2"],
            "error: the trace is either on or off.": ["trace maybe"],
            "error: servers have started already. Run `reset`": ["start 3", "start 5"],
            "error: server #3 is down. Run `restart 3` first.": ["c 3", "q 3", "p 3 a", "race 1 a 3 b"],
            "error: server #1 is up. Run `crash 1` first.": ["r 1"],
            "error: the value is too long.": ["p 1 " + "v" * 4097],
            "error: the line is too long.": ["p 1 " + "v" * 5_000_000]}
        pairs = [(line, error) for error, lines in mistakes.items() for line in lines]
        script = "s 3; c 3; " + "".join(line + "; " for line, _ in pairs) + "; # a comment; p 1 fine"
        self.assertEqual(self.run_console(script), ALIVE)
        self.assertEqual([told[:len(error)] for told, (_, error) in zip(self.errors, pairs)],
                         [error for _, error in pairs])
        self.assertEqual(len(self.errors), len(pairs))

    def test_before_the_start(self):
        script = "p 1 a; q 1; status; reset; s 0; s 65; s 99999999999999999999999; s 3; p 1 fine"
        self.assertEqual(self.run_console(script), ALIVE)
        self.assertEqual(self.errors, ["error: servers haven't started. Run `start N` first."] * 4 +
                         ["error: N must be from 1 to 64. Usage: start N"] * 3)

    def test_10000_random_bytes(self):
        for seed in range(5):
            noise = random.Random(seed).randbytes(10_000)
            lines = [line.strip(b" \t\r") for line in noise.split(b"\n")]
            wrong = [line for line in lines if line and not line.startswith(b"#")]
            self.assertEqual(self.run_console(b"s 3\n" + noise + b"\np 1 fine"), ALIVE)
            self.assertEqual(len(self.errors), len(wrong))
            self.run_console(noise, "--strict", status=1)

    def test_the_longest_value_and_control_characters(self):
        value = "v" * 4096
        self.assertEqual(self.run_console(f"s 3; p 1 {value}; reset; p 2 a\x1b[2J\0b"),
                         [f"proposal value `{value}` success.",
                          r"proposal value `a\x1b[2J\x00b` success."])

    def test_random_bytes_at_a_port_are_counted(self):
        console = self.open_console("--trace off --stats stats.json")
        ask(console, "s 3; q 1")
        with socket.create_connection(("127.0.0.1", self.port + 1)) as stranger:
            stranger.sendall(random.Random(1).randbytes(10_000))
            wait_until(lambda: json.loads((self.folder / "stats.json").read_text()).get("rejected"),
                       "the stranger is counted while the console waits for a command")
        self.assertEqual([ask(console, "p 1 fine")], ALIVE)


class Options(Case):
    def test_help_and_wrong_usage(self):
        self.assertIn("--html", "".join(self.run_console("", "--help")))
        for wrong in ("--bogus", "--timeout 0", "--timeout x", "--transport pigeon", "--base-port 70000",
                      "--trace", "--loss 2", "stray"):
            self.assertEqual(self.run_console("s 1; p 1 a", wrong, status=2), [])

    def test_strict_ends_at_the_first_mistake(self):
        self.assertEqual(self.run_console("s 3; q 4; p 1 a", "--strict", status=1), [])
        self.assertEqual(self.run_console("s 3; p 1 fine", "--strict --trace off"), ALIVE)

    def test_exec_takes_the_place_of_the_input(self):
        command = self.command("--trace off") + ["--exec", "start 3", "--exec", "propose 1 fine"]
        output = subprocess.check_output(command, input="q 1\n", text=True, env=ENVIRONMENT)
        self.assertEqual(output.splitlines(), ALIVE)

    def test_the_prompt_follows_all_lines_of_a_command(self):
        lines = self.run_console("s 3; p 1 fine", "--prompt")
        self.assertTrue(lines[0].startswith("Paxos> Paxos> Server #1 handle req: Propose"))
        self.assertEqual(lines[-2:], ALIVE + ["Paxos> "])

    def test_a_port_that_is_taken(self):
        with socket.create_server(("127.0.0.1", self.port + 2)):
            self.assertEqual(self.run_console("s 3; p 1 a", status=3), [])
        self.assertRegex("\n".join(self.errors), rf"\Aerror: .*:{self.port + 2}.*--base-port\.\Z")

    def test_files_that_cannot_be_written(self):
        for option in ("--html", "--stats"):
            self.assertEqual(self.run_console("s 3; p 1 a", f"{option} no/such/file", status=3), [])
            self.assertEqual(len(self.errors), 1)

    def test_the_stats_file_and_its_signal(self):
        console = self.open_console("--trace off --data-dir d --stats stats.json")
        ask(console, "s 3; p 2 a")
        console.send_signal(signal.SIGUSR1)
        self.assertEqual(ask(console, "q 1; exit"), "Server #1 Answer: a.")
        self.assertEqual(console.wait(), 0)
        stats = json.loads((self.folder / "stats.json").read_text())
        self.assertEqual([stats[name] for name in ("role", "ballot", "decided", "delivered", "fsyncs")],
                         ["console", "1.2", 1, 3, 9])  # Promise, acceptance and value at each server.
        self.assertEqual(stats["messages"]["prepare"], {"tx": 1, "rx": 2, "retx": 0, "lost": 0})


class Terminal(Case):
    def setUp(self):
        super().setUp()
        self.pid, self.terminal = pty.fork()
        if self.pid == 0:
            os.execve(PROGRAM, self.command("--trace off"), {**ENVIRONMENT, "TERM": "xterm"})
        self.addCleanup(os.close, self.terminal)
        self.screen = ""
        self.await_prompt()

    def is_editing(self):
        return not termios.tcgetattr(self.terminal)[3] & termios.ICANON

    def expect(self, text):
        while text not in self.screen:
            self.assertTrue(select.select([self.terminal], [], [], PATIENCE)[0], (text, self.screen))
            self.screen += os.read(self.terminal, 4096).decode()
        self.screen = self.screen.split(text, 1)[1]

    def await_prompt(self):
        self.expect("Paxos> ")
        wait_until(self.is_editing, "the editor takes the keys")

    def type(self, keys, answer="\n"):
        os.write(self.terminal, keys.encode())
        self.expect(answer)
        self.await_prompt()

    def end_with(self, key):
        os.write(self.terminal, key)
        return os.waitstatus_to_exitcode(os.waitpid(self.pid, 0)[1])

    def test_editing_history_and_completion(self):
        up, left, home, backspace = "\x1b[A", "\x1b[D", "\x01", "\x7f"
        self.type(f"tart 3{home}s\r")
        self.type(f"prop\t1 42{left}0\r", "proposal value `402` success.")
        self.type(f"{up}{backspace}7\r", "proposal value `407` fail, `402` is chosen.")
        self.assertEqual(self.end_with(b"\x04"), 0)

    def test_an_interrupt_restores_the_terminal(self):
        self.type("s 3\r")
        self.assertEqual(self.end_with(b"\x03"), -signal.SIGINT)
        self.assertFalse(self.is_editing())


if __name__ == "__main__":
    unittest.main()
