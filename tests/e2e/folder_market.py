"""Folders on the market of connector_market.py, with clients that follow docs/reference/folders.md."""
import base64
import hashlib
import http.client
import json
import os
import subprocess
from pathlib import Path
from typing import Any
from urllib.parse import quote

from api_client import KeyFile
from connector_market import (
    ENVIRONMENT,
    ROOT,
    Connector,
    ConnectorTest,
    Offer,
    Reply,
    Seller,
    ask,
    await_value,
    bearer,
    signed_jwt,
)
from one_node import PATIENCE, circula, run

Tree = dict[str, bytes]  # contents by path
MIB = 1 << 20
LARGE = 64 * MIB  # more than the sockets' buffers hold
CONDA_PROGRAMS = ROOT / "build/table-readers/bin"
NO_METADATA = {"AWS_EC2_METADATA_DISABLED": "true"}  # for S3 clients


def digest_of(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()


def sums_of(tree: Tree) -> bytes:
    return "".join(f"{digest_of(tree[path])}  {path}\n" for path in sorted(tree, key=str.encode)).encode()


def claims_of(statement: bytes) -> Any:
    return json.loads(base64.urlsafe_b64decode(statement.split(b".")[1] + b"=="))


def read_tree(directory: Path, hidden: bool = False) -> Tree:
    files = {str(file.relative_to(directory)): file for file in directory.rglob("*") if file.is_file()}
    return {path: file.read_bytes() for path, file in files.items() if hidden or "/." not in f"/{path}"}


def write_tree(directory: Path, tree: Tree) -> Path:
    """Like an incremental export, it leaves unchanged files alone and overwrites the others in place."""
    before = read_tree(directory)
    for path in before.keys() - tree.keys():
        (directory / path).unlink()
        if not any((parent := (directory / path).parent).iterdir()) and parent != directory:
            parent.rmdir()
    for path, content in tree.items() - before.items():
        (directory / path).parent.mkdir(parents=True, exist_ok=True)
        (directory / path).write_bytes(content)
    return directory


def statement_after(previous: bytes, tree: Tree, signer: KeyFile, /, **claims: object) -> bytes:
    """Signed by OpenSSL, so that any claim can be wrong. Revision 1 needs `aud`, `sub`, `version` and `iat`."""
    body = {"n": 1}
    if previous:
        body = claims_of(previous) | {"n": claims_of(previous)["n"] + 1, "previous": digest_of(previous)}
    totals = {"sums": digest_of(sums_of(tree)), "files": len(tree), "bytes": sum(map(len, tree.values()))}
    return signed_jwt(signer, "circula-revision+jwt", body | totals | {"jti": os.urandom(16).hex()} | claims).encode()


def call(home: Path, *words: object) -> Any:
    return json.loads(run(*words, "--home", home, "--json", "--quiet"))


def attempt(home: Path, *words: object) -> subprocess.CompletedProcess[str]:
    command = [circula, *map(str, words), "--home", str(home), "--json", "--quiet"]
    return subprocess.run(command, env=ENVIRONMENT, capture_output=True, text=True, errors="replace", timeout=PATIENCE)


def refusal(home: Path, *words: object) -> str:
    """The code and the detail of a command that must fail."""
    done = attempt(home, *words)
    assert done.returncode > 1, f"{words}: exit {done.returncode}\n{done.stdout}{done.stderr}"
    return "{code} {detail}".format(**json.loads(done.stdout + done.stderr))


def rclone_source(link: str) -> tuple[str, ...]:
    return "--config", os.devnull, "--http-url", link, ":http:"


def json_of(reply: Reply) -> Any:
    assert reply.status in (200, 201), f"{reply.status} {reply.body!r}"
    return json.loads(reply.body)


class Reader:
    """A recipient of one deal."""

    def __init__(self, connector: Connector, token: str) -> None:
        self.connector, self.token = connector, token

    def folder(self) -> Any:
        return json_of(self.connector.get("/v1/access", self.token))["folder"]

    def readable(self) -> tuple[int, int] | str:
        """The first and the newest revision, or the refusal."""
        reply = self.connector.get("/v1/access", self.token)
        folder = json.loads(reply.body).get("folder")
        return (folder["first"], folder["newest"]) if folder else reply.outcome

    def await_revisions(self, first: int, newest: int) -> None:
        await_value(self.readable, (first, newest))

    def get(self, revision: int | str, path: str, method: str = "GET", **headers: str) -> Reply:
        return self.connector.get(f"/v1/folders/{revision}/{quote(path)}", self.token, method, **headers)

    def content(self, revision: int | str, path: str) -> bytes:
        reply = self.get(revision, path)
        assert reply.status == 200, f"{path} of revision {revision}: {reply.body!r}"
        return reply.body

    def tree(self, revision: int | str) -> Tree:
        lines = self.content(revision, ".sha256sums").decode().splitlines()
        return {line[66:]: self.content(revision, line[66:]) for line in lines}

    def request(self, revision: int, path: str) -> http.client.HTTPConnection:
        """Does not wait for the response."""
        connection = http.client.HTTPConnection("127.0.0.1", self.connector.port, timeout=PATIENCE)
        connection.request("GET", f"/v1/folders/{revision}/{path}", None, bearer(self.token) | {"Connection": "close"})
        return connection


class Uploader:
    """A seller at a host's routes. Without a product, it uploads under its own code."""

    def __init__(
        self,
        seller: Seller,
        host: Connector,
        product: str = "",
        who: str = "provider",
        key: str = "cdo",
        /,
        **claims: Any,
    ) -> None:
        self.host, self.signer, self.claims = host, seller.key_file(who, key), {"aud": seller.chain_id, "sub": product}
        self.token = seller.token(
            product or seller.oid(who), who, key, **{"scope": "publish", "host": host.origin} | claims
        )

    def ask(self, method: str, target: str, body: object = b"") -> Reply:
        kind = "application/octet-stream" if isinstance(body, bytes) else "application/json"
        sent = body if isinstance(body, bytes) else json.dumps(body).encode()
        return ask(self.host.port, target, self.token, method, sent, Content_Type=kind)

    def outcome(self) -> str:
        return self.ask("GET", "/v1/revisions").outcome

    def state(self) -> Any:
        return json_of(self.ask("GET", "/v1/revisions"))

    def announce(self, *contents: bytes) -> Reply:
        files = [{"sha256": digest_of(content), "size_bytes": len(content)} for content in contents]
        return self.ask("POST", "/v1/uploads", {"files": files})

    def missing(self, *contents: bytes) -> dict[str, int]:
        """The offsets, by digest."""
        return {one["sha256"]: one["offset"] for one in json_of(self.announce(*contents))["missing"]}

    def send(self, content: bytes, offset: int, part: bytes) -> Reply:
        return self.ask("POST", f"/v1/uploads/{digest_of(content)}?size={len(content)}&offset={offset}", part)

    def upload(self, *contents: bytes, part_bytes: int = MIB) -> None:
        missing = self.missing(*contents)
        for content in contents:
            for offset in range(missing.get(digest_of(content), len(content)), len(content), part_bytes):
                json_of(self.send(content, offset, content[offset : offset + part_bytes]))

    def statement(self, tree: Tree, **claims: object) -> bytes:
        state = self.state()
        own = self.claims | {"version": state["version"], "iat": int(state["time_s"])}
        return statement_after(state.get("statement", "").encode(), tree, self.signer, **own | claims)

    def commit(self, statement: bytes, tree: Tree) -> Reply:
        return self.ask("POST", "/v1/revisions", {"statement": statement.decode(), "sums": sums_of(tree).decode()})


class FolderTest(ConnectorTest):
    """The provider exports each revision into the same directory, and the member `buyer` receives it."""

    def setUp(self) -> None:
        super().setUp()
        self.source, self.buyer, self.provider = (
            self.seller.folder(),
            self.seller.homes / "buyer",
            self.seller.homes / "provider",
        )

    def publish(self, tree: Tree, target: str, *options: object) -> Any:
        return self.connector.publish(write_tree(self.source, tree), target, *options)

    def reader(self, deal: str) -> Reader:
        return Reader(self.connector, self.seller.token(deal))

    def sell_folder(self, tree: Tree) -> tuple[Offer, str, Reader]:
        """Starts the connector, and returns once it serves the folder under a new contract."""
        offer = self.seller.offer()
        self.publish(tree, offer.product)
        contract = self.seller.contract(offer)
        self.connector.start()
        self.seller.await_status(contract, "delivered")
        reader = self.reader(contract)
        reader.await_revisions(1, 1)
        return offer, contract, reader

    def license_folder(self, *trees: Tree) -> tuple[str, str, Reader]:
        """The same for an asset and a standalone licence, which reads every revision."""
        asset = self.seller.asset()
        licence = self.seller.license(asset)
        for tree in trees:
            self.publish(tree, asset)
        self.connector.start()
        reader = self.reader(licence)
        reader.await_revisions(1, len(trees))
        return asset, licence, reader

    def sell_with_command(self, tree: Tree, *options: object) -> Any:
        """The connector continues in the store that `circula sell` has filled."""
        self.connector.store = self.provider / "connector"
        self.connector.configure(f'store = "{self.connector.store}"')
        selling = "sell", write_tree(self.source, tree), "--title", "Taxi trips", *options
        return self.market.run("provider", *selling, "--with", "registrar,exchange-a,vendor-b", "--yes")

    def buy_with_command(self, listing: str, *options: object) -> str:
        buying = "buy", listing, "--purpose", "research", *options
        return self.market.run("buyer", *buying, "--with", "provider,exchange-a", "--yes")["contract"]

    def download_words(self, deal: str, directory: Path, *options: object) -> tuple[object, ...]:
        has_address = deal.startswith("ct-") or "--connector" in options
        return "download", deal, "-o", directory, *options, *([] if has_address else ["--connector", self.origin])

    @property
    def origin(self) -> str:
        return self.connector.origin

    def update(self, deal: str, directory: Path, *options: object) -> Any:
        return call(self.buyer, *self.download_words(deal, directory, *options))

    def refused_update(self, deal: str, directory: Path, *options: object) -> str:
        return refusal(self.buyer, *self.download_words(deal, directory, *options))

    def downloaded(self, deal: str, *options: object) -> Tree:
        self.update(deal, directory := self.seller.folder(), *options)
        return read_tree(directory)

    def verified(self, directory: Path, *options: object) -> tuple[int, bool] | None:
        """The revision and whether it is recorded, if the directory is valid."""
        done = attempt(self.buyer, "verify", directory, *options)
        if done.returncode == 7:
            return None
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        result = json.loads(done.stdout)
        self.assertTrue(result["valid"])
        return result["revision"], result["recorded"]

    def listed(self) -> dict[str, int]:
        """The newest revision, by id."""
        return {one["for"]: one["revision"] for one in call(self.connector.home, "connector", "list")["folders"]}

    def damaged_in_copy(self, command: str, backup: Path) -> list[str]:
        """The names of the files that a failing `backup` or `restore` has left out."""
        done = attempt(self.connector.home, "connector", command, backup)
        self.assertEqual(done.returncode, 4, done.stdout + done.stderr)
        return [Path(path).name for path in json.loads(done.stdout)["damaged"]]

    def stored(self, pattern: str = "") -> Path:
        return self.connector.store / "folders" / self.seller.oid("provider") / pattern

    def stored_digests(self) -> set[str]:
        return {file.name for file in self.stored("files").glob("*")}

    def substitute(self, content: bytes, other: bytes) -> None:
        """Keeps the modification time, so that the connector does not notice."""
        file = self.stored(f"files/{digest_of(content)}")
        before = file.stat()
        file.chmod(0o600)
        file.write_bytes(other)
        os.utime(file, ns=(before.st_atime_ns, before.st_mtime_ns))

    def use_small_disk(self, directory: Path, size_mib: int) -> None:
        directory.mkdir(exist_ok=True)
        if subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={size_mib}m,mode=700", "tmpfs", directory]).returncode:
            self.skipTest("this system does not let the test mount a small filesystem")
        self.addCleanup(subprocess.run, ["umount", "--lazy", directory], check=True)


class HostingTest(FolderTest):
    """The connector is the exchange's, and the provider has none. It has a cap on its memory."""

    def new_connector(self, tls: bool = False, owner: str = "exchange-a") -> Connector:
        connector = super().new_connector(tls, owner)
        connector.configure("[hosting]", "enabled = true")
        connector.spare_mib = 400
        return connector

    def publish_words(self, tree: Tree, target: str, *options: object) -> tuple[object, ...]:
        return "connector", "publish", write_tree(self.source, tree), "--for", target, "--to", self.origin, *options

    def publish(self, tree: Tree, target: str, *options: object) -> Any:
        return call(self.provider, *self.publish_words(tree, target, *options))

    def uploader(self, product: str = "", who: str = "provider", key: str = "cdo", **claims: Any) -> Uploader:
        return Uploader(self.seller, self.connector, product, who, key, **claims)

    def grant_mandate(self, product: str) -> str:
        terms = f"@exchange-a --types delivery --each 1000.00 --total 1000.00 --through 2026-12-31 --products {product}"
        return self.market.agree(["provider", "exchange-a"], "delegate", "grant", *terms.split())

    def sell_folder(self, tree: Tree) -> tuple[Offer, str, Reader]:
        offer = self.seller.offer()
        self.connector.start()
        self.publish(tree, offer.product)
        self.mandate = self.grant_mandate(offer.product)
        contract = self.seller.contract(offer)
        self.seller.await_status(contract, "delivered")
        reader = self.reader(contract)
        reader.await_revisions(1, 1)
        return offer, contract, reader
