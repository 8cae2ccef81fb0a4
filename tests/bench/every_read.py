"""Times every read on a small and a large ledger: /usr/bin/python3 tests/bench/every_read.py [--help].

Requires `scripts/setup bench` and `scripts/build optimised circula`. tests/bench/README.md has the method.
"""
import argparse
import hashlib
import json
import os
import re
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

from footprint import ROOT, Market  # first: it extends sys.path

PROGRAM = os.environ.setdefault("CIRCULA_BINARY", str(ROOT / "build/optimised/bin/circula"))
sys.path.append(str(ROOT / "tests/e2e"))
import crawl  # noqa: E402
from api_client import Client, KeyFile  # noqa: E402
from benchmark import processes  # noqa: E402

MEMBERS = "provider", "vendor-b", "buyer", "exchange-a"
# The home, and the command. Files are written to a temporary directory, and read by later commands.
COMMANDS = """
    provider tasks
    regulator tasks --all
    buyer find a
    regulator market
    regulator overdue --all
    regulator show {title}
    regulator show @provider
    regulator title {title}
    regulator title {title} --as-of {today}
    regulator history {title} --right O
    regulator history {title} --right O -o history.html
    regulator verify history.html
    regulator proof {title} --right O --history -o title.bundle.json
    regulator verify title.bundle.json
    vendor-b statement --income
    vendor-b statement --income --recompute
    vendor-b statement --income -o income.html
    vendor-b verify income.html
    buyer statement --account --exchange @exchange-a -o account.csv
    exchange-a reconcile account.csv --member @buyer
    buyer statement --purchases --exchange @exchange-a --year {year}
    provider report assets --year {year}
    buyer report assets --year {year}
    regulator report sharing
    exchange-a tax-report --from {year}-01-01 --through {today}
    regulator export catalogue -o catalogue.jsonld
    regulator decide list --all
    regulator voter list
    regulator rules
    regulator status
    regulator audit
    provider import assets assets.csv --check
    provider import assets assets.csv --yes
"""
OFFLINE_COMMANDS = """
    regulator export chain --dir {node} -o chain.export
    regulator audit chain.export
"""


class Cost(NamedTuple):
    seconds: float
    answer_bytes: int
    cpu_seconds: float = 0
    node_cpu_seconds: float = 0
    requests: int = 1
    peak_mib: float = 0


def make_demo(place: Path, times: int) -> None:
    demo = [PROGRAM, "demo", "--once", "--keep", "--scale", str(times / 10), "--dir", str(place)]
    subprocess.run(demo, stdout=subprocess.DEVNULL, check=True)


def make_sales(place: Path, times: int) -> None:
    market = Market(PROGRAM, place)
    try:
        market.transfers()(1_000 * times)
        sell = market.sales()
        for _ in range(100 * times):
            sell(100)
    finally:
        market.stop()


