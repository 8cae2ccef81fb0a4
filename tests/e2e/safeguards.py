#!/usr/bin/env python3
"""The safeguards of rules 4, through the commands of each role."""
import json
import os
import signal
import time

from growing_market import growing_market
from one_node import eventually


def fields(market, subject, who="regulator"):
    return market.run(who, "show", subject)["fields"]


def signed_draft(market, signers, *words):
    draft = market.file("").with_suffix(".json")
    market.run(signers[0], "draft", *words, "-o", draft)
    for signer in signers:
        market.run(signer, "sign", draft, "--yes")
    return draft


def required(market, who, *words):
    drafted = market.run(who, "draft", *words, "-o", market.file("").with_suffix(".json"))
    return {name for name, oid in market.oids.items() if any(one["oid"] == oid for one in drafted["required"])}


def review(market, who, *words):
    return " ".join(market.output(who, "draft", *words, "-o", market.file("").with_suffix(".json")).split())


def a_kept_sale_fails_and_an_exclusive_licence_holds(market):
    product = market.list_product("Crane moves")["product"]
    signers = ["provider", "buyer", "registrar"]
    sale = ["transfer", product, "--right", "O", "--to", "@buyer=1000000", "--signer", "@registrar"]
    kept = signed_draft(market, signers, *sale)
    terms = ["--acts", "query", "--purposes", "research", "--through", "2027-01-01", "--exclusivity", "exclusive"]
    grant = ["licence", "grant", product, "--licensee", "@merchant", *terms, "--signer", "@arbitrator"]
    assert "@arbitrator becomes the licence's forum" in review(market, "provider", *grant)
    licence = market.agree(["provider", "merchant", "arbitrator"], *grant)
    assert fields(market, licence)["forum"] == market.oids["arbitrator"]
    assert "E_CONFLICT" in market.output("provider", "submit", kept, expected=4)
    assert "@merchant keeps a sole or exclusive licence" in review(market, "provider", *sale)
    market.agree(signers, *sale)

    revoke = ["licence", "revoke", licence, "--reason", "breach"]
    assert required(market, "buyer", *revoke) == {"buyer", "merchant"}
    market.agree(["buyer", "arbitrator"], *revoke, "--signer", "@arbitrator")


def a_correction_requires_the_exchange(market):
    correction = [
        "deposit",
        "correct",
        market.deposit("buyer", "50.00", "T-1"),
        "--owner",
        "@broker",
        "--reason",
        "typo",
    ]
    assert required(market, "bank", *correction) == {"bank", "exchange-a"}
    market.agree(["bank", "exchange-a"], *correction)


def a_suspension_stays_at_its_exchange(market):
    order = [
        "order",
        "place",
        market.list_product("Tides")["listing"],
        "--purpose",
        "research",
        "--through",
        "2029-12-31",
    ]
    market.admit_member("exchange-a", "newcomer", "buyer")
    market.submit("exchange-a", "org", "suspend", "@newcomer", "--reason", "unpaid fees")
    assert "E_ORG_SUSPENDED" in market.output("newcomer", "submit", *order, expected=5)
    market.submit("newcomer", "asset", "--title", "Own data", "--content", market.file("own"))
    market.submit("exchange-a", "org", "reinstate", "@newcomer")
    market.submit("newcomer", *order)


def a_seizure_waits_for_its_notice(market):
    asset = market.list_product("Berths")["asset"]
    market.decide("exchange-a", "decide", "parameter", "notice", 5)

    def announce(target, *property):
        order = market.submit("regulator", "freeze", target, "--reason", "inquiry", "--document", market.file("order"))
        custody = ["--to", "@department", "--document", market.file("judgment")]
        return order, market.agree(["regulator", "department"], "seize", order, *property, *custody)

    _, shares = announce(asset, "--from", "@provider", "--right", "H")
    _, money = announce("@broker", "--from", "@broker", "--amount", "20.00", "--exchange", "@exchange-a")
    order, stopped = announce("@broker", "--from", "@broker", "--amount", "5.00", "--exchange", "@exchange-a")
    assert "announced seizure" in market.text("provider", "tasks")
    assert fields(market, shares, "provider")["seized_at_s"] == "0"
    market.submit("regulator", "unfreeze", order, "--reason", "appeal upheld")
    market.run("exchange-a", "clock", "advance", "--by", "20d")
    assert fields(market, stopped)["stopped_with"] == "E_STATE"
    assert '"step": "seized"' in json.dumps(market.run("buyer", "history", asset, "--right", "H"))
    lines = market.run("department", "statement", "--account", "--exchange", "@exchange-a")["lines"]
    assert [(line["reference"], line["amount_minor"]) for line in lines] == [(money, "2000")], lines


def an_outage_extends_a_veto_window(market):
    def height():
        return int(market.client().json("/v1/status")["checkpoint"]["height"])

    market.decide("exchange-a", "decide", "parameter", "outage-after", "10s")
    market.decide("exchange-a", "decide", "parameter", "veto-window", "1h")
    market.decide("exchange-a", "decide", "parameter", "notice", 3)
    idle_from = height()
    eventually("the idle chain adds blocks", lambda: height() >= idle_from + 2)
    node = int((market.net / "1/node.pid").read_text())
    os.kill(node, signal.SIGSTOP)
    time.sleep(10)
    os.kill(node, signal.SIGCONT)
    eventually("the outage is recorded", lambda: market.client().ask("GET", "/v1/subjects/config/outage").status == 200)
    subjects = market.run("regulator", "tasks")["subjects"]
    [veto] = [task for subject in subjects for task in subject["tasks"] if task["action"] == "object"]
    assert int(veto["due_ms"]) >= 1000 * int(fields(market, "config/outage")["grace_until_s"]), veto


with growing_market() as market:
    a_kept_sale_fails_and_an_exclusive_licence_holds(market)
    a_correction_requires_the_exchange(market)
    a_suspension_stays_at_its_exchange(market)
    a_seizure_waits_for_its_notice(market)
    market.run("regulator", "audit")
with growing_market(clock=()) as market:
    an_outage_extends_a_veto_window(market)
    market.run("regulator", "audit")
