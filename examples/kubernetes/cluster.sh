#!/usr/bin/env bash
# Runs a disposable one-node Kubernetes cluster in its own Linux namespaces. No image is pulled.
#
#   cluster.sh up                 install the programs, build the images and start the cluster
#   cluster.sh down               stop the cluster and delete its state; the programs are kept
#   cluster.sh kubectl ARGS...    run kubectl as the cluster's administrator
#   cluster.sh in COMMAND...      run a command on the node, the only place where the API is reachable
#   cluster.sh import-image TAR   import an image in the format of `docker save`
#   cluster.sh build-image NAME DIR PROGRAM...   import localhost/NAME:dev, with BusyBox, the files in DIR and these programs
#
# K8S_DIR is the folder for programs and state. Requires root, cgroup v1, micromamba, and these Debian packages:
# containerd runc etcd-server nftables iproute2 openssl
set -euo pipefail

script=$(readlink -f "$0")
export K8S_DIR=${K8S_DIR:-${TMPDIR:-/tmp}/labrys-kubernetes}
state=$K8S_DIR/state
export PATH=$K8S_DIR/programs/bin:$PATH KUBECONFIG=${K8S_KUBECONFIG:-$state/admin.conf} KUBECACHEDIR=$state/cache
readonly gateway=10.88.0.1 api=10.96.0.1

fail() {
  echo "cluster.sh: $*" >&2
  exit 1
}

# await SECONDS COMMAND...
await() {
  local deadline=$((SECONDS + $1))
  until "${@:2}" >/dev/null 2>&1; do
    ((SECONDS < deadline)) || fail "timed out waiting for '${*:2}'; see $state/logs"
    sleep 0.5
  done
}

