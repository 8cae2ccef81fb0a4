#!/usr/bin/env python3
"""Writes proofs/: a good file of each kind that docs/reference/proofs.md describes, out of one small chain.

    proofs.py            writes the files
    proofs.py --check    compares with them, exit code 1 when they differ

The chain is founded as that of golden.json. An exchange settles deals on it, and books its fee of each. Written by hand
is proofs/cases.json: which of these files, altered how, is refused at which step.
"""

import datetime
import json
import pathlib
import sys

from ed25519 import Key
from formats import (
    KINDS,
    LOG_LINE,
    Chain,
    b64,
    block_entry,
    checkpoint_text,
    cosignature_line,
    effect_leaf,
    envelope_message,
    envelope_statement,
    first_secret,
    head,
    inclusion_path,
    leaf,
    next_secret,
    range_path,
    record_entry,
    record_message,
    secret_hash,
    sha256,
    signature_line,
    state_proof,
    stored_block,
    u64,
)
from make import (
    ENUMS,
    FOUNDED_MS,
    NODE_KEYS,
    ORIGIN,
    VOTERS,
    Organisation,
    execute_genesis,
    make_genesis,
    make_policy,
    oid,
)
from schema import Schema

FOLDER = pathlib.Path(__file__).with_name("proofs")
DAY_MS, HOUR_MS = 86_400_000, 3_600_000
SETTLE, SPENT, EVENT_SETTLED, INCOME_BOOKED = 23, 1, 2301, 2705
FEE_PPM = 30_000
E_FUNDS = 1901

# Days after the founding on 28 March 2023, with the amounts of the deals that are settled then.
DEALS = {6: [120_000], 21: [80_000, 45_050], 37: [2_600_000], 53: [99_999], 66: [310_000]}
MAY_MS, JUNE_MS, JUNE_2030_MS = 1_682_870_400_000, 1_685_548_800_000, 1_906_473_600_000  # begin at UTC+8
LATER = ", up to that block; what comes later may be in it too."


def pretty(value):
    return json.dumps(value, indent=2, ensure_ascii=False) + "\n"


def in_base64(hashes):
    return [b64(digest) for digest in hashes]


