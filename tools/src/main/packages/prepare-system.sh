#!/bin/sh
# Creates the user and directories of the services. Every kind of package runs it: prepare-system.sh install|upgrade
set -eu

getent group stowage >/dev/null || groupadd --system stowage
getent passwd stowage >/dev/null ||
  useradd --system --gid stowage --home-dir /var/lib/stowage --no-create-home --shell /usr/sbin/nologin --comment Stowage stowage
# Existing directories keep the permissions that the administrator gave them.
[ -d /etc/stowage ] || install -d -m 750 -o stowage -g stowage /etc/stowage
[ -d /var/lib/stowage ] || install -d -m 700 -o stowage -g stowage /var/lib/stowage
# An empty file system that was mounted for the data belongs to root.
if [ "$(stat -L -c %u /var/lib/stowage)" = 0 ] && [ -z "$(ls -A -I lost+found /var/lib/stowage/)" ]; then
  chown stowage:stowage /var/lib/stowage
  chmod 700 /var/lib/stowage
fi

# The services do not start without the links. Restoring them here would turn a lost data directory into an empty server.
if [ "$1" = upgrade ] && [ -e /etc/stowage/stowage.conf ] && [ ! -e /var/lib/stowage/stowage.conf ]; then
  echo 'Stowage is configured, but /var/lib/stowage is lost or not mounted. Mount it or restore a backup. To start without the data:' >&2
  echo '  sudo ln -s /etc/stowage/stowage.conf /etc/stowage/secrets /var/lib/stowage/' >&2
  exit 0
fi
# The program looks for both in its data directory. Files of an earlier installation stay there.
for file in stowage.conf secrets; do
  if [ ! -e "/var/lib/stowage/$file" ] && [ ! -L "/var/lib/stowage/$file" ]; then
    ln -sT "/etc/stowage/$file" "/var/lib/stowage/$file"
  fi
done

if [ ! -e /var/lib/stowage/stowage.conf ]; then
  echo 'Stowage is installed, but not configured. To start a single server:  sudo stowage-setup standalone'
  echo 'For cluster members and storage nodes:  stowage-setup --help'
fi
