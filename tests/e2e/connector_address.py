#!/usr/bin/env python3
"""Deliveries and readiness while the connector's certificate, public address, node or key is unusable."""
import contextlib
import os
import socket
import subprocess
import unittest
from pathlib import Path

from api_client import KeyFile
from connector_market import (
    ENVIRONMENT,
    ROOT,
    TLS_HOST,
    ConnectorTest,
    api_setting,
    ask,
    await_value,
    selling,
    sha256,
    tool,
)
from one_node import circula
from reverse_proxy import free_port, nginx, replaced

PROXY = (ROOT / "scripts/packaging/download-nginx.conf").read_text()
EXPIRED = 0  # days


def issue(folder: Path, days: int = 2, name: str = f"IP:{TLS_HOST}", issuer_days: int = 2) -> None:
    """Writes fullchain.pem and key.pem, under a new private authority in root.pem."""
    new = "req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
    sign = "x509 -req -in request.pem -copy_extensions copy"
    for command in (
        f"{new} -x509 -subj /CN=root -keyout root.key -out root.pem",
        f"{new} -subj /CN=issuer -addext basicConstraints=critical,CA:true -keyout issuer.key -out request.pem",
        f"{sign} -CA root.pem -CAkey root.key -days {issuer_days} -out issuer.pem",
        f"{new} -subj /CN=server -addext subjectAltName={name} -keyout key.pem -out request.pem",
        f"{sign} -CA issuer.pem -CAkey issuer.key -days {days} -out server.pem",
    ):
        subprocess.run(["openssl", *command.split()], cwd=folder, check=True, capture_output=True)
    (folder / "fullchain.pem").write_text((folder / "server.pem").read_text() + (folder / "issuer.pem").read_text())


