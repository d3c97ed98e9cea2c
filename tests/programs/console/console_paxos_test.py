"""What the servers of synod-console choose, and what the console tells about it."""
import json
import pathlib
import random
import re
import unittest

from session import TRANSPORTS, Case, ask, values_in

README = pathlib.Path(__file__).resolve().parents[3] / "examples/console/README.md"
OUTCOME = (r"proposal value `\w+` "
           r"(success\.|fail, `\w+` is chosen\.|undecided: no majority within \d+ ms\.)")


class Sessions(Case):
    def test_the_sample_session_on_each_transport(self):
        script = ("start 3; query 1; propose 2 42; crash 1; propose 3 1024; crash 2; propose 3 7; "
                  "restart 1; query 1; exit; query 1")
        for transport in TRANSPORTS:
            options = f"--data-dir {transport} --trace off --transport {transport} --timeout 300"
            self.assertEqual(self.run_console(script, options, status=1), [
                "Server #1 Answer: not learn yet.",
                "proposal value `42` success.",
                "proposal value `1024` fail, `42` is chosen.",
                "proposal value `7` undecided: no majority within 300 ms.",
                "Server #1 Answer: 42."])
            self.assertEqual(self.errors, [])

    def test_the_sessions_of_the_readme(self):
        sessions = re.findall(r"^\$ synod-console(.*?)\n(.*?)^```", README.read_text(), re.M | re.S)
        self.assertEqual(len(sessions), 4)
        for options, text in sessions:
            script = "; ".join(re.findall(r"^Paxos> (.*)", text, re.M))
            wanted = [line for line in text.splitlines() if not line.startswith("Paxos> ")]
            self.assertEqual(self.run_console(script, options, status=None), wanted)

    def test_short_forms_in_any_case_and_any_value(self):
        value = "Two  Words, ünï `99999999999`"
        lines = self.run_console(f"S 3; \tP  2   {value} \r; C 1; R 1; Q 1; QuErY 3 MAJORITY; X; q 1")
        self.assertEqual(lines, [f"proposal value `{value}` success.", f"Server #1 Answer: {value}.",
                                 f"Server #3 Answer: {value}."])

    def test_the_smallest_and_a_large_cluster(self):
        for servers in (1, 2, 16):
            lines = self.run_console(f"s {servers}; p 1 a; p {servers} b; q {servers}; quit; q 1")
            self.assertEqual(lines, ["proposal value `a` success.",
                                     "proposal value `b` fail, `a` is chosen.",
                                     f"Server #{servers} Answer: a."])

    def test_reset_forgets_the_value_at_every_server_but_keeps_the_numbers(self):
        lines = self.run_console("s 3; p 1 old; c 3; reset; q 1; q 2 majority; p 2 new; r 3; q 3; "
                                 "status")
        self.assertEqual(lines[1:7], [
            "Server #1 Answer: not learn yet.", "Server #2 Answer: no value is chosen.",
            "proposal value `new` success.", "Server #3 Answer: new.",
            "Instance 2. A majority is 2 of 3.",
            "Server #1: up, promised 3.2, accepted Some(3.2, new), learned new."])


class Trace(Case):
    def test_each_proposal_shows_all_phases_at_all_servers_and_nothing_else(self):
        for transport in TRANSPORTS:
            lines = self.run_console("s 3; p 2 42; p 2 7", f"--transport {transport}")
            end = lines.index("proposal value `42` success.")
            for part, seq, promise in ((lines[:end], "1.2", "None"), (lines[end:], "2.2", "Learned(42)")):
                wanted = [f"Server #{id} handle req: Learn {{ value: 42 }} from #2." for id in (1, 3)]
                for id in (1, 2, 3):
                    wanted += [f"Server #{id} handle req: Prepare {{ seq: {seq} }} from #2.",
                               f"Server #2 handle resp: Prepare({promise}) from #{id}.",
                               f"Server #{id} handle req: Accept {{ seq: {seq}, value: 42 }} from #2.",
                               f"Server #2 handle resp: Accept {{ seq: {seq} }} from #{id}."]
                self.assertCountEqual([each for each in part if re.search(r"from #[1-3]", each)], wanted)

    def test_the_trace_has_one_line_for_each_message_that_the_transport_delivers(self):
        lines = self.run_console("s 5; race 1 a 3 b 5 c", "-v")
        told = [found[1] + found[2] for line in lines
                if (found := re.fullmatch(r"Server #(\d) handle .* from #([1-5])\.", line))
                and found[1] != found[2]]
        received = [found[1] + found[2] for line in self.errors
                    if (found := re.search(r"node (\d) receives from (\d)", line))]
        self.assertEqual(told, received)

    def test_servers_that_are_down_or_cut_off_say_nothing_then_or_later(self):
        lines = self.run_console("s 5; c 4; cut 5 1; p 1 a; heal; trace off; r 4; trace on; p 2 b", "")
        end = lines.index("proposal value `a` success.")
        self.assertEqual([line for line in lines[1:end] if re.search("#[45]", line)], [])
        self.assertEqual([line for line in lines[end:] if "seq: 1.1" in line], [])


