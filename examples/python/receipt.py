"""Verifies a receipt's inclusion proof and signatures, but not its effects (docs/reference/proofs.md)."""
import json
import struct
from base64 import b64decode
from dataclasses import dataclass
from typing import Any

from ledger.format.envelope_pb2 import Record

from formats import envelope_statement, is_signed, leaf_hash, merkle_root, require, sha256
from policy import Policy

RECORD_ENTRY_V1 = b"\x01\x01"
ENTRY_FIELDS = struct.Struct(">2x H 4x H 32s 32x 32s H 32x")  # docs/reference/formats.md, section 7


@dataclass(frozen=True)
class ProvenRecord:
    record_id: str
    index: int
    outcome: int  # 0 means success

    def __str__(self) -> str:
        return f"record {self.record_id} is entry {self.index}, with outcome {self.outcome}"


def verify_receipt(file: bytes, policy: Policy) -> ProvenRecord:
    """Raises ValueError unless the receipt is valid."""
    try:
        return _verify(json.loads(file), policy)
    except (json.JSONDecodeError, LookupError, TypeError, AttributeError, struct.error) as error:
        raise ValueError(f"malformed receipt: {error!r}") from error


def _verify(receipt: Any, policy: Policy) -> ProvenRecord:
    require(receipt["format"] == "circula-receipt-1", "the file is not a circula-receipt-1")
    entry, record = b64decode(receipt["entry"]), b64decode(receipt["record"])
    require(entry.startswith(RECORD_ENTRY_V1), "the entry is not a record entry")
    outcome, position, envelope_id, record_id, effects = ENTRY_FIELDS.unpack(entry)
    require(effects > 0, "the entry did not decide the record's outcome")  # a replay, for example
    require(leaf_hash(record) == record_id, "the record does not match the entry")
    index = _verify_inclusion(entry, receipt["tlog_proof"], policy)

    envelope = receipt["envelope"]
    records = int(envelope["records"])
    root = merkle_root(record_id, position, records, [b64decode(node) for node in envelope["path"]])
    statement = envelope_statement(policy.chain_id, records, root)
    require(sha256(statement) == envelope_id, "the envelope does not match the entry")

    signatures = {item["key"]: b64decode(item["signature"]) for item in envelope["signatures"]}
    fields = Record.FromString(record)
    for key in fields.author, *fields.signers:
        require(is_signed(key, statement, signatures.get(key.hex(), b"")), f"no valid signature by {key.hex()}")
    return ProvenRecord(record_id.hex(), index, outcome)


def _verify_inclusion(entry: bytes, tlog_proof: str, policy: Policy) -> int:
    """Returns the entry's index in the log."""
    proof, note = tlog_proof.split("\n\n", 1)
    checkpoint = policy.verify(note)
    _format, index_line, *path = proof.split("\n")
    index = int(index_line.removeprefix("index "))
    root = merkle_root(leaf_hash(entry), index, checkpoint.size, [b64decode(node) for node in path])
    require(root == checkpoint.root, "the inclusion path does not lead to the checkpoint")
    return index
