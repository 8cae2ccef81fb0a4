#!/usr/bin/env python3
"""`circula sell` and `circula buy` as in production: with waiting periods, and each organisation in its own home."""
import contextlib
import json
import re
import ssl
import tempfile
import threading
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

from one_node import circula, connect, make_certificate, run


class Relay(BaseHTTPRequestHandler):
    """A reverse proxy that replaces a number in the node's responses to the targets that contain `route`."""

    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    node_port: int
    route = field = replacement = ""

    def do_GET(self) -> None:
        with contextlib.closing(connect(self.node_port)) as node:
            sent = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            node.request(self.command, self.path, sent or None, dict(self.headers))
            response = node.getresponse()
            body = response.read()
        if self.route in self.path:
            body = re.sub(rf'"{self.field}": ?"\d+"'.encode(), self.replacement.encode(), body)
        self.send_response_only(response.status)
        for name, value in response.getheaders():
            if name.lower() not in ("content-length", "connection"):
                self.send_header(name, value)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_GET


class SellAndBuy(unittest.TestCase):
    directory: Path
    oids: dict[str, str]
    relay_url: str

    @classmethod
    def setUpClass(cls) -> None:
        scratch = Path(circula).parent.parent / "scratch"
        scratch.mkdir(exist_ok=True)
        cls.directory = Path(cls.enterClassContext(tempfile.TemporaryDirectory(dir=scratch, prefix="sale-")))
        net = "--dir", cls.directory / "net"
        clock = "--clock", "scripted", "--time", "2026-03-02T09:00:00+08:00"
        cls.addClassCleanup(run, "down", *net)
        run("up", *net, "--voters", 1, "--learners", 0, "--profile", "production", *clock, "--home", cls.directory)
        cls.oids = json.loads((cls.directory / "net/homes/provider/aliases.json").read_text())

        relay = cls.enterClassContext(ThreadingHTTPServer(("127.0.0.1", 0), Relay))
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(*make_certificate(cls.directory, "relay", "localhost"))
        relay.socket = tls.wrap_socket(relay.socket, server_side=True)
        threading.Thread(target=relay.serve_forever).start()
        cls.addClassCleanup(relay.shutdown)
        cls.relay_url = f"https://localhost:{relay.server_port}"
        run("down", *net)
        with open(cls.directory / "net/1/node.toml", "a") as config:
            config.write(f'\n[http]\norigin = "{cls.relay_url}"\n')
        run("up", *net, "--home", cls.directory)
        Relay.node_port = json.loads((cls.directory / "net/cluster.json").read_text())["nodes"][0]["http_port"]

    def text(self, who: str, *words: object, expected: int = 0, **variables: str) -> str:
        return run(*words, "--home", self.directory / "net/homes" / who, expected=expected, **variables)

    def call(self, who: str, *words: object) -> Any:
        return json.loads(self.text(who, *words, "--yes", "--json", "--quiet"))

    def refusal(self, who: str, *words: object, expected: int = 4) -> str:
        return json.loads(self.text(who, *words, "--yes", "--json", expected=expected))["detail"]

    def file(self, name: str, content: str) -> Path:
        (self.directory / name).write_text(content)
        return self.directory / name

    def complete(self, who: str, *words: object) -> tuple[Any, list[str]]:
        """Repeats a command while the others do what it asks. Returns its last result, and the actions it awaited."""
        awaited = []
        while (result := self.call(who, *words))["status"] == "waiting":
            waiting = result["waiting_for"]
            repeated = self.call(who, *words)
            self.assertEqual((repeated["submitted"], repeated["waiting_for"]), ([], waiting))
            actors = [name for name, oid in self.oids.items() if oid in waiting["actors"]] or ["registrar"]
            awaited.append(f"{waiting['action']} {' '.join(actors)}")
            self.assertLess(len(awaited), 10)
            if waiting["action"] == "issue":
                self.assertIn("The public notice", self.text(who, *words))
                self.call("exchange-a", "clock", "advance", "--to", waiting["not_before"])
                self.assertIn("@registrar must issue", self.text(who, *words))
            filled = {"REFERENCE": result.get("contract"), "DATE": "2026-03-02"}
            for actor in actors:
                self.call(actor, *(filled.get(word, word) for word in waiting["command"]))
        self.assertEqual(self.call(who, *words)["submitted"], [])
        return result, awaited

    def requires_amount(self, route: str, field: str, who: str, *words: object) -> None:
        for replacement in f'"{field}":"1,000.00"', '"renamed":"100000"':
            Relay.route, Relay.field, Relay.replacement = route, field, replacement
            options = "--url", self.relay_url, "--yes", "--json"
            refused = self.text(who, *words, *options, expected=6, SSL_CERT_FILE=str(self.directory / "relay.pem"))
            self.assertRegex(json.loads(refused)["detail"], rf"malformed \S*{field}")

    def test_a_file_is_sold_and_its_income_shared(self) -> None:
        data = self.file("buses.csv", "route,stop\n12,Harbour\n")
        sell = "sell", data, "--title", "Buses", "--price", 1000, "--share", "@vendor-b=30%", "--commission", "2%"
        self.assertIn("1,000.00 CNY", self.text("provider", *sell, expected=2))  # the review, which nobody confirms
        self.assertEqual(self.call("provider", "find", "Buses")["found"], [])
        sale, awaited = self.complete("provider", *sell)
        certification = ["notice registrar", "issue registrar"]
        self.assertEqual(awaited, 2 * certification + ["sign_draft exchange-a vendor-b", "sign_draft exchange-a"])

        (stored,) = self.directory.glob("net/homes/provider/**/files/*")
        self.assertEqual(stored.read_bytes(), data.read_bytes())
        self.assertIn("at another price", self.refusal("provider", "sell", sale["product"], "--price", 999))
        self.assertIn("with other shares", self.refusal("provider", *sell[:-1], "3%"))
        self.assertIn('this data as "Buses"', self.refusal("provider", *sell[:3], "Trams", *sell[4:]))
        self.assertIn("other data", self.refusal("provider", "sell", self.file("new.csv", "new"), *sell[2:]))

        buy = "buy", "Buses", "--purpose", "research"
        self.requires_amount("kind=listing", "price_minor", "provider", *sell)
        self.requires_amount("subjects/listing/", "price_minor", "buyer", *buy)
        place = "submit", "order", "place", sale["listing"], "--through", "2030-01-01"
        self.requires_amount("subjects/listing/", "price_minor", "buyer", *place)
        purchase, awaited = self.complete("buyer", *buy)
        self.requires_amount("kind=order", "total_minor", "buyer", *buy)
        self.requires_amount("subjects/contract/", "amount_minor", "buyer", *buy)
        hold = "submit", "hold", "place", purchase["contract"], "--through", "2030-01-01"
        self.requires_amount("subjects/contract/", "amount_minor", "buyer", *hold)
        self.assertEqual(awaited, ["accept_order provider", "sign_draft exchange-a provider", "deposit bank"])
        contract = purchase["contract"]
        terms = self.call("buyer", "show", "lc" + contract[2:])["fields"]["terms"]
        self.assertEqual((terms["modes"], terms["uses_max"]), (["file"], "0"))
        self.assertIn("is in progress", self.refusal("buyer", *buy[:-1], "marketing"))
        self.assertEqual(self.call("buyer", *buy, "--again")["submitted"], [])

        processes = "--provider-process", "out", "--consumer-process", "in"
        self.call("provider", "submit", "delivery", "start", contract, *processes)
        self.call("provider", "submit", "delivery", "complete", contract, "--content", data)
        self.call("buyer", "submit", "acceptance", "accept", contract)
        settle = "submit", "settle", contract, "--invoice", data, "--yes", "--amount"
        reduced = self.text("exchange-a", *settle, 100, expected=4)
        self.assertIn("100.00 CNY is less than the milestone's 1,000.00 CNY", reduced)
        self.assertNotIn("is less than", self.text("exchange-a", *settle, 1000))
        self.assertIn("294.00 CNY", self.text("vendor-b", "statement", "--income", "--recompute"))
        self.assertIn("This deal is complete", self.text("buyer", *buy))

        self.requires_amount("subjects/account/", "balance_minor", "buyer", *buy, "--again")
        order = self.call("buyer", *buy, "--again")["order"]
        self.assertNotEqual(order, purchase["order"])
        self.call("provider", "submit", "order", "reject", order, "--reason", "sold out")
        self.assertIn('"sold out"', self.refusal("buyer", *buy))

    def test_a_missing_file_is_reported_as_missing(self) -> None:
        sell = "sell", self.directory / "absent.csv", "--title", "Absent", "--price", 1
        self.assertIn("No such file", self.refusal("provider", *sell, expected=9))

    def test_statements_name_the_files_that_verification_requires(self) -> None:
        statement = "buyer", "statement", "--income"
        proof, table = self.directory / "income.json", self.directory / "income.csv"
        printed = self.text(*statement, "--recompute", "--proof", proof)
        self.assertIn("no lines to recompute", printed)
        self.assertIn(f"{proof}.details", printed)
        self.assertNotIn("was not found", self.text("buyer", "verify", proof))
        Path(f"{proof}.details").unlink()
        self.assertIn(".details, which was not found", self.text("buyer", "verify", proof))

        self.text(*statement, "-o", table)
        refused = self.text("buyer", "verify", table, expected=7)
        self.assertIn("-o statement.html", refused)
        self.assertNotIn("as evidence", refused)

    def test_an_api_is_bought_by_the_month(self) -> None:
        tariff = self.file("tariff.csv", "up_to,price (CNY per 100 calls)\n100,0\n,1\n")
        sell = "sell", "https://api.example.com/weather", "--title", "Weather", "--tariff", tariff
        sale, _ = self.complete("provider", *sell, "--purposes", "logistics")
        self.assertEqual([note["note"] for note in sale["notes"]], ["unit"])
        buy = "buy", sale["listing"], "--budget", "300.01", "--monthly", "2027-01..2027-02"
        self.assertIn("--monthly", self.refusal("merchant", *buy[:-2], expected=2))
        self.assertIn("--forum", self.refusal("merchant", *buy, "--forum", "@bank", expected=5))
        self.assertIn("--acts", self.refusal("merchant", *buy, "--acts", "eat", expected=2))
        self.assertIn("--purpose logistics --budget 500.00 --monthly 2026-", self.text("provider", *sell))
        review = " ".join(self.text("merchant", *buy, expected=2).replace("+", "").split())
        self.assertIn("0.01 CNY for further calls", review)
        self.assertIn("from 2027-01 to 2027-02", review)
        chinese = self.text("merchant", *buy[:-1], "2027-01", expected=2, CIRCULA_LANG="zh")
        for phrase in "预算用于2027年1月。", "有效期至2027年1月31日", "下载、加工", "物流调度":
            self.assertIn(phrase, "".join(chinese.replace("+", "").split()))
        self.assertNotIn(sale["listing"], self.text("provider", "tasks", "--json"))  # no order was placed

        # The policy requires a key in a colleague's home.
        self.call("merchant", "key", "move", "finance-2", self.directory / "net/homes/colleague")
        self.call("merchant", "submit", "approval-policy", "set", "--rule", "order:100.00:finance,finance")
        self.call("exchange-a", "clock", "advance", "--by", "25h")
        waiting = self.call("merchant", *buy)["waiting_for"]
        self.assertEqual((waiting["step"], waiting["actors"]), ("place_order", [self.oids["merchant"]]))
        self.call("colleague", *waiting["command"])
        purchase, _ = self.complete("merchant", *buy)
        months = self.call("merchant", "show", purchase["contract"])["fields"]["milestones"]
        self.assertEqual(
            [(one["amount_minor"], one["status"]) for one in months], [("15001", "funded"), ("15000", "funded")]
        )

    def test_only_the_reviewed_terms_are_signed(self) -> None:
        sell = "sell", self.file("roads.csv", "road\n"), "--title", "Roads", "--price", 0
        while (result := self.call("broker", *sell, "--share", "@vendor-b=10%"))["waiting_for"][
            "action"
        ] != "sign_draft":
            if start := result["waiting_for"].get("not_before"):
                self.call("exchange-a", "clock", "advance", "--to", start)
            self.call("registrar", *result["waiting_for"]["command"])
        changed = self.call("broker", *sell, "--share", "@vendor-b=20%")
        self.assertEqual((changed["submitted"], changed["waiting_for"]["same_terms"]), ([], False))

        self.call("vendor-b", "approval", "decline", result["waiting_for"]["approval"], "--reason", "too little")
        self.assertIn('"too little"', self.refusal("broker", *sell, "--share", "@vendor-b=10%"))

        # The vendor proposes terms that lack only the seller's signature.
        split = {"split": {"payees": [{"party": "@vendor-b", "share_ppm": 1000000}]}}
        terms = {"rounding": "largest_remainder", "steps": [split]}
        body = {"register": {"version": 1, "product": result["product"], "currency": "CNY", "terms": terms}}
        draft = self.directory / "draft.json"
        self.call(
            "vendor-b",
            "draft",
            "agreement",
            self.file("all.json", json.dumps(body)),
            "--signer",
            "@broker",
            "-o",
            draft,
        )
        proposal = self.call("vendor-b", "approval", "ask", draft)["id"]
        ignored = self.call("broker", *sell, "--share", "@vendor-b=20%")
        self.assertEqual((ignored["submitted"], ignored["waiting_for"]["approval"]), ([], proposal))
        self.call("broker", "approval", "decline", proposal, "--reason", "too much")

        self.complete("broker", *sell, "--share", "@vendor-b=20%")
        _, awaited = self.complete("department", "buy", result["product"], "--purpose", "research")
        self.assertEqual(awaited, ["accept_order broker", "sign_draft exchange-a broker"])


if __name__ == "__main__":
    unittest.main()
