#!/usr/bin/env python3
"""Nodes and clients on machines of their own: addresses, names, causes of errors, and links of limited speed."""
import os
import pathlib
import re
import resource
import signal
import socket
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from support import machines  # noqa: E402
from support.processes import PATIENCE, wait_until  # noqa: E402

CALCULATOR = os.environ["SYNOD_CALCULATOR"]
MEMBERS = "1=a:7101,2=b:7101,3=c:7101"


def ask(machine, line):
    try:
        with socket.create_connection((machine.address, 7201), PATIENCE) as connection:
            connection.sendall(line.encode() + b"\r\n")
            return connection.makefile().readline().strip()
    except OSError:
        return ""


class Case(machines.MachinesCase):
    program = (CALCULATOR, "node")

    def start(self, machine, number, members=MEMBERS, *options):
        return machine.spawn(*self.program, "--id", number, "--cluster", members, "--data", f"data{number}",
                             "--insecure", "--found", "automatically",
                             "--clients", "0.0.0.0:7201", *options, log=self.folder / f"{number}.log")

    def found(self, hosts, lists=(MEMBERS,) * 3):
        nodes = [self.start(host, number, members) for number, (host, members) in enumerate(zip(hosts, lists), 1)]
        for host in hosts:
            wait_until(lambda: self.serves(host), f"{host.name} serves")
        return nodes

    def tell(self, number, line):
        with socket.socket(socket.AF_UNIX) as admin, admin.makefile() as answers:
            admin.settimeout(PATIENCE)
            admin.connect(str(self.folder / f"data{number}/admin.sock"))
            admin.sendall(f"{line}\n".encode())
            return answers.readline()

    @staticmethod
    def serves(host):
        return ask(host, "add 0 within=1s").startswith("ok")


class Listening(Case):
    def test_names_form_a_cluster_whatever_a_machine_takes_its_own_name_for(self):
        a, b, c, d = hosts = self.machines("abcd")  # a is as Debian installs it.
        b.shell("hostname other")
        c.replace("/etc/hosts", "198.51.100.3 c\n")
        d.replace("/etc/hosts", "")
        self.names.records["d"] = []
        nodes = [self.start(host, number, MEMBERS + ",4=d:7101") for number, host in enumerate(hosts, 1)]
        for node, why in zip(nodes, ('"a" leads to the loopback address 127.0.1.1',
                                     '"b" leads to the loopback address 127.0.1.1',
                                     '"c" leads to 198.51.100.3, which no interface',
                                     'cannot look up "d": Name or service not known')):
            node.wait_for(f"without TLS, because {why}")
        self.names.records["d"] = [d.address]
        for host in hosts:
            wait_until(lambda: self.serves(host), f"{host.name} serves")
            socket.create_connection((host.address, 7101), PATIENCE).close()

    def test_a_name_of_an_interface_opens_no_other(self):
        a, = self.machines("a")
        a.replace("/etc/hosts", f"{a.address} a\n")
        self.start(a, 1).wait_for("serving clients")
        self.assertRegex(a.shell("ss -Hltn sport = 7101"), r"^LISTEN +\d+ +\d+ +192\.0\.2\.1:7101 ")

    def test_without_tls_a_name_that_does_not_resolve_opens_no_interface(self):
        a, = self.machines("a")
        node = self.start(a, 1, "1=private:7101,2=b:7101")
        self.assertNotEqual(node.wait(PATIENCE), 0)
        self.assertRegex(node.output(), 'cannot look up "private": Name or service not known.*--listen')

    def test_a_lone_node_at_a_loopback_name_leaves_its_port_to_the_other_addresses(self):
        a, = self.machines("a")
        a.replace("/etc/hosts", "127.0.0.2 one\n")
        self.start(a, 1, "1=one:7101", "--found-alone")
        wait_until(lambda: self.serves(a), "the node serves")
        self.assertRegex(a.shell("ss -Hltn sport = 7101"), r"^LISTEN +\d+ +\d+ +127\.0\.0\.2:7101 ")

    def test_a_number_that_no_interface_has_is_refused_with_advice(self):
        a, = self.machines("a")
        node = self.start(a, 1, "1=198.51.100.1:7101,2=b:7101")
        self.assertNotEqual(node.wait(PATIENCE), 0)
        self.assertRegex(node.output(), r"Cannot assign requested address.*NAT.*--listen.*0\.0\.0\.0:7101")

    def test_a_node_that_is_listed_at_loopback_says_that_others_cannot_call_it(self):
        a, _ = self.machines("ab")
        self.start(a, 1, "1=127.0.0.1:7101,2=b:7101").wait_for("listens only at the loopback address 127.0.0.1:7101")

    def test_the_cluster_records_no_address_that_stands_for_all_interfaces(self):
        hosts = self.machines("abc")
        self.found(hosts, [MEMBERS.replace(f"={host.name}:", "=0.0.0.0:") for host in hosts])
        members = self.tell(1, "members")
        self.assertRegex(members, r"=[abc]:7101")
        self.assertNotIn("0.0.0.0", members)
        for host in ("0.0.0.0", "0", "[::ffff:0.0.0.0]"):
            self.assertIn("no other node can dial it", self.tell(1, f"member add 4={host}:7102"))


