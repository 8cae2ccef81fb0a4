#!/usr/bin/env python3
"""A node without views or a subject cache orders and proves records, and its views catch up when they return."""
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
