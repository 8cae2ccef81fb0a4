#!/usr/bin/env python3
"""Purchases under a standing offer: the buyer confirms once, and only a connector acts for the seller."""
import unittest
from pathlib import Path
from typing import Any

from connector_market import Offer, api_setting, ask, await_value
from folder_market import FolderTest, HostingTest, json_of, read_tree, refusal

TRIPS = {"monday.csv": b"12 trips\n", "2026/tuesday.csv": b"14 trips\n"}


class BuyingTest(FolderTest):
    def make_offer(self, offer: Offer, *terms: object) -> None:
        self.market.agree(["provider", "exchange-a"], "listing", "offer", offer.listing, *terms)

    def buy(self, listing: str, *options: object, who: str = "buyer") -> Any:
        return self.market.run(who, "buy", listing, "--purpose", "research", *options, "--yes")


class OwnConnector(BuyingTest):
    def test_one_record_buys_a_file_and_the_seller_settles_it(self) -> None:
        offer, file = self.seller.offer(), self.seller.file("buses.csv", b"route,stop\n")
        self.connector.publish(file, offer.product)
        self.make_offer(offer)
        self.connector.start()
        bought = self.buy(offer.listing, "-o", self.seller.folder())
        self.assertEqual([step["action"] for step in bought["submitted"]], ["buy"])
        self.assertEqual(Path(bought["download"]["file"]).read_bytes(), file.read_bytes())
        self.assertEqual(self.buy(offer.listing)["submitted"], [])  # a repeated command buys nothing

        contract = bought["contract"]
        self.market.submit("buyer", "acceptance", "accept", contract)
        invoice = "--invoice", self.seller.document()
        self.market.submit("provider", "settle", contract, "--amount", "100.00", *invoice)
        self.assertEqual(self.seller.status(contract), "settled")
        self.seller.command("regulator", "audit")

    def test_a_subscriber_gets_the_snapshot_and_leaves_with_one_record(self) -> None:
        sale = self.sell_with_command(TRIPS, *"--price 50.00 --per month --buy-now".split())
        self.connector.start()
        copy = self.seller.folder()
        contract = self.buy(sale["listing"], "--months", 4, "-o", copy)["contract"]
        self.assertEqual(read_tree(copy), TRIPS)
        self.market.submit("buyer", "contract", "terminate", contract)
        statuses = [milestone["status"] for milestone in self.seller.fields(contract)["milestones"]]
        self.assertEqual((statuses[0], statuses[2:]), ("delivered", ["terminated"] * 2))

    def test_the_buyer_of_a_metered_api_gets_a_working_key_until_both_end_the_month(self) -> None:
        offer = self.seller.metered_offer()
        self.make_offer(offer)
        self.connector.configure(api_setting(offer.product, self.seller.folder()))
        self.connector.start()
        bought = self.buy(offer.listing, "--budget", "20.00")
        key = bought["token"]["token"]
        self.assertEqual(self.connector.authorise(offer.product, key), "204")
        self.market.submit("provider", "usage", "count", bought["contract"], "--units", 60)
        self.market.agree(["buyer", "provider"], "contract", "terminate", bought["contract"])
        self.assertEqual(self.seller.fields(f"bill/{bought['contract']}/1")["amount_minor"], "350")
        await_value(lambda: self.connector.authorise(offer.product, key), "403 E_LICENCE_INACTIVE")

    def test_the_review_has_the_amount_and_the_licence_and_declining_buys_nothing(self) -> None:
        offer = self.seller.offer()
        self.make_offer(offer, "--acts", "view", "--licence-days", 30, "--retention-days", 7)
        review = " ".join(
            self.seller.command("buyer", "buy", offer.listing, "--purpose", "research", expected=2).split()
        )
        for words in "for 100.00 CNY", "Permitted acts: view.", "within 7 days after the licence ends":
            self.assertIn(words, review)
        self.assertIn("no contract", refusal(self.buyer, "download", offer.listing))

    def test_too_little_money_buys_nothing_and_names_the_shortfall(self) -> None:
        offer = self.seller.offer()
        self.make_offer(offer)
        waiting = self.buy(offer.listing, who="vendor-b")
        self.assertEqual((waiting["submitted"], waiting["waiting_for"]["action"]), ([], "deposit"))
        self.assertNotIn("order", waiting)

    def test_other_terms_or_a_withdrawn_offer_lead_to_an_order(self) -> None:
        negotiated, too_many, withdrawn = self.seller.offer(), self.seller.offer(unit="month"), self.seller.offer()
        for offer in negotiated, too_many, withdrawn:
            self.make_offer(offer)
        self.market.submit("exchange-a", "listing", "withdraw", withdrawn.listing)
        for offer, options in (negotiated, ("--acts", "derive")), (too_many, ("--months", 13)), (withdrawn, ()):
            self.assertEqual(self.buy(offer.listing, *options)["waiting_for"]["action"], "accept_order")

    def test_a_purchase_survives_a_connector_that_is_down(self) -> None:
        offer, file = self.seller.offer(), self.seller.file("buses.csv", b"late\n")
        self.connector.publish(file, offer.product)
        self.make_offer(offer)
        contract = self.market.submit("buyer", "contract", "buy", offer.listing, "--purpose", "research")
        self.connector.start()
        self.assertEqual(self.download(contract).read_bytes(), b"late\n")

    def test_a_price_on_request_sells_at_the_accepted_total(self) -> None:
        selling = "sell", self.seller.file("ports.csv", b"ports\n"), "--title", "Ports", "--on-request"
        listing = self.market.run("provider", *selling, "--with", "registrar,exchange-a", "--yes")["listing"]
        self.assertIn("propose one", refusal(self.buyer, "buy", listing, "--purpose", "research", "--yes"))
        bought = self.buy(listing, "--total", "4321.00", "--with", "provider,exchange-a")
        self.assertEqual(self.seller.fields(bought["contract"])["total_minor"], "432100")
        for band, count in ("on_request", 1), ("0", 0):
            found = json_of(ask(self.seller.node_ports[0], f"/v1/browse?price={band}"))
            self.assertEqual(len(found["listings"]), count)


class Hosted(BuyingTest, HostingTest):
    def test_the_exchange_delivers_for_a_seller_without_a_server(self) -> None:
        offer = self.seller.offer()
        self.connector.start()
        self.publish(TRIPS, offer.product)
        self.grant_mandate(offer.product)
        self.make_offer(offer)
        copy = self.seller.folder()
        self.assertTrue(self.buy(offer.listing, "-o", copy)["download"]["recorded"])
        self.assertEqual(read_tree(copy), TRIPS)


if __name__ == "__main__":
    unittest.main()
