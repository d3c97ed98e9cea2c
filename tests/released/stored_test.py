"""What the releases after 0.2 wrote opens whole, and takes new writes. The scripts in freeze/ made it.

Each archive gets a test. Its name chooses the program, and the way in which it is opened.
"""
import json
import shutil

from case import NEWEST_FORMAT, RELEASES, V0_4, Case, free_ports, local
from services import Calculator, Jobs, Ledger, Shards, Sql, Store, lasting_parts
from tallies import DyingTally, OldTally, Racks, Tally, TallyInRocksDb

SERVERS = (Calculator, Store, Ledger, Shards, Sql, Jobs, TallyInRocksDb, Tally, OldTally, DyingTally, Racks)


class Unpacking(Case):
    def unpack(self, release, name):
        """Returns questions, with what the release's own program answers."""
        shutil.unpack_archive(release.folder / f"data/{name}.tar.xz", self.folder)
        return json.loads((release.folder / "data/expected.json").read_text())[name]

    def adopt(self, *journals):
        """A node takes unpacked files for a copy, and would set them aside."""
        for journal in journals:
            self.synod("journal", "adopt", journal, "--this-is-the-latest")
            self.assertEqual(self.synod("journal", "verify", journal)["condition"], "whole")


class Archives(Unpacking):
    def choose_server(self, name):
        self.service = next(kind for kind in SERVERS if name.startswith(f"{kind.name}-"))(self)

    def unpack_directory(self, release, name):
        self.choose_server(name)
        expected = self.unpack(release, name)
        self.adopt(*self.service.journals)
        return expected

    def compare(self, answers):
        self.assertTrue(answers)
        found = [[question, self.service.ask(question)] for question, _ in answers]
        self.assertEqual(lasting_parts(found), lasting_parts(answers))

    def expect_newest_format(self):
        def formats():
            versions = self.service.ask(["status", "version"])  # A cluster gives one for each node.
            return {each.partition("/")[0] for each in (versions if isinstance(versions, list) else [versions])}

        self.wait("the format rises", lambda: formats() == {str(NEWEST_FORMAT)})

    def serve(self, answers, then):
        """The old contents are there, and so is a new write after kill -9. A tally first skips a write."""
        self.service.start()
        self.compare(answers + then[:1])
        self.service.kill()
        self.service.start()
        self.compare(then[1:])
        self.expect_newest_format()
        self.service.stop()

    def open_directory(self, release, name):
        expected = self.unpack_directory(release, name)
        if name.endswith("killed") and isinstance(self.service, Tally):
            self.service.expect_no_notes()
        self.serve(expected["contents"] + expected["identity"], expected["then"])

    def open_backup(self, release, name):
        self.choose_server(name)
        expected = self.unpack(release, name)
        self.service.restore()
        self.serve(expected["contents"], expected["then"])

    def open_with_a_machine_down(self, release, name):
        """The catalog knows the rack of that machine. The others start unsure, so the operator ends their wait."""
        self.unpack_directory(release, name)
        for number in (1, 2, 3):
            self.service.start_node(number)
        for number in (1, 2, 3):
            self.service.nodes[number].wait_for("serving clients")
            self.service.admin("waive", number=number)
        self.assertEqual(self.service.talk(1, 1, "new"), ["ok"])  # So the machine has read the catalog.
        self.assertEqual(self.service.ask(["machines", "zone", "rack"]), list(map(list, Racks.places.values())))

    def open_suspended(self, release, name):
        """The group stays suspended, and keeps its data."""
        expected = self.unpack_directory(release, name)
        for number in self.service.numbers:
            self.service.start_node(number)
        self.service.wait_until_suspended(expected["group"])
        self.service.admin("groups", "resume", expected["group"], number=4)  # The others may still be starting.
        self.service.settle()
        self.compare(expected["contents"])
        self.expect_newest_format()

    def open_with_a_corrected_program(self, release, name):
        expected = self.unpack_directory(release, name)
        self.service.start(environment={"TALLY_CORRECTED": 1})
        self.compare(expected["corrected"])
        self.expect_newest_format()

    def open_and_skip(self, release, name):
        """The program still dies in the entry. No mark vouches for unpacked journals, so the operator does."""
        expected = self.unpack_directory(release, name)
        self.assertEqual(self.service.start_until_it_holds(), expected["round"])
        self.service.admin("skip", expected["round"], "without", *self.service.numbers)
        self.service.settle()
        self.compare(expected["skipped"])
        self.service.stop()  # A state that has failed holds the newest format back until a restart.
        self.service.start()
        self.expect_newest_format()

    def test_the_keys_and_the_deadlines_of_0_4_outlast_the_upgrade_and_a_snapshot(self):
        """Job 2 is claimed for a century. Job 3 was submitted with a key, and claimed for five seconds with another."""
        repeats = [each for each in self.unpack_directory(V0_4, "jobs-killed")["identity"] if each[0][0] == "post"]
        jobs, claim = self.service, '{"Claim": {"seconds": 600}}'
        jobs.start()
        self.expect_newest_format()
        jobs.admin("snapshot")
        jobs.kill()
        jobs.start()
        self.assertEqual(jobs.post("/query", '{"first_in": "queue"}'), [200, {"id": 3, "attempt": 1, "text": "sweep"}])
        self.compare(repeats)
        self.assertEqual([jobs.post("/append", claim, key)[0] for key in ("key-0", "key-1")], [422, 422])
        self.assertEqual([jobs.post("/append", claim, key) for key in ("new", "new", "newer")],
                         [[200, {"id": 3, "attempt": 2, "text": "sweep"}]] * 2 + [[200, None]])

    def run_alone(self, part, *words):
        """The lines of a part of the program that runs one node."""
        return self.call(self.program(), part, local(free_ports(1)[0]), *words,
                         status=-9 if "kill" in words else 0).splitlines()

    def open_words(self, release, name):
        counts = self.unpack(release, name)
        self.adopt("data/journal")
        questions = [f"?{word}" for word in counts]
        self.assertEqual(self.run_alone("words", *questions, *counts, "kill"),
                         [str(count + more) for more in (0, 1) for count in counts.values()])
        self.assertEqual(self.run_alone("words", *questions), [str(count + 1) for count in counts.values()])

    def open_steps(self, release, name):
        """A ported program gets the state that the program for 0.1 got with 0.4, also from its own snapshot."""
        expected = self.unpack(release, name)
        if name.endswith("unmigrated"):
            self.synod("migrate", "data", "--into", "new")
            directory = "new/node-1"
        else:
            self.adopt(directory := "data")
        before, after = (f"sum={expected['sum'] + more} {expected['rest']}" for more in (0, 7))
        self.assertEqual(self.run_alone("steps", directory, "show", 7, "kill"), [before])
        self.assertEqual(self.run_alone("steps", directory, "show", "snapshot"), [after])
        self.assertEqual(self.run_alone("steps", directory, "show"), [after])


def openers_of(name):
    if name.startswith("rocksdb-"):
        return [Archives.open_words]
    if name.startswith("steps-"):
        return [Archives.open_steps]
    if name == "racks-stopped":
        return [Archives.open_directory, Archives.open_with_a_machine_down]
    return {"backup": [Archives.open_backup], "suspended": [Archives.open_suspended],
            "held": [Archives.open_with_a_corrected_program, Archives.open_and_skip]
            }.get(name.rpartition("-")[2], [Archives.open_directory])


def add_test(opener, release, name):
    """Such as Archives.test_0_4_jobs_killed_open_directory."""
    title = f"test_{release.name}_{name}_{opener.__name__}".replace(".", "_").replace("-", "_")
    setattr(Archives, title, lambda case: opener(case, release, name))


for release in RELEASES[1:]:
    for archive in release.folder.glob("data/*.tar.xz"):
        name = archive.name.removesuffix(".tar.xz")
        for opener in openers_of(name):
            add_test(opener, release, name)
