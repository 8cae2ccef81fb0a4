"""The members' ordinary business: a seller lists a file and a metered API, and two buyers keep buying."""
import json
import os
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path
from typing import Any

import clock
from books import CALL_PRICE_MINOR, FILE_PRICE_MINOR, MONTHLY_BUDGET_MINOR, VENDOR_PERCENT, Books
from clock import wait_until
from consortium import Consortium
from network import ask, json_of
from parties import Party
from services import Feed, Gateway, HostingConnector, Portal, SellersConnector

NOTICE_PERIOD = timedelta(days=8)
CONNECTORS_ACTIONS = {"deliver", "finish", "start_metering", "final_count"}  # they can end before the portal sees them


def yuan(minor: int) -> str:
    return f"{minor // 100}.{minor % 100:02}"


@dataclass
class Subscription:
    buyer: Party
    contract: str
    key: str


class Market:
    def __init__(self, chain: Consortium, books: Books, months: list[str], sells_folders: bool) -> None:
        """Takes two notice periods. The API is sold for `months`."""
        self.chain, self.books, self.months, self.exchange = chain, books, months, chain.exchange
        self.feed, self.portal, self.hosting = Feed(chain), Portal(chain), HostingConnector(chain)
        self.portal.mail.received = books.receive
        self.seller, self.vendor = chain.admit("seller", "provider"), chain.admit("vendor", "provider")
        self.assessor = chain.admit("assessor", "assessor")
        self.buyers = [chain.admit(name, "buyer") for name in ("harbour", "freight")]
        self.recipients = [self.seller, self.vendor, self.exchange, *self.buyers]
        for party in self.recipients:
            self.portal.subscribe(party)
        for buyer in self.buyers:
            chain.deposit(buyer, "100000.00")
            books.deposits_minor[buyer.oid] += 100_000_00

        self.data = self.seller.file(os.urandom(100_000).hex())
        folder_sellers = [self.seller, chain.admit("studio", "provider")] if sells_folders else []
        file, api, *folders = self.register_products(folder_sellers)
        self.folder_products = dict(zip(folder_sellers, folders))
        self.gateway = Gateway(chain.machine, api)
        self.connector = SellersConnector(chain, self.seller, self.gateway.connector_settings(api))
        self.connector.publish(self.data, file)
        self.file_listing = self.list_product(self.seller, file, "--price", yuan(FILE_PRICE_MINOR))
        tariff = self.seller.file(f"up_to,price\n,{yuan(CALL_PRICE_MINOR)}")
        api_listing = self.list_product(self.seller, api, "--tariff", tariff)
        self.make_offer(self.seller, api_listing)
        self.subscriptions = [self.buy_api(self.buyers[0], api_listing), self.subscribe(self.buyers[1], api_listing)]
        self.purchases: list[Iterator[None]] = []
        self.orders = 0
        self.uncounted: set[tuple[str, int]] = set()  # the months whose logs were lost
        for _ in range(3):  # from now on, each round includes a payment
            self.advance_purchases()
        self.await_running_totals()

    def register_products(self, folder_sellers: list[Party]) -> list[str]:
        regulator, seller = self.chain.regulator, self.seller
        regulator.submit(f"attest credential {self.assessor.oid} --for compliance --document", regulator.file())
        sources = {party: party.file() for party in folder_sellers} | {seller: self.data}
        assets = {party: party.submit("asset --title Sensors --content", data) for party, data in sources.items()}
        self.certify({asset: party for party, asset in assets.items()})
        wanted = [(seller, f"Traffic-{kind} --kind {kind}") for kind in ("dataset", "api")]
        wanted += [(party, f"Trips-{party.name} --kind dataset --unit month") for party in folder_sellers]
        products = {
            party.submit(f"product --title {details} --input {assets[party]} --process", party.file()): party
            for party, details in wanted
        }
        self.certify(products)
        return list(products)

    def certify(self, holders: dict[str, Party]) -> None:
        for title in holders:
            self.chain.registrar.submit(f"certify notice {title}")
        self.chain.pass_time(clock.now() + NOTICE_PERIOD)
        for title, holder in holders.items():
            terms = f"--through {clock.day(1000)} --holders {holder.oid}=1000000"
            self.chain.registrar.submit(f"certify issue {title} {terms}")

    def list_product(self, seller: Party, product: str, *price: object) -> str:
        assessor = self.assessor
        seller.approve(assessor.request_signatures(f"attest compliance {product} --document", assessor.file()))
        shares = (seller, 100 - VENDOR_PERCENT), (self.vendor, VENDOR_PERCENT)
        payees = [{"party": party.oid, "share_ppm": percent * 10_000} for party, percent in shares]
        terms = {"rounding": "largest_remainder", "steps": [{"split": {"payees": payees}}]}
        body = {"register": {"version": 1, "product": product, "currency": "CNY", "terms": terms}}
        agreement = self.vendor.approve(seller.request_signatures("agreement", seller.file(json.dumps(body))))
        listing = f"listing list {product} --exchange {self.exchange.oid} --agreement {agreement} --offer"
        return self.exchange.approve(seller.request_signatures(listing, seller.file(), *price))

    def make_offer(self, seller: Party, listing: str) -> None:
        self.exchange.approve(seller.request_signatures(f"listing offer {listing} --forum {self.chain.arbitrator.oid}"))

    def order(self, buyer: Party, listing: str, options: str = "") -> str:
        return buyer.submit(f"order place {listing} --purpose research --through {clock.day(30)} --again {options}")

    def offer_contract(self, order: str, milestones: str) -> str:
        self.seller.submit(f"order accept {order}")
        terms = f"--acts download,query --through {clock.day(365)} --acceptance-days 5 {milestones} --expires-in 7d"
        words = f"contract sign {order} {terms} --forum {self.chain.arbitrator.oid} --text"
        return self.seller.request_signatures(words, self.seller.file())

    def sign_contract(self, buyer: Party, request: str) -> str:
        buyer.approve(request)
        contract = self.exchange.approve(request)
        self.books.buyers[contract] = buyer.oid
        return contract

    def fund(self, buyer: Party, contract: str, milestone: int = 1) -> None:
        buyer.submit(f"hold place {contract} --milestone {milestone} --through {clock.day(300)}")

    def status(self, contract: str, milestone: int = 1) -> str:
        return self.chain.fields(f"contract/{contract}")["milestones"][milestone - 1]["status"]

    def buy_api(self, buyer: Party, listing: str) -> Subscription:
        budget = (
            f"--budget {yuan(MONTHLY_BUDGET_MINOR * len(self.months))} --monthly {self.months[0]}..{self.months[-1]}"
        )
        purchase = buyer.run(f"buy {listing} --purpose research {budget}")
        contract = purchase["contract"]
        self.books.buyers[contract] = buyer.oid
        key = purchase["token"]["token"]
        wait_until("the purchase's key works", lambda: ask(f"{self.connector.url}/v1/access", key).outcome == "200")
        return Subscription(buyer, contract, buyer.run(f"token {contract} --lifetime 180d")["token"])

    def subscribe(self, buyer: Party, listing: str) -> Subscription:
        order = self.order(buyer, listing, f"--budget {yuan(MONTHLY_BUDGET_MINOR * len(self.months))}")
        request = self.offer_contract(order, f"--monthly {self.months[0]}..{self.months[-1]}")
        contract = self.sign_contract(buyer, request)
        for milestone in range(1, len(self.months) + 1):
            self.fund(buyer, contract, milestone)
        return Subscription(buyer, contract, buyer.run(f"token {contract} --lifetime 180d")["token"])

    def purchase(self, buyer: Party, contract_options: str = "") -> Iterator[None]:
        """Each step takes a round, so that its task stays open until the portal has announced it."""
        order = self.order(buyer, self.file_listing)
        yield
        request = self.offer_contract(
            order, f"--instalment {yuan(FILE_PRICE_MINOR)}@{clock.day(30)} {contract_options}"
        )
        yield
        contract = self.sign_contract(buyer, request)
        yield
        self.fund(buyer, contract)
        self.books.paid.add(contract)
        while contract not in self.books.received:
            yield
        buyer.submit(f"acceptance accept {contract} --score-ppm 1000000")
        yield
        self.exchange.submit(f"settle {contract} --amount {yuan(FILE_PRICE_MINOR)} --invoice", self.exchange.file())

    def advance_purchases(self, places_order: bool = True) -> None:
        if places_order:
            self.orders += 1
            self.purchases.append(self.purchase(self.buyers[self.orders % 2]))
        self.purchases = [purchase for purchase in self.purchases if next(purchase, "ended") is None]

    def download(self) -> None:
        """One buyer uses the command, and the other a link."""
        for contract in self.books.paid - self.books.received:
            wait_until(f"the connector delivers {contract}", lambda: self.status(contract) == "delivered")
            first, second = self.buyers
            if self.books.buyers[contract] == first.oid:
                content = Path(first.run(f"download {contract} -o", first.new_path(".txt"))["file"]).read_bytes()
            else:
                content = ask(second.run(f"token {contract} --link")["link"]).body
            assert content == self.data.read_bytes(), content[:500]
            self.books.received.add(contract)

    def milestone(self) -> int:
        """The number of the current month in the subscriptions."""
        return self.months.index(clock.month()) + 1

    def call(self, subscription: Subscription, count: int) -> Counter[str]:
        """Returns the outcomes. The API itself fails every tenth call with 500."""
        outcomes = Counter(ask(f"{self.gateway.url}/flaky", subscription.key).outcome for _ in range(count))
        self.books.calls += Counter({(subscription.contract, self.milestone()): outcomes["200"]})
        ask(self.gateway.url)  # nginx has one worker, which logs the last call before it refuses this one
        self.gateway.date_logs()
        return outcomes

    def use_api(self) -> None:
        for subscription, count in zip(self.subscriptions, (13, 7)):
            outcomes = self.call(subscription, count)
            self.books.expect("refusals of paid calls", outcomes.keys() - {"200", "500"}, set())

    def seller_count(self, contract: str, milestone: int) -> Any:
        return self.chain.fields(f"usage/{contract}/{milestone}")["seller_count"]

    def await_running_totals(self) -> None:
        for month in {(one.contract, self.milestone()) for one in self.subscriptions} - self.uncounted:
            wait_until(f"the connector starts to meter {month}", lambda: self.status(*month) == "delivering")
            calls = self.books.calls[month]
            wait_until(f"{month} has a total of {calls}", lambda: int(self.seller_count(*month)["units"]) == calls)

    def pass_hour(self) -> None:
        clock.advance(hours=1)
        self.await_running_totals()

    def share_document(self) -> None:
        content, salt, reader = os.urandom(20_000), os.urandom(32).hex(), self.buyers[0]
        self.books.secrets.add(salt)
        headers = {"Circula-File-Name": "terms.pdf", "Circula-Salt": salt}
        stored = self.portal.ask(self.seller, f"/v1/documents?for={reader.oid}", content, **headers)
        reply = self.portal.ask(reader, f"/v1/documents/{json_of(stored)['digest']}")
        assert reply.body == content, reply.body[:500]

    def note_tasks(self) -> None:
        """Call it only while the connector has nothing to do, or a task could end before the portal sees it."""
        mailboxes = {party.oid: party.mailbox for party in self.recipients}
        for subject in self.chain.subjects("/v1/tasks?limit=1000"):
            for task in subject["tasks"]:
                if task.get("upcoming") or task.get("optional") and "due" not in task:
                    continue
                link = f"tasks/{subject['id']}/{task['action']}/{task.get('milestone', '')}".rstrip("/")
                link = f"inbox/{subject['id']}" if subject["id"].startswith("ap-") else link
                self.books.tasks |= {(mailboxes[actor], link) for actor in task["actors"] if actor in mailboxes}

    def read_late_mail(self) -> None:
        """Both parties must hear of each task that has become late since the last round."""
        mailboxes = {party.oid: party.mailbox for party in self.recipients}
        for subject in self.chain.subjects("/v1/tasks?limit=1000"):
            for task in subject["tasks"]:
                if task.get("late") and task["action"] not in CONNECTORS_ACTIONS:
                    parties = mailboxes.keys() & {*task["actors"], *task["waiting"]}
                    self.books.late |= {(mailboxes[oid], subject["id"]) for oid in parties}
        self.await_mail()

    def read_mail(self) -> None:
        self.note_tasks()
        self.await_mail()

    def await_mail(self) -> None:
        def has_arrived() -> bool:
            clock.advance(seconds=2)  # shortens the pause between two mails to one address
            return not self.books.unannounced()

        wait_until("every task is announced", has_arrived)

    def work(self) -> None:
        """Every purchase advances by a step, and the buyers use each service."""
        self.use_api()
        self.advance_purchases()
        self.share_document()
        self.download()

    def trade(self) -> None:
        """A round of business."""
        self.work()
        self.read_mail()

    def await_health(self) -> None:
        def is_healthy() -> bool:
            known = {("uncounted", contract) for contract, _ in self.uncounted}
            return {(problem["kind"], problem["subject"]) for problem in self.connector.problems()} == known

        wait_until("the connector lists lost logs and no other problem", is_healthy)
        for service in self.connector, self.portal:
            service.await_ready(service.url)
        self.feed.await_ledger()
        self.chain.machine.inspect()

    def finish_purchases(self) -> None:
        while self.purchases:
            self.advance_purchases(places_order=False)
            self.download()
        self.read_mail()
