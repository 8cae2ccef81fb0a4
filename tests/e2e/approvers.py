#!/usr/bin/env python3
"""Drafts include the signers that the rules require by role, which a dry run does not name."""
import unittest
from typing import Any

from whole_market import empty_market


class Approvers(unittest.TestCase):
    market: Any
    asset: str

    @classmethod
    def setUpClass(cls) -> None:
        market = cls.market = cls.enterClassContext(empty_market())
        market.run("exchange-a", "rules", "upgrade", "--yes")
        cls.asset = market.submit("provider", "asset", "--title", "Grid", "--grade", 5, "--content", market.file("a"))
        market.certify(cls.asset)

    def test_an_assessed_export_is_signed_by_the_regulator(self) -> None:
        self.market.agree(["buyer", "regulator"], "org", "update", "--region", "81")
        filing = "--recipient", "@buyer", "--route", "assessment", "--document", self.market.file("filing")
        self.market.agree(["provider", "regulator"], "attest", "export", self.asset, *filing)

    def test_a_transfer_of_important_data_is_signed_by_the_regulator(self) -> None:
        transfer = "transfer", self.asset, "--to", "@vendor-b", "--right", "O", "--ppm", 1000
        self.market.agree(["provider", "vendor-b", "regulator"], *transfer)

    def test_a_founder_leaves_with_the_signature_of_the_exchange(self) -> None:
        self.market.agree(["broker", "exchange-a"], "org", "exit", "@broker")

    def test_a_key_recovery_is_signed_by_two_officers(self) -> None:
        run = self.market.run
        second = run("exchange-a", "key", "new", "second", "--usage", "officer")["key"]
        self.market.submit("exchange-a", "key", "add", "second")
        oid = run("merchant", "show", "@merchant")["id"]
        run("merchant", "key", "new", "spare")
        key = run("merchant", "key", "show", "spare", "--possession", oid)
        recovery = "key", "recover", oid, "--public-key", key["key"], "--possession", key["possession"]
        draft = run("exchange-a", "draft", *recovery, "--key", "officer")
        self.assertEqual(draft["dry_run"]["code"], "E_OK")
        self.assertIn(second, [signer["key"] for signer in draft["required"]])


if __name__ == "__main__":
    unittest.main()
