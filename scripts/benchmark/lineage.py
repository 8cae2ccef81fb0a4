"""Builds a product with the largest lineage that still permits another version."""
import time
from collections.abc import Sequence
from typing import NamedTuple

from benchmark.client import Connection, Endpoint, Member, field, leaf_hash

PRODUCT = 14
BASIS_RIGHT, BASIS_OWN = 1, 3
INPUTS_MAX = 16
SHARED_TITLES = 223  # with their asset and the 15 + 1 + 16 products above them, 256 upstream titles


class CostlyVersion(NamedTuple):
    """A record that runs the whole rule, and then fails on a stale expectation. It can therefore be repeated."""

    body: bytes
    expectation: bytes
    registration: bytes  # of another product with the same inputs, which succeeds

    def records(self, maker: Member, count: int) -> list[bytes]:
        return maker.records(PRODUCT, self.body, count, self.expectation)


def describe(inputs: Sequence[bytes], basis: int = BASIS_OWN) -> bytes:
    """A ProductDescription. Own inputs are the first versions of products; the others are assets."""
    use = field(2, int(basis == BASIS_OWN)) + field(3, basis) + field(4, 1)
    listed = b"".join(field(3, field(1, title) + use) for title in sorted(inputs))
    process = field(4, field(1, 1) + field(3, bytes(range(32))))
    return field(1, 1) + field(2, b"Layer") + listed + process + field(6, 2) + field(7, 1) + field(8, 1)


def execute(maker: Member, bodies: Sequence[bytes]) -> list[bytes]:
    """Submits records that must succeed, within the maker's budget. Returns the ids of their objects."""
    node = Connection(Endpoint(maker.port))
    records = [maker.records(PRODUCT, body)[0] for body in bodies]
    done, batch = 0, 16
    while done < len(records):
        response = node.send("/v1/records?timeout_ms=60000", maker.envelope(records[done : done + batch]))
        if response.status == 429:
            time.sleep(response.retry_after_s)
            continue
        for outcome in response.json()["records"]:
            if outcome["code"] != "E_OK":
                raise RuntimeError(f"cannot build the product: {outcome}")
        done += batch
    return [leaf_hash(record)[:16] for record in records]


def build(maker: Member, asset: bytes, versions: int) -> CostlyVersion:
    def register(descriptions: Sequence[bytes]) -> list[bytes]:
        return execute(maker, [field(1, field(1, description)) for description in descriptions])

    layer = register([describe([asset], BASIS_RIGHT)] * SHARED_TITLES)
    layer = register([describe(layer[first::15]) for first in range(15)])
    layer = register([describe(layer)])
    # Each of these inputs has 240 ancestors of its own to check.
    description = describe(register([describe(layer)] * INPUTS_MAX))
    [product] = register([description])

    def version(number: int) -> bytes:
        return field(2, field(1, product) + field(2, number) + field(3, description))

    execute(maker, [version(number) for number in range(2, versions + 1)])
    stale = field(1, f"product/{product.hex()}".encode()) + field(2, 1)
    return CostlyVersion(version(versions + 1), stale, field(1, field(1, description)))
