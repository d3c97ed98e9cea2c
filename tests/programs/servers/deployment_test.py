#!/usr/bin/env python3
"""The calculator's files for systemd and Kubernetes, as far as they can be tried without either at work."""
import os
import re
import shlex
import shutil
import signal
import socket
import unittest

from programs import CALCULATOR, ROOT, SYNOD, Case
from support.processes import PATIENCE, free_ports

DEPLOY = ROOT / "examples/calculator/deploy"


class Unit(Case):
    def values(self, *keys):
        return re.findall(rf"(?m)^(?:{'|'.join(keys)})=(.*)$", (DEPLOY / "synod-calculator.service").read_text())

    def test_the_node_may_write_backups_but_no_start_depends_on_their_disk(self):
        backups = re.search(r'(?m)^#directory = "(.*backups)"', (DEPLOY / "config.toml").read_text())[1]
        name = os.path.basename(backups)
        # systemd requires the mounts of the first kind, and fails if it cannot look at a path of the second.
        self.assertNotIn(name, " ".join(self.values(r"\w+Directory", r"\w+Paths", r"Requires\w*", "After")))
        writable = " ".join(self.values("ReadWritePaths")).replace("%S", "/var/lib").split()
        self.assertIn(os.path.dirname(backups), writable)
        [creation] = (line for line in self.values(r"Exec\w+") if name in line)
        self.assertRegex(creation, r"^-\+timeout ")

    def test_a_reload_needs_only_a_shell(self):
        (self.folder / "sh").symlink_to(shutil.which("sh"))
        node = self.spawn("sleep", PATIENCE)
        done = self.call(*shlex.split(self.values("ExecReload")[-1]),
                         environment={"PATH": str(self.folder), "MAINPID": str(node.pid)})
        self.assertEqual((done.returncode, node.wait(PATIENCE)), (0, -signal.SIGHUP))


class Pods(Case):
    def mount_secret(self):
        """Makes the file as the StatefulSet says, and lays it out as the kubelet does."""
        stateful_set = (DEPLOY / "statefulset.yml").read_text()
        self.assertIn("- --tls=/secrets/sums.pem\n", stateful_set)
        self.assertEqual(self.call(SYNOD, *re.search(r"synod (cert .*)", stateful_set)[1].split()).returncode, 0)
        (self.folder / "secrets/..2027").mkdir(parents=True)
        (self.folder / "sums.pem").rename(self.folder / "secrets/..2027/sums.pem")
        (self.folder / "secrets/..data").symlink_to("..2027")
        (self.folder / "secrets/sums.pem").symlink_to("..data/sums.pem")
        (self.folder / "secrets/sums.pem").chmod(int(re.search(r"defaultMode: (\d+)", stateful_set)[1]))

    def test_the_nodes_of_the_compose_file_take_the_file_that_it_makes_once(self):
        compose = (DEPLOY / "compose.yml").read_text().replace("/secrets/", "")
        self.assertEqual(compose.count("build:"), 1)
        path = {"PATH": f"{os.path.dirname(SYNOD)}:{os.environ['PATH']}"}
        for _ in "first start", "second start":
            script = re.search(r"\[sh, -c, (.*)\]", compose)[1]
            self.assertEqual(self.call("sh", "-c", script, environment=path).returncode, 0)
        flags = re.findall(r"(?m)^    - (--(?:tls|cluster|clients)=\S+)", compose)
        self.assertEqual(len(flags), 3)
        [port] = free_ports(1)
        checked = self.call(CALCULATOR, "node", "--id=1", "--data=data", f"--listen=:{port}", "--check-config",
                            *(re.sub(r"sums-(\d)", r"127.0.0.\1", flag) for flag in flags))
        self.assertEqual(checked.returncode, 0, checked.stderr)

    def test_each_port_of_the_stateful_set_takes_both_families(self):
        try:
            socket.create_server(("::1", 0), family=socket.AF_INET6).close()
        except OSError:
            self.skipTest("this machine has no IPv6")
        hosts = dict(re.findall(r"- --(listen|clients|monitor)=(\S*):\d+", (DEPLOY / "statefulset.yml").read_text()))
        ports = {number: dict(zip(hosts, free_ports(3), strict=True)) for number in (1, 2)}
        members = ",".join(f"{number}=[::1]:{own['listen']}" for number, own in ports.items())
        self.mount_secret()
        for number, own in ports.items():
            node = self.spawn(CALCULATOR, "node", f"--id={number}", f"--cluster={members}", f"--data={number}",
                              f"--admin={number}.sock", "--found=automatically", "--set=founding_delay=0",
                              "--tls=secrets/sums.pem", log=self.folder / f"{number}.log",
                              *(f"--{flag}={hosts[flag]}:{port}" for flag, port in own.items()))
            node.wait_for("serving clients")
        self.assertEqual(self.call(SYNOD, "--admin=1.sock", "wait").returncode, 0)
        for port in ports[1].values():
            for host in "::1", "127.0.0.1":
                socket.create_connection((host, port), PATIENCE).close()


if __name__ == "__main__":
    unittest.main()
