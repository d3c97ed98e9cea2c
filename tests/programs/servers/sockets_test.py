#!/usr/bin/env python3
"""Whom each socket of each example lets in. The servers, and all who call them, run on machines of this test's own."""
import contextlib
import ipaddress
import os
import pathlib
import subprocess
import sys

from programs import ABCAST, CALCULATOR, CONSOLE, EXAMPLES, LEDGER, ROOT

from support import machines
from support.processes import PATIENCE, wait_until

NOBODY = 65534
STORE = EXAMPLES / "store/synod-store"
NODE = ("--id", 1, "--cluster", "1=127.0.0.1:7101", "--data", "data", "--found", "automatically", "--found-alone")
CLIENTS = ("--clients", "127.0.0.1:7201")
HTTP = (*CLIENTS, "--http", "127.0.0.1:7401")

# A port also drops a caller who stays silent. But it would drop the owner first, who has called earlier.
CALL_AS_BOTH = f"""
import contextlib, os, socket, sys
def call():
    connection = socket.socket()
    connection.settimeout({PATIENCE})
    connection.connect((sys.argv[1].encode(), int(sys.argv[2])))
    return connection
def is_closed(connection):
    with contextlib.suppress(ConnectionResetError):
        try:
            while connection.recv(4096):
                pass
        except (BlockingIOError, TimeoutError):
            return False
    return True
owner = call()
owner.setblocking(False)
os.setuid({NOBODY})
print("other refused" if is_closed(call()) else "other served", "owner refused" if is_closed(owner) else "owner served")
"""
# The arguments are a user's id, a host or a file, a port, and what to send. It prints the answer, or the error.
CALL = f"""
import os, socket, sys
user, place, port, text = sys.argv[1:]
os.setuid(int(user))
with socket.socket(socket.AF_INET if port else socket.AF_UNIX) as connection:
    connection.settimeout({PATIENCE})
    try:
        connection.connect((place.encode(), int(port)) if port else place)
        connection.sendall(text.encode())
        print(connection.recv(4096).decode() if text else "connected")
    except OSError as error:
        print(type(error).__name__)
"""


def call(machine, user, place, port="", text=""):
    return machines.run(*machine.prefix, sys.executable, "-c", CALL, user, place, port, text).strip()


def address_of(digits):
    """/proc prints an address as words of 32 bits, in the machine's byte order."""
    words = (int(digits[at:at + 8], 16).to_bytes(4, sys.byteorder) for at in range(0, len(digits), 8))
    return ipaddress.ip_address(b"".join(words))


