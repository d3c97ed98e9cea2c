"""Three calculators with TLS, admin ports and monitors, in a temporary directory."""
import json
import os
import pathlib
import re
import subprocess
import threading
import urllib.request

from cluster import PROGRAM, Cluster
from support.processes import PATIENCE, Process, wait_until

COMMAND = os.environ["SYNOD_COMMAND"]
DOCUMENTS = pathlib.Path(__file__).resolve().parents[2] / "docs/how-to"
ENVIRONMENT = os.environ | {"PATH": f"{os.path.dirname(COMMAND)}:{os.path.dirname(PROGRAM)}:{os.environ['PATH']}"}


def blocks_of(page):
    """The commands of a how-to page, from the blocks marked `sh`. Those marked `bash` need other programs."""
    return re.findall(r"^```sh\n(.*?)^```", (DOCUMENTS / page).read_text(), re.S | re.M)


class AdminCluster(Cluster):
    """Calculators with admin ports, but without TLS."""

    def options_of(self, node):
        return ("--admin", self.folder / f"{node.number}.sock", *self.options)

    def shell(self, script):
        return subprocess.run(["bash", "-ec", script], cwd=self.folder, env=ENVIRONMENT, check=True, text=True,
                              stdout=subprocess.PIPE, timeout=2 * PATIENCE).stdout

    def synod(self, number, *words):
        """The answer, with the exit status as "exit"."""
        done = subprocess.run([COMMAND, "--json", "--admin", f"{number}.sock", *words], cwd=self.folder,
                              capture_output=True, check=False)
        return json.loads(done.stdout) | {"exit": done.returncode}


class SecureCluster(AdminCluster):
    MAKER = "synod cert init"  # It selects the block of the page that makes the certificates.

    def __init__(self, options=()):
        super().__init__(options=options)
        self.shell(next(block for block in blocks_of("tls.md") if block.startswith(self.MAKER)))

    def options_of(self, node):
        return ("--name", "sums", "--tls", self.folder / f"certs/node-{node.number}", "--monitor", "127.0.0.1:0",
                *super().options_of(node))

    def all_active(self):
        return all(self.fetch(node.number, "/ready") for node in self.nodes)

    def client(self, user, *words, at=None):
        proof = ("--tls", self.folder / f"certs/user-{user}")
        proof += ("--user", user) if (proof[1] / "password").exists() else ()
        return [PROGRAM, "client", "--connect", f"127.0.0.1:{self[at].port}" if at else self.addresses(), "--name", "sums",
                *proof, "--timeout", f"{PATIENCE}s", *words]

    def url(self, number):
        return "".join(re.findall(r"(http://\S+)/", self[number].says())[-1:])

    def fetch(self, number, path):
        """Empty unless the monitor answers with status 200."""
        try:
            direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
            with direct.open(self.url(number) + path, timeout=PATIENCE) as answer:
                return answer.read().decode()
        except (OSError, ValueError):
            return ""

    def metric(self, number, name, **labels):
        """The sum of the series that have these labels."""
        lines = [line for line in self.fetch(number, "/metrics").splitlines() if line.startswith(name + "{")]
        return sum(float(line.split()[-1]) for line in lines
                   if all(f'{key}="{value}"' in line for key, value in labels.items()))

    def wait_for_metric(self, number, name, above=0, **labels):
        wait_until(lambda: self.metric(number, name, **labels) > above, f"{name} {labels} > {above}", pause=0.05)


class Adder:
    """One client that adds 1 again and again. It stops at the first operation that does not succeed."""

    def __init__(self, cluster, at, user="ann"):
        self.process = Process(*cluster.client(user, at=at), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                               stderr=subprocess.STDOUT, text=True)
        self.count, self.failure, self.stopping = 0, None, False
        self.thread = threading.Thread(target=self.run)

    def __enter__(self):
        self.thread.start()
        return self

    def __exit__(self, *_):
        self.stopping = True
        self.thread.join()
        self.process.communicate(timeout=PATIENCE)
        assert self.failure is None, self.failure

    def run(self):
        while not self.stopping and self.failure is None:
            print("add 1", file=self.process.stdin, flush=True)
            answer = self.process.stdout.readline()
            self.failure = None if answer[:1].isdigit() else answer
            self.count += 1
