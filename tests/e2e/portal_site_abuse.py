#!/usr/bin/python3
"""A portal's site under floods of codes, applications and JSON, its account log, its tokens and its restores."""
import json
import unittest

from connector_market import await_value
from portal_market import Caller, Key
from portal_site import SiteTest
from site_client import Browser, accepted

DAY = 86_400


class Codes(SiteTest):
    def request(self, mail: str, network: int = 1) -> str:
        caller = Caller(self.portal, address=f"127.0.0.{network}")
        return caller.post("/v1/site/code", {"mail": mail, "language": "en"}).outcome

    def sent_to(self, prefix: str) -> int:
        self.await_mail()
        return sum(mail.recipients[0].startswith(prefix) for mail in self.server.mails)

    def test_strangers_share_a_budget_and_each_network_has_a_part(self) -> None:
        owner = self.customer()
        self.await_mail()
        self.reconfigure("site = true", new_codes_per_day=6, applications_per_day=1)
        self.assertEqual([self.request(f"nobody-{n}@example.net", 2) for n in range(4)], ["204"] * 3 + ["200"])
        self.assertEqual([self.request(f"nobody-{n}@example.org", 3) for n in range(3)], ["204"] * 2 + ["200"])
        self.assertEqual((self.sent_to("nobody"), self.portal.metric("new_codes_left")), (5, 0))
        self.portal.restart()
        self.assertEqual({self.request(mail, 4) for mail in ("nobody@example.org", owner.mail)}, {"200"})
        self.assert_signs_in(owner)
        self.portal.shift_clock(DAY)
        self.assertEqual(self.request("nobody@example.org", 2), "204")

    def test_a_mailbox_gets_six_a_day_whatever_its_tags(self) -> None:
        self.assertEqual([self.request(f"name+{n}@example.org", n) for n in range(1, 8)], ["204"] * 6 + ["200"])
        self.assertEqual(self.sent_to("name"), 6)

    def test_a_flood_ends_with_a_code_that_lasts_until_the_customer_uses_it(self) -> None:
        owner = self.customer()
        for _ in range(20):
            self.request(owner.mail)
            self.await_mail()
            self.portal.shift_clock(601)
        self.assertEqual(len(owner.code_mails()), 1 + 7)
        accepted(owner.another().enter_code(owner.code_mails()[-1].text.split()[3]))
        self.assert_signs_in(owner)

    def test_a_code_outlasts_a_refusal_and_is_not_promised_during_an_outage(self) -> None:
        refusals = ["550 发送频率过高".encode("gbk")]
        self.server.filter = lambda _: refusals.pop() if refusals else None
        Browser(self.site).confirm()
        self.assertIn("550 发送频率过高", self.portal.log.read_text())
        self.server.stop()
        await_value(lambda: self.request(f"{Key().public}@example.org"), "E_UNAVAILABLE")
        self.server.start()
        await_value(lambda: self.request("later@example.org"), "204")

    def test_a_closed_idle_connection_is_no_failure(self) -> None:
        used: set[int] = set()

        def answer(command: str, _: str) -> str | None:
            if command != "MAIL":
                return None
            is_old = len(self.server.sessions) in used
            used.add(len(self.server.sessions))
            return "421 Idle for too long" if is_old else None

        self.server.answer = answer
        for _ in range(5):  # more than there are connections
            Browser(self.site).confirm()
        self.assertNotIn("notice_not_sent", self.portal.log.read_text())


class Applications(SiteTest):
    def test_anonymous_applicants_use_neither_the_queue_nor_the_quota_of_a_confirmed_one(self) -> None:
        self.reconfigure("site = true", applications_per_day=51)
        outcomes = [self.portal.applicant().apply("key", self.seller.oid("vendor-b")).outcome for _ in range(52)]
        self.assertEqual(outcomes, ["201"] * 50 + ["E_QUOTA"] * 2)
        self.applicant("vendor-b")

    def test_a_body_has_200_values(self) -> None:
        for values in 200, 201, 2_000_000:
            response = self.portal.applicant().post("/v1/applications", [0] * (values - 1))
            self.assertEqual((response.outcome, b"JSON values" in response.body), ("E_REQUEST", values > 200))


