#!/usr/bin/env bash
# Prints a folder with the programs that `lint`, `trial` or `guest` needs. It installs them under target/ where they are
# missing or out of date: promtool from Debian's package, and the others with micromamba. Without micromamba or
# apt-get, they must be on the PATH.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

case ${1:-} in
    lint)
        packages=(kubernetes-helm=4.2.0 docker-compose=5.5.1)
        programs=(helm docker-compose promtool)
        ;;
    trial)
        packages=(kubernetes-helm=4.2.0 kubernetes-server=1.34.3 etcd bubblewrap)
        programs=(helm kube-apiserver kube-controller-manager kube-scheduler etcd bwrap)
        ;;
    guest)
        packages=(kubernetes-helm=4.2.0 kubernetes=1.34.3 etcd coredns docker-compose=5.5.1)
        programs=(helm kubectl kubelet kube-{apiserver,controller-manager,scheduler,proxy} etcd coredns docker-compose)
        ;;
    *) echo "usage: $0 lint|trial|guest" >&2 && exit 2 ;;
esac
tools=$PWD/target/kubernetes/$1-tools

# Installing the package would start a server, so it is only unpacked. Newer releases of Debian have promtool apart.
unpack_promtool() (
    mkdir -p "$tools/bin" "$tools/package"
    cd "$tools/package"
    download() { apt-get -qq download promtool 2>/dev/null || apt-get -qq download prometheus; }
    as_root=()
    ((EUID == 0)) || as_root=(sudo)
    download || { ${as_root[@]+"${as_root[@]}"} apt-get update && download; }
    dpkg-deb -x ./*.deb .
    mv usr/bin/promtool "$tools/bin/"
    rm -rf "$tools/package"
)

if command -v micromamba >/dev/null && [[ ! -f $tools/installed || $(<"$tools/installed") != "${packages[*]}" ]]; then
    rm -rf "$tools"
    micromamba create -q -y -p "$tools" -c conda-forge "${packages[@]}" >&2
    echo "${packages[*]}" >"$tools/installed"
fi
PATH=$tools/bin:$PATH
if [[ $1 == lint ]] && ! command -v promtool >/dev/null && command -v apt-get >/dev/null; then
    unpack_promtool >&2
fi
for program in "${programs[@]}"; do
    command -v "$program" >/dev/null || {
        echo "$program is missing: put it on the PATH, or install micromamba" >&2
        exit 1
    }
done
echo "$tools/bin"
