#!/usr/bin/python3
"""A payout enters at most one payment run, also across concurrent requests and restores."""
import os
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor

from portal_market import Caller, PortalTest, Response

RUNS = "/v1/payment-runs"


class Runs(PortalTest):
    def setUp(self) -> None:
        super().setUp()
        self.portal.start()
        self.clerk = self.portal.member("bank", "finance")

    def payout(self) -> str:
        order = "payout order --exchange @exchange-a --amount 1.00 --account 4711 --reference"
        return self.seller.submit("buyer", order, os.urandom(4).hex())

    def run_of(self, *payouts: str, by: Caller | None = None, **more: object) -> Response:
        return (by or self.clerk).post(RUNS, {"payouts": payouts} | more)

    def statuses(self, *payouts: str) -> list[str]:
        found = self.clerk.get(RUNS, payouts=",".join(payouts)).json["payouts"]
        return [next(one["status"] for one in found if one["id"] == payout) for payout in payouts]

    def back_up(self) -> None:
        self.portal.command("backup", self.portal.home / "backup")

    def restore(self, has_closures: bool) -> None:
        self.portal.stop()
        lost = self.portal.store.rename(self.seller.folder() / "lost")
        self.portal.command("restore", self.portal.home / "backup", *(["--closures", lost] if has_closures else []))
        self.portal.start()

    def test_one_of_several_concurrent_runs_gets_a_payout(self) -> None:
        shared, *own = (self.payout() for _ in range(5))
        clerks = [self.clerk, self.portal.member("bank", self.seller.new_key("bank", "finance"))] * 2
        together = threading.Barrier(len(own))

        def attempt(clerk: Caller, payout: str) -> str:
            together.wait()
            return self.run_of(payout, shared, by=clerk).outcome

        with ThreadPoolExecutor(len(own)) as pool:
            outcomes = list(pool.map(attempt, clerks, own))
        self.assertEqual(sorted(outcomes), ["201", "E_STATE", "E_STATE", "E_STATE"])
        self.portal.restart()
        self.buyer.upload(b"Annex").json
        self.portal.command("erase", "--organisation", self.seller.oid("buyer"), "--yes")
        self.assertEqual(self.statuses(*own), ["in_run" if one == "201" else "none" for one in outcomes])
        self.assertEqual(self.run_of(shared).outcome, "E_STATE")

    def test_only_the_banks_finance_keys_create_a_run_and_the_payee_sees_its_time(self) -> None:
        payout, paid = self.payout(), self.payout()
        self.seller.submit("bank", f"payout paid {paid} --reference {paid}")
        officer, other_bank = self.portal.member("bank"), self.seller.new_institution("bank")
        elsewhere = self.new_portal("buyer")
        elsewhere.start()
        self.assert_outcomes(
            (self.run_of(payout, by=officer), "E_ROLE"),
            (officer.get(RUNS, payouts=payout), "E_ROLE"),
            (self.run_of(payout, by=self.portal.member("buyer", "finance")), "E_NOT_PARTY"),
            (self.run_of(payout, by=self.portal.member(other_bank, "finance")), "E_NOT_PARTY"),
            (self.run_of(payout, by=elsewhere.member("bank", "finance")), "E_NOT_PARTY"),
            (self.run_of(payout, "po-" + "0" * 26), "E_NOT_PARTY"),
            (self.run_of(payout, paid), "E_STATE"),
            (self.run_of(), "E_REQUEST"),
            (self.run_of(payout[:20]), "E_REQUEST"),
            (self.run_of(*(f"po-{number:025}0" for number in range(101))), "E_REQUEST"),
        )
        seen = {"id": payout, "status": "in_run"} | self.run_of(payout).json
        self.assertEqual(self.buyer.get(RUNS, payouts=payout).json["payouts"], [seen])
        key = self.seller.key("bank", "finance").public
        self.assertEqual(self.clerk.get(RUNS, payouts=payout).json["payouts"], [seen | {"key": key}])

    def test_a_restore_repeats_the_later_runs(self) -> None:
        before, after, never = (self.payout() for _ in range(3))
        self.run_of(before).json
        self.back_up()
        self.run_of(after).json
        recorded = self.clerk.get(RUNS, payouts=after).json
        self.restore(has_closures=True)
        self.assertEqual(self.statuses(before, after, never), ["in_run", "in_run", "unknown"])
        self.assertEqual(self.clerk.get(RUNS, payouts=after).json, recorded)
        # The chain's clock is scripted, so the restore is moved to before the order.
        ordered_s = self.market.run("bank", "show", never)["fields"]["ordered_at_s"]
        self.portal.sql(f"UPDATE lost_payment_runs SET restored_s = {ordered_s} - 1")
        self.assertEqual(self.statuses(never), ["none"])

    def test_a_restore_without_the_list_requires_a_check_with_the_bank(self) -> None:
        before, after = self.payout(), self.payout()
        self.run_of(before).json
        self.back_up()
        self.run_of(after).json
        self.restore(has_closures=False)
        self.assertEqual(self.statuses(before, after), ["in_run", "unknown"])
        self.assert_outcomes(
            (self.run_of(after), "E_STATE"),
            (self.run_of(after, checked=False), "E_STATE"),
            (self.run_of(before, checked=True), "E_STATE"),
            (self.run_of(after, checked=True), "201"),
        )

    def test_the_store_of_an_earlier_release_gets_the_tables(self) -> None:
        self.portal.stop()
        for table in "payment_runs", "lost_payment_runs":
            self.portal.sql(f"DROP TABLE {table}")
        self.portal.start()
        self.assertEqual(self.run_of(self.payout()).outcome, "201")


if __name__ == "__main__":
    unittest.main()
