#!/usr/bin/env python3
"""The parts of the judge that need no cluster: each verdict on a history, the bookkeeping, and files as bytes."""
import contextlib
import itertools
import pathlib
import random
import signal
import struct
import subprocess
import sys
import tempfile
import time
import unittest

import namespaces
import releases
from client import crc32c
from deadlines import Deadline, Span
from gray_failure import demand_rate
from history import History
from keys import Call, check_effects, check_races, check_repeats
from middlebox import Middlebox, Treatment
from stalled import demand_service
from story import Guilty, Verdict
from table import Harm, is_survived, may_need_recovery
from timekeeper import STALL_SECONDS, Timekeeper
from volume import BLOCK, Volume, writes_between

HERE = pathlib.Path(__file__).parent


def verdict_of(check, *arguments):
    try:
        check(*arguments)
    except Guilty as guilt:
        return guilt.verdict
    return None


class Keys(unittest.TestCase):
    QUEUED, CLAIMED = {"id": 1, "attempt": 0, "text": "a"}, {"id": 1, "attempt": 1, "text": "a"}

    def verdict(self, submitted=(QUEUED, QUEUED), claimed=(CLAIMED, None), finished=CLAIMED):
        calls = [Call("s", "Submit", {"text": "a"}, list(submitted)), Call("f", "Finish", self.CLAIMED, [finished]),
                 *(Call("c", "Claim", {}, [job]) for job in claimed)]
        return verdict_of(check_effects, calls) or verdict_of(check_repeats, calls)

    def test_each_verdict(self):
        second = self.CLAIMED | {"id": 2}
        self.assertIsNone(self.verdict())
        self.assertEqual(self.verdict(claimed=[self.CLAIMED, second]), Verdict.TWICE)
        self.assertEqual(self.verdict(claimed=[None]), Verdict.LOST)
        self.assertEqual(self.verdict(claimed=[second]), Verdict.SECOND_HISTORY)
        self.assertEqual(self.verdict(claimed=[self.CLAIMED, second | {"text": "b"}]), Verdict.UNWANTED)
        self.assertEqual(self.verdict(submitted=[self.QUEUED, self.QUEUED | {"id": 2}]), Verdict.OTHER_OUTCOME)
        self.assertEqual(self.verdict(finished=None), Verdict.OTHER_OUTCOME)

    def test_a_race_has_one_winner_and_only_its_job_exists(self):
        def race(first, second, claimed=(self.CLAIMED,)):
            calls = [Call("k", "Submit", {"text": text}, has_rival=True) for text in "ab"]
            for call, statuses in zip(calls, (first, second)):
                for status in statuses:
                    call.hear(status, self.QUEUED if status == 200 else {"fate": "did-not-happen"})
            calls += [Call(f"c{job['id']}", "Claim", {}, [job]) for job in claimed]
            return verdict_of(check_races, calls) or verdict_of(check_effects, calls)

        self.assertIsNone(race([200, 200], [422, 422]))
        self.assertEqual(race([200], [200]), Verdict.TWICE)
        self.assertEqual(race([200], [422, 200]), Verdict.TWICE)
        self.assertEqual(race([422], [422]), Verdict.OTHER_OUTCOME)
        self.assertEqual(race([200, 422], [422]), Verdict.OTHER_OUTCOME)
        self.assertEqual(race([200], [422], [self.CLAIMED, {"id": 2, "attempt": 1, "text": "b"}]), Verdict.UNWANTED)

    def test_only_a_late_repeat_with_a_dated_key_may_be_refused_and_no_refusal_denies_an_effect(self):
        def refusal(status, fate, outcomes=(self.QUEUED,), **traits):
            return verdict_of(Call("k", "Submit", {}, list(outcomes), **traits).hear, status, {"fate": fate})

        self.assertIsNone(refusal(503, "unknown"))
        self.assertIsNone(refusal(409, "unknown", may_be_forgotten=True))
        self.assertEqual(refusal(409, "unknown"), Verdict.OTHER_OUTCOME)
        self.assertEqual(refusal(409, "unknown", outcomes=(), may_be_forgotten=True), Verdict.OTHER_OUTCOME)
        self.assertEqual(refusal(422, "did-not-happen"), Verdict.OTHER_OUTCOME)
        self.assertEqual(refusal(409, "did-not-happen", may_be_forgotten=True), Verdict.FALSE_FATE)
        self.assertEqual(refusal(429, "did-not-happen"), Verdict.FALSE_FATE)


