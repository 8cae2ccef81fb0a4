"""A market whose exchange runs a portal, and a client written from docs/reference/portal.md."""
import contextlib
import hashlib
import http.client
import json
import os
import re
import secrets
import sqlite3
import struct
import subprocess
import time
import unittest
from pathlib import Path
from typing import Any
from urllib.parse import quote, urlencode

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from connector_market import ENVIRONMENT, UNMAPPING, Offer, Seller, ask, await_value, base64url, bearer, cap_memory
from metered_market import SIDES, metered_market
from one_node import PATIENCE, circula, run
from reverse_proxy import free_port

LICENCE = b"%PDF-1.7 business licence"
REPEAT = "[Possible repeat]"


def digest_of(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()


def new_oid() -> str:
    """A unified social credit code, with the check character of GB 32100."""
    alphabet, code = "0123456789ABCDEFGHJKLMNPQRTUWXY", f"91350200{secrets.randbelow(10**9):09}"
    return code + alphabet[-sum(alphabet.index(digit) * 3**place for place, digit in enumerate(code)) % 31]


class Key:
    """The key in a file of a home, or `private`, or else a new one that no ledger knows."""

    def __init__(self, file: Path | None = None, private: Any = None) -> None:
        self.private: Any = private or (
            serialization.load_pem_private_key(file.read_bytes(), None) if file else Ed25519PrivateKey.generate()
        )
        raw = self.private.public_key().public_bytes(serialization.Encoding.Raw, serialization.PublicFormat.Raw)
        self.public = raw.hex()

    def sign(self, message: bytes) -> bytes:
        return self.private.sign(message)

    def possession(self, chain_id: str, oid: str) -> str:
        return self.sign(b"circula/v1/possession\n" + bytes.fromhex(chain_id) + oid.encode()).hex()

    def token(self, audience: str, header: dict[str, object] | None = None, **claims: object) -> str:
        now = int(time.time())
        parts = (
            {"alg": "EdDSA", "typ": "circula-portal+jwt", "kid": self.public} | (header or {}),
            {"aud": audience, "iat": now, "exp": now + 3600} | claims,
        )
        text = ".".join(base64url(json.dumps(part).encode()) for part in parts)
        return f"{text}.{base64url(self.sign(text.encode()))}"


class Members(Seller):
    """Adds organisations, and deals whose documents the test chooses."""

    def key(self, who: str, name: str = "officer") -> Key:
        return Key(self.homes / who / f"keys/{name}.pem")

    def submit(self, who: str, words: str, *more: object) -> str:
        return json.loads(self.command(who, "submit", *words.split(), *more, "--json")).get("id")

    def draft(self, who: str, words: str, *more: object) -> Path:
        path = self.folder() / "draft.json"
        self.command(who, "draft", *words.split(), *more, "-o", path)
        return path

    def sign_and_submit(self, draft: Path, *signers: str) -> str:
        """Outside the approval inbox."""
        for who in signers:
            self.command(who, "sign", draft, "--yes")
        return json.loads(self.command(signers[0], "submit", draft, "--json")).get("id")

    def request_signatures(self, who: str, draft: Path) -> str:
        return self.market.run(who, "approval", "ask", draft, "--yes")["id"]

    def new_key(self, who: str, usage: str = "system") -> str:
        name = f"{usage}-{os.urandom(4).hex()}"
        self.command(who, "key", "new", name, "--usage", usage)
        self.submit(who, f"key add {name}")
        return name

    def new_home(self, kind: str, *options: object) -> str:
        who, node = f"{kind}-{os.urandom(3).hex()}", f"http://127.0.0.1:{self.node_ports[0]}"
        self.command(who, "org", "init", "--name", who, "--oid", new_oid(), "--kind", kind, *options)
        context = f"context set --node {node} --chain {self.chain_id} --trust ../../policy.txt --clock scripted"
        self.command(who, *context.split())
        return who

    def new_institution(self, kind: str, *options: object) -> str:
        who, draft = self.new_home(kind, *options), self.folder() / "draft.json"
        self.command("exchange-a", "decide", "admit", self.homes / who / "member.json", "-o", draft)
        self.sign_and_submit(draft, "exchange-a")
        return who

    def new_member(self, exchange: str = "exchange-a", name: str = "") -> str:
        """A buyer with only an officer key."""
        who = self.new_home("buyer")
        for other in self.homes.glob(f"{who}/keys/[cf]*"):
            other.unlink()
        self.register(self.oid(who), self.key(who), exchange, name or who)
        return who

    def register(self, oid: str, key: Key, exchange: str = "exchange-a", name: str = "Tidewater Data") -> None:
        first_key = f"--first-key {key.public} --possession {key.possession(self.chain_id, oid)}"
        self.submit(exchange, f"org register --oid {oid} --kind buyer {first_key} --name", name)

    def leave(self, who: str) -> None:
        self.sign_and_submit(self.draft(who, f"org exit {self.oid(who)}"), who, "exchange-a")

    def order(self, offer: Offer, who: str = "buyer", until: str = "2027-01-01") -> str:
        return self.submit(who, f"order place {offer.listing} --purpose research --through {until} --again")

    def contract_draft(self, offer: Offer, text: Path) -> Path:
        """The provider's draft for a new order."""
        order = self.order(offer)
        self.submit("provider", f"order accept {order}")
        terms = "--acts query --acceptance-days 5 --forum @arbitrator --through 2026-12-31 --instalment 100@2026-11-01"
        return self.draft("provider", f"contract sign {order} {terms} --text", text)

    def delivered_contract(self, offer: Offer, text: Path) -> str:
        contract = self.sign_and_submit(self.contract_draft(offer, text), *SIDES)
        self.fund(contract)
        self.submit("provider", f"delivery start {contract} --provider-process out --consumer-process in")
        self.submit("provider", f"delivery complete {contract} --content", self.document())
        return contract

    def dispute(self, contract: str, evidence: Path) -> str:
        return self.submit("buyer", f"dispute open {contract} --ground quality --price 0.00 --evidence", evidence)

    def catalogue_entry(self) -> str:
        """The department's, which the tax authority may request."""
        for name in "@department", "@tax-authority":
            self.submit("regulator", f"attest credential {name} --for department --document", self.document())
        terms = "--name Marriages --attribute conditional --conditions Use --modes api --grade 2 --personal none"
        entry = self.submit("department", f"catalogue enter --code CA-{os.urandom(3).hex()} {terms}")
        self.submit("regulator", f"catalogue publish {entry}")
        return entry

    def share_request(self, entry: str, basis: Path) -> str:
        terms = "--purposes benefits --scenario Checks --modes api --through 2026-12-31"
        return self.submit("tax-authority", f"share request {entry} {terms} --basis", basis)


class Response:
    def __init__(self, reply: http.client.HTTPResponse) -> None:
        self.status, self.headers, self.body = reply.status, reply.headers, reply.read()

    @property
    def outcome(self) -> str:
        """The status of a success, such as "201", or the code of a problem."""
        return str(self.status) if self.status < 400 else json.loads(self.body)["code"]

    @property
    def json(self) -> Any:
        assert self.status < 300, self.body.decode()
        return json.loads(self.body)


class Caller:
    """Signs a token for each request. Without a key, it sends none."""

    def __init__(self, portal: "Portal", key: Key | None = None, address: str = "127.0.0.1") -> None:
        self.portal, self.key, self.address = portal, key, address

    def ask(self, method: str, target: str, body: object = None, **headers: str) -> Response:
        """Sends bytes as they are, and any other body as JSON."""
        sent = bearer(self.portal.token(self.key) if self.key else "")
        if body is not None:
            sent["Content-Type"] = "application/octet-stream" if isinstance(body, bytes) else "application/json"
            body = body if isinstance(body, bytes) else json.dumps(body).encode()
        sent |= {name.replace("_", "-"): value for name, value in headers.items()}
        link = http.client.HTTPConnection("127.0.0.1", self.portal.port, PATIENCE, (self.address, 0))
        with contextlib.closing(link):
            link.connect()
            with contextlib.suppress(BrokenPipeError, ConnectionResetError):  # a refusal can precede a large body's end
                link.request(method, target, body, sent)
            return Response(link.getresponse())

    def get(self, path: str, **query: str) -> Response:
        return self.ask("GET", f"{path}?{urlencode(query)}" if query else path)

    def post(self, target: str, body: object, **headers: str) -> Response:
        return self.ask("POST", target, body, **headers)

    def upload(self, content: bytes | Path, name: str = "paper.pdf", **query: str) -> Response:
        """The parameter `for` is written `for_`."""
        headers = {"Circula-File-Name": quote(name, safe="")} | (
            {"Circula-Salt": query.pop("salt")} if "salt" in query else {}
        )
        parameters = {key.rstrip("_"): value for key, value in query.items()}
        body = content.read_bytes() if isinstance(content, Path) else content
        return self.post(f"/v1/documents?{urlencode(parameters)}", body, **headers)

    def download(self, digest: str, of: str = "") -> Response:
        return self.get(f"/v1/documents/{digest}", **({"of": of} if of else {}))

    def documents(self, of: str) -> dict[str, Any]:
        """By digest."""
        return {document["digest"]: document for document in self.get("/v1/documents", of=of).json["documents"]}

    def write(self, thread: str, text: str = "", **fields: object) -> Response:
        message = {"nonce": os.urandom(16).hex()} | ({"text": text} if text else {}) | fields
        return self.post(f"/v1/threads/{thread}", message)

    def thread(self, thread: str) -> Any:
        return self.get(f"/v1/threads/{thread}").json

    def subscribe(self, *channels: dict[str, str], **choices: object) -> Response:
        preferences = {"language": "en", "immediate": True, "summary_hour": None, "channels": channels}
        return self.post("/v1/preferences", preferences | choices)

    def channel_errors(self) -> list[str]:
        return [channel.get("error", "") for channel in self.get("/v1/preferences").json["channels"]]

    def application(self, kind: str, oid: str, **changes: object) -> dict[str, Any]:
        """A valid application of this caller's key."""
        assert self.key
        form: dict[str, Any] = {"kind": kind, "oid": oid, "language": "en"}
        form["keys"] = [self.portal.key_entry(self.key, oid, "finance" if kind == "key" else "officer", "Li Na")]
        form["contact"] = {"name": "Li Na", "email": f"{self.key.public[:12]}@applicant.example"}
        if kind == "join":
            form["profile"] = {"name": "Tidewater Data", "region": "3502", "industry": "I65", "kinds": ["buyer"]}
        if kind != "key":
            form["licence"] = {"name": "licence.pdf", "data": base64url(LICENCE + self.key.public.encode())}
        return form | changes

    def apply(self, kind: str, oid: str, **changes: object) -> Response:
        return self.post("/v1/applications", self.application(kind, oid, **changes))


class Portal:
    """In a home that has only a system key. It is not running yet."""

    def __init__(self, seller: Members, owner: str = "exchange-a") -> None:
        self.seller, self.home = seller, seller.folder() / "circula-portal"
        seller.command(owner, "key", "move", seller.new_key(owner), self.home)
        self.store, self.log = self.home / "portal", self.home / "portal.log"
        self.port, self.operator_port = free_port(), free_port()
        self.origin = f"http://127.0.0.1:{self.port}"
        self.process: subprocess.Popen[bytes] | None = None
        self.environment, self.clock_shift_s = ENVIRONMENT, 0
        self.spare_mib = 0  # if set, the memory that it may add after its start
        self.stranger = Caller(self)
        self.configure()

    def configure(self, *lines: str, **limits: int) -> None:
        """Requests and applications are practically unlimited, unless `limits` specifies otherwise."""
        limits = {"requests_per_minute": 100_000, "applications_per_day": 10_000} | limits
        own = [f'listen.http = "127.0.0.1:{self.port}"', f'listen.operator = "127.0.0.1:{self.operator_port}"']
        own += ['log.level = "debug"', *(f"limits.{name} = {value}" for name, value in limits.items())]
        (self.home / "portal.toml").write_text("\n".join([*own, *lines, ""]))

    def start(self) -> None:
        with open(self.log, "a") as log:
            command = [circula, "portal", "run", "--home", str(self.home)]
            environment = self.environment | (UNMAPPING if self.spare_mib else {})
            self.process = subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, stderr=log)
        assert self.process.stdout
        with self.process.stdout as output:
            assert output.readline().startswith(b"ready http="), self.log.read_text()
        if self.spare_mib:
            cap_memory(self.process.pid, self.spare_mib)

    def token(self, key: Key) -> str:
        now = int(time.time()) + self.clock_shift_s
        return key.token(self.origin, iat=now, exp=now + 3600)

    def shift_clock(self, seconds: int) -> None:
        """Advances its wall clock. The first call must precede the start."""
        file = self.home / "clock-shift"
        file.touch()
        self.clock_shift_s += seconds
        with open(file, "r+b") as shift:
            shift.write(struct.pack("q", self.clock_shift_s * 10**9))
        self.environment = ENVIRONMENT | {"LD_PRELOAD": os.environ["SHIFTED_CLOCK_LIBRARY"], "SHIFTED_CLOCK": str(file)}

    def kill(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()

    def stop(self) -> None:
        assert self.process
        self.process.terminate()
        assert self.await_exit() == 0, self.log.read_text()

    def await_exit(self) -> int:
        assert self.process
        return self.process.wait(PATIENCE)

    def restart(self) -> None:
        self.kill()
        self.start()

    def command(self, *words: object) -> str:
        return run("portal", *words, "--home", self.home)

    def sql(self, statement: str) -> list[Any]:
        with contextlib.closing(sqlite3.connect(self.store / "portal.sqlite", PATIENCE)) as database, database:
            return database.execute(statement).fetchall()

    def refuses(self, *words: object) -> bool:
        """Whether a command fails with an exit code, and not by a signal."""
        command = [circula, "portal", *map(str, words), "--home", str(self.home)]
        return subprocess.run(command, env=ENVIRONMENT, stdin=subprocess.DEVNULL, timeout=PATIENCE).returncode > 0

    def metric(self, name: str) -> float:
        found = re.search(rf"^circula_portal_{name} (.*)", ask(self.operator_port, "/metrics").body.decode(), re.M)
        assert found, name
        return float(found[1])

    def await_idle(self) -> None:
        """Until it has read the ledger again, and knows that every notice has arrived."""
        now = time.time()
        await_value(lambda: self.metric("followed_until_seconds") > now, True)
        await_value(lambda: self.metric("waiting_notices"), 0)

    def member(self, who: str, key: str = "officer") -> Caller:
        return Caller(self, self.seller.key(who, key))

    def applicant(self) -> Caller:
        return Caller(self, Key())

    def key_entry(self, key: Key, oid: str, usage: str, name: str) -> dict[str, str]:
        possession = key.possession(self.seller.chain_id, oid)
        return {"public_key": key.public, "usage": usage, "name": name, "possession": possession}


class PortalTest(unittest.TestCase):
    """The tests of a class share a chain. Each has a portal of its own, whose log must contain no token."""

    seller: Members
    offer: Offer
    maxDiff = None

    @classmethod
    def setUpClass(cls) -> None:
        cls.seller = Members(cls.enterClassContext(metered_market(voters=1)))
        cls.seller.market.deposit("10000000.00")
        cls.offer = cls.seller.offer()

    def setUp(self) -> None:
        self.market = self.seller.market
        self.portal = self.new_portal()
        self.buyer, self.provider, self.exchange, self.rival = map(
            self.portal.member, ("buyer", "provider", "exchange-a", "vendor-b")
        )

    def new_portal(self, owner: str = "exchange-a") -> Portal:
        portal = Portal(self.seller, owner)
        self.addCleanup(self.check_log, portal)
        self.addCleanup(portal.kill)
        return portal

    def assert_outcomes(self, *pairs: tuple[Response, str]) -> None:
        found = [response.outcome for response, _ in pairs]
        self.assertEqual(found, [wanted for _, wanted in pairs], [response.body[:400] for response, _ in pairs])

    def assert_invalid(self, response: Response) -> None:
        """Malformed input, for which the reference names no particular code."""
        self.assertIn(response.status, (400, 422), response.body[:400])
        self.assertTrue(json.loads(response.body)["detail"])

    def check_log(self, portal: Portal) -> None:
        if portal.log.exists():
            self.assertNotRegex(portal.log.read_text(errors="replace"), r"eyJ[\w-]{20}", "the log contains a token")