install_programs() {
  if [[ ! -x $K8S_DIR/programs/bin/kubelet ]]; then
    MAMBA_ROOT_PREFIX=$K8S_DIR/mamba micromamba create --quiet --yes --prefix "$K8S_DIR/programs" \
      --file "${script%/*}/environment.yml"
  fi
  if [[ ! -d $K8S_DIR/debian ]]; then
    local downloads package
    downloads=$(mktemp -d)
    (cd "$downloads" && grep '^[a-z]' "${script%/*}/apt-packages.txt" | xargs apt-get download -qq)
    for package in "$downloads"/*.deb; do dpkg-deb --extract "$package" "$K8S_DIR/debian"; done
    rm -r "$downloads"
  fi
}

# build_image NAME COMMAND_AS_JSON PROGRAM...: creates localhost/NAME:dev from BusyBox and programs of this machine.
build_image() {
  local name=$1 command=$2 staging program library digest
  [[ ! -f $K8S_DIR/images/$name.tar ]] || return 0
  staging=$(mktemp -d)
  mkdir -p "$K8S_DIR/images" "$staging"/fs/{bin,etc,tmp}
  chmod 1777 "$staging/fs/tmp"
  cp "$K8S_DIR/debian/bin/busybox" "$staging/fs/bin"
  chroot "$staging/fs" /bin/busybox --list | grep -vx busybox | xargs -I{} ln -s busybox "$staging/fs/bin/{}"
  for program in "${@:3}"; do
    cp --remove-destination "$program" "$staging/fs/bin"
    for library in $(ldd "$program" | grep -o '/lib[^ ]*'); do cp --parents --dereference "$library" "$staging/fs"; done
  done
  [[ -z ${image_files:-} ]] || cp --archive "$image_files"/* "$staging/fs"
  tar --create --file "$staging/layer.tar" --directory "$staging/fs" .
  read -r digest _ < <(sha256sum "$staging/layer.tar")
  printf '{"os": "linux", "architecture": "%s", "config": {"Env": ["PATH=/bin"], "Entrypoint": %s},
    "rootfs": {"type": "layers", "diff_ids": ["sha256:%s"]}}' "$(dpkg --print-architecture)" "$command" "$digest" >"$staging/image.json"
  printf '[{"RepoTags": ["localhost/%s:dev"], "Config": "image.json", "Layers": ["layer.tar"]}]' "$name" >"$staging/manifest.json"
  tar --create --file "$K8S_DIR/images/$name.tar" --directory "$staging" manifest.json image.json layer.tar
  rm -r "$staging"
}

# Creates a child of the current cgroup in each hierarchy. The cluster sees it as the root.
create_cgroups() {
  local controller path parent child
  while IFS=: read -r _ controller path; do
    controller=${controller#name=}
    parent=/sys/fs/cgroup/${controller:-unified}${path%/}
    [[ -d $parent ]] || continue
    child=$parent/labrys-kubernetes-$$
    mkdir "$child"
    echo "$child" >>"$state/cgroups"
    # The whole cluster would otherwise get the CPU time of one thread on a busy machine.
    [[ $controller != cpu ]] || echo 51200 >"$child/cpu.shares"
    if [[ $controller == cpuset ]]; then
      cat "$parent/cpuset.cpus" >"$child/cpuset.cpus"
      cat "$parent/cpuset.mems" >"$child/cpuset.mems"
    fi
  done </proc/self/cgroup
}

up() {
  ((EUID == 0)) || fail "run it as root"
  [[ -d /sys/fs/cgroup/freezer ]] || fail "only cgroup v1 is supported"
  [[ ! -e $state ]] || fail "a cluster exists in $K8S_DIR: run 'cluster.sh down' first"
  mkdir -p "$K8S_DIR"
  install_programs
  # As PID 1 of a pod that shares its processes, the shell also reaps orphans.
  build_image pause '["sh", "-c", "trap exit TERM; while true; do sleep 86400 & wait; done"]'
  build_image etcd '["etcd"]' "$(command -v etcd)" "$K8S_DIR/debian/usr/bin/etcdctl"
  build_image tools '["sh"]' "$(command -v nft)"
  mkdir -m 700 "$state"
  mkdir "$state"/{logs,cni,lib,log}
  create_cgroups
  (
    for cgroup in $(<"$state/cgroups"); do echo "$BASHPID" >"$cgroup/cgroup.procs"; done
    exec setsid env -i "PATH=$PATH" "K8S_DIR=$K8S_DIR" \
      unshare --cgroup --ipc --mount --net --pid --uts --mount-proc --fork --kill-child "$script" init
  ) </dev/null &>"$state/logs/init" &
  echo $! >"$state/unshare.pid"
  await 180 test -e "$state/started"
  await 180 "$script" kubectl wait --for=condition=Ready node/node
  await 60 "$script" kubectl get serviceaccount default
  echo "Kubernetes is ready after $SECONDS s"
}

isolate_mounts() {
  local target controller setting
  # Copies of the host's mounts would keep their devices busy.
  for target in $(findmnt --raw --noheadings --output TARGET | grep -E '^/(run|tmp|var)/' | sort --reverse); do
    [[ $K8S_DIR/ == "$target"/* ]] || umount --lazy "$target" || true
  done
  mount -t tmpfs tmpfs /run
  mount --bind "$state/lib" /var/lib
  mount --bind "$state/log" /var/log
  umount --recursive /sys
  mount -t sysfs -o ro sysfs /sys
  mount -t tmpfs tmpfs /sys/fs/cgroup
  while IFS=: read -r _ controller _; do
    target=/sys/fs/cgroup/${controller#name=}
    case $controller in
      '') mount --mkdir -t cgroup2 cgroup2 "${target}unified" ;;
      name=*) mount --mkdir -t cgroup -o "none,$controller" cgroup "$target" ;;
      *) mount --mkdir -t cgroup -o "$controller" cgroup "$target" ;;
    esac
  done </proc/self/cgroup
  # The kubelet changes kernel settings of the whole machine unless they appear to have these values.
  for target in fs kernel vm; do mount --bind -o ro "/proc/sys/$target" "/proc/sys/$target"; done
  for setting in kernel/panic:10 kernel/panic_on_oops:1 kernel/keys/root_maxbytes:25000000 \
    kernel/keys/root_maxkeys:1000000 vm/overcommit_memory:1 vm/panic_on_oom:0; do
    echo "${setting#*:}" >"/run/${setting##*/}"
    mount --bind "/run/${setting##*/}" "/proc/sys/${setting%:*}"
  done
  mount --make-rshared /
}

write_configuration() {
  local token
  token=$(openssl rand -hex 24)
  echo "$token,admin,admin,system:masters" >tokens.csv
  openssl genrsa -out accounts.key 2048
  openssl req -x509 -nodes -newkey rsa:2048 -days 30 -subj /CN=kubernetes -addext "subjectAltName=IP:$api" \
    -keyout api.key -out api.crt
  kubectl config set-cluster local --server "https://$api" --certificate-authority api.crt --embed-certs
  kubectl config set-credentials admin --token "$token"
  kubectl config set-context local --cluster local --user admin
  kubectl config use-context local
  cat >cni/pods.conflist <<END
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "pods", "ipam": {
  "type": "host-local", "ranges": [[{"subnet": "${gateway%.*}.0/24"}]], "routes": [{"dst": "$api/32", "gw": "$gateway"}]}}]}
