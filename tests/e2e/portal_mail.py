#!/usr/bin/python3
"""The causes and contents of notices, and their delivery through a real SMTP server that can fail."""
import os
import re
import unittest

from connector_market import await_value, sha256
from mail_server import SENDER, Mail, MailServer, make_certificate
from one_node import eventually
from portal_market import REPEAT, Caller, PortalTest, new_oid


class Mailbox:
    def __init__(self, server: MailServer, address: str = "") -> None:
        self.server, self.address = server, address or f"{os.urandom(4).hex()}@member.example"
        self.channel = {"kind": "mail", "address": self.address}

    def mails(self, link: str = "") -> list[Mail]:
        return [mail for mail in self.server.mails if self.address in mail.recipients and link in mail.text]

    def count(self, link: str) -> int:
        return sum(mail.text.count(link) for mail in self.mails())

    def wait(self, link: str, count: int = 1) -> Mail:
        eventually(f"notice {count} with {link}", lambda: self.count(link) >= count)
        return self.mails(link)[-1]


class MailTest(PortalTest):
    def setUp(self) -> None:
        super().setUp()
        self.server = self.new_server()
        self.portal.configure(self.server.settings())

    def new_server(self, security: str = "starttls") -> MailServer:
        server = MailServer(self.seller.folder(), security)
        self.addCleanup(server.stop)
        return server

    def subscribe(self, member: Caller, **choices: object) -> Mailbox:
        mailbox = Mailbox(self.server)
        member.subscribe(mailbox.channel, **choices).json
        return mailbox

    def actions(self, member: Caller) -> list[str]:
        return [task["action"] for one in member.get("/v1/tasks").json["subjects"] for task in one["tasks"]]

    def enquire(self, text: str = "Hello") -> str:
        """Causes a notice to the provider, and returns its link."""
        thread = f"{self.offer.listing}.{self.seller.oid('buyer')}"
        self.provider.post(f"/v1/threads/{thread}/read", {"seq": 1000})
        self.buyer.write(thread, text).json
        return f"/#/messages/{thread}"


