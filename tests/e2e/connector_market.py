"""A market whose seller runs a connector, set up as in docs/guides/delivery.md."""
import base64
import contextlib
import hashlib
import http.client
import json
import os
import re
import resource
import select
import ssl
import subprocess
import time
import unittest
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import quote

from api_client import KeyFile
from metered_market import EXCHANGE, SIDES, metered_market
from one_node import PATIENCE, circula, eventually, run
from reverse_proxy import free_port, replaced

ROOT = Path(__file__).resolve().parents[2]
GATEWAY = (ROOT / "scripts/packaging/connector-nginx.conf").read_text()
ENVIRONMENT = {"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8"}
# For cap_memory(), which counts mapped bytes. Otherwise jemalloc keeps a varying amount of freed memory mapped.
UNMAPPING = {"MALLOC_CONF": "retain:false,dirty_decay_ms:0"}
ONE_MILESTONE = "--instalment", "100@2026-03-20"
TLS_HOST = "127.0.0.2"  # a recorded 127.0.0.1 means plain HTTP


class Offer(NamedTuple):
    product: str
    listing: str
    asset: str = ""
    terms: Path = Path()


class Reply(NamedTuple):
    status: int
    headers: http.client.HTTPMessage
    body: bytes

    @property
    def outcome(self) -> str:
        """Such as "200" or "403 E_FROZEN"."""
        return f"{self.status} {self.headers.get('Circula-Code', '')}".strip()


def ask(port: int, target: str, token: str = "", method: str = "GET", body: bytes = b"", **headers: str) -> Reply:
    sent = {name.replace("_", "-"): value for name, value in headers.items()}
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE)) as connection:
        connection.request(method, target, body or None, sent | bearer(token))
        reply = connection.getresponse()
        return Reply(reply.status, reply.headers, reply.read())


def bearer(token: str) -> dict[str, str]:
    return {"Authorization": f"Bearer {token}"} if token else {}


def tool(*words: object, cwd: Path | None = None) -> str:
    """Runs a client without the user's proxies and settings."""
    command = list(map(str, words))
    return subprocess.run(command, cwd=cwd, env=ENVIRONMENT, check=True, stdout=subprocess.PIPE, text=True).stdout