class LongNames(Case):
    def test_clients_pass_a_name_without_an_answer_and_an_address_that_hangs(self):
        *hosts, desk = self.machines("abcd")
        nodes = self.found(hosts)
        # One lookup now outlasts the test's patience.
        desk.replace("/etc/resolv.conf", f"nameserver {machines.GATEWAY}\noptions timeout:30 attempts:5\n")
        self.names.records |= {"mute": None, "all": [host.address for host in hosts]}
        first = desk.shell("getent ahosts all").split()[0]
        next(node for node, host in zip(nodes, hosts) if host.address == first).send_signal(signal.SIGSTOP)
        client = (CALCULATOR, "client", "--connect", "mute:7201,all:7201", "--timeout", f"{PATIENCE}s")
        for words, answer in ((("add", 5), "5"), (("status",), "leader=")):
            asking = desk.spawn(*client, *words, log=self.folder / "client.log")
            self.assertEqual(asking.wait(PATIENCE), 0, asking.output())
            self.assertRegex(asking.output(), answer)

    def test_running_nodes_follow_their_names_to_new_addresses(self):
        hosts = self.machines("abc")
        for host in hosts:
            host.replace("/etc/hosts", "")
        first, *others = self.found(hosts)
        for host in hosts[1:]:
            host.move_to(host.address + "0")
        for node, host in zip(others, hosts[1:]):
            node.wait_for(f"now listens at {host.address}:7101")
        first.close()
        wait_until(lambda: self.serves(hosts[1]), "the two that moved are a quorum")

    def test_nodes_try_every_address_and_keep_them_without_a_name_server(self):
        hosts = a, b, c = self.machines("abc")
        for host in hosts:
            host.replace("/etc/resolv.conf", f"nameserver {machines.GATEWAY}\noptions timeout:30 attempts:5\n")
        self.names.records["c"] = ["192.0.2.0", c.address]  # Nothing answers at the first.
        nodes = self.found(hosts)
        self.names.stop()
        nodes[2].close()
        self.start(c, 3)  # It can look no name up, so the others must call it.
        wait_until(lambda: self.serves(c), "c serves again")
        self.assertEqual(nodes[0].stop(), 0)


class LongCauses(Case):
    def test_a_call_that_reaches_itself_counts_as_refused_and_frees_the_port(self):
        a, = self.machines("a")
        a.shell("echo 40002 40002 >/proc/sys/net/ipv4/ip_local_port_range")
        node = self.start(a, 1, "1=127.0.0.1:7101,2=127.0.0.1:40002")
        node.wait_for("cannot connect to node 2 at 127.0.0.1:40002: Connection refused")
        self.assertEqual(node.stop(), 0)
        client = a.spawn(CALCULATOR, "client", "--connect", "127.0.0.1:40002", "--timeout", "1s", "add", 1,
                         log=self.folder / "client.log")
        self.assertNotEqual(client.wait(PATIENCE), 0)
        self.assertEqual(a.shell("ss -Hatn sport = 40002"), "")

    def test_a_node_without_descriptors_does_not_blame_its_peer(self):
        a, = self.machines("a")
        node = self.start(a, 1, "1=127.0.0.1:7101,2=127.0.0.1:7102")
        wait_until(lambda: ask(a, "status"), "the node answers")
        resource.prlimit(node.pid, resource.RLIMIT_NOFILE, (3, 3))
        node.wait_for("Too many open files. Raise the limit on open files (ulimit -n)")
        self.assertNotIn("Start it if it is down", node.output())

    def test_a_node_and_a_client_say_why_they_cannot_connect(self):
        a, _ = self.machines("ab")
        causes = {"b:7101": r"b:7101 \(192\.0\.2\.2:7101\): Connection refused",
                  "nobody:7101": 'cannot look up "nobody": Name or service not known',
                  "198.51.100.4:7101": "Network is unreachable"}
        node = self.start(a, 1, "1=a:7101," + ",".join(f"{i}={address}" for i, address in enumerate(causes, 2)))
        for number, (address, cause) in enumerate(causes.items(), 2):
            node.wait_for(f"cannot connect to node {number}")
            self.assertRegex(node.output(), f"cannot connect to node {number} at {address}: {cause}")
            for words in (("add", 1), ("status",)):
                client = a.spawn(CALCULATOR, "client", "--connect", address, "--timeout", "1s", *words,
                                 log=self.folder / "client.log")
                self.assertNotEqual(client.wait(PATIENCE), 0)
                self.assertRegex(client.output(), cause)


