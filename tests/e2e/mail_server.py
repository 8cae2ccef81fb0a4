#!/usr/bin/python3
"""An SMTP server on loopback (Debian's aiosmtpd) that requires STARTTLS and a password.

`mail_server.py DIR` writes the certificate DIR/mail-ca.pem and the password DIR/mail-password, for the user `portal`.
It prints its port, and then each mail as a line of JSON, until it is terminated.
"""
import asyncio
import email
import email.policy
import hmac
import json
import logging
import os
import signal
import ssl
import subprocess
import sys
import threading
from collections.abc import Callable
from email.message import EmailMessage
from pathlib import Path
from typing import Any, NamedTuple

from aiosmtpd.smtp import SMTP, AuthResult

USER = "portal"
SENDER = "portal@exchange.example"
logging.getLogger("mail.log").setLevel(logging.CRITICAL)  # tests break connections on purpose


class Mail(NamedTuple):
    sender: str
    recipients: list[str]
    raw: bytes

    @property
    def message(self) -> EmailMessage:
        return email.message_from_bytes(self.raw, policy=email.policy.default)

    @property
    def subject(self) -> str:
        return str(self.message["Subject"])

    @property
    def text(self) -> str:
        return self.message.get_content().replace("\r\n", "\n")


def make_certificate(directory: Path, name: str) -> tuple[Path, Path]:
    """Returns the files of a self-signed certificate for 127.0.0.1, and of its key."""
    files = directory / f"{name}.pem", directory / f"{name}.key"
    request = f"openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN={name}"
    options = "-addext", "subjectAltName=IP:127.0.0.1", "-out", files[0], "-keyout", files[1]
    subprocess.run([*request.split(), *options], check=True, capture_output=True)
    return files


class MailServer:
    """Serves on its own thread. A test can replace `answer`, which returns a refusal of a command, or nothing."""

    def __init__(self, directory: Path, security: str = "starttls", address: str = "127.0.0.1") -> None:
        """`security` is `starttls`, `smtps` or `none`."""
        self.security, self.address, self.port, self.user = security, address, 0, USER
        self.certificate, key = make_certificate(directory, "mail-ca")
        self.tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        self.tls.load_cert_chain(self.certificate, key)
        self.password, self.password_file = os.urandom(12).hex(), directory / "mail-password"
        self.password_file.touch(0o600)
        self.password_file.write_text(self.password + "\n")
        self.mails: list[Mail] = []
        self.logins: list[bool] = []
        self.answer: Callable[[str, str], str | None] = lambda command, recipient: None
        self.received: Callable[[Mail], Any] = lambda mail: None  # runs before the client learns of the acceptance
        self.mechanisms = "LOGIN PLAIN"  # as advertised
        self.filter: Callable[[Mail], str | None] = lambda mail: None  # returns a refusal of the content
        self.sessions: list[SMTP] = []
        self.loop = asyncio.new_event_loop()
        threading.Thread(target=self.loop.run_forever, daemon=True).start()
        self.start()

    def settings(self, **changes: object) -> str:
        """The `mail` table of portal.toml, as one line. A value of None omits a setting."""
        url = f"{'smtps' if self.security == 'smtps' else 'smtp'}://127.0.0.1:{self.port}"
        table = {"url": url, "from": SENDER, "user": self.user, "password_file": self.password_file}
        table |= {"ca_file": self.certificate} | changes
        return "mail = {" + ", ".join(f'{name} = "{value}"' for name, value in table.items() if value) + "}"

    def start(self) -> None:
        """After `stop`, it listens on the same port again."""
        tls = self.tls if self.security == "smtps" else None
        listening = self.loop.create_server(self.new_session, self.address, self.port, ssl=tls)
        self.server = asyncio.run_coroutine_threadsafe(listening, self.loop).result()
        self.port = self.server.sockets[0].getsockname()[1]

    def stop(self) -> None:
        async def close() -> None:
            self.server.close()
            self.disconnect()

        asyncio.run_coroutine_threadsafe(close(), self.loop).result()

    def disconnect(self) -> None:
        """Only on the server's thread, as in `received`."""
        while self.sessions:
            if transport := self.sessions.pop().transport:
                transport.abort()

    def new_session(self) -> SMTP:
        starttls = self.security == "starttls"
        session = SMTP(
            self,
            hostname="mail.example",
            tls_context=self.tls if starttls else None,
            require_starttls=starttls,
            auth_require_tls=starttls,
            authenticator=self.authenticate,
            loop=self.loop,
        )
        self.sessions.append(session)
        return session

    def authenticate(self, _server: Any, _session: Any, _envelope: Any, _mechanism: str, login: Any) -> AuthResult:
        self.logins.append((login.login, login.password) == (self.user.encode(), self.password.encode()))
        return AuthResult(success=self.logins[-1], handled=False)

    async def handle_EHLO(self, _server: Any, session: Any, _envelope: Any, name: str, lines: list[str]) -> list[str]:
        session.host_name = name
        return [f"250-AUTH {self.mechanisms}" if line.startswith("250-AUTH") else line for line in lines]

    async def auth_CRAM__MD5(self, server: SMTP, _arguments: Any) -> AuthResult:
        proof = f"{self.user} {hmac.digest(self.password.encode(), b'challenge', 'md5').hex()}"
        return AuthResult(success=await server.challenge_auth("challenge") == proof.encode(), handled=False)

    async def handle_MAIL(self, _server: Any, _session: Any, envelope: Any, address: str, _options: Any) -> str:
        if refusal := self.answer("MAIL", address):
            return refusal
        envelope.mail_from = address
        return "250 OK"

    async def handle_RCPT(self, _server: Any, session: Any, envelope: Any, address: str, _options: Any) -> str:
        if self.security != "none" and not session.authenticated:
            return "530 5.7.0 Authentication required"
        if refusal := self.answer("RCPT", address):
            return refusal
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, _server: Any, _session: Any, envelope: Any) -> str:
        if refusal := self.answer("DATA", envelope.rcpt_tos[0]):
            return refusal
        mail = Mail(envelope.mail_from, envelope.rcpt_tos, envelope.content)
        if refusal := self.filter(mail):
            return refusal
        self.mails.append(mail)
        self.received(mail)
        return "250 OK"


def print_mail(mail: Mail) -> None:
    print(json.dumps({"from": mail.sender, "to": mail.recipients, "subject": mail.subject, "text": mail.text}))
    sys.stdout.flush()


if __name__ == "__main__":
    server = MailServer(Path(sys.argv[1]))
    server.received = print_mail
    print(server.port, flush=True)
    signal.pause()
