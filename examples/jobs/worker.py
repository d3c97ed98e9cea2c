#!/usr/bin/env python3
"""Does the scheduler's jobs, by turning their text into capitals: worker.py HOST:PORT…"""
import contextlib
import http.client
import json
import sys
import time
import uuid
from typing import Any

CLAIM_SECONDS = 30
NODE_SECONDS = 10  # How long one node may try or wait.
TRY_AGAIN = (429, 503, 504, 507)


def call(nodes: list[str], route: str, body: object) -> Any:
    """Tries one node after the other. All tries have the same key, so an entry takes effect once."""
    headers = {"Content-Type": "application/json", "Idempotency-Key": str(uuid.uuid4())}
    while True:
        connection = http.client.HTTPConnection(nodes[0], timeout=NODE_SECONDS + 2)
        with contextlib.closing(connection), contextlib.suppress(OSError, http.client.HTTPException):
            connection.request("POST", f"{route}?timeout={NODE_SECONDS}s", json.dumps(body), headers)
            response = connection.getresponse()
            if response.status == 200:
                return json.load(response)
            if response.status not in TRY_AGAIN:
                sys.exit(f"{nodes[0]} refuses the request: {response.read().decode()}")
        nodes.append(nodes.pop(0))
        time.sleep(0.1)


def main(nodes: list[str]) -> None:
    while True:
        call(nodes, "/query", {"first_in": "queue"})
        if job := call(nodes, "/append", {"Claim": {"seconds": CLAIM_SECONDS}}):
            # A text that is not UTF-8 arrives as {"base64": …}.
            result = job["text"].upper() if isinstance(job["text"], str) else "NOT TEXT"
            call(nodes, "/append", {"Finish": job | {"text": result}})


if __name__ == "__main__":
    if len(sys.argv) < 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    main(sys.argv[1:])
