#!/usr/bin/env python3
"""A member with only SM2 keys joins, buys and obtains data. sm2_tools.py goes deeper."""
import json
import os
import re
import unittest
from pathlib import Path

from connector_market import ROOT, Connector, tool
from metered_market import metered_market
from portal_market import Members, new_oid

SIGNER = re.search(r"```bash\n(.*?)```", (ROOT / "docs/operations/hardware-keys.md").read_text(), re.S)[1]
DIGEST_SIGNER = """#!/bin/sh
exec </dev/null
case "$1" in
  public-key) openssl pkey -in "$HOME/sm2/$2.pem" -pubout -outform DER | tail -c 64 ;;
  sign) echo "$CIRCULA_SM2_DIGEST" | tr a-f A-F | basenc -d --base16 |
    openssl pkeyutl -sign -inkey "$HOME/sm2/$2.pem" | base64 ;;
esac
"""


class Sm2Member(unittest.TestCase):
    """The organisation "new" keeps its officer key in the manual's external signer, and its CDO key in a signer
    that sees only digests."""

    @classmethod
    def setUpClass(cls):
        cls.market = cls.enterClassContext(metered_market(voters=1))
        cls.members, cls.oid = Members(cls.market), new_oid()
        cls.device, cls.policy = cls.members.folder(), cls.market.net / "policy.txt"
        os.environ["PATH"] += f":{cls.device}"
        cls.install_signer("usb", SIGNER)
        tool("openssl", "genpkey", "-algorithm", "SM2", "-out", cls.device / "01.pem")
        cls.act("key link officer --signer usb --id 01")
        cls.install_signer("kms", DIGEST_SIGNER)
        tool("openssl", "genpkey", "-algorithm", "SM2", "-out", cls.device / "02.pem")
        cls.act("key link cdo --signer kms --id 02")
        identity = f"--name New --oid {cls.oid} --kind buyer"
        cls.act(f"org init --scheme sm2 {identity}")
        cls.act(f"context set --node http://127.0.0.1:{cls.members.node_ports[0]} --clock scripted --trust", cls.policy)
        key = cls.act(f"key show officer --possession {cls.oid}")
        proof = f"--first-key {key['key']} --possession {key['possession']}"
        cls.members.submit("exchange-a", f"org register {identity} {proof}")
        cls.act("submit key add finance")

    @classmethod
    def install_signer(cls, name, script):
        path = cls.device / f"circula-signer-{name}"
        path.write_text(script.replace("$HOME/sm2", str(cls.device)))
        path.chmod(0o755)

    @classmethod
    def act(cls, words, *more, who="new"):
        return json.loads(cls.members.command(who, *words.split(), *more, "--yes", "--quiet", "--json"))


class Story(Sm2Member):
    def test_buys_through_the_inbox_and_downloads(self):
        members = self.members
        offer, file = members.offer(), members.file("buses.csv", b"route,stop\n12,Harbour\n")
        connector = Connector(members)
        self.addCleanup(connector.kill)
        connector.publish(file, offer.product)
        connector.start()
        deposit = f"funds-in {self.oid} --amount 100.00 --reference T-2 --value-date 2026-03-01 --exchange @exchange-a"
        members.submit("bank", deposit)

        self.act("submit key add cdo")
        order = self.act(f"submit order place {offer.listing} --purpose research --through 2026-12-31")["id"]
        members.submit("provider", f"order accept {order}")
        terms = (
            "--acts download --acceptance-days 5 --forum @arbitrator --through 2026-12-31 --instalment 100@2026-03-20"
        )
        draft = members.draft("provider", f"contract sign {order} {terms} --signer {self.oid}:cdo --text", offer.terms)
        approval = members.request_signatures("provider", draft)
        self.act(f"approval give {approval}")
        contract = self.act(f"approval give {approval}", who="exchange-a")
        self.act(f"submit hold place {contract['id']} --through 2026-11-30")
        download = self.act(f"download {contract['id']} -o", members.folder())
        self.assertEqual(Path(download["file"]).read_bytes(), file.read_bytes())

        signatures = json.loads(Path(contract["receipt"]).read_text())["envelope"]["signatures"]
        self.assertEqual(sorted(one["signature"].count("=") for one in signatures), [1, 2, 2], "65, 64 and 64 bytes")
        self.assertIn(self.act("key show cdo")["key"], [one["key"] for one in signatures])
        self.assertTrue(self.act("verify", contract["receipt"])["verified"])
        members.command("regulator", "audit")

    def test_signs_in_with_a_new_sm2_key(self):
        self.assertIn("/#/sign-in/", self.members.command("new", "page", "--yes"))
        self.assertEqual(self.members.fields("key/" + self.act("key show audit")["key"])["scheme"], "sm2")


if __name__ == "__main__":
    unittest.main()