class Majorities(Case):
    def test_a_minority_chooses_nothing(self):
        lines = self.run_console("s 3; cut 1 2; cut 3 1; p 1 a; q 1 majority; p 2 b; q 1; heal; q 1",
                                 "--trace off --timeout 100", status=1)
        self.assertEqual(lines, ["proposal value `a` undecided: no majority within 100 ms.",
                                 "Server #1 Answer: undecided: no majority within 100 ms.",
                                 "proposal value `b` success.", "Server #1 Answer: not learn yet.",
                                 "Server #1 Answer: b."])

    def test_a_value_that_no_running_server_has_learned_is_adopted(self):
        lines = self.run_console("s 3; p 1 a; c 1; c 2; r 2; q 2; q 2 majority; p 3 b",
                                 "--trace off --loss-types commit=1")
        self.assertEqual(lines[1:], ["Server #2 Answer: not learn yet.", "Server #2 Answer: a.",
                                     "proposal value `b` fail, `a` is chosen."])

    def test_the_highest_accepted_number_wins_in_any_order_of_the_promises(self):
        # No Accept arrives, so each value stays at its proposer.
        self.run_console("s 5; c 2; c 3; p 1 low; c 1; r 3; p 3 middle; c 3; r 2; p 2 high",
                         "--data-dir d --loss-types 2A=1 --timeout 50", status=1)
        lines = self.run_console("s 5; c 4; c 5; p 1 new", "--data-dir d --trace off --delay 0-3")
        self.assertEqual(lines, ["proposal value `new` fail, `high` is chosen."])

    def test_a_server_with_an_old_number_jumps_past_the_refusal(self):
        lines = self.run_console("s 3; c 3; " + "q 1 majority; " * 20 + "c 1; r 3; p 3 a", "")
        self.assert_in_order(["Server #3 handle req: Prepare { seq: 1.3 } from #3.",
                              "Server #3 handle resp: Refuse { seq: 1.3, promised: 20.1 } from #2.",
                              "Server #2 handle req: Prepare { seq: 21.3 } from #3.",
                              "proposal value `a` success."], lines)

    def test_lost_requests_are_sent_again(self):
        lines = self.run_console("s 3; p 1 a; stats", "--trace off --loss-types 1A=1:first1,2A=1:first1")
        self.assert_in_order(["proposal value `a` success.", "prepare: sent 2, received 2, repeated 1",
                              "propose: sent 2, received 2, repeated 1"], lines)


class Races(Case):
    def test_races_are_duels_with_one_winner_that_can_be_any_server(self):
        winners, refusals = set(), 0
        for seed in range(30):
            lines = self.run_console("s 3; race 1 a 2 b 3 c", f"--transport memory --seed {seed}")
            (winner,) = values_in(lines)
            self.assertEqual(lines[-3:], [
                f"proposal value `{value}` " +
                ("success." if value == winner else f"fail, `{winner}` is chosen.") for value in "abc"])
            winners.add(winner)
            refusals += any("Refuse" in line for line in lines)
        self.assertEqual(winners, set("abc"))
        self.assertGreater(refusals, 0)

    def test_two_proposals_at_one_server(self):
        lines = self.run_console("s 3; race 1 a 1 b")
        self.assertEqual((len(lines), len(values_in(lines))), (2, 1))

    def test_a_seed_repeats_a_race_in_memory(self):
        first, second = (self.run_console("s 5; race 1 a 2 b 3 c 4 d", "--transport memory --seed 7")
                         for _ in range(2))
        self.assertEqual(first, second)


class Connections(Case):
    def sockets(self):
        """The connections to the five servers, by the system's own table."""
        rows = [row.split() for row in pathlib.Path("/proc/net/tcp").read_text().splitlines()[1:]]
        ports = {f"0100007F:{self.port + id:04X}" for id in range(1, 6)}
        return {(row[1], row[2]) for row in rows if row[2] in ports and row[3] == "01"}

    def test_each_pair_keeps_one_connection_and_makes_it_again_after_a_crash(self):
        console = self.open_console("--trace off")
        ask(console, "s 5; q 1")
        before = self.sockets()
        self.assertEqual(len(before), 10)
        for turn in range(100):
            ask(console, f"p {turn % 5 + 1} b")
        self.assertEqual(self.sockets(), before)
        ask(console, "c 2; r 2; p 2 c")
        after = self.sockets()
        self.assertEqual((len(after), len(after & before)), (10, 6))

    def test_stats_count_the_connections(self):
        lines = self.run_console("s 4; " + "p 1 a; p 4 b; " * 10 + "c 2; r 2; p 2 c; stats")
        # Six pairs, and three again for #2.
        self.assertIn("connections opened: 9 (--stats counts their 18 ends)", lines)

    def test_two_consoles_in_one_multicast_group_do_not_mix(self):
        first = self.open_console("--trace off --transport multicast")
        self.assertEqual(ask(first, "s 3; q 1"), "Server #1 Answer: not learn yet.")
        self.assertEqual(values_in(self.run_console("s 3; p 1 a", "--transport multicast")), {"a"})
        self.assertEqual(self.errors, [])
        self.assertEqual(ask(first, "p 2 b"), "proposal value `b` success.")

    def test_two_consoles_in_one_multicast_group_do_not_silence_each_other(self):
        consoles = [self.open_console("--trace off --transport multicast") for _ in range(2)]
        for console in consoles:
            ask(console, "s 3; q 1")
        for console in consoles * 10:
            self.assertEqual(ask(console, "reset; p 1 a"), "proposal value `a` success.")