class Causes(MailTest):
    def setUp(self) -> None:
        super().setUp()
        self.portal.start()

    def test_a_deal_in_both_languages(self) -> None:
        who = self.seller.new_member(name="潮汐数据有限公司")
        buyer, oid = self.portal.member(who), self.seller.oid(who)
        english, chinese = self.subscribe(self.provider), self.subscribe(buyer, language="zh")
        node = self.portal.stranger.get("/v1/portal").json["node"]
        for mailbox in english, chinese:
            mailbox.wait(f"{node}/#/settings")

        order = self.seller.order(self.offer, who, until="2026-06-17T12:00:00+08:00")
        mail = english.wait(f"{node}/#/tasks/{order}/answer_order")
        for words in "provider", "accept or reject the order", "2026-06-17 12:00", "the order expires":
            self.assertIn(words, mail.text.lower())
        self.seller.submit("provider", f"order accept {order}")
        mail = chinese.wait(f"/#/tasks/{order}/sign_contract")
        for words in "潮汐数据有限公司", "签署合同", "2026-06-17 12:00", "订单失效":
            self.assertIn(words, mail.text)
        self.assertRegex(mail.subject, "[\u4e00-\u9fff]")

        buyer.write(order, "Confidential", offer_minor="876543").json
        english.wait(f"/#/messages/{order}")
        terms = "--acts query --acceptance-days 5 --forum @arbitrator --through 2026-12-31 --instalment 100@2026-11-01"
        draft = self.seller.draft("provider", f"contract sign {order} {terms} --text", self.seller.document())
        request = self.seller.request_signatures("provider", draft)
        chinese.wait(f"/#/inbox/{request}")
        self.assertEqual(chinese.count("/#/messages/"), 0)  # its own message

        for mailbox, other in (english, ("潮汐", oid)), (chinese, ("provider", self.seller.oid("provider"))):
            for mail in mailbox.mails():
                self.check_headers(mail, mailbox)
                for secret in *other, "Confidential", "8765", "8,765", "100.00", "CNY", "Routes", REPEAT:
                    self.assertNotIn(secret, mail.subject + re.sub(r"http\S+", "", mail.text))
        self.assertEqual(set(self.server.logins), {True})

    def test_a_buyer_hears_of_its_invoice_and_of_a_freeze_once_across_a_restart(self) -> None:
        offer = self.seller.offer()
        buyer, rival = self.subscribe(self.buyer), self.subscribe(self.rival)
        contract = self.seller.delivered_contract(offer, self.seller.document())
        self.seller.submit("buyer", f"acceptance accept {contract}")
        self.portal.await_idle()
        self.portal.kill()
        self.seller.submit("exchange-a", f"settle {contract} --amount 100.00 --invoice", self.seller.document())
        self.portal.start()
        self.assertIn("settlement note for your purchase", buyer.wait(f"/#/deal/{contract}").text)

        freeze = "--reason inquiry --document"
        self.seller.submit("regulator", f"freeze {offer.asset} --only {freeze}", self.seller.document())
        order = self.seller.submit(
            "regulator", f"freeze {offer.asset} --with-products {freeze}", self.seller.document()
        )
        buyer.wait("has frozen data that you bought")
        self.seller.unfreeze(order)
        buyer.wait("has lifted a freeze")
        self.portal.await_idle()
        self.assertEqual((buyer.count("/#/purchases"), buyer.count(f"/#/deal/{contract}")), (2, 1))
        self.assertEqual(rival.count("/#/purchases") + rival.count("/#/deal/"), 0)

    def test_a_holder_hears_of_a_freeze_and_both_sides_of_an_objections_outcome(self) -> None:
        holder, objector, asset = self.subscribe(self.provider), self.subscribe(self.rival), self.seller.asset()
        objection = self.seller.submit("vendor-b", f"objection open {asset} --ground source --note Ours")
        holder.wait(f"/#/tasks/{objection}/reply_objection")
        self.seller.submit("registrar", f"objection resolve {objection} --reason Unproven")
        for mailbox in holder, objector:
            self.assertIn("No longer pending: decide", mailbox.wait(f"/#/object/objection/{objection}").text)
        order = self.seller.submit("regulator", f"freeze {asset} --reason inquiry --document", self.seller.document())
        self.assertIn("frozen", holder.wait(order).text)
        self.portal.await_idle()
        self.assertEqual(objector.count(order), 0)

    def check_headers(self, mail: Mail, mailbox: Mailbox) -> None:
        message = mail.message
        self.assertEqual((mail.sender, mail.recipients), (SENDER, [mailbox.address]))
        addresses = [[address.addr_spec for address in message[name].addresses] for name in ("From", "To")]
        self.assertEqual(addresses, [[SENDER], [mailbox.address]])
        self.assertEqual((message.get_content_type(), message.defects, message["Bcc"]), ("text/plain", [], None))
        self.assertTrue(message["Date"].datetime and message["Message-ID"])
        self.assertTrue(mail.raw.isascii())
        for line in mail.raw.split(b"\r\n"):
            self.assertRegex(line, rb"\A[^\r\n]{0,998}\Z")

    def test_a_hostile_name_stays_text(self) -> None:
        for name in '=?utf-8?q?a=0D=0ABcc:_b?= "<x>", {{link}} {} %s', "数" * 40:
            mailbox = self.subscribe(self.portal.member(self.seller.new_member(name=name)))
            mail = mailbox.wait("/#/settings")
            self.check_headers(mail, mailbox)
            self.assertIn(name, mail.text)
            self.assertNotRegex(mail.subject, "[\r\n]")

    def test_the_exchange_hears_of_a_deals_thread_after_it_has_written(self) -> None:
        exchange, provider, rival = map(self.subscribe, (self.exchange, self.provider, self.rival))
        quiet, joined = self.seller.order(self.offer), self.seller.order(self.offer)
        self.exchange.write(joined, "Can we help?").json
        for order in quiet, joined:
            self.buyer.write(order, "Hello").json
        exchange.wait(f"/#/messages/{joined}")
        provider.wait(f"/#/messages/{quiet}")
        self.assertEqual((exchange.count(quiet), rival.count("/#/messages")), (0, 0))

    def test_an_unanswered_enquirer_causes_one_notice(self) -> None:
        mailbox, thread = self.subscribe(self.provider), f"{self.offer.listing}.{self.seller.oid('vendor-b')}"
        for _ in range(3):
            self.rival.write(thread, "Buy my data").json
        self.provider.write(thread, "Who are you?").json
        self.rival.write(thread, "A vendor").json
        self.portal.await_idle()
        self.assertEqual(mailbox.count(thread), 2)

    def test_a_task_of_a_role_reaches_only_that_role(self) -> None:
        registrar, provider = self.subscribe(self.portal.member("registrar")), self.subscribe(self.provider)
        asset = self.seller.submit("provider", "asset --title Tides --content", self.seller.document())
        registrar.wait(f"/#/tasks/{asset}/accept_application")
        provider.wait(self.enquire())
        self.assertEqual(provider.count(asset), 0)

    def test_a_delivery_and_a_dispute(self) -> None:
        buyer, provider, forum = map(self.subscribe, (self.buyer, self.provider, self.portal.member("arbitrator")))
        contract = self.seller.delivered_contract(self.offer, self.seller.document())
        self.assertIn("the delivery is deemed accepted", buyer.wait(f"/#/tasks/{contract}/accept/1").text)
        dispute = self.seller.dispute(contract, self.seller.document())
        provider.wait(f"/#/tasks/{dispute}/reply_dispute")
        forum.wait(f"/#/tasks/{dispute}/rule_dispute")
        provider.wait(self.seller.order(self.offer))
        self.assertEqual([provider.count(dispute), forum.count(dispute)], [1, 1])

    def test_the_duty_of_an_admitted_member_after_a_recall(self) -> None:
        who, asset = self.seller.new_member(), self.seller.asset()
        mailbox = self.subscribe(self.portal.member(who))
        terms = "--acts query --purposes research --through 2026-12-31"
        grant = f"licence grant {asset} --licensee {self.seller.oid(who)} {terms}"
        licence = self.seller.sign_and_submit(self.seller.draft("provider", grant), "provider", who)
        recall = self.seller.submit("regulator", f"recall {asset} --reason Unlawful --document", self.seller.document())
        self.assertIn("overdue", mailbox.wait(f"/#/tasks/{licence}/erase_after_recall/{recall}").text)

    def test_applications(self) -> None:
        reviewer, applicant, oid = self.subscribe(self.exchange), self.portal.applicant(), new_oid()
        sent = applicant.apply("join", oid).json
        mailbox = Mailbox(self.server, sent["contact"]["email"])
        self.assertNotIn("Tidewater", reviewer.wait(f"/#/applications/{sent['id']}").text)
        self.exchange.write(sent["id"], "A question").json
        mailbox.wait("/#/join")
        self.exchange.post(f"/v1/applications/{sent['id']}/refusal", {"reason": "Illegible"}).json
        refusal = mailbox.wait("/#/join", 2)
        applicant.apply("join", oid, language="zh").json
        reviewer.wait(f"/#/applications/{sent['id']}", 2)
        self.seller.register(oid, applicant.key)
        self.assertRegex(refusal.subject + mailbox.wait("/#/join", 3).subject, "^[^\u4e00-\u9fff]{9,}[\u4e00-\u9fff]")
        self.provider.write(f"{self.offer.product}.{oid}", "Welcome").json
        mailbox.wait("/#/messages/")

    def test_a_restart_repeats_nothing_and_misses_nothing(self) -> None:
        mailbox = self.subscribe(self.provider)
        mailbox.wait(before := self.seller.order(self.offer))
        self.portal.await_idle()
        self.portal.stop()
        meanwhile = self.seller.order(self.offer)
        self.portal.start()
        mailbox.wait(meanwhile)
        mailbox.wait(after := self.seller.order(self.offer))
        self.assertEqual([mailbox.count(order) for order in (before, meanwhile, after)], [1, 1, 1])

    def test_an_organisation_keeps_and_removes_channels(self) -> None:
        kept, removed, added = (Mailbox(self.server) for _ in range(3))
        ids = [channel["id"] for channel in self.provider.subscribe(kept.channel, removed.channel).json["channels"]]
        removed.wait("/#/settings")
        self.assertEqual(self.rival.subscribe({"id": ids[0]}).outcome, "E_NOT_FOUND")
        channels = self.provider.subscribe({"id": ids[0]}, added.channel).json["channels"]
        self.assertEqual([channel["address"] for channel in channels], [kept.address, added.address])
        link = self.enquire()
        for mailbox in kept, added:
            mailbox.wait(link)
        self.assertEqual([kept.count("/#/settings"), added.count("/#/settings"), removed.count(link)], [1, 1, 0])
        self.assertIn(self.provider.key.public[:16], removed.wait("no longer be sent").text)
        await_value(lambda: self.portal.sql("SELECT count(*) FROM channels"), [(2,)])

    def test_malformed_preferences(self) -> None:
        before = self.provider.get("/v1/preferences").json
        self.assertEqual(before, {"language": "zh", "immediate": True, "summary_hour": None, "channels": []})
        for address in (
            "",
            "a",
            "a@a.example\r\nRCPT TO:<b@b.example>",
            "a@a.example,b@b.example",
            "a@a.example> NOTIFY=NEVER",
            "a" * 300 + "@a.example",
        ):
            with self.subTest(address=address):
                self.assert_invalid(self.provider.subscribe({"kind": "mail", "address": address}))
        for choices in (
            {"language": "fr"},
            {"summary_hour": 24},
            {"summary_hour": -1},
            {"immediate": False},
            {"immediate": "no"},
        ):
            with self.subTest(str(choices)):
                self.assert_invalid(self.provider.subscribe(**choices))
        self.assert_invalid(self.provider.subscribe({"kind": "sms", "address": "1"}))
        self.assert_invalid(self.provider.subscribe(*(Mailbox(self.server).channel for _ in range(9))))
        self.assertEqual(self.provider.get("/v1/preferences").json, before)


