"""An exchange that `circula deploy` opened 3 days ago, so that its waiting periods can be over. See ./run."""
import json
import shutil
import subprocess
import sys
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

import clock
from actions import key_digest, main
from exchange import HOSTING_URL, PORTAL_URL, Exchange, OwnNode
from mail_server import MailServer
from one_node import circula
from parties import Party
from portal_market import new_oid
from processes import Machine, Process

AGE = timedelta(days=3)
PORTAL_SETTINGS = """
identity = {name = "港城数据交易所", name_en = "Harbour Data Exchange"}
bank_accounts = [{currency = "CNY", bank = "Harbour Bank", holder = "Client funds", number = "6222 0000 1111"}]
limits = {requests_per_minute = 60000, applications_per_day = 1000}  # all customers share one address
"""


class Staffed:
    """DIR/staff.json has the exchange's `oid` and `fee`, and `settings` for the top of its description."""

    def __init__(self, machine: Machine) -> None:
        self.machine, self.mail, self.homes = machine, MailServer(machine.directory), machine.directory / "homes"
        given = json.loads((machine.directory / "staff.json").read_text())
        self.exchange = exchange = Exchange(machine, self.mail)
        exchange.oid, exchange.node_hosts, exchange.portal_settings = given["oid"], ["a"], PORTAL_SETTINGS
        exchange.chain, exchange.passphrase = 'notice_days = 0, switches = ["none"]', self._passphrase("officer")
        exchange.fee = given["fee"]
        self.parties: dict[str, Party] = {"exchange": exchange}
        steps = self.write(given["settings"])
        self.policy = Path(shutil.copy(exchange.written / "policy.txt", machine.directory))
        self.node = OwnNode(exchange, "a")
        self.node.await_ready(self.node.url)
        for step in steps:
            exchange.run("", *step["command"])
        # Otherwise the step to the present would be an outage, which extends every waiting period.
        exchange.run("sign --submit", exchange.draft("decide parameter outage-after 7d"))
        for host, service, url in ("a", "portal", PORTAL_URL), ("b", "connector", HOSTING_URL):
            exchange.start_proxy(host, service)
            home = exchange.install(host, service)
            Process(machine, service, circula, service, "run", "--home", home).await_ready(url)

    def describe(self) -> object:
        """Returns the addresses, and the option with which Chromium trusts their certificates."""
        digests = ",".join(map(key_digest, self.machine.authority.directory.glob("*/fullchain.pem")))
        return {
            "url": PORTAL_URL,
            "node": self.node.url,
            "connector": HOSTING_URL,
            "trust": f"--ignore-certificate-errors-spki-list={digests}",
            "oids": {"exchange": self.exchange.oid, "bank": self.exchange.oid},
        }

    def present(self) -> None:
        """Moves the clock to the browsers' time."""
        clock.advance(seconds=AGE.total_seconds())
        self.exchange.submit("org update --name 港城数据交易所")  # an idle chain's time would lag

    def pass_time(self, until: str) -> float:
        """Moves the clock to a later time in China, without an outage, and returns it in seconds."""
        while clock.now() < clock.at(until):
            clock.set_to(min(clock.at(until), clock.now() + timedelta(days=6)))
            self.exchange.submit("org update --name 港城数据交易所")
        return clock.now().timestamp()

    def sell(self, seller: str, *words: str) -> str:
        """Repeats `circula sell` while the exchange's officer does what it awaits, and returns the listing."""
        while (sale := self.parties[seller].run("sell --buy-now", *words))["status"] == "waiting":
            self.exchange.run("", *sale["waiting_for"]["command"])
        return str(sale["listing"])

    def purchase(self, buyer: str, seller: str, listing: str, file: str) -> str:
        """Buys, delivers and accepts a file, and returns the order."""
        contract = self.parties[buyer].submit(f"contract buy {listing} --purpose research --again")
        self.parties[seller].submit(f"delivery start {contract} --provider-process out --consumer-process in")
        self.parties[seller].submit(f"delivery complete {contract} --content", file)
        self.parties[buyer].submit(f"acceptance accept {contract}")
        return str(self.parties[seller].run("show", contract)["fields"]["order"])

    def write(self, settings: str) -> list[Any]:
        """Writes the deployment with these settings, and returns the steps that the ledger needs."""
        self.exchange.settings = settings
        return self.exchange.write()

    def oid(self) -> str:
        """Returns an unused credit code."""
        return new_oid()

    def mails(self, address: str) -> list[str]:
        """Returns the mails to an address, oldest first."""
        return [f"{mail.subject}\n{mail.text}" for mail in self.mail.mails if address in mail.recipients]

    def member(self, home: str, name: str, kind: str) -> str:
        """Admits a member that keeps key files in DIR/homes/HOME, and returns its credit code."""
        member = self.parties[home] = Party(self.homes, home, kind)
        member.connect([self.node.url], self.policy)
        key = member.run(f"key show officer --possession {member.oid}")
        first_key = f"--first-key {key['key']} --possession {key['possession']}"
        self.exchange.submit(f"org register --oid {member.oid} --kind {kind} {first_key} --name", name)
        for usage in "cdo", "finance":
            member.submit(f"key add {usage}")
        return member.oid

    def command(self, party: str, *words: str) -> Any:
        """Runs any command in the home of a member, or of the exchange's officer."""
        return self.parties[party].run("", *words)

    def attempt(self, party: str, *words: str) -> Any:
        """The same for a command that may fail."""
        done = self.parties[party].attempt("", *words)
        return json.loads(done.stdout or done.stderr)

    def clerk(self, person: str, usage: str, *words: str) -> Any:
        """Runs a command in a home that has only the key DIR/staff/PERSON.pem. It may fail."""
        home, passphrase = self.homes / person, self._passphrase(person)

        def run(*command: object) -> str:
            options = "--home", home, "--passphrase-file", passphrase, "--json", "--yes"
            done = subprocess.run([circula, *map(str, (*command, *options))], capture_output=True, text=True)
            return done.stdout or done.stderr.splitlines()[-1]

        if not home.exists():
            run("key", "import", person, self.machine.directory / f"staff/{person}.pem", "--usage", usage)
            for name in "settings.json", "policy.txt", "genesis.json":
                shutil.copy(self.exchange.home / name, home)
        return json.loads(run(*words))

    def _passphrase(self, person: str) -> Path:
        path = self.machine.directory / f"staff/{person}.passphrase"
        path.touch(0o600)
        path.write_text(f"only {person} knows this")
        return path


if __name__ == "__main__":
    clock.set_to(datetime.now(clock.CHINA) - AGE)
    main(Path(sys.argv[1]), Staffed)
