#!/usr/bin/env python3
"""Every operation of /v1/openapi.json is called on a market with a subject of every kind, as a program would call it
that knows nothing but the document; and each answer must be as the document says."""
import base64
import json
import sys
import time
from pathlib import Path
from urllib.parse import quote

try:
    from api_document import Document
except ImportError:
    print("SKIPPED: python3-jsonschema is not installed: scripts/setup test-all")
    sys.exit(77)
from api_client import Client, KeyFile
from whole_market import PATIENCE, empty_market

sys.path.append(str(Path(__file__).parent.parent / "vectors"))
import formats  # noqa: E402


class Caller:
    """Calls operations by their ids and keeps what was wrong."""

    def __init__(self, market):
        node = json.loads((market.net / "cluster.json").read_text())["nodes"][0]
        self.port = node["http_port"]
        self.clients = {"public": Client(self.port), "operator": Client(node["operator_port"])}
        self.clients["operator"].headers["Authorization"] = "Bearer " + (market.net / "1/operator.token").read_text()
        self.document = Document(self.clients["public"].ask("GET", "/v1/openapi.json").body)
        self.answered, self.faults, self.calls = set(), [], 0
        self.sign_in(market)

    def sign_in(self, market):
        for who in "regulator", "merchant", "provider":
            self.clients[who] = Client(self.port, KeyFile(market.net / f"homes/{who}/keys/officer.pem"))
        self.clients["party"] = self.clients["regulator"]  # who may read all

    def call(self, operation_id, query="", body=None, media_type="application/octet-stream", client=None, headers=(),
             method=None, **path):
        operation = self.document.operations[operation_id]
        target = operation["path"]
        for name, value in path.items():
            target = target.replace("{" + name + "}", quote(str(value), safe=""))
        answer = self.clients[client or operation["x-visibility"]].ask(
            method or operation["method"], target + query, body, media_type if body else None, headers)
        self.calls += 1
        self.faults += [f"{operation['method']} {target}{query}: {fault}"
                        for fault in self.document.faults(operation_id, answer)]
        if answer.status < 300:
            self.answered.add(operation_id)
        return json.loads(answer.body) if answer.media_type.endswith("json") else answer.body


def wait_until(what, condition):
    until = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < until, f"not in {PATIENCE} s: {what}"
        time.sleep(0.05)


def change_rules(caller, market):
    """By the one request that takes the officers' signatures."""
    plan = market.plan_rules(2)
    approvals = [formats.data(1, bytes.fromhex(one["key"])) + formats.data(2, base64.b64decode(one["signature"]))
                 for one in plan["signatures"]]
    caller.call("agreeOnRules", body=base64.b64decode(plan["rules"]) + formats.repeated(4, approvals))
    wait_until("rules 2 are in force", lambda: caller.call("getRules")["in_force"] == 2)


def leave_evidence(market):
    """Node 1 has signed two blocks for one place, as a node would have found it."""
    chain = bytes.fromhex(market.run("", "status")["chain_id"])
    key = KeyFile(market.net / "homes/exchange-a/node/keys/node.pem")
    place = {"height": 2, "term": 1, "parent": chain, "proposer": 1, "kind": 1}
    frames = [formats.stored_block(chain, {**place, "time_ms": time_ms}, key, [])["frame"] for time_ms in (1, 2)]
    evidence = (formats.data(1, "headers") + formats.number(2, 1) + formats.repeated(3, frames) +
                formats.data(4, "found by another"))
    directory = market.net / "1/evidence"
    directory.mkdir(exist_ok=True)
    (directory / f"{formats.sha256(evidence).hex()}.evidence").write_bytes(evidence)


def unsigned_envelope(market):
    """For a dry run: nobody has signed it."""
    draft = market.directory / "asset.json"
    market.run("provider", "draft", "asset", "--title", "Roads", "--content", market.file("roads"), "-o", draft)
    written = json.loads(draft.read_text())
    signatures = [formats.data(1, bytes.fromhex(one["key"])) + formats.data(2, bytes(64)) for one in written["required"]]
    records = [base64.b64decode(record) for record in written["records"]]
    return formats.number(1, 1) + formats.repeated(2, records) + formats.repeated(3, signatures)


