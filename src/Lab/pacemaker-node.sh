#!/bin/sh
# pacemaker-node.sh LAB NODE: runs Corosync and Pacemaker on a machine of a lab, and ends with them.
set -eu
lab=$1 home=$1/nodes/$2
umask 022
exec >&2

if [ ! -e /run/heartbeat ]; then
    # A daemon that panics must not reach the kernel of the host.
    if [ -e /proc/sysrq-trigger ]; then mount --bind /dev/null /proc/sysrq-trigger; fi
    mount -t tmpfs tmpfs /dev/shm
    mount -t tmpfs tmpfs /var/log
    mkdir -p /run/heartbeat "$home/data/corosync"
    install -d -o hacluster -g haclient /var/log/pacemaker "$home/data/pacemaker" \
        "$home/data/pacemaker/cib" "$home/data/pacemaker/pengine" "$home/data/pacemaker/cores"
    : > /var/log/pacemaker/pacemaker.log
    mount --bind "$home/log" /var/log/pacemaker/pacemaker.log
    mount --bind "$home/data/corosync" /var/lib/corosync
    mount --bind "$home/data/pacemaker" /var/lib/pacemaker
    mount --bind "$lab/pacemaker" /etc/corosync
    # Pacemaker looks for agents only in these places.
    mount --bind "$lab/pacemaker/fence" /usr/sbin/fence_dummy
    mount --bind /usr/lib/ocf/resource.d/heartbeat /run/heartbeat
    mount --bind "$lab/ocf/resource.d" /usr/lib/ocf/resource.d
fi

cib=/var/lib/pacemaker/cib/cib.xml
[ -e $cib ] || install -o hacluster -g haclient -m 600 "$lab/pacemaker/empty.xml" $cib
corosync -f &
corosync=$!
until corosync-cmapctl -g runtime.votequorum.this_node_id > /dev/null 2>&1; do
    kill -0 $corosync
    sleep 0.3
done
PCMK_logfacility=none PCMK_logfile=/var/log/pacemaker/pacemaker.log pacemakerd &
echo $! > /run/pacemakerd.pid
wait $! || :
rm /run/pacemakerd.pid
# When the whole cluster stops, the last node needs quorum until it has stopped its resources.
while [ -e "$lab/pacemaker/stopping" ]; do sleep 0.2; done
kill $corosync
wait
