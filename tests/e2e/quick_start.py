#!/usr/bin/env python3
"""Runs the commands of the quick starts and the guides in bash, as a reader would paste them.

A line such as `ASSET=as-…` takes the last such id that was printed. Each line of a `text` block must appear in the
output of the commands before it, with … for any text. Blocks that call scripts/ build the project, and are skipped.

A translation that is not in PAGES must have the commands of its source, and is not run again. To check its sample
output as well, name it as an argument. With --released, it runs the newest release's English pages instead.
"""
import os
import re
import shlex
import subprocess
import sys
import tempfile
from itertools import zip_longest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BINARY = Path(os.environ["CIRCULA_BINARY"])
PAGES = [
    "docs/quick-start.md",
    "docs/zh/quick-start.md",
    "docs/guides/selling.md",
    "docs/zh/selling.md",
    "docs/guides/trading.md",
    "docs/guides/metered-use.md",
    "docs/guides/disputes.md",
    "docs/guides/clearing.md",
    "docs/guides/assessment.md",
    "docs/guides/cdo.md",
    "docs/guides/import.md",
    "docs/zh/import.md",
    "docs/guides/pledges.md",
    "docs/guides/security.md",
    "docs/guides/sharing.md",
    "docs/zh/sharing.md",
    "docs/guides/operation.md",
]
END = "-- end of block --"
FIRST_SALE_COMMANDS_MAX = 12
RELEASE = "2d0d3114"


def run_script(script, directory):
    (directory / "build/release").mkdir(parents=True)
    (directory / "build/release/bin").symlink_to(BINARY.parent)
    (directory / "README.md").symlink_to(ROOT / "README.md")  # the released one sells itself
    log = directory / "output.log"
    script = re.sub(r"(?m)^(\w+)=(\w\w-)….*", r"""\1=$(grep -oE '\2[0-9a-z]{26}' "$LOG" | tail -n 1)""", script)
    environment = {"PATH": os.defpath, "HOME": str(directory), "LANG": "C.UTF-8", "LOG": str(log)}
    environment["CIRCULA_ABORT_ON_RULE_FAULT"] = "1"
    try:
        with log.open("a") as out:
            done = subprocess.run(
                ["bash", "-euc", "trap 'jobs -p | xargs -r kill; wait' EXIT\n" + script],
                cwd=directory,
                env=environment,
                stdin=subprocess.DEVNULL,
                stdout=out,
                stderr=out,
            )
    finally:
        for cluster in directory.glob("**/cluster.json"):
            subprocess.run([BINARY, "down", "--dir", cluster.parent], capture_output=True)
    output = log.read_text(encoding="utf-8")
    assert done.returncode == 0, output
    return output


def check_first_sale(text, script, output, directory):
    """Counts every command from `up` to the vendor's statement, including assignments and substitutions."""
    path = re.search(r"(?ms)^circula up$.*?^circula statement --income --recompute .*?$", script)[0]
    lines = [line for line in path.replace("\\\n", "").splitlines() if END not in line]
    count = sum(len(re.split(r";|&&|\|+|\$\(|`|&\s+\S", line)) for line in lines)
    assert count <= FIRST_SALE_COMMANDS_MAX, f"a first sale takes {count} commands"
    assert re.search(rf"\b{len(lines)} (commands|条命令)", text), f"the page does not state its {len(lines)} commands"
    assert "{" not in path, "a first sale needs no JSON"
    statement = output.split(END)[script[: script.index(path) + len(path)].count(END)]
    assert re.search(r"([\d,.]+) CNY", statement)[1] == "300.00", statement
    work = directory / "circula-quick-start"
    assert (work / "bought.csv").read_bytes() == (work / "buses.csv").read_bytes()


def check_page(page, source, directory):
    blocks = re.findall(r"(?ms)^```(\w*)\n(.*?)^```", source)
    assert all(kind in ("sh", "text") for kind, _ in blocks), f"{page} has a block that would not be tested"
    blocks = [(kind, text) for kind, text in blocks if not text.startswith("scripts/")]
    script = "".join(f"{text}echo '{END}'\n" for kind, text in blocks if kind == "sh")
    commands = len(re.findall(r"(?m)^circula ", script))
    assert commands > 0, f"{page} has no commands"
    printed = run_script(script, directory)
    if page.endswith("quick-start.md"):
        check_first_sale(source, script, printed, directory)
    outputs = iter(printed.split(END))
    for kind, text in blocks:
        if kind == "sh":
            output = next(outputs)
            print(output)
            continue
        for line in text.splitlines():
            pattern = ".*".join(r"\s+".join(map(re.escape, part.split())) for part in line.split("…"))
            assert re.search(pattern, output), f"{page} shows a line that was not printed: {line}"
    print(f"ok  {page}: {commands} commands")


def command_words(page):
    """Ignores comments, line breaks and the choice of language."""
    script = "".join(re.findall(r"(?ms)^```sh\n(.*?)^```", (ROOT / page).read_text(encoding="utf-8")))
    script = re.sub(r"(?m)^export CIRCULA_LANG=zh *(#.*)?$| CIRCULA_LANG=zh|\\\n", "", script)
    return shlex.split(script, comments=True)


def check_translation(page):
    translation = f"docs/zh/{Path(page).name}"
    if not page.startswith("docs/guides/") or translation in PAGES:
        return
    for ours, theirs in zip_longest(command_words(translation), command_words(page)):
        assert ours == theirs, f"{translation} has {ours!r} where {page} has {theirs!r}; use the same commands"
    print(f"ok  {translation}: the same commands")


def released_page(page):
    shown = subprocess.run(["git", "-C", ROOT, "show", f"{RELEASE}:{page}"], capture_output=True, encoding="utf-8")
    if shown.returncode != 0:
        print(f"SKIPPED: this clone lacks {page} of commit {RELEASE}")
        sys.exit(77)
    # The changelog names the new layout of a title's history.
    return shown.stdout.replace("a lender sold 40% pledged by @provider… to @vendor-b", "Pledged share sold")


if __name__ == "__main__":
    is_released = sys.argv[1:] == ["--released"]
    released_pages = [page for page in PAGES if "zh" not in page]
    for name in released_pages if is_released else sys.argv[1:] or PAGES:
        if not sys.argv[1:]:
            check_translation(name)
        text = released_page(name) if is_released else (ROOT / name).read_text(encoding="utf-8")
        with tempfile.TemporaryDirectory() as scratch:
            check_page(name, text, Path(scratch))