class Deadlines(unittest.TestCase):
    def verdict(self, *later_claims):
        """The first claim is for ten seconds, and has taken effect between the times 0 and 1."""
        deadline = Deadline(Span(0, 1), 10)
        return verdict_of(lambda: [deadline.see(Span(sent, answered), got) for sent, answered, got in later_claims])

    def test_only_what_is_certainly_early_or_late_is_guilty(self):
        self.assertIsNone(self.verdict((9, 10.1, True)))
        self.assertEqual(self.verdict((9, 9.9, True)), Verdict.EARLY)
        self.assertIsNone(self.verdict((12.9, 14, False), (20, 21, True)))
        self.assertEqual(self.verdict((13.1, 14, False)), Verdict.LATE)

    def test_only_an_outage_excuses_a_delay(self):
        self.assertIsNone(self.verdict((2, 5, False), (16.9, 17, False)))
        self.assertEqual(self.verdict((2, 5, False), (17.1, 17.2, False)), Verdict.LATE)
        self.assertEqual(self.verdict((2, 3.9, False), (13.1, 14, False)), Verdict.LATE)


class HonestCallers(unittest.TestCase):
    def test_only_the_whole_answer_is_service(self):
        self.assertIsNone(verdict_of(demand_service, "ann", 200, b'"xx"', "xx"))
        for status, body in (429, b'"xx"'), (200, b'"x'), (200, b'"x"'):
            self.assertEqual(verdict_of(demand_service, "ann", status, body, "xx"), Verdict.HONEST_REFUSED)


