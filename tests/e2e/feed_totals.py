"""Compares a feed's database with the ledger."""
import json

from api_client import Client, KeyFile


def voter_port(market):
    return json.loads((market.net / "cluster.json").read_text())["nodes"][0]["http_port"]


def voter_url(market):
    return f"http://127.0.0.1:{voter_port(market)}"


def voter_client(market, who="regulator"):
    return Client(voter_port(market), KeyFile(market.net / "homes" / who / "keys/officer.pem"))


def all_pages(client, target, name):
    while target:
        page = client.json(target)
        yield from page[name]
        target = page.get("next")


def expect_equal(what, found, expected):
    assert expected, f"the ledger has no {what}"
    assert found == expected, f"{what}: {str(found)[:1500]} instead of {str(expected)[:1500]}"


def compare_market(market, database):
    report = market.run("regulator", "market")
    expect_equal("trades", database.execute("SELECT count(*) FROM sales"), str(report["trades"]))
    expect_equal("contracts", database.pairs("SELECT status, count(*) FROM deals GROUP BY 1"), report["contracts"])
    for column, figure in ("gross_minor", "settled_minor"), ("refunded_minor", "refunded_minor"):
        expect_equal(
            figure, database.pairs(f"SELECT currency, sum({column})::text FROM sales GROUP BY 1"), report[figure]
        )
    income = database.pairs(
        """SELECT payee_kind, json_object_agg(currency, total) FROM
           (SELECT payee_kind, currency, sum(amount_minor)::text AS total FROM income GROUP BY 1, 2) sums GROUP BY 1"""
    )
    expect_equal("income", income, report["income_minor"])


def compare_statements(market, database):
    amounts = database.pairs(
        "SELECT payee || '/' || currency, json_agg(amount_minor::text ORDER BY entry, line) FROM income GROUP BY 1"
    )
    expected = {}
    for income in all_pages(voter_client(market), "/v1/state?prefix=income/", "subjects"):
        payee, currency = income["id"].split("/")
        statement = market.run("regulator", "statement", "--org", payee, "--currency", currency)
        expected[income["id"]] = [line["amount_minor"] for line in statement["lines"]]
    expect_equal("statements", amounts, expected)


def compare_state(market, database):
    client = voter_client(market)
    paths = client.json("/v1/openapi.json")["paths"]
    for kind in {path.split("/")[3] for path in paths if path.startswith("/v1/subjects/")} - {"replay"}:
        subjects = all_pages(client, f"/v1/state?prefix={kind}/&view=1", "subjects")
        stored = database.pairs(
            f"""SELECT subject,
                       json_build_array(version, (SELECT count(*) FROM changes c WHERE c.subject = s.subject), value)
                FROM subjects s WHERE kind = '{kind}'"""
        )
        expect_equal(kind, stored, {one["subject"]: [int(one["version"])] * 2 + [one["fields"]] for one in subjects})


def compare_holders_and_duties(market, database):
    client = voter_client(market)
    holders = database.pairs(
        "SELECT title || '/' || right_kind, json_object_agg(holder, ppm) FROM holders WHERE held_to IS NULL GROUP BY 1"
    )
    rights = all_pages(client, "/v1/subjects?prefix=right/&view=1", "subjects")
    expect_equal("holders", holders, {r["id"]: {h["oid"]: h["ppm"] for h in r["fields"]["holders"]} for r in rights})

    def summary(duties):
        return sorted((duty["subject"], duty["action"], duty["owed_by"], duty["status"]) for duty in duties)

    expect_equal("duties", summary(database.rows("TABLE duties")), summary(all_pages(client, "/v1/duties", "duties")))


def compare_totals(market, database):
    compare_market(market, database)
    compare_statements(market, database)
    compare_holders_and_duties(market, database)
