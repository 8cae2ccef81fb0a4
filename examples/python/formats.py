"""Hashes, Merkle proofs and signatures (docs/reference/formats.md, sections 1 and 3)."""
import hashlib
import struct

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

SUITE = 1  # Ed25519 and SHA-256


def require(condition: bool, fault: str) -> None:
    if not condition:
        raise ValueError(fault)


def sha256(data: bytes) -> bytes:
    return hashlib.sha256(data).digest()


def leaf_hash(data: bytes) -> bytes:
    return sha256(b"\x00" + data)


def merkle_root(leaf: bytes, index: int, size: int, path: list[bytes]) -> bytes:
    """Returns the root hash to which an RFC 9162 inclusion path leads."""
    require(0 <= index < size and (size == 1) == (not path), "the inclusion path does not fit the tree")
    if size == 1:
        return leaf
    *below, sibling = path
    require(len(sibling) == 32, "a hash in the inclusion path is not 32 bytes long")
    left_size = 1 << ((size - 1).bit_length() - 1)
    if index < left_size:
        return sha256(b"\x01" + merkle_root(leaf, index, left_size, below) + sibling)
    return sha256(b"\x01" + sibling + merkle_root(leaf, index - left_size, size - left_size, below))


def envelope_statement(chain_id: bytes, records: int, root: bytes) -> bytes:
    return b"circula/v1/envelope\n" + chain_id + struct.pack(">I", records) + root


def is_signed(key: bytes, message: bytes, signature: bytes) -> bool:
    try:
        Ed25519PublicKey.from_public_bytes(key).verify(signature, message)
    except InvalidSignature:
        return False
    return True
