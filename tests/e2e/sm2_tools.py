#!/usr/bin/env python3
"""SM2 keys, signatures and certificates made by the openssl command, and the remaining files that carry SM2 keys."""
import json
import subprocess
import unittest

from one_node import run
from portal_market import Caller, Key, Portal
from sm2_member import DIGEST_SIGNER, SIGNER, Sm2Member

IDENTIFIER = "distid:1234567812345678"
USAGE, NOT_VERIFIED, FILE_ERROR = 2, 7, 9


def openssl(words, *more, cwd=None, data=None):
    command = "openssl", *words.split(), *more
    return subprocess.run(command, cwd=cwd, input=data, check=True, capture_output=True).stdout


def format_of(path):
    return json.loads(path.read_text())["format"]


class OpensslKey(Key):
    def __init__(self, file):
        self.file = file
        self.point = openssl("ec -pubout -outform DER -conv_form compressed -in", file)[-33:]
        self.public = self.point[1:].hex()

    def sign(self, message):
        der = openssl(f"dgst -sm3 -sigopt {IDENTIFIER} -sign", self.file, data=message)
        r, s = der[4:][: der[3]], der[6:][der[3] :]
        return self.point[:1] + b"".join(number[-32:].rjust(32, b"\0") for number in (r, s))

    def token(self, audience, header=None, **claims):
        return super().token(audience, {"alg": "SM2"}, **claims)


