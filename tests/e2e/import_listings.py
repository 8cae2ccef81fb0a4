#!/usr/bin/env python3
"""Three exchanges' catalogues, as published, become listings. Each seller signs with its own keys.

The expected fields come from a plain reading of the files, which shares no table with the importer. Every member
reads the whole file twice, so the 300 sellers are spread over a few members unless CIRCULA_SOAK is set.
"""
import collections
import csv
import itertools
import os
import re
import unicodedata
import unittest
from decimal import Decimal
from pathlib import Path
from urllib.parse import urlencode

from api_client import Client
from import_chain import ImportChain, problems

DATA = Path(__file__).resolve().parents[3] / "shared/data/china-listings"
CLASSIFIED = "--set", "grade=1", "--set", "personal_information=none"
# The options, and the headings of the seller, the description and the type.
FILES = {
    "guangzhou": (
        ("--column", "kind=subdivision_type", "--column", "description=outline"),
        "company_name",
        "outline",
        "subdivision_type",
    ),
    "guiyang": ((), "company", "description", ""),
    "shanghai": (("--set", "price=面议"), "company_name", "description", "product_type"),
}
KINDS = {"": "dataset", "数据集": "dataset", "数据API": "api", "数据分析报告": "report", "模型算法": "model", "数据指数": "index"}
NEAREST_KINDS = {"数据应用": "tool", "解决方案": "service"}
FREQUENCIES = {
    "real_time": "实时 秒级别 动态(实时更新)",
    "hourly": "每小时 动态(每小时更新)",
    "daily": "日 动态(每日更新)",
    "weekly": "每周更新 动态(每周更新)",
    "monthly": "月 动态(每月更新)",
    "quarterly": "季度 动态(每季度更新)",
    "yearly": "年 动态(每一年更新)",
    "irregular": "不定期 按需更新",
    "never": "一次性 静态",
}
NEAREST_FREQUENCIES = {"半年": "yearly", "动态(每半年更新)": "yearly", "其他": "irregular"}
STANDARD_CATEGORIES = {"交通运输": "transport", "医疗健康": "health", "能源电力": "energy", "文化旅游": "tourism", "气象服务": "weather"}
QUERIES = "气象 遥感 信用 电力 专利 旅游 保险 医疗 物流 停车 社保 农业 贵州 地产 天然气 高速公路 企业信用 风险评估 人口 ETC".split()


def plain(text):
    visible = "".join(one for one in text if one.isspace() or unicodedata.category(one) not in ("Cf", "Cc"))
    return unicodedata.normalize("NFC", " ".join(visible.split()))


def folded(text):
    return unicodedata.normalize("NFKC", text).lower()


def credit_code(number):
    digits, start = "0123456789ABCDEFGHJKLMNPQRTUWXY", f"91520100MA{number:07d}"
    return start + digits[-sum(digits.index(one) * 3**at for at, one in enumerate(start)) % 31]


def member_codes():
    """By file and seller's name. Sellers that have a title in common never share a member."""
    titles, taken, codes = collections.defaultdict(set), collections.defaultdict(set), {file: {} for file in FILES}
    for file, (_, heading, *_) in FILES.items():
        for row in rows_of(file).values():
            titles[file, row[heading]].add(folded(plain(row["title"])))
    for number, (file, name) in enumerate(sorted(titles)):
        start = number if "CIRCULA_SOAK" in os.environ else number % 2
        member = next(one for one in itertools.count(start) if not taken[one] & titles[file, name])
        taken[member] |= titles[file, name]
        codes[file][name] = credit_code(member)
    return codes


def rows_of(name):
    """By the number that a spreadsheet shows."""
    with (DATA / f"{name}.csv").open(newline="", encoding="utf-8") as file:
        return {number: row for number, row in enumerate(csv.DictReader(file), 2)}


