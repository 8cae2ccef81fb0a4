"""Times the web UI's main pages and GET /v1/tasks on the learner of an enlarged demo, while it takes writes."""
import contextlib
import json
import os
import shutil
import statistics
import subprocess
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

WRITES_PER_SECOND = 100
RUNS = 5
PATIENCE_S = 1800
PLAIN, LARGE = "Plain demo", "Enlarged demo"


class Page(NamedTuple):
    name: str
    member: str  # empty: a visitor
    address: str
    follow: str = ""  # the page is behind the first link with this prefix


PAGES = (
    Page("Catalogue", "", "#/catalogue"),
    Page("Listing", "", "#/catalogue", "#/listing/"),
    Page("Search", "", "#/find/bus"),
    Page("Title", "", "#/find/bus", "#/title/"),
    Page("Market", "", "#/market"),
    Page("Vendor: overview", "vendor-b", "#/"),
    Page("Vendor: data", "vendor-b", "#/data"),
    Page("Vendor: income", "vendor-b", "#/income"),
    Page("Buyer: overview", "buyer", "#/"),
    Page("Buyer: orders", "buyer", "#/orders"),
    Page("Exchange: overview", "exchange-a", "#/"),
    Page("Registrar: tasks", "registrar", "#/"),
    Page("Bank: tasks", "bank", "#/"),
    Page("Regulator: overview", "regulator", "#/"),
    Page("Regulator: titles", "regulator", "#/titles"),
)


def create(circula: str, grow: str, place: str, scale: float, added_records: int) -> None:
    if os.path.exists(f"{place}/enlarged"):
        return
    demo = [circula, "demo", "--once", "--keep", "--scale", str(scale), "--dir", place]
    subprocess.run(demo, stdout=subprocess.DEVNULL, check=True)
    subprocess.run([grow, place, str(added_records), "--demo"], check=True)
    Path(place, "enlarged").touch()


class Market:
    """The running demo."""

    def __init__(self, circula: str, place: str) -> None:
        self.circula, self.place = circula, place
        nodes = json.loads(Path(place, "cluster.json").read_text())["nodes"]
        self.url = next(f"http://127.0.0.1:{node['http_port']}/" for node in nodes if not node["voter"])

    def get(self, path: str) -> Any:
        with urllib.request.urlopen(self.url + path, timeout=PATIENCE_S) as response:
            return json.load(response)

    def log_size(self) -> int:
        return int(self.get("v1/status")["log_size"])

    def wait_for_views(self) -> None:
        for _ in range(PATIENCE_S):
            with contextlib.suppress(urllib.error.HTTPError):
                self.get("v1/tasks?limit=1")
                return
            time.sleep(1)
        raise TimeoutError(f"{self.url} did not build its views")

    def link(self, member: str) -> str:
        command = [self.circula, "page", "--quiet", "--url", self.url, "--home", f"{self.place}/homes/{member}"]
        return subprocess.check_output(command, text=True).strip() if member else self.url

    @contextlib.contextmanager
    def taking_writes(self, feed: str) -> Iterator[None]:
        before, began = self.log_size(), time.monotonic()
        with subprocess.Popen([feed, self.place, str(WRITES_PER_SECOND), "--demo"]) as writer:
            try:
                yield
                if self.log_size() - before < 0.9 * WRITES_PER_SECOND * (time.monotonic() - began):
                    raise RuntimeError(f"the learner did not execute {WRITES_PER_SECOND} records a second")
            finally:
                writer.kill()

    def measure(self, feed: str) -> dict[str, list[float]]:
        """The times of each page in milliseconds, and those of all the pages' requests for tasks."""
        self.wait_for_views()
        links = {member: self.link(member) for member in {page.member for page in PAGES}}
        plan = [{"link": links[page.member], **page._asdict()} for page in PAGES]
        with self.taking_writes(feed):
            output = subprocess.check_output(
                ["scripts/web", "run", "node", "tests/bench/page_times.mjs"],
                input=json.dumps({"chromium": shutil.which("chromium"), "runs": RUNS, "pages": plan}).encode(),
            )
        return dict(json.loads(output))


def table(times: dict[str, dict[str, list[float]]]) -> str:
    """`times`: by ledger, the result of `Market.measure`."""
    medians = {ledger: {page: statistics.median(ms) for page, ms in own.items()} for ledger, own in times.items()}
    for own in medians.values():
        own["Median of the pages"] = statistics.median(own[page.name] for page in PAGES)
    rows = [["Page, median ms", *medians, "Enlarged / plain"], ["---"] * (len(medians) + 2)]
    for page, large in medians[LARGE].items():
        cells = (f"{own[page]:,.0f}" for own in medians.values())
        rows.append([page, *cells, f"{large / medians[PLAIN][page]:.2f}"])
    return "".join(f"| {' | '.join(row)} |\n" for row in rows)
