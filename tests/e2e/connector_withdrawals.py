#!/usr/bin/python3
"""Taking back a folder's revisions and unused uploads, ordinary layouts, and the limits of large folders."""
import json
import os
import shutil
import time
import unittest

from connector_market import await_reset, await_value
from folder_market import LARGE, MIB, FolderTest, HostingTest, call, digest_of, json_of, read_tree, refusal, write_tree

TRIPS = {"trips.csv": b"trips"}
WRONG = TRIPS | {"hr/salaries.csv": b"confidential"}


class OwnStore(FolderTest):
    def withdraw(self, *words: object) -> list[int]:
        return call(self.connector.home, "connector", "withdraw", *words, "--yes")["revisions"]

    def test_every_revision_with_the_file_goes_and_the_buyers_copy_follows(self) -> None:
        asset, licence, reader = self.license_folder(TRIPS, WRONG, WRONG | {"large": bytes(LARGE)})
        self.update(licence, copy := self.seller.folder())
        running = reader.request(3, "large").getresponse()
        self.assertRegex(refusal(self.connector.home, "connector", "withdraw", "salaries.csv", "--yes"), "^E_NOT_FOUND")
        self.assertEqual(self.withdraw("hr/salaries.csv"), [2, 3])
        for revision, path in (2, "hr/salaries.csv"), (3, ".sha256sums"), (3, "hr/"):
            self.assertIn(b"was withdrawn", reader.get(revision, path).body)
        self.assertEqual(self.stored_digests(), {digest_of(b"trips")})
        await_value(lambda: reader.folder()["withdrawn"], [2, 3])
        await_reset(running)
        self.assertEqual(reader.tree("latest"), TRIPS)
        self.assertEqual(self.update(licence, copy)["withdrawn"], [2, 3])
        self.assertEqual((read_tree(copy), self.verified(copy)), (TRIPS, (1, False)))
        self.assertEqual(self.publish(TRIPS | {"new": b"1"}, asset)["revision"], 4)

    def test_a_rejected_withdrawal_is_replaced_and_only_a_decision_publishes_it_again(self) -> None:
        offer, contract, reader = self.sell_folder(WRONG)
        result = call(self.connector.home, "connector", "withdraw", "--revision", 1, "--yes")
        self.assertEqual([one["contract"] for one in result["delivered"]], [contract])
        await_value(lambda: reader.folder()["withdrawn"], [1])
        self.assertRegex(self.refused_update(contract, self.seller.folder()), "^E_NOT_FOUND revision 1 was withdrawn")
        self.connector.await_problem("unserved", contract)
        again = "connector", "publish", self.source, "--for", offer.product
        self.assertRegex(refusal(self.connector.home, *again), "^E_HAZARD .*was withdrawn")
        self.publish(TRIPS, offer.product)
        self.market.submit("buyer", "acceptance", "reject", contract, "--findings", self.seller.document())
        await_value(lambda: reader.readable(), (2, 2))
        self.withdraw("--revision", 2)
        self.assertEqual(call(self.connector.home, *again, "--accept-hazard", "withdrawn_data")["revision"], 3)

    def test_backups_and_restores_keep_a_revision_withdrawn(self) -> None:
        _, _, reader = self.license_folder(TRIPS, WRONG)
        before, after = self.seller.folder(), self.seller.folder()
        for backup in before, after:
            call(self.connector.home, "connector", "backup", backup)
        self.withdraw("--revision", 2)
        call(self.connector.home, "connector", "backup", after)
        self.assertNotIn(b"confidential", read_tree(after).values())
        self.connector.stop()
        lost = self.connector.store.rename(self.connector.home / "lost")
        self.assertEqual(call(self.connector.home, "connector", "restore", before, "--closures", lost)["closures"], 1)
        self.connector.start()
        self.assertEqual(reader.tree("latest"), TRIPS)

    def test_hidden_data_and_links_are_sold_but_not_credentials(self) -> None:
        asset, licence, _ = self.license_folder(TRIPS)
        zarr = {".zgroup": b"{}", "a/.zarray": b"{}", ".meta/b": b"1", "月报(1).csv": b"1", "月报（1）.csv": b"2"}
        write_tree(self.source, TRIPS | zarr | {".env": b"password", ".git/config": b"", "a/.DS_Store": b""})
        (self.source / "linked").symlink_to(self.seller.file("blob", b"blob"))
        words = "connector", "publish", self.source, "--for", asset
        self.assertRegex(refusal(self.connector.home, *words), "^E_FILE .*--follow-links")
        words += ("--follow-links",)
        self.assertRegex(refusal(self.connector.home, *words), "^E_HAZARD .*hidden files")
        published = call(self.connector.home, *words, "--accept-hazard", "hidden_files")
        self.assertEqual(published["skipped"], [".env", ".git", "a/.DS_Store"])
        (self.source / ".zattrs").write_bytes(b"{}")
        call(self.connector.home, *words)
        await_value(lambda: self.update(licence, self.seller.folder())["revision"], 3)
        self.update(licence, copy := self.seller.folder())
        received = {path: data for path, data in read_tree(copy, True).items() if not path.startswith(".circula/")}
        self.assertEqual(received, TRIPS | zarr | {"linked": b"blob", ".zattrs": b"{}"})
        (self.source / "directory").symlink_to(copy)
        self.assertRegex(refusal(self.connector.home, *words), "^E_FILE ")

    def test_a_system_key_revokes_only_its_own_tokens(self) -> None:
        _, contract, reader = self.sell_folder(TRIPS)
        phone, other = self.seller.new_key("buyer"), self.seller.new_key("buyer")
        own, foreign = (self.seller.token(contract, key=key) for key in (phone, other))
        named = self.seller.token(contract, jti="ab" * 16, name="Production")
        json_of(self.connector.get("/v1/keys", named, "POST"))
        managing = self.seller.token(contract, key=phone, scope="keys", exp=int(time.time()) + 120)
        self.assertEqual(self.connector.get(f"/v1/keys/{'ab' * 16}", managing, "DELETE").outcome, "403 E_ROLE")
        self.assertTrue(call(self.buyer, "token", contract, "--revoke-before", "now", "--key", phone)["own_only"])
        self.connector.restart()
        tokens = own, foreign, reader.token, named
        self.assertEqual([self.connector.access(token) for token in tokens], ["401 E_SESSION", "200", "200", "200"])
        self.assertFalse(call(self.buyer, "token", contract, "--revoke-before", "now")["own_only"])
        self.assertEqual({self.connector.access(token) for token in tokens}, {"401 E_SESSION"})


