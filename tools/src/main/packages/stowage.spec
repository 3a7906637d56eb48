# Built by self-contained.sh, which stages the files and defines the stowage_ macros.

# Package the files unchanged, in a format that older versions of rpm can read.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none
%global _binary_payload w6.gzdio
%global _buildhost localhost
%global use_source_date_epoch_as_buildtime 1
%global clamp_mtime_to_source_date_epoch 1

Name: stowage
Version: %{stowage_version}
Release: 1
Summary: Chunk manager of a distributed block store
License: Apache-2.0 AND GPL-2.0-only WITH Classpath-exception-2.0 AND EPL-2.0 AND MIT AND BSD-2-Clause AND BSD-3-Clause
Packager: %{stowage_packager}
# The runtime's libraries are private.
AutoProv: no
Requires: /usr/sbin/runuser
Requires(post): /usr/sbin/useradd, coreutils

%description
Stowage tracks the disks of a distributed block store, decides where new
replicas go, and reserves the space. This package contains the server, the
agent of a storage node, the stowage command and a Java runtime.

%install
mkdir -p %{buildroot}
cp -al %{_topdir}/root/. %{buildroot}

%post
if [ "$1" -gt 1 ]; then
  sh /usr/share/stowage/lib/prepare-system.sh upgrade
else
  sh /usr/share/stowage/lib/prepare-system.sh install
fi

%preun
if [ "$1" -eq 0 ]; then
  if [ -d /run/systemd/system ]; then
    systemctl stop stowage-agent.service stowage.service || exit
  fi
  rm -f /etc/systemd/system/*.wants/stowage.service /etc/systemd/system/*.wants/stowage-agent.service
fi

%postun
if [ "$1" -eq 0 ]; then
  rm -rf /var/cache/stowage
  if [ -d /run/systemd/system ]; then
    systemctl daemon-reload || true
  fi
fi

%posttrans
# Not earlier: until now, the old version's jars were on the class path too.
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload || true
  systemctl try-restart stowage.service stowage-agent.service || true
fi

%files
%defattr(-,root,root,-)
%config(noreplace) /etc/default/stowage
/usr/bin/*
/usr/lib/stowage
/usr/lib/systemd/system/*
/usr/share/stowage
%doc /usr/share/doc/stowage
%license /usr/share/licenses/stowage
