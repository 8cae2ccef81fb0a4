#!/usr/bin/env python3
"""curl resumes a 5 GiB file, beyond 32-bit offsets, after the connector is killed. Needs 10 GiB of free space."""
import os
import subprocess
import unittest

from connector_market import ENVIRONMENT, ConnectorTest, sha256, tool

MIB, GIB = 1 << 20, 1 << 30


class LargeFile(ConnectorTest):
    def test_curl_resumes_across_a_kill(self) -> None:
        file, saved = self.seller.folder() / "large.bin", self.seller.folder() / "large.bin"
        with open(file, "wb") as sparse:
            for end in range(MIB, 5 * GIB + 1, MIB):
                os.pwrite(sparse.fileno(), end.to_bytes(8), end - 8)
        _, contract = self.sell(file)
        link = self.link(contract)
        curl = subprocess.Popen(["curl", "-sf", link], env=ENVIRONMENT, stdout=subprocess.PIPE)
        assert curl.stdout
        with curl, open(saved, "wb") as output:
            while piece := curl.stdout.read(MIB):
                output.write(piece)
                if output.tell() == 4 * GIB + MIB:
                    self.connector.kill()
        self.assertNotEqual(curl.returncode, 0)
        self.assertTrue(4 * GIB < saved.stat().st_size < 5 * GIB)
        self.connector.start()
        self.assertEqual(tool("curl", "-sSf", "-C", "-", "-O", "-w", "%{http_code}", link, cwd=saved.parent), "206")
        self.assertEqual(sha256(saved), self.market.run("buyer", "token", contract, "--link")["file"]["digest"])
        self.assertEqual(sha256(saved), sha256(file))


if __name__ == "__main__":
    unittest.main()
