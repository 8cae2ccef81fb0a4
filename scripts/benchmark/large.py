"""What only a large ledger shows: how long a start, a block and the proof of a month take."""
import concurrent.futures
import datetime
import json
import statistics
import time
import urllib.request

MONTHS = 120  # of the busiest subject's history: as if it were ten years old
ASSET_REGISTER = 6


def _get(url):
    with urllib.request.urlopen(url, timeout=120) as answer:
        return answer.read()


def _moment(seconds):
    return datetime.datetime.fromtimestamp(seconds, datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")


def busiest(url, records):
    """The holding right of the first asset (tests/bench/trade_mix.h): its key, its events, and the seconds in which it was busy,
    which are those of the `records` that the ledger was made with."""
    first = json.loads(_get(f"{url}/v1/events?type={ASSET_REGISTER}&limit=1"))["events"][0]
    key = f"right/{first['record'][:32]}/H"
    subject = json.loads(_get(f"{url}/v1/subjects/{key}"))
    last = json.loads(_get(f"{url}/v1/events?after={records - 1}&limit=1"))["events"][0]
    return key, int(subject["version"]), range(int(first["time_ms"]) // 1000, int(last["time_ms"]) // 1000 + 1)


def months(span, count):
    """Periods that are spread over the span, each a month of it, and a second at least."""
    length = max(1, len(span) // MONTHS)
    return [(begin, begin + length) for begin in (span[len(span) * at // count] for at in range(count))]


def measure(grown, records, rate, seconds):
    """`rate`: records/s that are written meanwhile."""
    steady = grown.load_steadily(rate, seconds)
    url = grown.url()
    key, events, span = busiest(url, records)
    proofs = []
    with concurrent.futures.ThreadPoolExecutor(1) as writer:
        writing = writer.submit(grown.load_steadily, rate, seconds)
        for begin, end in months(span, 9):
            time.sleep(seconds / 12)
            began = time.monotonic()
            bundle = _get(f"{url}/v1/proofs/{key}?from={_moment(begin)}&to={_moment(end)}")
            proofs.append((time.monotonic() - began, len(json.loads(bundle)["history"]["leaves"])))
        writing.result()
    return {"rate": rate, "seconds": seconds, "longest_s": steady["to_ordered"]["max_us"] / 1e6, "events": events,
            "proofs": proofs, "start_s": grown.start_again()}


def table(found):
    times = [1000 * took for took, _ in found["proofs"]]
    leaves = statistics.median(count for _, count in found["proofs"])
    rows = [(f"Maximum latency at {found['rate']:,} records/s for {found['seconds']} s",
             f"{1000 * found['longest_s']:,.0f} ms"),
            (f"Proof of {leaves:,.0f} events from a history of {found['events']:,}, under the same load",
             f"{statistics.median(times):,.0f} ms ({min(times):,.0f} to {max(times):,.0f})"),
            ("Startup of all 3 nodes, until ordering resumes", f"{found['start_s']:.1f} s")]
    return "| Large ledger | Result |\n|---|---|\n" + "".join(f"| {name} | {value} |\n" for name, value in rows)
