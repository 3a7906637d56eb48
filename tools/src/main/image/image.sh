#!/bin/sh
# Makes the container image, its Compose file and its Helm chart. The image has the program, a Java runtime, and this machine's shell and C library. Nothing is
# fetched. Called by the build: image.sh VERSION TIMESTAMP, in target, with JAVA_HOME.
set -eu
umask 022
version=$1
timestamp=$2
user=5707

case "$(uname -sm) $(getconf GNU_LIBC_VERSION 2>/dev/null)" in
'Linux x86_64 glibc '*) architecture=amd64 ;;
'Linux aarch64 glibc '*) architecture=arm64 ;;
*)
  echo 'No image is made: that takes Linux with the GNU C library, on x86_64 or aarch64.'
  exit 0
  ;;
esac

rm -rf image
root=image/root
home=$root/opt/stowage
doc=$root/usr/share/doc
mkdir -p "$home/bin" "$home/lib" "$doc/stowage" "$root/etc/stowage" "$root/var/lib" image/oci/blobs/sha256

# The class that 'system-modules' generates differs from one run to the next.
sh ../src/main/packages/runtime.sh "$home/lib/runtime" --disable-plugin system-modules

# The launcher of the other packages, so that each command gets the same JVM options. Without its class cache, it needs only a shell.
install ../../stowage "$home/bin"
install -m 644 lib/*.jar ../src/main/launcher/*.options ../../.mvn/find-jdk.sh "$home/lib"

copy() {
  [ ! -e "$1" ] || { mkdir -p "$root$(dirname "$1")" && cp -RL "$1" "$root$1"; }
}
# The utilities are for 'kubectl cp' and the chart's restore.sh.
for program in sh gzip ls mkdir mv rm sleep sync tar; do
  copy "/bin/$program"
done
find "$root" -type f \( -name '*.so' -o -perm -u+x \) -exec ldd {} + 2>/dev/null |
  sed -n 's/^[[:space:]]*\(.* => \)\{0,1\}\(\/[^ ]*\) (.*/\2/p' | sort -u | while read -r library; do
  case $library in "$PWD"/*) ;; *) copy "$library" ;; esac
done
# Loaded by the C library itself: names of hosts, and the locale in which names of files are UTF-8.
libc=$(dirname "$(find "$root" -name libc.so.6)")
for library in libresolv.so.2 libnss_dns.so.2 libnss_files.so.2; do
  copy "${libc#"$root"}/$library"
done
copy /usr/lib/locale/C.utf8

# The licences of what was copied from this machine, and the packages whose sources a publisher must offer.
copy_licence() { # a file of this machine; prints its source package
  real=$(readlink -f "$1")
  if package=$(dpkg-query -S "$real" 2>/dev/null || dpkg-query -S "${real#/usr}" 2>/dev/null); then
    package=$(echo "$package" | sed -n '$s/: .*//p')
    copyright=/usr/share/doc/${package%:*}/copyright
    texts="$copyright $(grep -o '/usr/share/common-licenses/[[:alnum:].-]*[[:alnum:]]' "$copyright" || true)"
    dpkg-query -W -f '${source:Package} ${source:Version}\n' "$package"
  elif package=$(rpm -qf --queryformat '%{SOURCERPM}' "$real" 2>/dev/null); then
    texts=$(rpm -qf --licensefiles "$real")
    echo "$package"
  else
    texts=
    echo "warning: the image lacks the licence of $1, which neither dpkg nor rpm knows" >&2
  fi
  for text in $texts; do
    copy "$text"
  done
}
find "$root" -path "$home" -prune -o -type f -printf '/%P\n' >image/copied
while read -r file; do
  copy_licence "$file"
done <image/copied >image/sources
sort -u image/sources >"$doc/source-packages.txt"
ln -s ../../../opt/stowage/lib/runtime/legal "$doc/java"
install -m 644 ../../LICENSE THIRD-PARTY.txt "$doc/stowage"

