#!/usr/bin/env python3
"""`circula download` keeps a buyer's copy of a folder, whatever the buyer, the seller or the connector does to it."""
import http.server
import json
import os
import shutil
import threading
import unittest
from urllib.parse import unquote

from connector_market import Connector, ask, await_value
from folder_market import (
    LARGE,
    MIB,
    FolderTest,
    Tree,
    claims_of,
    read_tree,
    statement_after,
    sums_of,
    write_tree,
)

FIRST = {"kept.csv": b"kept", "changed.csv": b"before", "old/removed.csv": b"removed"}
SECOND = {"kept.csv": b"kept", "changed.csv": b"after.", "new/added.csv": b"added"}


class MockConnector(http.server.ThreadingHTTPServer):
    """Relays to a real connector, except for the revisions that a test adds."""

    def __init__(self, real: Connector) -> None:
        super().__init__(("127.0.0.1", 0), MockRequest)
        self.real, self.origin = real, f"http://127.0.0.1:{self.server_port}"
        self.requests = self.interrupted = 0
        self.revisions: dict[int, Tree] = {}  # with both documents
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def respond(self, target: str, token: str) -> tuple[int, dict[str, str], bytes]:
        self.requests += 1
        for n, files in self.revisions.items():
            if (path := unquote(target).removeprefix(f"/v1/folders/{n}/")) in files:
                return 200, {}, files[path]
        reply = ask(self.real.port, target, token)
        if target != "/v1/access" or not self.revisions:
            return reply.status, {name: reply.headers[name] for name in {"Circula-Code"} & {*reply.headers}}, reply.body
        access = json.loads(reply.body)
        listed = access["folder"]["revisions"]
        access["folder"] |= {
            "newest": max(self.revisions),
            "revisions": [listed[0] | {"n": max(self.revisions)}, *listed],
        }
        return 200, {}, json.dumps(access).encode()


class MockRequest(http.server.BaseHTTPRequestHandler):
    server: MockConnector

    def do_GET(self) -> None:
        status, headers, body = self.server.respond(self.path, self.headers["Authorization"].removeprefix("Bearer "))
        self.send_response(status)
        for name, value in (headers | {"Content-Length": str(len(body))}).items():
            self.send_header(name, value)
        try:
            self.end_headers()
            self.wfile.write(body)
        except ConnectionError:
            self.server.interrupted += 1

    def log_message(self, *_: object) -> None:
        pass


