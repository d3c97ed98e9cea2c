"""The command synod and the three programs that share its functions: their spellings, text and fields."""
import ctypes
import json
import os
import pathlib
import re
import resource
import shutil
import signal
import subprocess
import tempfile
import unittest

PROGRAMS = pathlib.Path(os.environ["SYNOD_COMMAND"]).resolve().parent
STORED = pathlib.Path(__file__).resolve().parents[2] / "released/0.2/data"


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def call(self, program, *words, **options):
        done = subprocess.run([PROGRAMS / program, *words], cwd=self.folder, capture_output=True, text=True, **options)
        return done.returncode, done.stdout, done.stderr

    def fields(self, *words, program="synod", **options):
        status, out, err = self.call(program, "--json", *words, **options)
        self.assertEqual(err, "")
        fields = json.loads(out)
        self.assertEqual(fields["exit_status"], status)
        return fields

    def unpack(self, name):
        """The path of a stored journal."""
        shutil.unpack_archive(STORED / f"{name}.tar.xz", self.folder / name)
        return f"{name}/data"


class Spellings(Case):
    def test_each_mistake_is_named(self):
        for words, message in [
                ("synod status --nonsense", "unknown flag --nonsense"),
                ("synod status --admin", "--admin needs a node's directory or admin port"),
                ("synod --timeout 0 status", "--timeout needs a number of seconds from 1 to 36500, not `0`"),
                ("synod --days=x cert", "--days needs a number of days from 1 to 36500, not `x`"),
                ("synod restore", "recover needs a directory or a backup"),
                ("synod-journal", "a command is missing"),
                ("synod-journal check a", "there is no command `check`"),
                ("synod-journal verify a b", "verify needs one path, not 2"),
                ("synod-journal verify a --this-is-the-latest", "unknown flag --this-is-the-latest"),
                ("synod-journal adopt a --this", "unknown flag --this"),
                ("synod-journal adopt a --this-is-the-latest=no", "--this-is-the-latest takes no value"),
                ("synod-journal recover a --into", "--into needs one new directory"),
                ("synod-journal recover a --into b --into c", "--into needs one new directory, not `c`"),
                ("synod-replay --trace", "a recording is missing"),
                ("synod-replay a --last nan", "--last needs a number of seconds above 0"),
                ("synod-simulate 7", "unknown flag 7"),
                ("synod-simulate --until 1000000000001s", "--until needs a time")]:
            with self.subTest(words):
                status, out, err = self.call(*words.split())
                self.assertEqual((status, out), (2, ""))
                self.assertIn(message, err)

    def test_json_reports_a_mistake_before_it(self):
        for words in (["--nonsense", "--json"], ["--nonsense", "journal", "verify", "a", "--json"]):
            self.assertEqual(json.loads(self.call("synod", *words)[1])["result"], "error")

    def test_two_hyphens_end_the_flags(self):
        status, _, err = self.call("synod-replay", "--trace", "--last=0.5", "--", "-absent")
        self.assertEqual(status, 1)
        self.assertIn("synod: -absent: ", err)

    def test_help_may_come_before_or_after_a_verb(self):
        for words in ("-h journal", "journal --help", "help journal", "--help journal --timeout 5"):
            self.assertIn("synod journal verify", self.call("synod", *words.split())[1])

    def test_the_name_of_a_journal_may_begin_with_a_dash(self):
        (self.folder / "-data").mkdir()
        self.assertEqual(self.call("synod-journal", "verify", "-data"), (3, "", "-data: contains no journal\n"))

    def test_synod_needs_no_program_beside_it(self):
        alone = shutil.copy(PROGRAMS / "synod", self.folder)
        for words, status in (("simulate --entries 5", 0), ("journal verify absent", 3), ("replay absent", 1)):
            self.assertEqual(self.fields(*words.split(), program=alone)["exit_status"], status)