def expected_listing(row, description_heading, kind_heading):
    """The listing's fields, and the texts that must follow its description."""
    kind, frequency = row.get(kind_heading, ""), plain(row.get("update_frequency", ""))
    category, coverage, kept = plain(row["category"]), plain(row.get("coverage", "")), []
    exact = [code for code, words in FREQUENCIES.items() if frequency.replace(" ", "") in words.split()]
    if kind not in KINDS:
        kept.append(f"产品类型：{kind}。")
    if len(coverage.encode()) > 200:
        kept.append(f"覆盖范围：{coverage}。")
    if frequency and not exact:
        kept.append(f"更新频率：{frequency}。")
    amount, _, unit = row.get("price", "面议").partition("元")
    return {
        "title": plain(row["title"]),
        "kind": KINDS.get(kind) or NEAREST_KINDS.get(kind, "dataset"),
        "unit": {"/次": "call", "/月": "month"}.get(unit, "file"),
        "price_unit": "年" if unit == "/年" else "",
        "model": {"面议": "negotiated", "免费": "free"}.get(amount, "fixed"),
        "price_minor": round(Decimal(amount) * 100) if amount[0].isdigit() else 0,
        "description": " ".join([plain(row[description_heading]), *kept]),
        "category": STANDARD_CATEGORIES.get(category, category),
        "coverage": coverage if len(coverage.encode()) <= 200 else coverage[:20],
        "update_frequency": exact[0] if exact else NEAREST_FREQUENCIES.get(frequency.replace(" ", ""), "unspecified"),
    }


def actual_listing(listing):
    product, offer, details = listing["product"], listing["offer"], listing["details"]
    coverage = details.get("coverage", "")
    return {
        "title": product["title"],
        "kind": product["kind"],
        "unit": product["unit"],
        "price_unit": details.get("price_unit", ""),
        "model": offer["model"],
        "price_minor": int(offer.get("price_minor", 0)),
        "description": details["description"],
        "category": details.get("category_name") or details["category"],
        "coverage": coverage[:20] if coverage.endswith("…") else coverage,
        "update_frequency": details.get("update_frequency", "unspecified"),
    }