def sockets_of(process):
    """Where the process listens: the addresses and ports for TCP and for UDP, and the paths of Unix sockets."""
    proc, links = pathlib.Path(f"/proc/{process.pid}"), set()
    for descriptor in (proc / "fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            links.add(os.readlink(descriptor))

    def rows(table, inode):
        file = proc / "net" / table
        lines = file.read_text().splitlines()[1:] if file.exists() else []
        return [row for row in map(str.split, lines) if f"socket:[{row[inode]}]" in links]

    def ports(protocol, state):
        places = (row[1].split(":") for row in rows(protocol, 9) + rows(protocol + "6", 9) if row[3] == state)
        return [(address_of(host), int(port, 16)) for host, port in places]

    return ports("tcp", "0A"), ports("udp", "07"), [row[7] for row in rows("unix", 6) if row[3] == "00010000"]


class Case(machines.MachinesCase):
    def setUp(self):
        super().setUp()
        self.folder.chmod(0o755)  # Or the test's own folder would keep other users from the sockets in it.
        self.host, self.stranger = self.machines("ab")

    def start(self, *command, **options):
        return self.host.spawn(*command, log=self.folder / "log", **options)

    def serve(self, *command):
        server = self.start(*command)
        server.wait_for("serving clients")
        return server


class Defaults(Case):
    def check(self, process, tcp_count, unix_count):
        tcp, udp, unix = sockets_of(process)
        self.assertEqual((len(tcp), udp, len(unix)), (tcp_count, [], unix_count), process.output())
        for address, port in tcp:
            self.assertTrue(address.is_loopback, address)
            self.assertEqual(call(self.stranger, 0, self.host.address, port), "ConnectionRefusedError")
            self.assertEqual(machines.run(*self.host.prefix, sys.executable, "-c", CALL_AS_BOTH, address, port),
                             "other refused owner served\n", port)
        files = [path for path in self.folder.rglob("*") if path.is_socket()]
        self.assertEqual(len(files), unix_count, unix)
        for file in files:
            self.assertEqual([call(self.host, user, file) for user in (0, NOBODY)], ["connected", "PermissionError"])

    def test_calculator(self):
        self.check(self.serve(CALCULATOR, "node", *NODE, *HTTP), 3, 1)

    def test_jobs(self):
        self.check(self.serve(EXAMPLES / "jobs/synod-jobs", *NODE, *HTTP), 3, 1)

    def test_ledger(self):
        self.check(self.serve(LEDGER, "node", *NODE, *HTTP), 3, 1)

    def test_shards(self):
        self.check(self.serve(EXAMPLES / "shards/synod-shards-server", *NODE, *HTTP), 3, 1)

    def test_sql(self):
        self.check(self.serve(EXAMPLES / "sql/synod-sql", "node", *NODE, *HTTP), 3, 1)

    def test_store(self):
        self.check(self.serve(STORE, *NODE, *CLIENTS), 2, 1)

    def test_chat(self):
        chat = self.serve(EXAMPLES / "chat/synod-chat-server", "-i", 0, "-p", 7201, "-c", 1, "--data-dir", "data")
        self.check(chat, 2, 1)

    def test_console(self):
        console = self.start(CONSOLE, stdin=subprocess.PIPE, text=True)
        print("start 3\npropose 1 42", file=console.stdin, flush=True)
        console.wait_for("`42` success")
        self.check(console, 3, 0)

    def test_broadcast_over_tcp(self):
        acceptor = self.start(ABCAST, "acceptor", 1, ROOT / "examples/broadcast/paxos.conf", "--transport", "tcp")
        wait_until(lambda: sockets_of(acceptor)[0], "the acceptor listens")
        self.check(acceptor, 1, 0)

    def test_broadcast_over_multicast_joins_its_group_only_on_loopback(self):
        """A datagram has no user, so only strangers are kept out."""
        command = (ABCAST, "acceptor", 1, ROOT / "examples/broadcast/paxos.conf")
        acceptor = self.start(*command)
        wait_until(lambda: "239.0.0.1" in self.host.shell("ip maddress show dev lo"), "the acceptor joins")
        tcp, udp, unix = sockets_of(acceptor)
        self.assertEqual((tcp, {address.is_multicast for address, _ in udp}, unix), ([], {True}, []))
        self.assertNotIn("239.", self.host.shell("ip maddress show dev eth0"))
        wide = self.start(*command, "--interface", "eth0")
        self.assertNotEqual(wide.wait(PATIENCE), 0)
        self.assertIn("--insecure", wide.output())
        self.start(*command, "--interface", "eth0", "--insecure")
        wait_until(lambda: "239.0.0.1" in self.host.shell("ip maddress show dev eth0"), "the acceptor joins")


class Opened(Case):
    def check_text_port(self, program, line, answer):
        command = (*program, *NODE, "--clients", "0.0.0.0:7201")
        closed = self.start(*command, "--insecure=nodes")
        self.assertNotEqual(closed.wait(PATIENCE), 0)
        self.assertIn("--insecure", closed.output())
        self.serve(*command, "--insecure=clients")
        for machine, user in (self.stranger, 0), (self.host, NOBODY):
            self.assertRegex(call(machine, user, self.host.address, 7201, line), answer)

    def test_the_calculators_port_opens_only_with_the_flag(self):
        self.check_text_port((CALCULATOR, "node"), "help\n", "^help add")

    def test_the_stores_port_opens_only_with_the_flag(self):
        self.check_text_port((STORE,), "PING\r\n", "PONG")

    def check_monitor(self, *program):
        def status(machine, user, path):
            host = "127.0.0.1" if machine is self.host else self.host.address
            return call(machine, user, host, 7301, f"GET {path} HTTP/1.0\r\n\r\n").split()[1]

        for flags, of_others in ((), "403"), (("--insecure=monitor",), "200"):
            with self.serve(*program, *NODE, *CLIENTS, "--monitor", "0.0.0.0:7301", *flags) as server:
                wait_until(lambda: status(self.stranger, 0, "/ready") == "200", "the node is ready")
                self.assertEqual(status(self.host, 0, "/events"), "200")
                for machine, user in (self.stranger, 0), (self.host, NOBODY):
                    self.assertEqual([status(machine, user, path) for path in ("/metrics", "/", "/events")],
                                     ["200", of_others, of_others])
                self.assertEqual(server.stop(), 0)

    def test_the_monitor_of_a_node_gives_others_only_what_probes_need(self):
        self.check_monitor(CALCULATOR, "node")

    def test_the_monitor_of_groups_does_the_same(self):
        self.check_monitor(EXAMPLES / "shards/synod-shards-server")


if __name__ == "__main__":
    machines.main(f"setpriv --reuid={NOBODY} true")
