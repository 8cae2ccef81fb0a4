#!/usr/bin/env python3
"""Reads the DCAT export with PyLD, and imports it into an empty ledger."""
import json
import sys
from collections import defaultdict
from decimal import Decimal
from pathlib import Path

try:
    from pyld import jsonld
except ImportError:
    print("SKIPPED: python3-pyld is not installed: scripts/setup test-all")
    sys.exit(77)
from api_client import Client
from whole_market import empty_market

DCAT, DCT = "http://www.w3.org/ns/dcat#", "http://purl.org/dc/terms/"
FOAF, ODRL = "http://xmlns.com/foaf/0.1/", "http://www.w3.org/ns/odrl/2/"
RDF, EU = "http://www.w3.org/1999/02/22-rdf-syntax-ns#", "http://publications.europa.eu/resource/authority/"
MONTHLY = "urn:circula:term:monthly_units"
REAL_DATA = Path(__file__).resolve().parents[3] / "shared/data"

# The mandatory properties of DCAT-AP 3 and of an ODRL offer, with the kind of their values.
MANDATORY = {
    DCAT + "Catalog": {DCT + "title": "literal", DCT + "description": "literal", DCT + "publisher": "IRI"},
    DCAT + "Dataset": {DCT + "title": "literal", DCT + "description": "literal"},
    DCAT + "Distribution": {DCAT + "accessURL": "IRI"},
    FOAF + "Agent": {FOAF + "name": "literal"},
    ODRL + "Offer": {ODRL + "assigner": "IRI", ODRL + "permission": "blank node"},
    ODRL + "Permission": {ODRL + "action": "IRI", ODRL + "target": "IRI"},
}

# The classes that DCAT-AP requires of values without properties of their own, or with a subclass.
RANGES = {
    DCT + "accessRights": DCT + "RightsStatement",
    DCT + "accrualPeriodicity": DCT + "Frequency",
    DCAT + "landingPage": FOAF + "Document",
    FOAF + "page": FOAF + "Document",
    ODRL + "hasPolicy": ODRL + "Policy",
}

GRADED = {"grade": 2, "personal_information": "none"}
ENTRIES = [
    {"code": "007", "name": "No summary"},
    {
        "code": "JT/1",
        "name": "道路车速",
        "summary": 'Speeds, "by road" <b>',
        "data_items": ["time; zone", "a, b"],
        "keywords": ["交通、运输"],
        "format": "CSV",
        "update_frequency": "yearly",
        "modes": ["file", "api"],
        "attribute": "conditional",
        "conditions": "For planning",
        "landing_page": "https://example.org/a?b#c",
        "coverage": "厦门",
        **GRADED,
    },
    {"code": "GA-1", "name": "Cases", "attribute": "not_shared", "legal_basis": "Article 9", **GRADED},
    *({"code": f"N-{n}", "name": f"Entry {n}"} for n in range(500)),  # more than one page
]


def no_network(url, _):
    raise AssertionError(f"the export refers to {url}")


class Graph:
    def __init__(self, document):
        self.objects = defaultdict(list)
        for triple in jsonld.to_rdf(document, {"documentLoader": no_network})["@default"]:
            self.objects[triple["subject"]["value"], triple["predicate"]["value"]].append(triple["object"])

    def all(self, node, predicate):
        return [term["value"] for term in self.objects.get((node, predicate), [])]

    def one(self, node, *path):
        for predicate in path:
            [node] = self.all(node, predicate)
        return node

    def having(self, predicate, value):
        return [node for node, other in self.objects if other == predicate and value in self.all(node, predicate)]

    def constraints(self, node, predicate):
        """Right operands, by left operand and operator."""
        return {
            (self.one(one, ODRL + "leftOperand"), self.one(one, ODRL + "operator")): sorted(
                self.all(one, ODRL + "rightOperand")
            )
            for one in self.all(node, ODRL + predicate)
        }


def get(market, target):
    port = json.loads((market.net / "cluster.json").read_text())["nodes"][0]["http_port"]
    return json.loads(Client(port).ask("GET", target).body)


def entries(market):
    """The published content by code, read without the export."""
    found, target = {}, "/v1/subjects?prefix=catalogue/&view=1&limit=1000"
    while target:
        page = get(market, target)
        states = [subject["fields"] for subject in page["subjects"]]
        found |= {state["content"]["code"]: state["content"] for state in states if state["status"] == "published"}
        target = page.get("next")
    return found


def prepare(market):
    market.run("exchange-a", "rules", "upgrade", "3", "--yes")
    market.submit(
        "regulator", "attest", "credential", "@department", "--for", "department", "--document", market.file("charter")
    )


def publish(market, file, *options):
    for party in "department", "regulator":
        market.run(
            party, "import", "catalogue", file, "--column", "owner=", "--set", "owner=@department", "-y", *options
        )


def add_entries(market):
    publish(market, market.file(ENTRIES))
    for file in REAL_DATA / "firstdata-china/sources.jsonl", REAL_DATA / "cftc-data-json/data.json":
        if file.exists():
            publish(market, file, "--fix", "shorten,redact")
    hidden = [{"code": "R", "name": "Withheld"}, {**ENTRIES[1], "name": "Withheld"}, {**ENTRIES[2], "code": "Withheld"}]
    retired = market.run("department", "import", "catalogue", market.file(hidden), "-y")["rows"][0]["subject"]
    market.submit("department", "catalogue", "retire", retired.split("/")[1])


