#!/usr/bin/python3
"""The site's pages and accounts, as their owners, colleagues, rivals and strangers meet them."""
import json
import re
import unittest

from connector_market import ask, await_value
from portal_mail import Mailbox, MailTest
from portal_market import Caller, Key, Response, new_oid
from site_client import Browser, Keys, Site, accepted, page_settings, save_key

MINUTE, HOUR, DAY = 60, 3600, 86_400


def public(keys: Keys) -> dict[str, str]:
    return {usage: key.public for usage, key in keys.items() if usage != "officer"}


def problem(response: Response) -> dict[str, object]:
    return {name: value for name, value in json.loads(response.body).items() if name != "trace"}


class SiteTest(MailTest):
    """No log may contain a secret that a test has sent, and the portal has a cap on its memory."""

    def setUp(self) -> None:
        super().setUp()
        self.secrets: set[str] = set()
        self.site = Site(self.post, self.token, self.server, self.seller.chain_id, scrypt_cost=2)
        self.portal.shift_clock(0)
        self.portal.spare_mib = 100
        self.reconfigure("site = true")

    def tearDown(self) -> None:
        self.assertFalse(self.secrets & set(re.findall(r"[\w.]+", self.portal.log.read_text())))

    def reconfigure(self, *lines: str, **limits: int) -> None:
        self.portal.configure(self.server.settings(), *lines, **limits)
        self.portal.restart()

    def post(self, path: str, body: object, key: Key | None) -> Response:
        self.secrets.update(re.findall(r'(?:device|successor|proof|code)": "([0-9a-f]{6,})"', json.dumps(body)))
        return Caller(self.portal, key).post(path, body)

    def token(self, key: Key) -> str:
        return self.portal.token(key)

    def applicant(self, who: str = "buyer", usages: str = "system cdo finance") -> Browser:
        browser = Browser(self.site).confirm()
        accepted(browser.apply("key", self.seller.oid(who), usages))
        return browser

    def register(self, browser: Browser, who: str = "buyer", usages: str = "system", options: str = "") -> None:
        home = self.seller.homes / who
        for usage in usages.split():
            save_key(home, "site", usage, browser.keys[usage])
            self.seller.submit(who, f"key add site {options}")
        for file in home.glob("keys/site.*"):
            file.unlink()

    def customer(self, who: str = "buyer", registered: str = "system") -> Browser:
        browser = self.applicant(who)
        self.register(browser, who, registered)
        self.assertEqual(browser.session()["application"]["status"], "approved")
        return browser

    def as_key(self, browser: Browser, usage: str = "system") -> Caller:
        return Caller(self.portal, browser.keys[usage])

    def mailbox(self, browser: Browser) -> Mailbox:
        return Mailbox(self.server, browser.mail)

    def await_mail(self) -> None:
        """Afterwards, a restart repeats no mail."""
        await_value(lambda: self.portal.metric("waiting_notices"), 0)

    def channels(self, member: Caller) -> list[str]:
        return [channel["address"] for channel in member.get("/v1/preferences").json["channels"]]

    def assert_wrong(self, response: Response, field: str) -> None:
        self.assertEqual(response.outcome, "E_REQUEST", response.body)
        self.assertEqual(problem(response)["fields"], [field])

    def assert_signed_out(self, browser: Browser) -> None:
        self.assertEqual(browser.post("session").outcome, "E_SESSION")

    def assert_signs_in(self, owner: Browser) -> None:
        self.assertEqual(public(owner.another().sign_in().keys), public(owner.keys))


