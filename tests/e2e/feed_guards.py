#!/usr/bin/env python3
"""`circula feed` with a dishonest node, a newcomer's mistakes, and data from an earlier release."""
import shutil
import subprocess

import upgrade
from feed_tools import altering, feed
from one_node import PATIENCE, circula, run
from postgres import postgres
from whole_market import empty_market


def drop_cosignature(page):
    page["proof"]["checkpoint"] = "".join(page["proof"]["checkpoint"].splitlines(True)[:-1])


FORGERIES = [
    (drop_cosignature, 7, "checkpoint is not trusted"),
    (lambda page: page["proof"]["entries"].reverse(), 7, "not those of the node's checkpoint"),
    (lambda page: page["proof"]["entries"].pop(0), 7, "not those of the node's checkpoint"),
    (lambda page: page["proof"].update(frontier=["0" * 64 for _ in page["proof"]["frontier"]]), 7, "entries differ"),
    (lambda page: page.pop("proof"), 7, "malformed page"),
    (lambda page: page["changes"][0].update(index="0"), 7, "malformed page"),
    (lambda page: page.update(chain_id="0" * 64), 4, "this feed follows chain"),
    (lambda page: page.update(scope="own"), 4, "restore that access"),
    (lambda page: page.pop("reader"), 7, "malformed page"),
    (lambda page: page.update(log_size="1"), 6, "only 1 final entries"),
]


def dishonest_node(market, database):
    feed(market, "--to", database.url)
    market.submit("provider", "asset", "--title", "Roads", "--content", market.file("roads"))
    before = database.rows("TABLE feed")
    for alter, status, message in FORGERIES:
        with altering(market, alter) as url:
            assert message in feed(market, "--to", database.url, "--url", url, expected=status), message
        assert database.rows("TABLE feed") == before and not database.rows("TABLE titles")

    def add_control_characters(page):
        [asset] = [change for change in page["changes"] if change["kind"] == "asset"]
        asset["value"]["description"]["title"] = "a\tb\r\n\\.\n\0"

    with altering(market, add_control_characters) as url:
        feed(market, "--to", database.url, "--url", url)
    stored = database.pairs("SELECT name, value #>> '{description,title}' FROM titles JOIN subjects USING (id, kind)")
    assert stored == {"a\tb\r\n\\.\n\ufffd": "a\tb\r\n\\.\n\ufffd"}, stored


def second_feed(market, database):
    with altering(market, lambda _: feed(market, "--to", database.url)) as url:
        assert "another feed" in feed(market, "--to", database.url, "--url", url, expected=9)


def mistakes(market, server, used):
    assert "start a new feed" in feed(market, "--to", used.url, who="buyer", expected=4)
    assert "specify --to" in feed(market, "--format", "csv", expected=2)
    assert ">> FILE" in feed(market, "--format", "jsonl", "-o", market.directory / "out", expected=2)
    assert "secret" not in feed(market, "--to", "mysql://user:secret@/market", expected=2)
    assert "does not exist" in feed(market, "--to", used.url.replace("///", "///no_"), expected=6)
    assert "not the cursor" in feed(market, "--format", "jsonl", "--cursor", market.file({"a": 1}), expected=9)
    latin = server.database("latin", "ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0")
    assert "encoding is LATIN1" in feed(market, "--to", latin.url, expected=9)
    used.execute("UPDATE feed SET schema_version = 2")
    assert "not created by this version" in feed(market, "--to", used.url, expected=9)

    shared = server.database("shared")
    shared.execute("CREATE USER guest")
    as_guest = shared.url.replace("user=admin", "user=guest")
    assert "permission denied" in feed(market, "--to", as_guest, expected=9)
    shared.execute("CREATE SCHEMA circula AUTHORIZATION guest")
    feed(market, "--to", as_guest, who="buyer")


def failed_output_keeps_the_cursor(market):
    cursor = market.directory / "cursor.json"
    command = [circula, "feed", "--home", market.net / "homes/buyer", "--format", "jsonl", "--cursor", cursor]
    with open("/dev/full", "w") as full:
        assert subprocess.run(command, stdout=full, stderr=subprocess.DEVNULL, timeout=PATIENCE).returncode == 9
    assert not cursor.exists()


def released_index():
    """Nodes rebuild the values that 0.2.0 did not store."""
    with upgrade.scratch_directory() as scratch:
        shutil.unpack_archive(upgrade.RULES_2_RELEASE / "cluster.tar.xz", scratch / "net")
        words = "feed", "--once", "--format", "jsonl", "--home", scratch / "net/homes/buyer"
        with upgrade.running(scratch / "net"):
            assert '"kind":"contract"' in run(*words)


def main():
    with postgres() as server, empty_market() as market:
        database = server.database("market")
        dishonest_node(market, database)
        second_feed(market, server.database("contested"))
        mistakes(market, server, database)
        failed_output_keeps_the_cursor(market)
    released_index()


main()
