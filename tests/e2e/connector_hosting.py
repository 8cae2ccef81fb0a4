#!/usr/bin/env python3
"""An exchange's connector keeps and delivers the folders of sellers that have no server."""
import os
import shutil
import time
import unittest

from connector_market import await_value
from folder_market import (
    MIB,
    HostingTest,
    Reader,
    call,
    claims_of,
    digest_of,
    json_of,
    read_tree,
    refusal,
    statement_after,
    write_tree,
)

FIRST, SECOND = {"a.csv": b"first", "empty": b""}, {"a.csv": b"first", "empty": b"", "目录/b.csv": b"second"}


class Deliveries(HostingTest):
    def test_one_upload_serves_every_order_and_a_later_one_is_the_next_revision(self) -> None:
        offer, file = self.seller.offer(), self.seller.file("buses.csv", os.urandom(9 * MIB))  # two parts
        self.connector.start()
        call(self.provider, "connector", "publish", file, "--for", offer.product, "--to", self.origin)
        self.grant_mandate(offer.product)
        early = [self.seller.contract(offer) for _ in range(2)]
        for contract in early:
            self.assertTrue(self.downloaded(contract) == {file.name: file.read_bytes()})
        self.assertEqual(self.publish(SECOND, offer.product, "--allow-shrink")["revision"], 2)
        self.assertTrue(self.publish(SECOND, offer.product)["unchanged"])
        self.update(self.seller.contract(offer), copy := self.seller.folder())
        self.assertEqual((read_tree(copy), self.verified(copy)), (SECOND, (2, True)))
        self.assertEqual(self.reader(early[0]).readable(), (1, 1))
        self.seller.command("regulator", "audit")

    def test_the_hosts_key_delivers_only_under_a_mandate_for_the_product(self) -> None:
        offer, delivered, reader = self.sell_folder(FIRST)
        other = self.seller.offer()
        self.publish(FIRST, other.product)
        uncovered = self.seller.contract(other)
        self.connector.await_problem("refused", uncovered)
        [key] = self.connector.home.glob("keys/*.pem")
        agency = f"--key {key.stem} --on-behalf {self.seller.oid('provider')} --mandate {self.mandate} --yes"
        starting = f"submit delivery start {uncovered} --provider-process host --consumer-process folder {agency}"
        self.assertRegex(refusal(self.connector.home, *starting.split()), "^E_DELEGATION ")

        self.market.submit("provider", "delegate", "revoke", self.mandate)
        later = self.seller.contract(offer)
        self.connector.await_problem("refused", later)
        for contract in uncovered, later:
            self.assertEqual(self.seller.status(contract), "funded")
            self.assertIn(contract, self.market.text("provider", "tasks", "--json"))
            self.assertEqual(self.reader(contract).get(1, "a.csv").outcome, "403 E_NOT_DELIVERED")
        self.connector.restart()
        self.assertEqual((reader.tree(1), self.downloaded(delivered)), (FIRST, FIRST))
        self.grant_mandate(offer.product)
        self.assertEqual(self.downloaded(later), FIRST)

    def test_a_restored_host_names_the_listings_that_it_cannot_serve(self) -> None:
        self.connector.start()
        self.uploader().upload(b"awaits its product")
        call(self.connector.home, "connector", "backup", backup := self.seller.folder())
        offer = self.seller.offer()
        self.publish({"a.csv": b"1"}, offer.product)
        self.grant_mandate(offer.product)
        self.connector.stop()
        shutil.rmtree(self.connector.store)
        call(self.connector.home, "connector", "restore", backup)
        self.connector.start()

        def missing() -> list[str]:
            return [one["listing"] for one in json_of(self.connector.get("/v1/missing"))["listings"]]

        self.connector.await_problem("no_file", offer.listing)
        self.assertIn(offer.listing, missing())
        self.assertEqual(self.uploader().missing(b"awaits its product"), {})
        self.publish({"a.csv": b"1"}, offer.product)
        self.assertNotIn(offer.listing, missing())

    def test_a_file_that_the_host_substitutes_fails_the_download(self) -> None:
        _, contract, reader = self.sell_folder(FIRST)
        self.assertEqual(reader.tree(1), FIRST)
        self.substitute(b"first", b"false")
        self.assertRegex(self.refused_update(contract, copy := self.seller.folder()), "^E_PROOF ")
        self.assertEqual(read_tree(copy), {})
        self.assertNotIn("acknowledged", self.market.text("buyer", "history", contract, "--json"))