class MonthEnd(MailTest):
    def test_a_buyer_hears_of_its_statement_once_the_month_has_ended(self) -> None:
        self.portal.start()
        buyer, rival = self.subscribe(self.buyer), self.subscribe(self.rival)
        self.seller.delivered_contract(self.seller.offer(), self.seller.document())
        self.portal.await_idle()
        self.assertEqual(buyer.count("/#/account/purchases/"), 0)
        self.seller.advance("--by", "32d")
        self.assertIn("purchase statement is ready (03/2026)", buyer.wait("/#/account/purchases/2026-03?").text)
        self.seller.advance("--by", "32d")
        self.portal.await_idle()
        self.assertEqual((buyer.count("/#/account/purchases/"), rival.count("/#/account/purchases/")), (1, 0))


class Calendar(MailTest):
    """On a chain whose clock starts at 08:00 on 2 March."""

    def test_reminders_and_summaries(self) -> None:
        self.portal.start()
        provider = self.subscribe(self.provider, immediate=False, summary_hour=23)
        idle = self.subscribe(self.rival, summary_hour=23)
        left, answered = (self.seller.order(self.offer, until="2026-03-10T12:00:00+08:00") for _ in range(2))
        message = self.enquire()

        def expect(time: str, summaries: int, reminders: int) -> None:
            def counts() -> tuple[int, int]:
                return provider.count("/#/tasks\n"), provider.count(left)

            self.seller.advance("--to", f"2026-{time}:00+08:00")
            await_value(counts, (summaries, reminders))
            self.portal.await_idle()
            self.assertEqual(counts(), (summaries, reminders))

        expect("03-02T22:59", 0, 0)
        expect("03-02T23:00", 1, 0)
        self.assertRegex(provider.mails()[-1].text, r"tasks: 2\b.*messages: 1\b")
        self.portal.restart()
        expect("03-02T23:30", 1, 0)
        self.seller.submit("provider", f"order reject {answered}")
        expect("03-04T09:00", 1, 1)
        self.assertIn("Late: ", provider.mails(left)[0].text)
        expect("03-07T11:59", 1, 1)
        expect("03-07T12:00", 1, 2)
        self.assertIn("the order expires", provider.mails(left)[1].text)
        self.portal.restart()
        expect("03-08T23:00", 2, 2)
        expect("03-09T12:00", 2, 3)
        self.assertEqual([provider.count(answered), provider.count(message), idle.count("/#/tasks")], [0, 0, 0])

        urgent = self.seller.order(self.offer, until="2026-03-09T20:00:00+08:00")
        provider.wait(urgent)  # the summary would come too late


