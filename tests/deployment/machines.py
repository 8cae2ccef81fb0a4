"""Empty machines on a private network, with a certificate authority, a mail server, a database and a backup volume."""
import contextlib
import json
import os
import shutil
import ssl
import subprocess
from pathlib import Path

from clock import wait_until
from mail_server import MailServer
from network import Authority, ask, tls
from one_node import PATIENCE
from postgres import postgres
from processes import Machine, Process

GATEWAY, DOMAIN = "10.0.0.254", "harbour.test"
ADDRESSES = {"a": "10.0.0.1", "b": "10.0.0.2", "c": "10.0.0.3", "operator": "10.0.0.9"}
NAMES = {"node1": "a", "www": "a", "data": "a", "node2": "b", "node3": "c"}


def shell(command: str) -> None:
    subprocess.run(command, shell=True, check=True)


def own_cgroups() -> list[Path]:
    """Those in which systemd tracks processes. None of them limits resources on a host with cgroups v1."""
    paths = {line.split(":")[1]: line.split(":")[2][1:] for line in Path("/proc/self/cgroup").read_text().splitlines()}
    top = Path("/sys/fs/cgroup")
    if (top / "cgroup.procs").exists():
        return [top / paths[""]]
    return [top / "unified" / paths[""], top / "systemd" / paths["name=systemd"]]


class Computer:
    """Its disk lasts until `destroy`."""

    def __init__(self, world: "World", name: str) -> None:
        self.world, self.name, self.root = world, name, world.directory / "machines" / name
        self.cgroups = [one / f"{world.directory.name}-{name}" for one in own_cgroups()]
        shell(f"ip netns add {name} && ip link add to-{name} master bridge up type veth peer eth0 netns {name}")
        shell(f"ip -n {name} address add {ADDRESSES[name]}/24 dev eth0 && ip -n {name} link set eth0 up")
        shell(f"ip -n {name} link set lo up")
        self.create()
        world.callback(self.power_off)

    def create(self) -> None:
        shell(f"mkdir -p {self.root.parent} && cp -a {self.world.image} {self.root}")
        with (self.root / "etc/ssl/certs/ca-certificates.crt").open("a") as bundle:
            bundle.write(self.world.authorities.read_text())
        for number, authority in enumerate(self.world.authorities.read_text().split("-----BEGIN")[1:]):
            (self.root / f"usr/local/share/ca-certificates/{number}.crt").write_text("-----BEGIN" + authority)
        (self.root / "etc/hostname").write_text(self.name)
        (self.root / "root/.ssh").mkdir(exist_ok=True)
        shutil.copy(self.world.directory / "ssh-key.pub", self.root / "root/.ssh/authorized_keys")
        self.boot()

    def boot(self) -> None:
        for cgroup in self.cgroups:
            cgroup.mkdir()
        enter = "".join(f"echo $$ >{cgroup}/cgroup.procs; " for cgroup in self.cgroups)
        mounts = f"--bind {self.world.backups}:/mnt/backup --bind-ro /etc/hosts --bind {self.world.database.directory}"
        place = f"-D {self.root} -M {self.name} --network-namespace-path /run/netns/{self.name}"
        options = "--register no --keep-unit --resolv-conf off --timezone off --link-journal no --console pipe"
        command = f"{enter}exec systemd-nspawn -qb {place} {options} {mounts}:/run/database"
        with (self.world.logs / f"{self.name}.log").open("a") as log:
            self.supervisor = subprocess.Popen(command, shell=True, stdout=log, stderr=log)
        wait_until(
            f"{self.name} boots", lambda: self.init() and self.run("systemctl is-active ssh", None) == "active\n"
        )

    def init(self) -> str:
        """The process id of its systemd."""
        assert self.supervisor.poll() is None, f"{self.name} has stopped; see {self.world.logs}"
        children = Path(f"/proc/{self.supervisor.pid}/task/{self.supervisor.pid}/children").read_text().split()
        with contextlib.suppress(OSError):
            return next((one for one in children if Path(f"/proc/{one}/comm").read_text() == "systemd\n"), "")
        return ""

    def run(self, command: str, expected: int | None = 0, user: str = "root") -> str:
        enter = ["nsenter", "--all", "--target", self.init(), "runuser", "--login", user, "--command", command]
        done = subprocess.run(enter, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=5 * PATIENCE)
        assert expected in (None, done.returncode), f"{self.name}: {command}: exit {done.returncode}\n{done.stdout}"
        return done.stdout

    def power_off(self) -> None:
        if self.supervisor.poll() is None:
            os.kill(int(self.init()), 9)
            self.supervisor.wait(PATIENCE)
        for cgroup in self.cgroups:
            for directory, _, _ in os.walk(cgroup, topdown=False):
                os.rmdir(directory)

    def destroy(self) -> None:
        """An empty machine takes its address."""
        self.power_off()
        shutil.rmtree(self.root)
        self.create()


