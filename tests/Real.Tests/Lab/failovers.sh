#!/bin/bash
# Three machines share a disk. A group of a file system, a witness, a database (Redis) and an address runs on one of
# them, under Debian's own agents but for the witness. That machine has TIMES faults, of five kinds in turn.
#
#   unshare --net --pid --mount --ipc --fork --kill-child --mount-proc --propagation private \
#       failovers.sh OCF FOLDER TIMES [Pacemaker]
#
# Leaves in FOLDER: "witness", the node and token of each write of the witness; "counts", the milliseconds and value of
# each increment that the database has acknowledged; "faults", the milliseconds, kind and load average of each fault;
# "boots", each machine that got power; "nodes", the logs. A file "enough" there ends the series early.
set -eu
program=$1 folder=$2 times=$3
if [ "$times" != machine ]; then export STACK=${4:-Ocf}; fi
agents=$folder/ocf
address=10.78.0.100
kinds=(power-off link-cut killed-process failed-resource stopped-process)

. "${0%/*}/machines.sh"

daemon=ocf

# The loops here wait twenty times a second, and a process for each wait would take the time of the machines.
sleep() { read -rt "$1" <> "$folder/silence" || :; }

start_stack() { run_node "$1" & }

is_settled() { "$program" wait 'members == all and running(service) and stable' --timeout 10 --socket "$folder/$1/socket"; }

# The node is a child of process 1 here, so the resources of a killed node run on until the machine is fenced.
boot() {
    mkdir /run/shared
    start_stack "$1"
    exec perl -e '$SIG{CHLD} = "IGNORE"; sleep while 1'
}

write_witness() {
    mkdir -p "$agents/resource.d/lab"
    ln -s /usr/lib/ocf/lib "$agents/lib"
    ln -s /usr/lib/ocf/resource.d/heartbeat "$agents/resource.d/heartbeat"
    install /dev/stdin "$agents/resource.d/lab/witness" << 'END'
#!/bin/sh
case $1 in
    meta-data)
        echo '<resource-agent name="witness"><version>1.0</version><parameters><parameter name="log">'
        echo '<content type="string"/></parameter></parameters><actions/></resource-agent>'
        ;;
    start)
        # Pacemaker gives no tokens, but the machines share one clock.
        if [ -e /run/without-tokens ]; then token=$(date +%s%N); else token=$OCF_TOKEN; fi
        perl -e '$| = 1; select undef, undef, undef, 0.02 while print "@ARGV\n"' \
            "$OCF_RESKEY_CRM_meta_on_node" "$token" >> "$OCF_RESKEY_log" 2>&1 &
        echo $! > /run/witness.pid
        ;;
    stop)
        while kill -9 "$(cat /run/witness.pid)"; do sleep 0.01; done
        rm -f /run/witness.pid
        ;;
    monitor) kill -0 "$(cat /run/witness.pid)" || exit 7 ;;
    *) exit 3 ;;
esac
END
}

write_cluster() {
    mkdir "$folder"/n{1,2,3}
    truncate -s 64M "$folder/disk"
    mkfs.ext4 -q -E "root_owner=$(id -u redis):$(id -g redis)" "$folder/disk"
    # A short log keeps the last start of a long series as quick as the first one.
    printf '%s\n' 'dir /run/shared' 'appendonly yes' 'appendfsync always' 'auto-aof-rewrite-min-size 64kb' \
        'protected-mode no' 'save ""' > "$folder/redis.conf"
    "$program" node keygen "$folder/key" > /dev/null
    cat > "$folder/cluster.yaml" << END
name: failovers
key-file: key
nodes: {n1: {address: 10.78.0.1}, n2: {address: 10.78.0.2}, n3: {address: 10.78.0.3}}
properties: {resource-stickiness: 100}
fencing: [{id: power, agent: fence_lab}]
resources:
  - id: service
    # A start that fails would keep the group off that node for the rest of the series.
    meta: {failure-timeout: 10s}
    group:
      - id: files
        agent: "ocf:heartbeat:Filesystem"
        params: {device: $folder/disk, directory: /run/shared, fstype: ext4, options: loop}
      - {id: witness, agent: "ocf:lab:witness", params: {log: $folder/witness}}
      - id: db
        agent: "ocf:heartbeat:redis"
        params: {config: $folder/redis.conf, rundir: /run/redis}
        watch: {pid-file: /run/redis/redis-server.pid}
      - {id: address, agent: "ocf:heartbeat:IPaddr2", params: {ip: $address, cidr_netmask: 24, nic: eth0}}
END
}

