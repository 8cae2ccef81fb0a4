#!/usr/bin/env python3
"""Files through curl, wget, aria2 and `circula download`, with and without TLS; and the requests that must fail."""
import json
import os
import subprocess
import time
import unittest
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from api_client import KeyFile
from connector_market import ENVIRONMENT, ConnectorTest, await_reset, await_value, base64url, sha256, tool
from one_node import PATIENCE, eventually

LARGE = 64 << 20  # more than the sockets' buffers hold


class Downloads(ConnectorTest):
    def large_file(self) -> Path:
        return self.seller.file("data.bin", os.urandom(LARGE))

    def test_curl_wget_and_aria2_save_the_name_and_the_content(self) -> None:
        file = self.seller.file("公交 2026#1.csv", os.urandom(5 << 20))
        _, contract = self.sell(file)
        link = self.link(contract)
        for client in ["wget", "-q"], ["aria2c", "-q", "-x4", "-k1M"], ["curl", "-sSf", "-OJ"]:
            folder = self.seller.folder()
            tool(*client, link, cwd=folder)
            self.assertEqual([(path.name, sha256(path)) for path in folder.iterdir()], [(file.name, sha256(file))])

        target, tag, content = urlsplit(link).path, f'"{sha256(file)}"', file.read_bytes()
        head = self.connector.get(target, method="HEAD", Range="bytes=0-9")
        self.assertEqual((head.headers["ETag"], head.headers["Content-Length"]), (tag, str(len(content))))
        for headers, status, body in (
            ({"Range": "bytes=-10", "If_Range": tag}, 206, content[-10:]),
            ({"Range": "bytes=0-9", "If_Range": '"other"'}, 200, content),
            ({"Range": "bytes=0-9,20-29"}, 200, content),
            ({"Range": f"bytes={len(content)}-"}, 416, b""),
            ({"Range": "bytes=0-9", "If_Match": f'"other", {tag}'}, 206, content[:10]),
            ({"Range": "bytes=0-9", "If_Match": '"other"'}, 412, b""),
            ({"If_Match": f"W/{tag}"}, 412, b""),
            ({"If_None_Match": f"W/{tag}"}, 304, b""),
            ({"If_None_Match": '"other"', "If_Match": "*"}, 200, content),
        ):
            reply = self.connector.get(target, **headers)
            self.assertTrue((reply.status, reply.body) == (status, body), headers)
        self.connector.stop()
        transfers = map(json.loads, (self.connector.store / "transfers.log").read_text().splitlines())
        last_bytes = [(t["subject"], t["bytes"], t["complete"]) for t in transfers if t["offset"] == len(content) - 10]
        self.assertEqual(last_bytes, [(contract, 10, True)])

    def test_tls_with_a_renewed_certificate(self) -> None:
        self.connector = self.new_connector(tls=True)
        file = self.large_file()
        offer, contract = self.sell(file)
        self.assertIn("certificate", self.seller.command("buyer", "token", contract, "--link", expected=6))
        self.assertEqual(sha256(self.download(contract, SSL_CERT_FILE=str(self.connector.certificate))), sha256(file))

        token = self.seller.token(contract)
        running = self.connector.begin_download(token, file.name)
        self.connector.renew_certificate()
        eventually("the certificate is renewed", lambda: "certificate_renewed" in self.connector.log.read_text())
        self.assertGreater(self.connector.metric("certificate_end_seconds"), time.time())
        curl = "curl", "-sSf", "--cacert", self.connector.certificate, "-H", f"Authorization: Bearer {token}"
        self.assertEqual(json.loads(tool(*curl, f"{self.connector.origin}/v1/access"))["subject"], contract)
        self.assertTrue(running.read(LARGE // 4) == file.read_bytes()[: LARGE // 4])
        self.seller.freeze(offer.product)
        await_reset(running)

    def test_a_freeze_interrupts_a_slow_download_which_resumes_after_it(self) -> None:
        file, saved = self.large_file(), self.seller.folder() / "data.bin"
        offer, contract = self.sell(file)
        link = self.link(contract)
        slow = subprocess.Popen(["curl", "-sf", "--limit-rate", "400k", "-o", saved, link], env=ENVIRONMENT)
        self.addCleanup(slow.kill)
        eventually("curl receives", saved.exists)
        order = self.seller.freeze(offer.product)
        self.assertNotEqual(slow.wait(PATIENCE), 0)
        self.assertLess(saved.stat().st_size, LARGE)
        self.assertEqual(self.connector.get(urlsplit(link).path).outcome, "403 E_FROZEN")
        self.assertIn("acceptance reject", self.seller.command("buyer", "download", contract, expected=4))
        self.seller.unfreeze(order)
        self.connector.await_access(self.seller.token(contract))
        self.assertEqual(tool("curl", "-sSf", "-C", "-", "-w", "%{http_code}", "-o", saved, link), "206")
        self.assertEqual(sha256(saved), sha256(file))

    def test_download_resumes_a_partial_file_and_replaces_a_wrong_part(self) -> None:
        file = self.seller.file("data.bin", os.urandom(100_000))
        _, contract = self.sell(file)
        for start, sent in (file.read_bytes()[:40_000], 60_000), (b"wrong", 99_995 + 100_000):
            before = self.connector.metric("sent_bytes_total")
            folder = self.seller.file(f"data.bin.{sha256(file)[:8]}.part", start).parent
            self.seller.command("buyer", "download", contract, "-o", folder)
            self.assertEqual([(path.name, sha256(path)) for path in folder.iterdir()], [(file.name, sha256(file))])
            await_value(lambda: self.connector.metric("sent_bytes_total") - before, sent)
        other = self.seller.file("data.bin", b"mine")
        self.assertIn("already exists", self.seller.command("buyer", "download", contract, "-o", other, expected=9))
        self.assertEqual(other.read_bytes(), b"mine")

    def test_a_changed_file_is_not_served_and_a_disguised_one_is_not_saved(self) -> None:
        file = self.seller.file("data.bin", b"the real content")
        offer, contract = self.sell(file)
        stored, token = self.connector.store / "files" / sha256(file), self.seller.token(contract)
        times = stored.stat().st_atime_ns, stored.stat().st_mtime_ns

        def outcome() -> str:
            return self.connector.get("/v1/files/1/data.bin", token).outcome

        stored.touch()  # as after a restore from a backup
        await_value(outcome, "200")
        stored.chmod(0o600)
        stored.write_bytes(b"the fake content")
        self.assertEqual(outcome(), "503 E_UNAVAILABLE")
        self.assertIn(("damaged_store", contract), self.connector.problems())

        os.utime(stored, ns=times)
        folder = self.seller.folder()
        refusal = self.seller.command("buyer", "download", contract, "-o", folder, expected=7)
        self.assertIn("does not match the digest on the ledger", refusal)
        self.assertEqual(list(folder.iterdir()), [])
        self.assertNotIn("acknowledged", self.market.text("buyer", "history", contract, "--json"))

        stored.unlink()
        self.assertEqual(outcome(), "503 E_UNAVAILABLE")
        self.connector.publish(file, offer.product)
        self.assertEqual((outcome(), self.connector.problems()), ("200", []))

    def test_bad_tokens_and_requests_are_refused(self) -> None:
        offer, contract = self.sell(self.seller.file("data.bin", b"secret"))
        good, now, sign = self.seller.token(contract), int(time.time()), self.seller.token
        self.connector.await_access(good)
        unfunded = self.seller.contract(offer, funded=False)
        header, claims, signature = good.split(".")
        self.market.run("buyer", "key", "new", "unregistered")
        invalid = "401 E_SESSION"
        for name, token, outcome in (
            ("missing", "", invalid),
            ("expired", sign(contract, iat=now - 100, exp=now - 1), invalid),
            ("future", sign(contract, iat=now + 3000), invalid),
            ("too long-lived", sign(contract, exp=now + 400 * 86400), invalid),
            ("altered", f"{header}.{sign(contract, exp=now + 9999).split('.')[1]}.{signature}", invalid),
            ("unsigned", f"{sign(contract, alg='none').split('.')[0]}.{claims}.", invalid),
            ("another chain", sign(contract, aud="00" * 32), invalid),
            ("a link's", sign(contract, scope="link"), invalid),
            ("oversized", sign(contract, padding=base64url(bytes(1024))), invalid),
            ("another member", sign(contract, "vendor-b"), "403 E_NOT_PARTY"),
            ("the seller", sign(contract, "provider"), "403 E_NOT_PARTY"),
            ("the exchange", sign(contract, "exchange-a"), "403 E_NOT_PARTY"),
            ("an audit key", sign(contract, key=self.seller.new_key("buyer", "audit")), "403 E_ROLE"),
            ("an unknown key", sign(contract, key="unregistered"), "403 E_KEY_UNKNOWN"),
            ("an unknown deal", sign("ct-" + "0" * 26), "403 E_NOT_PARTY"),
            ("an unfunded deal", sign(unfunded), "403 E_NOT_FUNDED"),
        ):
            with self.subTest(name):
                self.assertEqual(self.connector.get("/v1/files/1/data.bin", token).outcome, outcome)
        self.assertEqual(self.connector.get(f"/v1/links/{good}/1/data.bin").outcome, invalid)

        for path in "1/../../connector.toml", "1/..%2F..%2Fconnector.toml", "../keys", "1/%2Fetc%2Fpasswd", "1/a%00":
            self.assertIn(self.connector.get(f"/v1/files/{path}", good).status, (400, 404), path)
        for target in "/v1/files/2/data.bin", f"/v1/authorize?of={offer.product}", "/metrics", "/v1/problems":
            self.assertIn(self.connector.get(target, good).status, (403, 404), target)
        self.assertEqual(self.connector.get("/v1/access", good, Padding="x" * 9000).status, 413)
        self.assertEqual(self.connector.get("/v1/revocations", good, "POST", Content_Length="9999999").status, 413)
        self.assertEqual(self.connector.get("/v1/files/1/data.bin", good).body, b"secret")

    def test_a_named_key_is_revoked_alone_also_during_a_freeze_and_after_a_kill(self) -> None:
        offer, contract = self.sell(self.large_file())

        def keys(method: str = "GET", target: str = "/v1/keys", who: str = "buyer") -> Any:
            token = self.seller.token(contract, who, scope="keys", exp=int(time.time()) + 290)
            reply = self.connector.get(target, token, method)
            return [key["name"] for key in json.loads(reply.body)["keys"]] if reply.status == 200 else reply.outcome

        def register(token: str) -> str:
            return self.connector.get("/v1/keys", token, "POST").outcome

        first, second = (self.seller.token(contract, jti=digit * 32, name=f"报表 {digit}") for digit in "12")
        unnamed = self.seller.token(contract, jti="1")
        self.connector.await_access(first)
        self.assertEqual([*map(register, (first, second, first, unnamed))], ["200", "200", "200", "401 E_SESSION"])
        self.assertEqual((keys(), keys(who="vendor-b")), (["报表 1", "报表 2"], "403 E_NOT_PARTY"))
        for method, target in ("GET", "/v1/keys"), ("DELETE", f"/v1/keys/{'2' * 32}"):
            self.assertEqual(self.connector.get(target, first, method).outcome, "401 E_SESSION")
        self.assertEqual(keys("DELETE", f"/v1/keys/{'3' * 32}"), "404 E_NOT_FOUND")

        running = self.connector.begin_download(first, "data.bin")
        self.assertEqual(keys("DELETE", f"/v1/keys/{'1' * 32}"), ["报表 2"])
        await_reset(running)
        self.connector.restart()
        self.connector.await_access(second)
        register(first)
        self.assertEqual([*map(self.connector.access, (first, unnamed))], ["401 E_SESSION", "200"])
        self.assertEqual(keys(), ["报表 2"])
        self.seller.freeze(offer.product)
        self.connector.await_access(second, "403 E_FROZEN")
        self.assertEqual(keys("DELETE", f"/v1/keys/{'2' * 32}"), [])

    def test_revoking_all_keys_makes_room_for_more_named_ones(self) -> None:
        _, contract = self.sell(self.seller.file("data.bin", b"data"))
        self.connector.await_access(self.seller.token(contract))

        def register(number: int) -> str:
            token = self.seller.token(contract, jti=f"{number:032x}", name="Key")
            return self.connector.get("/v1/keys", token, "POST").outcome

        self.assertEqual([*map(register, range(101))], ["200"] * 100 + ["403 E_LIMIT"])
        self.market.run("buyer", "token", contract, "--revoke-before", "now")
        self.assertEqual(register(101), "200")

    def test_revocations_interrupt_downloads_and_survive_a_kill(self) -> None:
        _, contract = self.sell(self.large_file())
        old, key = self.seller.token(contract), self.seller.new_key("buyer")
        self.connector.await_access(old)
        foreign = self.seller.token(contract, "vendor-b", scope="revoke", before=2**30, exp=int(time.time()) + 290)
        self.assertEqual(self.connector.get("/v1/revocations", foreign, "POST").outcome, "403 E_NOT_PARTY")
        self.assertEqual(self.connector.get("/v1/revocations", old, "POST").outcome, "401 E_SESSION")
        running = self.connector.begin_download(old, "data.bin")
        self.market.run("buyer", "token", contract, "--revoke-before", "now")
        await_reset(running)
        self.connector.restart()
        self.assertEqual(self.connector.access(old), "401 E_SESSION")

        new = self.seller.token(contract, key=key)
        running = self.connector.begin_download(new, "data.bin")
        self.assertEqual(running.status, 200)
        self.market.submit("buyer", "key", "revoke", KeyFile(self.seller.homes / f"buyer/keys/{key}.pem").public.hex())
        await_reset(running)
        self.assertRegex(self.connector.access(new), "403 E_KEY_")
        self.assertEqual(self.download(contract).stat().st_size, LARGE)  # the revoked key is still in the home

    def test_one_deal_cannot_take_all_downloads(self) -> None:
        offer, contract = self.sell(self.large_file())
        greedy, other = self.seller.token(contract), self.seller.token(self.seller.contract(offer))
        self.connector.await_access(other)
        downloads = [self.connector.begin_download(token, "data.bin") for token in [greedy] * 17 + [other]]
        self.assertEqual([download.status for download in downloads], [200] * 16 + [429, 200])
        for download in downloads:
            download.close()
        await_value(lambda: self.connector.metric("downloads"), 0)


if __name__ == "__main__":
    unittest.main()
