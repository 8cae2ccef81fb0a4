#!/usr/bin/env python3
"""The connector with a node that fails, hangs or is dishonest, and killed while a node has its delivery."""
import contextlib
import http.server
import json
import os
import queue
import threading
import unittest
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor, as_completed
from typing import Any

from api_client import Client, KeyFile
from connector_market import ONE_MILESTONE, ROOT, ConnectorTest, api_setting, ask, await_reset, await_value
from one_node import PATIENCE

Response = tuple[int, bytes]


def hex_id(contract: str) -> str:
    """As requests for proofs have it."""
    bits = "".join(f"{'0123456789abcdefghjkmnpqrstvwxyz'.index(digit):05b}" for digit in contract[3:])
    return f"{int(bits[:128], 2):032x}"


class MockNode(http.server.ThreadingHTTPServer):
    """Relays to a real node, in a session of its own, until a test replaces `respond`."""

    def __init__(self, node: Client) -> None:
        super().__init__(("127.0.0.1", 0), MockRequest)
        self.node, self.url, self.closed = node, f"http://127.0.0.1:{self.server_port}", threading.Event()
        self.respond: Callable[[str, bytes], Response] = self.relay
        self.asked = threading.local()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def relay(self, target: str, body: bytes) -> Response:
        if target == "/v1/session":
            return 201, b'{"token": "mock"}'
        if target == "/v1/session/challenge":
            return 200, json.dumps(self.node.json(target) | {"origin": self.url}).encode()
        answer = self.node.ask("POST" if body else "GET", target, body or None, body and "application/octet-stream")
        return answer.status, answer.body

    def hang(self, *_: object) -> Response:
        self.closed.wait()
        return 503, b""

    def alter_entitlements(self, alter: Callable[[Any], None], proofs: tuple[str, str] = ("", "")) -> None:
        """`proofs` is an id, and the id whose proofs are sent instead."""

        def respond(target: str, body: bytes) -> Response:
            status, text = self.relay(target.replace(*proofs), body)
            if not target.startswith("/v1/entitlements"):
                return status, text
            alter(answer := json.loads(text))
            return status, json.dumps(answer).encode()

        self.respond = respond

    def close(self) -> None:
        self.closed.set()
        self.shutdown()
        self.server_close()


class MockRequest(http.server.BaseHTTPRequestHandler):
    server: MockNode

    def do_GET(self) -> None:
        self.server.asked.wants_latest = self.headers["Ledger-Min-Seq"] == "latest"
        status, body = self.server.respond(self.path, self.rfile.read(int(self.headers["Content-Length"] or 0)))
        with contextlib.suppress(ConnectionError):
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    do_POST = do_GET

    def log_message(self, *_: object) -> None:
        pass


class MockedTest(ConnectorTest):
    def setUp(self) -> None:
        super().setUp()
        self.mock = MockNode(Client(self.seller.node_ports[0], KeyFile(self.seller.homes / "provider/keys/cdo.pem")))
        self.addCleanup(self.mock.close)
        self.only_mock = f'nodes = ["{self.mock.url}"]'
        self.connector.configure(self.only_mock)


