#!/usr/bin/env python3
"""Writes a fuzz target's first inputs, mostly from tests/vectors: seeds.py TARGET DIRECTORY."""
import base64
import bz2
import gzip
import json
import lzma
import re
import sys
import zipfile
from pathlib import Path

VECTORS = Path(__file__).resolve().parents[1] / "vectors"
DECODERS = 10  # decoder_fuzz selects one by the first byte


def files(*patterns):
    return [path.read_bytes() for pattern in patterns for path in sorted(VECTORS.glob(pattern))]


def golden_bytes():
    texts = re.findall(r'"((?:[0-9a-f]{2}){5,})"', (VECTORS / "golden.json").read_text(encoding="utf-8"))
    return [bytes.fromhex(text) for text in sorted(set(texts)) if len(text) != 64]


def statements(name):
    for case in (VECTORS / "reconciliation" / name).read_bytes().split(b"\ncase "):
        yield b"\n".join(re.findall(rb"(?m)^\| (.*)", case)).replace(b"\\t", b"\t")


def workbook_parts():
    with zipfile.ZipFile(VECTORS / "reconciliation/may.xlsx") as book:
        names = "workbook.xml", "_rels/workbook.xml.rels", "sharedStrings.xml", "worksheets/sheet1.xml", "styles.xml"
        return b"\0".join(book.read("xl/" + name) for name in names)


def catalogues():
    row = {"title": "Roads", "keyword": ["a", "b"], "publisher": {"name": "City"}, "distribution": [{"format": "CSV"}]}
    return [json.dumps(value).encode() for value in (row, [row], {"dataset": [row]}, {"@graph": [row]})]


def logs():
    lines = [
        b'::1 - ct-1 [04/May/2026:10:00:00 +0800] "GET /v1/a?key=k%201 HTTP/1.1" 200 5 "-" "agent\\x22" "k"\n',
        b'{"time":"2026-05-04T10:00:00.5+08:00","status":200,"contract":"ct-1"}\r\n',
        b'04/May/2026:10:00:00 "GET /v1/a HTTP/1.1" 200 ct-1\n',
        b'2026-05-04T02:00:00.5Z stdout P [2026-05-04T02:00:00.500Z] "GET /v1/a HTTP/2" 200 - 0 5\n',
        b'{"log":"::1 - k [04/May/2026:10:00:00 +0800] api \\"GET / HTTP/1.1\\" 200\\n","stream":"stdout"}\n',
        b'{"timestamp":1777860000.25,"status":"404","consumer":{"name":"k"}}',
    ]
    log = b"".join(lines)
    return [*lines, gzip.compress(log, mtime=0), bz2.compress(log), lzma.compress(log), log.decode().encode("utf-16")]


def tokens():
    """The key is that of the seed of zeros."""
    key = "3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29"
    header = json.dumps({"alg": "EdDSA", "typ": "circula-access+jwt", "kid": key})
    claims = {"aud": "0" * 64, "sub": "ct-" + "0" * 26, "iat": 1800000000, "exp": 1800000060, "before": 1, "nbf": 1}
    return [f"{header}\n{json.dumps({**claims, 'scope': scope})}".encode() for scope in ("access", "link", "revoke")]


def folders():
    header = tokens()[0].decode().split("\n")[0].replace("access", "revision")
    claims = {"aud": "0" * 64, "sub": "pd-" + "0" * 26, "version": 1, "n": 2, "previous": "1" * 64, "sums": "2" * 64}
    claims |= {"files": 2, "bytes": 3, "iat": 1800000000, "milestone": 1, "due": "2027-01", "publisher": "3" * 64}
    vectors = json.loads(files("folder_paths.json")[0])
    lists = [paths for paths in vectors["good"] + vectors["bad"] if len(paths) < 10]
    texts = ["".join(f"{'a' * 64}  {path}\n" for path in paths) for paths in lists]
    return [text.encode(errors="replace") for text in (f"{header}\n{json.dumps(claims)}", *texts)]


def zero_key():
    pkcs8 = base64.b64encode(bytes.fromhex("302e020100300506032b657004220420") + bytes(32))
    return b"-----BEGIN %s-----\n%s\n-----END %s-----\n" % (b"PRIVATE KEY", pkcs8, b"PRIVATE KEY")


SEEDS = {
    "canonical_fuzz": golden_bytes,
    "chain_file_fuzz": lambda: [chain[:-37] for chain in files("audit/chain.export")],  # without the closing digest
    "decoder_fuzz": lambda: [bytes([decoder]) + data for data in golden_bytes() for decoder in range(DECODERS)],
    "folder_fuzz": folders,
    "frame_fuzz": golden_bytes,
    "genesis_fuzz": lambda: golden_bytes() + files("finality/*genesis.json"),
    "key_file_fuzz": lambda: [zero_key()],
    "log_fuzz": logs,
    "note_fuzz": lambda: files("*/*policy.txt", "proofs/checkpoint.txt"),
    "proof_file_fuzz": lambda: [kind + file for file in files("proofs/*.json") for kind in (b"\2", b"\3")],
    "range_fuzz": lambda: [b"bytes=0-499", b"bytes=-500", b"bytes=18446744073709551615-"],
    "table_fuzz": lambda: [
        *statements("tables.txt"),
        *statements("cells.txt"),
        *files("*/may*", "*/display.*"),
        *catalogues(),
    ],
    "token_fuzz": tokens,
    "xml_fuzz": lambda: [*statements("camt.txt"), workbook_parts()],
}

if __name__ == "__main__":
    for number, seed in enumerate(SEEDS[sys.argv[1]]()):
        Path(sys.argv[2], f"seed-{number}").write_bytes(seed)
