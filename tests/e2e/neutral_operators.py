#!/usr/bin/env python3
"""docs/operations/neutral-operators.md: a bank and two node operators take over the exchanges' voters under load, and
an exchange then does its whole job without a node."""
import contextlib
import itertools
import json
import os
import re
import shutil
import signal
import socket
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from api_client import Client
from growing_market import growing_market
from one_node import PATIENCE, circula, eventually, is_ready, run
from postgres import postgres
from tlog_witness import Witness

PAGE = (Path(__file__).parents[2] / "docs/operations/neutral-operators.md").read_text()
WARNING = "can read the deals of competing exchanges"
PORTS = itertools.count(10_000 + os.getpid() % 300 * 30)  # below those of `circula up` and of outgoing connections


def blocks(heading, language):
    return re.findall(rf"```{language}\n(.*?)```", PAGE.split(f"\n## {heading}\n")[1].split("\n## ")[0], re.S)


def shell(script, directory, succeeds=True):
    variables = {"PATH": f"{Path(circula).parent}:{os.environ['PATH']}", "LC_ALL": "C.UTF-8"}
    done = subprocess.run(["bash", "-ec", script], cwd=directory, env=variables, capture_output=True, text=True)
    assert (done.returncode == 0) == succeeds, (script, done.stdout, done.stderr)
    return " ".join((done.stdout + done.stderr).split())


def free_port():
    for port in PORTS:
        with contextlib.suppress(OSError), socket.create_server(("127.0.0.1", port)):
            return port


class Node:
    """An invited node of `owner`, with an access log."""

    def __init__(self, market, owner, inviter, inviters_config):
        self.owner, self.port, self.process = owner, free_port(), None
        self.directory = market.directory / f"node-{self.port}"
        self.config, self.invite = self.directory / "node.toml", self.directory.with_suffix(".invite.json")
        self.address = f"127.0.0.1:{free_port()}"
        market.run(owner, "node", "init", "--dir", self.directory, "--address", self.address)
        invited = ["node", "invite", self.directory / "member.json", "--config", inviters_config, "-o", self.invite]
        self.id = market.run(inviter, *invited)["node_id"]
        market.run(owner, "node", "join", self.invite, "--dir", self.directory, "--no-run", "--yes")
        text = self.config.read_text()
        for listener, port in ("http", self.port), ("operator", free_port()):
            text = re.sub(rf"(?m)^{listener} = .*", f'{listener} = "127.0.0.1:{port}"', text)
        self.config.write_text(text + "\n" + blocks("Access log", "toml")[0])

    def configure(self, text):
        self.config.write_text(f"{self.config.read_text()}\n{text}\n")

    def start(self):
        with open(self.directory / "node.log", "a") as log:
            self.process = subprocess.Popen([circula, "node", "run", "--config", self.config], stdout=log, stderr=log)

    def stop(self):
        self.process.terminate()
        self.process.wait(PATIENCE)

    def accesses(self):
        return [json.loads(line) for line in (self.directory / "access.log").read_text().splitlines()]


def founding_warns_only_of_other_layouts(market):
    directory = market.directory / "founding"
    directory.mkdir()
    kinds = {f"bank-{n}": "bank" for n in range(1, 5)} | {
        "regulator": "regulator",
        "river": "exchange",
        "harbour": "exchange",
    }
    for number, ((name, kind), oid) in enumerate(zip(kinds.items(), market.oids.values()), 7401):
        member = ["--name", name, "--oid", oid, "--kind", kind, "--address", f"127.0.0.1:{number}"]
        run("org", "init", "--home", directory / name, *member, "-o", directory / f"{name}.member.json")
    command = blocks("Founding", "sh")[0]
    neutral = shell(command, directory)
    assert WARNING not in neutral and "cannot replace" not in neutral
    other = shell(command.replace("bank-3,bank-4 --learners regulator", "river,regulator"), directory)
    assert f'"river" {WARNING}' in other and '"regulator" cannot replace' in other, other