class Copies(FolderTest):
    def setUp(self) -> None:
        super().setUp()
        self.copy = self.seller.folder() / "copy"

    def mock_connector(self) -> MockConnector:
        mock = self.enterContext(MockConnector(self.connector))
        self.addCleanup(mock.shutdown)
        return mock

    def test_the_buyers_own_files_are_never_replaced_or_deleted(self) -> None:
        _, licence, _ = self.license_folder(FIRST, SECOND)
        self.update(licence, self.copy, "--revision", 1)
        for path in "changed.csv", "old/removed.csv", "new/added.csv", "new":
            with self.subTest(path):
                copy = write_tree(shutil.copytree(self.copy, self.seller.folder() / "copy"), FIRST | {path: b"edited"})
                self.assertIn(path, self.refused_update(licence, copy))
                self.assertEqual(read_tree(copy), FIRST | {path: b"edited"})

        elsewhere = self.seller.folder()
        (self.copy / "new").symlink_to(elsewhere)
        self.assertIn("new", self.refused_update(licence, self.copy))
        self.assertEqual(read_tree(elsewhere), {})
        (self.copy / "new").unlink()

        own = {"notes.txt": b"mine", "old/notes.txt": b"mine"}
        write_tree(self.copy, FIRST | own)
        (self.copy / "kept.csv").unlink()
        for n, tree in (2, SECOND), (1, FIRST):
            self.update(licence, self.copy, "--revision", n)
            self.assertEqual((read_tree(self.copy), self.verified(self.copy)), (tree | own, (n, False)))

    def test_a_file_and_a_directory_can_exchange_their_names(self) -> None:
        trees = {"a": b"1", "b/c": b"2"}, {"a/c": b"1", "b": b"2"}
        _, licence, _ = self.license_folder(*trees)
        for n, tree in enumerate(trees, 1):
            self.update(licence, self.copy, "--revision", n)
            self.assertEqual(read_tree(self.copy), tree)

    def test_a_full_disk_leaves_the_previous_revision(self) -> None:
        self.use_small_disk(self.copy.parent, 4)
        larger = SECOND | {"large.bin": os.urandom(2 * MIB)}
        _, licence, _ = self.license_folder(FIRST, larger)
        self.update(licence, self.copy, "--revision", 1)
        filler = self.copy.with_name("filler")
        filler.write_bytes(bytes(3 * MIB))
        self.assertIn("No space left", self.refused_update(licence, self.copy))
        self.assertEqual((read_tree(self.copy), self.verified(self.copy)), (FIRST, (1, False)))
        filler.unlink()
        self.update(licence, self.copy)
        self.assertTrue(read_tree(self.copy) == larger)

    def test_a_dishonest_connector_changes_nothing_outside_the_staging_directory(self) -> None:
        _, licence, reader = self.license_folder(FIRST)
        self.update(licence, self.copy)
        mock, first, own = (
            self.mock_connector(),
            reader.content(1, ".revision"),
            self.seller.key_file("provider", "cdo"),
        )

        def revision(tree: Tree = SECOND, signer: object = own, **claims: object) -> Tree:
            return tree | {".sha256sums": sums_of(tree), ".revision": statement_after(first, tree, signer, **claims)}

        def protected() -> Tree:
            documents = [f"copy/.circula/{name}" for name in ("sha256sums", "revision", "statements")]
            files = read_tree(self.copy.parent, hidden=True)
            return {path: files[path] for path in files if path in documents or "/.circula/" not in path}

        paths = "../escaped", "new/../../escaped", str(self.copy.with_name("escaped")), ".circula/revision", "KEPT.csv"
        cases = {path: revision(SECOND | {path: b"planted"}) for path in (*paths, "kept.csv/below", "new//twice")}
        cases |= {
            "another file": revision() | {"changed.csv": b"forged"},
            "excess bytes": revision() | {"changed.csv": bytes(LARGE)},
            "more bytes than signed": revision(bytes=5),
            "another list": revision(SECOND | {"planted": b""}) | {".revision": revision()[".revision"]},
            "a forked chain": revision(previous="00" * 32),
            "another number": revision(n=3),
            "an earlier time": revision(iat=1),
            "another chain": revision(aud="00" * 32),
            "another asset": revision(sub=self.seller.asset()),
            "another version": revision(version=1),
            "the exchange's key": revision(signer=self.seller.key_file("exchange-a", "cdo")),
            "the seller's finance key": revision(signer=self.seller.key_file("provider", "finance")),
            "no signature": revision() | {".revision": revision()[".revision"].rpartition(b".")[0] + b"."},
        }
        before = protected()
        for name, mock.revisions[2] in cases.items():
            with self.subTest(name):
                self.assertRegex(self.refused_update(licence, self.copy, "--connector", mock.origin), "^E_PROOF ")
                self.assertEqual(protected(), before)
        await_value(lambda: mock.interrupted > 0, True)  # the excess bytes
        mock.revisions[2] = revision()
        self.update(licence, self.copy, "--connector", mock.origin)
        self.assertEqual(read_tree(self.copy), SECOND)

    def test_a_connector_cannot_replace_the_recorded_revision(self) -> None:
        _, contract, reader = self.sell_folder(FIRST)
        mock, signer = self.mock_connector(), self.seller.key_file("provider", "cdo")
        first = claims_of(reader.content(1, ".revision"))
        other = statement_after(b"", SECOND, signer, **{name: first[name] for name in ("aud", "sub", "version", "iat")})
        mock.revisions[1] = SECOND | {".sha256sums": sums_of(SECOND), ".revision": other}
        self.assertRegex(self.refused_update(contract, self.copy, "--connector", mock.origin), "^E_PROOF ")
        self.assertEqual(read_tree(self.copy), {})
        self.assertNotIn("acknowledged", self.market.text("buyer", "history", contract, "--json"))

    def test_a_rewritten_history_is_kept_as_evidence(self) -> None:
        offer, contract, reader = self.sell_folder(FIRST)
        licence, honest = self.seller.license(offer.product), reader.content(1, ".revision")
        self.update(licence, self.copy)
        self.connector.stop()
        shutil.rmtree(self.stored())
        for tree in SECOND, FIRST:
            self.publish(tree, offer.product)
        self.connector.start()
        self.assertRegex(self.refused_update(licence, self.copy), "^E_PROOF ")
        evidence = read_tree(self.copy / ".circula")
        self.assertEqual(evidence["statements"].split(), [honest])
        rewritten = {self.reader(licence).content(n, ".revision") for n in (1, 2)}
        self.assertTrue(rewritten & set(evidence["conflict"].split()))
        self.assertEqual(read_tree(self.copy), FIRST)

        self.assertEqual(reader.get("latest", "kept.csv").status, 503)
        self.connector.await_problem("damaged_store", offer.product)

    def test_one_change_among_many_files_costs_few_requests(self) -> None:
        tree = {f"{n // 100}/{n}.csv": b"%d" % (n % 50) for n in range(10_000)}
        asset, licence, reader = self.license_folder(tree)
        self.update(licence, self.copy)
        tree["50/5000.csv"] = b"corrected"
        self.publish(tree, asset)
        reader.await_revisions(1, 2)
        mock = self.mock_connector()
        self.assertEqual(self.update(licence, self.copy, "--connector", mock.origin)["fetched"], 1)
        self.assertIn(mock.requests, range(1, 10))
        self.assertTrue(read_tree(self.copy) == tree)


if __name__ == "__main__":
    unittest.main()