class Ledger:
    """A running chain, which is read through its first node with views."""

    def __init__(self, place: Path) -> None:
        self.place = place
        nodes = json.loads((place / "cluster.json").read_text())["nodes"]
        node = min(nodes, key=lambda one: one["voter"])
        self.node = place / str(node["id"])
        self.metrics = f"http://127.0.0.1:{node['operator_port']}/metrics"
        self.pid = int((self.node / "node.pid").read_text().split()[0])
        self.auditor = Client(node["http_port"], KeyFile(place / "homes/regulator/keys/officer.pem"))
        members = (json.loads((place / "homes" / name / "member.json").read_text()) for name in MEMBERS)
        self.members = {f"org/{member['organisation']['oid']}" for member in members}
        while self.auditor.ask("GET", "/v1/tasks?limit=1").status != 200:
            time.sleep(1)
        processes.wait_until_quiet([self.pid], patience_s=600)

    def sample(self, client: Client, target: str, name: str) -> list[dict[str, Any]]:
        """The main members, or the 2 rows of the first page with the longest histories."""
        if "prefix=org/" in target:
            return [row for row in crawl.rows(client, target, name) if row["subject"] in self.members]
        if name == "entries":
            return [row for row in client.json(target)[name] if row["kind"] == "record"][-2:]
        return sorted(client.json(f"{target}&view=1")[name], key=lambda row: int(row["version"]))[-2:]

    def routes(self) -> Iterator[tuple[str, Cost]]:
        def cost_of(target: str) -> Cost:
            began = time.monotonic()
            answer = crawl.fetch(self.auditor, target)
            return Cost(time.monotonic() - began, len(answer.body))

        for route, targets in crawl.targets_by_route(self.auditor, ["a", "数据"], self.sample).items():
            if targets:
                yield f"GET {route}", max(min(cost_of(target), cost_of(target)) for target in targets)

    def requests(self) -> int:
        with urllib.request.urlopen(self.metrics) as metrics:
            counts = re.findall(r'(?m)^circula_http_requests_total.*"/v1/.* (\S+)$', metrics.read().decode())
        return sum(int(float(count)) for count in counts)

    def run(self, line: str, files: Path) -> Cost:
        home, *words = line.split()
        environment = {"CIRCULA_HOME": f"{self.place}/homes/{home}", "CIRCULA_URL": self.auditor.origin}
        # A direct child's peak memory would include this process's.
        command = ["/usr/bin/time", "--format", "%U %S %M", PROGRAM, *words]
        began = time.monotonic()
        done = subprocess.run(command, cwd=files, env=environment, capture_output=True, check=False)
        seconds = time.monotonic() - began
        if b"E_LIMIT" in done.stderr:
            print(f"{self.place.name} exceeds a limit of {line.strip()}", file=sys.stderr)
        elif done.returncode != 0:
            raise RuntimeError(f"{line}: {done.stderr.decode()}")
        user, system, peak_kib = map(float, done.stderr.splitlines()[-1].split())
        written = (files / words[-1]).stat().st_size if "-o" in words and not done.returncode else len(done.stdout)
        return Cost(seconds, written, user + system, 0, 0, peak_kib / 1024)

    def commands(self, files: Path, imported: int) -> Iterator[tuple[str, Cost]]:
        rights = self.auditor.json("/v1/state?prefix=right/&view=1&limit=1000")["subjects"]
        busiest = max(rights, key=lambda row: (row["subject"].endswith("/O"), int(row["version"])))
        now = time.gmtime(int(self.auditor.json("/v1/clock")["ledger_time_ms"]) / 1000 + 8 * 3600)
        title = busiest["id"].removesuffix("/O")
        values = {"title": title, "node": self.node, "year": now.tm_year, "today": time.strftime("%F", now)}
        salt = os.urandom(4).hex()
        names = (f"路网数据 {salt} {number}" for number in range(imported))
        rows = "".join(f"{name},{hashlib.sha256(name.encode()).hexdigest()},@provider\n" for name in names)
        (files / "assets.csv").write_text(f"资产名称,数据哈希值,owner\n{rows}")
        for line in COMMANDS.strip().splitlines():
            requests, cpu_seconds = self.requests(), processes.cpu_seconds(self.pid)
            cost = self.run(line.format(**values), files)
            cpu_seconds = processes.cpu_seconds(self.pid) - cpu_seconds
            yield line.strip(), cost._replace(requests=self.requests() - requests, node_cpu_seconds=cpu_seconds)
        subprocess.run([PROGRAM, "down", "--dir", self.place, "--quiet"], stdout=subprocess.DEVNULL, check=True)
        for line in OFFLINE_COMMANDS.strip().splitlines():
            yield line.strip(), self.run(line.format(**values), files)


def measure(place: Path, imported: int) -> dict[str, Cost]:
    def cluster(verb: str) -> None:
        command = [PROGRAM, verb, "--dir", str(place), "--quiet"]
        subprocess.run(command, env={"CIRCULA_HOME": f"{place}-home"}, stdout=subprocess.DEVNULL, check=True)

    cluster("up")
    try:
        ledger = Ledger(place)
        with tempfile.TemporaryDirectory() as files:
            return dict([*ledger.routes(), *ledger.commands(Path(files), imported)])
    finally:
        cluster("down")


def report(name: str, small: dict[str, Cost], large: dict[str, Cost]) -> None:
    print(f"| {name}: small / large | Time, ms | Answer, KB | CPU, s | Node's CPU, s | Requests | Peak MiB |")
    print("|---" * 7 + "|")
    for read in sorted(large.keys() & small.keys(), key=lambda read: -large[read].seconds):
        columns = zip(small[read], large[read], (1000, 0.001, 1, 1, 1, 1), (0, 0, 2, 2, 0, 0))
        cells = (f"{one * unit:,.{digits}f} / {other * unit:,.{digits}f}" for one, other, unit, digits in columns)
        print(f"| `{read}` | {' | '.join(cells)} |", flush=True)


def main() -> None:
    makers = {"demo": make_demo, "sales": make_sales}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", choices=makers, help="measure one pair of ledgers")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="keep the ledgers in DIR, and reuse those in it")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="reads-") as temporary:
        for name in [arguments.only] if arguments.only else makers:
            costs = []
            for times in 1, 10:
                place = (arguments.keep or Path(temporary)).absolute() / f"{name}-{times}"
                if not place.exists():
                    makers[name](place, times)
                costs.append(measure(place, 1_000 * times))
            report(name, *costs)


if __name__ == "__main__":
    main()
