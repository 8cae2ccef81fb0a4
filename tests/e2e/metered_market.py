"""A market in March 2026 in which the provider sells an API by the call."""
import contextlib
import tempfile
from pathlib import Path

from whole_market import Market, circula

SIDES = ["provider", "buyer", "exchange-a"]
EXCHANGE = "--exchange", "@exchange-a"


class MeteredMarket(Market):
    def list_api(self):
        """10 calls are free, those up to 100 cost 0.07, and the rest 0.005. The vendor receives 30%."""
        asset = self.submit("provider", "asset", "--title", "Stations", "--content", self.file("readings"))
        self.certify(asset)
        product = self.submit(
            "provider",
            "product",
            "--title",
            "Weather",
            "--kind",
            "api",
            "--input",
            asset,
            "--process",
            self.file("process"),
        )
        self.certify(product)
        payees = [{"party": "@provider", "share_ppm": 700_000}, {"party": "@vendor-b", "share_ppm": 300_000}]
        terms = {"rounding": "largest_remainder", "steps": [{"split": {"payees": payees}}]}
        body = {"register": {"version": 1, "product": product, "currency": "CNY", "terms": terms}}
        agreement = self.agree(["provider", "vendor-b"], "agreement", self.file(body))
        offer = "--tariff", self.file("up_to,price\n10,0\n100,0.07\n,0.005"), "--offer", self.file("offer")
        return self.agree(
            ["provider", "exchange-a"], "listing", "list", product, *EXCHANGE, "--agreement", agreement, *offer
        )

    def deposit(self, amount):
        words = f"funds-in @buyer --amount {amount} --reference T-1 --value-date 2026-03-01"
        self.submit("bank", *words.split(), *EXCHANGE)

    def deal_steps(self):
        """The signers and the command of each record, and whether it creates the object that the next one names."""
        terms = "--acts query --through 2026-12-31 --monthly 2026-03 --acceptance-days 5 --forum @arbitrator"
        return [
            (["buyer"], "order place {} --budget 20.00 --purpose research --through 2026-03-31", True),
            (["provider"], "order accept {}", False),
            (SIDES, f"contract sign {{}} {terms} --text {self.file('contract').name}", True),
            (["buyer"], "hold place {} --through 2026-06-30", False),
        ]

    def funded_contract(self, listing):
        subject = listing
        for signers, command, creates in self.deal_steps():
            words = command.format(subject).split()
            made = self.agree(signers, *words) if signers[1:] else self.submit(signers[0], *words)
            subject = made if creates else subject
        return subject

    def end_month(self):
        self.run("exchange-a", "clock", "advance", "--by", "30d")


@contextlib.contextmanager
def metered_market(voters):
    scratch = Path(circula).parent.parent / "scratch"
    scratch.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(dir=scratch, prefix="metered-") as name:
        market = MeteredMarket(Path(name))
        options = f"--voters {voters} --learners 0 --clock scripted --time 2026-03-02T08:00:00+08:00"
        market.run("", "up", "--dir", market.net, *options.split())
        try:
            yield market
        finally:
            market.run("", "down", "--dir", market.net)
