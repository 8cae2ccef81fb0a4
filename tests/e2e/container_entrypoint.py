#!/usr/bin/env python3
"""The container's entry point, in the tarball's layout and without a container engine."""
import contextlib
import os
import re
import shutil
import signal
import subprocess
from collections.abc import Iterator
from pathlib import Path

from one_node import PATIENCE, OneNode, circula, eventually, is_ready, one_node

ROOT = Path(__file__).resolve().parents[2]
PACKAGING = ROOT / "scripts/packaging"
WAITING = "must not restart automatically"


def permanent_codes(file: Path) -> list[int]:
    [codes] = re.findall(r"(?m)^RestartPreventExitStatus=(.*)", file.read_text())
    return [int(code) for code in codes.split()]


def install(top: Path) -> None:
    for name, directory in ("container-entrypoint", "share/circula"), ("circula.service", "lib/systemd/system"):
        (top / directory).mkdir(parents=True)
        shutil.copy(PACKAGING / name, top / directory)
    (top / "circula").write_text('#!/bin/sh\nexit "$3"\n')
    (top / "circula").chmod(0o755)


@contextlib.contextmanager
def container(node: OneNode, binaries: Path, *words: object) -> Iterator["subprocess.Popen[bytes]"]:
    command = [str(word) for word in (node.directory / "share/circula/container-entrypoint", *words)]
    variables = {**os.environ, "PATH": f"{binaries}:{os.environ['PATH']}"}
    with node.log.open("w") as log:
        process = subprocess.Popen(command, stdout=log, stderr=log, env=variables, start_new_session=True)
    try:
        yield process
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)


def check_waits(node: OneNode, process: "subprocess.Popen[bytes]", code: int) -> None:
    children = Path(f"/proc/{process.pid}/task/{process.pid}/children")
    eventually(
        f"it waits after code {code}",
        lambda: process.poll() is not None or (WAITING in node.log.read_text() and children.read_text()),
    )
    assert process.poll() is None and f"code {code} " in node.log.read_text(), node.log.read_text()
    process.terminate()
    assert process.wait(PATIENCE) == code


def check_exit_codes(node: OneNode) -> None:
    permanent = permanent_codes(PACKAGING / "circula.service")
    assert {20, 21, 40} <= set(permanent) and permanent == permanent_codes(ROOT / "docs/reference/deployment.md")
    for code in permanent:
        with container(node, node.directory, "node", "run", code) as process:
            check_waits(node, process, code)
    for command, code in ("run", 0), ("run", 1), ("run", 6), ("run", 22), ("run", 134), ("join", 9):
        with container(node, node.directory, "node", command, code) as process:
            assert process.wait(PATIENCE) == code and not node.log.read_text()


def check_real_node(node: OneNode) -> None:
    run = Path(circula).parent, "node", "run", "--config", node.config
    with container(node, *run) as process:
        eventually("the node is ready", lambda: is_ready(node.port) and "node_ready" in node.log.read_text())
        process.send_signal(signal.SIGHUP)
        eventually("SIGHUP reaches the node", lambda: "reloaded" in node.log.read_text())
        process.terminate()
        assert process.wait(PATIENCE) == 0 and "node_stopping" in node.log.read_text()
    node.configure("unknown = 1")
    with container(node, *run) as process:
        check_waits(node, process, 10)


with one_node() as single:
    install(single.directory)
    check_exit_codes(single)
    check_real_node(single)
