"""What synod-console keeps across an exit and a kill, and which directories it refuses."""
import collections
import random
import re
import shutil
import time
import unittest

from session import Case, ask, kill, tell, values_in, wait_until

ON_DISK = "--data-dir d --trace off"


class Persistence(Case):
    def test_promise_acceptance_value_and_instance_survive_a_kill(self):
        console = self.open_console(ON_DISK)
        ask(console, "s 3; p 1 old")
        ask(console, "reset; c 3; p 2 new")
        kill(console)
        self.assertEqual(self.run_console("s 3; status", ON_DISK), [
            "Instance 2. A majority is 2 of 3.",
            "Server #1: up, promised 2.2, accepted Some(2.2, new), learned new.",
            "Server #2: up, promised 2.2, accepted Some(2.2, new), learned new.",
            "Server #3: up, promised 1.1, accepted None, learned new."])

    def test_a_lone_server_knows_the_value_from_its_own_disk(self):
        for options in (ON_DISK, "--trace off"):
            lines = self.run_console("s 3; p 1 a; c 1; c 2; c 3; r 2; q 2", options)
            self.assertEqual(lines[-1], "Server #2 Answer: a.")

    def test_without_a_directory_nothing_is_left(self):
        self.run_console("s 3; p 1 a", variables={"TMPDIR": str(self.folder)})
        self.assertEqual(list(self.folder.iterdir()), [])

    def test_a_copy_of_the_directory_works_on_another_transport(self):
        self.run_console("s 3; p 1 a", variables={"SYNOD_DATA_DIR": "d"})
        shutil.copytree(self.folder / "d", self.folder / "copy")
        lines = self.run_console("s 3; p 2 b", "--data-dir copy --trace off --transport memory")
        self.assertEqual(lines, ["proposal value `b` fail, `a` is chosen."])


class WrongDirectories(Case):
    def setUp(self):
        super().setUp()
        self.run_console("s 3; p 1 a; p 2 b", ON_DISK)
        self.servers = self.folder / "d/servers"

    def assert_refused(self, words, script="s 3; p 1 c"):
        self.assertEqual(self.run_console(script, ON_DISK, status=3), [])
        self.assertEqual(len(self.errors), 1)
        self.assertIn(words, self.errors[0])

    def test_another_number_of_servers(self):
        self.assert_refused("Run `start 3`", "s 5; p 1 c")
        self.assertEqual(self.run_console("s 3; q 1", ON_DISK), ["Server #1 Answer: a."])

    def test_a_directory_in_use(self):
        ask(self.open_console(ON_DISK + " --transport memory"), "s 3; q 1")
        self.assert_refused("another console uses")

    def test_a_lost_disk(self):
        shutil.rmtree(self.servers / "2")
        self.assert_refused("has forgotten its promises")

    def test_a_damaged_disk_stays_refused(self):
        segment = max((self.servers / "2").iterdir(), key=lambda file: file.stat().st_size)
        segment.write_bytes(segment.read_bytes().replace(b"1 a", b"1 z"))
        self.assert_refused("is damaged")
        self.assert_refused("is damaged")

    def test_the_disk_of_another_server(self):
        shutil.rmtree(self.servers / "2")
        shutil.copytree(self.servers / "1", self.servers / "2")
        self.assert_refused("d/servers/2")

    def test_the_disk_of_another_cluster(self):
        self.run_console("s 3", "--data-dir other")
        shutil.rmtree(self.servers / "2")
        (self.folder / "other/servers/2").rename(self.servers / "2")
        self.assert_refused("different clusters")

    def test_a_damaged_summary(self):
        summary = self.servers / "cluster"
        for damaged in (summary.read_text().replace("instance ", "instance 7"), "?"):
            summary.write_text(damaged)
            self.assert_refused("missing or damaged")

    def test_a_file_in_the_place_of_the_directory(self):
        shutil.rmtree(self.folder / "d")
        (self.folder / "d").touch()
        self.assert_refused("cannot open d")


class LongKills(Case):
    def test_200_races_that_end_in_a_kill(self):
        draw = random.Random(1)
        moments = collections.Counter()
        for round in range(200):
            # The delay stretches the race, so that the kill finds it in each of its phases.
            console = self.open_console(f"--data-dir {round} --seed {round} --delay 0-2")
            tell(console, "s 3; race 1 a 2 b 3 c; exit")
            before = [console.stdout.readline().rstrip("\n") for _ in range(draw.randint(1, 45))]
            before += kill(console)
            with self.subTest(round=round, before=before):
                moments[self.check_answers(f"--data-dir {round} --trace off", before, draw)] += 1
            shutil.rmtree(self.folder / str(round))
        print(dict(moments))
        self.assertEqual(len(moments), 4, "the kills missed a phase")

    def check_answers(self, options, before, draw):
        """Asks two different majorities, in two processes. Returns the phase of the kill."""
        a, b, c = draw.sample((1, 2, 3), 3)
        first = self.run_console(f"s 3; status; q 1; q 2; q 3; c {a}; p {b} later", options)
        second = self.run_console(f"s 3; c {b}; p {a} last; q {c} majority; r {b}; q 1; q 2; q 3", options)
        accepted = collections.Counter(re.findall(r"accepted Some\((\S+), (\w+)\)", "\n".join(first)))
        chosen = {value for (_, value), count in accepted.items() if count >= 2}
        value, *others = chosen | values_in(before + first + second)
        self.assertEqual(others, [], (value, first, second))
        self.assertEqual(second[1:], [f"Server #{id} Answer: {value}." for id in (c, 1, 2, 3)])
        return ("learned" if values_in(before) else "chosen" if chosen else
                "accepted by a minority" if accepted else "nothing accepted")

    def test_a_kill_during_the_first_start_leaves_a_usable_directory(self):
        draw = random.Random(2)
        unfinished = 0
        for round in range(40):
            directory = self.folder / str(round)
            console = self.open_console(f"--data-dir {round}")
            tell(console, "s 9")
            mark = directory / "servers.new" / str(draw.randint(1, 9))
            wait_until(lambda: mark.exists() or (directory / "servers").exists(), "a disk", pause=0)
            time.sleep(draw.random() / 1000)  # The moment of the kill.
            kill(console)
            unfinished += not (directory / "servers").exists()
            self.assertEqual(self.run_console("s 9; p 1 a", f"--data-dir {round} --trace off"),
                             ["proposal value `a` success."])
        self.assertGreater(unfinished, 0, "all kills came too late")


if __name__ == "__main__":
    unittest.main()