END
  printf '.:53 {\n bind %s\n kubernetes cluster.local in-addr.arpa {\n  kubeconfig %s local\n }\n}\n' "$gateway" "$KUBECONFIG" >Corefile
  cat >containerd.toml <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:dev"
restrict_oom_score_adj = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "$K8S_DIR/debian/usr/lib/cni"
conf_dir = "$state/cni"
END
  # The kubelet authenticates no one, which is acceptable only because its network is closed.
  cat >kubelet.yaml <<END
kind: KubeletConfiguration
apiVersion: kubelet.config.k8s.io/v1beta1
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
cgroupDriver: cgroupfs
clusterDNS: [$gateway]
clusterDomain: cluster.local
evictionHard: {imagefs.available: 0%, memory.available: 0%, nodefs.available: 0%, nodefs.inodesFree: 0%}
imageGCHighThresholdPercent: 100
makeIPTablesUtilChains: false
maxOpenFiles: 20000
oomScoreAdj: 0
resolvConf: ""
volumePluginDir: /var/lib/volume-plugins
END
}

daemon() {
  "$@" &>"logs/$1" &
}

# Runs as PID 1 of the namespaces. When it exits, the kernel removes all their processes, mounts and links.
init() {
  cd "$state"
  hostname node
  isolate_mounts
  # The many threads of the daemons would otherwise starve the pods.
  mkdir /sys/fs/cgroup/cpu/daemons
  echo 1 >/sys/fs/cgroup/cpu/daemons/cgroup.procs
  # There is no default route. The API listens on the address of its Service, so kube-proxy is not needed.
  ip link set lo up
  ip address add "$api/32" dev lo
  ip link add pods address 02:00:00:00:00:01 up type bridge
  ip address add "$gateway/24" dev pods
  write_configuration
  daemon containerd --config containerd.toml
  daemon etcd --data-dir etcd --logger zap
  daemon kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address "$gateway" --secure-port 443 \
    --service-cluster-ip-range "${api%.*}.0/24" --tls-cert-file api.crt --tls-private-key-file api.key \
    --authorization-mode RBAC --token-auth-file tokens.csv --allow-privileged --kubelet-preferred-address-types InternalIP \
    --service-account-issuer local --service-account-key-file accounts.key --service-account-signing-key-file accounts.key
  await 60 ctr version
  for image in "$K8S_DIR"/images/*.tar; do ctr --namespace k8s.io images import "$image"; done
  await 120 kubectl get --raw /readyz
  local client=(--kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0)
  daemon kube-controller-manager "${client[@]}" --root-ca-file api.crt --service-account-private-key-file accounts.key \
    --flex-volume-plugin-dir /var/lib/volume-plugins
  daemon kube-scheduler "${client[@]}"
  daemon kubelet --kubeconfig "$KUBECONFIG" --config kubelet.yaml --node-ip "$gateway"
  daemon coredns -conf Corefile
  touch started
  wait
}

# Prints the ID that the cluster's PID 1 has on the host, if it is running.
init_pid() {
  local parent
  parent=$(cat "$state/unshare.pid" 2>/dev/null) && grep -qsz '^--kill-child$' "/proc/$parent/cmdline" &&
    [[ $(readlink "/proc/$parent/fd/1") == "$(readlink -f "$state/logs/init")" ]] && pgrep --parent "$parent"
}

inside() {
  local pid
  pid=$(init_pid) || fail "no cluster is running in $K8S_DIR: run 'cluster.sh up'"
  exec nsenter --target "$pid" --cgroup --ipc --mount --net --pid --uts env --chdir "$PWD" "$@"
}

down() {
  local pid cgroup
  if pid=$(init_pid); then
    kill -KILL "$pid"
    await 60 test ! -d "/proc/$pid"
  fi
  for cgroup in $(cat "$state/cgroups" 2>/dev/null); do
    [[ ! -d $cgroup ]] || await 30 find "$cgroup" -depth -type d -delete
  done
  rm -rf --one-file-system "$state"
}

case ${1:-} in
  up | down) "$1" ;;
  init) (($$ == 1)) && init ;;
  kubectl) inside "$@" ;;
  in) inside "${@:2}" ;;
  import-image) inside ctr --namespace k8s.io images import "${2:?name an image archive}" ;;
  build-image)
    rm -f "$K8S_DIR/images/${2:?name the image}.tar"
    image_files=${3:?name a directory} build_image "$2" '["sh"]' "${@:4}"
    "$script" import-image "$K8S_DIR/images/$2.tar"
    ;;
  *)
    sed -n '2,/^set/s/^# \?//p' "$script" >&2
    exit 64
    ;;
esac
