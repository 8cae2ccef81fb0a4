"""tests/parts.txt covers the tree, and scripts/affected-parts selects the parts of a change from it."""
import os
import re
import runpy
import shutil
import subprocess
import tempfile
import unittest
from fnmatch import fnmatchcase
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SCRIPT = runpy.run_path(str(ROOT / "scripts/affected-parts"))
ROWS = SCRIPT["read_rows"]()
PATHS = subprocess.check_output(["git", "ls-files", "-z"], cwd=ROOT, text=True).split("\0")[:-1]
SELECTED = {name for path in PATHS for name in SCRIPT["selection_of"](path, ROWS)}


def ctest_names(*options: str) -> list[str]:
    """In another directory, so that the log of the running CTest survives."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "CTestTestfile.cmake").write_text(f'subdirs("{Path(os.environ["CIRCULA_BINARY"]).parents[1]}")')
        listed = subprocess.run(["ctest", "-N", *options], cwd=folder, capture_output=True, text=True, check=True)
    return re.findall(r"Test +#\d+: (.+)", listed.stdout)


class Table(unittest.TestCase):
    def test_every_file_has_a_row_and_every_row_a_file(self):
        used = {next((pattern for pattern in ROWS if fnmatchcase(path, pattern)), path) for path in PATHS}
        used |= {word for words in ROWS.values() for word in words if word[0] == "@"}
        self.assertEqual(used, set(ROWS))

    def test_names_exactly_the_parts_outside_ci(self):
        parts = re.search(r"^all_parts=\((.+)\)$", (ROOT / "scripts/test").read_text(), re.MULTILINE)[1].split()
        self.assertEqual({name for name in SELECTED if "." not in name}, set(parts) - {"quick", "ci"})

    def test_every_selection_matches_a_test(self) -> None:
        # A program that CI does not build can only be selected whole.
        tests = [name.replace("_NOT_BUILT", ".") for name in ctest_names("-LE", "^soak")]
        in_ci = re.findall(r"nodeTestsInCi = .*", (ROOT / "vitest.config.ts").read_text())[0]
        files = [file.name for file in ROOT.glob("web/tests/with_nodes/*.test.ts") if f"/{file.name}" not in in_ci]
        tests += [f"browser.{file.removesuffix('.test.ts')}" for file in files]
        unmatched = [name for name in SELECTED if "." in name and not any(fnmatchcase(test, name) for test in tests)]
        self.assertEqual(unmatched, [], "correct tests/parts.txt; a helper in tests/e2e needs a row of its own")
        self.assertEqual([name for name in SELECTED if name.startswith("browser.") and "*" in name], [])

    def test_the_portal_and_the_api_select_no_whole_part(self) -> None:
        for module in "services/portal", "node/api":
            self.assertEqual({"." in name for name in SCRIPT["selection_of"](module, ROWS)}, {True})


class Selection(unittest.TestCase):
    def setUp(self):
        self.clone = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.write("tests/parts.txt", "# comment\n\n*.md\nrules/* old slow\nweb/* browsers\ntests/*\nscripts/*\n")
        self.write("rules/fee.cpp")
        (self.clone / "scripts").mkdir()
        for script in ("affected-parts", "test", "test-report"):
            shutil.copy(ROOT / "scripts" / script, self.clone / "scripts")
        self.git("init", "--initial-branch", "main")
        self.commit()
        self.git("switch", "--create", "work")

    def write(self, path, text="text"):
        (self.clone / path).parent.mkdir(parents=True, exist_ok=True)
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

    def test_runs_each_selected_test_once(self) -> None:
        table = "@set a.{one,t*}\nrules/* @set\n  browser.%\nweb/* faults a.two\nold/* a.gone\n"
        self.write("tests/parts.txt", table)
        for script in "setup", "build", "web":
            self.write(f"scripts/{script}", f'#!/bin/sh\necho {script} "$@"')
            (self.clone / "scripts" / script).chmod(0o755)
        labels = {"a.one": "processes", "a.one_more": "processes", "a.two": "faults", "a.three": "soak"}
        test = 'add_test({0} sh -c "echo {0} >>ran")\nset_tests_properties({0} PROPERTIES LABELS {1})\n'
        self.write("build/release/CTestTestfile.cmake", "".join(test.format(*pair) for pair in labels.items()))
        for paths, status, tests, output in (
            (["rules/fee.cpp"], 0, ["a.one", "a.two"], "--project browsers with_nodes/fee.test.ts --"),
            (["./rules/", "web/page.ts"], 0, ["a.one", "a.two"], "build release circula a"),
            (["web/page.ts"], 0, ["a.two"], "build release faults_tests"),
            (["old/file"], 1, [], "FAILED: selected tests"),
        ):
            self.write("build/release/ran", "")
            done = self.script("test", "changed", "--", *paths)
            self.assertEqual(done.returncode, status, done.stdout + done.stderr)
            self.assertCountEqual((self.clone / "build/release/ran").read_text().split(), tests)
            self.assertIn(output, done.stdout)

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
