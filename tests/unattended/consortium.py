"""A production chain that one exchange founds, and that is changed as in docs/operations/membership.md."""
import itertools
import json
import re
import socket
import sys
import tomllib
from collections.abc import Sequence
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import clock
from clock import wait_until
from exchange import Exchange, OwnNode
from mail_server import MailServer
from network import HOST, ask, json_of
from one_node import circula
from parties import Party
from processes import Machine, Nginx, Process
from reverse_proxy import NODE_PROXY, replaced

PROXIED_NODE = 2
# A longer gap between blocks would be an outage, which extends every deadline. This is the parameter's maximum.
OUTAGE_AFTER, LONGEST_JUMP = "7d", timedelta(days=6)


def peer_address(number: int) -> str:
    return f"{HOST}:{7400 + number}"


def node_url(number: int) -> str:
    return f"https://{HOST}:{9400 + number}"


class Node(Process):
    """Serves HTTPS itself, or stands behind the manual's reverse proxy."""

    # Its caches fill, its tables vary between merges, and services take their connections from node to node.
    memory_slack_mib, open_files_slack = 16, 32

    def __init__(self, machine: Machine, number: int, owner: Party, directory: Path) -> None:
        self.owner, self.config = owner, directory / "node.toml"
        self.id = tomllib.loads(self.config.read_text())["node_id"]  # an invite may skip numbers
        name, address = f"node-{number}", f"{HOST}:{9400 + number}"
        self.url, http = node_url(number), machine.authority.settings(name)
        if number == PROXIED_NODE:
            site = replaced(
                NODE_PROXY,
                ("listen [::]:443 ssl;", ""),
                ("listen 443", f"listen {address}"),
                ("/etc/letsencrypt/live/ledger.example.org", machine.authority.directory / name),
                ("127.0.0.1:8400", f"{HOST}:8402"),
            )
            Nginx(machine, "node-proxy", site)
            address, http = f"{HOST}:8402", f'origin = "{self.url}"\naddress_header = "X-Real-IP"\n'
        text = re.sub(r"(?m)^http = .*", f'http = "{address}"', self.config.read_text())
        text = re.sub(r"(?m)^operator = .*", f'operator = "{HOST}:{9500 + number}"', text)
        self.config.write_text(f"{text}\n[http]\n{http}")
        super().__init__(machine, name, circula, "node", "run", "--config", self.config)

    def connections(self) -> int:
        address = f"{int.from_bytes(socket.inet_aton(HOST), sys.byteorder):08X}:{urlsplit(self.url).port:04X}"
        return Path("/proc/net/tcp").read_text().count(f" {address} 01 ")  # the remote address, and ESTABLISHED

    def status(self) -> Any:
        return json_of(ask(f"{self.url}/v1/status"))


