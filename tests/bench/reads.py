"""Measures whether reads grow with the ledger: /usr/bin/python3 tests/bench/reads.py [--help].

Requires `scripts/setup bench` and `scripts/build optimised circula`. tests/bench/README.md has the method.
"""
import argparse
import contextlib
import copy
import json
import random
import statistics
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import quote

from connector import ROOT, running  # first: it extends sys.path
from metered_month import BATCH, close_month, id_text, run_steps, submit_copies
from portal_chain import PortalChain

from api_client import Client, KeyFile
from connector_market import Connector, Seller, api_setting
from metered_market import metered_market
from portal_market import Members, Portal

sys.path.insert(0, str(ROOT / "scripts"))
from benchmark import processes  # noqa: E402

ROUNDS = 31
SUPPLIERS = 1000
TOPICS = "公交 天气 电力 港口 物流 医疗 金融 旅游 农业 企业".split()
QUERIES = {
    "No filter": "",
    "Three facets, one row": "type=dataset&price=CNY-0&supplier={supplier}&limit=1",
    "Two words and a facet": f"type=dataset&q={quote('公交天气')}",
    "By name": "sort=name",
}


def await_views(node: Client) -> None:
    while node.ask("GET", "/v1/tasks?limit=1").status != 200:
        time.sleep(1)


def compare_reads(label: str, small: tuple[Client, str], large: tuple[Client, str]) -> None:
    """The two ledgers take turns. The first round is not counted."""
    times: list[list[float]] = [[], []]
    for _ in range(ROUNDS + 1):
        for taken, (node, target) in zip(times, (small, large)):
            began = time.monotonic()
            answer = node.ask("GET", target)
            taken.append(1000 * (time.monotonic() - began))
            assert answer.status == 200, answer.body
    before, after = (statistics.median(taken[1:]) for taken in times)
    print(f"{label}: {before:.1f} ms, {after:.1f} ms, ratio {after / before:.2f}; first: {times[1][0]:.0f} ms")


def node_pid(market) -> int:
    return int((market.net / "1/node.pid").read_text().split()[0])


@contextlib.contextmanager
def catalogue(directory: Path, listings: int) -> Iterator[PortalChain]:
    chain = PortalChain(directory, SUPPLIERS)
    chain.start()
    try:
        if not (directory / "listed").exists():
            chain.admit_members()
            each = listings // SUPPLIERS
            chain.members = [copy.copy(supplier) for supplier in chain.members for _ in range(each)]
            for index, member in enumerate(chain.members):
                member.index = index
            chain.copies_per_envelope = min(BATCH, 25 * each)
            draw = random.Random(1)
            chain.list_products([f"{''.join(draw.sample(TOPICS, 4))} {n:07}".encode() for n in range(listings)])
            (directory / "listed").touch()
        await_views(chain.node)
        yield chain
    finally:
        chain.stop()


def measure_catalogue(place: Path, size: int) -> None:
    print(f"A catalogue query at 1,000 and {size:,} listings (target: 3)")
    with catalogue(place / "1000", 1000) as small, catalogue(place / str(size), size) as large:
        processes.wait_until_quiet([node_pid(large)], patience_s=600)
        memory = processes.memory_bytes(node_pid(large))
        for label, query in QUERIES.items():
            target = "/v1/browse?" + query.format(supplier=small.members[0].oid)
            compare_reads(label, (small.node, target), (large.node, target))
        print(f"Memory of the index: {(processes.memory_bytes(node_pid(large)) - memory) / 2**20:.0f} MiB")
        assert large.node.json("/v1/browse?limit=0")["total"] > size


def signed_in(market, who: str) -> Client:
    port = json.loads((market.net / "cluster.json").read_text())["nodes"][0]["http_port"]
    return Client(port, KeyFile(market.net / f"homes/{who}/keys/officer.pem"))


def measure_reports(_: Path, size: int) -> None:
    """`size` is the number of unrelated entries in the larger ledger."""
    print(f"Reports on {size // 100:,} sales, with {size // 10:,} and {size:,} unrelated entries (target: 1.2)")
    with metered_market(voters=1) as small, metered_market(voters=1) as large:
        for market, unrelated in (small, size // 10), (large, size):
            close_month(market, size // 100)
            submit_copies(market, "provider", f"asset --title Other --content {market.file('x')}", [b""] * unrelated)
            await_views(signed_in(market, "regulator"))
        processes.wait_until_quiet([node_pid(large)], patience_s=600)
        for who, path in ("exchange-a", "tax"), ("exchange-a", "market"), ("regulator", "market"):
            sides = [(signed_in(market, who), f"/v1/reports/{path}") for market in (small, large)]
            compare_reads(f"{path}, for {who}", *sides)
            before, after = (node.json(target) for node, target in sides)
            assert all(before.get(name) == after.get(name) for name in ("sellers", "trades", "settled_minor"))


def work_seconds(market, service: Connector | Portal | None = None) -> float:
    """The processor time of the service and the node, without the node's scrub of its old blocks."""
    threads = Path(f"/proc/{node_pid(market)}/task").iterdir()
    own = [thread for thread in threads if (thread / "comm").read_text() != "scrub\n"]
    node = sum(int((thread / "schedstat").read_text().split()[0]) for thread in own) / 1e9
    return node + (processes.cpu_seconds(service.process.pid) if service else 0)


def idle_services(market, contracts: int) -> dict[str, Connector | Portal]:
    """The portal's store is new, so it has no changes to catch up with."""
    seller = Seller(market)
    offer, logs = seller.metered_offer(), seller.folder()
    if contracts:
        ids = run_steps(market, market.deal_steps()[:-1], offer.listing, contracts)
        submit_copies(market, "provider", f"contract terminate {id_text('ct', ids[0])}", ids)
    (logs / "calls.log").touch()
    connector = Connector(seller)
    connector.configure(api_setting(offer.product, logs), log_level="info")
    await_views(signed_in(market, "regulator"))
    return {"Connector": connector, "Portal": Portal(Members(market))}


def measure_idle_services(_: Path, size: int, seconds: int = 60) -> None:
    print(f"The first {seconds} idle seconds without and with {size:,} closed contracts (target: 1.2)")
    with metered_market(voters=1) as small, metered_market(voters=1) as large:
        few, many = idle_services(small, 0), idle_services(large, size)
        with running(few["Portal"]), running(many["Portal"]):  # their scans make the node merge its views
            many["Portal"].await_idle()
            time.sleep(seconds)
            processes.wait_until_quiet([node_pid(large)], patience_s=600, step_s=5)
        for name in few:
            before = work_seconds(small), work_seconds(large)
            with running(few[name]), running(many[name]):
                time.sleep(seconds)
                without, with_many = (
                    work_seconds(small, few[name]) - before[0],
                    work_seconds(large, many[name]) - before[1],
                )
            print(f"{name}: {without:.2f} s, {with_many:.2f} s, ratio {with_many / without:.2f}")


def main() -> None:
    measures = {"catalogue": measure_catalogue, "reports": measure_reports, "idle": measure_idle_services}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", choices=measures, help="take one measurement")
    parser.add_argument("--size", type=int, default=100_000, help="a multiple of 1,000 (default: 100,000)")
    parser.add_argument("--keep", type=Path, help="keep the catalogues in this directory, or use those that are there")
    arguments = parser.parse_args()
    sys.stdout.reconfigure(line_buffering=True)
    with tempfile.TemporaryDirectory(prefix="reads-") as name:
        for measure in [measures[arguments.only]] if arguments.only else measures.values():
            measure((arguments.keep or Path(name)).resolve(), arguments.size)


if __name__ == "__main__":
    main()
