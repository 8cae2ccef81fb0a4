"""Clients that send the most expensive requests that they can, as fast as they can, and ignore Retry-After."""
import collections
import contextlib
import itertools
import json
import multiprocessing
import os
import threading
from collections.abc import Callable, Iterator
from typing import NamedTuple

from benchmark.client import Connection, Endpoint, Member
from benchmark.lineage import PRODUCT, CostlyVersion

ENVELOPE_BYTES_MAX = 1024 * 1024
ENVELOPE_RECORDS_MAX = 4096
DRY_RUN_RECORDS_MAX = 64
REQUEST_BYTES_MAX = 1536 * 1024
IMPORT_ROWS_MAX = 500
BATCH_PROOFS_MAX = 100
STRANGER = "127.0.0.2"

# Sends a request, and returns the status of the response; 0 if the node closed the connection.
Send = Callable[[str, bytes | None], int]


class Abuse(NamedTuple):
    endpoint: Endpoint
    connections: int
    run: Callable[[Send], None]  # never returns


def submit_forever(send: Send, member: Member, make: Callable[[int], list[bytes]], halves: bool = False) -> None:
    """Starts with full envelopes. With `halves`, halves them until the first one is admitted."""
    count = min(ENVELOPE_RECORDS_MAX, (ENVELOPE_BYTES_MAX - 128) // (len(make(1)[0]) + 4))
    while True:
        envelope = member.envelope(make(count))
        while send("/v1/records?wait=pending", envelope) not in (201, 202):
            if halves and count > 1:
                count //= 2
                envelope = member.envelope(make(count))
        halves = False


def repeat(path: str, *bodies: bytes) -> Callable[[Send], None]:
    def run(send: Send) -> None:
        for body in itertools.cycle(bodies or [None]):
            send(path, body)

    return run


def costly_records(maker: Member, version: CostlyVersion, halves: bool) -> Abuse:
    return Abuse(
        Endpoint(maker.port), 1, lambda send: submit_forever(send, maker, lambda n: version.records(maker, n), halves)
    )


def successful_records(maker: Member, version: CostlyVersion) -> Abuse:
    def make(count: int) -> list[bytes]:
        return maker.records(PRODUCT, version.registration, count)

    return Abuse(Endpoint(maker.port), 1, lambda send: submit_forever(send, maker, make, halves=True))


def dry_runs(maker: Member, version: CostlyVersion) -> Abuse:
    envelope = maker.envelope(version.records(maker, DRY_RUN_RECORDS_MAX))
    return Abuse(Endpoint(maker.port, source=STRANGER), 2, repeat("/v1/dryrun", envelope))


def random_bytes(member: Member) -> Abuse:
    def make(count: int) -> list[bytes]:
        return [member.records(PRODUCT, os.urandom(32_600))[0] for _ in range(count)]

    return Abuse(Endpoint(member.port), 1, lambda send: submit_forever(send, member, make))


def import_plans(member: Member) -> Abuse:
    def request(rows: int, column: str, cell: str) -> bytes:
        table = [{"row": row, "cells": {column: cell}} for row in range(rows)]
        return json.dumps({"kind": "products", "rows": table}, ensure_ascii=False).encode()

    pairs = (REQUEST_BYTES_MAX - 100) // 4
    items = (REQUEST_BYTES_MAX // IMPORT_ROWS_MAX - 50) // 2
    marks = request(1, "title", "a" + "\u0301" * pairs + "\u0316" * pairs)
    lists = request(IMPORT_ROWS_MAX, "modes", "a;" * items)
    return Abuse(member.open_session(), 2, repeat("/v1/imports/plan", marks, lists))


def task_lists(port: int) -> Abuse:
    return Abuse(Endpoint(port, source=STRANGER), 48, repeat("/v1/tasks?limit=1000"))


def proof_batches(port: int) -> Abuse:
    """Of absent subjects, which lie all over the state tree."""
    keys = ",".join(f"asset/{os.urandom(16).hex()}" for _ in range(BATCH_PROOFS_MAX))
    return Abuse(Endpoint(port, source=STRANGER), 48, repeat(f"/v1/proofs?subjects={keys}"))


@contextlib.contextmanager
def running(abuse: Abuse) -> Iterator[collections.Counter[int]]:
    """Runs the abuse in a process of its own. Afterwards, the counter has the number of responses with each status."""
    forking = multiprocessing.get_context("fork")
    ours, theirs = forking.Pipe()
    statuses: list[int] = []

    def use_connection() -> None:
        connection = Connection(abuse.endpoint)

        def send(path: str, body: bytes | None) -> int:
            status = 0
            with contextlib.suppress(OSError):
                status = connection.send(path, body).status
            statuses.append(status)
            return status

        abuse.run(send)

    def serve() -> None:
        ours.close()
        threads = [threading.Thread(target=use_connection, daemon=True) for _ in range(abuse.connections)]
        for thread in threads:
            thread.start()
        theirs.recv()
        if all(thread.is_alive() for thread in threads):
            theirs.send(collections.Counter(statuses))

    counts: collections.Counter[int] = collections.Counter()
    process = forking.Process(target=serve)
    process.start()
    theirs.close()
    try:
        yield counts
        ours.send(None)
        counts.update(ours.recv())
    finally:
        process.kill()
        process.join()
