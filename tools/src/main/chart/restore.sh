#!/usr/bin/env bash
# Replaces the state of all members of a release in kubectl's current namespace. Their old data stays on their volumes.
set -euo pipefail

fail() {
  echo "restore: $1" >&2
  exit 1
}

setting() { # key, without its section; reads a configuration file
  sed -n "s/^ *[a-z.]*$1 *= *\"\{0,1\}\([^\"[:space:]]*\).*/\1/p"
}

# Sets the pod that runs the restore, and the directory that it reads.
choose_source() {
  local directory found
  if [[ $source == pod/* ]]; then
    IFS=/ read -r _ worker directory <<<"$source"
    from=$volume/${directory:-data} from_configuration=/etc/stowage/stowage.conf
    [[ $members == *"=$worker."* ]] || fail "$worker is not a member of $release"
    [ -z "$serving" ] || kubectl exec "$worker" -- ls -d "$from/archive"
  elif [[ $source == afresh=* ]]; then
    worker=${serving:-$release-0} from=$work/backup from_configuration=/etc/stowage/stowage.conf
    [[ $source =~ ^afresh=[1-9][0-9]*(,[1-9][0-9]*)*$ ]] || fail "list the IDs of all extent managers, as in afresh=1,2"
  else
    worker=${serving:-$release-0} from=$work/backup from_configuration=$work/backup/backup.conf
    [ -f "$source/backup.conf" ] || fail "$source is not a backup: it has no backup.conf"
    found=$(setting cluster-id <"$source/backup.conf")
    [ "$found" = "$cluster" ] ||
      fail "$source is a backup of cluster $found, but $release is cluster $cluster; see docs/operating/kubernetes.md"
    echo "The backup's files are dated $(date -r "$source/backup.conf")."
  fi
}

# A backup is identified by its content, because its directory may be replaced between two runs.
identify_source() {
  if [ -f "$source/backup.conf" ]; then
    (cd "$source" && find . -type f -exec cksum {} +) | LC_ALL=C sort | cksum
  else
    echo "$source"
  fi
}

confirm() {
  local answer
  echo "This cluster is serving, and will lose every change that $source lacks. Type '$release' to continue:"
  read -r answer || true
  [ "$answer" = "$release" ] || fail "not confirmed; nothing was changed"
}

# Runs once, because the directories of separate restores cannot form a cluster.
prepare() {
  kubectl exec "$worker" -- sh -c "rm -rf $work && mkdir -m 700 $work $work/backup"
  case $source in
  pod/*) ;;
  afresh=*)
    # An imported state grants nothing until its extent managers have reported.
    # The image has no cat, so the commands are an argument.
    # A new single server allows more extent managers than a member, which would then have to restart.
    kubectl exec "$worker" -- sh -ec "echo \"\$1\" >$work/afresh.jsonl; export STOWAGE_LIMITS_EXTENT_MANAGERS=\${STOWAGE_LIMITS_EXTENT_MANAGERS:-128}
      stowage import $work/afresh.jsonl --cluster $cluster --dir $from >/dev/null" \
      sh "$(tr , '\n' <<<"${source#afresh=}" | sed 's/.*/{"command":"connectEm","em":&}/')"
    ;;
  *) COPYFILE_DISABLE=1 tar -czf - -C "$source" . | kubectl exec -i "$worker" -- tar -xzf - -C "$from" ;;
  esac
  kubectl exec "$worker" -- stowage cluster restore --from "$from" --config "$from_configuration" --secrets /etc/stowage/secrets \
    --dir "$work/new" --members "$members" | grep -E '^(state|Revocations|Repeat) '
}

pod_ids() {
  kubectl get pod -l "$selector" --no-headers -o custom-columns=:metadata.uid
}

# kubectl's own wait can miss the end of a pod that is replaced at once by one of the same name.
restart_pods() {
  local deleted current
  deleted=$(pod_ids)
  kubectl delete pod -l "$selector" --wait=false
  SECONDS=0
  while [ -n "$deleted" ]; do
    current=$(pod_ids)
    grep -qxF "$deleted" <<<"$current" || break
    [ $SECONDS -lt 180 ] ||
      fail "a pod does not stop; if its node is lost, see 'Replace a member' in docs/operating/kubernetes.md"
    sleep 1
  done
}

stop_members() {
  kubectl create configmap "$marker" --from-literal restoring=true --dry-run=client -o yaml | kubectl apply -f -
  advice="The members stay stopped, with their data unchanged. Run this again, or start them: kubectl delete configmap $marker; kubectl delete pod -l $selector"
  restart_pods
  SECONDS=0
  for id in $ids; do
    until kubectl exec "$release-$id" -- sh -c "test -n \"\$RESTORING\"" 2>/dev/null; do
      [ $SECONDS -lt 600 ] || fail "the pod $release-$id does not start; see 'kubectl describe pod $release-$id'"
      sleep 2
    done
  done
}

distribute() {
  for id in $ids; do
    kubectl exec "$worker" -- tar -I 'gzip -1' -cf - -C "$work/new/member-$id" archive cluster |
      kubectl exec -i "$release-$id" -- sh -ec "rm -rf $work/data; mkdir -p -m 700 $work/data; tar -xzf - -C $work/data; sync -f $work"
  done
}

# The annotation commits the restore: from then on, a rerun only repeats this function.
swap() {
  advice="Do not start the members, which may have different states. Run this again."
  kubectl annotate --overwrite configmap "$marker" "swapping=$old" "source=$copied"
  for id in $ids; do
    kubectl exec "$release-$id" -- sh -ec "cd $volume
      if [ -e $work/data ]; then [ ! -e data ] || mv -T data $old; mv -T $work/data data; fi
      rm -rf $work; sync -f ."
  done
}

[ $# = 2 ] || fail "usage: restore.sh RELEASE BACKUP-DIRECTORY | pod/MEMBER[/before-TIME] | afresh=EM,EM..."
release=$1 source=$2
selector=app.kubernetes.io/name=stowage,app.kubernetes.io/instance=$release,app.kubernetes.io/component=member
marker=$release-restoring
volume=/var/lib/stowage
work=$volume/restoring
configuration=$(kubectl get secret "$release-member" -o 'go-template={{index .data "stowage.conf" | base64decode}}')
cluster=$(setting cluster-id <<<"$configuration")
members=$(setting members <<<"$configuration")
ids=$(tr , '\n' <<<"$members" | cut -d = -f 1)
serving=$(kubectl get pod -l "$selector" -o 'custom-columns=:metadata.name,:status.conditions[?(@.type=="Ready")].status' | sed -n 's/ *True$//p' | tail -n 1)
old=$(kubectl get configmap "$marker" --ignore-not-found -o 'jsonpath={.metadata.annotations.swapping}')
echo "Cluster $cluster, in the namespace $(cut -d . -f 3 <<<"$members") of the context $(kubectl config current-context)."

advice="No member was stopped or changed."
trap 'echo "restore: not finished. $advice" >&2' EXIT
wanted=$(identify_source)
if [ -n "$old" ]; then
  echo "Finishing an interrupted restore, with the state that it copied."
  copied=$(kubectl get configmap "$marker" -o 'jsonpath={.metadata.annotations.source}')
else
  old=before-$(date -u +%Y%m%dT%H%M%SZ) copied=$wanted
  choose_source
  [ -z "$serving" ] || confirm
  if [[ -n $serving && $source != pod/* ]]; then
    # A damaged backup must not cause an outage.
    prepare
    stop_members
  else
    stop_members
    prepare
  fi
  distribute
fi
swap
if [ "$copied" != "$wanted" ]; then
  kubectl annotate configmap "$marker" swapping-
  advice="The members stay stopped. Run this again with the source that you want."
  fail "the interrupted restore had another source than $source. The members now have that state, and their earlier data is in pod/MEMBER/$old"
fi
kubectl delete configmap "$marker"
advice="The state is restored. Start the members: kubectl delete pod -l $selector"
restart_pods
trap - EXIT
echo "Restored. Scheduled backups fail until you set a new backup.directory."
echo "Each member's old data stays in $volume/$old. To return to it, restore from pod/LAST-LEADER/$old."
kubectl rollout status "statefulset/$release" --timeout 10m
