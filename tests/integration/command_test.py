#!/usr/bin/env python3
"""The command `synod`, and the commands that the operator's pages run on the cluster for practice."""
import os
import pathlib
import re
import socket
import socketserver
import tempfile
import threading
import unittest

from secure_cluster import ENVIRONMENT, SecureCluster, blocks_of
from support.processes import Process


class LongCommand(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(SecureCluster())

    def test_json_has_typed_fields(self):
        self.assertEqual(self.cluster.synod(1, "wait")["exit"], 0)
        status = self.cluster.synod(1, "status")
        self.assertEqual([status[key] for key in ("id", "cluster", "members", "stopped")], [1, "sums", [1, 2, 3], None])
        self.assertEqual([peer["id"] for peer in status["peers"]], [2, 3])
        self.assertIsInstance(status["log_digest"], str)
        own = self.cluster.synod(1, "members")["members"][0]
        self.assertEqual((own["address"], own["role"]), (f"127.0.0.1:{self.cluster[1].peer_port}", "voter"))
        self.assertEqual(self.cluster.synod(1, "cert", "check", "certs/user-ann")["certificates"][0]["user"], "ann")
        self.assertIn("no such directory", self.cluster.synod(1, "journal", "verify", "missing")["text"])

    def test_wrong_usage_has_status_2(self):
        for words in ([], ["stats"], ["status", "--nonsense"], ["--timeout", "0", "status"], ["members", "add"], ["cert"],
                      ["cert", "node", "certs", "0"], ["cert", "user", "certs", "../x"], ["leader", "\nsnapshot"]):
            self.assertEqual(self.cluster.synod(1, *words)["exit"], 2, words)

    def test_a_command_that_was_sent_but_not_answered_is_unknown(self):
        self.assertEqual(self.cluster.synod(9, "snapshot")["exit"], 1)
        with socket.socket(socket.AF_UNIX) as silent:
            silent.bind(str(self.cluster.folder / "9.sock"))
            silent.listen()
            self.assertEqual(self.cluster.synod(9, "snapshot", "--timeout", "1")["exit"], 3)

    def test_wait_fails_while_a_new_member_is_missing(self):
        self.assertEqual(self.cluster.synod(1, "members", "add", "4=127.0.0.1:1")["exit"], 0)
        self.assertRegex(self.cluster.synod(1, "wait", "--timeout", "1")["text"], "not healthy.*4")
        self.assertEqual(self.cluster.synod(1, "members", "remove", "4")["exit"], 0)

    def test_wait_fails_at_a_node_that_could_not_restart(self):
        self.cluster.shell("cp certs/node-2/* certs/node-3")
        self.cluster.wait_for_metric(3, "synod_certificate_renewal_failing")
        self.assertIn("must name node 3", self.cluster.synod(3, "wait", "--timeout", "1")["text"])

    def test_wait_fails_if_a_member_could_not_read_its_data(self):
        answers = {b"status\n": b"ok participation=active leader=1 status=leading\n", b"members\n": b"error\n",
                   b"versions\n": b"ok version=7/0 node1=7/1 node2=7/1,state-failed\n"}

        class Port(socketserver.StreamRequestHandler):
            def handle(self):
                self.wfile.write(answers[self.rfile.readline()])

        with socketserver.UnixStreamServer(str(self.cluster.folder / "8.sock"), Port) as server:
            threading.Thread(target=server.serve_forever).start()
            answer = self.cluster.synod(8, "wait", "--timeout", "1")
            server.shutdown()
        self.assertIn("node 2 could not read", answer["text"])

    def test_quorums_are_no_member(self):
        self.cluster.shell("export SYNOD_ADMIN=1.sock; synod wait; synod members quorums 2/2; synod wait")
        self.assertEqual(self.cluster.synod(1, "members")["quorums"], "2/2")
        self.cluster.shell("export SYNOD_ADMIN=1.sock; synod members quorums majority; synod wait")

    def test_restore_gives_the_new_cluster_id(self):
        with tempfile.TemporaryDirectory() as folder:
            backup = self.cluster.synod(1, "backup", folder)["backup"]
            self.assertRegex(self.cluster.synod(1, "restore", backup, "--into", "new")["cluster_id"], "^[0-9a-f]{16}$")

    def test_the_directory_of_a_backup_may_contain_spaces(self):
        for words in (["two  spaces"], ["not stale"], ["a b", "stale"]):
            backup = pathlib.Path(self.cluster.synod(1, "backup", *words)["backup"])
            self.assertTrue(backup.samefile(self.cluster.folder / words[0] / backup.name))
        for directory in ('a" "b', "a b\nsnapshot"):
            self.assertEqual(self.cluster.synod(1, "backup", directory)["exit"], 2)

    def assert_fields(self, words, **expected):
        answer = self.cluster.synod(1, *words)
        self.assertEqual({key: answer.get(key) for key in expected}, expected, answer)
        return answer

    def test_json_describes_backups_and_journals(self):
        backup = self.cluster.synod(1, "backup", self.enterContext(tempfile.TemporaryDirectory()))
        file, last, cluster = backup["backup"], backup["round"], self.cluster.synod(1, "status")["cluster_id"]
        self.assert_fields(["journal", "verify", file], node=1, cluster_id=cluster, last_round=last, condition="whole")
        self.assertIn(self.assert_fields(["restore", file], last_round=last)["next_round"], range(2 ** 40, 2 ** 48))
        self.assert_fields(["restore", file, "--into", "made", "--keep-rounds"], old_cluster_id=cluster,
                           last_round=last, next_round=last + 1)
        made = self.assert_fields(["journal", "inspect", "made"], node=1, condition="whole", origin=None, problems=None)
        self.assertEqual(made["last_batch"], int(re.findall(r"^batch=(\d+)", made["text"], re.M)[-1]))
        [snapshot] = made["snapshots"]
        self.assertEqual(snapshot["round"], last)

        self.cluster.shell("cp -r made copy")
        self.assert_fields(["journal", "verify", "copy"], origin="copy")
        self.assert_fields(["journal", "adopt", "copy"], exit=1, origin="copy", condition="whole")
        self.assert_fields(["journal", "adopt", "copy", "--this-is-the-latest"], exit=0, origin="adopted")

        self.cluster.shell(f"rm made/{snapshot['file']}")
        damaged = self.assert_fields(["journal", "verify", "made"], exit=1, condition="damaged")
        self.assertEqual([problem["file"] for problem in damaged["problems"]], [snapshot["file"]])

    def test_json_lists_simulated_runs(self):
        answer = self.cluster.synod(1, "simulate", "--seeds", "2", "--entries", "20")
        self.assertCountEqual([run["seed"] for run in answer["runs"]], ["1", "2"])
        for run in answer["runs"]:
            self.assertRegex(answer["text"], "seed {seed} {verdict}: {rounds:d} rounds.* hash {hash}\n".format(**run))

    def test_help_manual_and_completion_know_the_commands(self):
        for how in ("help", "help leader", "leader --help", "manual"):
            self.assertIn("leader transfer N", self.cluster.shell(f"synod {how}"))
        script = 'eval "$(synod completion)"; COMP_WORDS=(synod --admin x members re) COMP_CWORD=4; _synod synod re; echo ${COMPREPLY[@]}'
        self.assertEqual(self.cluster.shell(script), "remove replace\n")


class LongOperation(unittest.TestCase):
    def test_the_pages_work_as_printed(self):
        blocks = [block for page in ("deploy.md", "members.md", "upgrade.md", "recover.md") for block in blocks_of(page)]
        script = re.sub(r"^(.*)  # prints (.*)$", r'said=$(\1); test "$said" = "\2"', "".join(blocks), flags=re.M)
        script = "break() { exit 1; }\n" + script
        ip = "127.{}.{}.{}".format(*(os.getpid() + 2**16).to_bytes(3, "big"))  # The pages have fixed ports.
        with tempfile.TemporaryDirectory() as folder:
            with Process("bash", "-exo", "pipefail", "-c", script, cwd=folder, env=ENVIRONMENT | {"ip": ip},
                         group=True) as shell:
                status = shell.wait(280)
            self.assertEqual(status, 0, "".join(log.read_text() for log in pathlib.Path(folder).glob("*.log")))


if __name__ == "__main__":
    unittest.main()
