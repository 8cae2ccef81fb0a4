#!/usr/bin/env python3
"""Takes the logs of a real nginx through to a vendor's payout, with the configuration and commands of the guide."""
import contextlib
import gzip
import hashlib
import http.client
import http.server
import json
import os
import re
import shutil
import sys
import threading
from pathlib import Path

from metered_market import EXCHANGE, metered_market
from one_node import PATIENCE, eventually, run
from reverse_proxy import free_port, nginx, replaced

GUIDE = (Path(__file__).resolve().parents[2] / "docs/guides/gateway.md").read_text()


class StubApi(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(503 if "outage" in self.path else 200)
        self.end_headers()

    def log_message(self, *_):
        pass


def call(port, key, path="/now"):
    with contextlib.suppress(ConnectionRefusedError):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE)) as connection:
            connection.request("GET", f"{path}?key={key}", headers={"User-Agent": 'odd "] \\ \xff'})
            reply = connection.getresponse()
            reply.read()
            return reply.status


def serve_calls(directory, first, second):
    api = http.server.HTTPServer(("127.0.0.1", 0), StubApi)
    threading.Thread(target=api.serve_forever, daemon=True).start()
    port = free_port()
    site = replaced(
        re.search(r"```nginx\n(.*?)```", GUIDE, re.S)[1],
        ("ct-7k2m4x…", first),
        ("ct-9q8r1b…", second),
        ("listen 8080", f"listen 127.0.0.1:{port}"),
        ("127.0.0.1:9000", f"127.0.0.1:{api.server_port}"),
        ("/var/log/nginx", directory),
    )
    with nginx(directory, site):
        eventually("nginx refuses an unknown key", lambda: call(port, "stranger") == 401)
        assert [call(port, key) for key in ["k-harbour"] * 301 + ["k-freight"] * 25] == [200] * 326
        assert call(port, "k-harbour", "/outage") == 503
        eventually("nginx has logged every call", lambda: '"status":"503"' in Path("calls.log").read_text())
    # The ledger's clock is scripted, so only the dates are replaced.
    for log in Path("access.log"), Path("calls.log"):
        text = re.sub(r"\[\d\d/\w+/\d{4}:", "[15/Mar/2026:", log.read_text())
        log.write_text(re.sub(r'"\d{4}-\d\d-\d\dT', '"2026-03-15T', text))


def rotate(log):
    lines = log.read_bytes().splitlines(keepends=True)
    Path(f"{log}.1.gz").write_bytes(gzip.compress(b"".join(lines[:100])))
    log.write_bytes(b"".join(lines[100:]))


def main(market):
    os.chdir(market.directory)
    listing = market.list_api()
    market.deposit("60.00")
    first, second, idle = (market.funded_contract(listing) for _ in range(3))
    start, running, mapped, final, confirm, settle, extract = re.findall(r"^circula (.*)", GUIDE, re.M)

    def output(who, command, expected=0):
        words = command.replace("ct-7k2m4x", first).split()
        return run(*words, "--home", market.net / "homes" / who, expected=expected)

    def expect(who, command, figure, rows, expected=0):
        printed = output(who, f"{command} --json --quiet", expected)
        found = {
            row["contract"]: f"{row[figure]} {row.get('code', row['status'])}"
            for row in json.loads(printed)["contracts"]
        }
        assert found == {id: row for id, row in zip([first, second, idle], rows) if row}, printed

    Path("calls.log").touch()
    expect("provider", start, "units", ["0 submitted"] * 3)
    serve_calls(market.directory, first, second)
    rotate(Path("calls.log"))
    Path("keys.csv").write_text(f"key,contract\nk-harbour,{first}\nk-freight,{second}\n")
    expect("provider", f"{running} --dry-run", "units", ["301 ready", "25 ready"])
    expect("provider", running, "units", ["301 submitted", "25 submitted"])
    expect("provider", mapped, "units", ["301 unchanged", "25 unchanged"])
    expect("provider", "usage calls.log", "units", ["202 E_AMOUNT", "25 unchanged"], 4)
    assert "--contract-key" in output("provider", "usage access.log --idle", 4)
    expect("provider", f"{final} --month this", "units", ["301 E_TOO_SOON", "25 E_TOO_SOON", "0 E_TOO_SOON"], 4)

    market.end_month()
    Path("april.log").write_text(Path("calls.log").read_text().replace("2026-03-15", "2026-04-01"))
    for wrong_log in "april.log", "keys.csv --skip-unreadable":
        assert "no billable call" in output("provider", f"usage {wrong_log} --contract {idle} --final", 4)
    for status in "submitted", "unchanged":
        expect("provider", final, "units", [f"301 {status}", f"25 {status}", status == "submitted" and "0 submitted"])
    output("provider", extract)
    evidence = Path("evidence.log").read_bytes()
    counted = market.run("buyer", "show", f"usage/{first}/1")["fields"]["seller_count"]
    assert counted["log"]["digest"] == hashlib.sha256(evidence).hexdigest(), counted
    Path("outgoing.log").write_bytes(b"".join(evidence.splitlines(keepends=True)[2:]))
    expect("buyer", confirm, "units", ["299 submitted"])

    # 90 × 0.07 + 199 × 0.005 = 7.295. The second bill, 15 × 0.07, waits for the buyer's silence.
    Path("invoices").mkdir()
    expect("exchange-a", settle, "amount_minor", ["730 E_FILE"], 4)
    for contract in first, second:
        Path(f"invoices/{contract}.pdf").write_text(contract)
    expect("exchange-a", settle, "amount_minor", ["730 submitted"])
    market.run("exchange-a", "clock", "advance", "--by", "6d")
    expect("exchange-a", settle, "amount_minor", [None, "105 submitted"])
    expect("exchange-a", settle, "amount_minor", [])

    order = f"submit payout order {' '.join(EXCHANGE)} --account main --amount"
    assert "E_FUNDS" in output("vendor-b", f"{order} 2.51", 4)
    payout = market.run("vendor-b", *order.split(), "2.50")["id"]
    market.submit("bank", "payout", "paid", payout, "--reference", "T-2")
    assert market.run("vendor-b", "show", payout)["fields"]["status"] == "paid"


if __name__ == "__main__":
    os.environ["PATH"] += ":/usr/sbin"
    if not shutil.which("nginx"):
        print("skipped: nginx is not installed")
        sys.exit(77)
    with metered_market(voters=1) as market:
        main(market)
