"""A chain on which there comes to be a subject of every kind, by the commands that its members use."""
import contextlib
import json
import os
import re
import subprocess
import tempfile
from pathlib import Path

PATIENCE = 120  # seconds; no verdict depends on how fast the machine is
circula = os.environ["CIRCULA_BINARY"]


class Market:
    aborts_on_rule_fault = True

    def __init__(self, directory):
        self.directory = directory
        self.net = directory / "net"
        self.files = 0

    def run(self, who, *words):
        """What the command prints with --json, run by a member in its own home."""
        return json.loads(self.text(who, *words, "--json").strip() or "{}")

    def run_unchecked(self, who, *words):
        variables = {"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "CIRCULA_HOME": str(self.directory / "home")}
        if self.aborts_on_rule_fault:
            variables["CIRCULA_ABORT_ON_RULE_FAULT"] = "1"
        if who:
            variables["CIRCULA_CTX"] = who
        return subprocess.run([circula, *map(str, words)], cwd=self.directory, env=variables,
                              capture_output=True, text=True, timeout=PATIENCE)

    def text(self, who, *words):
        done = self.run_unchecked(who, *words)
        assert done.returncode == 0, f"{who}: {words}: exit {done.returncode}\n{done.stdout}{done.stderr}"
        return done.stdout

    def file(self, content):
        self.files += 1
        path = self.directory / f"{self.files}.txt"
        path.write_text(content if isinstance(content, str) else json.dumps(content))
        return path

    def submit(self, who, *words):
        """The id of what the record has made."""
        return self.run(who, "submit", *words).get("id")

    def agree(self, parties, *words):
        """The first party creates a draft, and the others sign it in the approval inbox."""
        draft = self.directory / "draft.json"
        draft.unlink(missing_ok=True)
        self.run(parties[0], "draft", *words, "-o", draft)
        result = self.run(parties[0], "approval", "ask", draft, "--yes")
        for party in parties[1:]:
            result = self.run(party, "approval", "give", result["id"], "--yes")
        return result.get("id")

    def certify(self, what, *more, wait=None):
        self.submit("registrar", "certify", "notice", what)
        if wait:
            self.run("exchange-a", "clock", "advance", "--by", wait)
        self.submit("registrar", "certify", "issue", what, "--through", "2030-12-31", "--holders", "@provider=1000000",
                    *more)

    def fill(self):
        self.run("exchange-a", "rules", "upgrade", "--yes")
        asset, agreement = self.trade()
        self.assess(asset)
        self.share()
        self.operate()
        self.recall(*self.sell_personal_data())
        self.dispute(asset)
        self.clear()
        self.close_month(agreement)
        self.meter(asset)

    def meter(self, asset):
        """A month of calls, billed by the buyer's count and traced from the vendor's statement."""
        product = self.submit("provider", "product", "--title", "Arrivals", "--kind", "api", "--input", asset,
                              "--process", self.file("arrivals"))
        self.certify(product, wait="14d")  # dispute() has introduced a notice period
        payees = [{"party": "@provider", "share_ppm": 600_000}, {"party": "@vendor-b", "share_ppm": 400_000}]
        agreement = self.agree(["provider", "vendor-b"], "agreement", self.file({"register": {
            "version": 1, "product": product, "currency": "CNY",
            "terms": {"rounding": "largest_remainder", "steps": [{"split": {"payees": payees}}]}}}))
        listing = self.agree(["provider", "exchange-a"], "listing", "list", product, "--exchange", "@exchange-a",
                             "--agreement", agreement, "--tariff", self.file("up_to,price\n,0.02"), "--offer",
                             self.file("offer"))
        self.agree(["provider", "exchange-a"], "listing", "tariff", listing, "--tariff",
                   self.file("up_to,price\n,0.01"))
        if self.run("provider", "rules")["in_force"] >= 5:
            self.agree(["provider", "exchange-a"], "listing", "offer", listing, "--forum", "@arbitrator")
        order = self.submit("buyer", "order", "place", listing, "--budget", "40.01", "--purpose", "research",
                            "--through", "2029-12-31")
        self.submit("provider", "order", "accept", order)
        month = self.run("provider", "clock")["ledger_time"][:7]
        contract = self.agree(["provider", "buyer", "exchange-a"], "contract", "sign", order, "--acts", "query",
                              "--through", "2029-12-31", "--monthly", month, "--monthly", "2029-01", "--acceptance-days", 5,
                              "--forum", "@arbitrator", "--text", self.file("contract"))
        self.submit("buyer", "hold", "place", contract, "--through", "2029-05-31")
        self.submit("provider", "usage", "count", contract, "--units", 0)
        self.run("exchange-a", "clock", "advance", "--by", "31d")
        for side, units in ("provider", 1000), ("buyer", 990):
            self.submit(side, "usage", "count", contract, "--units", units, "--final", "--log", self.file(side))
        self.submit("exchange-a", "settle", contract, "--invoice", self.file("invoice"))
        [calls] = self.run("vendor-b", "statement", "--calls")["calls"]
        assert (calls["income_minor"], calls["bill"]["metered"]["units"]) == ("396", "990"), calls
        assert calls["tariff"]["tiers"] and calls["tariff_price_minor"] == calls["bill"]["amount_minor"], calls

    def assess(self, asset):
        report = ["--document", self.file("report")]
        self.submit("regulator", "attest", "credential", "@assessor", "--for", "valuation", *report)
        self.agree(["assessor", "provider"], "attest", "valuation", asset, "--client", "@provider", "--value",
                   "3000000.00", "--methods", "cost,income", *report)
        pledge = self.agree(["provider", "bank", "registrar"], "pledge", "open", asset, "--right", "O", "--ppm", "1000",
                            "--lender", "@bank", "--secures", "1000.00", "--due", "2030-12-01")
        self.submit("bank", "pledge", "release", pledge)

    def share(self):
        document = self.file("legal duty")
        for name in ("@department", "@tax-authority"):
            self.submit("regulator", "attest", "credential", name, "--for", "department", "--document", document)
        entry = self.submit("department", "catalogue", "enter", "--code", "CA-001", "--name", "Marriages", "--attribute",
                            "unconditional", "--modes", "api", "--grade", 3, "--personal", "personal")
        self.submit("regulator", "catalogue", "publish", entry)
        request = self.submit("tax-authority", "share", "request", entry, "--purposes", "benefits", "--basis", document,
                              "--scenario", "Eligibility checks", "--modes", "api", "--through", "2029-12-31")
        self.agree(["department", "regulator"], "share", "extend", request, "--working-days", 1, "--reason", "review")
        self.submit("department", "share", "grant", request)
        self.submit("department", "share", "provided", request)
        self.submit("regulator", "share", "end", request, "--reason", "no longer needed")
        self.submit("tax-authority", "attest", "use", request, "--year", 2026, "--document", self.file("log"))

    def trade(self):
        """From an asset to the money in the bank."""
        asset = self.submit("provider", "asset", "--title", "Bus GPS", "--content", self.file("gps"))
        self.certify(asset, "--national-no", "SJ3512026070042")
        product = self.submit("provider", "product", "--title", "Traffic index", "--kind", "index", "--input", asset,
                              "--process", self.file("process"))
        self.certify(product)
        steps = [{"percent": {"payee": "@exchange-a", "base": "gross", "rate_ppm": 20_000}},
                 {"split": {"payees": [{"party": "@provider", "share_ppm": 700_000},
                                       {"party": "@vendor-b", "share_ppm": 300_000}]}}]
        terms = {"rounding": "largest_remainder", "steps": steps}
        agreement = self.agree(["provider", "vendor-b", "exchange-a"], "agreement", self.file(
            {"register": {"version": 1, "product": product, "currency": "CNY", "terms": terms, "confidential": True}}))
        listing = self.agree(["provider", "exchange-a"], "listing", "list", product, "--exchange", "@exchange-a",
                             "--agreement", agreement, "--price", "10000.00", "--purposes", "research", "--offer",
                             self.file("offer"))
        self.agree(["provider", "exchange-a"], "listing", "describe", listing, "--description", "Speed by road")
        self.submit("buyer", "approval-policy", "set", "--rule", "contract:5000.00:cdo,finance")
        self.agree(["buyer", "broker"], "delegate", "grant", "@broker", "--types", "order", "--each", "10000.00",
                   "--total", "10000.00", "--products", product, "--through", "2029-12-31")
        order = self.submit("broker", "order", "place", listing, "--purpose", "research", "--through", "2029-12-31",
                            "--on-behalf", "@buyer")
        self.submit("provider", "order", "accept", order)
        contract = self.agree(["provider", "buyer", "exchange-a"], "contract", "sign", order, "--acts", "derive",
                              "--through", "2029-12-31", "--instalment", "10000.00@2028-12-31", "--acceptance-days", 5,
                              "--forum", "@arbitrator", "--text", self.file("contract"))
        self.submit("bank", "funds-in", "@buyer", "--exchange", "@exchange-a", "--amount", "20000.00", "--reference",
                    "T-1", "--value-date", "2020-01-01")
        self.perform(contract, "10000.00")
        self.arbitrate(contract)
        now = re.sub(r"\.\d+", "", self.run("provider", "clock")["ledger_time"])
        reported = self.agree(["provider", "buyer"], "contract", self.file({"report": {
            "seller": "@provider", "buyer": "@buyer", "product": product, "signed_at": now, "currency": "CNY",
            "total_minor": "100", "milestones": [{"n": 1, "amount_minor": "100", "trigger": "delivery"}],
            "agreement": agreement, "follows_versions": True, "text": {"suite": 1, "digest": "11" * 32}}}))
        self.run("buyer", "show", f"reported_version/{reported[:11]}")
        account = self.file("ICBC 4711")
        self.submit("vendor-b", "payout-account", "register", "--details", account, "--bank", "ICBC", "--last-four",
                    "4711", "--exchange", "@exchange-a")
        self.submit("bank", "payout-account", "confirm", "ICBC 4711", "--payee", "@vendor-b", "--details", account,
                    "--exchange", "@exchange-a")
        self.submit("vendor-b", "payout", "order", "--exchange", "@exchange-a", "--amount", "1.00", "--account",
                    "ICBC 4711")
        return asset, agreement

    def arbitrate(self, contract):
        """A frozen payee cannot return its part of a ruling's refund, and the buyer waives the claim."""
        paper = self.file("evidence")
        dispute = self.submit("buyer", "dispute", "open", contract, "--ground", "quality", "--price", "0.00",
                              "--evidence", paper)
        freeze = self.submit("regulator", "freeze", "@vendor-b", "--reason", "an inquiry", "--document", paper)
        self.submit("arbitrator", "dispute", "rule", dispute, "--price", "7500.00", "--document", paper)
        waiver = self.submit("buyer", "dispute", "waive", "@vendor-b", "--exchange", "@exchange-a", "--amount", "735.00")
        self.submit("regulator", "unfreeze", freeze, "--reason", "inquiry closed")
        statement = ["statement", "--account", "--kind", "due", "--exchange", "@exchange-a"]
        line = self.run("buyer", *statement)["lines"][-1]
        assert (line["counter"], line["amount_minor"]) == (f"waiver/{waiver}", "-73500"), line
        journal = self.directory / "waived.journal"
        self.text("buyer", *statement, "-o", journal)
        assert "expenses:waivers  735.00 CNY" in journal.read_text()

    def operate(self):
        """An operation with a resource and a revenue cap, which ends and is reported on."""
        document = ["--document", self.file("operation")]
        for member, activity in ("@department", "department"), ("@merchant", "operator"):
            self.submit("regulator", "attest", "credential", member, "--for", activity, *document)
        asset = self.submit("department", "asset", "--title", "Permits", "--class", "public",
                            "--content", self.file("permits"))
        self.submit("registrar", "certify", "notice", asset)
        self.submit("registrar", "certify", "issue", asset, "--through", "2030-12-31",
                    "--holders", "@department=1000000")
        both = ["department", "merchant"]
        operation = self.agree(both, "operation", "authorise", "@merchant", "--through", "2029-12-31",
                               "--purposes", "credit", *document)
        self.agree(both, "operation", "add", operation, asset)
        self.submit("regulator", "operation", "revenue-cap", operation, "--year", 2026, "--cost", "100.00",
                    "--yield-ppm", 17_400, "--margin-ppm", 60_000)
        self.submit("department", "operation", "end", operation, "--reason", "agreement terminated")
        self.submit("department", "attest", "year-report", operation, "--year", 2026, *document)
        self.run("merchant", "show", f"filing/{operation}/year_report/2026")
        self.submit("department", "attest", "revoke", "year-report", operation, "--year", 2026, "--reason", "error")

    def perform(self, contract, amount):
        self.submit("buyer", "hold", "place", contract, "--through", "2029-05-31")
        self.submit("provider", "delivery", "start", contract, "--provider-process", "out", "--consumer-process", "in")
        self.submit("provider", "delivery", "complete", contract, "--content", self.file("index"))
        self.submit("buyer", "acceptance", "accept", contract, "--score-ppm", 980_000)
        self.submit("exchange-a", "settle", contract, "--amount", amount, "--invoice", self.file("invoice"))

    def sell_personal_data(self):
        """From a personal asset to a settled sale abroad, following the tasks that the gates create."""
        def attestations_for(what):
            tasks = [task for subject in self.run("provider", "tasks", what)["subjects"] for task in subject["tasks"]]
            return [(task["action"], task["scope"]["subject"]) for task in tasks if "scope" in task]

        asset = self.submit("provider", "title", "apply", "--title", "Loans", "--personal", "personal", "--grade", 3,
                            "--content", self.file("loans"))
        assert attestations_for(asset) == [("attest_basis", asset)]
        self.submit("provider", "attest", "basis", asset, "--ground", "consent", "--persons", 60_000, "--purposes",
                    "credit", "--document", self.file("consents"))
        self.certify(asset)
        # The product inherits the grade and the level of personal information.
        product = self.submit("provider", "product", "--title", "Credit scores", "--kind", "dataset", "--input", asset,
                              "--process", self.file("scoring"))
        self.certify(product)
        steps = [{"split": {"payees": [{"party": "@provider", "share_ppm": 1_000_000}]}}]
        agreement = self.submit("provider", "agreement", self.file({"register": {
            "version": 1, "product": product, "currency": "CNY",
            "terms": {"rounding": "largest_remainder", "steps": steps}}}))
        listing = self.agree(["provider", "exchange-a"], "listing", "list", product, "--exchange", "@exchange-a",
                             "--agreement", agreement, "--price", "100.00", "--offer", self.file("offer"))
        self.agree(["buyer", "regulator"], "org", "update", "--region", "81")
        order = self.submit("buyer", "order", "place", listing, "--purpose", "credit", "--through", "2029-12-31")
        assert attestations_for(order) == [("attest_risk", product), ("attest_export", product)]
        self.submit("provider", "attest", "risk", product, "--recipient", "@buyer", "--document", self.file("risk"))
        self.submit("provider", "attest", "export", product, "--recipient", "@buyer", "--route", "exempt", "--persons",
                    60_000, "--document", self.file("filing"))
        self.submit("provider", "order", "accept", order)
        # The buyer can draft and sign although it cannot read the basis.
        contract = self.agree(["buyer", "provider", "exchange-a"], "contract", "sign", order, "--acts", "query",
                              "--through", "2029-12-31", "--instalment", "100.00@2028-12-31", "--acceptance-days", 5,
                              "--forum", "@arbitrator", "--text", self.file("contract"))
        self.perform(contract, "100.00")
        return asset, contract

    def recall(self, asset, contract):
        """The buyer erases after a withdrawal but ignores a recall. The regulator seizes shares and money."""
        document = ["--document", self.file("order")]
        self.submit("provider", "attest", "basis", asset, "--ground", "consent", "--persons", 59_999, "--withdrawn", 1,
                    "--purposes", "credit", "--document", self.file("remaining consents"))
        self.submit("buyer", "attest", "erasure", contract, "--after", asset, *document)
        self.run("regulator", "draft", "attest", "revoke", "erasure", contract, "--after", asset, "--reason", "partial")
        order = self.submit("regulator", "recall", asset, "--with-products", "--reason", "unlawful source", *document)
        duties = self.run("regulator", "overdue", asset)["duties"]
        assert [(duty["occasion"], duty["status"]) for duty in duties] == [(order, "open"), (asset, "done")], duties
        assert self.run("regulator", "overdue")["duties"] == []
        assert re.search(r'@buyer .*"Credit scores".*Not done yet', self.text("regulator", "overdue", order), re.S)

        parties = ["--from", "@provider", "--to", "@broker", *document]
        self.agree(["regulator", "broker"], "seize", order, "--right", "O", *parties)
        assert '"step": "seized"' in json.dumps(self.run("buyer", "history", asset, "--right", "O"))
        freeze = self.submit("regulator", "freeze", "@provider", "--reason", "unlawful gains", *document)
        seizure = self.agree(["regulator", "broker"], "seize", freeze, "--amount", "100.00", "--exchange",
                             "@exchange-a", *parties)
        self.submit("regulator", "unfreeze", freeze, "--reason", "gains seized")
        line = self.run("provider", "statement", "--account", "--exchange", "@exchange-a")["lines"][-1]
        assert (line["counter"], line["amount_minor"]) == (f"seizure/{seizure}", "-10000"), line
        journal = self.directory / "seized.journal"
        self.text("provider", "statement", "--account", "--exchange", "@exchange-a", "-o", journal)
        assert "equity:seizures  100.00 CNY" in journal.read_text()

    def dispute(self, asset):
        """What is asked, lent, objected to, stopped and decided."""
        self.agree(["provider", "vendor-b"], "licence", "grant", asset, "--licensee", "@vendor-b", "--acts", "derive",
                   "--purposes", "research", "--through", "2029-12-31", "--royalty-ppm", 50_000)
        self.submit("vendor-b", "product", "--title", "Delay index", "--kind", "index", "--input", asset, "--process",
                    self.file("process"))
        self.agree(["provider", "vendor-b"], "transfer", asset, "--to", "@vendor-b", "--right", "O", "--ppm", 250_000)
        self.submit("merchant", "objection", "open", asset, "--ground", "ownership", "--note", "it is ours")
        self.submit("regulator", "freeze", "@merchant", "--reason", "an inquiry", "--document", self.file("order"))
        order = self.submit("regulator", "freeze", asset, "--reason", "an inquiry", "--document", self.file("order"))
        self.submit("regulator", "unfreeze", order, "--reason", "inquiry closed")
        self.submit("exchange-a", "node", "remove", 2)
        proposal = self.directory / "parameter.json"
        self.run("exchange-a", "decide", "parameter", "notice", 7, "-o", proposal)
        self.run("exchange-a", "sign", proposal, "--yes")
        self.submit("exchange-a", proposal)

    def clear(self):
        """A second exchange is admitted, and is paid for a move."""
        oid, home = "91350100M000100Y43", ["--home", self.net / "homes/harbour"]
        settings = json.loads((self.net / "homes/bank/settings.json").read_text())
        self.run("", "org", "init", "--name", "harbour", "--oid", oid, "--kind", "exchange", *home)
        self.run("", "context", "set", "--node", settings["url"], "--chain", settings["chain_id"], "--trust",
                 "../../policy.txt", "--clock", "scripted", *home)
        join = ["draft", "clearing", "join", "--limit", "500.00"]
        for number, (parties, words) in enumerate([
                (["exchange-a"], ["decide", "admit", home[1] / "member.json"]),
                (["exchange-a", "bank"], ["decide", "bank", oid, "CNY", "bank"]),
                (["harbour", "bank"], join), (["exchange-a", "bank"], join)]):
            draft = self.directory / f"clearing-{number}.json"
            self.run("", *words, "-o", draft, "--home", self.net / "homes" / parties[0])
            for party in parties:
                self.run("", "sign", draft, "--yes", "--home", self.net / "homes" / party)
            self.run("", "submit", draft, "--home", self.net / "homes" / parties[0])
        self.submit("buyer", "clearing", "move", "--from", "@exchange-a", "--to", oid, "--amount", "5.00")
        journal = self.directory / "moved.journal"
        self.text("buyer", "statement", "--account", "--exchange", "@exchange-a", "-o", journal)
        assert "assets:moves between exchanges  5.00 CNY" in journal.read_text()
        self.submit("bank", "clearing", "paid", self.submit("exchange-a", "clearing", "cut"), "--reference", "C-1")
        venues = self.run("auditor", "market")["venues"]
        assert venues[f"{oid}/CNY"]["clearing_minor"] == "-500", venues
        assert all(venue["bank_minor"] == venue["claimed_minor"] for venue in venues.values()), venues

    def close_month(self, agreement):
        self.run("exchange-a", "clock", "advance", "--by", "40d")
        self.submit("provider", "close", agreement, "--from", "2026-05-01", "--through", "2026-05-31")


    def plan_rules(self, number):
        """The plan for the next rules, signed by all who must agree."""
        plan = self.directory / "rules.json"
        while True:  # a node counts once it has said what program it runs
            plan.unlink(missing_ok=True)
            if not self.run("exchange-a", "rules", "plan", number, "-o", plan)["not_ready"]:
                break
        for officer in "exchange-a", "regulator":
            self.run(officer, "sign", plan, "--yes")
        return json.loads(plan.read_text())


@contextlib.contextmanager
def empty_market():
    """A voter and a learner, with rules 1 and a clock that records move."""
    scratch = Path(circula).parent.parent / "scratch"
    scratch.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(dir=scratch, prefix="market-") as name:
        market = Market(Path(name))
        market.run("", "up", "--dir", market.net, "--voters", 1, "--learners", 1, "--rules", 1, "--clock", "scripted",
                   "--time", "2026-04-28T08:00:00+08:00")
        try:
            # The regulator's learner can lag behind a record that another member has just submitted.
            voter = re.search(r"http://[\d.:]+", market.text("exchange-a", "context", "show"))[0]
            market.run("regulator", "context", "set", "--node", voter)
            yield market
        finally:
            market.run("", "down", "--dir", market.net)
