#!/usr/bin/env python3
"""Situations that a production member meets, but a cluster from `circula up` normally hides."""
import json
import os
import socket
import ssl
import subprocess
import unittest

from import_chain import ImportChain

SERVICE_USER = 65534


class FirstSteps(ImportChain):
    def test_missing_trust_policy_is_reported_at_once(self):
        def set_trust(path):
            return self.command("broker", "context", "set", "--trust", path, as_json=False)

        self.assertIn("absent.txt does not exist", set_trust("absent.txt"))
        self.assertNotIn("does not exist", set_trust(self.directory / "net/policy.txt"))

    def test_unregistered_key_is_skipped(self):
        self.command("provider", "key", "new", "cdo-2", "--usage", "cdo")
        shown = self.command("provider", "submit", "asset", "--title", "Roads", "--content", __file__, as_json=False)
        self.assertIn("submit key add cdo-2", shown)
        self.assertIn("Roads", self.asset_titles("provider"))

    def test_revoked_and_future_keys_are_skipped(self):
        lost = self.command("merchant", "key", "new", "cdo-2", "--usage", "cdo")["key"]
        self.command("merchant", "submit", "key", "add", "cdo-2")
        self.command("merchant", "submit", "key", "revoke", lost, "--reason", "lost")
        self.command("merchant", "key", "new", "cdo-3", "--usage", "cdo")
        self.command("merchant", "submit", "key", "add", "cdo-3", "--not-before", "2026-06-20")
        asset = "submit", "asset", "--title", "Ports", "--content", self.table([["ports"]])
        shown = self.command("merchant", *asset, as_json=False)
        for name in "cdo-2", "cdo-3":
            self.assertIn(f"{name} is revoked, expired or not yet valid", shown)
        self.assertEqual(self.asset_titles("merchant"), ["Ports"])
        asset = "submit", "asset", "--title", "Piers", "--content", self.table([["piers"]])
        answer, notes = self.start("merchant", *asset, "--yes", "--json").communicate()
        self.assertEqual((json.loads(answer)["status"], notes), ("final", ""))

    def test_repeated_registration_warns(self):
        asset = "submit", "asset", "--title", "Trams", "--content", self.table([["trams"]])
        self.assertNotIn("identical record", self.command("vendor-b", *asset, as_json=False))
        self.assertIn("This would be a second one", self.command("vendor-b", *asset, as_json=False))

    def test_draft_offers_both_ways_to_sign_and_names_the_missing_signer(self):
        asset = self.certified_asset("Bridges").removeprefix("asset/")
        transfer = "draft", "transfer", asset, "--to", "@vendor-b", "--right", "O", "--ppm", 250000, "-o", "t.json"
        shown = self.command("provider", *transfer, as_json=False)
        for command in "approval ask t.json", "sign t.json":
            self.assertIn(command, shown)
        self.command("provider", "sign", "t.json")
        refusal = self.command("provider", "submit", "t.json", expected=4, as_json=False)
        self.assertIn("not signed by @vendor-b", refusal)

    def test_title_writes_a_verifiable_document(self):
        asset = self.certified_asset("Tunnels").removeprefix("asset/")
        printed = self.command("provider", "title", asset, "-o", "title.html", as_json=False)
        self.assertEqual(printed, "Saved title.html\n")
        self.assertTrue(self.command("provider", "verify", "title.html")["verified"])

    def test_page_registers_its_key_with_an_encrypted_officer_key(self):
        secret, key = self.directory / "passphrase", self.home("assessor") / "keys/officer.pem"
        secret.touch(0o600)
        secret.write_text("correct horse\n")
        encrypt = ["openssl", "pkcs8", "-topk8", "-scrypt", "-in", key, "-passout", f"file:{secret}"]
        key.write_bytes(subprocess.run(encrypt, check=True, capture_output=True).stdout)
        self.assertIn("#/sign-in/", self.command("assessor", "page", "--passphrase-file", secret)["link"])

    def test_untrusted_certificate_is_not_taken_for_a_stopped_node(self):
        request = "openssl req -x509 -newkey ed25519 -nodes -subj /CN=node -keyout tls.key -out tls.pem"
        subprocess.run(request.split(), cwd=self.directory, check=True, capture_output=True)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self.directory / "tls.pem", self.directory / "tls.key")
        with tls.wrap_socket(socket.create_server(("127.0.0.1", 0)), server_side=True) as server:
            process = self.start("buyer", "status", "--url", f"https://127.0.0.1:{server.getsockname()[1]}")
            self.assertRaises(OSError, server.accept)
            shown = process.communicate()[1]
        self.assertIn("SSL_CERT_FILE", shown)
        self.assertNotIn("node run", shown)

    @unittest.skipUnless(os.geteuid() == 0, "requires root")
    def test_invite_by_root_belongs_to_the_service(self):
        node = self.directory / "net/1"
        for directory in self.directory, node.parent, node:
            os.chown(directory, SERVICE_USER, -1)
        self.command("exchange-a", "node", "init", "--dir", "second", "--address", "127.0.0.1:7999")
        self.command("exchange-a", "node", "invite", "second/member.json", "--config", node / "node.toml")
        (invite,) = (node / "invites").iterdir()
        self.assertEqual([invite.stat().st_uid, invite.parent.stat().st_uid], [SERVICE_USER] * 2)
        self.assertEqual(next(self.directory.glob("*.invite.json")).stat().st_uid, 0)


if __name__ == "__main__":
    unittest.main()
