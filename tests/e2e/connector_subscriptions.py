#!/usr/bin/env python3
"""Subscriptions to a folder: when the connector starts and completes each period, and which revisions a buyer reads."""
import shutil
import subprocess
import unittest
from datetime import datetime, timedelta, timezone
from pathlib import Path

from connector_market import ROOT, await_value
from folder_market import FolderTest, Reader, Tree, digest_of, read_tree, refusal, sums_of

CHINA = timezone(timedelta(hours=8))
PERIOD_DAYS, CURE_DAYS = 5, 2
VERIFY_WITH_JOSE = """
import { readFileSync } from "node:fs";
import { importJWK, jwtVerify } from "jose";
const [file, key, audience] = process.argv.slice(1);
const jwk = { kty: "OKP", crv: "Ed25519", x: Buffer.from(key, "hex").toString("base64url") };
const checks = { typ: "circula-revision+jwt", audience };
const { payload } = await jwtVerify(readFileSync(file, "utf8"), await importJWK(jwk, "EdDSA"), checks);
console.log(payload.n, payload.sums);
"""


def days_up_to(n: int) -> Tree:
    return {f"{day}.csv": b"trips of day %d\n" % day for day in range(1, n + 1)}


class SubscriptionTest(FolderTest):
    """Revision N contains N files."""

    def setUp(self) -> None:
        super().setUp()
        self.digests: list[str] = []

    def publish_next(self, product: str) -> None:
        self.digests.append(self.publish(days_up_to(len(self.digests) + 1), product)["digest"])

    def recorded(self, contract: str) -> list[int]:
        """The revisions whose statements are in the contract's history."""
        history = self.market.text("buyer", "history", contract, "--json")
        return [n for n, digest in enumerate(self.digests, 1) if digest in history]

    def statuses(self, contract: str) -> list[str]:
        return [milestone["status"] for milestone in self.seller.fields(contract)["milestones"]]


