"""The rows of width.py that time calls from another process."""
import csv
import json
from functools import partial

from width_etcd import Etcd
from width_rig import Cluster, Figure, Rig, Row, Speed, compare, processor_seconds, run, speed_in

KEYS_AIM = 1 / 0.85
KEYS_FOR_EACH_ORIGIN = 512
DEFAULT_ORIGINS = 4096
KEY_BYTES = 50  # What the manual promises.


def headline(interface: str, rig: Rig, callers: int) -> list[Figure]:
    cluster, etcd = Cluster(rig, "counter", tls=True), Etcd(rig, 8, tls=True)
    if interface == "http":
        body = json.dumps({"Add": {"amount": rig.random.randrange(100)}})
        own, control = rig.in_turns(lambda: cluster.post(body, "--keys", "--connections", callers),
                                    lambda: etcd.through_gateway(callers))
    else:
        connections, outstanding = (1, callers) if interface == "shared" else (callers, 1)
        own, control = rig.in_turns(
            lambda: cluster.load("--keys", "--connections", connections, "--outstanding", outstanding),
            lambda: etcd.through_grpc(connections, outstanding))
    print(f"  calls a second: Synod {1 / own.each:,.0f}, etcd {1 / control.each:,.0f}")
    return [*compare(own, control, 1 / 5), Figure("median ms", own.median * 1e3, control.median * 1e3, 1)]


def pass_keys(cluster: Cluster, count: int, *flags: str) -> None:
    cluster.load("--call", "put", "--bytes", 16, "--outstanding", 512, "--calls", count, *flags)


def keys(state: str, origins: int, rig: Rig, rooms: int) -> list[Figure]:
    """The room is smaller than by default, unless `origins` says otherwise, so that it fills in seconds."""
    smaller = ["--set", f"tuning.origins_max={origins}", "--set", "limits.members_max=4"]
    keyed, plain = (Cluster(rig, state, *smaller * (origins != DEFAULT_ORIGINS), tls=True) for _ in range(2))
    room = origins * KEYS_FOR_EACH_ORIGIN
    pass_keys(keyed, round(rooms * room * min(rig.scale, 1)), "--keys")
    pass_keys(plain, round(room * min(rig.scale, 1)))
    native = "--call", "put", "--outstanding", 512
    http = json.dumps({"row": rig.random.randrange(1000), "text": rig.random.randbytes(128).hex()}), "--connections", 50
    speeds = {"native": rig.in_turns(lambda: keyed.load(*native, "--keys"), lambda: plain.load(*native)),
              "HTTP": rig.in_turns(lambda: keyed.post(*http, "--keys"), lambda: plain.post(*http))}
    return [*(Figure(f"µs for each call, {name}", own.each * 1e6, control.each * 1e6, KEYS_AIM)
              for name, (own, control) in speeds.items()),
            Figure("keys held, beside the room", int(keyed.status(keyed.leader())["keys"]), room, 1)]


def keys_bytes(rig: Rig, rooms: int) -> list[Figure]:
    room, sizes = DEFAULT_ORIGINS * KEYS_FOR_EACH_ORIGIN, []
    for has_keys in True, False:
        cluster = Cluster(rig, "texts", count=1)
        pass_keys(cluster, round(rooms * room * min(rig.scale, 1)), *["--keys"] * has_keys)
        sizes.append(cluster.leader().memory() / 1e6)
    return [Figure("resident MB", sizes[0], sizes[1], 1 + room * KEY_BYTES / 1e6 / sizes[1])]


def large_outcome(rig: Rig, outstanding: int) -> list[Figure]:
    load = partial(Cluster(rig, "texts").load, "--call", "put", "--outstanding", outstanding)
    return compare(*rig.in_turns(partial(load, "--large-outcome", 64 << 10), load), 1)


def client(rig: Rig, outstanding: int) -> list[Figure]:
    cluster = Cluster(rig, "counter")
    command = rig.load_command(cluster.addresses(), "--outstanding", outstanding,
                               "--time", f"{rig.seconds * rig.rounds * 1000:.0f}ms")
    began = processor_seconds(cluster.nodes)
    outside = run(*command)
    middle = processor_seconds(cluster.nodes)
    inside = cluster.load_inside()
    own = (outside.processor + middle - began) / speed_in(outside.output).calls
    control = (processor_seconds(cluster.nodes) - middle) / inside.calls
    return [Figure("processor µs for each call", own * 1e6, control * 1e6, 2)]


