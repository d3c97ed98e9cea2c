#!/usr/bin/env python3
"""Compares the store with one Redis that syncs every write.

  store.py PROGRAM speed [REQUESTS [ROUNDS [GATHER]]]   redis-benchmark at three nodes and at Redis, in turns
  store.py PROGRAM memory [KEYS]                        bytes for each key, for several kinds of value
  store.py PROGRAM large [KEYS]                         a snapshot under writes, a restart and a new member
  store.py PROGRAM applications [MILLISECONDS [ROUNDS]] locks and jobs of BullMQ, at three nodes and at Redis, in turns
  store.py PROGRAM against OTHER [REQUESTS [ROUNDS]]    SET at the leaders of two programs, in turns
"""
# All nodes, Redis and the client share one machine and one disk. Three nodes sync each value where Redis does so once,
# so the result says little about nodes on separate machines.
#
# speed         runs redis-benchmark -c 50 -d 256 -r 100000 at one Redis with appendfsync always, at the leader and at a
#               follower. With -P 16, a run has five times as many requests. GATHER is the nodes' --gather.
# applications  runs 50 clients in one process of Node.js, in short windows.
# memory        divides the resident memory of a store of one node, and of a Redis without persistence, by the number of
#               keys, which have 16 bytes. The store's memory includes recent entries, which weigh more with few keys.
# large         uses values of 100 bytes. The restarted follower's files are probably still in the page cache. A start
#               also replays the entries since the last snapshot, which can have half its size, and then takes longer.
import concurrent.futures
import csv
import json
import os
import pathlib
import statistics
import subprocess
import sys
import time

sys.dont_write_bytecode = True
ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path[:0] = str(ROOT / "examples/store/tests/programs"), str(ROOT / "tests")
import npm
from resp import Connection, Error
from servers import Servers, wait_until


def benchmark(server, test, pipeline, requests):
    """Requests a second, and p99 in milliseconds."""
    command = f"redis-benchmark -p {server.port} -c 50 -d 256 -r 100000 -t {test} -P {pipeline} -n {requests} --csv"
    row, = csv.DictReader(subprocess.check_output(command.split(), text=True).splitlines())
    return float(row["rps"]), float(row["p99_latency_ms"])


def spread(ratios):
    return f"{statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})"


def speed(requests=200_000, rounds=5, gather=1000):
    with Servers() as servers:
        nodes, leader = servers.start_cluster(3, "--gather", gather), servers.leader()
        redis = servers.start_redis("--appendonly", "yes", "--appendfsync", "always")
        targets = [redis, leader, next(node for node in nodes if node is not leader)]
        print("| | Redis | p99 | leader | p99 | follower | p99 | leader / Redis |\n" + "|---" * 8 + "|")
        for test, pipeline in ("SET", 1), ("SET", 16), ("GET", 1), ("GET", 16):
            count = requests * (5 if pipeline > 1 else 1)
            runs = [[benchmark(target, test, pipeline, count) for target in targets] for _ in range(rounds)]
            medians = [[statistics.median(column) for column in zip(*each)] for each in zip(*runs)]
            ratios = [run[1][0] / run[0][0] for run in runs]
            print(f"| `{test}`{', `-P 16`' * (pipeline > 1)} |",
                  *(f"{rate / 1000:.0f} k/s | {p99:.1f} ms |" for rate, p99 in medians),
                  f"{spread(ratios)} |", flush=True)
        if servers.leader() is not leader:
            print("The leader changed, so repeat the run.")


def applications(milliseconds=700, rounds=7):
    packages = npm.install(ROOT / "examples/store/tests/programs/applications", ROOT / "build/bench-npm")
    with Servers() as servers:
        nodes, leader = servers.start_cluster(), servers.leader()
        redis = servers.start_redis("--appendonly", "yes", "--appendfsync", "always")
        ports = [each.port for each in (redis, leader, next(node for node in nodes if node is not leader))]
        command = ["node", ROOT / "bench/store_applications.js", *map(str, (milliseconds, rounds, *ports))]
        output = subprocess.check_output(command, env=os.environ | {"NODE_PATH": packages}, text=True)
        print("| 50 clients | Redis | leader | follower | leader / Redis | follower / Redis |\n" + "|---" * 6 + "|")
        for name, runs in map(json.loads, output.splitlines()):
            print(f"| {name} |", *(f"{statistics.median(rates):,.0f}/s |" for rates in zip(*runs)),
                  *(f"{spread([run[node] / run[0] for run in runs])} |" for node in (1, 2)))
        if servers.leader() is not leader:
            print("The leader changed, so repeat the run.")


