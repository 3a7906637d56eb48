#!/usr/bin/env bash
# Adds a Java runtime to the packages that './mvnw -Ppackages package' built, and writes the results to tools/target/self-contained.
#
#   self-contained.sh [tar] [deb] [rpm]      default: all three
#
# deb needs Debian's package dpkg-dev, and rpm needs dpkg and rpm. Nothing needs root.
set -euo pipefail
umask 022
here=$(cd "$(dirname "$0")" && pwd)
checkout=$(cd "$here/../../../.." && pwd)
target=$checkout/tools/target
output=$target/self-contained

fail() {
  echo "self-contained.sh: $1" >&2
  exit 2
}

need() { # program, its Debian package
  command -v "$1" >/dev/null || fail "$1 is missing; install the package $2"
}

build_tar() {
  tar -xzf "$target/stowage-$version.tar.gz" --no-same-owner --no-same-permissions
  cp -a runtime "stowage-$version/lib/runtime"
  tar -c --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner "stowage-$version" |
    gzip -n >"built/stowage-$version-linux-$(uname -m).tar.gz"
}

# Unpacks the Debian package and adds the runtime. Machine code does not belong in /usr/share.
stage() { # directory
  mkdir -p "$1"
  dpkg-deb --extract "$portable_deb" "$1"
  mkdir -p "$1/usr/lib/stowage"
  cp -a runtime "$1/usr/lib/stowage/runtime"
  ln -s ../../../lib/stowage/runtime "$1/usr/share/stowage/lib/runtime"
}

build_deb() {
  local root=debian/stowage binaries libraries
  local runtime=$PWD/$root/usr/lib/stowage/runtime
  stage $root
  dpkg-deb --control "$portable_deb" $root/DEBIAN
  # Temurin needs only the C library, but a distribution's JDK also links to zlib and libstdc++.
  printf 'Source: stowage\n\nPackage: stowage\nArchitecture: any\n' >debian/control
  mapfile -t binaries < <(find "$runtime" -type f \( -name '*.so' -o -perm -u+x \))
  libraries=$(dpkg-shlibdeps -O --warnings=0 "-l$runtime/lib" "-l$runtime/lib/server" "${binaries[@]}" 2>warnings) || fail "$(cat warnings)"
  sed -i -e "s/^Architecture: .*/Architecture: $(dpkg --print-architecture)/" \
    -e "/^Depends: /s/openjdk-[^,]*/${libraries#shlibs:Depends=}/" \
    -e "s/^Installed-Size: .*/Installed-Size: $(du -sk --apparent-size $root | cut -f 1)/" $root/DEBIAN/control
  (cd $root && find usr -type f -print0 | LC_ALL=C sort -z | xargs -0 md5sum >DEBIAN/md5sums)
  dpkg-deb --root-owner-group -Zgzip -z6 --build $root built >/dev/null
}

build_rpm() {
  local private
  stage rpm/root
  rm rpm/root/usr/share/doc/stowage/{changelog*.gz,copyright}
  install -D -m 644 -t rpm/root/usr/share/licenses/stowage "$checkout/LICENSE" rpm/root/usr/share/doc/stowage/THIRD-PARTY.txt
  # rpmbuild reads the dependencies of executable files only.
  find rpm/root -name '*.so' -exec chmod +x {} +
  private=$(find runtime -name '*.so' -printf '%f\n' | paste -sd '|')
  rpmbuild -bb --quiet --define "_topdir $PWD/rpm" --define "_dbpath $PWD/rpm/database" --define "_tmppath $PWD/rpm" \
    --define "stowage_version $package_version" --define "stowage_packager $(dpkg-deb --field "$portable_deb" Maintainer | sed 's/[\\%]/&&/g')" \
    --define "__requires_exclude ^($private)" "$here/stowage.spec"
  mv rpm/RPMS/*/*.rpm built
}

[ $# -gt 0 ] || set -- tar deb rpm
for kind; do
  case $kind in
  tar) ;;
  deb) need dpkg-shlibdeps dpkg-dev ;;
  rpm) need dpkg-deb dpkg && need rpmbuild rpm ;;
  *) fail "unknown kind of package '$kind'; choose from tar, deb and rpm" ;;
  esac
done
[ "$(uname -s)" = Linux ] || fail 'the packages contain the Java runtime of this machine, which must run Linux'
version=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' "$checkout/pom.xml")
package_version=${version/-SNAPSHOT/\~snapshot}
portable_deb=$target/stowage_${package_version}_all.deb
[ -f "$portable_deb" ] || fail "$portable_deb is missing; run ./mvnw -Ppackages package first"
SOURCE_DATE_EPOCH=$(date +%s -d "$(sed -n 's|.*<project.build.outputTimestamp>\(.*\)<.*|\1|p' "$checkout/pom.xml")")
export SOURCE_DATE_EPOCH
# shellcheck source=/dev/null
. "$checkout/.mvn/find-jdk.sh"
stowage_find_java 25 jlink || fail 'no JDK 25 found; set JAVA_HOME'

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir -p built "$output"
JAVA_HOME=${stowage_java_home:?} sh "$here/runtime.sh" runtime
# The JDK's own class cache, for starts without the launcher's. jlink's --generate-cds-archive would add several variants.
runtime/bin/java -Xshare:dump >/dev/null
chmod 644 runtime/lib/server/classes.jsa
for kind; do
  "build_$kind"
done
for file in built/*; do
  # Renamed last, so that a reader never sees a partial file.
  mv "$file" "$output/.$$" && mv "$output/.$$" "$output/${file#*/}" || exit
  echo "$output/${file#*/}"
done
