#!/usr/bin/env python3
"""docs/operations/withholding.md: withheld texts, and personal data that never reaches a block."""
import json
from urllib.parse import quote

from crawl import crawl, decodings, fetch, targets
from growing_market import growing_market
from one_node import run

MARK = "[withheld]"
# Every text contains these words. They differ in length, because a long one has a longer prefix in Protobuf.
WORDS = "Zqxjvwkybf", "违禁词"
TITLE = 'Zqxjvwkybf "违禁词" a/b'
DESCRIPTION = "Zqxjvwkybf " + "违禁词" * 40
NAME, REASON, KEYWORD = (f"Zqxjvwkybf 违禁词 {word}" for word in ("name", "reason", "keyword"))
MOBILE = "13812345678"
USAGE, REFUSED, DENIED, BAD_CONFIG = 2, 4, 5, 10


def withhold(market, *words, who="bank", expected=0):
    reference = [] if {"--undo", "--list"} & set(words) else ["--reference", "网信办〔2026〕7号"]
    config = market.net / "1/node.toml"
    return market.output(who, "node", "withhold", *words, *reference, "--config", config, expected=expected)


def has_words(data):
    return any(word.lower().encode() in data.lower() for word in WORDS)


def plant(market):
    """In a current value, a copy, a past value, a list, a private effect and a draft."""
    sale = market.list_product(TITLE, "--description", DESCRIPTION)
    market.list_product("Lawful")
    entry = market.run("vendor-b", "submit", "org", "update", "--name", NAME)["index"]
    market.submit("vendor-b", "org", "update", "--name", "final")
    order = market.submit(
        "buyer", "order", "place", sale["listing"], "--purpose", "research", "--through", "2029-12-31"
    )
    rejection = market.run("provider", "submit", "order", "reject", order, "--reason", REASON)["record"]
    market.submit(
        "regulator", "attest", "credential", "@department", "--for", "department", "--document", market.file("law")
    )
    content = ["--name", "Permits", "--keywords", f"roads,{KEYWORD}", "--attribute", "unconditional", "--modes", "api"]
    catalogue = market.submit(
        "department", "catalogue", "enter", "--code", "CA-1", *content, "--grade", 1, "--personal", "none"
    )
    market.submit("regulator", "catalogue", "publish", catalogue)
    sale["approval"] = market.agree(["provider"], "listing", "describe", sale["listing"], "--description", TITLE)

    assert "description.title" in withhold(market, sale["asset"], expected=USAGE)
    assert "free texts" in withhold(market, sale["asset"], "applicant", expected=USAGE)
    assert "listing_details" in withhold(market, sale["listing"], "description", expected=USAGE)
    assert "a code" in withhold(market, "@vendor-b", "profile.name", expected=USAGE)
    assert "genesis" in withhold(market, "@exchange-a", "profile.name", expected=USAGE)
    withhold(market, sale["asset"], "description.title")
    withhold(market, f"listing_details/{sale['listing']}", "description")
    withhold(market, "@vendor-b", "profile.name", "--entry", entry)
    withhold(market, catalogue, "content.keywords.2")
    withhold(market, rejection, "reject.reason", expected=DENIED)
    withhold(market, rejection, "reject.reason", who="regulator")
    assert len(json.loads(withhold(market, "--list", "--json"))["texts"]) == 5
    assert not has_words((market.net / "1/withheld.json").read_bytes())
    market.reload(1)
    return sale


def no_route_serves_them(market):
    all_targets = targets(market.client("auditor"), WORDS)
    found = [
        target for target, answer in crawl(market.client("regulator"), all_targets) if has_words(decodings(answer.body))
    ]
    routes = {target.split("?")[0].split("/")[2] for target in found}
    assert routes >= set(
        "browse catalogue changes entries history proofs records related search subjects tasks".split()
    ), routes
    for who in None, "provider", "exchange-a":
        for target, answer in crawl(market.client(who), all_targets):
            assert not has_words(decodings(answer.body)), (who, target)
    print(f"ok    {len(found)} of {len(all_targets)} responses contain a text for the regulator, and none for others")

    for word in map(quote, WORDS):
        for who, matches in (None, 0), ("auditor", 1):
            client = market.client(who)
            assert bool(client.json(f"/v1/search?q={word}&limit=1").get("next")) == bool(matches)
            assert len(client.json(f"/v1/search?q={word}&limit=1")["found"]) == matches
            assert [client.json(f"/v1/browse?q={word}&kind={kind}")["total"] for kind in ("listing", "catalogue")] == [
                matches
            ] * 2
    assert market.client().json("/v1/browse")["total"] == 1


