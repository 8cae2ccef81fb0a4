#!/usr/bin/env python3
"""Counters and histograms move by exactly the work that a node has done."""
import subprocess
import time

from api_client import Client
from one_node import OneNode, eventually, is_ready, one_node, run
from scraped import metrics_text, scrape

WAITS = "pending", "ordered", "final"


def is_idle(client: Client, records: float, node: OneNode) -> bool:
    if scrape(node.log)["circula_records_executed"] < records:
        return False
    status, block = client.json("/v1/status"), client.json("/v1/blocks/latest")
    is_final = status["checkpoint"]["size"] == status["log_size"]
    return bool(is_final and block.get("term") == status["term"])


def check(node: OneNode) -> None:
    client = Client(node.port)
    eventually("the node is idle", lambda: is_ready(node.port) and is_idle(client, 0, node))
    before, start = scrape(node.log), time.monotonic()
    for count, wait in enumerate(WAITS, 1):
        run("submit", "org", "update", "--name", wait, "--wait", wait, "--yes", "--home", node.homes / "provider")
        records = before["circula_records_executed"] + count
        eventually(f"the record with wait={wait} is final", lambda: is_idle(client, records, node))
    for name in "E_SIG", "user-text-1", "user-text-2":
        client.ask("GET", f"/errors/{name}")
    client.ask("GET", "/v1/user-text-3")
    client.ask("POST", "/v1/records", b"user-text-4", "application/octet-stream")
    after, elapsed = scrape(node.log), time.monotonic() - start

    def increase(series: str) -> float:
        return after[f"circula_{series}"] - before[f"circula_{series}"]

    route = 'method="GET",route="/errors/{name}"'
    for series, expected in {
        "records_executed_total": 3,
        "blocks_executed_total": increase("executed_height"),
        "time_to_order_seconds_count": 3,
        "time_to_finality_seconds_count": 3,
        'sync_duration_seconds_count{store="chain"}': increase("executed_height"),
        'rejections_total{code="E_CANONICAL"}': 1,
        f'http_requests_total{{{route},status="200"}}': 1,
        f'http_requests_total{{{route},status="404"}}': 2,
        f"http_request_duration_seconds_count{{{route}}}": 3,
    }.items():
        assert increase(series) == expected > 0, (series, increase(series), expected)
    assert increase('sync_duration_seconds_count{store="meta"}') >= 3
    assert after["circula_elections_won_total"] == 1
    # The records were submitted one after another, and each stage contains the previous one.
    assert 0 < increase("time_to_order_seconds_sum") < increase("time_to_finality_seconds_sum") < elapsed

    text = metrics_text(node.log)
    assert "user-text" not in text
    subprocess.run(["promtool", "check", "metrics"], input=text, text=True, check=True)


with one_node() as single, single.running():
    check(single)
