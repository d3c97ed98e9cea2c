#!/usr/bin/env python3
"""The live page in headless Chromium, while the leader is killed.

With SYNOD_PICTURE=FILE.webp, the test runs for a minute and saves the picture for the documents.
"""
import base64
import json
import os
import pathlib
import subprocess
import time
import unittest

from secure_cluster import Adder, SecureCluster
from support.processes import Process, wait_until

PICTURE = os.environ.get("SYNOD_PICTURE")


class Browser:
    """Speaks the DevTools protocol, which Chromium offers on the descriptors 3 and 4."""

    def __init__(self, folder):
        self.process = Process(
            "sh", "-c", 'exec "$@" 3<&0 4>&1 >/dev/null 2>&1', "sh", os.environ.get("SYNOD_CHROMIUM", "chromium"),
            "--headless", "--no-sandbox", "--disable-gpu", "--disable-background-networking", "--no-first-run",
            "--no-proxy-server", "--remote-debugging-pipe", f"--user-data-dir={folder}/profile",
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, group=True)
        self.received, self.events, self.session = b"", [], {}

    def __enter__(self):
        target = self.call("Target.createTarget", url="about:blank")
        self.session = self.call("Target.attachToTarget", flatten=True, **target)
        self.call("Runtime.enable")
        self.call("Network.enable")
        self.call("Emulation.setDeviceMetricsOverride", width=1100, height=860, deviceScaleFactor=1, mobile=False)
        return self

    def __exit__(self, *_):
        self.process.close()

    def call(self, method, **parameters):
        self.process.stdin.write(json.dumps({"id": 1, "method": method, "params": parameters} | self.session).encode() + b"\0")
        self.process.stdin.flush()
        while "id" not in (message := self.receive()):
            self.events.append(message)
        return message["result"]

    def receive(self):
        while b"\0" not in self.received:
            more = self.process.stdout.read1()
            assert more, "Chromium has ended"
            self.received += more
        message, self.received = self.received.split(b"\0", 1)
        return json.loads(message)

    def wait_for(self, selector, pattern):
        question = f"/{pattern}/.test(document.querySelector('{selector}')?.innerText)"
        wait_until(lambda: self.call("Runtime.evaluate", expression=question)["result"]["value"], question, pause=0.03)

    def seen(self, method):
        return [event["params"] for event in self.events if event["method"] == method]


class LongLivePage(unittest.TestCase):
    def test_shows_the_new_leader(self):
        with SecureCluster() as cluster, Browser(cluster.folder) as browser:
            browser.call("Page.navigate", url=cluster.url(2))
            browser.wait_for("#name", "sums, node 2")
            cluster.shell("synod --admin 1.sock wait; synod --admin 1.sock leader transfer 1")
            with Adder(cluster, 2):
                browser.wait_for("main", r"Append latency\s+median \d")
                time.sleep(40 if PICTURE else 0)
                browser.wait_for("#leader", "Node 1 leads")
                began = time.monotonic()
                cluster[1].kill()
                browser.wait_for("#leader", "Node [23] leads")
                print(f"the page showed the new leader after {time.monotonic() - began:.2f} s")
                browser.wait_for("#members", r"^1\s+down")
                browser.wait_for("#events", "node [23] leads.*[^]*node 1 leads")
                if PICTURE:
                    time.sleep(20)
                    picture = browser.call("Page.captureScreenshot", format="webp", quality=85)
                    pathlib.Path(PICTURE).write_bytes(base64.b64decode(picture["data"]))
            cluster[2].kill()
            browser.wait_for("#leader", "does not answer")
            self.assertEqual(browser.seen("Runtime.exceptionThrown"), [])
            loaded = {each["request"]["url"].removeprefix(cluster.url(2)) for each in browser.seen("Network.requestWillBeSent")}
            self.assertEqual(loaded - {"data:,"}, {"/", "/page.js", "/metrics", "/events"})


if __name__ == "__main__":
    unittest.main()
