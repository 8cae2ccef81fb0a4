"""The portal, the connector and the feed, each with its neighbours and the shipped configuration."""
import json
import os
import re
import subprocess
import time
import tomllib
from pathlib import Path
from typing import Any

import clock
from clock import wait_until
from connector_gateway import Api
from connector_market import GATEWAY, ROOT, Reply
from consortium import Consortium
from exchange import HOSTING_URL, PORTAL_URL
from network import HOST, ask, json_of
from one_node import circula, run
from parties import Party
from postgres import postgres
from processes import Machine, Nginx, Process
from reverse_proxy import replaced


class Service(Process):
    """In a home that has only a system key."""

    url: str
    program: str

    def __init__(self, chain: Consortium, name: str, home: Path) -> None:
        self.home, self.config = home, home / f"{self.program}.toml"
        self.operator_url = "http://" + tomllib.loads(self.config.read_text())["listen"]["operator"]
        super().__init__(chain.machine, name, circula, self.program, "run", "--home", self.home)
        self.await_ready(self.url)

    def metric(self, name: str) -> float:
        metrics = ask(f"{self.operator_url}/metrics").body.decode()
        return float(re.findall(rf"(?m)^circula_{self.program}_{name} (.*)", metrics)[0])


class Portal(Service):
    url, program = PORTAL_URL, "portal"

    def __init__(self, chain: Consortium) -> None:
        self.exchange, self.authority, self.mail = chain.exchange, chain.machine.authority, chain.mail
        self.renew_mail_certificate()
        self.proxy = chain.exchange.start_proxy("a", "portal", self.authority.issue("portal")[0].parent)
        super().__init__(chain, "portal", chain.exchange.install("a", "portal"))

    def use_nodes(self, _urls: list[str]) -> None:
        self.exchange.install("a", "portal")

    def renew_mail_certificate(self) -> None:
        self.mail.tls.load_cert_chain(*self.authority.issue("mail", "127.0.0.1"))

    def ask(self, party: Party, target: str, body: object = None, **headers: str) -> Reply:
        return ask(self.url + target, party.key.token(self.url), body, **headers)

    def subscribe(self, party: Party) -> None:
        choices = {"language": "en", "summary_hour": None, "channels": [{"kind": "mail", "address": party.mailbox}]}
        json_of(self.ask(party, "/v1/preferences", choices))

    def await_sweep(self) -> None:
        began = time.time()
        wait_until("the portal reads all tasks", lambda: self.metric("followed_until_seconds") > began)


class Gateway(Nginx):
    """The seller's API behind nginx."""

    url = f"https://{HOST}:9443"

    def __init__(self, machine: Machine, product: str) -> None:
        self.calls_log = machine.logs / "api-calls/calls.log"
        self.calls_log.parent.mkdir()
        self.api = Api()
        tls = "ssl; ssl_certificate {}; ssl_certificate_key {}".format(*machine.authority.issue("gateway"))
        site = replaced(
            GATEWAY,
            ("listen 8080", f"listen {HOST}:9443 {tls}"),
            ("127.0.0.1:8491", f"{HOST}:8491"),
            ("127.0.0.1:9000", f"127.0.0.1:{self.api.server_port}"),
            ("pd-3c9x2m…", product),
        )
        super().__init__(machine, "gateway", site)

    def connector_settings(self, product: str) -> str:
        return f'[[apis]]\nfor = "{product}"\nurl = "{self.url}"\nlogs = ["{self.calls_log}*"]\n'

    def rotate(self, *changes: tuple[str, str]) -> None:
        """Runs logrotate with the guide's rules, after applying `changes` to them."""
        [rules] = re.findall(r"```logrotate\n(.*?)```", (ROOT / "docs/guides/gateway.md").read_text(), re.S)
        paths = ("/var/log/api-calls", self.calls_log.parent), ("/run/nginx.pid", self.pid_file)
        config = self.pid_file.with_name("logrotate.conf")
        config.write_text("create\n" + replaced(rules, *paths, *changes))  # as in Debian's logrotate.conf
        subprocess.run(["logrotate", "--force", "--state", config.with_suffix(".state"), config], check=True)

    def date_logs(self) -> None:
        """The kernel dates files by the real clock, which is ahead of the calendar."""
        for log in sorted(self.calls_log.parent.iterdir(), key=os.path.getmtime):
            if log.stat().st_mtime > (now := clock.now().timestamp()):
                os.utime(log, (now, now))


class Connector(Service):
    program = "connector"

    def publish(self, path: Path, product: str, home: Path | None = None, *options: str) -> None:
        """From another home, it uploads."""
        place = ["--home", home, "--to", self.url] if home else ["--home", self.home]
        command = [circula, "connector", "publish", path, "--for", product, *place, *options, "--quiet"]
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL)

    def problems(self, **wanted: str) -> list[Any]:
        listed = json_of(ask(f"{self.operator_url}/v1/problems"))["problems"]
        return [problem for problem in listed if wanted.items() <= problem.items()]


class SellersConnector(Connector):
    url = f"https://{HOST}:8490"

    def __init__(self, chain: Consortium, seller: Party, settings: str) -> None:
        home = seller.create_service_home(chain.machine.directory / "connector")
        listen = f'listen = {{http = "{HOST}:8490", operator = "{HOST}:8491"}}'
        http = f'[http]\norigin = "{self.url}"\n{chain.machine.authority.settings("connector")}'
        (home / "connector.toml").write_text(f"nodes = {json.dumps(chain.urls)}\n{listen}\n{http}{settings}")
        super().__init__(chain, "connector", home)

    def use_nodes(self, urls: list[str]) -> None:
        self.config.write_text(re.sub("^nodes = .*", f"nodes = {json.dumps(urls)}", self.config.read_text()))


class HostingConnector(Connector):
    url = HOSTING_URL

    def __init__(self, chain: Consortium) -> None:
        self.exchange = chain.exchange
        chain.exchange.start_proxy("b", "connector")
        super().__init__(chain, "host", chain.exchange.install("b", "connector"))

    def use_nodes(self, _urls: list[str]) -> None:
        self.exchange.install("b", "connector")


class Feed(Process):
    """The regulator's copy of the whole ledger."""

    def __init__(self, chain: Consortium) -> None:
        self.server = chain.machine.enter_context(postgres())
        self.database = self.server.database("market")
        self.home = chain.regulator.create_service_home(chain.machine.directory / "feed")
        super().__init__(chain.machine, "feed", circula, "feed", "--to", self.database.url, "--home", self.home)
        self.chain = chain

    def use_nodes(self, urls: list[str]) -> None:
        run("context", "set", "--node", ",".join(urls), "--home", self.home, SSL_CERT_FILE=os.environ["SSL_CERT_FILE"])

    def await_ledger(self) -> None:
        query = f"SELECT FROM feed WHERE log_size >= {self.chain.read('/v1/changes?limit=1')['log_size']}"
        wait_until("the feed catches up", lambda: self.is_running() and self.database.rows(query))
