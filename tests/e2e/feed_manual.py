#!/usr/bin/env python3
"""Loads the demo into PostgreSQL, compares the totals, and checks the manual's queries and columns."""
import re
import tempfile
from pathlib import Path

from feed_totals import compare_totals
from one_node import circula, run
from postgres import postgres
from whole_market import Market

DOCS = Path(__file__).resolve().parents[2] / "docs"
UNUSED_IN_DEMO = {
    "organisations": ["industry"],
    "listings": ["valid_to"],
    "offers": ["valid_to"],
    "overdue_duties": ["done_at"],
}


class Demo(Market):
    def text(self, who, *words):
        return super().text("", *words, "--home", self.net / "homes" / who)


def run_queries(database):
    queries = re.findall(r"```sql\n(SELECT.*?);\n```", (DOCS / "guides/sql.md").read_text(), re.S)
    assert len(queries) == 10
    for query in queries:
        assert database.rows(query), f"no rows: {query}"


def check_columns(database):
    """Each is documented, and has a value in some row, so no column reads a misspelt field."""
    manual = dict(re.findall(r"^\| `(\w+)` \|(.*)", (DOCS / "reference/sql-schema.md").read_text(), re.M))
    tables = database.pairs(
        """SELECT table_name, json_agg(column_name) FROM information_schema.columns
           WHERE table_schema = 'circula' GROUP BY 1"""
    )
    assert manual.keys() == tables.keys()
    for table, columns in tables.items():
        named = set(re.findall(r"`(\w+)`", manual[table]))
        assert set(columns) <= named.union(*(tables.get(name, ()) for name in named)), table
        [counts] = database.rows(f"SELECT {', '.join(f'count({name}) AS {name}' for name in columns)} FROM {table}")
        assert [name for name in counts if not counts[name]] == UNUSED_IN_DEMO.get(table, []), (table, counts)


def check_shares_over_time(database):
    totals = database.rows(
        """SELECT DISTINCT sum(ppm) FROM holders, generate_series(timestamptz '2022-08-01', '2023-08-01', '1 month') day
           WHERE tstzrange(held_from, held_to) @> day GROUP BY title, right_kind, day"""
    )
    assert totals == [{"sum": 1_000_000}], totals


def main():
    scratch = Path(circula).parent.parent / "scratch"
    scratch.mkdir(exist_ok=True)
    with postgres() as server, tempfile.TemporaryDirectory(dir=scratch, prefix="feed-") as name:
        demo, database = Demo(Path(name)), server.database("market")
        run("demo", "--once", "--keep", "--dir", demo.net, CIRCULA_HOME=name)
        try:
            run("up", "--dir", demo.net, CIRCULA_HOME=name)
            demo.run("regulator", "feed", "--to", database.url, "--once")
            compare_totals(demo, database)
        finally:
            run("down", "--dir", demo.net)
        run_queries(database)
        check_columns(database)
        check_shares_over_time(database)


main()
