"""Clusters for failover.py. `with cluster.fault(node)` strikes the node, and at its end checks that the fault
has struck, and heals it."""
import contextlib
import mmap
import os
import re
import socket
import subprocess
import threading

from cluster import Cluster, free_ports, wait_until


class FaultyCluster(Cluster):
    def __enter__(self):
        with contextlib.ExitStack() as on_failure:
            on_failure.push(self)
            super().__enter__()
            self.prepare()
            on_failure.pop_all()
        return self

    def prepare(self):
        pass


class CutLinks(FaultyCluster):
    """A proxy stands before each node. A cut holds back the bytes of one direction, and closes nothing."""

    def __init__(self, count, is_deaf):
        super().__init__(count)
        self.is_deaf = is_deaf
        self.open = {(a + 1, b + 1): threading.Event() for a in range(count) for b in range(count)}
        for link in self.open.values():
            link.set()

    def prepare(self):
        for node in self.nodes:  # The node moves to a port that only its proxy knows.
            node.stop()
            listener, [port] = socket.create_server(("127.0.0.1", node.peer_port)), free_ports(1)
            node.members = self.members.replace(f":{node.peer_port}", f":{port}")
            node.start()
            threading.Thread(target=self.accept, args=(listener, node.number, port), daemon=True).start()

    def accept(self, listener, number, port):
        while True:
            threading.Thread(target=self.connect, args=(listener.accept()[0], number, port), daemon=True).start()

    def connect(self, near, number, port):
        with contextlib.suppress(OSError), near, socket.create_connection(("127.0.0.1", port)) as far:
            if hello := near.recv(44, socket.MSG_PEEK):
                dialler = int.from_bytes(hello[16:24], "little")  # See docs/formats/tcp.md.
                back = threading.Thread(target=self.carry, args=(far, near, self.open[number, dialler]), daemon=True)
                back.start()
                self.carry(near, far, self.open[dialler, number])
                back.join()

    @staticmethod
    def carry(source, sink, link):
        with contextlib.suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while (received := source.recv(65536)) and link.wait():
                sink.sendall(received)
        link.wait()
        with contextlib.suppress(OSError):
            sink.shutdown(socket.SHUT_WR)

    def silence_ms(self, sender, receiver):
        return int(re.search(r"heard_ms:(\d+)", self[receiver].status()[f"peer{sender}"])[1])

    @contextlib.contextmanager
    def fault(self, node):
        peers = [peer.number for peer in self.nodes if peer is not node]
        links = [(peer, node.number) if self.is_deaf else (node.number, peer) for peer in peers]
        for link in links:
            self.open[link].clear()
        yield
        wait_until(lambda: all(self.silence_ms(a, b) > 2000 and self.silence_ms(b, a) < 1000 for a, b in links),
                   "one direction is silent, and the other is not")
        for link in links:
            self.open[link].set()


class HangingDisks(FaultyCluster):
    """Each node runs with tests/integration/hanging_disk.cpp."""

    def prepare(self):
        folder, library = os.path.split(os.environ["SYNOD_HANGING_DISK"])  # LD_PRELOAD splits at spaces.
        for node in self.nodes:
            node.stop()
            node.start(LD_LIBRARY_PATH=folder, LD_PRELOAD=library, SYNOD_HANG_WHILE=f"{node.directory} hangs")

    @contextlib.contextmanager
    def fault(self, node):
        sign = self.folder / f"{node.directory.name} hangs"
        sign.touch()
        yield
        wait_until(lambda: int(node.status()["current_write_us"]) > 2_000_000, "a write hangs")
        sign.unlink()


class SmallDisks(FaultyCluster):
    """Each node has a tmpfs of its own."""

    def make_nodes(self):
        super().make_nodes()
        for node in self.nodes:
            node.directory.mkdir(exist_ok=True)
            subprocess.run(["mount", "-t", "tmpfs", "-o", "size=64m", "tmpfs", node.directory], check=True)

    def end(self):
        super().end()
        for node in self.nodes:
            if node.directory.is_mount():
                subprocess.run(["umount", node.directory], check=True)

    @contextlib.contextmanager
    def fault(self, node):
        # The journal would live on its reserved space for a long time. So this takes the reservation away, as a
        # copy-on-write file system does. One spare page protects a write that is under way.
        for segment in node.directory.glob("segment-*"):
            with open(segment, "r+b") as file, mmap.mmap(file.fileno(), 0) as pages:
                used = len(file.read().rstrip(b"\0"))
                pages.madvise(mmap.MADV_REMOVE, (used // mmap.PAGESIZE + 2) * mmap.PAGESIZE)
        before, filler, space = len(node.says()), node.directory / "filler", os.statvfs(node.directory)
        with open(filler, "wb") as file:
            os.posix_fallocate(file.fileno(), 0, space.f_bavail * space.f_frsize)
        yield
        wait_until(lambda: re.search("does not vote .*No space left on device", node.says()[before:]), "ENOSPC")
        filler.unlink()
