#!/usr/bin/env -S python3 -B
"""Measures three nodes of a bank whose state is in SQLite or RocksDB."""
# A transfer inserts a row, and changes two random accounts. The load is 64 clients in a fourth process, each with its
# own connection to the leader and one transfer outstanding. A run fails unless each node ends with all accounts, the
# same sum, and one row for each acknowledged transfer.
#
# `size` fills a database of each size, in MB, with incompressible accounts of 1000 bytes, and needs six times that much
# disk space. It does not empty the page cache.
#   restart      from the start of a process that was killed with SIGKILL until it has answered a linearizable read;
#                twice a follower, and once the leader
#   arrival      the same for a follower whose journal and database were deleted, until it also votes; the control is
#                cp and fsync of the filled database, without load. The bytes are write_bytes of the processes
#   peak memory  the highest VmHWM of a node's processes, including those of the filling; without the page cache
#
# `arrival` measures only that, for both followers, each right after its control.
#
# `writes` makes transfers between 10,000 small accounts: first of 256 bytes, then of 64, like those of the ledger.
#   beside the database  written_bytes of the node that writes most, in the second half of the run
#   from the start       the same for the whole run, with the zeros that the journal writes ahead at first
#   with the database    write_bytes of the process
#   largest journal      the space of its directory, including what is reserved, sampled every 50 ms
#
# `rate` takes turns with a control: the same transfers through one connection to SQLite, with a write-ahead log,
# synchronous = FULL, and a commit for each. Its rate depends on the time of a sync, and that of the cluster on the
# processors that all four processes share.
#
# `checksums` takes turns between two new clusters on SQLite: one whose pages have checksums, and one without.
import argparse
import os
import pathlib
import shutil
import signal
import statistics
import subprocess
import sys
import time

from disk_cluster import SETTINGS, Cluster, Failure, Node, bytes_in, files_in, wait_until

MIB = 1 << 20
ENTRY_BYTES = 256
LEDGER_ENTRY_BYTES = 64  # A transfer of examples/ledger with an id of 16 bytes, and names of 6.
FILLER_BYTES = 1000
FEW_ACCOUNTS = 10_000


def cluster_of(options: argparse.Namespace, accounts: int) -> Cluster:
    return Cluster(options.program, options.database, options.set, accounts)


def report(what: str, figure: float, unit: str = "") -> None:
    print(f"  {what}: {figure:.2f}{unit}")


def sync_files(directory: pathlib.Path) -> None:
    for path in files_in(directory):
        with open(path, "rb") as file:
            os.fsync(file.fileno())


def copy_database(source: Node, target: pathlib.Path) -> float:
    """The seconds of a plain copy with a sync."""
    shutil.rmtree(target, ignore_errors=True)
    began = time.monotonic()
    subprocess.run(["cp", "-r", "--reflink=never", source.database, target], check=True)
    sync_files(target)
    return time.monotonic() - began


def fill_and_seed(cluster: Cluster) -> float:
    """Fills the first node, and gives the others copies. Returns the mean seconds of a copy."""
    first, *others = cluster.nodes
    first.start()
    for node in others:
        node.start("--skip-openings", "--without", "outcome_check")  # Their states differ on purpose.
    cluster.wait_for_all()
    cluster.fill(FILLER_BYTES)
    for node in cluster.nodes:  # Or a new node would get the openings, and not a snapshot.
        node.read()
        if not (answer := node.tell("snapshot")).startswith("ok "):
            raise Failure(answer)
    for node in cluster.nodes:
        node.stop()
    sync_files(first.database)
    copies = [copy_database(first, node.database) for node in others]
    print(f"{sum(path.stat().st_size for path in files_in(first.database)) / 1e6:.0f} MB in {cluster.database}; "
          f"a plain copy takes {copies[0]:.2f} and {copies[1]:.2f} s")
    cluster.start()
    return statistics.mean(copies)


def time_restart(node: Node, role: str) -> float:
    journal = bytes_in(node.journal)
    rounds = [int(each.status()["round"]) for each in (*node.cluster.nodes, node)]
    node.kill()
    began = time.monotonic()
    node.start()
    wait_until(node.takes_part, "the node restarts", 0.005)
    started = time.monotonic() - began
    node.read()
    serves = time.monotonic() - began
    print(f"  a {role} with a journal of {journal / MIB:.0f} MiB, {max(rounds) - rounds[-1]} rounds behind, "
          f"takes part after {started:.2f} s, and answers a read after {serves:.2f} s")
    return serves


