#!/usr/bin/env python3
"""A node checks its limit on open files, bounds its configuration files, and releases memory while idle."""
import os
import subprocess
from pathlib import Path

from one_node import PATIENCE, circula, eventually, is_ready, one_node, run

with one_node() as node:
    for limit in (24, 1023):
        limited = ["sh", "-c", f'ulimit -n {limit} && exec "$@"', "sh", circula, "node", "run", "--config", node.config]
        done = subprocess.run(limited, capture_output=True, text=True, timeout=PATIENCE)
        assert done.returncode == 9 and f"open files is {limit}," in done.stderr and "1024" in done.stderr, done

    with node.running():
        eventually("the node is ready", lambda: is_ready(node.port))
        threads = Path(f"/proc/{node.process.pid}/task")
        if os.environ.get("CIRCULA_JEMALLOC") != "0":
            eventually(
                "jemalloc's background thread runs",
                lambda: any(name.read_text().startswith("jemalloc") for name in threads.glob("*/comm")),
            )

    os.truncate(node.config, (64 << 20) + 1)
    assert "larger than 64 MiB" in run("node", "run", "--config", node.config, expected=9)
    os.remove(node.config)
    assert "No such file or directory" in run("node", "run", "--config", node.config, expected=9)
