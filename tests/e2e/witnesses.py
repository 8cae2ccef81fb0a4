#!/usr/bin/env python3
"""Four voters and two outside witnesses (docs/operations/witnesses.md). With `soak`, the slower stories."""
import email.utils
import json
import queue
import shutil
import subprocess
import sys
import tempfile
import threading
import time
import uuid
from collections.abc import Callable
from pathlib import Path

from api_client import Client
from one_node import PATIENCE, circula, eventually, is_ready, run
from scraped import scrape
from tlog_witness import Reply, Witness

VOTERS = 1, 2, 3, 4
SUBMITTER = 4  # final checkpoints carry the log signature of their lowest cosigner, so never this node's
REQUEST_TIMEOUT = 5  # seconds, of the node
NOT_VERIFIED = 7


def setting(key: str, url: str) -> str:
    return f'\n[[witnesses]]\nkey = "{key}"\nurl = "{url}"\n'


class Chain:
    def __init__(self, directory: Path) -> None:
        self.directory, self.net = directory, directory / "net"
        run("up", "--dir", self.net, "--voters", 4, "--learners", 0, CIRCULA_HOME=str(directory))
        run("down", "--dir", self.net)
        nodes = json.loads((self.net / "cluster.json").read_text())["nodes"]
        self.ports = {number: node["http_port"] for number, node in enumerate(nodes, 1)}
        self.processes: dict[int, subprocess.Popen[bytes]] = {}
        self.a, self.b = Witness("a.example/w"), Witness("b.example/见证&")
        self.plain, self.both, self.either = self.net / "policy.txt", directory / "both.txt", directory / "either.txt"
        self.member("policy", "witness", self.a.vkey, self.b.vkey, "-o", self.both)
        self.member("policy", "witness", self.a.vkey, self.b.vkey, "--quorum", 1, "-o", self.either)
        self.enrol(SUBMITTER)

    def config(self, node: int) -> Path:
        return self.net / str(node) / "node.toml"

    def log(self, node: int = SUBMITTER) -> Path:
        return self.directory / f"{node}.log"

    def enrol(self, node: int) -> None:
        for witness in self.a, self.b:
            witness.log_keys.append(self.member("node", "log-key", "--config", self.config(node)).strip())
            self.config(node).write_text(self.config(node).read_text() + setting(witness.vkey, witness.url))

    def start(self, *nodes: int) -> None:
        for node in nodes:
            with open(self.log(node), "w") as log:
                command = [circula, "node", "run", "--config", str(self.config(node))]
                self.processes[node] = subprocess.Popen(command, stdout=log, stderr=log)
        eventually(
            f"nodes {nodes} are ready",
            lambda: all(is_ready(self.ports[node]) and "node_ready" in self.log(node).read_text() for node in nodes),
        )

    def stop(self, *nodes: int) -> None:
        for node in nodes:
            self.processes[node].terminate()
        for node in nodes:
            assert self.processes[node].wait(PATIENCE) == 0, self.log(node).read_text()

    def member(self, *words: object, home: str = "provider", node: int = SUBMITTER, expected: int = 0) -> str:
        url = f"http://127.0.0.1:{self.ports[node]}"
        return str(run(*words, "--home", self.net / "homes" / home, "--url", url, expected=expected))

    def write(self, *options: object) -> str:
        """Returns the id of a final record."""
        result = json.loads(self.member("submit", "org", "update", "--name", uuid.uuid4(), "-y", "--json", *options))
        assert result["verified"], result
        return str(result["record"])

    def proof(self, what: str, policy: Path, node: int = SUBMITTER) -> Path:
        file = self.directory / f"{uuid.uuid4()}.json"
        self.member("proof", what, "--policy", policy, "-o", file, node=node)
        return file

    def verify(self, file: Path, policy: Path, expected: int = 0) -> str:
        return self.member("verify", file, "--policy", policy, expected=expected)

    def ask(self, query: str, node: int = SUBMITTER) -> tuple[int, str]:
        response = Client(self.ports[node]).ask("GET", f"/v1/proofs/config/voters?{query}")
        return response.status, response.body.decode()

    def gauge(self, name: str, witness: Witness) -> float:
        return scrape(self.log())[f'circula_witness_{name}{{witness="{witness.name}"}}']

    def count(self, result: str, witness: Witness) -> float:
        return scrape(self.log())[f'circula_witness_submissions_total{{result="{result}",witness="{witness.name}"}}']

    def await_witnesses(self) -> None:
        assert self.ask("witnesses=all&timeout_ms=60000")[0] == 200


