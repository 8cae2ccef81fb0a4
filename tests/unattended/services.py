"""The portal, the connector and the feed, each with its neighbours and the shipped configuration."""
import json
import os
import re
import subprocess
import time
from pathlib import Path
from typing import Any

import clock
from clock import wait_until
from connector_gateway import Api
from connector_market import GATEWAY, ROOT, Reply
from consortium import Consortium
from mail_server import MailServer
from network import HOST, ask, json_of
from one_node import circula
from parties import Party
from postgres import postgres
from processes import Machine, Nginx, Process
from reverse_proxy import replaced


class Service(Process):
    """In a home that has only a system key. It listens on `port`, and for its operator on the next one."""

    url: str
    program: str

    def __init__(self, chain: Consortium, name: str, owner: Party, port: int, settings: str) -> None:
        self.home = owner.create_service_home(chain.machine.directory / name)
        self.operator_url = f"http://{HOST}:{port + 1}"
        listen = f'listen = {{http = "{HOST}:{port}", operator = "{HOST}:{port + 1}"}}'
        (self.home / f"{self.program}.toml").write_text(f"nodes = {json.dumps(chain.urls)}\n{listen}\n{settings}")
        super().__init__(chain.machine, name, circula, self.program, "run", "--home", self.home)
        self.await_ready(self.url)

    def metric(self, name: str) -> float:
        metrics = ask(f"{self.operator_url}/metrics").body.decode()
        return float(re.findall(rf"(?m)^circula_{self.program}_{name} (.*)", metrics)[0])


class Portal(Service):
    url, program = f"https://{HOST}:9480", "portal"

    def __init__(self, chain: Consortium) -> None:
        self.authority, self.mail = chain.machine.authority, MailServer(chain.machine.directory)
        self.renew_mail_certificate()
        site = replaced(
            (ROOT / "scripts/packaging/portal-nginx.conf").read_text(),
            ("listen 443", f"listen {HOST}:9480"),
            ("/etc/letsencrypt/live/portal.example.org", self.authority.issue("portal")[0].parent),
            ("127.0.0.1:", f"{HOST}:"),
        )
        self.proxy = Nginx(chain.machine, "portal-proxy", site)
        settings = (
            f'site = true\nhttp.origin = "{self.url}"\n{self.mail.settings(ca_file=self.authority.certificate)}\n'
        )
        super().__init__(chain, "portal", chain.exchange, 8480, settings)

    def renew_mail_certificate(self) -> None:
        self.mail.tls.load_cert_chain(*self.authority.issue("mail", "127.0.0.1"))

    def ask(self, party: Party, target: str, body: object = None) -> Reply:
        return ask(self.url + target, party.key.token(self.url), body)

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

    def __init__(self, chain: Consortium, name: str, owner: Party, port: int, settings: str) -> None:
        self.url = f"https://{HOST}:{port}"
        http = f'[http]\norigin = "{self.url}"\n{chain.machine.authority.settings(name)}'
        super().__init__(chain, name, owner, port, http + settings)

    def publish(self, path: Path, product: str, home: Path | None = None, *options: str) -> None:
        """From another home, it uploads."""
        place = ["--home", home, "--to", self.url] if home else ["--home", self.home]
        command = [circula, "connector", "publish", path, "--for", product, *place, *options, "--quiet"]
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL)

    def problems(self, **wanted: str) -> list[Any]:
        listed = json_of(ask(f"{self.operator_url}/v1/problems"))["problems"]
        return [problem for problem in listed if wanted.items() <= problem.items()]


class Feed(Process):
    """The regulator's copy of the whole ledger."""

    def __init__(self, chain: Consortium) -> None:
        self.server = chain.machine.enter_context(postgres())
        self.database = self.server.database("market")
        home = chain.regulator.create_service_home(chain.machine.directory / "feed")
        super().__init__(chain.machine, "feed", circula, "feed", "--to", self.database.url, "--home", home)
        self.chain = chain

    def await_ledger(self) -> None:
        query = f"SELECT FROM feed WHERE log_size >= {self.chain.read('/v1/changes?limit=1')['log_size']}"
        wait_until("the feed catches up", lambda: self.is_running() and self.database.rows(query))
