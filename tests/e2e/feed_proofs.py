#!/usr/bin/env python3
"""`circula feed` stores nothing from a node that falsifies or omits a change, and reports what it cannot verify."""
import base64
import hashlib
import json

from feed_tools import altering, feed
from feed_totals import voter_url
from postgres import postgres
from whole_market import empty_market


def on(kind, name, edit):
    """Applies `edit` to the changes of this kind of subject and effect."""

    def alter(page):
        for change in page["changes"]:
            if (change["kind"], change["effect"]["name"]) == (kind, name):
                edit(change)

    return alter


def halve(field, *parts):
    def edit(change):
        for part in parts:
            fields = change["value"] if part == "value" else change["effect"]["fields"]
            fields[field] = str(int(fields.get(field, 0)) // 2 - 1)

    return edit


def effects_of(page, change):
    first = int(page["after"]) + 1 - len(page["proof"]["entries"])
    return page["proof"]["entries"][int(change["index"]) - first]["effects"]


def omit(kind, name, withhold=False):
    """Drops the first such change. With `withhold`, its effect is replaced by a hash, as if it were private."""

    def alter(page):
        change = next(one for one in page["changes"] if (one["kind"], one["effect"]["name"]) == (kind, name))
        if withhold and "proof" in page:
            position = [one for one in page["changes"] if one["index"] == change["index"]].index(change)
            effect = [one for one in effects_of(page, change) if "salt" in one][position]
            key = change["subject"].encode()
            leaf = bytes.fromhex(effect.pop("salt")) + len(key).to_bytes(2, "big") + key
            leaf += base64.urlsafe_b64decode(effect.pop("bytes") + "==")
            effect["withheld"] = hashlib.sha256(b"\0" + leaf).hexdigest()
        page["changes"].remove(change)

    return alter


def omit_entry(page):
    [index] = [change["index"] for change in page["changes"] if change["effect"]["name"] == "refunded"]
    page["changes"] = [change for change in page["changes"] if change["index"] != index]


def forge_salt(page):
    effects_of(page, page["changes"][-1])[0]["salt"] = "0" * 32


def backdate_last_entry(page):
    page["proof"]["entries"][-1]["time_ms"] = "1"


def without_effect_proofs(*alterations):
    def alter(page):
        for alteration in alterations:
            alteration(page)
        for entry in page.get("proof", {}).get("entries", []):
            entry.pop("effects", None)

    return alter


def set_value(**fields):
    return lambda change: change["value"].update(fields)


OTHER = "91310000MA1FL5HN02"
HALVED_SALE = on("event", "settled", halve("gross_minor", "value", "effect"))
HALVED_REFUNDED_SALE = on("event", "refunded", halve("gross_minor", "value"))
FALSE_STATUS = on("listing", "listed", set_value(status="suspended"))
LIES = [
    (HALVED_SALE, 'false "effect" for event/'),
    (on("event", "settled", halve("gross_minor", "value")), 'false "value.gross_minor"'),
    (HALVED_REFUNDED_SALE, 'false "value.gross_minor"'),
    (on("event", "refunded", halve("refunded_minor", "value")), 'false "value.refunded_minor"'),
    (on("event", "settled", set_value(seller=OTHER)), 'false "value.seller"'),
    (on("event", "refunded", lambda change: change.update(id="ev-" + "0" * 26)), 'false "id"'),
    (on("event", "refunded", lambda change: change.update(version="7")), 'false "version"'),
    (on("event", "refunded", lambda change: change.update(time="2020-01-01T00:00:00+08:00")), 'false "time"'),
    (on("event", "refunded", lambda change: change.update(record="0" * 64)), 'false "record"'),
    (on("contract", "reported", halve("total_minor", "value")), 'false "value.total_minor"'),
    (on("contract", "milestone settled", halve("total_minor", "value")), 'false "value.total_minor"'),
    (on("contract", "amended", set_value(total_minor="1000000")), 'false "value.total_minor"'),
    (on("listing", "listed", halve("price_minor", "value")), 'false "value.price_minor"'),
    (on("account", "posted", halve("balance_minor", "value")), 'false "value.balance_minor"'),
    (on("deposit", "deposit made", halve("amount_minor", "value")), 'false "value" for deposit/'),
    (on("right", "opened", set_value(holders=[{"oid": OTHER, "ppm": 1_000_000}])), 'false "value.holders"'),
    (on("income", "income", lambda change: change["effect"]["fields"]["lines"].pop()), 'false "effect" for income/'),
    (on("income", "income", lambda change: change.update(id=f"{OTHER}/CNY")), 'false "id"'),
    (on("income", "income", lambda one: one.update(id=f"{OTHER}/CNY", subject=f"income/{OTHER}/CNY")), "effects root"),
    (omit("income", "income"), "changes, but the node sent"),
    (omit("income", "income", withhold=True), "changes, but the node sent"),
    (omit_entry, "changes, but the node sent 0"),
    (lambda page: page["changes"].append(page["changes"][-1]), "changes, but the node sent"),
    (forge_salt, "effects root"),
    (backdate_last_entry, "false time for entry"),
    (without_effect_proofs(HALVED_REFUNDED_SALE), "do not match the entry's effects root"),
]


def printed_changes(output):
    return [json.loads(line) for line in output.splitlines() if line.startswith("{")]


def amend_and_terminate(market):
    [listing] = [one["id"] for one in printed_changes(feed(market, "--format", "jsonl")) if one["kind"] == "listing"]
    order = market.submit("buyer", "order", "place", listing, "--purpose", "research", "--through", "2029-12-31")
    market.submit("provider", "order", "accept", order)
    sides, due = ["provider", "buyer", "exchange-a"], "@2028-12-31"
    terms = "--acts", "derive", "--through", "2029-12-31", "--acceptance-days", 5, "--forum", "@arbitrator"
    text = "--text", market.file("second contract")
    contract = market.agree(sides, "contract", "sign", order, *terms, *text, "--instalment", "10000.00" + due)
    market.agree(sides, "contract", "amend", contract, "--instalment", "9000.00" + due)
    market.agree(["provider", "buyer"], "contract", "terminate", contract)


def one_dishonest_node(market, database):
    for alter, message in LIES:
        with altering(market, alter) as url:
            output = feed(market, "--to", database.url, "--url", url, expected=7)
            assert message in output, (message, output)
            assert '"subject"' not in feed(market, "--format", "jsonl", "--url", url, expected=7)
        assert not database.rows("TABLE changes"), message


def lies_across_pages(market, database):
    """The previous version is in an earlier page, or only in the database after a restart."""
    with altering(market, backdate_last_entry, limit=1) as url:
        assert "false time for entry 0" in feed(market, "--to", database.url, "--url", url, expected=7)
    with altering(market, HALVED_REFUNDED_SALE, limit=1) as url:
        for words in ("--format", "jsonl"), ("--to", database.url), ("--to", database.url):
            assert 'false "value.gross_minor"' in feed(market, *words, "--url", url, expected=7)
    assert database.pairs("SELECT gross_minor, refunded_minor FROM settlements") == {1_000_000: 0}


def withheld_own_income(market, database):
    with altering(market, omit("income", "income", withhold=True), who="vendor-b") as url:
        output = feed(market, "--to", database.url, "--url", url, who="vendor-b", expected=7)
    assert "sent version 2 of income/" in output, output


def second_node(market):
    honest = voter_url(market)
    lines = feed(market, "--format", "jsonl")
    assert lines.count("warning") == 1 and "such as statuses, are unverified. Compare" in lines
    assert "private changes can be missing" in feed(market, "--format", "jsonl", who="buyer", CIRCULA_URL=honest)
    changes = printed_changes(lines)

    for who, alter in (
        ("regulator", FALSE_STATUS),
        ("buyer", omit("event", "refunded", withhold=True)),
    ):
        with altering(market, alter, who) as url:
            for urls in f"{url},{honest}", f"{honest},{url}":
                output = feed(market, "--format", "jsonl", "--url", urls, who=who, expected=7)
                assert "report different changes for entry" in output and '"subject"' not in output, output

    with altering(market, lambda page: page.update(changes=[], after="0", log_size="1")) as lagging:
        output = feed(market, "--format", "jsonl", "--url", f"{honest},{lagging}")
    assert f"cannot compare with {lagging}" in output and "only one node is available" in output
    stopped = lagging
    output = feed(market, "--format", "jsonl", "--url", f"{stopped},{honest}")
    assert f"cannot compare with {stopped}" in output and printed_changes(output) == changes


def main():
    with postgres() as server, empty_market() as market:
        market.run("exchange-a", "rules", "upgrade", "--yes")
        market.trade()
        amend_and_terminate(market)
        one_dishonest_node(market, server.database("market"))
        lies_across_pages(market, server.database("paged"))
        withheld_own_income(market, server.database("vendor"))
        second_node(market)


main()
