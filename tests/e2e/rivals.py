#!/usr/bin/env python3
"""An exchange without a node, its member and the public learn nothing of a deal among another exchange's members
(docs/operations/neutral-operators.md). The auditor runs the same crawl, and must find every secret."""
import base64
import collections
import json
import os
import re

from crawl import crawl, decodings, pages, targets
from growing_market import formats, growing_market

AMOUNTS = {  # in fen
    "amended total": 76_543_210_987,
    "first instalment": 51_234_567_890,
    "deposit": 98_765_432_913,
    "buyer's balance": 98_765_432_913 - 51_234_567_890,
    "vendor's income": 15_370_370_367,
    "payout": 4_321_987_651,
    "disputed price": 39_182_736_453,
    "valuation": 86_420_975_319,
    "loan": 27_182_818_283,
}
OUTSIDERS = "rival", "rivals-member", None


def yuan(minor):
    return f"{minor // 100}.{minor % 100:02}"


def amount(name):
    return yuan(AMOUNTS[name])


def amounts_in(data):
    digits = re.sub(rb"(?<=\d)[,.](?=\d)", b"", data)
    return {
        name
        for name, minor in AMOUNTS.items()
        if str(minor).encode() in digits or formats.varint(minor) in data or formats.varint(2 * minor) in data
    }


def protobuf_fields(data):
    """The last value of each field of a Record."""
    rest = iter(data)

    def varint(byte):
        return byte if byte < 128 else byte - 128 + (varint(next(rest)) << 7)

    fields = {}
    for tag in rest:
        value = varint(next(rest))
        fields[tag >> 3] = bytes(next(rest) for _ in range(value)) if tag & 7 == 2 else value
    return fields


