#!/bin/sh
# Packs the Helm chart, without needing Helm. Called by image.sh: chart.sh VERSION TIMESTAMP, in target.
set -eu
rm -rf chart
mkdir chart
cp -R ../src/main/chart chart/stowage
cp ../../LICENSE ../../docs/monitoring/alerts.yml ../src/main/conf/stowage.conf chart/stowage
sed -i "/^# The build/d; s/: 0\.0\.0$/: $1/" chart/stowage/Chart.yaml
tar -C chart --sort=name --mtime="$2" --numeric-owner --owner=0 --group=0 --mode=go=u-w -I 'gzip -n' -cf "stowage-$1-chart.tgz" stowage
rm -rf chart
