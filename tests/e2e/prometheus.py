#!/usr/bin/env python3
"""Runs Prometheus with the manual's configuration against two nodes, and queries it as the dashboard does."""
import contextlib
import json
import math
import re
import socket
import subprocess
import tempfile
import textwrap
from collections.abc import Iterator
from pathlib import Path
from string import Template
from typing import Any
from urllib.parse import urlencode

from api_client import Client
from one_node import PATIENCE, circula, eventually, is_ready, run

ROOT = Path(__file__).resolve().parents[2]
DASHBOARD = json.loads((ROOT / "monitoring/dashboard.json").read_bytes())
VARIABLES = {"job": "circula", "instance": ".*", "__rate_interval": "5m"}


class Prometheus:
    def __init__(self, port: int) -> None:
        self.client = Client(port)

    def get(self, path: str, parameters: dict[str, str]) -> Any:
        return self.client.json(f"/api/v1/{path}?{urlencode(parameters)}")["data"]

    def has_data(self, query: str) -> bool:
        samples = self.get("query", {"query": query})["result"]
        return any(math.isfinite(float(sample["value"][1])) for sample in samples)

    def wait_for(self, query: str) -> None:
        eventually(query, lambda: self.has_data(query))


@contextlib.contextmanager
def running(log: Path, *command: str) -> Iterator[None]:
    with log.open("w") as output, subprocess.Popen(command, stdout=output, stderr=output) as process:
        try:
            yield
        except Exception:
            print(log.read_text()[-2000:])
            raise
        finally:
            process.terminate()
            process.wait(PATIENCE)


def configuration(operator_ports: list[int]) -> str:
    """Returns the manual's configuration with this test's ports and paths, and shorter intervals."""
    pages = ((ROOT / "docs" / page).read_text("utf-8") for page in ("operations/prometheus.md", "reference/alerts.md"))
    block, relabelling = re.findall(r"(?s)```yaml\n(.*?)```", "".join(pages))
    ports = iter(operator_ports)
    text = re.sub(r"127\.0\.0\.1:\d+", lambda _: f"127.0.0.1:{next(ports)}", textwrap.dedent(block))
    text += textwrap.indent(relabelling, "    ")
    return text.replace("15s", "1s").replace("/usr/share/circula", str(ROOT))


@contextlib.contextmanager
def prometheus_server(directory: Path, operator_ports: list[int]) -> Iterator[Prometheus]:
    config, log = directory / "prometheus.yml", directory / "prometheus.log"
    config.write_text(configuration(operator_ports))
    options = f"--config.file={config}", f"--storage.tsdb.path={directory}/tsdb", "--web.listen-address=127.0.0.1:0"
    listening = re.compile(r'"Listening on".* address=127\.0\.0\.1:(\d+)')
    with running(log, "prometheus", *options):
        eventually("Prometheus listens", lambda: listening.search(log.read_text()))
        server = Prometheus(int(listening.findall(log.read_text())[0]))
        eventually("Prometheus is ready", lambda: server.client.ask("GET", "/-/ready").status == 200)
        yield server


def add_witness(config: Path, port: int) -> None:
    key = re.findall(r"witness node-1 (\S+)", (ROOT / "tests/vectors/proofs/policy.txt").read_text())[0]
    config.write_text(f'{config.read_text()}\n[[witnesses]]\nkey = "{key}"\nurl = "http://127.0.0.1:{port}"\n')


def make_traffic(directory: Path, port: int) -> None:
    content = directory / "net/policy.txt"
    run("submit", "asset", "--title", "Buses", "--content", content, CIRCULA_HOME=str(directory / "net/homes/provider"))
    assert Client(port).ask("POST", "/v1/records", b"not an envelope", "application/octet-stream").status >= 400


