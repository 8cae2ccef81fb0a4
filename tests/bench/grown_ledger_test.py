"""Three nodes take a ledger that circula-grow has made for their own: they go on with it, and an audit finds no fault."""
import collections
import json
import os
import subprocess
import sys
import tempfile
import urllib.request

os.chdir(os.path.join(os.path.dirname(os.path.abspath(__file__)), "../.."))
sys.path.insert(0, "scripts")
from benchmark import circula, large  # noqa: E402  pylint: disable=wrong-import-position

RECORDS = 1_000
FED = 450
Way = collections.namedtuple("Way", "clients batch")


def events_of_rights(url):
    with urllib.request.urlopen(f"{url}/v1/subjects?prefix=right/&view=1&limit=1000", timeout=120) as page:
        return {right["subject"]: int(right["version"]) for right in json.load(page)["subjects"]}


with tempfile.TemporaryDirectory() as place:
    home = f"{place}/grown"
    rows = circula.grow(home, RECORDS)
    assert rows[-1]["records"] == RECORDS, rows
    with circula.Circula(home) as grown:
        answer = grown.load(Way(clients=2, batch=1), 1)
        assert answer["acknowledged"] > 0, answer
        found = large.measure(grown, RECORDS, rate=10, seconds=1)
        assert RECORDS / 20 < found["events"] < RECORDS / 5, found
        assert all(leaves > 0 for _, leaves in found["proofs"]), found
        fed = subprocess.run([f"{circula.BUILT}/circula-feed", home, str(FED)], stdout=subprocess.PIPE, text=True, check=True)
        records, _, median_ms, longest_ms, *_ = map(float, fed.stdout.splitlines()[-1].split())
        assert records == FED and 0 < median_ms < longest_ms + 1, fed.stdout
        before = events_of_rights(grown.url())
        assert grown.trade(FED) > 0
        moved = [right for right, events in events_of_rights(grown.url()).items() if events > before.get(right, events)]
        assert len(moved) > len(before) / 2, f"trade is on old assets, too: {len(moved)} of {len(before)} rights"
    assert circula.grow(home, 2 * RECORDS) == rows, "a ledger that is there is not made again"
    for folder in grown.folders():
        audit = subprocess.run([circula.CIRCULA, "audit", "--dir", folder], stdout=subprocess.PIPE, text=True, check=True)
        records = next(int(line.split()[1]) for line in audit.stdout.splitlines() if line.strip().startswith("Records "))
        assert records >= RECORDS + 2 * FED + answer["acknowledged"], audit.stdout

with tempfile.TemporaryDirectory() as place:
    subprocess.run([f"{circula.BUILT}/circula-grow", f"{place}/grown", "200", "--deposits"], check=True)
    with circula.Circula(f"{place}/grown"):
        statement = subprocess.run([circula.CIRCULA, "statement", "--account", "--exchange", "@exchange-a", "--json"],
                                   env={"CIRCULA_HOME": f"{place}/grown/homes/buyer"}, stdout=subprocess.PIPE, check=True)
    assert json.loads(statement.stdout)["count"] == 200, statement.stdout

with tempfile.TemporaryDirectory() as place:
    circula.grow(f"{place}/grown", 400, "--deals")
    sampled = subprocess.run([sys.executable, "tests/bench/audit_memory.py", f"{place}/grown/1"],
                             env={"CIRCULA_BINARY": circula.CIRCULA}, stdout=subprocess.PIPE, text=True, check=True)
    assert sampled.stdout.startswith("400 records"), sampled.stdout
