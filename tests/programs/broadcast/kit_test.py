"""The scripts of examples/broadcast, as its README shows them."""
import os
import subprocess
import unittest

from processes import KIT, PATIENCE, BroadcastCase

COMPLETE = ["OK"] * 3
SAFE_BUT_STOPPED = ["OK", "OK", "Failed!"]


class KitCase(BroadcastCase):
    def play(self, script, *arguments):
        environment = dict(os.environ, SYNOD_CONFIG=str(self.folder / "paxos.conf"))
        done = subprocess.run([KIT / script, KIT, *map(str, arguments)], cwd=self.folder, env=environment,
                              capture_output=True, text=True, timeout=PATIENCE)
        self.assertEqual(done.returncode, 0, done.stderr)
        left = subprocess.run(["grep", "-lF", str(self.folder), *(f"/proc/{pid}/cmdline" for pid in
                               os.listdir("/proc") if pid.isdigit())], capture_output=True, text=True)
        self.assertEqual(left.stdout, "", "processes are left")
        self.assertEqual(len(self.lines("prop2")), arguments[0])
        return self.verdicts()


class Kit(KitCase):
    def test_run(self):
        self.assertEqual(self.play("run.sh", 10_000), COMPLETE)

    def test_two_acceptors(self):
        self.assertEqual(self.play("run_2acceptor.sh", 10_000), COMPLETE)

    def test_catch_up(self):
        self.assertEqual(self.play("run_catch_up.sh", 20_000), COMPLETE)

    def test_the_data_of_an_earlier_run_is_refused(self):
        (self.folder / "data/acceptor-1").mkdir(parents=True)
        done = subprocess.run([KIT / "run.sh", KIT, "1"], cwd=self.folder, capture_output=True, text=True,
                              env=dict(os.environ, SYNOD_DATA_DIR="data"))
        self.assertEqual((done.returncode, "an earlier run" in done.stderr), (3, True))

    def test_every_script_has_help(self):
        for script in set(KIT.glob("*.sh")) - {KIT / "kit.sh"}:
            done = subprocess.run([script, "--help"], cwd=self.folder, capture_output=True, text=True)
            self.assertEqual((done.returncode, bool(done.stdout)), (0, True), script)


class LongKit(KitCase):
    def test_over_tcp(self):
        self.configure("tcp")
        self.assertEqual(self.play("run.sh", 10_000), COMPLETE)
        self.assertEqual(self.play("run_2acceptor.sh", 10_000), COMPLETE)

    def test_one_acceptor_delivers_nothing(self):
        self.assertEqual(self.play("run_1acceptor.sh", 100), SAFE_BUT_STOPPED)
        self.assertEqual(self.lines("learn1") + self.lines("learn2"), [])

    def test_loss(self):
        for loss in (0.02, 0.1, 0.2, 0.3):
            self.assertEqual(self.play("run_loss.sh", 1000, loss), COMPLETE, loss)
        self.assertEqual(self.play("run_loss.sh", 1000, 1), SAFE_BUT_STOPPED, "the loss takes effect")

    def test_kills(self):
        self.assertEqual(self.play("run_kill.sh", 1000), COMPLETE)
        self.assertEqual(self.play("run_kill.sh", 1000, "leader"), COMPLETE)
        self.assertEqual(self.play("run_kill.sh", 1000, "2acceptors"), SAFE_BUT_STOPPED)


if __name__ == "__main__":
    unittest.main()
