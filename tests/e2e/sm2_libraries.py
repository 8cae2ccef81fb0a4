#!/usr/bin/env python3
"""Bouncy Castle, Botan and libgcrypt give the verdicts of tests/vectors/sm2.json. Each decodes the point itself."""
import ctypes
import json
import runpy
import subprocess
import unittest
from pathlib import Path

import botan2

HERE = Path(__file__).parent
CASES = json.loads((HERE.parent / "vectors/sm2.json").read_text())["cases"]
# The compressed point, the message, and r || s.
INPUTS = [(one["signature"][:2] + one["public_key"], one["message"], one["signature"][2:]) for one in CASES]
GENERATOR = runpy.run_path(str(HERE.parent / "vectors/sm2.py"))


def botan_accepts(point, message, signature):
    key_info = "3039301306072a8648ce3d020106082a811ccf5501822d032200" + point
    try:
        decoded = botan2.PublicKey.load(bytes.fromhex(key_info))  # as ECDSA, whose algorithm identifier SM2 shares
    except botan2.BotanException:
        return False
    key = botan2.PublicKey.load_sm2("sm2p256v1", decoded.get_field("public_x"), decoded.get_field("public_y"))
    verifier = botan2.PKVerify(key, "1234567812345678,SM3")
    verifier.update(bytes.fromhex(message))
    return verifier.check_signature(bytes.fromhex(signature))


def gcrypt_accepts(point, message, signature):
    library = ctypes.CDLL("libgcrypt.so.20")
    library.gcry_check_version(None)

    def expression(text):
        made = ctypes.c_void_p()
        assert library.gcry_sexp_new(ctypes.byref(made), text.encode(), ctypes.c_size_t(0), 1) == 0, text
        return made

    # Its caller computes e, which depends on y.
    p, a, b = (GENERATOR[name] for name in "PAB")
    x = int(point[2:], 16)
    y = pow(x**3 + a * x + b, (p + 1) // 4, p)
    e = GENERATOR["digest"]((x, y if y % 2 == int(point[:2], 16) % 2 else p - y), bytes.fromhex(message))
    return not library.gcry_pk_verify(
        expression(f"(sig-val (sm2 (r #00{signature[:64]}#) (s #00{signature[64:]}#)))"),
        expression(f"(data (flags sm2) (hash sm3 #{e:064x}#))"),
        expression(f"(public-key (ecc (curve sm2p256v1) (q #{point}#)))"),
    )


class Libraries(unittest.TestCase):
    def assert_verdicts(self, verdicts):
        self.assertEqual([one["name"] for one, found in zip(CASES, verdicts, strict=True) if one["valid"] != found], [])

    def test_bouncy_castle(self):
        command = "java", "-cp", "/usr/share/java/bcprov.jar", HERE / "Sm2Verdicts.java", *map(":".join, INPUTS)
        self.assert_verdicts(map(json.loads, subprocess.check_output(command).split()))

    def test_botan(self):
        self.assert_verdicts(botan_accepts(*one) for one in INPUTS)

    def test_libgcrypt(self):
        self.assert_verdicts(gcrypt_accepts(*one) for one in INPUTS)


if __name__ == "__main__":
    unittest.main()
