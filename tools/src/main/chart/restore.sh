#!/usr/bin/env bash
# Replaces the state of all members of a release in kubectl's current namespace. Their old data stays on their volumes.
set -euo pipefail

fail() {
  echo "restore: $1" >&2
  exit 1
}

setting() { # key; reads a configuration file
  sed -n "s/^ *$1 *= *\"\{0,1\}\([^\"[:space:]]*\).*/\1/p"
}

[ $# = 2 ] || fail "usage: restore.sh RELEASE BACKUP-DIRECTORY, or restore.sh RELEASE pod/SURVIVING-MEMBER"
release=$1 source=$2
selector=app.kubernetes.io/instance=$release,app.kubernetes.io/component=member
volume=/var/lib/stowage
work=$volume/restoring
old=$volume/before-$(date -u +%Y%m%dT%H%M%SZ)

configuration=$(kubectl get secret "$release-member" -o 'go-template={{index .data "stowage.conf" | base64decode}}')
cluster=$(setting '[a-z.]*cluster-id' <<<"$configuration")
members=$(setting '[a-z.]*members' <<<"$configuration")
ids=$(tr , '\n' <<<"$members" | cut -d = -f 1)

if [[ $source == pod/* ]]; then
  worker=${source#pod/} from=$volume/data
  [[ $members == *"=$worker."* ]] || fail "$worker is not a member of $release"
else
  worker=$release-0 from=$work/backup
  [ -f "$source/backup.conf" ] || fail "$source is not a backup: it has no backup.conf"
  found=$(setting '[a-z.]*cluster-id' <"$source/backup.conf")
  [ "$found" = "$cluster" ] ||
    fail "$source is a backup of cluster $found, but $release is cluster $cluster; see 'Credentials' in docs/operating/kubernetes.md"
fi

echo "Stopping the members of cluster $cluster."
advice="Their data is unchanged. Run this again, or start them with: kubectl delete configmap $release-restoring; kubectl delete pod -l $selector"
kubectl create configmap "$release-restoring" --from-literal restoring=true --dry-run=client -o yaml | kubectl apply -f -
trap 'echo "restore: not finished, and the members stay stopped. $advice" >&2' EXIT
kubectl delete pod -l "$selector"
SECONDS=0
for id in $ids; do
  until kubectl exec "$release-$id" -- sh -c "test -n \"\$RESTORING\"" 2>/dev/null; do
    [ $SECONDS -lt 600 ] || fail "the pod $release-$id does not start; see 'kubectl describe pod $release-$id'"
    sleep 2
  done
  kubectl exec "$release-$id" -- sh -c "rm -rf $work && mkdir -m 700 $work $work/backup $work/data"
done

# Restore once, because the directories of separate restores cannot form a cluster.
[[ $source == pod/* ]] || COPYFILE_DISABLE=1 tar -czf - -C "$source" . | kubectl exec -i "$worker" -- tar -xzf - -C "$from"
kubectl exec "$worker" -- stowage cluster restore --from "$from" --dir $work/new --members "$members" --secrets /etc/stowage/secrets |
  sed -n '/^state /p'
for id in $ids; do
  kubectl exec "$worker" -- tar -I 'gzip -1' -cf - -C "$work/new/member-$id" archive cluster |
    kubectl exec -i "$release-$id" -- sh -c "tar -xzf - -C $work/data && sync -f $work"
done

advice="Some may have the restored state already, so run this again."
for id in $ids; do
  kubectl exec "$release-$id" -- sh -ec "[ ! -e $volume/data ] || mv -T $volume/data $old; mv -T $work/data $volume/data; rm -r $work; sync -f $volume"
done
kubectl delete configmap "$release-restoring"
kubectl delete pod -l "$selector"
trap - EXIT
echo "Restored. Each member's old data is in $old; delete it when you no longer need it."
kubectl rollout status "statefulset/$release" --timeout 10m