class Pages(SiteTest):
    def test_the_site_is_off_by_default(self) -> None:
        owner = self.customer()
        self.reconfigure()
        stranger = self.portal.stranger
        self.assertNotIn("site", stranger.get("/v1/portal").json)
        self.assert_outcomes((stranger.get("/"), "302"), (stranger.get("/index.html"), "E_NO_ROUTE"))
        for route in "code confirmation vault devices session removal account".split():
            self.assertEqual(owner.post(route).outcome, "E_NO_ROUTE")
        self.assert_wrong(owner.apply("key", self.seller.oid("buyer")), "account")
        self.subscribe(self.buyer).wait("paste a link")

    def test_settings(self) -> None:
        self.assertEqual(self.portal.stranger.get("/v1/portal").json["site"], {"scheme": "ed25519"})
        self.reconfigure("site = true", 'site_scheme = "sm2"')
        self.assertEqual(self.portal.stranger.get("/v1/portal").json["site"], {"scheme": "sm2"})
        self.portal.stop()
        for lines in ["site = true"], [self.server.settings(), "site = true", 'site_scheme = "rsa"']:
            self.portal.configure(*lines)
            self.assertTrue(self.portal.refuses("run"))

    def test_pages_describe_the_site_and_use_no_quota(self) -> None:
        self.reconfigure("site = true", requests_per_minute=2)
        stranger = self.portal.stranger
        pages = [stranger.ask("GET", path, Accept_Encoding="br, gzip") for path in ["/", "/index.html"] * 3]
        self.assertEqual(stranger.get("/mark.svg").headers["Content-Type"], "image/svg+xml")
        identity = stranger.get("/v1/portal").json
        for page in pages:
            wanted = {"url": identity["node"], "policy": identity["policy"], "portals": [self.portal.origin]}
            self.assertEqual(page_settings(page.body), wanted | {"nodes": identity["nodes"]})
            self.assertIn("https: http://127.0.0.1:* http://localhost:*;", page.headers["Content-Security-Policy"])
            self.assertIsNone(page.headers["Strict-Transport-Security"])
        self.assertEqual(stranger.ask("GET", "/", If_None_Match=pages[0].headers["ETag"]).status, 304)

    def test_headers_behind_a_proxy(self) -> None:
        self.reconfigure("site = true", 'http.origin = "https://site.example"', 'public_node = "https://node.example"')
        page = self.portal.stranger.ask("GET", "/", Host="site.example")
        self.assertEqual(page_settings(page.body)["portals"], ["https://site.example"])
        self.assertEqual(page.headers["Strict-Transport-Security"], "max-age=31536000")
        node_policy = ask(self.seller.node_ports[0], "/").headers["Content-Security-Policy"]
        wanted = node_policy.replace("connect-src 'self'", "connect-src 'self' https:")
        self.assertEqual(page.headers.get_all("Content-Security-Policy"), [wanted])

    def test_uploads_cannot_run(self) -> None:
        for name in "page.html", "image.svg", "module.js":
            headers = self.buyer.download(self.buyer.upload(f"<script>{name}".encode(), name).json["digest"]).headers
            self.assertIn("sandbox", headers.get_all("Content-Security-Policy"))
            self.assertEqual(headers["Content-Type"], "application/octet-stream")
            self.assertEqual(headers["X-Content-Type-Options"], "nosniff")
            self.assertRegex(headers["Content-Disposition"], "^attachment")

    def test_a_node_admits_any_page_that_names_its_chain(self) -> None:
        for origin, chain, wanted in (
            ("https://site.example", self.seller.chain_id, (200, "*")),
            ("null", self.seller.chain_id, (200, "null")),
            ("https://site.example", "0" * 64, (422, "*")),
            ("https://site.example", "", (421, None)),
        ):
            reply = ask(self.seller.node_ports[0], "/v1/status", Origin=origin, Circula_Chain=chain)
            self.assertEqual((reply.status, reply.headers["Access-Control-Allow-Origin"]), wanted)

    def test_only_approved_accounts_move_a_members_links_to_the_site(self) -> None:
        self.customer("buyer")
        self.applicant("provider")
        self.assertNotIn("signing app", self.subscribe(self.buyer).wait(f"{self.portal.origin}/#/settings").text)
        self.assertNotIn(self.portal.origin, self.subscribe(self.provider).wait("paste a link").text)


