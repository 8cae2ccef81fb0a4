#!/usr/bin/env python3
"""Takes the logs of a real nginx through to a vendor's payout, with the configuration and commands of the guide."""
import contextlib
import glob
import gzip
import hashlib
import http.client
import http.server
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import threading
from datetime import datetime, timedelta
from pathlib import Path

from metered_market import EXCHANGE, metered_market
from one_node import PATIENCE, eventually, run
from reverse_proxy import free_port, nginx, replaced
from workbook import write_workbook

GUIDE = (Path(__file__).resolve().parents[2] / "docs/guides/gateway.md").read_text()
LOGS = "/var/log/api-calls"


class StubApi(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(503 if "outage" in self.path else 200)
        self.end_headers()

    do_OPTIONS = do_GET

    def log_message(self, *_):
        pass


def call(port, key, path="/now", method="GET"):
    with contextlib.suppress(ConnectionRefusedError):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE)) as connection:
            headers = {"User-Agent": 'odd "] \\ \xff', "X-Api-Key": key}
            connection.request(method, f"{path}?key={key}", headers=headers)
            reply = connection.getresponse()
            reply.read()
            return reply.status


def guide_block(language):
    return re.findall(rf"```{language}\n(.*?)```", GUIDE, re.S)[-1]


def serve_calls(directory, first, second, custom_format):
    """Logs the calls, and then lets logrotate pass the 70 days for which the guide promises to keep them."""
    api = http.server.HTTPServer(("127.0.0.1", 0), StubApi)
    threading.Thread(target=api.serve_forever, daemon=True).start()
    port, logs = free_port(), directory / "api-calls"
    site = replaced(
        guide_block("nginx"),
        ("ct-7k2m4x…", first),
        ("ct-9q8r1b…", second),
        ("server {", f"log_format custom '{custom_format}'; server {{ access_log {directory}/custom.log custom;"),
        ("listen 8080", f"listen 127.0.0.1:{port}"),
        ("127.0.0.1:9000", f"127.0.0.1:{api.server_port}"),
        ("/var/log/nginx", directory),
        (LOGS, logs),
    )
    rotation = directory / "rotation.conf"
    rotation.write_text(replaced(guide_block("logrotate"), (LOGS, logs), ("/run/nginx.pid", directory / "nginx.pid")))
    rotation.chmod(0o644)
    with nginx(directory, site):
        eventually("nginx refuses an unknown key", lambda: call(port, "stranger") == 401)
        keys = ["k-harbour"] * 300 + ["K-HARBOUR"] + ["k-freight"] * 25
        assert [call(port, key) for key in keys] == [200] * 326
        assert call(port, "k-harbour", method="OPTIONS") == 200
        assert call(port, "k-harbour", "/outage") == 503
        eventually("nginx has logged every call", lambda: '"status":"503"' in (logs / "calls.log").read_text())
        for _ in range(70):
            subprocess.run(["logrotate", "--force", "--state", directory / "rotation.state", rotation], check=True)
            eventually("nginx has reopened its log", (logs / "calls.log").exists)
    Path("calls.log").write_bytes(gzip.decompress((logs / "calls.log.70.gz").read_bytes()))
    for log in logs.iterdir():
        log.unlink()


def spread_over_march(log):
    """The ledger's clock is scripted, so the times are replaced: a request every 2 hours and 15 minutes."""
    lines = []
    for n, line in enumerate(log.read_text().splitlines(keepends=True)):
        time = datetime.fromisoformat("2026-03-01T01:00:00+08:00") + n * timedelta(minutes=135)
        line = re.sub(r"\d\d/\w+/\d{4}:\S+ [-+]\d{4}", f"{time:%d/%b/%Y:%H:%M:%S %z}", line)
        lines.append(re.sub(r"\d{4}-\d\d-\d\dT[-+:\d]+", time.isoformat(), line))
    log.write_text("".join(lines))
    return lines


