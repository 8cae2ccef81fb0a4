#!/usr/bin/python3
"""Applications to join, for a colleague's key and for recovery; the names of keys; the exchange's identity."""
import base64
import unittest

from connector_market import await_value, base64url, sha256
from portal_market import LICENCE, Caller, Key, PortalTest, digest_of, new_oid


def queue(reviewer: Caller) -> list[str]:
    return [application["id"] for application in reviewer.get("/v1/applications").json["applications"]]


def names(member: Caller) -> dict[str, str]:
    return {key["public_key"]: key["name"] for key in member.get("/v1/keys").json["keys"]}


class Applications(PortalTest):
    def setUp(self) -> None:
        super().setUp()
        self.portal.start()
        self.key, self.oid = Key(), new_oid()
        self.applicant, self.address = Caller(self.portal, self.key), f"/v1/applications/{self.key.public}"
        self.licence = digest_of(LICENCE + self.key.public.encode())

    def status(self) -> str:
        return self.applicant.get(self.address).json["status"]

    def add_key(self, who: str, key: Key, usage: str = "finance") -> None:
        possession = key.possession(self.seller.chain_id, self.seller.oid(who))
        body = {"add": {"public_key": key.public, "usage": usage, "possession": possession}}
        self.seller.submit(who, "record 2 --author-usage officer", self.market.file(body))

    def test_a_company_joins(self) -> None:
        cdo = Key()
        keys = [
            self.portal.key_entry(self.key, self.oid, "officer", "李娜"),
            self.portal.key_entry(cdo, self.oid, "cdo", "Wu"),
        ]
        form = self.applicant.application("join", self.oid, keys=keys)
        sent = self.applicant.post("/v1/applications", form).json
        for name in "kind", "oid", "keys", "profile", "language":
            self.assertEqual(sent[name], form[name])
        wanted = self.key.public, self.seller.oid("exchange-a"), "pending"
        self.assertEqual((sent["id"], sent["reviewer"], sent["status"]), wanted)
        self.assertEqual(self.exchange.get("/v1/applications").json["applications"], [sent])
        licence = self.exchange.download(sent["licence"]["digest"], f"thread/{self.key.public}")
        self.assertEqual(digest_of(licence.body), self.licence)
        self.exchange.write(self.key.public, "Who is your legal representative?").json
        messages = self.applicant.write(self.key.public, "Li Na").json["messages"]
        self.assertEqual([message["from"] for message in messages], [self.seller.oid("exchange-a"), ""])
        self.assertEqual(self.portal.member("regulator").get(f"/v1/threads/{self.key.public}").outcome, "E_NOT_PARTY")

        self.seller.register(self.oid, self.key)
        self.assertEqual(self.status(), "approved")
        self.assertEqual(queue(self.exchange), [])
        self.assertEqual(names(self.applicant), {self.key.public: "李娜", cdo.public: "Wu"})
        self.assertEqual(self.applicant.download(self.licence).body, licence.body)
        self.assertEqual(self.applicant.get("/v1/preferences").json["language"], "en")
        self.assert_outcomes(
            (self.exchange.post(f"{self.address}/refusal", {"reason": "Too late"}), "E_STATE"),
            (self.applicant.ask("DELETE", self.address), "E_STATE"),
        )
        self.assertGreaterEqual(self.applicant.post("/v1/applications", form).status, 400)

    def test_only_its_reviewer_finds_a_members_approved_application(self) -> None:
        def approved(reader: Caller) -> list[str]:
            found = reader.get("/v1/applications", member=self.oid).json["applications"]
            return [application["contact"]["name"] for application in found]

        self.applicant.apply("join", self.oid).json
        self.assertEqual(approved(self.exchange), [])
        self.seller.register(self.oid, self.key)
        await_value(lambda: approved(self.exchange), ["Li Na"])
        self.assertEqual((approved(self.rival), queue(self.exchange)), ([], []))

    def test_an_approval_while_the_portal_is_stopped_is_noticed(self) -> None:
        self.applicant.apply("join", self.oid).json
        self.portal.stop()
        self.seller.register(self.oid, self.key)
        self.portal.start()
        await_value(lambda: queue(self.exchange), [])
        self.assertEqual(self.status(), "approved")

    def test_an_impostor_gains_nothing_from_the_real_companys_approval(self) -> None:
        impostor = self.portal.applicant()
        for caller in impostor, self.applicant:
            caller.apply("join", self.oid).json
        self.seller.register(self.oid, self.key)
        self.assertEqual(self.status(), "approved")
        self.assertNotEqual(impostor.get(f"/v1/applications/{impostor.key.public}").json["status"], "approved")
        self.assertEqual(list(names(self.applicant)), [self.key.public])
        self.assertEqual(impostor.get(self.address).outcome, "E_SESSION")

    def test_a_key_that_is_registered_for_another_organisation_approves_nothing(self) -> None:
        """Otherwise a member could name keys, plant a licence and redirect notices in another's name."""
        self.applicant.apply("join", self.oid).json
        self.add_key("vendor-b", self.key)
        self.seller.register(self.oid, owner := Key())
        self.assertNotEqual(self.exchange.get(self.address).json["status"], "approved")
        self.assertEqual(names(Caller(self.portal, owner)), {})
        self.assertEqual(Caller(self.portal, owner).download(self.licence).outcome, "E_NOT_FOUND")

    def test_a_refused_application_can_be_corrected_or_withdrawn(self) -> None:
        self.applicant.apply("join", self.oid).json
        for reason in "", "a" * 501:
            self.assert_invalid(self.exchange.post(f"{self.address}/refusal", {"reason": reason}))
        self.exchange.post(f"{self.address}/refusal", {"reason": "The scan is illegible"}).json
        refused = self.applicant.get(self.address).json
        self.assertEqual(
            (refused["status"], refused["reason"], queue(self.exchange)), ("refused", "The scan is illegible", [])
        )
        corrected = self.applicant.apply("join", self.oid, licence={"name": "2.pdf", "data": base64url(b"sharp")}).json
        self.assertEqual((corrected["status"], corrected.get("reason", "")), ("pending", ""))
        self.assertEqual(queue(self.exchange), [self.key.public])
        self.assertEqual(self.applicant.ask("DELETE", self.address).outcome, "204")
        self.assertEqual((self.applicant.get(self.address).status >= 400, queue(self.exchange)), (True, []))
        self.assertEqual([path for path in self.portal.store.glob("files/*") if path.is_file()], [])

    def test_withdrawing_a_copied_licence_keeps_the_original(self) -> None:
        self.buyer.upload(LICENCE + self.key.public.encode()).json
        self.applicant.apply("join", self.oid).json
        self.assertEqual(self.applicant.ask("DELETE", self.address).outcome, "204")
        self.assertEqual(self.buyer.download(self.licence).outcome, "200")

    def test_a_replacement_keeps_its_reviewer(self) -> None:
        self.applicant.apply("key", self.seller.oid("buyer")).json
        self.buyer.write(self.key.public, "Internal remark").json
        self.assertEqual(self.applicant.apply("key", self.seller.oid("vendor-b")).outcome, "E_STATE")
        self.applicant.ask("DELETE", self.address)
        self.applicant.apply("key", self.seller.oid("vendor-b")).json
        self.assertEqual(self.rival.thread(self.key.public)["messages"], [])
        self.assertEqual(self.buyer.get(self.address).outcome, "E_NOT_PARTY")

    def test_a_colleague_replaces_a_lost_key(self) -> None:
        who = self.seller.new_member()
        officer, lost = self.portal.member(who), self.seller.key(who, self.seller.new_key(who, "finance"))
        sent = self.applicant.apply("key", self.seller.oid(who), replaces=lost.public).json
        self.assertEqual((sent["reviewer"], sent["replaces"]), (self.seller.oid(who), lost.public))
        self.assertEqual((queue(officer), queue(self.exchange)), ([self.key.public], []))
        self.assert_outcomes(
            (self.exchange.get(self.address), "E_NOT_PARTY"), (self.applicant.get("/v1/keys"), "E_SESSION")
        )
        preferences = officer.get("/v1/preferences").json
        self.add_key(who, self.key)
        self.assertEqual((self.status(), queue(officer)), ("approved", []))
        self.assertEqual(names(officer), {self.key.public: "Li Na"})
        self.assertEqual(officer.get("/v1/preferences").json, preferences)

    def test_a_member_recovers_its_officer_key(self) -> None:
        oid = self.seller.oid("merchant")
        self.assertEqual(self.applicant.apply("recovery", oid).json["reviewer"], self.seller.oid("exchange-a"))
        second = self.seller.key("exchange-a", self.seller.new_key("exchange-a", "officer"))
        possession = self.key.possession(self.seller.chain_id, oid)
        recovery = f"key recover {oid} --public-key {self.key.public} --possession {possession}"
        signers = f"--key officer --signer {second.public} --signer @bank:officer"
        self.seller.sign_and_submit(self.seller.draft("exchange-a", f"{recovery} {signers}"), "exchange-a", "bank")
        self.assertEqual(self.status(), "approved")
        self.assertEqual(names(self.applicant), {self.key.public: "Li Na"})

    def test_only_a_member_gets_keys_and_only_an_exchange_admits(self) -> None:
        for kind in "key", "recovery":
            self.assertEqual(self.applicant.apply(kind, self.oid).outcome, "E_NOT_FOUND")
        other = self.new_portal("department")
        other.start()
        self.assertFalse(other.stranger.get("/v1/portal").json["admits"])
        self.assertGreaterEqual(other.applicant().apply("join", self.oid).status, 400)
        other.applicant().apply("key", self.seller.oid("department")).json

    def test_what_the_ledger_would_refuse_is_refused_at_once(self) -> None:
        form = self.applicant.application("join", self.oid)
        [first], entry = form["keys"], self.portal.key_entry
        for name, changes in {
            "an unknown kind": {"kind": "admit"},
            "a wrong check character": {
                "oid": (wrong := self.oid[:-1] + "01"[self.oid[-1] == "0"]),
                "keys": [entry(self.key, wrong, "officer", "Li")],
            },
            "a member's code": {
                "oid": (taken := self.seller.oid("buyer")),
                "keys": [entry(self.key, taken, "officer", "Li")],
            },
            "no keys": {"keys": []},
            "9 keys": {"keys": [first, *(entry(Key(), self.oid, "cdo", "Wu") for _ in range(8))]},
            "a key twice": {"keys": [first, first]},
            "another's key first": {"keys": [entry(Key(), self.oid, "officer", "Li")]},
            "no officer": {"keys": [first | {"usage": "cdo"}]},
            "an unknown usage": {"keys": [first, entry(Key(), self.oid, "root", "Wu")]},
            "a proof for another code": {"keys": [entry(self.key, new_oid(), "officer", "Li")]},
            "a second key without a proof": {"keys": [first, first | {"public_key": Key().public}]},
            "a long key name": {"keys": [first | {"name": "a" * 61}]},
            "an institution": {"profile": form["profile"] | {"kinds": ["regulator"]}},
            "no kinds": {"profile": form["profile"] | {"kinds": []}},
            "a long name": {"profile": form["profile"] | {"name": "a" * 121}},
            "a line break in the name": {"profile": form["profile"] | {"name": "A\r\nBcc: b"}},
            "a malformed region": {"profile": form["profile"] | {"region": "Xiamen"}},
            "no licence": {"licence": None},
            "a licence that is not base64url": {"licence": {"name": "a.pdf", "data": "%%%"}},
            "a path as the licence's name": {"licence": form["licence"] | {"name": "../a"}},
            "two addresses": {"contact": {"name": "Li", "email": "a@a.example, b@b.example"}},
            "a line break in the address": {"contact": {"name": "Li", "email": "a@a.example\r\nBcc: b@b.example"}},
            "a long contact": {"contact": form["contact"] | {"name": "a" * 10_000}},
            "a long phone number": {"contact": form["contact"] | {"phone": "1" * 10_000}},
            "an unknown language": {"language": "fr"},
        }.items():
            with self.subTest(name):
                self.assertIn(self.applicant.post("/v1/applications", form | changes).status, (400, 409, 422))
        with self.subTest("another organisation's key to replace"):
            oid, foreign = self.seller.oid("exchange-a"), self.seller.key("buyer").public
            self.assertGreaterEqual(self.applicant.apply("key", oid, replaces=foreign).status, 400)

    def test_who_names_a_key(self) -> None:
        finance, cdo = self.portal.member("buyer", "finance"), self.seller.key("buyer", "cdo").public
        own = f"/v1/keys/{finance.key.public}"
        self.assert_outcomes(
            (finance.post(own, {"name": "<b>赵</b>"}), "204"),
            (finance.post(f"/v1/keys/{cdo}", {"name": "Nobody"}), "E_ROLE"),
            (self.buyer.post(f"/v1/keys/{cdo}", {"name": "吴" * 20}), "204"),
        )
        for name in "吴" * 20 + "a", "a\nb", 1:
            self.assert_invalid(self.buyer.post(own, {"name": name}))
        self.assertGreaterEqual(self.buyer.post(f"/v1/keys/{Key().public}", {"name": "Unregistered"}).status, 400)
        self.assertEqual(names(finance), {finance.key.public: "<b>赵</b>", cdo: "吴" * 20})
        self.assertEqual(self.buyer.post(own, {"name": ""}).outcome, "204")
        self.assertEqual(list(names(finance)), [cdo])