class Applications(SiteTest):
    def test_a_company_joins_after_a_correction(self) -> None:
        who, owner = self.seller.new_home("buyer"), Browser(self.site, "Lin@Tidewater.example").confirm()
        oid, first_token = self.seller.oid(who), owner.device.token
        view = owner.apply("join", new_oid(), officer=self.seller.key(who)).json
        self.assertEqual((view["site"], view["revokes"], "account" in view), (True, [], False))
        self.assertEqual(owner.prove("vault", device=first_token).outcome, "E_SESSION")
        self.exchange.post(f"/v1/applications/{view['id']}/refusal", {"reason": "Wrong code"}).json
        refused = {"id": view["id"], "kind": "join", "status": "refused", "reason": "Wrong code"}
        self.assertEqual(owner.session()["application"], refused)
        self.assertNotIn("signing app", self.mailbox(owner).wait(f"{self.portal.origin}/#/join").text)

        self.assertTrue(owner.send_form(oid=oid).json["site"])
        self.seller.register(oid, owner.first_key)
        session = owner.session()
        self.assertEqual(
            [session[name] for name in ("mail", "name", "oid", "salt")],
            [owner.mail.lower(), "Lin Qiao", oid, owner.salt],
        )
        self.assertEqual(session["application"]["status"], "approved")
        self.assertEqual({key["usage"]: key["public_key"] for key in session["keys"]}, public(owner.keys))
        self.register(owner, who)
        self.assertEqual(self.channels(Caller(self.portal, owner.system_key())), [owner.mail])
        self.assert_signs_in(owner)

    def test_a_correction_keeps_the_keys_and_address(self) -> None:
        owner = self.applicant()
        self.assert_wrong(owner.send_form(contact={"name": "Wu", "email": "wu@member.example"}), "contact.email")
        self.assertEqual(owner.send_form(oid=self.seller.oid("provider")).outcome, "E_STATE")
        owner.keys["finance"] = Key()
        self.assert_wrong(owner.send_form(), "keys")
        self.assertEqual(owner.session()["oid"], self.seller.oid("buyer"))

    def test_an_accounts_keys(self) -> None:
        owner, oid = Browser(self.site).confirm(), self.seller.oid("buyer")
        for usages in "cdo system", "finance", "system officer", "system audit", "system cdo finance audit":
            self.assert_wrong(owner.apply("key", oid, usages), "keys")
        self.assert_wrong(owner.apply("join", new_oid(), ""), "keys")
        self.assert_wrong(owner.apply("recovery", oid, "officer"), "account")
        for key in self.seller.key("provider", "cdo"), self.seller.key("buyer", "officer"):
            self.assertEqual(owner.apply("key", oid, cdo=key).outcome, "E_KEY_REUSED")
        self.assert_wrong(owner.send_form(), "keys")  # three, without an account
        accepted(owner.apply("key", oid, cdo=self.seller.key("buyer", "cdo")))

    def test_a_copied_proof_of_possession_claims_no_key(self) -> None:
        member = Browser(self.site._replace(token=lambda _: self.token(member.first_key))).confirm()
        for copied in self.seller.key("buyer", "cdo"), self.applicant().first_key:
            self.assert_wrong(member.apply("key", self.seller.oid("buyer"), "system cdo", cdo=copied), "tokens")

    def test_a_correction_needs_every_key(self) -> None:
        owner = self.applicant()
        system, cdo, finance = map(self.token, owner.keys.values())
        elsewhere = owner.keys["cdo"].token("https://portal.example")
        for tokens in None, [], [cdo], [system, system], [elsewhere, finance], [1, 2], [cdo, finance, system]:
            self.assert_wrong(owner.send_form(tokens=tokens), "tokens")
        accepted(owner.send_form(tokens=[cdo, finance]))

    def test_the_owner_hears_of_a_replacement_and_can_cancel_it(self) -> None:
        for change, value in (Browser.change_password, "a new one"), (Browser.change_address, "new@customer.example"):
            owner = self.customer()
            thief = owner.another().sign_in()
            accepted(thief.apply("key", self.seller.oid("buyer")))
            self.mailbox(owner).wait("New keys were requested")
            accepted(change(owner, value))
            self.assert_signed_out(thief)
            self.assertEqual(self.buyer.get("/v1/applications").json["applications"], [])

    def test_a_forgotten_password(self) -> None:
        old = self.customer()
        new = old.another("another password").confirm()
        self.assertEqual(new.salt, old.salt)
        self.assertCountEqual(new.apply("key", self.seller.oid("buyer")).json["revokes"], public(old.keys).values())
        for owner in old, new:
            self.assert_signs_in(owner)
        self.register(new)
        self.assert_signed_out(old)
        self.assert_wrong(old.confirm().prove("vault"), "proof")
        self.assert_signs_in(new)

    def test_strangers_cannot_block_a_reset_by_filling_the_queue(self) -> None:
        owner, stranger, oid = self.customer(), Browser(self.site), self.seller.oid("buyer")
        contact, outcomes = {"name": "Stranger", "email": stranger.mail}, []
        for _ in range(51):
            stranger.keys = {"cdo": Key()}
            outcomes.append(stranger.send_form(kind="key", oid=oid, language="en", contact=contact).status)
        self.assertEqual(outcomes, [201] * 50 + [429])
        accepted(owner.another("another password").confirm().apply("key", oid))

    def test_replacing_the_system_key(self) -> None:
        phone, oid = self.customer(registered="system cdo"), self.seller.oid("buyer")
        laptop, kept = phone.another().sign_in(), {usage: phone.keys[usage] for usage in ("cdo", "finance")}
        laptop.password = "a guess"
        self.assert_wrong(laptop.apply("key", oid, **kept), "proof")
        laptop.password = phone.password
        self.assertEqual(laptop.apply("key", oid, **kept).json["revokes"], [phone.first_key.public])
        self.assert_signs_in(phone)  # the password opens both, and the approved account comes first
        self.register(laptop)
        self.assert_signed_out(phone)
        self.assertEqual(self.as_key(phone).subscribe().outcome, "E_ROLE")
        self.assert_signs_in(laptop)

    def test_the_mailbox_alone_neither_opens_nor_destroys_an_account(self) -> None:
        owner, oid = self.applicant(), self.seller.oid("buyer")
        self.buyer.subscribe(self.mailbox(owner).channel).json
        thief = owner.another("the thief's password").confirm()
        self.register(owner)  # the portal may not have noticed yet
        earlier = thief.apply("key", oid).json["id"]
        self.assert_outcomes(
            (thief.send_form(oid=self.seller.oid("vendor-b")), "E_STATE"),
            (thief.apply("key", self.seller.oid("vendor-b")), "E_STATE"),
            (thief.apply("join", new_oid()), "E_STATE"),
            (thief.apply("key", oid), "201"),
            (self.buyer.get(f"/v1/applications/{earlier}"), "E_NOT_PARTY"),
            (thief.prove("vault", owner.password), "E_REQUEST"),
            (thief.prove("removal", id=owner.session()["devices"][0]["id"]), "E_NOT_FOUND"),
            (thief.change_password("yet another password"), "204"),
        )
        self.register(thief, "vendor-b")
        self.assertEqual(thief.session()["application"]["status"], "pending")
        self.assertEqual(thief.change_address("thief@rival.example").outcome, "E_STATE")
        self.assertEqual(self.channels(self.buyer), [owner.mail])
        accepted(self.as_key(thief).ask("DELETE", f"/v1/applications/{thief.first_key.public}"))
        self.assert_signed_out(thief)
        self.assertEqual(public(owner.open_vault()), public(owner.keys))

    def test_institutions_get_no_account(self) -> None:
        browser = Browser(self.site).confirm()
        for who in "bank", "regulator", "registrar", self.seller.new_institution("exchange"):
            self.assertEqual(browser.apply("key", self.seller.oid(who)).outcome, "E_ROLE")
        who = self.seller.new_member()
        owner, draft = self.customer(who), self.seller.folder() / "draft.json"
        self.seller.command("exchange-a", "decide", "standing", self.seller.oid(who), "--kind", "bank", "-o", draft)
        self.seller.sign_and_submit(draft, "exchange-a")
        self.assert_signed_out(owner)
        self.assertEqual(self.portal.sql("SELECT id FROM accounts"), [])

    def test_clerks_have_no_key_without_a_password(self) -> None:
        self.assertEqual(Browser(self.site).confirm().apply("key", self.seller.oid("exchange-a")).outcome, "E_ROLE")
        clerk = self.applicant("exchange-a", "cdo finance")
        self.register(clerk, "exchange-a", "cdo")
        self.assertEqual(clerk.another().sign_in().session()["device_keys"], "")
        self.assert_wrong(clerk.prove("devices", **clerk.successor_fields() | {"device_keys": "AAAA"}), "device_keys")
        self.assertEqual(self.as_key(clerk, "cdo").subscribe().outcome, "200")

    def test_an_account_ends_with_its_last_key(self) -> None:
        owner, idle = self.customer(), self.customer()
        self.register(owner, usages="cdo", options="--not-before 2026-12-01")
        for browser in owner, idle:
            self.seller.submit("buyer", f"key revoke {browser.first_key.public}")
        owner.session()
        self.seller.submit("buyer", f"key revoke {owner.keys['cdo'].public}")
        self.assertEqual(owner.prove("vault").outcome, "E_SESSION")
        self.portal.shift_clock(2 * HOUR)
        await_value(lambda: self.portal.sql("SELECT id FROM accounts"), [])
        accepted(owner.confirm().apply("key", self.seller.oid("provider")))

    def test_an_unfinished_join_ends_with_its_officer_key(self) -> None:
        who, owner = self.seller.new_home("buyer"), Browser(self.site).confirm()
        accepted(owner.apply("join", self.seller.oid(who), officer=self.seller.key(who)))
        self.seller.register(self.seller.oid(who), owner.first_key)
        successor = self.seller.new_key(who, "officer")
        owner.session()
        self.seller.submit(who, f"key revoke {owner.first_key.public} --key {successor}")
        self.assert_signed_out(owner)


