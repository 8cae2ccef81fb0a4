"""What scripts/bench and scripts/hot-paths make of their measurements."""
import collections
import os
import sys
import unittest

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../scripts"))
from benchmark import large, plot, table  # noqa: E402  pylint: disable=wrong-import-position
from benchmark.instructions import compare  # noqa: E402  pylint: disable=wrong-import-position

Way = collections.namedtuple("Way", "name clients batch")


def answer(rate, p50_us):
    return {"records_per_second": rate, "to_ordered": {"p50_us": p50_us, "p99_us": 2 * p50_us},
            "cpu_us_per_record_and_node": 100, "written_bytes_per_record_and_node": 1_000}


class Table(unittest.TestCase):
    def test_has_medians_and_the_ratios_of_each_round(self):
        way = Way("One client", 1, 1)
        rounds = []
        for etcd, new, grown in ((100, 50, 40), (1_000, 300, 300), (500, 200, 100)):
            rounds.append({("etcd", way): answer(etcd, 1_500), ("new", way): answer(new, 3_000),
                           ("bare", way): answer(2 * new, 2_000), ("bare", "trade"): 12 * new,
                           ("grown", way): answer(grown, 3_000), ("new", "trade"): 10 * new, ("grown", "trade"): 5 * new,
                           **{(name, "memory"): 64 * 2**20 for name in table.SYSTEMS}})
        rows = table.table([way], rounds, 1_000_000, "3.4").splitlines()
        self.assertEqual(rows[2], "| One client: records/s | 500 | 200 | 100 | 400 |")
        self.assertEqual(rows[3], "| One client: p50 latency, ms | 1.5 | 3.0 | 3.0 | 2.0 |")
        self.assertEqual(rows[-2], "| Trading, one client, batches of 100: records/s |  | 2,000 | 1,000 | 2,400 |")
        self.assertEqual(rows[-1], "| Memory per node, MiB | 64 | 64 | 64 | 64 |")
        rows = table.ratios([way, way], rounds, 1_000_000).splitlines()
        self.assertEqual([row.split(" | ")[1] for row in rows[3:]], ["0.40 (0.30 to 0.50) |", "0.50 (0.50 to 0.50) |"])

    def test_replaces_only_the_measured_parts_of_the_page(self):
        page = "# Title\n\nCommit a:\n\n| Audit, old |\n|---|\n\nText\n\n| Bytes | 1 |\n"
        self.assertEqual(table.with_parts(page, ["| Bytes | 2 |\n", "Commit b:\n", "| Audit |\n"]),
                         "# Title\n\nCommit b:\n\n| Audit |\n\nText\n\n| Bytes | 2 |\n")
        with self.assertRaises(ValueError):
            table.with_parts(page, ["| Page |\n"])


class Large(unittest.TestCase):
    def test_months_are_spread_over_the_history_and_never_empty(self):
        self.assertEqual(large.months(range(1_000, 2_200), 3), [(1_000, 1_010), (1_400, 1_410), (1_800, 1_810)])
        self.assertEqual(large.months(range(5, 6), 2), [(5, 6), (5, 6)])


class Instructions(unittest.TestCase):
    def test_a_tenth_more_fails_and_names_the_path(self):
        grown, _ = compare({"decode": 1_101, "execute": 1_100}, {"decode": 1_000, "execute": 1_000})
        self.assertEqual(grown, ["decode: 1,101 instructions, 10.1 % more than the 1,000 of before"])

    def test_a_baseline_is_out_of_date_when_paths_differ_or_one_got_much_cheaper(self):
        self.assertEqual(compare({"decode": 950}, {"decode": 1_000}), ([], False))
        self.assertEqual(compare({"decode": 500}, {"decode": 1_000}), ([], True))
        self.assertEqual(compare({"decode": 1_000, "new": 1}, {"decode": 1_000}), ([], True))


class Plot(unittest.TestCase):
    def test_labels_never_cover_each_other(self):
        self.assertEqual(plot.apart({"a": 100, "b": 101, "c": 200}), {"a": 86, "b": 101, "c": 200})

    def test_an_axis_ends_at_a_round_number_above_all(self):
        self.assertEqual([plot.round_up(value) for value in (7.5, 101, 300)], [8, 200, 300])


if __name__ == "__main__":
    unittest.main()