@contextlib.contextmanager
def under_load(market):
    """Every submission must succeed, and be on the ledger afterwards."""
    done, titles = threading.Event(), []

    def submit():
        while not done.is_set():
            content = market.directory / "load.txt"
            content.write_text(f"Load {len(titles)}")
            urls = ",".join(market.url(port) for port in [*(node.port for node in nodes), market.port])
            market.run(
                "merchant",
                "submit",
                "asset",
                "--title",
                content.read_text(),
                "--content",
                content,
                "--url",
                urls,
                "--timeout",
                100,
            )
            titles.append(content.read_text())

    with ThreadPoolExecutor() as pool:
        load = pool.submit(submit)
        try:
            yield
        finally:
            done.set()
    load.result()
    assets = json.loads(
        market.client()
        .ask("GET", "/v1/subjects?prefix=asset/&view=1&limit=1000", headers={"Ledger-Min-Seq": "latest"})
        .body
    )["subjects"]
    assert titles and sorted(asset["fields"]["description"]["title"] for asset in assets) == sorted(titles)
    print(f"ok    {len(titles)} records during the changes")


def replace_voter(market, cleanup, leaving, owner):
    inviter = (nodes[0].owner, nodes[0].config) if nodes else ("exchange-a", market.net / "1/node.toml")
    node = Node(market, owner, *inviter)
    for other in nodes:
        if other.address not in node.config.read_text():
            node.configure(f'[[peers]]\nid = {other.id}\naddress = "{other.address}"')
    if not nodes:
        witness.log_keys.append(market.text(owner, "node", "log-key", "--config", node.config).strip())
        node.configure(f'[[witnesses]]\nkey = "{witness.vkey}"\nurl = "{witness.url}"')
    node.start()
    cleanup.callback(node.stop)
    eventually(f"node {node.id} is ready", lambda: is_ready(node.port))
    market.decide(inviter[0], "voter", "replace", leaving, node.invite)

    def is_replaced():
        listed = market.run(owner, "voter", "list", "--url", market.url(node.port))
        roles = {member["node_id"]: member["role"] for member in listed["members"]}
        return roles.get(node.id) == "voter" and leaving not in roles and not listed["next"]

    eventually(f"node {node.id} has replaced node {leaving}", is_replaced)
    nodes.append(node)
    market.port = nodes[0].port


def commands_follow_the_voters(market, founding_policy):
    """None of the founders votes any more."""
    named = market.file(founding_policy)
    market.run("buyer", "history", "@buyer", "--policy", named)
    assert named.read_text() == founding_policy
    # Until the log grows, its checkpoint can be one of the previous voters, which proves only them.
    market.submit("merchant", "asset", "--title", "After the changes", "--content", market.file("later"))

    def is_renewed():
        # A home that has missed every change has kept no earlier policy, and a kept one is never overwritten.
        for kept in market.net.glob("policy.txt.until-*"):
            kept.unlink()
        (market.net / "policy.txt").write_text(founding_policy)
        market.run("buyer", "history", "@buyer")
        current = re.findall(rb"(?m)^witness .*", market.client().ask("GET", "/v1/policy").body)
        assert len(current) == len(nodes)
        return all(voter in (market.net / "policy.txt").read_bytes() for voter in current)

    eventually("the trust policy names the new voters", is_renewed)


def the_exchange_does_its_job(market, server):
    assert not market.client("exchange-a").json("/v1/whoami")["runs_node"]
    market.admit_member("exchange-a", "newcomer", "buyer")
    sale = market.list_product("Berth occupancy", "--commission", "2%")
    market.deposit("buyer", "1500.00", "T-1")
    contract = market.contract(sale["listing"], "buyer")
    market.perform(contract, "1000.00")
    for outsider in "exchange-b", "host-b":
        assert "E_NOT_PARTY" in market.output(outsider, "show", contract, expected=5)
    market.decide("exchange-a", "decide", "parameter", "erasure", 20)
    assert market.run("buyer", "show", "config/terms")["fields"]["erasure_working_days"] == 20

    market.run("exchange-a", "clock", "advance", "--by", "5d")
    market.submit("provider", "close", sale["agreement"], "--from", "2026-04-01", "--through", "2026-04-30")
    statement = market.file("Date,Reference,Amount\n2026-04-27,T-1,1500.00\n")
    assert market.run("exchange-a", "reconcile", statement, "--month", "2026-04")["agree"]
    assert "20.00 CNY" in market.text("exchange-a", "statement", "--income", "--month", "2026-04", "--recompute")
    assert "1,000.00" in market.text("exchange-a", "tax-report", "--quarter", "2026-Q2")
    for who, settled in ("exchange-a", {"CNY": "100000"}), ("exchange-b", {}):
        assert market.run(who, "market")["settled_minor"] == settled
        database = server.database(who.replace("-", "_"))
        market.output(
            who, "feed", "--once", "--to", database.url, "--url", f"{market.url()},{market.url(nodes[1].port)}"
        )
        assert [row["id"] for row in database.rows("SELECT id FROM contracts")] == [contract] * len(settled)

    policy, proof = market.directory / "witnessed.txt", market.directory / "contract.json"
    market.run("exchange-a", "policy", "witness", witness.vkey, "-o", policy)
    market.text("exchange-a", "proof", contract, "--policy", policy, "-o", proof)
    run("verify", proof, "--policy", policy)
    return contract


