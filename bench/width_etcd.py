"""Three nodes of etcd and their loads, as the control of some rows of width.py."""
# The load through the gateway comes from the same code as that of Synod's port for HTTP. The load through gRPC comes
# from h2load, which is written in C++ too, and sends a message that is encoded only once.
import base64
import contextlib
import json
import pathlib
import ssl
import statistics
import time
from http.client import HTTPConnection, HTTPSConnection
from typing import Any

from width_rig import Process, Rig, Speed, free_ports, run, wait_until


def field(number: int, content: bytes) -> bytes:
    """In the encoding of Protobuf, for up to 16 KiB."""
    size = len(content)
    return bytes([number << 3 | 2, *([size] if size < 128 else [size & 127 | 128, size >> 7])]) + content


class Etcd:
    """All settings but the addresses and certificates have their defaults. Each call puts one value under one key."""

    def __init__(self, rig: Rig, value_bytes: int, tls: bool) -> None:
        self.rig, self.key, self.value = rig, b"counter", rig.random.randbytes(value_bytes)
        self.origin = "https://127.0.0.1" if tls else "http://127.0.0.1"
        self.context: ssl.SSLContext | None = None
        flags = self.make_certificate() if tls else []
        self.ports = free_ports(3)
        peers = {f"etcd-{port}": f"{self.origin}:{port}" for port in free_ports(3)}
        for port, (name, peer) in zip(self.ports, peers.items()):
            clients = f"{self.origin}:{port}"
            rig.start([rig.etcd, "--name", name, "--data-dir", rig.folder / name, *flags,
                       "--listen-client-urls", clients, "--advertise-client-urls", clients,
                       "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
                       "--initial-cluster", ",".join(f"{each}={url}" for each, url in peers.items())], port, name)

    def make_certificate(self) -> list[object]:
        """The nodes check each other's certificates. Callers need none, which saves etcd some work."""
        certificate, key = self.rig.folder / "etcd.crt", self.rig.folder / "etcd.key"
        run("openssl", "genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256", "-out", key)
        run("openssl", "req", "-x509", "-key", key, "-subj", "/CN=etcd", "-addext", "subjectAltName=IP:127.0.0.1",
            "-out", certificate)
        self.context = ssl.create_default_context(cafile=certificate)
        return ["--cert-file", certificate, "--key-file", key, "--peer-cert-file", certificate, "--peer-key-file", key,
                "--peer-trusted-ca-file", certificate, "--peer-client-cert-auth"]

    def status(self, port: int) -> dict[str, Any]:
        connection = (HTTPSConnection("127.0.0.1", port, timeout=60, context=self.context) if self.context else
                      HTTPConnection("127.0.0.1", port, timeout=60))
        with contextlib.closing(connection):
            connection.request("POST", "/v3/maintenance/status", "{}")
            return dict(json.load(connection.getresponse()))

    def leader(self) -> int:
        def leads(port: int) -> bool:
            try:
                status = self.status(port)
            except ConnectionError:  # The node still starts.
                return False
            return "leader" in status and status["leader"] == status["header"]["member_id"]
        return int(wait_until(lambda: list(filter(leads, self.ports)), "a leader of etcd")[0])

    def through_gateway(self, connections: int) -> Speed:
        body = {"key": base64.b64encode(self.key).decode(), "value": base64.b64encode(self.value).decode()}
        return self.rig.load(f"127.0.0.1:{self.leader()}", "--call", "post", "--path", "/v3/kv/put",
                             "--body", json.dumps(body), "--connections", connections)

    def through_grpc(self, connections: int, outstanding: int) -> Speed:
        port, body, log = self.leader(), self.rig.folder / "put", self.rig.folder / "puts.log"
        message = field(1, self.key) + field(2, self.value)
        body.write_bytes(b"\0" + len(message).to_bytes(4, "big") + message)
        log.unlink(missing_ok=True)
        before = int(self.status(port)["header"]["revision"])
        # With a duration of its own, h2load does not end if a handshake is still under way then.
        with Process("h2load", "-D", "1h", "-c", connections, "-m", outstanding, "-d", body, f"--log-file={log}",
                     "-H", "content-type: application/grpc", "-H", "te: trailers",
                     f"{self.origin}:{port}/etcdserverpb.KV/Put", log=self.rig.folder / "h2load.log"):
            wait_until(lambda: log.exists() and log.stat().st_size, "etcd's first answer")
            speed = wait_until(lambda: self.time_calls(log, connections), "all connections to etcd are busy")
        # gRPC reports an error with the status 200 too.
        answered, written = log.read_text().count("\n"), int(self.status(port)["header"]["revision"]) - before
        if written < answered:
            raise RuntimeError(f"etcd has taken {written} of {answered} writes")
        return Speed._make(speed)

    def time_calls(self, log: pathlib.Path, connections: int) -> Speed | None:
        """Those that end in the next seconds. None: too few were under way, as during the handshakes."""
        began, seconds = time.time(), self.rig.seconds
        time.sleep(seconds)
        calls = [(int(row[0]) / 1e6, int(row[2]) / 1e6) for row in map(str.split, log.read_text().split("\n")[:-1])]
        latencies = [took for sent, took in calls if began <= sent + took < began + seconds]
        if sum(latencies) < 0.9 * connections * seconds:
            return None
        return Speed(len(latencies), seconds, statistics.median(latencies), max(latencies))
