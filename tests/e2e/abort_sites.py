"""scripts/abort-sites rejects planted abort sites, and accepts their checked forms."""
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
HEADER = """
struct Target { std::optional<int> contract = {}; const Asset* asset() const; };
template <class Fields> std::optional<Fields> read(const Key& key);
[[nodiscard]] Result<std::map<int, int>> settle(int amount);
const Terms* terms_of(int version);
"""

REJECTED = [
    "assert(amount > 0);",
    "std::abort();",
    "if (amount < 0) std::terminate();",
    "__builtin_unreachable();",
    "return *execution.read<Hold>(key(1, name(2)));",
    "use(execution.read<Hold>(key)->amount());",
    "use(execution\n.read<Hold>(key)\n->amount());",
    "use(1, *settle(1));",
    "return terms_of(1)->rate;",
    "return 2 * *local(1);",
    "return std::ranges::find(rows, 1)->name;",
    "const auto hold = execution.read<Hold>(key); return hold->amount();",
    "auto hold = execution.read<Hold>(key); return *std::move(hold);",
    "auto hold = execution.read<Hold>(key); use(*hold); if (!hold) return;",
    "auto hold = execution.read<Hold>(key); if (!hold->pinned()) return;",
    "auto hold = execution.read<Hold>(key); if (!holder) return; use(*hold);",
    "const Terms* terms = terms_of(1); return terms->rate;",
    "std::optional<int> least; return *least;",
    "const auto row = rows.find(1); return row->second;",
    "{ auto hold = execution.read<Hold>(a); if (!hold) return; }\n{ auto hold = execution.read<Hold>(b); use(*hold); }",
    "use(*target.contract);",
    "return target.asset()->grade();",
]
ACCEPTED = [
    'assume(amount > 0, "assert(amount)");  // std::abort()',
    "static_assert(sizeof(int) == 4);",
    "return terminate(execution, body.terminate());",
    "return execution.must_read<Hold>(key).amount() * terms(1);",
    "return must(terms_of(1)).rate + must(target.contract);",
    "*state.mutable_terms() = terms; state.add_lines()->set_amount(1);",
    "auto hold = execution.read<Hold>(key); if (!hold) return; use(*std::move(hold));",
    "if (const auto hold = execution.read<Hold>(key)) use(*hold);",
    "const auto hold = execution.read<Hold>(key); return hold ? hold->amount() : 0;",
    "const Terms* terms = terms_of(1); return terms != nullptr && terms->rate > 0;",
    "const auto row = rows.find(1); if (row == rows.end()) return; use(row->second);",
    "if (target.contract) use(*target.contract);",
    "return target.asset() != nullptr && target.asset()->grade() > 1;",
]


class AbortSites(unittest.TestCase):
    def rejected(self, bodies, path="ledger/new_module/rule.cpp"):
        """The bodies, each planted in a function of its own, that the script reports."""
        tree = Path(self.enterContext(tempfile.TemporaryDirectory()))
        source, body_at = "std::optional<int> local(int number);\n", {}
        for body in bodies:
            first = source.count("\n") + 1
            source += f"void rule() {{\n  {body}\n}}\n"
            body_at.update({line: body for line in range(first, source.count("\n") + 1)})
        for name, text in {"ledger/state/execution.h": HEADER, path: source}.items():
            (tree / name).parent.mkdir(parents=True)
            (tree / name).write_text(text)
        (tree / "scripts").mkdir()
        done = subprocess.run([shutil.copy(ROOT / "scripts/abort-sites", tree / "scripts")], capture_output=True)
        lines = [int(line.split(":")[1]) for line in done.stdout.decode().splitlines() if line.startswith(path)]
        self.assertEqual((done.returncode, done.stderr), (1 if lines else 0, b""))
        return [body_at[line] for line in lines]

    def test_rejects_each_planted_site_once(self):
        self.assertEqual(self.rejected(ACCEPTED + REJECTED), REJECTED)

    def test_accepts_checked_code(self):
        self.assertEqual(self.rejected(ACCEPTED), [])

    def test_storage_may_assert(self):
        self.assertEqual(self.rejected(REJECTED, "ledger/storage/file.cpp"), [])


if __name__ == "__main__":
    unittest.main()
