#!/usr/bin/python3
"""Uploads through the packaged portal-nginx.conf, whose logs must contain no file name, salt or token."""
import contextlib
import hmac
import shutil
import unittest
from pathlib import Path
from urllib.parse import quote

from connector_market import bearer
from one_node import connect, eventually, is_ready, make_certificate
from portal_market import PortalTest, Response
from reverse_proxy import free_port, nginx, replaced

SITE = Path(__file__).resolve().parents[2] / "scripts/packaging/portal-nginx.conf"
NAME, SALT = "consent 名单+1%.pdf", "5a" * 32
HEADERS = {"Circula-File-Name": quote(NAME, safe="+"), "Circula-Salt": SALT}
QUERY = f"?name={quote(NAME)}&salt={SALT}"


@unittest.skipUnless(shutil.which("nginx"), "nginx is not installed: scripts/setup test-all")
class Proxy(PortalTest):
    def setUp(self) -> None:
        super().setUp()
        self.folder, self.port = self.seller.folder(), free_port()
        self.certificate, key = make_certificate(self.folder, "proxy", "localhost")
        origin = f"https://localhost:{self.port}"
        self.token = self.buyer.key.token(origin)
        self.portal.configure(f'http.origin = "{origin}"', 'public_node = "https://ledger.example"')
        self.portal.start()
        site = replaced(
            "error_log /var/log/nginx/error.log;\n" + SITE.read_text(),
            ("listen [::]:443 ssl;", ""),
            ("listen 443", f"listen 127.0.0.1:{self.port}"),
            ("/etc/letsencrypt/live/portal.example.org/fullchain.pem", self.certificate),
            ("/etc/letsencrypt/live/portal.example.org/privkey.pem", key),
            ("portal.example.org", "localhost"),
            (":8480", f":{self.portal.port}"),
            ("/var/log/nginx", self.folder),
        )
        self.enterContext(nginx(self.folder, site))
        eventually("the portal is ready", lambda: is_ready(self.port, self.certificate))

    def send(self, query: str, headers: dict[str, str], body: bytes = b"list", method: str = "POST") -> Response:
        headers = bearer(self.token) | {"Content-Type": "application/octet-stream"} | headers
        with contextlib.closing(connect(self.port, self.certificate)) as link:
            link.request(method, f"/v1/documents{query}", body, headers)
            return Response(link.getresponse())

    def logs(self) -> str:
        return "".join(path.read_text() for path in (*self.folder.glob("*.log"), self.portal.log))

    def test_neither_an_upload_nor_a_refused_query_is_logged(self) -> None:
        forms = ("", HEADERS), (QUERY, {})
        stored, digest = self.send("", HEADERS).json, hmac.digest(bytes.fromhex(SALT), b"list", "sha256").hex()
        self.assertEqual((stored["name"], stored["salt"], stored["digest"]), (NAME, SALT, digest))
        self.assertIn(b"send the header Circula-File-Name", self.send(QUERY, {}).body)
        self.assertEqual(self.send(QUERY, {"Content-Length": str(21 << 20)}).status, 413)
        self.portal.stop()
        self.assertEqual([self.send(*form).status for form in forms], [502, 502])
        eventually("every request is logged", lambda: self.logs().count('"POST /v1/documents') >= 5)
        for secret in "consent", SALT, self.token:
            self.assertNotIn(secret, self.logs())

    def test_a_page_may_send_the_headers(self) -> None:
        asked = {"Origin": "null", "Access-Control-Request-Method": "POST"}
        allowed = self.send("", asked, b"", "OPTIONS").headers["Access-Control-Allow-Headers"]
        self.assertLessEqual(set(HEADERS), set(allowed.split(",")))

    def test_malformed_headers(self) -> None:
        for name in "", "100%", "a%2Fb", "a%0Ab", "%FF":
            self.assert_invalid(self.send("", {"Circula-File-Name": name}))
        for form in ("", {}), (QUERY, HEADERS), ("", HEADERS | {"Circula-Salt": "5a"}):
            self.assert_invalid(self.send(*form))


if __name__ == "__main__":
    unittest.main()
