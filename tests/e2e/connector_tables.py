#!/usr/bin/env python3
"""pandas and pyarrow read a link, without any Circula software."""
import gzip
import unittest

from connector_market import ROOT, ConnectorTest, await_value, tool

PYTHON = ROOT / "build/table-readers/bin/python"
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


if __name__ == "__main__":
    if not PYTHON.exists():
        print("SKIPPED: pyarrow is not installed: scripts/install-table-readers")
        raise SystemExit(77)
    unittest.main()
