#!/usr/bin/env python3
"""What the connector delivers under each kind of deal, and what ends the access."""
import hashlib
import hmac
import json
import os
import unittest
from pathlib import Path

from connector_market import ONE_MILESTONE, ConnectorTest, api_setting, await_reset, await_value, sha256


def salted(file: Path) -> str:
    salt = bytes.fromhex(Path(f"{file}.salt").read_text())
    return hmac.new(salt, file.read_bytes(), hashlib.sha256).hexdigest()


class Deals(ConnectorTest):
    def history(self, contract: str) -> str:
        return self.market.text("buyer", "history", contract, "--json")

    def deliver_by_hand(self, contract: str, file: Path) -> None:
        processes = "--provider-process", f"connector:127.0.0.1:{self.connector.port}", "--consumer-process", "desk"
        self.market.submit("provider", "delivery", "start", contract, *processes)
        self.market.submit("provider", "delivery", "complete", contract, "--content", file)

    def test_a_recall_interrupts_a_download(self) -> None:
        offer, contract = self.sell(self.seller.file("data.bin", os.urandom(64 << 20)))
        token = self.seller.token(contract)
        self.connector.await_access(token)
        running = self.connector.begin_download(token, "data.bin")
        order = "--reason", "unlawful source", "--document", self.seller.document()
        self.market.submit("regulator", "recall", offer.product, *order)
        await_reset(running)
        self.assertRegex(self.connector.access(token), "403 E_(RECALLED|FROZEN)")

    def test_a_suspended_buyer_and_an_ended_licence_lose_access(self) -> None:
        _, contract = self.sell(self.seller.file("a.csv", b"1"))
        token = self.seller.token(contract)
        self.connector.await_access(token)
        self.market.submit("regulator", "org", "suspend", "@buyer", "--reason", "inquiry")
        try:
            self.connector.await_access(token, "403 E_ORG_SUSPENDED")
        finally:
            self.market.submit("regulator", "org", "reinstate", "@buyer")
        self.connector.await_access(token)
        self.market.submit("buyer", "acceptance", "accept", contract)
        self.market.submit("exchange-a", "settle", contract, "--amount", "100.00", "--invoice", self.seller.document())
        self.market.agree(["provider", "buyer"], "licence", "end", contract, "--reason", "agreed")
        self.connector.await_access(token, "403 E_LICENCE_INACTIVE")

    def test_a_rejected_file_is_withdrawn_until_another_is_published(self) -> None:
        offer, contract = self.sell(self.seller.file("a.csv", b"first"))
        token = self.seller.token(contract)
        self.assertEqual(self.download(contract).read_bytes(), b"first")
        self.market.submit("buyer", "acceptance", "reject", contract, "--findings", self.seller.document())
        self.connector.await_problem("no_file", contract)
        self.connector.await_access(token, "403 E_NOT_DELIVERED")
        self.connector.publish(self.seller.file("a.csv", b"corrected"), offer.product)
        self.assertEqual(self.download(contract).read_bytes(), b"corrected")
        await_value(self.connector.problems, [])

    def test_each_milestone_of_a_subscription_gets_its_own_file(self) -> None:
        days = "03-20", "04-30", "05-31"
        instalments = [
            word for day, price in zip(days, (40, 30, 30)) for word in ("--instalment", f"{price}@2026-{day}")
        ]
        offer, contract = self.sell(self.seller.file("base.csv", b"base"), *instalments)
        self.connector.publish(self.seller.file("april.csv", b"april"), offer.product, "--month", "2026-04")
        self.assertEqual(self.connector.get("/v1/files/2/april.csv", self.seller.token(contract)).status, 404)
        self.seller.fund(contract, 3)
        self.seller.fund(contract, 2)
        self.seller.await_status(contract, "delivered", 2)
        self.assertEqual(self.download(contract).read_bytes(), b"april")
        self.assertEqual(self.seller.status(contract, 3), "funded")
        self.connector.publish(self.seller.file("own.csv", b"own"), contract, "--milestone", 3)
        self.seller.await_status(contract, "delivered", 3)
        self.connector.publish(self.seller.file("base.csv", b"newer"), offer.product)
        files = [self.download(contract, "--milestone", n).read_bytes() for n in (3, 2, 1)]
        self.assertEqual(files, [b"own", b"april", b"base"])

    def test_personal_data_is_salted_by_the_connector_and_by_hand(self) -> None:
        offer = self.seller.offer("--personal", "personal", "--grade", 3)
        risk = "risk", offer.product, "--recipient", "@buyer", "--document", self.seller.document()
        self.market.submit("provider", "attest", *risk)
        manual, automatic = self.seller.contract(offer), self.seller.contract(offer)
        file = self.seller.file("people.csv", b"Li,1980\n")
        self.deliver_by_hand(manual, file)
        self.connector.publish(file, offer.product)
        self.connector.start()
        for contract in automatic, manual:
            saved = self.download(contract)
            self.assertEqual((saved.read_bytes(), salted(saved)), (file.read_bytes(), salted(file)))
            self.assertIn(salted(file), self.history(contract))
            for secret in sha256(file), Path(f"{file}.salt").read_text().strip():
                self.assertNotIn(secret, self.history(contract))
        self.market.submit("provider", "attest", "revoke", "basis", offer.asset, "--reason", "consent withdrawn")
        self.connector.await_access(self.seller.token(automatic), "403 E_NO_BASIS")

    def test_an_approval_policy_leaves_a_delivery_to_people_and_delays_no_other(self) -> None:
        self.market.submit("provider", "approval-policy", "set", "--rule", "delivery:grade4:cdo")
        self.seller.advance("--by", "3d")
        file = self.seller.file("grid.csv", b"important")
        offers = self.seller.offer("--grade", 4), self.seller.offer()
        important, ordinary = map(self.seller.contract, offers)
        for offer in offers:
            self.connector.publish(file, offer.product)
        self.connector.start()
        self.connector.await_problem("refused", important)
        self.assertEqual([self.seller.status(contract) for contract in (important, ordinary)], ["funded", "delivered"])
        self.assertEqual(self.connector.access(self.seller.token(important)), "403 E_NOT_DELIVERED")
        self.deliver_by_hand(important, file)
        self.assertEqual(self.download(important).read_bytes(), b"important")
        await_value(self.connector.problems, [])

    def test_terms_that_the_connector_cannot_serve_are_not_delivered(self) -> None:
        offer = self.seller.offer()
        self.connector.publish(self.seller.file("a.csv", b"1"), offer.product)
        refusals = {
            self.seller.contract(offer, *ONE_MILESTONE, "--uses-max", 3): "403 E_TERMS",
            self.seller.contract(offer, *ONE_MILESTONE, "--modes", "sandbox"): "403 E_SCOPE_EXCEEDS",
        }
        self.connector.start()
        for contract, refusal in refusals.items():
            self.connector.await_problem("refused", contract)
            self.assertEqual(self.seller.status(contract), "funded")
            self.assertEqual(self.connector.get("/v1/files/1/a.csv", self.seller.token(contract)).outcome, refusal)

    def test_a_standalone_licence_gets_the_newest_file_until_it_is_revoked(self) -> None:
        asset = self.seller.asset()
        terms = "--licensee @vendor-b --acts download --purposes research --through 2026-12-31"
        licence = self.market.agree(["provider", "vendor-b"], "licence", "grant", asset, *terms.split())
        token = self.seller.token(licence, "vendor-b")
        self.connector.start()
        self.assertEqual(self.connector.access(token), "403 E_NOT_DELIVERED")
        for content in b"old", b"new":
            self.connector.publish(self.seller.file("a.csv", content), asset)
            await_value(lambda: self.connector.get("/v1/files/0/a.csv", token).body, content)
        self.assertIn("--connector", self.seller.command("vendor-b", "download", licence, expected=2))
        saved = self.download(licence, "--connector", self.connector.origin, who="vendor-b")
        self.assertEqual(saved.read_bytes(), b"new")
        self.assertEqual(self.connector.access(self.seller.token(licence)), "403 E_NOT_PARTY")
        order = self.seller.freeze(asset)
        self.connector.await_access(token, "403 E_FROZEN")
        self.seller.unfreeze(order)
        self.market.submit("provider", "licence", "revoke", licence, "--reason", "agreed")
        self.connector.await_access(token, "403 E_LICENCE_INACTIVE")

    def test_a_department_receives_shared_data_while_its_grant_lasts(self) -> None:
        paper = self.seller.document()
        for name in "@department", "@tax-authority":
            self.market.submit("regulator", "attest", "credential", name, "--for", "department", "--document", paper)
        entering = "catalogue enter --code CA-1 --name Marriages --attribute unconditional --modes file,api --grade 2"
        entry = self.market.submit("department", *entering.split(), "--personal", "none")
        self.market.submit("regulator", "catalogue", "publish", entry)
        asking = (
            f"share request {entry} --purposes benefits --scenario Checks --modes file --through 2026-12-31 --basis"
        )
        request = self.market.submit("tax-authority", *asking.split(), paper)
        self.connector = self.new_connector(owner="department")
        self.connector.configure(api_setting(entry))
        self.connector.publish(self.seller.file("a.csv", b"shared"), entry)
        self.connector.start()
        token = self.seller.token(request, "tax-authority")
        self.assertEqual(self.connector.access(token), "403 E_LICENCE_INACTIVE")

        def step(action: str, outcome: str, *options: str) -> None:
            self.market.submit("department", "share", action, request, *options)
            self.connector.await_access(token, outcome)

        step("grant", "403 E_NOT_DELIVERED")
        step("provided", "200")
        saved = self.download(request, "--connector", self.connector.origin, who="tax-authority")
        self.assertEqual(saved.read_bytes(), b"shared")
        self.assertEqual(self.connector.authorise(entry, token), "403 E_SCOPE_EXCEEDS")
        step("suspend", "403 E_LICENCE_INACTIVE", "--reason", "misuse")
        step("resume", "200")
        self.market.submit("regulator", "share", "end", request, "--reason", "no longer needed")
        self.connector.await_access(token, "403 E_LICENCE_INACTIVE")


