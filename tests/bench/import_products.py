#!/usr/bin/env python3
"""Times `circula import products` from a workbook to live listings, on a local rehearsal chain with 3 voters.

Each product has its own source asset, which is imported first and timed separately. Needs the optimised build and an
idle machine.
"""
import argparse
import hashlib
import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "tests/e2e"))
from workbook import write_workbook  # noqa: E402

CIRCULA = Path(os.environ.get("CIRCULA_BIN", ROOT / "build/optimised/bin")) / "circula"


def write_files(directory, count):
    assets = [["资产名称", "数据哈希值"]]
    products = [["产品名称", "产品描述", "来源资产", "价格（元）", "所属领域", "数据项", "更新频率"]]
    for n in range(count):
        assets.append([f"路网数据 {n}", hashlib.sha256(str(n).encode()).hexdigest()])
        description = f"第 {n} 区：" + "按路段和时段汇总的车速与流量，可用于交通规划。" * 8
        products.append([f"拥堵指数 {n}", description, assets[-1][0], 100.5 + n, "交通运输", "时间、路段、车速", "每日"])
    write_workbook(directory / "assets.xlsx", {"资产": assets})
    write_workbook(directory / "products.xlsx", {"产品": products})


def run(directory, *words):
    variables = {"PATH": os.environ["PATH"], "CIRCULA_HOME": str(directory / "home")}
    return subprocess.run([CIRCULA, *words], cwd=directory, env=variables, check=True, stdout=subprocess.PIPE).stdout


def measure(directory, count):
    def step(label, member, *words):
        start = time.monotonic()
        result = json.loads(run(directory, "import", *words, "--ctx", member, "--yes", "--json"))
        print(f"{label:<32}{time.monotonic() - start:7.1f} s {result['sent']:>7} records", flush=True)
        return result

    assets = "assets", "assets.xlsx", "--set", "owner=@provider"
    products = "products", "products.xlsx", "--set", "owner=@provider", "--set", "exchange=@exchange-a"
    step("Set-up: register assets", "provider", *assets)
    step("Set-up: certify assets", "registrar", *assets)
    start = time.monotonic()
    step("Register", "provider", *products)
    step("Give notice and certify", "registrar", *products)
    drafts = step("Agreements and listing drafts", "provider", *products)["drafts"]
    listed = step("Cosign and list", "exchange-a", "sign", *drafts)
    print(f"{'Workbook to listed':<32}{time.monotonic() - start:7.1f} s")
    again = step("Repeat without changes", "provider", *products)
    assert (listed["sent"], again["counts"]["done"], again["sent"]) == (count, count, 0), again["counts"]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("products", type=int, nargs="?", default=1500)
    count = parser.parse_args().products
    with tempfile.TemporaryDirectory(dir=ROOT / "build") as name:
        directory = Path(name)
        write_files(directory, count)
        try:
            run(directory, "up", "--dir", "net", "--voters", "3", "--learners", "0", "--quiet")
            measure(directory, count)
        finally:
            run(directory, "down", "--dir", "net")


main()