class Identity(PortalTest):
    def test_the_settings_appear_without_a_token(self) -> None:
        logo = b"\x89PNG\r\n\x1a\n" + bytes(24)
        (self.portal.home / "logo.png").write_bytes(logo)
        self.portal.configure(
            'public_node = "https://ledger.example.org"',
            'hosting = "https://data.example.org"',
            'bank_accounts = [{currency = "CNY", bank = "Harbour Bank", holder = "Exchange", number = "4711"}]',
            '[identity]\nname = "海港数据交易所"\nname_en = "Harbour <Exchange>"\nlogo = "logo.png"',
            f'featured = ["{self.offer.listing}"]',
            'links = [{text = "闽ICP备1号", url = "https://beian.miit.gov.cn"}]',
            'invitation_en = "Join us"\nphone = "0592 123"\nemail = "desk@exchange.example"',
        )
        self.portal.start()
        found, oid = self.portal.stranger.get("/v1/portal").json, self.seller.oid("exchange-a")
        application = self.seller.file("circula.html", self.portal.stranger.get("/circula.html").body)
        self.assertEqual(found.pop("invitation")["en"], "Join us")
        self.assertEqual(
            found,
            {
                "operator": oid,
                "chain_id": self.seller.chain_id,
                "node": "https://ledger.example.org",
                "nodes": ["https://ledger.example.org"],
                "hosting": "https://data.example.org",
                "policy": (self.market.net / "policy.txt").read_text(),
                "app_sha256": sha256(application),
                "name": {"zh": "海港数据交易所", "en": "Harbour <Exchange>"},
                "logo": "data:image/png;base64," + base64.b64encode(logo).decode(),
                "contact": {"phone": "0592 123", "email": "desk@exchange.example", "address": ""},
                "bank_accounts": [{"currency": "CNY", "bank": "Harbour Bank", "holder": "Exchange", "number": "4711"}],
                "featured": [self.offer.listing],
                "links": [{"text": "闽ICP备1号", "url": "https://beian.miit.gov.cn"}],
                "admits": True,
                "channels": [],
                "upload_headers": True,
                "document_bytes": 20 << 20,
                "licence_bytes": 5 << 20,
            },
        )
        self.assertEqual(self.portal.stranger.get("/").headers["Location"], f"https://ledger.example.org/#/join/{oid}")

    def test_a_page_of_any_origin_can_call_it_for_this_chain(self) -> None:
        self.portal.start()
        for origin in "null", "https://ledger.example.org":
            preflight = self.portal.stranger.ask(
                "OPTIONS", "/v1/keys", Origin=origin, Access_Control_Request_Method="DELETE"
            )
            self.assertIn("DELETE", preflight.headers["Access-Control-Allow-Methods"])
            for response, outcome in (
                (preflight, "204"),
                (self.portal.stranger.ask("GET", "/v1/portal", Origin=origin), "200"),
                (self.buyer.ask("GET", "/v1/keys", Origin=origin, Circula_Chain=self.seller.chain_id), "200"),
                (
                    self.portal.stranger.ask("GET", "/v1/keys", Origin=origin, Circula_Chain=self.seller.chain_id),
                    "E_SESSION",
                ),
                (self.buyer.ask("GET", "/v1/keys", Origin=origin, Circula_Chain="0" * 64), "E_CHAIN"),
            ):
                self.assertEqual(response.outcome, outcome)
                self.assertIn(response.headers["Access-Control-Allow-Origin"], (origin, "*"))
                self.assertIsNone(response.headers["Access-Control-Allow-Credentials"])


if __name__ == "__main__":
    unittest.main()
