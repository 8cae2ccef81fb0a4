"""A production chain of one voter, with a site and a connector, each on its own address behind the manual's proxy."""
import ipaddress
import json
import re
from pathlib import Path

import clock
from connector_market import ROOT
from mail_server import MailServer
from network import HOST
from one_node import circula, run
from parties import Party
from processes import Machine, Nginx, Process
from reverse_proxy import NODE_PROXY, replaced

PRODUCT, PRICE, DATA = "港口吞吐量", "100.00", "port,containers\nnorth,12\n"
PORTAL_SETTINGS = """
site = true
identity.name = "港城数据交易所"
identity.name_en = "Harbour Data Exchange"
identity.phone = "021-5555 0100"
identity.links = [{text = "沪ICP备1号", url = "https://beian.miit.gov.cn"}]
bank_accounts = [{currency = "CNY", bank = "Harbour Bank", holder = "Client funds", number = "6222 0000 1111"}]
limits = {requests_per_minute = 60000, applications_per_day = 1000}  # all customers share one address
"""


class Deployment:
    def __init__(self, machine: Machine) -> None:
        self.machine, self.homes = machine, machine.directory / "homes"
        self.policy, self.mail = machine.directory / "policy.txt", MailServer(machine.directory)
        self.parties: dict[str, Party] = {}
        self.node_url = self.start_proxy("ledger", 0, NODE_PROXY)
        self.site_url = self.start_proxy("portal", 1, (ROOT / "scripts/packaging/portal-nginx.conf").read_text())
        self.connector_url = self.start_proxy("data", 2, (ROOT / "scripts/packaging/download-nginx.conf").read_text())
        self.found()
        self.seller = self.admit("seller", "provider")
        self.exchange.create_service_home(machine.directory / "portal")
        self.seller.create_service_home(machine.directory / "connector")
        self.start_portal("ed25519")
        self.start_connector()
        self.listing = self.list_product()

    def start_proxy(self, name: str, number: int, site: str) -> str:
        """Returns its origin. Process ids, from which HOST derives, have 22 bits."""
        host = str(ipaddress.ip_address(HOST) + (number << 22))
        certificates = (f"/etc/letsencrypt/live/{name}.example.org", self.machine.authority.issue(name, host)[0].parent)
        site = replaced(
            site,
            ("listen [::]:443 ssl;", ""),
            ("listen 443", f"listen {host}:9443"),
            certificates,
            ("127.0.0.1:", f"{HOST}:"),
        )
        Nginx(self.machine, f"{name}-proxy", site)
        return f"https://{host}:9443"

    def create_party(self, name: str, kind: str, options: str = "") -> Party:
        self.parties[name] = Party(self.homes, name, kind, options)
        return self.parties[name]

    def found(self) -> None:
        host = self.create_party("host", "node_operator", f"--address {HOST}:7400")
        self.registrar = self.create_party("registrar", "registrar", "--registrar-code REG")
        self.exchange, self.bank, regulator, self.arbitrator = (
            self.create_party(kind, kind) for kind in ("exchange", "bank", "regulator", "arbitrator")
        )
        terms = "--origin ledger.example.org/main --switches none --settlement-bank exchange=bank/CNY --voters host"
        draft = host.draft(f"genesis assemble {terms}", *(one.home / "member.json" for one in self.parties.values()))
        genesis, config = self.policy.with_name("genesis.json"), host.home / "node/node.toml"
        host.run("sign", draft)
        host.run("genesis finish", draft, "-o", genesis)
        text = re.sub(r"(?m)^http = .*", f'http = "{HOST}:8400"', config.read_text())
        text = re.sub(r"(?m)^operator = .*", f'operator = "{HOST}:8401"', text)
        http = f'origin = "{self.node_url}"\naddress_header = "X-Real-IP"\nportals = ["{self.site_url}"]'
        config.write_text(f"{text}\n[http]\n{http}\n")
        Process(self.machine, "node", circula, "node", "run", "--config", config).await_ready(self.node_url)
        for party in self.parties.values():
            party.connect([self.node_url], self.policy)
        # Browsers use the real clock, so certification cannot wait for its notice period.
        decision = host.draft(f"decide parameter notice 0 --signer {host.oid} --signer {regulator.oid}")
        submit_signed(decision, host, regulator)
        self.exchange.run("key new second-officer --usage officer")  # a key recovery needs two
        self.exchange.submit("key add second-officer")

    def admit(self, name: str, kind: str) -> Party:
        member = self.create_party(name, kind)
        member.connect([self.node_url], self.policy)
        key = member.run(f"key show officer --possession {member.oid}")
        first_key = f"--first-key {key['key']} --possession {key['possession']}"
        self.exchange.submit(f"org register --oid {member.oid} --name {name} --kind {kind} {first_key}")
        for usage in "cdo", "finance":
            member.submit(f"key add {usage}")
        return member

    def start_service(self, name: str, port: int, url: str, settings: str, home: Path | None = None) -> Process:
        home = home or self.machine.directory / name
        listen = f'listen = {{http = "{HOST}:{port}", operator = "{HOST}:{port + 1}"}}'
        (home / f"{name}.toml").write_text(f'nodes = ["{self.node_url}"]\n{listen}\nhttp.origin = "{url}"\n{settings}')
        service = Process(self.machine, name, circula, name, "run", "--home", home)
        service.await_ready(url)
        return service

    def start_portal(self, scheme: str, hosting: str = "") -> None:
        settings = f'site_scheme = "{scheme}"\nhosting = "{hosting}"\n{self.mail.settings()}{PORTAL_SETTINGS}'
        self.portal = self.start_service("portal", 8480, self.site_url, settings)

    def start_connector(self) -> None:
        self.connector = self.start_service("connector", 8490, self.connector_url, "")

    def certify(self, title: str, holder: str = "") -> str:
        self.registrar.submit(f"certify notice {title}")
        holders = f"--holders {holder or self.seller.oid}=1000000"
        self.registrar.submit(f"certify issue {title} --through {clock.day(1000)} {holders}")
        return title

    def list_product(self) -> str:
        seller, data = self.seller, self.seller.file(DATA)
        asset = self.certify(seller.submit("asset --title Calls --content", data))
        product = seller.submit(f"product --title {PRODUCT} --kind dataset --input {asset} --process", seller.file())
        self.certify(product)
        split = {"payees": [{"party": seller.oid, "share_ppm": 1_000_000}]}
        terms = {"rounding": "largest_remainder", "steps": [{"split": split}]}
        body = {"register": {"version": 1, "product": product, "currency": "CNY", "terms": terms}}
        agreement = seller.submit("agreement", seller.file(json.dumps(body)))
        publication = "connector", "publish", data, "--for", product, "--home", self.machine.directory / "connector"
        run(*publication, SSL_CERT_FILE=self.machine.authority.certificate)
        offer = f"--exchange {self.exchange.oid} --agreement {agreement} --price {PRICE} --purposes research --offer"
        return self.exchange.approve(seller.request_signatures(f"listing list {product} {offer}", seller.file()))


def submit_signed(draft: Path, *signers: Party) -> None:
    for signer in signers:
        signer.run("sign", draft)
    signers[0].run("submit", draft)
