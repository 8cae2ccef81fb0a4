"""Times `circula audit`."""
import json
import os
import statistics
import subprocess
import time
from typing import NamedTuple


class Audit(NamedTuple):
    records_per_second: float
    cores: float
    peak_mib: float


def run(binary: str, node_directory: str) -> Audit:
    """Fails if the audit has findings."""
    began = time.monotonic()
    command = [binary, "audit", "--dir", node_directory, "--json", "--quiet"]
    with subprocess.Popen(command, stdout=subprocess.PIPE) as process:
        assert process.stdout is not None
        report = process.stdout.read()
        _, status, usage = os.wait4(process.pid, 0)
    took = time.monotonic() - began
    if status != 0:
        raise subprocess.CalledProcessError(os.waitstatus_to_exitcode(status), command)
    return Audit(json.loads(report)["records"] / took, (usage.ru_utime + usage.ru_stime) / took, usage.ru_maxrss / 1024)


def table(audits: list[Audit]) -> str:
    rate, cores, peak = map(statistics.median, zip(*audits))
    heading = "| Audit, records/s | Cores used | Peak memory, MiB |\n|--:|--:|--:|\n"
    return f"{heading}| {rate:,.0f} | {cores:.1f} | {peak:,.0f} |\n"
