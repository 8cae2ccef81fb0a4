#!/usr/bin/env python3
"""A bank imports its statement as exported: deposits by the payer's name, and payouts by their transfer references."""
import unittest
from pathlib import Path

from api_client import Client, KeyFile
from import_chain import AT_EXCHANGE, REJECTED, ImportChain, changes, next_steps, problems

HEADINGS = ["交易日期", "流水号", "借方金额", "贷方金额", "对方户名", "摘要", "附言"]
Line = list[str]


def credit(reference: str, amount: str, payer: str, remark: str = "", summary: str = "转账") -> Line:
    return ["2026-06-01", reference, "", amount, payer, summary, remark]


def debit(reference: str, amount: str, remark: str) -> Line:
    return ["2026-06-01", reference, amount, "", "Payee", "提现", remark]


def causes(result: dict) -> dict[int, tuple[str, str]]:
    return {row["row"]: (one["cause"], one["detail"]) for row in result["rows"] for one in row["problems"]}


class Statements(ImportChain):
    def imported(self, *lines: Line, expected: int = 0) -> dict:
        return self.load("bank", "deposits", self.table([HEADINGS, *lines]), *AT_EXCHANGE, expected=expected)

    def oid(self, member: str) -> str:
        return self.settings(member)["oid"]

    def rename(self, member: str, name: str) -> None:
        self.command(member, "submit", "org", "update", "--name", name)

    def private(self, subject: str) -> dict:
        return Client(self.port, KeyFile(self.home("bank") / "keys/officer.pem")).json(f"/v1/subjects/{subject}")

    def payout(self, amount: str) -> tuple[str, str]:
        """Returns the subject and the transfer reference."""
        words = "--exchange", "@exchange-a", "--amount", amount, "--account", "ICBC 4711"
        subject = "payout/" + self.command("provider", "submit", "payout", "order", *words)["id"]
        return subject, self.private(subject)["transfer_reference"]

    def status(self, subject: str) -> str:
        return self.private(subject)["fields"]["status"]


class Payers(Statements):
    def reviewed(self, draft: str) -> str:
        process, shown, answer = self.at_prompt("second", "sign", draft)
        answer("n")
        process.communicate()
        return shown

    def test_only_an_exact_and_unshared_name_identifies_a_member(self) -> None:
        name, buyer = "海岚数据（厦门）有限公司", self.oid("buyer")
        self.rename("buyer", name)
        exact = credit("N1", "10.00", "海岚数据(厦门)有限公司")
        result = self.imported(exact)
        self.assertEqual(self.private(result["rows"][0]["subject"])["fields"]["oid"], buyer)

        own = self.fields(f"org/{self.oid('exchange-a')}")["profile"]["name"]
        payers = name + "思明分公司", "海岚数据（厦", "山岚数据（厦门）有限公司", own, ""
        result = self.imported(*(credit(f"S{at}", "1.00", one) for at, one in enumerate(payers)), expected=REJECTED)
        similar = "similar_payer", buyer
        self.assertEqual(
            causes(result),
            {2: similar, 3: similar, 4: ("", ""), 5: ("similar_payer", self.oid("exchange-a")), 6: ("no_payer", "")},
        )

        self.rename("buyer", "海岚智能有限公司")
        self.assertEqual(causes(self.imported(credit("N2", "2.00", name), expected=REJECTED)), {2: similar})
        self.rename("merchant", name)
        shared = causes(self.imported(credit("N2", "2.00", name), expected=REJECTED))
        self.assertEqual(shared, {2: ("shared_name", ", ".join(sorted([buyer, self.oid("merchant")])))})
        self.assertEqual(self.imported(exact)["counts"]["done"], 1)
        self.assertIn("reference_used", str(problems(self.imported(credit("N1", "11.00", name), expected=REJECTED))))

    def test_both_signers_see_the_statement_lines(self) -> None:
        self.rename("vendor-b", "Ridge Analytics Ltd")
        self.command("bank", "key", "move", "finance-2", self.home("second"))
        line = credit("BIG-1", "2000000.00", "RIDGE ANALYTICS LTD")
        shown_line = r"@?vendor-b.*RIDGE ANALYTICS LTD +2,000,000\.00 CNY +2026-06-01 +BIG-1"
        process, shown, answer = self.at_prompt("bank", "deposits", self.table([HEADINGS, line]), *AT_EXCHANGE)
        self.assertRegex(shown, shown_line)
        answer("y")
        process.communicate()
        (draft,) = self.imported(line)["drafts"]
        self.assertRegex(self.reviewed(draft), shown_line)
        lines = Path(draft + ".lines")
        lines.write_text(lines.read_text().replace("BIG-1", "BIG-2"))
        self.assertRegex(self.reviewed(draft), r"\? +2,000,000\.00 CNY +2026-06-01 +\?")


class Payouts(Statements):
    def test_one_statement_records_every_result_and_reconciles(self) -> None:
        name = self.fields(f"org/{self.oid('provider')}")["profile"]["name"]
        lines = [credit("D1", "1000.00", name, "PO2026060100000001")]
        self.assertEqual(changes(self.imported(*lines)), {(2, "", "no_payout")})
        (paid, one), (bounced, two), (late, three), (same, four) = map(self.payout, ["10", "20", "30", "40"])

        early = self.imported(credit("R2", "20.00", name, two))
        self.assertEqual((early["sent"], next_steps(early)), (0, ["unpaid"]))
        wrong = debit("P1", "10.01", one), debit("P5", "30.00", f"{one} {two}"), debit("P6", "1.00", "PO" + "1" * 16)
        self.assertEqual(
            problems(self.imported(*wrong, credit("R2", "19.00", name, two), expected=REJECTED)),
            {(2, "amount", "payout_amount"), (3, "", "several_payouts"), (4, "", "unknown_payout")}
            | {(5, "amount", "payout_amount")},
        )

        lines += [
            credit("R2", "20.00", name, f"户名不符，入账失败 {two}", "退汇"),
            debit("P1", "10.00", f"货款{one.lower()}"),
            debit("P2", "20.00", two),
            debit("P3", "30.00", three),
            debit("P4", "40.00", four),
            credit("P4", "40.00", name, four),
        ]
        self.assertEqual(self.imported(*lines)["sent"], 6)
        self.assertEqual(list(map(self.status, (paid, bounced, late, same))), ["paid", "returned", "paid", "returned"])
        lines.append(credit("R3", "30.00", name, three))
        self.assertEqual((self.imported(lines[-1])["sent"], self.status(late)), (1, "returned"))
        again = self.imported(*lines)
        self.assertEqual((again["sent"], again["counts"]["done"], again["skipped_rows"]), (0, 8, {}))
        account = f"account/avail/{self.oid('provider')}@{self.oid('exchange-a')}/CNY"
        self.assertEqual(self.private(account)["fields"]["balance_minor"], "99000")

        twice = self.imported(debit("P7", "10.00", one), expected=REJECTED)
        self.assertEqual(problems(twice), {(2, "reference", "payout_ended")})
        report = self.command("exchange-a", "reconcile", self.table([HEADINGS, *lines]))
        self.assertEqual(report["differences"], [])


if __name__ == "__main__":
    unittest.main()
