#!/usr/bin/env python3
"""Does the scheduler's jobs, by turning their text into capitals: worker.py HOST:PORT…"""
import contextlib
import http.client
import json
import secrets
import sys
import time
from typing import Any

CLAIM_SECONDS = 30
TRY_AGAIN = (429, 503, 504, 507)


def call(nodes: list[str], route: str, body: object) -> Any:
    """Tries one node after the other. All tries have the same key, so an entry takes effect once."""
    now, noise = f"{time.time_ns() // 10**6:012x}", secrets.token_hex(9)
    key = f"{now[:8]}-{now[8:]}-7{noise[:3]}-8{noise[3:6]}-{noise[6:]}"  # Python 3.14 has uuid.uuid7() for this.
    headers = {"Content-Type": "application/json", "Idempotency-Key": key}
    while True:
        connection = http.client.HTTPConnection(nodes[0], timeout=12)  # A node tries or waits for ten seconds.
        with contextlib.closing(connection), contextlib.suppress(OSError, http.client.HTTPException):
            connection.request("POST", route, json.dumps(body), headers)
            response = connection.getresponse()
            reply = json.load(response)
            if response.status == 200 or "error" in reply:  # The state's own errors are final, and give None.
                return reply if response.status == 200 else None
            if response.status not in TRY_AGAIN:
                sys.exit(f"{nodes[0]} refuses the request: {reply}")
        nodes.append(nodes.pop(0))
        time.sleep(0.1)


def main(nodes: list[str]) -> None:
    while True:
        call(nodes, "/query/first_in", "queue")
        if job := call(nodes, "/append/Claim", {"seconds": CLAIM_SECONDS}):
            call(nodes, "/append/Finish", job | {"text": job["text"].upper()})


if __name__ == "__main__":
    if len(sys.argv) < 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    main(sys.argv[1:])
