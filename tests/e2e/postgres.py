"""PostgreSQL and PgBouncer from Debian's packages. Each listens only on a socket in its own temporary directory."""
import contextlib
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from one_node import eventually

PROGRAMS = max(Path("/usr/lib/postgresql").glob("*/bin/initdb"), default=None)
PGBOUNCER = Path("/usr/sbin/pgbouncer")


class Postgres:
    def __init__(self, directory, primary):
        self.directory = directory
        self.owner = "postgres" if os.geteuid() == 0 else None  # the server refuses to run as root
        if self.owner:
            shutil.chown(directory, self.owner)
        if primary:
            self.program(
                "pg_basebackup", "-R", "--checkpoint=fast", "--no-sync", "-U", "admin", "-h", primary.directory
            )
        else:
            self.program("initdb", "-U", "admin", "--auth=trust", "--encoding=UTF8", "--locale=C.UTF-8", "--no-sync")

    def program(self, name, *words, check=True):
        command = [PROGRAMS.with_name(name), "-D", self.directory / "data", *words]
        done = subprocess.run(command, user=self.owner, cwd=self.directory, env={}, capture_output=True, text=True)
        assert done.returncode == 0 or not check, done.stdout + done.stderr

    def start(self):
        self.program("pg_ctl", "start", "-t", "120", "-l", self.directory / "log", "-o", f"-h '' -k {self.directory}")

    def crash(self):
        """Ends every server process without a checkpoint, so that the next start replays the log."""
        self.program("pg_ctl", "stop", "--mode=immediate", check=False)

    def database(self, name, options=""):
        Database(self, "postgres").execute(f"CREATE DATABASE {name} {options}")
        return Database(self, name)


class Database:
    def __init__(self, server, name):
        self.url = f"postgresql:///{name}?host={server.directory}&port=5432&user=admin"
        self.psql = [PROGRAMS.with_name("psql"), "-XAtq", "-v", "ON_ERROR_STOP=1", self.url]

    def execute(self, sql):
        done = subprocess.run(
            self.psql, input=f"SET search_path = circula; {sql}", capture_output=True, encoding="utf-8"
        )
        assert done.returncode == 0, f"{sql}\n{done.stderr}"
        return done.stdout.strip()

    def rows(self, query):
        return json.loads(self.execute(f"SELECT json_agg(found) FROM ({query}) found") or "[]")

    def pairs(self, query):
        return dict(row.values() for row in self.rows(query))

    @contextlib.contextmanager
    def locking(self, table):
        with subprocess.Popen(self.psql, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as session:
            print(f"BEGIN; LOCK circula.{table} IN SHARE MODE; SELECT 'locked';", file=session.stdin, flush=True)
            assert session.stdout.readline() == "locked\n"
            yield


@contextlib.contextmanager
def postgres(primary=None):
    """With `primary`, an asynchronous standby of that server."""
    if not PROGRAMS or not PGBOUNCER.exists():
        print("SKIPPED: postgresql or pgbouncer is not installed: scripts/setup test-all")
        sys.exit(77)
    with tempfile.TemporaryDirectory(prefix="circula-pg-") as name:
        server = Postgres(Path(name), primary)
        try:
            server.start()
            yield server
        finally:
            server.crash()


class PgBouncer:
    """In transaction mode, all clients share its one connection to the database `market`."""

    def __init__(self, directory):
        self.directory = directory
        self.config = directory / "pgbouncer.ini"

    def configure(self, server):
        (self.directory / "users").write_text('"admin" ""')
        self.config.write_text(
            f"[databases]\nmarket = host={server.directory}\n[pgbouncer]\nunix_socket_dir = {self.directory}\n"
            f"listen_port = 5432\nauth_type = trust\nauth_file = {self.directory}/users\nadmin_users = admin\n"
            "pool_mode = transaction\ndefault_pool_size = 1\n"
        )

    def switch_to(self, server):
        """Clients stay connected."""
        console = Database(self, "pgbouncer").psql
        self.configure(server)
        subprocess.run([*console, "-c", "PAUSE", "-c", "RELOAD", "-c", "RESUME"], check=True)


@contextlib.contextmanager
def pgbouncer(server):
    with tempfile.TemporaryDirectory(prefix="circula-pg-") as name:
        pooler = PgBouncer(Path(name))
        pooler.configure(server)
        if server.owner:
            shutil.chown(name, server.owner)
        with subprocess.Popen([PGBOUNCER, "-q", pooler.config], user=server.owner, cwd=name, env={}) as process:
            try:
                eventually("PgBouncer listens", (pooler.directory / ".s.PGSQL.5432").exists)
                yield pooler
            finally:
                process.terminate()
