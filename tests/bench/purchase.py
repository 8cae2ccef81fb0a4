"""Measures the time from `circula buy` to the saved file, with four voters: python3 tests/bench/purchase.py [--help].

Requires `scripts/build optimised circula`. The servers and clients share this machine.
"""
import argparse
import time
from concurrent.futures import ThreadPoolExecutor

from connector import running, spread  # first: it extends sys.path
from connector_market import Connector, Seller
from metered_market import metered_market

BUYERS = 8
IDLE_SECONDS = 5  # so that each purchase finds the connector resting


def offered(seller: Seller, connector: Connector | None) -> str:
    """Returns the listing. Without a connector, its contracts stay open."""
    offer = seller.offer()
    if connector:
        connector.publish(seller.file("buses.csv", b"route,stop\n"), offer.product)
    seller.market.agree(["provider", "exchange-a"], "listing", "offer", offer.listing)
    return offer.listing


def measure(seller: Seller, connector: Connector, listings: list[str]) -> str:
    seconds = []
    with running(connector):
        for listing in listings:
            time.sleep(IDLE_SECONDS)
            began = time.monotonic()
            bought = seller.market.run("buyer", "buy", listing, "--purpose", "research", "-o", seller.folder(), "--yes")
            seconds.append(time.monotonic() - began)
            assert bought["download"]["file"]
    return spread(seconds, 1)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--open", type=int, default=5000, help="the seller's undelivered contracts (default: 5,000)")
    parser.add_argument("--rounds", type=int, default=3, help="purchases in each measurement (default: 3)")
    arguments = parser.parse_args()
    with metered_market(voters=4) as market:
        market.deposit("10000000.00")
        seller = Seller(market)
        connector = Connector(seller)
        listings = [offered(seller, connector) for _ in range(2 * arguments.rounds)]
        print(f"Without open contracts (target 10): {measure(seller, connector, listings[::2])}", flush=True)
        words = "contract", "buy", offered(seller, None), "--purpose", "research", "--again"
        with ThreadPoolExecutor(BUYERS) as pool:
            list(pool.map(lambda _: market.submit("buyer", *words), range(arguments.open)))
        print(f"With {arguments.open:,} open contracts (target 10): {measure(seller, connector, listings[1::2])}")


if __name__ == "__main__":
    main()
