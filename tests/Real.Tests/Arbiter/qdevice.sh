#!/bin/bash
# qdevice.sh NODES ROUNDS [TIMEOUT]: milliseconds from a fault until Corosync has quorum in the next membership, as
# in SplitTests. An even cluster has corosync-qdevice with ffsplit, and TIMEOUT is its timeout in milliseconds.
# Needs root, and Debian's corosync, corosync-qdevice and corosync-qnetd in PATH.
set -eu
[ $$ = 1 ] || exec unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private "$0" "$@"
nodes=$1 rounds=$2 timeout=${3:-10000} kept=$((($1 + 1) / 2))
. "${0%/*}/../Lab/machines.sh"
mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /etc/corosync
folder=/etc/corosync
make_network

device=
if [ $((nodes % 2)) = 0 ]; then
    device="device {;model: net;votes: 1;timeout: $timeout;net {;host: 10.78.0.250;algorithm: ffsplit;tls: off;};};"
    mkdir /run/corosync-qnetd
    corosync-qnetd -f -s off -l 10.78.0.250 2> $folder/qnetd.log &
fi
tr ';' '\n' > $folder/corosync.conf << END
totem {;version: 2;cluster_name: splits;token: 1000;token_coefficient: 0;}
system {;move_to_root_cgroup: no;}
logging {;to_stderr: yes;to_syslog: no;timestamp: hires;}
quorum {;provider: corosync_votequorum;$device}
nodelist {;$(for n in $(seq "$nodes"); do echo "node {;name: n$n;nodeid: $n;ring0_addr: 10.78.0.$n;}"; done);}
END
mount -t tmpfs tmpfs /dev/shm
for n in $(seq "$nodes"); do
    ip netns add "n$n"
    ip link add "port$n" master lab up type veth peer name eth0 netns "n$n"
    ip netns exec "n$n" unshare --mount sh -ec "
        ip link set lo up; ip link set eth0 up; ip addr add 10.78.0.$n/24 dev eth0
        mount -t tmpfs tmpfs /run; mount -t tmpfs tmpfs /var/lib/corosync; mkdir /run/corosync-qdevice
        corosync -f &
        until corosync-cmapctl > /dev/null 2>&1; do sleep 0.2; done
        ${device:+corosync-qdevice -f}" > "$folder/nodes/$n" 2>&1 &
done

has_quorum_of() { ip netns exec n1 corosync-quorumtool -s 2>&1 | tr -d ' \n' | grep -q "Nodes:$1.*Quorate:Yes"; }
last_sync() { date +%s%3N -d "$(grep 'Completed service sync' $folder/nodes/1 | tail -n 1 | cut -c -19)"; }
has_synced() { [ "$(last_sync)" -gt "$began" ]; }

losers=10.78.0.$((kept + 1))-10.78.0.9
for fault in split loss; do
    if [ $fault = split ]; then others=10.78.0.0-10.78.0.$kept; else others="!= $losers"; fi
    rules="ip saddr $losers ip daddr $others drop; ip saddr $others ip daddr $losers drop;"
    printf %s $fault
    for _ in $(seq "$rounds"); do
        until_done 600 has_quorum_of "$nodes"
        # Until each qdevice has reconnected, and at a random point between two of its heartbeats.
        [ -z "$device" ] || until_done 600 sh -c "[ \$(corosync-qnetd-tool -l | grep -c 'Node ID') = $nodes ]"
        sleep $((2 + RANDOM % 8)).$((RANDOM % 10))
        nft "table bridge cut { chain in { type filter hook prerouting priority 0; $rules }; }"
        began=$(date +%s%3N)
        until_done 600 has_synced
        until_done 5 has_quorum_of $kept
        printf ' %s' $(($(last_sync) - began))
        nft delete table bridge cut
    done
    echo
done
