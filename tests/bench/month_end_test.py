"""Counts the dry runs of a month end. An envelope has 250 steps, and a dry run 64."""
import json
import unittest

from metered_month import BATCH, access_log, close_month, dry_runs, funded_contracts, metered_market


class MonthEnd(unittest.TestCase):
    def test_only_the_first_envelope_of_each_command_is_tried(self):
        with metered_market(voters=3) as market:
            costs = close_month(market, 2 * BATCH + 20)
        self.assertEqual([tried for _, tried in costs.values()], [4, 4, 4])

    def test_dry_runs_resume_after_a_refusal(self):
        with metered_market(voters=1) as market:
            listing, _ = funded_contracts(market, 3 * BATCH + 10)
            start = "usage", market.file(""), "--idle"
            market.run("provider", *start)
            in_order = [row["contract"] for row in market.run("provider", *start)["contracts"]]
            market.end_month()
            # During a freeze, the ledger refuses the final count of a contract without calls.
            product = market.run("provider", "show", listing)["fields"]["product"]
            market.submit("regulator", "freeze", product, "--reason", "an inquiry", "--document", market.file("order"))
            log = access_log(market, in_order[:BATCH])
            before = dry_runs(market)
            done = market.run_unchecked("provider", "usage", log, "--final", "--idle", "--allow-gaps", "--json")
            tried = dry_runs(market) - before
        rows = json.loads(done.stdout)["contracts"]
        self.assertNotEqual(done.returncode, 0)
        self.assertEqual([row.get("code") for row in rows], [None] * BATCH + ["E_FROZEN"] * (2 * BATCH + 10))
        self.assertEqual(tried, 4 + 1, "the first envelope, and the fourth, which follows the result of the second")


if __name__ == "__main__":
    unittest.main()
