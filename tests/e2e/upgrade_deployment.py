#!/usr/bin/env python3
"""Upgrades a deployment of 0.5.0 with a connector, a portal and a feed, rolls all of it back, and upgrades it again.

A buyer pays while each process is stopped, and the sale must complete once its successor runs. Two members write
throughout. The members keep the released binary until the end.
"""
import contextlib
import signal
import subprocess
from unittest import mock

import upgrade
from connector_market import Connector, await_value
from feed_totals import compare_market, compare_statements
from metered_market import metered_market
from one_node import circula
from portal_market import Members, Portal
from postgres import postgres

CONTENT = b"route,minutes\n7,12\n"


@contextlib.contextmanager
def using(binary):
    """The binary of the commands and services that the fixtures start."""
    with contextlib.ExitStack() as patches:
        for module in "one_node", "whole_market", "connector_market", "portal_market":
            patches.enter_context(mock.patch(f"{module}.circula", binary))
        yield


class Deployment:
    def __init__(self, market, database):
        self.market, self.database = market, database
        self.cluster, self.members = upgrade.Cluster(market.net), Members(market)
        for home in self.members.homes.glob("*/settings.json"):
            self.members.command(home.parent.name, "context", "set", "--node", ",".join(self.cluster.urls()))
        market.deposit("10000.00")
        self.offer = self.members.offer()
        self.connector, self.portal = Connector(self.members), Portal(self.members)
        self.connector.publish(self.members.file("routes.csv", CONTENT), self.offer.product)
        self.feed, self.documents = None, {}

    def start(self, binary):
        self.connector.start()
        self.portal.start()
        self.start_feed(binary)

    def start_feed(self, binary):
        self.feed = subprocess.Popen(
            [binary, "feed", "--home", self.cluster.home("regulator"), "--to", self.database.url]
        )

    def stop_feed(self):
        if self.feed:
            self.feed.terminate()
            self.feed.wait()

    def kill(self):
        self.connector.kill()
        self.portal.kill()
        self.stop_feed()

    @contextlib.contextmanager
    def sale(self):
        """Pays on entry, and completes on exit."""
        contract = self.members.contract(self.offer)
        yield
        self.members.await_status(contract, "delivered")
        folder = self.members.folder()
        self.members.command("buyer", "download", contract, "-o", folder)
        assert (folder / "routes.csv").read_bytes() == CONTENT
        self.members.submit("buyer", f"acceptance accept {contract} --score-ppm 1000000")
        self.members.submit("exchange-a", f"settle {contract} --amount 100.00 --invoice", self.members.document())

        buyer, seller = self.portal.member("buyer"), self.portal.member("provider")
        self.documents[contract] = buyer.upload(contract.encode()).json["digest"]
        assert buyer.write(contract, f"Received {contract}").outcome == "201"
        for earlier, digest in self.documents.items():
            assert buyer.download(digest).body == earlier.encode()
            assert [message["text"] for message in seller.thread(earlier)["messages"]] == [f"Received {earlier}"]
        self.portal.await_idle()
        await_value(lambda: self.database.execute("SELECT count(*) FROM sales"), str(len(self.documents)))

    def replace_all(self, binary):
        """In the order of docs/operations/upgrades.md."""
        for node in self.cluster.ports:
            self.cluster.stop(node, signal.SIGTERM)
            with self.sale():
                self.cluster.restart(node, binary)
        for service in self.connector, self.portal:
            service.stop()
            with self.sale(), using(binary):
                service.start()
        self.stop_feed()
        with self.sale():
            self.start_feed(binary)


def main():
    with contextlib.ExitStack() as stack:
        released = upgrade.unpack(upgrade.NEWEST_RELEASE, stack.enter_context(upgrade.scratch_directory()))
        database = stack.enter_context(postgres()).database("market")
        stack.enter_context(using(released))
        market = stack.enter_context(metered_market(voters=4))
        deployment = Deployment(market, database)
        stack.callback(deployment.kill)
        deployment.start(released)
        cluster = deployment.cluster
        writers = [upgrade.Writer(cluster, "vendor-b", released), upgrade.Writer(cluster, "merchant", circula)]
        with upgrade.writing(writers):
            for binary in circula, released, circula:
                deployment.replace_all(binary)
                upgrade.records_go_on(writers)
        upgrade.check_acknowledged(cluster, writers)

        with using(circula):
            with deployment.sale():
                pass
            compare_market(market, database)
            compare_statements(market, database)
            deployment.kill()
            market.run("", "down", "--dir", market.net)
        cluster.audit(1, 4)


main()
