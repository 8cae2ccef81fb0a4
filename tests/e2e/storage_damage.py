#!/usr/bin/env python3
"""A running node rebuilds a damaged index, and scrubs its chain."""
import contextlib
import http.client
import json
import re
import shutil

from one_node import connect, eventually, is_ready, one_node, run

ENTRIES = "/v1/entries?first=0&limit=100"


def get(port, path):
    """Status and body; status 0 while the node restarts."""
    with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(connect(port)) as connection:
        connection.request("GET", path)
        response = connection.getresponse()
        return response.status, response.read().decode()
    return 0, ""


def has_finding(node, name):
    status, body = get(node.port, "/v1/status")
    return status == 200 and any(finding["finding"] == name for finding in json.loads(body)["findings"])


def error_count(node, store):
    port = int(re.findall(r"operator=http://\S+:(\d+)", node.log.read_text())[-1])
    return int(re.search(rf'circula_storage_errors_total{{store="{store}"}} (\d+)', get(port, "/metrics")[1])[1])


def is_idle(node):
    status = json.loads(get(node.port, "/v1/status")[1])
    block = json.loads(get(node.port, "/v1/blocks/latest")[1])
    return block["final"] and block.get("term") == status["term"]


def main():
    with one_node() as node:
        data = node.config.parent
        for command in "up", "bench --rate 100 --seconds 1 --clients 4", "down":
            run(*command.split(), "--dir", data.parent, CIRCULA_HOME=str(node.directory))
        # New stores have too few tables for a merge, which would meet the damage first and end the process.
        for store in "state", "index":
            shutil.rmtree(data / store)
        (data / "damage").mkdir()
        (data / "damage/chain").write_text("a transient read error")
        with node.running():
            eventually("the node is idle", lambda: is_ready(node.port) and is_idle(node))
            eventually("a scrub clears an earlier finding", lambda: not (data / "damage/chain").exists())
            eventually("the index is on disk", lambda: list(data.glob("index/0*.sst")))
            entries = json.loads(get(node.port, ENTRIES)[1])["entries"]
            assert error_count(node, "index") == 0

        with node.running():  # again, because the cache would hide the damage
            eventually("the node is idle", lambda: is_ready(node.port) and is_idle(node))
            for path in data.glob("index/0*.sst"):
                with open(path, "r+b") as file:
                    file.write(b"x" * path.stat().st_size)

            def is_rebuilt():
                response = get(node.port, ENTRIES)
                is_intact = response[0] == 200 and json.loads(response[1])["entries"] == entries
                assert is_intact or response[0] in (0, 503), response
                assert node.directory.name not in response[1], response
                return is_intact and len(node.said("node_ready")) == 3

            eventually("the same process rebuilds the index", is_rebuilt)
            eventually("the damage is a finding", lambda: has_finding(node, "store_rebuilt"))
            assert node.said("storage_damaged")[0]["store"] == "index"
            assert error_count(node, "index") > 0


main()
