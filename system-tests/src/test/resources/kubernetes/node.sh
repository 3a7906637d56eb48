#!/usr/bin/env bash
# Runs a one-node Kubernetes in the current directory: node.sh IMAGE-ARCHIVE FAMILIES, as in 'IPv6 IPv4'.
# It prints 'started', and ends when its input does.
# It has its own namespaces and cgroup subtree, and no route out. The components' logs are in ./logs.
set -euo pipefail
read -ra families <<<"$2"
declare -A addresses=([IPv4]=10.244.0.1 [IPv6]=fd00:244::1)
declare -A apis=([IPv4]=10.96.0.1 [IPv6]=fd00:96::1)
declare -A prefixes=([IPv4]=24 [IPv6]=112)
address=${addresses[${families[0]}]}
api=${apis[${families[0]}]}
api_url=https://$api
[ "${families[0]}" = IPv4 ] || api_url="https://[$api]"

node_addresses='' service_ranges='' pod_ranges=''
for family in "${families[@]}"; do
  node_addresses+=,${addresses[$family]}
  service_ranges+=,${apis[$family]%1}0/${prefixes[$family]}
  pod_ranges+=",[{\"subnet\": \"${addresses[$family]%1}0/${prefixes[$family]}\"}]"
done

# Each controller list of cgroup v1 with this process's cgroup, or nothing with v2.
hierarchies() {
  [ -e /sys/fs/cgroup/cgroup.controllers ] || sed -n 's/^[1-9][0-9]*:\([^:]*\):/\1 /p' /proc/self/cgroup
}