class Diagram(Case):
    def moments(self):
        page = (self.folder / "run.html").read_text()
        timeline, _ = json.JSONDecoder().raw_decode(page, page.index('{"title":"synod-console"'))
        self.assertEqual([node["name"] for node in timeline["nodes"]], ["#1", "#2", "#3"])
        strings = timeline["strings"]
        return [(strings[row[1]], row[2], row[3], row[4], strings[row[6]]) for row in timeline["moments"]]

    def test_the_arrows_are_the_messages_of_the_trace(self):
        lines = self.run_console("s 3; cut 1 3; p 1 </script><b>; heal; c 2; p 3 b; r 2",
                                 "--html run.html --loss-types 2B=1:first1")
        moments = self.moments()
        told = [found.groups() for line in lines
                if (found := re.fullmatch(r"Server #(\d) handle \w+: (.*) from #([1-3])\.", line))
                and found[1] != found[3]]
        self.assertEqual([(str(node), text, str(peer)) for what, node, peer, _, text in moments
                          if what == "delivered"], told)
        ends = [each for each in moments if each[0] in ("delivered", "lost", "cut", "receiver-down")]
        self.assertCountEqual([each[3] for each in ends], [each[3] for each in moments if each[0] == "sent"])
        self.assertLessEqual({"lost", "cut", "receiver-down", "crashes", "starts", "promised", "accepted",
                              "chosen", "applied", "narration"}, {each[0] for each in moments})
        self.assertNotIn("</script><b>", (self.folder / "run.html").read_text())

    def test_a_signal_does_not_lose_the_diagram(self):
        console = self.open_console("--trace off --html run.html")
        ask(console, "s 3; p 1 a")
        console.terminate()
        self.assertEqual(console.wait(), -15)
        self.assertEqual(self.moments()[-1][4], "proposal value `a` success.")


class LongRandomSessions(Case):
    FAULTS = ("", "--loss 0.2", "--duplicate 0.3 --reorder 0.3", "--loss-types commit=0.8,2B=0.3")

    def script(self, draw, servers):
        up, ids = set(range(1, servers + 1)), range(1, servers + 1)
        for step in range(25):
            a, b = draw.sample(ids, 2)
            if a not in up:
                up.add(a)
                yield f"restart {a}"
                continue
            race = f"race {a} v{step}" + "".join(f" {id} v{step}at{id}" for id in sorted(up))
            command = draw.choice([f"p {a} v{step}", f"q {a}", f"q {a} majority", f"crash {a}", "heal",
                                   f"cut {a} {b}", race])
            if command.startswith("crash"):
                up.remove(a)
            yield command
        yield "; ".join([f"restart {id}" for id in ids if id not in up] + ["heal"])

    def test_each_instance_has_one_value_and_each_proposal_one_outcome(self):
        for seed in range(24):
            draw = random.Random(seed)
            servers, faults = draw.choice((3, 4, 5)), self.FAULTS[seed % 4]
            parts = ["; ".join(self.script(draw, servers)) + "; p 1 last" for _ in range(2)]
            script = f"s {servers}; " + "; reset; status; ".join(parts)
            options = f"--seed {seed} --timeout 150 --transport {TRANSPORTS[seed % 3]} {faults}"
            with self.subTest(script=script, options=options):
                instances = "\n".join(self.run_console(script, options, status=None)).split("Instance 2")
                self.assertEqual((self.errors, len(instances)), ([], 2))
                for commands, text in zip(parts, instances):
                    self.check(commands, text.splitlines(), must_decide=not faults)

    def check(self, commands, lines, must_decide):
        proposed = re.findall(r"\b(?:v\d\w*|last)", commands)
        outcomes = [line for line in lines if re.fullmatch(OUTCOME, line)]
        self.assertEqual([line.split("`")[1] for line in outcomes], proposed)
        self.assertLessEqual(len(values_in(lines)), 1)
        self.assertLessEqual(values_in(lines), set(proposed))
        if must_decide:
            self.assertNotIn("undecided", outcomes[-1])


if __name__ == "__main__":
    unittest.main()
