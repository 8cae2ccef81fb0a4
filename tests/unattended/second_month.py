"""What follows a first purchase: a refund and a payout. The subscriptions are renewed and cancelled in folders.py."""
from books import PAYOUT_MINOR, REFUND_MINOR
from market import Market, yuan

ACCOUNT = "ICBC 4711"


def seller_refunds(market: Market) -> None:
    """A part of the first settled sale, which the vendor has shared in. The vendor then registers its bank account."""
    market.trade()
    sales = {one: market.chain.fields(f"contract/{one}")["milestones"][0] for one in market.books.received}
    contract = min(one for one, milestone in sales.items() if milestone["status"] == "settled")
    request = market.seller.request_signatures(f"refund {sales[contract]['event']} --amount {yuan(REFUND_MINOR)}")
    market.exchange.approve(request)
    market.books.refunded.add((contract, 1))

    details = market.vendor.file("ICBC, account 0000 4711")
    market.vendor.submit("payout-account register --bank ICBC --last-four 4711 --details", details)
    bank = market.chain.bank
    (payee,) = (one.partition("@")[0] for one in bank.subjects_of_task("confirm_account"))
    bank.submit(f"payout-account confirm --payee {payee} --exchange {market.exchange.oid} --details", details, ACCOUNT)


def vendor_withdraws(market: Market) -> None:
    market.vendor.submit(f"payout order --amount {yuan(PAYOUT_MINOR)} --account", ACCOUNT)
    market.trade()
    (payout,) = market.chain.bank.subjects_of_task("pay")
    market.chain.bank.submit(f"payout paid {payout} --reference T-payout")
    market.books.deposits_minor[market.vendor.oid] -= PAYOUT_MINOR
