"""An exchange that founds its chain with `circula deploy`. tests/deployment runs the same files under systemd."""
import ipaddress
import json
import shutil
from pathlib import Path
from typing import Any

from mail_server import SENDER, MailServer
from network import HOST
from one_node import circula
from parties import Party
from portal_market import Key, new_oid
from processes import Machine, Nginx, Process

# Process ids, from which HOST derives, have 22 bits.
ADDRESSES = {host: str(ipaddress.ip_address(HOST) + (number << 22)) for number, host in enumerate("abc")}
NODE_PORT, PORTAL_URL, HOSTING_URL = 9411, f"https://{ADDRESSES['a']}:9480", f"https://{ADDRESSES['b']}:9490"


class Exchange(Party):
    """It is also the bank, the registrar and the arbitrator."""

    def __init__(self, machine: Machine, mail: MailServer) -> None:
        self.machine, self.mail, self.name, self.oid = machine, mail, "exchange", new_oid()
        self.home, self.mailbox = machine.directory / "homes/exchange", "exchange@member.example"
        self.home.mkdir(parents=True)
        self.description, self.written = self.home / "exchange.toml", self.home / "deployment"
        self.node_hosts, self.institutions, self.fee = list(ADDRESSES), "", ""
        self.settings, self.chain, self.portal_settings = "one_person_pilot = true", 'switches = ["all"]', ""
        for address in ADDRESSES.values():
            machine.authority.issue(address, address)

    def describe(self, party: Party, node: str = "", url: str = "") -> None:
        settings = {"member": str(party.home / "member.json"), "node": node, "url": url}
        lines = [f"{key} = {json.dumps(value)}\n" for key, value in settings.items() if value]
        self.institutions += f"[institutions.{party.name}]\n{''.join(lines)}"

    def write(self) -> list[Any]:
        """Returns the steps that the ledger needs."""
        services = {"a": f'portal = "{PORTAL_URL}"', "b": f'connector = "{HOSTING_URL}"', "c": ""}
        hosts = ""
        for host, address in ADDRESSES.items():
            node = f'address = "{address}"\nnode = "{address}:{NODE_PORT}"\n' * (host in self.node_hosts)
            hosts += f"[hosts.{host}]\n{node}{services[host]}\n"
        fee = f'fee = "{self.fee}"\n' if self.fee else ""
        self.description.write_text(
            f'{self.settings}\nemail = "{SENDER}"\nchain = {{origin = "ledger.exchange.example/main", {self.chain}}}\n'
            f'certificates.directory = "{self.machine.authority.directory}"\nbackup.repository = "/mnt/backup"\n'
            f'[exchange]\nname = "exchange"\noid = "{self.oid}"\nregistrar_code = "EX"\n{fee}'
            f'kinds = ["registrar", "bank", "arbitrator"]\n{hosts}{self.institutions}'
            f"[portal]\n{self.mail.settings(ca_file=self.machine.authority.certificate)}\n{self.portal_settings}"
        )
        steps = self.run("deploy write", self.description)["steps"]
        if not self.passphrase:
            self.key = Key(self.home / "keys/officer.pem")
        return steps

    def install(self, host: str, service: str) -> Path:
        """Returns the service's home. All hosts share this machine, so each uses its own address as loopback."""
        home, address = self.machine.directory / f"{host}-{service}", ADDRESSES[host]
        renewed = shutil.ignore_patterns("policy.txt") if home.exists() else None
        shutil.copytree(self.written / "hosts" / host / service, home, ignore=renewed, dirs_exist_ok=True)
        config, port = home / f"{service}.toml", {"portal": 8480, "connector": 8490}.get(service)
        text = config.read_text().replace("/var/log/circula/", f"{self.machine.logs}/{host}-")
        text = text.replace('"127.0.0.1:', f'"{address}:').replace("0.0.0.0", address)
        config.write_text(
            text + f'[listen]\nhttp = "{address}:{port}"\noperator = "{address}:{port + 1}"\n' if port else text
        )
        return home

    def start_proxy(self, host: str, service: str, certificates: Path | None = None) -> Nginx:
        address, site = ADDRESSES[host], (self.written / f"hosts/{host}/nginx/{service}.conf").read_text()
        site = site.replace(
            f"/etc/circula/tls/{address}", str(certificates or self.written / f"hosts/{host}/tls/{address}")
        )
        site = site.replace("listen [::]", "# listen [::]")
        site = site.replace("    listen ", f"    listen {address}:").replace("127.0.0.1:", f"{address}:")
        return Nginx(self.machine, f"{host}-{service}-proxy", site)


class OwnNode(Process):
    def __init__(self, exchange: Exchange, host: str) -> None:
        self.owner, self.url = exchange, f"https://{ADDRESSES[host]}:{NODE_PORT}"
        self.proxy, config = exchange.start_proxy(host, "node"), exchange.install(host, "node") / "node.toml"
        super().__init__(exchange.machine, f"node-{host}", circula, "node", "run", "--config", config)
