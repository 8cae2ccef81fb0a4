"""tests/parts.txt covers the tree, and scripts/affected-parts selects the parts of a change from it."""
import re
import shutil
import subprocess
import tempfile
import unittest
from fnmatch import fnmatchcase
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
ROWS = [line.split() for line in (ROOT / "tests/parts.txt").read_text().splitlines() if line and line[0] != "#"]


class Table(unittest.TestCase):
    def test_every_file_has_a_row_and_every_row_a_file(self):
        paths = subprocess.check_output(["git", "ls-files", "-z"], cwd=ROOT, text=True).split("\0")[:-1]
        used = {next((row[0] for row in ROWS if fnmatchcase(path, row[0])), path) for path in paths}
        self.assertEqual(used, {row[0] for row in ROWS})

    def test_names_exactly_the_parts_outside_ci(self):
        parts = re.search(r"^all_parts=\((.+)\)$", (ROOT / "scripts/test").read_text(), re.MULTILINE)[1].split()
        self.assertEqual({part for row in ROWS for part in row[1:]}, set(parts) - {"quick", "ci"})


class Selection(unittest.TestCase):
    def setUp(self):
        self.clone = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.write("tests/parts.txt", "# comment\n\n*.md\nrules/* old slow\nweb/* browsers\ntests/*\nscripts/*\n")
        self.write("rules/fee.cpp")
        (self.clone / "scripts").mkdir()
        for script in ("affected-parts", "test"):
            shutil.copy(ROOT / "scripts" / script, self.clone / "scripts")
        self.git("init", "--initial-branch", "main")
        self.commit()
        self.git("switch", "--create", "work")

    def write(self, path, text="text"):
        (self.clone / path).parent.mkdir(exist_ok=True)
        (self.clone / path).write_text(text)

    def git(self, *words):
        identity = ["-c", "user.name=Test", "-c", "user.email=test@example.com"]
        subprocess.run(["git", *identity, *words], cwd=self.clone, capture_output=True, check=True)

    def commit(self):
        self.git("add", "--all")
        self.git("commit", "--message", "Change")

    def script(self, name, *words):
        return subprocess.run([self.clone / "scripts" / name, *words], capture_output=True, text=True)

    def affected(self, *words):
        done = self.script("affected-parts", *words)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout.split()

    def test_includes_committed_and_untracked_files(self):
        self.write("rules/fee.cpp", "changed")
        self.commit()
        self.write("web/页面 1.ts")
        self.assertEqual(self.affected(), ["browsers", "old", "slow"])
        self.assertEqual(self.affected("HEAD"), ["browsers"])

    def test_a_move_affects_both_places(self):
        (self.clone / "web").mkdir()
        self.git("mv", "rules/fee.cpp", "web/fee.cpp")
        self.assertEqual(self.affected(), ["browsers", "old", "slow"])

    def test_the_first_matching_row_applies(self):
        self.write("rules/README.md")
        done = self.script("test", "changed")
        self.assertEqual((done.returncode, done.stdout), (0, ""))
        self.assertIn("Affected parts: none outside CI", done.stderr)

    def test_fails_on_an_unknown_base_path_or_part(self):
        self.write("portal/main.cpp")
        for words, error in (
            (["changed", "mian"], "BASE must be a commit"),
            (["changed"], "no row for portal/main.cpp"),
            (["quick", "browser"], 'there is no part "browser"'),
        ):
            done = self.script("test", *words)
            self.assertNotEqual(done.returncode, 0)
            self.assertIn(error, done.stderr)


unittest.main()
