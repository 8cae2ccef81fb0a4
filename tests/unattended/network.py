"""The deployment's address, its certificate authority, and an HTTP client that trusts only that authority."""
import contextlib
import functools
import http.client
import ipaddress
import json
import os
import ssl
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

import clock
from connector_market import Reply, bearer
from one_node import PATIENCE

# Each run has its own loopback address, so its ports can be fixed. Unlike 127.0.0.1, it is valid in a public origin.
HOST = str(ipaddress.ip_address("127.64.0.0") + os.getpid())
PEM = serialization.Encoding.PEM


class Authority:
    """Issues certificates for a year, or until the server's entry in `expiries` if that is still ahead."""

    def __init__(self, directory: Path, expiries: dict[str, datetime]) -> None:
        self.directory, self.expiries, self.certificate = directory, expiries, directory / "authority.pem"
        self.key = ec.generate_private_key(ec.SECP256R1())
        directory.mkdir()
        self.certificate.write_bytes(self.sign("authority", self.key, x509.BasicConstraints(True, None)))
        os.environ["SSL_CERT_FILE"] = str(self.certificate)

    def sign(self, name: str, key: Any, extension: x509.ExtensionType) -> bytes:
        now = clock.now()
        end = self.expiries[name] if self.expiries.get(name, now) > now else now + timedelta(days=365)
        issuer, subject = (x509.Name.from_rfc4514_string(f"CN={one}") for one in ("authority", name))
        builder = x509.CertificateBuilder(issuer, subject, key.public_key(), x509.random_serial_number())
        builder = builder.not_valid_before(now - timedelta(hours=1)).not_valid_after(end).add_extension(extension, True)
        return builder.sign(self.key, hashes.SHA256()).public_bytes(PEM)

    def issue(self, name: str, host: str = HOST) -> tuple[Path, Path]:
        """Returns the files of the certificate and its key, which a renewal overwrites."""
        chain, private = self.directory / name / "fullchain.pem", self.directory / name / "privkey.pem"
        key, address = ec.generate_private_key(ec.SECP256R1()), x509.IPAddress(ipaddress.ip_address(host))
        chain.parent.mkdir(exist_ok=True)
        chain.write_bytes(self.sign(name, key, x509.SubjectAlternativeName([address])))
        private.touch(0o600)
        private.write_bytes(key.private_bytes(PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()))
        return chain, private

    def settings(self, name: str) -> str:
        """Issues a certificate, and returns its lines for an `http` table."""
        return 'certificate = "{}"\nprivate_key = "{}"\n'.format(*self.issue(name))


@functools.cache
def tls() -> ssl.SSLContext:
    return ssl.create_default_context(cafile=os.environ["SSL_CERT_FILE"])


def ask(url: str, token: str = "", body: object = None, **headers: str) -> Reply:
    """Posts a body, as JSON unless it is bytes. Without a response, the status is 0 and the body is the reason."""
    parts = urlsplit(url)
    link = http.client.HTTPConnection(parts.netloc, timeout=PATIENCE)
    if parts.scheme == "https":
        link = http.client.HTTPSConnection(parts.netloc, timeout=PATIENCE, context=tls())
    sent = bearer(token) | {name.replace("_", "-"): value for name, value in headers.items()}
    if body is not None:
        sent["Content-Type"] = "application/octet-stream" if isinstance(body, bytes) else "application/json"
        body = body if isinstance(body, bytes) else json.dumps(body).encode()
    try:
        with contextlib.closing(link):
            link.request("GET" if body is None else "POST", url.split(parts.netloc, 1)[1], body, sent)
            reply = link.getresponse()
            return Reply(reply.status, reply.headers, reply.read())
    except (OSError, http.client.HTTPException) as failure:
        return Reply(0, http.client.HTTPMessage(), str(failure).encode())


def json_of(reply: Reply) -> Any:
    assert reply.status in (200, 201), f"{reply.status} {reply.body.decode()}"
    return json.loads(reply.body)
