#!/bin/sh
# scsi.sh OCF DOTNET MODULES: two nodes in a virtual machine share a disk of the kernel's iSCSI target, each over a
# session of its own. The node with the resource freezes, and the other one takes its reservation key with fence_scsi.
set -eu
export PATH=/usr/sbin:/usr/bin:/sbin:/bin DOTNET_ROOT="$2" DOTNET_TieredPGO=0
program=$1 modules=$3 target=iqn.2026-01.test.ocf:disk

serve_disk() {
    while read -r module; do insmod "$modules/$module"; done < "$modules/order"
    mount -t configfs configfs /sys/kernel/config
    store=/sys/kernel/config/target/core/fileio_0/disk portal=/sys/kernel/config/target/iscsi/$target/tpgt_1
    mkdir -p $store $portal/lun/lun_0 $portal/np/127.0.0.1:3260 $portal/np/127.0.0.2:3260
    echo fd_dev_name=/run/disk,fd_dev_size=1048576 > $store/control
    echo 1 > $store/enable
    ln -s $store $portal/lun/lun_0/disk
    for setting in authentication=0 generate_node_acls=1 demo_mode_write_protect=0; do
        echo "${setting#*=}" > "$portal/attrib/${setting%=*}"
    done
    echo 1 > $portal/enable
}

# start_node NAME DISK PORTAL
# Both nodes call the disk by one name. fence_scsi keeps the key of its node in /run/cluster.key, or in later releases
# in /run/cluster. With one file for both nodes, the node that registered first would take the other's key for its own.
start_node() {
    iscsistart -i "iqn.2026-01.test.ocf:$1" -t $target -g 1 -a "$3" > /dev/null
    until [ -b "$2" ]; do sleep 0.2; done
    unshare --mount sh -ec '
        for private in cluster own resource-agents; do mount -t tmpfs tmpfs /run/$private; done
        ln -s "$2" /run/own/disk
        for kept in key dev; do
            touch /run/cluster.$kept /run/own/$kept
            mount --bind /run/own/$kept /run/cluster.$kept
        done
        exec "$0" node run --config /run/cluster.yaml --node $1 --data /run/$1 --socket /run/$1.sock
        ' "$program" "$@" 2>> "/run/$1.log" &
}

writes() { dd if=/dev/zero of="$1" bs=4096 count=1 oflag=direct 2> /dev/null; }

# The first command after a change of the reservation only gets the news of that change.
access() { if writes "$1" || writes "$1"; then echo writes; else echo is refused; fi; }

tell() { echo "$1: alice $(access /dev/sda), bob $(access /dev/sdb)"; }

wait_for() { timeout 600 sh -c 'until grep -qs "$1" "/run/$0.log"; do sleep 1; done' "$@"; }

trap 'tail -n 60 /run/alice.log /run/bob.log' EXIT
serve_disk
mkdir -p /run/cluster /run/own /run/resource-agents /run/lock
"$program" node keygen /run/key > /dev/null
cat > /run/cluster.yaml << END
name: shared-disk
key-file: key
nodes: {alice: {address: 127.0.0.1}, bob: {address: 127.0.0.2}}
quorum: {two-node: true}
timing: {token: 20s}
properties: {fencing-timeout: 3m}
fencing:
  - id: san
    agent: fence_scsi
    params: {devices: /run/own/disk, pcmk_host_argument: key, pcmk_host_map: "alice:a1;bob:b2", shell_timeout: 60}
resources:
  - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 0s, monitor-timeout: 3m, start-timeout: 3m, prefer: {alice: 100}}
END
start_node alice /dev/sda 127.0.0.1
alice=$!
start_node bob /dev/sdb 127.0.0.2
wait_for alice 'start app: exit code 0'
until writes /dev/sdb; do sleep 1; done
"$program" wait 'members == all and owner(app) == alice and stable' --socket /run/bob.sock --timeout 300 > /dev/null
tell 'before the freeze'
: > /run/bob.log
kill -STOP $alice
wait_for bob 'start app: exit code 0'
tell 'after the failover'
: > /run/alice.log
kill -CONT $alice
until writes /dev/sda; do sleep 1; done
grep -aq 'stop app: exit code 0' /run/alice.log
tell 'after alice has stopped the resource'
