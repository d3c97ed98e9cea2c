"""A TCP proxy on loopback that a test can wedge, slow down and close."""
import contextlib
import socket
import threading
import time


class Proxy:
    """Listens at `port`, and forwards to the port `target`. It is a context manager."""

    def __init__(self, port, target):
        self.port, self.target = port, target
        self.delay = 0  # In seconds, before it passes on what it has read from the target.
        self.accepted = 0  # Connections.
        self.forwarded = 0  # It grows with each chunk of bytes.
        self._wedged = 0  # So many connections, from the first on.
        self._listener = socket.create_server(("127.0.0.1", port))
        self._sockets = [self._listener]
        threading.Thread(target=self._accept, daemon=True).start()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def wedge(self):
        """The open connections are still read, but nothing is passed on, not even their end. New ones work."""
        self._wedged = self.accepted

    def cut(self):
        """Ends the open connections."""
        _shut_down(self._sockets[1:])

    def close(self):
        _shut_down(self._sockets)
        for each in self._sockets:
            each.close()

    def _accept(self):
        with contextlib.suppress(OSError):
            while True:
                self._connect(self._listener.accept()[0])

    def _connect(self, near):
        try:
            far = socket.create_connection(("127.0.0.1", self.target))
        except OSError:
            near.close()
            return
        self._sockets += [near, far]
        self.accepted += 1
        for source, sink in (near, far), (far, near):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            arguments = (self.accepted, source, sink, sink is near)
            threading.Thread(target=self._forward, args=arguments, daemon=True).start()

    def _forward(self, number, source, sink, is_answer):
        with contextlib.suppress(OSError):
            while chunk := source.recv(65536):
                if is_answer and self.delay:
                    time.sleep(self.delay)
                if number > self._wedged:
                    self.forwarded += 1
                    sink.sendall(chunk)
        if number > self._wedged:
            _shut_down([sink])


def _shut_down(sockets):
    for each in sockets:
        with contextlib.suppress(OSError):
            each.shutdown(socket.SHUT_RDWR)
