#!/usr/bin/env python3
"""Runs promtool on the alert rules. Every health finding must raise one alert, with the urgency in the manual."""
import json
import re
import subprocess
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
RULES = ROOT / "monitoring/alerts.yml"


def findings() -> list[str]:
    source = (ROOT / "node/health/finding.cpp").read_text("utf-8")
    names = re.findall(r'case FindingKind::\w+:\s+return "(\w+)";', source)
    assert names, "word_of(FindingKind) has moved"
    return names


def severity(finding: str) -> str:
    manual = (ROOT / "docs/operations/monitoring.md").read_text("utf-8")
    urgent, others = manual.split("These can wait for working hours")
    row = f"\n| `{finding}` |"
    assert row in urgent + others, f"monitoring.md does not list {finding}"
    return "critical" if row in urgent else "warning"


def finding_test(finding: str) -> dict[str, object]:
    """Two nodes report the finding about node 3 for 20 minutes."""
    labels = f'job="circula", finding="{finding}"'
    # These concern no particular node.
    about = "" if finding in ("key_recovery", "rule_fault", "calendar_ends") else 'about="3"'
    firing = 'count without (alertname, alertstate) (ALERTS{alertstate="firing"})'
    alert = {"labels": f'{{{labels}, severity="{severity(finding)}", {about}}}', "value": 1}
    return {
        "name": finding,
        "interval": "1m",
        "input_series": [
            {"series": f'circula_finding{{{labels}, about="3", instance="{node}"}}', "values": "1x20 stale"}
            for node in "ab"
        ],
        "promql_expr_test": [
            {"expr": firing, "eval_time": "20m", "exp_samples": [alert]},
            {"expr": firing, "eval_time": "21m", "exp_samples": []},
        ],
    }


def main() -> None:
    subprocess.run(["promtool", "check", "rules", "--lint-fatal", RULES], check=True)
    with tempfile.TemporaryDirectory() as directory:
        generated = Path(directory, "findings_test.yml")
        generated.write_text(json.dumps({"rule_files": [str(RULES)], "tests": list(map(finding_test, findings()))}))
        written = Path(__file__).with_suffix(".yml")
        subprocess.run(["promtool", "test", "rules", written, generated], check=True)


if __name__ == "__main__":
    main()
