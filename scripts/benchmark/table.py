"""The tables of docs/operations/performance.md, out of the answers of all rounds."""
import re
import statistics

SYSTEMS = ("etcd", "new", "grown", "bare")


def number(value):
    return f"{value:,.0f}" if value >= 10 else f"{value:.1f}"


def ratio_with_range(upper, lower):
    """The median of the rounds' ratios, and the lowest and highest of them."""
    ratios = [one / other for one, other in zip(upper, lower)]
    return f"{statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})"


def figures(way):
    """What is read from an answer: the name of the row, and how."""
    yield f"{way.name}: records/s", lambda answer: answer["records_per_second"]
    yield f"{way.name}: p50 latency, ms", lambda answer: answer["to_ordered"]["p50_us"] / 1000
    yield f"{way.name}: p99 latency, ms", lambda answer: answer["to_ordered"]["p99_us"] / 1000
    if way.clients > 1:
        yield f"{way.name}: CPU per record per node, µs", lambda answer: answer["cpu_us_per_record_and_node"]
        yield f"{way.name}: disk writes per record per node, bytes", lambda answer: answer["written_bytes_per_record_and_node"]


def row(name, series):
    """`series`: for each system its values, one a round; etcd may have none."""
    cells = [name, *(number(statistics.median(series[system])) if system in series else "" for system in SYSTEMS)]
    return f"| {' | '.join(cells)} |\n"


def table(ways, rounds, records, etcd_version):
    """`rounds`: for each a dictionary from (system, way) to an answer, from (system, "memory") to bytes, and from
    (ledger, "trade") to records a second."""
    heads = [f"Median of {len(rounds)} rounds", f"etcd {etcd_version}", "New ledger", f"{records:,} records", "New, without views"]
    text = f"| {' | '.join(heads)} |\n|---{'|--:' * len(SYSTEMS)}|\n"
    for way in ways:
        for name, read in figures(way):
            text += row(name, {system: [read(answers[system, way]) for answers in rounds] for system in SYSTEMS})
    text += row("Trading, one client, batches of 100: records/s",
                {ledger: [answers[ledger, "trade"] for answers in rounds] for ledger in SYSTEMS[1:]})
    memory = {system: [answers[system, "memory"] / 2**20 for answers in rounds] for system in SYSTEMS}
    return text + row("Memory per node, MiB", memory)


def ratios(ways, rounds, records):
    """`ways`: of separate records, and of batches."""
    def rates(system, way):
        return [answers[system, way]["records_per_second"] for answers in rounds]

    names = ("Separately signed records / etcd's puts", "Envelopes of 100 / etcd's transactions of 100")
    rows = [(name, ratio_with_range(rates("new", way), rates("etcd", way))) for name, way in zip(names, ways)]
    trading = ([answers[system, "trade"] for answers in rounds] for system in ("grown", "new"))
    rows.append((f"Trading at {records:,} records / on a new ledger", ratio_with_range(*trading)))
    return "| Throughput ratio | Median and range |\n|---|---|\n" + "".join(f"| {' | '.join(row)} |\n" for row in rows)


def with_parts(page: str, parts: list[str]) -> str:
    """Each part replaces the one paragraph or table of the page that begins with the same word."""
    paragraphs = page.removesuffix("\n").split("\n\n")
    for part in parts:
        beginning = re.split(r"(?<=\w)\W", part)[0]
        (at,) = (at for at, paragraph in enumerate(paragraphs) if paragraph.startswith(beginning))
        paragraphs[at] = part.removesuffix("\n")
    return "\n\n".join(paragraphs) + "\n"
