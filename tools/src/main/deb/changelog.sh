#!/bin/sh
# Writes the two changelogs that Debian wants of a package. Called by the build: changelog.sh VERSION TIMESTAMP, in target.
set -eu
here=$(dirname "$0")
version=$(echo "$1" | sed 's/-SNAPSHOT$/~snapshot/')
# GNU's date, else that of BSD.
date=$(date -u -R -d "$2" 2>/dev/null || date -u -R -j -f %Y-%m-%dT%H:%M:%SZ "$2")

mkdir -p debian
gzip -9n <"$here/../../../../CHANGELOG.md" >debian/changelog.gz
gzip -9n >debian/changelog.Debian.gz <<END
stowage ($version) unstable; urgency=medium

  * Stowage $version. What has changed stands in changelog.gz.

 -- $(sed -n 's/^Maintainer: //p' "$here/control/control")  $date
END
