#!/usr/bin/env python3
"""docs/formats/client.md is enough to call the ledger."""
import struct
import unittest

from native import Fields, NativeClient, sized, string, var
from servers import HttpCase


class FromThePage(HttpCase):
    def test_a_session_appends_retries_asks_follows_and_ends(self):
        node, = self.start("ledger")
        client = NativeClient(self, node)
        session = client.open(12345)

        opening = struct.pack("<I", 0) + string(b"ann") + struct.pack("<q", 7)
        self.assertEqual(client.append(session, 1, opening), string(b"ok"))
        self.assertEqual(client.append(session, 1, opening, is_first=False), string(b"ok"))
        self.assertEqual(client.append(session, 2, opening), string(b"account-exists"))
        self.assertEqual(client.append(session, 1, opening, is_first=False), ("kReleased", "kUnknown"))
        self.assertEqual(client.append(session, 3, struct.pack("<I", 2)), ("kInvalid", "kDidNotHappen"))

        select = string(b"SELECT balance + ? AS b FROM accounts") + struct.pack("<QIq", 1, 1, 3)
        rows = struct.pack("<Q", 1) + string(b"b") + struct.pack("<QQIq", 1, 1, 1, 10) + string(b"")
        self.assertEqual(client.request(2, b"\0" + sized(select)), rows)

        page = Fields(client.request(4, var(0) + var(1) + var(1000)))
        count, _round, _opened, _key, number = (page.var() for _ in range(5))
        self.assertEqual((count, number, page.sized()), (2, 1, opening))

        self.assertEqual(client.request(3, session), b"")
        self.assertEqual(client.append(session, 4, opening)[0], "kSessionEnded")


if __name__ == "__main__":
    unittest.main()