class Tools(Sm2Member):
    def certify(self, name, issuer=None, key=None, extension="basicConstraints=critical,CA:TRUE", days=2):
        """Returns the certificate's file. Without a key, it creates NAME.pem."""
        if not key:
            openssl(f"genpkey -algorithm SM2 -out {name}.pem", cwd=self.device)
        (self.device / "public").write_bytes(openssl("pkey -pubout -in", key or f"{name}.pem", cwd=self.device))
        (self.device / "extension").write_text(extension)
        signer = f"-CA {issuer}.crt -CAkey {issuer}.pem" if issuer else f"-key {name}.pem"
        content = f"-subj /CN={name} -force_pubkey public -extfile extension -days {days}"
        openssl(f"x509 -new {content} {signer} -sm3 -sigopt {IDENTIFIER} -out {name}.crt", cwd=self.device)
        return self.device / f"{name}.crt"

    def test_certificates(self):
        root, issuer, other = self.certify("root"), self.certify("issuer", "root"), self.certify("other")
        signing = "keyUsage=digitalSignature"
        leaf = self.certify("leaf", "issuer", "01.pem", signing)
        chain = self.members.file("chain.pem", leaf.read_bytes() + issuer.read_bytes())
        der = self.members.file("leaf.cer", openssl("x509 -outform DER -in", leaf))
        ed25519 = self.certify("ed25519", "root", self.members.homes / "buyer/keys/officer.pem", signing)
        expired = self.certify("expired", "root", "01.pem", signing, days=-1)
        escrowed = self.certify("escrowed", "root", "01.pem", "keyUsage=keyEncipherment")
        receipt = self.act("submit key add cdo")["receipt"]

        def verify(certificate, ca, expected=0, file=receipt):
            words = "verify", file, "--policy", self.policy, "--certificate", certificate, "--ca", ca
            return run(*words, expected=expected)

        self.assertRegex(verify(chain, root), r"CN=leaf\n.*CN=issuer\n.*Revocation was not checked")
        self.assertIn("CN=leaf", verify(der, issuer))
        self.act("key new extra --usage audit", who="buyer")
        self.assertIn(
            "CN=ed25519", verify(ed25519, root, file=self.act("submit key add extra", who="buyer")["receipt"])
        )
        altered = self.members.file("altered.cer", der.read_bytes().replace(b"leaf", b"loaf"))
        for certificate, ca, cause in (
            (leaf, root, "unable to get local issuer"),
            (chain, other, "unable to get local issuer"),
            (altered, issuer, "signature failure"),
            (expired, root, "has expired"),
            (escrowed, root, "not a signing certificate"),
            (issuer, root, "did not sign this record"),
        ):
            self.assertIn(cause, verify(certificate, ca, NOT_VERIFIED))
        self.assertIn("must contain X.509", verify(self.policy, root, 4))
        self.assertIn("together", run("verify", receipt, "--certificate", chain, expected=USAGE))

    def test_signers(self):
        def link(old, new, expected=0):
            self.assertIn(old, SIGNER)
            self.install_signer("edited", SIGNER.replace(old, new))
            return run(*"key link a --signer edited --id 01 --home".split(), self.members.folder(), expected=expected)

        key, point = OpensslKey(self.device / "01.pem").public, "-outform DER | tail -c 65"
        compressed = "| openssl ec -pubin -conv_form compressed"
        for form in "-outform DER", compressed, point, f"{point} | (printf 0441; basenc --base16 -w0)":
            self.assertIn(key, link("-pubout", f"-pubout {form}"))
        self.assertIn("the identifier 1234567812345678", link(IDENTIFIER, "distid:other", FILE_ERROR))

    def test_the_digest_covers_either_y(self):
        file, untried, bare = self.device / "03.pem", {2, 3}, "-outform DER | tail -c 64"
        self.assertIn(bare, DIGEST_SIGNER)
        while untried:
            openssl("genpkey -algorithm SM2 -out", file)
            key = OpensslKey(file)
            untried.discard(key.point[0])
            for form in "", "| openssl ec -pubin -conv_form compressed", bare, f"{bare} | basenc --base16 -w0":
                self.install_signer("edited", DIGEST_SIGNER.replace(bare, form))
                shown = run(*"key link a --signer edited --id 03 --home".split(), self.members.folder())
                self.assertIn(key.public, shown)

    def test_a_link_of_0_4_0_signs_without_a_digest(self):
        home = self.members.homes / "new"
        link = json.loads((home / "keys/officer.signer").read_text())
        self.addCleanup((home / "keys/officer.signer").write_text, json.dumps(link))
        del link["odd_y"]
        (home / "keys/officer.signer").write_text(json.dumps({**link, "signer": "edited"}))
        self.install_signer("edited", '#!/bin/sh\n! printenv CIRCULA_SM2_DIGEST && exec circula-signer-usb "$@"')
        run(*f"key show officer --possession {self.oid} --home".split(), home, CIRCULA_SM2_DIGEST="inherited")

    def test_key_files_and_drafts(self):
        passphrase, plain = self.members.file("passphrase", b"a long passphrase"), self.device / "plain.pem"
        passphrase.chmod(0o600)
        made = self.act("key new locked --scheme sm2 --usage system --passphrase-file", passphrase)
        openssl("pkey -in", made["path"], "-passin", f"file:{passphrase}", "-out", plain)
        self.assertEqual(OpensslKey(plain).public, made["key"])
        draft = self.members.draft("new", "key add locked --passphrase-file", passphrase)
        self.act("sign", draft, "--key", self.device / "01.pem")
        self.assertEqual(format_of(draft), "circula-draft-2")
        self.act("submit", draft)

    def test_an_imported_key_signs(self):
        openssl("ecparam -genkey -name SM2 -out imported.pem", cwd=self.device)
        home = self.members.homes / "new"
        self.assertIn("key import", run(*"submit key add imported --yes --home".split(), home, expected=FILE_ERROR))
        key = self.act("key import imported --usage system", self.device / "imported.pem")["key"]
        self.act("submit key add imported")
        self.assertEqual(self.members.fields(f"key/{key}")["scheme"], "sm2")

    def test_an_applicant_uses_the_portal_and_is_imported(self):
        who = self.members.new_home("buyer", "--scheme", "sm2")
        key, oid = OpensslKey(self.members.homes / who / "keys/officer.pem"), self.members.oid(who)
        portal = Portal(self.members)
        self.addCleanup(portal.kill)
        portal.start()
        self.assertEqual(Caller(portal, key).apply("join", oid).outcome, "201")
        row = f"{oid},Tidewater,buyer,{key.public},{key.possession(self.members.chain_id, oid)}"
        table = self.members.file("members.csv", f"oid,name,kinds,first_key,possession\n{row}\n".encode())
        self.act("import members", table, who="exchange-a")
        self.members.submit(who, "key add cdo")

    def test_an_institution_is_admitted(self):
        who = self.members.new_institution("auditor", "--scheme", "sm2")
        self.assertEqual(format_of(self.members.homes / who / "member.json"), "circula-member-2")
        self.members.command(who, "audit")

    def test_founders(self):
        home = self.members.folder()
        cluster, up = ("--dir", home / "net", "--home", home), "up --voters 1 --learners 0 --scheme sm2".split()
        self.assertIn("require rules 4", run(*up, *cluster, "--rules", 3, expected=FILE_ERROR))
        run(*up, *cluster)
        try:
            self.assertIn("(SM2)", run(*"bench --seconds 1 --rate 30 --records-per-envelope 3".split(), *cluster))
        finally:
            run("down", *cluster)
        self.assertEqual(format_of(home / "net/genesis.json"), "circula-genesis-2")
        run("export", "chain", "--dir", home / "net/1", "-o", home / "chain")
        run("audit", home / "chain", "--home", home)


if __name__ == "__main__":
    unittest.main()
