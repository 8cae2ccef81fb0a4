#!/usr/bin/python3
"""Sellers' saved applications and visitors' enquiries: their tasks, mail, limits, backup and erasure."""
import unittest

from connector_market import await_value
from portal_market import Caller, Response, new_oid
from portal_site import DAY, SiteTest
from site_client import Browser


def actions(member: Caller) -> list[tuple[str, str]]:
    return [(task["action"], one["id"]) for one in member.get("/v1/tasks").json["subjects"] for task in one["tasks"]]


def save(member: Caller, title: str, entries: str = "Unsigned price") -> Response:
    return member.post(f"/v1/saved-sales/{title}", entries.encode())


def read(member: Caller, title: str) -> Response:
    return member.get(f"/v1/saved-sales/{title}")


class SavedSales(SiteTest):
    def test_a_certified_product_waits_for_its_holder_until_it_is_listed(self) -> None:
        seller, mailbox = self.seller, self.subscribe(self.provider)
        product = seller.product(self.offer.asset)
        self.assert_outcomes(*((save(member, product), "204") for member in (self.provider, self.rival)))
        self.assertEqual(actions(self.provider), [])
        self.market.certify(product)
        self.assertIn("list the product (Routes)", mailbox.wait(f"/#/sell/{product}").subject)
        self.assertEqual([actions(self.provider), actions(self.rival)], [[("sell_listing", product)], []])

        self.portal.shift_clock(11 * DAY)
        seller.advance("--by", "1h")
        mailbox.wait("Late: list the product")
        save(self.provider, product)
        self.assertTrue(self.provider.get("/v1/tasks").json["subjects"][0]["tasks"][0]["late"])
        seller.submit("provider", f"product retire {product}")
        await_value(lambda: actions(self.provider), [])
        self.assertEqual(mailbox.count(f"/#/sell/{product}"), 1)

    def test_only_certified_data_has_a_task_until_its_entries_are_discarded(self) -> None:
        asset, listed = self.offer.asset, self.offer.product
        self.assert_outcomes((save(self.provider, asset), "204"), (save(self.provider, listed), "204"))
        self.assertEqual(actions(self.provider), [("sell_product", asset)])
        self.provider.ask("DELETE", f"/v1/saved-sales/{asset}")
        self.assertEqual([actions(self.provider), read(self.provider, asset).status], [[], 204])

    def test_limits(self) -> None:
        titles, largest = [f"pd-{number:025}0" for number in range(17)], "x" * (4 << 20)
        self.assert_outcomes(
            (save(self.provider, self.offer.listing), "E_REQUEST"),
            (save(self.provider, titles[0], ""), "E_REQUEST"),
            (save(self.provider, titles[0], largest + "x"), "E_SIZE"),
            *((save(self.provider, title, largest), "204") for title in titles[:16]),
            (save(self.provider, titles[16]), "E_LIMIT"),
            (save(self.provider, titles[0]), "204"),
            (save(self.rival, titles[16]), "204"),
        )
        self.portal.shift_clock(366 * DAY)
        await_value(lambda: self.portal.sql("SELECT count(*) FROM saved_sales"), [(0,)])

    def test_a_backup_has_them_and_an_erasure_removes_them(self) -> None:
        asset, backup, restored = self.offer.asset, self.seller.folder() / "backup", self.new_portal()
        save(self.provider, asset)
        self.portal.command("backup", backup)
        restored.command("restore", backup)
        restored.start()
        self.assertEqual(read(restored.member("provider"), asset).body, b"Unsigned price")
        self.portal.command("erase", "--organisation", self.seller.oid("provider"), "--yes")
        self.assertEqual(read(self.provider, asset).status, 204)


class Visitors(SiteTest):
    def send(self, browser: Browser, **fields: str) -> Response:
        body = {"device": browser.device.token, "name": "Li Na", "text": "Rivers too?"} | fields
        return self.portal.stranger.post("/v1/enquiries", body)

    def test_one_code_sends_one_enquiry_to_the_seller_or_the_operator(self) -> None:
        mailbox, browser, listing = self.subscribe(self.provider), Browser(self.site), self.offer.listing
        self.assertEqual(self.send(browser, listing=listing).outcome, "E_SESSION")
        browser.confirm()
        self.assert_outcomes(
            (self.send(browser, listing=self.offer.product), "E_REQUEST"),
            (self.send(browser, text="x" * 4001), "E_REQUEST"),
            (self.send(browser, listing=listing), "204"),
            (self.send(browser, listing=listing), "E_SESSION"),
            (self.send(Browser(self.site).confirm()), "204"),
        )
        self.assertNotIn("Rivers", mailbox.wait("answer a visitor's enquiry").text)
        [(action, enquiry)] = actions(self.provider)
        found = self.provider.get(f"/v1/enquiries/{enquiry}").json
        self.assertEqual(action, "answer_visitor")
        self.assertEqual([found["mail"], found["product"]], [browser.mail, self.offer.product])

        self.portal.command("erase", "--account", browser.mail, "--yes")
        self.assertEqual([len(actions(self.provider)), len(actions(self.exchange))], [0, 1])
        self.portal.shift_clock(31 * DAY)
        await_value(lambda: actions(self.exchange), [])

    def test_an_application_keeps_the_chosen_listing(self) -> None:
        applicant, oid = self.portal.applicant(), new_oid()
        self.assertEqual(applicant.apply("join", oid, listing="#/elsewhere").outcome, "E_REQUEST")
        self.assertEqual(applicant.apply("join", oid, listing=self.offer.listing).json["listing"], self.offer.listing)


if __name__ == "__main__":
    unittest.main()