def time_text(time_ms):
    zone = datetime.timezone(datetime.timedelta(hours=8))
    moment = datetime.datetime.fromtimestamp(time_ms // 1000, zone) + datetime.timedelta(milliseconds=time_ms % 1000)
    return moment.isoformat(timespec="milliseconds" if time_ms % 1000 else "seconds")


def counted(count, what):
    return f"{count} {what}" + ("" if count == 1 else "s")


class Market:
    """The chain, with what proofs need of its past: events of subjects, blocks, records."""

    def __init__(self):
        self.schema = Schema()
        self.schema.read("ledger")
        self.exchange = Organisation("exchange", 1, ENUMS["exchange"])
        registrar = Organisation("registrar", 2, ENUMS["registrar"], "GD")
        self.nodes = {n: {name: Key(f"{name}-{n}") for name in NODE_KEYS} for n in range(1, VOTERS + 2)}
        genesis = make_genesis(self.exchange, registrar, self.nodes)
        self.chain_id = self.parent = sha256(genesis[0])
        self.chain, self.events, self.blocks, self.records = Chain(), {}, [], {}
        made, _, block = execute_genesis(self.chain, genesis, self.chain_id, [self.exchange, registrar])
        self.remember(0, made)
        self.blocks.append(block)
        self.secret = first_secret(self.chain.state())
        self.income_minor = 0
        for day, amounts in DEALS.items():
            self.settle(FOUNDED_MS + day * DAY_MS, amounts)

    def remember(self, index, made):
        for subject, effect in made:
            self.events.setdefault(subject, []).append((index, effect))

    def settle(self, time_ms, amounts):
        """A block with one envelope; its last record is refused."""
        seller, keys = self.exchange.finance, [self.exchange.finance, self.exchange.officer]
        height, records = len(self.blocks), []
        for at, amount in enumerate([*amounts, 1]):
            contract = sha256(b"contract", u64(height), u64(at))[:16]
            body = self.schema.encode("Settle", contract=contract, milestone=1, amount_minor=amount)
            nonce = sha256(b"nonce", contract)[:16]
            signers = [self.exchange.officer]
            records.append(record_message(seller, signers, time_ms, HOUR_MS, nonce, {}, SETTLE, body))
        envelope = envelope_message(self.chain_id, records, keys)
        signed = envelope_statement(self.chain_id, records)
        fields = {"height": height, "term": 1, "parent": self.parent, "time_ms": time_ms, "proposer": 2, "kind": 0}
        block = stored_block(self.chain_id, fields, self.nodes[2]["node"], [envelope])
        first = len(self.chain.log)
        for position, record in enumerate(records):
            refused = position == len(amounts)
            self.secret = next_secret(self.secret, record)
            if not refused:
                self.book(record, time_ms, amounts[position])
            self.chain.change(f"replay/{(time_ms + HOUR_MS) // HOUR_MS}", SPENT, self.encode("Spent", record_id=leaf(record)), b"")
            made, effects = self.chain.finish_effects(record)
            entry = {"outcome": E_FUNDS if refused else 0, "type": SETTLE, "type_version": 1, "position": position}
            entry |= {"envelope_id": sha256(signed), "body_hash": sha256(envelope), "record_id": leaf(record), **effects}
            index = len(self.chain.log)
            self.remember(index, made)
            self.records[index] = (records, keys, entry, made)
            self.chain.log.append(record_entry(entry))
        sealed = {"height": height, "first": first, "block_hash": block["hash"], "time_ms": time_ms, "term": 1, "proposer": 2}
        self.blocks.append(self.chain.seal({**sealed, "rules": 2, "secret_hash": secret_hash(self.secret)}))
        self.parent = block["hash"]

    def encode(self, name, **values):
        return self.schema.encode(name, **values)

    def book(self, record, time_ms, amount):
        event, fee = leaf(record)[:16], amount * FEE_PPM // 1_000_000
        self.income_minor += fee
        deal = {"milestone": 1, "seller": oid(7), "buyer": oid(8), "currency": "CNY", "time_s": time_ms // 1000}
        deal |= {"gross_minor": amount, "nodes": 1, "exchange": self.exchange.oid}
        self.chain.change(
            f"event/{event.hex()}",
            EVENT_SETTLED,
            self.encode("EventSettled", **deal),
            self.encode("EventState", **deal),
            self.secret,
        )
        line = self.encode("IncomeLine", path="0", version=1, step=1, kind="PERCENT", amount_minor=fee, went="ACCOUNT")
        booked = {"cause": "SETTLE", "event": event, "payer": oid(8), "event_time_s": time_ms // 1000, "lines": [line]}
        booked |= {"total_minor": self.income_minor, "exchange": self.exchange.oid}
        subject = self.income()
        lines = len(self.chain.leaves.get(subject, [])) + 1
        state = self.encode("IncomeState", total_minor=self.income_minor, lines=lines)
        self.chain.change(subject, INCOME_BOOKED, self.encode("IncomeBooked", **booked), state, self.secret)

    def income(self):
        return f"income/{self.exchange.oid}/CNY"

    # --- What everything ends in

    def leaves(self):
        return [leaf(entry) for entry in self.chain.log]

    def note(self, cosigners=(1, 2, 4)):
        text = checkpoint_text(ORIGIN, len(self.chain.log), self.chain.root())
        log = self.nodes[1]["log"]
        time_s = self.blocks[-1]["time_ms"] // 1000
        lines = [signature_line(ORIGIN, LOG_LINE, log, log.sign(text.encode()))]
        lines += [cosignature_line(ORIGIN, n, self.nodes[n]["cosign"], text, time_s + n) for n in cosigners]
        return text + "\n" + "".join(lines)

    def tlog_proof(self, index):
        path = "".join(digest + "\n" for digest in in_base64(inclusion_path(index, self.leaves())))
        return f"c2sp.org/tlog-proof@v1\nindex {index}\n{path}\n{self.note()}"

    # --- Receipts

    def receipt(self, index, outcome, withheld=()):
        """`withheld`: the places of effects that are not for the reader."""
        records, keys, entry, made = self.records[index]
        ids, position = [leaf(record) for record in records], entry["position"]
        effects = [{"subject": subject, "effect": b64(effect)} for subject, effect in made]
        for at in withheld:
            effects[at] = {"withheld": effect_leaf(records[position], at, *made[at]).hex()}
        end = f", of which {len(withheld)} are not for its reader." if withheld else "."
        signed = envelope_statement(self.chain_id, records)
        return pretty(
            {
                "format": "circula-receipt-1",
                "shows": f"Record {ids[position].hex()} of type {entry['type']} is entry {index} of the log {ORIGIN}, "
                f"signed by the keys in this file, with outcome {outcome} and exactly these "
                f"{counted(len(effects), 'effect')}{end}",
                "does_not_show": "It does not show what later records did to the same subjects, nor that a list of "
                "records is complete: ask for a bundle of the subject.",
                "outcome": {"number": str(entry["outcome"]), "name": outcome},
                "entry": b64(record_entry(entry)),
                "record": b64(records[position]),
                "effects": effects,
                "envelope": {
                    "chain_id": self.chain_id.hex(),
                    "records": str(len(records)),
                    "root": head(ids).hex(),
                    "path": in_base64(inclusion_path(position, ids)),
                    "signatures": [
                        {"key": key.public.hex(), "signature": b64(key.sign(signed))}
                        for key in sorted(keys, key=lambda key: key.public)
                    ],
                },
                "tlog_proof": self.tlog_proof(index),
            }
        )

    # --- Bundles

    def block_of(self, index):
        return next(b for b in self.blocks if b["first"] <= index < b["first"] + b["entries"])

    def block_proof(self, block):
        return {
            "entry": b64(block_entry(block)),
            "path": in_base64(inclusion_path(block["first"] + block["entries"], self.leaves())),
        }

    def moment(self, subject, time_ms):
        """The events of one millisecond, as the details of a proof file show when they were posted."""
        events = self.events[subject]
        inside = [at for at, (index, _) in enumerate(events) if self.block_of(index)["time_ms"] == time_ms]
        chosen = max(inside[0] - 1, 0), min(inside[-1] + 2, len(events))
        outermost = {*range(*chosen)[:2], *range(*chosen)[-2:]}
        claim = (
            f"the {counted(len(inside), 'event')} of {subject} in this file, but for the neighbours, are all that were "
            f"posted from {time_text(time_ms)} to before {time_text(time_ms + 1)}"
        ) + (LATER if time_ms == self.blocks[-1]["time_ms"] else ".")
        question = {"from_ms": str(time_ms), "to_ms": str(time_ms + 1)}
        return self.bundle(subject, "period", question, claim, chosen, sorted(outermost))

    def bundle(self, subject, kind, question, claim, chosen=None, bounded=()):
        """`chosen`: the first event in the file and the one after the last; `bounded`: events whose blocks decide."""
        newest, state = self.blocks[-1], self.chain.state()
        start = f"As of block {newest['height']} of the log {ORIGIN}, ledger time {time_text(newest['time_ms'])}, "
        bundle = {
            "format": "circula-bundle-1",
            "kind": kind,
            "shows": start + claim,
            "does_not_show": "It does not show that the nodes executed every record by the rules: re-execution from "
            "genesis does, and a record in the log that should be here and is not is evidence against the checkpoint's "
            "signers.",
            "subject": subject,
            "question": question,
        }
        if kind != "absence":
            bundle["value"] = b64(self.chain.value(subject))
        bundle["state_proof"] = b64(state_proof(state, subject.encode()))
        bundle["block"] = self.block_proof(newest)
        if chosen:
            events = self.events[subject]
            blocks = {block["height"]: block for block in (self.block_of(events[at][0]) for at in bounded)}
            bundle["history"] = {
                "begin": str(chosen[0]),
                "leaves": [{"entry": str(index), "effect": b64(effect)} for index, effect in events[slice(*chosen)]],
                "path": in_base64(range_path(*chosen, self.chain.leaves[subject])),
                "blocks": [self.block_proof(block) for _, block in sorted(blocks.items())],
            }
        bundle["checkpoint"] = self.note()
        return pretty(bundle)


def make():
    market = Market()
    income, org, nobody = market.income(), f"org/{market.exchange.oid}", f"org/{oid(777)}"
    settled = next(iter(market.records))
    strangers = {n: {name: Key(f"stranger {name}-{n}") for name in NODE_KEYS} for n in range(1, VOTERS + 1)}
    events = market.events[income]
    period = f"{income} in this file, but for the neighbours, are all that were posted from "
    last = f"event 2 of {income}, entry {events[2][0]}, was its last one "
    value = market.bundle(org, "state", {}, f"{org} had version 1 and the value in this file.")
    return {
        "policy.txt": make_policy(market.chain_id, market.nodes),
        # Of the same log, and of voters that have signed none of these files.
        "strangers.policy.txt": make_policy(market.chain_id, strangers),
        "checkpoint.txt": market.note(),
        "entry.tlog-proof": market.tlog_proof(settled),
        "settled.receipt.json": market.receipt(settled, "E_OK"),
        "withheld.receipt.json": market.receipt(settled, "E_OK", [0]),
        "refused.receipt.json": market.receipt(settled + 1, "E_FUNDS"),
        "value.bundle.json": value,
        "history.bundle.json.details": value + "".join(market.moment(income, b["time_ms"]) for b in market.blocks[1:]),
        "absence.bundle.json": market.bundle(nobody, "absence", {}, f"there is no {nobody}."),
        "history.bundle.json": market.bundle(
            income,
            "history",
            {"history": "all"},
            f"the 6 events in this file are the whole history of {income}: nothing is missing.",
            (0, 6),
        ),
        "history-to.bundle.json": market.bundle(
            income,
            "history-to",
            {"history_to": "2"},
            f"the 3 events of {income} in this file, but for the one after them, are all up to block 2.",
            (0, 4),
            (2, 3),
        ),
        "period.bundle.json": market.bundle(
            income,
            "period",
            {"from_ms": str(MAY_MS), "to_ms": str(JUNE_MS)},
            f"the 2 events of {period}{time_text(MAY_MS)} to before {time_text(JUNE_MS)}.",
            (2, 6),
            (2, 3, 4, 5),
        ),
        "open-period.bundle.json": market.bundle(
            income,
            "period",
            {"from_ms": str(JUNE_MS), "to_ms": str(JUNE_2030_MS)},
            f"the 1 event of {period}{time_text(JUNE_MS)} to before {time_text(JUNE_2030_MS)}{LATER}",
            (4, 6),
            (4, 5),
        ),
        "before.bundle.json": market.bundle(
            income, "as-of", {"before_ms": str(MAY_MS)}, f"{last}before {time_text(MAY_MS)}.", (2, 4), (2, 3)
        ),
        "height.bundle.json": market.bundle(
            income, "as-of", {"height": "2"}, f"{last}up to block 2.", (2, 4), (2, 3)
        ),
    }


def main():
    files = make()
    for name, text in files.items():
        path = FOLDER / name
        if sys.argv[1:] != ["--check"]:
            path.write_text(text, encoding="utf-8", newline="")
        elif not path.exists() or path.read_bytes() != text.encode():
            sys.exit(f"{path.name} is not what the formats say")


if __name__ == "__main__":
    main()
