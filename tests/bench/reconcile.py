"""Times `circula reconcile` against three running nodes: python3 tests/bench/reconcile.py [LINES].

Requires `scripts/build optimised circula circula-grow`.
"""
import csv
import json
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "scripts"))
from benchmark import circula  # noqa: E402

ROUNDS = 5


def run_as_exchange(place: str, *words: str) -> bytes:
    command = [circula.CIRCULA, *words, "--exchange", "@exchange-a", "--home", f"{place}/homes/exchange-a"]
    return subprocess.run(command, stdout=subprocess.PIPE, check=True).stdout


def measure(place: str, name: str, rows: list[list[str]], agreeing: int) -> None:
    path = f"{place}/statement.csv"
    with open(path, "w", encoding="gb18030", newline="") as file:
        csv.writer(file).writerows([["交易日期", "流水号", "交易金额", "余额"], *rows])
    seconds = []
    for _ in range(ROUNDS):
        began = time.monotonic()
        output = run_as_exchange(place, "reconcile", path, "--json")
        seconds.append(time.monotonic() - began)
        result = json.loads(output)
        if (result["agree"], len(result["differences"])) != (agreeing, len(rows) - agreeing):
            sys.exit(f"{name}: {result['agree']} lines agree, expected {agreeing}")
    print(f"{len(rows)} lines, {name}: {statistics.median(seconds):.2f} s ({min(seconds):.2f} to {max(seconds):.2f})")


def main(lines: int) -> None:
    with tempfile.TemporaryDirectory() as folder:
        place = f"{folder}/ledger"
        grow = [f"{circula.BUILT}/circula-grow", place, str(lines), "--deposits"]
        subprocess.run(grow, stdout=subprocess.DEVNULL, check=True)
        with circula.Circula(place):
            export = run_as_exchange(place, "statement", "--account", "--kind", "bank", "--format", "csv")
            postings = [row for row in csv.DictReader(export.decode("utf-8-sig").splitlines()) if row["Amount"]]
            for name, prefix, agreeing in ("every reference matches", "", lines), ("no reference matches", "X", 0):
                rows = [[row["Date"], prefix + row["Reference"], row["Amount"], row["Balance"]] for row in postings]
                measure(place, name, rows, agreeing)


if __name__ == "__main__":
    main(int(sys.argv[1]) if len(sys.argv) > 1 else 20_000)
