#!/usr/bin/env python3
"""`circula feed` follows a market with every kind of subject, while the feed, the database and the node are killed."""
import concurrent.futures
import contextlib
import json
import os
import random
import signal
import subprocess
import time

from feed_tools import await_message, await_title, feed, following, register
from feed_totals import compare_state, compare_totals, voter_port, voter_url
from one_node import circula, eventually, is_ready
from postgres import postgres
from whole_market import empty_market

TITLES = ["x'); DROP TABLE circula.titles; --", "\\N", "\\.", '$1 "a\\u0000" \\', "厦门公交 🚌"]


def kill_at_random_while_trading(market, database):
    dice = random.Random(1)
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        trading = pool.submit(market.fill)
        while not trading.done():
            with following(market, database.url):
                time.sleep(dice.uniform(0, 0.6))
        trading.result()


@contextlib.contextmanager
def inside_a_transaction(market, database, title):
    """The feed has copied a page into every table but the last."""
    with database.locking("titles"):
        asset = register(market, title)
        eventually(
            "the feed is inside a transaction", lambda: database.rows("SELECT pid FROM pg_locks WHERE NOT granted")
        )
        yield asset


@contextlib.contextmanager
def restarted_voter(market):
    """`circula up` would wait for the learner, which this market has removed."""
    command = [circula, "node", "run", "--config", market.net / "1/node.toml"]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as node:
        try:
            eventually("the voter is ready", lambda: is_ready(voter_port(market)))
            yield
        finally:
            node.terminate()


def kill_each_process(market, server, database, cleanup):
    with contextlib.ExitStack() as blocked, following(market, database.url) as process:
        await_message(process, "Up to date")
        asset = blocked.enter_context(inside_a_transaction(market, database, "Feed killed"))
    assert not database.rows("SELECT entry FROM changes, feed WHERE entry >= log_size")
    with following(market, database.url) as process:
        await_title(database, asset, "Feed killed")

        with inside_a_transaction(market, database, "Database killed") as asset:
            server.crash()
        await_message(process, "warning: PostgreSQL")
        server.start()
        await_title(database, asset, "Database killed")
        await_message(process, "Up to date")

        os.kill(int((market.net / "1/node.pid").read_text().split()[0]), signal.SIGKILL)
        await_message(process, "retrying")
        cleanup.enter_context(restarted_voter(market))
        for title in TITLES:
            await_title(database, register(market, title), title)


def compare_with_one_load(market, database, fresh):
    market.run("regulator", "feed", "--to", fresh.url, "--once")
    for table in database.execute("SELECT tablename FROM pg_tables WHERE schemaname = 'circula'").split():
        query = f"SELECT whole::text FROM {table} whole ORDER BY 1"
        assert table == "feed" or database.rows(query) == fresh.rows(query) != [], table


def read_jsonl(market, database):
    def lines(*words):
        text = market.text("regulator", "feed", "--format", "jsonl", "--once", *words)
        return [json.loads(line) for line in text.splitlines()]

    changes = lines("--cursor", "cursor.json")
    stored = database.rows("SELECT subject, version FROM changes ORDER BY 1, 2")
    assert sorted((one["subject"], int(one["version"])) for one in changes) == [tuple(row.values()) for row in stored]
    assert {change["source"] for change in changes} == {"genesis", "record", "due"}
    assert lines("--cursor", "cursor.json") == []
    asset = register(market, "After the cursor")
    later = lines("--cursor", "cursor.json")
    assert asset in [change["id"] for change in later]
    assert later == lines("--after", changes[-1]["index"])


def read_as_each_member(market):
    """No check mistakes partial access for an omission."""
    for home in sorted((market.net / "homes").iterdir()):
        assert '"subject"' in feed(market, "--format", "jsonl", "--url", voter_url(market), who=home.name)


def main():
    with postgres() as server, empty_market() as market, contextlib.ExitStack() as cleanup:
        database = server.database("market")
        kill_at_random_while_trading(market, database)
        kill_each_process(market, server, database, cleanup)
        market.run("regulator", "feed", "--to", database.url, "--once")
        compare_state(market, database)
        compare_totals(market, database)
        compare_with_one_load(market, database, server.database("fresh"))
        read_jsonl(market, database)
        read_as_each_member(market)


main()
