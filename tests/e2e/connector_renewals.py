#!/usr/bin/env python3
"""Renewals of subscriptions: the date until which they are paid, and the keys and downloads that continue."""
import time
import unittest
from typing import Any

from connector_market import api_setting, await_value, selling
from connector_subscriptions import days_up_to
from folder_market import FolderTest, attempt, json_of, read_tree, refusal

SELLING = "--price 50.00 --per month --buy-now".split()


class RenewalTest(FolderTest):
    """Each test has a new chain. Its clock starts on 2 March 2026, so months count from the 3rd."""

    @classmethod
    def setUpClass(cls) -> None:
        pass

    def setUp(self) -> None:
        self.seller = self.enterContext(selling())
        super().setUp()

    def buying(self, *options: object) -> tuple[object, ...]:
        return "buy", self.listing, "--purpose", "research", *options

    def buy(self, *options: object) -> str:
        contract = self.market.run("buyer", *self.buying(*options), "--yes")["contract"]
        self.seller.await_status(contract, "delivered")
        return contract

    def advance(self, day: str) -> None:
        self.seller.advance("--to", f"{day}T09:00:00+08:00")

    def subscription(self, contract: str) -> Any:
        return self.market.run("buyer", "show", contract)["subscription"]

    def paid_until(self, contract: str) -> str:
        """The first day that is not paid."""
        return time.strftime("%F", time.gmtime(int(self.subscription(contract)["paid_until_ms"]) / 1000 + 8 * 3600))

    def renewal_tasks(self) -> list[str]:
        subjects = self.market.run("buyer", "tasks")["subjects"]
        return [one["id"] for one in subjects if any(task["action"].startswith("renew") for task in one["tasks"])]


class Api(RenewalTest):
    def setUp(self) -> None:
        super().setUp()
        sale = "sell", "https://api.example.org/weather", "--title", "Weather", *SELLING, "--exchange", "@exchange-a"
        sale = self.market.run("provider", *sale, "--with", "registrar,exchange-a", "--yes")
        self.listing, self.product = sale["listing"], sale["product"]
        self.connector.configure(api_setting(self.product))
        self.connector.start()

    def await_call(self, key: str, outcome: str = "204") -> None:
        await_value(lambda: self.connector.authorise(self.product, key), outcome)

    def pass_month(self, day: str, contract: str, milestone: int) -> None:
        self.advance(day)
        self.seller.await_status(contract, "delivered", milestone)

    def test_three_months_ten_days_early_add_three_months_for_the_same_key(self) -> None:
        first = self.buy("--months", 2)
        key = self.seller.token(first)
        self.assertEqual(self.paid_until(first), "2026-05-03")
        self.assertRegex(refusal(self.buyer, *self.buying("--again", "--yes")), "^E_HAZARD .*renew it from 2026-04-03")
        self.pass_month("2026-04-03", first, 2)
        self.assertEqual(self.renewal_tasks(), [])
        self.advance("2026-04-23")
        self.assertEqual(self.renewal_tasks(), [first])

        second = self.buy("--months", 3, "--again")
        self.assertEqual(self.subscription(first)["contracts"], [first, second])
        self.assertEqual([self.paid_until(one) for one in (first, second)], ["2026-08-03"] * 2)
        self.assertEqual(self.renewal_tasks(), [])
        self.pass_month("2026-05-24", second, 2)
        self.await_call(key)
        self.pass_month("2026-06-24", second, 3)
        self.advance("2026-08-02")
        self.await_call(key)
        self.assertEqual(self.renewal_tasks(), [second])
        self.advance("2026-08-03")
        self.await_call(key, "403 E_LICENCE_INACTIVE")

        later = self.buy("--again")
        self.assertEqual(self.subscription(later)["contracts"], [later])
        self.await_call(self.seller.token(later))
        self.await_call(key, "403 E_LICENCE_INACTIVE")

    def test_a_key_outlives_its_own_licence(self) -> None:
        first = self.buy("--months", 1)
        key = self.seller.token(first)
        self.advance("2026-04-01")
        second = self.buy("--months", 12, "--again")
        for month in range(5, 16):
            self.pass_month(f"{2026 + (month - 1) // 12}-{(month - 1) % 12 + 1:02}-02", second, month - 3)
        self.advance("2027-03-30")
        self.buy("--again")
        self.advance("2027-04-20")
        self.assertEqual(self.market.run("buyer", "show", first.replace("ct-", "lc-"))["standing"], "expired")
        self.await_call(key)

    def test_keys_are_listed_and_revoked_through_any_contract(self) -> None:
        first = self.buy()
        self.advance("2026-03-30")
        second = self.buy("--again")
        named, other = self.seller.token(first, jti="ab" * 16, name="Production"), self.seller.token(first)
        json_of(self.connector.get("/v1/keys", named, "POST"))
        managing = self.seller.token(second, scope="keys", exp=int(time.time()) + 120)
        self.assertEqual(
            [key["name"] for key in json_of(self.connector.get("/v1/keys", managing))["keys"]], ["Production"]
        )
        self.assertEqual(json_of(self.connector.get(f"/v1/keys/{'ab' * 16}", managing, "DELETE"))["keys"], [])
        self.assertEqual([self.connector.access(key) for key in (named, other)], ["401 E_SESSION", "200"])
        self.market.run("buyer", "token", second, "--revoke-before", "now")
        self.assertEqual(self.connector.access(other), "401 E_SESSION")

    def test_a_renewal_needs_the_connectors_confirmation(self) -> None:
        self.buy()
        self.advance("2026-03-30")
        self.connector.stop()
        self.assertRegex(refusal(self.buyer, *self.buying("--again", "--yes")), "^E_HAZARD .*serves renewals")


