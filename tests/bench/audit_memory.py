"""Samples the memory and temporary files of an audit: python3 tests/bench/audit_memory.py NODE_DIR.

Requires `scripts/build optimised circula`. `circula-grow --deals` generates a suitable ledger.
"""
import contextlib
import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path

BINARY = os.environ.get("CIRCULA_BINARY", Path(__file__).resolve().parents[2] / "build/optimised/bin/circula")
STEPS = 10


def sample(pid):
    """The peak resident memory so far, and the current size of the unnamed files, in bytes."""
    sizes = {}
    for descriptor in Path(f"/proc/{pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            if (status := descriptor.stat()).st_nlink == 0:
                sizes[status.st_ino] = status.st_size
    peak = re.search(r"VmHWM:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())
    return int(peak[1]) * 1024 if peak else 0, sum(sizes.values())


def main(directory):
    began, samples, output = time.monotonic(), [(0, 0)], None
    with subprocess.Popen([BINARY, "audit", "--dir", directory, "--json", "--quiet"], stdout=subprocess.PIPE) as audit:
        while output is None:
            with contextlib.suppress(PermissionError):  # the audit has just exited
                samples.append(sample(audit.pid))
            with contextlib.suppress(subprocess.TimeoutExpired):
                output, _ = audit.communicate(timeout=1)
    if audit.returncode != 0:
        sys.exit(f"the audit failed: {output.decode()}")
    print(f"{json.loads(output)['records']:,} records in {time.monotonic() - began:,.0f} s")
    print("Elapsed  Peak memory, MiB  Peak temporary files, MiB")
    for step in range(1, STEPS + 1):
        memory, files = map(max, zip(*samples[: max(1, len(samples) * step // STEPS)]))
        print(f"{step / STEPS:7.0%} {memory >> 20:17,} {files >> 20:26,}")


if __name__ == "__main__":
    main(sys.argv[1]) if len(sys.argv) == 2 else sys.exit(__doc__)
