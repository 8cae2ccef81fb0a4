"""The HTTP API as any program would use it: nothing of it is shared with the commands."""
import contextlib
import http.client
import json
import subprocess
import tempfile
from typing import NamedTuple


class Answer(NamedTuple):
    status: int
    media_type: str
    body: bytes
    headers: http.client.HTTPMessage


class KeyFile:
    """NAME.pem of a home, used by openssl."""

    def __init__(self, path):
        self.path = path
        self.public = bytes.fromhex(path.with_suffix(".pub").read_text().split()[0])

    def sign(self, message):
        with tempfile.NamedTemporaryFile() as file:  # openssl signs with Ed25519 what has a length
            file.write(message)
            file.flush()
            return subprocess.run(["openssl", "pkeyutl", "-sign", "-rawin", "-inkey", self.path, "-in", file.name],
                                  check=True, capture_output=True).stdout


class Client:
    """Asks one node; in a session when it is given a record key."""

    def __init__(self, port, key=None):
        self.origin = f"http://127.0.0.1:{port}"
        self.port = port
        self.headers = {}
        if key:
            session = self.ask("POST", "/v1/session", json.dumps(self.sign_challenge(key)), "application/json")
            assert session.status == 201, session.body
            self.headers["Authorization"] = "Bearer " + json.loads(session.body)["token"]

    def ask(self, method, target, body=None, media_type=None, headers=()):
        sent = {**self.headers, **dict(headers)}
        if media_type:
            sent["Content-Type"] = media_type
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=120)) as connection:
            connection.request(method, target, body, sent)
            reply = connection.getresponse()
            return Answer(reply.status, reply.getheader("Content-Type", "").split(";")[0], reply.read(), reply.headers)

    def json(self, target):
        answer = self.ask("GET", target)
        assert answer.status == 200, f"{target}: {answer}"
        return json.loads(answer.body)

    def sign_challenge(self, key):
        """What POST /v1/session takes (docs/reference/api.md, "Sessions")."""
        challenge = self.json("/v1/session/challenge")
        origin = self.origin.encode()
        statement = (b"circula/v1/session\n" + bytes.fromhex(challenge["chain_id"]) + len(origin).to_bytes(2, "big") +
                     origin + bytes.fromhex(challenge["nonce"]) + int(challenge["expires_ms"]).to_bytes(8, "big"))
        return {"key": key.public.hex(), "nonce": challenge["nonce"], "expires_ms": challenge["expires_ms"],
                "origin": self.origin, "signature": key.sign(statement).hex()}
