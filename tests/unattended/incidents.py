"""Things that go wrong around the services. Each incident repairs its own cause, and never touches a service."""
import os
import re
import shutil
import signal
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

import billing
import clock
from clock import wait_until
from consortium import Node
from market import Market
from network import ask, json_of
from processes import Nginx

NO_SIGNAL = "kill -USR1", "true"
Event = Callable[[Market], None]


def tokens_expire(market: Market) -> None:
    market.trade()
    buyer, node, portal = market.buyers[0], market.chain.observer.url, market.portal.url
    bought = next(contract for contract in market.books.received if market.books.buyers[contract] == buyer.oid)
    tokens = {
        f"{node}/v1/tasks": buyer.sign_in(node),
        f"{portal}/v1/preferences": buyer.key.token(portal),
        f"{market.connector.url}/v1/access": buyer.run(f"token {bought} --lifetime 1h")["token"],
    }
    market.books.secrets.update(tokens.values())
    tokens[buyer.run(f"token {bought} --link")["link"]] = ""
    for status in 200, 401:
        found = {url: ask(url, token).status for url, token in tokens.items()}
        market.books.expect("responses to tokens", found, dict.fromkeys(tokens, status))
        clock.advance(minutes=61)


def certificate_of(server: str) -> Callable[[Event], Event]:
    """Marks an incident, so that the server's first certificate ends an hour after the incident begins."""

    def mark(event: Event) -> Event:
        event.certificate = server
        return event

    return mark


def pass_expiry(url: str) -> None:
    clock.advance(hours=2)
    assert b"certificate has expired" in ask(f"{url}/readyz").body


@certificate_of("connector")
def connector_certificate_expires(market: Market) -> None:
    pass_expiry(market.connector.url)
    market.advance_purchases()
    [contract] = market.books.paid - market.books.received
    wait_until(
        "the connector reports its certificate",
        lambda: any("certificate" in problem["detail"] for problem in market.connector.problems()),
    )
    market.use_api()
    market.read_mail()
    market.pass_hour()  # the connector has had time to deliver
    market.books.expect("an order that nobody can download", market.status(contract), "funded")
    market.chain.machine.authority.issue("connector")
    market.connector.await_ready(market.connector.url)
    market.download()
    market.read_mail()


@certificate_of("node-1")
def node_certificate_expires(market: Market) -> None:
    node = market.chain.nodes[0]
    pass_expiry(node.url)
    market.trade()
    market.chain.machine.authority.issue(node.name)
    node.reload()
    node.await_ready(node.url)


@certificate_of("portal")
def portal_certificate_expires(market: Market) -> None:
    pass_expiry(market.portal.url)
    market.chain.machine.authority.issue("portal")
    market.portal.proxy.reload()
    market.portal.await_ready(market.portal.url)
    market.trade()


def trade_without_mail(market: Market, repair: Callable[[], None]) -> None:
    failures = market.portal.log.read_text().count("notice_not_sent")
    market.work()
    market.note_tasks()
    wait_until("the portal logs the failure", lambda: market.portal.log.read_text().count("notice_not_sent") > failures)
    assert market.books.unannounced()
    repair()
    clock.advance(hours=1)
    market.read_mail()


@certificate_of("mail")
def mail_certificate_expires(market: Market) -> None:
    clock.advance(hours=2)
    market.portal.mail.loop.call_soon_threadsafe(market.portal.mail.disconnect)
    trade_without_mail(market, market.portal.renew_mail_certificate)


def mail_server_is_down(market: Market) -> None:
    market.portal.mail.stop()
    trade_without_mail(market, market.portal.mail.start)


def mail_login_is_refused(market: Market) -> None:
    server = market.portal.mail
    password, server.password = server.password, "locked"
    server.loop.call_soon_threadsafe(server.disconnect)
    trade_without_mail(market, lambda: setattr(server, "password", password))


def database_is_down(market: Market, meanwhile: Event = Market.trade) -> None:
    market.feed.server.crash()
    meanwhile(market)
    clock.advance(hours=2)
    market.feed.server.start()


def database_and_mail_are_down(market: Market) -> None:
    database_is_down(market, mail_server_is_down)


def proxies_are_down(market: Market) -> None:
    proxies = [one for one in market.chain.machine.processes if isinstance(one, Nginx) and one.is_up]
    for proxy in proxies:
        proxy.stop()
    clock.advance(hours=2)
    market.advance_purchases()
    market.download()
    market.read_mail()
    for proxy in proxies:
        proxy.start()
    market.use_api()


def api_is_down(market: Market) -> None:
    """The connector admits the calls, but they must be neither billed nor reported as missing."""
    with mock.patch.object(market.gateway.api, "verify_request", return_value=False):
        market.books.expect("calls to a failed API", market.call(market.subscriptions[0], 30), {"502": 30})
        market.pass_hour()
    market.trade()


