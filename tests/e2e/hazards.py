#!/usr/bin/env python3
"""Each hazard stops the command that has it, and its innocent neighbour signs without a question."""
import json
import os
import unittest

from connector_market import EXCHANGE, api_setting, await_value
from folder_market import FolderTest, attempt, digest_of

LISTERS = ["provider", "exchange-a"]


def split(**shares):
    payees = [{"party": f"@{name.replace('_', '-')}", "share_ppm": ppm} for name, ppm in shares.items()]
    return {"rounding": "largest_remainder", "steps": [{"split": {"payees": payees}}]}


class HazardTest(FolderTest):
    def hazard(self, who, *words):
        """The hazard that stops a command, or None if it succeeds."""
        done = attempt(self.seller.homes / who, *words)
        if done.returncode == 0:
            return None
        problem = json.loads(done.stdout + done.stderr)
        self.assertEqual((done.returncode, problem["code"]), (4, "E_HAZARD"), problem)
        return problem["fields"][0]

    def draft_hazard(self, who, *words):
        return self.hazard(who, "draft", *words, "-o", self.seller.folder() / "draft.json")

    def purchase_hazard(self, listing, who="buyer"):
        return self.draft_hazard(who, "contract", "buy", listing, "--purpose", "research")

    def on_sale(self, *options):
        """A file at 100.00, with a standing offer."""
        self.connector.store = self.provider / "connector"
        self.connector.configure(f'store = "{self.connector.store}"')
        file = self.seller.file("buses.csv", os.urandom(8).hex().encode())
        selling = "sell", file, "--title", file.read_text(), "--price", "100.00", "--buy-now", *EXCHANGE, *options
        return self.market.run("provider", *selling, "--with", "registrar,exchange-a,vendor-b,arbitrator", "--yes")

    def buy(self, listing, *options):
        return self.market.submit("buyer", "contract", "buy", listing, "--purpose", "research", *options, "--yes")

    def version(self, sale, number, terms, **more):
        self.seller.advance("--by", "1h")  # it must start after the previous one
        agreement = self.seller.fields(sale["listing"])["agreement"]
        fields = {"agreement": agreement, "version": number, "product": sale["product"], "currency": "CNY"}
        return "agreement", self.market.file({"register": fields | {"terms": terms} | more})

    def tasks(self, who):
        subjects = self.market.run(who, "tasks")["subjects"]
        return {(task["action"], subject["id"]): task for subject in subjects for task in subject["tasks"]}

    def hand_over(self, title, to):
        transfer = "transfer", title, "--right", "O", "--to", f"@{to}=1000000", "--signer", "@registrar"
        self.market.agree(["provider", to, "registrar"], *transfer)


