"""Measures folders and hosted uploads against their targets: python3 tests/bench/folders.py [--help].

Requires `scripts/setup bench` and `scripts/build optimised circula`. The servers and clients share this machine.
"""
import argparse
import contextlib
import os
import shutil
import statistics
import time
from collections.abc import Iterator
from pathlib import Path

from connector import MIB, compare, download_rate, market, nginx_site, running, spread  # first: it extends sys.path
from connector_market import Connector, Seller, await_value, tool
from folder_market import Reader, rclone_source
from one_node import circula
from reverse_proxy import free_port, nginx

SETTLING_SECONDS = 2  # `publish` does not cache the digest of a newer file
REFRESH_SECONDS = 6  # until a running connector serves a new revision
SMALL_BYTES = 4096
Cost = tuple[float, float]  # seconds, and peak megabytes


def cost_of(home: Path, *words: object) -> Cost:
    """GNU time reports the peak, because a child of Python inherits its parent's."""
    report, began = home / "peak", time.monotonic()
    tool("time", "-f", "%M", "-o", report, circula, *words, "--home", home, "--json", "--quiet")
    return time.monotonic() - began, int(report.read_text()) * 1024 / 1e6


def megabytes(connector: Connector, field: str) -> float:
    assert connector.process
    return int(Path(f"/proc/{connector.process.pid}/status").read_text().split(f"{field}:")[1].split()[0]) * 1024 / 1e6


def file_name(n: int) -> str:
    return f"{n // 100}/{n}.bin"


def write_random(file: Path, size: int) -> None:
    file.parent.mkdir(exist_ok=True)
    with open(file, "wb") as output:
        output.writelines(os.urandom(min(MIB, size - at)) for at in range(0, size, MIB))


class Sale:
    """A new connector and a folder of random files, under a standalone licence, which reads every revision."""

    def __init__(self, seller: Seller, files: int, file_bytes: int, tls: bool = False) -> None:
        self.seller, self.connector, self.source = seller, Connector(seller, tls), seller.folder()
        self.asset, self.file_bytes, self.copy = seller.asset(), file_bytes, seller.folder()
        self.licence = seller.license(self.asset)
        for n in range(files):
            write_random(self.source / file_name(n), file_bytes)
        os.sync()
        time.sleep(SETTLING_SECONDS)

    def change_one_file(self) -> None:
        write_random(self.source / file_name(0), self.file_bytes)

    def publish(self) -> Cost:
        return cost_of(self.connector.home, "connector", "publish", self.source, "--for", self.asset)

    def download(self) -> Cost:
        words = "download", self.licence, "-o", self.copy, "--connector", self.connector.origin
        return cost_of(self.seller.homes / "buyer", *words)

    def link(self) -> str:
        token = self.seller.token(self.licence, scope="link")
        return f"{self.connector.origin}/v1/folder-links/{token}/1/"

    @contextlib.contextmanager
    def beside_nginx(self) -> Iterator[str]:
        """Yields nginx's URL of the same folder."""
        self.publish()
        port, connector = free_port(), self.connector
        with running(connector), nginx(self.seller.folder(), nginx_site(connector, port, self.source)):
            yield f"{connector.origin.rpartition(':')[0]}:{port}/"

    def __enter__(self) -> "Sale":
        return self

    def __exit__(self, *_: object) -> None:
        for directory in self.source, self.copy, self.connector.home:
            shutil.rmtree(directory)


def measure_large_file(seller: Seller, size: int, rounds: int) -> None:
    for tls in False, True:
        with Sale(seller, 1, size, tls) as sale, sale.beside_nginx() as theirs:
            options, ours = ["--cacert", sale.connector.certificate] if tls else [], sale.link()
            compare(
                f"A file of {size // MIB:,} MiB in a folder {'with' if tls else 'without'} TLS, MiB/s (target 0.8)",
                rounds,
                lambda: download_rate(ours + file_name(0), size, *options),
                lambda: download_rate(theirs + file_name(0), size, *options),
            )


def measure_small_files(seller: Seller, files: int, rounds: int) -> None:
    def rate(url: str) -> float:
        copy, began = seller.folder(), time.monotonic()
        tool("rclone", "sync", *rclone_source(url), copy)
        seconds = time.monotonic() - began
        assert len(list(copy.glob("*/*"))) == files
        shutil.rmtree(copy)
        return files / seconds

    with Sale(seller, files, SMALL_BYTES) as sale, sale.beside_nginx() as theirs:
        label, ours = f"{files:,} files of {SMALL_BYTES:,} bytes with rclone, files/s (target 0.5)", sale.link()
        compare(label, rounds, lambda: rate(ours), lambda: rate(theirs))


