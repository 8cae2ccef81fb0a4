#!/usr/bin/env python3
"""Writes sm2.json: edge cases of the SM2 acceptance rule in docs/reference/formats.md.

    sm2.py            writes sm2.json beside itself
    sm2.py --check    compares with it, exit code 1 when they differ

Each verdict follows from the construction of its case. The arithmetic is for tests only.
"""

import hashlib
import itertools
import json
import pathlib
import sys

P = 0xFFFFFFFEFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFF00000000FFFFFFFFFFFFFFFF
N = 0xFFFFFFFEFFFFFFFFFFFFFFFFFFFFFFFF7203DF6B21C6052B53BBF40939D54123
A = P - 3
B = 0x28E9FA9E9D9F5E344D5A9E4BCF6509A7F39789F515AB8F92DDBCBD414D940E93
G = (
    0x32C4AE2C1F1981195F9904466A39C9948FE30BBFF2660BE1715A4589334C74C7,
    0xBC3736A2F4F6779C59BDCEE36B692153D0A9877CC62A474002DF32E52139F0A0,
)
IDENTIFIER = b"1234567812345678"
MESSAGE = b"circula"


def add(p, q):
    if p is None or q is None:
        return p or q
    if p[0] == q[0] and p != q:
        return None
    rise, run = (3 * p[0] ** 2 + A, 2 * p[1]) if p == q else (q[1] - p[1], q[0] - p[0])
    slope = rise * pow(run, -1, P)
    x = (slope**2 - p[0] - q[0]) % P
    return x, (slope * (p[0] - x) - p[1]) % P


def public(d):
    point = None
    for bit in f"{d:b}":
        point = add(add(point, point), G if bit == "1" else None)
    return point


def words(*numbers):
    return b"".join(number.to_bytes(32, "big") for number in numbers)


def sm3(data):
    return int.from_bytes(hashlib.new("sm3", data).digest(), "big")


def digest(point, message=MESSAGE, identifier=IDENTIFIER):
    z = sm3((8 * len(identifier)).to_bytes(2, "big") + identifier + words(A, B, *G, *point))
    return sm3(words(z) + message)


def first(wanted, candidates):
    return next(filter(wanted, candidates))


def is_x(x):
    return pow(x**3 + A * x + B, (P - 1) // 2, P) == 1


def cases():
    secret, nonce = sm3(b"secret"), sm3(b"nonce")
    key, nonce_x = public(secret), public(nonce)[0]

    def sign(e, d=secret, k=nonce):
        r = (e + (nonce_x if k == nonce else public(k)[0])) % N
        return r, (k - r * d) * pow(1 + d, -1, N) % N

    def case(name, pair, point=key, message=MESSAGE, prefix=None, valid=False):
        return {
            "name": name,
            "public_key": words(point[0]).hex(),
            "message": message.hex(),
            "signature": (bytes([2 + point[1] % 2 if prefix is None else prefix]) + words(*pair)).hex(),
            "valid": valid,
        }

    def good(name, d=secret, message=MESSAGE, k=nonce):
        point = public(d)
        return case(name, sign(digest(point, message), d, k), point, message, valid=True)

    def message_where(wanted):
        return first(lambda message: wanted(digest(key, message)), (b"%d" % n for n in itertools.count()))

    yield good("ordinary")
    yield good("another nonce", k=nonce + 1)
    yield good("negated key", N - secret)
    yield good("empty message", message=b"")
    yield good("long message", message=bytes(range(256)))
    yield good("smallest secret", 1)
    yield good("largest secret", N - 2)
    yield good("smallest nonce", k=1)
    yield good("largest nonce", k=N - 1)
    for at in (0, 1):
        d = first(lambda d: public(d)[at] < 2**248, itertools.count(1))
        yield good(f"leading zero in {'xy'[at]}", d)
        yield good(f"leading zero in {'rs'[at]}", message=message_where(lambda e: sign(e)[at] < 2**247))
    yield good("leading zero in e", message=message_where(lambda e: e < 2**248))
    yield good("high bits in r and s", message=message_where(lambda e: min(sign(e)) >= 2**255))

    e = digest(key)
    r, s = sign(e)
    for prefix in (0, 1, 4, 6, 7, 130, 131):
        yield case(f"prefix {prefix}", (r, s), prefix=prefix)
    yield case("wrong parity", (r, s), (key[0], P - key[1]))
    yield case("x is 0", (r, s), (0, 0))
    yield case("x is p", (r, s), (P, 0))
    yield case("x is above p", (r, s), (P + first(is_x, itertools.count(1)), 0))
    yield case("x is not on the curve", (r, s), (first(lambda x: not is_x(x), itertools.count()), 0))
    for name, value in (("0", 0), ("n", N), ("2^256 - 1", 2**256 - 1)):
        yield case(f"r is {name}", (value, s))
        yield case(f"s is {name}", (r, value))
    yield case("r + s is n", (r, N - r))
    yield case("s is negated", (r, N - s))
    yield case("r and s are swapped", (s, r))
    yield case("r is e", (e % N, s))
    # The first passes the equation if a verifier gives the point at infinity the x coordinate 0.
    for name, value in (("point at infinity, r is e", e % N), ("point at infinity", r)):
        yield case(name, (value, -value * secret * pow(1 + secret, -1, N) % N))
    yield case("another message", (r, s), message=MESSAGE + b"\0")
    yield case("empty identifier", sign(digest(key, identifier=b"")))
    yield case("no Z", sign(sm3(MESSAGE)))


if __name__ == "__main__":
    path = pathlib.Path(__file__).with_suffix(".json")
    text = json.dumps({"cases": list(cases())}, indent=2) + "\n"
    if "--check" not in sys.argv:
        path.write_text(text)
    elif path.read_text() != text:
        sys.exit(f"{path.name} is outdated; run sm2.py")