class Journals(Case):
    def test_the_text_is_the_same_in_all_three_forms(self):
        path = self.unpack("calculator-snapshot-stopped")
        status, text, _ = own = self.call("synod-journal", "inspect", path)
        self.assertEqual(self.call("synod", "journal", "inspect", path), own)
        fields = self.fields("journal", "inspect", path)
        self.assertEqual((status, fields["text"], fields["condition"]), (0, text, "whole"))
        self.assertIn("journal of node {node}, incarnation {incarnation}\n".format(**fields), text)
        self.assertIn("batch {last_batch}, durable at least up to batch {durable_batch}\n".format(**fields), text)
        self.assertIn("snapshot={file} round={round} bytes={bytes}\n".format(**fields["snapshots"][0]), text)

    def test_a_missing_snapshot_is_a_problem(self):
        path = self.unpack("calculator-snapshot-stopped")
        for snapshot in self.fields("journal", "verify", path)["snapshots"]:
            (self.folder / path / snapshot["file"]).unlink()
        fields = self.fields("journal", "verify", path)
        self.assertEqual((fields["result"], fields["condition"]), ("failed", "damaged"))
        self.assertEqual([each["what"] for each in fields["problems"]], ["missing, although the records need it"])

    def test_a_journal_that_cannot_be_written_can_be_read_and_recovered(self):
        def obey_permissions():
            drop_from_bounding_set, override_permissions = 24, 1  # PR_CAPBSET_DROP, CAP_DAC_OVERRIDE: for root.
            ctypes.CDLL(None).prctl(drop_from_bounding_set, override_permissions, 0, 0, 0)

        path = self.unpack("calculator-snapshot-stopped")
        subprocess.run(["chmod", "-R", "a-w", self.folder / path], check=True)
        control = subprocess.run(["tee", "-a", self.folder / path / "mark"], input=b"", capture_output=True,
                                 preexec_fn=obey_permissions)
        self.assertNotEqual(control.returncode, 0, "the journal can still be written")
        for words in (("journal", "verify"), ("journal", "inspect"), ("recover", "--into=new")):
            fields = self.fields(*words, path, preexec_fn=obey_permissions)
            self.assertEqual(fields["result"], "ok", fields["text"])
        (self.folder / path).chmod(0o700)  # Now `recover` gets the lock, but the files stay protected.
        (self.folder / path / "lock").unlink(missing_ok=True)
        fields = self.fields("recover", "--into=newer", path, preexec_fn=obey_permissions)
        self.assertEqual(fields["result"], "ok", fields["text"])

    def test_a_lost_report_is_named_and_keeps_the_status(self):
        path = self.unpack("calculator-snapshot-stopped")
        for flags in ((), ("--json",)):
            with open("/dev/full", "w") as full:
                done = subprocess.run([PROGRAMS / "synod", *flags, "journal", "verify", path], cwd=self.folder,
                                      stdout=full, stderr=subprocess.PIPE, text=True)
            self.assertEqual(done.returncode, 0, flags)
            self.assertIn("its report could not be written", done.stderr)

    def test_recover_lists_its_risks(self):
        fields = self.fields("recover", "--into=new", self.unpack("store-log-killed"))
        self.assertEqual(fields["risks"][0]["what"], "are not known to be committed")
        self.assertIn("- Rounds {first} to {last} {what}.".format(**fields["risks"][0]), fields["text"])
        self.assertIn("cluster {old_cluster_id} up to round {last_round}.".format(**fields), fields["text"])
        self.assertIn("\ncluster_id={cluster_id}\n".format(**fields), fields["text"])
        self.assertEqual(self.fields("journal", "verify", "new")["condition"], "whole")

    def test_a_path_that_looks_like_a_result_gives_no_field(self):
        self.assertEqual(set(self.fields("journal", "verify", "bad name")), {"exit_status", "result", "text"})


class Simulations(Case):
    def test_roles_give_another_run(self):
        def run(*words):
            return self.call("synod-simulate", "--entries", "3", "--faults", "none", "--trace", *words)[:2]
        self.assertNotEqual(run("--roles"), run())

    def test_each_printed_run_has_its_fields(self):
        for seeds in (1, 2):
            fields = self.fields("simulate", "--entries=10", "--seed=3", f"--seeds={seeds}")
            printed = re.findall(r"(?m)^seed (\d+) (.+?): (\d+) rounds.* hash (\w+)$", fields["text"])
            self.assertEqual(len(printed), seeds)
            self.assertEqual(fields["runs"], [{"seed": seed, "verdict": verdict, "rounds": int(rounds), "hash": digest}
                                              for seed, verdict, rounds, digest in printed])
        self.assertNotIn("runs", self.fields("simulate", "--entries=10", "--quiet"))

    def test_remarks_stay_off_standard_output_and_are_in_the_json(self):
        words = ("simulate", "--entries=5", "--until=1.5s", "--html=run.html")
        _, out, err = self.call("synod", *words)
        self.assertEqual(err, "wrote the diagram to run.html\n")
        self.assertEqual(self.fields(*words)["text"], out + err)


class Crash(Case):
    def test_json_still_answers(self):
        def limit():
            resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
            resource.setrlimit(resource.RLIMIT_CPU, (1, 60))

        fields = self.fields("simulate", "--seed=1", "--entries=10000000", "--faults=none", preexec_fn=limit)
        self.assertEqual((fields["result"], fields["exit_status"]), ("failed", 128 + signal.SIGXCPU))


class FailedCheck(Case):
    def test_json_still_answers(self):
        fields = self.fields("simulate", "--seeds=16", "--processes=16",
                             preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (4, 4)))
        self.assertEqual((fields["result"], fields["exit_status"]), ("failed", 134))
        self.assertIn("broken invariant: a pipe to a child", fields["text"])


if __name__ == "__main__":
    unittest.main()