def measure_change(seller: Seller, files: int, size: int, rounds: int) -> None:
    with Sale(seller, files, size // files) as sale:
        (first, _), later = sale.publish(), []
        for _ in range(rounds):
            sale.change_one_file()
            later.append(sale.publish()[0])
    ratios = spread([seconds / first for seconds in later], 3)
    print(f"Seconds to publish {files:,} files, {size // MIB:,} MiB: {first:.1f} at first,", end=" ")
    print(f"{spread(later, 2)} with 1 changed file, ratio {ratios} (target 0.1)")


def measure_upload(seller: Seller, size: int) -> None:
    host, product, file = (
        Connector(seller, owner="exchange-a"),
        seller.product(seller.asset()),
        seller.folder() / "a.bin",
    )
    host.configure("[hosting]", "enabled = true")
    write_random(file, size)
    with running(host):
        await_value(lambda: host.get("/readyz").status, 200)
        idle = megabytes(host, "VmRSS")
        words = "connector", "publish", file, "--for", product, "--to", host.origin
        seconds, client = cost_of(seller.homes / "provider", *words)
        growth = megabytes(host, "VmHWM") - idle
    print(f"Upload of {size // MIB:,} MiB in {seconds:.1f} s: the connector peaks at {growth:.0f} MB", end=" ")
    print(f"above its idle {idle:.0f} MB (target 200), and the command at {client:.0f} MB")
    for directory in host.home, file.parent:
        shutil.rmtree(directory)


def costs_at(seller: Seller, files: int, revisions: int, rounds: int) -> dict[str, Cost]:
    """The median of each operation on a folder of this size. Each round has a new copy, backup and connector."""
    costs: dict[str, list[Cost]] = {}
    with Sale(seller, files, SMALL_BYTES) as sale:
        costs["first publish"], home = [sale.publish()], sale.connector.home
        for _ in range(revisions - 1):
            sale.change_one_file()
            sale.publish()
        for _ in range(rounds):
            sale.change_one_file()
            found, backup = {"next publish": sale.publish()}, seller.folder()
            shutil.rmtree(sale.copy)
            with running(sale.connector):
                found["download"] = sale.download()
                found["connector during the download"] = found["download"][0], megabytes(sale.connector, "VmHWM")
                sale.change_one_file()
                sale.publish()
                time.sleep(REFRESH_SECONDS)
                found["next download"] = sale.download()
            found["verify"] = cost_of(seller.homes / "buyer", "verify", sale.copy)
            found["backup"] = cost_of(home, "connector", "backup", backup)
            shutil.rmtree(backup)
            for name, cost in found.items():
                costs.setdefault(name, []).append(cost)
        costs["prune"] = [cost_of(home, "connector", "prune", "--for", sale.asset, "--before", revisions + 2 * rounds)]
    return {name: tuple(map(statistics.median, zip(*values))) for name, values in costs.items()}


def measure_growth(seller: Seller, files: int, revisions: int, rounds: int) -> None:
    for unit, count, sizes in (
        ("files", files, [(files // 10, 1), (files, 1)]),
        ("revisions", revisions, [(10, revisions // 10), (10, revisions)]),
    ):
        small, large = (costs_at(seller, *size, rounds) for size in sizes)
        print(f"From {count // 10:,} to {count:,} {unit} (target: at most 12 times):")
        for name in small:
            (seconds, peak), (more_seconds, more_peak) = small[name], large[name]
            print(f"  {name}: {seconds:.2f} to {more_seconds:.2f} s, {more_seconds / seconds:.1f} times;", end=" ")
            print(f"{peak:.0f} to {more_peak:.0f} MB, {more_peak / peak:.1f} times")


def measure_delay(seller: Seller, rounds: int) -> None:
    """From the start of the command. Each round starts just after a refresh, which is the worst case."""
    connector, offer, file = Connector(seller), seller.offer(unit="month"), seller.file("a.csv", b"0")
    connector.publish(file.parent, offer.product)
    contract = seller.contract(offer, *market.ONE_MILESTONE, "--instalment", "100@2026-04-20", quantity=2)
    seller.fund(contract, 2)
    reader, delays = Reader(connector, seller.token(contract)), []
    with running(connector):
        reader.await_revisions(1, 1)
        for n in range(2, rounds + 3):
            file.write_text(str(n))
            began = time.monotonic()
            connector.publish(file.parent, offer.product)
            reader.await_revisions(1, n)
            delays.append(time.monotonic() - began)
    print(f"Seconds until a subscriber reads a revision (target 10): {delays[0]:.1f} for a period's first,", end=" ")
    print(f"{spread(delays[1:], 1)} for later ones")


def main() -> None:
    benchmarks = {
        "large": lambda: measure_large_file(seller, arguments.mib * MIB, arguments.rounds),
        "small": lambda: measure_small_files(seller, arguments.files, arguments.rounds),
        "change": lambda: measure_change(seller, arguments.files, 2 * arguments.mib * MIB, arguments.rounds),
        "upload": lambda: measure_upload(seller, 2 * arguments.mib * MIB),
        "growth": lambda: measure_growth(seller, arguments.files, arguments.revisions, arguments.rounds),
        "delay": lambda: measure_delay(seller, arguments.rounds),
    }
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--mib", type=int, default=1024, help="size of the download, half the upload's (default: 1024)")
    parser.add_argument("--files", type=int, default=10_000, help="files in the largest folder (default: 10,000)")
    parser.add_argument("--revisions", type=int, default=1000, help="revisions of the oldest folder (default: 1,000)")
    parser.add_argument("--rounds", type=int, default=3, help="rounds of each measurement (default: 3)")
    parser.add_argument("--only", choices=benchmarks, nargs="+", default=list(benchmarks), help="run only these")
    arguments = parser.parse_args()
    print(f"{circula} on {os.cpu_count()} cores. Median (range) of {arguments.rounds} rounds.")
    with market.selling() as seller:
        for name in arguments.only:
            benchmarks[name]()


if __name__ == "__main__":
    main()
