#!/usr/bin/env python3
"""Installs the Debian packages on machines of its own, and plays docs/how-to/deploy.md there.

usage: install_test.py FOLDER-WITH-PACKAGES

The machines have no systemd: the test notes what the page asks of it, and starts the unit's command as the unit's user.
It needs root, and ends with status 77 if it is skipped.
"""
import os
import pathlib
import re
import shlex
import sys

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(TOP / "tests"))
from support import machines  # noqa: E402

UNIT = "synod-calculator"
SYNOD = f"synod --admin /run/{UNIT}/admin.sock"


def block_with(page, words):
    blocks = re.findall(r"^```\w*\n(.*?)^```", (TOP / "docs/how-to" / page).read_text(), re.S | re.M)
    return next(block for block in blocks if words in block)


class Debian(machines.Machine):
    """Its changes to the system's files stay in its own memory."""

    def prepare(self):
        self.shell("""mount -t tmpfs none /run
                      for tree in etc usr var; do
                        own=/run/layers/$tree
                        mkdir -p $own/upper $own/work
                        mount -t overlay -o lowerdir=/$tree,upperdir=$own/upper,workdir=$own/work none /$tree
                      done
                      rm -f /etc/hosts /etc/resolv.conf
                      touch /etc/hosts /etc/resolv.conf""")

    def install(self):
        packages = [path for path in PACKAGES.glob("*.deb") if "-dev_" not in path.name]
        self.shell(shlex.join(["dpkg", "--install", "--no-triggers", "--force-unsafe-io", *map(str, packages)]))

    def set_up(self, number):
        commands = block_with("deploy.md", "systemctl enable")
        commands = re.sub(r"(node-|--id |\bid = )1\b", rf"\g<1>{number}", commands)
        asked = self.shell('systemctl() { echo "systemctl $*"; }\n' + commands)
        self.case.assertIn(f"systemctl enable --now {UNIT}\n", asked)
        self.boot()

    def boot(self):
        self.plug(True)
        unit = dict(re.findall(r"^(\w+)=(.*)$", self.shell(f"cat /usr/lib/systemd/system/{UNIT}.service"), re.M))
        user = unit["User"]
        folders = [f"/var/lib/{name}" for name in unit["StateDirectory"].split()] + [f"/run/{unit['RuntimeDirectory']}"]
        self.shell(f"install -d -o {user} -m 700 {' '.join(folders)}")
        options = self.shell(f"sed -n 's/^OPTIONS=//p' {unit['EnvironmentFile'].lstrip('-')} 2>/dev/null || true")
        command = unit["ExecStart"].replace("%S", "/var/lib").replace("%t", "/run").replace("$OPTIONS", options)
        self.node = self.spawn("env", "--chdir=/", "setpriv", "--reuid", user, "--regid", user, "--clear-groups",
                               *shlex.split(command), log=self.case.folder / f"{self.name}.log")
        self.node.wait_for("serving clients")

    def cut_power(self):
        self.plug(False)
        self.node.close()


class Install(machines.MachinesCase):
    def test_the_cluster_of_the_page_outlives_a_machine_an_address_and_the_name_server(self):
        *servers, desk = self.machines("abcd", Debian)
        a, b, c = servers
        for machine in (*servers, desk):
            machine.install()
        desk.shell(block_with("tls.md", "synod cert cluster"))
        for number, server in enumerate(servers, 1):
            server.set_up(number)
        export = re.search(r"^export SYNOD_ADMIN=.*\n", block_with("deploy.md", "systemctl enable"), re.M).group()
        a.shell(export + block_with("members.md", "synod found"))
        for server in servers:
            self.assertRegex(server.node.output(), r"listening for nodes at (\[::\]|0\.0\.0\.0):7101")
            self.assertRegex(server.shell("ss -Hltn sport = 7101"), r" (\*|0\.0\.0\.0):7101 ")
        ledger = machines.Ledger(desk, "synod-calculator", "client", "--connect", "a:7201,b:7201,c:7201",
                                 "--name", "sums", "--tls", "user-ann")
        ledger.add()

        a.cut_power()
        ledger.add()

        a.move_to("192.0.2.11")
        a.boot()
        b.cut_power()  # Every addition now needs a.
        ledger.add()
        b.boot()
        b.shell(f"{SYNOD} wait")

        self.names.stop()
        c.cut_power()
        ledger.add()
        c.boot()  # It can look no name up, so the others must call it.
        b.cut_power()
        ledger.add()
        for server in (a, c):
            self.assertEqual(server.node.stop(), 0)


if __name__ == "__main__":
    PACKAGES = pathlib.Path(sys.argv[1]).resolve()
    if os.geteuid() != 0:
        machines.skip("only root can install packages and add the unit's user")
    machines.main("mount -t tmpfs none /run; mkdir /run/upper /run/work; touch /run/file; chown 1 /run/file; "
                  "mount -t overlay -o lowerdir=/etc,upperdir=/run/upper,workdir=/run/work none /etc", arguments=[])
