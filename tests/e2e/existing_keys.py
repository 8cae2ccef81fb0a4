#!/usr/bin/env python3
"""Keys that other programs hold: `key import` of their files, and the encodings of external signers. Needs no node."""
import base64
import hashlib
import json
import os
import pty
import re
import subprocess
import tempfile
import termios
import time
import unittest
from pathlib import Path

from one_node import circula, run

MANUAL = (Path(__file__).parents[2] / "docs/reference/keys.md").read_text()
USAGE, KEY_ERROR = 2, 9
PASSPHRASE = "口令 123456"
ENCRYPTED = "-passout file:passphrase"
# Object identifiers in DER.
EC_KEY, SM2, ED25519 = "06072a8648ce3d0201", "06082a811ccf5501822d", "06032b6570"
PBES2, PBKDF2, SM4_CBC = "06092a864886f70d01050d", "06092a864886f70d01050c", "06082a811ccf55016802"
GMSSL_HMAC_SM3, OPENSSL_HMAC_SM3 = "06092a811ccf5501831102", "060a2a811ccf550183110301"
UNKNOWN = "06032a0304"


def der(tag, *parts):
    content = b"".join(bytes.fromhex(part) if isinstance(part, str) else part for part in parts)
    size = len(content)
    length = [size] if size < 128 else [0x81, size] if size < 256 else [0x82, *divmod(size, 256)]
    return bytes([tag, *length]) + content


def pem(label, content):
    return f"-----BEGIN {label}-----\n{base64.encodebytes(content).decode()}-----END {label}-----\n".encode()


def sec1(secret, *more):
    return der(0x30, "020101", der(4, secret), *more)


def sm2_pkcs8(key):
    return der(0x30, "020100", der(0x30, EC_KEY, SM2), der(4, key))


