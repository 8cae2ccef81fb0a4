#!/usr/bin/env python3
"""A member with 10 keys and 3 nodes gets one budget, can still revoke a key, and leaves the others unaffected."""
import itertools
import json
import os
import signal
import sys
import tempfile
from pathlib import Path

from api_client import Client, KeyFile
from one_node import eventually, run

sys.path.append(str(Path(__file__).parent.parent / "vectors"))
import formats  # noqa: E402

MIB = 1 << 20
PRODUCT = 14


class Cluster:
    def __init__(self, net):
        self.net = net
        self.nodes = [Client(node["http_port"]) for node in json.loads((net / "cluster.json").read_text())["nodes"]]
        self.chain_id = bytes.fromhex(self.nodes[0].json("/v1/session/challenge")["chain_id"])
        self.configs = [(net / f"{n}/node.toml").read_text() for n in (1, 2, 3)]

    def member(self, name, *words, expected=0):
        return run(*words, "--home", self.net / "homes" / name, expected=expected)

    def events(self, number, event):
        lines = (self.net / f"{number}/node.log").read_text().splitlines()
        return [line for line in lines if f'"event":"{event}"' in line]

    def reload(self, budget):
        for number, config in enumerate(self.configs, 1):
            before = len(self.events(number, "reloaded"))
            (self.net / f"{number}/node.toml").write_text(f"{config}\n{budget}\n")
            os.kill(int((self.net / f"{number}/node.pid").read_text()), signal.SIGHUP)
            eventually(f"node {number} reloads", lambda: len(self.events(number, "reloaded")) > before)
            assert "budget" in self.events(number, "reloaded")[-1]

    def envelope(self, key, kind, bodies):
        now_ms = int(self.nodes[0].json("/v1/clock")["ledger_time_ms"])
        records = [formats.record_message(key, [], now_ms, 600_000, os.urandom(16), {}, kind, one) for one in bodies]
        return formats.envelope_message(self.chain_id, records, [key])

    def junk(self, key):
        return self.envelope(key, PRODUCT, [os.urandom(32_000)] * 8)

    def flood(self, keys):
        """Submits with each key and node in turn until all nodes refuse. Returns the ordered bytes and a refusal."""
        ordered, refusals = 0, 0
        for key, node in zip(itertools.cycle(keys), itertools.cycle(self.nodes)):
            envelope = self.junk(key)
            answer = submit(node, envelope)
            ordered += len(envelope) if answer.status == 201 else 0
            refusals = refusals + 1 if answer.status == 429 else 0
            assert answer.status in (201, 429) and ordered < 20 * MIB, answer
            if refusals == len(self.nodes):
                return ordered, answer


def submit(node, envelope):
    return node.ask("POST", "/v1/records?timeout_ms=60000", envelope, "application/octet-stream")


def story(cluster):
    for n in range(10):
        cluster.member("provider", "key", "new", f"k{n}", "--usage", "system")
        cluster.member("provider", "submit", "key", "add", f"k{n}", "--yes")
    keys = [KeyFile(cluster.net / f"homes/provider/keys/k{n}.pem") for n in range(10)]
    oid = json.loads((cluster.net / "homes/provider/member.json").read_text())["organisation"]["oid"]

    cluster.reload(f"[budget]\nbytes_per_day = {2 * MIB}")
    ordered, refusal = cluster.flood(keys)
    assert 1.5 * MIB < ordered < 3.5 * MIB, ordered
    assert f"the budget of {oid} is exhausted" in json.loads(refusal.body)["detail"]
    assert int(refusal.headers["Retry-After"]) > 60
    # A node admits whatever fits, so only a lower limit leaves no room at all.
    cluster.reload(f"[budget]\nbytes_per_day = {MIB}")
    forged = cluster.junk(keys[0])[:-8] + bytes(8)
    assert json.loads(submit(cluster.nodes[0], forged).body)["code"] == "E_SIG", "a stranger learns no usage"
    print("ok    10 keys and 3 nodes share one budget")

    said = cluster.member("provider", "submit", "org", "update", "--name", "Refused", "--yes", expected=6)
    assert "E_QUOTA" in said and "Waiting" not in said, said
    cluster.member("provider", "submit", "key", "revoke", keys[0].public.hex(), "--reason", "stolen", "--yes")
    cluster.member("buyer", "submit", "org", "update", "--name", "Unaffected", "--yes")
    print("ok    it can still revoke a key, and another member is unaffected")

    def findings():
        return [
            finding for finding in cluster.nodes[0].json("/v1/status")["findings"] if "budget_low" in finding.values()
        ]

    eventually("the health finding", findings)
    assert oid not in json.dumps(findings()) and oid in cluster.events(1, "budget_low")[0]

    ordered, refusal = cluster.flood(keys[:1])
    assert 3.5 * MIB < ordered < 6 * MIB, ordered
    assert "revoked, expired and read-only keys" in json.loads(refusal.body)["detail"]
    print("ok    a revoked key stops at its own allowance")

    cluster.reload(f'[[budget.organisations]]\noid = "{oid}"\nbytes_per_day = {100 * MIB}\nseconds_per_hour = 600')
    assert submit(cluster.nodes[0], cluster.junk(keys[1])).status == 201
    eventually("the finding ends", lambda: not findings())


with tempfile.TemporaryDirectory() as name:
    try:
        run("up", "--dir", Path(name, "net"), "--voters", 3, "--learners", 0, CIRCULA_HOME=name)
        story(Cluster(Path(name, "net")))
    finally:
        run("down", "--dir", Path(name, "net"))
