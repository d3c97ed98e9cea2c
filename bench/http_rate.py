#!/usr/bin/env -S python3 -B
"""Compares durable appends over HTTP with those of the native client, and with etcd's HTTP gateway, in turns."""
# Each load puts 256 bytes under one key, from 50 connections to the leader of three nodes. The processor time is that
# of all three nodes, without the clients. It needs Debian's etcd-server and nghttp2-client.
import argparse
import base64
import json
import os
import pathlib
import re
import statistics
import subprocess
import sys
from typing import Callable, NamedTuple

from etcd import KEY, VALUE_BYTES, start_etcd  # It also puts the next module on the path.
from servers import Server, Servers, free_ports, wait_until  # type: ignore[import]

CLIENTS = 50


class Figures(NamedTuple):
    rate: float  # Appends a second.
    processor: float  # Microseconds for each.


class Ports(NamedTuple):
    native: int
    http: int


def start_synod(servers: Servers, program: str) -> Ports:
    """Returns the ports of the leader."""
    members = ",".join(f"{number}=127.0.0.1:{port}" for number, port in enumerate(free_ports(3), 1))
    ports = [Ports(*free_ports(2)) for _ in range(3)]
    for number, own in enumerate(ports, 1):
        command = [program, "--id", number, "--cluster", members, "--data", servers.folder / f"node-{number}",
                   "--found", "automatically",
                   "--clients", f"127.0.0.1:{own.native}", "--http", f"127.0.0.1:{own.http}"]
        servers.nodes.append(Server(command, own.native, servers.folder / f"node-{number}.log", "serving clients"))
        servers.nodes[-1].start()
    leader = wait_until(lambda: re.search(r"node (\d) leads", servers.nodes[0].log()), "a leader")
    return ports[int(leader[1]) - 1]


def load_over_http(url: str, body: dict[str, str], folder: pathlib.Path, each: int) -> float:
    """Returns the seconds that it took."""
    (folder / "body").write_text(json.dumps(body))
    report = subprocess.check_output(["h2load", "--h1", "-n", str(CLIENTS * each), "-c", str(CLIENTS), "-d",
                                      str(folder / "body"), "-H", "content-type: application/json", url], text=True)
    took = re.search(r"finished in ([\d.]+)(m?)s", report)
    if took is None or f" {CLIENTS * each} 2xx" not in report:
        sys.exit(f"some requests to {url} have failed:\n{report}")
    return float(took[1]) / (1000 if took[2] else 1)


def processor_seconds(nodes: list[Server]) -> float:
    rows = [pathlib.Path(f"/proc/{node.process.pid}/stat").read_text().rsplit(")")[-1].split() for node in nodes]
    return sum(int(row[11]) + int(row[12]) for row in rows) / os.sysconf("SC_CLK_TCK")


def measure(load: Callable[[], float], nodes: list[Server], requests: int) -> Figures:
    before = processor_seconds(nodes)
    seconds = load()
    return Figures(requests / seconds, (processor_seconds(nodes) - before) * 1e6 / requests)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="the path of synod-bench-http")
    parser.add_argument("etcd", help="the path of etcd 3.4")
    parser.add_argument("--requests", type=int, default=1000, help="of each client in each round")
    parser.add_argument("--rounds", type=int, default=5)
    options = parser.parse_args()
    put = {"key": KEY.decode(), "value": "x" * VALUE_BYTES}
    encoded = {name: base64.b64encode(text.encode()).decode() for name, text in put.items()}
    with Servers() as servers:
        own, etcd = start_synod(servers, options.program), start_etcd(servers, options.etcd)
        native = [options.program, "load", f"127.0.0.1:{own.native}", str(CLIENTS), str(options.requests)]
        loads = {
            "HTTP": (lambda: load_over_http(f"http://127.0.0.1:{own.http}/append", put, servers.folder,
                                            options.requests), servers.nodes),
            "native": (lambda: float(subprocess.check_output(native)), servers.nodes),
            "etcd's gateway": (lambda: load_over_http(f"http://127.0.0.1:{etcd}/v3/kv/put", encoded, servers.folder,
                                                      options.requests), servers.others)}
        rounds = [[measure(load, nodes, CLIENTS * options.requests) for load, nodes in loads.values()]
                  for _ in range(options.rounds)]
    print("| client | appends | processor time | HTTP / this |\n" + "|---" * 4 + "|")
    for place, name in enumerate(loads):
        rate = statistics.median(each[place].rate for each in rounds)
        processor = statistics.median(each[place].processor for each in rounds)
        ratios = [each[0].rate / each[place].rate for each in rounds]
        print(f"| {name} | {rate / 1000:.1f} k/s | {processor:.0f} µs |",
              f"{statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f}) |")


if __name__ == "__main__":
    main()
