"""scripts/translations finds missing, orphaned and outdated translations, and pages above their word limits."""
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
ENGLISH, CHINESE = "docs/guides/selling.md", "docs/zh/selling.md"


class Translations(unittest.TestCase):
    def setUp(self):
        self.clone = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.clone / "scripts").mkdir()
        shutil.copy(ROOT / "scripts/translations", self.clone / "scripts")
        self.append("README.md", "# Circula\n")
        self.append("README.zh.md", "# Circula\n")
        self.append(ENGLISH, "# Selling\n\n```sh\n# comment\n```\n")
        self.append(CHINESE, "# 出售\n")
        self.expect(0, "", "--accept", "README.zh.md", CHINESE)

    def append(self, page, text):
        (self.clone / page).parent.mkdir(parents=True, exist_ok=True)
        with (self.clone / page).open("a", encoding="utf-8") as out:
            out.write(text)

    def expect(self, status, message, *words):
        done = subprocess.run(["scripts/translations", *words], cwd=self.clone, capture_output=True, text=True)
        self.assertEqual((done.returncode, done.stderr), (status, ""), done.stdout)
        self.assertIn(message, done.stdout)

    def test_a_change_of_words_fails_until_accepted(self):
        self.append(ENGLISH, "\n")
        self.expect(0, "")
        self.append(ENGLISH, "New.\n")
        self.expect(1, f"{ENGLISH} has changed; update {CHINESE}, then run: scripts/translations --accept {CHINESE}")
        self.expect(0, "", "--accept", CHINESE)
        self.expect(0, "")
        self.assertRegex((self.clone / CHINESE).read_text(encoding="utf-8"), r"\A# 出售\n\n<!--.*-->\n\Z")

    def test_missing_translations(self):
        for page in ("README.zh.md", CHINESE):
            (self.clone / page).unlink()
            self.expect(1, f"{page} is missing")
            self.expect(1, f"{page} is missing", "--accept", page)

    def test_a_translation_needs_exactly_one_source(self):
        self.expect(1, "is not a translation", "--accept", ENGLISH)
        self.append("docs/zh/old.md", "# 旧\n")
        self.expect(1, "docs/zh/old.md has no English source")
        self.append("docs/operations/selling.md", "# Selling\n")
        self.expect(1, f"would share {CHINESE}")

    def test_a_reference_page_may_have_a_translation(self):
        self.append("docs/reference/selling.md", "# Same name as the guide\n")
        self.append("docs/reference/api.md", "# API\n")
        self.expect(0, "")
        self.append("docs/zh/api.md", "# 接口\n")
        self.expect(1, "docs/reference/api.md has changed")

    def test_different_headings_cannot_be_accepted(self):
        self.append(CHINESE, "### 价格\n")
        self.expect(1, "has [no heading]")
        self.append(ENGLISH, "## Prices\n")
        self.expect(1, "has [## Prices]", "--accept", CHINESE)

    def test_only_the_known_limits_have_a_word_limit(self):
        self.append("docs/internals/testing.md", "word " * 50_000)
        self.expect(0, "")
        self.append("docs/known-limits.md", "word " * 1_201)
        self.expect(1, "docs/known-limits.md has 1,201 words")


unittest.main()
