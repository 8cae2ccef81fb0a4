"""Times a month end on three voters: python3 tests/bench/metered_month.py [CONTRACTS].

Requires `scripts/build optimised circula`. Creating the contracts and the log is not timed.
"""
import base64
import hashlib
import json
import os
import re
import sys
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
os.environ.setdefault("CIRCULA_BINARY", str(ROOT / "build/optimised/bin/circula"))
sys.path.insert(0, str(ROOT / "tests/e2e"))
from api_client import Client, KeyFile  # noqa: E402
from metered_market import metered_market  # noqa: E402

CALLS, BILL_MINOR, BATCH = 200, 680, 250
CROCKFORD = bytes.maketrans(b"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567", b"0123456789abcdefghjkmnpqrstvwxyz")


def id_text(prefix, id):
    return f"{prefix}-{base64.b32encode(id).translate(CROCKFORD)[:26].decode()}"


def merkle_root(leaves):
    if len(leaves) == 1:
        return leaves[0]
    half = 1 << (len(leaves) - 1).bit_length() - 1
    return hashlib.sha256(b"\1" + merkle_root(leaves[:half]) + merkle_root(leaves[half:])).digest()


def field(number, value):
    """A length-delimited Protobuf field below 16 KiB."""
    size = len(value)
    return bytes([number << 3 | 2, *([size] if size < 128 else [size & 127 | 128, size >> 7])]) + value


def submit(market, draft, records):
    keys = {key.public: key for key in map(KeyFile, market.net.glob("homes/*/keys/*.pem"))}
    ids = [hashlib.sha256(b"\0" + record).digest() for record in records]
    statement = b"circula/v1/envelope\n" + bytes.fromhex(draft["chain_id"]) + len(ids).to_bytes(4, "big")
    envelope = b"\x08\x01" + b"".join(field(2, record) for record in records)
    for key in sorted(bytes.fromhex(signer["key"]) for signer in draft["required"]):
        envelope += field(3, field(1, key) + field(2, keys[key].sign(statement + merkle_root(ids))))
    node = Client(json.loads((market.net / "cluster.json").read_text())["nodes"][0]["http_port"])
    target = "/v1/records?wait=final&timeout_ms=60000"
    while (answer := node.ask("POST", target, envelope, "application/octet-stream")).status == 429:
        time.sleep(0.1)
    assert {record["code"] for record in json.loads(answer.body)["records"]} == {"E_OK"}, answer.body[:1000]
    return [id[:16] for id in ids]


def submit_copies(market, who, command, ids):
    """Drafts a record about the first id, and copies it for each with another nonce. Returns the ids of the copies."""
    market.run(who, "draft", *command.split(), "-o", "model.json")
    draft = json.loads((market.directory / "model.json").read_text())
    model, nonce = base64.urlsafe_b64decode(draft["records"][0] + "=="), bytes.fromhex(draft["view"][0]["nonce"])
    records = [model.replace(ids[0], id).replace(nonce, os.urandom(16)) for id in ids]
    return [id for at in range(0, len(ids), BATCH) for id in submit(market, draft, records[at : at + BATCH])]


def run_steps(market, steps, subject, count):
    """Takes `count` deals through the steps, from a listing. Returns the ids of their contracts."""
    ids, prefixes = [b""] * count, iter(["or", "ct"])
    for signers, command, creates in steps:
        made = submit_copies(market, signers[0], command.format(subject), ids)
        if creates:
            subject, ids = id_text(next(prefixes), made[0]), made
    return ids


def dry_runs(market):
    nodes = json.loads((market.net / "cluster.json").read_text())["nodes"]
    metrics = "".join(Client(node["operator_port"]).ask("GET", "/metrics").body.decode() for node in nodes)
    return sum(map(int, re.findall(r"(?m)^circula_http_requests_total\{.*/v1/dryrun.* (\d+)$", metrics)))


def funded_contracts(market, count):
    """Returns a new listing and the ids of its contracts."""
    listing = market.list_api()
    market.deposit(f"{20 * count}.00")
    return listing, [id_text("ct", id) for id in run_steps(market, market.deal_steps(), listing, count)]


def access_log(market, contracts):
    line = '192.0.2.7 - {} [15/Mar/2026:12:00:00 +0800] "GET /v1/now?city=350200 HTTP/1.1" 200 512 "-" "curl/8"\n'
    with open(market.directory / "access.log", "w") as log:
        log.writelines(["".join(map(line.format, contracts))] * CALLS)
    return log.name


def close_month(market, count):
    """Returns the seconds and the dry runs of each command."""
    access_log(market, funded_contracts(market, count)[1])
    market.run("provider", "usage", market.file(""), "--idle")
    market.end_month()
    costs = {}
    for who, command in (
        ("provider", "usage access.log --final --allow-gaps"),
        ("buyer", "usage access.log --final --allow-gaps"),
        ("exchange-a", f"bill-run --invoices {market.file('invoices').name}"),
    ):
        before, began = dry_runs(market), time.monotonic()
        rows = market.run(who, *command.split())["contracts"]
        costs[f"{who}: {command}"] = time.monotonic() - began, dry_runs(market) - before
        assert [row["status"] for row in rows] == ["submitted"] * count
    assert sum(int(row["amount_minor"]) for row in rows) == count * BILL_MINOR
    return costs


def main(count):
    with metered_market(voters=3) as market:
        costs = close_month(market, count)
    for command, (seconds, tried) in costs.items():
        print(f"{command}: {seconds:.1f} s, {tried} dry runs")
    print(f"{count} contracts, {count * CALLS} calls: {sum(seconds for seconds, _ in costs.values()):.1f} s")


if __name__ == "__main__":
    main(int(sys.argv[1]) if len(sys.argv) > 1 else 10_000)
