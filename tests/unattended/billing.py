"""The events of a month's end. Only the bill run, and a count whose logs were lost, need a person."""
from datetime import timedelta

import clock
from clock import wait_until
from market import Market


def pass_midnight() -> None:
    clock.set_to(clock.at(clock.day(1)) + timedelta(seconds=1))


def month_ends(market: Market) -> None:
    """Buyers call before and after midnight, on an otherwise idle chain."""
    market.chain.pass_time(clock.at(f"{clock.day()} 23:45"))
    market.use_api()
    pass_midnight()
    market.use_api()
    clock.advance(hours=1)
    await_final_counts(market)


def await_final_counts(market: Market) -> None:
    for month in {(one.contract, market.milestone() - 1) for one in market.subscriptions} - market.uncounted:
        wait_until(f"the connector submits the final count of {month}", lambda: market.seller_count(*month)["final"])
        units = int(market.seller_count(*month)["units"])
        market.books.expect(f"final count of {month}", units, market.books.calls[month])
    market.await_running_totals()


def seller_counts_by_hand(market: Market) -> None:
    """The connector has left the month open, and still lists it as a problem."""
    market.trade()
    contract, milestone = month = market.uncounted.pop()
    assert not market.seller_count(*month)["final"], f"{month} was closed although its logs are incomplete"
    assert market.connector.problems(kind="uncounted", subject=contract)
    count = f"usage count {contract} --milestone {milestone} --units {market.books.calls[month]} --final --log"
    market.seller.submit(count, market.seller.file())
    market.pass_hour()


def exchange_settles_bills(market: Market) -> None:
    """The buyers have accepted the counts by silence. The seller settles the purchase under its offer."""
    market.trade()
    for party in market.exchange, market.seller:
        bills = party.run("bill-run --invoices", party.file())["contracts"]
        market.books.expect("settled bills", len(bills), 1)