run_in_namespaces() {
  local controllers path group
  groups=()
  while read -r controllers path; do
    groups+=("/sys/fs/cgroup/${controllers#name=}$path/stowage-kubernetes-$$")
  done < <(hierarchies)
  [ ${#groups[@]} -gt 0 ] || groups=("/sys/fs/cgroup/stowage-kubernetes-$$")
  trap 'find "${groups[@]}" -depth -type d -delete' EXIT
  mkdir "${groups[@]}"
  (
    for group in "${groups[@]}"; do
      [ ! -e "$group/cpuset.effective_cpus" ] || cp "$group"/../cpuset.{cpus,mems} "$group"
      echo $BASHPID >"$group/cgroup.procs"
    done
    exec unshare --net --mount-proc --pid --uts --ipc --cgroup --kill-child bash "$0" "$@"
  )
}

isolate_files() {
  local v1 controllers setting
  v1=$(hierarchies | cut -d ' ' -f 1)
  umount --recursive --lazy /sys
  mount -t sysfs -o ro none /sys
  if [ -n "$v1" ]; then
    mount -t tmpfs none /sys/fs/cgroup
    for controllers in $v1; do
      mount --mkdir -t cgroup -o "${controllers/name=/none,name=}" none "/sys/fs/cgroup/${controllers#name=}"
    done
  else
    mount -t cgroup2 none /sys/fs/cgroup
    mkdir /sys/fs/cgroup/node
    echo $$ >/sys/fs/cgroup/node/cgroup.procs
  fi

  mkdir -p lib logs sysctl
  # The kubelet writes these settings, which no namespace covers. It gets copies, so that the machine's stay unchanged.
  for setting in /proc/sys/{vm/{overcommit_memory,panic_on_oom},kernel/{panic,panic_on_oops,keys/root_max{keys,bytes}}}; do
    cat "$setting" >"sysctl/${setting##*/}"
    mount --bind "sysctl/${setting##*/}" "$setting"
  done
  # The node has its own /etc, so that a test can write its fstab.
  mkdir etc etc-work
  mount -t overlay -o "lowerdir=/etc,upperdir=$PWD/etc,workdir=$PWD/etc-work" none /etc
  rm -f /etc/fstab /etc/resolv.conf
  echo "nameserver $address" >/etc/resolv.conf
  mount --bind lib /var/lib
  mount --bind logs /var/log
  mount -t tmpfs none /run
  mount --make-rshared /
}

# The API server listens on its service address itself. All other services are headless, so kube-proxy is not needed.
create_network() {
  local family
  hostname node
  # An IPv6 address would be unusable until it has been checked for duplicates.
  [ "${families[*]}" = IPv4 ] || tee /proc/sys/net/ipv6/conf/{all,default}/accept_dad <<<0 >/dev/null
  ip link set lo up
  ip link add pods address 02:00:00:00:57:07 mtu 1450 up type bridge
  for family in "${families[@]}"; do
    ip address add "${addresses[$family]}/${prefixes[$family]}" dev pods
  done
  ip address add "$api" dev lo
  mkdir cni
  cat >cni/pods.conflist <<END
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "pods", "mtu": 1450, "isDefaultGateway": true,
  "ipam": {"type": "host-local", "ranges": [${pod_ranges#,}]}}]}
END
}

start() {
  "$@" >"logs/$1.log" 2>&1 &
}

await() {
  local deadline=$((SECONDS + ${PATIENCE:-240}))
  until "$@" >logs/await.log 2>&1; do
    [ $SECONDS -lt $deadline ] || { echo "timed out: $*" && tail -n 15 logs/*.log && exit 1; }
    sleep 1
  done
}

start_control_plane() {
  openssl req -x509 -newkey rsa:2048 -nodes -subj /O=system:masters/CN=admin -addext "subjectAltName=IP:$api" \
    -keyout api.key -out api.crt 2>logs/openssl.log
  mkdir .kube
  export KUBECONFIG=$PWD/.kube/config
  cat >"$KUBECONFIG" <<END
apiVersion: v1
kind: Config
clusters: [{name: test, cluster: {server: "$api_url", certificate-authority: "$PWD/api.crt"}}]
users: [{name: test, user: {client-certificate: "$PWD/api.crt", client-key: "$PWD/api.key"}}]
contexts: [{name: test, context: {cluster: test, user: test}}]
current-context: test
END
  start etcd --data-dir /run/etcd
  start kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address "$address" --secure-port 443 \
    --service-cluster-ip-range "${service_ranges#,}" --authorization-mode RBAC --client-ca-file api.crt \
    --tls-cert-file api.crt --tls-private-key-file api.key --kubelet-preferred-address-types InternalIP \
    --feature-gates MutatingAdmissionPolicy=true --runtime-config admissionregistration.k8s.io/v1beta1=true \
    --kubelet-client-certificate api.crt --kubelet-client-key api.key \
    --service-account-issuer "$api_url" --service-account-key-file api.key --service-account-signing-key-file api.key
  await kubectl get --raw /readyz
  start kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 --root-ca-file api.crt \
    --flex-volume-plugin-dir /var/lib/volume-plugins
  start kube-scheduler --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0
  # Answers can be stale for longer than a pod takes to start, as in many clusters.
  cat >Corefile <<END
. {
  bind $address
  kubernetes cluster.local {
    kubeconfig $KUBECONFIG test
    ttl 15
  }
  cache 15
}
END
  start coredns
}

# Podman also uses 'catatonit -P' to hold a pod's namespaces.
pause_image() {
  mkdir pause
  tar -chf pause/layer.tar -C /usr/bin catatonit
  cat >pause/config.json <<END
{"architecture": "$architecture", "os": "linux", "config": {"Entrypoint": ["/catatonit", "-P"]},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum pause/layer.tar | cut -d ' ' -f 1)"]}}
END
  echo '[{"Config": "config.json", "RepoTags": ["localhost/pause:1"], "Layers": ["layer.tar"]}]' >pause/manifest.json
  tar -c -C pause manifest.json config.json layer.tar
}

start_node() { # image archive
  cat >containerd.toml <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:1"
disable_apparmor = true
restrict_oom_score_adj = true
cni = {bin_dir = "/usr/lib/cni", conf_dir = "$PWD/cni"}
END
  start containerd --config containerd.toml
  await ctr version
  pause_image | ctr -n k8s.io images import -
  ctr -n k8s.io images import "$1"
  cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {x509: {clientCAFile: api.crt}}
clusterDNS: ["$address"]
clusterDomain: cluster.local
evictionHard: {nodefs.available: 1Gi}
failSwapOn: false
imageGCHighThresholdPercent: 100
makeIPTablesUtilChains: false
oomScoreAdj: 0
volumePluginDir: /var/lib/volume-plugins
END
  start kubelet --config kubelet.yaml --kubeconfig "$KUBECONFIG" --node-ip "${node_addresses#,}"
  await kubectl wait --for condition=Ready node/node
  await kubectl get serviceaccount default
}

# Local volumes belong to root and honour fsGroup, like a new disk. None is used twice.
volumes() {
  cat <<END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
END
  for number in {1..20}; do
    mkdir -p "/var/lib/volumes/$number/lost+found"
    cat <<END
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: local-$number}
spec:
  storageClassName: local
  accessModes: [ReadWriteOnce]
  capacity: {storage: 25Gi}
  local: {path: /var/lib/volumes/$number}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}
END
  done
}

if [ $$ != 1 ]; then
  run_in_namespaces "$@"
  exit
fi
architecture=$(dpkg --print-architecture)
isolate_files
create_network
start_control_plane
start_node "$1"
{
  volumes | kubectl create -f -
  kubectl create namespace storage
  kubectl config set-context --current --namespace storage
} >logs/objects.log
echo started
# The shell reaps orphans while it waits.
cat
exit
