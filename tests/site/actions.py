"""Serves the actions of a customer's counterparties on the socket DIR/actions. See ./run."""
import base64
import hashlib
import json
import signal
import sys
import traceback
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler
from inspect import signature
from pathlib import Path
from socketserver import UnixStreamServer
from typing import Any

from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

import clock
from deployment import DATA, PRICE, PRODUCT, Deployment, submit_signed
from network import Authority, ask, json_of
from parties import Party
from portal_market import new_oid
from processes import Machine
from upgrade import NEWEST_RELEASE, run, unpack


def key_digest(certificate: Path) -> str:
    key = x509.load_pem_x509_certificate(certificate.read_bytes()).public_key()
    digest = hashlib.sha256(key.public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo))
    return base64.b64encode(digest.digest()).decode()


class Actions(Deployment):
    def help(self) -> list[str]:
        """Lists the actions."""
        return [
            f"{' '.join([name, *map(str.upper, signature(getattr(self, name)).parameters)])}: {action.__doc__}"
            for name, action in vars(Actions).items()
            if not name.startswith("_")
        ]

    def describe(self) -> object:
        """Returns the addresses, and the option with which Chromium trusts their certificates."""
        digests = ",".join(map(key_digest, self.machine.authority.directory.glob("*/fullchain.pem")))
        return {
            "url": self.site_url,
            "node": self.node_url,
            "connector": self.connector_url,
            "trust": f"--ignore-certificate-errors-spki-list={digests}",
            "product": PRODUCT,
            "data": DATA,
            "hasRelease": NEWEST_RELEASE.exists(),
            "oids": {name: party.oid for name, party in self.parties.items()},
        }

    def oid(self) -> str:
        """Returns an unused credit code."""
        return new_oid()

    def mails(self, address: str) -> list[str]:
        """Returns the mails to an address, oldest first."""
        return [f"{mail.subject}\n{mail.text}" for mail in self.mail.mails if address in mail.recipients]

    def approve(self, oid: str) -> None:
        """Approves an application for membership or for a key recovery."""
        application = self._application(oid)
        key = "{public_key} --possession {possession}".format(**application["keys"][0])
        if application["kind"] == "join":
            profile = application["profile"]
            words = f"org register --oid {oid} --kind {','.join(profile['kinds'])} --first-key {key} --name"
            self.exchange.submit(words, profile["name"])
        else:
            second = self.exchange.run("key show second-officer")["key"]
            signers = f"--key officer --signer {second} --signer {self.bank.key.public}"
            draft = self.exchange.draft(f"draft key recover {oid} --public-key {key} {signers}")
            submit_signed(draft, self.exchange, self.bank)

    def refuse(self, oid: str, reason: str) -> None:
        """Refuses an application."""
        self._ask(self.exchange, f"/v1/applications/{self._application(oid)['id']}/refusal", {"reason": reason})

    def deposit(self, oid: str, amount: str) -> None:
        """Records a member's bank transfer."""
        transfer = f"--amount {amount} --reference T-{clock.now():%H%M%S-%f} --value-date {clock.day()}"
        self.bank.submit(f"funds-in {oid} --exchange {self.exchange.oid} {transfer}")

    def offer(self, order: str) -> str:
        """Accepts an order for one unit, and signs its contract as the seller and the exchange."""
        self.seller.submit(f"order accept {order}")
        text = self.seller.file()
        self._ask(self.seller, "/v1/documents", text.read_bytes(), Circula_File_Name="contract.txt")
        terms = f"--acts download --through {clock.day(365)} --acceptance-days 5 --instalment {PRICE}@{clock.day(30)}"
        buyer = self.seller.run("show", order)["fields"]["buyer"]
        words = f"contract sign {order} {terms} --forum {self.arbitrator.oid} --signer {buyer}:cdo --text"
        request = self.seller.request_signatures(words, text)
        self.exchange.approve(request)
        return request

    def settle(self, contract: str) -> None:
        """Pays the seller for an accepted delivery."""
        self.exchange.submit(f"settle {contract} --amount {PRICE} --invoice", self.exchange.file())

    def member(self, name: str) -> str:
        """Admits a buyer that keeps key files in DIR/homes/NAME, and returns its credit code."""
        return self.admit(name, "buyer").oid

    def command(self, party: str, *words: str) -> Any:
        """Runs any command in a party's home."""
        return self.parties[party].run("", *words)

    def stop(self) -> None:
        """Stops the portal."""
        self.portal.stop()

    def restart(self, scheme: str) -> None:
        """Restarts the portal with ed25519 or sm2 for new accounts."""
        self.stop()
        self.start_portal(scheme)

    def save_released_app(self) -> None:
        """Saves the signing app of release 0.5.0 as DIR/circula.html."""
        released = unpack(NEWEST_RELEASE, self.machine.directory)
        run("page", "--app", "-o", self.machine.directory / "circula.html", program=released)
        Path(released).unlink()

    def host(self) -> None:
        """Replaces the seller's connector with one at which the exchange hosts its members' data."""
        self.connector.stop()
        if not (home := self.machine.directory / "hosting").exists():
            self.exchange.create_service_home(home)
        self.connector = self.start_service("connector", 8490, self.connector_url, "hosting.enabled = true", home=home)
        self.stop()
        self.start_portal("ed25519", self.connector_url)

    def issue(self, title: str, holder: str) -> None:
        """Certifies an asset or a product."""
        self.certify(title, holder)

    def unhost(self) -> None:
        """Returns to the seller's own connector."""
        self.connector.stop()
        self.start_connector()

    def _ask(self, party: Party, target: str, body: object = None, **headers: str) -> Any:
        return json_of(ask(self.site_url + target, party.key.token(self.site_url), body, **headers))

    def _application(self, oid: str) -> Any:
        [found] = (one for one in self._ask(self.exchange, "/v1/applications")["applications"] if one["oid"] == oid)
        return found


class Handler(BaseHTTPRequestHandler):
    actions: Actions

    def do_POST(self) -> None:
        name, *words, _ = self.rfile.read(int(self.headers["Content-Length"])).decode().split("\0")
        try:
            status, text = 200, json.dumps(getattr(self.actions, name)(*words), ensure_ascii=False, indent=2)
        except Exception:
            status, text = 500, traceback.format_exc()
        self.send_response_only(status)
        self.end_headers()
        self.wfile.write(f"{text}\n".encode())


def main(directory: Path, deploy: Callable[[Machine], Any] = Actions) -> None:
    for number in signal.SIGINT, signal.SIGTERM:
        signal.signal(number, lambda *_: sys.exit())
    with Machine(directory, Authority(directory / "tls", {})) as machine:
        Handler.actions = deploy(machine)
        with UnixStreamServer(str(directory / "actions"), Handler) as server:
            print("Open the site with: chromium --user-data-dir=$(mktemp -d)", end=" ")
            print("{trust} {url}".format_map(Handler.actions.describe()))
            server.serve_forever()


if __name__ == "__main__":
    main(Path(sys.argv[1]))