def upload_is_too_large(market: Market) -> None:
    """nginx's error log quotes the request line of a request that it refuses."""
    salt = os.urandom(32).hex()
    market.books.secrets.add(salt)
    url = f"{market.portal.url}/v1/documents?name=scan.pdf&salt={salt}"
    assert ask(url, body=b"", Content_Length=str(1 << 30)).status == 413
    market.trade()


def logs_rotate_under_load(market: Market) -> None:
    """Calls are in progress during the rotation, and while the connector counts."""
    subscription, url = market.subscriptions[0], f"{market.gateway.url}/now"
    with ThreadPoolExecutor(8) as pool:
        calls = [pool.submit(ask, url, subscription.key) for _ in range(600)]
        calls[100].result()
        clock.advance(hours=1)
        market.gateway.rotate()
    outcomes = Counter(call.result().outcome for call in calls)
    market.books.expect("calls during a rotation", outcomes, {"200": len(calls)})
    market.books.calls[subscription.contract, market.milestone()] += outcomes["200"]
    market.trade()
    market.pass_hour()


def logs_rotate_without_signal(market: Market) -> None:
    """nginx continues in the renamed file, so no line is lost."""
    market.use_api()
    market.gateway.rotate(NO_SIGNAL)
    market.trade()
    assert market.gateway.calls_log.read_text() == ""
    market.pass_hour()
    market.gateway.child.send_signal(signal.SIGUSR1)


def logs_rotate_by_truncation(market: Market) -> None:
    market.use_api()
    market.pass_hour()
    market.gateway.rotate(NO_SIGNAL, ("daily", "copytruncate"))
    market.trade()
    market.pass_hour()


def log_is_copied(market: Market) -> None:
    """The copy matches the connector's pattern, so its calls appear twice."""
    market.use_api()
    copy = shutil.copy2(market.gateway.calls_log, f"{market.gateway.calls_log}.bak")
    clock.advance(hours=1)
    market.trade()
    market.use_api()
    os.remove(copy)
    market.pass_hour()


def log_is_lost(market: Market) -> None:
    """nginx continues in a file that logrotate has compressed and deleted. Only one buyer calls meanwhile."""
    market.trade()
    for _ in range(2):
        market.gateway.rotate(NO_SIGNAL)
    subscription = market.subscriptions[0]
    market.books.expect("unlogged calls", market.call(subscription, 30), {"200": 27, "500": 3})
    market.gateway.child.send_signal(signal.SIGUSR1)
    market.uncounted.add((subscription.contract, market.milestone()))
    clock.advance(hours=1)
    market.await_health()
    market.use_api()


def trade_without(market: Market, node: Node) -> None:
    node.kill()
    market.chain.leader()
    market.trade()
    market.feed.await_ledger()
    node.start()
    market.chain.await_ready()


def leader_crashes(market: Market) -> None:
    trade_without(market, market.chain.leader_other_than_observer())


def node_crashes(market: Market) -> None:
    trade_without(market, market.chain.busiest())


def node_hangs(market: Market) -> None:
    """It accepts connections, and never responds."""
    with market.chain.busiest().hung():
        market.chain.leader()
        market.use_api()
        market.pass_hour()
        market.portal.await_sweep()
        market.share_document()
        market.feed.await_ledger()
    market.chain.await_ready()
    market.trade()


def nodes_restart(market: Market) -> None:
    """The services' sessions end before their time."""
    market.trade()
    for node in market.chain.other_nodes():
        node.stop()
        node.start()
        market.chain.await_ready()
    market.trade()


def month_ends_without_quorum(market: Market) -> None:
    market.trade()
    for node in market.chain.other_nodes():
        node.kill()
    market.call(market.subscriptions[0], 10)  # admitted as long as the cached decision lasts
    billing.pass_midnight()
    clock.advance(hours=2)
    wait_until("the connector reports the outage", lambda: market.connector.problems(kind="ledger"))
    for service in market.connector, market.portal:
        wait_until(f"the {service.name} is not ready", lambda: ask(f"{service.url}/readyz").status == 503)
    for node in market.chain.other_nodes():
        node.start()
    market.chain.await_ready()
    billing.await_final_counts(market)


def voter_is_replaced(market: Market) -> None:
    """Clients still list the former voter, which keeps running for a round."""
    former = market.chain.busiest()
    market.chain.replace_voter(former)
    market.trade()
    market.feed.await_ledger()
    former.stop()
    voters = re.findall(r"(?m)^witness .*", ask(f"{market.chain.observer.url}/v1/policy").body.decode())
    assert len(voters) == len(market.chain.nodes)
    wait_until(
        "the portal gives signing apps the new voters",
        lambda: set(voters) <= set(json_of(ask(f"{market.portal.url}/v1/portal"))["policy"].splitlines()),
    )
