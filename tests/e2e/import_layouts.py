#!/usr/bin/env python3
"""A bank decides once which values of its file mark deposits, and no row is credited twice or lost."""
import os
import pty
import subprocess
import unittest
from datetime import date, timedelta

from import_chain import AT_EXCHANGE, CIRCULA, REJECTED, ImportChain, problems

COMMON = *AT_EXCHANGE, "--set", "member=@buyer"
DAYS = (date(2026, 1, 1) + timedelta(days) for days in range(100))


class Layouts(ImportChain):
    def statement(self, heading, *values):
        """Each file has a day of its own, because equal amounts on one day are likely duplicates."""
        day = next(DAYS)
        name = f"{self._testMethodName}-{day}"
        rows = ([f"{name}-{row}", 100 * (row + 1), day, value] for row, value in enumerate(values))
        return self.table([["流水号", "金额", "交易日期", heading], *rows], name)

    def at_terminal(self, file, typed):
        """Checks the file at a terminal, and returns the exit code with all that was shown."""
        keyboard, terminal = pty.openpty()
        self.addCleanup(os.close, keyboard)
        os.write(keyboard, typed.encode())
        words = CIRCULA, "import", "deposits", file, *COMMON, "--check", "--home", self.home("bank")
        streams = dict.fromkeys(("stdin", "stdout", "stderr"), terminal)
        status = subprocess.run(words, env={"LC_ALL": "C.UTF-8", "HOME": self.directory}, **streams).returncode
        os.close(terminal)
        shown = b""
        try:
            while more := os.read(keyboard, 65536):
                shown += more
        except OSError:  # the terminal is closed
            pass
        return status, shown.decode()

    def credited(self, file):
        return [row["row"] for row in self.load("bank", "deposits", file, *COMMON)["rows"]]

    def test_answers_are_saved_and_a_new_value_stops_a_script(self):
        for heading, good, bad in ("返回码", "0000", "E4012"), ("返回信息", "处理完毕", "户名不符"), ("红蓝字", "蓝", "红"):
            status, shown = self.at_terminal(self.statement(heading, good, bad, good), "y\n\ny\nn\n")
            self.assertEqual(status, 0, shown)
            self.assertIn(f'"{good}" ×2 = 400.00 CNY', shown)
            self.assertIn("bank-layouts.json", shown)
            self.assertEqual(self.credited(self.statement(heading, bad, good)), [3])

            new = self.statement(heading, good, "X1")
            self.assertIn('"X1" ×1', self.load("bank", "deposits", new, *COMMON, expected=REJECTED, as_json=False))
            self.assertEqual(self.at_terminal(new, "y\n")[0], 0)
            self.assertEqual(self.credited(new), [2, 3])

    def test_a_script_stops_only_at_a_column_that_may_be_a_status(self):
        for value in "柜面", "手机":
            self.assertEqual(self.credited(self.statement("渠道", "网银", value)), [2, 3])
        for column in ("应答码", "0000", "E4012"), ("交易状态", "已预约", "已预约"):
            shown = self.load("bank", "deposits", self.statement(*column), *COMMON, expected=REJECTED, as_json=False)
            self.assertIn(f'"{column[0]}" may be a status', shown)

    def test_a_column_that_does_not_matter_takes_any_value(self):
        self.assertNotEqual(self.at_terminal(self.statement("分组", "A", "B"), "\x04")[0], 0)
        self.assertEqual(self.at_terminal(self.statement("分组", "A", "B"), "n\n")[0], 0)
        self.assertEqual(self.credited(self.statement("分组", "X", "Y")), [2, 3])

    def test_damaged_answers_stop_the_import(self):
        path = self.home("bank") / "bank-layouts.json"
        self.addCleanup(path.unlink)
        path.write_text('{"layouts": [{"headings": [], "answers": {"a": {"b": "no"}}}]}')
        process = self.start("bank", "import", "deposits", self.statement("a", "b"), *COMMON, "--yes")
        self.assertIn(f"{path} is not a valid list", process.communicate()[1])
        self.assertNotEqual(process.returncode, 0)


class RecordedDeposits(ImportChain):
    def load_rows(self, *rows, expected=0):
        file = self.table([["流水号", "金额", "交易日期", "交易状态"], *rows])
        return self.load("bank", "deposits", file, *AT_EXCHANGE, "--set", "member=@buyer", expected=expected)

    def test_a_row_that_contradicts_the_ledger_is_a_problem(self):
        first = "T-9", "100.00", "2026-05-20", "成功"
        self.load_rows(first)
        self.assertEqual(problems(self.load_rows(first)), set())
        for row, expected in (
            (("T-9", "100.00", "2026-05-21", "成功"), "reference_used"),
            (("T-09", "100.00", "2026-05-20", "成功"), "likely_duplicate"),
            (("T-10", "100.00", "2017-05-20", "成功"), "too_old"),
            (("T-9", "100.00", "2026-05-21", "已冲正"), "reverses_deposit"),
        ):
            self.assertEqual([problem for *_, problem in problems(self.load_rows(row, expected=REJECTED))], [expected])
        # The bank's own file shows that these are two transfers.
        self.assertEqual(problems(self.load_rows(first, ("T-11", *first[1:]))), set())

    def test_a_file_without_headings_keeps_its_first_row(self):
        file = self.table([["N-1", "10000.00", "2026-05-22"], ["N-2", "20.00", "2026-05-22"]])
        columns = "--column", "reference=#1,amount=#2,value_date=#3", "--set", "member=@buyer"
        result = self.load("bank", "deposits", file, *AT_EXCHANGE, *columns)
        self.assertEqual([row["row"] for row in result["rows"]], [1, 2])


if __name__ == "__main__":
    unittest.main()
