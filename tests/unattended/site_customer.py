"""A company that joins on the site, buys a file, and returns for it when its device has been forgotten."""
from datetime import timedelta
from pathlib import Path

import clock
from books import FILE_PRICE_MINOR
from clock import wait_until
from market import Market, yuan
from network import ask, json_of
from parties import Party
from site_client import Browser, Site, accepted, page_settings, save_key

ABSENCE = timedelta(days=32)


class SiteCustomer:
    """Commands sign in place of the web UI, with the keys and trust policy that the site provides."""

    def __init__(self, market: Market) -> None:
        self.market, self.party, url = market, Party(market.chain.homes, "tidewater", "buyer"), market.portal.url
        site = Site(
            lambda path, body, key: ask(url + path, key.token(url) if key else "", body),
            lambda key: key.token(url),
            market.portal.mail,
            json_of(ask(f"{url}/v1/portal"))["chain_id"],
        )
        self.browser = Browser(site, self.party.mailbox)
        self.join()
        self.contract = self.buy()
        self.left = clock.now()
        for file in self.party.home.glob("keys/*"):
            file.unlink()
        self.browser.keys.clear()

    def open_page(self) -> None:
        policy = page_settings(ask(f"{self.market.portal.url}/").body)["policy"]
        self.party.connect(self.market.chain.urls, self.party.file(policy))
        self.market.books.secrets.update([self.browser.device.token, self.browser.stretch()[1]])

    def join(self) -> None:
        party, browser = self.party, self.browser.confirm()
        officer = accepted(browser.apply("join", party.oid, officer=party.key))["keys"][0]
        first_key = f"--first-key {officer['public_key']} --possession {officer['possession']}"
        self.market.exchange.submit(f"org register --oid {party.oid} --name {party.name} --kind buyer {first_key}")
        assert browser.session()["application"]["status"] == "approved"
        self.open_page()
        for usage, key in browser.open_vault().items():
            save_key(party.home, usage, usage, key)
            party.submit(f"key add {usage}")
        for file in party.home.glob("keys/officer.*"):
            file.unlink()

    def buy(self) -> str:
        market, books = self.market, self.market.books
        market.chain.deposit(self.party, yuan(FILE_PRICE_MINOR))
        books.deposits_minor[self.party.oid] += FILE_PRICE_MINOR
        # By default, the seller's command would ask for the officer key, which is on paper.
        for _ in market.purchase(self.party, f"--signer {self.party.oid}:cdo"):
            bought = [contract for contract in books.paid if books.buyers[contract] == self.party.oid]
            for contract in set(bought) - books.received:
                wait_until(f"the connector delivers {contract}", lambda: market.status(contract) == "delivered")
                self.download(contract)
                books.received.add(contract)
        return bought[0]

    def download(self, contract: str) -> None:
        file = self.party.run(f"download {contract} --key system -o", self.party.new_path(".txt"))["file"]
        assert Path(file).read_bytes() == self.market.data.read_bytes()

    def come_back(self) -> None:
        if clock.now() < self.left + ABSENCE:
            self.market.chain.pass_time(self.left + ABSENCE)
        self.market.books.expect("the response to an unused device", self.browser.post("session").status, 401)
        save_key(self.party.home, "system", "system", self.browser.sign_in().system_key())
        self.open_page()
        self.download(self.contract)
