#!/usr/bin/env python3
"""compose.py COMPOSE_FILE IMAGE_ROOT IMAGE_JSON: runs the compose file's services without a container engine.

Each service runs in a chroot of the image, with its own volumes and network namespace. scripts/packaging/check starts
this script in new network, mount and PID namespaces, so that nothing outlives it.
"""
import json
import os
import shlex
import signal
import subprocess
import sys
import time
from pathlib import Path

import yaml

PATIENCE = 300
services = yaml.safe_load(Path(sys.argv[1]).read_text())["services"]
root = Path(sys.argv[2])
image = json.loads(Path(sys.argv[3]).read_text())["OCIv1"]["config"]
volumes = Path(sys.argv[3]).with_name("volumes")


def shell(script: str) -> None:
    subprocess.run(["sh", "-ec", script], check=True)


def create_network() -> None:
    shell("mount -t tmpfs tmpfs /run; ip link add name hub up type bridge")
    hosts = "127.0.0.1 localhost\n"
    for number, name in enumerate(services, 1):
        hosts += f"192.0.2.{number} {name}\n"
        shell(
            f"""ip netns add {name}
            ip link add name {name} up master hub type veth peer name eth0 netns {name}
            ip -n {name} address add 192.0.2.{number}/24 dev eth0
            ip -n {name} link set eth0 up
            ip -n {name} link set lo up"""
        )
    (root / "etc/hosts").write_text(hosts)


def command(name: str, *arguments: str) -> list[str]:
    service = services[name]
    steps = [
        ["mount", "--bind", "-o", "ro" if service.get("read_only") else "rw", f"{root}", f"{root}"],
        ["mount", "-t", "proc", "proc", f"{root}/proc"],
        ["mount", "--bind", "/dev", f"{root}/dev"],
        *(["mount", "-t", "tmpfs", "tmpfs", f"{root}{path}"] for path in service["tmpfs"]),
    ]
    for volume, target in (entry.split(":") for entry in service["volumes"]):
        if not (volumes / volume).exists():  # an engine initialises a new volume from the image
            steps.append(["cp", "-a", f"{root}{target}", f"{volumes / volume}"])
        steps.append(["mount", "--bind", f"{volumes / volume}", f"{root}{target}"])
    environment = image["Env"] + [f"{key}={value}" for key, value in service.get("environment", {}).items()]
    steps.append(
        ["exec", "chroot", f"--userspec={image['User']}", f"{root}", "env", "-i", "-C", image["WorkingDir"]]
        + environment
        + service.get("entrypoint", image["Entrypoint"])
        + (list(arguments) or service.get("command", [] if "entrypoint" in service else image["Cmd"]))
    )
    return ["ip", "netns", "exec", name, "sh", "-ec", "\n".join(map(shlex.join, steps))]


def run(name: str, *arguments: str, expected: int = 0) -> str:
    done = subprocess.run(command(name, *arguments), capture_output=True, text=True, timeout=PATIENCE)
    assert done.returncode == expected, (name, arguments, done.returncode, done.stdout, done.stderr)
    return done.stdout


def eventually(name: str, *arguments: str, printing: str = "") -> None:
    deadline = time.monotonic() + PATIENCE
    while True:
        done = subprocess.run(command(name, *arguments), capture_output=True, text=True, timeout=PATIENCE)
        if done.returncode == 0 and printing in done.stdout:
            return
        assert time.monotonic() < deadline, (arguments, done.stdout, done.stderr)
        time.sleep(0.5)


def up() -> dict[str, subprocess.Popen[bytes]]:
    run("found")
    nodes = {name: subprocess.Popen(command(name), process_group=0) for name in services if "ports" in services[name]}
    assert len(nodes) == 4
    eventually("cli")
    return nodes


def down(nodes: dict[str, subprocess.Popen[bytes]]) -> None:
    for node in nodes.values():
        node.terminate()
    assert all(node.wait(PATIENCE) == 0 for node in nodes.values())


def register(title: str, content: str) -> None:
    receipt = json.loads(run("cli", "submit", "asset", "--title", title, "--content", content, "--json"))["receipt"]
    run("cli", "verify", receipt, "--policy", "circula-net/policy.txt")


volumes.mkdir()
create_network()
nodes = up()
register("Roads", "/opt/circula/LICENSE")
assert "https://node1:8401" in run("cli", "page", "--url", "https://node1:8401")
failed = nodes.pop("node1")
os.killpg(failed.pid, signal.SIGKILL)
failed.wait()
register("Rivers", "nodes.pem")
down(nodes)

nodes = up()
for name in nodes:
    port = services[name]["ports"][0].split(":")[-1]
    eventually("cli", "find", "River", "--url", f"https://{name}:{port}", printing="Rivers")
down(nodes)
run("node1", "audit", "--dir", "node/data")

# Losing the members' volume must not overwrite the nodes.
os.rename(volumes / "members", volumes / "lost")
run("found", expected=9)