class Descriptors(Case):
    @staticmethod
    def sockets(process):
        """Whether each socket is closed on exec."""
        found = {}
        for link in pathlib.Path(f"/proc/{process.pid}/fd").iterdir():
            try:
                if os.readlink(link).startswith("socket:"):
                    facts = (link.parents[1] / "fdinfo" / link.name).read_text()
                    found[link.name] = bool(int(re.search(r"flags:\s*(\d+)", facts)[1], 8) & os.O_CLOEXEC)
            except FileNotFoundError:
                continue
        return found

    def test_sockets_are_closed_on_exec_and_when_their_caller_leaves(self):
        a, b = self.machines("ab")
        members = "1=a:7101,2=b:7101"
        nodes = [self.start(a, 1, members, "--admin", "admin.sock"), self.start(b, 2, members)]
        ledger = machines.Ledger(b, CALCULATOR, "client", "--connect", "a:7201")
        ledger.add()
        for process in (*nodes, ledger.client):
            self.assertEqual(set(self.sockets(process).values()), {True})
        before = len(self.sockets(nodes[0]))
        for port in (7101, 7201) * 50:
            with socket.create_connection((a.address, port), PATIENCE) as check:
                check.shutdown(socket.SHUT_WR)
                self.assertEqual(check.recv(1), b"")
        for _ in range(50):
            with socket.create_connection((a.address, 7201), PATIENCE):
                self.assertTrue(ask(a, "help"))  # The node is now waiting for the first byte.
        wait_until(lambda: len(self.sockets(nodes[0])) <= before, "the node closes what its callers have closed")


class LongLargeEntries(Case):
    program = (os.environ.get("SYNOD_STORE"),)
    SIZE = 4_000_000

    def setUp(self):
        super().setUp()
        self.hosts = self.machines("abc")
        for host in self.hosts:
            host.shell("echo 4096 33554432 33554432 >/proc/sys/net/ipv4/tcp_rmem")
            # With BBR, one connection can starve another, and a node rightly fetches what does not arrive.
            host.shell("echo reno >/proc/sys/net/ipv4/tcp_congestion_control")
        self.nodes = self.found(self.hosts)
        self.nodes[0].wait_for(" leads at ")  # A thread of its own writes the log.

    @staticmethod
    def serves(host):
        return ask(host, "SET small value") == "+OK"

    def mandates(self, place):
        return list(dict.fromkeys(re.findall(r"node (\d) leads at (c[\d.]+)", self.nodes[place].output())))

    def send_value(self, host):
        connection = socket.create_connection((host.address, 7201), PATIENCE)
        self.addCleanup(connection.close)
        connection.sendall(b"*3\r\n$3\r\nSET\r\n$5\r\nlarge\r\n$%d\r\n%s\r\n" % (self.SIZE, bytes(self.SIZE)))
        return connection

    def copies(self):
        return sum(host.bytes_sent() for host in self.hosts) / self.SIZE

    def test_a_value_crosses_each_link_once_and_the_leader_stays(self):
        mandates = self.mandates(0)
        leader = int(mandates[-1][0]) - 1
        for host in self.hosts:
            host.limit_rate("30mbit")  # Two copies take twice the leader's quorum_timeout.
        for place, needed in ((leader, 2), ((leader + 1) % 3, 3)):
            before = self.copies()
            self.assertEqual(self.send_value(self.hosts[place]).makefile().readline(), "+OK\n")
            for host in self.hosts:  # Any copy would be ahead of this.
                self.assertTrue(self.serves(host))
            self.assertAlmostEqual(self.copies() - before, needed, delta=0.5)
        self.assertEqual(self.mandates(0), mandates)

    def test_an_election_takes_one_transfer_of_what_was_in_flight(self):
        leader = int(self.mandates(0)[-1][0]) - 1
        hosts, nodes = (each[:leader] + each[leader + 1:] for each in (self.hosts, self.nodes))
        # The followers' systems take the proposal, and the leader dies before their programs see it.
        for node in nodes:
            node.send_signal(signal.SIGSTOP)
        before = self.copies()
        self.send_value(self.hosts[leader])
        wait_until(lambda: self.copies() >= before + 2, "the leader has sent the value")
        self.nodes[leader].close()
        before = self.copies()
        for host, node in zip(hosts, nodes):
            host.limit_rate("12mbit")  # A promise takes four times campaign_timeout.
        for node in nodes:
            node.send_signal(signal.SIGCONT)
        for host in hosts:
            wait_until(lambda: self.serves(host), f"{host.name} serves")
        self.assertLess(self.copies() - before, 2.5, "one promise and one proposal are enough")


if __name__ == "__main__":
    machines.main("tc qdisc add dev eth0 root tbf rate 1mbit burst 64kb latency 50ms")
