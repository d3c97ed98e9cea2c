"""Real processes of synod-abcast, in a folder and a multicast group of their own."""
import json
import os
import pathlib
import signal
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from support.processes import PATIENCE, ProcessCase, free_ports, multicast_group, wait_until  # noqa: E402

PROGRAM = os.environ["SYNOD_ABCAST"]
KIT = pathlib.Path(__file__).resolve().parents[3] / "examples/broadcast"
ROLES = ("acceptor", "proposer", "learner", "client")


class BroadcastCase(ProcessCase):
    def setUp(self):
        super().setUp()
        self.processes = {}
        self.configure("multicast")

    def configure(self, transport):
        ports = free_ports(7)
        self.group = multicast_group(ports[0])
        self.ports = dict(zip(ROLES, ports))
        if transport == "tcp":
            roles = ["acceptor"] * 3 + ["proposer"] * 2 + ["learner"] * 2
            lines = ["transport tcp"] + [f"{role} 127.0.0.1 {port}" for role, port in zip(roles, ports)]
        else:
            lines = [f"{role}s {self.group} {port}" for role, port in self.ports.items()]
        (self.folder / "paxos.conf").write_text("\n".join(lines) + "\n")

    def begin_anew(self, transport="multicast"):
        self.kill(*self.processes)
        for file in self.folder.glob("*"):
            file.unlink()
        self.configure(transport)

    def start(self, role, *numbers, options=(), stdin=subprocess.DEVNULL):
        for number in numbers:
            name = f"{role}{number}"
            output = f"learn{number}" if role == "learner" else f"{name}.out"
            with open(self.folder / output, "wb") as out, open(self.folder / f"{name}.log", "wb") as log:
                self.processes[name] = self.spawn(PROGRAM, role, number, "--stats", f"{name}.json", *options,
                                                  stdin=stdin, stdout=out, stderr=log)

    def start_members(self, options=(), learners=(1, 2), durable=False):
        self.start("acceptor", 1, 2, 3, options=[*options, *(["--data-dir", "data"] if durable else [])])
        self.start("proposer", 1, 2, options=options)
        self.start("learner", *learners, options=options)
        self.wait_until_ready(*self.processes)

    def wait_until_ready(self, *names):
        for name in names:
            wait_until(lambda: ": ready\n" in self.log(name), f"{name} is ready")

    def send(self, number, values, options=()):
        """Starts a client. A number stands for so many values that name the client and their place."""
        if isinstance(values, int):
            values = [b"%d:%d" % (number, place) for place in range(values)]
        (self.folder / f"prop{number}").write_bytes(b"".join(value + b"\n" for value in values))
        with open(self.folder / f"prop{number}", "rb") as lines:
            self.start("client", number, options=options, stdin=lines)

    def status_of(self, name):
        return self.processes[name].wait(PATIENCE)

    def kill(self, *names):
        killed = [self.processes.pop(name) for name in names]
        for process in killed:
            process.kill()
        for process in killed:
            process.wait()

    def log(self, name):
        return (self.folder / f"{name}.log").read_text()

    def lines(self, file):
        return (self.folder / file).read_bytes().split(b"\n")[:-1]

    def stats(self, name):
        """Figures from after this call, or the last ones of a process that has ended."""
        file = self.folder / f"{name}.json"
        if self.processes[name].poll() is not None:
            return json.loads(file.read_text())
        for _ in range(2):  # The first write may have begun before the call.
            file.unlink(missing_ok=True)
            self.processes[name].send_signal(signal.SIGUSR1)
            wait_until(file.exists, f"{name} writes its figures")
        return json.loads(file.read_text())

    def wait_for_values(self, count, learner=1):
        wait_until(lambda: (self.folder / f"learn{learner}").read_bytes().count(b"\n") >= count,
                   f"learner {learner} has {count} values")

    def verdicts(self):
        done = subprocess.run([KIT / "check_all.sh"], cwd=self.folder, capture_output=True, text=True)
        self.checked = done.stdout
        return [line[4:] for line in done.stdout.splitlines() if line.startswith("  > ")]

    def expect_complete(self):
        """All clients end well, the checker agrees, and each client's values are in their order."""
        for name in [name for name in self.processes if name.startswith("client")]:
            self.assertEqual(self.status_of(name), 0, self.log(name))
        sent = [self.lines(file.name) for file in self.folder.glob("prop[0-9]")]
        for file in self.folder.glob("learn[0-9]"):
            self.wait_for_values(sum(map(len, sent)), file.name[-1])
        self.assertEqual(self.verdicts(), ["OK"] * 3, self.checked)
        learned = self.lines("learn1")
        for values in sent:
            own = set(values)
            self.assertTrue([value for value in learned if value in own] == values, "a client's order")