class Patience(MailTest):
    def test_both_parties_and_the_exchange_hear_of_a_late_task_once(self) -> None:
        self.portal.start()
        seller, buyer, exchange, rival = map(self.subscribe, (self.provider, self.buyer, self.exchange, self.rival))
        order = self.seller.order(self.offer)
        seller.wait(f"/#/tasks/{order}/answer_order")
        self.seller.advance("--by", "47h")
        self.portal.await_idle()
        self.assertEqual([box.count("ate: ") for box in (seller, buyer, exchange)], [0, 0, 0])
        self.seller.advance("--by", "2h")
        self.assertIn("the deal cannot continue", seller.wait("Late: accept or reject the order").text)
        for mailbox in buyer, exchange:
            self.assertIn(f"/#/deal/{order}", mailbox.wait("Another party is late").text)
        self.portal.restart()
        self.seller.submit("provider", f"order reject {order}")
        buyer.wait("No longer pending")
        self.portal.await_idle()
        self.assertEqual([box.count("ate: ") for box in (seller, buyer, exchange, rival)], [1, 1, 1, 0])

    def test_the_portal_lists_its_own_waits_for_both_parties(self) -> None:
        def waits(member: Caller) -> set[tuple[str, str, str]]:
            subjects = member.get("/v1/tasks").json["subjects"]
            return {(task["action"], *task["actors"], *task["waiting"]) for one in subjects for task in one["tasks"]}

        self.portal.start()
        provider, buyer = self.seller.oid("provider"), self.seller.oid("buyer")
        enquiry, order = self.enquire().split("/")[-1], self.seller.order(self.offer)
        self.buyer.write(order, offer_minor="8000").json
        both = {("answer_enquiry", provider, buyer), ("answer_price", provider, buyer)}
        self.assertEqual([waits(self.provider), waits(self.buyer), waits(self.rival)], [both, both, set()])
        self.provider.write(enquiry, "Yes").json
        self.provider.write(order, offer_minor="9000").json
        self.assertEqual(waits(self.buyer), {("answer_price", buyer, provider)})
        self.seller.submit("provider", f"order reject {order}")
        self.assertEqual(waits(self.buyer), set())

    def test_both_parties_hear_of_an_unanswered_enquiry_once(self) -> None:
        self.portal.start()
        mailboxes = list(map(self.subscribe, (self.provider, self.buyer, self.rival)))
        self.enquire()
        for hours, expected in (47, [0, 0, 0]), (2, [1, 1, 0]), (0, [1, 1, 0]):
            self.portal.sql(f"UPDATE messages SET time_ms = time_ms - {hours * 3_600_000}")
            self.seller.advance("--by", "1h")
            await_value(lambda: [box.count("ate: ") for box in mailboxes], expected)
            self.portal.await_idle()
            self.assertEqual([box.count("ate: ") for box in mailboxes], expected)
        self.assertEqual([box.count("Another party is late") for box in mailboxes], [0, 1, 0])

    def test_both_parties_hear_of_a_late_assessment_unless_it_has_a_report(self) -> None:
        self.portal.start()
        assessor, paper = self.portal.member("assessor"), self.seller.document()
        mailboxes = list(map(self.subscribe, (assessor, self.provider, self.exchange)))
        for title in self.offer.asset, self.offer.product:
            for name in "assessor", "registrar":
                self.provider.write(f"{title}.{self.seller.oid(name)}", "Please examine it").json
        self.seller.submit("regulator", "attest credential @assessor --for compliance --document", paper)
        self.market.agree(["assessor", "provider"], "attest", "compliance", self.offer.product, "--document", paper)
        self.assertEqual([self.actions(assessor), self.actions(self.provider)], [["assess"]] * 2)
        self.portal.sql(f"UPDATE messages SET time_ms = time_ms - {6 * 24 * 3_600_000}")
        self.seller.advance("--by", "1h")
        mailboxes[0].wait("Late: ")
        mailboxes[1].wait("Another party is late: ")
        self.portal.await_idle()
        self.assertEqual([box.count("ate: ") for box in mailboxes], [1, 1, 0])


