#!/usr/bin/env python3
"""Stands for the system that gets the scheduler's results, and prints each of them once: receiver.py IPV4:PORT

A real one must store the highest token and the ids as durably as the results.
"""
import json
import socketserver
import sys

LINE_BYTES_MAX = 8 << 20


class Receiver(socketserver.TCPServer):
    allow_reuse_address = True
    highest_token = 0
    seen: set[int] = set()


class Delivery(socketserver.StreamRequestHandler):
    """One line with the leader's fencing token and a job."""
    server: Receiver
    timeout = 5  # A leader that is cut off must not hold up the next one.

    def handle(self) -> None:
        token, text = self.rfile.readline(LINE_BYTES_MAX).split(maxsplit=1)
        job = json.loads(text)
        if int(token) < self.server.highest_token:
            self.wfile.write(b"no")
            return
        self.server.highest_token = int(token)
        if job["id"] not in self.server.seen:
            self.server.seen.add(job["id"])
            print(f"job {job['id']}, attempt {job['attempt']}, token {int(token)}: {job['text']!r}", flush=True)
        self.wfile.write(b"ok")


if __name__ == "__main__":
    host, _, port = sys.argv[-1].rpartition(":")
    if not (host and port.isdecimal()):
        sys.exit(__doc__)
    with Receiver((host, int(port)), Delivery) as receiver:
        print(f"receiving at {host}:{port}", file=sys.stderr, flush=True)
        receiver.serve_forever()
