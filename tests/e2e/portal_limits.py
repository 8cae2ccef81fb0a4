#!/usr/bin/python3
"""The limits of the reference, and the portal without its nodes."""
import contextlib
import os
import socket
import time
import unittest
from collections.abc import Callable, Iterable
from itertools import cycle, repeat

from connector_market import await_value, base64url, sha256
from group_robots import Feishu, RobotHost
from metered_market import SIDES
from one_node import PATIENCE, one_node
from portal_mail import Mailbox, MailTest
from portal_market import Caller, Key, Portal, PortalTest, Response, new_oid

DAY = 86_400


def until_refused(send: Callable[[], Response], at_most: int) -> tuple[int, str]:
    """Returns the number of successes and the first refusal."""
    for count in range(at_most + 1):
        if (response := send()).status >= 400:
            assert response.status != 429 or int(response.headers["Retry-After"]) > 0
            return count, response.outcome
    return at_most + 1, "none"


class Limits(PortalTest):
    def start(self, **limits: int) -> None:
        self.portal.configure(**limits)
        self.portal.shift_clock(0)
        self.portal.start()

    def test_sizes(self) -> None:
        self.start()

        def apply(size: int) -> Response:
            return self.portal.applicant().apply(
                "join", new_oid(), licence={"name": "a.pdf", "data": base64url(bytes(size))}
            )

        largest = os.urandom(20 << 20)
        self.assertEqual(self.buyer.download(self.buyer.upload(largest).json["digest"]).body, largest)
        self.assert_outcomes(
            (self.buyer.upload(largest + b"1"), "E_SIZE"),
            (apply(5 << 20), "201"),
            (apply((5 << 20) + 1), "E_SIZE"),
            (self.buyer.post("/v1/preferences", {"language": "a" * (2 << 20)}), "E_SIZE"),
        )

    def send_only(self, request: str, body: bytes = b"") -> socket.socket:
        link = self.enterContext(socket.create_connection(("127.0.0.1", self.portal.port), PATIENCE, ("127.0.0.3", 0)))
        with contextlib.suppress(ConnectionError):
            link.sendall(f"{request}\r\nHost: 127.0.0.1:{self.portal.port}\r\n\r\n".encode() + body)
        return link

    def test_a_strangers_unfinished_uploads_block_no_member(self) -> None:
        self.start()
        for path in "/v1/documents", "/v1/applications":
            for _ in range(3):
                self.send_only(f"POST {path} HTTP/1.1\r\nContent-Length: {20 << 20}", bytes((20 << 20) - 1))
        self.assert_outcomes((self.buyer.subscribe(), "200"), (self.buyer.upload(bytes(20 << 20)), "201"))

    def test_a_strangers_unread_downloads_block_no_member(self) -> None:
        self.start()
        file = self.seller.file("evidence.pdf", bytes(20 << 20))
        self.rival.upload(file).json
        objection = self.seller.submit(
            "vendor-b", f"objection open {self.seller.asset()} --ground source --evidence", file
        )
        for _ in range(6):
            self.send_only(f"GET /v1/documents/{sha256(file)}?of=objection/{objection} HTTP/1.1").recv(1)
        self.assertEqual(self.buyer.download(self.buyer.upload(bytes(2 << 20)).json["digest"]).outcome, "200")

    def test_an_organisations_uploads(self) -> None:
        self.start(organisation_mib=1)
        first = self.buyer.upload(b"first").json["digest"]
        self.assertEqual(until_refused(lambda: self.buyer.upload(os.urandom(8)), 16), (15, "E_LIMIT"))
        self.assertEqual(len([path for path in self.portal.store.glob("files/*") if path.is_file()]), 16)
        self.assert_outcomes(
            (self.buyer.upload(b"first", for_=self.seller.oid("provider")), "201"),
            (self.provider.download(first), "200"),
            (self.provider.upload(bytes((1 << 20) + 1)), "E_LIMIT"),
            (self.provider.upload(bytes(1 << 20)), "201"),
        )

    def test_requests_of_an_organisation_and_from_an_address(self) -> None:
        """A new minute can begin at any time, so only the lower bounds are exact."""
        revoked = self.portal.member("buyer", self.seller.new_key("buyer", "finance"))
        self.seller.submit("buyer", f"key revoke {revoked.key.public}")
        self.start(requests_per_minute=20)
        elsewhere = Caller(self.portal, revoked.key, "127.0.0.3")
        self.assertEqual({elsewhere.get("/v1/keys").outcome for _ in range(15)}, {"E_SESSION"})
        count, refusal = until_refused(lambda: self.buyer.get("/v1/keys"), 100)
        self.assertEqual((count >= 10, refusal), (True, "E_QUOTA"))
        self.assertEqual(self.provider.get("/v1/keys").outcome, "200")

        flooder = Caller(self.portal, None, "127.0.0.4")
        count, refusal = until_refused(lambda: flooder.get("/v1/portal"), 100)
        self.assertEqual((count >= 20, refusal), (True, "E_QUOTA"))
        self.assertEqual(Caller(self.portal, None, "127.0.0.5").get("/v1/portal").outcome, "200")

    def test_visitors_share_a_quota_that_leaves_members_theirs(self) -> None:
        self.start(requests_per_minute=20)
        addresses, target = (
            f"127.0.1.{host}" for host in range(1, 102)
        ), f"/v1/documents?of=listing/{self.offer.listing}"
        count, refusal = until_refused(lambda: Caller(self.portal, None, next(addresses)).get(target), 100)
        self.assertEqual((count >= 10, refusal, self.buyer.get(target).outcome), (True, "E_QUOTA", "200"))

    def write_at_leisure(self, sender: Caller, threads: Iterable[str], at_most: int) -> tuple[int, str]:
        """Keeps below the limit of a minute."""
        remaining = iter(threads)

        def write() -> Response:
            self.portal.shift_clock(3)
            return sender.write(next(remaining), "Hello")

        return until_refused(write, at_most)

    def test_messages_in_a_minute_a_thread_and_a_day(self) -> None:
        self.start()
        first, second, third = (self.seller.order(self.offer) for _ in range(3))
        count, refusal = until_refused(lambda: self.provider.write(first, "Hello"), 100)
        self.assertEqual((count >= 30, refusal), (True, "E_QUOTA"))
        self.assertEqual(self.write_at_leisure(self.buyer, repeat(first), 500), (500, "E_LIMIT"))
        self.assertEqual(self.write_at_leisure(self.buyer, cycle((second, third)), 500), (500, "E_QUOTA"))
        self.portal.shift_clock(DAY)
        self.buyer.write(second, "Hello").json

        applicant = self.portal.applicant()
        thread = applicant.apply("join", new_oid()).json["id"]
        self.assertEqual(self.write_at_leisure(applicant, repeat(thread), 50), (50, "E_LIMIT"))

    def test_new_threads_in_a_day_and_in_the_list(self) -> None:
        self.start()
        provider, oids = self.portal.member("provider"), [
            self.seller.oid(home.name) for home in self.seller.homes.iterdir()
        ]
        assets = [
            self.seller.submit("provider", "asset --title Tides --content", self.seller.document()) for _ in range(15)
        ]
        threads = [f"{asset}.{oid}" for asset in assets for oid in oids][:201]
        for first in range(0, 200, 50):
            self.assertEqual(self.write_at_leisure(provider, threads[first:], 50), (50, "E_QUOTA"))
            provider.write(threads[first], "Again").json
            self.portal.shift_clock(DAY)
        provider.write(threads[200], "Hello").json
        listed = {thread["id"] for thread in provider.get("/v1/threads").json["threads"]}
        self.assertEqual(set(threads) - listed, {threads[1]})

    def test_an_application_is_erased_30_days_after_its_reviewer_last_responded(self) -> None:
        self.start()
        ignored, answered, approved = (self.portal.applicant() for _ in range(3))
        ids = [applicant.apply("join", oid := new_oid()).json["id"] for applicant in (ignored, answered, approved)]
        self.seller.register(oid, approved.key)
        self.portal.shift_clock(29 * DAY)
        ignored.write(ids[0], "Any news?").json
        self.exchange.write(ids[1], "A question").json
        self.portal.shift_clock(2 * DAY)
        await_value(lambda: [self.exchange.get(f"/v1/applications/{id}").status for id in ids], [403, 200, 200])
        await_value(lambda: len(list(self.portal.store.glob("files/*"))), 2)

    def test_applications_from_an_address(self) -> None:
        self.start(applications_per_day=3)
        applicant, oid = self.portal.applicant(), new_oid()
        self.assertEqual(until_refused(lambda: applicant.apply("join", oid), 3), (3, "E_QUOTA"))
        self.assertEqual(self.portal.applicant().apply("join", oid).outcome, "E_QUOTA")
        Caller(self.portal, applicant.key, "127.0.0.3").apply("join", oid).json

    def test_a_reviewer_can_clear_its_full_queue(self) -> None:
        self.start()
        who = self.seller.new_member()
        reviewer, oid = self.portal.member(who), self.seller.oid(who)
        self.assertEqual(until_refused(lambda: self.portal.applicant().apply("key", oid), 50), (50, "E_QUOTA"))
        oldest = reviewer.get("/v1/applications").json["applications"][0]["id"]
        reviewer.post(f"/v1/applications/{oldest}/refusal", {"reason": "Unknown"}).json
        self.portal.applicant().apply("key", oid).json

    def test_the_operators_queue(self) -> None:
        self.start()
        self.assertEqual(
            until_refused(lambda: self.portal.applicant().apply("join", new_oid()), 1000), (1000, "E_QUOTA")
        )
        self.assertEqual(len(self.exchange.get("/v1/applications").json["applications"]), 1000)

    def test_changes_of_preferences(self) -> None:
        self.start()
        self.assertEqual(until_refused(self.buyer.subscribe, 20), (20, "E_QUOTA"))
        self.provider.subscribe().json


