"""The rows of width.py that time work on much data: snapshots, the feed, the tools and the compiler."""
import concurrent.futures
import contextlib
import json
import pathlib
import re
import signal
import time
from functools import partial
from http.client import HTTPConnection

from width_rig import ROOT, Cluster, Figure, Process, Rig, Row, Server, finish, processor_seconds, run, wait_until

TOOL_MEGABYTES = 100
FEED_ENTRY_BYTES = 32_000
RELEASE_0_4 = "10221981"
# Like the role `json` of synod-bench-width. Both begin and end with bytes of UTF-8.
JSON_IN_NODE = """
const bytes = fs.readFileSync(process.argv[1]), text = JSON.parse(bytes);
const seconds = work => { const began = performance.now(); work(); return (performance.now() - began) / 1000; };
const least = work => Math.min(...Array.from({length: 9}, () => seconds(work)));
console.log(least(() => JSON.parse(bytes)), least(() => Buffer.from(JSON.stringify(text))));
"""


def snapshot(state: str, count: int, call: list[str], aim_seconds: float, rig: Rig, megabytes: int) -> list[Figure]:
    """All nodes are asked for a snapshot at the same moment, as by their schedule."""
    cluster = Cluster(rig, state, count=count)
    cluster.fill(megabytes * 1000, 1000)
    wait_until(lambda: all("snapshot" not in cluster.status(node) for node in cluster.nodes), "the last snapshot")
    flags = [*call, "--rows", megabytes * 1000]
    control = cluster.load(*flags).longest
    with Process(*rig.load_command(cluster.addresses(), *flags), log=rig.folder / "load.log") as load:
        load.wait_for("measuring")
        with concurrent.futures.ThreadPoolExecutor() as threads:
            list(threads.map(lambda node: cluster.tell(node, "snapshot"), cluster.nodes))
        load.send_signal(signal.SIGINT)
        return [Figure("ms of the longest call", finish(load).longest * 1e3, control * 1e3, aim_seconds / control)]


def catching_up(rig: Rig, megabytes: int) -> list[Figure]:
    cluster = Cluster(rig, "texts")
    absent = next(node for node in cluster.nodes if node is not cluster.leader())
    absent.kill()
    control = cluster.fill(megabytes * 1000, 1000).seconds
    last, began = int(cluster.status(cluster.leader())["round"]), time.monotonic()
    absent.start()
    wait_until(lambda: int(cluster.status(absent)["round"]) >= last, "the node catches up")
    return [Figure("seconds", time.monotonic() - began, control)]


def bytes_read(node: Server) -> int:
    counts = dict(re.findall(r"(\w+): (\d+)", pathlib.Path(f"/proc/{node.process.pid}/io").read_text()))
    return max(int(counts["read_bytes"]), int(counts["rchar"]))


def follow(node: Server, after: int, count: int) -> None:
    with contextlib.closing(HTTPConnection("127.0.0.1", node.http, timeout=60)) as connection:
        connection.request("GET", f"/feed?after={after}")
        for line in connection.getresponse():
            count -= len(line) > FEED_ENTRY_BYTES
            if count == 0:
                return
    raise RuntimeError(f"the feed after round {after} has ended early")


