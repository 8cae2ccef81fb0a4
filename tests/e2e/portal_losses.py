#!/usr/bin/python3
"""The portal tells members of restarts, restores and withdrawals, and takes the receipts of lost records."""
import json
import unittest

from api_client import Client, KeyFile
from connector_market import await_value
from connector_nodes import MockNode
from one_node import run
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
        missing = {"product": self.offer.product, "seller": self.seller.oid("provider")}
        self.replies["/v1/missing"] = {"listings": [missing]}
        self.sellers.wait("upload a product's files again")
        self.portal.await_idle()
        self.assertEqual([mailbox.count("block 7") for mailbox in (self.buyers, self.sellers)], [1, 1])
        self.assertEqual([mailbox.count("files again") for mailbox in (self.buyers, self.sellers)], [0, 1])
        self.assertEqual(self.actions(self.provider), ["upload_files"])
        self.replies["/v1/missing"] = {"listings": []}
        await_value(lambda: self.actions(self.provider), [])

    def test_a_buyer_waits_for_the_operator_of_a_connector_until_it_replies(self) -> None:
        contract = self.seller.contract(self.offer)
        report = {"action": "repair_connector", "of": f"contract/{contract}", "connector": "https://seller.example"}
        for stranger in self.rival, self.provider:
            self.assertEqual(stranger.post("/v1/tasks", report).outcome, "E_NOT_PARTY")
        for actor, connector in (self.exchange, self.mock.url), (self.provider, "https://seller.example"):
            self.assertEqual(self.buyer.post("/v1/tasks", report | {"connector": connector}).outcome, "201")
            (order,) = actor.get("/v1/tasks").json["subjects"]
            self.assertEqual(order["tasks"][0]["waiting"], [self.seller.oid("buyer")])
            self.buyer.write(order["id"], "Any news?").json
            self.assertEqual(self.actions(self.buyer), ["repair_connector"])
            actor.write(order["id"], "Repaired").json
            self.assertEqual(self.actions(self.buyer), [])
        self.sellers.wait("check the connector")

    def test_buyers_hear_of_a_withdrawal_and_everybody_of_a_restore_without_its_list(self) -> None:
        self.seller.contract(self.offer)
        withdrawals = [{"product": self.offer.product, "version": 1, "revisions": 1}]
        self.replies["/v1/missing"] = {"withdrawals": withdrawals, "reopened_s": 1}
        self.buyers.wait("were withdrawn")
        self.sellers.wait("file server was restored")
        self.assertEqual(self.sellers.count("were withdrawn"), 0)

    def test_only_a_genuine_receipt_for_a_missing_record_becomes_a_task(self) -> None:
        operator, buyer = self.portal.member("exchange-a"), self.portal.member("buyer")
        clerks = self.subscribe(operator)
        file = max((self.seller.homes / "provider/receipts").iterdir())
        receipt = file.read_bytes()
        self.assertEqual(buyer.post("/v1/lost-records", receipt).outcome, "E_STATE")
        steps = json.loads(run("verify", file, "--home", self.seller.homes / "provider", "--json"))["steps"]
        record = next(step["text"][:64] for step in steps if step["step"] == "record")
        self.replies[f"/v1/records/{record}/status"] = {"status": "unknown"}
        for forged in b"{}", receipt.replace(b"E_OK", b"E_SIG"):
            self.assertEqual(buyer.post("/v1/lost-records", forged).outcome, "E_REQUEST")
        self.assertEqual({buyer.post("/v1/lost-records", receipt).outcome for _ in range(2)}, {"201"})
        clerks.wait("receipt for a lost record")
        path = f"/v1/lost-records/{record}"
        self.assertEqual(operator.get(path).body, receipt)
        stranger = self.portal.member("vendor-b")
        self.assertEqual(stranger.get("/v1/lost-records").json["records"], [])
        self.assertEqual({stranger.get(path).outcome, buyer.post(path, {"answer": "No"}).outcome}, {"E_NOT_PARTY"})
        self.assertEqual(operator.post(path, {"answer": "Recorded again"}).outcome, "204")
        self.buyers.wait("has answered your receipt")
        self.assertEqual([one["answer"] for one in buyer.get("/v1/lost-records").json["records"]], ["Recorded again"])


if __name__ == "__main__":
    unittest.main()
