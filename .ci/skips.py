#!/usr/bin/env python3
"""Fails if the test reports below the current directory show a skip that .ci/expected-skips does not list."""

import re
import sys
from pathlib import Path
from xml.etree import ElementTree


def skips(report: Path) -> list[str]:
    found = []
    for case in ElementTree.parse(report).iter("testcase"):
        for skip in case.iter("skipped"):
            test_class = case.get("classname", "").rpartition(".")[2]
            reason = (skip.get("message") or skip.text or "").strip().partition("\n")[0]
            found.append(f"{test_class}.{case.get('name')}: {reason}")
    return found


def main() -> int:
    lines = Path(__file__).with_name("expected-skips").read_text().splitlines()
    expected = [re.compile(line) for line in lines if line and not line.startswith("#")]
    reports = [report for module in ("*", "*/*") for report in Path().glob(f"{module}/target/*-reports/TEST-*.xml")]
    skipped = [skip for report in reports for skip in skips(report)]
    unexpected = [skip for skip in skipped if not any(pattern.search(skip) for pattern in expected)]
    print(f"{len(reports)} test reports, {len(skipped)} skipped tests, {len(unexpected)} not in .ci/expected-skips")
    for skip in sorted(unexpected):
        print(f"unexpected skip: {skip}", file=sys.stderr)
    return 1 if unexpected or not reports else 0


if __name__ == "__main__":
    sys.exit(main())
