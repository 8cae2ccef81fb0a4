"""Measures the connector beside one nginx worker: python3 tests/bench/connector.py [--help].

Requires `scripts/setup bench` and `scripts/build optimised circula`. The servers and clients share this machine.
"""
import argparse
import contextlib
import os
import re
import statistics
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
os.environ.setdefault("CIRCULA_BINARY", str(ROOT / "build/optimised/bin/circula"))
sys.path.insert(0, str(ROOT / "tests/e2e"))
import connector_market as market  # noqa: E402
from connector_market import Connector, Offer, Seller, await_value, is_listening, tool  # noqa: E402
from reverse_proxy import free_port, nginx, replaced  # noqa: E402

MIB = 1 << 20
CIPHER = "TLS_AES_128_GCM_SHA256"
DOWNLOADS, DEALS = 100, 7  # a deal can have 16
CONNECTIONS = 32


def spread(values: list[float], digits: int = 0) -> str:
    low, median, high = (f"{value:,.{digits}f}" for value in (min(values), statistics.median(values), max(values)))
    return f"{median} ({low} to {high})"


def compare(label: str, rounds: int, ours: Callable[[], float], theirs: Callable[[], float]) -> None:
    """After a warm-up, the two take turns at going first."""
    rates: dict[Callable[[], float], list[float]] = {ours: [], theirs: []}
    for measure in rates:
        measure()
    for n in range(rounds):
        for measure in (theirs, ours) if n % 2 else (ours, theirs):
            rates[measure].append(measure())
    ratios = [our / their for our, their in zip(rates[ours], rates[theirs])]
    print(f"{label}: connector {spread(rates[ours])}, nginx {spread(rates[theirs])}, ratio {spread(ratios, 2)}")


@contextlib.contextmanager
def running(connector: Connector) -> Iterator[None]:
    try:
        connector.start()
        yield
    finally:
        connector.kill()


def download_rate(url: str, size: int, *options: object) -> float:
    fixed = f"curl -sSf --http1.1 --tlsv1.3 --tls13-ciphers {CIPHER} -o /dev/null".split()
    received, seconds = tool(*fixed, "-w", "%{size_download} %{time_total}", *options, url).split()
    assert int(received) == size
    return size / MIB / float(seconds)


