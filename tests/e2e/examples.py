#!/usr/bin/env python3
"""Builds and runs examples/ with the commands of its guide, then gives both programs forged receipts and bad input."""
import json
import re
import subprocess
import tempfile
from base64 import b64decode, b64encode
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from one_node import PATIENCE, run
from quick_start import ROOT, check_page

VECTORS = ROOT / "tests/vectors/proofs"
POLICY = (VECTORS / "policy.txt").read_text("utf-8")
# 2 signers, an envelope of 2 records, and cosignatures by nodes 1, 2 and 4.
RECEIPT = (VECTORS / "settled.receipt.json").read_text("utf-8")
VERIFIED = "is entry 2, with outcome 0"
CLASS_PATH = "classes:/usr/share/java/protobuf.jar:/usr/share/java/gson.jar"
COMMANDS = [
    ["java", "-XX:TieredStopAtLevel=1", "-cp", CLASS_PATH, "example.Main"],
    ["env", "PYTHONPATH=generated", "/usr/bin/python3", "-B", str(ROOT / "examples/python/main.py")],
]


@dataclass
class Programs:
    directory: Path

    def expect(self, status: int, text: str, *arguments: str) -> None:
        for command in COMMANDS:
            done = subprocess.run(
                [*command, *arguments], cwd=self.directory, capture_output=True, text=True, timeout=PATIENCE
            )
            output = done.stdout if status == 0 else done.stderr
            assert done.returncode == status and text in output, f"expected {text!r}: {done}"
            assert status == 0 or output.startswith("error: "), f"an uncaught exception: {done}"
        print("ok   ", text)

    def verify(self, status: int, text: str, receipt: str = RECEIPT, policy: str = POLICY) -> None:
        (self.directory / "receipt.json").write_text(receipt, "utf-8")
        (self.directory / "policy.txt").write_text(policy, "utf-8")
        self.expect(status, text, "verify", "policy.txt", "receipt.json")


def flipped(encoded: str, offset: int, bits: int = 1) -> str:
    """Returns the receipt with one byte of a base64 value changed."""
    value = bytearray(b64decode(encoded))
    value[offset] ^= bits
    return RECEIPT.replace(encoded, b64encode(value).decode())


def forgeries() -> Iterator[tuple[str, str]]:
    """Yields the expected fault and the receipt."""
    receipt = json.loads(RECEIPT)
    envelope = receipt["envelope"]
    proof, checkpoint, (log, node_1, node_2, _) = (part.splitlines() for part in receipt["tlog_proof"].split("\n\n"))
    yield "malformed receipt", RECEIPT[:2000]
    yield "not a record entry", flipped(receipt["entry"], 0)
    yield "did not decide", flipped(receipt["entry"], 107, len(receipt["effects"]))
    yield "record does not match", flipped(receipt["record"], 40)
    yield "envelope does not match", flipped(envelope["path"][0], 0)
    for signer in envelope["signatures"]:
        yield f"no valid signature by {signer['key']}", flipped(signer["signature"], 3)
    yield "no valid signature by", json.dumps({**receipt, "envelope": {**envelope, "signatures": []}})
    yield "does not lead to the checkpoint", flipped(receipt["entry"], 3)  # the outcome
    yield "does not lead to the checkpoint", RECEIPT.replace("index 2", "index 3")
    yield "does not fit the tree", RECEIPT.replace(proof[2], f"{proof[2]}\\n{proof[2]}")
    yield "signature by a log key", flipped(checkpoint[2], 0)
    yield "signature by a log key", RECEIPT.replace(f"{log}\\n", "")
    yield "invalid cosignature by node-1", flipped(node_1.split()[2], 11)  # its time
    yield "too few cosignatures", RECEIPT.replace(node_2, node_1)


def check_receipts(programs: Programs) -> None:
    programs.verify(0, VERIFIED)
    for fault, receipt in forgeries():
        programs.verify(1, fault, receipt)

    refused = json.loads((VECTORS / "refused.receipt.json").read_bytes())
    claims_success = json.dumps({**refused, "outcome": {"number": "0", "name": "E_OK"}})
    programs.verify(0, f"with outcome {refused['outcome']['number']}", claims_success)


def check_policies(programs: Programs) -> None:
    programs.verify(1, "signature by a log key", policy=(VECTORS / "strangers.policy.txt").read_text("utf-8"))
    keys = POLICY.partition("group ")[0]
    nested = keys + "group voters 2 node-1 node-2\ngroup outside {} node-3 node-4\ngroup both all voters outside\n"
    programs.verify(0, VERIFIED, policy=nested.format("any") + "quorum both\n")
    programs.verify(1, "too few cosignatures", policy=nested.format("all") + "quorum both\n")
    programs.verify(0, VERIFIED, policy=re.sub("witness node-4.*\n", "", keys) + "quorum node-1\n")
    programs.verify(1, "lacks its", policy=keys)


def check_refusals(programs: Programs) -> None:
    net = programs.directory / "circula-net"
    run("up", "--dir", net, CIRCULA_HOME=str(programs.directory))
    try:
        node = json.loads((net / "cluster.json").read_bytes())["nodes"][0]
        for fault, policy, port, key in [
            ("the record failed with E_", net, "http_port", "finance.pem"),
            ("the node serves another chain", VECTORS, "http_port", "cdo.pem"),
            ("E_NO_ROUTE", net, "operator_port", "cdo.pem"),
            ("not an unencrypted Ed25519 private key", net, "http_port", "cdo.pub"),
        ]:
            url, key_file = f"http://127.0.0.1:{node[port]}", f"{net}/homes/provider/keys/{key}"
            programs.expect(1, fault, "register", f"{policy}/policy.txt", url, key_file, "Buses", "buses.csv")
    finally:
        run("down", "--dir", net)


def main() -> None:
    with tempfile.TemporaryDirectory() as home:
        for name in "examples", "ledger":
            Path(home, name).symlink_to(ROOT / name)
        page = "docs/guides/java-python.md"
        check_page(page, (ROOT / page).read_text(), Path(home))
        programs = Programs(Path(home, "circula-examples"))
        check_receipts(programs)
        check_policies(programs)
        check_refusals(programs)


if __name__ == "__main__":
    main()
