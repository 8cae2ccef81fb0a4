#!/usr/bin/env python3
"""A node without views or a subject cache orders and proves records, and its views catch up when they return."""
import json
import tempfile
from pathlib import Path

from api_client import Client
from one_node import eventually, is_ready, one_node, run


def files_in(directory):
    return {file.name: file.stat().st_size for file in directory.iterdir()}


with one_node() as node:
    home = "--home", node.homes / "provider"
    client = Client(node.port)
    views = node.config.parent / "views"
    default = node.config.read_text()
    with node.running():
        eventually("views exist", lambda: is_ready(node.port) and client.ask("GET", "/v1/tasks").status == 200)
    before = files_in(views)

    node.config.write_text(f"views = false\n{default}\n[storage]\nsubject_cache_bytes = 0\n")
    with node.running():
        eventually("the node is ready without views", lambda: is_ready(node.port))
        assert client.json("/v1/status")["views"] is False
        run("submit", "org", "update", "--name", "Zebra Logistics", "--wait", "final", "--yes", *home)
        assert "Zebra Logistics" in run("show", "@provider", *home)
        for command in ["find", "zebra"], ["tasks"], ["overdue"], ["market"]:
            assert "E_NO_VIEWS" in run(*command, "--home", node.homes / "regulator", expected=9)
    assert files_in(views) == before

    node.config.write_text(default)
    with node.running():
        eventually("the node is ready with views", lambda: is_ready(node.port))
        assert client.json("/v1/status")["views"] is True
        eventually("search finds the new name", lambda: b"Zebra" in client.ask("GET", "/v1/search?q=zebra").body)
    assert not node.said("views_rebuilt")

# The production layout. An import needs both views and a linearizable read.
with tempfile.TemporaryDirectory() as name:
    net = Path(name, "net")
    try:
        run("up", "--dir", net, "--voters", 1, "--learners", 1, CIRCULA_HOME=name)
        run("down", "--dir", net)
        (net / "1/node.toml").write_text("views = false\n" + (net / "1/node.toml").read_text())
        run("up", "--dir", net, CIRCULA_HOME=name)
        voter, learner = (Client(one["http_port"]) for one in json.loads((net / "cluster.json").read_text())["nodes"])
        latest = {"Ledger-Min-Seq": "latest"}
        eventually("the learner reads", lambda: learner.ask("GET", "/v1/tasks", headers=latest).status == 200)
        command = "import", "assets", Path(name, "assets.csv"), "--yes", "--quiet", "--home", net / "homes/provider"
        run(*command, "--template")
        Path(name, "roads.csv").write_text("segment,speed")
        assert "E_NO_VIEWS" in run(*command, "--url", voter.origin, expected=9)
        both = "--url", f"{voter.origin},{learner.origin}"
        assert [json.loads(run(*command, "--json", *both))["sent"] for _ in range(2)] == [1, 0]
        for words in ["find", "roads"], ["tasks"], ["overdue"], ["market"]:
            run(*words, *both, "--home", net / "homes/regulator")
    finally:
        run("down", "--dir", net)