class Calendar(ConnectorTest):
    def test_an_api_at_a_fixed_price_follows_its_milestones_and_its_term(self) -> None:
        offer, other = self.seller.offer(), self.seller.offer()
        terms = "--modes api --instalment 50@2026-03-20 --instalment 50@2026-04-20 --through 2026-05-31".split()
        paying, lapsing, ending = (self.seller.contract(offer, *terms) for _ in range(3))
        self.seller.fund(paying, 2)
        self.connector.configure(api_setting(offer.product), api_setting(other.product))
        self.connector.start()
        tokens = {contract: self.seller.token(contract) for contract in (paying, lapsing, ending)}

        def await_calls(contract: str, outcome: str) -> None:
            await_value(lambda: self.connector.authorise(offer.product, tokens[contract]), outcome)

        for contract in tokens:
            await_calls(contract, "204")
        self.assertEqual(self.connector.authorise(other.product, tokens[paying]), "403 E_NOT_PARTY")
        access = json.loads(self.connector.get("/v1/access", tokens[paying]).body)
        self.assertEqual((access["files"], access["api"]), ([], {"url": "https://api.example.org/weather"}))
        self.market.agree(["provider", "buyer"], "contract", "terminate", ending)
        await_calls(ending, "403 E_LICENCE_INACTIVE")
        self.assertEqual(self.seller.status(paying, 2), "funded")

        self.seller.advance("--to", "2026-03-21T00:00:00+08:00")
        self.seller.await_status(paying, "delivered", 2)
        self.seller.advance("--to", "2026-04-21T00:00:00+08:00")
        await_calls(lapsing, "403 E_NOT_FUNDED")
        await_calls(paying, "204")
        self.seller.advance("--to", "2026-06-01T00:00:00+08:00")
        await_calls(paying, "403 E_LICENCE_INACTIVE")


if __name__ == "__main__":
    unittest.main()
