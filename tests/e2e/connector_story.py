#!/usr/bin/env python3
"""A funded order is delivered without the seller, and a freeze stops access. The other connector_*.py go deeper."""
import unittest
from urllib.parse import urlsplit

from connector_market import sha256
from folder_market import FolderTest, read_tree


class Story(FolderTest):
    def test_a_buyer_pays_and_gets_the_file_until_a_freeze(self) -> None:
        offer, file = self.seller.offer(), self.seller.file("buses.csv", b"route,stop\n12,Harbour\n")
        self.assertEqual(self.connector.publish(file, offer.product)["digest"], sha256(file))
        contract = self.seller.contract(offer, funded=False)
        self.connector.start()
        self.assertIn("E_NOT_FUNDED", self.seller.command("buyer", "download", contract, expected=4))

        self.seller.fund(contract)
        result = self.market.run("buyer", "download", contract)
        self.assertEqual((result["digest"], result["proven"], result["acknowledged"]), (sha256(file), True, True))
        self.assertEqual((self.seller.directory / "buses.csv").read_bytes(), file.read_bytes())
        self.assertEqual(self.seller.status(contract), "delivered")
        self.assertEqual(self.connector.get(urlsplit(self.link(contract)).path).body, file.read_bytes())

        key = self.market.run("buyer", "token", contract)["token"]
        self.assertEqual(self.connector.access(key), "200")
        self.seller.freeze(offer.product)
        self.connector.await_access(key, "403 E_FROZEN")
        self.connector.stop()
        self.seller.command("regulator", "audit")

    def test_a_buyer_downloads_a_folder_and_verifies_it(self) -> None:
        tree, copy = {"stops.csv": b"Harbour\n", "2026/03.csv": b"12,Harbour\n"}, self.seller.folder()
        _, contract, _ = self.sell_folder(tree)
        result = self.update(contract, copy)
        self.assertEqual((result["revision"], result["recorded"], result["acknowledged"]), (1, True, True))
        self.assertEqual((read_tree(copy), self.verified(copy)), (tree, (1, True)))


if __name__ == "__main__":
    unittest.main()