@unittest.skipUnless(DATA.exists(), "the real catalogues are absent")
class RealCatalogues(ImportChain):
    maxDiff = None

    def admit(self, names):
        settings, rows = self.settings("provider"), [["Code", "Name", "Roles", "Public key", "Proof of possession"]]
        for oid, name in names.items():
            self.command(oid, "org", "init", "--name", name, "--oid", oid, "--kind", "provider")
            self.command(oid, "context", "set", "--chain", settings["chain_id"], "--node", settings["url"])
            key = self.command(oid, "key", "show", "officer", "--possession", oid)
            rows.append([oid, name, "provider", key["key"], key["possession"]])
        self.load("exchange-a", "members", self.table(rows, "members"))
        for oid in names:
            self.command(oid, "submit", "key", "add", "cdo")

    def attempt(self, member, *words):
        """Imports the valid rows."""
        return self.load(member, *words, "--skip-invalid", expected=None)

    def browse(self, **query):
        found = []
        for offset in itertools.count(0, 100):
            page = Client(self.port).json("/v1/browse?" + urlencode({**query, "limit": 100, "offset": offset}))
            found += page["listings"]
            if offset + 100 >= page["total"]:
                return found

    def move_in(self, name, codes):
        """Returns the expected listings, by seller and title."""
        options, seller_heading, *headings = FILES[name]
        rows, owners = rows_of(name), self.table([["单位名称", "统一社会信用代码"], *codes.items()], "owners")
        words = "products", DATA / f"{name}.csv", "--owners", owners, *CLASSIFIED, *options
        sellers = {row[seller_heading]: codes[row[seller_heading]] for row in rows.values()}
        new = {seller: oid for seller, oid in sellers.items() if not self.home(oid).exists()}
        report = self.load("exchange-a", *words, "--check", expected=None, as_json=False)
        self.assertEqual([seller for seller, oid in new.items() if oid not in report or seller not in report], [])
        self.assertLess(len(report.splitlines()), 60 + len(new))
        if new:
            self.admit({oid: f"{seller} {oid}" for seller, oid in new.items()})

        members = sorted({*sellers.values()})
        for oid in members:
            self.attempt(oid, *words)
        self.attempt("registrar", *words)
        drafts = [self.attempt(oid, *words, "--drafts", f"{name}.drafts")["drafts"] for oid in members]
        self.load("exchange-a", "sign", *itertools.chain(*drafts))
        result = self.attempt("exchange-a", *words)

        numbers = collections.defaultdict(list)
        for number, row in rows.items():
            numbers[sellers[row[seller_heading]], folded(plain(row["title"]))].append(number)
        read = "price", "category", "update_frequency", "coverage", *headings
        forms = {key: {tuple(map(rows[n].get, read)): n for n in equal[::-1]} for key, equal in numbers.items()}
        agreed = {key: equal[0] for key, equal in numbers.items() if len(forms[key]) == 1}
        contradicted = {number for key in numbers.keys() - agreed for number in forms[key].values()}
        self.assertEqual(problems(result), {(number, "title", "duplicate") for number in contradicted})
        self.assertEqual({row["row"] for row in result["rows"] if row["status"] == "done"}, {*agreed.values()})
        self.assertGreaterEqual(len(agreed), 0.95 * len(rows))
        repeats = len(rows) - len(agreed) - len(contradicted)
        print(f"{name}: {len(agreed)} of {len(rows)} listed; {len(contradicted)} contradictions, {repeats} repeats")
        return {(oid, plain(rows[n]["title"])): expected_listing(rows[n], *headings) for (oid, _), n in agreed.items()}

    def test_files_become_listings_that_buyers_find(self):
        codes, expected = member_codes(), {}
        for file in FILES:
            expected |= self.move_in(file, codes[file])

        def key_of(listing):
            return listing["supplier"].split()[-1], listing["product"]["title"]

        listings = self.browse()
        self.assertEqual(sorted(map(key_of, listings)), sorted(expected))
        for listing in listings:
            with self.subTest(key_of(listing)):
                self.assertEqual(actual_listing(listing), expected[key_of(listing)])
            self.assertFalse(listing["product"].get("inputs"))

        # Chinese is matched in pairs of characters, and the label of a standard category counts too.
        labels = {"气象": "weather", "电力": "energy", "旅游": "tourism", "医疗": "health", "农业": "agriculture"}
        sellers = {key_of(listing)[0]: listing["supplier"] for listing in listings}
        texts = {
            key: folded(
                " ".join([sellers[key[0]], *(one[f] for f in ("title", "description", "category", "coverage"))])
            )
            for key, one in expected.items()
        }
        for query in QUERIES:
            terms = re.findall("[a-z]+|..?", folded(query))
            wanted = {key for key, text in texts.items() if all(term in text for term in terms)}
            if query in labels:
                wanted |= {*map(key_of, self.browse(category=labels[query]))}
            with self.subTest(query):
                self.assertGreater(len(wanted), 0)
                self.assertEqual({*map(key_of, self.browse(q=query))}, wanted)

        for value, words in (
            ("地理遥感", {"地理遥感"}),
            ("公共管理、社会保障和社会组织", {"公共管理、社会保障和社会组织"}),
            ("finance", {"金融", "金融业", "智慧金融"}),
            ("transport", {"transport", "航运交通", "交通运输、仓储和邮政业"}),
        ):
            wanted = {key for key, one in expected.items() if words & {*one["category"].split(",")}}
            self.assertEqual({*map(key_of, self.browse(category=value))}, wanted, value)
        negotiated = {key for key, one in expected.items() if one["model"] == "negotiated"}
        self.assertEqual({*map(key_of, self.browse(price="on_request"))}, negotiated)


unittest.main(verbosity=2)