class Verdicts(unittest.TestCase):
    def setUp(self):
        self.history = History()

    def append(self, value, outcome):
        self.history.succeed(self.history.begin([1], value), {1: outcome}, "node 1")

    def read(self, values, *verdict):
        self.history.succeed(self.history.begin([1]), {1: values} if values else {}, "node 2", *verdict)

    def assert_verdict(self, verdict):
        self.assertEqual(self.history.guilt and self.history.guilt.verdict, verdict, self.history.guilt)

    def test_a_sound_history_passes(self):
        self.read([])
        self.append(10, [10])
        self.history.fail(self.history.begin([1], 11))
        self.history.give_up(self.history.begin([1], 12))
        self.append(13, [10, 13])
        self.read([10, 13])
        self.read([10, 13, 12])
        self.assert_verdict(None)

    def test_a_read_may_miss_what_is_acknowledged_meanwhile(self):
        slow = self.history.begin([1])
        self.append(10, [10])
        self.history.succeed(slow, {}, "node 2")
        self.assert_verdict(None)

    def test_a_read_lacks_an_acknowledged_entry(self):
        self.append(10, [10])
        self.append(11, [10, 11])
        self.read([10])
        self.assert_verdict(Verdict.LOST)

    def test_a_whole_list_is_missing(self):
        self.append(10, [10])
        self.read([])
        self.assert_verdict(Verdict.LOST)

    def test_an_outcome_lacks_an_acknowledged_entry(self):
        self.append(10, [10])
        self.append(11, [11])
        self.assert_verdict(Verdict.LOST)

    def test_an_outcome_lacks_its_own_entry(self):
        self.append(10, [])
        self.assert_verdict(Verdict.LOST)

    def test_an_entry_vanishes_that_was_only_read(self):
        self.history.give_up(self.history.begin([1], 10))
        self.read([10])
        self.read([])
        self.assert_verdict(Verdict.LOST)

    def test_an_entry_takes_effect_twice(self):
        self.append(10, [10])
        self.read([10, 10])
        self.assert_verdict(Verdict.TWICE)

    def test_two_nodes_acknowledge_different_entries_in_one_place(self):
        first, second = self.history.begin([1], 10), self.history.begin([1], 11)
        self.history.succeed(first, {1: [10]}, "node 1")
        self.history.succeed(second, {1: [11]}, "node 2")
        self.assert_verdict(Verdict.SECOND_HISTORY)

    def test_entries_change_places(self):
        self.append(10, [10])
        self.append(11, [10, 11])
        self.read([11, 10])
        self.assert_verdict(Verdict.SECOND_HISTORY)

    def test_an_entry_appears_before_it_is_sent(self):
        self.read([10])
        self.assert_verdict(Verdict.UNWANTED)

    def test_an_entry_appears_after_it_has_failed(self):
        self.history.fail(self.history.begin([1], 10))
        self.read([10])
        self.assert_verdict(Verdict.UNWANTED)

    def test_an_entry_fails_after_it_has_appeared(self):
        append = self.history.begin([1], 10)
        self.read([10])
        self.history.fail(append)
        self.assert_verdict(Verdict.UNWANTED)

    def test_a_recovery_excuses_only_earlier_failures(self):
        self.history.fail(self.history.begin([1], 10))
        self.history.note_recovery()
        self.history.fail(self.history.begin([1], 11))
        self.read([10])
        self.assert_verdict(None)
        self.read([10, 11])
        self.assert_verdict(Verdict.UNWANTED)

    def test_a_backup_lacks_an_entry(self):
        self.append(10, [10])
        self.read([], Verdict.INCOMPLETE_BACKUP)
        self.assert_verdict(Verdict.INCOMPLETE_BACKUP)

    def test_the_file_has_jepsens_form_and_no_process_goes_on_after_an_unknown_end(self):
        self.append(10, [10])
        self.history.give_up(self.history.begin([1], 11))
        self.history.succeed(self.history.begin([1, 2]), {1: [10, 11]}, "node 2")
        path = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "history.edn"
        self.history.save(path)
        lines = path.read_text().splitlines()
        for index, line in enumerate(lines):
            self.assertRegex(line, rf"^{{:index {index}, :time \d+, ")
        self.assertEqual([line.split(", ", 2)[2] for line in lines], [
            ":type :invoke, :process 0, :f :txn, :value [[:append 1 10] [:r 1 nil]]}",
            ':type :ok, :process 0, :f :txn, :value [[:append 1 10] [:r 1 [10]]], :node "node 1"}',
            ":type :invoke, :process 0, :f :txn, :value [[:append 1 11] [:r 1 nil]]}",
            ":type :info, :process 0, :f :txn, :value [[:append 1 11] [:r 1 nil]]}",
            ":type :invoke, :process 1, :f :txn, :value [[:r 1 nil] [:r 2 nil]]}",
            ':type :ok, :process 1, :f :txn, :value [[:r 1 [10 11]] [:r 2 []]], :node "node 2"}'])


class Bookkeeping(unittest.TestCase):
    def test_pairs_at_two_nodes(self):
        for first, second, of_three, of_five in (
                (Harm.ROT, Harm.ROT, True, True), (Harm.ROT, Harm.FORGETTING, True, True),
                (Harm.LOSS, Harm.LOSS, False, True), (Harm.LOSS, Harm.WRONG_STATE, False, True),
                (Harm.FORGETTING, Harm.FORGETTING, False, False), (Harm.FORGETTING, Harm.LOSS, False, False),
                (Harm.MEMBERS_CHANGE, Harm.LOSS, False, False), (Harm.MEMBERS_CHANGE, Harm.NONE, True, True),
                (Harm.MISSING_FILE, Harm.ROT, True, True), (Harm.MISSING_FILE, Harm.WRONG_STATE, False, True),
                (Harm.MISSING_FILE, Harm.LOSS, False, False), (Harm.FORGETTING, Harm.MISSING_FILE, False, False),
                (Harm.MISSING_FILE, Harm.MISSING_FILE, False, False)):
            blows = [(first, "a"), (second, "b")]
            self.assertEqual((is_survived(blows, 1), is_survived(blows, 2)), (of_three, of_five), blows)

    def test_only_damage_beyond_a_minority_may_need_a_recovery(self):
        self.assertTrue(may_need_recovery([(Harm.ROT, "a"), (Harm.LOSS, "b")], 1, needs_spare_vote=False))
        self.assertFalse(may_need_recovery([(Harm.ROT, "a"), (Harm.LOSS, "b")], 2, needs_spare_vote=False))
        self.assertFalse(may_need_recovery([(Harm.ROT, "a"), (Harm.NONE, "b")], 1, needs_spare_vote=False))
        self.assertTrue(may_need_recovery([(Harm.ROT, "a"), (Harm.NONE, "b")], 1, needs_spare_vote=True))


