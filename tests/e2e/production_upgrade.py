#!/usr/bin/env python3
"""Takes a production chain from 0.1.0 to the newest rules under load, as docs/operations/upgrades.md describes.

All nodes stop for the new binary. Two voters and a learner miss the new rules.
The argument is the shifted_clock library, which bridges the activation lead.
"""
import contextlib
import os
import signal
import socket
import subprocess
import sys
from pathlib import Path
from typing import Any

import upgrade
from upgrade import PATIENCE, Writer, answer, circula, eventually, records_go_on, run

PUNCTUAL, ABSENT, LEARNER = (1, 2, 3, 4, 5), (6, 7), 8
OWNERS = {node: f"exchange-{node}" for node in (*PUNCTUAL, *ABSENT)} | {LEARNER: "regulator"}
WRITERS = "provider", "buyer", "merchant"
WEEK_NS = 7 * 86400 * 10**9


def lei(number: int) -> str:
    digits = f"9999{number:014}"
    return f"lei:{digits}{98 - int(digits) * 100 % 97:02}"


def free_ports(count: int) -> list[int]:
    """Below the ephemeral range, so that no client takes the port of a stopped node."""
    ports: list[int] = []
    port = 12000 + os.getpid() % 4000
    while len(ports) < count:
        port += 1
        with contextlib.suppress(OSError), socket.create_server(("127.0.0.1", port)):
            ports.append(port)
    return ports


class ProductionChain(upgrade.Cluster):
    """Has no cluster.json, so each command signs only with its own home's keys."""

    def __init__(self, directory: Path, founder: str) -> None:
        ports = iter(free_ports(2 * len(OWNERS)))
        self.directory = directory
        self.ports = {node: next(ports) for node in OWNERS}
        self.nodes: dict[int, subprocess.Popen[bytes]] = {}
        addresses = {owner: f"127.0.0.1:{next(ports)}" for owner in OWNERS.values()}
        self.found(founder, addresses)
        for node, owner in OWNERS.items():
            self.config(node).parent.mkdir()
            self.config(node).write_text(
                f'node_id = {node}\ndata_dir = "."\ngenesis = "../genesis.json"\nkeys_dir = "../homes/{owner}/keys"\n'
                f'[listen]\npeers = "{addresses[owner]}"\nhttp = "127.0.0.1:{self.ports[node]}"\n'
            )

    def found(self, program: str, addresses: dict[str, str]) -> None:
        members, draft = [*addresses, *WRITERS], self.directory / "draft.json"
        for number, member in enumerate(members):
            options = ["--name", member, "--oid", lei(number), "--kind", member.split("-")[0]]
            options += ["--address", addresses[member]] if member in addresses else []
            run("org", "init", *options, "--home", self.home(member), program=program)
        voters = [owner for node, owner in OWNERS.items() if node != LEARNER]
        options = ["--voters", ",".join(voters), "--learners", OWNERS[LEARNER], "--origin", "ledger.example.org/main"]
        files = [self.home(member) / "member.json" for member in members]
        run("genesis", "assemble", *files, *options, "-o", draft, program=program)
        for voter in voters:
            run("sign", draft, "--yes", "--home", self.home(voter), program=program)
        genesis = answer("genesis", "finish", draft, "-o", self.directory / "genesis.json", program=program)
        options = ["--node", self.urls()[0], "--chain", genesis["chain_id"], "--trust", genesis["policy"]]
        for member in members:
            run("context", "set", *options, "--home", self.home(member), program=program)

    def urls(self) -> list[str]:
        return [f"http://127.0.0.1:{self.ports[node]}" for node in PUNCTUAL]

    def config(self, node: int) -> Path:
        return self.directory / str(node) / "node.toml"

    def log(self, node: int) -> Path:
        return self.directory / f"{node}.log"

    def start(self, node: int, program: str) -> None:
        with self.log(node).open("w") as log:
            command = [program, "node", "run", "--config", str(self.config(node))]
            self.nodes[node] = subprocess.Popen(command, stdout=log, stderr=log)

    def stop(self, node: int, how: signal.Signals = signal.SIGKILL) -> None:
        self.nodes[node].send_signal(how)
        self.nodes[node].wait(PATIENCE)

    def install(self, node: int, program: str, how: signal.Signals = signal.SIGKILL) -> None:
        self.stop(node, how)
        self.start(node, program)
        eventually(f"node {node} has caught up with {Path(program).name}", lambda: self.is_whole(node))

    def upgrade_rules(self) -> Any:
        return answer("rules", "upgrade", "--yes", "--drafts", self.directory, "--home", self.home("regulator"))