class Address(ConnectorTest):
    def setUp(self) -> None:
        super().setUp()
        self.keys, self.public_port = self.seller.folder(), free_port()

    def order(self, content: bytes = b"1") -> str:
        offer, self.file = self.seller.offer(), self.seller.file("a.csv", content)
        self.connector.publish(self.file, offer.product)
        return self.seller.contract(offer)

    def use_public_port(self) -> None:
        self.connector.origin = f"https://{TLS_HOST}:{self.public_port}"
        self.connector.configure("" if self.connector.certificate else f'http.origin = "{self.connector.origin}"')

    def proxy(self, port: int, tls: str = "ssl", rules: str = "") -> contextlib.ExitStack:
        """The documented configuration, below an error log such as Debian's. Returns once it listens."""
        site = replaced(
            PROXY, ("listen [::]:443 ssl;", ""), ("443 ssl", f"{TLS_HOST}:{self.public_port} {tls}"), ("8490", port)
        )
        site = site.replace("/etc/letsencrypt/live/data.example.org", str(self.keys)).replace("privkey", "key")
        site = replaced(site, ("location / {", f"{rules} location / {{"))
        stack = self.enterContext(contextlib.ExitStack())
        stack.enter_context(nginx(self.seller.folder(), f"error_log {self.connector.home}/nginx.log; {site}"))
        await_value(self.is_listening, True)
        return stack

    def is_listening(self) -> bool:
        with socket.socket() as connection:
            return connection.connect_ex((TLS_HOST, self.public_port)) == 0

    def await_readiness(self, is_ready: bool) -> None:
        await_value(lambda: ask(self.connector.operator_port, "/readyz").status, 200 if is_ready else 503)
        await_value(lambda: self.connector.metric("ready"), is_ready)

    def undeliverable_order(self) -> str:
        """Its problem appears at the end of each round of deliveries."""
        offer = self.seller.offer()
        self.connector.publish(self.seller.document(), offer.product, "--month", "2026-12")
        return self.seller.contract(offer)

    def assert_held(self, contract: str, marker: str, kind: str) -> None:
        self.connector.start()
        self.connector.await_problem("no_file", marker)
        self.assertEqual(self.seller.status(contract), "funded")
        await_value(lambda: self.connector.metric(f'problems{{kind="{kind}"}}'), 1)
        self.await_readiness(kind != "certificate")

    def assert_healed(self, contract: str, keys: Path) -> None:
        self.seller.await_status(contract, "delivered")
        await_value(lambda: [kind for kind, _ in self.connector.problems()], ["no_file"])
        self.await_readiness(True)
        self.assertEqual(sha256(self.download(contract, SSL_CERT_FILE=f"{keys}/root.pem")), sha256(self.file))

    def test_an_invalid_own_certificate_holds_deliveries_until_it_is_replaced(self) -> None:
        self.connector = self.new_connector(tls=True)
        contract, marker, home = self.order(), self.undeliverable_order(), self.connector.home
        for fault in {"name": "DNS:other.example"}, {"issuer_days": EXPIRED}, {"days": EXPIRED}:
            self.connector.kill()
            issue(home, **fault)
            self.assert_held(contract, marker, "certificate")
        unneeded = (home / "server.pem").read_text()
        issue(home)
        with open(home / "fullchain.pem", "a") as chain:
            chain.write(unneeded)
        self.assert_healed(contract, home)

        key = (home / "key.pem").read_text()
        (home / "key.pem").write_text((home / "root.key").read_text())
        self.connector.await_problem("renewal", "")
        self.assertIn("certificate_not_renewed", self.connector.log.read_text())
        self.seller.await_status(contract := self.order(), "delivered")
        (home / "key.pem").write_text(key)
        self.assert_healed(contract, home)

    def test_a_faulty_proxy_holds_deliveries_until_it_is_repaired(self) -> None:
        contract, marker, other = self.order(os.urandom(8 << 20)), self.undeliverable_order(), self.new_connector()
        self.use_public_port()
        other.origin = self.connector.origin
        other.configure(f'http.origin = "{other.origin}"')
        other.start()
        own = self.connector.port
        for kind, certificate, site in (
            ("certificate", {"days": EXPIRED}, [own]),
            ("certificate", {"name": "DNS:other.example"}, [own]),
            ("wrong_server", {}, [other.port]),
            ("wrong_server", {}, [own, ""]),
        ):
            issue(self.keys, **certificate)
            with self.proxy(*site):
                self.assert_held(contract, marker, kind)
                self.connector.kill()
        with self.proxy(own):
            self.connector.start()
            self.assert_healed(contract, self.keys)
            self.connector.stop()
            link = f"{self.connector.origin}/v1/links/{self.seller.token(contract, scope='link')}/1/a.csv"
            self.assertIn("502", tool("curl", "-s", "--cacert", self.keys / "root.pem", link))  # and not logged

    def test_a_proxy_that_admits_only_buyers_holds_no_delivery(self) -> None:
        contract = self.order()
        self.use_public_port()
        issue(self.keys)
        with self.proxy(self.connector.port, rules="deny all;"):
            self.connector.start()
            self.seller.await_status(contract, "delivered")
            self.connector.await_problem("unreachable", "")

    def test_an_unreachable_address_holds_deliveries_only_with_an_invalid_certificate(self) -> None:
        self.connector = self.new_connector(tls=True)
        contract, marker = self.order(), self.undeliverable_order()
        self.use_public_port()
        with socket.socket() as refusing:
            refusing.bind((TLS_HOST, self.public_port))
            issue(self.connector.home, name="DNS:other.example")
            self.assert_held(contract, marker, "certificate")
            refusing.listen()  # from now on, requests time out
            issue(self.connector.home)
            self.seller.await_status(contract, "delivered")
            self.connector.await_problem("unreachable", "")
            self.await_readiness(True)

    def test_a_metered_month_starts_while_deliveries_wait(self) -> None:
        self.connector = self.new_connector(tls=True)
        issue(self.connector.home, EXPIRED)
        contract, offer = self.order(), self.seller.metered_offer()
        self.connector.configure(api_setting(offer.product, self.seller.file("calls.log", b"").parent))
        self.connector.start()
        self.seller.await_status(self.seller.contract(offer, "--monthly", "2026-03", budget="10.00"), "delivering")
        self.assertEqual(self.seller.status(contract), "funded")

    def test_it_is_not_ready_with_another_chains_node_or_a_revoked_key(self) -> None:
        with selling() as other:
            self.connector.configure(f'nodes = ["http://127.0.0.1:{other.node_ports[0]}"]')
            self.connector.start()
            self.connector.await_problem("ledger", "")
            self.await_readiness(False)
            self.connector.stop()
        self.connector.configure("cache_seconds = 10")
        self.connector.start()
        self.await_readiness(True)
        [key] = map(KeyFile, self.connector.home.glob("keys/*.pem"))
        self.market.submit("provider", "key", "revoke", key.public.hex())
        self.await_readiness(False)

    def test_a_portal_is_not_ready_with_an_expired_certificate(self) -> None:
        host = self.new_connector(tls=True, owner="exchange-a")
        host.configure(f'public_node = "https://{TLS_HOST}:{self.public_port}"')
        issue(host.home, EXPIRED)
        command = circula, "portal", "run", "--home", host.home, "--config", host.home / "connector.toml"
        portal = self.enterContext(subprocess.Popen(command, env=ENVIRONMENT, stdout=subprocess.PIPE))
        self.addCleanup(portal.kill)
        portal.stdout.readline()
        reply = ask(host.operator_port, "/readyz")
        self.assertEqual((reply.status, b"expired" in reply.body), (503, True))
        issue(host.home)
        await_value(lambda: ask(host.operator_port, "/readyz").status, 200)


if __name__ == "__main__":
    unittest.main()