class Consortium:
    """Until handover.py has run, only the regulator is independent of the exchange."""

    def __init__(self, machine: Machine) -> None:
        self.machine, self.homes, self.mail = machine, machine.directory / "homes", MailServer(machine.directory)
        self.exchange, self.regulator = Exchange(machine, self.mail), Party(self.homes, "regulator", "regulator")
        self.bank = self.registrar = self.arbitrator = self.exchange
        self.exchange.describe(self.regulator)
        self.exchange.write()
        self.policy = self.exchange.written / "institutions/regulator/policy.txt"
        self.nodes = [OwnNode(self.exchange, host) for host in self.exchange.node_hosts]
        self.operators, self.members = [self.exchange], []
        self.numbers = itertools.count(1)
        self.observer = self.nodes[-1]  # for the test's own reads; after the handover, it is never restarted
        self.urls, self.token = [node.url for node in self.nodes], ""
        self.connect(self.regulator)
        self.await_ready()
        self.decide(f"decide parameter outage-after {OUTAGE_AFTER}", partners=[self.regulator])

    def connect(self, member: Party) -> None:
        member.connect(self.urls, self.policy)
        self.members.append(member)

    def await_ready(self) -> None:
        for node in self.nodes:
            node.await_ready(node.url)

    def admit(self, name: str, kind: str) -> Party:
        member = Party(self.homes, name, kind)
        self.connect(member)
        key = member.run(f"key show officer --possession {member.oid}")
        first_key = f"--first-key {key['key']} --possession {key['possession']}"
        self.exchange.submit(f"org register --oid {member.oid} --name {name} --kind {kind} {first_key}")
        for usage in "cdo", "finance":
            member.submit(f"key add {usage}")
        return member

    def decide(self, words: str, *more: object, partners: Sequence[Party] = ()) -> None:
        """Without the regulator among `partners`, the veto window follows."""
        author = self.observer.owner
        draft = author.draft(words, *more, *(f"--signer={one.oid}" for one in [*self.operators, *partners]))
        required = {one["key"] for one in json.loads(draft.read_text())["required"]}
        for party in {*self.operators, *partners}:
            if party.key.public in required:
                party.run("sign", draft)
        author.run("submit", draft)

    def replace_voter(self, old: Node) -> None:
        """Takes the 48 hours of the veto window. The former voter keeps running."""
        successor = next(self.numbers)
        directory = old.owner.home / f"node-{successor}"
        old.owner.run(f"node init --address {peer_address(successor)} --dir", directory)
        invite = self.observer.owner.draft("node invite", directory / "member.json", "--config", self.observer.config)
        old.owner.run("node join --no-run", invite, "--dir", directory)
        self.nodes.append(Node(self.machine, successor, old.owner, directory))
        self.await_ready()
        self.decide(f"voter replace {old.id}", invite)
        for _ in range(2):  # the invite expires after the first day
            self.pass_time(clock.now() + timedelta(hours=24, minutes=1))
        self.nodes.remove(old)

        def is_replaced() -> bool:
            listed = self.regulator.run("voter list --url", self.observer.url)
            voters = {member["node_id"] for member in listed["members"] if member["role"] == "voter"}
            return voters == {node.id for node in self.nodes} and not listed["next"]

        wait_until(f"{old.name} is replaced", is_replaced)
        self.await_ready()

    def leader(self) -> Node:
        running = [node for node in self.nodes if node.is_up]
        return wait_until("a node leads", lambda: [one for one in running if one.status()["leader"] == one.id])[0]

    def other_nodes(self) -> list[Node]:
        """All voters but the observer."""
        return [node for node in self.nodes if node is not self.observer]

    def busiest(self) -> Node:
        """Services stay with a node until it fails, so the failure of another one would test little."""
        return max(self.other_nodes(), key=Node.connections)

    def leader_other_than_observer(self) -> Node:
        while (leader := self.leader()) is self.observer:
            with leader.hung():
                self.leader()
            self.await_ready()
        return leader

    def pass_time(self, until: datetime) -> None:
        assert until > clock.now(), f"the calendar's entries overlap at {until}"
        while clock.now() < until:
            clock.set_to(min(until, clock.now() + LONGEST_JUMP))
            self.deposit(self.regulator, "0.01")  # replaces the idle chain's blocks, which OUTAGE_AFTER makes rare

    def deposit(self, owner: Party, amount: str) -> None:
        transfer = f"--amount {amount} --reference T-{clock.now():%m%d-%H%M%S-%f} --value-date {clock.day(-1)}"
        self.bank.submit(f"funds-in {owner.oid} --exchange {self.exchange.oid} {transfer}")

    def read(self, target: str) -> Any:
        """The latest state, as the regulator sees it."""
        url = self.observer.url
        if ask(f"{url}/v1/whoami", self.token).status != 200:
            self.token = self.regulator.sign_in(url)

        def attempt() -> Any:
            reply = ask(url + target, self.token, Ledger_Min_Seq="latest")
            return reply.status < 500 and json_of(reply)

        return wait_until(f"{self.observer.name} answers {target}", attempt)

    def fields(self, subject: str) -> Any:
        return self.read(f"/v1/subjects/{subject}")["fields"]

    def subjects(self, target: str) -> list[Any]:
        page = self.read(target)
        return page["subjects"] + (self.subjects(page["next"]) if page.get("next") else [])