class Retries(MailTest):
    def setUp(self) -> None:
        super().setUp()
        self.portal.shift_clock(0)
        self.portal.start()

    def logged(self, text: str) -> int:
        return self.portal.log.read_text().count(text)

    def test_a_refused_login_pauses_mail_until_the_password_file_changes(self) -> None:
        self.server.password, began = "renewed", time.monotonic()
        mailboxes = [Mailbox(self.server) for _ in range(8)]
        self.provider.subscribe(*(mailbox.channel for mailbox in mailboxes)).json
        await_value(lambda: all(self.provider.channel_errors()), True)
        self.assertLessEqual(len(self.server.logins), 4 + (time.monotonic() - began) / 30)  # it has 4 connections
        self.assertTrue(self.logged("mail_paused") and self.logged("535 5.7.8 Authentication credentials invalid"))
        self.server.password_file.write_text("renewed")
        for mailbox in mailboxes:
            mailbox.wait("/#/settings")

    def test_a_refused_sender_is_the_operators_fault(self) -> None:
        self.server.answer = lambda command, _: "553 Not your address" if command == "MAIL" else None
        mailbox = self.subscribe(self.provider)
        await_value(lambda: "operator" in self.provider.channel_errors()[0], True)
        self.assertTrue(self.logged("mail_paused") and self.logged("553 Not your address"))
        self.server.answer = lambda *_: None
        self.portal.shift_clock(900)
        mailbox.wait("/#/settings")

    def test_an_unknown_address_is_retried_rarely_and_its_notices_expire(self) -> None:
        self.server.answer = lambda command, to: f"550 <{to}> is unknown" if command == "RCPT" else None
        mailbox = self.subscribe(self.provider)
        await_value(lambda: self.logged("is unknown"), 1)
        self.assertGreater(self.portal.sql("SELECT due_ms / 1000 FROM channels")[0][0], time.time() + 1800)
        self.portal.shift_clock(31 * DAY)
        await_value(lambda: self.logged("notices_dropped"), 1)
        self.assertEqual((self.portal.metric("waiting_notices"), self.logged(mailbox.address)), (0, 0))

    def test_a_refused_notice_is_dropped_after_5_attempts(self) -> None:
        self.server.filter = lambda _: "554 Spam"
        self.subscribe(self.provider)
        for attempts in range(1, 6):
            await_value(lambda: self.logged("554 Spam"), attempts)
            self.portal.shift_clock(3 * DAY)
        self.assertEqual((self.logged("notices_dropped"), self.portal.sql("SELECT * FROM notices")), (1, []))

    def test_a_summary_to_feishu_avoids_the_full_hour(self) -> None:
        robot = Feishu(host := RobotHost())
        self.addCleanup(host.close)
        self.portal.configure(f'robots.feishu = ["{host.origin}"]')
        self.portal.restart()
        self.provider.subscribe(robot.channel).json
        self.enquire()
        self.portal.await_idle()
        self.portal.shift_clock(3600 - int(time.time()) % 3600)
        self.provider.subscribe(robot.channel, summary_hour=0).json
        await_value(lambda: self.portal.sql("SELECT due_ms / 1000 % 3600 FROM channels"), [(180,)])
        self.portal.shift_clock(180)
        await_value(lambda: "Daily summary" in robot.texts[-1], True)


