"""Two folders that grow every night and are sold by subscription: one on the seller's connector, and one hosted."""
from datetime import datetime, timedelta
from pathlib import Path

import clock
from books import MONTH_PRICE_MINOR
from clock import wait_until
from folder_market import Tree, read_tree
from market import Market, yuan
from parties import Party
from portal_market import Key
from services import Connector

MONTHS = 4  # the snapshot, and 3 periods
CURE = timedelta(days=10)


class DailyFolder:
    """The buyer never accepts a period, and the seller signs only its offer and the settlements."""

    def __init__(self, market: Market, seller: Party, buyer: Party, connector: Connector, home: Path | None) -> None:
        self.market, self.seller, self.buyer, self.connector, self.home = market, seller, buyer, connector, home
        self.product, self.source, self.copy = market.folder_products[seller], seller.new_path(""), buyer.new_path("")
        self.source.mkdir()
        self.readable: Tree = {}
        self.ends: list[datetime] = []  # of each period
        self.paid_until: datetime | None = None
        self.renewal = ""

    def subscribe(self) -> None:
        market = self.market
        self.listing = listing = market.list_product(self.seller, self.product, "--price", yuan(MONTH_PRICE_MINOR))
        market.make_offer(self.seller, listing)
        purchase = self.buyer.run(f"buy {listing} --purpose research --months {MONTHS} -o", self.copy)
        market.books.expect("the snapshot arrives with the purchase", read_tree(self.copy), self.readable)
        self.contract = purchase["contract"]
        self.book(self.contract, MONTHS)
        periods = market.chain.fields(f"contract/{self.contract}")["milestones"][1:]
        self.ends = [datetime.fromtimestamp(int(period["due_s"]), clock.CHINA) - CURE for period in periods]
        self.paid_until = self.ends[-1]
        self.catch_up()

    def book(self, contract: str, months: int) -> None:
        books = self.market.books
        books.buyers[contract], books.sellers[contract] = self.buyer.oid, self.seller.oid
        books.subscribed |= {(contract, n) for n in range(1, months + 1)}

    def renew_if_reminded(self) -> None:
        """For one month, which outlasts the test."""
        if self.contract not in self.buyer.subjects_of_task("renew"):
            return
        self.market.books.tasks.add((self.buyer.mailbox, f"tasks/{self.contract}/renew"))
        self.market.await_mail()
        self.renewal = self.buyer.run(f"buy {self.listing} --purpose research --months 1 --again")["contract"]
        self.book(self.renewal, 1)
        self.paid_until = datetime.max.replace(tzinfo=clock.CHINA)

    def cancel_in_second_period(self) -> None:
        if len(self.ends) == MONTHS - 1 and clock.now() > self.ends[0] + CURE:
            self.buyer.submit(f"contract terminate {self.contract}")
            self.market.books.subscribed.remove((self.contract, MONTHS))
            self.ends.pop()
            self.paid_until = self.ends[-1]

    def is_up_to_date(self) -> bool:
        """After the end, the command fails, unless it still has a revision to fetch."""
        done = self.buyer.attempt(f"download {self.contract} -o", self.copy)
        has_ended = self.paid_until is not None and clock.now() >= self.paid_until
        is_expected = "E_LICENCE_INACTIVE" in done.stdout + done.stderr if has_ended else done.returncode == 0
        return is_expected and read_tree(self.copy) == self.readable

    def export(self, *options: str) -> None:
        """Adds the day's file, replaces another, and keeps the last 30 days."""
        for name in clock.day(), "latest":
            (self.source / f"{name}.csv").write_text(f"trips of {clock.day()}\n")
        (self.source / f"{clock.day(-30)}.csv").unlink(missing_ok=True)
        self.connector.publish(self.source, self.product, self.home, *options)
        if not self.paid_until or clock.now() < self.paid_until:
            self.readable = read_tree(self.source)

    def catch_up(self) -> None:
        """The buyer updates its copy, and the seller settles the milestones that silence has accepted."""
        market, now = self.market, clock.now()
        for n in range(1, 2 + sum(end <= now for end in self.ends)):
            wait_until(
                f"the connector completes milestone {n} of {self.contract}",
                lambda: market.status(self.contract, n) not in ("funded", "delivering"),
            )
        wait_until(f"the subscriber of {self.contract} has its newest revision", self.is_up_to_date)
        for contract in filter(None, (self.contract, self.renewal)):
            for n, one in enumerate(market.chain.fields(f"contract/{contract}")["milestones"], 1):
                if one["status"] in ("delivered", "accepted") and int(one["accept_until_s"]) < now.timestamp():
                    settling = f"settle {contract} --milestone {n} --amount {yuan(MONTH_PRICE_MINOR)} --invoice"
                    self.seller.submit(settling, self.seller.file())

    def check(self) -> None:
        verified = self.buyer.run("verify", self.copy)
        # A renewal's last weeks have no delivery that could record them.
        self.market.books.expect(f"{self.contract} is recorded to its end", verified["recorded"], not self.renewal)


class Folders:
    def __init__(self, market: Market) -> None:
        chain, (seller, studio) = market.chain, market.folder_products
        self.chain, self.host = chain, market.hosting
        own = DailyFolder(market, seller, market.buyers[0], market.connector, None)
        hosted = DailyFolder(market, studio, market.buyers[1], self.host, studio.home)
        self.all = own, hosted
        limits = f"--each 1000.00 --total 1000.00 --through {clock.day(365)} --products {hosted.product}"
        chain.exchange.approve(
            studio.request_signatures(f"delegate grant {chain.exchange.oid} --types delivery {limits}")
        )
        nightly = studio.create_service_home(chain.machine.directory / "nightly")
        own.export()
        hosted.export("--publisher", Key(nightly / "keys/nightly.pem").public)
        hosted.home = nightly
        for folder in self.all:
            folder.subscribe()

    def pass_nights(self, until: datetime) -> None:
        """Both sellers publish at 03:00."""
        for days in range((until.date() - clock.now().date()).days, -1, -1):
            if (night := until.replace(hour=3) - timedelta(days)) > clock.now():
                self.chain.pass_time(night)
                for folder in self.all:
                    folder.export()

    def catch_up(self) -> None:
        for folder in self.all:
            folder.catch_up()
        own, hosted = self.all
        own.renew_if_reminded()
        hosted.cancel_in_second_period()
        wait_until("the host lists no problem", lambda: not self.host.problems())
        self.host.await_ready(self.host.url)

    def check(self) -> None:
        own, hosted = self.all
        own.market.books.expect("renewed, cancelled", (bool(own.renewal), len(hosted.ends)), (True, MONTHS - 2))
        for folder in self.all:
            folder.check()
