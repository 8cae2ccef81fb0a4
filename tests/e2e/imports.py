#!/usr/bin/env python3
"""`circula import` against a real node, with each party in its own home."""
import hmac
import json
import os
import re
import shlex
import shutil
import signal
import unittest
from pathlib import Path

from api_client import Client, KeyFile
from import_chain import AT_EXCHANGE, OF_PROVIDER, REJECTED, ImportChain, changes, digest, next_steps, problems, totals
from one_node import eventually
from workbook import write_workbook

REAL_DATA = Path(__file__).resolve().parents[3] / "shared/data"


class Products(ImportChain):
    def cosigned(self, file, *more):
        drafts = self.load("provider", "products", file, *AT_EXCHANGE, *more)["drafts"]
        return self.load("exchange-a", "sign", *drafts)["sent"]

    def test_workbook_to_listings_then_only_changes(self):
        self.certified_asset("Roads")
        head = ["产品名称", "产品描述", "来源资产", "价格（元）", "所属领域", "数据项"]
        rows = [["Speeds", "By road", "Roads", 1200.5, "交通运输", "time\nroad, lane"], ["Jams", "Daily", "Roads", "免费"]]
        file = self.directory / "products.xlsx"

        def save():
            write_workbook(file, {"说明": [["请填写"]], "产品": [["产品清单"], head, *rows]})

        def run(*more):
            return self.load("provider", "products", file, *AT_EXCHANGE, *more)

        save()
        self.assertEqual(run("--check")["counts"]["ready"], 2)
        first = run()
        self.assertEqual((first["sent"], next_steps(first)), (2, ["notice"] * 2))
        self.assertEqual(totals(first["reviews"][0]["prices"]), ["1200.50 CNY"])
        self.assertIn((3, "owner", "missing"), problems(self.load("registrar", "products", file, expected=REJECTED)))
        self.assertEqual(self.load("registrar", "products", file, *OF_PROVIDER)["sent"], 4)
        (draft,) = run()["drafts"]
        saved = Path(draft).read_bytes()
        self.assertEqual((run()["drafts"], Path(draft).read_bytes()), ([draft], saved))
        process, shown, answer = self.at_prompt("exchange-a", "sign", draft)
        self.assertRegex(shown, r"(?s)Speeds.*1,200\.50.*Jams.*Total of the prices: 1,200\.50 CNY")
        answer("y")
        self.assertIn("Records sent: 2", process.communicate()[0])
        self.assertEqual(self.load("exchange-a", "sign", draft)["sent"], 0)
        listing = self.related(first["rows"][0]["subject"], "listing")[0]["id"]
        details = self.fields(f"listing_details/{listing}")
        self.assertEqual((details["category"], details["data_items"]), ("transport", ["time", "road, lane"]))

        rows.reverse()
        save()
        again = run()
        self.assertEqual((again["sent"], again["counts"]["done"]), (0, 2))
        rows[1][3], rows[0][1] = 99, "Hourly"
        save()
        check = run("--check")
        self.assertEqual(next_steps(check), ["describe", "price"])
        self.assertEqual([totals(review["prices"]) for review in check["reviews"]], [["0.00 CNY"], ["99.00 CNY"]])
        self.assertEqual(self.cosigned(file), 2)
        self.assertEqual(self.fields(f"listing/{listing}")["price_minor"], "9900")

        self.command("exchange-a", "submit", "listing", "delist", listing)
        self.assertEqual(next_steps(run()), ["", "ended"])
        versions = run("--set", "unit=call")
        self.assertEqual((versions["sent"], next_steps(versions)), (2, ["relist", "list"]))
        self.assertEqual(self.cosigned(file), 1)

    def test_exchange_cosigns_its_fee(self):
        self.certified_asset("Ports")
        file = self.table([["Title", "Description", "Source assets", "Price"], ["Berths", "Occupancy", "Ports", "5"]])
        self.load("provider", "products", file, *AT_EXCHANGE)
        self.load("registrar", "products", file, *OF_PROVIDER)
        self.assertEqual([self.cosigned(file, "--set", "fee=2.5%") for _ in ("agreement", "list")], [1, 1])
        other = self.load("provider", "products", file, *AT_EXCHANGE, "--set", "fee=3%", expected=REJECTED)
        self.assertEqual(problems(other), {(2, "fee", "agreement")})
        agreement = self.related(other["rows"][0]["subject"], "listing")[0]["fields"]["agreement"]
        self.assertEqual(self.fields(f"agreement/{agreement}/1")["terms"]["steps"][0]["percent"]["rate_ppm"], 25_000)

    def test_operator_that_holds_right_u_uses_its_licence(self):
        document = "--document", __file__
        parties = "department", "merchant"
        for member, activity in ("@department", "department"), ("@merchant", "operator"):
            self.command("regulator", "submit", "attest", "credential", member, "--for", activity, *document)
        public = "--title", "Permits", "--class", "public", "--content", __file__
        asset = self.command("department", "submit", "asset", *public)["id"]
        self.command("registrar", "submit", "certify", "notice", asset)
        shared = "--through", "2030-12-31", "--holders", "@department=900000,@merchant=100000"
        self.submit_jointly(["registrar", "department"], "certify", "issue", asset, *shared)
        terms = "--through", "2029-12-31", "--purposes", "credit", *document
        operation = self.submit_jointly(parties, "operation", "authorise", "@merchant", *terms)["id"]
        self.submit_jointly(parties, "operation", "add", operation, asset)

        file = self.table([["Title", "Description", "Source assets", "Price"], ["Check", "By firm", asset, "5"]])
        self.assertEqual(self.load("merchant", "products", file, *AT_EXCHANGE)["sent"], 1)
        product = "--title", "Score", "--kind", "api", "--input", asset, "--process", __file__
        self.assertRegex(self.command("merchant", "submit", "product", *product)["id"], "^pd-")

    def test_all_problems_at_once_and_their_remedies(self):
        self.certified_asset("Rail")
        file = self.table(
            [
                ["Title", "Description", "Source assets", "Price", "Currency"],
                ["Good", "Fine", "Rail", "1"],
                ["Long" * 60, "x" * 2001, "Rail", "1"],
                ["Contact", "Ask li@mail.example or 138 0013 8000.", "Rail", "1"],
                ["Bad", "", "Unknown", "ask us"],
                ["Twin", "One", "Rail", "1"],
                ["TWIN", "Two", "Rail", "1"],
                ["Euro", "Abroad", "Rail", "1", "EUR"],
            ]
        )
        fixable = {(3, "title", "too_long"), (3, "description", "too_long"), (4, "description", "personal_data")}
        others = {(5, "description", "missing"), (5, "inputs", "input"), (5, "price", "amount")}
        others |= {(6, "title", "duplicate"), (7, "title", "duplicate"), (8, "currency", "no_bank")}
        words = "products", file, *AT_EXCHANGE
        result = self.load("provider", *words, expected=REJECTED)
        self.assertEqual((result["sent"], problems(result)), (0, fixable | others))
        chinese = self.load("provider", *words, "--lang", "zh", expected=REJECTED, as_json=False)
        self.assertRegex(chinese, "第 4 行.*Description.*li@mail.example.*--fix redact")

        words += ("--fix", "shorten,redact", "--skip-invalid", *OF_PROVIDER)
        for member in "provider", "registrar", "provider":
            result = self.load(member, *words, expected=REJECTED)
        self.assertEqual(problems(result), others)
        self.assertEqual(self.load("exchange-a", "sign", *result["drafts"])["sent"], 3)
        listing = self.related(result["rows"][2]["subject"], "listing")[0]["id"]
        self.assertEqual(self.fields(f"listing_details/{listing}")["description"], "Ask *** or ***.")

    def test_rows_without_data_keep_their_own_words(self):
        head = ["产品名称", "产品描述", "价格", "分类", "更新频率", "Unread"]
        row = ["Tides", "潮位", "288元/年", "金融业,海洋", "每逢大潮", "x" * 20_000]
        words = "products", self.table([head, row]), *AT_EXCHANGE, *OF_PROVIDER
        unclassified = problems(self.load("provider", *words, expected=REJECTED))
        self.assertEqual(unclassified, {(2, "grade", "missing"), (2, "personal_information", "missing")})
        words += ("--set", "grade=1", "--set", "personal_information=none")
        first = self.load("provider", *words)
        self.assertLess(
            {(2, "", "described"), (2, "unit", "own_words"), (2, "category", "approximated")}, changes(first)
        )
        self.load("registrar", *words)

        def listed(*cells):
            self.table([head, cells])
            self.load("exchange-a", "sign", *self.load("provider", *words)["drafts"])
            self.assertEqual(self.load("provider", *words)["counts"]["done"], 1)
            listing = self.related(first["rows"][0]["subject"], "listing")[0]["id"]
            details = self.fields(f"listing_details/{listing}")
            return [details.get(name) for name in ("description", "category", "category_name", "price_unit")]

        self.assertEqual(listed(*row), ["潮位 更新频率：每逢大潮。", "finance", "金融业,海洋", "年"])
        self.assertEqual(listed("Tides", "潮位", "288元/份", "交通运输", "动态（每日更新）"), ["潮位", "transport", None, None])

    def test_each_owner_imports_only_its_own_rows(self):
        stranger = "91350211M000100Y46"
        owners = [["Name", "Code"], ["甲（北京）公司", "@provider"], ["乙公司", "@vendor-b"], ["丙公司", stranger]]
        rows = [["Equal", "Text", "面议", seller] for seller in ("甲(北京)公司", "乙公司", "丙公司", "丁公司")]
        words = "products", self.table([["Title", "Description", "Price", "Company"], *rows]), *AT_EXCHANGE
        words += ("--set", "grade=1", "--set", "personal_information=none")
        self.assertIn((3, "owner", "missing"), problems(self.load("provider", *words, expected=REJECTED)))
        words += ("--owners", self.table(owners, "owners"))
        checked = self.load("exchange-a", *words, "--check", expected=REJECTED)
        self.assertEqual(problems(checked), {(4, "owner", "not_member"), (5, "owner", "unknown_owner")})
        for member, row in ("provider", 2), ("vendor-b", 3):
            result = self.load(member, *words)
            self.assertEqual((result["sent"], [one["row"] for one in result["rows"]]), (1, [row]))
        self.assertIn("no row belongs to", self.load("buyer", *words, expected=3, as_json=False))
        self.table([*owners, ["乙公司", stranger]], "owners")
        self.assertIn("two codes for", self.load("provider", *words, expected=REJECTED, as_json=False))

    def test_one_cause_is_reported_once(self):
        rows = [["Title", "Description", "Price", "Fee"], *([f"Row {n}", "Text", "1", f"fee {n}"] for n in range(150))]
        text = self.load("provider", "products", self.table(rows), *AT_EXCHANGE, expected=REJECTED, as_json=False)
        self.assertEqual(text.count("is not a percentage"), 1)
        self.assertIn("The same for 149 other values", text)

    def test_templates_are_importable(self):
        for language, member in ("en", "vendor-b"), ("zh", "merchant"):
            (self.directory / "roads.csv").write_text(language)
            for kind, more in ("catalogue", ()), ("assets", ()), ("products", AT_EXCHANGE):
                file = f"{kind}-{language}.csv"
                self.load(member, kind, file, "--template", "--lang", language)
                self.assertEqual(self.load(member, kind, file, *more)["sent"], 1)
                self.load("registrar", kind, file, "--set", f"owner=@{member}")


