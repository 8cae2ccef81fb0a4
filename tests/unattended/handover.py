"""The exchange hands its chain over to the recommended layout during trade, as in docs/operations/handover.md."""
from clock import wait_until
from consortium import Node, node_url, peer_address
from market import Market
from parties import Party


def follow_steps(market: Market, *partners: Party) -> None:
    """Runs the commands that `circula deploy write` prints. The regulator signs, so no veto window follows."""
    chain = market.chain
    for step in chain.exchange.write():
        words = " ".join(step["command"]).split(" -o ")[0].replace("submit node", "voter")
        owners = [one for one in partners if "member" in step["cause"] and f"institutions.{one.name} " in step["cause"]]
        chain.decide(words, partners=[chain.regulator, *owners])
        for owner in owners:
            owner.run("node join --no-run", chain.exchange.written / f"institutions/{owner.name}/invite.json")
            chain.nodes.append(Node(chain.machine, next(chain.numbers), owner, owner.home / "node"))
            chain.operators.append(owner)
            chain.await_ready()
        wait_until("the change takes effect", lambda: not chain.regulator.run("voter list")["next"])


def give_up_roles(market: Market) -> None:
    chain, exchange = market.chain, market.exchange
    bank, arbitrator = (Party(chain.homes, kind, kind) for kind in ("bank", "arbitrator"))
    registrar = Party(chain.homes, "registrar", "registrar", "--registrar-code REG")
    for party in bank, arbitrator, registrar:
        exchange.describe(party)
        chain.connect(party)
    follow_steps(market)
    chain.decide("decide bank @exchange CNY @bank", partners=[chain.regulator, bank])
    market.trade()
    standing = "decide standing @exchange --kind exchange,arbitrator --successor @registrar"
    chain.decide(standing, partners=[chain.regulator, registrar])
    chain.bank, chain.registrar, chain.arbitrator = bank, registrar, arbitrator


def give_up_nodes(market: Market) -> None:
    chain, exchange, own = market.chain, market.exchange, list(market.chain.nodes)
    hosts = [Party(chain.homes, f"host-{n}", "node_operator", f"--address {peer_address(n)}") for n in range(1, 5)]
    urls = [node_url(number) for number in range(1, 4)]  # no client ever learns of the observer or a later node
    for host, url in zip(hosts, [*urls, ""]):
        exchange.describe(host, "voter", url)
        chain.connect(host)
    follow_steps(market, *hosts)
    market.trade()

    chain.urls, chain.observer, exchange.node_hosts = urls, chain.nodes[-1], []
    for member in chain.members:
        member.run("context set --node", ",".join(urls))
    follow_steps(market)
    chain.operators.remove(exchange)
    for service in market.portal, market.hosting, market.connector, market.feed:
        service.stop()
        service.use_nodes(urls)
        service.start()
    for node in own:
        node.stop()
        node.proxy.stop()
        chain.nodes.remove(node)


def hand_over(market: Market) -> None:
    chain = market.chain
    give_up_roles(market)
    give_up_nodes(market)
    rival = Party(chain.homes, "rival", "exchange")
    chain.exchange.describe(rival)
    follow_steps(market)
    chain.decide(f"decide bank {rival.oid} CNY {chain.bank.oid}", partners=[chain.regulator, chain.bank])
    market.await_health()
    market.trade()
    voters = [one["oid"] for one in chain.regulator.run("voter list")["members"]]
    market.books.expect("the voters' owners", voters, [one.oid for one in chain.operators])
    market.books.expect("steps that the ledger still needs", chain.exchange.write(), [])
