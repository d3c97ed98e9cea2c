#!/usr/bin/env python3
"""The five commands of docs/how-to/deploy.md, on three machines made of namespaces."""
import json
import os
import re

from secure_cluster import DOCUMENTS, ENVIRONMENT
from support import machines

COMMANDS = re.search(r"^```bash\n(.*?)^```", (DOCUMENTS / "deploy.md").read_text(), re.S | re.M)[1].splitlines()
SCP = 'scp() { cp "$1" "../${2%:}/"; }'  # Each machine has a folder with its name.


class FiveCommands(machines.MachinesCase):
    def test_they_make_a_cluster_that_answers_curl_but_no_stranger(self):
        make, copy, start, found, call = COMMANDS
        servers = self.machines("abc")
        for server in servers:
            (self.folder / server.name).mkdir()

        def at_a(command):
            return servers[0].shell(f"cd a; {SCP}; {command}")
        at_a(make)
        at_a(copy)
        for number, server in enumerate(servers, 1):
            own = start.replace("--id 1", f"--id {number}").removesuffix("&")
            node = server.spawn("bash", "-ec", f"cd {server.name}; exec {own}", log=self.folder / f"{number}.log")
            node.wait_for("serving clients")
        at_a(found)
        self.assertEqual(json.loads(at_a(f"{call} -sS"))["value"], 5)

        by_address = call.replace("//b:", f"//{servers[2].address}:")
        self.assertEqual(json.loads(at_a(f"{by_address} -sS"))["value"], 10)
        anonymous = call.replace("--cert sums.pem", "")
        self.assertIn(at_a(f"{anonymous} -s -o /dev/null -w '%{{http_code}}' || true"), ("401", "403"))
        at_a("synod --connect c:7201 --tls sums.pem status; synod cert user sums.pem ann")
        as_ann = call.replace("--cert sums.pem", "--cert user-ann/tls.crt --key user-ann/tls.key")
        self.assertEqual(json.loads(at_a(f"{as_ann} -sS"))["value"], 15)
        with self.assertRaisesRegex(AssertionError, "may not administer"):
            at_a("synod --connect c:7201 --tls user-ann status")


if __name__ == "__main__":
    os.environ.update(PATH=ENVIRONMENT["PATH"], no_proxy="*")
    machines.main()