def the_deal_settles(market, sale):
    market.deposit("buyer", "1000.00", "T-1")
    contract = market.contract(sale["listing"], "buyer")
    replacing = "--for", sale["product"], "--accept-hazard", "replaced_file"
    market.run("provider", "connector", "publish", market.file("corrected"), *replacing)
    market.perform(contract, "1000.00")
    assert "300.00 CNY" in market.text("vendor-b", "statement", "--income", "--recompute")
    statement = market.directory / "income.html"
    market.text("vendor-b", "statement", "--income", "-o", statement)
    run("verify", statement, "--policy", market.net / "policy.txt")
    assert not has_words(decodings(statement.read_bytes()))


def commands_explain(market, sale):
    assert MARK in market.output("buyer", "show", sale["product"])
    assert MARK in market.output("buyer", "title", sale["asset"], expected=DENIED)
    for words in ["show", sale["product"]], ["title", sale["asset"]]:
        assert "违禁词" in market.output("regulator", *words), words
    assert MARK in market.output("buyer", "history", sale["asset"], expected=DENIED)
    assert "Complete and unaltered" in market.output("auditor", "history", sale["asset"])
    assert "E_WITHHELD" in market.output("exchange-a", "approval", "give", sale["approval"], "--yes", expected=DENIED)
    assert sale["approval"][:9] in market.output("exchange-a", "tasks")
    assert "already" in withhold(market, sale["product"], "title", expected=REFUSED)
    again = market.run("merchant", "submit", "asset", "--title", TITLE, "--content", market.file("again"))
    assert (again["code"], again["verified"]) == ("E_OK", False) and "outbox" in again, again
    rows = [{"row": 2, "cells": {"title": TITLE, "content": "0" * 64}}]
    plan = json.dumps({"kind": "assets", "facts": True, "rows": rows})
    assert market.client("provider").ask("POST", "/v1/imports/plan", plan, "application/json").status == 451


def the_feed_continues(market):
    """Also when it compares this node with one that withholds nothing."""
    both = f"{market.url()},{market.url(market.nodes[2]['http_port'])}"
    for url in market.url(), both:
        lines = market.output("exchange-a", "feed", "--once", "--format", "jsonl", "--url", url)
        assert f'"title":"{MARK}"' in lines and '"gross_minor":"100000"' in lines and "withholds a text" in lines
        assert not has_words(lines.encode())
    lines = market.output("auditor", "feed", "--once", "--format", "jsonl", "--url", both)
    assert has_words(lines.encode()) and MARK not in lines


def the_list_is_never_lost(market, sale):
    def is_served():
        return has_words(fetch(market.client(), f"/v1/subjects/product/{sale['product']}").body)

    file, config = market.net / "1/withheld.json", market.net / "1/node.toml"
    intact = file.read_text()
    file.write_text(intact[:-20])
    market.reload(1, "not_reloaded")
    assert not is_served()
    run("down", "--dir", market.net)
    assert "withheld.json" in run("node", "run", "--config", config, expected=BAD_CONFIG)
    file.write_text(intact)
    config.write_text(config.read_text() + '\n[http]\nfiling_number = "沪网信备31000000000000000001号"\n')
    run("up", "--dir", market.net, CIRCULA_HOME=str(market.directory / "home"))
    assert not is_served()
    assert market.client().json("/v1/status")["filing_number"].startswith("沪网信备")
    withhold(market, sale["asset"][:9], "description.title", "--undo")
    market.reload(1)
    assert is_served()


def personal_data_is_not_stored(market):
    draft = market.directory / "personal.json"
    asset = ["asset", "--title", f"Call {MOBILE}", "--content", market.file("calls")]
    market.run("provider", "draft", *asset, "--no-dry-run", "-o", draft)
    market.run("provider", "sign", draft, "--yes")
    refusal = market.output("provider", "submit", draft, "--anyway", expected=REFUSED)
    assert "E_PI_FIELD" in refusal and "not stored" in refusal and "--resume" not in refusal, refusal
    market.submit("provider", "asset", "--title", "Afterwards", "--content", market.file("calls"))
    run("backup", market.directory / "backup", "--config", market.net / "1/node.toml")
    chain = (market.directory / "backup/chain.export").read_bytes()
    assert b"Afterwards" in chain and DESCRIPTION.encode() in chain and MOBILE.encode() not in chain
    assert MOBILE not in (market.net / "1/node.log").read_text()


with growing_market(learners=1) as market:
    sale = plant(market)
    the_deal_settles(market, sale)
    commands_explain(market, sale)
    no_route_serves_them(market)
    the_feed_continues(market)
    personal_data_is_not_stored(market)
    market.run("auditor", "audit")
    the_list_is_never_lost(market, sale)
