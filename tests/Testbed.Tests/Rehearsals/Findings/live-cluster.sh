#!/bin/sh
# live-cluster.sh NODE...: plays events.sh on the installed Corosync, Pacemaker and SBD, with the cib.xml and
# corosync.conf of the current folder as they are. Node number N has the addresses 10.0.0.N and 10.0.1.N. All of it
# lives in namespaces that have no route out, and that end with this script.
set -eu
[ $$ = 1 ] || exec nice -n -10 timeout -s KILL 900 unshare --net --pid --fork --kill-child --mount-proc sh "$0" "$@"
unset CIB_file
export LAB="$PWD" PCMK_logfacility=none PCMK_logfile=/var/log/pacemaker.log
nodes=$*

await() {
    deadline=$(($(date +%s) + 240))
    until eval "$1" > /dev/null 2>&1; do
        if [ "$(date +%s)" -gt $deadline ]; then echo "never true: $1"; tail -n 40 ./*.log; exit 1; fi
        sleep 0.5
    done
}

on() { pid=$(cat "$1.pid"); shift; nsenter -t "$pid" -a sh -ec "$*"; }
power_off() { echo 1<> "$1.cord"; await "[ ! -e $1.on ]"; }
split() { for node; do ip link set "${node}0" master apart; done; }
members() { on "$1" corosync-cmapctl runtime.members | grep -c joined; }
gave_up() { grep 'Fencing and resource management disabled' "$1.log"; }

# crm_resource does not wait for an action that has begun.
settle() {
    await "on $1 'crm_resource --wait --timeout=10s; crmadmin --status \$(crmadmin --dc_lookup --quiet)' | grep S_IDLE"
}

# Prints the quorum of a node, once it counts that many members.
quorum() {
    await "on $1 corosync-quorumtool | grep '^Nodes: *$2$'"
    echo "$1 $(on "$1" corosync-quorumtool | grep ^Quorate)"
}

# Splits a pair, and prints the calls of devices once each node has made one, or has put it off or given it up.
race() {
    touch hold
    split elm
    for node in $nodes; do await "grep ^$node calls || grep Delaying $node.log || gave_up $node"; done
    sort calls
}

# Lets ash fence a node, and prints the result.
fence() { if on ash stonith_admin --reboot "$1" --timeout 200; then echo "$1 is fenced"; else echo "$1 stays"; fi; }

# Cuts the power of ash, and prints its fencing once an attempt has ended.
lose_ash() {
    power_off ash
    await "on elm stonith_admin --history ash --verbose | grep -E 'succe|failed'"
    on elm stonith_admin --history ash --verbose
    cat calls
}

# Process 1 of a node waits for a line on its cord. SBD's reboot ends it too, and must not reach the host's kernel.
boot() {
    mkfifo "$1.cord"
    install -m 666 /dev/null "$1.log"
    {
        NODE=$1 unshare --net --pid --uts --ipc --fork --mount-proc sh -ec '
            hostname $NODE
            if [ -e /proc/sysrq-trigger ]; then mount --bind /dev/null /proc/sysrq-trigger; fi
            mount --bind -o ro /proc/sys /proc/sys
            for each in /run /dev/shm /sys/fs/cgroup /var/log /var/lib/corosync /var/lib/pacemaker /etc/corosync; do
                mount -t tmpfs tmpfs $each
            done
            mkdir /run/resource-agents
            ln -s "$LAB/disk" /run/disk
            touch $PCMK_logfile
            mount --bind $NODE.log $PCMK_logfile
            for each in ipmilan apc; do mount --bind fence /usr/sbin/fence_$each; done
            cp corosync.conf /etc/corosync
            (cd /var/lib/pacemaker; install -d -o hacluster -g haclient . cib pengine cores)
            install -o hacluster -g haclient cib.xml /var/lib/pacemaker/cib
            touch $NODE.on
            read -r _ <> $NODE.cord' || :
        rm "$1.on"
    } >> "$1.log" 2>&1 &
    await "[ -e $1.on ]"
    pgrep -P "$(pgrep -P $!)" > "$1.pid"
    on "$1" ip link set lo up
    for net in 0 1; do
        ip link add "$1$net" up master net$net type veth peer name eth$net netns "$(cat "$1.pid")"
        on "$1" "ip address add 10.0.$net.$2/24 dev eth$net; ip link set eth$net up"
    done
}

start_corosync() {
    for node in $nodes; do on "$node" corosync -f >> "$node.log" 2>&1 & done
    for node in $nodes; do await "[ \$(members $node) = $count ]"; done
}

# SBD has no watchdog device here, and its timeout is that of its processes.
start_sbd() {
    export SBD_WATCHDOG_DEV=/dev/null SBD_WATCHDOG_TIMEOUT=15 SBD_TIMEOUT_ACTION=noflush,reboot
    export SBD_MOVE_TO_ROOT_CGROUP=no SBD_SYNC_RESOURCE_STARTUP=no
    for node in $nodes; do on "$node" sbd -R "$@" -p /run/sbd.pid watch >> "$node.log" 2>&1 & done
    for node in $nodes; do await "on $node test -s /run/sbd.pid"; done
}

# A loop device that is detached while it is open stays until this script ends.
add_disk() {
    truncate -s 2M disk.img
    ln -s "$(losetup --find --show disk.img)" disk
    exec 9< disk
    losetup --detach "$(readlink disk)"
    on ash sbd -R -d /run/disk -1 15 -4 30 create > /dev/null
}

# The logs begin anew when the cluster has settled.
start_pacemaker() {
    for node in $nodes; do on "$node" pacemakerd >> "$node.log" 2>&1 & done
    await "[ \$(on ash cibadmin --query | grep -c '<node_state.* join=.member') = $count ]"
    settle ash
    truncate -s 0 ./*.log
}

start() { start_corosync; start_pacemaker; }

# The agent of each device but SBD. It notes its calls, and waits while there is a file 'hold'. A management board
# is silent without the power of its node.
cat > fence << 'END'
#!/bin/sh
eval "$(grep -E '^(action|port)=')"
case $action in
    metadata) exec echo '<resource-agent name="lab"><parameters><parameter name="port"/></parameters><actions>
        <action name="reboot"/></actions></resource-agent>' ;;
    monitor) exit 0 ;;
esac
cd "$LAB"
echo "$(hostname) calls ${0##*/} for $port" >> calls
while [ -e hold ] || [ "${0##*/}" = fence_ipmilan -a ! -e "$port.on" ]; do sleep 0.5; done
echo 1<> "$port.cord"
while [ -e "$port.on" ]; do sleep 0.5; done
END
chmod +x fence
touch calls
cat >> corosync.conf << 'END'
logging {
    to_stderr: yes
    to_syslog: no
}
resources {
    watchdog_device: off
}
system {
    sched_rr: no
    move_to_root_cgroup: no
}
END
# The load of the host is not that of a node.
for each in dc-deadtime=2s load-threshold=10000%; do
    CIB_file=cib.xml crm_attribute --name "${each%=*}" --update "${each#*=}"
done
for each in net0 net1 apart; do ip link add $each up type bridge; done
count=0
for each; do count=$((count + 1)); boot "$each" $count; done
. ./events.sh