def time_arrival(node: Node) -> float:
    peers = [peer for peer in node.cluster.nodes if peer is not node]
    written = sum(peer.figure("io", "write_bytes") for peer in peers)
    node.start()
    began = time.monotonic()
    wait_until(node.takes_part, "the node arrives", 0.02)
    print(f"  a node without files takes part after {time.monotonic() - began:.2f} s")
    node.read()
    seconds = time.monotonic() - began
    if "installed r" not in node.log.read_text():
        raise Failure("the node has arrived without a snapshot")
    size = bytes_in(peers[0].database)
    written = sum(peer.figure("io", "write_bytes") for peer in peers) - written
    print(f"  bytes written meanwhile, to those of the database: {node.figure('io', 'write_bytes') / size:.2f} by it, "
          f"and {written / size:.2f} by its peers")
    return seconds


def measure_arrivals(options: argparse.Namespace) -> None:
    with cluster_of(options, options.megabytes * 10**6 // FILLER_BYTES) as cluster:
        fill_and_seed(cluster)
        for joiner in cluster.leader_first()[1:]:
            joiner.stop()
            copy = copy_database(joiner, cluster.folder / "copy")
            shutil.rmtree(cluster.folder / "copy")
            joiner.wipe()
            arrival = time_arrival(joiner)
            report(f"arrival in {arrival:.2f} s, to a plain copy in {copy:.2f} s", arrival / copy)
        cluster.check()


def measure_size(options: argparse.Namespace, megabytes: int) -> float:
    """Returns the seconds of the slowest restart."""
    with cluster_of(options, megabytes * 10**6 // FILLER_BYTES) as cluster:
        copy = fill_and_seed(cluster)
        full = cluster.finish_load(cluster.begin_load(ENTRY_BYTES, "--time", f"{options.seconds}s"))
        print(f"  at full speed: {full:.0f} transfers/s; from here on the clients offer {options.rate or 'as many'}")
        began = time.monotonic()
        for node in cluster.nodes:  # A slow follower does not slow the leader, and its backlog is no part of a restart.
            node.read()
        print(f"  all nodes have applied that after {time.monotonic() - began:.2f} s more")

        load = cluster.begin_load(ENTRY_BYTES, "--rate", options.rate)
        restarts = []
        for role, rank in (("follower", 1), ("follower", 2), ("leader", 0)):
            time.sleep(options.seconds / 10)
            restarts.append(time_restart(cluster.leader_first()[rank], role))
        load.terminate()
        report(f"slowest restart, at {cluster.finish_load(load):.0f} transfers/s", max(restarts), " s")

        joiner = cluster.leader_first()[2]
        load = cluster.begin_load(ENTRY_BYTES, "--rate", options.rate)
        joiner.kill()
        joiner.wipe()
        time.sleep(options.seconds / 10)
        arrival = time_arrival(joiner)
        load.terminate()
        report(f"arrival in {arrival:.2f} s, at {cluster.finish_load(load):.0f} transfers/s, to a plain copy",
               arrival / copy)

        cluster.check()
        for node in cluster.nodes:
            node.note_memory()
            report(f"peak memory of node {node.number}{', which arrived' * (node is joiner)}", node.memory_max / MIB,
                   " MiB")
        return max(restarts)


def measure_sizes(options: argparse.Namespace) -> None:
    restarts = [measure_size(options, megabytes) for megabytes in options.megabytes]
    for megabytes, restart in zip(options.megabytes[1:], restarts[1:]):
        print(f"a restart with {megabytes} MB, to one with {options.megabytes[0]} MB: {restart / restarts[0]:.2f}")


def measure_writes(options: argparse.Namespace) -> None:
    for entry_bytes in (ENTRY_BYTES, LEDGER_ENTRY_BYTES):
        with cluster_of(options, FEW_ACCOUNTS) as cluster:
            cluster.start()
            cluster.fill(0)
            written, journal = [], 0
            for _ in range(2):  # In the first half, the journal has no segments to reuse yet.
                load = cluster.begin_load(entry_bytes, "--count", options.entries // 2, "--clients", options.clients)
                while load.poll() is None:
                    journal = max(journal, *(bytes_in(node.journal) for node in cluster.nodes if node.status()))
                    time.sleep(0.05)
                rate = cluster.finish_load(load)
                cluster.check()
                written.append([int(node.status()["written_bytes"]) for node in cluster.nodes])
            entries = cluster.transfers * entry_bytes
            everything = max(node.figure("io", "write_bytes") for node in cluster.nodes)
            steady = max(end - middle for middle, end in zip(*written))
            print(f"{cluster.transfers} entries of {entry_bytes} bytes in {cluster.database}, "
                  f"from {options.clients} clients at {rate:.0f} a second")
            report("bytes written beside the database in the second half, to those of the entries",
                   2 * steady / entries)
            print(f"  from the start: {max(written[1]) / entries:.2f}; with the database: {everything / entries:.2f}")
            report("largest journal", journal / MIB, " MiB")


def measure_rate(options: argparse.Namespace) -> None:
    with cluster_of(options, FEW_ACCOUNTS) as cluster:
        cluster.start()
        cluster.fill(0)
        ratios, duration = [], f"{options.seconds}s"
        print(f"transfers of {LEDGER_ENTRY_BYTES} bytes a second")
        for repeat in range(options.repeats):
            local = cluster.spawn("local", "--database", cluster.folder / f"local-{repeat}", "--time", duration,
                                  "--accounts", FEW_ACCOUNTS, "--entry-bytes", LEDGER_ENTRY_BYTES)
            count, seconds = local.numbers()
            replicated = cluster.finish_load(cluster.begin_load(LEDGER_ENTRY_BYTES, "--time", duration))
            cluster.check()
            ratios.append(replicated * seconds / count)
            print(f"  local SQLite {count / seconds:.0f}, three nodes on {cluster.database} {replicated:.0f}: "
                  f"{ratios[-1]:.2f}")
        report("median ratio", statistics.median(ratios))


def rate_of_new_cluster(options: argparse.Namespace, has_checksums: bool) -> float:
    settings = [*options.set, f"sqlite.page_checksums={str(has_checksums).lower()}"]
    with Cluster(options.program, "sqlite", settings, FEW_ACCOUNTS) as cluster:
        cluster.start()
        cluster.fill(0)
        rate = cluster.finish_load(cluster.begin_load(LEDGER_ENTRY_BYTES, "--time", f"{options.seconds}s"))
        cluster.check()
        for node in cluster.nodes:
            with open(node.database / "bank", "rb") as file:
                if (file.read(21)[20] > 0) != has_checksums:  # The reserved bytes of a page.
                    raise Failure(f"the setting has not reached the database of node {node.number}")
        return rate


def measure_checksums(options: argparse.Namespace) -> None:
    ratios = []
    print(f"transfers of {LEDGER_ENTRY_BYTES} bytes a second")
    for repeat in range(options.repeats):
        order = (True, False) if repeat % 2 == 0 else (False, True)
        rates = {each: rate_of_new_cluster(options, each) for each in order}
        ratios.append(rates[True] / rates[False])
        print(f"  with checksums {rates[True]:.0f}, without {rates[False]:.0f}: {ratios[-1]:.3f}")
    report("median ratio", statistics.median(ratios))


def positive(text: str) -> int:
    if int(text) < 1:
        raise ValueError(text)
    return int(text)


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="the path of synod-bench-disk")
    parser.add_argument("database", choices=("sqlite", "rocksdb"))
    parser.add_argument("--set", action="append", default=[], metavar="KEY=VALUE", help="a setting of the nodes")
    kinds = parser.add_subparsers(required=True)
    size = kinds.add_parser("size", help="restarts, memory and a node that arrives")
    size.add_argument("megabytes", type=positive, nargs="+")
    size.add_argument("--seconds", type=positive, default=20, help="of full load before the first restart")
    size.add_argument("--rate", type=int, default=500, help="transfers a second afterwards; 0: full load")
    size.set_defaults(measure=measure_sizes)
    arrival = kinds.add_parser("arrival", help="a node that arrives, without load")
    arrival.add_argument("megabytes", type=positive)
    arrival.set_defaults(measure=measure_arrivals)
    writes = kinds.add_parser("writes", help="the bytes that a node writes, and the size of its journal")
    writes.add_argument("--entries", type=positive, default=1_500_000)
    writes.add_argument("--clients", type=positive, default=64)
    writes.set_defaults(measure=measure_writes)
    rate = kinds.add_parser("rate", help="transfers a second, against one local SQLite")
    rate.add_argument("--seconds", type=positive, default=5)
    rate.add_argument("--repeats", type=positive, default=5)
    rate.set_defaults(measure=measure_rate)
    checksums = kinds.add_parser("checksums", help="transfers a second, with and without SQLite's page checksums")
    checksums.add_argument("--seconds", type=positive, default=5)
    checksums.add_argument("--repeats", type=positive, default=5)
    checksums.set_defaults(measure=measure_checksums)
    return parser.parse_args()


def main() -> None:
    options = parse_options()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # So that it removes its files.
    print("settings:", *SETTINGS, *options.set)
    try:
        options.measure(options)
    except Failure as failure:
        sys.exit(f"failed: {failure}")


if __name__ == "__main__":
    main()