def queries(rig: Rig, connections: int) -> list[Figure]:
    cluster = Cluster(rig, "texts")
    cluster.fill(1000, 256)
    load = partial(cluster.load, "--call", "ask", "--connections", connections)
    return compare(*rig.in_turns(load, partial(load, "--stale")))


def beside_texts(state: str, control_flags: list[str], rig: Rig, rows: int) -> list[Figure]:
    clusters = Cluster(rig, state), Cluster(rig, "texts", *control_flags)
    for cluster in clusters:
        cluster.fill(rows, 256)
    own, control = (partial(each.load, "--call", "put", "--rows", rows, "--connections", 50) for each in clusters)
    return compare(*rig.in_turns(own, control))


def tls(rig: Rig, size: int) -> list[Figure]:
    own, control = (partial(Cluster(rig, "texts", tls=each).load, "--call", "put", "--bytes", size, "--connections", 50)
                    for each in (True, False))
    return compare(*rig.in_turns(own, control))


def groups(rig: Rig, count: int) -> list[Figure]:
    machines, ordinary = Cluster(rig, "groups"), Cluster(rig, "counter")
    rig.synod("--admin", machines.leader().directory, "groups", "create", f"1..{count}", "counter", "copies", 3)
    return compare(*rig.in_turns(lambda: machines.load("--call", "group", "--rows", count, "--outstanding", 512),
                                 lambda: ordinary.load("--outstanding", 512)))


def store_writes(rig: Rig, connections: int) -> list[Figure]:
    rig.servers.found_cluster()
    etcd = Etcd(rig, 256, tls=False)

    def load() -> Speed:
        count = max(connections, round(20_000 * rig.seconds))
        row, = csv.DictReader(run("redis-benchmark", "-p", rig.servers.leader().port, "-c", connections, "-d", 256,
                                  "-t", "SET", "-n", count, "--csv").output.splitlines())
        return Speed(count, count / float(row["rps"]), float(row["p50_latency_ms"]) / 1e3,
                     float(row["max_latency_ms"]) / 1e3)
    return compare(*rig.in_turns(load, lambda: etcd.through_grpc(connections, 1)))


ROWS = {
    "etcd-native": Row(partial(headline, "native"), (50, 1000), "callers", "etcd through gRPC"),
    "etcd-shared": Row(partial(headline, "shared"), (50, 1000), "callers", "etcd through one connection of gRPC"),
    "etcd-http": Row(partial(headline, "http"), (50, 1000), "callers", "etcd through its gateway"),
    "etcd-store": Row(store_writes, (50, 500), "callers", "etcd through gRPC, without TLS"),
    "keys-memory": Row(partial(keys, "texts", 64), (1, 10), "small rooms", "no keys"),
    "keys-sqlite": Row(partial(keys, "sqlite", 32), (1, 10), "small rooms", "no keys"),
    "full-keys-memory": Row(partial(keys, "texts", DEFAULT_ORIGINS), (1, 10), "rooms", "no keys", is_long=True),
    "full-keys-sqlite": Row(partial(keys, "sqlite", DEFAULT_ORIGINS), (1, 10), "rooms", "no keys", is_long=True),
    "full-keys-bytes": Row(keys_bytes, (1, 10), "rooms", "no keys", is_long=True),
    "large-outcome": Row(large_outcome, (512, 5120), "outstanding", "only small outcomes"),
    "client": Row(client, (512, 5120), "outstanding", "512 outstanding in the leader's process"),
    "queries": Row(queries, (50, 500), "callers", "stale queries"),
    "sqlite": Row(partial(beside_texts, "sqlite", []), (5000, 50_000), "rows", "a state in memory"),
    "rocksdb": Row(partial(beside_texts, "rocksdb", []), (5000, 50_000), "rows", "a state in memory"),
    "verification": Row(partial(beside_texts, "texts", ["--without", "verification", "--without", "outcome_check"]),
                        (20_000, 200_000), "rows", "neither verification nor outcome_check"),
    "tls": Row(tls, (256, 2560), "bytes", "no TLS"),
    "groups": Row(groups, (10, 100), "groups", "an ordinary cluster"),
}