def witnessed_proofs(chain: Chain) -> None:
    record = chain.write("--policy", chain.both)
    for what in record, "@provider":
        witnessed, ordinary = chain.proof(what, chain.both), chain.proof(what, chain.plain)
        assert "Invalid" not in chain.verify(witnessed, chain.both)
        chain.verify(witnessed, chain.plain)
        assert chain.a.name in witnessed.read_text() and chain.a.name not in ordinary.read_text()
        assert "outside witnesses" in chain.verify(ordinary, chain.either, NOT_VERIFIED)
    assert record in chain.member("feed", "--once", "--format", "jsonl", "--policy", chain.both)
    document = chain.directory / "receipt.html"
    chain.member("verify", chain.proof(record, chain.both), "--policy", chain.both, "-o", document)
    chain.verify(document, chain.plain)
    assert chain.gauge("up", chain.a) == 1 and chain.count("refused", chain.a) == 0
    eventually("the gauge matches the witness", lambda: chain.gauge("log_size", chain.a) == chain.a.size)
    metrics = scrape(chain.log())
    assert metrics["circula_peer_sent_bytes_total"] == metrics["circula_peer_bytes_out"] > 0
    assert metrics["circula_peer_received_bytes_total"] == metrics["circula_peer_bytes_in"] > 0


def bad_input(chain: Chain) -> None:
    for query, node, status, message in [
        ("witnesses=all", 1, 503, "has no witnesses"),
        ("witnesses=other", SUBMITTER, 503, "it submits to a.example/w"),
        ("witnesses=all&quorum=0", SUBMITTER, 400, "from 1 to 2"),
        ("witnesses=a.example/w,a.example/w&quorum=2", SUBMITTER, 400, "from 1 to 1"),
        ("quorum=1", SUBMITTER, 400, "list of names"),
    ]:
        response = chain.ask(query, node)
        assert response[0] == status and message in response[1], response
    key, url, file = chain.a.vkey, chain.a.url, chain.directory / "bad.toml"
    for text, message in [
        (setting(key, url) * 2, "listed twice"),
        (setting(key, url) * 9, "at most 8"),
        (setting(chain.a.log_keys[0], url), "type 0x01"),
        (setting(key, url + "a b"), "invalid witness URL"),
        (setting(key, url.removeprefix("http://")), "invalid witness URL"),
        (setting(key, "https://user:s3cret@w.example/log"), "https://***@w.example/log"),
        (setting(key, "https://w.example/log?token=s3cret"), "https://w.example/log?***"),
        ("witnesses = [1]", "key and url"),
    ]:
        file.write_text("node_id = 1\n" + text)
        shown = chain.member("config", "check", file, expected=9)
        assert message in shown and "s3cret" not in shown, shown
    assert "must differ" in chain.member("policy", "witness", key, key, "-o", file, expected=2)
    assert "impossible" in chain.member("policy", "witness", key, "--quorum", 2, "-o", file, expected=2)