class Offers(HazardTest):
    def test_only_its_name_grants_an_exception(self):
        offer = "listing", "offer", self.seller.offer().listing, "--acceptance-days"
        self.assertIsNone(self.draft_hazard("provider", *offer, 3))
        for options in [], ["--yes"], ["--accept-hazard", "uncounted_unit"]:
            self.assertEqual(self.draft_hazard("provider", *offer, 2, *options), "short_acceptance")

        draft, named = self.seller.folder() / "offer.json", ("--accept-hazard", "short_acceptance")
        self.market.run("provider", "draft", *offer, 2, "-o", draft, *named)
        for who in LISTERS:
            self.assertEqual(self.hazard(who, "sign", draft, "--yes"), "short_acceptance")
            self.market.run(who, "sign", draft, "--yes", *named)
        self.market.run("provider", "submit", draft, *named)
        self.assertEqual(self.purchase_hazard(offer[2]), "short_acceptance")
        self.assertIn(("replace_offer", offer[2]), self.tasks("provider"))

    def test_a_unit_that_nothing_counts_has_no_standing_offer(self):
        for unit, expected in ("row", "uncounted_unit"), ("file", None):
            self.assertEqual(
                self.draft_hazard("provider", "listing", "offer", self.seller.offer(unit=unit).listing), expected
            )

    def test_an_offer_sells_only_one_seat(self):
        offer = "listing", "offer", self.seller.offer(unit="seat").listing, "--max-quantity"
        self.assertIsNone(self.draft_hazard("provider", *offer, 1))
        self.assertEqual(self.draft_hazard("provider", *offer, 2), "uncounted_unit")

    def test_an_arbitrator_that_shares_in_the_income_cannot_rule(self):
        sale = self.on_sale()
        offer = "listing", "offer", sale["listing"], "--forum", "@arbitrator"
        self.assertIsNone(self.draft_hazard("provider", *offer))
        self.market.agree(
            ["provider", "arbitrator"], *self.version(sale, 2, split(provider=900_000, arbitrator=100_000))
        )
        self.seller.advance("--by", "1h")
        self.assertEqual(self.draft_hazard("provider", *offer), "unfit_forum")
        self.assertEqual(self.purchase_hazard(sale["listing"]), "unfit_forum")

    def test_access_to_a_monthly_api_ends_with_the_paid_months(self):
        selling = "sell", "https://api.example.org/weather", "--title", "Weather", "--price", "10.00", "--per", "month"
        sale = self.market.run("provider", *selling, "--buy-now", *EXCHANGE, "--with", "registrar,exchange-a", "--yes")
        offer = "listing", "offer", sale["listing"]
        for days in 365, 730:
            self.assertEqual(self.draft_hazard("provider", *offer, "--licence-days", days), "unpaid_months")
        self.assertIsNone(self.draft_hazard("provider", *offer, "--max-quantity", 24))
        self.connector.configure(api_setting(sale["product"]))
        self.connector.start()
        contract = self.buy(sale["listing"], "--quantity", 2)
        self.seller.await_status(contract, "delivered")
        key = self.market.run("buyer", "token", contract)["token"]
        self.assertEqual(self.connector.authorise(sale["product"], key), "204")
        licence = contract.replace("ct-", "lc-")
        self.assertEqual(self.market.run("buyer", "show", licence)["standing"], "active")

        self.seller.advance("--by", "32d")
        self.seller.await_status(contract, "delivered", 2)
        await_value(lambda: self.connector.authorise(sale["product"], key), "204")
        self.seller.advance("--by", "32d")
        await_value(lambda: self.connector.authorise(sale["product"], key), "403 E_LICENCE_INACTIVE")
        self.seller.advance("--by", "350d")
        self.assertEqual(self.market.run("buyer", "show", licence)["standing"], "expired")


class Titles(HazardTest):
    def test_a_sold_product_pays_nobody_until_its_holder_confirms_the_payees(self):
        sale = self.on_sale()
        order = "order", "place", sale["listing"], "--purpose", "research", "--through", "2026-12-01"
        self.assertIsNone(self.draft_hazard("buyer", *order))
        self.hand_over(sale["product"], "merchant")
        self.assertEqual(self.draft_hazard("buyer", *order), "former_holder")
        task = "confirm_payees", self.seller.fields(sale["listing"])["agreement"]
        self.assertIn(task, self.tasks("merchant"))

        self.market.submit("merchant", *self.version(sale, 2, split(merchant=1_000_000)), "--yes")
        self.seller.advance("--by", "1h")
        self.assertIsNone(self.draft_hazard("buyer", *order))
        self.assertNotIn(task, self.tasks("merchant"))

    def test_a_product_follows_the_asset_whose_bytes_it_is(self):
        sale = self.on_sale()
        self.hand_over(sale["asset"], "merchant")
        self.assertEqual(self.purchase_hazard(sale["listing"]), "former_holder")
        processed = self.seller.offer()
        self.market.agree(LISTERS, "listing", "offer", processed.listing)
        self.hand_over(processed.asset, "merchant")
        self.assertIsNone(self.purchase_hazard(processed.listing))

    def test_exclusive_data_is_sold_only_to_its_licensee(self):
        sale = self.on_sale()
        terms = "--acts", "view,query,download,process", "--purposes", "research", "--through", "2028-01-01"
        grant = "licence", "grant", sale["asset"], "--licensee", "@buyer", *terms, "--exclusivity", "exclusive"
        self.market.agree(["provider", "buyer"], *grant)
        deposit = "--amount", "100.00", "--reference", "M-1", "--value-date", "2026-01-01"
        self.market.submit("bank", "funds-in", "@merchant", *EXCHANGE, *deposit)
        self.assertEqual(self.purchase_hazard(sale["listing"], "merchant"), "exclusive_data")
        self.assertIsNone(self.purchase_hazard(sale["listing"]))

    def test_a_freeze_stops_sales_of_the_same_bytes_even_if_it_is_narrowed(self):
        sale, processed = self.on_sale(), self.seller.offer()
        self.market.agree(LISTERS, "listing", "offer", processed.listing)
        narrowed = "--only", "--reason", "inquiry", "--document", self.seller.document()
        for asset in sale["asset"], processed.asset:
            self.market.submit("regulator", "freeze", asset, *narrowed)
        self.assertEqual(self.purchase_hazard(sale["listing"]), "frozen_data")
        self.assertIsNone(self.purchase_hazard(processed.listing))
        self.assertTrue(self.seller.fields(self.seller.freeze(processed.asset))["freeze"]["with_products"])


