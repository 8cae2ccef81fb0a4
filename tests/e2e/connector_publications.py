#!/usr/bin/env python3
"""Which milestone a publication fills, and how a seller reviews, lists and withdraws files."""
import json
import os
import pty
import subprocess
import unittest

from connector_market import ENVIRONMENT, ConnectorTest, await_reset, await_value, sha256
from one_node import PATIENCE, circula, run


class Publications(ConnectorTest):
    def command(self, *words: object, expected: int = 0) -> str:
        return run("connector", *words, "--home", self.connector.home, expected=expected)

    def listed(self) -> list[tuple[str, str]]:
        return [(one["name"], one["status"]) for one in json.loads(self.command("list", "--json"))["publications"]]

    def reject(self, contract: str, milestone: int = 1) -> None:
        findings = "--findings", self.seller.document()
        self.market.submit("buyer", "acceptance", "reject", contract, "--milestone", milestone, *findings)

    def test_a_publication_fills_one_milestone_of_a_contract(self) -> None:
        terms = [word for day in ("07", "14", "21", "28") for word in ("--instalment", f"25@2026-04-{day}")]
        offer, contract = self.sell(self.seller.file("a.csv", b"base"), *terms)
        for n in 2, 3, 4:
            self.seller.fund(contract, n)

        def fills(n: int, content: bytes, *period: str) -> None:
            waiting = self.connector.publish(self.seller.file("a.csv", content), offer.product, *period)["waiting"]
            self.assertEqual([(one["contract"], one["milestone"]) for one in waiting], [(contract, n)])
            self.seller.await_status(contract, "delivered", n)
            self.assertEqual(self.download(contract, "--milestone", n).read_bytes(), content)

        fills(2, b"faulty", "--month", "2026-04")
        self.reject(contract, 2)
        self.connector.await_problem("no_file", contract)
        fills(2, b"unchanged", "--date", "2026-04-14")
        fills(4, b"unchanged", "--date", "2026-04-28")
        self.assertEqual(self.seller.status(contract, 3), "funded")
        fills(3, b"third", "--month", "2026-04")
        self.command("withdraw", sha256(self.seller.file("a.csv", b"third")))
        token = self.seller.token(contract)
        await_value(lambda: json.loads(self.connector.get("/v1/access", token).body).get("withdrawn"), [3])
        self.assertIn(
            "withdrawn", self.seller.command("buyer", "token", contract, "--link", "--milestone", 3, expected=3)
        )
        for options in ["2026-04"], ["2026-04-31"], ["2026-04-01", "--month", "2026-04"]:
            self.command("publish", self.seller.document(), "--for", offer.product, "--date", *options, expected=2)

    def test_publish_shows_its_consequences_and_asks_only_at_a_terminal(self) -> None:
        offer, first, second = self.seller.offer(), self.seller.file("a.csv", b"1"), self.seller.file("b.csv", b"2")
        contract = self.seller.contract(offer)
        self.seller.contract(offer, funded=False)
        for _ in range(2):
            self.assertNotIn("replaces", self.command("publish", first, "--for", offer.product))
        replacing = "--for", offer.product, "--accept-hazard", "replaced_file"
        shown = self.command("publish", second, *replacing)
        self.assertRegex(shown, f'(?s)"Routes".*replaces "a.csv".*receive it: 1.*{contract[:9]}')

        keyboard, terminal = pty.openpty()
        for descriptor in keyboard, terminal:
            self.addCleanup(os.close, descriptor)
        command = circula, "connector", "publish", first, *replacing, "--home", self.connector.home
        for answer, replaced, current in (b"n\n", "a.csv", "b.csv"), (b"y\n", "b.csv", "a.csv"):
            os.write(keyboard, answer)
            subprocess.run(command, env=ENVIRONMENT, stdin=terminal, stdout=terminal, stderr=terminal, timeout=PATIENCE)
            self.assertEqual(self.listed(), [(replaced, "replaced"), (current, "current")])
        self.assertIn('Product: "Routes"', self.command("publish", second, "--for", contract))

    def test_a_withdrawn_file_is_served_to_nobody_and_replaced_after_a_rejection(self) -> None:
        wrong = self.seller.file("wrong.bin", os.urandom(64 << 20))
        offer, contract = self.sell(wrong)
        self.connector.publish(wrong, contract)
        token = self.seller.token(contract)
        self.connector.await_access(token)
        running = self.connector.begin_download(token, wrong.name)
        self.assertRegex(self.command("withdraw", wrong.name), f"(?s)lose the file: 1.*{contract[:9]}.*reject")
        self.assertEqual(self.connector.get("/v1/files/1/wrong.bin", token).outcome, "404 E_NOT_FOUND")
        await_reset(running)
        self.assertEqual(self.listed(), [(wrong.name, "withdrawn")] * 2)
        for path in (self.connector.store / "published").iterdir():
            self.assertEqual(json.loads(path.read_text())["publications"], [])  # the list that 0.4.0 serves
        refusal = self.seller.command("buyer", "download", contract, "-o", self.seller.folder(), expected=3)
        self.assertRegex(refusal, "(?s)acceptance reject.*has withdrawn")

        later = self.seller.contract(offer)
        self.connector.await_problem("no_file", later)
        self.connector.publish(self.seller.file("right.csv", b"right"), offer.product)
        self.reject(contract)
        self.assertEqual([self.download(one).read_bytes() for one in (contract, later)], [b"right"] * 2)
        await_value(self.connector.problems, [])

    def test_a_withdrawal_needs_no_node_restores_the_earlier_file_and_can_be_undone(self) -> None:
        asset = self.seller.asset()
        terms = "--licensee @vendor-b --acts download --purposes research --through 2026-12-31"
        licence = self.market.agree(["provider", "vendor-b"], "licence", "grant", asset, *terms.split())
        token = self.seller.token(licence, "vendor-b")
        old, new = self.seller.file("a.csv", b"old"), self.seller.file("a.csv", b"new")
        for file in old, new:
            self.connector.publish(file, asset)
        self.connector.start()
        self.assertIn("matches 2", self.command("withdraw", "a.csv", expected=2))
        self.command("withdraw", "b.csv", expected=3)
        no_node = "--url", self.connector.origin
        shown = self.command("withdraw", sha256(new)[:12], "--for", asset[:9], *no_node)
        self.assertRegex(shown, f"(?s)could not be listed.*deliveries use.*{sha256(old)[:12]}")
        await_value(lambda: self.connector.get("/v1/files/0/a.csv", token).body, b"old")
        self.connector.publish(new, asset)
        await_value(lambda: self.connector.get("/v1/files/0/a.csv", token).body, b"new")
        self.assertEqual(self.listed(), [("a.csv", "replaced"), ("a.csv", "current")])


if __name__ == "__main__":
    unittest.main()
