#!/usr/bin/python3
"""Nothing acknowledged is lost in kills, on a full disk or in a backup; and what is erased leaves no trace.

CIRCULA_PORTAL_SEED selects the moments of the kills (default 1).
"""
import contextlib
import fcntl
import http.client
import itertools
import json
import os
import random
import socket
import sqlite3
import subprocess
import threading
import time
import unittest
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from connector_market import ENVIRONMENT, await_value, base64url, sha256
from one_node import circula, eventually
from portal_mail import Mailbox, MailTest
from portal_market import REPEAT, Caller, Portal, Response, digest_of, new_oid

MEMBERS = "buyer", "vendor-b", "merchant", "broker", "assessor", "department", "bank", "registrar"


class Load:
    """Uploads, messages and applications. Each is repeated until the portal acknowledges it, as a client would."""

    def __init__(self, portal: Portal, listing: str) -> None:
        self.portal, self.listing, self.ended = portal, listing, threading.Event()
        self.uploads: list[tuple[str, bytes]] = []
        self.messages: list[tuple[str, str]] = []
        self.applications: list[tuple[str, bytes]] = []

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        def repeat(step: Callable[[str], None]) -> None:
            for who in itertools.cycle(MEMBERS):
                step(who)
                if self.ended.wait(0.05):
                    return

        with ThreadPoolExecutor(3) as pool:
            workers = [pool.submit(repeat, step) for step in (self.upload, self.write, self.apply)]
            try:
                yield
            finally:
                self.ended.set()
        for worker in workers:
            worker.result()

    def is_acknowledged(self, send: Callable[[], Response]) -> bool:
        while not self.ended.is_set():
            with contextlib.suppress(OSError, http.client.HTTPException):
                outcome = send().outcome
                assert outcome in ("201", "E_QUOTA", "E_UNAVAILABLE"), outcome
                if outcome != "E_UNAVAILABLE":
                    return outcome == "201"
            time.sleep(0.02)
        return False

    def upload(self, who: str) -> None:
        content = os.urandom(200_000)
        if self.is_acknowledged(lambda: self.portal.member(who).upload(content)):
            self.uploads.append((who, content))

    def write(self, who: str) -> None:
        thread, nonce = f"{self.listing}.{self.portal.seller.oid(who)}", os.urandom(16).hex()
        if self.is_acknowledged(lambda: self.portal.member(who).write(thread, nonce, nonce=nonce)):
            self.messages.append((thread, nonce))

    def apply(self, _: str) -> None:
        applicant, oid, licence = self.portal.applicant(), new_oid(), os.urandom(20_000)
        form = applicant.application("join", oid, licence={"name": "licence.pdf", "data": base64url(licence)})
        if self.is_acknowledged(lambda: applicant.post("/v1/applications", form)):
            self.applications.append((form["keys"][0]["public_key"], licence))

    def counts(self) -> tuple[int, ...]:
        return len(self.uploads), len(self.messages), len(self.applications)

    def progress(self) -> None:
        before = self.counts()
        eventually("more is acknowledged", lambda: self.counts()[0] > before[0] and self.counts()[2] > before[2])

    def check(self, portal: Portal, counts: tuple[int, ...]) -> None:
        """The first `counts` acknowledged items are intact, and each message exists once."""
        exchange = portal.member("exchange-a")
        assert min(counts) > 0, counts
        for who, content in self.uploads[: counts[0]]:
            assert portal.member(who).download(digest_of(content)).body == content
        for thread, texts in itertools.groupby(sorted(self.messages[: counts[1]]), lambda message: message[0]):
            stored = [message["text"] for message in exchange.thread(thread)["messages"]]
            assert all(stored.count(text) == 1 for _, text in texts), thread
        for key, licence in self.applications[: counts[2]]:
            assert exchange.download(digest_of(licence), f"thread/{key}").body == licence
        for application in exchange.get("/v1/applications").json["applications"]:  # also the unacknowledged ones
            assert exchange.download(application["licence"]["digest"], f"thread/{application['id']}").status == 200
        assert all(sha256(path) == path.name for path in portal.store.glob("files/*") if path.is_file())


