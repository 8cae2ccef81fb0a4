"""A minimal client for a node's HTTP API (docs/reference/api.md)."""
import json
import secrets
import struct
import time
from collections.abc import Iterator
from typing import Any
from urllib.error import HTTPError
from urllib.request import Request, urlopen

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from ledger.format.envelope_pb2 import Envelope, EnvelopeSignature, Record

from formats import SUITE, envelope_statement, leaf_hash

WAIT_MS = 60_000
RECORD_LIFETIME_MS = 600_000


class Client:
    def __init__(self, url: str, chain_id: bytes, key: Ed25519PrivateKey) -> None:
        self._origin = url.removesuffix("/")
        self._chain_id = chain_id
        self._key = key
        self._public_key = key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)
        self._headers: dict[str, str] = {}

    def sign_in(self) -> str:
        """Opens a session for one hour, and returns the id of the key's organisation."""
        challenge = self._get("/v1/session/challenge")
        if challenge["chain_id"] != self._chain_id.hex():
            raise OSError(f"the node serves another chain, {challenge['chain_id']}; check the URL and the policy")
        # Sign our own origin, not the challenge's, so that this node cannot replay the signature to another.
        origin = self._origin.encode()
        statement = b"circula/v1/session\n" + self._chain_id + struct.pack(">H", len(origin)) + origin
        statement += struct.pack(">32sQ", bytes.fromhex(challenge["nonce"]), int(challenge["expires_ms"]))
        claim = {
            "key": self._public_key.hex(),
            "nonce": challenge["nonce"],
            "expires_ms": challenge["expires_ms"],
            "origin": self._origin,
            "signature": self._key.sign(statement).hex(),
        }
        session = self._post("/v1/session", "application/json", json.dumps(claim).encode())
        self._headers["Authorization"] = f"Bearer {session['token']}"
        return str(session["oid"])

    def submit(self, record_type: int, version: int, body: bytes) -> str:
        """Signs and submits one record, waits until it is final, and returns its id."""
        now_ms = self._now_ms()
        record = Record(
            author=self._public_key,
            created_at_ms=now_ms,
            expires_at_ms=now_ms + RECORD_LIFETIME_MS,
            nonce=secrets.token_bytes(16),
            type=record_type,
            version=version,
            body=body,
        ).SerializeToString()
        record_id = leaf_hash(record)  # also the Merkle root of an envelope with one record
        signature = self._key.sign(envelope_statement(self._chain_id, 1, record_id))
        signatures = [EnvelopeSignature(public_key=self._public_key, signature=signature)]
        envelope = Envelope(suite=SUITE, records=[record], signatures=signatures).SerializeToString()

        result = self._post(f"/v1/records?timeout_ms={WAIT_MS}", "application/octet-stream", envelope)
        if result["status"] != "final":
            raise OSError(f"the record is not final yet; poll {result['status_href']} instead of signing it again")
        # A record that fails is logged too, so the HTTP status does not show its outcome.
        [outcome] = result["records"]
        if outcome["code"] != "E_OK":
            raise OSError(f"the record failed with {outcome['code']}: {outcome['detail']}")
        return record_id.hex()

    def receipt(self, record_id: str) -> bytes:
        return self._send(f"/v1/records/{record_id}/receipt", {})

    def latest_cursor(self) -> str:
        return str(self._get("/v1/changes?after=latest")["after"])

    def follow(self, after: str) -> Iterator[Any]:
        """Yields pages of changes indefinitely. To resume later, store each page's `after` with its changes."""
        while True:
            page = self._get(f"/v1/changes?after={after}&wait_ms={WAIT_MS}")
            if "reader" not in page:
                raise OSError(f"the session has ended; sign in again and resume after {after}")
            yield page
            after = page["after"]

    def _now_ms(self) -> int:
        clock = self._get("/v1/clock")
        return int(clock["ledger_time_ms"]) if clock["clock"] == "scripted" else time.time_ns() // 1_000_000

    def _get(self, path: str) -> Any:
        return json.loads(self._send(path, {}))

    def _post(self, path: str, content_type: str, body: bytes) -> Any:
        return json.loads(self._send(path, {"Content-Type": content_type}, body))

    def _send(self, path: str, headers: dict[str, str], body: bytes | None = None) -> bytes:
        request = Request(self._origin + path, body, self._headers | headers)
        try:
            with urlopen(request, timeout=2 * WAIT_MS / 1000) as response:
                return bytes(response.read())
        except HTTPError as error:
            if error.headers.get_content_type() != "application/problem+json":
                raise
            problem = json.load(error)
            raise OSError(f"{problem['code']}: {problem['detail']}. {problem['remedy']}") from error
