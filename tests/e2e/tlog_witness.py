"""A witness written from c2sp.org/tlog-witness and tlog-cosignature, with switchable faults."""
import contextlib
import hashlib
import threading
import time
from base64 import b64decode, b64encode
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

Reply = tuple[int, str]
CLOCK_AHEAD = 86_400  # seconds; reveals any use of a witness's clock as the time of finality


def parent(left: bytes, right: bytes) -> bytes:
    return hashlib.sha256(b"\x01" + left + right).digest()


def is_consistent(old_size: int, old_root: bytes, size: int, root: bytes, proof: list[bytes]) -> bool:
    """Recomputes both roots along SUBPROOF of RFC 6962, section 2.1.2."""
    hashes = list(proof)

    def roots(old: int, new: int, is_whole: bool) -> tuple[bytes, bytes]:
        if old == new:
            shared = old_root if is_whole else hashes.pop()
            return shared, shared
        split, sibling = 1 << ((new - 1).bit_length() - 1), hashes.pop()
        if old <= split:
            first, second = roots(old, split, is_whole)
            return first, parent(second, sibling)
        first, second = roots(old - split, new - split, False)
        return parent(sibling, first), parent(sibling, second)

    try:
        return (old_size == 0 or roots(old_size, size, True) == (old_root, root)) and not hashes
    except IndexError:
        return False


def is_signed_by(vkey: str, text: str, lines: str) -> bool:
    name, key_id, key = vkey.split("+", 2)
    for line in lines.splitlines():
        dash, signer, encoded = line.split(" ")
        signature = b64decode(encoded)
        if (dash, signer, signature[:4].hex()) == ("—", name, key_id):
            with contextlib.suppress(InvalidSignature):
                Ed25519PublicKey.from_public_bytes(b64decode(key)[1:]).verify(signature[4:], text.encode())
                return True
    return False


class Witness(ThreadingHTTPServer):
    """Follows one log, on a loopback port."""

    def __init__(self, name: str) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.name, self.url = name, f"http://127.0.0.1:{self.server_port}/prefix/"
        self.key = Ed25519PrivateKey.generate()
        public = b"\x04" + self.key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)
        self.key_id = hashlib.sha256(name.encode() + b"\n" + public).digest()[:4]
        self.vkey = f"{name}+{self.key_id.hex()}+{b64encode(public).decode()}"
        self.log_keys: list[str] = []
        self.size, self.root = 0, b""
        self.lock = threading.Lock()
        # Maps the checkpoint's text to a reply instead of the protocol. No reply closes the connection.
        self.fault: Callable[[str], Reply | None] | None = None
        self.retry_after: str | None = None  # sent with every reply
        self.requests = 0
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def cosign(self, text: str) -> str:
        now = int(time.time()) + CLOCK_AHEAD
        signature = self.key.sign(f"cosignature/v1\ntime {now}\n{text}".encode())
        return f"— {self.name} {b64encode(self.key_id + now.to_bytes(8, 'big') + signature).decode()}\n"

    def add_checkpoint(self, body: str) -> Reply | None:
        head, text, signatures = (part + "\n" for part in body.removesuffix("\n").split("\n\n"))
        self.requests += 1
        if fault := self.fault:
            return fault(text)
        old_line, *proof = head.splitlines()
        origin, size_line, root_line = text.splitlines()
        old_size, size, root = int(old_line.removeprefix("old ")), int(size_line), b64decode(root_line)
        if not any(key.startswith(origin + "+") for key in self.log_keys):
            return 404, ""
        if not any(is_signed_by(key, text, signatures) for key in self.log_keys):
            return 403, ""
        if old_line != f"old {old_size}" or old_size > size or len(proof) > 63:
            return 400, ""
        with self.lock:
            if old_size != self.size or (size == self.size and root != self.root):
                return 409, f"{self.size}\n"
            if not is_consistent(old_size, self.root, size, root, [b64decode(line) for line in proof]):
                return 422, ""
            self.size, self.root = size, root
        # Clients must ignore a key that they do not know.
        return 200, f"— {self.name} {b64encode(bytes(76)).decode()}\n" + self.cosign(text)


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Witness

    def handle(self) -> None:
        with contextlib.suppress(ConnectionError):
            super().handle()

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        reply = self.server.add_checkpoint(body) if self.path == "/prefix/add-checkpoint" else (404, "")
        if reply is None:
            self.close_connection = True
            return
        status, content = reply[0], reply[1].encode()
        self.send_response_only(status)
        self.send_header("Content-Type", "text/x.tlog.size" if status == 409 else "text/plain")
        self.send_header("Content-Length", str(len(content)))
        if self.server.retry_after:
            self.send_header("Retry-After", self.server.retry_after)
        self.end_headers()
        self.wfile.write(content)
