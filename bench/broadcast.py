#!/usr/bin/env python3
"""Measures the atomic broadcast of examples/broadcast: two clients, two proposers, three acceptors and two
learners on this machine.

broadcast.py SYNOD-ABCAST SYNOD-BENCH-MULTICAST [TIMES]

Takes turns with a bare multicast sender and receiver of the same values. Prints medians and ranges.
"""
# The processes use multicast on the loopback interface, without journals. The script times a million values of 100
# bytes until both learners have printed all. The control runs with one value in a datagram, and with 32 KiB of values,
# as the clients pack them. It also times the example's scripts, and the pause in delivery after the leader is killed.
import os
import pathlib
import statistics
import subprocess
import sys
import time

if len(sys.argv) not in (3, 4):
    sys.exit(__doc__)
os.environ["SYNOD_ABCAST"] = os.path.abspath(sys.argv[1])
sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "tests/programs/broadcast"))
from processes import KIT, BroadcastCase, wait_until  # noqa: E402

VALUE_BYTES = 100  # With the newline.
BATCH = 32_768 // VALUE_BYTES  # What a client packs into one datagram.


class Run(BroadcastCase):
    def __enter__(self):
        self.setUp()
        return self

    def __exit__(self, *_):
        self.doCleanups()

    def size(self, file):
        return (self.folder / file).stat().st_size

    def leader(self):
        return wait_until(lambda: [name for name in ("proposer1", "proposer2")
                                   if self.log(name).endswith(": leads\n")], "a proposer leads")[0]

    def processor_seconds(self, name):
        return int(pathlib.Path(f"/proc/{self.processes[name].pid}/schedstat").read_text().split()[0]) / 1e9

    def bare(self, values, values_in_a_datagram):
        command = [sys.argv[2], self.group, self.ports["client"], values // values_in_a_datagram,
                   values_in_a_datagram * VALUE_BYTES]
        return values_in_a_datagram * float(subprocess.check_output(list(map(str, command))))


def rates(values=1_000_000):
    with Run() as run:
        single, packed = run.bare(values // 4, 1), run.bare(values, BATCH)
        for client in (1, 2):
            lines = (b"%d%0*d\n" % (client, VALUE_BYTES - 2, place) for place in range(values // 2))
            (run.folder / f"prop{client}").write_bytes(b"".join(lines))
        run.start_members()
        leader = run.leader()
        began = time.monotonic()
        for client in (1, 2):
            with open(run.folder / f"prop{client}", "rb") as lines:
                run.start("client", client, stdin=lines)
        wait_until(lambda: run.size("learn1") == run.size("learn2") == values * VALUE_BYTES, "all values")
        rate = values / (time.monotonic() - began)
        shares = {role: sum(run.processor_seconds(name) for name in run.processes if name.startswith(role))
                  for role in ("client", leader, "proposer", "acceptor", "learner")}
        run.expect_complete()
    return {"values a second": rate, "bare, one value in a datagram": single,
            "bare, 32 KiB in a datagram": packed, "ratio to the first": rate / single,
            "ratio to the second": rate / packed,
            **{f"ns of processor time a value, {'leader' if role == leader else role + 's'}":
               1e9 * seconds / values for role, seconds in shares.items()}}


def script_seconds(script, *arguments):
    """From the start of the first process to the end of the last one."""
    with Run() as run:
        began = time.monotonic()
        subprocess.run([KIT / script, KIT, *map(str, arguments)], cwd=run.folder, check=True,
                       env=dict(os.environ, SYNOD_CONFIG="paxos.conf"), stdout=subprocess.DEVNULL)
        took = time.monotonic() - began
        assert run.verdicts() == ["OK"] * 3
    return took


def longest_pause():
    with Run() as run:
        run.start_members()
        run.send(1, 2000, ["--rate", 1000])
        run.wait_for_values(500)
        run.kill(run.leader())
        size, grew, longest = run.size("learn1"), time.monotonic(), 0
        while run.processes["client1"].poll() is None:
            time.sleep(0.002)
            if run.size("learn1") != size:
                size, grew = run.size("learn1"), time.monotonic()
            longest = max(longest, time.monotonic() - grew)
        run.expect_complete()
    return longest


def main(times):
    runs = [{**rates(), "seconds of run.sh, 10,000 values": script_seconds("run.sh", 10_000),
             "seconds with two acceptors": script_seconds("run_2acceptor.sh", 10_000),
             "seconds with 30% loss, 1,000 values": script_seconds("run_loss.sh", 1000, 0.3),
             "seconds without a delivery after the leader is killed": longest_pause()} for _ in range(times)]
    for name in runs[0]:
        figures = [run[name] for run in runs]
        print(f"{name:55} {statistics.median(figures):12.2f}  ({min(figures):.2f} to {max(figures):.2f})")


main(int(sys.argv[3]) if len(sys.argv) == 4 else 5)