class Hosted(HostingTest):
    def withdrawing(self, product: str, *words: object) -> tuple[object, ...]:
        return "connector", "withdraw", *words, "--for", product, "--to", self.origin, "--yes"

    def test_the_seller_and_the_host_withdraw_and_nobody_else(self) -> None:
        offer, contract, reader = self.sell_folder(WRONG)
        stranger = self.uploader(offer.product, "vendor-b")
        self.assertEqual(stranger.ask("POST", "/v1/withdrawals", {"revision": 1}).outcome, "403 E_ROLE")
        self.assertEqual(reader.tree(1), WRONG)
        result = call(self.provider, *self.withdrawing(offer.product, "hr/salaries.csv"))
        self.assertEqual((result["revisions"], result["delivered"][0]["contract"]), ([1], contract))
        self.assertEqual(reader.get(1, "trips.csv").outcome, "404 E_NOT_FOUND")
        news = [{"product": offer.product, "version": 1, "revisions": 1}]
        await_value(lambda: json_of(self.connector.get("/v1/missing"))["withdrawals"], news)
        self.assertIn(offer.listing, self.connector.get("/v1/missing").body.decode())
        self.assertEqual(self.publish(TRIPS, offer.product)["revision"], 2)
        self.assertEqual(call(self.connector.home, "connector", "withdraw", "trips.csv", "--yes")["revisions"], [2])
        self.assertEqual(self.uploader(offer.product).state()["revisions"], [])

    def test_unused_uploads_give_way_only_if_that_helps_and_can_be_deleted(self) -> None:
        product = self.seller.offer().product
        self.connector.configure("[hosting]", "enabled = true", "quota_mib = 3")
        self.connector.start()
        seller, older, newer = self.uploader(product), os.urandom(MIB), os.urandom(MIB)
        seller.upload(older)
        seller.upload(newer)
        os.utime(self.stored(f"uploads/{digest_of(older)}"), (time.time(), time.time() - 60))
        self.assertEqual(seller.announce(bytes(3 * MIB + 1)).outcome, "422 E_LIMIT")
        self.assertEqual(seller.state()["unused_bytes"], 2 * MIB)
        self.publish({"a": bytes(MIB + 1)}, product)
        self.assertEqual([file.name for file in self.stored("uploads").iterdir()], [digest_of(newer)])
        self.assertEqual(int(call(self.provider, *self.withdrawing(product, "--uploads"))["size_bytes"]), MIB)
        self.assertEqual(seller.state()["unused_bytes"], 0)

    def test_a_restore_without_its_list_is_reported(self) -> None:
        self.connector.start()
        call(self.connector.home, "connector", "backup", backup := self.seller.folder())
        self.connector.stop()
        shutil.rmtree(self.connector.store)
        call(self.connector.home, "connector", "restore", backup)
        self.connector.start()
        await_value(lambda: json_of(self.connector.get("/v1/missing"))["reopened_s"] > 0, True)

    def test_limits_of_bodies(self) -> None:
        self.connector.start()
        seller = self.uploader(self.seller.offer().product)
        seller.state()
        files = [{"sha256": f"{n:064x}", "size_bytes": 1} for n in range(200_001)]
        self.assertEqual(len(json_of(seller.ask("POST", "/v1/uploads", {"files": files[1:]}))["missing"]), 200_000)
        self.assertEqual(seller.ask("POST", "/v1/uploads", {"files": files}).outcome, "400 E_REQUEST")
        for route, values in ("uploads", 600_016), ("revisions", 16), ("withdrawals", 16):
            for count in values, values + 1, 10_000_000:
                reply = seller.ask("POST", f"/v1/{route}", b"[" + b"0," * (count - 2) + b"0]")
                self.assertEqual(b"JSON values" in reply.body, count > values, reply.body)

    def test_a_revision_has_200000_files_and_a_list_of_40_mib(self) -> None:
        self.connector.start()
        seller = self.uploader(self.seller.offer().product)
        many = {f"{n:06}": b"" for n in range(200_000)}
        long = {f"{n:0189}": b"" for n in range(40 * 4096)}  # lines of 256 bytes
        longer = {name + "0" * (n == 0): b"" for n, name in enumerate(long)}
        for too_large, largest in (many | {"z": b""}, many), (longer, long):
            self.assertEqual(seller.commit(seller.statement(too_large), too_large).outcome, "422 E_LIMIT")
            signed = seller.statement(largest)
            self.assertIn(seller.commit(signed, largest).outcome, ("200", "504"))  # a slow host finishes later
            await_value(lambda: json.loads(seller.ask("GET", "/v1/revisions").body).get("statement"), signed.decode())


if __name__ == "__main__":
    unittest.main()
