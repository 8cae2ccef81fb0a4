"""The fixture of the import tests: a chain with one voter, and `circula import` as its members run it."""
import csv
import hashlib
import json
import os
import pty
import subprocess
import tempfile
import unittest
from pathlib import Path

from api_client import Client

CIRCULA = os.environ["CIRCULA_BINARY"]
REJECTED = 4
OF_PROVIDER = "--set", "owner=@provider"
AT_EXCHANGE = "--set", "exchange=@exchange-a"


def digest(text):
    return hashlib.sha256(text.encode()).hexdigest()


def problems(result):
    return {(row["row"], one["column"], one["problem"]) for row in result["rows"] for one in row["problems"]}


def changes(result):
    return {(row["row"], one["column"], one["problem"]) for row in result["rows"] for one in row["fixed"]}


def totals(amounts):
    return [f"{one['amount']} {one['currency']}" for one in amounts]


def next_steps(result):
    return [row["next"] for row in result["rows"]]


class ImportChain(unittest.TestCase):
    OPTIONS = ()

    @classmethod
    def setUpClass(cls):
        scratch = tempfile.TemporaryDirectory()
        cls.addClassCleanup(scratch.cleanup)
        cls.directory = Path(scratch.name)
        clock = "--clock", "scripted", "--time", "2026-06-01T09:00:00+08:00"
        cls.command("", "up", "--dir", "net", "--voters", 1, "--learners", 0, *clock, *cls.OPTIONS)
        cls.addClassCleanup(cls.command, "", "down", "--dir", "net")
        cls.port = json.loads((cls.directory / "net/cluster.json").read_text())["nodes"][0]["http_port"]

    @classmethod
    def home(cls, member):
        return cls.directory / "net/homes" / member

    @classmethod
    def start(cls, member, *words, stdin=subprocess.DEVNULL):
        variables = {
            "PATH": os.environ["PATH"],
            "LC_ALL": "C.UTF-8",
            "CIRCULA_ABORT_ON_RULE_FAULT": "1",
            "CIRCULA_HOME": str(cls.home(member) if member else cls.directory / "home"),
        }
        return subprocess.Popen(
            [CIRCULA, *map(str, words)],
            cwd=cls.directory,
            env=variables,
            stdin=stdin,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            encoding="utf-8",
        )

    @classmethod
    def command(cls, member, *words, expected=0, as_json=True):
        process = cls.start(member, *words, "--yes", *(["--json"] if as_json else []))
        out, err = process.communicate()
        assert process.returncode in (
            (0, REJECTED) if expected is None else (expected,)
        ), f"{words}: exit {process.returncode}\n{out[:3000]}{err}"
        return json.loads(out or "{}") if as_json else out + err

    def submit_jointly(self, members, *words):
        """Drafts a record as the first member, and submits it with all signatures. Returns the result."""
        self.command(members[0], "draft", *words, "-o", "joint.json")
        return [self.command(member, "sign", "joint.json", "--submit") for member in members][-1]

    def load(self, member, *words, **options):
        return self.command(member, "import", *words, **options)

    def at_prompt(self, member, *words):
        """Runs an import until it asks. Returns the process, the text shown and a function that types a line."""
        keyboard, terminal = pty.openpty()
        process = self.start(member, "import", *words, stdin=terminal)
        os.close(terminal)
        self.addCleanup(os.close, keyboard)
        self.addCleanup(process.kill)
        shown = b""
        while b"Sign all these records?" not in shown:
            more = os.read(process.stderr.fileno(), 65536)
            self.assertTrue(more, shown)
            shown += more
        return process, shown.decode(), lambda line: os.write(keyboard, line.encode() + b"\n")

    def table(self, rows, name=None, encoding="utf-8"):
        path = self.directory / f"{name or self._testMethodName}.csv"
        with path.open("w", encoding=encoding, newline="") as file:
            csv.writer(file).writerows(rows)
        return path

    def asset_table(self, titles, name=None):
        return self.table([["Title", "SHA-256"], *([title, digest(title)] for title in titles)], name)

    def certified_asset(self, title):
        file = self.asset_table([title], "source")
        self.load("provider", "assets", file)
        return self.load("registrar", "assets", file, *OF_PROVIDER)["rows"][0]["subject"]

    def settings(self, member):
        return json.loads((self.home(member) / "settings.json").read_text())

    def fields(self, subject):
        return Client(self.port).json(f"/v1/subjects/{subject}")["fields"]

    def related(self, subject, kind):
        found, target = [], f"/v1/related?to={subject}&kind={kind}&limit=1000"
        while target:
            page = Client(self.port).json(target)
            found += page["subjects"]
            target = page.get("next")
        return found

    def asset_titles(self, member):
        return [
            one["fields"]["description"]["title"]
            for one in self.related("org/" + self.settings(member)["oid"], "asset")
        ]
