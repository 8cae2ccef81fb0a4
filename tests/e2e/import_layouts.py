#!/usr/bin/env python3
"""A bank decides once which values of its file mark deposits."""
import os
import pty
import subprocess
import unittest

from import_chain import AT_EXCHANGE, CIRCULA, REJECTED, ImportChain

COMMON = *AT_EXCHANGE, "--set", "member=@buyer,value_date=2026-05-29"


class Layouts(ImportChain):
    def statement(self, heading, *values):
        self.count = getattr(self, "count", 0) + 1
        name = f"{self._testMethodName}-{self.count}"
        rows = ([f"{name}-{row}", 100 * (row + 1), value] for row, value in enumerate(values))
        return self.table([["流水号", "金额", heading], *rows], name)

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

    def test_a_script_without_answers_proceeds_with_a_warning_and_saves_nothing(self):
        for value in "柜面", "手机":
            shown = self.load("bank", "deposits", self.statement("渠道", "网银", value), *COMMON, as_json=False)
            self.assertIn('warning: the column "渠道"', shown)
            self.assertIn("Total of the deposits: 300.00 CNY", shown)

    def test_a_column_that_does_not_matter_takes_any_value(self):
        self.assertNotEqual(self.at_terminal(self.statement("用途", "a", "b"), "\x04")[0], 0)
        self.assertEqual(self.at_terminal(self.statement("用途", "a", "b"), "n\n")[0], 0)
        self.assertNotIn(
            "warning", self.load("bank", "deposits", self.statement("用途", "x", "y"), *COMMON, as_json=False)
        )

    def test_damaged_answers_stop_the_import(self):
        path = self.home("bank") / "bank-layouts.json"
        self.addCleanup(path.unlink)
        path.write_text('{"layouts": [{"headings": [], "answers": {"a": {"b": "no"}}}]}')
        process = self.start("bank", "import", "deposits", self.statement("a", "b"), *COMMON, "--yes")
        self.assertIn(f"{path} is not a valid list", process.communicate()[1])
        self.assertNotEqual(process.returncode, 0)


if __name__ == "__main__":
    unittest.main()