def schedule(chain: ProductionChain) -> None:
    for command in ("plan", "upgrade"):
        words = [circula, "rules", command, "2", "--home", chain.home("regulator")]
        refused = subprocess.run(words, capture_output=True, text=True, cwd=chain.directory, timeout=PATIENCE)
        assert "rules 2 are not approved for production" in refused.stderr, refused
    result = chain.upgrade_rules()
    assert result["status"] == "signatures_required", result
    for node in PUNCTUAL:
        run("sign", result["draft"], "--yes", "--home", chain.home(OWNERS[node]))
    assert chain.upgrade_rules()["status"] == "scheduled"


def activate(chain: ProductionChain) -> None:
    for node in (LEARNER, *ABSENT):
        chain.stop(node, signal.SIGTERM)
    with open(os.environ["SHIFTED_CLOCK"], "r+b") as clock:
        clock.write(WEEK_NS.to_bytes(8, sys.byteorder))
    eventually("the rules are active", lambda: chain.ask(1, "/v1/rules")["in_force"] == upgrade.NEWEST_RULES)
    assert chain.upgrade_rules()["status"] == "complete"


def upgrade_under_load(chain: ProductionChain, first: str) -> None:
    for program in first, circula:
        for node in chain.nodes:
            chain.stop(node, signal.SIGTERM)
        for node in OWNERS:
            chain.start(node, program)
        eventually(f"the chain runs on {Path(program).name}", lambda: all(map(chain.is_whole, OWNERS)))
    assert not chain.ask(1, "/v1/status")["rehearsal"]
    writers = [Writer(chain, member, circula) for member in WRITERS]
    with upgrade.writing(writers):
        records_go_on(writers)
        schedule(chain)
        chain.install(1, circula)  # the plan survives a restart
        activate(chain)
        missed = len(writers[0].acknowledged) + 50  # a snapshot requires a lag of 100 entries
        eventually("the learner is far behind", lambda: len(writers[0].acknowledged) > missed)
        with chain.config(LEARNER).open("a") as config:
            config.write("[storage]\nsnapshot_blocks = 1\n")
        for node in (*ABSENT, LEARNER):
            chain.install(node, circula)
        eventually("the learner backfills its snapshot", lambda: "history_complete" in chain.log(LEARNER).read_text())
        records_go_on(writers)
    upgrade.check_acknowledged(chain, writers)


def main() -> None:
    with upgrade.scratch_directory() as scratch:
        first = upgrade.unpack(upgrade.RULES_1_RELEASE, scratch)
        (scratch / "clock").write_bytes(bytes(8))
        os.environ.update(LD_PRELOAD=sys.argv[1], SHIFTED_CLOCK=str(scratch / "clock"))
        chain = ProductionChain(scratch, first)
        try:
            upgrade_under_load(chain, first)
            chain.expect_rules_of_blocks([1, upgrade.NEWEST_RULES])
        except Exception:
            for node in chain.nodes:
                print(f"node {node}:", *chain.log(node).read_text().splitlines()[-6:], sep="\n")
            raise
        finally:
            for node in chain.nodes:
                chain.stop(node)
        chain.audit(1, *ABSENT, LEARNER)


if __name__ == "__main__":
    main()
