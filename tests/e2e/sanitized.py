"""Runs a story with sanitized services: sanitized.py SANITIZED_BINARY COMMAND...

`circula connector` and `circula portal` run from SANITIZED_BINARY. Nodes and other commands run from CIRCULA_BINARY, at
their usual speed. Reports go to files, so they fail the story even if it kills the process or ignores its exit status.
"""
import os
import re
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

SUPPRESSIONS = Path(__file__).resolve().parents[1] / "tsan.supp"


def write_launcher(folder: Path, plain: Path, sanitized: Path) -> Path:
    """The launcher sets the options itself, because stories clear the environment."""
    # The thread sanitizer writes nothing until it has resolved all symbols, and the story may kill it before then.
    options = f"log_path='{folder}/report' symbolize=0 stack_trace_format='\"%m\" %o' handle_abort=1"
    launcher = folder / "circula"
    launcher.write_text(
        f"""#!/bin/sh
export ASAN_OPTIONS={shlex.quote(options)}
export UBSAN_OPTIONS="$ASAN_OPTIONS print_stacktrace=1"
export TSAN_OPTIONS={shlex.quote(f"{options} suppressions='{SUPPRESSIONS}'")}
case "$1" in connector|portal)
  : >{shlex.quote(str(folder / "started"))}
  exec {shlex.quote(str(sanitized))} "$@"
esac
exec {shlex.quote(str(plain))} "$@"
"""
    )
    launcher.chmod(0o755)
    return launcher


def with_symbols(report: str) -> str:
    frame = re.compile(r'^".+" 0x\w+$', re.MULTILINE)
    addresses = "".join(f"{address}\n" for address in frame.findall(report))
    symbols = subprocess.run(["llvm-symbolizer-22", "--pretty-print"], input=addresses, capture_output=True, text=True)
    names = iter(symbols.stdout.split("\n\n"))
    return frame.sub(lambda address: f"    {next(names, '')} ({address[0]})", report)


def main(sanitized: str, *command: str) -> int | str:
    plain = Path(os.environ["CIRCULA_BINARY"]).absolute()
    # Beside bin/, because stories derive their scratch directory from the binary's path.
    with tempfile.TemporaryDirectory(prefix="sanitized-", dir=plain.parents[1]) as name:
        folder = Path(name)
        launcher = write_launcher(folder, plain, Path(sanitized).absolute())
        status = subprocess.run(command, env=os.environ | {"CIRCULA_BINARY": str(launcher)}).returncode
        if reports := [path.read_text(errors="replace") for path in sorted(folder.glob("report.*"))]:
            return with_symbols("\n".join(reports)) + f"\nprocesses with a sanitizer report: {len(reports)}"
        if status == 0 and not (folder / "started").exists():
            return "the story started no sanitized process"
        return status


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