class World(Machine):
    def __init__(self, directory: Path, image: Path, tarball: Path) -> None:
        super().__init__(directory, Authority(directory / "tls", {}))
        self.image, self.tarball, self.backups = image, tarball, directory / "backups"
        self.authorities, self.hosts = directory / "authorities.pem", directory / "hosts"

    def start(self) -> None:
        self.backups.mkdir(mode=0o777)
        self.set_names(NAMES)
        shell(f"mount --bind {self.hosts} /etc/hosts && mkdir -p /run/netns && mount -t tmpfs none /run/netns")
        shell(f"ip link set lo up && ip link add bridge up type bridge && ip address add {GATEWAY}/24 dev bridge")
        shell(f"ssh-keygen -q -t ed25519 -N '' -f {self.directory}/ssh-key")
        self.mail = MailServer(self.directory, "smtps", GATEWAY)
        self.mail.tls.load_cert_chain(*self.authority.issue("mail", GATEWAY))
        self.database = self.enter_context(postgres())
        self.database.directory.chmod(0o711)
        self.start_pebble()
        self.machines = {name: Computer(self, name) for name in ADDRESSES}
        self.operator = self.machines["operator"]
        home = self.operator.root / "home/admin"
        (home / ".ssh").mkdir()
        (home / ".ssh/config").write_text("StrictHostKeyChecking accept-new\nLogLevel error\n")
        shutil.copy(self.directory / "ssh-key", home / ".ssh/id_ed25519")
        shutil.copy(self.tarball, home)
        self.operator.run("chown -R admin: /home/admin && apt-get -qq update && apt-get -qq -y install restic curl")

    def set_names(self, names: dict[str, str]) -> None:
        lines = [f"{ADDRESSES[host]} {name}.{DOMAIN}" for name, host in names.items()]
        self.hosts.write_text("\n".join(["127.0.0.1 localhost operator a b c", *lines, ""]))

    def start_pebble(self) -> None:
        certificate, key = map(str, self.authority.issue("acme", GATEWAY))
        ports = {"listenAddress": f"{GATEWAY}:14000", "managementListenAddress": f"{GATEWAY}:15000", "httpPort": 80}
        config = self.directory / "pebble.json"
        config.write_text(json.dumps({"pebble": ports | {"certificate": certificate, "privateKey": key}}))
        Process(self, "pebble", "env", "PEBBLE_VA_NOSLEEP=1", "PEBBLE_WFE_NONCEREJECT=0", "pebble", "-config", config)
        root = wait_until("Pebble answers", lambda: (reply := ask(f"https://{GATEWAY}:15000/roots/0")).status and reply)
        self.authorities.write_text(self.authority.certificate.read_text() + root.body.decode())
        os.environ["SSL_CERT_FILE"] = str(self.authorities)
        tls.cache_clear()

    def certificate(self, name: str) -> str:
        return ssl.get_server_certificate((f"{name}.{DOMAIN}", 443))
