"""A customer of a portal's site, written from docs/reference/portal.md."""
import base64
import hashlib
import html
import json
import os
import re
import unicodedata
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from connector_market import await_value, base64url
from mail_server import Mail, MailServer
from portal_market import LICENCE, Key

Keys = dict[str, Key]  # by usage


class Site(NamedTuple):
    post: Callable[[str, object, Key | None], Any]  # takes a path, a body and the token's key
    token: Callable[[Key], str]
    mail: MailServer
    chain_id: str
    scrypt_cost: int = 65_536


def accepted(response: Any) -> Any:
    assert 200 <= response.status < 300, response.body
    return json.loads(response.body or "{}")


def page_settings(page: bytes) -> Any:
    [content] = re.findall(r'<meta name="circula-site" content="([^"<>]*)">\s*</head>', page.decode())
    return json.loads(html.unescape(content))


def seal(key: bytes, keys: Keys) -> str:
    raw, nonce = (Encoding.Raw, PrivateFormat.Raw, NoEncryption()), os.urandom(12)
    seeds = [{"usage": usage, "seed": one.private.private_bytes(*raw).hex()} for usage, one in keys.items()]
    return base64url(nonce + AESGCM(key).encrypt(nonce, json.dumps(seeds).encode(), None))


def unseal(key: bytes, sealed: str) -> Keys:
    data = base64.urlsafe_b64decode(sealed + "==")
    seeds = json.loads(AESGCM(key).decrypt(data[:12], data[12:], None))
    return {
        one["usage"]: Key(private=Ed25519PrivateKey.from_private_bytes(bytes.fromhex(one["seed"]))) for one in seeds
    }


def save_key(home: Path, name: str, usage: str, key: Key) -> None:
    """Lets commands sign in place of the web UI."""
    file = home / f"keys/{name}.pem"
    file.touch(0o600)
    file.write_bytes(key.private.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()))
    file.with_suffix(".pub").write_text(f"{key.public} {usage}\n")


class Device:
    def __init__(self) -> None:
        derived = HKDF(SHA256(), 64, None, b"circula site device").derive(os.urandom(32))
        self.token, self.key = derived[:32].hex(), derived[32:]


class Browser:
    """With the address and password that its user types. `keys` are those that it has created or unlocked."""

    def __init__(self, site: Site, mail: str = "", password: str = "") -> None:
        self.site, self.device, self.successor, self.salt = site, Device(), Device(), ""
        self.mail, self.password = mail or f"{os.urandom(6).hex()}@customer.example", password or os.urandom(8).hex()
        self.keys: Keys = {}
        self.form: dict[str, Any] = {}

    def another(self, password: str = "") -> "Browser":
        return Browser(self.site, self.mail, password or self.password)

    def post(self, route: str, **body: object) -> Any:
        return self.site.post(f"/v1/site/{route}", {"device": self.device.token} | body, None)

    def stretch(self, password: str = "") -> tuple[bytes, str]:
        """Returns the vault's key and the proof."""
        text, salt = unicodedata.normalize("NFKC", password or self.password).encode(), bytes.fromhex(self.salt)
        derived = hashlib.scrypt(text, salt=salt, n=self.site.scrypt_cost, r=8, p=2, maxmem=1 << 27)
        return derived[:32], derived[32:].hex()

    def prove(self, route: str, password: str = "", **body: object) -> Any:
        return self.post(route, proof=self.stretch(password)[1], **body)

    def code_mails(self) -> list[Mail]:
        own = [mail for mail in self.site.mail.mails if self.mail.lower() in mail.recipients]
        return [mail for mail in own if re.search("verification code|验证码", mail.subject)]

    def request_code(self, language: str = "en") -> Any:
        return self.site.post("/v1/site/code", {"mail": self.mail, "language": language}, None)

    def fetch_code(self, language: str = "en") -> str:
        earlier = len(self.code_mails())
        accepted(self.request_code(language))
        await_value(lambda: len(self.code_mails()) > earlier, True)
        [code] = re.findall(r"\d{6,}", self.code_mails()[-1].text)
        return code

    def enter_code(self, code: str) -> Any:
        return self.post("confirmation", mail=self.mail, code=code)

    def confirm(self) -> "Browser":
        self.salt = accepted(self.enter_code(self.fetch_code()))["salt"]
        return self

    def successor_fields(self) -> dict[str, str]:
        sealed = seal(self.successor.key, {"system": self.keys["system"]}) if "system" in self.keys else ""
        return {"successor": self.successor.token, "device_keys": sealed, "name": "Phone"}

    def adopt_successor(self, response: Any) -> Any:
        if response.status < 300:
            self.device, self.successor = self.successor, Device()
        return response

    def vault_keys(self) -> Keys:
        return {usage: key for usage, key in self.keys.items() if usage != "officer"}

    def apply(self, kind: str, oid: str, usages: str = "system cdo finance", **kept: Key) -> Any:
        """With a new account, and new keys except for `kept`."""
        self.keys = {usage: Key() for usage in ["officer"] * (kind == "join") + usages.split()} | kept
        self.form = {"kind": kind, "oid": oid, "language": "en", "contact": {"name": "Lin Qiao", "email": self.mail}}
        if kind == "join":
            self.form["profile"] = {"name": "Tidewater Data", "kinds": ["buyer"]}
            self.form["licence"] = {"name": "licence.pdf", "data": base64url(LICENCE)}
        key, proof = self.stretch()
        account = {"device": self.device.token, "proof": proof, "vault": seal(key, self.vault_keys())}
        return self.adopt_successor(self.send_form(account=account | self.successor_fields()))

    @property
    def first_key(self) -> Key:
        return next(iter(self.keys.values()))

    def send_form(self, **changes: object) -> Any:
        form = self.form | {"tokens": [self.site.token(key) for key in self.keys.values()][1:]} | changes
        name, statement = form["contact"]["name"], (self.site.chain_id, form["oid"])
        form["keys"] = [
            {"public_key": key.public, "usage": usage, "name": name, "possession": key.possession(*statement)}
            for usage, key in self.keys.items()
        ]
        return self.site.post("/v1/applications", form, self.first_key)

    def open_vault(self) -> Keys:
        key, proof = self.stretch()
        return unseal(key, accepted(self.post("vault", proof=proof))["vault"])

    def remember(self) -> Any:
        return self.adopt_successor(self.prove("devices", **self.successor_fields()))

    def sign_in(self) -> "Browser":
        self.keys = self.confirm().open_vault()
        accepted(self.remember())
        return self

    def session(self) -> Any:
        return accepted(self.post("session"))

    def system_key(self) -> Key:
        """Needs no password."""
        return unseal(self.device.key, self.session()["device_keys"])["system"]

    def change_password(self, password: str) -> Any:
        key, proof = self.stretch(password)
        response = self.prove("account", new_proof=proof, vault=seal(key, self.vault_keys()))
        if response.status == 204:
            self.password = password
        return response

    def change_address(self, mail: str) -> Any:
        accepted(self.post("confirmation", mail=mail, code=Browser(self.site, mail).fetch_code()))
        response = self.prove("account", mail=mail)
        if response.status == 204:
            self.mail = mail
        return response