def peak_megabytes(connector: Connector, tokens: list[str], name: str, size: int) -> float:
    """All downloads are open at once, and advance in turn."""
    downloads = [connector.begin_download(tokens[n % len(tokens)], name) for n in range(DOWNLOADS)]
    assert {download.status for download in downloads} == {200}
    for _ in range(min(size // MIB // 2, 32)):
        assert all(len(download.read(MIB)) == MIB for download in downloads)
    assert connector.process and connector.metric("downloads") == DOWNLOADS, "the file is too small"
    status = Path(f"/proc/{connector.process.pid}/status").read_text()
    for download in downloads:
        download.close()
    await_value(lambda: connector.metric("downloads"), 0)
    return int(status.split("VmHWM:")[1].split()[0]) * 1024 / 1e6


def seconds_to_cut(seller: Seller, connector: Connector, offer: Offer, token: str, name: str) -> float:
    """From the start of the regulator's command. Rounds start just after a refresh, which is the worst case."""
    download = connector.begin_download(token, name)
    assert download.status == 200
    began = time.monotonic()
    order = seller.freeze(offer.product)
    market.await_reset(download)
    seconds = time.monotonic() - began
    seller.unfreeze(order)
    await_value(lambda: status_of(connector, token, name), 200)
    return seconds


def status_of(connector: Connector, token: str, name: str) -> int:
    with connector.begin_download(token, name) as download:
        return download.status


def nginx_site(connector: Connector, port: int, root: Path) -> str:
    """With the connector's host and certificate."""
    keys = f"ssl_certificate {connector.certificate}; ssl_certificate_key {connector.home}/key.pem;"
    tls = f" ssl; ssl_protocols TLSv1.3; {keys}" if connector.certificate else ";"
    return f"sendfile on; tcp_nopush on; autoindex on; server {{ listen {connector.host}:{port}{tls} root {root}; }}"


def measure_files(seller: Seller, file: Path, tls: bool, rounds: int) -> None:
    connector, offer, port, size = Connector(seller, tls), seller.offer(), free_port(), file.stat().st_size
    connector.publish(file, offer.product)
    tokens = [seller.token(seller.contract(offer)) for _ in range(DEALS)]
    label = "with TLS" if tls else "without TLS"
    with running(connector), nginx(seller.folder(), nginx_site(connector, port, file.parent)):
        for token in tokens:
            await_value(lambda: status_of(connector, token, file.name), 200)
        options = ["-H", f"Authorization: Bearer {tokens[0]}", *(["--cacert", connector.certificate] if tls else [])]
        theirs = f"{connector.origin.rpartition(':')[0]}:{port}/{file.name}"
        compare(
            f"{size // MIB:,} MiB {label}, MiB/s",
            rounds,
            lambda: download_rate(f"{connector.origin}/v1/files/1/{file.name}", size, *options),
            lambda: download_rate(theirs, size, *options),
        )
        await_value(lambda: connector.metric("downloads"), 0)
        peak = peak_megabytes(connector, tokens, file.name, size)
        print(f"Peak resident memory with {DOWNLOADS} downloads {label}: {peak:.0f} MB")
        cuts = [seconds_to_cut(seller, connector, offer, tokens[0], file.name) for _ in range(rounds + 1)]
        print(f"Seconds from a freeze to the end of a download {label}: {spread(cuts[1:], 1)}")


def call_rate(port: int, token: str, seconds: int) -> float:
    load = f"wrk -t1 -c{CONNECTIONS} -d{seconds}s http://127.0.0.1:{port}/now".split()
    report = tool(*load, "-H", f"Authorization: Bearer {token}")
    assert "Non-2xx" not in report and "Socket errors" not in report, report
    return float(report.split("Requests/sec:")[1].split()[0])


def measure_calls(seller: Seller, rounds: int, seconds: int) -> None:
    """A metered contract. Both gateways log each call, and keep their connections to the same API, another nginx."""
    connector, offer, logs = Connector(seller), seller.metered_offer(), seller.folder()
    contract = seller.contract(offer, "--monthly", "2026-03", budget="1000000.00")
    token, (api_port, our_port, their_port) = seller.token(contract), (free_port() for _ in range(3))
    (logs / "calls.log").touch()
    connector.configure(market.api_setting(offer.product, logs))

    def site(port: int, log_directory: Path) -> str:
        guide = market.gateway_site(connector, offer.product, port, api_port, log_directory)
        pooled = 'proxy_http_version 1.1; proxy_set_header Connection ""; proxy_pass http://api;'
        upstream = f"upstream api {{ server 127.0.0.1:{api_port}; keepalive 64; }}\n"
        return upstream + replaced(guide, (f"proxy_pass http://127.0.0.1:{api_port};", pooled))

    constants = f"set $circula_contract {contract}; set $circula_time $time_iso8601;"
    plain = replaced(site(their_port, seller.folder()), ("auth_request /.circula/authorize;", constants))
    with (
        running(connector),
        nginx(seller.folder(), f"server {{ listen 127.0.0.1:{api_port}; return 200 '{{\"celsius\":21}}'; }}"),
        nginx(seller.folder(), site(our_port, logs)),
        nginx(seller.folder(), re.sub(r"auth_request_set .*", "", plain)),
    ):
        for port in api_port, our_port, their_port:
            await_value(lambda: is_listening(port) and market.ask(port, "/now", token).status, 200)
        compare(
            f"Calls per second from {CONNECTIONS} connections",
            rounds,
            lambda: call_rate(our_port, token, seconds),
            lambda: call_rate(their_port, token, seconds),
        )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--mib", type=int, default=1024, help="size of the file, at least 32 (default: 1024)")
    parser.add_argument("--rounds", type=int, default=5, help="rounds of each measurement (default: 5)")
    parser.add_argument("--seconds", type=int, default=5, help="length of a round of calls (default: 5)")
    parser.add_argument("--only", choices=["files", "calls"], help="run one of the benchmarks")
    arguments = parser.parse_args()
    print(f"{os.environ['CIRCULA_BINARY']} on {os.cpu_count()} cores. Median (range) of {arguments.rounds} rounds.")
    with market.selling() as seller:
        if arguments.only != "calls":
            file = seller.folder() / "data.bin"
            with open(file, "wb") as output:
                output.writelines(os.urandom(MIB) for _ in range(arguments.mib))
                os.fsync(output.fileno())
            for tls in False, True:
                measure_files(seller, file, tls, arguments.rounds)
        if arguments.only != "files":
            measure_calls(seller, arguments.rounds, arguments.seconds)


if __name__ == "__main__":
    main()
