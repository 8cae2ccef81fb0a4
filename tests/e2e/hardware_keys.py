#!/usr/bin/env python3
"""External signers: the commands of docs/operations/hardware-keys.md against SoftHSM, and signers that misbehave."""
import contextlib
import json
import os
import pty
import re
import shutil
import subprocess
import sys
import tempfile
import termios
import textwrap
import time
import unittest
import unittest.mock
from pathlib import Path

try:
    import PyKCS11
except ImportError:
    print("skipped: install python3-pykcs11")
    sys.exit(77)

CIRCULA = Path(os.environ["CIRCULA_BINARY"])
MANUAL = Path(__file__).parents[2] / "docs/operations/hardware-keys.md"
STEPS = [textwrap.dedent(block) for block in re.findall(r"```sh\n(.*?) *```", MANUAL.read_text(), re.S)]
CREATE_TOKEN, GENERATE_KEY, INSTALL_SIGNER, LINK_KEY, REGISTER_KEY = STEPS
PIN = "pin-of-the-test"
USAGE, KEY_ERROR = 2, 9
HSM = 'circula-signer-hsm "$@"'


class HardwareKeys(unittest.TestCase):
    directory: Path
    variables: dict[str, str]

    @classmethod
    def setUpClass(cls) -> None:
        cls.directory = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.variables = {
            "HOME": str(cls.directory),
            "PATH": f"{cls.directory}/.local/bin:{CIRCULA.parent}:{os.environ['PATH']}",
            "SOFTHSM2_CONF": f"{cls.directory}/softhsm/softhsm2.conf",
            "LC_ALL": "C.UTF-8",
            "CIRCULA_ABORT_ON_RULE_FAULT": "1",
        }
        cls.shell("", "circula up --dir net --voters 1 --learners 0")
        cls.addClassCleanup(cls.shell, "", "circula down --dir net")
        assert "never extractable" in cls.at_terminal("", CREATE_TOKEN + GENERATE_KEY + INSTALL_SIGNER)
        cls.shell("", "".join(GENERATE_KEY.replace("--id 01", f"--id 0{n} --pin env:HSM_PIN") for n in range(2, 7)))

    @classmethod
    def home(cls, member: str) -> Path:
        return cls.directory / (f"net/homes/{member}" if member else ".circula")

    @classmethod
    def shell(cls, member: str, script: str, expected: int = 0) -> str:
        done = subprocess.run(
            ["bash", "-ec", script],
            cwd=cls.directory,
            env={**cls.variables, "CIRCULA_HOME": str(cls.home(member)), "HSM_PIN": PIN},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
        )
        assert done.returncode == expected, f"{script}: exit {done.returncode}\n{done.stdout}"
        return done.stdout

    @classmethod
    def at_terminal(cls, member: str, script: str) -> str:
        """Runs a script for a user who types the PIN and confirms every question."""
        child, terminal = pty.fork()
        if child == 0:
            os.chdir(cls.directory)
            os.execvpe("bash", ["bash", "-ec", script], {**cls.variables, "CIRCULA_HOME": str(cls.home(member))})
        shown = b""
        with contextlib.suppress(OSError):  # EIO after the script has ended
            while more := os.read(terminal, 4096):
                shown += more
                if shown.endswith(b"PIN: "):
                    while termios.tcgetattr(terminal)[3] & termios.ECHO:  # turning it off discards earlier input
                        time.sleep(0.01)
                    os.write(terminal, PIN.encode() + b"\n")
                elif shown.endswith(b"[y/N] "):
                    os.write(terminal, b"y\n")
        assert os.waitpid(child, 0)[1] == 0, shown.decode()
        os.close(terminal)
        return shown.decode()

    def install(self, name: str, script: str) -> Path:
        path = self.directory / f".local/bin/circula-signer-{name}"
        path.write_text(f"#!/bin/bash\n{script}\n")
        path.chmod(0o755)
        return path

    def move_to_hardware(self, member: str, signer: str, **ids: str) -> None:
        """Registers a linked key for each usage, and deletes all key files."""
        for usage, key_id in ids.items():
            self.shell(member, f"circula key link hsm-{usage} --signer {signer} --id {key_id} --usage {usage}")
            self.shell(member, f"circula submit key add hsm-{usage}")
        for path in self.home(member).glob("keys/*.pem"):
            path.unlink()
            path.with_suffix(".pub").unlink()

    def edit_link(self, member: str, name: str, **fields: object) -> None:
        path = self.home(member) / f"keys/{name}.signer"
        path.write_text(json.dumps({**json.loads(path.read_text()), **fields}))

    def test_manual(self) -> None:
        shown = self.at_terminal("provider", LINK_KEY + REGISTER_KEY)
        self.assertNotIn(PIN, shown)
        self.assertNotIn("is not registered", shown)
        self.assertRegex(self.shell("provider", "circula key list"), r"director .*\(external signer\)")
        shown = self.shell("provider", "circula submit org update --name Renamed")
        self.assertEqual(shown.count("Signing with circula-signer-hsm, key id 01"), 1, "the session uses a key file")
        self.shell("provider", f'grep -r {PIN} "$CIRCULA_HOME"', expected=1)

    def test_member_without_key_files(self) -> None:
        self.move_to_hardware("exchange-a", "hsm", officer="02", cdo="03")
        (self.directory / "assets.csv").write_text(f"Title,SHA-256\nRoads,{'a1' * 32}\nPorts,{'b2' * 32}\n")
        for script in (
            "circula tasks",
            "circula import assets assets.csv --set owner=@exchange-a -y",
            "circula draft asset --title Rail --content assets.csv --signer @broker -o ask.json\n"
            "circula approval ask ask.json -y",
        ):
            self.assertIn("Signing with", self.shell("exchange-a", script))
        self.assertIn("error[E_KEY_FILE]", self.shell("exchange-a", "HSM_PIN=wrong circula page", KEY_ERROR))
        self.assertIn("/#/sign-in/", self.shell("exchange-a", "circula page"))
        self.shell("exchange-a", "circula decide parameter veto-window 72h -o decision.json")
        self.assertIn("key id 02", self.shell("exchange-a", "circula sign decision.json -y"))
        self.assertIn("succeeded and is final", self.shell("exchange-a", "circula submit decision.json -y"))

    def test_new_member(self) -> None:
        oid = "91310000MA1FL5HN02"
        identity = f"--oid {oid} --name New --kind provider"
        settings = json.loads((self.home("buyer") / "settings.json").read_text())
        self.shell("new", f"circula key link officer --signer hsm --id 04; circula org init {identity}")
        self.assertFalse((self.home("new") / "keys/officer.pem").exists())
        self.shell("new", f"circula context set --node {settings['url']} --chain {settings['chain_id']}")
        key, possession = self.shell("new", f"circula key show officer --possession {oid} -q").split()
        self.shell("exchange-a", f"circula submit org register {identity} --first-key {key} --possession {possession}")
        self.assertIn("key id 04", self.shell("new", "circula submit key add cdo"))

    def test_founder(self) -> None:
        script = """
            circula key link officer --signer hsm --id 01
            circula org init --name River --oid 919900000000000018 --kind exchange --address 127.0.0.1:7401
            circula genesis assemble "$CIRCULA_HOME/member.json" --voters river --origin a.org/main --switches none
            circula sign genesis.draft.json -y
            circula genesis finish genesis.draft.json
        """
        self.assertEqual(self.shell("river", script).count("Signing with"), 2, "possession and genesis")

    def test_failures_lose_nothing(self) -> None:
        signer = self.install("faulty", HSM)
        self.move_to_hardware("merchant", "faulty", officer="05", cdo="06")
        self.shell("merchant", "circula draft asset --title Ships --content net/policy.txt -o ships.json")
        draft = (self.directory / "ships.json").read_text()
        sign = "circula sign ships.json -y --submit"
        for script, message in (
            (f"HSM_PIN=wrong {HSM}", "CKR_PIN_INCORRECT"),
            ("circula-signer-hsm sign 01", "does not match the public key"),
            (f"echo other | {HSM}", "does not match the public key"),
            (f"{HSM}; echo", "returned 65 bytes"),
            (f"{HSM}; exit 3", "exit status 3"),
            ("true", "returned 0 bytes"),
            ("head -c 1000000 /dev/zero", "returned 4096+ bytes"),
            ("kill -KILL $$", "exit status 137"),
            (r"printf '\033[2J\377' >&2; exit 1", r"\u{1B}"),
        ):
            with self.subTest(script):
                self.install("faulty", f"echo run >> runs; {script}")
                for command in sign, "circula tasks":
                    self.assertIn(message, self.shell("merchant", f"rm -f runs; {command}", KEY_ERROR))
                    self.assertEqual((self.directory / "runs").read_text(), "run\n", "retries would lock the device")
        signer.unlink()
        self.assertIn("circula-signer-faulty was not found", self.shell("merchant", sign, KEY_ERROR))
        self.assertEqual((self.directory / "ships.json").read_text(), draft)
        self.assertEqual(list(self.home("merchant").glob("outbox/*")), [])
        self.install("faulty", HSM)
        self.assertIn("as-", self.shell("merchant", sign))

    def test_hanging_signer_is_killed(self) -> None:
        self.install("hanging", "trap '' TERM; exec 9> lock; flock 9; exec sleep 3600")
        shown = self.shell("hanging", "circula key link a --signer hanging --id 01 --timeout 1", KEY_ERROR)
        self.assertIn("did not finish within 1 s", shown)
        self.shell("", "flock --wait 120 lock true")
        self.assertFalse(self.home("hanging").exists())

    def test_received_home_cannot_choose_a_command(self) -> None:
        self.shell("buyer", "circula key link sent --signer hsm --id 01")
        self.install("local", "touch ran").rename(self.directory / "circula-signer-local")
        for signer, key_id, message in (
            ("local", "01", "was not found"),
            ("../circula-signer-local", "01", "invalid signer name"),
            ("hsm", "$(touch ran)", "invalid key id"),
            ("hsm", "--help", "invalid key id"),
        ):
            self.edit_link("buyer", "sent", signer=signer, id=key_id)
            self.assertIn(message, self.shell("buyer", "PATH=.::$PATH circula submit key add sent", KEY_ERROR))
        self.assertFalse((self.directory / "ran").exists())

    def test_link_checks_the_key(self) -> None:
        link = "circula key link a --signer other --id 01"
        for script, message in (
            ("openssl genpkey -algorithm x25519 | openssl pkey -pubout", "did not return an Ed25519 or SM2 public key"),
            ("true", "did not return an Ed25519 or SM2 public key"),
            (f"[[ $1 == sign ]] && set sign 02; {HSM}", "does not match"),
        ):
            self.install("other", script)
            self.assertIn(message, self.shell("checked", link, KEY_ERROR))
        self.install("other", f"[[ $1 == sign ]] && exec {HSM}; {HSM} | openssl pkey -pubin -outform DER")
        self.assertIn("1 to 3600", self.shell("checked", f"{link} --timeout 0", USAGE))
        self.shell("checked", link)

    def test_encodings_of_the_public_key(self) -> None:
        self.shell("", "openssl genpkey -algorithm ed25519 -out encoded.pem")
        pem = "openssl pkey -in encoded.pem -pubout"
        raw = f"{pem} -outform DER | tail -c 32"
        digits = f"{raw} | basenc --base16"
        sign = "cat > message; exec openssl pkeyutl -sign -rawin -inkey encoded.pem -in message"

        def link(home: str, script: str, expected: int = 0) -> str:
            self.install("encoded", f"if [[ $1 == sign ]]; then {sign}; fi; {script}")
            return self.shell(home, "circula key link a --signer encoded --id 01", expected)

        key = self.shell("", digits).strip().lower()
        valid = pem, f"{pem} -outform DER", raw, rf"printf '\x04\x20'; {raw}", digits, f"printf 0420; {digits}"
        for number, script in enumerate(valid):
            self.assertIn(key, link(f"encoded-{number}", script))
        for script in f"{raw}; echo", rf"printf '\x04\x21'; {raw}", f"{digits}; {digits}", f"printf 0441; {digits}":
            self.assertIn("did not return an Ed25519 or SM2 public key", link("encoded", script, KEY_ERROR))

    def test_token_with_a_raw_point(self) -> None:
        """SoftHSM wraps CKA_EC_POINT in DER, so the test replaces a public key with its form in PKCS#11 3.1."""
        self.shell("", GENERATE_KEY.replace("--id 01", "--id 0a --pin env:HSM_PIN"))
        library = PyKCS11.PyKCS11Lib()
        with unittest.mock.patch.dict(os.environ, self.variables):
            library.load(re.findall(r"--module (\S+)", GENERATE_KEY)[0])
        session = library.openSession(library.getSlotList(tokenPresent=True)[0], PyKCS11.CKF_RW_SESSION)
        session.login(PIN)
        selection = [(PyKCS11.CKA_CLASS, PyKCS11.CKO_PUBLIC_KEY), (PyKCS11.CKA_ID, b"\x0a")]
        [wrapped] = session.findObjects(selection)
        kept = [PyKCS11.CKA_TOKEN, PyKCS11.CKA_PRIVATE, PyKCS11.CKA_KEY_TYPE, PyKCS11.CKA_EC_PARAMS]
        *values, point = session.getAttributeValue(wrapped, [*kept, PyKCS11.CKA_EC_POINT])
        session.destroyObject(wrapped)
        session.createObject([*selection, *zip(kept, values), (PyKCS11.CKA_EC_POINT, point[2:])])
        session.closeSession()
        self.assertIn(bytes(point[2:]).hex(), self.shell("raw", "circula key link a --signer hsm --id 0A"))
        self.assertIn("check the id", self.shell("raw", "circula key link b --signer hsm --id 0b", KEY_ERROR))

    def test_key_commands(self) -> None:
        self.shell("vendor-b", "circula key link spare --signer hsm --id 01")
        for command, message in (
            ("key new spare", "never overwritten"),
            ("key link cdo --signer hsm --id 02", "never overwritten"),
            ("key link twin --signer hsm --id 01", 'already has that key as "spare"'),
            ('bench --dir net --key "$CIRCULA_HOME/keys/spare.signer"', "needs the private key"),
        ):
            self.assertIn(message, self.shell("vendor-b", f"circula {command}", KEY_ERROR))
        self.shell("vendor-b", "circula key move spare net/homes/colleague")
        self.assertEqual(list(self.home("vendor-b").glob("keys/spare.*")), [])
        self.assertIn("Signing with", self.shell("colleague", "circula key show spare --possession 919900000000000018"))


if __name__ == "__main__":
    if not (shutil.which("softhsm2-util") and shutil.which("pkcs11-tool")):
        print("skipped: install softhsm2 and opensc")
        sys.exit(77)
    unittest.main()