class Asking(MailTest):
    def test_a_refund_request_waits_until_it_is_declined_or_the_price_falls(self) -> None:
        self.portal.start()
        sellers, buyers = map(self.subscribe, (self.provider, self.buyer))
        contract = self.seller.delivered_contract(self.offer, self.seller.document())
        order = self.seller.fields(contract)["order"]
        self.assert_outcomes(
            (self.buyer.write(self.seller.order(self.offer), "Why", refund_minor="1"), "E_STATE"),
            (self.rival.write(order, "Why", refund_minor="1"), "E_NOT_PARTY"),
            (self.portal.member("exchange-a").write(order, "Why", refund_minor="1"), "E_ROLE"),
            (self.provider.write(order, "No", refund_minor="0"), "E_STATE"),
            (self.buyer.write(order, refund_minor="1"), "E_REQUEST"),
            (self.buyer.write(order, "Why", refund_minor="0"), "E_REQUEST"),
            (self.buyer.write(order, "Why", refund_minor="99999999"), "E_REQUEST"),
        )
        self.assertEqual(self.buyer.get(f"/v1/threads/{order}").json["messages"], [])

        def waits() -> list[list[str]]:
            return [self.actions(member) for member in (self.provider, self.buyer, self.rival)]

        self.buyer.write(order, "Rows are missing", refund_minor="300").json
        self.assertNotIn("Rows", sellers.wait(f"/#/deal/{order}/refund").text)
        self.assertEqual(waits(), [["answer_refund"], ["answer_refund"], []])
        self.assert_outcomes((self.provider.write(order, refund_minor="0"), "E_REQUEST"))
        self.assertNotIn("refund", self.provider.write(order, "They are not", refund_minor="0").json)
        self.assertEqual(waits(), [[], [], []])

        self.buyer.write(order, "They are", refund_minor="300").json
        thread = self.provider.write(order, refund_minor="200").json
        self.assertEqual(thread["refund"], {"seq": 3, "amount_minor": "300", "agreed_minor": "200"})
        self.assertEqual(waits(), [[], ["answer_refund"], []])
        draft = self.seller.draft("provider", f"dispute agree {contract} --price 1.00")
        self.seller.sign_and_submit(draft, "provider", "buyer", "exchange-a")
        self.assertEqual(waits(), [[], [], []])
        buyers.wait("The price of your purchase has been reduced")

        self.buyer.write(order, "And the rest", refund_minor="100").json
        self.portal.command("erase", "--thread", order, "--yes")
        self.assertEqual(waits(), [[], [], []])
        self.assertEqual(self.portal.sql("SELECT * FROM refund_amounts"), [])

    def test_a_missing_document_waits_until_its_signer_uploads_it(self) -> None:
        self.portal.start()
        mailbox, findings = self.subscribe(self.buyer), self.seller.document()
        contract = self.seller.delivered_contract(self.offer, self.seller.document())
        self.seller.submit("buyer", f"acceptance reject {contract} --findings", findings)
        task = {"action": "upload_document", "of": f"contract/{contract}", "digest": sha256(findings)}
        self.assertTrue(self.provider.documents(task["of"])[task["digest"]]["can_ask"])
        self.assert_outcomes(
            (self.rival.post("/v1/tasks", task), "E_NOT_PARTY"),
            (self.provider.post("/v1/tasks", task | {"digest": "ab" * 32}), "E_NOT_PARTY"),
            (self.provider.post("/v1/tasks", task), "201"),
            (self.provider.post("/v1/tasks", task), "201"),
        )
        self.portal.await_idle()
        self.assertEqual(mailbox.count("upload a missing document"), 1)
        self.rival.upload(findings).json
        self.assertEqual([self.actions(self.buyer), self.actions(self.provider)], [["upload_document"]] * 2)
        self.buyer.upload(findings).json
        self.assertEqual([self.actions(self.buyer), self.actions(self.provider)], [[], []])

    def test_only_the_operator_sends_rows_and_no_stranger_dismisses_them(self) -> None:
        self.portal.start()
        digest = "ab" * 32
        task = {"action": "import_products", "owner": self.seller.oid("provider"), "digest": digest}
        self.assert_outcomes(
            (self.rival.post("/v1/tasks", task), "E_NOT_PARTY"),
            (self.exchange.post("/v1/tasks", task | {"digest": "../x"}), "E_REQUEST"),
            (self.exchange.post("/v1/tasks", task | {"owner": "nobody"}), "E_USCC"),
            (self.exchange.post("/v1/tasks", task), "201"),
            (self.rival.post("/v1/dismissals", {"import": digest}), "201"),
        )
        self.assertEqual([self.actions(self.provider), self.actions(self.exchange)], [["import_products"]] * 2)
        self.provider.post("/v1/dismissals", {"import": digest}).json
        self.assertEqual([self.actions(self.provider), self.actions(self.exchange)], [[], []])

    def test_a_transfer_waits_until_the_members_next_deposit(self) -> None:
        self.portal.start()
        self.portal.await_idle()
        for member in self.buyer, self.rival:
            member.post("/v1/tasks", {"action": "credit_transfer"}).json
        self.assertEqual(self.actions(self.exchange), ["credit_transfer"] * 2)
        deposit = "funds-in @buyer --exchange @exchange-a --amount 1.00 --value-date 2026-03-01 --reference T-2"
        self.seller.submit("bank", deposit)
        await_value(lambda: [self.actions(self.buyer), self.actions(self.rival)], [[], ["credit_transfer"]])


