#!/usr/bin/python3
"""Site accounts through kills, backups, erasure, and an upgrade from release 0.5.0."""
import contextlib
import http.client
import threading
import time
import unittest
from collections.abc import Callable, Iterator
from unittest import mock

from connector_market import await_value
from portal_market import new_oid
from portal_site import SiteTest, public
from site_client import Browser, accepted
from upgrade import NEWEST_RELEASE, unpack

KILLS = 12


class Accounts(SiteTest):
    def moments(self, request: Callable[[], object]) -> list[float]:
        """Delays that span such a request on this machine."""
        self.portal.restart()
        began = time.monotonic()
        accepted(request())
        return [(time.monotonic() - began) * 1.5 * step / KILLS for step in range(KILLS)]

    @contextlib.contextmanager
    def killed_after(self, seconds: float) -> Iterator[None]:
        killer = threading.Timer(seconds, self.portal.kill)
        killer.start()
        with contextlib.suppress(OSError, http.client.HTTPException):
            yield
        killer.join()
        self.portal.start()

    def stored(self) -> bytes:
        return b"".join(file.read_bytes() for file in self.portal.store.rglob("*") if file.is_file())

    def test_a_kill_while_joining_leaves_a_usable_account_or_none(self) -> None:
        first, *owners = (Browser(self.site).confirm() for _ in range(KILLS + 1))
        for owner, moment in zip(owners, self.moments(lambda: first.apply("join", new_oid()))):
            successor = owner.successor
            with self.killed_after(moment):
                accepted(owner.apply("join", new_oid()))
            if self.exchange.get(f"/v1/applications/{owner.first_key.public}").status != 200:
                self.assert_wrong(owner.prove("vault"), "proof")
                accepted(owner.apply("join", new_oid()))
            owner.device = successor
            self.assertEqual(owner.system_key().public, owner.keys["system"].public)
            self.assertEqual(public(owner.open_vault()), public(owner.keys))

    def test_a_kill_while_changing_the_password_leaves_one_that_works(self) -> None:
        owner = self.customer()
        for moment in self.moments(lambda: owner.change_password("the first change")):
            old, new = owner.password, f"changed after {moment}"
            with self.killed_after(moment):
                accepted(owner.change_password(new))
            [working] = [password for password in (old, new) if owner.prove("vault", password).status == 200]
            self.assertIn(working, (owner.password, new))
            owner.password = working
            self.assertEqual(public(owner.open_vault()), public(owner.keys))

    def test_an_application_that_fails_late_changes_no_account(self) -> None:
        owner = self.applicant()
        before = owner.session()["application"]
        self.reconfigure("site = true", reserve_mib=10**9)
        self.assertEqual(owner.apply("key", self.seller.oid("buyer")).outcome, "E_DISK_FULL")
        self.assertEqual(owner.session()["application"], before)

    def test_an_account_survives_an_unreachable_ledger(self) -> None:
        owner = self.customer()
        other = owner.another().sign_in()
        self.reconfigure("site = true", f'nodes = ["{self.new_portal().origin}"]')  # which never starts
        self.assert_outcomes((owner.post("session"), "E_UNAVAILABLE"), (other.post("removal"), "204"))
        self.reconfigure("site = true")
        self.assertEqual(len(owner.session()["devices"]), 1)

    def test_the_store_has_no_token_proof_or_former_vault(self) -> None:
        owner = self.customer()
        vault, stored = owner.prove("vault").json["vault"].encode(), self.stored()
        self.assertIn(vault, stored)
        self.assertFalse([secret for secret in self.secrets if len(secret) == 64 and secret.encode() in stored])
        accepted(owner.change_password("a better password"))
        await_value(lambda: vault in self.stored(), False)

    def test_a_restore_keeps_accounts_and_forgets_devices_and_codes(self) -> None:
        owner, applicant, backup = self.customer(), self.applicant(), self.seller.folder() / "backup"
        confirmed, code = owner.another().confirm(), owner.fetch_code()
        self.portal.command("backup", backup)
        owner.session()
        self.portal.stop()
        self.portal.store.rename(self.portal.home / "lost")
        self.portal.command("restore", backup)
        self.portal.start()
        self.assert_outcomes((owner.prove("vault"), "E_SESSION"), (confirmed.prove("vault"), "E_SESSION"))
        self.assert_wrong(owner.enter_code(code), "code")
        for browser in owner, applicant:
            self.assert_signs_in(browser)

    def test_erasing_a_person(self) -> None:
        former, colleague = self.customer(), self.customer()
        owner, pending = former.another("the second password"), former.another("the third password")
        accepted(owner.confirm().apply("key", self.seller.oid("buyer")))
        self.register(owner)
        self.buyer.subscribe(self.mailbox(owner).channel, self.mailbox(colleague).channel).json
        accepted(owner.change_address("moved@customer.example"))
        pending.mail = owner.mail
        accepted(pending.confirm().apply("key", self.seller.oid("buyer")))
        traces = owner.mail, owner.prove("vault").json["vault"], owner.session()["device_keys"]
        self.portal.command("erase", "--account", owner.mail.upper(), "--yes")
        self.assertFalse([trace for trace in traces if trace.encode() in self.stored()])
        for browser in owner, pending:
            self.assert_signed_out(browser)
        named = [key["public_key"] for key in self.buyer.get("/v1/keys").json["keys"]]
        self.assertCountEqual(named, public(colleague.keys).values())
        self.assertEqual(self.portal.sql("SELECT id FROM applications"), [(colleague.first_key.public,)])
        self.assertEqual(self.channels(self.buyer), [colleague.session()["mail"]])
        self.assertTrue(self.portal.refuses("erase", "--account", owner.mail, "--yes"))

    def test_erasing_an_application_or_organisation(self) -> None:
        owner, applicant, rival = self.customer(), self.applicant(), self.customer("vendor-b")
        for browser in owner, applicant:
            self.portal.command("erase", "--application", browser.first_key.public, "--yes")
        self.assertNotIn("application", owner.session())
        self.assert_signed_out(applicant)
        self.portal.command("erase", "--organisation", self.seller.oid("buyer"), "--yes")
        self.assert_signed_out(owner)
        self.assertNotIn(owner.mail.encode(), self.stored())
        rival.session()

    @unittest.skipUnless(NEWEST_RELEASE.exists(), "release 0.5.0 is not beside the source directory")
    def test_the_store_of_0_5_0_continues(self) -> None:
        self.portal.stop()
        self.portal.store.rename(self.portal.home / "unused")
        with mock.patch("portal_market.circula", unpack(NEWEST_RELEASE, self.seller.folder())):
            self.reconfigure("site = true")
        digest, owner = self.buyer.upload(b"terms").json["digest"], self.customer()
        application = self.portal.applicant().apply("join", new_oid()).json

        self.reconfigure("site = true")
        self.assertIn(application, self.exchange.get("/v1/applications").json["applications"])
        self.assertEqual(self.buyer.download(digest).body, b"terms")
        self.assertEqual(public(owner.open_vault()), public(owner.keys))


if __name__ == "__main__":
    unittest.main()
