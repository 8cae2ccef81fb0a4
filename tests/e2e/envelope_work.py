#!/usr/bin/env python3
"""A node refuses an envelope that would delay other members, and then checks every record of that payer."""
import json
import sys
import time
from pathlib import Path

from one_node import eventually, is_ready, one_node, run

sys.path.append(str(Path(__file__).parents[2] / "scripts"))
from benchmark import lineage  # noqa: E402
from benchmark.client import Connection, Endpoint, Member, field  # noqa: E402

EXEMPT_RECORDS = 8


def certified_asset(node):
    def submit(member, *words):
        return json.loads(run("submit", *words, "--json", "--quiet", "--home", node.homes / member))

    asset = submit("provider", "asset", "--title", "Roads", "--content", __file__)["id"]
    submit("registrar", "certify", "waive", asset, "--reason", "test")
    valid_to = f"{time.gmtime().tm_year + 1}-12-31"
    submit("registrar", "certify", "issue", asset, "--through", valid_to, "--holders", "@provider=1000000")
    subject = Connection(Endpoint(node.port)).send(f"/v1/subjects/asset/{asset}").json()["subject"]
    return bytes.fromhex(subject.removeprefix("asset/"))


def codes(maker, records):
    """The outcomes of the records, or the node's refusal of their envelope."""
    answer = json.loads(Connection(Endpoint(maker.port)).send("/v1/records", maker.envelope(records)).body)
    if "records" in answer:
        return {record["code"] for record in answer["records"]}
    assert "budget.envelope_accesses = 1000" in answer["detail"], answer
    return answer["code"]


with one_node() as node:
    with node.running():
        eventually("the node starts", lambda: is_ready(node.port))
        maker = Member(node.homes / "provider", "cdo", node.port)
        asset = certified_asset(node)
        costly = lineage.build(maker, asset, versions=2)

    def cheap(count):
        return maker.records(lineage.PRODUCT, field(1, field(1, lineage.describe([asset], lineage.BASIS_RIGHT))), count)

    # The restart also ends any suspicion that building the lineage has caused.
    node.configure("[budget]\nenvelope_accesses = 1000")
    with node.running():
        eventually("the node restarts", lambda: is_ready(node.port))
        assert codes(maker, costly.records(maker, EXEMPT_RECORDS + 1)) == "E_LIMIT"
        print("ok    an expensive envelope is refused")
        # A sample would find the expensive record in one envelope of 64.
        assert codes(maker, cheap(63) + costly.records(maker, 1)) == "E_LIMIT"
        print("ok    its payer cannot hide an expensive record among cheap ones")
        assert codes(maker, cheap(64)) == {"E_OK"}
        assert codes(maker, costly.records(maker, EXEMPT_RECORDS)) == {"E_CONFLICT"}
        print("ok    cheap envelopes and small envelopes are admitted")
