"""scripts/test-report counts every result of CTest, Vitest and the plain checks, and fails when it should."""
import subprocess
import tempfile
import unittest
from pathlib import Path

REPORT = Path(__file__).resolve().parents[2] / "scripts" / "test-report"
PASSED = '<testcase name="good" status="run"/>'
FAILED = '<testcase name="bad" status="fail"><failure/></testcase>'
CTEST_SKIPPED = """<testcase name="camt" status="notrun"><skipped message="SKIP_REGULAR_EXPRESSION_MATCHED"/>
<system-out>files_test.cpp:7: Skipped
xmllint is not installed
</system-out></testcase>"""
VITEST_SKIPPED = '<testcase name="sends a record"><skipped/></testcase>'
GTEST_PASSED = "[ RUN      ] A.good\n[       OK ] A.good (1 ms)\n"


def shard(output, verdict=""):
    return f'<testcase name="a_shard.1">{verdict}<system-out>{output}</system-out></testcase>'


def report(**steps):
    """Each step is its exit status, or that and its JUnit cases."""
    with tempfile.TemporaryDirectory() as folder:
        rows = ""
        for name, step in steps.items():
            status, *cases = step if isinstance(step, tuple) else (step,)
            rows += f"{name}\t{status}\t1\n"
            if cases:
                Path(folder, f"{name}.xml").write_text(f"<testsuite>{''.join(cases)}</testsuite>")
        Path(folder, "steps.tsv").write_text(rows)
        done = subprocess.run([REPORT, folder], stdout=subprocess.PIPE, text=True)
    return done.returncode, [line for line in done.stdout.splitlines() if line and not line.startswith(" ")]


class Report(unittest.TestCase):
    def test_names_and_counts_every_kind_of_skip(self):
        expected = [
            "skipped: ctest: camt (xmllint is not installed)",
            "skipped: vitest: sends a record",
            "skipped: counts",
            "3 passed, 0 failed, 3 skipped",
        ]
        found = report(build=0, ctest=(0, PASSED, CTEST_SKIPPED), vitest=(0, VITEST_SKIPPED, PASSED), counts=77)
        self.assertEqual(found, (0, expected))

    def test_fails_for_a_case_or_a_check(self):
        expected = ["FAILED: ctest: bad", "FAILED: lint", "1 passed, 2 failed, 0 skipped"]
        self.assertEqual(report(ctest=(8, PASSED, FAILED), lint=1), (1, expected))

    def test_fails_for_a_runner_that_fails_outside_its_cases(self):
        expected = ["FAILED: vitest: exit status 1", "1 passed, 1 failed, 0 skipped"]
        self.assertEqual(report(vitest=(1, PASSED)), (1, expected))

    def test_counts_each_case_of_a_shard(self):
        output = (
            f"{GTEST_PASSED}[ RUN      ] A.bad/0\n[  FAILED  ] A.bad/0, where GetParam() = 3 (2 ms)\n"
            "[ RUN      ] A.camt\na.cpp:7: Skipped\nno xmllint\n[  SKIPPED ] A.camt (0 ms)\n"
            f"{GTEST_PASSED}[  SKIPPED ] A.camt\n[  FAILED  ] A.bad/0\n"
        )
        expected = [
            "skipped: ctest: a_shard.1: A.camt (no xmllint)",
            "FAILED: ctest: a_shard.1: A.bad/0",
            "2 passed, 1 failed, 1 skipped",
        ]
        self.assertEqual(report(ctest=(8, shard(output, "<failure/>"))), (1, expected))

    def test_names_the_case_that_crashed_a_shard(self):
        crashed = shard(f"{GTEST_PASSED}[ RUN      ] A.crash\n", "<failure/>")
        expected = ["FAILED: ctest: a_shard.1: A.crash", "1 passed, 1 failed, 0 skipped"]
        self.assertEqual(report(ctest=(8, crashed)), (1, expected))

    def test_fails_for_a_shard_that_leaks_or_runs_nothing(self):
        expected = ["FAILED: ctest: a_shard.1", "1 passed, 1 failed, 0 skipped"]
        self.assertEqual(report(ctest=(8, shard(GTEST_PASSED, "<failure/>"))), (1, expected))
        self.assertEqual(report(ctest=(0, PASSED, shard(""))), (1, expected))

    def test_fails_when_nothing_ran(self):
        self.assertEqual(report(counts=77)[0], 1)


unittest.main()
