"""An organisation, whose commands run in a home that contains only its own keys."""
import json
import os
import shutil
import subprocess
from pathlib import Path
from typing import Any

from network import ask, json_of
from one_node import PATIENCE, circula
from portal_market import Key, new_oid


class Party:
    passphrase: Path | None = None

    def __init__(self, homes: Path, name: str, kind: str, options: str = "") -> None:
        self.name, self.oid, self.home, self.mailbox = name, new_oid(), homes / name, f"{name}@member.example"
        self.home.mkdir(parents=True)
        self.run(f"org init --name {name} --oid {self.oid} --kind {kind} {options}")
        self.key = Key(self.home / "keys/officer.pem")

    def attempt(self, words: str, *more: object) -> subprocess.CompletedProcess[str]:
        command = [circula, *words.split(), *map(str, more), "--home", str(self.home), "--json", "--yes"]
        command += ["--passphrase-file", str(self.passphrase)] if self.passphrase else []
        return subprocess.run(command, cwd=self.home, capture_output=True, text=True, timeout=2 * PATIENCE)

    def run(self, words: str, *more: object) -> Any:
        """Returns the JSON output of a command, which must succeed and verify its receipts."""
        done = self.attempt(words, *more)
        is_good = done.returncode == 0 and '"verified":false' not in done.stdout
        assert is_good, f"{self.name}: {words}: exit {done.returncode}\n{done.stdout}{done.stderr}"
        return json.loads(done.stdout or "{}")

    def submit(self, words: str, *more: object) -> str:
        return self.run(f"submit {words}", *more, "--timeout", PATIENCE).get("id")

    def subjects_of_task(self, action: str) -> list[str]:
        """The ids on its own To do list."""
        subjects = self.run("tasks")["subjects"]
        return [one["id"] for one in subjects if any(task["action"] == action for task in one["tasks"])]

    def new_path(self, suffix: str) -> Path:
        return self.home / f"{os.urandom(6).hex()}{suffix}"

    def file(self, text: str = "") -> Path:
        """By default, with unique contents."""
        path = self.new_path(".txt")
        path.write_text(text or path.name)
        return path

    def draft(self, words: str, *more: object) -> Path:
        path = self.new_path(".json")
        self.run(words, *more, "-o", path)
        return path

    def request_signatures(self, words: str, *more: object) -> str:
        return self.run("approval ask", self.draft(f"draft {words}", *more))["id"]

    def approve(self, request: str) -> str:
        """The last approval returns the id of the new object."""
        return self.run("approval give", request).get("id")

    def connect(self, urls: list[str], policy: Path) -> None:
        shutil.copy(policy, self.home / "policy.txt")
        self.run("context set --trust policy.txt --node", ",".join(urls))

    def create_service_home(self, home: Path) -> Path:
        self.run(f"key new {home.name} --usage system")
        self.submit(f"key add {home.name}")
        self.run(f"key move {home.name}", home)
        return home

    def sign_in(self, origin: str) -> str:
        """Returns a session token of that node."""
        challenge = json_of(ask(f"{origin}/v1/session/challenge"))
        nonce, expiry = challenge["nonce"], challenge["expires_ms"]
        statement = b"circula/v1/session\n" + bytes.fromhex(challenge["chain_id"]) + len(origin).to_bytes(2)
        signature = self.key.sign(statement + origin.encode() + bytes.fromhex(nonce) + int(expiry).to_bytes(8)).hex()
        body = {"key": self.key.public, "nonce": nonce, "expires_ms": expiry, "origin": origin, "signature": signature}
        return json_of(ask(f"{origin}/v1/session", body=body))["token"]