def reads_are_logged(market, node, contract):
    path, regulator = f"/v1/subjects/contract/{contract}", market.client("regulator")
    regulator.json(path.replace("ct-", "%63t-"))
    line = node.accesses()[-1]
    assert line.keys() | {"query"} == json.loads(blocks("Access log", "json")[0]).keys()
    assert (line["organisation"], line["key"]) == (market.oids["regulator"], market.key("regulator").public.hex())
    assert (line["path"], line["status"]) == (path, 200)
    assert any(
        (one["organisation"], one["status"]) == (market.oids["exchange-b"], 403)
        for one in node.accesses()
        if "key" in one
    )
    log = node.directory / "access.log"
    assert regulator.headers["Authorization"].split()[1] not in log.read_text() and log.stat().st_mode & 0o077 == 0
    log.rename(log.with_suffix(".1"))
    node.process.send_signal(signal.SIGHUP)
    eventually("the node has reloaded", lambda: '"reloaded"' in (node.directory / "node.log").read_text())
    market.client().json("/v1/status")
    regulator.ask("GET", "/v1/search?q=%FF%22")
    assert [line["query"] for line in node.accesses()] == ["q=%FF%22"], node.accesses()


def an_encrypted_backup_restores(market, node, contract):
    create_key, back_up, restore = blocks("Encrypted backups", "sh")
    shell(create_key + back_up, node.directory)
    assert any(line["path"] == "/v1/chain/1" and "key" not in line for line in node.accesses())
    archive = node.directory / "backup.tar.age"
    encrypted = archive.read_bytes()
    assert b"Berth occupancy" not in encrypted and not (node.directory / "backup").exists()
    for one in nodes:
        one.stop()
    shutil.rmtree(node.directory / "data")
    archive.write_bytes(encrypted[:-1])
    shell(restore, node.directory, succeeds=False)
    archive.write_bytes(encrypted)
    shell(restore, node.directory)
    node.start()
    eventually(
        "the restored node has started", lambda: (node.directory / "node.log").read_text().count("node_ready") == 2
    )
    restored = Client(node.port, market.key("exchange-a")).json(f"/v1/subjects/contract/{contract}")
    assert restored["fields"]["total_minor"] == "100000"


nodes, witness = [], Witness("exchange-a.example/witness")
with postgres() as server, growing_market(voters=3) as market, contextlib.ExitStack() as cleanup:
    founding_warns_only_of_other_layouts(market)
    for operator in "host-b", "host-c":
        market.admit_institution(operator, "node_operator")
    founding_policy = (market.net / "policy.txt").read_text()
    with under_load(market):
        for leaving, owner in (3, "bank"), (2, "host-b"), (1, "host-c"):
            replace_voter(market, cleanup, leaving, owner)
        run("down", "--dir", market.net)
        failed = nodes.pop()
        failed.process.kill()
        replace_voter(market, cleanup, failed.id, failed.owner)
    commands_follow_the_voters(market, founding_policy)
    returning = Node(market, "exchange-b", nodes[0].owner, nodes[0].config)
    assert WARNING in " ".join(market.output("bank", "voter", "add", returning.invite, "--dry-run").split())
    contract = the_exchange_does_its_job(market, server)
    market.run("regulator", "audit")
    reads_are_logged(market, nodes[0], contract)
    an_encrypted_backup_restores(market, nodes[0], contract)
