#!/usr/bin/python3
"""Every route of the portal for every kind of caller, and the tokens that it accepts."""
import json
import re
import time
import unittest
from collections.abc import Callable
from typing import NamedTuple

from api_client import Client, KeyFile
from connector_market import ROOT, Connector, sha256
from metered_market import SIDES
from portal_market import LICENCE, Caller, Key, PortalTest, Response, digest_of, new_oid

CALLERS = {
    "pa": "the buyer, a party",
    "au": "the buyer's audit key",
    "op": "the exchange that runs the portal",
    "ri": "a rival member",
    "rx": "a rival exchange",
    "in": "the regulator of the buyer's region",
    "ou": "the regulator of another region",
    "ar": "the contracts' arbitrator",
    "ex": "an organisation that has exited",
    "re": "a revoked key of the buyer",
    "un": "an unregistered key",
    "no": "no token",
    "ap": "an applicant",
}
REFUSALS = {
    "P": "E_NOT_PARTY",
    "R": "E_ROLE",
    "S": "E_SESSION",
    "K": "E_KEY_REUSED",
    "F": "E_NOT_FOUND",
    "Q": "E_REQUEST",
}
# `+` is a success that shows the row's secret, and `-` a success without it. The rows run in order.
MATRIX = """
                                                        pa au op ri rx in ou ar ex re un no ap
GET /v1/portal                                          +  +  +  +  +  +  +  +  +  +  +  +  +
GET /circula.html                                       +  +  +  +  +  +  +  +  +  +  +  +  +
GET /                                                   +  +  +  +  +  +  +  +  +  +  +  +  +
GET /readyz                                             +  +  +  +  +  +  +  +  +  +  +  +  +
POST /v1/documents                                      +  R  +  +  +  +  +  +  R  S  S  S  S
GET /v1/documents               contract                +  +  +  P  P  +  P  P  P  S  S  S  S
GET /v1/documents               disputed contract       +  +  +  P  P  +  P  +  P  S  S  S  S
GET /v1/documents               dispute                 +  +  +  P  P  +  P  +  P  S  S  S  S
GET /v1/documents               unknown contract        P  P  P  P  P  P  P  P  P  S  S  S  S
GET /v1/documents               listing                 +  +  +  +  +  +  +  +  +  +  +  +  +
GET /v1/documents               undisclosed             +  +  -  -  -  -  -  -  -  S  S  S  S
GET /v1/documents/{digest}      contract                +  +  +  P  P  +  P  P  P  S  S  S  S
GET /v1/documents/{digest}      disputed contract       +  +  +  P  P  +  P  +  P  S  S  S  S
GET /v1/documents/{digest}      dispute                 +  +  +  P  P  +  P  +  P  S  S  S  S
GET /v1/documents/{digest}      listing                 +  +  +  +  +  +  +  +  +  +  +  +  +
GET /v1/documents/{digest}      undisclosed             +  +  F  F  F  F  F  F  F  S  S  S  S
GET /v1/documents/{digest}      attachment              +  +  +  P  P  +  P  P  P  S  S  S  S
GET /v1/documents/{digest}      licence                 P  P  +  P  P  P  P  P  P  S  S  S  +
GET /v1/threads                                         +  +  -  -  -  -  -  -  -  S  S  S  S
GET /v1/threads/{id}            contract                +  +  +  P  P  +  P  P  P  S  S  S  S
GET /v1/threads/{id}            dispute                 +  +  +  P  P  +  P  +  P  S  S  S  S
GET /v1/threads/{id}            enquiry                 +  +  +  P  P  +  P  P  P  S  S  S  S
GET /v1/threads/{id}            former order            P  P  +  P  P  P  P  P  +  S  S  S  S
GET /v1/threads/{id}            unknown contract        P  P  P  P  P  P  P  P  P  S  S  S  S
GET /v1/threads/{id}            application             P  P  +  P  P  P  P  P  P  S  S  S  +
POST /v1/threads/{id}           contract                +  R  +  P  P  R  P  P  P  S  S  S  S
POST /v1/threads/{id}           dispute                 +  R  +  P  P  R  P  +  P  S  S  S  S
POST /v1/threads/{id}           enquiry                 +  R  +  P  P  R  P  P  P  S  S  S  S
POST /v1/threads/{id}           former order            P  P  +  P  P  P  P  P  R  S  S  S  S
POST /v1/threads/{id}           application             P  P  +  P  P  P  P  P  P  S  S  S  +
POST /v1/threads/{id}/read                              -  R  -  P  P  -  P  P  P  S  S  S  S
GET /v1/keys                                            +  +  -  -  -  -  -  -  -  S  S  S  S
POST /v1/keys/{key}                                     -  R  P  P  P  P  P  P  R  S  S  S  S
GET /v1/preferences                                     +  +  -  -  -  -  -  -  -  S  S  S  S
POST /v1/preferences                                    +  R  +  +  +  +  +  +  R  S  S  S  S
GET /v1/invoice-details                                 +  +  -  -  -  -  -  -  -  S  S  S  S
GET /v1/invoice-details         contract                +  +  +  P  P  P  P  P  P  S  S  S  S
GET /v1/invoice-details         unknown contract        P  P  P  P  P  P  P  P  P  S  S  S  S
POST /v1/invoice-details                                +  R  +  +  +  +  +  +  R  S  S  S  S
GET /v1/payment-runs                                    +  +  P  P  P  P  P  P  P  S  S  S  S
POST /v1/payment-runs                                   P  R  P  P  P  P  P  P  R  S  S  S  S
GET /v1/bank-lines                                      R  R  R  R  R  R  R  R  R  S  S  S  S
POST /v1/bank-lines                                     R  R  R  R  R  R  R  R  R  S  S  S  S
POST /v1/bank-lines/search                              R  R  R  R  R  R  R  R  R  S  S  S  S
POST /v1/lost-records                                   Q  R  Q  Q  Q  Q  Q  Q  R  S  S  S  S
GET /v1/lost-records                                    +  +  +  -  -  -  -  -  -  S  S  S  S
GET /v1/lost-records/{record}                           +  +  +  P  P  P  P  P  P  S  S  S  S
POST /v1/lost-records/{record}                          P  R  -  P  P  P  P  P  R  S  S  S  S
GET /v1/members-without-account                         P  P  +  P  P  P  P  P  P  S  S  S  S
GET /v1/tasks                                           -  -  +  -  -  -  -  -  -  S  S  S  S
POST /v1/tasks                                          -  R  -  -  -  -  -  -  R  S  S  S  S
POST /v1/dismissals                                     -  R  -  -  -  -  -  -  R  S  S  S  S
GET /v1/saved-sales/{title}                             +  +  -  -  -  -  -  -  -  S  S  S  S
POST /v1/saved-sales/{title}                            -  R  -  -  -  -  -  -  R  S  S  S  S
DELETE /v1/saved-sales/{title}                          -  R  -  -  -  -  -  -  R  S  S  S  S
POST /v1/enquiries                                      S  S  S  S  S  S  S  S  S  S  S  S  S
GET /v1/enquiries/{id}                                  +  +  P  P  P  P  P  P  P  S  S  S  S
DELETE /v1/enquiries/{id}                               -  R  P  P  P  P  P  P  R  S  S  S  S
GET /v1/applications                                    -  -  +  -  -  -  -  -  -  S  S  S  S
GET /v1/applications/{id}                               P  P  +  P  P  P  P  P  P  S  S  S  +
POST /v1/applications/{id}/refusal                      P  R  +  P  P  P  P  P  R  S  S  S  S
DELETE /v1/applications/{id}                            P  P  R  P  P  P  P  P  P  S  S  S  -
POST /v1/applications                                   K  K  K  K  K  K  K  K  K  K  +  S  +
"""