def feed(rig: Rig, followers: int) -> list[Figure]:
    """The followers begin at even distances, and together read the log once."""
    cluster, each = Cluster(rig, "feed", count=1), max(1, round(4000 * min(rig.scale, 1)) // followers)
    entries, node = each * followers, cluster.leader()
    cluster.load("--call", "put", "--rows", 10, "--bytes", FEED_ENTRY_BYTES, "--calls", entries, "--outstanding", 8)
    costs = []
    for count in followers, 1:
        node.kill()  # Neither side may profit from what the node holds in memory.
        node.start()
        cluster.leader()
        before, began, share = bytes_read(node), time.monotonic(), entries // count
        with concurrent.futures.ThreadPoolExecutor(count) as threads:
            list(threads.map(partial(follow, node, count=share), range(0, entries, share)))
        costs.append((max(bytes_read(node) - before, 1) / entries, time.monotonic() - began))
    return [Figure("bytes read for each entry", costs[0][0], costs[1][0], 1.5),
            Figure("seconds", costs[0][1], costs[1][1])]


def piped(rig: Rig, command: list[object], lines: list[str], state: str, *call: object) -> list[Figure]:
    script, control = rig.folder / "script", Cluster(rig, state)
    script.write_text("".join(f"{line}\n" for line in lines))
    with script.open() as file:
        own = run(*command, stdin=file)
    load = rig.load_command(control.addresses(), *call, "--outstanding", 512, "--calls", max(len(lines) - 512, 1))
    return [Figure("seconds", own.seconds, run(*load).seconds, 3)]


def piped_calculator(rig: Rig, count: int) -> list[Figure]:
    program = rig.build / "examples/calculator/synod-calculator"
    command = [program, "client", "--connect", Cluster(rig, [program, "node"]).addresses()]
    return piped(rig, command, [f"add {rig.random.randrange(100)}" for _ in range(count)], "counter")


def piped_sql(rig: Rig, count: int) -> list[Figure]:
    program = rig.build / "examples/sql/synod-sql"
    command = [program, "--connect", Cluster(rig, [program, "node"]).addresses()]
    lines = [f"INSERT INTO texts VALUES ({row}, '{rig.random.randbytes(16).hex()}');" for row in range(count)]
    return piped(rig, command, ["CREATE TABLE texts (id INTEGER PRIMARY KEY, text);", *lines], "sqlite",
                 "--call", "put", "--rows", count, "--bytes", 32)


def tools(rig: Rig, megabytes: int) -> list[Figure]:
    """Linux counts the memory of this script into the peak of each child, also into that of the control."""
    cluster, backup = Cluster(rig, "pieces", count=1), rig.folder / "backup"
    cluster.fill(megabytes * 100, 10_000)
    node = cluster.leader()
    cluster.tell(node, "snapshot")
    rig.synod("--admin", node.directory, "backup", backup)
    node.kill(signal.SIGTERM)
    run("sync", "--file-system", backup)
    copy = run("sh", "-c", "cp -r --reflink=never backup copy && sync --file-system copy", cwd=rig.folder)
    usages = {name: rig.synod("journal", name, node.directory) for name in ("verify", "inspect")}
    usages["restore"] = rig.synod("restore", *backup.glob("backup-*"), "--into", rig.folder / "restored")
    return [*(Figure(f"MB of memory, {name}", usage.megabytes, copy.megabytes, TOOL_MEGABYTES / copy.megabytes)
              for name, usage in usages.items()),
            *(Figure(f"seconds, {name}", usage.seconds, copy.seconds, 3 if name == "restore" else None)
              for name, usage in usages.items())]


def large_json(rig: Rig, kilobytes: int) -> list[Figure]:
    figures, file = [], rig.folder / "text.json"
    for name, rare in ("ASCII", '"\n'), ("accents", "äé€"):
        words = ["".join(rig.random.choices("abcdefghijklmnopqrstuvwxyz" * 3 + rare, k=9)) for _ in range(1000)]
        text = " ".join(rig.random.choices(words, k=kilobytes * 100))
        file.write_text(json.dumps(text, ensure_ascii=False), encoding="utf-8")
        times = run(rig.program, "json", file).output.split(), run("node", "-e", JSON_IN_NODE, file).output.split()
        figures += [Figure(f"ms to {verb} {name}", float(own) * 1e3, float(control) * 1e3, 2)
                    for verb, own, control in zip(("read", "write"), *times)]
    return figures


def store_collections(rig: Rig, size: int) -> list[Figure]:
    servers = [*rig.servers.found_cluster(1), rig.servers.start_redis("--appendonly", "yes", "--appendfsync", "always")]
    figures, script, count = [], rig.folder / "script", round(50_000 * rig.seconds)
    for name, lines in (("hashes", "HSET h{0} field:{1} {2}\n"),
                        ("sets", "SREM s{0} member:{1}\nSADD s{0} member:{1}\n")):
        script.write_text("".join(lines.format(rig.random.randrange(20), rig.random.randrange(size), number)
                                  for number in range(count)))
        costs = []
        for server in servers:
            before = processor_seconds([server])
            with script.open() as file:
                run("redis-cli", "-p", server.port, "--pipe", stdin=file)
            costs.append((processor_seconds([server]) - before) * 1e6 / count / lines.count("\n"))
        figures.append(Figure(f"processor µs for each write, {name}", costs[0], costs[1], 2))
    return figures


def compiling(rig: Rig, kinds: int) -> list[Figure]:
    """The README's server, with that many kinds of entries."""
    source = re.findall(r"```cpp\n(.*?)```", (ROOT / "README.md").read_text(), re.DOTALL)[0]
    names = [f"Kind{number}" for number in range(1, kinds)]
    structs = "".join(f"struct {name} {{ int x; void serialize(auto& a) {{ a(x); }} }};\n" for name in names)
    source = source.replace("struct Counter", f"{structs}struct Counter")
    source = source.replace("variant<Add", "variant<" + ", ".join(["Add", *names]))
    (rig.folder / "server.cpp").write_text(source)
    run("git", "-C", ROOT, "archive", "--output", rig.folder / "old.tar", RELEASE_0_4, "core/include", "decorations")
    run("tar", "-xf", "old.tar", cwd=rig.folder)
    own, control = (run("g++", "-std=c++23", "-O2", "-w", "-DASIO_HAS_STD_ALIGNED_ALLOC=1", "-c", "server.cpp",
                        *(f"-I{each}" for each in (tree / "core/include", *tree.glob("decorations/*/include"))),
                        cwd=rig.folder).processor for tree in (ROOT, rig.folder))
    return [Figure("processor seconds", own, control, 2 / 3)]


ROWS = {
    "snapshot": Row(partial(snapshot, "texts", 3, ["--call", "put"], 0.05), (15, 150), "MB", "no snapshot"),
    "pieces": Row(partial(snapshot, "pieces", 1, ["--call", "ask", "--stale"], 0.01), (15, 150), "MB", "no snapshot"),
    "catching-up": Row(catching_up, (15, 150), "MB", "the appends that the node has missed"),
    "feed": Row(feed, (10, 100), "followers", "one follower"),
    "piped-calculator": Row(piped_calculator, (10_000, 100_000), "lines", "a client with 512 outstanding"),
    "piped-sql": Row(piped_sql, (3000, 30_000), "lines", "a client with 512 outstanding"),
    "tools": Row(tools, (25, 250), "MB", "cp and sync"),
    "json": Row(large_json, (1000, 10_000), "kB", "Node.js"),
    "store-collections": Row(store_collections, (100, 1000), "fields", "Redis, which syncs every write"),
    "compiling": Row(compiling, (1, 10), "kinds", "the headers of Synod 0.4", is_long=True),
}