class Accounts(SiteTest):
    def logged(self) -> list[tuple[str, str, int]]:
        return self.portal.sql("SELECT event, result, sum(count) FROM account_log GROUP BY 1, 2 ORDER BY min(rowid)")

    def test_the_log_and_the_owners_mail(self) -> None:
        owner = self.customer()
        thief = owner.another().confirm()
        self.assert_wrong(thief.enter_code("1"), "code")
        for _ in range(9):
            self.assert_wrong(thief.prove("vault", "guess"), "proof")
        self.assertIn("127.0.0.1", self.mailbox(owner).wait("Repeated failures").text)
        thief.keys = owner.keys
        accepted(thief.remember())
        self.assertRegex(self.mailbox(owner).wait("A new device").text, r"Device: Phone. Time: \d{4}-.*127.0.0.1")
        accepted(owner.change_password("another"))
        accepted(owner.post("removal"))
        failures = [("code", "wrong_code", 1), ("password", "wrong_password", 9)]
        changes = [(event, "ok", 1) for event in ("sign_in", "password_change", "sign_out")]
        self.assertEqual(self.logged(), [("application", "ok", 1), ("code", "ok", 1), *failures, *changes])
        who = [(owner.first_key.public, self.seller.oid("buyer"), "127.0.0.1")]
        self.assertEqual(self.portal.sql("SELECT DISTINCT account, oid, address FROM account_log"), who)
        self.assertNotIn(owner.mail, self.portal.log.read_text())
        self.portal.shift_clock(189 * DAY)
        await_value(lambda: self.portal.sql("SELECT * FROM codes"), [])
        self.assertEqual(len(self.logged()), 7)
        self.portal.shift_clock(2 * DAY)
        await_value(self.logged, [])

    def test_a_removal_and_a_new_password_end_earlier_tokens(self) -> None:
        owner = self.customer(registered="system cdo")
        for change in (lambda: owner.another().sign_in().post("removal")), (lambda: owner.change_password("new")):
            tokens = [self.portal.token(owner.keys[usage]) for usage in ("system", "cdo")]
            self.portal.shift_clock(2)
            accepted(change())
            for token in tokens:
                response = self.portal.stranger.ask("GET", "/v1/keys", Authorization=f"Bearer {token}")
                self.assertEqual(response.outcome, "E_SESSION")
            self.assertEqual(self.as_key(owner).get("/v1/keys").outcome, "200")

    def test_invoice_details_need_the_password(self) -> None:
        owner = self.customer(registered="system cdo")
        details = {"name": "Another company", "taxpayer_number": self.seller.oid("buyer"), "kind": "special"}
        outcomes = [
            self.as_key(owner, usage).post("/v1/invoice-details", details).outcome for usage in ("system", "cdo")
        ]
        self.assertEqual(outcomes, ["E_ROLE", "200"])

    def restore(self, *options: object) -> dict[str, object]:
        self.portal.stop()
        self.portal.store.rename(self.portal.home / "lost")
        restored = json.loads(self.portal.command("restore", self.portal.home / "backup", *options, "--json"))
        self.portal.start()
        return restored

    def test_a_restore_reopens_nothing(self) -> None:
        owner, erased, innocent = self.customer(), self.customer(), self.customer()
        removed = self.subscribe(self.provider)
        self.portal.command("backup", self.portal.home / "backup")
        old_password = owner.password
        accepted(owner.change_password("new"))
        self.portal.command("erase", "--account", erased.mail.upper(), "--yes")
        kept = self.subscribe(self.provider)
        self.assertNotIn("@", (self.portal.store / "closures.log").read_text())
        restored = self.restore("--closures", self.portal.home / "lost")
        self.assertEqual((restored["closures"], restored["may_have_reopened"]), (3, False))
        self.assertFalse({removed.address, kept.address} & set(self.channels(self.provider)))
        self.assertNotIn(erased.mail.encode(), (self.portal.store / "portal.sqlite").read_bytes())
        self.assert_wrong(owner.another(old_password).confirm().prove("vault"), "proof")
        self.mailbox(owner).wait("must be reset")
        self.assert_signs_in(innocent)
        accepted(owner.another().confirm().apply("key", self.seller.oid("buyer")))

    def test_without_the_list_each_owner_is_told(self) -> None:
        owner, member = self.customer(), self.subscribe(self.provider)
        self.portal.command("backup", self.portal.home / "backup")
        self.assertTrue(self.restore()["may_have_reopened"])
        for mailbox in self.mailbox(owner), member:
            mailbox.wait("the old one may work again")

    def test_the_operator_lists_members_without_an_account(self) -> None:
        with_account, without = self.seller.new_member(), self.seller.new_member()
        self.customer(with_account)
        listed = [
            one["oid"] for one in self.portal.member("exchange-a").get("/v1/members-without-account").json["members"]
        ]
        self.assertEqual([self.seller.oid(who) in listed for who in (with_account, without)], [False, True])
        self.assertEqual(self.provider.get("/v1/members-without-account").outcome, "E_NOT_PARTY")


if __name__ == "__main__":
    unittest.main()
