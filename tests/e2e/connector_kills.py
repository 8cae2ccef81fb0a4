#!/usr/bin/env python3
"""The commands for folders, and a host, are killed before each of their writes. No partial revision may appear."""
import os
import shutil
import signal
import subprocess
import unittest
from pathlib import Path

from connector_market import ENVIRONMENT
from folder_market import (
    MIB,
    FolderTest,
    HostingTest,
    Tree,
    attempt,
    call,
    claims_of,
    digest_of,
    json_of,
    read_tree,
    refusal,
    sums_of,
    write_tree,
)
from one_node import circula
from system_calls import is_command_killed, is_server_killed, kill_at_every_write

FIRST = {"kept": b"kept", "changed": b"one", "old/removed": b"removed"}
SECOND = {"kept": b"kept", "changed": b"two", "new/added": b"added"}
THIRD = {"kept": b"kept", "changed": b"three", "last": b"last"}


def replace_with_copy(directory: Path, original: Path) -> None:
    shutil.rmtree(directory, ignore_errors=True)
    shutil.copytree(original, directory)


class KillTest(FolderTest):
    def snapshot(self, directory: Path) -> Path:
        return shutil.copytree(directory, self.seller.folder() / "snapshot")

    def check_store(self, title: str, *allowed: list[Tree]) -> None:
        """The store has one of these lists of revisions, with all their files."""
        newest = self.listed().get(title, 0)
        self.assertIn(newest, map(len, allowed))
        for n, tree in enumerate(next(trees for trees in allowed if len(trees) == newest), 1):
            if tree:  # otherwise it may have been pruned
                [statement] = self.stored().glob(f"revisions/{title}/*/{n}.jwt")
                self.assertEqual(claims_of(statement.read_bytes())["sums"], digest_of(sums_of(tree)))
                self.assertTrue(statement.with_suffix(".files").exists())
                for content in tree.values():
                    self.assertEqual(self.stored(f"files/{digest_of(content)}").read_bytes(), content)


