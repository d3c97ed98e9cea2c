#!/usr/bin/env -S python3 -B
"""Compares the writes of three nodes of the store with those of three nodes of etcd, in turns."""
# The load is SET of 256 bytes to one key, from 1 and 50 connections to the leader, and the same as Put through gRPC.
# It needs Debian's etcd-server and nghttp2-client.
import argparse
import csv
import http.client
import json
import os
import pathlib
import statistics
import subprocess
import sys
from typing import Any, NamedTuple

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "examples/store/tests/programs"))
from servers import Server, Servers, free_ports, wait_until  # type: ignore[import]  # noqa: E402

KEY = b"key:__rand_int__"  # That of redis-benchmark.
VALUE_BYTES = 256


class Figures(NamedTuple):
    rate: float  # Writes a second.
    tail: float  # The 99th percentile, in milliseconds.


def etcd_status(port: int) -> dict[str, Any]:
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=60)
    connection.request("POST", "/v3/maintenance/status", "{}")
    status: dict[str, Any] = json.load(connection.getresponse())
    connection.close()
    return status


def start_etcd(servers: Servers, program: str) -> int:
    """Returns the leader's client port. All settings but the addresses have their defaults."""
    ports = free_ports(6)
    peers = {f"etcd-{number}": f"http://127.0.0.1:{port}" for number, port in enumerate(ports[3:])}
    for port, (name, peer) in zip(ports, peers.items()):
        clients = f"http://127.0.0.1:{port}"
        command = [program, "--name", name, "--data-dir", servers.folder / name,
                   "--listen-client-urls", clients, "--advertise-client-urls", clients,
                   "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
                   "--initial-cluster", ",".join(f"{each}={url}" for each, url in peers.items())]
        servers.others.append(Server(command, port, servers.folder / f"{name}.log", "etcd Version"))
        servers.others[-1].start()
    wait_until(lambda: all("serving insecure client" in each.log() for each in servers.others), "etcd serves")
    leader = etcd_status(ports[0])["leader"]
    return int(next(port for port in ports[:3] if etcd_status(port)["header"]["member_id"] == leader))


def put_request() -> bytes:
    """A PutRequest in a frame of gRPC. The value's length is a varint of two bytes."""
    message = bytes([0x0a, len(KEY), *KEY, 0x12, VALUE_BYTES & 0x7f | 0x80, VALUE_BYTES >> 7]) + b"x" * VALUE_BYTES
    return b"\0" + len(message).to_bytes(4, "big") + message


def load_etcd(port: int, folder: pathlib.Path, clients: int, requests: int) -> Figures:
    body, log = folder / "put", folder / "puts.log"
    body.write_bytes(put_request())
    log.unlink(missing_ok=True)
    before = int(etcd_status(port)["header"]["revision"])
    subprocess.run(["h2load", "-n", str(requests), "-c", str(clients), "-d", body, f"--log-file={log}",
                    "-H", "content-type: application/grpc", "-H", "te: trailers",
                    f"http://127.0.0.1:{port}/etcdserverpb.KV/Put"], check=True, stdout=subprocess.DEVNULL)
    # gRPC reports an error with the status 200 too.
    written = int(etcd_status(port)["header"]["revision"]) - before
    if written != requests:
        sys.exit(f"etcd has taken {written} of {requests} writes")
    calls = [(int(row[0]), int(row[2])) for row in map(str.split, log.read_text().splitlines())]
    microseconds = max(began + took for began, took in calls) - min(calls)[0]
    return Figures(requests * 1e6 / microseconds, sorted(took for _, took in calls)[requests * 99 // 100] / 1000)


def load_store(port: int, clients: int, requests: int) -> Figures:
    command = f"redis-benchmark -p {port} -c {clients} -d {VALUE_BYTES} -t SET -n {requests} --csv"
    row, = csv.DictReader(subprocess.check_output(command.split(), text=True).splitlines())
    return Figures(float(row["rps"]), float(row["p99_latency_ms"]))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("store", help="the path of synod-store")
    parser.add_argument("etcd", help="the path of etcd 3.4")
    parser.add_argument("--requests", type=int, default=1000, help="of each client in each round")
    parser.add_argument("--rounds", type=int, default=5)
    options = parser.parse_args()
    os.environ["SYNOD_STORE"] = options.store
    with Servers() as servers:
        servers.start_cluster()
        store, etcd = servers.leader().port, start_etcd(servers, options.etcd)
        print("| clients | etcd | p99 | store | p99 | store / etcd |\n" + "|---" * 6 + "|")
        for clients in 1, 50:
            requests = clients * options.requests
            runs = [(load_etcd(etcd, servers.folder, clients, requests), load_store(store, clients, requests))
                    for _ in range(options.rounds)]
            medians = [[statistics.median(column) for column in zip(*each)] for each in zip(*runs)]
            ratios = [own.rate / other.rate for other, own in runs]
            print(f"| {clients} |", *(f"{rate / 1000:.1f} k/s | {tail:.1f} ms |" for rate, tail in medians),
                  f"{statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f}) |", flush=True)


if __name__ == "__main__":
    main()
