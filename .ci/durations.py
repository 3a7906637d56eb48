#!/usr/bin/env python3
"""Writes the duration of each test to target/test-durations.tsv, and prints the slowest classes."""

from collections import defaultdict
from pathlib import Path
from xml.etree import ElementTree

SHOWN_CLASSES = 20


def main() -> None:
    reports = [report for module in ("*", "*/*") for report in Path().glob(f"{module}/target/*-reports/TEST-*.xml")]
    tests: list[tuple[float, str]] = []
    classes: dict[str, float] = defaultdict(float)
    for report in reports:
        suite = ElementTree.parse(report).getroot()
        # A class's time includes the set-up that its tests share, such as a cluster.
        classes[suite.get("name", "")] += float(suite.get("time", "0"))
        for case in suite.iter("testcase"):
            tests.append((float(case.get("time", "0")), f"{case.get('classname')}.{case.get('name')}"))

    output = Path("target/test-durations.tsv")
    output.parent.mkdir(exist_ok=True)
    output.write_text("".join(f"{seconds:.3f}\t{name}\n" for seconds, name in sorted(tests, reverse=True)), encoding="utf-8")
    print(f"The slowest test classes; {output} has each test:")
    for name in sorted(classes, key=lambda each: -classes[each])[:SHOWN_CLASSES]:
        print(f"{classes[name]:6.0f} s  {name}")


if __name__ == "__main__":
    main()
