#!/usr/bin/env python3
"""Certificates of other authorities: what works, and that each error names its cause."""
import json
import pathlib
import subprocess
import tempfile
import unittest

from secure_cluster import COMMAND, SecureCluster
from text_test import saved_forms

AUTHORITY = "basicConstraints=critical,CA:TRUE\nkeyUsage=keyCertSign\n"
NODE = "subjectAltName=URI:urn:synod:sums:node:1\n"


class Workshop:
    """Makes certificates with the command `openssl`."""

    def __init__(self, folder):
        self.folder = pathlib.Path(folder)

    def openssl(self, words):
        return subprocess.run(["openssl", *words.split()], cwd=self.folder, check=True, capture_output=True).stdout

    def issue(self, name, issuer, extensions, key="ec -pkeyopt ec_paramgen_curve:P-256", how=""):
        """Returns the certificate and its key. Without an issuer, it signs itself."""
        self.openssl(f"req -new -nodes -newkey {key} -keyout {name}.key -subj /CN={name} -out {name}.csr")
        (self.folder / "extensions").write_text(extensions)
        signer = f"-CA {issuer}.crt -CAkey {issuer}.key" if issuer else f"-signkey {name}.key"
        self.openssl(f"x509 -req -in {name}.csr {signer} -extfile extensions -out {name}.crt {how}")
        return tuple((self.folder / f"{name}.{kind}").read_bytes() for kind in ("crt", "key"))

    def save(self, directory, *contents):
        (self.folder / directory).mkdir(exist_ok=True)
        for name, content in zip(("ca.crt", "tls.crt", "tls.key"), contents):
            (self.folder / directory / name).write_bytes(content)