class AnnouncedFee(ImportChain):
    """The node's settings give exchange-a a fee of 2.5%."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.exchange = json.loads((cls.home("exchange-a") / "settings.json").read_text())["oid"]
        cls.command("", "down", "--dir", "net")
        with (cls.directory / "net/1/node.toml").open("a") as settings:
            settings.write(f'\n[[fees]]\nexchange = "{cls.exchange}"\nrate = "2.5%"\n')
        cls.command("", "up", "--dir", "net")

    def first_step(self, agreement):
        step = self.fields(f"agreement/{agreement}/1")["terms"]["steps"][0].get("percent", {})
        return step.get("payee"), step.get("rate_ppm")

    def sell(self, title, *options, **expectation):
        data = self.table([[title]], title)
        selling = "sell", data, "--title", title, "--price", 100, "--with", "registrar,exchange-a,vendor-b"
        return self.command("", *selling, "--ctx", "provider", "--exchange", "@exchange-a", *options, **expectation)

    def test_an_import_applies_it_and_refuses_another(self):
        self.certified_asset("Ports")
        file = self.table([["Title", "Description", "Source assets", "Price"], ["Berths", "Occupancy", "Ports", "5"]])
        other = self.load("provider", "products", file, *AT_EXCHANGE, "--set", "fee=1%", expected=REJECTED)
        self.assertEqual(problems(other), {(2, "fee", "other_fee")})
        first = self.load("provider", "products", file, *AT_EXCHANGE)
        self.assertIn((2, "", "fee"), changes(first))
        self.load("registrar", "products", file, *OF_PROVIDER)
        for _ in "agreement", "list":
            self.load("exchange-a", "sign", *self.load("provider", "products", file, *AT_EXCHANGE)["drafts"])
        agreement = self.related(first["rows"][0]["subject"], "listing")[0]["fields"]["agreement"]
        self.assertEqual(self.first_step(agreement), (self.exchange, 25_000))

    def test_sell_applies_it(self):
        self.assertEqual(self.first_step(self.sell("Buses")["agreement"]), (self.exchange, 25_000))

    def test_a_listing_without_it_is_a_hazard_for_both_signers(self):
        for title, options in ("Trams", ["0%"]), ("Ferries", ["2%", "--share", "@vendor-b=30%"]):
            refused = self.sell(title, "--commission", *options, expected=REJECTED, as_json=False)
            self.assertRegex(refused, r"(?s)fee of\s2\.5%.*missing_fee")
        (product,) = [
            one["id"]
            for one in self.related("org/" + self.settings("provider")["oid"], "product")
            if one["fields"]["title"] == "Ferries"
        ]
        listing = "listing", "list", product, "--exchange", "@exchange-a", "--price", "100.00", "--offer", __file__
        agreement = "--agreement", self.related(f"product/{product}", "agreement")[0]["id"]
        self.command("provider", "draft", *listing, *agreement, "-o", "list.json", "--accept-hazard", "missing_fee")
        self.assertIn("missing_fee", self.command("exchange-a", "sign", "list.json", expected=REJECTED, as_json=False))

    def test_a_higher_fee_is_no_hazard(self):
        self.assertIn("listing", self.sell("Taxis", "--commission", "3%"))


class NeverTwice(ImportChain):
    def test_killed_with_an_envelope_in_flight(self):
        titles = [f"Sensor {n}" for n in range(1100)]
        process, _, answer = self.at_prompt("buyer", "assets", self.asset_table(titles))
        node = int((self.directory / "net/1/node.pid").read_text().split()[0])
        outbox = self.home("buyer") / "outbox"
        os.kill(node, signal.SIGSTOP)
        try:
            answer("y")
            eventually("the first envelope is in the outbox", lambda: list(outbox.glob("*.env")))
            process.kill()
            process.communicate()
        finally:
            os.kill(node, signal.SIGCONT)
        self.command("exchange-a", "clock", "advance", "--by", "1d")
        self.assertEqual(self.load("buyer", "assets", self.asset_table(reversed(titles)))["sent"], 100)
        self.assertCountEqual(self.asset_titles("buyer"), titles)
        self.assertEqual(list(outbox.glob("*.env")), [])

    def test_two_machines_at_once(self):
        shutil.copytree(self.home("merchant"), self.home("laptop"))
        process, _, answer = self.at_prompt("laptop", "assets", self.asset_table("ABC"))
        self.assertEqual(self.load("merchant", "assets", self.asset_table("DCB", "other"))["sent"], 3)
        answer("y")
        output = process.communicate()
        self.assertEqual(process.returncode, 0, output)
        self.assertCountEqual(self.asset_titles("merchant"), "ABCD")

    def test_ledger_refuses_a_concurrent_import_that_differs(self):
        self.certified_asset("Trams")
        shutil.copytree(self.home("provider"), self.home("colleague"))
        assets, products = ["Title", "SHA-256"], ["Title", "Description", "Source assets", "Price", "Exchange"]
        provider = "org/" + self.settings("provider")["oid"]
        offer = "Trams", "free", "@exchange-a"
        for kind, head, first, second in (
            ("assets", assets, ["Ferries", digest("1")], ["Ferries", digest("2")]),
            ("assets", assets, ["Taxis", digest("3")], ["Cabs", digest("3")]),
            ("products", products, ["Delays", "Daily", *offer], ["Delays", "Hourly", *offer]),
        ):
            with self.subTest(first[0]):
                before = len(self.related(provider, kind[:-1]))
                process, _, answer = self.at_prompt("colleague", kind, self.table([head, second], "second"))
                self.assertEqual(self.load("provider", kind, self.table([head, first], "first"))["sent"], 1)
                answer("y")
                self.assertIn("Records sent: 0", process.communicate()[0])
                self.assertEqual(len(self.related(provider, kind[:-1])), before + 1)

    def test_leading_zeros_lost_in_a_spreadsheet(self):
        deposit = *AT_EXCHANGE, "--set", "member=@buyer,value_date=2026-05-03"
        for kind, column, other, more in ("deposits", "reference", "amount", deposit), (
            "catalogue",
            "code",
            "name",
            (),
        ):
            self.load("bank", kind, self.table([[column, other], ["0017", 5]]), *more)
            file = self.table([[column, other], ["17", 5], ["170", 6]])
            saved = self.load("bank", kind, file, *more, expected=REJECTED)
            self.assertEqual(problems(saved), {(2, column, "zeros")})
        file = self.table([["reference", "amount"], ["0018", 7], ["18", 7]])
        both = self.load("bank", "deposits", file, *deposit, expected=REJECTED)
        self.assertEqual(problems(both), {(2, "reference", "duplicate"), (3, "reference", "duplicate")})

    def test_digits_lost_in_a_spreadsheet(self):
        def run(reference, *more, amount=5, **options):
            file = self.table([["Reference", "Member", "Amount", "Date"], [reference, "@buyer", amount, day]])
            return self.load("bank", "deposits", file, *AT_EXCHANGE, *more, **options)

        def cause(*words):
            return run(*words, expected=REJECTED)["rows"][0]["problems"][0]["cause"]

        day = "2026-05-04"
        run("202603091234567891")
        for rounded in "202603091234567000", "202603091234568000":
            self.assertEqual([cause(rounded), cause(rounded, "--exact-numbers")], ["respelled"] * 2)
        self.assertEqual(cause("202,603,091,234,567,891.00"), "respelled")

        day = "2026-05-05"
        self.assertEqual(cause("20260310123456700000"), "maybe_rounded")
        self.assertEqual(run("20260310123456700000", "--exact-numbers")["sent"], 1)
        self.assertEqual(run("20260310123456700000")["counts"]["done"], 1)
        self.assertEqual([cause("20260310123456712345"), cause("20260310123456698765")], ["respelled"] * 2)
        self.assertEqual(run("20260310123456712345", amount=6)["sent"], 1)

        self.load("bank", "catalogue", self.table([["Code", "Name"], ["3070133502000000", "Ports"]]))
        restored = self.table([["Code", "Name"], ["3070133502000001", "Ports"], ["3070133502000002", "Rail"]])
        self.assertEqual(
            problems(self.load("bank", "catalogue", restored, expected=REJECTED)), {(2, "code", "rounded")}
        )

    def test_references_that_end_in_zeros_by_chance(self):
        def run(references, **options):
            day = f"2026-04-{str(references[0])[6:8]}"
            rows = [[str(one), "@buyer", 7 + at, day] for at, one in enumerate(references)]
            file = self.table([["Reference", "Member", "Amount", "Date"], *rows])
            return self.load("bank", "deposits", file, *AT_EXCHANGE, **options)

        for references in (
            [202604015550123000],
            [20260402555012299999, 20260402555012300000],
            range(2026040355501230, 2026040355501251),
        ):
            result = run(references)
            self.assertEqual((result["sent"], result["notes"][0]["note"]), (len(references), "lost_digits"))
        rounded = [202604045550123000, 202604045550456000, 202604045550789000]
        for references in rounded, [*rounded, 202604045550999123]:
            refused = problems(run(references, expected=REJECTED))
            self.assertEqual(refused, {(row, "reference", "rounded") for row in (2, 3, 4)})

    def test_a_deposit_and_its_rounded_copy_in_one_file(self):
        rows = [[reference, "@buyer", 9, "2026-05-29"] for reference in ("202604075550123456", "202604075550123000")]
        file = self.table([["Reference", "Member", "Amount", "Date"], *rows])
        refused = self.load("bank", "deposits", file, *AT_EXCHANGE, expected=REJECTED)
        self.assertEqual(problems(refused), {(3, "reference", "rounded")})

    def test_api_is_identified_by_its_address(self):
        address = "https://api.example.com/v1/roads"
        words = "--title", "Roads API", "--endpoint", "HTTPS://API.example.com:443/v1/roads/"
        asset = "asset/" + self.command("provider", "submit", "asset", *words)["id"]
        self.assertEqual(self.fields(asset)["description"]["content"]["digest"], digest(address))
        file = self.table([["Title", "URL"], ["Roads", address], ["Ports API", "https://api.example.com/v2/{port}"]])
        result = self.load("provider", "assets", file, "--column", "content=URL")
        self.assertEqual((result["sent"], result["rows"][0]["subject"]), (1, asset))

        words = (
            "--title",
            "Drivers",
            "--class",
            "personal",
            "--personal",
            "personal",
            "--endpoint",
            address + "/drivers",
        )
        self.command("provider", "draft", "asset", *words, "--persons", 100, "-o", "drivers.json")
        (salted,) = self.command("provider", "digest", "make", "--endpoint", "--salted", words[-1])["digests"]
        salt = bytes.fromhex((self.directory / salted["salt"]).read_text())
        self.assertEqual(salted["digest"], hmac.new(salt, words[-1].encode(), "sha256").hexdigest())
        self.assertIn(salted["digest"], (self.directory / "drivers.json").read_text())

    def test_refused_record_can_be_repeated_on_the_same_day(self):
        file = self.asset_table(["Permits"])
        process, _, answer = self.at_prompt("department", "assets", file)
        self.command("regulator", "submit", "org", "suspend", "@department", "--reason", "audit")
        answer("y")
        self.assertIn("E_ORG_SUSPENDED", process.communicate()[0])
        self.command("regulator", "submit", "org", "reinstate", "@department")
        self.assertEqual([self.load("department", "assets", file)["sent"] for _ in range(2)], [1, 0])

    def test_declining_sends_nothing(self):
        process, _, answer = self.at_prompt("assessor", "assets", self.asset_table(["Declined"]))
        answer("n")
        process.communicate()
        self.assertEqual(self.asset_titles("assessor"), [])

    def test_overtaken_draft_is_refused(self):
        self.command("vendor-b", "key", "move", "officer", self.home("officer"))
        old, new = (
            self.load("vendor-b", "assets", self.asset_table(["Grid"]), "--set", f"grade=5,summary={summary}")["drafts"]
            for summary in ("old", "new")
        )
        self.assertEqual(self.load("officer", "sign", *new)["sent"], 1)
        self.assertIn("out of date", self.load("officer", "sign", *old, expected=REJECTED, as_json=False))
        self.command("officer", "sign", *old)
        self.assertIn("E_DUPLICATE", self.command("officer", "submit", *old, expected=REJECTED, as_json=False))
        self.assertEqual(self.asset_titles("vendor-b"), ["Grid"])

    def test_renamed_asset_is_changed(self):
        asset = self.certified_asset("Buses")
        file = self.table([["Title", "SHA-256"], ["City buses", digest("Buses")]])
        self.assertEqual(next_steps(self.load("provider", "assets", file)), ["approve"])
        self.assertEqual(
            next_steps(self.load("registrar", "assets", file, *OF_PROVIDER, "--set", "rows=5")), ["other_change"]
        )
        self.assertEqual(self.load("registrar", "assets", file, *OF_PROVIDER)["counts"]["done"], 1)
        self.assertEqual(self.fields(asset)["description"]["title"], "City buses")
        replaced = self.load("provider", "assets", self.asset_table(["City buses"]), expected=REJECTED)
        self.assertEqual(problems(replaced), {(2, "content", "immutable")})
        reused = self.table([["Title", "SHA-256"], ["Buses", digest("other data")]])
        self.assertEqual([self.load("provider", "assets", reused)["sent"] for _ in range(2)], [1, 0])

    def test_refusal_of_the_last_row_stops_all_rows(self):
        rows = [[f"Page {n}", digest(f"page {n}"), "public" if n == 69 else "collected"] for n in range(70)]
        result = self.load("provider", "assets", self.table([["Title", "Hash", "Source"], *rows]), expected=REJECTED)
        self.assertEqual((result["sent"], problems(result)), (0, {(71, "", "refused")}))


class MembersAndDeposits(ImportChain):
    def test_admission_and_update(self):
        oid, settings = "91350211M000100Y46", self.settings("provider")
        self.command(
            "new", "org", "init", "--name", "New", "--oid", oid, "--kind", "buyer", "--address", "127.0.0.1:7400"
        )
        self.command("new", "context", "set", "--chain", settings["chain_id"], "--node", settings["url"])
        key = self.command("new", "key", "show", "officer", "--possession", oid)

        def run(name, proof=key["possession"], **options):
            rows = [["统一社会信用代码", "企业名称", "角色", "公钥", "持有证明"], [oid.lower(), name, "买方、供方", key["key"], proof]]
            return self.load("exchange-a", "members", self.table(rows, encoding="gbk"), **options)

        self.assertEqual(problems(run("新公司", "0" * 128, expected=REJECTED)), {(2, "possession", "possession")})
        self.assertEqual([run("新公司")["sent"] for _ in range(2)], [1, 0])
        self.load("new", "sign", *run("新集团")["drafts"])
        member = self.fields(f"org/{oid}")
        self.assertEqual((member["kinds"], member["profile"]["name"]), (["provider", "buyer"], "新集团"))

    def test_deposits(self):
        self.command(
            "bank",
            "submit",
            "funds-in",
            "@buyer",
            "--exchange",
            "@exchange-a",
            "--amount",
            "5.00",
            "--reference",
            "t 1",
            "--value-date",
            "2026-05-29",
        )
        self.command("bank", "key", "move", "finance-2", self.home("second"))
        rows = [["流水号", "会员代码", "金额", "日期"], ["T1", "@buyer", "5", "2026/5/29"], ["T2", "@buyer", "¥7.25", "20260530"]]

        def run(member="bank", **options):
            return self.load(member, "deposits", self.table(rows), *AT_EXCHANGE, **options)

        self.assertEqual([run()["sent"] for _ in range(2)], [1, 0])
        rows += [["T3", "@buyer", "1", "2026-05-31"], ["T4", "@buyer", "2,000,000.00", "2026年5月31日"]]
        self.assertEqual(self.load("second", "sign", *run()["drafts"])["sent"], 2)
        bank = Client(self.port, KeyFile(self.home("bank") / "keys/officer.pem"))
        account = f"account/avail/{self.settings('buyer')['oid']}@{self.settings('exchange-a')['oid']}/CNY"
        self.assertEqual(bank.json(f"/v1/subjects/{account}")["fields"]["balance_minor"], "200001325")
        rows[2][2] = "7.26"
        rows.append(["T5", "@buyer", "1.2.3", "2026-06-02"])
        self.assertEqual(
            problems(run(expected=REJECTED)),
            {(3, "reference", "reference_used"), (6, "amount", "amount"), (6, "value_date", "future")},
        )

    def test_review_shows_the_total_and_the_rows_left_out(self):
        rows = [["Reference", "Member", "Amount", "Date"], ["R1", "@merchant", "6000", "2026-05-29"]]
        self.load("bank", "deposits", self.table(rows), *AT_EXCHANGE)
        rows += [
            [f"R{n}", "@merchant", "1,000.25", date] for n, date in enumerate(["2026-05-29"] * 2 + ["2027-01-01"], 2)
        ]
        words = "deposits", self.table(rows), *AT_EXCHANGE, "--skip-invalid"
        (review,) = self.load("bank", *words, "--check", expected=REJECTED)["reviews"]
        self.assertEqual((review["records"], totals(review["deposits"])), (2, ["2000.50 CNY"]))
        self.assertEqual(
            {status: one["rows"] for status, one in review["left_out"].items()}, {"done": [2], "problem": [5]}
        )
        self.assertIn(
            "Record deposits (records: 2)\n"
            "  Total of the deposits: 2,000.50 CNY\n"
            "  Left out (Up to date): row 2 (6,000.00 CNY)\n"
            "  Left out (With problems): row 5 (1,000.25 CNY)\n",
            self.load("bank", *words, expected=REJECTED, as_json=False),
        )

    def test_code_decides_over_name(self):
        buyer, other = self.settings("buyer")["oid"], self.settings("merchant")["oid"]
        name = self.fields(f"org/{buyer}")["profile"]["name"]
        rows = [
            [name.upper(), buyer],
            ["Somebody", buyer],
            ["", f"Somebody ({buyer})"],
            ["", f"{name} ({buyer})"],
            [other, buyer],
        ]
        file = self.table([["Reference", "Member", "Member code"], *([f"N{n}", *row] for n, row in enumerate(rows))])
        common = "--set", "amount=5,value_date=2026-05-29"
        result = self.load("bank", "deposits", file, *AT_EXCHANGE, *common, expected=REJECTED)
        self.assertEqual(changes(result), {(3, "member_name", "other_name"), (4, "member", "other_name")})
        self.assertEqual(problems(result), {(6, "member", "two_codes")})

    def test_last_valid_day_is_included(self):
        for column, end in ("last_day", "2028-01-01"), ("valid_to", "2027-12-31"):
            words = "assets", self.asset_table([column]), "--set", f"{column}=2027-12-31"
            self.load("provider", *words)
            result = self.load("registrar", *words, *OF_PROVIDER)
            self.assertEqual(self.fields(result["rows"][0]["subject"])["valid_to"][:10], end)

    def plan(self, member, body):
        client = Client(self.port, KeyFile(self.home(member) / "keys/officer.pem"))
        return json.loads(client.ask("POST", "/v1/imports/plan", json.dumps(body), "application/json").body)

    def test_only_the_bank_can_look_up_a_reference(self):
        cells = {"reference": "X1", "member": self.settings("buyer")["oid"], "amount": 5, "value_date": "2026-05-02"}
        cells["exchange"] = self.settings("exchange-a")["oid"]
        for member in "bank", "provider":
            plan = self.plan(member, {"kind": "deposits", "facts": True, "rows": [{"row": 1, "cells": cells}]})
            self.assertEqual(any(fact["key"].startswith("unique/") for fact in plan["facts"]), member == "bank")
            self.assertEqual(problems(plan), set() if member == "bank" else {(1, "exchange", "not_bank")})

    def test_route_refuses_malformed_requests(self):
        for wrong in {"kind": "x"}, {"rows": [1]}, {"rows": [{"row": 1, "cells": {"x": 1}}]}, {"fixes": [1]}, {"x": 1}:
            self.assertEqual(self.plan("buyer", {"kind": "assets", "rows": [], **wrong})["code"], "E_REQUEST")
        self.assertEqual(
            self.plan("buyer", {"kind": "assets", "rows": [{"row": 1, "cells": {}}] * 501})["code"], "E_LIMIT"
        )


class Catalogue(ImportChain):
    def test_inventory_without_digests_is_offered_as_entries(self):
        headings = ["数据名称", "数据描述", "行业", "更新频率", "数据量", "联系人"]
        file = self.table([headings, ["公交轨迹", "车辆位置", "交通", "每日", "2TB", "张三"], ["客流", "", "", "每月", "", ""]])
        shown = self.load("vendor-b", "assets", file, expected=REJECTED, as_json=False)
        self.assertEqual(shown.count("fingerprint"), 1, shown)
        self.assertNotIn("rows 2-3", shown)
        offered = shlex.split(re.search(r" import (catalogue .*)", shown)[1])
        self.assertEqual(self.load("vendor-b", *offered)["counts"]["done"], 2)

    def test_regulator_publishes_what_the_file_contains(self):
        rows = [["目录编码", "信息资源名称", "共享类型", "共享条件"], ["A1", "户籍", "有条件共享", ""], ["A2", "道路", "无条件共享", ""]]
        self.command(
            "regulator",
            "submit",
            "attest",
            "credential",
            "@department",
            "--for",
            "department",
            "--document",
            self.table(rows),
        )

        def run(member, **options):
            common = "owner=@department,modes=api,file,grade=1,personal_information=none"
            return self.load(member, "catalogue", self.table(rows), "--set", common, **options)

        self.assertEqual(problems(run("department", expected=REJECTED)), {(2, "conditions", "missing")})
        rows[1][3] = "限于社会救助"
        first, second = (row["subject"] for row in run("department")["rows"])
        rows[2][1] = "公路"
        self.assertEqual(next_steps(run("regulator")), ["", "change"])
        self.assertEqual([run(member)["sent"] for member in ("department", "department", "regulator")], [1, 0, 1])
        self.assertEqual(self.fields(second)["content"]["name"], "公路")
        self.assertEqual(self.fields(first)["content"]["modes"], ["file", "api"])
        self.command("department", "submit", "catalogue", "retire", first.split("/")[1])
        self.assertEqual(next_steps(run("department")), ["ended", ""])

    def test_one_row_for_each_data_item(self):
        rows = [["资源代码", "资源名称", "信息项名称"], ["I-1", "公交", "线路"], ["", "", "首班"], ["I-1", "公交", "末班"]]
        (row,) = self.load("provider", "catalogue", self.table(rows))["rows"]
        self.assertEqual(self.fields(row["subject"])["content"]["data_items"], ["线路", "首班", "末班"])

    def test_empty_cell_clears_and_absent_column_keeps(self):
        self.load("buyer", "catalogue", self.table([["Code", "Name", "Summary", "Format"], ["1", "N", "S", "CSV"]]))
        result = self.load("buyer", "catalogue", self.table([["Code", "Summary"], ["1", ""]]))
        content = self.fields(result["rows"][0]["subject"])["content"]
        self.assertEqual((content["name"], content.get("summary", ""), content["format"]), ("N", "", "CSV"))

    def test_changes_to_text_are_shown_before_signing(self):
        file = self.table([["Code", "Name", "Summary"], *([f"K{n}", "Main  roads", "a\n\n- b"] for n in range(3))])
        process, shown, answer = self.at_prompt("merchant", "catalogue", file)
        answer("y")
        self.assertRegex(shown, 'rows 2.*, column "Summary": Line breaks were replaced')
        self.assertIn("Line breaks were replaced", process.communicate()[0])
        reported = changes(self.load("merchant", "catalogue", file))
        self.assertLessEqual({(2, "summary", "line_breaks"), (2, "name", "spaces")}, reported)
        enter = "submit", "catalogue", "enter", "--name", " Roads ", "--code"
        self.assertIn("in --summary were", self.command("merchant", *enter, "S1", "--summary", "a\nb", as_json=False))
        self.assertNotIn("replaced", self.command("merchant", *enter, "S2", "--summary", "a b\n", as_json=False))

    def test_remedies_work_as_printed(self):
        link = "https://gateway.registry.example.org/services/api/v2/timetables/stations/{id}"
        file = self.table([["Title", "url"], ["Stations", link], ["Lines", link]])

        def refusal(*more):
            return self.load("vendor-b", "catalogue", file, *more, expected=REJECTED, as_json=False)

        self.assertRegex(refusal(), r'rows 2-3, column "url" \(landing_page\): .* contains the character "\{"')
        self.assertIn("--column code=Title", refusal())
        self.assertEqual(refusal("--column", "code=url").count("identifies more than one row"), 1)
        self.load("vendor-b", "catalogue", file, "--column", "code=Title,url=", "--check")
        result = self.load("vendor-b", "catalogue", file, "--column", "code=Title", "--fix", "links")
        self.assertEqual(self.fields(result["rows"][0]["subject"])["content"]["landing_page"], link[:-4] + "%7Bid%7D")

    def test_oversized_entry_can_be_shortened(self):
        items = ";".join(f"{n}{'x' * 100}" for n in range(70))
        file = self.table([["Code", "Name", "Summary", "Fields"], ["big", "n" * 301, "s" * 4001, items]])
        self.assertEqual(len(problems(self.load("buyer", "catalogue", file, expected=REJECTED))), 4)
        self.assertEqual([self.load("buyer", "catalogue", file, "--fix", "shorten")["sent"] for _ in range(2)], [1, 0])

    def test_several_sheets_require_a_choice(self):
        file = self.directory / "years.xlsx"
        write_workbook(file, {year: [["Code", "Name"], [int(year), f"Census {year}"]] for year in ("2010", "2020")})
        self.assertIn("--sheet", self.load("buyer", "catalogue", file, expected=REJECTED, as_json=False))
        self.assertEqual(self.load("buyer", "catalogue", file, "--sheet", "2020")["rows"][0]["label"], "Census 2020")

    @unittest.skipUnless(REAL_DATA.exists(), "the real catalogues are absent")
    def test_real_catalogues(self):
        for name, count in ("firstdata-china/sources.jsonl", 482), ("cftc-data-json/data.json", 7):
            copy = self.directory / "windows.json"
            copy.write_text((REAL_DATA / name).read_text(encoding="utf-8"), encoding="utf-16", newline="\r\n")
            for file, sent in (REAL_DATA / name, count), (copy, 0):
                result = self.load("provider", "catalogue", file, "--fix", "shorten,redact")
                self.assertEqual((result["sent"], result["counts"]["done"]), (sent, count))


class ProductionWithRules1(ImportChain):
    OPTIONS = "--rules", 1, "--profile", "production"

    def test_waits_for_the_notice_period(self):
        products = self.table([["Title", "Description", "Asset", "Price"], ["Speeds", "By road", "Roads", "5"]])
        for words in ("assets", self.asset_table(["Roads"], "source")), ("products", products, *AT_EXCHANGE):
            self.load("provider", *words)
            self.assertEqual(next_steps(self.load("registrar", *words, *OF_PROVIDER)), ["notice_period"])
            self.command("exchange-a", "clock", "advance", "--by", "10d")
            self.assertEqual(self.load("registrar", *words, *OF_PROVIDER)["sent"], 1)
        self.load("exchange-a", "sign", *self.load("provider", *words)["drafts"])
        self.assertEqual(self.load("provider", *words)["counts"]["done"], 1)
        self.assertEqual(problems(self.load("provider", "catalogue", products, expected=REJECTED)), {(2, "", "rules")})


unittest.main(verbosity=2)
