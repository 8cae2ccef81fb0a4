"""SeaweedFS on loopback, as an S3-compatible store that checks signatures. rclone inspects it."""
import contextlib
import json
import subprocess
from pathlib import Path

from connector_market import ENVIRONMENT, await_value
from folder_market import CONDA_PROGRAMS, NO_METADATA
from reverse_proxy import free_port

WEED = CONDA_PROGRAMS / "weed"
ACCESS_KEY, SECRET_KEY, REGION = "exchange", "secret/of+the-test", "us-east-1"


class SeaweedFS(contextlib.ExitStack):
    """The S3 gateway is a process of its own, so that an outage ends quickly."""

    def __init__(self, directory: Path) -> None:
        super().__init__()
        self.directory = directory
        ports = {f"{part}.port{kind}": free_port() for part in ("master", "volume", "filer") for kind in ("", ".grpc")}
        self.filer, self.port = f"127.0.0.1:{ports['filer.port']}.{ports['filer.port.grpc']}", free_port()
        self.endpoint = f"http://127.0.0.1:{self.port}"
        keys = [{"accessKey": ACCESS_KEY, "secretKey": SECRET_KEY}]
        identity = {"name": "exchange", "credentials": keys, "actions": ["Admin", "Read", "Write", "List"]}
        (directory / "s3.json").write_text(json.dumps({"identities": [identity]}))
        options = "-ip=127.0.0.1 -dir=. -filer -filer.localSocket=filer.sock -master.telemetry=false -master.peers=none"
        options += " -master.volumeSizeLimitMB=256 -volume.max=16 -volume.minFreeSpace=100MiB"
        for part in "master", "volume", "filer":  # no option moves these sockets
            self.callback(Path(f"/tmp/seaweedfs-{part}-grpc-{ports[f'{part}.port.grpc']}.sock").unlink, missing_ok=True)
        self.run("server", *options.split(), *(f"-{name}={port}" for name, port in ports.items()))
        self.start_gateway()

    def run(self, *words: str) -> subprocess.Popen[bytes]:
        with open(self.directory / "weed.log", "a") as log:
            command, environment = [WEED, *words, "-ip.bind=127.0.0.1"], ENVIRONMENT | NO_METADATA
            process = subprocess.Popen(command, cwd=self.directory, env=environment, stdout=log, stderr=log)
        self.callback(process.wait)
        self.callback(process.kill)
        return process

    def start_gateway(self) -> None:
        ports = f"-port={self.port}", f"-port.grpc={free_port()}", "-port.iceberg=0", "-localSocket=s3.sock"
        self.gateway = self.run("s3", "-config=s3.json", f"-filer={self.filer}", *ports)
        await_value(lambda: self.rclone("copyto", self.directory / "s3.json", ":s3:data/probe").returncode, 0)

    def stop_gateway(self) -> None:
        self.gateway.kill()
        self.gateway.wait()

    def rclone(self, *words: object) -> subprocess.CompletedProcess[bytes]:
        access = f"--s3-access-key-id {ACCESS_KEY} --s3-secret-access-key {SECRET_KEY} --s3-region {REGION}"
        options = f"--config /dev/null --s3-provider Other --s3-endpoint {self.endpoint} --low-level-retries 1"
        command = ["rclone", *access.split(), *options.split(), *map(str, words)]
        return subprocess.run(command, env=ENVIRONMENT | NO_METADATA, capture_output=True)

    def objects(self, prefix: str) -> dict[str, int]:
        """Sizes by name."""
        listed = self.rclone("lsjson", "--recursive", "--files-only", "--no-modtime", "--no-mimetype", f":s3:{prefix}")
        assert listed.returncode == 0, listed.stderr
        return {one["Path"]: one["Size"] for one in json.loads(listed.stdout)}
