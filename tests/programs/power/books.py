"""The load on a ledger, and the check of all its answers."""
import threading

from ledger_crash_test import ACCOUNTS, Payer

REFUSAL_AFTER = "1s"
# One statement, so that it sees one commit.
EVERYTHING = ("SELECT round, id, payer, payee, amount, verdict FROM transfers {} UNION ALL "
              "SELECT 0, name, '', '', balance, '' FROM accounts {}")
FROM_TABLES = EVERYTHING.format("NOT INDEXED", "NOT INDEXED")
FROM_INDEXES = EVERYTHING.format("INDEXED BY sqlite_autoindex_transfers_1 WHERE id > ''",
                                 "INDEXED BY sqlite_autoindex_accounts_1 WHERE name > ''")


class Loss(AssertionError):
    """The cluster has given a wrong answer, or a node has lost what it must keep."""


class PaidPayer(Payer):
    """Makes a transfer for each order, and repeats it until it is answered."""

    def __init__(self, books, number, seed):
        super().__init__(books.cluster, number, seed)
        self.books = books

    def ask(self, line):
        self.books.orders.acquire()
        if self.draw.random() < 0.4:  # Transfers alone would fit into one sector, which cannot tear.
            self.insist(f"open {'x' * self.draw.randrange(500, 12_000)} 0\n")
        self.books.sent.add(tuple(line.split()[1:]))
        return self.insist(line)

    def insist(self, line):
        while self.stops is not None:
            if answer := super().ask(line):
                return answer
            self.client.close()
            self.client = self.new_client()
        return ""


class Books:
    """Knows each transfer that was sent, acknowledged or read."""

    def __init__(self, test, cluster, draw):
        opened = cluster.run(lines="".join(f"open {name} {amount}\n" for name, amount in ACCOUNTS.items()))
        test.assertEqual(opened, (0, "ok\n" * len(ACCOUNTS), ""))
        self.cluster, self.orders, self.ordered = cluster, threading.Semaphore(0), 0
        self.sent, self.history, self.balances = set(), [], dict(ACCOUNTS)
        self.refusals = dict.fromkeys(cluster.nodes, "")  # Of the last audit.
        self.payers = [PaidPayer(self, number, draw.random()) for number in range(3)]
        test.addCleanup(self.close)
        for payer in self.payers:
            payer.start()

    def close(self):
        for payer in self.payers:
            payer.stops = None
        self.orders.release(len(self.payers))
        for payer in self.payers:
            payer.abandon()

    def unanswered(self):
        return self.ordered - sum(len(payer.verdicts) for payer in self.payers)

    def keep_busy(self, count):
        """Orders transfers until `count` are unanswered."""
        if (more := count - self.unanswered()) > 0:
            self.ordered += more
            self.orders.release(more)

    def audit(self, node, query=FROM_TABLES):
        """Reads everything at this node. Returns false if it refuses."""
        acknowledged = {(*map(str, transfer), verdict)
                        for payer in self.payers for transfer, verdict in payer.verdicts.copy().items()}
        try:
            status, text, self.refusals[node] = self.cluster.run("sql", query, nodes=[node], timeout=REFUSAL_AFTER)
            if status != 0:
                return False
            rows = sorted((int(round_), *rest) for round_, *rest in (row.split("\t") for row in text.split("\n")[1:-1]))
        except ValueError as error:
            raise Loss(f"node {node.number} answers with garbage: {error}") from None
        transfers = [row for row in rows if row[0] != 0]
        if lost := acknowledged - {row[1:] for row in transfers}:
            raise Loss(f"node {node.number} lacks {len(lost)} acknowledged transfers, such as {min(lost)}")
        if transfers[:len(self.history)] != self.history:
            raise Loss(f"node {node.number} has changed transfers: {sorted(set(self.history) - set(transfers))[:3]}")
        for row in transfers[len(self.history):]:
            self.enter(node, row)
        balances = [(0, name, "", "", str(balance), "") for name, balance in sorted(self.balances.items())]
        if (found := [row for row in rows if row[0] == 0]) != balances:
            raise Loss(f"node {node.number} has wrong balances: {sorted(set(found) ^ set(balances))}")
        return True

    def enter(self, node, row):
        if row[1:5] not in self.sent:
            raise Loss(f"node {node.number} has a transfer twice, or one that nobody has sent: {row}")
        self.sent.remove(row[1:5])
        payer, payee, amount = row[2], row[3], int(row[4])
        if row[5] != ("ok" if self.balances[payer] >= amount else "insufficient-funds"):
            raise Loss(f"node {node.number} has a wrong verdict: {row}")
        if row[5] == "ok":
            self.balances[payer] -= amount
            self.balances[payee] += amount
        self.history.append(row)

    def audit_feed(self, node):
        """Reads all that the node has of the feed, and returns the number of changes. Damage and snapshots leave gaps.

        Requires: no transfer is unanswered, or newer than the last audit.
        """
        heads = [int(path.name[-16:], 16) for path in node.directory.glob("kept-head-" + "?" * 16)]
        count, reached = 0, 0
        for after in sorted({max(head, self.history[0][0]) for head in [0, *heads]}):
            if after < reached:
                continue
            rows = [row for row in self.history if row[0] > after and row[5] == "ok"]
            changes = ["{} transfer {} {} {} {}".format(*row) for row in rows]
            status, text, _ = self.cluster.run("history", after, nodes=[node], timeout=REFUSAL_AFTER)
            printed = text.splitlines()
            if printed != (changes if status == 0 else changes[:len(printed)]):
                raise Loss(f"node {node.number} has a wrong feed: {sorted(set(printed) ^ set(changes))[:3]}")
            count += len(printed)
            if status == 0:
                break
            reached = rows[len(printed) - 1][0] if printed else after
        return count
