#!/usr/bin/env python3
"""How `genesis assemble` chooses the compliance switches, with and without a terminal."""
import contextlib
import json
import os
import pty
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from one_node import circula, run

QUESTION = "(recommended)?"
END_OF_INPUT = "\x04"


class Switches(unittest.TestCase):
    def setUp(self) -> None:
        home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        identity = "--name River --oid 919900000000000018 --kind exchange --address 127.0.0.1:7401"
        run("org", "init", *identity.split(), "--home", home)
        self.draft = home / "draft.json"
        self.words = ["genesis", "assemble", f"{home}/member.json", "--voters", "River", "--origin", "example.org/a"]
        self.words += ["-o", str(self.draft), "--home", str(home)]

    def on_terminal(self, typed: str, *options: str, expected: int = 0) -> str:
        person, terminal = pty.openpty()
        self.addCleanup(os.close, person)
        os.write(person, (typed + END_OF_INPUT).encode())
        words, shown = [circula, *self.words, *options], b""
        with subprocess.Popen(words, stdin=terminal, stdout=terminal, stderr=terminal, env={}) as process:
            os.close(terminal)
            with contextlib.suppress(OSError):  # EIO when the process has exited
                while part := os.read(person, 4096):
                    shown += part
        self.assertEqual(process.returncode, expected, shown)
        return shown.decode()

    def shown_to_signers(self) -> list[str]:
        return re.findall(r"\b(on|off)$", run("draft", "show", self.draft, "--home", self.draft.parent), re.MULTILINE)

    def test_asks_about_each_switch(self) -> None:
        shown = self.on_terminal("\nperhaps\nn\ny\n")
        self.assertEqual(shown.count(QUESTION), 4)
        self.assertEqual(self.shown_to_signers(), ["on", "off", "on"])

    def test_writes_nothing_without_answers(self) -> None:
        self.assertIn("not answered", self.on_terminal("y\n", expected=2))
        self.assertFalse(self.draft.exists())

    def test_a_script_must_choose_for_a_production_chain(self) -> None:
        self.assertIn("must choose", run(*self.words, expected=2))
        for options in ("--yes", "--json", "--quiet"):
            self.assertNotIn(QUESTION, self.on_terminal("", options, expected=2))
        for options in ("--switches none", "--rules 1", "--profile rehearsal --yes"):
            self.assertNotIn(QUESTION, self.on_terminal("", *options.split()))
            self.assertNotIn("on", self.shown_to_signers())

    def test_takes_the_option(self) -> None:
        self.assertIn("No product can be listed", run(*self.words, "--switches", "all"))
        self.assertEqual(self.shown_to_signers(), ["on"] * 3)
        result = json.loads(run(*self.words, "--switches", "operation-required,risk-required,risk-required", "--json"))
        self.assertEqual([name for name, on in result["switches"].items() if not on], ["compliance_required"])

    def test_rejects_invalid_input_before_asking(self) -> None:
        for options in ("--switches risk", "--switches all,none", "--switches all --rules 1", "--rules 2"):
            self.assertNotIn(QUESTION, self.on_terminal("", *options.split(), expected=2))
        self.assertFalse(self.draft.exists())


if __name__ == "__main__":
    unittest.main()