# Increments a counter fifty times a second.
client() {
    exec perl -MIO::Socket::INET -MSocket -MTime::HiRes=time,sleep -e '
        ($|, $SIG{PIPE}) = (1, "IGNORE");
        while (sleep 0.02) {
            $db = IO::Socket::INET->new(PeerAddr => "@ARGV:6379", Timeout => 0.1) or next;
            $db->sockopt(SO_RCVTIMEO, pack "l!l!", 0, 300_000);
            while (print $db "INCR counter\r\n" and <$db> =~ /^:(\d+)\r/) {
                printf "%d %d\n", 1000 * time, $1;
                sleep 0.02;
            }
        }' $address >> "$folder/counts"
}

# Sends a signal to the process of that name on a machine.
signal() {
    read -r _ first < "$folder/$1/power" || return 0
    for process in $(cat "/proc/$first/task/$first/children"); do
        if grep -qsx "$2" "/proc/$process/comm"; then kill "-$3" "$process" || :; fi
    done
}

is_served_since() { read -r at _ < <(tail -n 1 "$folder/counts") && [ "$at" -gt "$1" ]; }

read_owner() { read -r owner token < <(tail -n 1 "$folder/witness"); }

has_other_token() { read_owner && [ "$token" != "$1" ]; }

power_all() {
    for name in n1 n2 n3; do
        has_no_power $name || continue
        echo $name >> "$folder/boots"
        power_on $name
    done
}

is_whole() { power_all && read_owner && is_settled "$owner" > /dev/null 2>&1; }

# A busy host may cost a further machine its power, and the last one has no quorum. So all get power after a while.
await() {
    local began=$SECONDS
    until "$@"; do
        ((SECONDS - began < 180)) || fail "in vain: $*"
        ((SECONDS - began < 20)) || power_all
        sleep 0.05
    done
}

if [ "$STACK" = Pacemaker ]; then . "${0%/*}/pacemaker.sh"; fi
if [ "$times" = machine ]; then machine "$4" "$5"; fi

mkfifo "$folder/silence"
make_network
write_witness
write_fence_agent
write_cluster
if [ "$STACK" = Pacemaker ]; then write_pacemaker; fi
touch "$folder/witness" "$folder/counts"
switch &
client &
power_all
await is_served_since 0
for ((turn = 0; turn < times; turn++)); do
    [ ! -e "$folder/enough" ] || break
    await is_whole
    read_owner
    lost=$owner kind=${kinds[turn % ${#kinds[@]}]}
    say "$lost: $kind"
    read -r load _ < /proc/loadavg
    echo "$(date +%s%3N) $kind $load" >> "$folder/faults"
    case $kind in
        power-off) lose_power "${lost#n}" ;;
        link-cut) ip link set "port${lost#n}" down || : ;;
        killed-process) signal "$lost" $daemon KILL ;;
        failed-resource) signal "$lost" redis-server KILL ;;
        stopped-process) signal "$lost" $daemon STOP ;;
    esac
    if [ "$kind" != failed-resource ]; then
        await has_other_token "$token"
        # The lost machine boots while the database starts, which keeps a round short.
        power_all
    fi
    await is_served_since $(($(date +%s%3N) + 100))
done