class Row(NamedTuple):
    route: str
    case: str
    cells: list[str]


class Request(NamedTuple):
    send: Callable[[Caller], Response]
    secret: str


def rows() -> list[Row]:
    heading, *lines = MATRIX.strip("\n").splitlines()
    assert heading.split() == list(CALLERS)
    start = heading.index("pa")
    words = [(line[:start].split(), line[start:].split()) for line in lines]
    return [Row(" ".join(name[:2]), " ".join(name[2:]), cells) for name, cells in words]


def get(target: str, secret: str) -> Request:
    return Request(lambda caller: caller.get(target), secret)


def post(target: str, body: object, secret: str) -> Request:
    return Request(lambda caller: caller.post(target, body), secret)


class Access(PortalTest):
    def test_the_matrix_has_every_route_of_the_reference(self) -> None:
        documented = set(re.findall(r"`([A-Z]+ /[^`?]*)", (ROOT / "docs/reference/portal.md").read_text()))
        self.assertEqual({row.route for row in rows()}, documented - {"GET /v1/readers"})

    def test_every_route_for_every_caller(self) -> None:
        self.portal.start()
        callers = self.callers()
        requests = self.requests(callers["pa"], callers["ap"])
        for route, case, cells in rows():
            request = requests[f"{route} {case}".strip()]
            with self.subTest(route=route, case=case):
                found = {CALLERS[name]: self.cell(request, callers[name]) for name in CALLERS}
                self.assertEqual(found, {who: REFUSALS.get(cell, cell) for who, cell in zip(found, cells, strict=True)})
        self.check_readers(callers)
        self.portal.stop()

    def test_only_its_own_finance_keys_share_a_banks_statement_lines(self) -> None:
        self.portal.start()
        seller, path = self.seller, "/v1/bank-lines"
        first, second, other = (
            self.portal.member(bank, seller.new_key(bank, "finance"))
            for bank in ("bank", "bank", seller.new_institution("bank"))
        )
        line = {"reference": "t 1", "currency": "CNY", "amount": "5.00", "date": "2026-05-29", "payer": "Zhang San"}
        line |= {"member": "", "match": "none", "status": "returned"}
        self.assertEqual(first.post(path, {"lines": [line]}).outcome, "204")
        question = {"digests": [digest_of(b"T1")]}
        for caller, lines in (second, [line]), (other, []):
            self.assertEqual(caller.get(path).json["lines"], lines)
            self.assertEqual(caller.post(f"{path}/search", question).json["lines"], lines)
        self.assertEqual(self.portal.member("bank").get(path).outcome, "E_ROLE")
        assigned = line | {"member": seller.oid("buyer"), "match": "chosen", "status": "open"}
        self.assertEqual(second.post(path, {"lines": [assigned]}).outcome, "E_STATE")
        self.assertEqual(second.post(path, {"lines": [line] * 201}).outcome, "E_REQUEST")
        self.portal.stop()

    def cell(self, request: Request, caller: Caller) -> str:
        response = request.send(caller)
        shown = request.secret.encode() in response.body + response.headers.get("Location", "").encode()
        if response.status >= 400:
            return f"{response.outcome} with the secret" if shown else response.outcome
        return "+" if shown else "-"

    def callers(self) -> dict[str, Caller]:
        seller, member = self.seller, self.portal.member
        self.market.agree(["buyer", "regulator"], "org", "update", "--region", "3502")
        former = seller.new_member()
        self.former_order = seller.order(self.offer, former)
        seller.submit(former, f"order cancel {self.former_order}")
        member(former).write(self.former_order, "Goodbye").json
        seller.leave(former)
        revoked = member("buyer", seller.new_key("buyer", "finance"))
        revoked.get("/v1/keys").json
        seller.submit("buyer", f"key revoke {revoked.key.public}")
        self.names = {
            "pa": "buyer",
            "op": "exchange-a",
            "ri": "vendor-b",
            "rx": seller.new_institution("exchange"),
            "in": seller.new_institution("regulator", "--region", "35"),
            "ou": seller.new_institution("regulator", "--region", "44"),
            "ar": "arbitrator",
            "ex": former,
        }
        return {column: member(who) for column, who in self.names.items()} | {
            "au": member("buyer", seller.new_key("buyer", "audit")),
            "re": revoked,
            "un": self.portal.applicant(),
            "no": self.portal.stranger,
            "ap": self.portal.applicant(),
        }

    def requests(self, buyer: Caller, applicant: Caller) -> dict[str, Request]:
        seller = self.seller
        files = {name: seller.document() for name in ("contract", "disputed contract", "dispute", "attachment")}
        files |= {"undisclosed": seller.document(), "listing": self.offer.terms}
        for name, file in files.items():
            (self.portal.member("provider") if name == "listing" else buyer).upload(file, "Annex.pdf").json
        self.contract = seller.delivered_contract(self.offer, files["contract"])
        self.disputed = seller.delivered_contract(self.offer, files["disputed contract"])
        self.dispute = seller.dispute(self.disputed, files["dispute"])
        application = applicant.apply("join", new_oid()).json["id"]
        unknown, enquiry = "ct-" + "0" * 26, f"{self.offer.listing}.{seller.oid('buyer')}"
        buyer.write(self.contract, "Goodbye", document=sha256(files["attachment"])).json
        for writer, thread in (buyer, self.dispute), (buyer, enquiry), (applicant, application):
            writer.write(thread, "Goodbye").json
        buyer.post(f"/v1/keys/{buyer.key.public}", {"name": "Chairman Wu"})
        buyer.post("/v1/preferences", {"language": "en", "summary_hour": 17, "channels": []}).json
        details = {"name": "Buyer", "taxpayer_number": "abc", "kind": "special", "bank": "Harbour Bank"}
        self.assertEqual(buyer.post("/v1/invoice-details", details).outcome, "E_REQUEST")
        details["taxpayer_number"] = self.seller.oid("buyer")
        buyer.post("/v1/invoice-details", details).json
        payout = seller.submit("buyer", "payout order --exchange @exchange-a --amount 1.00 --account 4711")
        self.portal.member("bank", "finance").post("/v1/payment-runs", {"payouts": [payout]}).json
        lost = "ab" * 32
        self.portal.sql(f"INSERT INTO lost_records VALUES ('{lost}', '{seller.oid('buyer')}', 1, 1, 1, '', 'Receipt')")
        sale, visitor = f"/v1/saved-sales/{self.offer.product}", f"/v1/enquiries/{lost}"
        buyer.post(sale, b"Unsigned price")
        row = lost, seller.oid("buyer"), "", 2**62, "li@visitor.example", "Li", "Rivers"
        self.portal.sql(f"INSERT INTO visitor_enquiries VALUES {row}")

        requests = {
            "GET /v1/saved-sales/{title}": get(sale, "Unsigned price"),
            "POST /v1/saved-sales/{title}": post(sale, b"{}", "Unsigned price"),
            "DELETE /v1/saved-sales/{title}": Request(lambda caller: caller.ask("DELETE", sale), "Unsigned price"),
            "POST /v1/enquiries": post("/v1/enquiries", {"device": lost, "name": "Li", "text": "Rivers"}, "Rivers"),
            "GET /v1/enquiries/{id}": get(visitor, "Rivers"),
            "DELETE /v1/enquiries/{id}": Request(lambda caller: caller.ask("DELETE", visitor), "Rivers"),
            "GET /v1/portal": get("/v1/portal", seller.chain_id),
            "GET /circula.html": get("/circula.html", "<html"),
            "GET /": get("/", f"#/join/{seller.oid('exchange-a')}"),
            "GET /readyz": get("/readyz", "ready"),
            "POST /v1/documents": Request(lambda caller: caller.upload(b"own", "Own.pdf"), digest_of(b"own")),
            "GET /v1/documents/{digest} licence": get(
                f"/v1/documents/{digest_of(LICENCE + application.encode())}?of=thread/{application}", LICENCE.decode()
            ),
            "GET /v1/threads": get("/v1/threads", self.contract),
            "POST /v1/threads/{id}/read": post(f"/v1/threads/{self.contract}/read", {"seq": 1}, "Goodbye"),
            "GET /v1/keys": get("/v1/keys", "Chairman Wu"),
            "POST /v1/keys/{key}": post(f"/v1/keys/{buyer.key.public}", {"name": "Mr Wu"}, "Chairman Wu"),
            "GET /v1/preferences": get("/v1/preferences", '"summary_hour":17'),
            "POST /v1/preferences": post("/v1/preferences", {"summary_hour": 19, "channels": []}, '"summary_hour":19'),
            "GET /v1/invoice-details": get("/v1/invoice-details", "Harbour Bank"),
            "GET /v1/invoice-details contract": get(f"/v1/invoice-details?contract={self.contract}", "Harbour Bank"),
            "GET /v1/invoice-details unknown contract": get(f"/v1/invoice-details?contract={unknown}", "Harbour Bank"),
            "POST /v1/invoice-details": post("/v1/invoice-details", details | {"bank": "City Bank"}, "City Bank"),
            "GET /v1/payment-runs": get(f"/v1/payment-runs?payouts={payout}", "in_run"),
            "POST /v1/payment-runs": post("/v1/payment-runs", {"payouts": [payout]}, "run_ms"),
            "GET /v1/bank-lines": get("/v1/bank-lines", "Zhang San"),
            "POST /v1/bank-lines": post("/v1/bank-lines", {"lines": []}, "Zhang San"),
            "POST /v1/bank-lines/search": post("/v1/bank-lines/search", {"payers": ["Zhang San"]}, "Zhang San"),
            "POST /v1/lost-records": post("/v1/lost-records", b"no receipt", lost),
            "GET /v1/lost-records": get("/v1/lost-records", lost),
            "GET /v1/lost-records/{record}": get(f"/v1/lost-records/{lost}", "Receipt"),
            "POST /v1/lost-records/{record}": post(f"/v1/lost-records/{lost}", {"answer": "Paid"}, "Receipt"),
            "GET /v1/members-without-account": get("/v1/members-without-account", "members"),
            "GET /v1/tasks": get("/v1/tasks", "Tidewater"),
            "POST /v1/dismissals": post("/v1/dismissals", {"contract": "ct-" + "0" * 26}, "Tidewater"),
            "POST /v1/tasks": post("/v1/tasks", {"action": "credit_transfer"}, "Tidewater"),
            "GET /v1/applications": get("/v1/applications", "Tidewater"),
            "GET /v1/applications/{id}": get(f"/v1/applications/{application}", "Tidewater"),
            "POST /v1/applications/{id}/refusal": post(
                f"/v1/applications/{application}/refusal", {"reason": "Illegible"}, "Tidewater"
            ),
            "DELETE /v1/applications/{id}": Request(
                lambda caller: caller.ask("DELETE", f"/v1/applications/{application}"), "Tidewater"
            ),
            "POST /v1/applications": Request(self.apply, "Tidewater"),
        }
        objects = {
            "contract": f"contract/{self.contract}",
            "disputed contract": f"contract/{self.disputed}",
            "dispute": f"dispute/{self.dispute}",
            "unknown contract": f"contract/{unknown}",
            "listing": f"listing/{self.offer.listing}",
            "attachment": f"thread/{self.contract}",
        }
        for case, subject in objects.items():
            requests[f"GET /v1/documents {case}"] = get(f"/v1/documents?of={subject}", "Annex.pdf")
        requests["GET /v1/documents undisclosed"] = get(
            f"/v1/documents?digests={sha256(files['undisclosed'])}", "Annex"
        )
        for case, file in files.items():
            target = f"/v1/documents/{sha256(file)}" + (f"?of={objects[case]}" if case in objects else "")
            requests[f"GET /v1/documents/{{digest}} {case}"] = get(target, file.read_text())
        threads = {"contract": self.contract, "dispute": self.dispute, "enquiry": enquiry, "application": application}
        for case, thread in (threads | {"former order": self.former_order, "unknown contract": unknown}).items():
            requests[f"GET /v1/threads/{{id}} {case}"] = get(f"/v1/threads/{thread}", "Goodbye")
            requests[f"POST /v1/threads/{{id}} {case}"] = Request(lambda c, to=thread: c.write(to, "Hello"), "Goodbye")
        return requests

    def apply(self, caller: Caller) -> Response:
        form = (caller if caller.key else self.portal.applicant()).application("join", new_oid())
        return caller.post("/v1/applications", form)

    def check_readers(self, callers: dict[str, Caller]) -> None:
        """The node's own route, which must tell a caller nothing about an object that it cannot read."""
        port, keys = self.seller.node_ports[0], {
            name: caller.key.public for name, caller in callers.items() if caller.key
        }
        nodes = {
            name: Client(port, KeyFile(self.seller.homes / who / "keys/officer.pem"))
            for name, who in self.names.items()
        }
        sides = {self.seller.oid(who) for who in SIDES}
        enquiry = f"listing/{self.offer.listing}&with={self.seller.oid('buyer')}"
        for subject, parties, forum in (
            (f"contract/{self.contract}", sides, "none"),
            (f"contract/{self.disputed}", sides, "supervisor"),
            (f"dispute/{self.dispute}", sides | {self.seller.oid("arbitrator")}, "party"),
            (enquiry, sides, "none"),
        ):
            target = f"/v1/readers?of={subject}&documents=1&keys={','.join(keys.values())}"
            access = dict.fromkeys(keys, "none") | dict.fromkeys(("pa", "au", "op"), "party")
            access |= {"in": "supervisor", "ar": forum}
            self.assertEqual(Client(port).ask("GET", target).status, 401)
            for name, node in nodes.items():
                with self.subTest(subject=subject, caller=CALLERS[name]):
                    found = json.loads(node.ask("GET", target).body)
                    if access[name] == "none" and subject != enquiry:  # whose parties follow from public subjects
                        self.assertEqual(found.get("code"), "E_NOT_PARTY")
                    else:
                        self.assertEqual(set(found["parties"]), parties)
                        self.assertEqual(dict(zip(keys, (key["access"] for key in found["keys"]))), access)

    def test_tokens(self) -> None:
        self.portal.start()
        key, origin, now = self.seller.key("buyer"), self.portal.origin, int(time.time())

        def outcome(token: str) -> str:
            return self.portal.stranger.ask("GET", "/v1/keys", Authorization=f"Bearer {token}").outcome

        header, claims, signature = key.token(origin).split(".")
        self.assertEqual(outcome(f"{header}.{claims}.{signature}"), "200")
        for token in (
            key.token(origin, {"alg": "Ed25519"}),
            key.token(origin, {"typ": "application/Circula-Portal+JWT"}),
            key.token(origin, iat=now + 0.5, nbf=now + 0.5, exp=now + 3600.5),
        ):
            self.assertEqual(outcome(token), "200")
        node = Client(self.seller.node_ports[0], KeyFile(self.seller.homes / "buyer/keys/officer.pem"))
        for name, token in {
            "another portal": key.token(f"http://127.0.0.1:{self.portal.operator_port}"),
            "a longer origin": key.token(origin + "0"),
            "the chain as audience": key.token(self.seller.chain_id),
            "a connector's token": self.seller.token("ct-" + "0" * 26),
            "a connector's type": key.token(
                origin, {"typ": "circula-access+jwt"}, sub="ct-" + "0" * 26, scope="access"
            ),
            "a node's session": node.headers["Authorization"].split()[1],
            "expired": key.token(origin, iat=now - 7200, exp=now - 3600),
            "from the future": key.token(origin, iat=now + 7200, exp=now + 9000),
            "longer than an hour": key.token(origin, iat=now, exp=now + 3601),
            "the longest lifetime": key.token(origin, iat=-(2**63), exp=2**63 - 1),
            "not yet valid": key.token(origin, nbf=now + 3000.5),
            "no expiry": key.token(origin, exp=None),
            "another key's signature": Key().token(origin, {"kid": key.public}),
            "altered claims": f"{header}.{key.token(origin, exp=now + 3000).split('.')[1]}.{signature}",
            "no signature": key.token(origin, {"alg": "none"}).rsplit(".", 1)[0] + ".",
        }.items():
            with self.subTest(name):
                self.assertEqual(outcome(token), "E_SESSION")
        elsewhere = self.portal.stranger.ask(
            "GET", "/v1/keys", Authorization=f"Bearer {key.token('http://other.example')}", Host="other.example"
        )
        self.assertGreaterEqual(elsewhere.status, 400)  # the caller cannot choose the audience

        connector = Connector(self.seller)
        self.addCleanup(connector.kill)
        connector.start()
        for audience in connector.origin, self.seller.chain_id:
            token = key.token(audience, sub="ct-" + "0" * 26, scope="access")
            self.assertEqual(connector.access(token), "401 E_SESSION")


if __name__ == "__main__":
    unittest.main()
