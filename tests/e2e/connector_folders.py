#!/usr/bin/env python3
"""What a seller can publish as a folder, and how the connector serves it to rclone, wget and other clients."""
import json
import os
import re
import select
import time
import unittest
from email.utils import parsedate_to_datetime
from pathlib import Path
from urllib.parse import unquote, urlsplit

from connector_market import await_reset, await_value, tool
from folder_market import (
    LARGE,
    FolderTest,
    Reader,
    Tree,
    claims_of,
    digest_of,
    rclone_source,
    read_tree,
    refusal,
    sums_of,
    write_tree,
)

DAYS = {f"trips/day={day}/part-0.parquet": os.urandom(2000) for day in range(1, 31)}
TRIPS = DAYS | {"empty.csv": b"", "说明/公交 2026#1 100%.csv": b"route,stop\n"}
ONE = {"a.csv": b"1"}


class Clients(FolderTest):
    def rclone(self, link: str, directory: Path) -> int:
        """Returns the number of files that it transferred."""
        log = self.seller.folder() / "rclone.log"
        tool("rclone", "sync", "--verbose", "--log-file", log, *rclone_source(link), directory)
        return log.read_text().count(": Copied (")

    def test_download_rclone_and_wget_reproduce_a_folder_that_was_sold(self) -> None:
        sale = self.sell_with_command(TRIPS, "--price", "1000.00")
        self.assertIn(digest_of(sums_of(TRIPS)), json.dumps(self.seller.fields(sale["asset"])))
        contract = self.buy_with_command(sale["listing"])
        self.connector.start()
        own, synced, mirrored = (self.seller.folder() for _ in range(3))
        result = self.update(contract, own)
        self.assertEqual((result["files"], result["size_bytes"]), (32, str(sum(map(len, TRIPS.values())))))
        link = self.link(contract)
        self.assertRegex(link, r"/v1/folder-links/[^/]+/latest/$")
        self.rclone(link, synced)
        wget = "wget -q -r -N -np -nH --cut-dirs=4 -R index.html* --restrict-file-names=nocontrol -P"
        tool(*wget.split(), mirrored, link)
        sums = self.seller.file("sums", tool("wget", "-qO-", f"{link}.sha256sums").encode())
        self.assertEqual(read_tree(own), TRIPS)
        for copy in synced, mirrored:
            self.assertEqual(read_tree(copy, hidden=True), TRIPS)
        for copy in own, synced, mirrored:
            self.assertEqual(tool("sha256sum", "--check", "--strict", sums, cwd=copy).count(": OK\n"), len(TRIPS))

    def test_download_and_rclone_transfer_only_the_changed_files(self) -> None:
        asset, licence, reader = self.license_folder(TRIPS)
        link = self.market.run("buyer", "token", licence, "--link", "--connector", self.origin)["link"]
        own, synced = self.seller.folder(), self.seller.folder()
        self.update(licence, own)
        self.assertEqual(self.rclone(link, synced), len(TRIPS))
        tree = TRIPS | {f"trips/day={day}/part-0.parquet": os.urandom(2000) for day in (30, 31)}
        del tree["trips/day=1/part-0.parquet"]
        self.publish(tree, asset)
        reader.await_revisions(1, 2)
        await_value(lambda: self.connector.metric("downloads"), 0)
        self.assertEqual((self.update(licence, own)["fetched"], self.rclone(link, synced)), (2, 2))
        self.assertEqual((read_tree(own), read_tree(synced)), (tree, tree))
        self.assertEqual((self.update(licence, own)["fetched"], self.rclone(link, synced)), (0, 0))


