"""Plays a calendar, and compares the books with the deployment. The script `run` provides its environment."""
import signal
import sys
import time
from pathlib import Path

import calendars
import clock
from books import Books
from consortium import Consortium
from folders import Folders
from handover import hand_over
from incidents import Event
from market import Market
from network import Authority
from processes import Machine
from site_customer import SiteCustomer

BEGAN = time.monotonic()


def play(market: Market, calendar: dict[str, Event]) -> None:
    customer = SiteCustomer(market)
    print(f"{time.monotonic() - BEGAN:4.0f} s  {clock.day()}  handover")
    hand_over(market)
    folders = Folders(market) if market.folder_products else None
    for day, event in calendar.items():
        print(f"{time.monotonic() - BEGAN:4.0f} s  {day}  {event.__name__.replace('_', ' ')}")
        market.gateway.rotate()
        morning = clock.at(f"{day} 09:00")
        if folders:
            folders.pass_nights(morning)
        market.chain.pass_time(morning)
        if folders:
            folders.catch_up()
        market.read_late_mail()
        event(market)
        market.await_health()
    if folders:
        folders.check()
    market.finish_purchases()
    customer.come_back()
    market.pass_hour()
    market.await_health()


def close_books(market: Market) -> None:
    books, chain = market.books, market.chain
    books.check_database(chain, market.feed)
    books.check_money(chain, market.feed, market.seller.oid, market.vendor.oid, market.milestone())
    books.check_notices()
    books.check_logs(chain.machine)
    books.check_resources(chain.machine)
    chain.regulator.run("audit")
    print(f"{len(books.paid)} orders, {books.calls.total()} calls, {len(books.tasks)} tasks")


def main(directory: Path, calendar: dict[str, Event]) -> None:
    clock.set_to(clock.at(calendars.FOUNDING))
    expiries = {
        event.certificate: clock.at(f"{day} 10:00") for day, event in calendar.items() if hasattr(event, "certificate")
    }
    months = sorted({day[:7] for day in calendar})
    with Machine(directory, Authority(directory / "certificates", expiries)) as machine:
        market = Market(Consortium(machine), Books(), months, sells_folders=calendar is calendars.QUARTER)
        try:
            play(market, calendar)
            close_books(market)
        except AssertionError:
            print("Tasks without a notice:", market.books.unannounced())
            print("The connector's problems:", market.connector.problems())
            raise
    assert not market.books.faults, "\n".join(market.books.faults)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    main(Path(sys.argv[1]), {"quarter": calendars.QUARTER, "short": calendars.SHORT}[sys.argv[2]])