def read_subjects(caller):
    for path in [path for path in caller.document.document["paths"] if path.startswith("/v1/subjects/")]:
        kind = path.split("/")[3]
        name = "".join(word.title() for word in kind.split("_"))
        get = caller.document.document["paths"][path]["get"]["operationId"]
        ids = [one["id"] for one in caller.call("listState", f"?prefix={kind}/&view=1")["subjects"]]
        if kind == "replay":  # is in no list: the ids that were spent, by the hour in which they expire
            record = caller.call("listEvents", "?limit=1000")["events"][-2]["record"]
            ids = [int(caller.call("getRecord", id=record)["expires_at_ms"]) // 3_600_000]
        for one in ids[:4]:
            caller.call(get, id=one)
            caller.call(f"get{name}Proof", id=one)
            if kind != "replay":
                caller.call(f"get{name}History", id=one)
                caller.call(f"get{name}Proof", "?history=1", id=one)
            if kind in ("order", "contract", "share"):
                caller.call(f"get{name}Timeline", id=one)
            if kind in ("account", "income"):
                caller.call(f"get{name}Lines", "?limit=1", id=one)
        if kind == "account":
            for one in ids[0], next(one for one in ids if one.startswith("bank/")):
                caller.call("getBankMovements", id=one)
        for client in "public", "merchant":
            caller.call(get, client=client, id=ids[0])
        caller.call(get, id="none")
    for query in "?before=2026-05-01", "?height=3", "?history_to=3", "?from=2026-04-01&to=2026-05-01":
        caller.call("getOrgProof", query, id=ids_of(caller, "org")[0])
    effects = [{"subject": f"org/{ids_of(caller, 'org')[0]}", "seq": "0"}]
    caller.call("locateEffects", body=json.dumps({"effects": effects}), media_type="application/json")


def search(caller):
    wait_until("a title is found", lambda: caller.call("search", "?q=Bus").get("found"))
    [found] = caller.call("search", "?q=Bus")["found"]
    for words in found["id"], "R1-2026", "SJ3512026070042", "none such":
        caller.call("search", "?q=" + quote(words))
    voucher = "?q=SJ3512026070042"
    assert caller.call("search", voucher + "&kind=asset,product") == caller.call("search", voucher)
    caller.call("listRelated", f"?to={found['subject']}&limit=1")
    caller.call("listRelated", f"?to={found['subject']}&open=1")
    caller.call("listTitles", "?limit=1")
    caller.call("listTitles", f"?holder={found['oid']}&kind=asset")
    caller.call("listTasks", "?limit=1000", client="regulator")
    for asset in ids_of(caller, "asset"):
        caller.call("listDuties", f"?of=asset/{asset}", client="regulator")
    caller.call("listRestrictions", f"?of={found['subject']}")
    for organisation in ids_of(caller, "org"):
        caller.call("getTaxReport", f"?exchange={organisation}&from=2020-01")
        caller.call("listAssetCandidates", f"?holder={organisation}&before=2027-01-01")
        caller.call("getProofs", f"?subjects=org/{organisation},income/{organisation}/CNY&history=1", client="party")
        caller.call("listUnsettled", f"?payee={organisation}")
        for venue in ids_of(caller, "bank"):
            caller.call("getPurchaseReport", "?org={}&exchange={}&currency={}".format(organisation, *venue.split("/")))
    caller.call("countLicences")
    for group in caller.call("listUnused", "?limit=10")["groups"]:
        caller.call("listUnusedItems", "?holder={holder}&kind={kind}&province={province}".format(**group))
    for kind in "listing", "catalogue":
        caller.call("browse", f"?kind={kind}&all=1")
    caller.call("getSharingReport", client="regulator")
    caller.call("getCoverage", "?limit=1")
    caller.call("listCoverageItems", "?figure=members&limit=1")
    for figure in "institutions&limit=1", "certified&of=35", "sales":
        caller.call("listMarketLines", f"?figure={figure}", client="regulator")


def ids_of(caller, kind):
    return [one["id"] for one in caller.call("listSubjects", f"?prefix={kind}/")["subjects"]]


def read_log(caller):
    entries = caller.call("listEntries", "?limit=1000")["entries"]
    for entry in entries:
        if entry["kind"] == "record":
            for operation in "getRecord", "getRecordStatus", "getReceipt":
                caller.call(operation, id=entry["record"])
            last = entry
    envelope = caller.call("getRecord", id=last["envelope"])["bytes"]
    caller.call("submitEnvelope", body=json.dumps({"envelope": envelope}), media_type="application/json")
    caller.call("getRecordStatus", id=last["envelope"])
    caller.call("getRecordStatus", id="0" * 64)
    for parts in "blocks", "times", "effects", "records":
        caller.call("getReceipts", f"?entries={last['index']}&with={parts}&height=1")
    for height in 0, 1, "latest", 99_999:
        caller.call("getBlock", height=height)
    for operation in "getStoredBlock", "getChainBlock":
        caller.call(operation, height=1)
    for operation in "getEntry", "getEntryEffects", "getEntryProof":
        caller.call(operation, index=1)
    caller.call("getReceipts", f"?entries=1,{last['index']}", client="regulator")
    caller.call("listChanges", "?limit=10000&proof=1", client="regulator")
    for tile in "0/000.p/3", "entries/000.p/3":
        caller.call("getTile", tile=tile)


def main():
    with empty_market() as market:
        caller = Caller(market)
        change_rules(caller, market)
        leave_evidence(market)
        caller.call("getEvidence", id=caller.call("listEvidence")["evidence"][0]["id"])
        market.fill()
        caller.sign_in(market)  # the commands have opened more sessions than a key can keep
        read_subjects(caller)
        search(caller)
        read_log(caller)
        caller.call("listNodes", client="regulator")
        caller.call("dryRun", body=unsigned_envelope(market), client="provider")
        rows = [{"row": 2, "cells": {"title": "Imported", "content": "0" * 64}}, {"row": 3, "cells": {"title": "x" * 201}}]
        caller.call("planImport", body=json.dumps({"kind": "assets", "facts": True, "rows": rows}),
                    media_type="application/json", client="provider")
        caller.call("getOutcome", name="E_OK")
        claim = caller.clients["public"].sign_challenge(KeyFile(market.net / "homes/buyer/keys/officer.pem"))
        caller.call("openSession", body=json.dumps(claim), media_type="application/json")
        caller.call("openSession", body="{}", media_type="application/json")
        replayed = caller.call("openSession", body=json.dumps(claim), media_type="application/json")
        assert replayed["status"] == 401, replayed
        # What takes nothing, and what is wrong everywhere.
        for operation in caller.document.operations.values():
            needs = [one["name"] for one in operation["parameters"] if one["required"]]
            name = operation["operationId"]
            if operation["method"] == "GET" and not needs:
                caller.call(name)
            if name != "closeSession":
                path = {one: "none" for one in needs if "{" + one + "}" in operation["path"]}
                caller.call(name, "?unknown=1", **path)
                caller.call(name, headers={"Host": "elsewhere.example"}, **path)
                assert caller.call(name, method="PATCH", **path)["status"] == 405, name
                if operation["x-visibility"] != "public":
                    wrong_listener = "public" if operation["x-visibility"] == "operator" else "operator"
                    assert caller.call(name, client=wrong_listener, **path)["status"] in (404, 405), name
        caller.call("closeSession", client="merchant")
        missing = set(caller.document.operations) - caller.answered
        for line in [*caller.faults, *(f"{name} was never answered" for name in sorted(missing))][:50]:
            print("FAILED", line)
        print(f"{caller.calls} answers, {len(caller.faults)} faults; {len(caller.answered)} operations, {len(missing)} left out")
        return 1 if caller.faults or missing else 0


sys.exit(main())