class Delivery(MailTest):
    def await_error(self, member: Caller) -> str:
        eventually("the channel reports an error", lambda: member.channel_errors()[0])
        return member.channel_errors()[0]

    def assert_arrives_once(self, mailbox: Mailbox, link: str) -> None:
        self.assertNotIn(REPEAT, mailbox.wait(link).subject)
        await_value(self.provider.channel_errors, [""])
        await_value(lambda: [mailbox.count("/#/settings"), mailbox.count(link)], [1, 1])

    def test_wrong_settings_send_nothing_and_lose_nothing(self) -> None:
        wrong_password = self.seller.file("password", b"wrong\n")
        wrong_password.chmod(0o600)
        plain, other = self.new_server("none"), make_certificate(self.seller.folder(), "other")[0]
        for name, settings, logins in (
            ("no STARTTLS", plain.settings(), set()),
            ("another authority", self.server.settings(ca_file=other), set()),
            ("the system's authorities", self.server.settings(ca_file=None), set()),
            ("another host name", self.server.settings(url=f"smtp://localhost:{self.server.port}"), set()),
            ("a wrong password", self.server.settings(password_file=wrong_password), {False}),
        ):
            with self.subTest(name):
                self.portal.configure(settings)
                self.portal.restart()
                mailbox = self.subscribe(self.provider)
                self.assertNotIn(self.server.password, self.await_error(self.provider) + self.portal.log.read_text())
                self.assertEqual(
                    (set(self.server.logins + plain.logins), self.server.mails + plain.mails), (logins, [])
                )
        link = self.enquire()
        self.portal.stop()
        self.portal.configure(self.server.settings())
        self.portal.start()
        self.assert_arrives_once(mailbox, link)

    def test_implicit_tls_and_a_local_relay(self) -> None:
        for security, changes in ("smtps", {}), ("none", {"user": None, "password_file": None, "ca_file": None}):
            self.server = self.new_server(security)
            self.portal.configure(self.server.settings(**changes))
            self.portal.restart()
            self.subscribe(self.provider).wait("/#/settings")

    def test_a_server_that_is_down_and_comes_back(self) -> None:
        self.server.stop()
        self.portal.start()
        mailbox, link = self.subscribe(self.provider), self.enquire()
        self.await_error(self.provider)
        self.server.start()
        self.assert_arrives_once(mailbox, link)

    def test_refusals_are_retried_and_delay_no_other_recipient(self) -> None:
        self.portal.start()
        for command, refusal in (
            ("RCPT", "450 Greylisted"),
            ("RCPT", "550 No such user"),
            ("DATA", "451 Try later"),
            ("DATA", "554 Spam"),
        ):
            with self.subTest(refusal):
                mailbox = Mailbox(self.server)
                self.server.answer = lambda *step: refusal if step == (command, mailbox.address) else None
                self.provider.subscribe(mailbox.channel).json
                link = self.enquire()
                self.assertIn(refusal[:3], self.await_error(self.provider))
                self.subscribe(self.rival).wait("/#/settings")
                self.server.answer = lambda *_: None
                if refusal.startswith("5"):  # otherwise it waits for an hour
                    self.provider.subscribe(mailbox.channel).json
                self.assert_arrives_once(mailbox, link)

    def test_a_refused_notice_blocks_no_other(self) -> None:
        self.server.filter = lambda mail: "554 Suspicious link" if "/#/settings" in mail.text else None
        self.server.stop()
        self.portal.start()
        mailbox, link = self.subscribe(self.provider), self.enquire()  # both leave in one mail
        self.server.start()
        mailbox.wait(link)
        mailbox.wait(self.enquire(), 2)
        self.portal.await_idle()
        self.assertEqual(self.portal.metric("refused_notices"), 1)
        self.assertEqual(self.portal.log.read_text().count("554 Suspicious link"), 2)

    def test_authentication_mechanisms(self) -> None:
        self.server.user = SENDER  # libcurl tries GSSAPI only for a name with a domain
        for offered, auth, is_plain in (
            ("GSSAPI NTLM LOGIN", None, True),
            ("CRAM-MD5", None, False),
            ("CRAM-MD5 PLAIN", "CRAM-MD5", False),
        ):
            self.server.mechanisms, self.server.logins = offered, []
            self.portal.configure(self.server.settings(auth=auth))
            self.portal.restart()
            self.subscribe(self.provider).wait("/#/settings")
            self.portal.await_idle()
            self.assertEqual(any(self.server.logins), is_plain)
        self.portal.stop()
        self.portal.configure(self.server.settings(auth="PLANE"))
        self.assertTrue(self.portal.refuses("run"))

    def test_a_mail_whose_acceptance_was_not_seen_is_repeated_and_marked(self) -> None:
        def interrupt(_: Mail) -> None:
            self.server.received = lambda _: None
            self.portal.kill() if language == "en" else self.server.disconnect()

        self.portal.start()
        for language, mark in ("en", REPEAT), ("zh", "[可能重复]"):
            self.provider.subscribe().json
            self.portal.await_idle()
            self.server.received = interrupt
            mailbox = self.subscribe(self.provider, language=language)
            if language == "en":
                self.portal.await_exit()
                self.portal.start()
            mailbox.wait("/#/settings", 2)
            mailbox.wait(self.enquire())
            self.assertEqual([mail.subject.startswith(mark) for mail in mailbox.mails()], [False, True, False])


if __name__ == "__main__":
    unittest.main()