def add_listings(market):
    text = market.file("terms")
    asset = market.submit("provider", "asset", "--title", "Sensors", "--content", text)
    market.certify(asset)
    offers = {
        "Fixed": ["--price", "1234.50", "--purposes", "research,logistics", "--description", "Speed by road"],
        "Free": ["--through", "2098-12-31"],
        "Metered": ["--tariff", market.file("up_to,price\n1000,0.05\n5000,0.0008\n")],
    }
    for title, options in offers.items():
        product = market.submit(
            "provider",
            "product",
            "--title",
            title,
            "--kind",
            "api",
            "--unit",
            "call",
            "--input",
            asset,
            "--process",
            text,
        )
        market.certify(product)
        terms = {
            "rounding": "largest_remainder",
            "steps": [{"split": {"payees": [{"party": "@provider", "share_ppm": 1_000_000}]}}],
        }
        agreement = market.submit(
            "provider",
            "agreement",
            market.file({"register": {"version": 1, "product": product, "currency": "CNY", "terms": terms}}),
        )
        market.agree(
            ["provider", "exchange-a"],
            "listing",
            "list",
            product,
            "--exchange",
            "@exchange-a",
            "--agreement",
            agreement,
            "--offer",
            text,
            *options,
        )


def check_mandatory(graph):
    for kind, properties in MANDATORY.items():
        nodes = graph.having(RDF + "type", kind)
        assert nodes, kind
        for node in nodes:
            for predicate, expected in properties.items():
                found = {term["type"] for term in graph.objects.get((node, predicate), []) if term["value"]}
                assert found == {expected}, (node, predicate, found)


def check_ranges(graph):
    for node, predicate in graph.objects:
        for value in graph.all(node, predicate) if predicate in RANGES else []:
            assert RANGES[predicate] in graph.all(value, RDF + "type"), (node, predicate)


def check_entry(graph):
    [entry] = graph.having(DCT + "identifier", "JT/1")
    assert graph.one(entry, DCT + "description") == ENTRIES[1]["summary"]
    assert graph.one(entry, DCT + "accrualPeriodicity") == EU + "frequency/ANNUAL"
    assert graph.one(entry, DCT + "accessRights") == EU + "access-right/RESTRICTED"
    assert graph.one(entry, DCAT + "landingPage") == ENTRIES[1]["landing_page"]
    assert graph.one(entry, DCAT + "keyword") == "交通、运输"
    assert graph.having(DCT + "accessRights", EU + "access-right/NON_PUBLIC") == graph.having(DCT + "title", "Cases")


def offer(graph, title):
    """The permission's constraints, and the constraints of each price."""
    [dataset] = graph.having(DCT + "title", title)
    permission = graph.one(dataset, DCAT + "distribution", ODRL + "hasPolicy", ODRL + "permission")
    prices = {}
    for duty in graph.all(permission, ODRL + "duty"):
        action = graph.one(duty, ODRL + "action")
        assert graph.one(action, RDF + "value") == ODRL + "compensate"
        refined = graph.constraints(action, "refinement")
        assert refined[ODRL + "unitOfCount", ODRL + "eq"] == ["call"]
        prices[Decimal(*refined[ODRL + "payAmount", ODRL + "eq"])] = graph.constraints(duty, "constraint")
    return graph.constraints(permission, "constraint"), prices


def check_offers(graph):
    above, up_to = (MONTHLY, ODRL + "gt"), (MONTHLY, ODRL + "lteq")
    purposes = {(ODRL + "purpose", ODRL + "isAnyOf"): ["logistics", "research"]}
    assert offer(graph, "Fixed") == (purposes, {Decimal("1234.50"): {}})
    assert offer(graph, "Free") == ({}, {})
    tiers = {Decimal("0.05"): {above: ["0"], up_to: ["1000"]}, Decimal("0.0008"): {above: ["1000"], up_to: ["5000"]}}
    assert offer(graph, "Metered") == ({up_to: ["5000"]}, tiers)
    assert len(graph.having(ODRL + "unit", EU + "currency/CNY")) == 3


def main():
    with empty_market() as market:
        prepare(market)
        add_entries(market)
        add_listings(market)
        original = entries(market)
        assert len(original) >= len(ENTRIES)
        file = market.directory / "catalogue.jsonld"
        for options, expected in (["--publisher", "@provider"], 0), ([], len(original)):
            saved = market.run("buyer", "export", "catalogue", "-o", file, *options)
            assert (saved["entries"], saved["listings"]) == (expected, 3), saved
        exported = json.loads(file.read_text())
        assert get(market, "/v1/catalogue")["dataset"][0] == exported["dataset"][0]
    assert "Withheld" not in json.dumps(exported) and "next" not in exported
    graph = Graph(exported)
    assert len(graph.all(exported["@id"], DCAT + "dataset")) == len(original) + 3
    check_mandatory(graph)
    check_ranges(graph)
    check_entry(graph)
    check_offers(graph)
    with empty_market() as market:
        prepare(market)
        publish(market, market.file(exported))
        imported = entries(market)
    for code in original | imported:
        assert imported.get(code) == original.get(code), (imported.get(code), original.get(code))
    print(f"{len(original)} entries are unchanged after export and import")


if __name__ == "__main__":
    main()
