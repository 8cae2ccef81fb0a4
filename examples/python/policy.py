"""Checks signed checkpoints against a trust policy (docs/reference/formats.md, section 10)."""
from base64 import b64decode
from typing import NamedTuple

from formats import is_signed, require


class Checkpoint(NamedTuple):
    size: int
    root: bytes


class VerifierKey(NamedTuple):
    name: str
    key_id: bytes
    key: bytes

    @classmethod
    def parse(cls, text: str) -> "VerifierKey":
        name, key_id, typed_key = text.split("+", 2)
        return cls(name, bytes.fromhex(key_id), b64decode(typed_key)[1:])


class Policy:
    """The policy is trusted input: obtain it from the consortium, never from a node."""

    def __init__(self, text: str) -> None:
        self.chain_id = b""
        self._logs: list[VerifierKey] = []
        self._witnesses: dict[str, VerifierKey] = {}
        self._groups: list[tuple[str, int, set[str]]] = []
        self._quorum = ""
        for line in text.splitlines():
            match line.split():
                case ["#", "chain", chain_id]:
                    self.chain_id = bytes.fromhex(chain_id)
                case ["log", key, *_]:
                    self._logs.append(VerifierKey.parse(key))
                case ["witness", name, key, *_]:
                    self._witnesses[name] = VerifierKey.parse(key)
                case ["group", name, count, *members]:
                    threshold = {"any": 1, "all": len(members)}.get(count) or int(count)
                    self._groups.append((name, threshold, set(members)))
                case ["quorum", name]:
                    self._quorum = name
                case [first, *_]:
                    require(first.startswith("#"), f"invalid line in the trust policy: {line}")
        require(bool(self.chain_id and self._quorum), "the trust policy lacks its '# chain' or 'quorum' line")

    def verify(self, note: str) -> Checkpoint:
        """Requires a signature by the log and a quorum of cosignatures. Unknown keys are ignored."""
        body, signature_lines = note.split("\n\n")
        origin, size, root = body.split("\n")
        text = f"{body}\n".encode()
        signatures = {}
        for line in signature_lines.splitlines():
            _dash, name, encoded = line.split(" ")
            decoded = b64decode(encoded)
            signatures[name, decoded[:4]] = decoded[4:]

        logs = [log for log in self._logs if log.name == origin]
        signed = any(is_signed(log.key, text, signatures.get((log.name, log.key_id), b"")) for log in logs)
        require(signed, "the checkpoint has no valid signature by a log key of the trust policy")

        satisfied = set()
        for name, witness in self._witnesses.items():
            if cosignature := signatures.get((witness.name, witness.key_id)):
                statement = b"cosignature/v1\ntime %d\n" % int.from_bytes(cosignature[:8], "big") + text
                require(is_signed(witness.key, statement, cosignature[8:]), f"invalid cosignature by {name}")
                satisfied.add(name)
        for name, threshold, members in self._groups:  # a group is defined after its members
            if len(members & satisfied) >= threshold:
                satisfied.add(name)
        require(self._quorum in satisfied, f"too few cosignatures for the quorum {self._quorum}")
        return Checkpoint(int(size), b64decode(root))
