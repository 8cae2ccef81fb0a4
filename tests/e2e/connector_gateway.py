#!/usr/bin/env python3
"""Metered calls through a real nginx with the guide's configuration, from the first call to the vendor's income."""
import collections
import contextlib
import gzip
import http.client
import http.server
import itertools
import json
import shutil
import signal
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from connector_market import GATEWAY, ROOT, ConnectorTest, api_setting, ask, await_value, gateway_site, is_listening
from connector_market import bearer, selling, sha256
from one_node import run
from reverse_proxy import free_port, nginx

CLIENTS = 32
BUDGET, CALLS = "10.00", 840  # 10 are free, 90 cost 0.07 and 740 cost 0.005


class Api(http.server.ThreadingHTTPServer):
    request_queue_size = 4 * CLIENTS

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Echo)
        self.flaky_calls = itertools.count(1)
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Echo(http.server.BaseHTTPRequestHandler):
    """Returns the request's headers, whatever the method. Every tenth call of /flaky fails."""

    server: Api

    def do_GET(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"] or 0))
        self.send_response(500 if self.path == "/flaky" and next(self.server.flaky_calls) % 10 == 0 else 200)
        self.end_headers()
        self.wfile.write(json.dumps(dict(self.headers)).encode())

    do_POST = do_OPTIONS = do_GET

    def log_message(self, *_: object) -> None:
        pass


class Gateway(ConnectorTest):
    @classmethod
    def setUpClass(cls) -> None:
        """Each test moves the clock, so it has a chain of its own."""

    def setUp(self) -> None:
        self.seller = self.enterContext(selling())
        super().setUp()
        self.offer, self.logs, self.port, api = self.seller.metered_offer(), self.seller.folder(), free_port(), Api()
        self.addCleanup(api.server_close)
        self.addCleanup(api.shutdown)
        self.log = self.logs / "calls.log"
        self.connector.configure(api_setting(self.offer.product, self.logs))
        site = gateway_site(self.connector, self.offer.product, self.port, api.server_port, self.logs)
        site = site.replace("location / {", "location / { client_max_body_size 20m;")
        self.enterContext(nginx(self.seller.folder(), site))
        await_value(lambda: is_listening(self.port), True)

    def begin(self, months: str = "2026-03", budget: str = BUDGET) -> None:
        self.contract = self.seller.contract(self.offer, "--monthly", months, budget=budget)
        self.key = self.market.run("buyer", "token", self.contract)["token"]
        self.connector.start()
        self.await_remaining(CALLS)

    def call(self, path: str = "/now", method: str = "GET") -> str:
        return ask(self.port, path, self.key, method).outcome

    def make_calls(self, count: int) -> None:
        logged, stored = self.logged(), self.stored()
        self.assertEqual([self.call() for _ in range(count)], ["200"] * count)
        await_value(self.logged, logged + count)
        await_value(lambda: self.stored() >= stored + count, True)  # a kill could otherwise lose the last call

    def stored(self) -> int:
        files = self.connector.store.glob("admitted/*/*")
        return sum(int(line.split()[1]) for file in files for line in file.read_text().splitlines())

    def logged(self) -> int:
        return self.log.read_text().count("\n")

    def await_remaining(self, calls: int) -> None:
        def remaining() -> str:
            return json.loads(self.connector.get("/v1/access", self.key).body).get("api", {}).get("remaining_calls")

        await_value(remaining, str(calls))

    def count(self, month: int = 1) -> Any:
        return self.seller.fields(f"usage/{self.contract}/{month}")["seller_count"]

    def await_count(self, units: int, final: bool = False, month: int = 1) -> None:
        await_value(lambda: (int((count := self.count(month))["units"]), count["final"]), (units, final))

    def rotate(self, name: str) -> Path:
        """Like logrotate with copytruncate and compress."""
        rotated = self.logs / name
        rotated.write_bytes(gzip.compress(self.log.read_bytes()))
        shutil.copystat(self.log, rotated)
        self.log.write_text("")
        return rotated

    def test_the_gateway_admits_only_entitled_calls_and_logs_only_those(self) -> None:
        self.assertIn(f"```nginx\n{GATEWAY}```", (ROOT / "docs/guides/gateway.md").read_text())
        self.key = "none"
        self.assertEqual(self.call(), "503 E_UNAVAILABLE")  # the connector is down
        self.begin()
        unfunded = self.seller.contract(self.offer, "--monthly", "2026-03", budget=BUDGET, funded=False)
        for token, outcome in (
            ("", "401 E_SESSION"),
            (self.key[:-4] + "AAAA", "401 E_SESSION"),
            (self.seller.token(self.contract, "vendor-b"), "403 E_NOT_PARTY"),
            (self.seller.token(unfunded), "403 E_NOT_FUNDED"),
        ):
            reply = ask(self.port, "/now", token)
            self.assertEqual((reply.outcome, json.loads(reply.body)["code"]), (outcome, outcome[4:]))
        self.assertEqual(self.call("/.circula/authorize"), "404")
        self.assertEqual(self.call(method="OPTIONS"), "405")  # it would not be billed

        received = json.loads(ask(self.port, "/now", self.key, "POST", Circula_Contract=unfunded).body)
        self.assertEqual((received["Circula-Contract"], received.get("Authorization")), (self.contract, None))
        await_value(self.logged, 1)
        self.assertEqual(json.loads(self.log.read_text())["contract"], self.contract)
        self.assertNotIn(self.key, self.log.read_text())
        self.seller.freeze(self.offer.product)
        await_value(self.call, "403 E_FROZEN")

    def test_the_bill_equals_the_successful_calls_despite_errors_and_a_kill(self) -> None:
        self.begin()
        seen: list[str] = []
        killed = threading.Event()

        def call() -> str:
            while (outcome := self.call("/flaky")) in ("200", "500"):
                seen.append(outcome)
                if len(seen) > 300:
                    killed.wait()
            return outcome

        with ThreadPoolExecutor(CLIENTS) as pool:
            clients = [pool.submit(await_value, call, "403 E_EXCEEDS_HOLD") for _ in range(CLIENTS)]
            await_value(lambda: len(seen) > 100, True)
            self.connector.kill()
            killed.set()
            self.connector.start()
            for done in clients:
                done.result()
        outcomes = collections.Counter(seen)

        def use_released_calls() -> bool:
            """The refusals cause a scan, which releases the failed calls."""
            while (outcome := self.call()) == "200":
                outcomes[outcome] += 1
            return outcomes["200"] >= CALLS

        await_value(use_released_calls, True)
        self.assertLessEqual(outcomes["200"], CALLS + CLIENTS)  # calls in progress at the kill are forgotten
        await_value(self.logged, outcomes.total())
        self.seller.advance("--to", "2026-04-01T01:00:00+08:00")
        self.await_count(outcomes["200"], final=True)

    def test_calls_that_are_kept_open_stay_within_the_budget(self) -> None:
        self.begin()
        self.make_calls(1)
        unfinished = [http.client.HTTPConnection("127.0.0.1", self.port) for _ in range(20)]
        for connection in unfinished:
            self.addCleanup(connection.close)
            connection.request("POST", "/now", headers=bearer(self.key) | {"Content-Length": "1"})
        self.await_remaining(CALLS - 21)
        self.seller.advance("--by", "1h")
        self.await_count(1)
        self.await_remaining(CALLS - 21)
        for connection in unfinished:
            connection.close()
        await_value(self.logged, 21)
        self.seller.advance("--by", "1h")
        self.await_remaining(CALLS - 1)

    def test_a_month_is_started_counted_closed_and_paid_to_the_vendor(self) -> None:
        self.begin("2026-03..2026-04", budget="20.00")
        self.seller.fund(self.contract, 2)
        self.make_calls(60)
        self.seller.advance("--by", "1h")
        self.await_count(60)
        older = self.rotate("calls.log.1.gz")
        self.make_calls(50)
        self.connector.restart()
        self.await_remaining(CALLS - 110)

        self.seller.advance("--to", "2026-04-01T00:30:00+08:00")
        self.await_remaining(CALLS)
        self.make_calls(5)
        self.assertFalse(self.count()["final"])
        self.seller.advance("--by", "30m")
        self.await_count(110, final=True)
        self.await_count(5, month=2)
        evidence = self.seller.folder() / "evidence.log"
        extracting = "--month", "2026-03", "--only", self.contract, "--extract", evidence
        self.market.run("provider", "usage", older, self.log, *extracting)
        self.assertEqual(self.count()["log"]["digest"], sha256(evidence))

        self.seller.advance("--by", "6d")
        [bill] = self.market.run("exchange-a", "bill-run", "--invoices", self.seller.document())["contracts"]
        self.assertEqual(bill["amount_minor"], "635")  # 90 × 0.07 + 10 × 0.005
        [calls] = self.market.run("vendor-b", "statement", "--calls")["calls"]
        self.assertEqual((calls["income_minor"], calls["bill"]["metered"]["units"]), ("190", "110"))
        self.assertEqual(self.connector.problems(), [])
        self.seller.advance("--to", "2026-05-01T00:00:00+08:00")
        await_value(self.call, "403 E_LICENCE_INACTIVE")
        self.connector.stop()
        self.seller.command("regulator", "audit")

    def test_a_lost_log_lowers_no_count(self) -> None:
        self.begin()
        self.make_calls(30)
        self.seller.advance("--by", "1h")
        self.await_count(30)
        lost = self.rotate("lost.gz")
        self.connector.restart()
        self.connector.await_problem("uncounted", self.contract)
        self.await_remaining(CALLS - 30)
        self.make_calls(5)
        self.connector.kill()
        self.seller.advance("--to", "2026-04-01T01:00:00+08:00")
        self.connector.start()
        self.connector.await_problem("uncounted", self.contract)
        self.await_count(30)
        lost.rename(self.logs / "calls.log.1.gz")
        self.seller.advance("--by", "1h")
        self.await_count(35, final=True)
        await_value(self.connector.problems, [])

    def test_calls_beyond_the_budget_do_not_prevent_the_bill(self) -> None:
        self.begin()
        self.make_calls(1)
        line = json.loads(self.log.read_text())
        self.log.write_text("".join(json.dumps(line | {"request_id": f"{n:032}"}) + "\n" for n in range(CALLS + 30)))
        self.seller.advance("--to", "2026-04-01T01:00:00+08:00")
        self.await_count(CALLS + 30, final=True)
        self.seller.advance("--by", "6d")
        [bill] = self.market.run("exchange-a", "bill-run", "--invoices", self.seller.document())["contracts"]
        self.assertEqual(bill["amount_minor"], "1000")

    def test_one_unlogged_call_is_reported_and_leaves_the_final_count_to_a_person(self) -> None:
        self.begin()
        self.make_calls(3)
        self.assertEqual(self.connector.authorise(self.offer.product, self.key), "204")
        self.make_calls(20)
        self.connector.restart()
        self.seller.advance("--by", "30m")
        self.connector.await_problem("uncounted", self.contract)
        self.make_calls(2)
        self.seller.advance("--to", "2026-04-01T01:00:00+08:00")
        self.await_count(25, final=False)
        self.connector.await_problem("uncounted", self.contract)
        self.market.run("provider", "usage", self.log, "--month", "2026-03", "--final", "--allow-gaps")
        self.await_count(25, final=True)
        self.seller.advance("--by", "30m")
        await_value(self.connector.problems, [])

    def test_neither_a_stray_log_nor_a_restart_nor_a_new_month_refuses_a_call(self) -> None:
        self.begin("2026-03..2026-04", budget="20.00")
        self.seller.fund(self.contract, 2)
        self.make_calls(5)
        stray = Path(shutil.copy(self.log, self.logs / "calls.log.bak"))
        self.connector.restart()
        self.make_calls(1)
        self.connector.await_problem("uncounted", self.offer.product)
        self.await_remaining(CALLS - 6)
        self.connector.kill()
        self.seller.advance("--to", "2026-04-01T00:00:00+08:00")
        self.connector.start()
        self.make_calls(2)
        stray.unlink()
        self.seller.advance("--by", "1h")
        self.await_count(6, final=True)
        self.await_count(2, month=2)

    def test_a_buyer_cannot_keep_the_month_open_by_hanging_up(self) -> None:
        self.begin()
        self.connector.process.send_signal(signal.SIGSTOP)
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port)) as connection:
            connection.request("GET", "/now", headers=bearer(self.key))
            self.call(method="OPTIONS")  # by its answer, nginx has handled the earlier event
        self.call(method="OPTIONS")
        self.connector.process.send_signal(signal.SIGCONT)
        self.await_remaining(CALLS - 1)
        await_value(self.logged, 1)

    def test_a_large_request_passes_where_the_api_allows_it(self) -> None:
        self.begin()
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port)) as connection:
            connection.request("POST", "/now", bytes(2 << 20), bearer(self.key))
            self.assertEqual(connection.getresponse().status, 200)

    def test_counting_continues_after_the_node_has_restarted(self) -> None:
        self.begin()
        self.make_calls(3)
        for command in "down", "up":
            run(command, "--dir", self.market.net, CIRCULA_HOME=str(self.seller.directory))
        self.seller.advance("--to", "2026-04-01T01:00:00+08:00")
        self.await_count(3, final=True)


if __name__ == "__main__":
    unittest.main()
