#!/usr/bin/env python3
"""arm64.py UNPACKED_TARBALL DEMO_DIRECTORY: runs the arm64 binary under qemu with 64 KiB pages, beside the x86-64 one
in CIRCULA_BINARY, which has also written the demo."""
import contextlib
import json
import subprocess
import sys
import tempfile
from pathlib import Path
from urllib.parse import quote

sys.path.append(str(Path(__file__).parents[1] / "e2e"))
from api_client import Client  # noqa: E402
from one_node import PATIENCE, circula, eventually, is_ready, run  # noqa: E402

top, demo = map(Path, sys.argv[1:])
QEMU = ["qemu-aarch64", "-p", "65536"]
# As bin/circula does, which would need qemu to be registered with the kernel.
BINARY = [top / "libexec/circula", "--inhibit-cache", top / "lib/circula/circula"]


def on_arm64(*words, emulator=QEMU):
    done = subprocess.run([*emulator, *BINARY, *words], capture_output=True, text=True)
    assert done.returncode == 0, (words, done.returncode, done.stdout, done.stderr)
    return done.stdout


def is_self_contained():
    assert "AT_PAGESZ: 65536" in " ".join(on_arm64("version", emulator=[*QEMU, "-E", "LD_SHOW_AUXV=1"]).split())
    libraries = on_arm64(emulator=[*QEMU, "-E", "LD_TRACE_LOADED_OBJECTS=1"]).splitlines()
    assert libraries and all(str(top) in line or "vdso" in line for line in libraries), libraries


def audits_the_demo(directory):
    run("export", "chain", "--dir", demo / "5", "-o", directory / "chain.export")
    print(on_arm64("audit", directory / "chain.export", "--genesis", demo / "genesis.json"))


def votes(directory, cleanup):
    """Node 4 stays down, so no checkpoint is final without node 3."""
    net = directory / "net"
    run("up", "--dir", net, "--voters", 4, "--learners", 0, CIRCULA_HOME=str(directory))
    run("down", "--dir", net)
    ports = [node["http_port"] for node in json.loads((net / "cluster.json").read_text())["nodes"]]
    for number, program in enumerate([[circula], [circula], QEMU + BINARY], 1):
        node = subprocess.Popen([*program, "node", "run", "--config", net / f"{number}/node.toml"])
        cleanup.callback(node.wait, PATIENCE)
        cleanup.callback(node.terminate)
    eventually("3 voters are ready", lambda: all(map(is_ready, ports[:3])))
    arm64, url = Client(ports[2]), ["--url", f"http://127.0.0.1:{ports[2]}"]

    sale = ["sell", __file__, "--title", "道路数据", "--price", "1.00", "--exchange", "@exchange-a"]
    run(*sale, "--with", "registrar,exchange-a", "--yes", *url, CIRCULA_HOME=str(directory))
    bank = ["--exchange", "@exchange-a", "--home", net / "homes/bank", *url]
    deposit = ["funds-in", "@buyer", "--amount", "12.34", "--reference", "R1", "--value-date", "2020-05-04"]
    receipt = json.loads(on_arm64("submit", *deposit, *bank, "--yes", "--json"))["receipt"]
    run("verify", receipt, "--policy", net / "policy.txt")
    signers = {
        line.split()[1]
        for line in json.loads(Path(receipt).read_text())["tlog_proof"].splitlines()
        if line.startswith("—")
    }
    assert sorted(name[-1] for name in signers if "/node" in name) == ["1", "2", "3"], signers

    (directory / "may.csv").write_text("交易日期,流水号,收入,支出\n2020-05-04,R1,12.34,\n", encoding="gb18030")
    on_arm64("reconcile", directory / "may.csv", *bank)
    eventually("a search in Chinese", lambda: "道路数据" in arm64.ask("GET", "/v1/search?q=" + quote("數據")).body.decode())
    cleanup.close()
    run("audit", "--dir", net / "3")  # x86-64 reads the stores that arm64 wrote


with tempfile.TemporaryDirectory() as name, contextlib.ExitStack() as stack:
    is_self_contained()
    votes(Path(name), stack)
    audits_the_demo(Path(name))
