#!/usr/bin/env python3
"""During the move to TLS, one port answers HTTP and HTTPS."""
import http.client
import ssl
import unittest

from servers import HttpCase, synod


class BothKinds(HttpCase):
    def start_with(self, flag):
        synod("cert", "cluster", self.folder / "notes.pem", "notes")
        self.tls = ssl.create_default_context(cafile=self.folder / "notes.crt")
        self.tls.load_cert_chain(self.folder / "notes.pem")
        return self.start("notes", flags=["--tls", "notes.pem", "--users", "ann", flag])[0]

    def test_the_first_byte_decides(self):
        node = self.start_with("--insecure=http")
        self.assertEqual([node.append(b"a").value, node.append(b"b", tls=self.tls).value], [b"1:a", b"2:b"])

    def test_the_other_ports_do_not_open_this_one(self):
        node = self.start_with("--insecure=nodes,clients")
        with self.assertRaises((OSError, http.client.HTTPException)):
            node.append(b"a")
        self.assertEqual(node.append(b"b", tls=self.tls).value, b"1:b")


if __name__ == "__main__":
    unittest.main()