class Quarter(SubscriptionTest):
    def test_ninety_daily_revisions_are_delivered_paid_for_and_proven_offline(self) -> None:
        sale = self.sell_with_command(days_up_to(1), *"--price 333.33 --per month --share @vendor-b=30%".split())
        contract, copy = self.buy_with_command(sale["listing"], "--months", 4), self.seller.folder()
        self.connector.start()
        reader = self.reader(contract)
        reader.await_revisions(1, 1)
        self.digests.append(digest_of(reader.content(1, ".revision")))
        first_revisions = {33: 2, 63: 3}  # of 3 April and 3 May, with the milestone that has just ended
        for n in range(2, 91):
            self.seller.advance("--by", "1d")
            self.publish_next(sale["product"])
            if n % 15 == 0 or n in (2, *first_revisions):
                reader.await_revisions(1, n)
                self.assertEqual((self.update(contract, copy)["recorded"], read_tree(copy)), (False, days_up_to(n)))
            if n in first_revisions:
                self.seller.await_status(contract, "delivered", first_revisions[n])
        self.seller.advance("--to", "2026-06-03T00:00:00+08:00")
        self.seller.await_status(contract, "delivered", 4)
        self.assertEqual(self.recorded(contract), [1, 32, 62, 90])
        for n in range(1, 91):
            self.assertEqual(reader.content(n, ".sha256sums"), sums_of(days_up_to(n)))

        self.market.submit("buyer", "acceptance", "accept", contract, "--milestone", 4)
        for n in range(1, 5):
            settling = "settle", contract, "--milestone", n, "--amount", "333.33", "--invoice", self.seller.document()
            self.market.submit("exchange-a", *settling)
        for payee, share_minor in ("vendor-b", 100_00), ("provider", 233_33):
            lines = self.market.run(payee, "statement", "--account", "--exchange", "@exchange-a")["lines"]
            self.assertEqual([int(line["amount_minor"]) for line in lines], [share_minor] * 4)
        self.seller.command("regulator", "audit")

        self.assertTrue(self.update(contract, copy, "--revision", 45)["recorded"])
        self.connector.stop()
        self.market.run("", "down", "--dir", self.market.net)
        self.check_offline(copy)

    def check_offline(self, copy: Path) -> None:
        self.assertEqual((read_tree(copy), self.verified(copy)), (days_up_to(45), (45, True)))
        self.assertEqual(self.verified(copy, "--revision", 30), (30, True))
        self.assertIn("44", refusal(self.buyer, "verify", copy, "--revision", 44))  # it was never downloaded
        [key] = (file.read_text().split()[0] for file in self.connector.home.glob("keys/*.pub"))
        jose = ROOT / "scripts/web", "run", "node", "--input-type=module", "--eval", VERIFY_WITH_JOSE
        printed = subprocess.check_output([*jose, copy / ".circula/revision", key, self.seller.chain_id], text=True)
        self.assertEqual(printed, f"45 {digest_of(sums_of(days_up_to(45)))}\n")

        earlier_list = f".circula/lists/{digest_of(sums_of(days_up_to(30)))}"
        for path in "17.csv", ".circula/sha256sums", ".circula/revision", ".circula/statements", earlier_list:
            with self.subTest(path):
                altered = shutil.copytree(copy, self.seller.folder() / "copy")
                content = bytearray((altered / path).read_bytes())
                content[len(content) // 2] ^= 1
                (altered / path).write_bytes(content)
                self.assertIsNone(self.verified(altered, *(["--revision", 30] if path == earlier_list else [])))
        shutil.rmtree(copy / ".circula/proofs")
        self.assertIsNone(self.verified(copy))


class Periods(SubscriptionTest):
    """Each test begins on its day 0, with one revision. Milestone 2 ends as day 5 begins, and is due on day 7."""

    def setUp(self) -> None:
        super().setUp()
        now = datetime.fromtimestamp(int(self.market.run("provider", "clock")["ledger_time_ms"]) // 1000, CHINA)
        self.start = now.replace(hour=0, minute=0, second=0) + timedelta(days=1)
        self.pass_to(0)
        self.offer = self.seller.offer(unit="month")
        self.publish_next(self.offer.product)
        self.connector.start()

    def pass_to(self, day: int, seconds: int = 8 * 3600) -> None:
        self.seller.advance("--to", (self.start + timedelta(day, seconds)).isoformat())

    def publish_on(self, day: int, seconds: int = 8 * 3600) -> None:
        self.pass_to(day, seconds)
        self.publish_next(self.offer.product)

    def subscribe(self, *funded: int) -> tuple[str, Reader]:
        """A snapshot and 3 periods. Returns once the snapshot, if funded, is served."""
        due_days = [3] + [period * PERIOD_DAYS + CURE_DAYS for period in (1, 2, 3)]
        terms = [f"--instalment=100.00@{self.start + timedelta(day - 1):%F}" for day in due_days]
        contract = self.seller.contract(self.offer, *terms, "--cure-days", CURE_DAYS, funded=False, quantity=4)
        for milestone in funded:
            self.seller.fund(contract, milestone)
        reader = self.reader(contract)
        if 1 in funded:
            reader.await_revisions(len(self.digests), len(self.digests))
        return contract, reader

    def test_a_subscriber_reads_from_its_snapshot_until_it_leaves(self) -> None:
        self.publish_next(self.offer.product)
        (leaving, left), (_, staying) = self.subscribe(1, 2, 3), self.subscribe(1, 2, 3)
        self.market.submit("buyer", "hold", "release", leaving, "--milestone", 3)
        self.publish_on(5, seconds=-1)
        left.await_revisions(2, 3)
        self.assertEqual((self.statuses(leaving)[1], self.recorded(leaving)), ("delivering", [2]))
        self.publish_on(5, seconds=0)
        staying.await_revisions(2, 4)
        self.seller.await_status(leaving, "delivered", 2)
        self.assertEqual((self.recorded(leaving), left.readable()), ([2, 3], (2, 3)))
        for path in "1.csv", "", ".sha256sums", ".revision":
            self.assertEqual([left.get(n, path).status for n in (1, 2, 3, 4)], [404, 200, 200, 404])
        self.assertEqual((left.tree("latest"), self.downloaded(leaving)), (days_up_to(3), days_up_to(3)))

    def test_an_unfunded_milestone_hides_every_later_revision_until_it_is_funded(self) -> None:
        (_, paying), (skipping, skipped), (late, _) = (
            self.subscribe(1, 2, 3, 4),
            self.subscribe(1, 2, 4),
            self.subscribe(2),
        )
        for day in 1, 6:
            self.publish_on(day)
        self.seller.await_status(skipping, "delivered", 2)  # before silence accepts it
        for day in 7, 11:
            self.publish_on(day)
        paying.await_revisions(1, 5)
        skipped.await_revisions(1, 2)
        self.assertEqual(self.statuses(skipping)[2:], ["signed", "funded"])
        self.assertEqual(self.statuses(late)[:2], ["signed", "funded"])
        self.assertEqual([skipped.get(n, "1.csv").status for n in (3, 4, 5)], [404] * 3)
        self.seller.fund(skipping, 3)
        skipped.await_revisions(1, 5)
        self.assertEqual(
            (self.statuses(skipping)[2:], self.recorded(skipping)), (["delivered", "delivering"], [1, 2, 4])
        )

    def test_a_period_without_a_revision_is_reported_and_never_charged(self) -> None:
        contract, reader = self.subscribe(1, 2, 3)
        self.pass_to(1)
        self.subscribe(1)  # the connector has looked at its contracts
        self.assertNotIn(("no_file", contract), self.connector.problems())
        self.pass_to(2)
        self.connector.await_problem("no_file", contract)
        self.publish_on(6)
        reader.await_revisions(1, 2)
        self.assertEqual(self.statuses(contract)[1:3], ["funded", "delivering"])
        self.market.submit("buyer", "hold", "release", contract, "--milestone", 2)
        await_value(lambda: ("no_file", contract) in self.connector.problems(), False)

    def test_a_period_that_ends_while_the_connector_is_down(self) -> None:
        (patient, waiting), (impatient, leaving) = self.subscribe(1, 2), self.subscribe(1, 2, 3)
        self.publish_on(1)
        for reader in waiting, leaving:
            reader.await_revisions(1, 2)
        self.update(impatient, copy := self.seller.folder())
        self.connector.kill()
        for day in 4, 7:
            self.publish_on(day)
        self.market.submit("buyer", "contract", "terminate", impatient)
        self.connector.start()
        self.seller.await_status(patient, "delivered", 2)
        waiting.await_revisions(1, 3)
        self.assertEqual(self.recorded(patient), [1, 3])
        self.assertEqual((self.statuses(impatient)[1], leaving.readable()), ("terminated", (1, 1)))
        self.assertEqual((read_tree(copy), self.verified(copy)), (days_up_to(2), (2, False)))

    def test_a_rejected_period_blocks_the_next_until_a_new_revision_replaces_it(self) -> None:
        (rejecting, reader), (accepting, other) = self.subscribe(1, 2), self.subscribe(1, 2)
        for day in 1, 5:
            self.publish_on(day)
        self.seller.await_status(rejecting, "delivered", 2)
        self.pass_to(5, seconds=9 * 3600)
        findings = "--milestone", 2, "--findings", self.seller.document()
        self.market.submit("buyer", "acceptance", "reject", rejecting, *findings)
        for contract in rejecting, accepting:
            self.seller.fund(contract, 3)
        other.await_revisions(1, 3)
        reader.await_revisions(1, 1)
        self.connector.await_problem("no_file", rejecting)
        self.assertEqual((self.statuses(rejecting)[1:3], self.recorded(rejecting)), (["delivering", "funded"], [1, 2]))
        self.publish_on(6)
        self.seller.await_status(rejecting, "delivering", 3)
        self.assertEqual((self.statuses(rejecting)[1], self.recorded(rejecting)), ("delivered", [1, 2, 4]))
        self.assertEqual(self.downloaded(rejecting), days_up_to(4))

    def test_a_period_that_the_seller_suspends_or_abandons_is_neither_served_nor_completed(self) -> None:
        subscriptions = suspended, abandoned, running = [self.subscribe(1, 2, 3) for _ in range(3)]
        self.publish_on(1)
        for _, reader in subscriptions:
            reader.await_revisions(1, 2)
        for (contract, reader), action in (suspended, "suspend"), (abandoned, "terminate"):
            self.market.submit("provider", "delivery", action, contract, "--milestone", 2)
            reader.await_revisions(1, 1)
        self.publish_on(6)
        running[1].await_revisions(1, 3)
        self.seller.await_status(running[0], "delivered", 2)
        self.assertEqual(self.recorded(suspended[0]), [1])
        self.assertEqual(
            (self.statuses(abandoned[0])[1:3], abandoned[1].readable()), (["terminated", "funded"], (1, 1))
        )


if __name__ == "__main__":
    unittest.main()