class Agreements(HazardTest):
    def test_a_version_stays_confidential_and_a_dropped_payee_is_told(self):
        sale = self.on_sale("--share", "@vendor-b=30%")
        agreement, alone = self.seller.fields(sale["listing"])["agreement"], split(provider=1_000_000)
        published = self.version(sale, 2, alone, confidential=False)
        self.assertEqual(self.draft_hazard("provider", *published), "published_terms")
        self.market.submit("provider", *self.version(sale, 2, alone), "--yes")
        for number in 1, 2:
            terms = self.market.run("merchant", "show", f"agreement/{agreement}/{number}")["fields"].get("terms", {})
            self.assertFalse(terms.get("steps"))
        self.assertIn(("review_shares", agreement), self.tasks("vendor-b"))
        self.assertNotIn(("review_shares", agreement), self.tasks("provider"))
        self.assertIn(agreement, self.seller.command("vendor-b", "statement"))

    def test_a_guarantee_needs_its_period(self):
        guarantee = {"party": "@vendor-b", "guarantor": "@provider", "amount": "50.00"}
        terms = split(provider=1_000_000) | {"guaranteed_at": "@exchange-a", "guarantees": [guarantee]}
        first = {"version": 1, "product": self.seller.asset(), "currency": "CNY", "terms": terms}
        for more, expected in ({}, "no_guarantee_period"), ({"guarantee_period": "year"}, None):
            self.assertEqual(
                self.draft_hazard("provider", "agreement", self.market.file({"register": first | more})), expected
            )


