"""Requests every GET route of the OpenAPI document with every id on the ledger, and decodes the responses."""
import base64
import binascii
import contextlib
import json
import re
from urllib.parse import quote

from one_node import eventually

OBJECT_KINDS = "org asset product listing agreement order contract event dispute pledge catalogue share".split()


def fetch(client, target):
    """Repeats a request while the node updates its views."""
    answers = [client.ask("GET", target)]
    if answers[0].status == 503:
        eventually(target, lambda: answers.append(client.ask("GET", target)) or answers[-1].status != 503)
    assert answers[-1].status < 500 and answers[-1].status != 429, (target, answers[-1])
    return answers[-1]


def pages(client, target):
    """Each page's target and response."""
    while target:
        answer = fetch(client, target)
        yield target, answer
        target = json.loads(answer.body).get("next") if answer.media_type.endswith("json") else None


def rows(client, target, name):
    return [row for _, answer in pages(client, target) for row in json.loads(answer.body)[name]]


def decodings(body):
    """The response, followed by every run of hex or base64 in it, decoded."""
    with contextlib.suppress(ValueError):
        body = json.dumps(json.loads(body), ensure_ascii=False).encode()
    found = [body]
    for run in re.findall(rb"[\w+/-]{8,}", body):
        with contextlib.suppress(binascii.Error):
            found.append(binascii.unhexlify(run))
            continue
        with contextlib.suppress(binascii.Error):
            found.append(base64.urlsafe_b64decode(run + b"=="))
    return b"\n".join(found)


def targets(auditor, words=()):
    assert not auditor.json("/v1/changes?limit=10000")["more"]
    return [target for found in targets_by_route(auditor, words, rows).values() for target in found]


def targets_by_route(auditor, words, rows):
    """`words` are searched for, and `rows` supplies the ids. Fails for a route whose parameters it cannot fill in, so
    no new route escapes."""
    paths = auditor.json("/v1/openapi.json")["paths"]
    kinds = [path.split("/")[3] for path in paths if path.startswith("/v1/subjects/")]
    keys = {
        kind: [row["subject"] for row in rows(auditor, f"/v1/state?limit=1000&prefix={kind}/", "subjects")]
        for kind in kinds
    }
    entries = rows(auditor, "/v1/entries?limit=1000", "entries")
    objects = [key for kind in OBJECT_KINDS for key in keys[kind] if key.count("/") == 1]
    oids = [key.removeprefix("org/") for key in keys["org"]]
    deals = [f"contract/{row['id']}" for row in rows(auditor, "/v1/state?prefix=contract/", "subjects")]
    records = [entry[name] for entry in entries if entry["kind"] == "record" for name in ("record", "envelope")]
    in_path = {
        "id": records,
        "index": [entry["index"] for entry in entries if entry["kind"] != "block"],
        "height": [0, 1, entries[-1]["height"]],
        "tile": ["0/000.p/3", "entries/000.p/3"],
        "name": ["E_OK"],
    }
    by_actor_or_object = [f"for={oid}&limit=1" for oid in oids] + [f"of={key}" for key in objects]
    searches = [f"q={quote(word)}" for word in words]
    figures = "institutions", "products", "certified", "dormant", "listed", "sales"
    queries = {
        "/v1/subjects": [f"prefix={kind}/&view=1" for kind in kinds],
        "/v1/state": [f"prefix={kind}/&view=1" for kind in kinds],
        "/v1/related": [f"to={key}{more}" for key in objects for more in ("", "&open=1&limit=1")],
        "/v1/restrictions": [f"of={key}" for key in objects],
        "/v1/readers": [f"of={key}&documents=1" for key in objects],
        "/v1/entitlements": [f"of={deal}" for deal in deals],
        "/v1/tasks": by_actor_or_object,
        "/v1/duties": by_actor_or_object,
        "/v1/search": searches
        + [
            f"q={row['id']}"
            for kind in ("asset", "product", "listing")
            for row in rows(auditor, f"/v1/subjects?prefix={kind}/", "subjects")
        ],
        "/v1/browse": [
            f"kind={kind}&all=1&{query}" for kind in ("listing", "catalogue") for query in ["q=", *searches]
        ],
        "/v1/receipts": [f"entries={index}" for index in in_path["index"]],
        "/v1/proofs": [f"history=1&subjects={','.join(keys['org'][:100])}"],
        "/v1/changes": ["limit=10000&proof=1"],
        "/v1/events": ["limit=1000"],
        "/v1/catalogue": [f"publisher={oid}" for oid in oids],
        "/v1/market/lines": [f"figure={figure}" for figure in figures]
        + [f"figure=sales&exchange={oid}" for oid in oids],
        "/v1/coverage/items": ["figure=members"],
        "/v1/unused/items": [f"holder={oid}&kind={kind}" for oid in oids for kind in ("asset", "catalogue")],
        "/v1/reports/tax": [f"exchange={oid}" for oid in oids],
        "/v1/reports/purchases": [f"org={oid}&exchange={key.split('/')[1]}" for oid in oids for key in keys["bank"]],
        "/v1/reports/unsettled": [f"payee={oid}" for oid in oids],
        "/v1/reports/assets": [f"holder={oid}&before=2030-01-01" for oid in oids],
    }
    found = {}
    for path, methods in paths.items():
        if "get" not in methods or methods["get"]["x-visibility"] == "operator":
            continue
        if match := re.fullmatch(r"(/v1/(subjects|history|proofs|lines|movements))/(\w+)/{id}", path):
            variants = ["", "?history=1"] if match[2] == "proofs" else [""]
            found[path] = [f"{match[1]}/{quote(key, '/@')}{query}" for key in keys[match[3]] for query in variants]
        elif match := re.search(r"{(\w+)}", path):
            found[path] = [path.replace(match[0], str(value)) for value in in_path[match[1]]]
        elif any(parameter["required"] for parameter in methods["get"]["parameters"]):
            found[path] = [f"{path}?{query}" for query in queries[path]]
        else:
            found[path] = [path] + [f"{path}?{query}" for query in queries.get(path, [])]
    return found


def crawl(client, all_targets):
    for target in all_targets:
        yield from pages(client, target)
