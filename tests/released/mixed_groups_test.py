"""A cluster of many groups goes from the latest release to today's tree, machine by machine, and serves meanwhile."""
from case import NEWEST_FORMAT, Case, free_ports, local, path_of

NEW = path_of("synod-shards-server").parent
MACHINES = (1, 2, 3, 4)


class MixedGroups(Case):
    def setUp(self):
        super().setUp()
        self.old = self.build_latest("synod-shards-server", "synod-shards-client") / "examples/shards"
        ports = free_ports(8)
        self.peers, self.clients = (dict(zip(MACHINES, ports[at::2])) for at in range(2))
        self.machines, self.counts = {}, []

    def start_machine(self, number, release):
        members = ",".join(f"{each}={local(port)}" for each, port in self.peers.items())
        self.machines[number] = self.start(
            release / "synod-shards-server", "--id", number, "--cluster", members, "--data", f"data-{number}",
            "--clients", local(self.clients[number]), "--admin", f"{number}.sock", "--found", "automatically")

    def until_ok(self, number, *words):
        self.wait(f"machine {number} answers {words}",
                  lambda: self.attempt("synod", "--admin", f"{number}.sock", *words)[0] == 0, *self.machines.values())

    def settle(self):
        for number in self.machines:
            self.wait_until_healthy(f"{number}.sock", *self.machines.values())

    def create(self, number):
        self.until_ok(number, "groups", "create", f"{len(self.counts) + 1}..{len(self.counts) + 4}", "counter",
                      "copies", 3)
        self.counts += [0] * 4

    def serve(self):
        """The client of each release adds to all groups."""
        addresses = ",".join(local(self.clients[number]) for number in self.machines)
        for release in (self.old, NEW):
            self.counts = [count + 1 for count in self.counts]
            answers = self.call(release / "synod-shards-client", "--connect", addresses, "--timeout", "60s", "add",
                                f"1-{len(self.counts)}")
            self.assertEqual(list(map(int, answers.split())), self.counts)

    def replace(self, number, release):
        """The machine misses some entries. Afterwards it creates groups."""
        self.machines.pop(number).close()
        self.serve()
        self.start_machine(number, release)
        self.settle()
        self.create(number)
        self.serve()
        self.settle()

    def move_all_copies(self, number):
        self.until_ok(number, "groups", "drain", number)
        self.serve()
        self.until_ok(number, "groups", "undrain", number)
        self.settle()

    def have_risen(self):
        """A group follows group 0 with its next entry."""
        self.serve()
        return all(self.synod("--admin", "1.sock", "--group", group, "status")["version"] == f"{NEWEST_FORMAT}/0"
                   for group in range(len(self.counts) + 1))

    def test_an_upgrade_machine_by_machine(self):
        for number in MACHINES:
            self.start_machine(number, self.old)
        self.settle()
        self.create(1)
        self.serve()
        self.settle()
        self.replace(1, NEW)
        self.replace(2, NEW)
        for number in (1, 3):
            self.move_all_copies(number)
        self.replace(2, self.old)
        for number in (2, 3, 4):
            self.replace(number, NEW)
        self.until_ok(1, "groups", "drain", 4)  # So machine 1 has all groups, and none moves.
        self.wait("all groups have the newest format", self.have_risen, *self.machines.values())
        self.replace(3, NEW)
