"""What all tests of real processes need: waiting for what can be seen, and free ports."""
import random
import socket
import time

PATIENCE = 60  # Seconds until what must happen is taken for what does not.


def wait_until(condition, what, patience=PATIENCE, pause=0.01):
    """The first true value of `condition()`; fails where there is none in time."""
    end = time.monotonic() + patience
    while True:
        value = condition()
        if value:
            return value
        if time.monotonic() > end:
            raise AssertionError(f"not in {patience} s: {what}")
        time.sleep(pause)


def free_ports(count):
    """Ports that were free a moment ago, below those that the system hands out by itself."""
    ports = []
    while len(ports) < count:
        port = random.randrange(10_000, 32_000)
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind(("127.0.0.1", port))
            except OSError:
                continue
        if port not in ports:
            ports.append(port)
    return ports


def free_ports_in_a_row(count):
    """The first of `count` neighbouring ports that were free a moment ago."""
    while True:
        first = free_ports(1)[0]
        try:
            for port in range(first, first + count):
                with socket.socket() as probe:
                    probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                    probe.bind(("127.0.0.1", port))
            return first
        except OSError:
            continue