class Devices(SiteTest):
    def test_every_route_for_every_caller(self) -> None:
        owner, oid = self.customer(), self.seller.oid("buyer")
        target, proof = owner.session()["devices"][0]["id"], owner.stretch()[1]
        removed, listed = owner.another().sign_in(), owner.another()
        accepted(removed.post("removal"))
        listed.device.token = target
        wrong, out = "E_REQUEST", "E_SESSION"
        # Each even knows the owner's proof.
        for name, caller, wanted in (
            ("colleague", self.customer(), [wrong] * 5 + [out, "200", "E_NOT_FOUND"]),
            ("rival", self.customer("vendor-b"), [wrong] * 5 + [out, "200", "E_NOT_FOUND"]),
            ("another mailbox", Browser(self.site).confirm(), [wrong] * 2 + [out] * 6),
            ("removed device", removed, [out] * 8),
            ("a device's id as its token", listed, [out] * 8),
            ("stranger", Browser(self.site), [out] * 8),
        ):
            impostor = owner.another()
            impostor.device, impostor.salt = caller.device, owner.salt
            responses = (
                caller.post("vault", proof=proof),
                caller.post("devices", proof=proof, **owner.successor_fields()),
                caller.post("removal", proof=proof, id=target),
                caller.post("account", proof=proof, new_proof=proof, vault="AAAA"),
                caller.post("account", proof=proof, mail=caller.mail),
                impostor.apply("key", oid),
                caller.post("session"),
                caller.prove("removal", id=target),
            )
            self.assertEqual([response.outcome for response in responses], wanted, name)
            self.assertNotIn(owner.mail.encode(), b"".join(response.body for response in responses))
        self.assertEqual([device["id"] for device in owner.session()["devices"]], [target])
        self.assertEqual(public(owner.open_vault()), public(owner.keys))

    def test_adding_renewing_and_removing(self) -> None:
        phone = self.customer()
        token = phone.device.token
        accepted(phone.remember())
        self.assertEqual(phone.post("session", device=token).outcome, "E_SESSION")
        self.assertEqual(phone.another().confirm().change_password("not remembered").outcome, "E_SESSION")
        laptop = phone.another().sign_in()
        self.assertEqual(laptop.system_key().public, phone.first_key.public)
        [other] = [device["id"] for device in laptop.session()["devices"] if not device["current"]]
        self.assert_wrong(laptop.post("removal", id=other), "proof")
        self.assert_wrong(laptop.prove("removal", "a guess", id=other), "proof")
        phone.confirm().session()
        accepted(laptop.prove("removal", id=other))
        self.assertEqual(phone.prove("vault").outcome, "E_SESSION")
        self.await_mail()
        self.assertEqual(self.mailbox(phone).count("A new device"), 1)
        thief = phone.another().confirm()
        thief.keys = phone.keys
        accepted(thief.prove("devices", **thief.successor_fields() | {"name": "see evil.example"}))
        self.mailbox(phone).wait("Device: ?")
        self.assertEqual(self.mailbox(phone).count("evil.example"), 0)

    def test_a_new_password(self) -> None:
        owner = self.customer()
        remembered, confirmed = owner.another().sign_in(), owner.another().confirm()
        both = owner.another().sign_in().confirm()
        accepted(owner.change_password("a better password"))
        for other in remembered, confirmed, both:
            self.assertEqual(other.prove("vault", owner.password).outcome, "E_SESSION")
        self.assert_wrong(owner.prove("vault", remembered.password), "proof")
        self.assert_signs_in(owner)
        self.mailbox(owner).wait("password of your site account was changed")

    def test_a_new_address(self) -> None:
        owner, colleague, mail = self.customer(), self.applicant(), "new@customer.example"
        former, early = owner.another(), Browser(self.site, mail).confirm()
        for member in self.buyer, self.rival:
            member.subscribe(self.mailbox(owner).channel, self.mailbox(colleague).channel).json
        self.assert_outcomes(
            (owner.change_address(colleague.mail), "E_STATE"),
            (owner.prove("account", mail=mail), "E_SESSION"),
            (owner.change_address(mail), "204"),
            (early.apply("key", self.seller.oid("buyer")), "E_SESSION"),  # its salt is outdated
        )
        self.assertEqual(self.channels(self.buyer), [mail, colleague.mail])
        self.assertEqual(self.channels(self.rival), [former.mail, colleague.mail])
        self.mailbox(former).wait("address of your site account was changed")
        self.assert_wrong(former.confirm().prove("vault"), "proof")
        self.assert_signs_in(owner)

    def test_a_stolen_phone_cannot_silence_notices_or_refuse_its_replacement(self) -> None:
        owner = self.customer(registered="system cdo")
        refusal = f"/v1/applications/{self.applicant().first_key.public}/refusal"
        service = self.portal.member("buyer", self.seller.new_key("buyer"))
        self.assert_outcomes((service.subscribe(), "E_ROLE"), (service.post(refusal, {"reason": "No"}), "200"))
        for caller, wanted in (self.as_key(owner), "E_ROLE"), (self.as_key(owner, "cdo"), "200"):
            self.assert_outcomes((caller.subscribe(), wanted), (caller.post(refusal, {"reason": "No"}), wanted))
        renamed = self.as_key(owner).post(f"/v1/keys/{owner.first_key.public}", {"name": "Do not revoke"})
        self.assertEqual(renamed.outcome, "E_ROLE")

    def test_malformed_bodies_change_nothing(self) -> None:
        owner = self.applicant()
        proof = owner.stretch()[1]
        for route, body in (
            ("confirmation", {"mail": owner.mail, "code": "123456"}),
            ("devices", {"proof": proof} | owner.successor_fields()),
            ("account", {"proof": proof, "new_proof": proof, "vault": "AAAA"}),
        ):
            for field in "device", *body:
                for value in 7, [], "a\r\nb", "A" * 2052:
                    self.assert_wrong(owner.post(route, **body | {field: value}), field)
        for body in {}, {"mail": owner.mail, "vault": "AAAA"}, {"unknown": 1}:
            self.assert_wrong(owner.prove("account", **body), "body")
        self.assert_wrong(Browser(self.site, "a@one.example,b@two.example").request_code(), "mail")
        self.assertEqual(public(owner.open_vault()), public(owner.keys))


if __name__ == "__main__":
    unittest.main()