def main(market):
    os.chdir(market.directory)
    listing = market.list_api()
    market.deposit("60.00")
    first, second, idle = (market.funded_contract(listing) for _ in range(3))
    start, running, final, confirm, settle, extract, mapped, custom = re.findall(r"^circula (.*)", GUIDE, re.M)

    def output(who, command, expected=0):
        typed = shlex.split(command.replace("ct-7k2m4x", first).replace(LOGS, "api-calls"))
        words = [name for word in typed for name in (sorted(glob.glob(word)) if "*" in word else [word])]
        return run(*words, "--home", market.net / "homes" / who, expected=expected)

    def expect(who, command, figure, rows, expected=0):
        printed = output(who, f"{command} --json --quiet", expected)
        found = {
            row["contract"]: f"{row[figure]} {row.get('code', row['status'])}"
            for row in json.loads(printed)["contracts"]
        }
        assert found == {id: row for id, row in zip([first, second, idle], rows) if row}, printed

    market.directory.chmod(0o711)  # nginx's workers reopen the logs as another user
    Path("api-calls").mkdir(0o755)
    Path("2026-03").symlink_to("api-calls")
    Path("api-calls/calls.log").touch()
    expect("provider", start, "units", ["0 submitted"] * 3)
    serve_calls(market.directory, first, second, shlex.split(custom)[3])
    _, _, lines = (spread_over_march(Path(name)) for name in ("access.log", "custom.log", "calls.log"))
    Path("api-calls/calls.log.2.gz").write_bytes(gzip.compress("".join(lines[:100]).encode()))
    Path("api-calls/calls.log.1").write_text("".join(lines[100:200]))
    Path("api-calls/calls.log").write_text("".join(lines[200:]))
    market.run("exchange-a", "clock", "advance", "--by", "711h")  # 31 March, 23:00
    Path("keys.csv").write_text(f"key,contract\nk-harbour,{first}\nk-freight,{second}\n")
    expect("provider", f"{running} --dry-run", "units", ["301 ready", "25 ready"])
    expect("provider", running, "units", ["301 submitted", "25 submitted"])
    for other_log in mapped, custom:
        expect("provider", other_log, "units", ["301 unchanged", "25 unchanged"])
    write_workbook("keys.xlsx", {"Keys": [["key", "contract"], [123456789012345678, first]]})
    assert "may have been rounded" in output("provider", mapped.replace(".csv", ".xlsx"), 4)
    expect("provider", "usage api-calls/calls.log", "units", ["102 E_AMOUNT", "25 unchanged"], 4)
    assert "--contract-key" in output("provider", "usage access.log --idle", 4)
    expect("provider", f"{final} --month this", "units", ["301 E_TOO_SOON", "25 E_TOO_SOON", "0 E_TOO_SOON"], 4)

    market.run("exchange-a", "clock", "advance", "--by", "9h")
    Path("may.log").write_text("".join(lines).replace("2026-03", "2026-05"))
    for wrong_log, fault in ("may.log", "no billable call"), ("keys.csv --skip-unreadable", "no readable request"):
        assert fault in output("provider", f"usage {wrong_log} --contract {idle} --final", 4)
    for wrong_logs, fault in (
        ("2026-03/calls.log --allow-overlaps", "no request from 2026-03-02T08:00"),
        ("2026-03/calls.log 2026-03/calls.log.2.gz", "calls.log.1 is missing"),
        ("calls.log 2026-03/calls.log.1 --allow-gaps", "repeats the request id"),
    ):
        assert fault in output("provider", f"usage {wrong_logs} --contract {idle} --final --yes", 2)
    confirmed = "usage 2026-03/calls.log 2026-03/calls.log.2.gz --final --dry-run --allow-lower --allow-gaps"
    report = json.loads(output("provider", f"{confirmed} --json --quiet"))
    assert report["period"] == {
        "requests": 229,
        "first": "2026-03-01T01:00:00+08:00",
        "last": "2026-03-31T19:00:00+08:00",
    }
    assert (len(report["gaps"]), report["skipped"]["other_methods"]) == (1, 1), report
    for status in "submitted", "unchanged":
        expect("provider", final, "units", [f"301 {status}", f"25 {status}", status == "submitted" and "0 submitted"])
    output("provider", f"{extract} --time-field when", 4)  # leaves no file behind
    output("provider", extract)
    evidence = Path("evidence.log").read_bytes()
    counted = market.run("buyer", "show", f"usage/{first}/1")["fields"]["seller_count"]
    assert counted["log"]["digest"] == hashlib.sha256(evidence).hexdigest(), counted
    Path("outgoing.log").write_bytes(b"".join(evidence.splitlines(keepends=True)[2:]))
    assert "--allow-gaps" in output("buyer", confirm, 2)  # the last days have only the other contract's calls
    expect("buyer", f"{confirm} --allow-gaps", "units", ["299 submitted"])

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
    if not (shutil.which("nginx") and shutil.which("logrotate")):
        print("skipped: nginx or logrotate is not installed")
        sys.exit(77)
    with metered_market(voters=1) as market:
        main(market)