def sha256(path: Path) -> str:
    with open(path, "rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def base64url(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def signed_jwt(signer: KeyFile, typ: str, claims: dict[str, Any], alg: str = "EdDSA") -> str:
    header = {"alg": alg, "typ": typ, "kid": signer.public.hex()}
    text = ".".join(base64url(json.dumps(part).encode()) for part in (header, claims))
    return f"{text}.{base64url(signer.sign(text.encode()))}"


class Seller:
    """The provider's deals, and the commands of the other members."""

    def __init__(self, market: Any) -> None:
        self.market = market
        self.directory: Path = market.directory
        self.homes: Path = market.net / "homes"
        self.chain_id = json.loads((self.homes / "buyer/settings.json").read_text())["chain_id"]
        self.node_ports = [node["http_port"] for node in json.loads((market.net / "cluster.json").read_text())["nodes"]]

    def file(self, name: str, content: bytes) -> Path:
        path = self.folder() / name
        path.write_bytes(content)
        return path

    def folder(self) -> Path:
        path = self.directory / os.urandom(6).hex()
        path.mkdir()
        return path

    def document(self) -> Path:
        return self.market.file(os.urandom(8).hex())

    def asset(self, *options: object) -> str:
        asset = self.market.submit("provider", "asset", "--title", "Buses", "--content", self.document(), *options)
        if "--personal" in options:
            basis = f"attest basis {asset} --ground consent --persons 100 --purposes research --document"
            self.market.submit("provider", *basis.split(), self.document())
        self.market.certify(asset)
        return asset

    def product(self, asset: str, unit: str = "file") -> str:
        inputs = "--input", asset, "--process", self.document(), "--unit", unit
        return self.market.submit("provider", "product", "--title", "Routes", "--kind", "dataset", *inputs)

    def offer(self, *asset_options: object, unit: str = "file") -> Offer:
        """A product at 100.00."""
        asset = self.asset(*asset_options)
        product = self.product(asset, unit)
        self.market.certify(product)
        steps = [{"split": {"payees": [{"party": "@provider", "share_ppm": 1_000_000}]}}]
        terms = {"rounding": "largest_remainder", "steps": steps}
        body = {"register": {"version": 1, "product": product, "currency": "CNY", "terms": terms}}
        agreement = self.market.submit("provider", "agreement", self.market.file(body))
        text = self.document()
        details = *EXCHANGE, "--agreement", agreement, "--price", "100.00", "--offer", text
        listing = self.market.agree(["provider", "exchange-a"], "listing", "list", product, *details)
        return Offer(product, listing, asset, text)

    def metered_offer(self) -> Offer:
        listing = self.market.list_api()
        return Offer(self.fields(listing)["product"], listing)

    def contract(self, offer: Offer, *terms: object, budget: str = "", funded: bool = True, quantity: int = 1) -> str:
        placing = f"order place {offer.listing} --purpose research --through 2026-12-31 --quantity {quantity}"
        order = self.market.submit("buyer", *placing.split(), *(["--budget", budget] if budget else []))
        self.market.submit("provider", "order", "accept", order)
        signing = f"contract sign {order} --acts download,query --acceptance-days 5 --forum @arbitrator --text"
        end = [] if "--through" in terms else ["--through", "2026-12-31"]
        contract = self.market.agree(SIDES, *signing.split(), self.document(), *end, *(terms or ONE_MILESTONE))
        if funded:
            self.fund(contract)
        return contract

    def license(self, title: str) -> str:
        terms = "--licensee @buyer --acts download --purposes research --through 2026-12-31"
        return self.market.agree(["provider", "buyer"], "licence", "grant", title, *terms.split())

    def fund(self, contract: str, milestone: int = 1) -> None:
        self.market.submit("buyer", "hold", "place", contract, "--milestone", milestone, "--through", "2026-11-30")

    def fields(self, subject: str) -> Any:
        return self.market.run("provider", "show", subject)["fields"]

    def status(self, contract: str, milestone: int = 1) -> str:
        return self.fields(contract)["milestones"][milestone - 1]["status"]

    def await_status(self, contract: str, status: str, milestone: int = 1) -> None:
        def has_status() -> bool:
            time.sleep(0.2)
            return self.status(contract, milestone) == status

        eventually(f"milestone {milestone} is {status}", has_status)

    def advance(self, *words: str) -> None:
        self.market.run("exchange-a", "clock", "advance", *words)

    def freeze(self, subject: str) -> str:
        return self.market.submit("regulator", "freeze", subject, "--reason", "inquiry", "--document", self.document())

    def unfreeze(self, order: str) -> None:
        self.market.submit("regulator", "unfreeze", order, "--reason", "inquiry closed")

    def command(self, who: str, *words: object, expected: int = 0, **variables: str) -> str:
        return run(*words, "--home", self.homes / who, expected=expected, **variables)

    def new_key(self, who: str, usage: str = "system") -> str:
        name = f"{usage}-{os.urandom(4).hex()}"
        self.market.run(who, "key", "new", name, "--usage", usage)
        self.market.submit(who, "key", "add", name)
        return name

    def token(self, deal: str, who: str = "buyer", key: str = "cdo", alg: str = "EdDSA", **claims: object) -> str:
        """Signed by OpenSSL as the reference specifies, so that any claim can be wrong."""
        now = int(time.time())
        body = {"aud": self.chain_id, "sub": deal, "scope": "access", "iat": now, "exp": now + 3600} | claims
        return signed_jwt(self.key_file(who, key), "circula-access+jwt", body, alg)

    def key_file(self, who: str, name: str) -> KeyFile:
        return KeyFile(self.homes / who / f"keys/{name}.pem")

    def oid(self, who: str) -> str:
        return json.loads((self.homes / who / "settings.json").read_text())["oid"]


class Connector:
    """In a home that has only a system key. It is not running yet."""

    def __init__(self, seller: Seller, tls: bool = False, owner: str = "provider") -> None:
        self.home = seller.folder() / "circula-connector"
        seller.market.run(owner, "key", "move", seller.new_key(owner), self.home)
        self.store, self.log = self.home / "connector", self.home / "connector.log"
        self.port, self.operator_port = free_port(), free_port()
        self.host = TLS_HOST if tls else "127.0.0.1"
        self.origin = f"{'https' if tls else 'http'}://{self.host}:{self.port}"
        self.certificate = self.home / "fullchain.pem" if tls else None
        self.process: subprocess.Popen[bytes] | None = None
        self.spare_mib = 0  # if set, the memory that it may add after its start
        if tls:
            self.renew_certificate()
        self.configure()

    def renew_certificate(self) -> None:
        request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=connector"
        files = f"-addext subjectAltName=IP:{TLS_HOST} -out fullchain.pem -keyout key.pem"
        subprocess.run(f"{request} {files}".split(), cwd=self.home, check=True, capture_output=True)

    def configure(self, *lines: str, log_level: str = "debug") -> None:
        own = [f'listen.http = "{self.host}:{self.port}"', f'listen.operator = "127.0.0.1:{self.operator_port}"']
        if self.certificate:
            own.append(f'http = {{origin = "{self.origin}", certificate = "fullchain.pem", private_key = "key.pem"}}')
        (self.home / "connector.toml").write_text("\n".join([*own, f'log.level = "{log_level}"', *lines, ""]))

    def publish(self, file: Path, target: str, *options: object) -> Any:
        words = "connector", "publish", file, "--for", target, *options, "--json", "--quiet"
        return json.loads(run(*words, "--home", self.home))

    def start(self) -> None:
        with open(self.log, "a") as log:
            command = [circula, "connector", "run", "--home", str(self.home)]
            environment = ENVIRONMENT | (UNMAPPING if self.spare_mib else {})
            self.process = subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, stderr=log)
        assert self.process.stdout
        with self.process.stdout as output:
            assert output.readline().startswith(f"ready http={self.origin} ".encode()), self.log.read_text()
        if self.spare_mib:
            cap_memory(self.process.pid, self.spare_mib)

    def kill(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()

    def stop(self) -> None:
        assert self.process
        self.process.terminate()
        assert self.process.wait(PATIENCE) == 0, self.log.read_text()

    def restart(self) -> None:
        self.kill()
        self.start()

    def get(self, target: str, token: str = "", method: str = "GET", **headers: str) -> Reply:
        return ask(self.port, target, token, method, **headers)

    def access(self, token: str) -> str:
        return self.get("/v1/access", token).outcome

    def authorise(self, title: str, token: str) -> str:
        return ask(self.operator_port, f"/v1/authorize?of={title}", token).outcome

    def await_access(self, token: str, outcome: str = "200") -> None:
        await_value(lambda: self.access(token), outcome)

    def begin_download(self, token: str, name: str) -> http.client.HTTPResponse:
        connection = http.client.HTTPConnection(self.host, self.port, timeout=PATIENCE)
        if self.certificate:
            context = ssl.create_default_context(cafile=self.certificate)
            connection = http.client.HTTPSConnection(self.host, self.port, timeout=PATIENCE, context=context)
        connection.request("GET", f"/v1/files/1/{quote(name)}", headers=bearer(token) | {"Connection": "close"})
        return connection.getresponse()

    def problems(self) -> list[tuple[str, str]]:
        listed = json.loads(ask(self.operator_port, "/v1/problems").body)["problems"]
        return [(problem["kind"], problem["subject"]) for problem in listed]

    def await_problem(self, kind: str, subject: str) -> None:
        eventually(f"the connector reports {kind}", lambda: (kind, subject) in self.problems())

    def problem_detail(self, kind: str, subject: str) -> str:
        self.await_problem(kind, subject)
        listed = json.loads(ask(self.operator_port, "/v1/problems").body)["problems"]
        return next(one["detail"] for one in listed if (one["kind"], one["subject"]) == (kind, subject))

    def metric(self, name: str) -> float:
        found = re.search(rf"^circula_connector_{name} (.*)", ask(self.operator_port, "/metrics").body.decode(), re.M)
        assert found, name
        return float(found[1])


def await_value(find: Any, wanted: object) -> None:
    deadline = time.monotonic() + PATIENCE
    while (found := find()) != wanted:
        assert time.monotonic() < deadline, f"expected {wanted}, found {found}"
        time.sleep(0.1)


def cap_memory(pid: int, more_mib: int) -> None:
    """Unless a sanitizer has reserved terabytes."""
    used = int(re.findall(r"VmData:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())[0]) << 10
    if used < 1 << 36:
        resource.prlimit(pid, resource.RLIMIT_DATA, (used + (more_mib << 20),) * 2)


def await_reset(download: http.client.HTTPResponse) -> None:
    """Without reading, so the download cannot finish first."""
    poll = select.poll()
    poll.register(download.fileno(), select.POLLERR)
    assert poll.poll(PATIENCE * 1000), "the download was not interrupted"
    download.close()


def api_setting(title: str, logs: Path | None = None) -> str:
    patterns = f'logs = ["{logs}/calls.log*"]' if logs else ""
    return f'[[apis]]\nfor = "{title}"\nurl = "https://api.example.org/weather"\n{patterns}'


def gateway_site(connector: Connector, product: str, port: int, api_port: int, logs: Path) -> str:
    """The packaged configuration, with its commented lines edited."""
    return replaced(
        GATEWAY,
        ("127.0.0.1:8491", f"127.0.0.1:{connector.operator_port}"),
        ("listen 8080", f"listen 127.0.0.1:{port}"),
        ("127.0.0.1:9000", f"127.0.0.1:{api_port}"),
        ("/var/log/api-calls", logs),
        ("pd-3c9x2m…", product),
    )


def is_listening(port: int) -> bool:
    with contextlib.suppress(ConnectionError):
        return bool(ask(port, "/"))
    return False


@contextlib.contextmanager
def selling() -> Iterator[Seller]:
    os.environ["PATH"] += ":/usr/sbin"  # for nginx
    with metered_market(voters=1) as market:
        market.directory.chmod(0o711)  # nginx's workers run as another user
        market.deposit("10000000.00")
        yield Seller(market)


class ConnectorTest(unittest.TestCase):
    """The tests of a class share a chain. Each has a connector of its own, whose logs must contain no token."""

    seller: Seller

    @classmethod
    def setUpClass(cls) -> None:
        cls.seller = cls.enterClassContext(selling())

    def setUp(self) -> None:
        self.market = self.seller.market
        self.connector = self.new_connector()

    def new_connector(self, tls: bool = False, owner: str = "provider") -> Connector:
        connector = Connector(self.seller, tls, owner)
        self.addCleanup(self.check_logs, connector)
        self.addCleanup(connector.kill)
        return connector

    def check_logs(self, connector: Connector) -> None:
        for log in connector.home.rglob("*.log*"):
            self.assertNotRegex(log.read_text(errors="replace"), r"eyJ[\w-]{20}", f"{log.name} contains a token")

    def sell(self, file: Path, *terms: object) -> tuple[Offer, str]:
        """Starts the connector, and returns once it serves the file under a new contract."""
        offer = self.seller.offer()
        self.connector.publish(file, offer.product)
        contract = self.seller.contract(offer, *terms)
        self.connector.start()
        await_value(lambda: self.connector.metric("deliveries_total"), 1)
        return offer, contract

    def download(self, deal: str, *options: object, who: str = "buyer", **variables: str) -> Path:
        words = "download", deal, "-o", self.seller.folder(), *options, "--json", "--quiet"
        printed = self.seller.command(who, *words, **variables)
        self.assertEqual(printed.count("\n"), 1, printed)  # no warning
        return Path(json.loads(printed)["file"])

    def link(self, deal: str) -> str:
        return self.market.run("buyer", "token", deal, "--link")["link"]