class Rates(unittest.TestCase):
    @staticmethod
    def judge(during, after, can_end=True):
        """The rate is 10 before the fault. The last of the rates during the fault stays."""
        rates = [itertools.repeat(10)]

        @contextlib.contextmanager
        def fault():
            rates.append(itertools.chain(during, itertools.repeat(during[-1])))
            yield
            rates.append(itertools.repeat(after))
        return demand_rate(lambda: next(rates[-1]), fault, can_end)

    def test_one_good_window_is_enough(self):
        self.assertIn("in window 3", self.judge([0, 2, 7, 0], after=10))

    def test_appends_that_complete_slowly_are_not_enough(self):
        for during, after, can_end in ([2, 5], 10, True), ([0], 0, True), ([5], 5, False):
            with self.assertRaises(Guilty) as caught:
                self.judge(during, after, can_end)
            self.assertEqual(caught.exception.verdict, Verdict.SLOW_SERVICE)

    def test_a_machine_that_is_as_slow_without_the_fault_is_excused(self):
        self.assertIn("without the fault", self.judge([3], after=4))


class Bytes(unittest.TestCase):
    def setUp(self):
        self.volume = Volume(pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "volume")
        self.file = self.volume.database / "file"
        self.old = bytes(BLOCK) + b"one two three"
        self.file.write_bytes(self.old)

    def write(self):
        earlier = self.volume.copy()
        self.file.write_bytes(bytes(BLOCK) + b"one TWO three")
        [write] = writes_between(earlier, self.volume.copy())
        return write

    def test_a_dropped_write_leaves_the_older_bytes_and_the_newer_time(self):
        write, modified = self.write(), self.file.stat().st_mtime_ns
        self.assertEqual((write.offset, write.old, write.new), (BLOCK + 4, b"two", b"TWO"))
        self.assertTrue(write.is_in(self.volume.copy()))
        write.drop()
        self.assertEqual((self.file.read_bytes(), self.file.stat().st_mtime_ns), (self.old, modified))
        self.assertFalse(write.is_in(self.volume.copy()))

    def test_one_bit_flips_among_the_written_bytes(self):
        self.write().flip_bit(random.Random(1))
        found = self.file.read_bytes()[BLOCK:]
        self.assertEqual((found[:4], found[7:]), (b"one ", b" three"))
        self.assertEqual((int.from_bytes(found[4:7]) ^ int.from_bytes(b"TWO")).bit_count(), 1)

    def test_a_rollback_brings_a_removed_file_back_with_its_inode(self):
        inode, image = self.file.stat().st_ino, self.volume.take_image("now")
        self.write()
        self.file.unlink()
        (self.volume.database / "later").touch()
        self.volume.roll_back(image)
        self.assertEqual(list(self.volume.database.iterdir()), [self.file])
        self.assertEqual((self.file.read_bytes(), self.file.stat().st_ino), (self.old, inode))

    def test_the_checksum_of_frames_has_the_standard_check_value(self):
        self.assertEqual(crc32c(b"123456789"), 0xE3069283)


