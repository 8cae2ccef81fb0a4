#!/usr/bin/env python3
"""A host keeps its sellers' files in an S3-compatible bucket. The bucket is SeaweedFS; no cloud service is used."""
import http.server
import os
import shutil
import threading
import unittest

from connector_market import await_reset, await_value
from folder_market import LARGE, MIB, HostingTest, Tree, call, digest_of, read_tree
from seaweedfs import ACCESS_KEY, REGION, SECRET_KEY, WEED, SeaweedFS
from system_calls import is_server_killed, kill_at_every_write

FIRST, SECOND = {"kept.csv": b"kept", "daily.csv": b"day 1"}, {"kept.csv": b"kept", "daily.csv": b"day 2"}


class Scripted(http.server.BaseHTTPRequestHandler):
    """Gives its replies in turn, and then repeats the last."""

    replies: list[tuple[int, bytes]] = []
    methods: list[str] = []
    tokens: set[str | None] = set()

    def do_GET(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.methods.append(self.command)
        self.tokens.add(self.headers["x-amz-security-token"])
        status, body = self.replies.pop(0) if len(self.replies) > 1 else self.replies[0]
        self.send_response(status)
        self.end_headers()
        self.wfile.write(body)

    do_PUT = do_DELETE = do_GET


class Bucket(HostingTest):
    server: SeaweedFS

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        cls.server = cls.enterClassContext(SeaweedFS(cls.seller.folder()))

    def setUp(self) -> None:
        super().setUp()
        prefix = f"data/{os.urandom(4).hex()}"
        self.own_prefix = f"{prefix}/{self.seller.oid('provider')}"
        self.s3 = (
            "[s3]",
            f'url = "{self.server.endpoint}/{prefix}"',
            f'region = "{REGION}"',
            'credentials_file = "s3.key"',
        )
        self.connector.configure("[hosting]", "enabled = true", *self.s3)
        self.set_secret(SECRET_KEY)

    def tearDown(self) -> None:
        self.assertNotIn(SECRET_KEY, self.connector.log.read_text())

    def set_secret(self, secret: str) -> None:
        file = self.connector.home / "s3.key"
        file.touch(0o600)
        file.write_text(f"{ACCESS_KEY}:{secret}\n")

    def await_moved(self, *trees: Tree) -> None:
        await_value(self.stored_digests, {f"{digest_of(one)}.remote" for tree in trees for one in tree.values()})

    def await_bucket_problem(self, exists: bool = True) -> None:
        await_value(
            lambda: {kind for kind, _ in self.connector.problems()} - {"no_file"}, {"bucket"} if exists else set()
        )

    def test_files_move_to_the_bucket_and_still_pass_through_the_connector(self) -> None:
        large = os.urandom(LARGE + MIB)
        offer, contract, reader = self.sell_folder(tree := FIRST | {"large.bin": large})
        self.await_moved(tree)
        sizes = {f"{digest_of(content)}.0": min(len(content), LARGE) for content in tree.values()}
        self.assertEqual(self.server.objects(self.own_prefix), sizes | {f"{digest_of(large)}.1": MIB})
        self.assertTrue(self.downloaded(contract) == tree)
        across = reader.get(1, "large.bin", Range=f"bytes={LARGE - 5}-{LARGE + 4}")
        self.assertEqual((across.status, across.body), (206, large[LARGE - 5 : LARGE + 5]))
        seller = self.uploader(offer.product)
        self.assertEqual(seller.missing(*tree.values()), {})
        self.assertGreater(seller.state()["used_bytes"], len(large))

        running = reader.request(1, "large.bin").getresponse()
        self.assertEqual(running.status, 200)
        self.seller.freeze(offer.product)
        await_reset(running)

    def test_an_outage_delays_downloads_and_loses_nothing(self) -> None:
        offer, contract, reader = self.sell_folder(FIRST)
        self.await_moved(FIRST)
        self.server.stop_gateway()
        try:
            reply = reader.get(1, "daily.csv")
            self.assertEqual(reply.outcome, "503 E_UNAVAILABLE")
            self.assertNotIn(self.server.endpoint, reply.body.decode())
            self.await_bucket_problem()
            self.publish(SECOND, offer.product)
            later = self.reader(waiting := self.seller.contract(offer))
            self.connector.await_problem("bucket", waiting)
            self.assertEqual(self.seller.status(waiting), "funded")
            self.assertIn(digest_of(b"day 2"), self.stored_digests())
        finally:
            self.server.start_gateway()
        self.await_moved(FIRST, SECOND)
        later.await_revisions(2, 2)
        self.assertEqual((self.downloaded(contract), later.tree(2)), (FIRST, SECOND))
        self.await_bucket_problem(exists=False)

    def test_files_stay_in_the_directory_while_the_credentials_are_wrong(self) -> None:
        self.set_secret("outdated")
        _, _, reader = self.sell_folder(FIRST)
        self.await_bucket_problem()
        self.assertEqual((reader.tree(1), self.server.objects(self.own_prefix)), (FIRST, {}))
        self.set_secret(SECRET_KEY)
        self.await_moved(FIRST)
        self.await_bucket_problem(exists=False)

    def test_a_changed_object_fails_the_download_and_a_lost_one_is_reported(self) -> None:
        _, contract, reader = self.sell_folder(FIRST)
        self.await_moved(FIRST)
        stored = f":s3:{self.own_prefix}/{digest_of(b'day 1')}.0"
        self.server.rclone("copyto", "--ignore-times", self.seller.file("other", b"day 0"), stored).check_returncode()
        self.assertRegex(self.refused_update(contract, self.seller.folder()), "^E_PROOF ")
        self.assertEqual(self.damaged_in_copy("backup", self.seller.folder()), [digest_of(b"day 1")])
        self.server.rclone("deletefile", stored).check_returncode()
        self.assertEqual(reader.get(1, "daily.csv").outcome, "503 E_UNAVAILABLE")
        self.assertIn("damaged_store", [kind for kind, _ in self.connector.problems()])

    def test_lost_objects_hold_deliveries_until_the_seller_publishes_again(self) -> None:
        offer, _, _ = self.sell_folder(FIRST)
        self.await_moved(FIRST)
        self.server.rclone("delete", f":s3:{self.own_prefix}").check_returncode()
        self.connector.await_problem("damaged_store", later := self.seller.contract(offer))
        self.assertEqual(self.seller.status(later), "funded")
        await_value(lambda: sum(name.endswith(".lost") for name in self.stored_digests()), len(FIRST))
        self.publish(FIRST, offer.product)
        self.seller.await_status(later, "delivered")
        self.await_moved(FIRST)
        self.assertEqual(self.downloaded(later), FIRST)

    def test_another_server_is_neither_trusted_with_files_nor_taken_for_lost_data(self) -> None:
        offer, _, reader = self.sell_folder(FIRST)
        self.await_moved(FIRST)
        mock = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Scripted))
        threading.Thread(target=mock.serve_forever).start()
        self.addCleanup(mock.shutdown)
        self.connector.configure(
            "hosting.enabled = true", "[s3]", f'url = "http://127.0.0.1:{mock.server_port}/b"', *self.s3[2:]
        )
        self.set_secret(f"{SECRET_KEY}\nsession")
        self.connector.restart()
        reader.await_revisions(1, 1)
        Scripted.replies = [(503, b"<Code>SlowDown</Code>"), (500, b""), (206, b"day 1")]
        self.assertEqual(reader.content(1, "daily.csv"), b"day 1")
        for reply in (404, b"<Code>NoSuchBucket</Code>"), (200, b"<title>Console</title>"):
            Scripted.replies = [reply]
            self.assertEqual(reader.get(1, "daily.csv").status, 503)
            self.await_bucket_problem()
        self.assertEqual(Scripted.tokens, {"session"})
        Scripted.methods.clear()
        self.publish(SECOND, offer.product)
        await_value(lambda: Scripted.methods.count("PUT") > 1, True)
        self.assertIn(digest_of(b"day 2"), self.stored_digests())
        self.assertFalse([name for name in self.stored_digests() if name.endswith(".lost")])

    def test_pruning_deletes_objects_and_a_restored_backup_needs_no_bucket(self) -> None:
        offer, backup = self.seller.offer(), self.seller.folder()
        self.connector.start()
        for tree in FIRST, SECOND:
            self.publish(tree, offer.product)
        self.await_moved(FIRST, SECOND)
        pruning = "--for", offer.product, "--before", 2, "--seller", self.seller.oid("provider")
        call(self.connector.home, "connector", "prune", *pruning)
        self.await_moved(SECOND)
        self.assertEqual(set(self.server.objects(self.own_prefix)), {f"{digest_of(one)}.0" for one in SECOND.values()})

        call(self.connector.home, "connector", "backup", backup)
        self.connector.stop()
        shutil.rmtree(self.connector.store)
        self.connector.configure("[hosting]", "enabled = true")
        call(self.connector.home, "connector", "restore", backup)
        self.connector.start()
        self.grant_mandate(offer.product)
        self.assertEqual(self.downloaded(self.seller.contract(offer)), SECOND)

    def test_a_kill_at_any_write_of_a_move_loses_no_file(self) -> None:
        product, backup, trees = self.seller.product(self.seller.asset()), self.seller.folder(), []
        self.connector.configure("[hosting]", "enabled = true", *self.s3, log_level="error")
        self.connector.start()

        def move() -> None:
            self.set_secret(SECRET_KEY)
            await_value(
                lambda: self.connector.get("/readyz") and digest_of(trees[-1]["a"]) in self.stored_digests(), False
            )

        def is_killed(strace: list[str]) -> bool:
            self.set_secret("outdated")  # delays the move until strace has attached
            trees.append({"a": os.urandom(10)})
            self.publish(trees[-1], product)
            killed = is_server_killed(strace, self.connector.process, move)
            self.connector.restart()
            self.await_moved(*trees)
            return killed

        self.assertGreater(kill_at_every_write(is_killed, ["fsync", "rename", "unlink"]), 3)
        call(self.connector.home, "connector", "backup", backup)
        self.assertLessEqual({tree["a"] for tree in trees}, set(read_tree(backup).values()))


if __name__ == "__main__":
    if not WEED.exists():
        print("SKIPPED: SeaweedFS is not installed: scripts/install-table-readers")
        raise SystemExit(77)
    unittest.main()
