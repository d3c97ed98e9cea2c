"""A ported program for Synod 0.1, whose state changes the members, runs on its migrated directories."""
from case import Case
from support.stored_0_1 import listed, stored_ports, unpack


class KeyValueServer(Case):
    def expect(self, answers, *words, status=0):
        """Starts nodes 2, 3 and 4, asks each of them, and then runs the words."""
        said = self.call(self.program(), "key-value", listed(2, 3, 4), *answers, *words, status=status)
        self.assertEqual(said.split(), [value or "null" for value in answers.values() for _ in range(3)])

    def serve(self, name, *nodes):
        self.program()  # Other tests wait for the ports, so it is built first.
        self.enterContext(stored_ports())
        expected = unpack(name, self.folder / "old")
        answers = expected["values"] | {"members": ",".join(map(str, expected["members"]))}
        self.synod("migrate", *(f"old/node-{node}" for node in nodes), "--into", "new")
        self.expect(answers, "today=four", "snapshot", "kill", status=-9)
        self.expect(answers | {"today": "four"})

    def test_members_that_changed_after_the_snapshot(self):
        self.serve("kv-members-in-log", 2, 3, 4)

    def test_members_in_the_snapshot_and_a_first_node_that_was_no_founder(self):
        self.serve("kv-members-in-snapshot", 4, 1, 2, 3)