echo 'hosts: files dns' >"$root/etc/nsswitch.conf"
echo "stowage:x:$user:$user::/var/lib/stowage:/" >"$root/etc/passwd"
echo "stowage:x:$user:" >"$root/etc/group"
mkdir -m 1777 "$root/tmp"
# A container that is given another user runs with group 0.
mkdir -m 770 "$root/var/lib/stowage"

# The same files give the same image.
pack() { # file, what
  file=$1
  shift
  tar -C "$root" --sort=name --format=posix --pax-option=delete=atime,delete=ctime --mtime="$timestamp" --numeric-owner "$@" -f "$file"
}
digest() {
  sha256sum "$1" | cut -d ' ' -f 1
}
blob() { # moves a file among the blobs, and prints its digest
  name=$(digest "$1")
  mv "$1" "image/oci/blobs/sha256/$name"
  echo "$name"
}
# The runtime apart: it stays the same from version to version.
pack image/system.tar -c --owner=0 --group=0 --exclude=./opt/stowage --exclude=./usr/share/doc/stowage --exclude=./var/lib/stowage .
pack image/system.tar -r --owner=0 --group=0 ./opt/stowage/lib/runtime
pack image/system.tar -r --owner=$user --group=0 ./var/lib/stowage
pack image/program.tar -c --owner=0 --group=0 --exclude=./opt/stowage/lib/runtime ./opt/stowage ./usr/share/doc/stowage
system_content=$(digest image/system.tar)
program_content=$(digest image/program.tar)
gzip -n image/system.tar image/program.tar
system=$(blob image/system.tar.gz)
program=$(blob image/program.tar.gz)

# As 'docker save' writes it: manifest.json for older programs, the rest by the OCI's specification.
blobs=image/oci/blobs/sha256
cat >image/config.json <<END
{"architecture":"$architecture","os":"linux","created":"$timestamp",
"config":{"User":"$user:$user","Entrypoint":["/opt/stowage/bin/stowage"],"Cmd":["serve"],"WorkingDir":"/",
"Env":["PATH=/opt/stowage/bin:/opt/stowage/lib/runtime/bin:/bin","LC_ALL=C.UTF-8","STOWAGE_CACHE=off","STOWAGE_DIR=/var/lib/stowage"],
"Volumes":{"/var/lib/stowage":{}},
"Labels":{"org.opencontainers.image.title":"stowage","org.opencontainers.image.version":"$version","org.opencontainers.image.licenses":"Apache-2.0"}},
"rootfs":{"type":"layers","diff_ids":["sha256:$system_content","sha256:$program_content"]}}
END
config=$(blob image/config.json)
entry() { # media type, digest
  printf '{"mediaType":"application/vnd.oci.image.%s","digest":"sha256:%s","size":%s' "$1" "$2" "$(wc -c <"$blobs/$2")"
}
cat >image/manifest.json <<END
{"schemaVersion":2,"mediaType":"application/vnd.oci.image.manifest.v1+json","config":$(entry config.v1+json "$config")},
"layers":[$(entry layer.v1.tar+gzip "$system")},$(entry layer.v1.tar+gzip "$program")}]}
END
manifest=$(blob image/manifest.json)
cat >image/oci/index.json <<END
{"schemaVersion":2,"mediaType":"application/vnd.oci.image.index.v1+json","manifests":[$(entry manifest.v1+json "$manifest"),
"annotations":{"io.containerd.image.name":"localhost/stowage:$version","org.opencontainers.image.ref.name":"$version"}}]}
END
echo '{"imageLayoutVersion":"1.0.0"}' >image/oci/oci-layout
cat >image/oci/manifest.json <<END
[{"Config":"blobs/sha256/$config","RepoTags":["localhost/stowage:$version"],
"Layers":["blobs/sha256/$system","blobs/sha256/$program"]}]
END
root=image/oci
pack "stowage-$version-image.tar" -c --owner=0 --group=0 blobs index.json manifest.json oci-layout
rm -rf image
sed "s/@VERSION@/$version/" ../src/main/image/compose.yaml >"stowage-$version-compose.yaml"
sh ../src/main/image/chart.sh "$version" "$timestamp"
