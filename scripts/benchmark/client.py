"""A client that builds envelopes of any size and does not retry (docs/reference/formats.md)."""
import hashlib
import http.client
import json
import os
import struct
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Any, NamedTuple

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

PATIENCE_S = 70
RECORD_LIFETIME_MS = 1_800_000


def varint(number: int) -> bytes:
    encoded = bytearray()
    while number >= 0x80:
        encoded.append(number & 0x7F | 0x80)
        number >>= 7
    return bytes([*encoded, number])


def field(number: int, value: int | bytes) -> bytes:
    """A Protobuf field. A message is its fields, concatenated in ascending order."""
    if isinstance(value, int):
        return varint(8 * number) + varint(value) if value else b""
    return varint(8 * number + 2) + varint(len(value)) + value


def leaf_hash(record: bytes) -> bytes:
    return hashlib.sha256(b"\x00" + record).digest()


def merkle_root(records: Sequence[bytes]) -> bytes:
    level = [leaf_hash(record) for record in records]
    while len(level) > 1:
        parents = [hashlib.sha256(b"\x01" + left + right).digest() for left, right in zip(level[::2], level[1::2])]
        level = parents + level[2 * len(parents) :]
    return level[0]


class Response(NamedTuple):
    status: int
    body: bytes
    retry_after_s: int

    def json(self) -> Any:
        if self.status >= 300:
            raise RuntimeError(f"the node returned {self.status}: {self.body[:400]!r}")
        return json.loads(self.body)


class Endpoint(NamedTuple):
    port: int
    token: str = ""  # of a session
    source: str = "127.0.0.1"


class Connection:
    def __init__(self, endpoint: Endpoint) -> None:
        self._http = http.client.HTTPConnection("127.0.0.1", endpoint.port, PATIENCE_S, (endpoint.source, 0))
        self._headers = {"Authorization": f"Bearer {endpoint.token}"} if endpoint.token else {}

    def send(self, path: str, body: bytes | None = None) -> Response:
        """GET, or POST with a JSON object or an envelope."""
        headers = dict(self._headers)
        if body is not None:
            headers["Content-Type"] = "application/json" if body.startswith(b"{") else "application/octet-stream"
        try:
            self._http.request("GET" if body is None else "POST", path, body, headers)
            response = self._http.getresponse()
            return Response(response.status, response.read(), int(response.getheader("Retry-After", "0")))
        except OSError:
            self.close()  # the next request connects again
            raise

    def close(self) -> None:
        self._http.close()


class Member:
    """Signs with a key in a home of `circula up`."""

    def __init__(self, home: Path, key_name: str, port: int) -> None:
        key = serialization.load_pem_private_key((home / f"keys/{key_name}.pem").read_bytes(), None)
        assert isinstance(key, Ed25519PrivateKey)
        self._key = key
        self.public_key = key.public_key().public_bytes(serialization.Encoding.Raw, serialization.PublicFormat.Raw)
        self.oid: str = json.loads((home / "settings.json").read_text())["oid"]
        self.port = port
        self._chain_id = bytes.fromhex(Connection(Endpoint(port)).send("/v1/session/challenge").json()["chain_id"])

    def open_session(self) -> Endpoint:
        node = Connection(Endpoint(self.port))
        challenge = node.send("/v1/session/challenge").json()
        origin = challenge["origin"].encode()
        signed = b"circula/v1/session\n" + self._chain_id + struct.pack(">H", len(origin)) + origin
        signed += bytes.fromhex(challenge["nonce"]) + struct.pack(">Q", int(challenge["expires_ms"]))
        claim = {name: challenge[name] for name in ("nonce", "expires_ms", "origin")}
        claim |= {"key": self.public_key.hex(), "signature": self._key.sign(signed).hex()}
        return Endpoint(self.port, node.send("/v1/session", json.dumps(claim).encode()).json()["token"])

    def records(self, record_type: int, body: bytes, count: int = 1, expectation: bytes = b"") -> list[bytes]:
        """Records that differ only in their nonces."""
        tail = (field(8, expectation) if expectation else b"") + field(9, record_type) + field(10, 1) + field(11, body)
        return [self.record(tail) for _ in range(count)]

    def record(self, tail: bytes, cosigners: Sequence["Member"] = ()) -> bytes:
        """`tail` has the fields after the nonce."""
        now_ms = time.time_ns() // 1_000_000
        others = sorted(one.public_key for one in cosigners)
        head = field(1, self.public_key) + b"".join(field(2, key) for key in others)
        return head + field(3, now_ms) + field(4, now_ms + RECORD_LIFETIME_MS) + field(5, os.urandom(16)) + tail

    def signature(self, records: Sequence[bytes]) -> bytes:
        signed = b"circula/v1/envelope\n" + self._chain_id + struct.pack(">I", len(records)) + merkle_root(records)
        return field(3, field(1, self.public_key) + field(2, self._key.sign(signed)))

    def envelope(self, records: Sequence[bytes], cosigners: Sequence["Member"] = ()) -> bytes:
        signers = sorted([self, *cosigners], key=lambda one: one.public_key)
        signatures = b"".join(one.signature(records) for one in signers)
        return field(1, 1) + b"".join(field(2, record) for record in records) + signatures