class Story:
    def __init__(self, market):
        self.market = market
        self.drafts, self.leaks = [], []
        self.chain_id = bytes.fromhex(market.client().json("/v1/status")["chain_id"])
        self.counts = collections.Counter()
        market.admit_institution("rival", "exchange")
        market.admit_member("rival", "rivals-member", "provider,buyer")
        # The twins differ only in that one of them trades.
        for twin in "secret", "idle":
            market.admit_member("exchange-a", twin, "buyer")
        self.buyer, self.twin = (market.oids[name].encode() for name in ("secret", "idle"))

    def draft(self, author, *words):
        """The outsiders rehearse each record before it is submitted, when it is most likely to succeed."""
        file = self.market.file("").with_suffix(".json")
        self.market.run(author, "draft", *words, "-o", file)
        self.drafts.append(json.loads(file.read_text()))
        self.rehearse(self.drafts[-1:])
        return file

    def step(self, parties, *words):
        market, file = self.market, self.draft(parties[0], *words)
        for party in parties:
            market.run(party, "sign", file, "--yes")
        return market.submit(parties[0], file)

    def trade(self, listing):
        step, draft, paper = self.step, self.draft, self.market.file("paper")
        everyone, venue = ["provider", "secret", "exchange-a"], ["--exchange", "@exchange-a"]
        placement = ["order", "place", listing, "--purpose", "research", "--through", "2029-12-31"]
        for quantity in 3, 2, 1:  # two stay open, as tasks whose pages could be counted
            order = step(["secret"], *placement, "--quantity", quantity)
        draft("secret", "order", "cancel", order)
        draft("provider", "order", "reject", order, "--reason", "sold out")
        step(["provider"], "order", "accept", order)
        terms = ["--acts", "derive", "--through", "2029-12-31", "--acceptance-days", 5, "--forum", "@arbitrator"]
        deal = step(everyone, "contract", "sign", order, *terms, "--instalment", "1000.00@2028-12-31", "--text", paper)
        first, second = amount("first instalment"), yuan(AMOUNTS["amended total"] - AMOUNTS["first instalment"])
        step(everyone, "contract", "amend", deal, "--instalment", f"{first}@2029-01-01,{second}@2029-02-01")
        transfer = ["--amount", amount("deposit"), "--reference", "S-1", "--value-date", "2026-04-27"]
        step(["bank"], "funds-in", "@secret", *venue, *transfer)
        milestone = [deal, "--milestone", 1]
        step(["secret"], "hold", "place", *milestone, "--through", "2029-05-31")
        draft("provider", "hold", "release", *milestone)
        draft("provider", "contract", "terminate", deal)
        step(["provider"], "delivery", "start", *milestone, "--provider-process", "out", "--consumer-process", "in")
        step(["provider"], "delivery", "complete", *milestone, "--content", paper)
        step(["secret"], "acceptance", "accept", *milestone)
        sale = step(["exchange-a"], "settle", *milestone, "--amount", first, "--invoice", paper)
        draft("provider", "refund", sale, "--amount", first)
        payout = step(["vendor-b"], "payout", "order", *venue, "--amount", amount("payout"), "--account", "ICBC 4711")
        draft("bank", "payout", "paid", payout, "--reference", "S-2")
        claim = ["--ground", "quality", "--price", amount("disputed price"), "--evidence", paper]
        dispute = step(["secret"], "dispute", "open", *milestone, *claim)
        draft("arbitrator", "dispute", "rule", dispute, "--price", "1.00", "--document", paper)

    def borrow(self, asset):
        report = ["--value", amount("valuation"), "--methods", "cost,income", "--document", self.market.file("report")]
        self.step(["assessor", "provider"], "attest", "valuation", asset, "--client", "@provider", *report)
        loan = ["--right", "O", "--ppm", 1000, "--lender", "@bank", "--secures", amount("loan"), "--due", "2026-12-01"]
        pledge = self.step(["provider", "bank", "registrar"], "pledge", "open", asset, *loan)
        self.draft("bank", "pledge", "release", pledge)

    def forgeries(self, draft, who):
        """The record and its keys. The outsider adds its own keys, takes each party's place and guesses amounts."""
        record = protobuf_fields(base64.b64decode(draft["records"][0]))
        keys = {bytes.fromhex(one["key"]) for one in draft["required"]}
        guessed = record[11]
        for minor in AMOUNTS.values():
            guessed = guessed.replace(formats.varint(minor), formats.varint(7 * minor))
        signers, bodies = [(record[1], keys)], {record[11], guessed}
        if who:
            own = list(self.keys_of(who))
            signers += [(record[1], keys | set(own)), (own[0], keys | set(own)), (own[0], set(own))]
            oids = self.market.oids
            bodies |= {body.replace(oid.encode(), oids[who].encode()) for body in bodies for oid in oids.values()}
        for author, keys in signers:
            for body in sorted(bodies):
                forged = formats.data(1, author) + formats.repeated(2, sorted(keys - {author}))
                forged += formats.number(3, record[3]) + formats.number(4, record[4]) + formats.data(5, os.urandom(16))
                yield forged + formats.number(9, record[9]) + formats.number(10, record[10]) + formats.data(
                    11, body
                ), keys

    def keys_of(self, who):
        keys = [self.market.key(who, usage) for usage in ("officer", "cdo", "finance")] if who else []
        return {key.public: key for key in keys}

    def dry_run(self, client, record, keys):
        """It checks no signature."""
        signatures = [formats.data(1, key) + formats.data(2, bytes(64)) for key in sorted(keys)]
        envelope = formats.number(1, 1) + formats.data(2, record) + formats.repeated(3, signatures)
        answer = client.ask("POST", "/v1/dryrun", envelope, "application/octet-stream")
        assert answer.status in (200, 401, 403), answer
        return answer

    def refusal(self, client, record, keys):
        """What the node refuses to rehearse can still be submitted, and the ledger's refusal then has a reason."""
        envelope = formats.envelope_message(self.chain_id, [record], keys)
        answer = client.ask("POST", "/v1/records", envelope, "application/octet-stream")
        [outcome] = json.loads(answer.body)["records"]
        assert outcome["code"] != "E_OK", outcome
        return answer.body + client.ask("GET", outcome["href"]).body

    def rehearse(self, drafts):
        for who in *OUTSIDERS, "auditor":
            client, own = self.market.client(who), self.keys_of(who)
            for record, keys in (forgery for draft in drafts for forgery in self.forgeries(draft, who)):
                answer = self.dry_run(client, record, keys)
                self.compare(who, "dry runs", record, answer.body)
                # A submitted record must not itself contain a secret, which the crawl would then find.
                if answer.status == 403 and keys == set(own) and not amounts_in(record) and self.buyer not in record:
                    self.compare(who, "refusals", record, self.refusal(client, record, list(own.values())))

    def compare(self, who, source, record, response):
        shown = decodings(response)
        learnt = amounts_in(shown) - amounts_in(record)
        if self.buyer in shown and not any(known in record for known in [self.buyer, *self.keys_of("secret")]):
            learnt.add("counterparty")
        self.note(
            who, source, learnt, (source, re.findall(rb'"(?:detail|type_name)":"(.*?)"', response) or response[:600])
        )

    def note(self, who, source, learnt, where):
        self.counts[who, source] += 1
        self.counts.update((who, source, secret) for secret in learnt)
        if learnt and who != "auditor":
            self.leaks.append(f"{who or 'anybody'} learns {sorted(learnt)} from {where}")

    def names_buyer(self, target, answer):
        """Outside the directory of members and keys, in which both twins appear equally often."""
        if self.buyer.decode() in target or re.match(r"/v1/\w+/key/", target):
            return False
        if entry := re.fullmatch(r"/v1/receipts\?entries=(\d+)", target):
            effects = self.market.client("auditor").json(f"/v1/entries/{entry[1]}/effects")["effects"]
            if effects and all(effect["subject"].startswith(("org/", "key/")) for effect in effects):
                return False
        if target.endswith("/effects"):
            return any(
                self.buyer.decode() in json.dumps(effect) and not effect["subject"].startswith(("org/", "key/"))
                for effect in json.loads(answer)["effects"]
            )
        shown = decodings(answer)
        return shown.count(self.buyer) > shown.count(self.twin)

    def outline(self, client, target, oid):
        """What a question about a twin returns, without the parts that name the twin's keys."""
        bodies = [json.loads(answer.body.replace(oid, b"")) for _, answer in pages(client, target)]
        return [
            (sorted(body), body.get("code"), [row.get("kind") for row in body.get("subjects", [])]) for body in bodies
        ]

    def read_everything(self):
        all_targets = targets(self.market.client("auditor"), ["Berth", "Ltd", *map(amount, AMOUNTS)])
        for who in *OUTSIDERS, "auditor":
            client = self.market.client(who)
            for target in all_targets:
                body = b"\n".join(answer.body for _, answer in crawl(client, [target]))
                learnt = amounts_in(decodings(body))
                if self.names_buyer(target, body):
                    learnt.add("counterparty")
                of_twin = target.replace(self.buyer.decode(), self.twin.decode())
                if of_twin != target and self.outline(client, target, self.buyer) != self.outline(
                    client, of_twin, self.twin
                ):
                    learnt.add("activity")
                self.note(who, "reads", learnt, target)


with growing_market() as market:
    story = Story(market)
    asset, _ = market.trade()  # also registers the vendor's payout account
    market.assess(asset)
    listed = market.list_product("Berth occupancy")
    story.trade(listed["listing"])
    story.borrow(listed["asset"])
    story.rehearse(story.drafts)
    market.run("exchange-a", "clock", "advance", "--by", "4d")  # into the next month, whose statistics are published
    story.read_everything()
    assert not story.leaks, "\n".join(sorted(set(story.leaks)))
    missed = [
        secret for secret in [*AMOUNTS, "counterparty", "activity"] if not story.counts["auditor", "reads", secret]
    ]
    assert not missed, f"the crawl cannot detect {missed}"
    assert story.counts["auditor", "dry runs", "counterparty"] and story.counts["auditor", "dry runs", "valuation"]
    assert market.run("rival", "market")["trades"] == 0
    for who in OUTSIDERS:
        print(who or "anybody", {source: story.counts[who, source] for source in ("reads", "dry runs", "refusals")})