def bad_responses(chain: Chain) -> None:
    a, b = chain.a, chain.b
    faults: list[tuple[str, Callable[[str], Reply | None]]] = [
        ("invalid", lambda text: (200, b.cosign("other " + text))),
        ("refused", lambda text: (403, "")),
        ("invalid", lambda text: (200, "more\n\n" + b.cosign(text + "\nmore\n"))),
        ("conflict", lambda text: (409, f"{2**64 - 1}\n")),
        ("invalid", lambda text: (200, a.cosign(text))),
        ("inconsistent", lambda text: (409, f"{b.size}\n")),
        ("invalid", lambda text: (200, b.cosign(text) + f"— padding {'A' * 70_000}\n")),
    ]
    chain.await_witnesses()
    for result, fault in faults:
        before = chain.count(result, b)
        b.fault = fault
        chain.write()
        eventually(f"the result is {result}", lambda: chain.count(result, b) > before)
        assert chain.gauge("up", b) == 0 and chain.ask("witnesses=all&timeout_ms=100")[0] == 503
        b.fault = None
        chain.await_witnesses()  # ends the backoff


def seconds_until_witnessed(chain: Chain) -> int:
    response = Client(chain.ports[SUBMITTER]).ask("GET", "/v1/proofs/config/voters?witnesses=all&timeout_ms=100")
    seconds = response.headers["Retry-After"]
    assert response.status == 503 and f"retry in {seconds} s" in response.body.decode()
    return int(seconds)


def retry_after(chain: Chain) -> None:
    """Each witnessed write takes a round, which must leave out the witness that has requested a pause."""
    b = chain.b
    for value in "7200", email.utils.formatdate(time.time() + 7200, usegmt=True):
        chain.await_witnesses()
        failures = chain.count("unreachable", b)
        b.retry_after, b.fault = value, lambda text: (429, "")
        chain.write()
        eventually("the witness rejects a request", lambda: chain.count("unreachable", b) > failures)
        requests = b.requests
        for _ in range(3):
            chain.write("--policy", chain.either)
        assert b.requests == requests and 3600 < seconds_until_witnessed(chain) <= 7201
        b.retry_after = b.fault = None
        chain.stop(SUBMITTER)
        chain.start(SUBMITTER)


def interval(chain: Chain) -> None:
    config = chain.config(SUBMITTER)
    original = config.read_text()
    chain.stop(SUBMITTER)
    config.write_text(original + "\n[witnessing]\ninterval_seconds = 7200\n")
    chain.start(SUBMITTER)
    eventually("the first round ends", lambda: chain.count("cosigned", chain.a) or chain.count("conflict", chain.a))
    requests = chain.a.requests
    chain.write()
    assert 3600 < seconds_until_witnessed(chain) <= 7201 and chain.a.requests == requests
    chain.stop(SUBMITTER)
    config.write_text(original)
    chain.start(SUBMITTER)


def outage_and_restart(chain: Chain) -> None:
    earlier = chain.write("--policy", chain.both)
    chain.b.fault = lambda text: None
    later = chain.write("--policy", chain.either)
    chain.a.fault = lambda text: (503, "")
    chain.stop(SUBMITTER)
    chain.start(SUBMITTER)
    # The command verifies what it prints. With -o, it would also wait for details that no witness can cosign now.
    assert chain.b.name in chain.member("proof", earlier, "--policy", chain.both)
    assert chain.b.name not in chain.member("proof", later, "--policy", chain.either)
    eventually("both are unreachable", lambda: all(chain.count("unreachable", one) for one in (chain.a, chain.b)))

    # Without its file, the node has to learn each witness's size from a 409.
    chain.stop(SUBMITTER)
    file = chain.config(SUBMITTER).with_name("witnessed.json")
    file.write_bytes(file.read_bytes()[:100])
    chain.a.fault = chain.b.fault = None
    chain.start(SUBMITTER)
    chain.proof(later, chain.both)


