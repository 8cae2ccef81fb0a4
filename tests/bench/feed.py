"""Times `circula feed` into an empty PostgreSQL database: python3 tests/bench/feed.py [RECORDS | DIR].

It grows a ledger of RECORDS (default: a million), or uses the cluster in DIR, such as a kept demo. The nodes, the feed
and the database share this machine. Requires `scripts/build optimised circula circula-grow`.
"""
import os
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
os.environ.setdefault("CIRCULA_BINARY", str(ROOT / "build/optimised/bin/circula"))
sys.path[:0] = [str(ROOT / "tests/e2e"), str(ROOT / "scripts/benchmark")]
from one_node import circula, run  # noqa: E402
from postgres import postgres  # noqa: E402
from processes import wait_until_quiet  # noqa: E402


def load(net, database):
    peaks_mib = []
    began = time.monotonic()
    with subprocess.Popen([circula, "feed", "--once", "--home", net / "homes/regulator", "--to", database.url]) as feed:
        while feed.poll() is None:
            status = Path(f"/proc/{feed.pid}/status").read_text()
            peaks_mib += [int(kib) // 1024 for kib in re.findall(r"VmHWM:\s*(\d+)", status)]
            time.sleep(0.05)
    seconds = time.monotonic() - began
    assert feed.returncode == 0
    for table in "records", "changes":
        count = int(database.execute(f"SELECT count(*) FROM {table}"))
        print(f"{count:,} {table} in {seconds:.1f} s: {count / seconds:,.0f} a second")
    print(
        f"peak memory: {peaks_mib[len(peaks_mib) // 10]} MiB after a tenth of the time, {peaks_mib[-1]} MiB at the end"
    )
    print("database:", database.execute("SELECT pg_size_pretty(pg_database_size(current_database()))"))


def main(source="1000000"):
    with postgres() as server, tempfile.TemporaryDirectory(dir=ROOT / "build") as name:
        net = Path(name, "net") if source.isdigit() else Path(source)
        if source.isdigit():
            subprocess.run([Path(circula).with_name("circula-grow"), net, source], check=True)
        try:
            run("up", "--dir", net, CIRCULA_HOME=name)
            pids = [int(file.read_text().split()[0]) for file in net.glob("*/node.pid")]
            wait_until_quiet(pids, patience_s=900, step_s=2)  # the nodes first build their views
            load(net, server.database("market"))
        finally:
            run("down", "--dir", net)


main(*sys.argv[1:])
