#!/usr/bin/env python3
"""`circula feed` in PostgreSQL installations with standbys, a pooler, publications, lock timeouts and passwords."""
from pathlib import Path

import upgrade
from feed_tools import await_message, await_title, feed, following, register
from feed_totals import voter_port
from one_node import eventually, run
from postgres import Database, pgbouncer, postgres
from whole_market import empty_market


def lose_transactions(market, database, standby, title):
    """Returns an asset that the feed copied after the standby had stopped replicating."""
    position = database.execute("SELECT pg_current_wal_lsn()")
    replica = Database(standby, "market")
    eventually(
        "the standby is current", lambda: replica.execute(f"SELECT pg_last_wal_replay_lsn() >= '{position}'") == "t"
    )
    replica.execute("ALTER SYSTEM SET primary_conninfo = ''; SELECT pg_reload_conf()")
    eventually("replication has stopped", lambda: not replica.rows("TABLE pg_stat_wal_receiver"))
    asset = register(market, title)
    await_title(database, asset, title)
    assert not replica.rows(f"SELECT name FROM titles WHERE id = '{asset}'")
    return asset


def failover(market):
    with postgres() as primary:
        database = primary.database("market")
        with postgres(primary) as standby:
            url = f"postgresql:///market?host={standby.directory},{primary.directory}&user=admin"
            with following(market, url) as process:
                await_message(process, "Up to date")
                asset = lose_transactions(market, database, standby, "Lost in a failover")
                primary.crash()
                await_message(process, "session is read-only")  # although the ledger is idle
                standby.program("pg_ctl", "promote")
                await_title(Database(standby, "market"), asset, "Lost in a failover")


def failover_behind_a_pooler(market):
    with postgres() as primary:
        database = primary.database("market")
        with postgres(primary) as standby, pgbouncer(primary) as pooler:
            pooled = Database(pooler, "market")
            with following(market, pooled.url) as process:
                await_message(process, "Up to date")
                assert pooled.execute("SHOW idle_in_transaction_session_timeout") == "0"
                assert not pooled.rows("SELECT pid FROM pg_locks WHERE locktype = 'advisory'")
                asset = lose_transactions(market, database, standby, "Lost behind a pooler")
                standby.program("pg_ctl", "promote")
                pooler.switch_to(standby)
                await_message(process, "lost its latest transactions")
                await_title(Database(standby, "market"), asset, "Lost behind a pooler")


def transient_errors(market, server):
    database = server.database("busy")
    database.execute("ALTER DATABASE busy SET lock_timeout = '10ms'")
    with following(market, database.url) as process:
        await_message(process, "Up to date")
        with database.locking("titles"):
            asset = register(market, "Locked")
            await_message(process, "lock timeout")
        await_title(database, asset, "Locked")

        database.execute("ALTER SYSTEM SET default_transaction_read_only = on; SELECT pg_reload_conf()")
        eventually("the server is read-only", lambda: database.execute("SHOW transaction_read_only") == "on")
        asset = register(market, "Read-only")
        await_message(process, "in a read-only transaction")
        database.execute("ALTER SYSTEM RESET default_transaction_read_only; SELECT pg_reload_conf()")
        await_title(database, asset, "Read-only")


def passwords(market, server):
    database = server.database("secured")
    database.execute("CREATE USER analyst SUPERUSER PASSWORD 'Sec3t/x'")
    rules = server.directory / "data/pg_hba.conf"
    rules.write_text("local all analyst scram-sha-256\n" + rules.read_text())
    server.crash()
    server.start()
    place, keywords = f"/secured?host={server.directory}", f"host={server.directory} dbname=secured user=analyst"
    assert "password" not in feed(market, "--to", keywords, PGPASSWORD="Sec3t/x")
    for url in (
        f"postgresql://analyst:Sec3t%2Fx@{place}",
        f"postgresql://{place}&user=analyst&password=Sec3t/x",
        f"{keywords} password = 'Sec3t/x'",
    ):
        with following(market, url) as process:
            await_message(process, "put it in ~/.pgpass")
            await_message(process, "Up to date")
            assert "Sec3t" not in Path(f"/proc/{process.pid}/cmdline").read_text()

    node = "http://analyst:Sec3t,Sec3t@127.0.0.1"
    for status, *words in (
        (6, "--to", f"postgresql://analyst:Sec3t@{place}"),
        (2, "--to", f"postgresql://analyst:Sec3t/x@{place}"),
        (2, "--to", f"postgresql://analyst:x@Sec3t@/secured?hostaddr=127.0.0.1&port={voter_port(market)}"),
        (2, "--to", f"postgresql://analyst:Sec3t%zz@{place}"),
        (6, "--to", f"postgresql://analyst:5432/Sec3t@{place}"),
        (2, "--to", f"postgresql:///secured&password=Sec3t?host={server.directory}"),
        (2, "--to", f"{keywords};Password=Sec3t"),
        (2, "--to", f"{keywords} password=my Sec3t"),
        (2, "--to", f"{keywords} dbname=postgresql://analyst:Sec3t@/secured"),
        (2, "--to", keywords, "password=Sec3t"),
        (2, f"postgresql://analyst:Sec3t@{place}"),
        (2, f"--too=postgresql://analyst:Sec3t@{place}"),
        (2, "--format", "jsonl", f"--after=postgresql://analyst:Sec3t@{place}"),
        (2, "--format", "jsonl", "--url", node),
    ):
        for output in [], ["--json"]:
            assert "Sec3t" not in feed(market, *words, *output, expected=status), words
    assert "Sec3t" not in feed(market, "--format", "jsonl", expected=2, CIRCULA_URL=node)
    market.run("buyer", "context", "set", "--node", node)
    assert "Sec3t" not in feed(market, "--format", "jsonl", who="buyer", expected=2)
    assert "Sec3t" not in market.text("buyer", "context", "show")


def continued(server, release):
    """A database that a release filled continues, also while it is published."""
    with upgrade.scratch_directory() as scratch:
        released = upgrade.unpack(release, scratch)
        old, new = server.database(f"old_{release.name}"), server.database(f"new_{release.name}")
        words = "feed", "--once", "--home", scratch / "net/homes/regulator", "--to"
        with upgrade.running(scratch / "net", "--voters", 1, "--learners", 0, program=released):
            upgrade.run(*words, old.url, program=released)
        with upgrade.running(scratch / "net"):
            run("submit", "org", "update", "--name", "Renamed", "--home", scratch / "net/homes/buyer")
            for database in old, new:
                database.execute("CREATE PUBLICATION everything FOR ALL TABLES")
                run(*words, database.url)
            assert old.rows("SELECT name FROM organisations WHERE name = 'Renamed'")
            for table in "changes", "organisations":
                assert old.rows(f"TABLE {table} ORDER BY 1, 2") == new.rows(f"TABLE {table} ORDER BY 1, 2") != []


def main():
    with postgres() as server:
        with empty_market() as market:
            failover(market)
            failover_behind_a_pooler(market)
            transient_errors(market, server)
            passwords(market, server)
        for release in upgrade.RULES_3_RELEASE, upgrade.RULES_4_RELEASE, upgrade.NEWEST_RELEASE:
            continued(server, release)


main()
