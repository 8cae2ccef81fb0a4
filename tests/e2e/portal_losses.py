#!/usr/bin/python3
"""The portal tells members of a restart of the chain, and sellers of missing files."""
import json
import unittest

from api_client import Client, KeyFile
from connector_nodes import MockNode
from portal_mail import MailTest


class Losses(MailTest):
    def setUp(self) -> None:
        super().setUp()
        self.mock = MockNode(Client(self.seller.node_ports[0], KeyFile(self.seller.homes / "exchange-a/keys/cdo.pem")))
        self.addCleanup(self.mock.close)
        self.replies: dict[str, object] = {}
        self.mock.respond = lambda target, body: (
            (200, json.dumps(self.replies[target]).encode())
            if target in self.replies
            else self.mock.relay(target, body)
        )
        self.portal.configure(f'nodes = ["{self.mock.url}"]', f'hosting = "{self.mock.url}"', self.server.settings())
        self.portal.start()
        self.buyers, self.sellers = (self.subscribe(self.portal.member(who)) for who in ("buyer", "provider"))

    def test_each_member_hears_once_of_a_restart_and_each_seller_of_its_files(self) -> None:
        restart = {"height": "8", "last_height": "7", "time_ms": "1", "last_time": "noon", "recent": True}
        self.replies["/v1/status"] = {"restart": restart}
        for mailbox in self.buyers, self.sellers:
            mailbox.wait("block 7")
        self.portal.restart()
        self.replies["/v1/missing"] = {"listings": [{"listing": "ls-1", "seller": self.seller.oid("provider")}]}
        self.sellers.wait("upload a product's files again")
        self.portal.await_idle()
        self.assertEqual([mailbox.count("block 7") for mailbox in (self.buyers, self.sellers)], [1, 1])
        self.assertEqual(self.buyers.count("files again"), 0)


if __name__ == "__main__":
    unittest.main()
