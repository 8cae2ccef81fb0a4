#!/usr/bin/env python3
"""pandas, pyarrow, fsspec and DuckDB read a link in place, without any Circula software."""
import gzip
import subprocess
import unittest

from connector_market import ENVIRONMENT, ConnectorTest, await_value, is_listening, tool
from folder_market import CONDA_PROGRAMS, NO_METADATA, FolderTest, digest_of, rclone_source, read_tree
from reverse_proxy import free_port

PYTHON = CONDA_PROGRAMS / "python"
WRITE_PARQUET = """
import sys, numpy, pyarrow, pyarrow.parquet
columns = {f"c{n}": numpy.arange(200_000) * 10 + n for n in range(10)}
pyarrow.parquet.write_table(pyarrow.table(columns), sys.argv[1], compression="none", use_dictionary=False)
"""
SUM_COLUMN = """
import sys, fsspec, pyarrow.parquet
with fsspec.open(sys.argv[1], cache_type="none") as file:
    print(sum(pyarrow.parquet.ParquetFile(file).read(columns=["c3"])["c3"].to_pylist()))
"""
WRITE_DAYS = """
import sys, pathlib, pyarrow, pyarrow.parquet
for day in range(1, 31):
    partition = pathlib.Path(sys.argv[1], f"trips/day={day}")
    partition.mkdir(parents=True)
    pyarrow.parquet.write_table(pyarrow.table({"fare": [day] * 1000}), partition / "part-0.parquet")
"""
ALL_FARES = sum(range(1, 31)) * 1000
READ_PARTITION = """
import sys, fsspec, pandas, pyarrow.dataset
link, http = sys.argv[1], fsspec.filesystem("http", encoded=True)
print(pandas.read_parquet(f"{link}trips/day=7/part-0.parquet")["fare"].sum())
days = pyarrow.dataset.dataset(http.glob(f"{link}trips/*/*.parquet"), filesystem=http, partitioning="hive")
print(sum(days.to_table(filter=pyarrow.dataset.field("day") == 8)["fare"].to_pylist()))
"""
FETCH_AT_ONCE = """
import sys, fsspec, hashlib
http = fsspec.filesystem("http", encoded=True)
for content in http.cat(http.glob(f"{sys.argv[1]}trips/*/*.parquet"), batch_size=30).values():
    print(hashlib.sha256(content).hexdigest())
"""
# Through pyarrow, because DuckDB refuses conda-forge's unsigned build of its extension httpfs.
QUERY = """
import sys, duckdb, fsspec, pyarrow.dataset
http = fsspec.filesystem("http", encoded=True)
database = duckdb.connect(config={"autoinstall_known_extensions": False, "autoload_known_extensions": False})
trips = pyarrow.dataset.dataset(http.glob(f"{sys.argv[1]}trips/*/*.parquet"), filesystem=http, partitioning="hive")
print(*database.execute("SELECT count(DISTINCT day), sum(fare) FROM trips").fetchone())
"""
READ_BUCKET = """
import os, sys
os.environ.update(%r)
import pyarrow.dataset, pyarrow.fs
keys = {"access_key": "buyer", "secret_key": "password"}
s3 = pyarrow.fs.S3FileSystem(**keys, region="us-east-1", endpoint_override=sys.argv[1])
print(sum(pyarrow.dataset.dataset("trips", filesystem=s3, partitioning="hive").to_table()["fare"].to_pylist()))
"""


class Tables(ConnectorTest):
    def test_pandas_recognises_a_compressed_csv_file(self) -> None:
        _, contract = self.sell(self.seller.file("公交.csv.gz", gzip.compress("stop,buses\n码头,12\n".encode())))
        reading = "import sys, pandas; print(pandas.read_csv(sys.argv[1]).to_dict('records'))"
        self.assertEqual(tool(PYTHON, "-c", reading, self.link(contract)), "[{'stop': '码头', 'buses': 12}]\n")

    def test_pyarrow_transfers_only_the_column_that_it_reads(self) -> None:
        file = self.seller.folder() / "readings.parquet"
        tool(PYTHON, "-c", WRITE_PARQUET, file)
        _, contract = self.sell(file)
        self.assertEqual(int(tool(PYTHON, "-c", SUM_COLUMN, self.link(contract))), sum(range(3, 2_000_000, 10)))
        await_value(lambda: self.connector.metric("downloads"), 0)
        share = self.connector.metric("sent_bytes_total") / file.stat().st_size
        print(f"{share:.0%} of the file was transferred")
        self.assertTrue(0.09 < share < 0.2, share)


class Folders(FolderTest):
    def test_every_reader_reads_partitioned_parquet_files(self) -> None:
        tool(PYTHON, "-c", WRITE_DAYS, self.source)
        tree = read_tree(self.source)
        _, contract, _ = self.sell_folder(tree)
        link = self.link(contract)
        with self.subTest("pandas and pyarrow"):
            self.assertEqual(tool(PYTHON, "-c", READ_PARTITION, link).split(), ["7000", "8000"])
        with self.subTest("fsspec"):
            self.assertCountEqual(tool(PYTHON, "-c", FETCH_AT_ONCE, link).split(), map(digest_of, tree.values()))
        with self.subTest("DuckDB"):
            self.assertEqual(tool(PYTHON, "-c", QUERY, link), f"30 {ALL_FARES}\n")
        with self.subTest("a newer rclone than Debian's"):
            tool(CONDA_PROGRAMS / "rclone", "sync", *rclone_source(link), copy := self.seller.folder())
            self.assertEqual(read_tree(copy), tree)
        with self.subTest("pyarrow through rclone serve s3"):
            self.assertEqual(int(tool(PYTHON, "-c", READ_BUCKET % NO_METADATA, self.serve_s3(link))), ALL_FARES)

    def serve_s3(self, link: str) -> str:
        port = free_port()
        options = f"serve s3 --read-only --auth-key buyer,password --addr 127.0.0.1:{port} --quiet".split()
        server = subprocess.Popen([CONDA_PROGRAMS / "rclone", *options, *rclone_source(link)], env=ENVIRONMENT)
        self.addCleanup(server.wait)
        self.addCleanup(server.kill)
        await_value(lambda: is_listening(port), True)
        return f"http://127.0.0.1:{port}"


if __name__ == "__main__":
    if not PYTHON.exists():
        print("SKIPPED: pyarrow is not installed: scripts/install-table-readers")
        raise SystemExit(77)
    unittest.main()
