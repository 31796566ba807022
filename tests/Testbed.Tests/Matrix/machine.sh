#!/bin/sh
# machine.sh STACK RUN NODE OCF: process 1 of one machine of stacks.sh, in namespaces of its own. It runs the stack,
# and obeys the pipe RUN/NODE/switch. Its end is a loss of power.
set -eu
[ $$ = 1 ] || exit 64 # Elsewhere the signals below would reach all processes of the host.
stack=$1 run=$2 node=$3 ocf=$4
hostname "$node"
ip link set lan up
for place in /run /dev/shm /var/log /var/lib/corosync /var/lib/pacemaker; do mount -t tmpfs tmpfs $place; done
mount --bind "$(dirname "$0")/fence.sh" /usr/sbin/fence_dummy
mkdir /run/resource-agents
mount --bind "$run/$node/state" /run/resource-agents
if [ "$stack" = Ocf ]; then
    cp -p "$run/key" /run
    "$ocf" cluster restore "$run/aged.backup" --config /run/cluster.yaml --node "$node" --data /run/data
    "$ocf" node run --config /run/cluster.yaml --node "$node" --data /run/data &
else
    mount --bind "$run/corosync" /etc/corosync
    install -d -o hacluster -g haclient /var/log/pacemaker /var/lib/pacemaker/cib /var/lib/pacemaker/pengine
    install -o hacluster -g haclient -m 600 "$run/cib.xml" /var/lib/pacemaker/cib
    corosync -f &
    until corosync-cmapctl > /dev/null 2>&1; do sleep 0.5; done
    pacemakerd &
fi
while read -r order && [ "$order" != off ]; do kill -s "$order" -- -1; done <> "$run/$node/switch"
# The processes end only after the link is down, or the kernel would tell the peers that their ports are closed.
kill -s STOP -- -1 || :
ip link set lan down
