#!/usr/bin/env python3
"""Validates an export that uses every term of its context against DCAT-AP's SHACL shapes."""
import json
import subprocess
import sys
from pathlib import Path
from typing import Any

import dcat
from whole_market import empty_market

ROOT = Path(__file__).resolve().parents[2]
SHAPES = ROOT.parent / "shared/vectors/dcat-ap"


def violations(document: dict[str, Any]) -> list[str]:
    quads = dcat.jsonld.to_rdf(document, {"documentLoader": dcat.no_network, "format": "application/n-quads"})
    command = [ROOT / "scripts/web", "run", "node", "tests/e2e/shacl.mjs", *SHAPES.glob("*.ttl")]
    return subprocess.run(command, input=quads, stdout=subprocess.PIPE, text=True, check=True).stdout.splitlines()


def main() -> None:
    if not any(SHAPES.glob("*.ttl")):
        print(f"SKIPPED: {SHAPES} has no .ttl files; copy releases/3.0.1/shacl/ of github.com/SEMICeu/DCAT-AP there")
        sys.exit(77)
    with empty_market() as market:
        dcat.prepare(market)
        dcat.publish(market, market.file(dcat.ENTRIES))
        dcat.add_listings(market)
        file = market.directory / "catalogue.jsonld"
        market.run("buyer", "export", "catalogue", "-o", file)
        exported = json.loads(file.read_text())
        page = dcat.get(market, "/v1/catalogue?limit=5")
        empty = dcat.get(market, "/v1/catalogue?after=listing/z")

    text = json.dumps([{**document, "@context": None} for document in (exported, page)])
    terms = [term for term, value in exported["@context"].items() if not str(value).endswith(("/", "#", ":"))]
    assert not (unused := [term for term in terms if f'"{term}":' not in text]), unused
    assert not empty["dataset"]
    for document in exported, page, empty:
        assert not (found := violations(document)), "\n".join(found[:20])

    # The validator must miss each class that only @included states.
    del exported["@included"]
    paths = {line.split()[0] for line in violations(exported)}
    assert paths == set(dcat.RANGES), paths


if __name__ == "__main__":
    main()
