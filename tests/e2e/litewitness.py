#!/usr/bin/env python3
"""Witnessing with litewitness, an independent implementation: enrolment, two nodes, an outage and a fork."""
import base64
import contextlib
import hashlib
import json
import os
import shutil
import socket
import subprocess
import sys
import tempfile
import uuid
from collections.abc import Iterator
from pathlib import Path

from api_client import Client
from one_node import PATIENCE, circula, eventually, is_ready, run
from scraped import scrape

NAME = "witness.example/lite"
NOT_VERIFIED = 7
os.environ["PATH"] += f":{Path(__file__).resolve().parents[2]}/build/litewitness"


def output(*command: object) -> str:
    return subprocess.run([str(word) for word in command], check=True, stdout=subprocess.PIPE, text=True).stdout


@contextlib.contextmanager
def running(log: Path, *command: object) -> Iterator[None]:
    with log.open("w") as file, subprocess.Popen([str(word) for word in command], stdout=file, stderr=file) as process:
        try:
            yield
        except Exception:
            print(log.read_text()[-2000:])
            raise
        finally:
            process.terminate()
            process.wait(PATIENCE)


class Litewitness:
    """Its key is in an SSH agent."""

    def __init__(self, directory: Path, stack: contextlib.ExitStack) -> None:
        self.log, self.database, self.agent = directory / "witness.log", directory / "witness.db", directory / "agent"
        key = directory / "key"
        output("ssh-keygen", "-t", "ed25519", "-N", "", "-f", key)
        self.fingerprint = output("ssh-keygen", "-l", "-f", key).split()[1]
        stack.enter_context(running(directory / "agent.log", "ssh-agent", "-D", "-a", self.agent))
        eventually("the agent listens", lambda: "Agent pid" in (directory / "agent.log").read_text())
        output("env", f"SSH_AUTH_SOCK={self.agent}", "ssh-add", "-q", key)
        public = b"\x04" + base64.b64decode(key.with_suffix(".pub").read_text().split()[1])[-32:]
        key_id = hashlib.sha256(f"{NAME}\n".encode() + public).hexdigest()[:8]
        self.vkey = f"{NAME}+{key_id}+{base64.b64encode(public).decode()}"
        # Reserves the port, also while the witness is down. Both sockets have SO_REUSEADDR, and this one never listens.
        reserved = stack.enter_context(socket.socket())
        reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reserved.bind(("127.0.0.1", 0))
        self.address = f"127.0.0.1:{reserved.getsockname()[1]}"

    def running(self) -> contextlib.AbstractContextManager[None]:
        key = "-ssh-agent", self.agent, "-key", self.fingerprint
        return running(self.log, "litewitness", "-db", self.database, "-name", NAME, "-listen", self.address, *key)

    def control(self, command: str, *options: str) -> None:
        output("witnessctl", command, "-db", self.database, *options)


class Chain:
    """One voter and one learner, which both submit to the witness."""

    def __init__(self, directory: Path, witness: Litewitness) -> None:
        self.directory, self.net, self.policy = directory, directory / "net", directory / "witnessed.txt"
        run("up", "--dir", self.net, "--voters", 1, "--learners", 1, CIRCULA_HOME=str(directory))
        run("down", "--dir", self.net)
        nodes = json.loads((self.net / "cluster.json").read_text())["nodes"]
        self.ports = {number: node["http_port"] for number, node in enumerate(nodes, 1)}
        self.member("policy", "witness", witness.vkey, "-o", self.policy)
        for node in self.ports:
            with self.config(node).open("a") as config:
                config.write(f'\n[[witnesses]]\nkey = "{witness.vkey}"\nurl = "http://{witness.address}"\n')

    def config(self, node: int) -> Path:
        return self.net / f"{node}/node.toml"

    def log(self, node: int) -> Path:
        return self.directory / f"{node}.log"

    def log_key(self, node: int) -> str:
        return self.member("node", "log-key", "--config", self.config(node)).strip()

    @contextlib.contextmanager
    def running(self, node: int) -> Iterator[None]:
        with running(self.log(node), circula, "node", "run", "--config", self.config(node)):
            eventually("ready", lambda: is_ready(self.ports[node]) and "node_ready" in self.log(node).read_text())
            yield

    def member(self, *words: object, node: int = 1, expected: int = 0) -> str:
        url = f"http://127.0.0.1:{self.ports[node]}"
        return str(run(*words, "--home", self.net / "homes/provider", "--url", url, expected=expected))

    def write(self) -> str:
        return str(json.loads(self.member("submit", "org", "update", "--name", uuid.uuid4(), "-y", "--json"))["record"])

    def await_result(self, node: int, result: str) -> None:
        series = f'circula_witness_submissions_total{{result="{result}",witness="{NAME}"}}'
        eventually(f"node {node} reports {result}", lambda: scrape(self.log(node))[series])

    def check_witnessed(self, record: str, node: int) -> None:
        proof = "/v1/proofs/config/voters?witnesses=all"
        client = Client(self.ports[node])
        eventually(
            f"node {node} has the record", lambda: client.json(f"/v1/records/{record}/status")["status"] == "final"
        )
        eventually(f"node {node} has a cosignature", lambda: client.ask("GET", proof).status == 200)
        receipt = self.directory / f"{uuid.uuid4()}.json"
        self.member("proof", record, "--policy", self.policy, "-o", receipt, node=node)
        self.member("verify", receipt, "--policy", self.policy)


def story(directory: Path, witness: Litewitness) -> None:
    chain = Chain(directory, witness)
    origin = "-origin", chain.log_key(1).split("+")[0]
    shutil.copytree(chain.net, directory / "past")
    witness.control("add-log", *origin)
    witness.control("add-key", *origin, "-key", chain.log_key(1))

    with chain.running(1), chain.running(2):
        with witness.running():
            chain.check_witnessed(chain.write(), 1)
            chain.await_result(2, "refused")
            assert "circula node log-key" in chain.log(2).read_text()
            witness.control("add-key", *origin, "-key", chain.log_key(2))
            for node in 2, 1, 2:
                chain.check_witnessed(chain.write(), node)
        during_outage = chain.write()
        eventually("the outage shows", lambda: scrape(chain.log(1))[f'circula_witness_up{{witness="{NAME}"}}'] == 0)
        with witness.running():
            chain.check_witnessed(during_outage, 1)
        witnessed_size = scrape(chain.log(1))["circula_log_size"]

    shutil.rmtree(chain.net)
    (directory / "past").rename(chain.net)
    with chain.running(1):
        record = chain.write()
        while scrape(chain.log(1))["circula_log_size"] <= witnessed_size:
            chain.write()
        with witness.running():
            chain.await_result(1, "inconsistent")
        chain.member("proof", record, "-o", directory / "forked.json")
        chain.member("verify", directory / "forked.json", "--policy", chain.policy, expected=NOT_VERIFIED)


def main() -> None:
    for program, remedy in ("litewitness", "scripts/unpack-litewitness"), ("ssh-agent", "scripts/setup test-all"):
        if not shutil.which(program):
            print(f"SKIPPED: {program} is not installed: {remedy}")
            sys.exit(77)
    with contextlib.ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        story(directory, Litewitness(directory, stack))


if __name__ == "__main__":
    main()