class Nodes(MockedTest):
    def test_the_next_node_reports_a_freeze_when_the_first_fails(self) -> None:
        self.connector.configure(f'nodes = ["{self.mock.url}", "{self.mock.node.origin}"]')
        offer, contract = self.sell(self.seller.file("a.csv", b"1"))
        token = self.seller.token(contract)
        for name, respond in (
            ("it hangs", self.mock.hang),
            ("it is behind", lambda *_: (503, b'{"code": "E_UNAVAILABLE"}')),
            ("it is down behind a proxy", lambda *_: (502, b"Bad Gateway")),
            ("it hangs behind a proxy", lambda *_: (504, b"Gateway Time-out")),
        ):
            with self.subTest(name):
                self.mock.respond = self.mock.relay
                self.connector.restart()
                self.connector.await_access(token)
                self.mock.respond = respond
                order = self.seller.freeze(offer.product)
                try:
                    self.connector.await_access(token, "403 E_FROZEN")
                finally:
                    self.seller.unfreeze(order)

    def test_deliveries_continue_when_the_first_node_is_cut_off_from_the_others(self) -> None:
        def outdated(target: str, body: bytes) -> Response:
            if self.mock.asked.wants_latest:
                return 503, b'{"code": "E_UNAVAILABLE"}'
            return (200, b'{"subjects": []}') if target.startswith("/v1/tasks") else self.mock.relay(target, body)

        self.mock.respond = outdated
        self.connector.configure(f'nodes = ["{self.mock.url}", "{self.mock.node.origin}"]')
        _, contract = self.sell(self.seller.file("a.csv", b"1"))
        self.assertEqual(self.download(contract).read_bytes(), b"1")

    def test_without_a_node_decisions_last_for_cache_seconds(self) -> None:
        self.connector.configure(self.only_mock, "cache_seconds = 3600")
        offer, contract = self.sell(self.seller.file("data.bin", os.urandom(64 << 20)))
        known, new = self.seller.token(contract), self.seller.token(contract, key="finance")
        self.connector.await_access(known)
        self.mock.respond = self.mock.hang
        self.connector.await_problem("ledger", "")
        self.assertEqual([self.connector.access(known), self.connector.access(new)], ["200", "503 E_UNAVAILABLE"])

        self.mock.respond = self.mock.relay
        self.connector.configure(self.only_mock, "cache_seconds = 10")
        self.connector.restart()
        self.connector.await_access(known)
        running = self.connector.begin_download(known, "data.bin")
        self.mock.respond = self.mock.hang
        await_reset(running)
        self.assertEqual(self.connector.access(known), "503 E_UNAVAILABLE")
        await_value(lambda: (self.connector.get("/readyz").status, self.connector.metric("ready")), (503, 0))
        self.mock.respond = self.mock.relay
        self.connector.await_access(known)
        await_value(lambda: (self.connector.get("/readyz").status, self.connector.problems()), (200, []))

    def test_a_flood_of_new_tokens_is_refused_only_to_its_sender(self) -> None:
        self.connector.configure(self.only_mock, "cache_seconds = 3600")
        _, contract = self.sell(self.seller.file("a.csv", b"1"))
        known, new = self.seller.token(contract), self.seller.token(contract, key="finance")
        self.connector.await_access(known)
        flood = [self.seller.token(f"ct-{n:02}{'0' * 24}", "vendor-b") for n in range(40)]

        def is_busy(token: str, address: str = "192.0.2.1") -> bool:
            return b"too many new tokens" in self.connector.get("/v1/access", token, X_Real_IP=address).body

        def others_during_flood() -> object:
            answers = [pool.submit(is_busy, token) for token in flood]
            if any(answer.result() for answer in as_completed(answers)):
                return is_busy(new, "192.0.2.2"), self.connector.access(known)
            return None

        self.mock.respond = self.mock.hang
        with ThreadPoolExecutor(len(flood)) as pool:
            await_value(others_during_flood, (False, "200"))

    def test_a_node_cannot_invent_a_contract_a_buyer_or_a_payment(self) -> None:
        offer, paid = self.sell(self.seller.file("a.csv", b"secret"))
        unpaid, invented = self.seller.contract(offer, funded=False), "ct-" + "0" * 26
        key = KeyFile(self.seller.homes / "buyer/keys/cdo.pem").public.hex()
        model = self.mock.node.json(f"/v1/entitlements?of=contract/{paid}&keys={key}")

        def admit_all(answer: Any) -> None:
            for name in "entitlements", "keys":
                answer[name] = model[name] * len(answer[name])

        self.mock.alter_entitlements(admit_all)
        for name, token, outcome in (
            ("the truth", self.seller.token(paid), "200"),
            ("a contract", self.seller.token(invented), "503 E_UNAVAILABLE"),
            ("a buyer", self.seller.token(paid, "vendor-b"), "503 E_UNAVAILABLE"),
            ("a payment", self.seller.token(unpaid), "503 E_UNAVAILABLE"),
        ):
            with self.subTest(name):
                self.assertEqual(self.connector.get("/v1/files/1/a.csv", token).outcome, outcome)

        self.mock.alter_entitlements(admit_all, (hex_id(invented), hex_id(paid)))
        self.assertEqual(self.connector.access(self.seller.token(invented)), "503 E_UNAVAILABLE")
        [problem] = json.loads(ask(self.connector.operator_port, "/v1/problems").body)["problems"]
        self.assertEqual((problem["kind"], problem["subject"], problem["code"]), ("unproven", invented, "E_PROOF"))

    def test_a_node_cannot_extend_a_licence_by_claiming_a_scripted_clock(self) -> None:
        """The term has ended by the wall clock, so the real node plays the dishonest one."""
        _, contract = self.sell(self.seller.file("a.csv", b"1"), *ONE_MILESTONE, "--through", "2026-03-31")
        self.connector.await_access(self.seller.token(contract))
        settings = self.connector.home / "settings.json"
        for clock in "wall", "":
            settings.write_text(json.dumps(json.loads(settings.read_text()) | {"clock": clock}))
            self.connector.restart()
            self.assertEqual(self.connector.access(self.seller.token(contract)), "403 E_LICENCE_INACTIVE")

    def test_absurd_entitlements_do_not_stop_the_connector(self) -> None:
        offer, contract = self.sell(self.seller.file("a.csv", b"1"))
        token = self.seller.token(contract)
        self.connector.configure(self.only_mock, api_setting(offer.product))
        for name, value in (
            ("files", {"allowed": True, "end_s": str(-(2**63)), "milestones": [1]}),
            ("files", {"allowed": True, "end_s": str(2**63 - 1), "milestones": [0, -1, 2**31, "one", None]}),
            ("files", {"allowed": False, "code": "E_OK", "detail": "\r\nSet-Cookie: a"}),
            ("files", None),
            ("title", "../../connector.toml"),
        ):
            with self.subTest(name=name, value=value):
                self.mock.alter_entitlements(
                    lambda answer: [one.update({name: value}) for one in answer["entitlements"]]
                )
                self.connector.restart()
                reply = self.connector.get("/v1/files/1/a.csv", token)
                self.assertIn(reply.status, (403, 503))
                self.assertNotEqual(reply.headers["Circula-Code"], "E_OK")
        self.mock.respond = self.mock.relay
        self.connector.await_access(token, "200")
        # Access after the proven end could only rest on a renewal or an amendment, which this node cannot prove.
        self.mock.alter_entitlements(lambda answer: answer.update(time_ms=str(2**64 - 1)))
        self.connector.await_access(token, "503 E_UNAVAILABLE")

    def test_a_kill_around_a_delivery_repeats_nothing(self) -> None:
        offer = self.seller.offer()
        self.connector.publish(self.seller.file("a.csv", b"1"), offer.product)
        submissions: queue.Queue[tuple[str, bytes]] = queue.Queue()

        def withhold(target: str, body: bytes) -> Response:
            if not target.startswith("/v1/records"):
                return self.mock.relay(target, body)
            submissions.put((target, body))
            return self.mock.hang()

        for arrives_first in True, False:
            contract = self.seller.contract(offer)
            self.mock.respond = withhold
            self.connector.start()
            withheld = submissions.get(timeout=PATIENCE)
            self.assertEqual(self.connector.access(self.seller.token(contract)), "403 E_NOT_DELIVERED")
            self.connector.kill()
            self.mock.respond = self.mock.relay
            if arrives_first:
                self.mock.relay(*withheld)
            self.connector.start()
            self.assertEqual(self.download(contract).read_bytes(), b"1")
            self.connector.stop()
            if not arrives_first:
                outcomes = json.loads(self.mock.relay(*withheld)[1])["records"]
                self.assertNotIn("E_OK", [outcome["code"] for outcome in outcomes])
            steps = [row["name"] for row in self.market.run("buyer", "history", contract)["rows"]]
            self.assertEqual(steps[2:], ["delivery started", "delivered", "delivery acknowledged"])

    def test_a_connector_that_trusts_no_proof_is_not_ready(self) -> None:
        settings, policy = self.connector.home / "settings.json", self.connector.home / "other.txt"
        settings.write_text(json.dumps(json.loads(settings.read_text()) | {"policy": policy.name}))
        correct = (self.market.net / "policy.txt").read_text()
        policy.write_text(correct)
        self.connector.start()
        policy.write_text((ROOT / "tests/vectors/finality/voters.policy.txt").read_text())
        self.connector.await_problem("unproven", "")
        self.assertEqual(self.connector.get("/readyz").status, 503)
        policy.write_text(correct)
        await_value(lambda: self.connector.get("/readyz").status, 200)

    def test_a_revoked_system_key_closes_the_connector(self) -> None:
        self.connector.configure("cache_seconds = 10")
        _, contract = self.sell(self.seller.file("a.csv", b"1"))
        self.connector.await_access(self.seller.token(contract))
        [key] = map(KeyFile, self.connector.home.glob("keys/*.pem"))
        self.market.submit("provider", "key", "revoke", key.public.hex())
        self.connector.await_problem("ledger", "")
        self.connector.await_access(self.seller.token(contract), "503 E_UNAVAILABLE")


class MonthEnd(MockedTest):
    def test_a_node_cannot_obtain_a_final_count_for_another_product(self) -> None:
        own, other, logs = self.seller.offer(), self.seller.metered_offer(), self.seller.folder()
        contract = self.seller.contract(other, "--monthly", "2026-03", budget="10.00")
        self.market.submit("provider", "usage", "count", contract, "--units", 0)
        self.seller.advance("--to", "2026-04-01T01:00:00+08:00")
        (logs / "calls.log").touch()

        def relabel(target: str, body: bytes) -> Response:
            status, text = self.mock.relay(target, body)
            return status, text.replace(other.product.encode(), own.product.encode())

        self.mock.respond = relabel
        self.connector.configure(self.only_mock, api_setting(own.product, logs))
        self.connector.start()
        self.connector.await_problem("unproven", contract)
        self.assertFalse(self.seller.fields(f"usage/{contract}/1")["seller_count"]["final"])


if __name__ == "__main__":
    unittest.main()