def check_dashboard(server: Prometheus) -> None:
    for panel in DASHBOARD["panels"]:
        for target in panel["targets"]:
            query = Template(target["expr"]).substitute(VARIABLES)
            server.wait_for(query)
            legend = set(re.findall(r"{{(\w+)}}", target.get("legendFormat", "")))
            for sample in server.get("query", {"query": query})["result"]:
                assert legend == set(sample["metric"]) - {"__name__", "job"}, f"{panel['title']}: {legend}, {sample}"
    for variable in DASHBOARD["templating"]["list"]:
        if variable["type"] == "query":
            query = Template(variable["query"]).substitute(VARIABLES)
            [(selector, label)] = re.findall(r"label_values\((.*), (\w+)\)", query)
            assert server.get(f"label/{label}/values", {"match[]": selector}), query


def check_series(server: Prometheus, port: int) -> None:
    """Uses every route that needs no session. The manual's rule must remove the buckets of those per kind."""
    client = Client(port)
    for path in client.json("/v1/openapi.json")["paths"]:
        client.ask("GET", re.sub(r"{.*?}", "none", path))
    client.ask("GET", "/errors/E_OK")
    server.wait_for('circula_http_requests_total{route="/errors/{name}", status="200"}')
    durations = "circula_http_request_duration_seconds"
    for route in "/v1/subjects/org/{id*}", "/v1/history/org/{id*}", "/v1/proofs/org/{id*}":
        assert server.has_data(f'{durations}_sum{{route="{route}"}}'), route
        assert not server.has_data(f'{durations}_bucket{{route="{route}"}}'), route
    assert server.has_data(f'{durations}_bucket{{route="/v1/records"}}')


def audit_metrics(directory: Path) -> str:
    """The file that the nightly audit leaves for the node exporter."""
    file = directory / "audit.prom"
    run("audit", "-o", file, CIRCULA_HOME=str(directory / "net/homes/regulator"))
    return file.read_text()


def check_rules(server: Prometheus, audited: str) -> None:
    """promtool tests the rules on invented series; here their series must exist."""
    server.wait_for('ALERTS{alertname="CirculaNodeDown", instance="node-2"}')
    server.wait_for('ALERTS{alertname="CirculaNodeUnreachable", about="2"}')
    rules = [rule for group in server.get("rules", {})["groups"] for rule in group["rules"]]
    for rule in rules:
        assert rule["health"] != "err", rule
        for selector in re.findall(r"circula_(?!finding|connector|portal|host)\w+(?:{.*?})?", rule["query"]):
            if selector.startswith("circula_audit_"):
                assert f"\n{selector} " in audited, selector
            else:
                server.wait_for(selector)


def main() -> None:
    with contextlib.ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        net = directory / "net"
        run("up", "--dir", net, "--voters", 1, "--learners", 1, CIRCULA_HOME=str(directory))
        run("down", "--dir", net)
        voter, learner = json.loads((net / "cluster.json").read_bytes())["nodes"]
        witness = stack.enter_context(socket.socket())
        witness.bind(("127.0.0.1", 0))  # it never listens, so the witness is down
        add_witness(net / "1/node.toml", witness.getsockname()[1])

        stack.enter_context(running(net / "1.log", circula, "node", "run", "--config", f"{net}/1/node.toml"))
        with running(net / "2.log", circula, "node", "run", "--config", f"{net}/2/node.toml"):
            ports = [voter["operator_port"], learner["operator_port"]]
            server = stack.enter_context(prometheus_server(directory, ports))
            eventually("the voter is ready", lambda: is_ready(voter["http_port"]))
            make_traffic(directory, voter["http_port"])
            server.wait_for("count(circula_records_executed_total > 0) == 2")
            server.wait_for("circula_time_to_finality_seconds_count > 0")
            make_traffic(directory, voter["http_port"])  # rates require an increase between two scrapes
            audited = audit_metrics(directory)
        check_dashboard(server)
        check_rules(server, audited)
        check_series(server, voter["http_port"])


if __name__ == "__main__":
    main()