class Related(HostingTest):
    """Each subclass has a chain of its own, because the relation stays."""

    def funded_after_relating(self, member: str) -> tuple[str, Reader]:
        offer, _, reader = self.sell_folder(FIRST)
        contract = self.seller.contract(offer, funded=False)
        self.market.agree([member, "exchange-a"], "org", "update", "--parent", "@exchange-a")
        self.seller.fund(contract)
        return contract, reader


class RelatedBuyer(Related):
    def test_the_seller_keeps_the_delivery(self) -> None:
        contract, reader = self.funded_after_relating("buyer")
        self.connector.await_problem("refused", contract)
        self.assertEqual(self.seller.status(contract), "funded")
        self.assertIn(contract, self.market.text("provider", "tasks", "--json"))
        self.assertEqual(reader.tree(1), FIRST)


class RelatedArbitrator(Related):
    def test_the_host_delivers(self) -> None:
        contract, _ = self.funded_after_relating("arbitrator")
        self.seller.await_status(contract, "delivered")


class Uploads(HostingTest):
    product: str

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        cls.product = cls.seller.offer().product  # each test has a new store

    def setUp(self) -> None:
        super().setUp()
        self.connector.start()

    def refused(self, tree: dict[str, bytes], target: str, *options: object) -> str:
        return refusal(self.provider, *self.publish_words(tree, target, *options))

    def test_an_upload_resumes_after_a_kill_and_before_its_product_exists(self) -> None:
        content, early = os.urandom(3000), self.uploader()
        self.assertEqual(early.missing(content), {digest_of(content): 0})
        self.assertEqual(json_of(early.send(content, 0, content[:1000]))["offset"], 1000)
        self.connector.restart()
        self.assertEqual(early.missing(content), {digest_of(content): 1000})
        for offset in 0, 999, 2000:
            self.assertEqual(early.send(content, offset, content[offset:]).outcome, "409 E_CONFLICT")
        self.assertIn(early.send(content, 1000, content[1000:] + b"excess").status, (400, 422))
        self.assertEqual(self.publish({"a.bin": content}, self.product)["revision"], 1)
        self.assertEqual(self.stored(f"files/{digest_of(content)}").read_bytes(), content)

        early.announce(b"right")
        early.send(b"right", 0, b"wr")
        self.assertEqual(early.send(b"right", 2, b"ght").outcome, "422 E_DIGEST")
        self.assertEqual(early.missing(b"right", content), {digest_of(b"right"): 0})

    def test_abandoned_uploads_expire(self) -> None:
        seller, ages = self.uploader(), {b"unfinished": 8, b"paused": 6, b"unused": 91, b"registering": 89}
        for content, days in ages.items():
            json_of(seller.send(content, 0, content if days > 30 else content[:2]))
            [file] = self.stored("uploads").glob(f"{digest_of(content)}*")
            os.utime(file, (time.time() - days * 86400,) * 2)
        self.connector.restart()
        offsets = {b"unfinished": 0, b"paused": 2, b"unused": 0}
        await_value(lambda: seller.missing(*ages), {digest_of(content): at for content, at in offsets.items()})

    def test_a_revision_must_continue_the_chain_and_match_its_files(self) -> None:
        seller = self.uploader(self.product)
        self.publish(FIRST, self.product)
        self.assertGreaterEqual(seller.commit(seller.statement(SECOND), SECOND).status, 400)  # a file is missing
        seller.upload(b"second")
        now_s, outside = int(seller.state()["time_s"]), SECOND | {"../b.csv": b"second"}
        for name, statement, tree in (
            ("another list", seller.statement(FIRST), SECOND),
            ("a path outside", seller.statement(outside), outside),
            ("no file", seller.statement({}), {}),
            ("another count", seller.statement(SECOND, files=2), SECOND),
            ("another size", seller.statement(SECOND, bytes=1), SECOND),
            ("a gap", seller.statement(SECOND, n=3), SECOND),
            ("a fork", seller.statement(SECOND, previous="00" * 32), SECOND),
            ("a later time", seller.statement(SECOND, iat=now_s + 301), SECOND),
            ("an earlier time", seller.statement(SECOND, iat=now_s - 1), SECOND),
            ("another chain", seller.statement(SECOND, aud="00" * 32), SECOND),
            ("another product", seller.statement(SECOND, sub="pd-" + "0" * 26), SECOND),
            ("another version", seller.statement(SECOND, version=2), SECOND),
        ):
            with self.subTest(name):
                self.assertIn(seller.commit(statement, tree).status, range(400, 500))
        self.assertEqual(self.listed(), {self.product: 1})
        winner, loser = seller.statement(SECOND), seller.statement(SECOND)
        self.assertEqual([json_of(seller.commit(winner, SECOND))["revision"] for _ in range(2)], [2, 2])
        self.assertEqual(seller.commit(loser, SECOND).outcome, "409 E_CONFLICT")
        self.assertEqual(seller.state()["statement"].encode(), winner)

    def test_a_seller_does_not_continue_a_statement_that_its_host_has_signed(self) -> None:
        self.publish(FIRST, self.product)
        forger = self.uploader(self.product)
        forger.signer = self.seller.key_file("exchange-a", "cdo")
        forged = forger.statement(FIRST)
        self.assertIn(forger.commit(forged, FIRST).status, range(400, 500))
        self.connector.stop()
        revisions = self.stored(f"revisions/{self.product}/1")
        write_tree(revisions, read_tree(revisions) | {"2.files": (revisions / "1.files").read_bytes(), "2.jwt": forged})
        self.connector.start()
        self.assertEqual(forger.state()["statement"].encode(), forged)
        self.assertRegex(self.refused(SECOND, self.product), "^E_PROOF ")

    def test_one_seller_can_neither_detect_nor_use_nor_replace_the_files_of_another(self) -> None:
        self.publish(FIRST, self.product)
        owner, rival = self.uploader(self.product), self.uploader(who="vendor-b")
        owner.announce(b"unfinished")
        json_of(owner.send(b"unfinished", 0, b"unf"))
        contents = b"first", b"unfinished", b"nobody's"
        self.assertEqual(rival.missing(*contents), dict.fromkeys(map(digest_of, contents), 0))
        self.assertEqual(rival.state()["used_bytes"], 0)
        self.assertEqual(rival.send(b"first", 0, b"false").outcome, "422 E_DIGEST")
        self.assertEqual(rival.send(b"unfinished", 3, b"inished").outcome, "409 E_CONFLICT")
        rival.upload(b"the rival's")
        borrowed = FIRST | {"b.csv": b"the rival's"}
        self.assertIn(owner.commit(owner.statement(borrowed), borrowed).status, range(400, 500))

        for intruder in self.uploader(self.product, "vendor-b"), self.uploader(self.seller.oid("provider"), "vendor-b"):
            replies = [
                intruder.ask("GET", "/v1/revisions"),
                intruder.announce(b"first"),
                intruder.commit(owner.statement(FIRST), FIRST),
                intruder.ask("DELETE", "/v1/revisions?version=1&before=2"),
            ]
            self.assertEqual([reply.status for reply in replies], [403] * 4)
        self.assertEqual(self.stored(f"files/{digest_of(b'first')}").read_bytes(), b"first")
        self.assertEqual(owner.missing(b"unfinished"), {digest_of(b"unfinished"): 3})

    def test_each_seller_has_a_quota_which_the_exchange_sees(self) -> None:
        provider, vendor = self.seller.oid("provider"), self.seller.oid("vendor-b")
        limits = "quota_mib = 3", "file_mib = 2", f'quotas = {{ "{vendor}" = 1 }}'
        self.connector.configure("[hosting]", "enabled = true", *limits)
        self.connector.restart()
        self.assertRegex(self.refused({"a": bytes(2 * MIB + 1)}, self.product), "^E_LIMIT ")
        self.assertRegex(self.refused({"a": bytes(2 * MIB), "b": bytes(MIB + 1)}, self.product), "^E_LIMIT ")
        self.assertEqual(read_tree(self.stored()), {})
        self.publish({"a": bytes(2 * MIB), "copy": bytes(2 * MIB)}, self.product)
        replacement = {"a": bytes(MIB), "b": os.urandom(MIB)}
        self.assertRegex(self.refused(replacement, self.product), "^E_LIMIT ")

        small = self.uploader(who="vendor-b")
        tiny = [b"%d" % n for n in range(MIB // 4096 + 1)]
        self.assertEqual(small.announce(*tiny).outcome, "422 E_LIMIT")
        self.assertEqual(small.send(bytes(MIB + 1), 0, b"\0").outcome, "422 E_LIMIT")  # without an announcement
        small.upload(tiny[0])
        self.assertEqual([small.state()[name] for name in ("quota_bytes", "used_bytes")], [MIB, 4096])
        sellers = {one["seller"]: one for one in call(self.connector.home, "connector", "list")["sellers"]}
        with_documents = self.uploader().state()["used_bytes"]
        self.assertIn(with_documents, range(2 * MIB, 2 * MIB + 20_000))
        for seller, used, quota in (provider, with_documents, 3 * MIB), (vendor, 4096, MIB):
            self.assertEqual(sellers[seller], {"seller": seller, "used_bytes": str(used), "quota_bytes": str(quota)})
            await_value(lambda: self.connector.metric(f'hosted_bytes{{seller="{seller}"}}'), used)

        self.publish({"a": b"small"}, self.product, "--allow-shrink")
        pruning = "connector", "prune", "--for", self.product, "--before", 2, "--to", self.origin, "--yes"
        self.assertEqual(int(call(self.provider, *pruning)["size_bytes"]), 2 * MIB)
        self.assertEqual(self.publish(replacement, self.product)["revision"], 3)

    def test_a_system_key_publishes_only_while_an_executive_key_names_it(self) -> None:
        nightly, other = self.seller.new_key("provider"), self.seller.new_key("provider")
        self.publish(FIRST, self.product)
        self.assertRegex(self.refused(SECOND, self.product, "--key", nightly), "^E_ROLE ")
        self.assertEqual(self.publish(FIRST, self.product, "--publisher", nightly)["revision"], 2)
        for n, tree in (3, SECOND), (4, FIRST | {"c.csv": b"third"}):
            self.assertEqual(self.publish(tree, self.product, "--key", nightly)["revision"], n)

        named, other_key = (
            self.uploader(self.product, key=nightly),
            self.seller.key_file("provider", other).public.hex(),
        )
        self.assertEqual(claims_of(named.state()["statement"].encode())["publisher"], named.signer.public.hex())
        self.assertEqual(named.commit(named.statement(SECOND, publisher=other_key), SECOND).outcome, "403 E_ROLE")
        self.assertEqual(named.ask("DELETE", "/v1/revisions?version=1&before=2").outcome, "403 E_ROLE")
        for stranger in self.uploader(key=nightly), self.uploader(self.product, key=other):
            self.assertEqual(stranger.announce(b"data").outcome, "403 E_ROLE")
        self.publish(SECOND, self.product, "--publisher", other_key)
        await_value(lambda: named.announce(b"data").outcome, "403 E_ROLE")
        self.assertEqual(self.publish(FIRST | {"c.csv": b"third"}, self.product, "--key", other)["revision"], 6)

    def test_only_a_token_for_publishing_at_this_host_is_accepted(self) -> None:
        for claims in {"scope": "access"}, {"host": "https://host.example"}, {"exp": int(time.time()) + 7200}:
            self.assertEqual(self.uploader(self.product, **claims).outcome(), "401 E_SESSION", claims)
        self.assertEqual(self.uploader(self.product, key="finance").outcome(), "403 E_ROLE")
        seller = self.uploader(self.product)
        self.assertEqual((seller.outcome(), self.connector.access(seller.token)), ("200", "401 E_SESSION"))
        self.connector.configure()
        self.connector.restart()
        self.assertIn(seller.announce(b"data").status, (403, 404))

    def test_personal_data_and_grade_5_are_not_hosted(self) -> None:
        for options, reason in (("--personal", "personal", "--grade", 3), "personal"), (("--grade", 5), "grade 5"):
            product = self.seller.product(self.seller.asset(*options))
            self.assertIn(reason, self.refused(FIRST, product))
            self.assertEqual(read_tree(self.stored()), {})
            seller, now_s = self.uploader(product), self.uploader().state()["time_s"]
            statement = statement_after(b"", {"empty": b""}, seller.signer, **seller.claims, version=1, iat=now_s)
            self.assertEqual(seller.commit(statement, {"empty": b""}).outcome, "422 E_TERMS")

    def test_a_freeze_a_suspension_and_a_revoked_key_stop_uploads(self) -> None:
        key, content = self.seller.new_key("provider", "cdo"), os.urandom(100_000)
        seller, offset = self.uploader(self.product, key=key), 0
        statement = seller.statement(FIRST)
        seller.upload(*FIRST.values())

        def send_byte() -> str:
            nonlocal offset
            reply = seller.send(content, offset, content[offset : offset + 1])
            offset += reply.status == 200
            return reply.outcome.split()[-1]

        def await_stop(code: str) -> None:
            await_value(send_byte, code)
            self.assertEqual(seller.commit(statement, FIRST).headers["Circula-Code"], code)

        await_value(send_byte, "200")
        order = self.seller.freeze(self.product)
        try:
            await_stop("E_FROZEN")
        finally:
            self.seller.unfreeze(order)
        await_value(send_byte, "200")
        self.market.submit("regulator", "org", "suspend", "@provider", "--reason", "inquiry")
        try:
            await_stop("E_ORG_SUSPENDED")
        finally:
            self.market.submit("regulator", "org", "reinstate", "@provider")
        await_value(send_byte, "200")
        self.market.submit("provider", "key", "revoke", seller.signer.public.hex())
        await_stop("E_KEY_REVOKED")

    def test_a_full_disk_refuses_uploads_until_there_is_space(self) -> None:
        self.connector.stop()
        self.use_small_disk(self.connector.store, 4)
        self.connector.start()
        self.publish(FIRST, self.product)
        filler, larger = self.connector.store / "filler", FIRST | {"large.bin": os.urandom(2 * MIB)}
        filler.write_bytes(bytes(3 * MIB))
        seller, content = self.uploader(self.product), larger["large.bin"]
        seller.state()
        reply = seller.send(content, 0, content)
        self.assertEqual(reply.outcome, "503 E_DISK_FULL")
        self.assertNotIn(str(self.connector.store), reply.body.decode())
        self.assertEqual(self.listed(), {self.product: 1})
        filler.unlink()
        self.assertEqual(self.publish(larger, self.product)["revision"], 2)
        self.assertTrue(self.stored(f"files/{digest_of(content)}").read_bytes() == content)


if __name__ == "__main__":
    unittest.main()