class Folder(RenewalTest):
    def setUp(self) -> None:
        super().setUp()
        sale = self.sell_with_command(days_up_to(1), *SELLING)
        self.listing, self.product, self.copy, self.revision = sale["listing"], sale["product"], self.seller.folder(), 1
        self.connector.start()
        self.first = self.buy("--months", 2, "-o", self.copy)
        self.reading = self.reader(self.first)

    def publish_on(self, day: str) -> None:
        self.advance(day)
        self.revision += 1
        self.publish(days_up_to(self.revision), self.product)

    def await_update(self, day: str) -> None:
        self.publish_on(day)
        self.reading.await_revisions(1, self.revision)

    def test_downloads_continue_for_three_more_months_and_then_say_that_they_have_ended(self) -> None:
        self.assertEqual(self.paid_until(self.first), "2026-04-03")
        self.await_update("2026-03-24")
        review = " ".join(self.seller.command("buyer", *self.buying("--months", 3, "--again"), expected=2).split())
        self.assertRegex(review, "renews your subscription.*2026-04-02.*2026-07-02.*cannot reject")
        second = self.buy("--months", 3, "--again")
        self.assertEqual(self.paid_until(self.first), "2026-07-03")
        for day in "2026-04-10", "2026-05-10", "2026-07-02":
            self.await_update(day)
            await_value(lambda: self.update(self.first, self.copy)["revision"], self.revision)
        updated = self.update(self.product, self.copy)
        self.assertEqual((updated["subject"], updated["subscription"]["status"]), (second, "running"))
        self.assertEqual(self.verified(self.copy), (5, False))
        self.assertEqual(self.downloaded(self.first, "--milestone", 1), days_up_to(1))

        self.publish_on("2026-07-03")
        self.assertRegex(self.refused_update(self.first, self.copy), "^E_LICENCE_INACTIVE the subscription has ended")
        self.assertEqual(self.downloaded(self.first), days_up_to(5))
        self.assertEqual(read_tree(self.copy), days_up_to(5))

    def test_a_cancelled_renewal_serves_only_the_months_that_stay_paid(self) -> None:
        self.await_update("2026-03-24")
        second = self.buy("--months", 6, "--again")
        self.market.submit("buyer", "contract", "terminate", second)
        self.assertEqual((self.paid_until(second), self.subscription(second)["status"]), ("2026-05-03", "cancelled"))
        self.await_update("2026-05-02")
        self.assertEqual(self.renewal_tasks(), [])
        self.publish_on("2026-05-03")
        self.assertEqual(self.downloaded(self.first), days_up_to(3))

    def test_a_rejected_period_stops_the_updates_of_a_renewal(self) -> None:
        self.await_update("2026-03-24")
        second = self.buy("--months", 2, "--again")
        self.await_update("2026-04-10")
        self.advance("2026-04-25")
        self.seller.await_status(second, "delivered", 2)
        self.market.submit(
            "buyer", "acceptance", "reject", second, "--milestone", 2, "--findings", self.seller.document()
        )
        self.reading.await_revisions(1, 2)

    def test_a_snapshot_alone_has_no_updates_that_could_end(self) -> None:
        self.advance("2026-05-01")
        single = self.buy("--again", "-o", copy := self.seller.folder())
        self.advance("2026-05-10")
        self.assertEqual(attempt(self.buyer, "download", single, "-o", copy).returncode, 0)


if __name__ == "__main__":
    unittest.main()