class Publishing(FolderTest):
    def refused(self, directory: Path, asset: str, *options: object) -> str:
        return refusal(self.connector.home, "connector", "publish", directory, "--for", asset, *options)

    def test_statements_form_a_chain_and_equal_files_are_stored_once(self) -> None:
        first, second = {"b": b"same", "a/z": b"same", "a.b": b"other", "é": b""}, {"b": b"same", "c": b"newer"}
        asset, _, reader = self.license_folder(first)
        write_tree(self.source, {".git/config": b"private", "a/.env": b"private"})
        (self.source / "unused").mkdir()
        repeated = self.publish(first, asset)
        self.assertEqual((repeated["revision"], repeated["unchanged"]), (1, True))
        self.assertCountEqual(repeated["skipped"], [".git", "a/.env"])
        published = self.publish(second, asset)
        self.assertEqual((published["revision"], published["unchanged"], published["size_bytes"]), (2, False, "9"))
        reader.await_revisions(1, 2)

        statements = [reader.content(n, ".revision") for n in (1, 2)]
        self.assertEqual(published["digest"], digest_of(statements[1]))
        now_s = int(self.market.run("provider", "clock")["ledger_time_ms"]) // 1000
        common = {"aud": self.seller.chain_id, "sub": asset, "version": 0, "iat": now_s}
        for n, tree, link in (1, first, {}), (2, second, {"previous": digest_of(statements[0])}):
            claims = claims_of(statements[n - 1])
            self.assertRegex(claims.pop("jti"), "^[0-9a-f]{32}$")
            totals = {"sums": digest_of(sums_of(tree)), "files": len(tree), "bytes": sum(map(len, tree.values()))}
            self.assertEqual(claims, common | totals | link | {"n": n})
            self.assertEqual((reader.content(n, ".sha256sums"), reader.tree(n)), (sums_of(tree), tree))
        revisions = [
            {"n": 2, "time_s": str(now_s), "files": 2, "size_bytes": "9"},
            {"n": 1, "time_s": str(now_s), "files": 4, "size_bytes": "13"},
        ]
        self.assertEqual(
            reader.folder(),
            {"for": asset, "version": 0, "first": 1, "newest": 2, "revisions": revisions, "withdrawn": []},
        )
        self.assertEqual(self.stored_digests() - {digest_of(b"")}, set(map(digest_of, (b"same", b"other", b"newer"))))

    def test_names_that_a_buyer_could_not_save_are_refused(self) -> None:
        asset, longest = self.seller.asset(), "/".join(["d" * 200] * 4 + ["f" * 196])
        unusable = [[f"a{character}b"] for character in '\\:*?"<>|\n\x7f']
        unusable += [["a."], ["a "], ["a./b"], ["NUL"], ["d/com1.txt"], ["\udcff"], ["n" * 201], [f"{longest}f"]]
        unusable += [["Trips.csv", "trips.csv"], ["Day/a", "day/b"], ["Day", "day/b"], ["\u00e9", "e\u0301"]]
        for paths in unusable:
            with self.subTest(paths):
                directory = write_tree(self.seller.folder(), ONE | dict.fromkeys(paths, b"2"))
                self.assertRegex(self.refused(directory, asset), "^E_(FILE|FORMAT|LIMIT) ")
        for create in os.mkfifo, lambda path: path.symlink_to("a.csv"), lambda path: path.symlink_to(self.source):
            directory = write_tree(self.seller.folder(), ONE)
            create(directory / "special")
            self.assertIn("special", self.refused(directory, asset))
        self.assertEqual(self.listed(), {})
        self.assertEqual(self.publish(dict.fromkeys([longest, "null", "com10.txt", "a .b"], b"2"), asset)["files"], 4)

    def test_a_change_that_keeps_the_size_and_the_modification_time_is_published(self) -> None:
        asset, file = self.seller.asset(), write_tree(self.source, ONE) / "a.csv"
        time.sleep(2)  # the digest of a newer file is not cached
        self.publish(ONE, asset)
        self.assertIn(digest_of(b"1").encode(), b"".join(read_tree(self.connector.home / "digests").values()))
        before = file.stat()
        file.write_bytes(b"2")
        os.utime(file, ns=(before.st_atime_ns, before.st_mtime_ns))
        self.assertEqual(self.publish({"a.csv": b"2"}, asset)["revision"], 2)

    def test_a_failed_export_is_refused(self) -> None:
        asset, whole = self.seller.asset(), {"a": b"1", "b": b"2", "c": b"3", "large": bytes(97)}
        self.publish(whole, asset)
        for tree in {"large": bytes(97)}, whole | {"large": bytes(46)}:
            self.assertIn("--allow-shrink", self.refused(write_tree(self.source, tree), asset))
        self.assertIn("empty", self.refused(write_tree(self.source, {}), asset, "--allow-shrink"))
        self.assertEqual(self.publish({"a": b"1", "large": bytes(49)}, asset)["revision"], 2)  # exactly half
        self.assertEqual(self.publish(ONE, asset, "--allow-shrink")["revision"], 3)