class Commands(KillTest):
    def is_killed(self, strace: list[str], *words: object) -> bool:
        return is_command_killed(strace, "connector", *words, "--home", self.connector.home)

    def test_publish(self) -> None:
        asset = self.seller.asset()
        for earlier in [], [FIRST]:
            shutil.rmtree(self.connector.store, ignore_errors=True)
            for tree in earlier:
                self.publish(tree, asset)
            home = self.snapshot(self.connector.home)

            def is_killed(strace: list[str]) -> bool:
                replace_with_copy(self.connector.home, home)
                killed = self.is_killed(strace, "publish", write_tree(self.source, SECOND), "--for", asset)
                self.check_store(asset, earlier, [*earlier, SECOND])
                self.publish(SECOND, asset)
                self.check_store(asset, [*earlier, SECOND])
                return killed

            self.assertGreater(kill_at_every_write(is_killed), 8)

    def test_download(self) -> None:
        _, licence, _ = self.license_folder(FIRST, SECOND, THIRD)
        copy = self.seller.folder()
        self.update(licence, copy, "--revision", 1)
        original = self.snapshot(copy)

        def is_killed(strace: list[str]) -> bool:
            replace_with_copy(copy, original)
            words = self.download_words(licence, copy, "--revision", 2)
            killed = is_command_killed(strace, *words, "--home", self.buyer)
            self.assertLessEqual(read_tree(copy).items(), FIRST.items() | SECOND.items())
            if verified := self.verified(copy):
                self.assertLessEqual([FIRST, SECOND][verified[0] - 1].items(), read_tree(copy).items())
            for directory, n, tree in (self.snapshot(copy), 3, THIRD), (copy, 2, SECOND):
                self.update(licence, directory, "--revision", n)
                self.assertEqual((read_tree(directory), self.verified(directory)), (tree, (n, False)))
            return killed

        self.assertGreater(kill_at_every_write(is_killed), 8)

    def test_prune(self) -> None:
        asset = self.seller.asset()
        for tree in FIRST, SECOND, THIRD:
            self.publish(tree, asset)
        store, pruning = self.snapshot(self.connector.store), ("prune", "--for", asset, "--before", 3)

        def is_killed(strace: list[str]) -> bool:
            replace_with_copy(self.connector.store, store)
            killed = self.is_killed(strace, *pruning)
            lists = [self.stored(f"revisions/{asset}/0/{n}.files").exists() for n in (1, 2)]
            self.check_store(asset, [FIRST if lists[0] else {}, SECOND if lists[1] else {}, THIRD])
            call(self.connector.home, "connector", *pruning)
            self.assertEqual(self.stored_digests(), set(map(digest_of, THIRD.values())))
            return killed

        self.assertGreater(kill_at_every_write(is_killed), 4)

    def test_backup(self) -> None:
        asset, backup = self.seller.asset(), self.seller.folder() / "backup"
        self.publish(FIRST, asset)
        call(self.connector.home, "connector", "backup", backup)
        self.publish(SECOND, asset)
        store, earlier = self.snapshot(self.connector.store), self.snapshot(backup)

        def is_killed(strace: list[str]) -> bool:
            replace_with_copy(self.connector.store, store)
            replace_with_copy(backup, earlier)
            killed = self.is_killed(strace, "backup", backup)
            shutil.rmtree(self.connector.store)
            call(self.connector.home, "connector", "restore", backup)
            self.check_store(asset, [FIRST], [FIRST, SECOND])
            return killed

        self.assertGreater(kill_at_every_write(is_killed), 4)

    def test_restore(self) -> None:
        asset, backup = self.seller.asset(), self.seller.folder()
        for tree in FIRST, SECOND:
            self.publish(tree, asset)
        call(self.connector.home, "connector", "backup", backup)

        def is_killed(strace: list[str]) -> bool:
            shutil.rmtree(self.connector.store)
            killed = self.is_killed(strace, "restore", backup)
            if self.listed() == {asset: 1}:  # a publication would sign revision 2 again
                self.assertIn(
                    "restore", refusal(self.connector.home, "connector", "publish", self.source, "--for", asset)
                )
            attempt(self.connector.home, "connector", "restore", backup)  # refused if the first has finished
            self.check_store(asset, [FIRST, SECOND])
            self.assertTrue(self.publish(SECOND, asset)["unchanged"])
            return killed

        self.assertGreater(kill_at_every_write(is_killed), 4)

    def test_a_file_that_changes_while_publish_reads_it(self) -> None:
        asset, file = self.seller.asset(), write_tree(self.source, {"a.bin": bytes(4 * MIB)}) / "a.bin"
        reads = "read,pread64,copy_file_range"
        strace = "strace", "-f", "-P", file, f"--trace={reads}", f"--inject={reads}:signal=STOP:when=1"
        command = *strace, circula, "connector", "publish", self.source, "--for", asset, "--home", self.connector.home
        publishing = subprocess.Popen(command, env=ENVIRONMENT, stderr=subprocess.PIPE, text=True, process_group=0)
        with publishing:
            next(line for line in publishing.stderr if "stopped by SIGSTOP" in line)
            file.write_bytes(os.urandom(4 * MIB))
            os.killpg(publishing.pid, signal.SIGCONT)
            self.assertIn("changed while", publishing.stderr.read())
        self.assertEqual((publishing.returncode, self.listed()), (9, {}))


class Host(KillTest, HostingTest):
    def test_upload(self) -> None:
        product = self.seller.product(self.seller.asset())
        self.connector.configure("[hosting]", "enabled = true", log_level="error")
        self.connector.start()
        self.publish(FIRST, product)
        self.connector.stop()
        store, seller = self.snapshot(self.connector.store), self.uploader(product)
        self.connector.start()
        statement = seller.statement(SECOND)

        def publish() -> None:
            seller.upload(*SECOND.values(), part_bytes=3)
            self.assertEqual(json_of(seller.commit(statement, SECOND))["revision"], 2)

        def is_killed(strace: list[str]) -> bool:
            self.connector.kill()
            replace_with_copy(self.connector.store, store)
            self.connector.start()
            seller.state()
            killed = is_server_killed(strace, self.connector.process, publish)
            self.check_store(product, [FIRST], [FIRST, SECOND])
            self.connector.restart()
            publish()
            self.check_store(product, [FIRST, SECOND])
            return killed

        self.assertGreater(kill_at_every_write(is_killed), 8)


if __name__ == "__main__":
    unittest.main()
