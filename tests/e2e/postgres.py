"""A PostgreSQL server from Debian's package, which listens only on a socket in its own temporary directory."""
import contextlib
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

PROGRAMS = max(Path("/usr/lib/postgresql").glob("*/bin/initdb"), default=None)


class Postgres:
    def __init__(self, directory):
        self.directory = directory
        self.owner = "postgres" if os.geteuid() == 0 else None  # the server refuses to run as root
        if self.owner:
            shutil.chown(directory, self.owner)
        self.program("initdb", "--username=admin", "--auth=trust", "--encoding=UTF8", "--locale=C.UTF-8", "--no-sync")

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
def postgres():
    if not PROGRAMS:
        print("SKIPPED: postgresql is not installed: scripts/setup test-all")
        sys.exit(77)
    with tempfile.TemporaryDirectory(prefix="circula-pg-") as name:
        server = Postgres(Path(name))
        try:
            server.start()
            yield server
        finally:
            server.crash()