class Routes(FolderTest):
    def test_listings_ranges_and_preconditions(self) -> None:
        first: Tree = {"a&b #1.csv": b"0123456789", "sub/kept.csv": b"kept"}
        _, licence, reader = self.license_folder(first, first | {"a&b #1.csv": b"9876543210"})
        for path, links in ("", ["a&b #1.csv", "sub/"]), ("sub/", ["kept.csv"]):
            listing = reader.content("latest", path).decode()
            self.assertEqual(
                [unquote(link).replace("&amp;", "&") for link in re.findall('href="(.*?)"', listing)], links
            )
            self.assertNotIn("a&b", listing)

        def modified(path: str) -> list[object]:
            return [parsedate_to_datetime(reader.get(n, path, "HEAD").headers["Last-Modified"]) for n in (1, 2)]

        self.assertLess(*modified("a&b #1.csv"))  # although both revisions have the same time
        self.assertEqual(*modified("sub/kept.csv"))
        old, new = (f'"{digest_of(content)}"' for content in (b"0123456789", b"9876543210"))
        for headers, status, body in (
            ({"Range": "bytes=-3", "If_Range": new}, 206, b"210"),
            ({"Range": "bytes=-3", "If_Range": old}, 200, b"9876543210"),
            ({"If_Match": old}, 412, b""),
            ({"If_None_Match": new}, 304, b""),
        ):
            reply = reader.get("latest", "a&b #1.csv", **headers)
            self.assertEqual((reply.status, reply.body), (status, body), headers)

        missing = "0/ 3/ 3/.revision -1/ first/ 1/absent 1/absent/ 1/sub/kept.csv/ 1/SUB/kept.csv 1/sub/kept.csv%00"
        outside = "1/../../../connector.toml 1/..%2F1.jwt 1/%2Fetc%2Fpasswd 1/sub/../../1.files"
        for path in f"{missing} {outside}".split():
            self.assertIn(self.connector.get(f"/v1/folders/{path}", reader.token).status, (400, 404), path)
        for target, token, outcome in (
            ("/v1/folders/1/", "", "401 E_SESSION"),
            (f"/v1/folder-links/{reader.token}/1/", "", "401 E_SESSION"),
            ("/v1/folders/1/", self.seller.token(licence, "vendor-b"), "403 E_NOT_PARTY"),
        ):
            self.assertEqual(self.connector.get(target, token).outcome, outcome)
        self.connector.stop()
        transfers = map(json.loads, (self.connector.store / "transfers.log").read_text().splitlines())
        ranges = [(one["subject"], one["revision"], one["path"], one["bytes"]) for one in transfers if one["offset"]]
        self.assertEqual(ranges, [(licence, 2, "a&b #1.csv", 3)])

    def test_a_freeze_a_revoked_key_and_a_recall_stop_listings_and_files(self) -> None:
        offer, contract, reader = self.sell_folder({"large.bin": bytes(LARGE)})

        def await_stop(stopped: Reader, outcome: str, *record: object) -> str:
            stopped.await_revisions(1, 1)
            running = stopped.request(1, "large.bin").getresponse()
            self.assertEqual(running.status, 200)
            order = self.market.submit(*record)
            await_reset(running)
            for path in "", ".sha256sums", ".revision", "large.bin":
                self.assertRegex(stopped.get(1, path).outcome, outcome)
            return order

        link, grounds = urlsplit(self.link(contract)).path, (
            "--reason",
            "inquiry",
            "--document",
            self.seller.document(),
        )
        order = await_stop(reader, "403 E_FROZEN", "regulator", "freeze", offer.product, *grounds)
        await_value(lambda: self.connector.get(link).outcome, "403 E_FROZEN")
        self.seller.unfreeze(order)
        key = self.seller.new_key("buyer")
        leaked = Reader(self.connector, self.seller.token(contract, key=key))
        await_stop(leaked, "403 E_KEY_", "buyer", "key", "revoke", self.seller.key_file("buyer", key).public.hex())
        await_stop(reader, "403 E_(RECALLED|FROZEN)", "regulator", "recall", offer.product, *grounds)

    def test_downloads_beyond_the_limit_wait_for_a_place(self) -> None:
        _, _, reader = self.license_folder({"large.bin": bytes(LARGE)})
        running = [reader.request(1, "large.bin").getresponse() for _ in range(16)]
        began = time.monotonic()
        self.assertEqual(reader.get(1, "large.bin", Range="bytes=0-0").status, 429)
        self.assertGreater(time.monotonic() - began, 25)
        waiting = reader.request(1, "large.bin")
        reader.await_revisions(1, 1)
        self.assertEqual(select.select([waiting.sock], [], [], 0)[0], [])
        running.pop().close()
        running.append(waiting.getresponse())
        self.assertEqual([download.status for download in running], [200] * 16)
        for download in running:
            download.close()

    def test_a_buyer_reads_the_delivered_revisions_of_one_folder(self) -> None:
        offer, terms = self.seller.offer(), "--instalment 50@2026-03-20 --instalment 50@2026-04-20".split()
        for content in b"outdated", b"at the sale":
            self.publish({"a.csv": content}, offer.product)
        standard, custom = self.seller.contract(offer, *terms), self.seller.contract(offer)
        self.seller.fund(standard, 2)
        self.publish({"a.csv": b"custom"}, custom)
        self.connector.start()
        reader = self.reader(standard)
        reader.await_revisions(2, 2)
        self.publish({"a.csv": b"for later buyers"}, offer.product)
        self.publish({"a.csv": b"for April"}, offer.product, "--month", "2026-04")
        self.publish({"a.csv": b"for May.."}, offer.product, "--month", "2026-05")
        reader.await_revisions(2, 4)
        self.assertEqual([reader.get(n, "a.csv").status for n in range(1, 6)], [404, 200, 404, 200, 404])
        self.assertEqual(claims_of(reader.content(4, ".revision"))["due"], "2026-04")
        self.assertEqual(
            [self.downloaded(one) for one in (standard, custom)], [{"a.csv": b"for April"}, {"a.csv": b"custom"}]
        )

    def test_an_approval_policy_leaves_the_delivery_to_people(self) -> None:
        self.market.submit("provider", "approval-policy", "set", "--rule", "delivery:grade4:cdo")
        self.seller.advance("--by", "3d")
        offer = self.seller.offer("--grade", 4)
        self.publish(ONE, offer.product)
        contract, statement = self.seller.contract(offer), self.stored(f"revisions/{offer.product}/1/1.jwt")
        self.connector.start()
        detail = self.connector.problem_detail("refused", contract)
        processes = f"--provider-process connector:127.0.0.1:{self.connector.port} --consumer-process folder"
        self.assertIn(processes, detail)
        self.assertIn(f"--content {statement}", detail)
        self.assertEqual(self.reader(contract).get(1, "a.csv").outcome, "403 E_NOT_DELIVERED")
        self.market.submit("provider", "delivery", "start", contract, *processes.split())
        self.market.submit("provider", "delivery", "complete", contract, "--content", statement)
        self.assertEqual(self.downloaded(contract), ONE)
        await_value(self.connector.problems, [])


if __name__ == "__main__":
    unittest.main()
