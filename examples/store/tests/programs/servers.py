"""Starts nodes of the store, and Redis, for tests and benchmarks. SYNOD_STORE names the program."""
import os
import pathlib
import re
import shutil
import signal
import sys
import tempfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[4] / "tests"))
from resp import Connection
from support.processes import Process, free_ports, wait_until


class Server:
    """A process that serves clients at `port`."""

    def __init__(self, command, port, log, ready, executable=None):
        self.command, self.port, self.log_path, self.ready = command, port, log, ready
        self.executable, self.process = executable, None

    def start(self, **environment):
        self.process = Process(*self.command, executable=self.executable, log=self.log_path, environment=environment)
        self.process.wait_for(self.ready)

    def kill(self, how=signal.SIGKILL):
        """Returns the exit status."""
        process, self.process = self.process, None
        return process.stop(how)

    def log(self):
        return self.log_path.read_text(errors="replace") if self.log_path.exists() else ""

    def memory(self, field="VmRSS"):
        status = pathlib.Path(f"/proc/{self.process.pid}/status").read_text()
        return 1024 * int(re.search(field + r":\s+(\d+)", status)[1])

    def __call__(self, *words):
        """One command on a new connection."""
        with Connection(self.port) as connection:
            return connection(*words)


class Servers:
    """A context that kills its servers at the end, and fails if one has ended by itself."""

    def __init__(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="synod-store-"))
        self.addresses, self.nodes, self.others = {}, [], []

    def __enter__(self):
        return self

    def __exit__(self, *_):
        ended = [each.log() for each in self.nodes + self.others if each.process and each.kill() != -signal.SIGKILL]
        shutil.rmtree(self.folder)
        assert not ended, ended[0]

    def start_redis(self, *options):
        return self.start_other(["--save", "", *options], "Ready to accept")

    def start_sentinel(self, master):
        file = self.folder / f"sentinel-{master.port}.conf"
        file.write_text(f"sentinel monitor mymaster 127.0.0.1 {master.port} 1\n")
        return self.start_other([file, "--sentinel"], "+monitor master")

    def start_other(self, options, ready, program=None):
        # Debian's redis-server is a link to this program of redis-tools, which installs no service.
        program = program or shutil.which("redis-server") or shutil.which("redis-check-rdb")
        [port] = free_ports(1)
        command = ["redis-server", *options, "--bind", "127.0.0.1", "--port", port, "--dir", self.folder]
        self.others.append(Server(command, port, self.folder / f"{port}.log", ready, program))
        self.others[-1].start()
        return self.others[-1]

    def found_cluster(self, count=3, *options):
        """As start_cluster(), but the nodes do not first listen three seconds for an older cluster."""
        return self.start_cluster(count, *options, "--set", "founding_delay=100ms")

    def start_cluster(self, count=3, *options):
        """Returns the nodes once they all follow a leader. In `options`, {id} stands for each node's id."""
        self.addresses = {id: f"127.0.0.1:{port}" for id, port in enumerate(free_ports(count), 1)}
        for id in range(1, count + 1):
            self.start_node(id, *options, "--found", "automatically", *(["--found-alone"] if count == 1 else []))
        wait_until(lambda: all(" leads at " in node.log() for node in self.nodes), "a leader")
        return list(self.nodes)

    def start_node(self, id, *options):
        port, peer_port = free_ports(2)
        self.addresses.setdefault(id, f"127.0.0.1:{peer_port}")
        command = [os.environ["SYNOD_STORE"], "--id", id, "--clients", f"127.0.0.1:{port}", "--timeout", 50_000,
                   "--cluster", ",".join(f"{each}={address}" for each, address in self.addresses.items()),
                   "--data", self.folder / f"node-{id}", *(str(option).format(id=id) for option in options)]
        node = Server(command, port, self.folder / f"node-{id}.log", "serving clients")
        node.id = id
        self.nodes.append(node)
        node.start()
        return node

    def leader(self):
        def find():
            return [node for node in self.nodes if node.process and node("SYNOD", "LEADER") == f"leader={node.id}"]
        return wait_until(find, "a leader")[0]