class Payments(HazardTest):
    def delivered(self):
        self.connector.start()
        contract = self.buy(self.sale["listing"])
        self.seller.await_status(contract, "delivered")
        return contract

    def setUp(self):
        super().setUp()
        self.sale = self.on_sale()

    def settlement(self, contract):
        return "settle", contract, "--amount", "100.00", "--invoice", self.seller.document()

    def test_silence_pays_only_for_a_file_that_is_still_served(self):
        contract = self.delivered()
        self.seller.advance("--by", "9d")
        self.assertIsNone(self.draft_hazard("provider", *self.settlement(contract)))
        self.market.run("provider", "connector", "withdraw", "buses.csv", "--for", self.sale["product"], "--yes")
        self.assertEqual(self.draft_hazard("provider", *self.settlement(contract)), "unfetched_file")
        self.connector.await_problem("unserved", contract)

    def test_an_acknowledgement_does_not_cover_the_replacement_of_a_rejected_file(self):
        contract, target = self.delivered(), ("--for", self.sale["product"], "--yes")
        self.market.submit("buyer", "delivery", "acknowledge", contract)
        self.market.submit("buyer", "acceptance", "reject", contract, "--findings", self.seller.document())
        self.market.run("provider", "connector", "publish", self.seller.file("buses.csv", b"corrected"), *target)
        self.seller.await_status(contract, "delivered")
        self.seller.advance("--by", "9d")
        self.market.run("provider", "connector", "withdraw", digest_of(b"corrected"), *target)
        self.assertEqual(self.draft_hazard("provider", *self.settlement(contract)), "unfetched_file")

    def test_another_name_does_not_replace_the_file(self):
        def publishing(name):
            return "connector", "publish", self.seller.file(name, os.urandom(9)), "--for", self.sale["product"], "--yes"

        self.assertEqual(self.hazard("provider", *publishing("salaries.csv")), "replaced_file")
        self.assertIsNone(self.hazard("provider", *publishing("buses.csv")))

    def test_a_new_version_strands_no_paying_buyer(self):
        product = self.sale["product"]
        publishing = "connector", "publish", self.seller.file("buses.csv", os.urandom(9)), "--for", product, "--yes"
        self.buy(self.sale["listing"])
        version = "product", "version", product, "--title", "Buses", "--kind", "dataset", "--input", self.sale["asset"]
        self.market.submit("provider", *version, "--process", self.seller.document())
        self.assertEqual(self.hazard("provider", *publishing), "stranded_buyers")
        self.assertIsNone(self.hazard("provider", *publishing, "--product-version", 1))

    def test_a_rejection_gives_the_seller_a_task_to_dispute(self):
        contract = self.delivered()
        self.assertNotIn(("dispute_rejection", contract), self.tasks("provider"))
        self.market.submit("buyer", "acceptance", "reject", contract, "--findings", self.seller.document())
        self.assertIn("due_ms", self.tasks("provider")["dispute_rejection", contract])

    def test_a_payout_goes_to_a_confirmed_account_and_the_first_one_waits(self):
        contract = self.delivered()
        self.market.submit("buyer", "acceptance", "accept", contract)
        self.market.submit("provider", *self.settlement(contract))
        payout = "payout", "order", *EXCHANGE, "--amount", "10.00", "--account"
        self.assertIsNone(self.draft_hazard("provider", *payout, "ICBC 4171"))

        details = "--details", self.market.file("ICBC, account 0000 4711"), *EXCHANGE
        self.market.submit("provider", "payout-account", "register", *details, "--bank", "ICBC", "--last-four", "4711")
        task = "confirm_account", f"{self.seller.oid('provider')}@{self.seller.oid('exchange-a')}/CNY"
        self.assertIn(task, self.tasks("bank"))
        self.market.submit("bank", "payout-account", "confirm", "ICBC 4711", "--payee", "@provider", *details)
        self.assertNotIn(task, self.tasks("bank"))
        self.seller.advance("--by", "3d")
        self.assertEqual(self.draft_hazard("provider", *payout, "ICBC 4171"), "unconfirmed_account")
        task = "pay", self.market.submit("provider", *payout, "ICBC 4711", "--yes")
        self.assertEqual(self.tasks("bank")[task]["blocked"]["code"], "E_TOO_SOON")
        self.seller.advance("--by", "7d")
        self.assertNotIn("blocked", self.tasks("bank")[task])

    def test_delisting_revokes_the_hosting_mandate(self):
        limits = "--each", "1000.00", "--total", "1000.00", "--through", "2030-01-01"
        grant = "delegate", "grant", "@exchange-a", "--types", "delivery", "--products", self.sale["product"], *limits
        mandate = self.market.agree(LISTERS, *grant)
        self.assertNotIn(("revoke_mandate", mandate), self.tasks("provider"))
        self.market.submit("provider", "listing", "delist", self.sale["listing"], "--reason", "moving", "--yes")
        self.assertEqual(self.seller.fields(mandate)["revoked_by"], self.seller.oid("provider"))


class Thresholds(HazardTest):
    def test_purchases_that_together_pass_a_threshold_give_the_exchange_a_task(self):
        listing = self.on_sale()["listing"]
        self.market.submit("buyer", "approval-policy", "set", "--rule", "contract:250.00:officer,cdo", "--yes")
        self.seller.advance("--by", "2d")
        for is_reported in False, False, True:
            task = "review_purchases", self.buy(listing)
            self.assertEqual(task in self.tasks("exchange-a"), is_reported)


if __name__ == "__main__":
    unittest.main()
