"""Reads a node's Prometheus metrics."""
import re
import urllib.request
from collections import defaultdict
from pathlib import Path


def metrics_text(log: Path) -> str:
    """The log has the operator address of the node's latest start."""
    address = re.findall(r"operator=(\S+)", log.read_text())[-1]
    with urllib.request.urlopen(f"{address}/metrics") as response:
        return str(response.read(), "utf-8")


def scrape(log: Path) -> defaultdict[str, float]:
    """Values by series, such as `name{label="value"}`; 0 for an absent one."""
    samples = (line.rpartition(" ") for line in metrics_text(log).splitlines() if not line.startswith("#"))
    return defaultdict(float, {series: float(value) for series, _, value in samples})
