#!/usr/bin/python3
"""Notices to local mocks of the group robots. No real service is contacted."""
import unittest
from itertools import pairwise
from typing import Any

from connector_market import await_value
from group_robots import DingTalk, Feishu, Robot, RobotHost, WeCom
from mail_server import make_certificate
from one_node import eventually
from portal_market import REPEAT, Caller, PortalTest

KINDS = "wecom", "dingtalk", "feishu"


def wait(robot: Robot, link: str, count: int = 1) -> str:
    eventually(f"{robot.kind} has notice {count} with {link}", lambda: "".join(robot.texts).count(link) >= count)
    return [text for text in robot.texts if link in text][-1]


class Robots(PortalTest):
    def setUp(self) -> None:
        super().setUp()
        self.host = self.new_host()
        self.portal.configure(*(f'robots.{kind} = ["{self.host.origin}"]' for kind in KINDS))
        self.portal.start()
        self.robots = WeCom(self.host), DingTalk(self.host, "SEC+/=密钥"), Feishu(self.host, "feishu-secret")

    def new_host(self, *certificate: object) -> RobotHost:
        host = RobotHost(*certificate)
        self.addCleanup(host.close)
        return host

    def subscribe(self, member: Caller, *robots: Robot, **choices: object) -> object:
        return member.subscribe(*(robot.channel for robot in robots), **choices).json

    def enquire(self) -> str:
        thread = f"{self.offer.listing}.{self.seller.oid('buyer')}"
        self.buyer.write(thread, "Confidential").json
        return f"/#/messages/{thread}"

    def await_errors(self) -> list[str]:
        eventually("every channel reports an error", lambda: all(self.provider.channel_errors()))
        return self.provider.channel_errors()

    def test_each_robot_receives_text_with_and_without_a_signature(self) -> None:
        self.assertEqual(self.portal.stranger.get("/v1/portal").json["channels"], list(KINDS))
        robots = *self.robots, DingTalk(self.host), Feishu(self.host)
        saved = self.subscribe(self.provider, *robots, language="zh")
        self.provider.subscribe(*({"id": channel["id"]} for channel in saved["channels"]), language="zh").json
        order = self.seller.order(self.offer)
        for robot in robots:
            self.assertIn("接受或拒绝订单", wait(robot, f"/#/tasks/{order}/answer_order"))
            self.assertEqual(robot.faults, [])
        self.assert_secrets_are_kept(saved, *robots)

    def assert_secrets_are_kept(self, shown: object, *robots: Robot) -> None:
        shown = f"{shown} {self.provider.get('/v1/preferences').json} {self.portal.log.read_text()}"
        for secret in filter(None, (text for robot in robots for text in (robot.token[:-8], robot.secret))):
            self.assertNotIn(secret, shown)

    def test_a_burst_respects_the_size_and_rate_limits(self) -> None:
        self.subscribe(self.provider, *self.robots, language="zh")
        self.portal.await_idle()
        self.portal.stop()
        orders = [self.seller.order(self.offer, until=f"2026-12-{day:02}") for day in range(1, 31)]
        self.portal.start()
        for robot in self.robots:
            for order in orders:
                wait(robot, f"/#/tasks/{order}/answer_order")
            self.assertEqual(robot.faults, [])
            self.assertIn(len(robot.texts), range(2, 10))
            self.assertGreater(min(later - earlier for earlier, later in pairwise(robot.times)), 60 / 20)

    def test_a_name_cannot_mention_the_group(self) -> None:
        member = self.portal.member(self.seller.new_member(name='<at user_id="all">A</at> <@all> <a href="x">"\\'))
        self.subscribe(member, *self.robots)
        for robot in self.robots:
            self.assertNotRegex(wait(robot, "/#/settings"), "<at|<@|<a ")

    def test_errors_are_reported_and_the_notices_kept(self) -> None:
        for robot in self.robots:
            robot.intercept = lambda robot=robot: robot.reply("rate")
        self.subscribe(self.provider, *self.robots)
        link = self.enquire()
        for robot, error in zip(self.robots, self.await_errors(), strict=True):
            self.assertIn(str(robot.codes["rate"]), error)
            robot.intercept = lambda: None
        self.assert_secrets_are_kept("", *self.robots)
        for robot in self.robots:
            self.assertNotIn(REPEAT, wait(robot, link))
        await_value(self.provider.channel_errors, [""] * 3)

    def test_a_refused_notice_blocks_no_other(self) -> None:
        class Censor(WeCom):
            def read(self, *request: Any) -> tuple[str, str]:
                text, fault = super().read(*request)
                return text, "format" if "/#/settings" in text else fault

        self.subscribe(self.provider, robot := Censor(self.host))
        wait(robot, self.enquire())

    def test_a_wrong_secret_is_reported(self) -> None:
        robots = self.robots[1:]
        self.provider.subscribe(*(robot.channel | {"secret": "wrong"} for robot in robots)).json
        for robot, error in zip(robots, self.await_errors(), strict=True):
            self.assertIn(str(robot.codes["signature"]), error)

    def test_only_a_robots_success_counts_as_delivery(self) -> None:
        replies = (
            (200, {}, b""),
            (200, {}, b"<html>Sign in to the network</html>"),
            (200, {}, b"{}"),
            (200, {}, b'{"errcode": "x"}'),
            (200, {}, b'{"errcode": 1, "errmsg": "\xff' + b"x" * (8 << 20) + b'"}'),
            (502, {}, b'{"errcode": 0}'),
        )
        robots = [WeCom(self.host) for _ in replies]
        for robot, reply in zip(robots, replies):
            robot.intercept = lambda reply=reply: reply
        self.subscribe(self.provider, *robots)
        self.assertLess(max(map(len, self.await_errors())), 1000)
        for robot in robots:
            robot.intercept = lambda: None
        for robot in robots:
            wait(robot, "/#/settings")

    def test_a_kill_before_the_reply_repeats_the_message_with_a_mark(self) -> None:
        robot = self.robots[0]
        robot.received = self.portal.kill
        self.subscribe(self.provider, robot)
        self.portal.await_exit()
        robot.received = lambda: None
        self.portal.start()
        wait(robot, "/#/settings", 2)
        self.assertEqual([text.startswith(REPEAT) for text in robot.texts], [False, True])

    def test_a_hanging_service_delays_neither_another_nor_a_stop(self) -> None:
        hanging = [DingTalk(self.host) for _ in range(8)]
        for robot in hanging:
            robot.intercept = lambda: self.host.closed.wait() and None
        self.subscribe(self.rival, *hanging)
        eventually("a robot hangs", lambda: any(robot.times for robot in hanging))
        self.subscribe(self.provider, self.robots[0])
        wait(self.robots[0], "/#/settings")
        self.portal.stop()

    def test_a_redirect_is_not_followed(self) -> None:
        elsewhere = self.new_host()
        robots = [WeCom(self.host) for _ in range(2)]
        for robot, status in zip(robots, (302, 307)):
            robot.intercept = lambda status=status: (status, {"Location": WeCom(elsewhere).url}, b"")
        self.subscribe(self.provider, *robots)
        self.await_errors()
        self.assertEqual(elsewhere.connections, 0)

    def test_an_unlisted_host_is_refused(self) -> None:
        unlisted = self.new_host()
        listed, other = (host.origin.removeprefix("http://") for host in (self.host, unlisted))
        path = "/cgi-bin/webhook/send?key=1"
        for address in (
            f"http://{other}{path}",
            f"http://{listed}@{other}{path}",
            f"http://{listed}\\@{other}{path}",
            f"http://{listed}%2F@{other}{path}",
            f"http://{other}#@{listed}{path}",
            f"http://{other}/http://{listed}{path}",
            f"http://{other}@{listed}{path}",
            f"https://{listed}{path}",
            f"gopher://{listed}{path}",
            f"{listed}{path}",
            f"http://{listed}{path}\r\nHost: {other}",
            f"http://{listed}{path}{'1' * 10_000}",
        ):
            with self.subTest(address[:80]):
                self.assertIn(self.provider.subscribe({"kind": "wecom", "address": address}).status, (400, 403, 422))
        self.assertEqual(self.provider.subscribe(WeCom(unlisted).channel).outcome, "E_SCOPE")
        self.assertGreaterEqual(self.provider.subscribe({"kind": "mail", "address": "a@a.example"}).status, 400)
        self.subscribe(self.provider, self.robots[0])
        wait(self.robots[0], "/#/settings")
        self.assertEqual(unlisted.connections, 0)

    def test_a_host_that_is_no_longer_listed_is_not_contacted(self) -> None:
        robot = self.robots[0]
        self.subscribe(self.provider, robot)
        wait(robot, "/#/settings")
        self.portal.stop()
        self.portal.configure(f'robots.feishu = ["{self.host.origin}"]')
        self.portal.start()
        self.enquire()
        self.await_errors()
        self.assertEqual(len(robot.times), 1)
        self.assertEqual(self.provider.subscribe(WeCom(self.host).channel).outcome, "E_SCOPE")

    def test_a_robots_certificate_is_verified(self) -> None:
        certificate = make_certificate(self.seller.folder(), "robots")
        robot = WeCom(host := self.new_host(certificate))
        self.portal.configure(listed := f'robots.wecom = ["{host.origin}"]')
        self.portal.restart()
        self.subscribe(self.provider, robot)
        self.await_errors()
        self.assertEqual(robot.times, [])
        self.portal.configure(listed, f'robots.ca_file = "{certificate[0]}"')
        self.portal.restart()
        wait(robot, "/#/settings")


if __name__ == "__main__":
    unittest.main()
