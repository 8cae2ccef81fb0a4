#!/usr/bin/python3
"""Threads of every kind, price offers, and repeated requests."""
import os
import unittest
from concurrent.futures import ThreadPoolExecutor

from connector_market import sha256
from metered_market import SIDES
from portal_market import Caller, PortalTest, new_oid


class Threads(PortalTest):
    def setUp(self) -> None:
        super().setUp()
        self.portal.start()
        self.enquiry = f"{self.offer.listing}.{self.seller.oid('buyer')}"

    def assert_parties(self, thread: str, *parties: str, agent: str = "") -> None:
        """Each of them writes in turn, the auditor only reads, and an outsider does neither."""
        writers = (agent, *parties) if agent else parties
        for who in writers:
            self.assertTrue(self.portal.member(who).write(thread, f"From {who}").json["can_write"], who)
        auditor, outsider = self.portal.member("auditor"), self.portal.member("merchant")
        seen = auditor.thread(thread)
        self.assertEqual((set(seen["parties"]), seen["can_write"]), (set(map(self.seller.oid, parties)), False))
        self.assertEqual(
            [(message["seq"], message["from"], message["text"]) for message in seen["messages"]],
            [(seq, self.seller.oid(who), f"From {who}") for seq, who in enumerate(writers, 1)],
        )
        self.assert_outcomes(
            (auditor.write(thread, "Hello"), "E_ROLE"),
            (outsider.write(thread, "Hello"), "E_NOT_PARTY"),
            (outsider.get(f"/v1/threads/{thread}"), "E_NOT_PARTY"),
        )

    def use_portal_of(self, who: str) -> None:
        self.portal = self.new_portal(who)
        self.portal.start()

    def unread(self, caller: Caller, **query: str) -> list[tuple[str, int]]:
        listed = caller.get("/v1/threads", **query).json
        self.assertNotIn("Secret", str(listed))
        return [(thread["id"], thread["unread"]) for thread in listed["threads"]]

    def test_an_order_a_contract_and_a_dispute(self) -> None:
        self.assert_parties(self.seller.order(self.offer), *SIDES)
        contract = self.seller.delivered_contract(self.offer, self.seller.document())
        self.assertEqual(self.portal.member("arbitrator").write(contract, "Hello").outcome, "E_NOT_PARTY")
        self.assert_parties(contract, *SIDES)
        self.assert_parties(self.seller.dispute(contract, self.seller.document()), *SIDES, "arbitrator")

    def test_an_enquiry_is_opened_by_its_enquirer_and_hidden_from_other_enquirers(self) -> None:
        self.assertEqual(self.buyer.thread(self.enquiry)["messages"], [])
        for seller in self.provider, self.exchange:
            self.assertGreaterEqual(seller.write(self.enquiry, "Buy this").status, 400)
        self.assert_parties(self.enquiry, "buyer", "provider", "exchange-a")
        other = f"{self.offer.listing}.{self.seller.oid('vendor-b')}"
        self.rival.write(other, "Secret").json
        self.assertEqual(self.rival.get(f"/v1/threads/{self.enquiry}").outcome, "E_NOT_PARTY")
        self.assertEqual(self.unread(self.rival, about=self.offer.listing), [(other, 0)])
        self.assertEqual(dict(self.unread(self.provider, about=self.offer.listing)).keys(), {self.enquiry, other})
        self.assertEqual(self.unread(self.provider, about=self.offer.product), [])

    def test_a_request_for_data_is_between_its_author_and_the_operator(self) -> None:
        thread = f"request.{self.seller.oid('buyer')}"
        self.assertEqual(self.exchange.write(thread, "Need anything?").outcome, "E_ROLE")
        self.buyer.write(thread, "Secret").json
        self.assertEqual(self.unread(self.exchange), [(thread, 1)])
        self.assertEqual(len(self.exchange.write(thread, "We will ask our sellers").json["messages"]), 2)
        self.assert_outcomes(
            (self.rival.get(f"/v1/threads/{thread}"), "E_NOT_PARTY"),
            (self.provider.write(thread, "Hello"), "E_NOT_PARTY"),
            (self.buyer.get("/v1/threads/request.nobody"), "E_REQUEST"),
        )

    def test_a_seller_requests_an_assessment_and_writes_to_the_registrar(self) -> None:
        self.assert_parties(f"{self.offer.product}.{self.seller.oid('assessor')}", "provider", "assessor")
        applied = self.seller.submit("provider", "asset --title Tides --content", self.seller.document())
        self.assert_parties(f"{applied}.{self.seller.oid('registrar')}", "registrar", "provider")
        self.assertGreaterEqual(self.portal.member("provider").write(f"{applied}.{new_oid()}", "Hello").status, 400)

    def test_a_title_request(self) -> None:
        self.use_portal_of("registrar")
        request = self.seller.submit("provider", f"title change {self.seller.asset()} --title Trams")
        self.assert_parties(request, "provider", "registrar")

    def test_a_catalogue_entry_and_a_sharing_request(self) -> None:
        entry = self.seller.catalogue_entry()
        request = self.seller.share_request(entry, self.seller.document())
        self.assertEqual(self.portal.member("department").write(request, "Hello").outcome, "E_NOT_PARTY")
        self.use_portal_of("department")
        self.assert_parties(f"{entry}.{self.seller.oid('tax-authority')}", "tax-authority", "department")
        self.assert_parties(request, "tax-authority", "department", "regulator")  # it published the entry

    def test_an_agent_is_a_party_until_its_mandate_is_revoked(self) -> None:
        terms = "@broker --types order --each 100.00 --total 100.00 --through 2026-12-31"
        mandate = self.market.agree(["buyer", "broker"], "delegate", "grant", *terms.split())
        placing = f"order place {self.offer.listing} --purpose research --through 2026-12-31 --on-behalf @buyer"
        order, broker = self.seller.submit("broker", placing), self.portal.member("broker")
        self.assert_parties(order, *SIDES, agent="broker")
        self.assertEqual(self.unread(broker), [(order, 3)])
        self.seller.submit("buyer", f"delegate revoke {mandate}")
        self.assert_outcomes(
            (broker.get(f"/v1/threads/{order}"), "E_NOT_PARTY"), (broker.write(order, "Hi"), "E_NOT_PARTY")
        )
        self.provider.write(order, "Secret").json
        self.assertEqual(self.unread(broker), [])

    def test_a_seller_that_gave_up_its_right_loses_the_enquiries(self) -> None:
        offer = self.seller.offer()
        enquiry, transfer = (
            f"{offer.listing}.{self.seller.oid('buyer')}",
            f"transfer {offer.product} --right O --ppm 1000",
        )
        self.buyer.write(enquiry, "Hello").json
        for giver, taker, outcome in ("provider", "vendor-b", "200"), ("vendor-b", "provider", "E_NOT_PARTY"):
            request = self.market.agree([giver, taker], *transfer.split(), "--to", f"@{taker}")
            if request:
                self.seller.submit("registrar", f"certify answer {request}")
            self.assertEqual(self.rival.get(f"/v1/threads/{enquiry}").outcome, outcome)

    def add_holder(self, product: str, who: str) -> Caller:
        transfer = f"transfer {product} --right O --ppm 1 --to {self.seller.oid(who)}"
        if request := self.seller.sign_and_submit(self.seller.draft("provider", transfer), "provider", who):
            self.seller.submit("registrar", f"certify answer {request}")
        return self.portal.member(who)

    def texts(self, caller: Caller, thread: str) -> list[str]:
        return [message["text"] for message in caller.thread(thread)["messages"]]

    def test_a_new_holder_and_its_exchange_read_only_later_messages(self) -> None:
        offer, buyer = self.seller.offer(), self.seller.oid("buyer")
        order, digest = self.seller.order(offer), self.buyer.upload(b"bid").json["digest"]
        threads = f"{offer.listing}.{buyer}", f"{offer.product}.{buyer}", order
        for thread in threads * 2:
            self.buyer.write(thread, "Secret", document=digest).json
        other_exchange = self.seller.new_institution("exchange")
        self.seller.new_key(who := self.seller.new_member(other_exchange), "cdo")
        holder = self.add_holder(offer.product, who)
        self.assertEqual(self.unread(holder), [])
        for thread in threads:
            self.assertTrue(holder.thread(thread)["can_write"])
            self.buyer.write(thread, "Later").json
            holder.post(f"/v1/threads/{thread}/read", {"seq": 1})
            self.assertEqual(dict(self.unread(holder))[thread], 1)
            for reader in holder, self.portal.member(other_exchange):
                self.assertEqual(self.texts(reader, thread), ["Later"])
                self.assertEqual(reader.documents(f"thread/{thread}"), {})
                self.assertEqual(reader.download(digest, f"thread/{thread}").outcome, "E_NOT_FOUND")
            for reader in self.provider, self.portal.member("auditor"):
                self.assertEqual(self.texts(reader, thread), ["Secret", "Secret", "Later"])

    def test_a_new_holder_neither_sees_nor_accepts_earlier_offers(self) -> None:
        order = self.seller.order(offer := self.seller.offer())
        self.buyer.write(order, offer_minor="8000").json
        self.provider.write(order, accepts=1).json
        self.buyer.write(order, offer_minor="7000").json
        holder = self.add_holder(offer.product, "vendor-b")
        self.assertFalse(holder.thread(order).keys() & {"offer", "agreed"})
        self.assertEqual(holder.write(order, accepts=3).outcome, "E_STATE")

    def test_messages_without_an_audience_stay_with_their_recipients(self) -> None:
        offer = self.seller.offer()
        thread = f"{offer.listing}.{self.seller.oid('buyer')}"
        self.buyer.write(thread, "Secret").json
        self.portal.stop()
        self.portal.sql("DROP TABLE IF EXISTS audiences")  # as release 0.4.0 left the store
        holder = self.add_holder(offer.product, "vendor-b")
        self.portal.start()
        self.buyer.write(thread, "Later").json
        self.portal.restart()
        for reader in self.buyer, self.provider, self.exchange, self.portal.member("auditor"):
            self.assertEqual(self.texts(reader, thread), ["Secret", "Later"])
        self.assertEqual(self.texts(holder, thread), ["Later"])
        self.assertEqual(self.portal.sql("PRAGMA user_version"), [(1,)])  # which that release opens

    def test_a_suspended_member_writes_only_about_its_deals(self) -> None:
        who = self.seller.new_member()
        member, oid, order = self.portal.member(who), self.seller.oid(who), self.seller.order(self.offer, who)
        self.seller.submit("exchange-a", f"org suspend {oid} --reason Spam")
        self.assert_outcomes(
            (member.write(order, "Hello"), "201"), (member.write(f"{self.offer.listing}.{oid}", "Hello"), "E_ROLE")
        )

    def test_other_objects_have_no_thread(self) -> None:
        order, buyer = self.seller.order(self.offer), self.seller.oid("buyer")
        self.buyer.write(order, "Hello").json
        for thread in (
            self.offer.listing,
            self.offer.product,
            f"{order}.{buyer}",
            f"ls-{'0' * 26}.{buyer}",
            f"{self.enquiry}.{buyer}",
            f"{self.offer.listing}.",
            buyer,
        ):
            with self.subTest(thread):
                self.assertIn(self.buyer.write(thread, "Hello").status, (400, 403, 404, 422))
        for spelling in (
            order[:12],
            order.upper(),
            "or-" + order[3:].upper(),
            "ct" + order[2:],
            order[:-1] + chr(ord(order[-1]) + 1),
        ):
            with self.subTest(spelling):  # it must not start a second thread
                self.buyer.write(spelling, "Hello")
                self.assertEqual(self.unread(self.buyer), [(order, 0)])

    def test_unread_messages_are_counted_for_each_organisation(self) -> None:
        order = self.seller.order(self.offer)
        for thread in self.enquiry, self.enquiry, self.enquiry, order:
            self.buyer.write(thread, "Secret").json
        self.assertEqual(self.unread(self.buyer), [(order, 0), (self.enquiry, 0)])
        self.assertEqual(self.unread(self.provider), [(order, 1), (self.enquiry, 3)])
        self.assertEqual(self.provider.get("/v1/threads").json["unread"], 4)
        colleague = self.portal.member("provider", "finance")
        for thread, seq in (order, 1000), (self.enquiry, 2), (self.enquiry, 1):
            self.assertEqual(colleague.post(f"/v1/threads/{thread}/read", {"seq": seq}).outcome, "204")
        self.assertEqual(self.unread(self.provider), [(self.enquiry, 1), (order, 0)])
        self.buyer.write(order, "Secret").json
        self.assertEqual(self.unread(self.provider), [(order, 1), (self.enquiry, 1)])

    def test_a_thread_that_a_seller_can_no_longer_open_does_not_stay_unread(self) -> None:
        order = self.seller.order(self.offer)
        self.buyer.write(order, "Hello").json
        self.seller.submit("buyer", f"order cancel {order}")
        self.assertEqual(self.provider.get(f"/v1/threads/{order}").outcome, "E_NOT_PARTY")
        self.assertEqual(self.provider.get("/v1/threads").json["unread"], 0)

    def test_a_repeated_nonce_adds_nothing(self) -> None:
        nonce = os.urandom(16).hex()
        with ThreadPoolExecutor(4) as pool:
            responses = list(pool.map(lambda _: self.buyer.write(self.enquiry, "Once", nonce=nonce), range(8)))
        self.portal.restart()
        responses.append(self.buyer.write(self.enquiry, "Once", nonce=nonce))
        self.assertEqual([len(response.json["messages"]) for response in responses], [1] * 9)
        self.assertEqual(len(self.provider.write(self.enquiry, "Mine", nonce=nonce).json["messages"]), 2)
        self.assertEqual(len(self.buyer.write(self.seller.order(self.offer), "Other", nonce=nonce).json["messages"]), 1)

    def test_text_is_returned_as_it_was_written(self) -> None:
        for text in (
            "<script>alert(1)</script>",
            "'); DROP TABLE messages; --",
            "{} %s {{x}}\n\t第二行 👍",
            "好" * 1333 + "a",
        ):
            self.assertEqual(self.buyer.write(self.enquiry, text).json["messages"][-1]["text"], text)
        for fields in (
            {},
            {"text": "好" * 1333 + "ab"},
            {"text": "a\0b"},
            {"text": "\ud800"},
            {"text": 1},
            {"text": "Hello", "nonce": "1234"},
            {"text": "Hello", "nonce": None},
            {"text": "Hello", "from": self.seller.oid("provider")},
            {"document": "../portal.sqlite"},
        ):
            with self.subTest(str(fields)[:60]):
                self.assert_invalid(self.buyer.write(self.enquiry, **fields))
        for body in b"", b"[]", b"{", b"[" * 10_000, b'{"nonce": "%s", "text": "\xff"}' % (b"0" * 32):
            self.assert_invalid(self.buyer.post(f"/v1/threads/{self.enquiry}", body, Content_Type="application/json"))
        self.assertEqual(len(self.buyer.thread(self.enquiry)["messages"]), 4)

    def test_an_attachment_opens_only_through_its_thread(self) -> None:
        file, order = self.seller.document(), self.seller.order(self.offer)
        stored = self.buyer.upload(file, "Needs.xlsx").json
        [message] = self.buyer.write(self.enquiry, document=sha256(file)).json["messages"]
        self.assertEqual(message["document"], stored)
        self.assertEqual(self.provider.download(sha256(file), f"thread/{self.enquiry}").body, file.read_bytes())
        for subject in "", f"thread/{order}", f"listing/{self.offer.listing}":
            self.assertEqual(self.provider.download(sha256(file), subject).outcome, "E_NOT_FOUND")
        self.assertGreaterEqual(self.provider.write(order, document=sha256(file)).status, 400)

    def test_the_two_sides_agree_another_price(self) -> None:
        order, buyer, provider = self.seller.order(self.offer), *map(self.seller.oid, ("buyer", "provider"))
        thread = self.buyer.write(order, offer_minor="8000").json
        self.assertEqual(thread["offer"], {"seq": 1, "from": buyer, "total_minor": "8000"})
        counter = {"seq": 2, "from": provider, "total_minor": "9000"}
        self.assertEqual(self.provider.write(order, "Lowest", offer_minor="9000").json["offer"], counter)
        self.assert_outcomes(
            (self.provider.write(order, accepts=1), "E_STATE"),
            (self.provider.write(order, accepts=2), "E_STATE"),
            (self.buyer.write(order, accepts=3), "E_STATE"),
        )
        for fields in {"accepts": 2}, {"offer_minor": "1"}:
            self.assertGreaterEqual(self.exchange.write(order, **fields).status, 400)  # it is no side
        nonce = os.urandom(16).hex()
        for _ in range(2):
            thread = self.buyer.write(order, accepts=2, nonce=nonce).json
            self.assertEqual((thread.get("offer"), thread["agreed"]), (None, counter))
        self.assertEqual(self.buyer.write(order, accepts=2).outcome, "E_STATE")
        thread = self.buyer.write(order, offer_minor="8500").json
        self.assertEqual((thread["offer"]["seq"], thread["agreed"]), (4, counter))

    def test_an_agent_cannot_accept_its_principals_offer(self) -> None:
        terms = "@broker --types order --each 100.00 --total 100.00 --through 2026-12-31"
        mandate = self.market.agree(["buyer", "broker"], "delegate", "grant", *terms.split())
        self.addCleanup(self.seller.submit, "buyer", f"delegate revoke {mandate}")
        placing = f"order place {self.offer.listing} --purpose research --through 2026-12-31 --on-behalf @buyer"
        order = self.seller.submit("broker", placing)
        self.buyer.write(order, offer_minor="1").json
        self.portal.member("broker").write(order, accepts=1)
        self.assertNotIn("agreed", self.provider.thread(order))

    def test_an_offer_requires_an_amount_and_an_order(self) -> None:
        order = self.seller.order(self.offer)
        for amount in "0", "-1", "1.5", "1e3", "", "9000000000000001", "9" * 30:
            with self.subTest(amount):
                self.assert_invalid(self.buyer.write(order, offer_minor=amount))
        self.assertGreaterEqual(self.buyer.write(self.enquiry, offer_minor="100").status, 400)
        self.provider.write(order, offer_minor="100").json
        self.assert_invalid(self.buyer.write(order, accepts=1, offer_minor="200"))
        self.seller.submit("buyer", f"order cancel {order}")
        self.assertEqual(self.buyer.write(order, accepts=1).outcome, "E_STATE")


if __name__ == "__main__":
    unittest.main()
