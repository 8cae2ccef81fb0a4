#!/usr/bin/env python3
"""The upkeep of a store with folders: pruning, backup and restore, a full disk, damage, and the store of 0.4.0."""
import os
import shutil
import time
import unittest
from pathlib import Path

from connector_market import await_value, tool
from folder_market import MIB, FolderTest, call, digest_of, json_of, read_tree, refusal, write_tree
from upgrade import RULES_4_RELEASE, unpack

TREES = [{"kept.csv": b"kept", "daily.csv": b"day %d" % day} for day in (1, 2, 3)]


class Store(FolderTest):
    def command(self, *words: object) -> dict[str, object]:
        return call(self.connector.home, "connector", *words)

    def refused(self, *words: object) -> str:
        return refusal(self.connector.home, "connector", *words)

    def test_pruning_deletes_only_files_that_no_other_revision_uses(self) -> None:
        asset, licence, reader = self.license_folder(*TREES)
        self.update(licence, copy := self.seller.folder(), "--revision", 1)
        self.publish({"other.csv": b"day 2"}, self.seller.asset())
        pruned = self.command("prune", "--for", asset, "--before", 3)
        self.assertEqual((pruned["revisions"], int(pruned["size_bytes"])), (2, len(b"day 1")))
        self.assertEqual(self.stored_digests(), set(map(digest_of, (b"kept", b"day 2", b"day 3"))))
        await_value(lambda: [one["n"] for one in reader.folder()["revisions"]], [3])
        for path, status in ("kept.csv", 410), ("", 410), (".sha256sums", 410), (".revision", 200):
            self.assertEqual([reader.get(n, path).status for n in (1, 2)], [status] * 2, path)
        self.assertIn("pruned", self.refused_update(licence, copy, "--revision", 2))
        self.update(licence, copy)
        self.assertEqual((read_tree(copy), self.downloaded(licence)), (TREES[2], TREES[2]))

        self.assertEqual(self.publish(TREES[0], asset)["revision"], 4)  # its file must be stored again
        reader.await_revisions(1, 4)
        self.assertEqual(reader.tree(4), TREES[0])

    def test_pruning_protects_the_revision_of_a_buyer(self) -> None:
        offer, contract, reader = self.sell_folder(TREES[0])
        self.publish(TREES[1], offer.product)
        pruning = "prune", "--for", offer.product, "--before", 2
        self.assertIn(contract[:9], self.refused(*pruning, "--yes"))
        self.market.submit("buyer", "acceptance", "accept", contract)
        self.assertIn("--yes", self.refused(*pruning))
        self.assertEqual(reader.tree(1), TREES[0])
        self.command(*pruning, "--yes")
        await_value(lambda: reader.get(1, "daily.csv").status, 410)

    def test_anybody_learns_when_a_products_folder_last_changed(self) -> None:
        offer, _, reader = self.sell_folder(TREES[0])
        seller, first = self.seller.oid("provider"), reader.folder()["revisions"][0]["time_s"]
        target = f"/v1/updates/{seller}/{offer.product}/1"
        self.assertEqual(json_of(self.connector.get(target)), {"time_s": first})
        self.seller.advance("--by", "1d")
        self.publish(TREES[1], offer.product)
        await_value(lambda: int(json_of(self.connector.get(target))["time_s"]) > int(first), True)
        for rest in f"{seller}/{offer.product}/2", f"{seller}/{offer.asset}/0", f"stranger/{offer.product}/1":
            self.assertEqual(self.connector.get(f"/v1/updates/{rest}").outcome, "404 E_NOT_FOUND")

    def test_a_backup_restores_folders_files_and_revocations(self) -> None:
        asset, licence, reader = self.license_folder(*TREES[:2])
        single = self.seller.asset()
        self.connector.publish(self.seller.file("single.csv", b"single"), single)
        self.market.run("buyer", "token", licence, "--revoke-before", "now", "--connector", self.origin)
        backup = self.seller.folder() / "backup"
        self.command("backup", backup)

        def copies() -> dict[str, tuple[int, int]]:
            return {file.name: (file.stat().st_ino, file.stat().st_ctime_ns) for file in backup.rglob("files/*")}

        before = copies()
        self.publish(TREES[2], asset)
        self.command("prune", "--for", asset, "--before", 2)
        self.command("backup", backup)
        self.assertEqual(copies().keys() ^ before.keys(), {digest_of(b"day 1"), digest_of(b"day 3")})
        self.assertEqual(copies()[digest_of(b"kept")], before[digest_of(b"kept")])

        self.connector.stop()
        self.assertIn("empty", self.refused("restore", backup))
        shutil.rmtree(self.connector.store)
        self.command("restore", backup)
        self.connector.start()
        self.assertEqual(self.connector.access(reader.token), "401 E_SESSION")
        self.assertEqual([self.downloaded(licence, "--revision", n) for n in (2, 3)], TREES[1:])
        self.assertEqual(self.download(self.seller.license(single), "--connector", self.origin).read_bytes(), b"single")
        self.assertEqual(self.publish(TREES[0], asset)["revision"], 4)

    def test_a_damaged_file_is_neither_backed_up_nor_restored(self) -> None:
        self.publish(TREES[0], asset := self.seller.asset())
        self.command("backup", backup := self.seller.folder() / "backup")
        self.substitute(b"day 1", b"day 0")
        self.assertEqual(self.damaged_in_copy("backup", second := self.seller.folder()), [digest_of(b"day 1")])
        self.assertEqual([file.read_bytes() for file in second.rglob("files/*")], [b"kept"])
        self.assertTrue(self.publish(TREES[0], asset)["unchanged"])
        self.command("backup", second)
        shutil.rmtree(self.connector.store)
        [copy] = backup.rglob(digest_of(b"day 1"))
        copy.unlink()
        copy.write_bytes(b"day 0")
        self.assertEqual(self.damaged_in_copy("restore", backup), [digest_of(b"day 1")])
        self.assertEqual(self.stored_digests(), {digest_of(b"kept")})

    def test_a_damaged_list_or_statement_affects_only_its_folder(self) -> None:
        _, _, reader = self.license_folder(TREES[0])
        self.publish(TREES[1], other := self.seller.asset())
        self.command("backup", backup := self.seller.folder() / "backup")
        index, statement = (self.stored(f"revisions/{other}/0/1.{kind}") for kind in ("files", "jwt"))
        good = statement.read_bytes()
        for file in index, statement:
            content = file.read_bytes()
            file.write_bytes(b"")
            self.assertEqual(self.damaged_in_copy("backup", backup), [file.name])
            self.assertEqual((backup / file.relative_to(self.connector.store)).read_bytes(), content)
            self.assertEqual(self.damaged_in_copy("backup", fresh := self.seller.folder()), [file.name])
            statement.write_bytes(good)
            self.publish(TREES[1], other)
            self.command("backup", fresh)

        self.connector.stop()
        for file in index, statement:
            (backup / file.relative_to(self.connector.store)).write_bytes(b"")
            shutil.rmtree(self.connector.store)
            self.assertEqual(self.damaged_in_copy("restore", backup), [file.name])
        self.connector.start()
        reader.await_revisions(1, 1)
        self.assertEqual(reader.tree(1), TREES[0])

    def test_damaged_revocations_close_only_their_deal(self) -> None:
        asset, licence, closed = self.license_folder(TREES[0])
        other = self.reader(self.seller.license(asset))
        self.connector.stop()
        (self.connector.store / "revocations" / licence).write_text("damaged")
        self.connector.start()
        other.await_revisions(1, 1)
        self.assertEqual(closed.readable(), "503 E_UNAVAILABLE")
        self.connector.await_problem("damaged_store", licence)

    def test_a_restore_repeats_later_closures(self) -> None:
        asset, licence, revoked = self.license_folder(*TREES[:2])
        self.connector.publish(self.seller.file("wrong.csv", b"wrong"), self.seller.asset())
        self.command("backup", backup := self.seller.folder() / "backup")
        self.market.run("buyer", "token", licence, "--revoke-before", "now", "--connector", self.origin)
        named = self.seller.token(named_deal := self.seller.license(asset), jti="ab" * 16, name="Laptop")
        json_of(self.connector.get("/v1/keys", named, "POST"))
        json_of(
            self.connector.get(
                f"/v1/keys/{'ab' * 16}",
                self.seller.token(named_deal, scope="keys", exp=int(time.time()) + 60),
                "DELETE",
            )
        )
        self.command("withdraw", "wrong.csv")
        self.publish(TREES[2], asset)
        self.command("prune", "--for", asset, "--before", 3)
        self.connector.stop()
        former = self.connector.store.rename(self.seller.folder() / "former")

        self.assertTrue(self.command("restore", backup)["may_have_reopened"])
        shutil.rmtree(self.connector.store)
        restored = self.command("restore", backup, "--closures", former)
        self.assertEqual((restored["closures"], restored["may_have_reopened"]), (4, False))
        self.assertEqual([one["status"] for one in self.command("list")["publications"]], ["withdrawn"])
        self.assertEqual(self.stored_digests(), set())
        self.connector.start()
        self.assertEqual([self.connector.access(token) for token in (revoked.token, named)], ["401 E_SESSION"] * 2)
        self.assertEqual(self.publish(TREES[2], asset)["revision"], 3)

    def test_a_lost_file_is_reported_and_publishing_again_repairs_it(self) -> None:
        offer, _, reader = self.sell_folder(TREES[0])
        self.stored(f"files/{digest_of(b'day 1')}").unlink()
        self.assertEqual(reader.get(1, "daily.csv").outcome, "503 E_UNAVAILABLE")
        self.assertEqual([kind for kind, _ in self.connector.problems()], ["damaged_store"])
        self.assertTrue(self.publish(TREES[0], offer.product)["unchanged"])
        self.assertEqual(reader.tree(1), TREES[0])
        await_value(self.connector.problems, [])

    def test_a_full_disk_creates_no_revision(self) -> None:
        self.use_small_disk(self.connector.store, 4)
        asset, _, reader = self.license_folder(TREES[0])
        filler, larger = self.connector.store / "filler", TREES[1] | {"large.bin": os.urandom(MIB)}
        write_tree(self.source, larger)
        # Space for a part of the large file; then for it but not for the documents.
        for free_bytes in MIB // 2, MIB + 4096:
            filler.unlink(missing_ok=True)
            filler.write_bytes(bytes(shutil.disk_usage(self.connector.store).free - free_bytes))
            self.assertIn("No space left", self.refused("publish", self.source, "--for", asset))
            self.assertEqual((self.listed(), reader.tree("latest")), ({asset: 1}, TREES[0]))
        filler.unlink()
        self.publish(larger, asset)
        reader.await_revisions(1, 2)
        self.assertTrue(reader.tree(2) == larger)

    @unittest.skipUnless(RULES_4_RELEASE.exists(), "needs ../shared/released")
    def test_the_store_of_0_4_0_keeps_working(self) -> None:
        released, offer = unpack(RULES_4_RELEASE, self.seller.directory), self.seller.offer()
        file = self.seller.file("buses.csv", b"route,stop\n")
        tool(released, "connector", "publish", file, "--for", offer.product, "--home", self.connector.home)
        contract, before = self.seller.contract(offer), read_tree(self.connector.store)
        self.license_folder(TREES[0])
        saved = call(self.buyer, "download", contract, "-o", self.seller.folder())
        self.assertEqual(Path(saved["file"]).read_bytes(), file.read_bytes())
        self.assertLessEqual(before.items(), read_tree(self.connector.store).items())


if __name__ == "__main__":
    unittest.main()