class LongCertificates(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.shop = Workshop(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.root, _ = cls.shop.issue("company", None, AUTHORITY)
        cls.team, _ = cls.shop.issue("team", "company", AUTHORITY)
        cls.node, cls.key = cls.shop.issue("node", "team", NODE)

    def check(self, *contents):
        self.shop.save("own", *contents)
        done = subprocess.run([COMMAND, "--json", "cert", "check", "own"], cwd=self.shop.folder,
                              capture_output=True, check=False)
        return json.loads(done.stdout)["text"]

    def assert_valid(self, *contents):
        self.assertIn('own: node 1 of cluster "sums", valid until', self.check(*contents), contents)

    def test_the_root_or_the_issuing_intermediate_may_be_trusted(self):
        self.assert_valid(self.root, self.node + self.team, self.key)
        self.assert_valid(self.team, self.node + self.team, self.key)
        self.assert_valid(self.team, self.node, self.key)

    def test_files_mean_the_same_however_they_are_saved_or_joined(self):
        for contents in zip(*(saved_forms(text.decode()) for text in (self.team, self.node, self.key))):
            self.assert_valid(*contents)
        other, _ = self.shop.issue("other", None, AUTHORITY)
        for joint in (b"\r\n\r\n", b"\r\n\xef\xbb\xbf", b"\n\t"):
            self.assert_valid(other.strip() + joint + self.team, self.node, self.key)
        self.assert_valid(self.team, self.key + self.node, self.node + self.key)

    def test_a_wrong_file_is_named_with_what_it_contains(self):
        team, node, key, openssl = self.team, self.node, self.key, self.shop.openssl
        for contents, said in (
                ((b"", node, key), "ca.crt: .* it is empty"),
                ((openssl("x509 -in team.crt -outform DER"), node, key), "ca.crt: .*not text.* Convert DER"),
                ((team.decode().encode("utf-16"), node, key), "ca.crt: .*save it as UTF-8"),
                ((self.root.strip() + team, node, key), "ca.crt: .*certificate 1 is cut off or damaged"),
                ((openssl("base64 -in team.crt"), node, key), "ca.crt: .*Base64 once more"),
                ((team + self.root[:200], node, key), "ca.crt: .*certificate 2 is cut off"),
                ((team + b"> " + self.root, node, key), "ca.crt: .*not a line of its own"),
                ((team, openssl("req -in node.csr"), key), 'tls.crt: .*first block is "CERTIFICATE REQUEST"'),
                ((team, team + node, key), "tls.crt: the key belongs to certificate 2"),
                ((team, node, node), 'tls.key: .*first block is "CERTIFICATE"'),
                ((team, node, openssl("pkey -in node.key -aes128 -passout pass:test")), "tls.key: .*encrypted"),
                ((team, node, openssl("ec -in node.key -aes128 -passout pass:test")), "tls.key: .*encrypted"),
                ((self.root, node, key), 'not from a trusted .*issuer "CN=team".*intermediates.* own/ca.crt')):
            with self.subTest(said):
                self.assertRegex(self.check(*contents), said)

    def test_an_unfit_certificate_does_not_blame_the_authority(self):
        for extensions, how, said in (
                (NODE, {"key": "rsa:1024"}, "its key has 1024 bits"),
                (NODE, {"key": "ec -pkeyopt ec_paramgen_curve:secp256k1"}, "TLS 1.3 cannot use .*secp256k1"),
                (NODE, {"how": "-sha1"}, "signed with ecdsa-with-SHA1"),
                (NODE, {"how": "-days 0"}, r"has expired, at \d{4}-"),
                (NODE + "extendedKeyUsage=serverAuth", {}, "lacks clientAuth"),
                (NODE + "extendedKeyUsage=clientAuth", {}, "lacks serverAuth"),
                (NODE + "keyUsage=cRLSign", {}, "needs digitalSignature"),
                ("subjectAltName=DNS:localhost", {}, "exactly one URI .* has none"),
                (NODE.replace(":1", ":01"), {}, 'malformed "urn:synod:sums:node:01"')):
            with self.subTest(said):
                text = self.check(self.team, *self.shop.issue("unfit", "team", extensions, **how))
                self.assertRegex(text, said)
                self.assertNotIn("trusted", text)

    def test_an_unfit_authority_is_named(self):
        for extensions, how, said in ((AUTHORITY, "-days 0", "has expired.*replace the authority"),
                                      ("basicConstraints=CA:FALSE", "", "CA:TRUE"),
                                      (AUTHORITY + "extendedKeyUsage=serverAuth", "", "lacks clientAuth")):
            with self.subTest(said):
                middle, _ = self.shop.issue("middle", "company", extensions, how=how)
                node, key = self.shop.issue("below", "middle", NODE)
                self.assertRegex(self.check(self.root, node + middle, key), f'authority "CN=middle" of .*{said}')

    def test_a_cluster_trusts_its_intermediate_but_not_a_sibling(self):
        cluster = SecureCluster()
        sibling, _ = self.shop.issue("sibling", "company", AUTHORITY)
        for name, issuer in (("node:1", "team"), ("node:2", "team"), ("node:3", "team"),
                             ("user:ann", "team"), ("user:bob", "sibling")):
            own, key = self.shop.issue("each", issuer, f"subjectAltName=URI:urn:synod:sums:{name}")
            middle = self.team if issuer == "team" else sibling
            trusted = self.team if issuer == "team" else self.root + self.team
            self.shop.save(cluster.folder / "certs" / name.replace(":", "-"), trusted, own + middle + self.root, key)
        with cluster:
            self.assertEqual(subprocess.check_output(cluster.client("ann", "add 5")), b"5\n")
            refused = subprocess.run([COMMAND, "--connect", f"127.0.0.1:{cluster[1].port}",
                                      "--tls", "certs/user-bob", "status"],
                                     cwd=cluster.folder, capture_output=True, text=True, check=False)
            self.assertIn("does not trust this side's authority (tlsv1 alert unknown ca)", refused.stderr)


if __name__ == "__main__":
    unittest.main()