class OtherChain(PortalTest):
    def test_it_is_not_ready_once_another_chain_takes_its_nodes_address(self) -> None:
        self.portal.configure("cache_seconds = 3600")
        self.portal.start()
        await_value(lambda: self.portal.stranger.get("/readyz").status, 200)
        with one_node() as other:
            port = self.seller.node_ports[0]
            other.config.write_text(other.config.read_text().replace(f':{other.port}"', f':{port}"'))
            self.market.run("", "down", "--dir", self.market.net)
            with other.running():
                await_value(lambda: self.portal.stranger.get("/readyz").status, 503)
        self.market.run("", "up", "--dir", self.market.net)
        await_value(lambda: self.portal.stranger.get("/readyz").status, 200)


class Freshness(PortalTest):
    def test_a_renewed_trust_policy_is_served_without_a_restart(self) -> None:
        self.portal.start()
        policy = self.portal.home / "policy.txt"
        policy.write_text(policy.read_text() + "# renewed\n")
        self.assertEqual(self.portal.stranger.get("/v1/portal").json["policy"], policy.read_text())

    def test_a_revoked_system_key_closes_the_portal(self) -> None:
        self.portal.configure("cache_seconds = 10")
        self.portal.start()
        self.buyer.get("/v1/keys").json
        [key] = map(Key, self.portal.home.glob("keys/*.pem"))
        self.seller.submit("exchange-a", f"key revoke {key.public}")
        await_value(lambda: self.buyer.get("/v1/keys").outcome, "E_UNAVAILABLE")
        await_value(lambda: self.portal.stranger.get("/readyz").status, 503)

    def test_without_a_node_an_answer_lasts_for_cache_seconds(self) -> None:
        text = self.seller.document()
        contract = self.seller.sign_and_submit(self.seller.contract_draft(self.offer, text), *SIDES)
        patient, strict = self.portal, self.new_portal()
        for portal, seconds in (patient, 3600), (strict, 10):
            portal.configure(f"cache_seconds = {seconds}")
            portal.start()
            portal.member("provider").upload(text).json

        def download(portal: Portal, who: str = "buyer", key: str = "officer") -> str:
            return portal.member(who, key).download(sha256(text), f"contract/{contract}").outcome

        revoked = self.seller.new_key("buyer", "finance")
        self.assertEqual([download(patient), download(strict), download(patient, key=revoked)], ["200"] * 3)
        self.seller.submit("buyer", f"key revoke {self.seller.key('buyer', revoked).public}")
        self.assertEqual([download(patient, key=revoked), download(patient, "vendor-b")], ["E_SESSION", "E_NOT_PARTY"])

        self.market.run("", "down", "--dir", self.market.net)
        await_value(lambda: download(strict), "E_UNAVAILABLE")
        await_value(lambda: strict.stranger.get("/readyz").status, 503)
        self.assertEqual(
            [
                download(patient),
                download(patient, key=revoked),
                download(patient, "vendor-b"),
                download(patient, key="cdo"),
            ],
            ["200", "E_SESSION", "E_NOT_PARTY", "E_UNAVAILABLE"],
        )
        strict.restart()
        self.assertEqual((strict.stranger.get("/v1/portal").outcome, download(strict)), ("200", "E_UNAVAILABLE"))

        self.market.run("", "up", "--dir", self.market.net)
        await_value(lambda: (download(strict), strict.stranger.get("/readyz").status), ("200", 200))


if __name__ == "__main__":
    unittest.main()