def against(other, requests=20_000, rounds=15):
    with Servers() as ours, Servers() as theirs:
        ours.start_cluster()
        os.environ["SYNOD_STORE"] = other
        theirs.start_cluster()
        leaders = [ours.leader(), theirs.leader()]
        print("| | PROGRAM | OTHER | PROGRAM / OTHER |\n" + "|---" * 4 + "|")
        for pipeline in 1, 16:
            count, runs = requests * (5 if pipeline > 1 else 1), []
            for round in range(rounds):
                step = -1 if round % 2 else 1  # Each goes first equally often.
                runs.append([benchmark(leader, "SET", pipeline, count)[0] for leader in leaders[::step]][::step])
            print(f"| `SET`{', `-P 16`' * (pipeline > 1)} |",
                  *(f"{statistics.median(rates) / 1000:.0f} k/s |" for rates in zip(*runs)),
                  f"{spread([first / second for first, second in runs])} |", flush=True)
        if [ours.leader(), theirs.leader()] != leaders:
            print("A leader changed, so repeat the run.")


def fill(server, line, count):
    with subprocess.Popen(["redis-cli", "-p", str(server.port), "--pipe"], text=True, stdin=subprocess.PIPE,
                          stdout=subprocess.DEVNULL) as pipe:
        pipe.stdin.writelines(line.format(f"key:{number:012}") + "\n" for number in range(count))
    assert pipe.returncode == 0 and server("DBSIZE") == count


def memory(keys=10_000_000):
    pairs = lambda count: " ".join(f"{n} member:{n}" for n in range(count))
    print("| value | keys | Redis | store | ratio |\n|---|---|---|---|---|")
    for name, share, line in [
            ("a small number", 1, "SET {} 1"), ("16 bytes, with an expiry", 1, "SET {} " + "x" * 16 + " EX 9999"),
            ("256 bytes", 1, "SET {} " + "x" * 256), ("a hash of 5", 1, "HSET {} " + pairs(5)),
            ("a sorted set of 100", 40, "ZADD {} " + pairs(100)), ("a hash of 1000", 1000, "HSET {} " + pairs(1000)),
            ("a hash of 300", 100, "HSET {} " + pairs(300)),
            ("a set of 300 numbers", 10, "SADD {} " + " ".join(str(10**9 + n) for n in range(300))),
            ("a sorted set of 1000", 1000, "ZADD {} " + pairs(1000)), ("a list of 1000", 200, "RPUSH {} " + pairs(500))]:
        count, sizes = max(keys // share, 1), []
        with Servers() as servers:
            for server in servers.start_redis(), *servers.start_cluster(1):
                fill(server, line, count)
                sizes.append(server.memory() / count)
        print(f"| {name} | {count:,} | {sizes[0]:,.0f} B | {sizes[1]:,.0f} B | {sizes[1] / sizes[0]:.2f} |", flush=True)


def under_writes(node, what, action):
    """Prints how long `action` takes, and how long one client's writes take meanwhile."""
    times, began = [], time.monotonic()
    with Connection(node.port) as client, concurrent.futures.ThreadPoolExecutor() as threads:
        running = threads.submit(action)
        while not running.done() or not times:
            sent = time.monotonic()
            client("SET", f"key:{len(times):012}", "new")
            times.append(1000 * (time.monotonic() - sent))
    running.result()
    print(f"{what}: {time.monotonic() - began:.1f} s; {len(times)} writes meanwhile, "
          f"median {statistics.median(times):.1f} ms, longest {max(times):.0f} ms", flush=True)


def answers(node):
    try:
        return node("DBSIZE")
    except Error:
        return False


def large(keys=10_000_000):
    with Servers() as servers:
        nodes, began = servers.start_cluster(), time.monotonic()
        fill(servers.leader(), "SET {} " + "x" * 100, keys)
        leader = servers.leader()
        print(f"{keys:,} keys with {keys * 116 / 1e9:.2f} GB: filled in {time.monotonic() - began:.0f} s; "
              f"{leader.memory('VmHWM') / 1e9:.2f} GB of memory at most")
        under_writes(leader, "a snapshot at the leader", lambda: leader("SYNOD", "SNAPSHOT"))
        follower = next(node for node in nodes if node is not leader)
        follower.kill()
        under_writes(leader, "a follower's restart, until it answers",
                     lambda: (follower.start(), wait_until(lambda: answers(follower), "a read")))
        fourth = servers.start_node(4, "--join")
        under_writes(leader, "a new member, until it answers",
                     lambda: (leader("SYNOD", "MEMBER", "ADD", f"4={servers.addresses[4]}"),
                              wait_until(lambda: answers(fourth), "a read")))
        assert answers(follower) >= keys and answers(fourth) >= keys
        under_writes(leader, "FLUSHALL, and the seconds after it", lambda: (leader("FLUSHALL"), time.sleep(keys / 1e6)))
        print("leaders so far:", sum(node.log().count(f"node {node.id} leads") for node in servers.nodes))


if __name__ == "__main__":
    parts = {part.__name__: part for part in (speed, memory, large, applications, against)}
    if len(sys.argv) < 3 or sys.argv[2] not in parts or sys.argv[2:] == ["against"]:
        sys.exit(__doc__)
    os.environ["SYNOD_STORE"] = sys.argv[1]
    numbers = 4 if sys.argv[2] == "against" else 3
    parts[sys.argv[2]](*sys.argv[3:numbers], *map(int, sys.argv[numbers:]))