def hanging_witness(chain: Chain) -> None:
    arrivals: queue.Queue[float] = queue.Queue()

    def hang(text: str) -> None:
        arrivals.put(time.monotonic())
        threading.Event().wait()

    def finishes_before_timeout() -> bool:
        """A slow machine can fail an attempt; a node that waits for the witness fails all of them."""
        chain.write()
        since = arrivals.get(timeout=PATIENCE)
        chain.write()
        chain.stop(SUBMITTER)
        elapsed = time.monotonic() - since
        arrivals.queue.clear()
        chain.start(SUBMITTER)
        return elapsed < REQUEST_TIMEOUT - 1

    chain.b.fault = hang
    eventually("finality and shutdown ignore a hanging request", finishes_before_timeout)
    eventually("the request times out", lambda: chain.count("unreachable", chain.b))
    chain.write("--policy", chain.either)
    chain.b.fault = None
    chain.await_witnesses()


def shared_witnesses(chain: Chain) -> None:
    chain.stop(2)
    chain.enrol(2)
    chain.start(2)
    for _ in range(3):
        chain.proof(chain.write("--policy", chain.both), chain.both, node=2)
    assert chain.count("inconsistent", chain.a) == 0


def voter_change(chain: Chain) -> None:
    record = chain.write()
    witnessed, ordinary = chain.proof(record, chain.both), chain.proof(record, chain.plain)
    draft = chain.directory / "leave.json"
    chain.member("voter", "remove", 1, "-o", draft, home="exchange-a")
    for officer in "exchange-a", "exchange-b", "exchange-c":
        chain.member("sign", draft, "-y", home=officer)
    chain.member("submit", draft, "-y", "--wait", "ordered", home="exchange-a")
    eventually(
        "the policy loses node 1", lambda: "node 1 " not in chain.member("policy", "renew", "--policy", chain.both)
    )
    copy = chain.directory / "copy.txt"
    chain.member("policy", "renew", "--policy", chain.both, "-o", copy)
    chain.member("policy", "renew", "-o", chain.either)
    for policy, quorum in (chain.both, 2), (copy, 2), (chain.either, 1):
        assert f"group witnesses {quorum} " in policy.read_text() and "node-1" not in policy.read_text()
    chain.write("--policy", chain.both)
    # An earlier policy without witnesses must not waive them.
    shutil.copy(chain.plain, next(chain.directory.glob("both.txt.until-*")))
    chain.verify(witnessed, chain.both)
    chain.verify(ordinary, chain.both, NOT_VERIFIED)


def fork(chain: Chain) -> None:
    """All voters return to an old copy of their data, and sign another history."""
    copy = chain.directory / "copy"
    chain.stop(*VOTERS)
    shutil.copytree(chain.net, copy)
    chain.start(*VOTERS)
    chain.write("--policy", chain.both)
    chain.stop(*VOTERS)
    shutil.copy(chain.config(SUBMITTER).with_name("witnessed.json"), copy / str(SUBMITTER))
    shutil.rmtree(chain.net)
    copy.rename(chain.net)
    chain.start(*VOTERS)
    record = chain.write()
    while scrape(chain.log())["circula_log_size"] <= max(chain.a.size, chain.b.size):
        chain.write()
    eventually("the node reports the fork", lambda: "different history" in chain.log().read_text())
    assert chain.gauge("log_size", chain.a) == 0 and chain.ask("witnesses=all&quorum=1&timeout_ms=100")[0] == 503
    chain.verify(chain.proof(record, chain.plain), chain.either, NOT_VERIFIED)


def main() -> None:
    stories = [witnessed_proofs, bad_input, bad_responses, retry_after, interval, outage_and_restart, fork]
    if "soak" in sys.argv:
        stories = [hanging_witness, shared_witnesses, voter_change]
    scratch = Path(circula).parent.parent / "scratch"
    scratch.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(dir=scratch, prefix="witnesses-") as name:
        chain = Chain(Path(name))
        try:
            chain.start(*VOTERS)
            for story in stories:
                story(chain)
                print(f"ok    {story.__name__}", flush=True)
        finally:
            for process in chain.processes.values():
                process.kill()
                process.wait()


if __name__ == "__main__":
    main()