class Durability(MailTest):
    def test_kills_under_load(self) -> None:
        self.portal.start()
        seed = int(os.environ.get("CIRCULA_PORTAL_SEED", 1))
        moments, load, reviewer = (
            random.Random(seed),
            Load(self.portal, self.offer.listing),
            self.subscribe(self.exchange),
        )
        provider, orders = self.subscribe(self.provider), []
        with load.running():
            for kill in range(12):
                load.progress()
                orders.append(self.seller.order(self.offer))
                if kill % 4 == 0:  # between the server's acceptance of a mail and its reply
                    self.server.received = lambda _: self.portal.kill()
                    self.portal.await_exit()
                    self.server.received = lambda _: None
                else:
                    time.sleep(moments.random() / 2)
                self.portal.restart()
        load.check(self.portal, load.counts())
        links = [(reviewer, key) for key, _ in load.applications] + [(provider, order) for order in orders]
        for mailbox, link in links:
            eventually(f"a notice of {link}", lambda: mailbox.mails(link))
        for thread, _ in load.messages:
            provider.wait(thread)
        for mailbox, link in links:
            self.assertTrue(all(mail.subject.startswith(REPEAT) for mail in mailbox.mails(link)[1:]), link)
        self.assertTrue(any(mail.subject.startswith(REPEAT) for mail in self.server.mails))
        self.portal.stop()
        with contextlib.closing(sqlite3.connect(self.portal.store / "portal.sqlite")) as database:
            self.assertEqual(database.execute("PRAGMA integrity_check").fetchall(), [("ok",)])

    def test_a_backup_under_load_is_restored(self) -> None:
        self.portal.start()
        load, backup = Load(self.portal, self.offer.listing), self.seller.folder() / "backup"
        mailbox = self.subscribe(self.provider)
        self.buyer.post(f"/v1/keys/{self.buyer.key.public}", {"name": "Wu"})
        with load.running():
            for _ in range(5):
                load.progress()
            counts = load.counts()
            self.portal.command("backup", backup)
        self.assertEqual(backup.stat().st_mode & 0o077, 0)
        self.assertTrue(self.portal.refuses("restore", backup))  # the store is in use, and not empty
        self.portal.stop()
        self.assertTrue(self.portal.refuses("restore", backup))

        restored = self.new_portal()
        restored.configure(self.server.settings())
        restored.command("restore", backup)
        restored.start()
        load.check(restored, counts)
        self.assertIn(b"Wu", restored.member("buyer").get("/v1/keys").body)
        mailbox.wait(self.seller.order(self.offer))

    def test_damaged_files_are_reported_and_the_rest_is_copied(self) -> None:
        def copy(portal: Portal, command: str, *damaged: str) -> None:
            words = [circula, "portal", command, backup, "--json", "--home", portal.home]
            done = subprocess.run(words, env=ENVIRONMENT, capture_output=True, text=True)
            self.assertEqual(done.returncode, 4, done.stderr)
            self.assertCountEqual([Path(path).name for path in json.loads(done.stdout)["damaged"]], damaged)

        self.portal.start()
        intact, changed, unreadable, lost = (self.buyer.upload(b"%d" % n).json["digest"] for n in range(4))
        thread, backup = self.enquire().split("/")[-1], self.seller.folder() / "backup"
        files = self.portal.store / "files"
        for name in changed, unreadable:
            (files / name).unlink()
        (files / changed).write_bytes(b"x")
        (files / unreadable).mkdir()
        copy(self.portal, "backup", changed, unreadable)
        self.assertCountEqual(os.listdir(backup / "files"), [intact, lost])
        (backup / "files" / lost).unlink()
        restored = self.new_portal()
        for _ in "first", "another backup":
            copy(restored, "restore", changed, unreadable, lost)
        restored.start()
        self.assertTrue(restored.refuses("restore", backup))
        buyer = restored.member("buyer")
        self.assertEqual((buyer.download(intact).body, len(buyer.thread(thread)["messages"])), (b"0", 1))
        self.assert_outcomes(
            (buyer.download(lost), "E_UNAVAILABLE"), (buyer.upload(b"3"), "201"), (buyer.download(lost), "200")
        )

    def test_a_backup_links_the_documents_of_an_earlier_one(self) -> None:
        self.portal.start()
        first, second = self.seller.folder(), self.seller.folder()
        old = self.buyer.upload(b"old").json["digest"]
        self.portal.command("backup", first)
        new = self.buyer.upload(b"new").json["digest"]
        self.portal.command("backup", second, "--reuse", first)
        self.assertTrue((first / "files" / old).samefile(second / "files" / old))
        self.assertEqual((second / "files" / new).read_bytes(), b"new")

    def test_it_is_not_ready_without_its_store(self) -> None:
        def await_readiness(status: int) -> None:
            await_value(lambda: self.portal.stranger.get("/readyz").status, status)

        self.portal.start()
        await_readiness(200)
        moved = self.portal.store.rename(self.portal.home / "moved")
        self.assertEqual(self.buyer.write(f"request.{self.seller.oid('buyer')}", "Lost").outcome, "E_STORAGE_FAILED")
        await_readiness(503)
        moved.rename(self.portal.store)
        await_readiness(200)

    def test_only_one_process_writes_at_a_time(self) -> None:
        self.portal.start()
        digest = self.buyer.upload(b"paper").json["digest"]
        self.portal.stop()
        with open(self.portal.store / "write.lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            self.assertTrue(self.portal.refuses("erase", "--document", digest, "--yes"))
        self.portal.command("erase", "--document", digest, "--yes")

    def test_a_full_disk(self) -> None:
        self.portal.store.mkdir()
        if subprocess.run(["mount", "-t", "tmpfs", "-o", "size=16m,mode=700", "tmpfs", self.portal.store]).returncode:
            self.skipTest("this system does not let the test mount a small filesystem")
        self.addCleanup(subprocess.run, ["umount", "--lazy", self.portal.store], check=True)
        self.portal.configure(self.server.settings(), reserve_mib=5)
        self.portal.start()
        mailbox, filler = self.subscribe(self.provider), self.portal.store / "filler"
        digest, enquiry = self.buyer.upload(b"before").json["digest"], self.enquire("first").split("/")[-1]
        self.assert_outcomes(
            (self.buyer.upload(bytes(12 << 20)), "E_DISK_FULL"),
            (self.portal.applicant().apply("join", new_oid()), "201"),
        )
        filler.write_bytes(bytes(7 << 20))
        self.assert_outcomes(
            (self.portal.applicant().apply("join", new_oid()), "E_DISK_FULL"), (self.buyer.upload(b"last"), "201")
        )
        filler.write_bytes(bytes(12 << 20))
        self.assert_outcomes((self.buyer.upload(b"late"), "E_DISK_FULL"), (self.buyer.write(enquiry, "second"), "201"))
        with contextlib.suppress(OSError), open(filler, "ab", buffering=0) as file:
            while True:
                file.write(bytes(4096))
        texts = ["first", "second"]
        while (response := self.buyer.write(enquiry, text := os.urandom(2000).hex())).status == 201:
            texts.append(text)
        self.assertEqual(response.outcome, "E_DISK_FULL")
        order = self.seller.order(self.offer)
        self.assertEqual(self.buyer.download(digest).body, b"before")
        self.assertEqual([message["text"] for message in self.provider.thread(enquiry)["messages"]], texts)

        filler.unlink()
        mailbox.wait(order)
        self.buyer.upload(b"after").json
        self.portal.restart()
        self.assertEqual([message["text"] for message in self.provider.thread(enquiry)["messages"]], texts)
        self.assertTrue(all(mail.subject.startswith(REPEAT) for mail in mailbox.mails("/#/settings")[1:]))

    def test_a_store_that_it_must_not_use_is_refused_and_unchanged(self) -> None:
        self.portal.start()
        self.buyer.upload(b"private").json
        self.assertEqual(self.portal.store.stat().st_mode & 0o077, 0)
        second = self.new_portal()
        second.configure(f'store = "{self.portal.store}"')
        self.assertTrue(second.refuses("run"))  # it is in use
        self.portal.stop()
        foreign = self.new_portal("department")
        foreign.configure(f'store = "{self.portal.store}"')
        self.assertTrue(foreign.refuses("run"))

        path = self.portal.store / "portal.sqlite"
        with contextlib.closing(sqlite3.connect(path)) as database:
            [(version,)] = database.execute("PRAGMA user_version")
            database.execute(f"PRAGMA user_version = {version + 1}")
        newer = path.read_bytes()
        for words in ["run"], ["erase", "--document", digest_of(b"private"), "--yes"]:
            self.assertTrue(self.portal.refuses(*words))
        self.assertEqual(path.read_bytes(), newer)


class Erasure(MailTest):
    """While the portal runs."""

    def setUp(self) -> None:
        super().setUp()
        self.portal.start()
        self.secret = os.urandom(12).hex()
        self.enquiry = self.enquire("Kept").split("/")[-1]

    def traces(self) -> list[Path]:
        files = [path for path in self.portal.home.rglob("*") if path.is_file()]
        return [path for path in files if self.secret.encode() in path.read_bytes()]

    def erase(self, *words: str) -> None:
        self.assertTrue(self.portal.refuses("erase", *words))  # without --yes
        self.assertTrue(self.traces())
        self.portal.command("erase", *words, "--yes")
        self.assertEqual(self.traces(), [])
        self.assertEqual(self.provider.thread(self.enquiry)["messages"][0]["text"], "Kept")

    def test_a_document(self) -> None:
        for member in self.rival, self.buyer:
            digest = member.upload(self.secret.encode(), f"{self.secret}.pdf").json["digest"]
        self.buyer.write(self.enquiry, document=digest).json
        self.erase("--document", digest)
        self.assertEqual(
            self.provider.thread(self.enquiry)["messages"][1]["document"], {"digest": digest, "status": "erased"}
        )
        self.assert_outcomes(
            (self.provider.download(digest, f"thread/{self.enquiry}"), "E_NOT_FOUND"),
            (self.buyer.upload(self.secret.encode()), "E_STATE"),
        )
        self.assertEqual(self.traces(), [])

    def test_a_thread_with_its_attachments(self) -> None:
        order = self.seller.order(self.offer)
        digest = self.buyer.upload(self.secret.encode(), f"{self.secret}.pdf").json["digest"]
        self.buyer.write(order, self.secret * 160, document=digest).json
        self.provider.write(order, self.secret, offer_minor="5").json
        self.erase("--thread", order)
        thread = self.provider.thread(order)
        self.assertTrue(all(message.get("erased") for message in thread["messages"]))
        self.assertNotIn("offer", thread)
        self.buyer.write(order, "Later").json

    def erasure(self, *words: str) -> dict[str, Any]:
        return json.loads(self.portal.command("erase", *words, "--yes", "--json").splitlines()[0])

    def test_documents_that_are_disclosed_elsewhere_are_kept(self) -> None:
        text, evidence, draft, shared, copied = files = [self.seller.document() for _ in range(5)]
        for file in files:
            member = self.provider if file == draft else self.buyer
            member.write(self.enquiry, document=member.upload(file).json["digest"]).json
        contract = self.seller.delivered_contract(self.offer, text)
        self.buyer.write(contract, document=sha256(shared)).json
        request = self.seller.request_signatures("provider", self.seller.contract_draft(self.offer, draft))
        self.seller.submit("regulator", "attest credential @department --for department --document", copied)
        kept = {
            sha256(text): f"contract/{contract}",
            sha256(evidence): f"dispute/{self.seller.dispute(contract, evidence)}",
            sha256(draft): f"approval/{request}",
            sha256(shared): f"thread/{contract}",
        }
        self.assertCountEqual([one["digest"] for one in self.erasure("--thread", self.enquiry)["kept"]], kept)
        self.assertEqual(self.exchange.documents(f"thread/{self.enquiry}"), {})
        self.assertCountEqual(os.listdir(self.portal.store / "files"), kept)
        self.erasure("--organisation", self.seller.oid("buyer"))
        self.assertEqual([self.exchange.download(*pair).status for pair in kept.items()], [200, 200, 200, 404])

    def test_without_a_node_the_command_fails_and_the_portal_erases_the_attachments(self) -> None:
        order, digest = self.seller.order(self.offer), self.buyer.upload(self.secret.encode()).json["digest"]
        self.buyer.write(order, self.secret, document=digest).json
        with socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            self.portal.configure(f'nodes = ["http://127.0.0.1:{closed.getsockname()[1]}"]')
            self.assertTrue(self.portal.refuses("erase", "--thread", order, "--yes"))
        self.assertNotIn(digest, f"{self.provider.thread(order)} {self.provider.documents(f'thread/{order}')}")
        self.portal.configure()
        eventually("the portal has erased the attachment", lambda: not self.traces())

    def test_copies_in_the_unused_space_of_pages(self) -> None:
        def leave_a_copy() -> None:
            """As SQLite sometimes does when it moves a row to another page."""
            self.portal.stop()
            with contextlib.closing(sqlite3.connect(self.portal.store / "portal.sqlite")) as database:
                row = f"INSERT INTO erased VALUES ('{self.secret * 2}')"
                database.executescript(f"PRAGMA secure_delete = OFF; {row}; DELETE FROM erased")
            self.portal.start()
            self.assertTrue(self.traces())

        self.portal.await_idle()
        leave_a_copy()
        self.erase("--application", self.apply()[0].key.public)
        leave_a_copy()
        applicant, _ = self.apply()
        applicant.ask("DELETE", f"/v1/applications/{applicant.key.public}")
        await_value(self.traces, [])

    def apply(self) -> tuple[Caller, str]:
        applicant, oid = self.portal.applicant(), new_oid()
        contact = {"name": self.secret, "email": f"{self.secret}@applicant.example"}
        licence = {"name": f"{self.secret}.pdf", "data": base64url(self.secret.encode())}
        keys = [self.portal.key_entry(applicant.key, oid, "officer", self.secret)]
        key = applicant.apply("join", oid, contact=contact, licence=licence, keys=keys).json["id"]
        applicant.write(key, self.secret).json
        self.exchange.write(key, self.secret).json
        Mailbox(self.server, contact["email"]).wait("/#/join")
        return applicant, oid

    def test_an_application(self) -> None:
        self.erase("--application", self.apply()[0].key.public)
        self.assertEqual(self.exchange.get("/v1/applications").json["applications"], [])

    def test_a_withdrawn_application(self) -> None:
        applicant, _ = self.apply()
        self.assertEqual(applicant.ask("DELETE", f"/v1/applications/{applicant.key.public}").outcome, "204")
        self.assertEqual(self.traces(), [])

    def test_an_organisation(self) -> None:
        member, oid = self.apply()
        self.seller.register(oid, member.key)
        member.upload(self.secret.encode() * 2, self.secret).json
        shared = self.buyer.upload(b"both have it").json["digest"]
        member.upload(b"both have it", self.secret).json
        member.write(f"{self.offer.listing}.{oid}", self.secret).json
        member.post("/v1/invoice-details", {"name": self.secret, "taxpayer_number": oid, "kind": "ordinary"}).json
        self.server.stop()
        self.provider.write(f"{self.offer.listing}.{oid}", "Its notice waits").json
        eventually("its channel fails", lambda: any(member.channel_errors()))
        member.subscribe(Mailbox(self.server).channel).json  # the removed address waits to be told
        self.erase("--organisation", oid)
        self.assertEqual(self.buyer.download(shared).body, b"both have it")
        self.assertEqual(member.channel_errors(), [])

    def test_something_unknown(self) -> None:
        for words in (
            ("--thread", "or-" + "0" * 26),
            ("--application", "0" * 64),
            ("--document", "../portal.sqlite"),
            (),
        ):
            with self.subTest(words):
                self.assertTrue(self.portal.refuses("erase", *words, "--yes"))


if __name__ == "__main__":
    unittest.main()