class Keys(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.passphrase = self.file(PASSPHRASE.encode() + b"\n", "passphrase")
        self.wrong = self.file(b"654321\n", "wrong")
        for name in "sm2", "ed25519":
            self.shell(f"openssl genpkey -algorithm {name} -out {name}")
            self.shell(f"openssl req -x509 -key {name} -subj /CN=Officer -out {name}.crt")
        self.point = self.shell("openssl pkey -in sm2 -pubout -outform DER")[-65:]
        self.secret = self.shell("openssl ec -in sm2 -outform DER")[7:39]
        self.seed = self.shell("openssl pkey -in ed25519 -outform DER")[-32:]
        self.public = {
            "sm2": self.point[1:33].hex(),
            "ed25519": self.shell("openssl pkey -in ed25519 -pubout -outform DER")[-32:].hex(),
        }

    def shell(self, script, data=b""):
        done = subprocess.run(script, shell=True, cwd=self.folder, input=data, capture_output=True)
        self.assertEqual(done.returncode, 0, f"{script}: {done.stderr!r}")
        return done.stdout

    def file(self, content, name="source"):
        path = self.folder / name
        path.write_bytes(content)
        path.chmod(0o600)
        return path

    def new_home(self):
        return Path(tempfile.mkdtemp(dir=self.folder))


class Import(Keys):
    def gmssl(self, prf=GMSSL_HMAC_SM3, cipher=SM4_CBC):
        salt, iv = os.urandom(16), os.urandom(16)
        key = hashlib.pbkdf2_hmac("sm3", PASSPHRASE.encode(), salt, 0x0800, 16)
        plain = sm2_pkcs8(sec1(self.secret, der(0xA0, SM2), der(0xA1, der(3, "00", self.point))))
        derivation = der(0x30, PBKDF2, der(0x30, der(4, salt), "02020800", "020110", der(0x30, prf)))
        scheme = der(0x30, PBES2, der(0x30, derivation, der(0x30, cipher, der(4, iv))))
        data = self.shell(f"openssl enc -sm4-cbc -K {key.hex()} -iv {iv.hex()}", plain)
        return pem("ENCRYPTED PRIVATE KEY", der(0x30, scheme, der(4, data)))

    def ed25519_v2(self, public):
        return der(0x30, "020101", der(0x30, ED25519), der(4, der(4, self.seed)), der(0x81, "00", public))

    def attempt(self, source, *options, expected=0, home=None, name="officer"):
        """`source` is the file's content, or a command that prints it."""
        file = self.file(self.shell(source) if isinstance(source, str) else source)
        return run("key", "import", name, file, "--home", home or self.new_home(), *options, expected=expected)

    def imported(self, source, *options):
        return json.loads(self.attempt(source, "--json", *options))

    def assert_saved(self, key, scheme, passphrase=None):
        self.assertEqual(key["key"], self.public[scheme])
        path = Path(key["path"])
        self.assertEqual(path.stat().st_mode & 0o777, 0o600)
        self.assertEqual("ENCRYPTED" in path.read_text(), passphrase is not None)
        saved = self.shell(f"openssl pkey -in {path} -passin file:{passphrase or self.wrong} -pubout -outform DER")
        self.assertIn(self.public[scheme], saved.hex())

    def test_plain_files(self):
        pkcs8 = sm2_pkcs8(sec1(self.secret))
        for scheme in self.public:
            for source in (
                "cat {}",
                r"printf '\357\273\277'; sed 's/$/\r/' {}",
                "cat {0}.crt {0}",
                "openssl pkcs8 -topk8 -nocrypt -in {} -outform DER",
                "openssl pkcs12 -export -inkey {0} -in {0}.crt -passout pass:",
                "openssl pkcs12 -export -inkey {} -nocerts -keypbe NONE -nomac -passout pass:",
            ):
                with self.subTest(source, scheme=scheme):
                    self.assert_saved(self.imported(source.format(scheme)), scheme)
        for source in (
            "openssl ec -in sm2",
            "openssl ec -in sm2 -outform DER",
            "openssl ec -in sm2 -no_public",
            "openssl ec -in sm2 -conv_form compressed",
            "openssl ec -in sm2 -param_enc explicit",
            "openssl ecparam -name SM2; openssl ec -in sm2 | sed 's/SM2 PRIVATE/EC PRIVATE/'",
            sec1(self.secret, der(0xA1, der(3, "00", self.point))),
            base64.b64encode(pkcs8),
            pkcs8.hex().encode(),
        ):
            with self.subTest(source):
                self.assert_saved(self.imported(source), "sm2")
        self.assert_saved(self.imported(self.ed25519_v2(self.public["ed25519"])), "ed25519")

    def test_encrypted_files(self):
        pkcs8, pkcs12 = f"openssl pkcs8 -topk8 -in sm2 {ENCRYPTED}", f"openssl pkcs12 -export {ENCRYPTED}"
        legacy = "-provider legacy -provider default"
        for scheme, source in (
            ("sm2", self.gmssl()),
            ("sm2", self.gmssl(OPENSSL_HMAC_SM3)),
            ("sm2", f"{pkcs8} -v2 sm4-cbc -outform DER"),
            ("sm2", f"{pkcs8} -v1 PBE-SHA1-RC4-128 {legacy}"),
            ("sm2", f"openssl ec -in sm2 -aes128 {ENCRYPTED}"),
            ("sm2", f"openssl ec -in sm2 -des {legacy} {ENCRYPTED}"),
            ("sm2", f"{pkcs12} -inkey sm2 -in sm2.crt -legacy"),
            ("sm2", f"{pkcs12} -inkey sm2 -in sm2.crt -keypbe sm4-cbc -certpbe sm4-cbc -macalg sm3 | base64"),
            ("ed25519", f"{pkcs12} -inkey ed25519 -in ed25519.crt"),
            ("ed25519", f"openssl pkey -in ed25519 -aes256 {ENCRYPTED}"),
        ):
            with self.subTest(source):
                self.assert_saved(self.imported(source, "--passphrase-file", self.passphrase), scheme, self.passphrase)
                shown = self.attempt(source, "--passphrase-file", self.wrong, expected=KEY_ERROR)
                self.assertIn("wrong passphrase", shown)

    def test_an_unreadable_certificate_does_not_hide_the_key(self):
        export = f"openssl pkcs12 -export {ENCRYPTED} -inkey sm2 -in sm2.crt -legacy"  # RC2 for the certificate
        words = "officer", self.file(self.shell(export)), "--passphrase-file", self.passphrase, "--json"
        shown = run("key", "import", *words, "--home", self.new_home(), OPENSSL_MODULES=str(self.folder))
        self.assert_saved(json.loads(shown), "sm2", self.passphrase)

    def test_passphrase_of_the_saved_key(self):
        source = "--source-passphrase-file", self.passphrase
        self.assert_saved(self.imported(self.gmssl(), *source, "--passphrase-file", self.wrong), "sm2", self.wrong)
        self.assert_saved(self.imported("cat sm2", "--passphrase-file", self.wrong), "sm2", self.wrong)
        for content, options in (self.gmssl(), ()), (self.gmssl(), source), ("cat sm2", ["--encrypt"]):
            self.assertIn("without a terminal", self.attempt(content, *options, expected=USAGE))

    def test_asks_for_both_passphrases_at_a_terminal(self):
        home, source = self.new_home(), self.file(self.gmssl())
        child, terminal = pty.fork()
        if child == 0:
            os.execve(circula, [circula, "key", "import", "a", source, "--home", home], {"LC_ALL": "C.UTF-8"})
        self.addCleanup(os.close, terminal)
        for prompt, answer in (b"Passphrase of", self.passphrase), (b"Key pass", self.wrong), (b"Repeat", self.wrong):
            shown = b""
            while prompt not in shown:
                shown += os.read(terminal, 4096)
            while termios.tcgetattr(terminal)[3] & termios.ECHO:  # turning it off discards earlier input
                time.sleep(0.01)
            os.write(terminal, answer.read_bytes())
        self.assertEqual(os.waitpid(child, 0)[1], 0)
        self.assert_saved(json.loads(run("key", "show", "a", "--home", home, "--json")), "sm2", self.wrong)

    def test_a_bare_secret_requires_its_scheme(self):
        digits = self.secret.hex()
        for scheme, source in (
            ("sm2", digits.encode()),
            ("sm2", f"00{digits.upper()}\r\n".encode()),
            ("sm2", f"0x{digits}".encode()),
            ("sm2", base64.b64encode(b"\0" + self.secret)),
            ("sm2", self.secret),
            ("sm2", sec1(self.secret)),
            ("ed25519", self.seed.hex().encode()),
        ):
            with self.subTest(source):
                self.assertIn("--scheme sm2", self.attempt(source, expected=KEY_ERROR))
                self.assert_saved(self.imported(source, "--scheme", scheme), scheme)
        for zeros in 1, 4:
            short = digits[zeros:].encode()
            padded = self.imported(b"0" * zeros + short, "--scheme", "sm2")
            self.assertEqual(self.imported(short, "--scheme", "sm2")["key"], padded["key"])
            self.assertIn("64 hexadecimal digits", self.attempt(short, "--scheme", "ed25519", expected=KEY_ERROR))
        for source, cause in (b"0" * 64, "range"), (b"f" * 64, "range"), (digits[8:].encode(), "64 hexadecimal"):
            self.assertIn(cause, self.attempt(source, "--scheme", "sm2", expected=KEY_ERROR))
        self.assertIn("contains an SM2 key", self.attempt("cat sm2", "--scheme", "ed25519", expected=KEY_ERROR))

    def pkcs12_with_two_keys(self):
        data, key_bag = "06092a864886f70d010701", "060b2a864886f70d010c0a0101"
        bags = [der(0x30, key_bag, der(0xA0, sm2_pkcs8(sec1(secret)))) for secret in (self.secret, self.seed)]
        safe = der(0x30, data, der(0xA0, der(4, der(0x30, *bags))))
        return der(0x30, "020103", der(0x30, data, der(0xA0, der(4, der(0x30, safe)))))

    def test_import_and_other_commands_name_the_cause(self):
        p256 = "openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256"
        mismatched = sec1(self.seed, der(0xA0, SM2), der(0xA1, der(3, "00", self.point)))
        traditional = f"openssl ec -in sm2 -aes128 {ENCRYPTED}"
        options = "--passphrase-file", self.passphrase
        for source, cause in (
            (p256, "found prime256v1"),
            (f"{p256} | openssl ec", "found prime256v1"),
            (f"{p256} | openssl pkey -aes128 {ENCRYPTED}", "found prime256v1"),
            ("openssl genrsa -traditional 1024", "found RSA"),
            ("openssl genpkey -algorithm x25519", "found X25519"),
            ("openssl pkey -in sm2 -pubout", "found PUBLIC KEY"),
            ("openssl pkey -in sm2 -pubout -outform DER | base64", "found a public key"),
            (self.point.hex().encode(), "found a public key"),
            ("cat sm2.crt", "found CERTIFICATE"),
            ("openssl x509 -in sm2.crt -outform DER", "found a certificate"),
            ("cat sm2.crt sm2 ed25519", "2 private keys"),
            (mismatched, "does not match"),
            (pem("PRIVATE KEY", sm2_pkcs8(mismatched)), "does not match"),
            (self.ed25519_v2(self.public["sm2"]), "does not match"),
            (self.gmssl(prf=UNKNOWN), "(PBKDF2, 1.2.3.4, sm4-cbc) is not supported"),
            (self.gmssl(cipher=UNKNOWN), "1.2.3.4) is not supported"),
            (f"{traditional} | sed s/AES-128/SM1/", "(SM1-CBC) is not supported"),
            (pem("OPENSSH PRIVATE KEY", b"key"), "OpenSSH"),
            ("head -n 2 sm2", "incomplete"),
            ("openssl ec -in sm2 -outform DER | head -c 100", "damaged"),
            (b"", "not a private key"),
        ):
            with self.subTest(source):
                home = self.new_home()
                self.assertIn(cause, self.attempt(source, *options, expected=KEY_ERROR, home=home))
                self.assertEqual(list(home.iterdir()), [])
                content = (self.folder / "source").read_bytes()
                self.assertIn(cause, self.open_copy(content, *(options if b"ENCRYPTED" in content else ())))
        for source, cause in (
            (self.pkcs12_with_two_keys(), "2 private keys"),
            (f"openssl pkcs12 -export -nokeys -in sm2.crt {ENCRYPTED}", "found a certificate"),
        ):
            self.assertIn(cause, self.attempt(source, *options, expected=KEY_ERROR))
        unknown_mac = self.shell(f"openssl pkcs12 -export -inkey sm2 -nocerts -macalg sha1 {ENCRYPTED}").replace(
            bytes.fromhex("06052b0e03021a"), bytes.fromhex("06052a03040506")
        )
        self.assertIn("(1.2.3.4.5.6) is not supported", self.attempt(unknown_mac, *options, expected=KEY_ERROR))

    def open_copy(self, content, *options, expected=KEY_ERROR):
        """Runs `org init` in a home into which the file was copied."""
        keys = self.new_home() / "keys"
        keys.mkdir()
        self.file(content, keys / "officer.pem")
        identity = "--name Example --oid 91310000MA1FL5HN02 --kind buyer --scheme sm2".split()
        shown = run("org", "init", *identity, "--home", keys.parent, *options, expected=expected)
        return shown if expected else (keys / "officer.pub").read_text()

    def test_a_copied_file(self):
        self.assertIn(
            self.public["sm2"], self.open_copy(self.gmssl(), "--passphrase-file", self.passphrase, expected=0)
        )
        self.assertIn("wrong passphrase", self.open_copy(self.gmssl(), "--passphrase-file", self.wrong))
        for content in self.shell("openssl ec -in sm2"), self.secret.hex().encode():
            self.assertIn("circula key import", self.open_copy(content))

    def test_nothing_is_overwritten(self):
        home = self.new_home()
        self.attempt("cat sm2", "--usage", "finance", home=home)
        before = {path: path.read_bytes() for path in home.glob("keys/*")}
        self.assertIn("never overwritten", self.attempt("cat ed25519", home=home, expected=KEY_ERROR))
        self.assertIn('that key as "officer"', self.attempt("cat sm2", home=home, name="twin", expected=KEY_ERROR))
        self.assertEqual({path: path.read_bytes() for path in home.glob("keys/*")}, before)
        self.assertRegex(run("key", "list", "--home", home), f"officer +finance +{self.public['sm2']}")


# Stands in for the `aliyun` command. It never sees a message.
MOCK_KMS = """#!/usr/bin/env python3
import base64, json, subprocess, sys
options = dict(zip(sys.argv[3::2], sys.argv[4::2]))
assert (sys.argv[1], options["--KeyId"], options["--KeyVersionId"]) == ("kms", "alias/officer", "v1")
if sys.argv[2] == "GetPublicKey":
    print(json.dumps({"PublicKey": subprocess.check_output(["openssl", "pkey", "-in", KEY, "-pubout"], text=True)}))
else:
    assert (sys.argv[2], options["--Algorithm"]) == ("AsymmetricSign", "SM2DSA")
    digest = base64.b64decode(options["--Digest"], validate=True)
    signature = subprocess.check_output(["openssl", "pkeyutl", "-sign", "-inkey", KEY], input=digest)
    print(json.dumps({"Value": base64.b64encode(signature).decode()}))
"""
SIGN = {
    "sm2": "openssl dgst -sm3 -sign sm2 -sigopt distid:1234567812345678",
    "ed25519": "cat > message; openssl pkeyutl -sign -rawin -inkey ed25519 -in message",
}


class Signers(Keys):
    def link(self, script, key_id="01", expected=0):
        """Linking verifies a test signature."""
        self.file(script.encode(), "circula-signer-test").chmod(0o700)
        words = "key", "link", "a", "--signer", "test", "--id", key_id, "--home", self.new_home()
        return run(*words, expected=expected, PATH=f"{self.folder}:{os.environ['PATH']}")

    def signer(self, public_key, sign):
        return f"#!/bin/sh\ncd {self.folder}\nif [ $1 = sign ]; then {sign}; else {public_key}; fi"

    def test_the_manuals_cloud_script(self):
        self.file(MOCK_KMS.replace("KEY", repr(str(self.folder / "sm2"))).encode(), "aliyun").chmod(0o700)
        [script] = re.findall(r"```python\n(.*?)```", MANUAL, re.S)
        self.assertIn(self.public["sm2"], self.link(script, "alias/officer:v1"))

    def test_an_id_cannot_leave_a_directory(self):
        for key_id in "/etc/key", "a/../b", "a//b":
            self.assertIn("invalid key id", self.link("", key_id, USAGE))

    def test_certificates_and_base64(self):
        for scheme, sign in SIGN.items():
            long = f"openssl req -x509 -key {scheme} -subj /CN=a -addext nsComment={'x' * 1000}"
            for public_key in long, f"{long} -outform DER", f"openssl pkey -in {scheme} -pubout -outform DER | base64":
                self.assertIn(self.public[scheme], self.link(self.signer(public_key, f"{sign} | base64")))

    def test_skf_blobs(self):
        zeros = bytes(32)
        self.file((256).to_bytes(4, "little") + zeros + self.point[1:33] + zeros + self.point[33:], "blob")
        padded = "openssl asn1parse -inform DER | awk -F: '/INTEGER/ { printf \"%128s\", $4 }' | tr ' ' 0"
        script = self.signer("cat blob", f"{SIGN['sm2']} | {padded} | basenc -d --base16")
        self.assertIn(self.public["sm2"], self.link(script))


if __name__ == "__main__":
    unittest.main()
