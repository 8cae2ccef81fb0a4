"""scripts/lint --changed selects recent edits, and no file that only moved."""
import os
import runpy
import subprocess
import tempfile
import unittest
from pathlib import Path

changed_files = runpy.run_path(str(Path(__file__).resolve().parents[2] / "scripts/lint"))["changed_files"]


def git(words: str, hour: int = 0) -> None:
    command = f"git -c user.name=Test -c user.email=test@example.com {words}"
    variables = os.environ | {"GIT_COMMITTER_DATE": f"2026-01-01T{hour:02}:00:00Z"}
    subprocess.run(command.split(), env=variables, capture_output=True, check=True)


def commit(hour: int) -> None:
    git("add --all")
    git("commit --allow-empty --message Change", hour)


def write(name: str, header: str, value: int = 0) -> None:
    body = "".join(f"int {name[-1] * 30}{line};\n" for line in range(9))
    Path(f"{name}.cpp").write_text(f'#include "{header}"\n\n{body}int value = {value};\n')


class Changes(unittest.TestCase):
    def test_selects_the_edits_of_3_hours(self) -> None:
        os.chdir(self.enterContext(tempfile.TemporaryDirectory()))
        git("init")
        git("config diff.renameLimit 1")
        commit(0)
        self.assertIsNone(changed_files())
        for name in "abcd":
            write(name, "old.h")
        commit(1)
        git("rm a.cpp b.cpp c.cpp")
        write("moved_a", "old.h")
        write("moved_b", "new.h")
        write("moved_c", "new.h", value=1)
        commit(3)
        commit(5)
        self.assertEqual(changed_files(), ["moved_c.cpp"])


unittest.main()
