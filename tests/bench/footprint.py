"""Measures the disk space of each kind of record: /usr/bin/python3 tests/bench/footprint.py [--help].

Requires `scripts/setup bench` and `scripts/build optimised circula`. tests/bench/README.md has the method.
"""
import argparse
import json
import os
import random
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "scripts"))
from benchmark.client import Connection, Endpoint, Member, field, leaf_hash  # noqa: E402

ASSET_REGISTER, RIGHTS, CONTRACT, DELIVERY, ACCEPTANCE, SETTLE = 6, 11, 17, 20, 22, 23
PRICE_MINOR = 10_00
STORES = ("chain", "state", "index", "views")
WORDS = "公交 天气 电力 港口 物流 医疗 金融 旅游 农业 企业 水务 税务 停车 教育 环保 航运".split()


def digest() -> bytes:
    return field(1, 1) + field(3, os.urandom(32))


class Market:
    """A chain in which the provider has a title, and a standing offer whose revenue it shares with another vendor."""

    def __init__(self, program: str, place: Path) -> None:
        self.program, self.place = program, place
        self.batch = 100
        self.run("provider", "up", "--dir", str(place), "--voters", "1", "--learners", "0")
        port = json.loads((place / "cluster.json").read_text())["nodes"][0]["http_port"]
        self.node = Connection(Endpoint(port))
        self.seller, self.buyer = (Member(place / "homes" / name, "cdo", port) for name in ("provider", "buyer"))
        self.finance = Member(place / "homes/buyer", "finance", port)
        self.registrar = Member(place / "homes/registrar", "officer", port)

    def run(self, who: str, *words: str) -> str:
        home = {**os.environ, "HOME": f"{self.place}-home", "CIRCULA_LANG": "en"}
        context = [] if words[0] in ("up", "down") else ["--ctx", who, "--yes"]
        done = subprocess.run([self.program, *words, *context], env=home, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise RuntimeError(f"{' '.join(words)}: {done.stderr}")
        return done.stdout + done.stderr

    def stop(self) -> None:
        self.run("provider", "down", "--dir", str(self.place))

    def offer(self, title: str) -> tuple[bytes, bytes]:
        """The ids of the asset and the listing."""
        file = self.place / "goods.csv"
        file.write_bytes(os.urandom(16).hex().encode())
        terms = "--price 10.00 --share @vendor-b=30% --buy-now --exchange @exchange-a"
        said = self.run(
            "provider", "sell", str(file), "--title", title, *terms.split(), "--with", "registrar,exchange-a,vendor-b"
        )
        ids = (re.findall(rf"\b{prefix}-\w{{26}}", said)[-1] for prefix in ("as", "ls"))
        asset, listing = (
            self.ask(f"/v1/subjects/{kind}/{id}")["subject"] for kind, id in zip(("asset", "listing"), ids)
        )
        return bytes.fromhex(asset.partition("/")[2]), bytes.fromhex(listing.partition("/")[2])

    def ask(self, path: str, body: bytes | None = None) -> Any:
        while (response := self.node.send(path, body)).status in (429, 503):
            time.sleep(0.02)
        return response.json()

    def submit(self, signers: Sequence[Member], kind: int, bodies: Iterable[bytes], version: int = 1) -> list[bytes]:
        """Returns the ids of the records' objects."""
        author, *others = signers
        records = [author.record(field(9, kind) + field(10, version) + field(11, body), others) for body in bodies]
        for first in range(0, len(records), self.batch):
            answer = self.ask(
                "/v1/records?timeout_ms=60000", author.envelope(records[first : first + self.batch], others)
            )
            if any(outcome["code"] != "E_OK" for outcome in answer["records"]):
                raise RuntimeError(f"a record failed: {json.dumps(answer)[:600]}")
        return [leaf_hash(record)[:16] for record in records]

    def registrations(self) -> Callable[[int], object]:
        draw = random.Random(1)

        def registration() -> bytes:
            title = f"{''.join(draw.sample(WORDS, 3))} {draw.randrange(10**6)}".encode()
            kind = field(1, 2) + field(2, 2) + field(3, title) + field(7, 1) + field(8, 1) + field(14, 1)
            return field(1, kind + field(16, digest()) + field(18, bytes([1, 2, 3])))

        return lambda count: self.submit([self.seller], ASSET_REGISTER, (registration() for _ in range(count)))

    def transfers(self) -> Callable[[int], object]:
        """Each sells a millionth of the right to operate."""
        asset, _ = self.offer("Shares")
        parties = field(3, self.seller.oid.encode()) + field(4, field(1, self.buyer.oid.encode()) + field(2, 1))
        body = field(1, field(1, asset) + field(2, 3) + parties + field(5, 1) + field(7, 1_00) + field(8, b"CNY"))
        return lambda count: self.submit([self.seller, self.buyer, self.registrar], RIGHTS, [body] * count)

    def sales(self) -> Callable[[int], object]:
        """Each is 5 records: the purchase, the start and the end of its delivery, its acceptance and its settlement."""
        _, listing = self.offer("Goods")
        deposit = f"@buyer --exchange @exchange-a --amount 9000000.00 --reference {listing.hex()[:12]}"
        self.run("bank", "submit", "funds-in", *deposit.split(), "--value-date", time.strftime("%Y-%m-%d"))
        terms = field(2, 1) + field(3, 1) + field(4, 1) + field(5, b"research") + field(6, PRICE_MINOR)
        start = field(3, field(1, 1) + field(2, 1) + field(3, b"out") + field(4, b"in"))

        def sell(count: int) -> None:
            ids = self.submit([self.buyer, self.finance], CONTRACT, [field(1, field(1, listing) + terms)] * count, 2)
            deals = [field(1, id) + field(2, 1) for id in ids]
            self.submit([self.seller], DELIVERY, (deal + start for deal in deals))
            self.submit([self.seller], DELIVERY, (deal + field(5, field(1, digest())) for deal in deals))
            self.submit([self.buyer], ACCEPTANCE, (deal + field(4, field(1, 1_000_000)) for deal in deals))
            self.submit([self.seller], SETTLE, (deal + field(3, PRICE_MINOR) + field(5, digest()) for deal in deals))

        return sell

    def stored_bytes(self) -> dict[str, int]:
        """Stops the node, which then writes what it holds in memory."""
        self.stop()
        return {store: sum(file.stat().st_size for file in (self.place / "1" / store).iterdir()) for store in STORES}


KINDS = {"Registration": Market.registrations, "Transfer": Market.transfers, "Sale": Market.sales}


def measure(program: str, place: Path, kind: str, count: int, batch: int) -> list[float]:
    """The bytes that each item adds to each store, when `batch` records share an envelope."""
    market = Market(program, place)
    try:
        make = KINDS[kind](market)
        market.batch = batch
        before = market.stored_bytes()
        market.run("provider", "up", "--dir", str(place))
        market.node.close()
        for _ in range(count // 100):
            make(100)
        market.ask("/v1/titles?limit=1")  # the views have everything
        after = market.stored_bytes()
    finally:
        market.stop()
    return [(after[store] - before[store]) / count for store in STORES]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binary", default=str(ROOT / "build/optimised/bin/circula"), help="the program to measure")
    parser.add_argument("--count", type=int, default=20_000, help="of each kind; a tenth are sent singly")
    arguments = parser.parse_args()
    print(f"| Bytes | {' | '.join(f'`{store}/`' for store in STORES)} | Total |")
    print("|---" + "|--:" * (len(STORES) + 1) + "|")
    for kind in KINDS:
        for name, batch, count in (kind, 100, arguments.count), (f"{kind}, signed singly", 1, arguments.count // 10):
            with tempfile.TemporaryDirectory(prefix="footprint-") as place:
                stores = measure(arguments.binary, Path(place, "chain"), kind, count, batch)
            cells = (f"{value:,.0f}" for value in (*stores, sum(stores)))
            print(f"| {name} | {' | '.join(cells)} |", flush=True)


if __name__ == "__main__":
    main()
