#!/usr/bin/env python3
"""SIGHUP: a running node takes a new certificate, a new log file and new addresses, and keeps what is broken as it was."""
import contextlib
import shutil
import signal
import socket
import ssl
import sys

from one_node import connect, eventually, is_ready, make_certificate, one_node


def ends_whole(port, trusted):
    """Whether the node says over TLS that its answer was all. Python raises SSLEOFError otherwise."""
    context = ssl.create_default_context(cafile=trusted)
    with socket.create_connection(("localhost", port)) as plain:
        with context.wrap_socket(plain, server_hostname="localhost", suppress_ragged_eofs=False) as secure:
            secure.sendall(b"GET /livez HTTP/1.0\r\n\r\n")
            while secure.recv(4096):
                pass
    return True


def main():
    if not shutil.which("openssl"):
        print("SKIPPED: openssl is not installed: scripts/setup test-all")
        return 77
    with one_node() as node:
        first, first_key = make_certificate(node.directory, "first", "localhost")
        second, second_key = make_certificate(node.directory, "second", "localhost")
        served, served_key = node.directory / "served.pem", node.directory / "served.key"
        shutil.copy(first, served)
        shutil.copy(first_key, served_key)
        node.configure(f'[http]\ncertificate = "{served}"\nprivate_key = "{served_key}"\n')

        def reload():
            """What it has changed, or "failed" when the node kept what it had."""
            events = ("reloaded", "not_reloaded")
            before = [len(node.said(event)) for event in events]
            node.process.send_signal(signal.SIGHUP)
            eventually("the reload", lambda: [len(node.said(event)) for event in events] != before)
            changed = len(node.said("reloaded")) > before[0]
            return node.said("reloaded")[-1]["changed"] if changed else "failed"

        with node.running():
            eventually("the node is ready", lambda: is_ready(node.port, first))
            assert reload() == "nothing"
            with contextlib.closing(connect(node.port, first)) as old:
                old.request("GET", "/livez")
                old.getresponse().read()

                shutil.copy(second, served)  # and not yet its key
                assert reload() == "failed"
                assert "does not match" in node.said("not_reloaded")[-1]["reason"], node.said("not_reloaded")
                assert is_ready(node.port, first), "the old certificate is in force"

                shutil.copy(second_key, served_key)
                assert reload() == "certificate"
                assert is_ready(node.port, second)
                with contextlib.suppress(ssl.SSLError):
                    connect(node.port, first).connect()
                    raise AssertionError("the old certificate is still shown")
                old.request("GET", "/livez")
                assert old.getresponse().status == 200, "connections go on"
            print("ok    the certificate", flush=True)
            assert ends_whole(node.port, second)

            before = node.log.rename(node.directory / "node.log.1")
            assert "reloaded" in before.read_text()
            assert reload() == "log"
            print("ok    the log", flush=True)

            text = node.config.read_text()
            node.config.write_text('peers = [{id = 7, address = "127.0.0.1:1"}]\n' + text)
            assert reload() == "peers"
            assert not node.said("needs_restart")
            node.config.write_text("log.level = \"debug\"\n" + text)
            assert reload() == "peers"
            eventually("what needs a restart is said", lambda: node.said("needs_restart"))
            node.config.write_text("nonsense")
            assert reload() == "failed"
            assert node.said("not_reloaded")[-1]["what"] == "configuration"
            print("ok    the addresses", flush=True)
    return 0


sys.exit(main())