class Computers(unittest.TestCase):
    # Each process says what it finds on its computer, and leaves a file in the memory.
    VISITS = """
import computer, subprocess
def visit(where, name):
    script = f"echo $(cat /proc/sys/kernel/random/boot_id) $(ls /dev/shm); touch /dev/shm/{name}"
    subprocess.run(where.command("sh", "-c", script), check=True)
here, there = computer.Computer(), computer.Computer()
visit(here, "a"), visit(there, "b"), visit(here, "c")
here.empty_memory(), visit(here, "d")
here.reboot(), visit(here, "e"), visit(there, "f")
"""

    def test_each_has_its_own_memory_and_boot(self):
        if refusal := namespaces.refusal():
            self.skipTest(refusal)
        command = [*namespaces.launcher(), sys.executable, "-Bc", self.VISITS]
        visits = [line.split() for line in subprocess.check_output(command, cwd=HERE, text=True).splitlines()]
        boots = [visit[0] for visit in visits]
        self.assertEqual([visit[1:] for visit in visits], [[], [], ["a"], [], [], ["b"]])
        self.assertEqual([boots.index(boot) for boot in boots], [0, 1, 0, 0, 4, 1])

    def test_only_releases_that_were_loaded_count_as_mixed(self):
        old, new = "--- sqlite 0\nthis process has SQLite 3.40.1\n", "this process has SQLite 3.54.1\n"
        self.assertEqual(releases.summary(releases.named_in([old, new, old])), "it mixed SQLite 3.40.1 and 3.54.1")
        self.assertIn("did not mix", releases.summary(releases.named_in([old, old])))


class Times(unittest.TestCase):
    def test_only_the_blocks_count_as_faults(self):
        keeper = Timekeeper()
        time.sleep(0.1)
        before = keeper.seconds
        with keeper.on_faults():
            time.sleep(0.1)
        self.assertTrue(0.1 <= keeper.share_on_faults * keeper.seconds <= keeper.seconds - before + 0.05)

    def test_a_judge_that_gets_no_processor_says_so(self):
        program = ("import time, timekeeper; keeper = timekeeper.Timekeeper(); print(flush=True); input(); "
                   "time.sleep(0.5); print(keeper)")
        with subprocess.Popen([sys.executable, "-Bc", program], cwd=HERE, text=True, stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE) as judge:
            judge.stdout.readline()
            judge.send_signal(signal.SIGSTOP)
            time.sleep(STALL_SECONDS + 0.2)
            judge.send_signal(signal.SIGCONT)
            self.assertIn("the judge itself was starved", judge.communicate("\n")[0])


class Connections(unittest.TestCase):
    SYN, ACK = 0x02, 0x10

    @staticmethod
    def packet(sequence, flags, content=b"", port=40000, to=2):
        return (bytes([0x45, *[0] * 8, 6, 0, 0, 192, 0, 2, 1, 192, 0, 2, to])
                + struct.pack("!HHIIBB6x", port, 7100, sequence, 900, 0x50, flags) + content)

    def box_that_has_lost(self, treatment):
        box = Middlebox()
        for to in 2, 3:
            box.handle(self.packet(2 ** 32 - 3, self.SYN, to=to))
        box.lose_connections(frozenset({(1, 2)}), treatment)
        return box

    def test_only_open_connections_on_the_named_links_are_forgotten(self):
        box = self.box_that_has_lost(Treatment.FORGOTTEN)
        self.assertIsNone(box.handle(self.packet(2 ** 32 - 2, self.ACK, b"beat")))
        for packet in (self.packet(2 ** 32 - 2, self.ACK, b"beat", to=3), self.packet(7, self.SYN),
                       self.packet(8, self.ACK, b"hello")):
            self.assertEqual(box.handle(packet), packet)

    def test_a_wedged_proxy_acknowledges_bytes_and_keep_alives_to_their_sender(self):
        box = self.box_that_has_lost(Treatment.SWALLOWED)
        for packet in self.packet(2 ** 32 - 2, self.ACK, b"beat"), self.packet(1, self.ACK):
            answer = box.handle(packet)
            self.assertEqual((answer[19], *struct.unpack_from("!HHII", answer, 20)), (1, 7100, 40000, 900, 2))
            for summed in answer[:20], answer[12:20] + struct.pack("!HH", 6, 20) + answer[20:]:
                self.assertEqual(sum(word for word, in struct.iter_unpack("!H", summed)) % 0xFFFF, 0)
        self.assertIsNone(box.handle(self.packet(2, self.ACK)))


if __name__ == "__main__":
    unittest.main()
